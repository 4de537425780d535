//! Tests plans of what people keep in Git for Flux and Argo CD: encrypted objects, and objects that kflare does not need.

use base64::Engine as _;
use harness::world::{SECRET_NAME, SECRET_NAMESPACE, TOKEN};
use kinds::table::Source;
use serde_json::json;

use super::job::{plan_in_shell, samples, stream};
use super::output::{ZONE, account, code, record};
use super::required_check::{CLASS, installed};
use super::settings::deployment;
use super::visitors::{gateway_object, ingress, object, resource};
use super::*;
use crate::manifest::encrypted::tests::{CIPHERTEXT, encrypted};

const GATE: &str = "--fail-on down,public,new-public,withdrawn --fail-on-data-loss";
const LOGIN: &str = "kflare.dev/login: me@example.com";
const NGINX: &str = "controller: k8s.io/ingress-nginx";

fn service(metadata: &str, more: &str) -> String {
    object("v1", "Service", metadata, &format!("ports: [{{port: 80}}], {more}"))
}

/// A host with a login, and its Service.
fn site() -> String {
    service("shop", "") + &ingress(CLASS, "shop", LOGIN)
}

fn document(object: &Value) -> String {
    format!("---\n{object}\n")
}

fn parsed(text: &str) -> Value {
    manifest::parse("", text).unwrap().remove(0).object
}

fn secret() -> Value {
    json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "app" }, "type": "Opaque", "data": { "a": "YQ==" } })
}

/// Plans as the command does, and asserts that no output has ciphertext.
async fn plan(world: &World, flags: &str, manifests: &str) -> Findings {
    let findings = plan_in_shell((&world.ways().0, world), &[], flags, manifests).await.unwrap();
    let shown = text::changes(&findings, Style { verbose: true, ..Style::default() })
        + &markdown::render(&findings, true)
        + &json::render(&findings).to_string();
    assert!(!shown.contains("AES256"), "{shown}");
    findings
}

#[track_caller]
fn expect(findings: &Findings, exit: u8, says: &str) {
    let is_said = says.is_empty() || findings.notes.iter().any(|note| note.contains(says));
    assert!(code(findings) == exit && is_said, "{exit}, {says:?}: {}", json::render(findings));
}

#[test]
fn an_object_that_kflare_does_not_need_stops_no_plan() {
    let foreign = ingress("nginx", "db", "").replace("name: shop", "name: lan");
    let generated = base64::engine::general_purpose::STANDARD.encode(CIPHERTEXT);
    let config_map =
        json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "a" }, "data": { "a": "b" } });
    let (unread, invalid) =
        ("did not read 1 object that SOPS", "skipped an invalid object that kflare does not need");
    let cases = [
        (document(&encrypted(secret(), &["/data"])), unread),
        (document(&encrypted(secret(), &[""])), "a Secret at a.yaml"),
        (document(&encrypted(secret(), &["/data"])).replace("\"data\"", "\"stringData\""), unread),
        (document(&secret()).replace("YQ==", &generated), unread),
        (document(&encrypted(config_map, &["/data"])), unread),
        (document(&encrypted(parsed(&service("db", "clusterIP: 10.0.0.9")), &["/spec/clusterIP"])), unread),
        (
            document(&encrypted(parsed(&foreign), &["/spec/rules"])),
            "Ingress lan is left out, because IngressClass nginx",
        ),
        (document(&secret()).replace("YQ==", "${PASSWORD}"), invalid),
        (service("db", "clusterIP: '${DB_ADDRESS}'"), ""),
        (
            foreign
                .replace("example.com", "${DOMAIN}")
                .replace("host: shop.${DOMAIN}", "host: 'a.${DOMAIN}'"),
            invalid,
        ),
        (foreign.clone(), "IngressClass nginx is another controller's"),
        (object("batch/v1", "Job", "x", "").replace("name: x", "generateName: hook-"), "Job hook-"),
        (object("apps/v1", "Deployment", "a, namespace: elsewhere", ""), "Deployment elsewhere/a"),
        (
            object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "db", "values: {ingress: {className: nginx}}"),
            "db",
        ),
        (
            gateway_object("HTTPRoute", "lan", "parentRefs: [{name: lan}]"),
            "HTTPRoute lan is left out, because",
        ),
        (gateway_object("GRPCRoute", "rpc", ""), "GRPCRoute rpc is left out, because kflare serves only"),
    ];
    installed(&(site() + &object("networking.k8s.io/v1", "IngressClass", "nginx", NGINX)), async |world| {
        for (other, says) in &cases {
            expect(&plan(world, &format!("{GATE} -n default"), &(site() + other)).await, 0, says);
            expect(&plan(world, "--delete", &(site() + other)).await, CHANGES, "");
        }
    });
}

#[test]
fn a_needed_object_that_is_encrypted_stays_as_it_is_and_fails_the_gate() {
    let labelled = |text: String| text.replace("metadata: {", "metadata: {labels: {team: a}, ");
    let objects = [
        (ingress(CLASS, "shop", LOGIN), "/spec/rules"),
        (service("shop", ""), "/spec/ports"),
        (resource("DNSRecord", "www", "name: www, type: A, content: 192.0.2.1"), "/spec/content"),
        (resource("KVNamespace", "carts", "title: carts"), "/spec/title"),
    ]
    .map(|(text, field)| (labelled(text), field));
    let all = String::from_iter(objects.iter().map(|(text, _)| text.as_str()));
    installed(&all, async |world| {
        for (text, field) in &objects {
            let with = |fields: &[&str]| all.replace(text, &document(&encrypted(parsed(text), fields)));
            let pruned = plan(world, "--prune -l team=a", &with(&[field])).await;
            expect(&pruned, CHANGES, "is left out, because SOPS has encrypted it");
            assert!(!pruned.has_changes(), "{}", json::render(&pruned));
            for fields in [[*field], [""], ["/metadata/name"]] {
                expect(&plan(world, "--fail-on public", &with(&fields)).await, BLOCKED, "is left out");
            }
            let hidden = plan(world, "--prune -l team=a", &with(&["/metadata/name"])).await;
            assert!(!hidden.has_changes(), "{}", json::render(&hidden));
            let exit = if text.contains("KVNamespace") { BLOCKED } else { CHANGES };
            expect(&plan(world, "--fail-on-data-loss", &with(&[field])).await, exit, "is left out");
            // SOPS marks every document of a file, also those in which it has encrypted nothing.
            expect(&plan(world, GATE, &with(&[])).await, 0, "");
            let deleted = plan(world, "--delete", &document(&encrypted(parsed(text), &[field]))).await;
            assert!(deleted.has_changes() || deleted.is_blocked(), "{}", json::render(&deleted));
        }
        let binary = document(&encrypted(json!({ "data": "anything" }), &["/data"]));
        expect(&plan(world, GATE, &binary).await, BLOCKED, "SOPS hides even its kind");
    });
}

#[test]
fn every_kind_is_planned_with_an_unknown_secret_as_with_a_plain_one() {
    let forms: [fn(&Value) -> Value; 3] = [
        |secret| encrypted(secret.clone(), &["/stringData"]),
        |secret| json!({ "apiVersion": "bitnami.com/v1alpha1", "kind": "SealedSecret", "metadata": secret["metadata"] }),
        |secret| {
            let (metadata, spec) =
                (json!({ "name": "other" }), json!({ "target": { "name": secret["metadata"]["name"] } }));
            json!({ "apiVersion": "external-secrets.io/v1", "kind": "ExternalSecret", "metadata": metadata, "spec": spec })
        },
    ];
    harness::scenario::simulate(async {
        let options = Options { ingress: Some(String::new()), ..Options::default() };
        let world = &mut World::starting_at(operator::clock::now(), options).unwrap();
        let uses_secret = |kind: &kinds::Kind| kind.inputs.iter().any(|input| input.source == Source::Secret);
        let mut objects = samples();
        // The default tunnel has the name of the sample's.
        apply(
            world,
            &deployment(&["--cloudflare-tunnel-name=other"])
                .to_string()
                .replace("\"--cloudflare-tunnel-name=edge\",", ""),
        );
        objects.retain(|object| !["Ingress", "IngressClass"].contains(&object["kind"].as_str().unwrap()));
        let hidden = |form: fn(&Value) -> Value| {
            let hide =
                |object: &Value| if object["kind"] == "Secret" { form(object) } else { object.clone() };
            stream(&Vec::from_iter(objects.iter().map(hide)))
        };
        for is_applied in [false, true] {
            let plain = plan(world, "", &stream(&objects)).await;
            for form in forms {
                let found = plan(world, "", &hidden(form)).await;
                assert_eq!(found.counts(), plain.counts(), "{}", json::render(&found));
                expect(&found, code(&plain), "so the plan assumes that it exists and has no new value");
                assert!(!found.notes.iter().any(|note| note.contains("may not read")), "{:?}", found.notes);
                for kind in kinds::KINDS.iter().filter(|kind| uses_secret(kind)) {
                    assert!(
                        found.objects.iter().any(|object| object.member.kind == kind.name),
                        "{}",
                        kind.name
                    );
                }
            }
            if !is_applied {
                apply(world, &stream(&objects));
                run(world).await;
            }
        }
    })
    .unwrap();
}

#[test]
fn an_encrypted_token_is_taken_from_the_cluster_or_the_environment() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let manifests = account().replace(TOKEN, &format!("'{CIPHERTEXT}'"))
            + ZONE
            + &record("www", "type: A, content: 192.0.2.1");
        let origin = format!("Secret {SECRET_NAMESPACE}/{SECRET_NAME} is encrypted with SOPS");
        let beside = plan(world, "", &manifests).await;
        expect(&beside, CHANGES, &format!("{origin}, so the plan assumes"));
        let alone = ask(world, Ask { no_cluster: true, ..Ask::apply(&manifests) }).await.unwrap();
        expect(&alone, CHANGES, &format!("{origin}, so CLOUDFLARE_API_TOKEN is used instead"));
        assert_eq!([beside.counts().create, alone.counts().create], [1, 1]);
        let error =
            ask(world, Ask::apply(&manifests.replace(SECRET_NAME, "new"))).await.unwrap_err().to_string();
        assert!(error.contains("set CLOUDFLARE_API_TOKEN, because Secret"), "{error}");
    });
}

#[test]
fn a_chart_that_asks_for_kflare_passes_the_gate_only_with_its_routes() {
    let flux = |values: &str| {
        object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop", &format!("values: {values}"))
    };
    let argo = "source: {helm: {values: 'ingress: {ingressClassName: cloudflare-tunnel}'}}";
    let application = |spec: &str| object("argoproj.io/v1alpha1", "Application", "shop", spec);
    let harmless = [
        flux("{ingress: {enabled: false, className: cloudflare-tunnel}}"),
        application("source: {kustomize: {commonAnnotations: {kflare.dev/public: 'true'}}}"),
    ];
    let releases = [
        flux("{ingress: {app: {className: cloudflare-tunnel}}}"),
        flux("{ingress: {annotations: {kflare.dev/public: 'true'}}}"),
        flux("{route: {parentRefs: [{name: edge}]}}"),
        flux("{ingress: {ingressClassName: second}}"),
        flux("{ingress: {className: '${CLASS}'}}"),
        flux("{ingressClass: {annotations: {kflare.dev/publish-through: cloudflare-tunnel}}}"),
        application(argo),
        application("source: {helm: {parameters: [{name: ingress.className, value: cloudflare-tunnel}]}}"),
        application(
            r"source: {helm: {parameters: [{name: 'ingress.annotations.kflare\.dev/login', value: a}]}}",
        ),
        object(
            "helm.cattle.io/v1",
            "HelmChart",
            "shop",
            "set: {ingress.ingressClassName: cloudflare-tunnel}",
        ),
    ];
    let second = object("networking.k8s.io/v1", "IngressClass", "second", "controller: kflare.dev/ingress");
    installed(&(site() + &gateways::gateway("edge", CLASS) + &second), async |world| {
        let labelled =
            |labels: &str| object("v1", "ServiceAccount", &format!("shop, labels: {{{labels}}}"), "");
        let rendered = labelled("app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: Helm");
        let hand_written = labelled("app.kubernetes.io/instance: shop");
        expect(
            &plan(world, GATE, &format!("{}{hand_written}", releases[0])).await,
            BLOCKED,
            "renders no chart",
        );
        for release in &harmless {
            expect(&plan(world, GATE, release).await, 0, "");
        }
        for release in &releases {
            expect(&plan(world, "", release).await, CHANGES, "kflare renders no chart");
            expect(&plan(world, GATE, release).await, BLOCKED, "kflare renders no chart");
            expect(&plan(world, GATE, &format!("{release}{rendered}")).await, 0, "");
        }
    });
}

#[test]
fn a_new_application_is_planned_in_the_namespace_that_its_tool_creates() {
    let listener = "{name: a, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {a: b}}}}}";
    let gateway =
        gateway_object("Gateway", "edge", &format!("gatewayClassName: {CLASS}, listeners: [{listener}]"));
    let old = resource("KVNamespace", "old, labels: {team: a}", "title: old");
    installed(&(gateway + &old), async |world| {
        let new = plan(world, &format!("{GATE} -n shop"), &site()).await;
        expect(&new, CHANGES, "namespace shop does not exist, so the plan assumes that it is created first");
        let route = gateway_object("HTTPRoute", "a", "parentRefs: [{name: edge, namespace: default}]");
        let selected = plan(world, &format!("{GATE} -n shop"), &route).await;
        assert!(selected.gate_failures.iter().any(|why| why.contains("labels of its namespace")));
        // A manifest keeps its own namespace, where no pruning would follow it.
        let own = resource("KVNamespace", "new, namespace: default, labels: {team: a}", "title: new");
        expect(&plan(world, &format!("{GATE} -n shop"), &own).await, CHANGES, "");
        expect(
            &plan(world, &format!("{GATE} -n shop --prune -l team=a"), &own).await,
            BLOCKED,
            "would go unseen",
        );
    });
}

#[test]
fn a_plan_without_a_cluster_says_why_it_shows_no_login() {
    in_world(Options::default(), async |world| {
        for (manifests, is_said) in [(site(), true), (account() + &site(), false)] {
            let found = ask(world, Ask { no_cluster: true, ..Ask::apply(&manifests) }).await.unwrap();
            let has_note =
                found.notes.iter().any(|note| note.contains("a login needs its CloudflareAccount"));
            assert_eq!(has_note, is_said, "{:?}", found.notes);
        }
    });
}
