"""Tests of the rendered chart. testing/chart/run runs them, with HELM and KFLARE naming the programs."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

HERE = Path(__file__).resolve().parent
CHART = HERE.parents[1] / "deploy/charts/kflare"
STRRL = "cloudflare-tunnel-ingress-controller"
FROM_STRRL = ("--set", "upgradeFrom=strrl")
SHARED_LEASE = "a634e97e.kflare.dev"
BUDGET = "PodDisruptionBudget/controlled-cloudflared-connector"
COMMENT = "managed by kflare, tunnel [{{.TunnelName}}]"
STRRL_COMMENT = COMMENT.replace("kflare", STRRL)
READS = {"get", "list", "watch"}

Object = dict[str, Any]


class Grant(NamedTuple):
    """One permission. An empty namespace or name means all."""

    namespace: str
    verb: str
    resource: str
    name: str


def template(chart: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [os.environ["HELM"], "template", "edge", str(chart), "--namespace", "ops", "--kube-version", "1.33.0"]
    return subprocess.run([*command, *arguments], capture_output=True, text=True, check=False)


def parse(manifests: str) -> list[Object]:
    """Parses YAML with Helm, because Python's standard library cannot."""
    with tempfile.TemporaryDirectory() as folder:
        chart = Path(folder)
        (chart / "templates").mkdir()
        (chart / "Chart.yaml").write_text("{apiVersion: v2, name: parse, version: 1.0.0}")
        (chart / "input").write_text("\n" + manifests)
        (chart / "templates/output.yaml").write_text(
            'items:\n{{- range .Files.Get "input" | splitList "\\n---" }}\n- {{ print . "\\n" | fromYaml | toJson }}{{ end }}'
        )
        lines = template(chart).stdout.splitlines()
    return [json.loads(line[2:]) for line in lines if line.startswith('- {"')]


def values(name: str) -> tuple[str, str]:
    return "--values", str(HERE / f"values/{name}.yaml")


def within(namespaces: str, grants: set[Grant]) -> set[Grant]:
    return {grant._replace(namespace=namespace) for namespace in namespaces.split(",") for grant in grants}


class Release:
    """The rendered objects, by `Kind/name`."""

    def __init__(self, *arguments: str, chart: Path = CHART) -> None:
        result = template(chart, *arguments)
        if result.returncode != 0:
            raise AssertionError(result.stderr)
        self.text = result.stdout
        self.all = parse(self.text)
        self.objects = {f"{each['kind']}/{each['metadata']['name']}": each for each in self.all}
        (self.deployment,) = self.of_kind("Deployment")
        self.pod = self.deployment["spec"]["template"]["spec"]
        (self.container,) = self.pod["containers"]
        self.env = {each["name"]: each.get("value", each.get("valueFrom")) for each in self.container["env"]}

    def of_kind(self, kind: str) -> list[Object]:
        return [each for each in self.all if each["kind"] == kind]

    def grants(self) -> set[Grant]:
        """What the bindings allow the operator's ServiceAccount."""
        account = {"kind": "ServiceAccount", "name": self.pod["serviceAccountName"], "namespace": "ops"}
        roles = {(each["kind"], each["metadata"].get("namespace", ""), each["metadata"]["name"]): each for each in self.all}
        found = set()
        for binding in (each for each in self.all if account in each.get("subjects", [])):
            namespace = binding["metadata"].get("namespace", "")
            for rule in roles[binding["roleRef"]["kind"], namespace, binding["roleRef"]["name"]]["rules"]:
                found |= set(map(Grant._make, product([namespace], rule["verbs"], rule["resources"], rule.get("resourceNames", [""]))))
        return found

    def cloudflared_config(self) -> str:
        return str(self.objects[f"ConfigMap/{self.deployment['metadata']['name']}-cloudflared-config"]["data"]["config.json"])


def quick(*arguments: str) -> Release:
    """Leaves out the CRDs, which take most of the time to render."""
    return Release("--set", "crds.enabled=false", *arguments)


def prometheus_rules(*arguments: str) -> dict[str, Object]:
    """The alerts and recording rules, by name."""
    (group,) = quick("--set", "metrics.prometheusRule.enabled=true", *arguments).objects["PrometheusRule/edge-kflare"]["spec"]["groups"]
    return {rule.get("alert") or rule["record"]: rule for rule in group["rules"]}


def notes(*arguments: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        # `helm template` prints no notes, so this copy renders them as a manifest.
        chart = Path(shutil.copytree(CHART, f"{folder}/kflare"))
        (chart / "templates/NOTES.txt").rename(chart / "notes")
        (chart / "templates/notes.yaml").write_text('notes: {{ tpl (.Files.Get "notes") . | toJson }}')
        (rendered,) = parse(template(chart, "--set", "crds.enabled=false", *arguments, "--show-only", "templates/notes.yaml").stdout)
    return str(rendered["notes"])


class Defaults(unittest.TestCase):
    def test_without_values_it_runs_the_custom_resources(self) -> None:
        release = Release()
        self.assertEqual(release.container["image"], "localhost/kflare:0.1.0")
        self.assertEqual(release.env["DRIFT_CHECK_INTERVAL"], "1h")
        self.assertEqual(release.env["HOST_CHECK_INTERVAL"], "5m")
        self.assertIn("memory", release.container["resources"]["limits"])
        self.assertNotIn("CLOUDFLARE_TUNNEL_NAME", release.env)
        for kind in ("IngressClass", "Secret", "PodDisruptionBudget", "HorizontalPodAutoscaler"):
            self.assertEqual(release.of_kind(kind), [], kind)

    def test_crds_and_rules_equal_the_plain_manifests(self) -> None:
        release = Release("--set", "metrics.secure=false")
        crds = parse("---\n".join(path.read_text() for path in sorted(CHART.glob("../../crds/*.yaml"))))
        self.assertEqual([crd["spec"] for crd in release.of_kind("CustomResourceDefinition")], [crd["spec"] for crd in crds])
        for crd in release.of_kind("CustomResourceDefinition"):
            self.assertEqual(crd["metadata"]["annotations"]["helm.sh/resource-policy"], "keep")
        ingress_only = Release(*values("tunnel"), "--set", "metrics.secure=false,customResources=false")
        for rendered, path in ((release, "rbac/manager.yaml"), (ingress_only, "ingress/rbac.yaml")):
            roles = [each for each in parse((CHART.parents[1] / path).read_text().replace("kflare-system", "ops")) if "rules" in each]
            self.assertEqual(len(roles), 2)
            for role in roles:
                self.assertEqual(rendered.objects[f"{role['kind']}/edge-kflare-manager"]["rules"], role["rules"])

    def test_three_values_serve_ingresses_and_the_token_stays_in_its_secret(self) -> None:
        release = Release(*values("tunnel"))
        self.assertIn("IngressClass/cloudflare-tunnel", release.objects)
        self.assertNotIn("example-token", release.text)
        reference = release.env["CLOUDFLARE_API_TOKEN"]["secretKeyRef"]
        self.assertIn(reference["key"], release.objects[f"Secret/{reference['name']}"]["data"])
        rotated = Release(*values("tunnel"), "--set", "cloudflare.apiToken=another")
        self.assertNotEqual(rotated.deployment["spec"]["template"], release.deployment["spec"]["template"])

    def test_data_is_protected_unless_the_guards_are_off(self) -> None:
        variable = "extraEnv[0].name=DELETION_GUARDS,extraEnv[0].value"
        cases = {
            "protectData=auto": "true",
            "protectData=null": "true",
            "protectData=false": "false",
            "deletionGuards=false": "false",
            "deletionGuards=false,protectData=true": "true",
            "extraArgs={--deletion-guards=false}": "false",
            "extraArgs={--deletion-guards,Off,--log-level=debug}": "false",
            "extraArgs={--deletion-guards=false},protectData=true": "true",
            "extraArgs={--deletion-guards,--failover},deletionGuards=false": "true",
            f"{variable}=false": "false",
            f"{variable}=true,deletionGuards=false": "true",
            f"{variable}=false,extraArgs={{--deletion-guards}}": "true",
            "extraEnv[0].name=PROTECT_DATA,extraEnv[0].value=no": "no",
        }
        for setting, expected in cases.items():
            with self.subTest(setting):
                self.assertEqual(quick("--set", setting).env["PROTECT_DATA"], expected)
        hidden = quick("--set", f"{variable}From.configMapKeyRef.name=settings,{variable}From.configMapKeyRef.key=guards")
        self.assertEqual(hidden.env["PROTECT_DATA"], hidden.env["DELETION_GUARDS"])
        self.assertNotIn("protectData", notes("--set", "protectData=false"))

    def test_the_plain_manifests_have_the_same_defaults(self) -> None:
        (deployment,) = (item for item in parse((CHART.parents[1] / "kustomize/operator.yaml").read_text()) if item["kind"] == "Deployment")
        plain = {variable["name"]: variable.get("value") for variable in deployment["spec"]["template"]["spec"]["containers"][0]["env"]}
        expected = {"PROTECT_DATA": "true", "CLOUDFLARED_REPLICA_COUNT": "2", "DNS_COMMENT_TEMPLATE": COMMENT}
        for variables in (plain, quick().env):
            self.assertEqual({name: variables[name] for name in expected}, expected)

    def test_the_file_of_an_earlier_init_only_repeats_the_defaults(self) -> None:
        old = values("init-d0983a5f")
        switches = ("protectData", "protectManagedIDs", "shareZones", "pinEnvironment", "cloudflared.replicaCount")
        self.assertEqual(quick(*old).objects, quick(*old, "--set", ",".join(f"{key}=null" for key in switches)).objects)
        self.assertNotIn("WARNING", notes(*old))

    def test_a_removed_switch_changes_nothing_and_warns_if_it_asks_for_the_old_behaviour(self) -> None:
        settings = ["pinEnvironment=false", "protectManagedIDs=true", "shareZones=false"]
        self.assertEqual(quick("--set", ",".join(settings)).text, quick().text)
        self.assertEqual(re.findall(r"WARNING: (\S+)", notes("--set", ",".join(settings))), settings)

    def test_cloudflared_gets_two_pods_and_a_budget_unless_a_number_is_set(self) -> None:
        required = "cloudflared.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=zone"
        cases = {
            "cloudflared.replicaCount=auto": ("2", True),
            "cloudflared.replicaCount=1": ("1", False),
            "cloudflared.replicaCount=0": ("0", False),
            "cloudflared.replicaCount=external": ("external", True),
            "upgradeFrom=strrl": ("1", False),
            "upgradeFrom=strrl,cloudflared.replicaCount=2": ("2", False),
            # A single node could not run the second Pod.
            "cloudflared.podAntiAffinity=true": ("1", False),
            required: ("1", False),
            "cloudflared.podAntiAffinity=true,cloudflared.replicaCount=2": ("2", True),
            required.replace("required", "preferred") + ",cloudflared.podAntiAffinity=true": ("2", True),
        }
        for setting, expected in cases.items():
            with self.subTest(setting):
                release = quick(*values("tunnel"), "--set", setting)
                self.assertEqual((release.env["CLOUDFLARED_REPLICA_COUNT"], BUDGET in release.objects), expected)
        self.assertIn("WARNING: cloudflared runs one Pod", notes("--set", "cloudflared.podAntiAffinity=true"))

    def test_the_gitops_examples_get_the_defaults(self) -> None:
        manual = (HERE.parents[1] / "docs/gitops.md").read_text()
        manifests = parse("---\n".join(re.findall(r"(?ms)^```yaml\n(apiVersion:.*?)^```", manual)))
        specs = {manifest["kind"]: manifest["spec"] for manifest in manifests if manifest.get("metadata", {}).get("name") == "kflare"}
        for given in (specs["HelmRelease"]["values"], specs["Application"]["source"]["helm"]["valuesObject"]):
            release = quick("--set-json", json.dumps(given))
            self.assertEqual((release.env["PROTECT_DATA"], release.env["CLOUDFLARED_REPLICA_COUNT"]), ("true", "2"))
            self.assertIn(BUDGET, release.objects)

    def test_the_dns_comment_names_kflare_except_in_a_release_of_strrl(self) -> None:
        for origin, default, other in (((), COMMENT, STRRL_COMMENT), (FROM_STRRL, STRRL_COMMENT, COMMENT)):
            arguments = (*values("tunnel"), *origin)
            self.assertEqual(quick(*arguments).env["DNS_COMMENT_TEMPLATE"], default)
            self.assertEqual(quick(*arguments, "--set-literal", f"dnsCommentTemplate={other}").env["DNS_COMMENT_TEMPLATE"], other)
            self.assertIn("--dns-comment-template=", quick(*arguments, "--set", "dnsCommentTemplate=").container["args"])

    def test_the_checks_can_be_turned_off(self) -> None:
        """Without its variable, kflare would run a check."""
        for off in ("", "0"):
            release = quick("--set", f"hostCheckInterval={off},driftCheckInterval={off}")
            self.assertEqual((release.env["HOST_CHECK_INTERVAL"], release.env["DRIFT_CHECK_INTERVAL"]), ("0", "0"))

    def test_several_replicas_get_a_budget_and_are_spread(self) -> None:
        release = quick("--set", "replicaCount=2")
        selector = release.deployment["spec"]["selector"]
        self.assertEqual(release.objects["PodDisruptionBudget/edge-kflare"]["spec"]["selector"], selector)
        self.assertEqual(release.pod["topologySpreadConstraints"][0]["labelSelector"], selector)

    def test_each_service_monitor_selects_one_service(self) -> None:
        for release in (quick(*values("everything")), quick(*values("strrl"), *FROM_STRRL)):
            services = [each["metadata"]["labels"].items() for each in release.of_kind("Service")]
            selectors = [each["spec"]["selector"]["matchLabels"].items() for each in release.of_kind("ServiceMonitor")]
            self.assertEqual([sum(selector <= labels for labels in services) for selector in selectors], [1, 1])

    def test_kflare_has_every_flag_and_variable(self) -> None:
        help_text = subprocess.run([os.environ["KFLARE"], "run", "--help"], capture_output=True, text=True, check=True).stdout
        known = {*re.findall(r"\[env: (\w+)", help_text), *re.findall(r"(?m)^ +(?:-\w, )?(--[\w-]+)", help_text)}
        # Libraries read these.
        known |= {"HTTPS_PROXY", "NO_PROXY", "SSL_CERT_DIR", "SSL_CERT_FILE"}
        cases = [values(path.stem) for path in HERE.glob("values/*.yaml")]
        cases += [("--set", "cloudflare.accountRef=main,cloudflare.tunnelName=home,gatewayAPI.enabled=true")]
        for arguments in [*cases, (*values("strrl"), *FROM_STRRL, "--set", "prepareUninstall=true")]:
            release = Release(*arguments)
            flags = {argument.partition("=")[0] for argument in release.container["args"][1:]}
            self.assertEqual({*flags, *release.env} - known, set())
            self.assertEqual(len(release.env), len(release.container["env"]), "a variable is set twice")

    def test_preparing_to_uninstall_stops_serving_ingresses(self) -> None:
        release = quick(*values("tunnel"), "--set", "prepareUninstall=true,replicaCount=2")
        self.assertEqual(release.pod["initContainers"][0]["args"], ["uninstall", "--yes", "--allow-unused"])
        self.assertEqual(release.env["CONTROLLERS"], "resources")
        self.assertEqual(release.deployment["spec"]["replicas"], 1)
        self.assertEqual(release.deployment["spec"]["strategy"]["rollingUpdate"]["maxSurge"], 0)

    def test_the_notes_of_an_uninstall_say_what_waits_and_what_stays(self) -> None:
        leaving = ("--set", "prepareUninstall=true")
        with_tunnel = notes(*leaving, *values("tunnel"))
        self.assertIn("Those that hold data wait", with_tunnel)
        self.assertIn('The default tunnel "home" stays', with_tunnel)
        self.assertNotRegex(notes(*leaving, "--set", "protectData=false"), "hold data|default tunnel")

    def test_an_ingress_only_release_uninstalls_only_its_default_tunnel(self) -> None:
        ingress_only = (*values("tunnel"), "--set", "customResources=false")
        serving, leaving = Release(*ingress_only), Release(*ingress_only, "--set", "prepareUninstall=true")
        arguments = leaving.pod["initContainers"][0]["args"]
        self.assertEqual(arguments, ["uninstall", "--yes", "--allow-unused", "--default-tunnel-only"])
        subprocess.run([os.environ["KFLARE"], *arguments, "--help"], capture_output=True, check=True)
        self.assertEqual(leaving.container["args"], ["run", "--controllers=none"])
        added = {
            (kind, *rule["verbs"], *rule["resources"], *rule.get("resourceNames", []))
            for kind in ("ClusterRole", "Role")
            for rule in leaving.objects[f"{kind}/edge-kflare-manager"]["rules"]
            if rule not in serving.objects[f"{kind}/edge-kflare-manager"]["rules"]
        }
        needed = {
            ("ClusterRole", "list", "leases"),
            ("Role", "delete", "deployments", "controlled-cloudflared-connector"),
            ("Role", "delete", "secrets", "controlled-cloudflared-token"),
        }
        self.assertEqual(added, needed)


class Users(unittest.TestCase):
    @staticmethod
    def aggregated(objects: list[Object]) -> dict[str, list[str]]:
        """The built-in roles that each ClusterRole for users extends."""
        prefix = "rbac.authorization.k8s.io/aggregate-to-"
        roles = {item["metadata"]["name"][-4:]: item["metadata"].get("labels", {}) for item in objects if item["kind"] == "ClusterRole"}
        return {name: [key.removeprefix(prefix) for key in roles[name] if key.startswith(prefix)] for name in roles.keys() & {"view", "edit"}}

    def test_the_built_in_roles_only_read_unless_asked(self) -> None:
        read = {"view": ["view"], "edit": []}
        cases: dict[str, object] = {"auto": read, "null": read, "read": read, "true": {"view": ["view"], "edit": ["edit"]}, "false": {}}
        for value, expected in cases.items():
            self.assertEqual(self.aggregated(quick("--set", f"rbac.aggregateToDefaultRoles={value}").all), expected, value)
        for paths in (["kustomize/operator.yaml"], ["rbac/view.yaml", "rbac/edit.yaml"]):
            self.assertEqual(self.aggregated(parse("---\n".join((CHART.parents[1] / path).read_text() for path in paths))), read)

    def test_hosts_belong_to_routes_except_in_a_release_of_strrl(self) -> None:
        for origin, default in (((), "routes"), (FROM_STRRL, "shared")):
            for value in ("auto", "routes", "shared", "namespace"):
                release = quick(*values("tunnel"), *origin, "--set", f"hostOwnership={value}")
                self.assertEqual(release.env["HOST_OWNERSHIP"], default if value == "auto" else value)

    def test_the_policies_belong_to_the_roles_and_follow_the_release(self) -> None:
        self.assertEqual([name for name in quick("--set", "rbac.create=false").objects if "Admission" in name], [])
        release = quick("--set", "serviceAccount.name=other,watchNamespaces={a,b}")
        (condition,) = release.objects["ValidatingAdmissionPolicy/edge-kflare-operator"]["spec"]["matchConditions"]
        self.assertIn("'system:serviceaccount:ops:other'", condition["expression"])
        adoption, operator = (binding["spec"] for binding in release.of_kind("ValidatingAdmissionPolicyBinding"))
        self.assertEqual(adoption["matchResources"]["namespaceSelector"]["matchExpressions"][0]["values"], ["a", "b"])
        self.assertEqual(operator, {"policyName": "edge-kflare-operator", "validationActions": ["Deny"]})

    def test_the_policy_has_every_annotation_that_adopts(self) -> None:
        source = "".join(path.read_text() for path in (HERE.parents[1] / "crates/kinds/src/names").glob("*.rs"))
        names = dict(re.findall(r'const (\w+): &str = "(kflare\.dev/(?:adopt|take-)[\w-]+)"', source))
        # kflare sets this one itself, and not on a route.
        del names["ADOPTED"]
        policy = quick().objects["ValidatingAdmissionPolicy/edge-kflare-adoption"]["spec"]
        for part in (policy["matchConditions"][0], policy["variables"][0]):
            self.assertEqual(set(re.findall(r'"(kflare\.dev/[\w-]+)"', part["expression"])), set(names.values()))
        # The annotations that a tenant's route loses must be among them, and none may have a second spelling.
        tenants = (HERE.parents[1] / "crates/routing/src/index/tenants.rs").read_text()
        (ignored,) = re.findall(r"(?s)const ADOPTING: .*? = \[(.*?)\];", tenants)
        (also_of_strrl,) = re.findall(r"(?s)const STRRL_ANNOTATIONS: .*? = &\[(.*?)\];", source)
        self.assertLessEqual(set(re.findall(r"\w+", ignored)), names.keys())
        self.assertEqual(names.keys() & re.findall(r"\w+", also_of_strrl), set())


class Account(unittest.TestCase):
    CREATE = ("--set", "cloudflareAccount.create=true")

    def test_it_is_kept_with_the_charts_secret_and_serves_the_default_tunnel(self) -> None:
        before, release = quick(*values("tunnel")), quick(*values("tunnel"), *self.CREATE)
        self.assertEqual(release.objects.keys() - before.objects.keys(), {"CloudflareAccount/main"})
        self.assertEqual(release.env.keys() - before.env.keys(), {"CLOUDFLARE_ACCOUNT"})
        self.assertEqual(before.env.keys() - release.env.keys(), {"CLOUDFLARE_API_TOKEN", "CLOUDFLARE_ACCOUNT_ID", "TOKEN_RELOAD_FILE"})
        account = release.objects["CloudflareAccount/main"]
        reference = {"namespace": "ops", **before.env["CLOUDFLARE_API_TOKEN"]["secretKeyRef"]}
        self.assertEqual(account["spec"], {"accountID": before.env["CLOUDFLARE_ACCOUNT_ID"], "tokenSecretRef": reference})
        for kept in (account, *release.of_kind("Secret")):
            self.assertEqual(kept["metadata"]["annotations"]["helm.sh/resource-policy"], "keep")
        self.assertNotIn("annotations", before.of_kind("Secret")[0]["metadata"])
        # Argo CD would delete and recreate a hook in every sync.
        self.assertNotIn("helm.sh/hook", release.text)

    def test_without_it_the_token_is_mounted_where_kflare_reloads_it(self) -> None:
        release = quick(*values("tunnel"))
        file, secret = Path(release.env["TOKEN_RELOAD_FILE"]), release.env["CLOUDFLARE_API_TOKEN"]["secretKeyRef"]
        mount = next(it for it in release.container["volumeMounts"] if it["mountPath"] == str(file.parent))
        volume = next(it for it in release.pod["volumes"] if it["name"] == mount["name"])
        self.assertEqual(volume["secret"], {"secretName": secret["name"], "items": [{"key": secret["key"], "path": file.name}]})

    def test_trusted_namespaces_restrict_it_and_reach_the_operator(self) -> None:
        for setting in ("trustedNamespaces={infra,web}", "extraArgs={--trusted-namespaces=infra\\,web}"):
            release = quick(*values("tunnel"), *self.CREATE, "--set", setting, "--set", "cloudflareAccount.spec.logpushNamespaces={infra}")
            spec, trusted = release.objects["CloudflareAccount/main"]["spec"], ["infra", "web", "ops"]
            self.assertEqual(release.env["TRUSTED_NAMESPACES"], "infra,web")
            self.assertEqual(spec["allowedNamespaces"], {"names": trusted})
            self.assertEqual((spec["loadBalancerNamespaces"], spec["logpushNamespaces"]), (trusted, ["infra"]))

    def test_it_needs_no_default_tunnel(self) -> None:
        settings = f"cloudflare.accountId={'AB' * 16},cloudflare.secretRef.name=token,cloudflare.secretRef.apiTokenKey=key"
        release = quick(*self.CREATE, "--set", f"{settings},cloudflareAccount.name=other,watchNamespaces={{ops}}")
        reference = {"name": "token", "namespace": "ops", "key": "key"}
        self.assertEqual(release.objects["CloudflareAccount/other"]["spec"], {"accountID": "ab" * 16, "tokenSecretRef": reference})
        self.assertNotIn("CLOUDFLARE_API_TOKEN", release.env)
        self.assertEqual(release.of_kind("IngressClass"), [])

    def test_bad_combinations_fail_with_their_name(self) -> None:
        cases = {
            "customResources=false": "needs customResources=true",
            "cloudflare.accountRef=main": "Set either it or",
            "cloudflare.accountId=": "cloudflare.accountId is empty",
            "cloudflare.accountId=12345,cloudflare.tunnelName=": "32 hexadecimal",
            "cloudflare.secretRef.name=token,cloudflare.secretRef.accountIDKey=id": "accountIDKey",
            "cloudflare.apiToken=": "needs an API token",
            "cloudflareAccount.name=Main": "cloudflareAccount",
            "cloudflareAccount.spec.accountID=a": "comes from the cloudflare values",
            "cloudflareAccount.create=false,cloudflareAccount.spec.logpushNamespaces={a}": "needs cloudflareAccount.create=true",
            "crds.keep=false": "needs crds.keep=true",
            "watchSelector=team": "would hide the account",
            "extraArgs={--watch-namespaces=a}": "needs ops in watchNamespaces",
        }
        for setting, message in cases.items():
            with self.subTest(setting):
                self.assertIn(message, template(CHART, *values("tunnel"), *self.CREATE, "--set", setting).stderr)


class Registry(unittest.TestCase):
    OWNER = ("--set", "ownerID=production,registryZone=example.com")

    def test_only_the_given_values_are_passed(self) -> None:
        before, release = quick(), quick(*self.OWNER)
        self.assertEqual(release.env, {**before.env, "OWNER_ID": "production", "REGISTRY_ZONE": "example.com"})
        self.assertEqual(before.env.keys() & {"OWNER_ID", "REGISTRY_ZONE", "CLUSTER_NAME"}, set())

    def test_a_standby_gets_its_priority_and_failover(self) -> None:
        release = quick(*self.OWNER, "--set", "clusterPriority=-1,failover=true")
        self.assertEqual((release.env["CLUSTER_PRIORITY"], release.env["FAILOVER"]), ("-1", "true"))

    def test_the_uninstall_container_gets_them_too(self) -> None:
        release = quick(*values("tunnel"), *self.OWNER, "--set", "clusterName=blue,prepareUninstall=true")
        self.assertEqual(release.env["CLUSTER_NAME"], "blue")
        self.assertEqual(release.pod["initContainers"][0]["env"], release.container["env"])

    def test_every_role_may_read_the_namespace_that_identifies_the_cluster(self) -> None:
        cases = ("customResources=true", "customResources=false", "watchNamespaces={a}", "secretNamespaces={a}", "observeOnly=true")
        for arguments in (*((*values("tunnel"), "--set", case) for case in cases), ("--set", "serveIngresses=false")):
            with self.subTest(arguments):
                self.assertIn(Grant("ops", "get", "namespaces", "ops"), quick(*self.OWNER, *arguments).grants())


class Pin(unittest.TestCase):
    """A copy of the chart reads the live Deployment from a file. api-server.bash runs real upgrades."""

    PRODUCTION = "ownerID=production,registryZone=example.com,cloudflare.tunnelName=production"
    STAGING = "ownerID=staging,registryZone=example.com,cloudflare.tunnelName=staging"

    def upgrade(self, old: str, new: str, may_look_up: bool = True) -> str:
        """Returns Helm's error, which is empty if the upgrade is allowed."""
        with tempfile.TemporaryDirectory() as folder:
            chart = Path(shutil.copytree(CHART, f"{folder}/kflare", ignore=shutil.ignore_patterns("crds")))
            (chart / "live.json").write_text(json.dumps(quick(*values("tunnel"), "--set", old).deployment))
            resolve = chart / "templates/_resolve.tpl"
            text, count = re.subn(r'lookup "apps/v1" "Deployment" .* -}}', '$.Files.Get "live.json" | fromJson -}}', resolve.read_text())
            self.assertEqual(count, 1)
            resolve.write_text(text)
            if not may_look_up:
                pin = chart / "templates/_pin.tpl"
                pin.write_text(re.sub(r'\(lookup [^|)]*', '(fail "forbidden" ', pin.read_text()))
            return template(chart, *values("tunnel"), "--is-upgrade", "--set", f"crds.enabled=false,{new}").stderr

    def test_it_needs_no_value_and_none_turns_it_off(self) -> None:
        for new in (self.STAGING, f"{self.STAGING},pinEnvironment=false"):
            error = self.upgrade(self.PRODUCTION, new)
            self.assertIn('release has: ownerID "production", default tunnel "production"\n', error)
            self.assertIn('values have: ownerID "staging", default tunnel "staging"\n', error)

    def test_it_reads_an_account_only_if_that_and_the_identity_may_both_change(self) -> None:
        account = f"{self.PRODUCTION},cloudflare.accountId=,cloudflare.apiToken=,cloudflare.accountRef=main"
        for change in ("image.tag=new", "cloudflare.accountRef=other", "ownerID=staging"):
            self.assertEqual(self.upgrade(account, f"{account},{change}", may_look_up=False), "", change)
        self.assertIn("forbidden", self.upgrade(account, f"{account},cloudflare.accountRef=other,ownerID=staging", may_look_up=False))

    def test_it_refuses_another_tunnel_with_another_identity(self) -> None:
        cases = {
            "cloudflare.tunnelName=green,clusterName=green": 'ownerID "production", clusterName "green", default tunnel "green"',
            f"ownerID=staging,cloudflare.accountId={'f' * 32}": f'ownerID "staging", default tunnel "production", account {"f" * 32}',
            "ownerID=,registryZone=,cloudflare=null": "no ownerID, no default tunnel",
            "extraArgs={--owner-id,a,--cloudflare-tunnel-name=b}": 'ownerID "a", default tunnel "b"',
            "ownerID=a,cloudflare.secretRef.name=b,cloudflare.secretRef.tunnelNameKey=c": 'ownerID "a", default tunnel "<key c of b>"',
        }
        for change, described in cases.items():
            with self.subTest(change):
                self.assertIn(f"values have: {described}\n", self.upgrade(self.PRODUCTION, f"{self.PRODUCTION},{change}"))

    def test_it_allows_one_change_at_a_time(self) -> None:
        cases = (
            (self.PRODUCTION, f"{self.PRODUCTION},cloudflare.tunnelName=staging"),
            (self.PRODUCTION, f"{self.PRODUCTION},ownerID=staging,clusterName=green"),
            # A release that gets its first owner ID.
            ("cloudflare.tunnelName=home", self.STAGING),
            # The same settings, moved from arguments into values.
            (f"{self.STAGING},extraArgs={{--owner-id=production,--cloudflare-tunnel-name=production}}", self.PRODUCTION),
        )
        for old, new in cases:
            with self.subTest(new):
                self.assertEqual(self.upgrade(old, new), "")


class Predecessors(unittest.TestCase):
    """The expected names, selectors and bytes are those that the predecessors' charts render for the same values."""

    def test_strrl_keeps_its_objects(self) -> None:
        release, name = Release(*values("strrl"), *FROM_STRRL), f"edge-{STRRL}"
        selector = {"app.kubernetes.io/name": STRRL, "app.kubernetes.io/instance": "edge"}
        self.assertEqual(release.objects[f"Deployment/{name}"]["spec"]["selector"], {"matchLabels": selector})
        self.assertEqual(release.env["CONTROLLER_DEPLOYMENT_NAME"], name)
        kept = {
            "IngressClass/cloudflare",
            "PodDisruptionBudget/controlled-cloudflared-connector",
            "Service/controlled-cloudflared-connector-headless",
            f"Service/{name}-metrics",
            f"ServiceAccount/{name}",
            f"ServiceMonitor/{name}",
            f"ServiceMonitor/{name}-controlled-cloudflared",
        }
        self.assertEqual(kept - release.objects.keys(), set())
        self.assertEqual(release.of_kind("CustomResourceDefinition"), [])
        self.assertIn("Secret/cloudflare-api", Release(*values("tunnel"), *FROM_STRRL).objects)

    def test_strrl_keeps_its_settings(self) -> None:
        release = Release(*values("strrl"), *FROM_STRRL)
        self.assertEqual(release.container["image"], "localhost/kflare:0.1.0")
        self.assertIn("--dns-comment-template=", release.container["args"])
        self.assertEqual(release.env["CLOUDFLARE_TUNNEL_NAME"], {"secretKeyRef": {"name": "cloudflare", "key": "tunnel"}})
        self.assertEqual((release.env["METRICS_BIND_ADDRESS"], release.env["HEALTH_PROBE_BIND_ADDRESS"]), (":9090", ":8090"))
        self.assertNotIn("METRICS_SECURE", release.env)

    def test_strrl_keeps_its_cloudflared(self) -> None:
        release = Release(*values("strrl"), *FROM_STRRL)
        self.assertEqual(
            release.cloudflared_config(),
            '{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":'
            '{"app":"controlled-cloudflared-connector"}},"topologyKey":"kubernetes.io/hostname"}]}},"podLabels":{"team":"edge"},'
            '"probes":{"readiness":{"httpGet":{"path":"/ready","port":44483}}},"resources":{"limits":{"cpu":1,"memory":"256Mi"}}}\n',
        )
        self.assertNotIn("CLOUDFLARED_IMAGE", release.env)
        self.assertEqual(release.container["args"][-2:], ["--cloudflared-extra-args=--edge-ip-version", "--cloudflared-extra-args=4"])
        self.assertEqual(Release(*values("tunnel"), *FROM_STRRL).cloudflared_config(), "{}\n")

    def test_pod_settings_reach_the_file_of_cloudflared(self) -> None:
        given = {
            "env": [{"name": "A", "value": "b"}],
            "envFrom": [{"secretRef": {"name": "more"}}],
            "imagePullSecrets": [{"name": "mirror"}],
            "terminationGracePeriodSeconds": 0,
            "dnsConfig": {"searches": ["corp.example"]},
            "dnsPolicy": "Default",
            "hostAliases": [{"ip": "192.0.2.1", "hostnames": ["origin"]}],
            "runtimeClassName": "gvisor",
            "serviceAccountName": "cloudflared",
        }
        release = quick(*values("tunnel"), "--set-json", f"cloudflared={json.dumps({**given, 'productionDefaults': False})}")
        self.assertEqual(json.loads(release.cloudflared_config()), given)

    def test_half_an_image_is_completed_from_the_same_build(self) -> None:
        fork = "ghcr.io/strrl/cloudflared:2026.7.3-host-metrics.1"
        cases = {
            ("tag=2026.9.3", ()): "cloudflare/cloudflared:2026.9.3",
            ("tag=2026.9.3", tuple(FROM_STRRL)): "cloudflare/cloudflared:2026.9.3",
            ("tag=2026.7.3-host-metrics.1", ()): fork,
            ("repository=ghcr.io/strrl/cloudflared", ()): fork,
            ("repository=mirror.example.com/cloudflared", tuple(FROM_STRRL)): "mirror.example.com/cloudflared:2026.7.3-host-metrics.1",
        }
        for (value, origin), image in cases.items():
            release = quick(*values("tunnel"), *origin, "--set", f"cloudflared.image.{value}")
            self.assertEqual(release.env["CLOUDFLARED_IMAGE"], image)

    def test_the_go_kflare_keeps_its_objects_and_settings(self) -> None:
        release = quick(*values("go-kflare"))
        selector = {"app.kubernetes.io/name": "kflare", "app.kubernetes.io/instance": "edge", "app.kubernetes.io/component": "controller"}
        self.assertEqual(release.objects["Deployment/edge-kflare"]["spec"]["selector"], {"matchLabels": selector})
        self.assertNotIn("replicas", release.deployment["spec"])
        kept = {"HorizontalPodAutoscaler/edge-kflare", "ClusterRole/edge-kflare-metrics-reader", "Service/edge-kflare-metrics"}
        self.assertEqual(kept - release.objects.keys(), set())
        self.assertEqual(release.container["image"], "localhost/kflare:0.1.0")
        self.assertEqual((release.env["DEFAULT_DELETION_POLICY"], release.env["METRICS_SECURE"]), ("retain", "true"))
        self.assertEqual((release.env["RECONCILE_TIMEOUT"], release.env["MAX_CONCURRENT_RECONCILES"]), ("0s", "2"))
        self.assertEqual(release.env["DRIFT_CHECK_INTERVAL"], "0")
        self.assertEqual(release.grants(), quick().grants())

    def test_the_go_kflares_instance_id_and_standby_are_kept(self) -> None:
        self.assertEqual(quick(*values("go-kflare-every-key")).env["INSTANCE_ID"], "staging")
        self.assertNotIn("INSTANCE_ID", quick().env)
        autoscaler = quick("--set", "autoscaling.enabled=true").objects["HorizontalPodAutoscaler/edge-kflare"]
        self.assertEqual(autoscaler["spec"]["minReplicas"], 2)

    def test_the_go_kflares_defaults_and_zeros_are_passed(self) -> None:
        defaults = {
            "cloudflareRateLimit": "900",
            "maxConcurrentReconciles": "1",
            "reconcileTimeout": "5m",
            "renameGracePeriod": "30s",
            "tokenCheckInterval": "1h",
            "tokenExpiryWarning": "336h",
        }
        unset, zero = quick("--set", "renameGracePeriod="), quick("--set", ",".join(f"{key}=0" for key in defaults))
        for key, default in defaults.items():
            variable = re.sub("([A-Z])", r"_\1", key).upper()
            self.assertEqual((unset.env[variable], zero.env[variable]), (default, "0"))

    def test_the_token_alert_follows_the_warning_period(self) -> None:
        rules = prometheus_rules("--set", "tokenExpiryWarning=1h30m")
        self.assertRegex(rules["KflareTokenExpiresSoon"]["expr"], r"< 5400$")

    def test_reuse_values_renders_without_the_defaults(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            chart = Path(shutil.copytree(CHART, f"{folder}/kflare", ignore=shutil.ignore_patterns("values.yaml")))
            for arguments in ((*values("strrl"), *FROM_STRRL), values("go-kflare"), values("tunnel")):
                self.assertEqual(Release(*arguments, chart=chart).objects.keys(), Release(*arguments).objects.keys())

    def test_reuse_values_keeps_the_defaults_of_an_earlier_chart(self) -> None:
        earlier = {
            "protectData": False,
            "protectManagedIDs": True,
            "shareZones": False,
            "pinEnvironment": False,
            "dnsCommentTemplate": STRRL_COMMENT,
            "cloudflared": {"replicaCount": 1},
        }
        with tempfile.TemporaryDirectory() as folder:
            chart = Path(shutil.copytree(CHART, f"{folder}/kflare", ignore=shutil.ignore_patterns("crds")))
            (chart / "values.yaml").write_text(json.dumps(earlier))
            release = Release(*values("tunnel"), "--set", "crds.enabled=false", chart=chart)
        kept = {"PROTECT_DATA": "false", "CLOUDFLARED_REPLICA_COUNT": "1", "DNS_COMMENT_TEMPLATE": STRRL_COMMENT}
        self.assertEqual(release.env, {**quick(*values("tunnel")).env, **kept})
        self.assertNotIn(BUDGET, release.objects)

    def test_reuse_values_adds_the_host_check_and_its_alerts(self) -> None:
        """Helm then reads the values.yaml of the installed chart, which may have neither."""
        with tempfile.TemporaryDirectory() as folder:
            chart = Path(shutil.copytree(CHART, f"{folder}/kflare"))
            older = re.sub(r"(?m)^ *(hostCheckInterval|Kflare(Host|Probe|Login)\w+):.*\n", "", (CHART / "values.yaml").read_text())
            (chart / "values.yaml").write_text(older)
            arguments = ("--set", "crds.enabled=false,metrics.prometheusRule.enabled=true")
            self.assertEqual(Release(*arguments, chart=chart).objects, Release(*arguments).objects)


class Alerts(unittest.TestCase):
    """testing/monitoring tests when they fire."""

    def test_every_rule_selects_and_carries_the_labels_of_its_release(self) -> None:
        for name, rule in prometheus_rules().items():
            self.assertEqual((rule["labels"]["job"], rule["labels"]["namespace"]), ("edge-kflare-metrics", "ops"), name)
            rest, selectors = re.subn(r'[\w:]+\{job="edge-kflare-metrics",namespace="ops"[^}]*\}', "", rule["expr"])
            self.assertGreater(selectors, 0, name)
            self.assertNotRegex(rest, r"\{|kflare|ALERTS", name)

    def test_disabling_an_alert_changes_no_other_rule(self) -> None:
        rules = prometheus_rules()
        for name in ("KflareHostDown", "KflareHostNeverWorked"):
            others = {other: rule for other, rule in rules.items() if other != name}
            self.assertEqual(prometheus_rules("--set", f"metrics.prometheusRule.alerts.{name}.enabled=false"), others)

    def test_host_down_reads_every_unit_of_its_for(self) -> None:
        durations = {"": 0, "0s": 0, "08m": 480_000, "1h30m15s500ms": 5_415_500, "1y1w1d": 373 * 86_400_000}
        for duration, milliseconds in durations.items():
            rule = prometheus_rules("--set", f"metrics.prometheusRule.alerts.KflareHostDown.for={duration}")["KflareHostDown"]
            self.assertIn(f" > {milliseconds} ", rule["expr"])
            self.assertNotIn("for", rule)


class Scope(unittest.TestCase):
    """Each RBAC mode is compared with the default, in which the ClusterRole has everything."""

    @classmethod
    def setUpClass(cls) -> None:
        cls.default = Release()
        cls.unlimited = {grant for grant in cls.default.grants() if not grant.namespace}
        cls.own = cls.default.grants() - cls.unlimited

    def test_by_default_nothing_is_limited(self) -> None:
        scope = {"LEADER_ELECTION_ID", "OBSERVE_ONLY", "SECRET_NAMESPACES", "WATCH_NAMESPACES", "WATCH_SELECTOR"}
        self.assertEqual(scope & self.default.env.keys(), set())
        self.assertIn(Grant("", "create", "secrets", ""), self.unlimited)

    def test_secret_namespaces_hold_all_access_to_secrets(self) -> None:
        moved = {each for each in self.unlimited if each.resource == "secrets"}
        moved |= {each for each in self.unlimited if each.resource in {"deployments", "poddisruptionbudgets"} and each.verb not in READS}
        for setting, namespaces in {"rbac.clusterWideSecrets=false": "ops", "secretNamespaces={a,ops}": "ops,a"}.items():
            release = quick("--set", setting)
            self.assertEqual(release.env["SECRET_NAMESPACES"], namespaces)
            self.assertEqual(release.grants(), (self.unlimited - moved) | self.own | within(namespaces, moved))
            self.assertIn("Role/edge-kflare-manager-secrets", release.objects)

    def test_watched_namespaces_get_all_that_is_namespaced(self) -> None:
        crds = [each["spec"] for each in self.default.of_kind("CustomResourceDefinition")]
        resources = {"customresourcedefinitions", "events", "ingressclasses", "namespaces", "subjectaccessreviews", "tokenreviews"}
        resources |= {crd["names"]["plural"] for crd in crds if crd["scope"] == "Cluster"}
        lease = ("--set", f"leaderElectionID={SHARED_LEASE}")
        ingress_only = (*values("tunnel"), "--set", "customResources=false")
        own = {grant for grant in quick(*ingress_only).grants() if grant.namespace}
        for mode, namespaces in (((), "a,b"), (("--set", "rbac.clusterWideSecrets=false"), "a,ops"), (ingress_only, "a")):
            release = quick(*mode, *lease, "--set", f"watchNamespaces={{{namespaces}}}")
            unlimited = quick(*mode).grants() - own if mode == ingress_only else self.unlimited
            cluster = {grant for grant in unlimited if grant.resource.partition("/")[0] in resources}
            self.assertEqual(release.grants(), cluster | own | within(namespaces, unlimited - cluster))
            self.assertEqual((release.env["WATCH_NAMESPACES"], release.env.get("SECRET_NAMESPACES")), (namespaces, None))
        self.assertEqual(quick(*lease, "--set", "watchNamespaces={a},rbac.namespaced=false").grants(), self.default.grants())

    def test_secret_namespaces_also_limit_watched_ones(self) -> None:
        grants = quick("--set", "watchNamespaces={a,b},secretNamespaces={a}").grants()
        self.assertEqual({each.namespace for each in grants if each.resource == "secrets"}, {"a", "ops"})
        self.assertEqual({each.namespace for each in grants if each.resource == "dnsrecords"}, {"a", "b"})

    def test_the_role_follows_the_lease(self) -> None:
        cases = {
            "watchNamespaces={a}": "edge-kflare.kflare.dev",
            "watchSelector=team": "edge-kflare.kflare.dev",
            "observeOnly=true": "edge-kflare.kflare.dev",
            "watchSelector=team,leaderElectionID=ours": "ours",
            "extraArgs={--leader-election-id,ours}": "ours",
            "extraEnv[0].name=LEADER_ELECTION_ID,extraEnv[0].value=ours": "ours",
        }
        for setting, lease in cases.items():
            release = quick("--set", setting)
            self.assertEqual(release.env["LEADER_ELECTION_ID"], lease)
            self.assertIn(Grant("ops", "update", "leases", lease), release.grants())
            self.assertNotIn(SHARED_LEASE, release.text)

    def test_releases_that_differ_only_in_their_selector_serve_no_ingresses(self) -> None:
        selector = ("--set", "watchSelector=team")
        self.assertEqual(quick(*selector).env["CONTROLLERS"], "resources")
        for own in (values("tunnel"), ("--set", "ingressClass.controllerValue=example.com/team")):
            self.assertEqual(quick(*selector, *own).env["CONTROLLERS"], "resources,ingress,connector")

    def test_endpoint_slices_are_watched_wherever_services_are(self) -> None:
        for scope in ("observeOnly=false", "observeOnly=true", "customResources=false", "watchNamespaces={a,b}"):
            grants = quick(*values("tunnel"), "--set", scope).grants()
            expected = {each._replace(resource="endpointslices") for each in grants if each.resource == "services"}
            self.assertEqual({each.verb for each in expected}, {"list", "watch"}, scope)
            self.assertEqual({each for each in grants if each.resource == "endpointslices"}, expected, scope)

    def test_without_ingresses_it_only_reads_them(self) -> None:
        unused = {"ingresses/status", "ingressclasses", "deployments", "poddisruptionbudgets"}
        for scope in ("", ",watchNamespaces={a}", ",secretNamespaces={a}"):
            grants = quick("--set", f"serveIngresses=false{scope}").grants()
            self.assertEqual({each for each in grants if each.resource in unused or STRRL in each.name or "cloudflared" in each.name}, set())
            self.assertEqual({each.verb for each in grants if each.resource == "leases"}, {"create", "get", "update"})
            self.assertEqual({each.verb for each in grants if each.resource in {"ingresses", "services", "endpointslices"}}, {"list", "watch"})

    def test_only_a_release_that_changes_routes_creates_logins(self) -> None:
        logins = {Grant("", verb, "accessapplications", "") for verb in ("create", "delete")}
        cases = {
            "prepareUninstall=false": logins,
            "prepareUninstall=true": logins,
            "watchNamespaces={a}": within("a", logins),
            "observeOnly=true": set(),
            "serveIngresses=false": set(),
        }
        for setting, expected in cases.items():
            grants = quick("--set", setting).grants()
            self.assertEqual({each for each in grants if each._replace(namespace="") in logins}, expected, setting)

    def test_the_manual_says_what_is_left_without_ingresses(self) -> None:
        manual = (HERE.parents[1] / "docs/install.md").read_text()
        (row,) = re.findall(r"`serveIngresses=false` \| kflare has no access to (.*)\. It can still read (.*), for ", manual)
        denied, read = ({name.lower() for name in re.split(", | or | and ", names)} for names in row)
        grants = quick("--set", "serveIngresses=false").grants()
        self.assertEqual({each.resource for each in grants} & denied, set())
        for resource in read:
            self.assertEqual({each.verb for each in grants if each.resource == resource}, {"list", "watch"}, resource)

    def test_an_observer_cannot_disturb_another_ingress_controller(self) -> None:
        release = quick(*values("tunnel"), "--set", "observeOnly=true,customResources=false,cloudflared.replicaCount=2")
        self.assertEqual(release.env["OBSERVE_ONLY"], "true")
        self.assertEqual([name for name in release.objects if "/edge-kflare" not in name], [])
        changes = {(each.resource, each.name) for each in release.grants() if each.verb not in {*READS, "create"}}
        self.assertEqual(changes, {("leases", "edge-kflare.kflare.dev")})
        self.assertIn(Grant("", "watch", "ingresses", ""), release.grants())
        self.assertIn("IngressClass/cloudflare", quick(*values("strrl"), *FROM_STRRL, "--set", "observeOnly=true").objects)

    def test_without_a_cluster_an_observer_drops_nothing(self) -> None:
        serving = (*values("tunnel"), "--set", "gatewayAPI.enabled=true,serviceMonitor.create=true,cloudflared.replicaCount=2")
        for case in ("customResources=true", "customResources=false,keepTunnelObjects=true"):
            before, observer = quick(*serving, "--set", case), quick(*serving, "--set", f"{case},observeOnly=true")
            self.assertEqual(before.objects.keys() - observer.objects.keys(), set(), case)
        observer = quick(*serving, "--set", "observeOnly=true")
        for kind in ("IngressClass", "GatewayClass"):
            annotations = observer.objects[f"{kind}/cloudflare-tunnel"]["metadata"]["annotations"]
            self.assertEqual(annotations["argocd.argoproj.io/sync-options"], "Delete=false,Prune=false")
        beside = quick(*serving, "--set", "observeOnly=true,keepTunnelObjects=false")
        self.assertEqual([name for name in beside.objects if "/edge-kflare" not in name], [])

    def test_a_scoped_release_uninstalls_only_in_its_namespaces(self) -> None:
        release = quick(*values("tunnel"), "--set", "prepareUninstall=true,extraArgs={--watch-namespaces=a}")
        variables = {each["name"]: each.get("value") for each in release.pod["initContainers"][0]["env"]}
        self.assertEqual((variables["WATCH_NAMESPACES"], variables["LEADER_ELECTION_ID"]), ("a", "edge-kflare.kflare.dev"))
        needed = {Grant("ops", "delete", "deployments", "controlled-cloudflared-connector"), Grant("ops", "list", "secrets", "")}
        self.assertEqual(needed - release.grants(), set())


class GatewayAPI(unittest.TestCase):
    ENABLED = ("--set", "gatewayAPI.enabled=true")

    def added(self, *arguments: str) -> set[Grant]:
        return quick(*arguments, *self.ENABLED).grants() - quick(*arguments).grants()

    def test_it_adds_the_controller_and_a_class(self) -> None:
        disabled = quick("--set", "gatewayAPI.labelSuffix=-gw")
        self.assertNotIn("gateway", f"{disabled.env} {list(disabled.objects)}".lower())
        # A DNSPublisher may still read the Gateways of other controllers.
        verbs = {each.verb for each in disabled.grants() if "gateway" in each.resource or "httproutes" in each.resource}
        self.assertEqual(verbs, {"list", "watch"})
        release = quick(*self.ENABLED)
        self.assertEqual(release.env["CONTROLLERS"], "resources,ingress,connector,gateway")
        self.assertEqual(release.objects["GatewayClass/cloudflare-tunnel"]["spec"], {"controllerName": "kflare.dev/gateway"})
        account = {"kind": "CloudflareAccount", "name": "main"}
        second = quick("--set-json", "gatewayAPI=" + json.dumps({"enabled": True, "controllerName": "kflare.dev/b", "parametersRef": account}))
        expected = {"controllerName": second.env["GATEWAY_CONTROLLER_NAME"], "parametersRef": {"group": "kflare.dev", **account}}
        self.assertEqual(second.objects["GatewayClass/cloudflare-tunnel"]["spec"], expected)
        for setting in ("gatewayAPI.gatewayClassName=", "observeOnly=true,keepTunnelObjects=false"):
            self.assertEqual(quick(*self.ENABLED, "--set", setting).of_kind("GatewayClass"), [])

    def test_its_rights_follow_the_plain_manifest_and_the_scope(self) -> None:
        role, _ = parse((CHART.parents[1] / "gateway/rbac.yaml").read_text())
        plain = {Grant("", verb, resource, "") for rule in role["rules"] for verb, resource in product(rule["verbs"], rule["resources"])}
        self.assertEqual(self.added(*values("tunnel"), "--set", "customResources=false"), plain - {Grant("", "create", "tunnels", "")})
        plain -= quick().grants()
        self.assertEqual(self.added(), plain)
        self.assertEqual(self.added("--set", "observeOnly=true"), {each for each in plain if each.verb in READS})
        cluster = {each for each in plain if each.resource.startswith("gatewayclasses")}
        self.assertEqual(self.added("--set", "watchNamespaces={a}"), cluster | within("a", plain - cluster))
        self.assertEqual(self.added("--set", "prepareUninstall=true") - plain, {Grant("", "delete", "tunnels", "")})


class Errors(unittest.TestCase):
    def test_notes_warn_of_keys_that_no_chart_knows(self) -> None:
        cases = {
            ("--set", "defaultDeletionPolcy=retain,crds.kep=false"): ["crds.kep", "defaultDeletionPolcy"],
            ("--set", "global.team=a,podLabels.team=a,resources.limits.cpu=1"): [],
            values("everything"): [],
            values("go-kflare"): [],
            values("go-kflare-every-key"): [],
            values("strrl"): ["syncWave"],
        }
        for arguments, unknown in cases.items():
            self.assertEqual(re.findall(r'WARNING: "(.*)" is not a value', notes(*arguments)), unknown)

    def test_bad_values_fail_with_their_name(self) -> None:
        cases = {
            "prepareUninstall=true,observeOnly=true": "observeOnly forbids",
            "prepareUninstall=true,extraArgs={--observe-only}": "observeOnly forbids",
            "prepareUninstall=true,watchSelector=team": "serves no Ingresses",
            "prepareUninstall=true,watchSelector=team,serveIngresses=true": "ignores watchSelector",
            "serveIngresses=false,cloudflare.accountRef=main,cloudflare.tunnelName=home": "needs serveIngresses=true",
            "gatewayAPI.enabled=true,gatewayAPI.baseDomain=example.com": "no hostname of its own",
            "gatewayAPI.enabled=true,gatewayAPI.labelSuffix=-gw": "no hostname of its own",
            "gatewayAPI.enabled=true,watchSelector=team": "needs serveIngresses=true",
            "gatewayAPI.controllerName=kflare.dev/finalizer": "controllerName",
            "ownerID=production": "ownerID needs registryZone",
            "registryZone=example.com": "registryZone needs ownerID",
            "ownerID=a/b,registryZone=example.com": "ownerID",
            f"clusterName={'a' * 42}": "clusterName",
            "clusterPriority=high": "clusterPriority",
            "failover=true": "ownerID",
            "watchNamespaces={Team_A}": "watchNamespaces",
            "driftCheckInterval=1d": "24h for a day",
            "renameGracePeriod=30": "renameGracePeriod",
            "cloudflared.protocol=h2": "Use auto, quic or http2",
            "cloudflareRateLimit=many": "cloudflareRateLimit",
            "cloudflare.apiToken=t,cloudflare.accountId=a": "set cloudflare.tunnelName",
            "cloudflare.apiToken=t,cloudflare.tunnelName=home": "set cloudflare.accountId",
            "cloudflare.apiToken=t,cloudflare.tunnelName=home,cloudflare.accountId=12345": "32 hexadecimal",
            "cloudflare.accountId=a,cloudflare.tunnelName=home": "set cloudflare.secretRef.name",
            "upgradeFrom=strrl": "--reset-then-reuse-values",
            "trustedCA.secret=a,trustedCA.configMap=b": "only one of trustedCA",
            "defaultDeletionPolicy=keep": "defaultDeletionPolicy",
            "driftCheckInterval=60": "driftCheckInterval",
            "hostCheckInterval=60": "hostCheckInterval",
            "hostCheckInterval=1d": "hostCheckInterval",
        }
        for setting, message in cases.items():
            with self.subTest(setting):
                result = template(CHART, "--set", setting)
                self.assertNotEqual(result.returncode, 0)
                self.assertIn(message, result.stderr)


if __name__ == "__main__":
    unittest.main()
