//! Generates scenarios in which two hosts are always asked for, while they change their tunnel, their Access application,
//! their record's type, the kind that publishes them, and whether a load balancer sends their requests to a tunnel. Every
//! edit is valid and nothing fails, so no gap has an explanation.

use harness::random::Random;
use kinds::names::{ACCESS, API_VERSION};
use serde_json::{Value, json};

use super::objects::apply;
use super::{GeneratedWorld, SLOW_EVERY};

/// The seeds from this one on move hosts.
pub const FIRST_MOVES_SEED: u64 = 6_000_000_000_000;

/// The most commits in a scenario.
const COMMITS_MAX: usize = 8;

const TUNNELS: [&str; 2] = ["blue", "green"];
const APPLICATIONS: [&str; 2] = ["a", "b"];

/// What gives a host its record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Holder {
    /// An Ingress of the class of this tunnel.
    Route(&'static str),
    /// A DNSRecord of this type.
    Record(&'static str),
    /// A published Service with a target of this type.
    Service(&'static str),
}

const HOLDERS: [Holder; 6] = [
    Holder::Route(TUNNELS[0]),
    Holder::Route(TUNNELS[1]),
    Holder::Record("A"),
    Holder::Record("CNAME"),
    Holder::Service("A"),
    Holder::Service("CNAME"),
];

/// What the manifests say about a host.
#[derive(Clone, Debug)]
struct Host {
    label: &'static str,
    holder: Holder,
    application: Option<&'static str>,
    /// Whether its Ingress names the application, so that the tunnel checks the token.
    has_token_check: bool,
    /// The tunnel that is the origin of its load balancer.
    origin: Option<&'static str>,
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let mut random = Random::new(seed);
    let latency = if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    let world = format!("world ingress=classes grace=30s{latency}");
    let mut hosts = ["h0", "h1"].map(|label| Host {
        label,
        holder: HOLDERS[random.below(HOLDERS.len())],
        application: random.chance(50).then(|| APPLICATIONS[random.below(APPLICATIONS.len())]),
        has_token_check: random.chance(50),
        origin: None,
    });
    let mut lines = vec!["cf create zone example.com status=active".to_owned()];
    lines.extend(surroundings());
    let mut applied = Vec::new();
    for commit in 0..2 + random.below(COMMITS_MAX) {
        let before = hosts.clone();
        for _ in 0..if commit == 0 { 0 } else { 1 + usize::from(random.chance(25)) } {
            hosts[random.below(hosts.len())].edit(&mut random);
        }
        // Two applications cannot swap their hosts at once, because each must keep its own until the other may take it.
        if hosts.iter().zip(&before).all(|(new, old)| new.application != old.application) {
            hosts[0].application = before[0].application;
        }
        let wanted = manifests(&hosts);
        let mut changes =
            Vec::from_iter(wanted.iter().filter(|new| !applied.contains(*new)).map(|(_, line)| line.clone()));
        let pruned = applied.iter().filter(|(name, _)| wanted.iter().all(|(other, _)| other != name));
        changes.extend(pruned.map(|(name, _): &(String, String)| format!("delete {name}")));
        while !changes.is_empty() {
            lines.push(changes.swap_remove(random.below(changes.len())));
        }
        lines.push("advance 3m".to_owned());
        applied = wanted;
    }
    GeneratedWorld { seed, world, lines, is_repaired: false }
}

impl Host {
    fn edit(&mut self, random: &mut Random) {
        let other = |pair: [&'static str; 2], one: &str| if pair[0] == one { pair[1] } else { pair[0] };
        match (random.below(10), self.holder, self.origin) {
            (0..3, ..) if self.application.is_some() => {
                self.application = self.application.map(|name| other(APPLICATIONS, name));
            }
            (0..5, Holder::Route(tunnel), _) => {
                self.holder = Holder::Route(other(TUNNELS, tunnel));
                if random.chance(50) {
                    self.origin = self.origin.map(|_| other(TUNNELS, tunnel));
                }
            }
            (5..8, Holder::Route(tunnel), None) => self.origin = Some(tunnel),
            (5..8, Holder::Route(tunnel), Some(origin)) if origin != tunnel => self.origin = Some(tunnel),
            (_, _, Some(_)) => self.origin = None,
            _ => self.holder = HOLDERS[random.below(HOLDERS.len())],
        }
    }

    fn name(&self) -> String {
        format!("{}.example.com", self.label)
    }

    fn holder_manifest(&self) -> (String, String) {
        let (label, host) = (self.label, self.name());
        let target = |kind| if kind == "A" { "203.0.113.10" } else { "origin.example.net" };
        match self.holder {
            Holder::Route(tunnel) => {
                let mut metadata = json!({ "name": label });
                if let Some(application) = self.application.filter(|_| self.has_token_check) {
                    metadata["annotations"][ACCESS] = application.into();
                }
                let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
                let paths = json!([{ "path": "/", "pathType": "Prefix", "backend": backend }]);
                let spec = json!({ "ingressClassName": tunnel, "rules": [{ "host": host, "http": { "paths": paths } }] });
                manifest("networking.k8s.io/v1", "Ingress", &metadata, &spec)
            }
            Holder::Record(kind) => {
                let spec = json!({ "zoneRef": { "name": "z" }, "name": host, "type": kind, "content": target(kind), "proxied": true });
                manifest(
                    API_VERSION,
                    "DNSRecord",
                    &json!({ "name": format!("{label}-{}", kind.to_lowercase()) }),
                    &spec,
                )
            }
            Holder::Service(kind) => {
                let annotations = json!({
                    "external-dns.kubernetes.io/hostname": host,
                    "external-dns.kubernetes.io/target": target(kind),
                    "external-dns.kubernetes.io/cloudflare-proxied": "true",
                });
                let spec = json!({ "type": "LoadBalancer", "ports": [{ "port": 80 }] });
                manifest("v1", "Service", &json!({ "name": label, "annotations": annotations }), &spec)
            }
        }
    }

    fn balancer_manifests(&self) -> Vec<(String, String)> {
        let Some(tunnel) = self.origin else { return Vec::new() };
        let (metadata, pool) = (json!({ "name": self.label }), json!({ "poolRef": { "name": self.label } }));
        let origins = json!([{ "name": "origin", "tunnelRef": { "name": tunnel } }]);
        let pool_spec = json!({ "accountRef": { "name": "main" }, "name": self.label, "checkRegions": ["WEU"], "origins": origins });
        let spec = json!({ "zoneRef": { "name": "z" }, "name": self.name(), "defaultPools": [pool], "fallbackPool": pool });
        vec![
            manifest(API_VERSION, "LoadBalancerPool", &metadata, &pool_spec),
            manifest(API_VERSION, "LoadBalancer", &metadata, &spec),
        ]
    }
}

/// Returns an object's name in a scenario, and the line that applies it.
fn manifest(api_version: &str, kind: &str, metadata: &Value, spec: &Value) -> (String, String) {
    let name = format!("{}/{}", kind.to_lowercase(), metadata["name"].as_str().unwrap_or_default());
    (name, apply(api_version, kind, metadata, spec))
}

fn manifests(hosts: &[Host]) -> Vec<(String, String)> {
    let mut all = Vec::from_iter(hosts.iter().map(Host::holder_manifest));
    all.extend(hosts.iter().flat_map(Host::balancer_manifests));
    for name in APPLICATIONS {
        let protected = hosts.iter().filter(|host| host.application == Some(name));
        let spec = json!({
            "accountRef": { "name": "main" },
            "domain": format!("{name}.example.com"),
            "destinations": Vec::from_iter(protected.map(|host| json!({ "uri": host.name() }))),
            "policies": [{ "policyRef": { "name": "staff" } }],
        });
        all.push(manifest(API_VERSION, "AccessApplication", &json!({ "name": name }), &spec));
    }
    all
}

/// The manifests that no commit changes.
fn surroundings() -> Vec<String> {
    let (account, named) = (json!({ "name": "main" }), |name: &str| json!({ "name": name }));
    let adopted = json!({ "name": "z", "annotations": { kinds::names::ADOPTION_POLICY: "adopt" } });
    let staff = json!([{ "emailDomain": { "domain": "example.com" } }]);
    let policy = json!({ "accountRef": account, "name": "staff", "decision": "allow", "include": staff });
    let registry = json!({ "ownerID": "prod", "prefix": "k8s." });
    let publisher = json!({ "accountRef": account, "sources": { "services": {} }, "policy": "Sync", "registry": registry });
    let mut lines = vec![
        apply(API_VERSION, "Zone", &adopted, &json!({ "accountRef": account, "name": "example.com" })),
        apply(API_VERSION, "AccessPolicy", &named("staff"), &policy),
        apply(API_VERSION, "DNSPublisher", &named("p"), &publisher),
        apply(
            "v1",
            "Service",
            &named("web"),
            &json!({ "clusterIP": "10.0.0.10", "ports": [{ "port": 80 }] }),
        ),
    ];
    for name in TUNNELS {
        let tunnel = json!({ "apiGroup": "kflare.dev", "kind": "Tunnel", "name": name, "namespace": "default", "scope": "Namespace" });
        let class = json!({ "controller": "kflare.dev/ingress", "parameters": tunnel });
        lines.push(apply(
            API_VERSION,
            "Tunnel",
            &named(name),
            &json!({ "accountRef": account, "name": name }),
        ));
        lines.push(apply("networking.k8s.io/v1", "IngressClass", &named(name), &class));
    }
    lines
}
