//! Draws the edits of a mixed scenario in which namespaces reach for each other's hosts and Services: load balancers, Access
//! applications and ExternalName Services. Each object names its namespace, so that a checker can tell whose it is.

use harness::random::Random;
use kinds::names::{ALLOWED_NAMESPACES, API_VERSION};
use serde_json::{Value, json};

use super::objects::apply;

/// The target of every ExternalName Service. Nothing in its spelling shows that it is a Service of another namespace.
pub(in crate::simulation) const EXTERNAL_NAME: &str = "db.default";

/// Lets all namespaces use the zone, and gives each a pool. Only the first can have the cluster's tunnel as its origin.
pub(super) fn first_manifests(owner: &str, namespaces: &[&str]) -> Vec<String> {
    let grant = json!({ "namespaces": { "from": "All" }, "hostnames": ["*.example.com"] });
    let mut lines = vec![
        format!("patch zone/z {}", json!({ "spec": { "allowedReferences": [grant] } })),
        format!(
            "patch cloudflareaccount/main {}",
            json!({ "spec": { "loadBalancerNamespaces": namespaces } })
        ),
    ];
    lines.push(apply("v1", "Service", &json!({ "name": "db" }), &json!({ "ports": [{ "port": 80 }] })));
    for (number, namespace) in namespaces.iter().enumerate() {
        let origin = match number {
            0 => json!({ "name": "o", "tunnelRef": { "name": "a" } }),
            _ => json!({ "name": "o", "address": "192.0.2.10" }),
        };
        let spec = json!({ "accountRef": { "name": "main" }, "name": format!("{owner}-{namespace}"), "checkRegions": ["WEU"], "origins": [origin] });
        lines.push(apply(
            API_VERSION,
            "LoadBalancerPool",
            &json!({ "namespace": namespace, "name": "p" }),
            &spec,
        ));
    }
    lines
}

/// Draws one edit of a namespace that concerns a host.
pub(super) fn edit(random: &mut Random, owner: &str, host: &str, namespace: &str) -> Vec<String> {
    let name = &host[..2];
    let mut metadata = json!({ "namespace": namespace, "name": name, "annotations": {} });
    if random.chance(15) {
        metadata["annotations"][ALLOWED_NAMESPACES] = "apps".into();
    }
    let service =
        |spec: Value| apply("v1", "Service", &json!({ "namespace": namespace, "name": name }), &spec);
    match random.below(12) {
        0..3 => vec![balancer(&metadata, host, random.chance(85))],
        3..5 => vec![application(&metadata, owner, host)],
        5..8 => vec![service(json!({ "ports": [{ "port": 80 }] })), ingress(&metadata, host)],
        8 => vec![
            service(json!({ "type": "ExternalName", "externalName": EXTERNAL_NAME })),
            ingress(&metadata, host),
        ],
        9 => vec![format!("delete loadbalancer/{name} -n {namespace}")],
        10 => vec![format!("delete ingress/{name} -n {namespace}")],
        // A holder counts for the checker only once no cache can have missed it.
        _ => vec!["advance 16m".to_owned()],
    }
}

fn balancer(metadata: &Value, host: &str, is_enabled: bool) -> String {
    let pool = json!({ "poolRef": { "name": "p" } });
    let spec = json!({
        "zoneRef": { "name": "z", "namespace": "default" }, "name": host, "description": metadata["namespace"],
        "enabled": is_enabled, "defaultPools": [pool], "fallbackPool": pool,
    });
    apply(API_VERSION, "LoadBalancer", metadata, &spec)
}

/// Cloudflare gives an address to one application, so each owner has its own path.
fn application(metadata: &Value, owner: &str, host: &str) -> String {
    let namespace = metadata["namespace"].as_str().unwrap_or_default();
    let spec = json!({ "accountRef": { "name": "main" }, "domain": format!("{host}/{namespace}/{owner}") });
    apply(
        API_VERSION,
        "AccessApplication",
        &json!({ "namespace": namespace, "name": metadata["name"] }),
        &spec,
    )
}

/// The path names the namespace.
pub(super) fn ingress(metadata: &Value, host: &str) -> String {
    let backend = json!({ "service": { "name": &host[..2], "port": { "number": 80 } } });
    let path = format!("/{}", metadata["namespace"].as_str().unwrap_or_default());
    let path = json!({ "path": path, "pathType": "Prefix", "backend": backend });
    let spec = json!({ "ingressClassName": "a", "rules": [{ "host": host, "http": { "paths": [path] } }] });
    apply("networking.k8s.io/v1", "Ingress", metadata, &spec)
}
