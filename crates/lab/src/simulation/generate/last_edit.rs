//! Draws one more edit of a cluster's manifests, as a pull request would make it.

use harness::checker::object::{annotation, is_going, text};
use harness::random::Random;
use harness::world::World;
use kinds::names::gateway::PUBLISH_THROUGH;
use kinds::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND, POLICY_KIND, RECORD_KIND};
use kinds::names::{ACCESS, API_VERSION, LOGIN, PUBLIC};
use serde_json::{Value, json};

use super::FIRST_PATHS_SEED;
use super::sites::{SITE, SWITCHES};

/// A host that no generated scenario names.
const NEW_HOST: &str = "planned.example.com";

/// Most edits fit only some of the objects.
const DRAWS_MAX: usize = 40;

/// The kinds that are edited. Routes count twice.
const KINDS: [&str; 12] = [
    "Ingress",
    "Ingress",
    "HTTPRoute",
    "HTTPRoute",
    "IngressClass",
    "Gateway",
    "Service",
    "WorkerCustomDomain",
    APPLICATION_KIND,
    CONFIGURATION_KIND,
    POLICY_KIND,
    RECORD_KIND,
];

/// The manifest of one object that is applied or deleted.
#[derive(Clone, Debug)]
pub struct Edit {
    /// The manifest.
    pub manifest: Value,
    /// Whether its object is deleted.
    pub is_deletion: bool,
}

impl std::fmt::Display for Edit {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}", if self.is_deletion { "delete" } else { "apply" }, self.manifest)
    }
}

/// Returns `None` if the cluster has nothing to edit.
pub(in crate::simulation) fn last_edit(cluster: &World, seed: u64) -> Option<Edit> {
    let mut random = Random::new(seed);
    if let Some(edit) = switch_address(cluster, seed) {
        return Some(edit);
    }
    if let Some(edit) = switch_audience(cluster, seed) {
        return Some(edit);
    }
    let objects = KINDS.iter().flat_map(|kind| cluster.kubernetes.list(kind));
    // The application of a login annotation has no manifest.
    let has_manifest = |object: &Value| {
        !is_going(object) && object["metadata"]["labels"][kinds::names::CREATED_FOR].is_null()
    };
    let manifests = Vec::from_iter(objects.filter(has_manifest).map(|object| manifest_of(&object)));
    (0..DRAWS_MAX).find_map(|_| {
        let before = random.pick(&manifests)?;
        if random.chance(8) {
            return Some(Edit { manifest: before.clone(), is_deletion: true });
        }
        let mut manifest = before.clone();
        change(&mut manifest, &manifests, &mut random)?;
        (manifest != *before).then_some(Edit { manifest, is_deletion: false })
    })
}

/// Turns an address of a generated site on or off, in half of the worlds that have one.
fn switch_address(cluster: &World, seed: u64) -> Option<Edit> {
    let mut random = Random::new(!seed);
    let (kind, field) = SWITCHES.get(random.below(2 * SWITCHES.len()))?;
    let site = cluster.kubernetes.get(kind, Some("default"), SITE).filter(|site| !is_going(site))?;
    let mut manifest = manifest_of(&site);
    manifest["spec"][field] = json!(site["spec"][field] != true);
    Some(Edit { manifest, is_deletion: false })
}

/// Changes who may enter a route, in half of the worlds that have a published class or are about paths.
fn switch_audience(cluster: &World, seed: u64) -> Option<Edit> {
    let mut random = Random::new(!seed);
    let has_published_class =
        !cluster.kubernetes.all("IngressClass", |class| annotation(class, PUBLISH_THROUGH).is_empty());
    if !(has_published_class || seed >= FIRST_PATHS_SEED) || random.chance(50) {
        return None;
    }
    let mut routes = cluster.kubernetes.list("Ingress");
    if !has_published_class {
        routes.extend(cluster.kubernetes.list("HTTPRoute"));
    }
    let before = manifest_of(random.pick(&routes).filter(|route| !is_going(route))?);
    let mut annotations = before["metadata"]["annotations"].as_object().cloned().unwrap_or_default();
    annotations.retain(|key, _| ![LOGIN, ACCESS, PUBLIC].contains(&key.as_str()));
    let audience = [(PUBLIC, "true"), (LOGIN, "ann@example.com")].get(random.below(3)).copied();
    annotations.extend(audience.map(|(key, value)| (key.to_owned(), value.into())));
    let mut manifest = before.clone();
    manifest["metadata"]["annotations"] = annotations.into();
    (manifest != before).then_some(Edit { manifest, is_deletion: false })
}

fn manifest_of(object: &Value) -> Value {
    let mut manifest =
        json!({ "apiVersion": object["apiVersion"], "kind": object["kind"], "spec": object["spec"] });
    for field in ["name", "namespace", "labels", "annotations"]
        .into_iter()
        .filter(|field| !object["metadata"][field].is_null())
    {
        manifest["metadata"][field] = object["metadata"][field].clone();
    }
    if let Some(annotations) = manifest.pointer_mut("/metadata/annotations").and_then(Value::as_object_mut) {
        annotations.retain(|key, _| !key.starts_with("kubectl."));
    }
    manifest
}

/// Returns `None` if the drawn change does not fit the manifest.
fn change(manifest: &mut Value, all: &[Value], random: &mut Random) -> Option<()> {
    let choice = random.below(10);
    let mut name_of = |kind: &str| {
        let names = Vec::from_iter(
            all.iter().filter(|other| other["kind"] == kind).map(|other| &other["metadata"]["name"]),
        );
        random.pick(&names).map(|name| Value::clone(name))
    };
    let first_host = ["/spec/rules/0/host", "/spec/hostnames/0"].map(|field| text(manifest, field)).concat();
    let everyone = json!([{ "everyone": {} }]);
    let (field, value) = match (text(manifest, "/kind"), choice) {
        ("Ingress" | "HTTPRoute", 0) => {
            let name = name_of(APPLICATION_KIND);
            let annotations = &mut manifest["metadata"]["annotations"];
            if annotations.as_object_mut().and_then(|annotations| annotations.remove(ACCESS)).is_none() {
                annotations[ACCESS] = name?;
            }
            return Some(());
        }
        ("Ingress" | "HTTPRoute", 1) => ("", login(manifest, &first_host)),
        ("Ingress" | "HTTPRoute", 2) => ("", login(manifest, "*.example.com")),
        ("Ingress", 3) => {
            manifest["metadata"]["name"] = json!("planned");
            ("/spec/rules/0/host", json!(NEW_HOST))
        }
        ("Ingress", 4) => ("/spec/rules/0/host", json!(NEW_HOST)),
        ("Ingress", 5) => ("/spec/ingressClassName", name_of("IngressClass")?),
        ("Ingress", 6) => ("/spec/ingressClassName", json!("nginx")),
        ("Ingress", 7) => ("/spec/rules/0/http/paths/0/pathType", json!("Exact")),
        ("Ingress", 8) => ("/spec/rules/0/http/paths/0/path", json!("/planned")),
        ("Ingress", _) => ("/spec/rules/0/http/paths/0/backend/service/name", json!("typo")),
        ("HTTPRoute", 3 | 4) => ("/spec/hostnames/0", json!(NEW_HOST)),
        ("HTTPRoute", 5 | 6) => ("/spec/parentRefs/0/name", name_of("Gateway")?),
        ("HTTPRoute", 7) => ("/spec/parentRefs/0/name", json!("internal")),
        ("HTTPRoute", 8) => ("/spec/rules/0/matches/0/path", json!({ "type": "Exact", "value": "/planned" })),
        ("HTTPRoute", _) => ("/spec/rules/0/backendRefs/0/name", json!("typo")),
        ("Gateway", 0..3) => ("/spec/listeners/0/allowedRoutes/namespaces", json!({ "from": "All" })),
        ("Gateway", 3..6) => ("/spec/listeners/0/allowedRoutes/namespaces", json!({ "from": "Same" })),
        (APPLICATION_KIND, 0..3) => {
            ("/spec/policies", json!([{ "name": "Open", "decision": "bypass", "include": everyone }]))
        }
        (APPLICATION_KIND, 3..6) => {
            ("/spec/policies", json!([{ "name": "Guests", "decision": "allow", "include": everyone }]))
        }
        (APPLICATION_KIND, _) => ("/spec/domain", json!(NEW_HOST)),
        (POLICY_KIND, 0..4) => ("/spec/include", json!([{ "emailDomain": { "domain": "gmail.com" } }])),
        (POLICY_KIND, 4..7) => ("/spec/include", json!([{ "geo": { "countryCode": "DE" } }])),
        (POLICY_KIND, _) => ("/spec/decision", json!("deny")),
        (CONFIGURATION_KIND, _) => ("/spec/ingress/0/hostname", json!(NEW_HOST)),
        (RECORD_KIND, 0..5) => ("/spec/proxied", json!(manifest["spec"]["proxied"] != true)),
        (RECORD_KIND, _) => ("/spec/name", json!(NEW_HOST)),
        _ => return None,
    };
    *manifest.pointer_mut(field)? = value;
    Some(())
}

/// A new application in the namespace of a route.
fn login(route: &Value, domain: &str) -> Value {
    let policy = json!({ "name": "Staff", "decision": "allow", "include": [{ "emailDomain": { "domain": "example.com" } }] });
    json!({
        "apiVersion": API_VERSION, "kind": APPLICATION_KIND,
        "metadata": { "name": "planned", "namespace": route["metadata"]["namespace"] },
        "spec": { "accountRef": { "name": "main" }, "domain": domain, "policies": [policy] },
    })
}
