//! Generates scenarios in which DNSRecords, routes, custom domains and a DNSPublisher ask for the same hosts, in three
//! namespaces of two clusters with different owner IDs. Grants change, people add records in the dashboard, and the
//! clusters have the faults and crashes of other seeds. Most seeds also have the edits of `tenants`.

use harness::random::Random;
use harness::world::FIRST_CLUSTER;
use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::{ADOPTION_POLICY, ALLOWED_NAMESPACES, API_VERSION, DELETION_POLICY, TAKE_FROM};
use serde_json::{Value, json};

use super::objects::{self, apply};
use super::{GeneratedWorld, Generator, Group, SECOND_CLUSTER, SLOW_EVERY, mail, tenants};

/// The seeds from this one on are mixed.
pub const FIRST_MIXED_SEED: u64 = 5_000_000_000_000;

/// The most events in a scenario.
const EVENTS_MAX: usize = 30;

/// Few, so that writers meet.
const HOSTS: [&str; 3] = ["h0.example.com", "h1.example.com", "h2.example.com"];

/// The first has the Zone, and so the DNSRecords and the custom domains.
const NAMESPACES: [&str; 3] = ["default", "apps", "team"];

struct Cluster {
    name: &'static str,
    owner: &'static str,
    other_owner: &'static str,
    /// Keeps the addresses of the clusters apart.
    number: usize,
}

const CLUSTERS: [Cluster; 2] = [
    Cluster { name: FIRST_CLUSTER, owner: "prod", other_owner: "staging", number: 1 },
    Cluster { name: SECOND_CLUSTER, owner: "staging", other_owner: "prod", number: 2 },
];

/// The other seeds spend all their events on the writers of records.
const fn has_tenants(seed: u64) -> bool {
    matches!(seed % 7, 1..=4)
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let groups = vec![Group::Crashes, Group::Faults];
    let mut base = Generator { random: Random::new(seed), groups, ..Generator::default() };
    base.draw_faults();
    let world = world(&mut base, seed);
    base.line("cf create zone registry.test");
    base.line("cf create zone example.com status=active");
    for cluster in &CLUSTERS {
        base.line(format!("cluster {} owner={}", cluster.name, cluster.owner));
        base.lines.extend(cluster.first_manifests());
        if has_tenants(seed) {
            base.lines.extend(tenants::first_manifests(cluster.owner, &NAMESPACES));
        }
        base.line("settle");
    }
    let takes_hosts = base.random.chance(25);
    let mut cluster = &CLUSTERS[1];
    for _ in 0..6 + base.random.below(EVENTS_MAX) {
        if base.random.chance(35) {
            cluster = &CLUSTERS[base.random.below(CLUSTERS.len())];
            base.line(format!("cluster {}", cluster.name));
        }
        if has_tenants(seed) && base.random.chance(70) {
            // Most concern one host, so that the namespaces meet.
            let host = HOSTS[base.random.below(2) * base.random.below(HOSTS.len())];
            let namespace = NAMESPACES[base.random.below(NAMESPACES.len())];
            let lines = tenants::edit(&mut base.random, cluster.owner, host, namespace);
            base.lines.extend(lines);
            base.time();
        }
        match base.random.below(10) {
            0..7 => {
                let host = HOSTS[base.random.below(HOSTS.len())];
                let line = Edit { random: &mut base.random, cluster, takes_hosts }.draw(host);
                base.line(line);
                if base.random.chance(40) {
                    base.time();
                }
            }
            7..9 => base.event(),
            _ => base.time(),
        }
    }
    with_mail(GeneratedWorld { seed, world, lines: base.lines, is_repaired: false }, takes_hosts)
}

/// Makes one of the hosts the name of a mail server, and goes on editing.
fn with_mail(drawn: GeneratedWorld, takes_hosts: bool) -> GeneratedWorld {
    let server = HOSTS[Random::new(!drawn.seed).below(HOSTS.len())];
    let first = vec![format!("cf create record {server} A content=192.0.2.7")];
    mail::append(drawn, ("example.com", server), first, &[FIRST_CLUSTER, SECOND_CLUSTER], |random| {
        let cluster = &CLUSTERS[random.below(CLUSTERS.len())];
        vec![format!("cluster {}", cluster.name), Edit { random, cluster, takes_hosts }.draw(server)]
    })
}

fn world(base: &mut Generator, seed: u64) -> String {
    // Leases would take most of the time.
    let is_kept = |word: &&str| !["election=on", "replicas=2"].contains(word);
    let mut world = Vec::from_iter(base.world().split(' ').filter(is_kept)).join(" ");
    world += " owner=prod registry=registry.test ingress=classes";
    if seed % SLOW_EVERY == 1 {
        world += " latency=500ms";
    }
    if has_tenants(seed) && base.random.chance(60) {
        world += " trusted=default";
    } else if has_tenants(seed) || base.random.chance(50) {
        world += " hosts=namespace";
    }
    world
}

impl Cluster {
    fn first_manifests(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for namespace in &NAMESPACES[1..] {
            lines.push(format!("apply {}", objects::namespace_manifest(namespace)));
        }
        let account = json!({ "name": "main" });
        let adopted = json!({ "name": "z", "annotations": { ADOPTION_POLICY: "adopt" } });
        lines.push(apply(
            API_VERSION,
            "Zone",
            &adopted,
            &json!({ "accountRef": account, "name": "example.com" }),
        ));
        let (metadata, mut spec) =
            (json!({ "name": "a" }), json!({ "accountRef": account, "name": self.owner }));
        lines.push(apply(API_VERSION, "Tunnel", &metadata, &spec));
        lines.push(apply(API_VERSION, "R2Bucket", &metadata, &spec));
        spec["script"] = "export default {}".into();
        lines.push(apply(API_VERSION, "WorkerScript", &metadata, &spec));
        let tunnel = json!({ "apiGroup": "kflare.dev", "kind": "Tunnel", "name": "a", "namespace": "default", "scope": "Namespace" });
        let class = json!({ "controller": "kflare.dev/ingress", "parameters": tunnel });
        lines.push(apply("networking.k8s.io/v1", "IngressClass", &metadata, &class));
        lines.push(self.publisher(&json!({})));
        lines
    }

    fn publisher(&self, annotations: &Value) -> String {
        let registry = json!({ "ownerID": self.owner, "prefix": "k8s." });
        let spec = json!({ "accountRef": { "name": "main" }, "sources": { "services": {} }, "policy": "Sync", "registry": registry });
        apply(API_VERSION, "DNSPublisher", &json!({ "name": "p", "annotations": annotations }), &spec)
    }
}

/// Draws one change to a cluster or in the dashboard.
struct Edit<'a> {
    random: &'a mut Random,
    cluster: &'a Cluster,
    /// Whether objects may have `take-from`.
    takes_hosts: bool,
}

impl Edit<'_> {
    fn draw(&mut self, host: &str) -> String {
        let tenant = self.random.below(NAMESPACES.len());
        let (name, namespace) = (&host[..2], NAMESPACES[tenant]);
        match self.random.below(24) {
            0..4 => self.service(host, tenant),
            4..8 => self.ingress(host, namespace),
            8..11 => self.record(host),
            11..14 => self.custom_domain(host),
            14 => {
                let annotations = self.annotations(ADOPT_HOSTS, host);
                self.cluster.publisher(&annotations)
            }
            15 => format!("delete service/{name} -n {namespace}"),
            16 => format!("delete ingress/{name} -n {namespace}"),
            17 => format!("delete dnsrecord/{name}"),
            18 => format!("delete {}/{name}", ["workercustomdomain", "r2customdomain"][self.random.below(2)]),
            19 => self.grants(host),
            20 => self.granted_resource(host, namespace),
            21 => format!("cf create record {host} TXT content=verification"),
            22 => format!("cf create record {host} A content=192.0.2.7"),
            _ => format!("cf delete record {host} {}", ["A", "CNAME"][self.random.below(2)]),
        }
    }

    /// Draws whether an object has the annotation with which it replaces records, and those that go with it.
    fn annotations(&mut self, adoption: &str, value: &str) -> Value {
        let mut annotations = json!({});
        if self.random.chance(60) {
            annotations[adoption] = value.into();
            if self.takes_hosts && self.random.chance(50) {
                annotations[TAKE_FROM] = self.cluster.other_owner.into();
            }
        }
        if adoption == ADOPTION_POLICY && self.random.chance(30) {
            annotations[DELETION_POLICY] = "delete".into();
        }
        annotations
    }

    fn shared(&mut self, mut annotations: Value) -> Value {
        if self.random.chance(20) {
            annotations[ALLOWED_NAMESPACES] = ["apps", "*"][self.random.below(2)].into();
        }
        annotations
    }

    /// Each cluster and namespace has its own targets, so that a checker can tell whose a record is.
    fn service(&mut self, host: &str, tenant: usize) -> String {
        let number = format!("{}{tenant}{}", self.cluster.number, self.random.below(2));
        let target = if self.random.chance(30) {
            format!("lb{number}.example.net")
        } else {
            format!("203.0.113.{number}")
        };
        let annotations = json!({ "external-dns.kubernetes.io/hostname": host, "external-dns.kubernetes.io/target": target });
        let metadata = json!({ "namespace": NAMESPACES[tenant], "name": &host[..2], "annotations": self.shared(annotations) });
        apply("v1", "Service", &metadata, &json!({ "type": "LoadBalancer", "ports": [{ "port": 80 }] }))
    }

    fn ingress(&mut self, host: &str, namespace: &str) -> String {
        let annotations = self.annotations(ADOPTION_POLICY, "adopt");
        let metadata =
            json!({ "namespace": namespace, "name": &host[..2], "annotations": self.shared(annotations) });
        tenants::ingress(&metadata, host)
    }

    fn record(&mut self, host: &str) -> String {
        let metadata = json!({ "name": &host[..2], "annotations": self.annotations(ADOPTION_POLICY, "adopt-or-create") });
        let number = format!("{}{}", self.cluster.number, self.random.below(2));
        // The type of a DNSRecord cannot change, so each host has one.
        let (kind, content) = if host == HOSTS[0] {
            ("A", format!("198.51.100.{number}"))
        } else {
            ("CNAME", format!("origin{number}.example.net"))
        };
        let spec = json!({ "zoneRef": { "name": "z" }, "name": host, "type": kind, "content": content });
        apply(API_VERSION, "DNSRecord", &metadata, &spec)
    }

    fn custom_domain(&mut self, host: &str) -> String {
        let metadata = json!({ "name": &host[..2], "annotations": self.annotations(ADOPTION_POLICY, "adopt-or-create") });
        let (zone, target) = (json!({ "name": "z" }), json!({ "name": "a" }));
        if self.random.chance(50) {
            let spec = json!({ "zoneRef": zone, "hostname": host, "workerScriptRef": target });
            apply(API_VERSION, "WorkerCustomDomain", &metadata, &spec)
        } else {
            let spec = json!({ "zoneRef": zone, "domain": host, "bucketRef": target, "enabled": true });
            apply(API_VERSION, "R2CustomDomain", &metadata, &spec)
        }
    }

    /// Replaces the account's grants.
    fn grants(&mut self, host: &str) -> String {
        let namespaces = json!({ "names": NAMESPACES[..=self.random.below(NAMESPACES.len())] });
        let token =
            json!({ "namespaces": namespaces, "zones": ["example.com"], "permissions": ["DNS Write"] });
        let network = json!({ "namespaces": namespaces, "hostnames": [host] });
        let allowed =
            if self.random.chance(50) { json!({ "names": ["default", "apps"] }) } else { Value::Null };
        let spec =
            json!({ "tokenGrants": [token], "networkGrants": [network], "allowedNamespaces": allowed });
        format!("patch cloudflareaccount/main {}", json!({ "spec": spec }))
    }

    /// A private route for the host, or a token that may write its records.
    fn granted_resource(&mut self, host: &str, namespace: &str) -> String {
        if self.random.chance(50) {
            let spec = json!({ "tunnelRef": { "name": "a" }, "hostname": host });
            return apply(API_VERSION, "TunnelHostnameRoute", &json!({ "name": &host[..2] }), &spec);
        }
        let zone = json!({ "name": "example.com", "permissions": ["DNS Write"] });
        let spec = json!({ "accountRef": { "name": "main" }, "zones": [zone] });
        apply(API_VERSION, "APIToken", &json!({ "namespace": namespace, "name": "t" }), &spec)
    }
}
