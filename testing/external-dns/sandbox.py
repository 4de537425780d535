"""A private sandbox, and the commands that run external-dns and kflare against it."""

import json
import os
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

KFLARE, EXTERNAL_DNS = os.environ["KFLARE"], os.environ["EXTERNAL_DNS"]
ACCOUNT_FILE = Path(__file__).resolve().parents[2] / "deploy/samples/cloudflare_account.yaml"
ACCOUNT_ID, TOKEN = "0123456789abcdef0123456789abcdef", "replace-with-an-API-token-of-your-account"
ZONES = ["example.com", "example.org"]
RECORD_FIELDS = ["name", "type", "content", "priority", "ttl", "proxied", "comment", "tags"]
GATEWAY_API = "gateway.networking.k8s.io"
# The API version and plural of each kind.
KINDS = {
    "Namespace": ("v1", "namespaces"),
    "Service": ("v1", "services"),
    "Ingress": ("networking.k8s.io/v1", "ingresses"),
    "CustomResourceDefinition": ("apiextensions.k8s.io/v1", "customresourcedefinitions"),
    "GatewayClass": (f"{GATEWAY_API}/v1", "gatewayclasses"),
    "Gateway": (f"{GATEWAY_API}/v1", "gateways"),
    "HTTPRoute": (f"{GATEWAY_API}/v1", "httproutes"),
    "GRPCRoute": (f"{GATEWAY_API}/v1", "grpcroutes"),
    "ReferenceGrant": (f"{GATEWAY_API}/v1", "referencegrants"),
    "DNSEndpoint": ("externaldns.k8s.io/v1alpha1", "dnsendpoints"),
}
PUBLISHERS = "/apis/kflare.dev/v1alpha1/dnspublishers"
# Every state is reached within seconds. The deadline only ends a wait for one that never comes.
DEADLINE_SECONDS = int(os.environ.get("DEADLINE_SECONDS", "90"))
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))

Object = dict[str, Any]


class Failure(Exception):
    """A check failed."""


def eventually(is_done: Callable[[], object], seconds: float = DEADLINE_SECONDS) -> bool:
    deadline = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)
    return True


def request(method: str, url: str, body: object = None) -> Any:
    media_type = "merge-patch+json" if method == "PATCH" else "json"
    is_text = isinstance(body, str)
    headers = {"Authorization": "Bearer sandbox", "Content-Type": f"application/{'yaml' if is_text else media_type}"}
    data = None if body is None else (str(body) if is_text else json.dumps(body)).encode()
    try:
        with OPENER.open(urllib.request.Request(url, data, headers, method=method), timeout=DEADLINE_SECONDS) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        raise Failure(f"{method} {url}: {error.read().decode()}") from error


def schemaless_crd(kind: str) -> Object:
    api_version, plural = KINDS[kind]
    group, version = api_version.split("/")
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    return {
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}", "annotations": {"api-approved.kubernetes.io": "unapproved, for tests"}},
        "spec": {
            "group": group,
            "scope": "Cluster" if kind == "GatewayClass" else "Namespaced",
            "names": {"kind": kind, "plural": plural},
            "versions": [{"name": version, "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}],
        },
    }


class Sandbox:
    def __init__(self, serving: dict[str, str]) -> None:
        self.kubernetes, self.cloudflare, self.kubeconfig = serving["kubernetes"], serving["cloudflare"], serving["kubeconfig"]
        # Both programs get only these variables, so neither can find a real cluster or account.
        self.environment = {
            "KUBECONFIG": self.kubeconfig,
            "CLOUDFLARE_API_URL": self.cloudflare,
            "CLOUDFLARE_BASE_URL": self.cloudflare,
            "CF_API_TOKEN": TOKEN,
        }
        self.applied: dict[str, Object] = {}
        self.control("POST", "schemas")
        self.zone_ids = [self.control("POST", "zones", {"account_id": ACCOUNT_ID, "name": zone, "plan": "enterprise"})["id"] for zone in ZONES]
        for zone in ZONES:
            self.control("POST", f"zones/{zone}/activate")
        for kind in ["GatewayClass", "Gateway", "HTTPRoute", "GRPCRoute", "ReferenceGrant", "DNSEndpoint"]:
            self.write(schemaless_crd(kind))

    def control(self, method: str, path: str, body: object = None) -> Any:
        return request(method, f"{self.cloudflare.removesuffix('/client/v4')}/_sandbox/{path}", body)

    def records(self) -> list[str]:
        records = (record for zone in ZONES for record in self.control("GET", f"zones/{zone}/dns_records"))
        lines = (" ".join(f"{field}={record.get(field)}" for field in RECORD_FIELDS) for record in records)
        # If external-dns merges the targets of two objects, its TXT record names one of them at random.
        return sorted(line.replace("-tied-b", "-tied-a") for line in lines)

    def count(self, what: str) -> int:
        """Returns the `total` or the `writes` of the requests that Cloudflare has received."""
        return int(self.control("GET", "counts")[what])

    def url(self, item: Object) -> str:
        api_version, plural = KINDS[item["kind"]]
        metadata = item["metadata"]
        scope = f"namespaces/{metadata['namespace']}/" if "namespace" in metadata else ""
        return f"{self.kubernetes}/{'apis' if '/' in api_version else 'api'}/{api_version}/{scope}{plural}/{metadata['name']}"

    def write(self, item: Object) -> None:
        """Creates or updates an object, and sets its status as its controller would."""
        url, body = self.url(item), {**item, "apiVersion": KINDS[item["kind"]][0]}
        if url in self.applied:
            request("PATCH", url, body)
        else:
            request("POST", url.rpartition("/")[0], body)
        if "status" in item:
            request("PATCH", f"{url}/status", {"status": item["status"]})

    def apply(self, objects: list[Object]) -> None:
        """Writes the objects that have changed since the last call, and deletes those that are missing."""
        desired = {self.url(item): item for item in objects}
        for url, item in desired.items():
            if self.applied.get(url) != item:
                self.write(item)
        for url in sorted(self.applied.keys() - desired.keys()):
            request("DELETE", url)
        self.applied = desired

    def arguments(self, flags: list[str]) -> list[str]:
        return ["--provider=cloudflare", "--metrics-address=127.0.0.1:0", *(flag.replace("ZONE_ID", self.zone_ids[0]) for flag in flags)]

    def external_dns_command(self, flags: list[str]) -> list[str]:
        return [EXTERNAL_DNS, f"--kubeconfig={self.kubeconfig}", *self.arguments(flags)]

    def kflare_command(self) -> list[str]:
        flags = "--namespace=kflare-system --metrics-bind-address=0 --health-probe-bind-address=0 --log-format=text --rename-grace-period=0"
        return [KFLARE, "run", f"--kubeconfig={self.kubeconfig}", f"--cloudflare-api-url={self.cloudflare}", *flags.split()]

    def run(self, command: list[str], stdin: str = "") -> str:
        result = subprocess.run(command, input=stdin, env=self.environment, capture_output=True, text=True, check=False)
        if result.returncode != 0:
            raise Failure(f"{Path(command[0]).name} exited with {result.returncode}: {result.stderr[-2000:]}")
        return result.stdout

    @contextmanager
    def running(self, command: list[str]) -> Iterator[subprocess.Popen[bytes]]:
        """Runs a program in the background, and adds the end of its log to a failure."""
        with tempfile.TemporaryFile() as log, subprocess.Popen(command, env=self.environment, stdout=log, stderr=log) as process:
            try:
                yield process
            except Failure as failure:
                log.seek(0)
                raise Failure(f"{failure}\n--- end of the log\n{log.read().decode()[-1500:]}") from failure
            finally:
                process.terminate()

    def publish(self, flags: list[str], policy: str | None = None) -> str:
        """Creates the DNSPublisher that kflare exports from a Deployment with these flags, and returns its URL."""
        container = {"name": "external-dns", "image": "registry.k8s.io/external-dns/external-dns:v0.24.0", "args": self.arguments(flags)}
        deployment = {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {"name": "external-dns", "namespace": "default"},
            "spec": {"template": {"spec": {"containers": [container]}}},
        }
        exported = self.run([KFLARE, "export", "--from-external-dns", "-"], json.dumps(deployment))
        # The dry run converts the YAML to JSON.
        publisher = request("POST", f"{self.kubernetes}{PUBLISHERS}?dryRun=All&fieldValidation=Strict", exported)
        name = publisher["metadata"]["name"]
        publisher["metadata"] = {"name": name, "annotations": {"kflare.dev/management-policy": policy} if policy else {}}
        request("POST", self.kubernetes + PUBLISHERS, publisher)
        return f"{self.kubernetes}{PUBLISHERS}/{name}"


@contextmanager
def sandbox(objects: list[Object]) -> Iterator[Sandbox]:
    """Starts a sandbox without an operator. Its zones are empty, and have no relevant quota."""
    with tempfile.TemporaryDirectory() as folder:
        command = [KFLARE, "sandbox", "--no-operator", "-o=json", f"-f={ACCOUNT_FILE}", f"--kubeconfig={folder}/config"]
        with subprocess.Popen(command, env={}, stdout=subprocess.PIPE) as process:
            try:
                assert process.stdout
                started = Sandbox(json.loads(process.stdout.readline()))
                started.apply(objects)
                yield started
                if violations := started.control("DELETE", "misfits"):
                    raise Failure(f"violations of Cloudflare's API schemas: {violations}")
            finally:
                process.kill()
