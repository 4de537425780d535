//! The objects of each workload of [`super`], and its one edit.

use harness::world::ACCOUNT_ID;
use kinds::names::{ADOPTION_POLICY, DELETION_POLICY, GROUP, LOGIN};
use sandbox::cloudflare::{Cloudflare, Plan};
use serde_json::{Value, json};

use super::super::objects::{WORKER_CODE, resource};
use super::super::process::Done;
use super::super::workload::{record, zone};
use super::super::{commands, ingresses};

/// Something that a cluster can have many of.
pub(super) struct Workload {
    /// The name that selects its rows.
    pub(super) name: &'static str,
    /// What is counted, in the plural.
    pub(super) what: &'static str,
    /// The smaller size. The larger is ten times that, and within Cloudflare's quotas.
    pub(super) size: usize,
    /// How many times the calls the larger size may take.
    pub(super) ratio_max: f64,
    /// How many times the CPU time it took in each phase, as `docs/benchmarks.md` says. The order is that of the run: the first
    /// sync, `plan`, `plan --delete`, `check`, `status`, the restart, one edit and the mass deletion.
    pub(super) cpu_ratios: [f64; 8],
    /// The objects that all share. They stay when the others are deleted.
    pub(super) shared: fn() -> Vec<Value>,
    /// The objects with a number, before or after the edit.
    pub(super) objects: fn(usize, Version) -> Vec<Value>,
    /// The kind whose resources are all Ready at rest, if there is one.
    pub(super) done: Done,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Version {
    First,
    Edited,
}

impl Version {
    fn choose<T>(self, first: T, edited: T) -> T {
        if self == Self::First { first } else { edited }
    }
}

/// Growth in proportion to the objects, with a margin.
pub(super) const LINEAR: f64 = 12.0;
/// Cloudflare answers each write of a rule with all rules.
const QUADRATIC: f64 = 120.0;
const DOMAIN: &str = "example.com";

pub(super) const ALL: [Workload; 7] = [
    Workload {
        name: "growth-zones",
        what: "zones with a record each",
        size: 40,
        ratio_max: LINEAR,
        cpu_ratios: [12.0, 4.0, 11.0, 11.0, 4.0, 11.0, 1.0, 12.4],
        shared: Vec::new,
        objects: own_zone,
        done: Done::Ready("DNSRecord"),
    },
    Workload {
        name: "growth-shared-zone",
        what: "Zones of one domain",
        size: 20,
        ratio_max: LINEAR,
        cpu_ratios: [6.0, 3.0, 3.0, 4.0, 2.0, 6.0, 1.0, 11.0],
        shared: Vec::new,
        objects: shared_zone,
        done: Done::Ready("DNSRecord"),
    },
    Workload {
        name: "growth-tunnels",
        what: "tunnels with an Ingress each",
        size: 20,
        ratio_max: LINEAR,
        cpu_ratios: [16.0, 6.0, 20.0, 14.0, 2.0, 17.0, 2.0, 25.0],
        shared: || vec![ingresses::service()],
        objects: tunnel,
        done: Done::Ready("Tunnel"),
    },
    Workload {
        name: "growth-logins",
        what: "logins with a policy each",
        size: 45,
        ratio_max: LINEAR,
        cpu_ratios: [20.0, 6.0, 15.0, 8.0, 3.0, 12.1, 4.0, 11.0],
        shared: || [commands::objects(0, "/"), vec![ingresses::service()]].concat(),
        objects: login,
        done: Done::Ready("AccessApplication"),
    },
    Workload {
        name: "growth-rules",
        what: "WAF rules of one zone",
        size: 40,
        ratio_max: QUADRATIC,
        cpu_ratios: [88.0, 3.0, 12.0, 2.0, 2.0, 3.0, 3.0, 72.0],
        shared: || vec![adopting("default")],
        objects: rule,
        done: Done::Ready("WAFCustomRule"),
    },
    Workload {
        name: "growth-workers",
        what: "Workers",
        size: 50,
        ratio_max: LINEAR,
        cpu_ratios: [20.0, 3.0, 4.0, 2.0, 2.0, 2.0, 1.0, 10.0],
        shared: Vec::new,
        objects: worker,
        done: Done::Ready("WorkerScript"),
    },
    Workload {
        name: "growth-not-ready",
        what: "records with a misspelled zoneRef",
        size: 500,
        ratio_max: LINEAR,
        cpu_ratios: [8.0, 7.0, 6.0, 11.0, 8.0, 10.0, 2.0, 9.0],
        shared: || vec![adopting("default")],
        objects: |number, version| vec![with_ttl(record(number, "misspelled"), version)],
        done: Done::Nothing,
    },
];

/// Adds the zones that the workloads expect in Cloudflare.
pub(super) fn add_zones(cloudflare: &Cloudflare) {
    ingresses::add_zones(cloudflare);
    cloudflare.activate_zone(&cloudflare.add_zone(ACCOUNT_ID, DOMAIN, Plan::Enterprise));
}

fn with_ttl(mut record: Value, version: Version) -> Value {
    record["spec"]["ttl"] = version.choose(300, 600).into();
    record
}

fn adopting(namespace: &str) -> Value {
    let mut zone = zone("shared", DOMAIN);
    zone["metadata"]["namespace"] = namespace.into();
    zone["metadata"]["annotations"] = json!({ ADOPTION_POLICY: "adopt" });
    zone
}

fn own_zone(number: usize, version: Version) -> Vec<Value> {
    let name = format!("z{number}");
    let mut zone = zone(&name, &format!("{name}.example"));
    // An active zone is deleted only with this confirmation.
    zone["metadata"]["annotations"] = json!({ DELETION_POLICY: "delete" });
    vec![zone, with_ttl(record(number, &name), version)]
}

/// The edit is one more Zone.
fn shared_zone(number: usize, version: Version) -> Vec<Value> {
    let name = format!("team-{number}");
    let namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
    let mut record = record(number, "shared");
    record["metadata"]["namespace"] = name.as_str().into();
    vec![namespace, adopting(version.choose(&name, "default")), record]
}

fn tunnel(number: usize, version: Version) -> Vec<Value> {
    let name = format!("team-{number}");
    let mut class = ingresses::class();
    class["metadata"]["name"] = name.as_str().into();
    class["spec"]["parameters"] = json!({ "apiGroup": GROUP, "kind": "Tunnel", "name": name, "namespace": "default", "scope": "Namespace" });
    let mut ingress = ingresses::ingress(number, version.choose("/", "/edited"));
    ingress["spec"]["ingressClassName"] = name.as_str().into();
    vec![resource("Tunnel", &name, json!({ "name": name })), class, ingress]
}

/// The edit removes a person.
fn login(number: usize, version: Version) -> Vec<Value> {
    let name = format!("p{number}");
    let people = version.choose(&["ada", "bob"][..], &["ada"]).iter();
    let include: Value =
        people.map(|person| json!({ "email": { "email": format!("{person}@{DOMAIN}") } })).collect();
    let mut ingress = ingresses::ingress(number, "/");
    ingress["metadata"]["annotations"] = json!({ LOGIN: name });
    vec![
        resource("AccessPolicy", &name, json!({ "name": name, "decision": "allow", "include": include })),
        ingress,
    ]
}

fn rule(number: usize, version: Version) -> Vec<Value> {
    let mut rule = resource("WAFCustomRule", &format!("rule-{number}"), json!({}));
    let expression = format!("http.request.uri.path eq \"/{number}{}\"", version.choose("", "/edited"));
    rule["spec"] = json!({ "zoneRef": { "name": "shared" }, "action": "block", "expression": expression, "priority": number });
    vec![rule]
}

fn worker(number: usize, version: Version) -> Vec<Value> {
    let (name, script) = (format!("w{number}"), format!("{WORKER_CODE}{}", version.choose("", "// edited")));
    vec![resource("WorkerScript", &name, json!({ "name": name, "script": script }))]
}
