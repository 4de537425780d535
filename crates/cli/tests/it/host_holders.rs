//! Crosses every holder of a host with every guard, in both orders of arrival, with and without sharing.
//!
//! The holder is in the namespace `owner`, and the guarded object in `team`. Each case has a host of its own, so that all
//! cases of one holder fit into one world.

use std::path::Path;

use harness::scenario::{Mode, Runner, Script, simulate};
use harness::world::World;
use kinds::names::ALLOWED_NAMESPACES;
use lab::budget;
use lab::simulation::in_order;
use serde_json::{Value, json};

/// How an object gets the requests for its host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Way {
    Balancer,
    Record,
    /// A custom domain for which Cloudflare creates a record.
    Domain,
    Pages,
    Route,
    Published,
    /// These two hold no host.
    Underscore,
    Application,
}

/// A row and a column of the table.
#[derive(Clone, Copy)]
struct Party {
    api_version: &'static str,
    kind: &'static str,
    way: Way,
    /// Returns its spec, given its host and its namespace.
    spec: fn(&str, &str) -> Value,
}

const fn resource(kind: &'static str, way: Way, spec: fn(&str, &str) -> Value) -> Party {
    Party { api_version: kinds::names::API_VERSION, kind, way, spec }
}

const fn service(way: Way) -> Party {
    Party {
        api_version: "v1",
        kind: "Service",
        way,
        spec: |_, _| json!({ "type": "LoadBalancer", "ports": [{ "port": 80 }] }),
    }
}

fn zone() -> Value {
    json!({ "name": "zone", "namespace": "default" })
}

fn own() -> Value {
    json!({ "name": "own" })
}

const PARTIES: [Party; 10] = [
    resource(
        "LoadBalancer",
        Way::Balancer,
        |host, _| json!({ "zoneRef": zone(), "name": host, "defaultPools": [{ "poolRef": own() }], "fallbackPool": { "poolRef": own() } }),
    ),
    resource(
        "DNSRecord",
        Way::Record,
        |host, namespace| json!({ "zoneRef": zone(), "name": host, "type": "A", "content": format!("192.0.2.{}", namespace.len()) }),
    ),
    resource(
        "WorkerCustomDomain",
        Way::Domain,
        |host, _| json!({ "zoneRef": zone(), "hostname": host, "workerScriptRef": own() }),
    ),
    resource(
        "R2CustomDomain",
        Way::Domain,
        |host, _| json!({ "zoneRef": zone(), "domain": host, "bucketRef": own(), "enabled": true }),
    ),
    resource("PagesDomain", Way::Pages, |host, _| json!({ "projectRef": own(), "name": host })),
    Party {
        api_version: "networking.k8s.io/v1",
        kind: "Ingress",
        way: Way::Route,
        spec: |host, namespace| {
            let backend = json!({ "service": { "name": "own", "port": { "number": 80 } } });
            let path = json!({ "path": format!("/{namespace}"), "pathType": "Prefix", "backend": backend });
            json!({ "ingressClassName": "cloudflare-tunnel", "rules": [{ "host": host, "http": { "paths": [path] } }] })
        },
    },
    Party {
        api_version: "gateway.networking.k8s.io/v1",
        kind: "HTTPRoute",
        way: Way::Route,
        spec: |host, namespace| {
            let path = json!({ "path": { "type": "PathPrefix", "value": format!("/{namespace}") } });
            let rule = json!({ "matches": [path], "backendRefs": [{ "name": "own", "port": 80 }] });
            json!({ "parentRefs": [{ "name": "public", "namespace": "default" }], "hostnames": [host], "rules": [rule] })
        },
    },
    service(Way::Published),
    service(Way::Underscore),
    resource(
        "AccessApplication",
        Way::Application,
        |host, _| json!({ "accountRef": { "name": "main" }, "domain": format!("{host}/admin") }),
    ),
];

const fn has_party(kind: &str) -> bool {
    let mut at = 0;
    while at < PARTIES.len() && !PARTIES[at].kind.eq_ignore_ascii_case(kind) {
        at += 1;
    }
    // The row of a DNSPublisher is the Service that it publishes.
    at < PARTIES.len()
        || kind.eq_ignore_ascii_case(kinds::names::routing::PUBLISHER_KIND)
        // Its host is outside the zone that the others share, so `scenarios/customer_domains` has its cases.
        || kind.eq_ignore_ascii_case(kinds::names::routing::CUSTOM_HOSTNAME_KIND)
}

// The tests do not compile until a new kind that holds a host has its row.
const _: () = {
    let mut at = 0;
    while at < kinds::KINDS.len() {
        let kind = kinds::KINDS[at];
        assert!(!kind.takes_host || has_party(kind.name), "add the kind with `takes_host` to PARTIES");
        at += 1;
    }
};

/// The holders that the quick test sets against every guard.
const HOLDERS_BUDGET: usize = 3;
const HOLDER: &str = "owner";
const CLAIMANT: &str = "team";

fn apply(api_version: &str, kind: &str, metadata: &Value, spec: &Value) -> String {
    format!(
        "apply {}",
        json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec })
    )
}

/// What a DNSPublisher publishes for a namespace.
fn target(way: Way, namespace: &str) -> String {
    if way == Way::Underscore {
        format!("{namespace}.example.net")
    } else {
        format!("203.0.113.{}", namespace.len())
    }
}

impl Party {
    const fn holds(&self) -> bool {
        !matches!(self.way, Way::Underscore | Way::Application)
    }

    fn manifest(&self, name: &str, namespace: &str, shares: bool) -> String {
        let (host, mut annotations) = (format!("{name}.example.com"), json!({}));
        if shares {
            annotations[ALLOWED_NAMESPACES] = CLAIMANT.into();
        }
        if self.kind == "Service" {
            let prefix = if self.way == Way::Underscore { "_acme-challenge." } else { "" };
            annotations["external-dns.kubernetes.io/hostname"] = format!("{prefix}{host}").into();
            annotations["external-dns.kubernetes.io/target"] = target(self.way, namespace).into();
        }
        let metadata = json!({ "name": name, "namespace": namespace, "annotations": annotations });
        apply(self.api_version, self.kind, &metadata, &(self.spec)(&host, namespace))
    }
}

/// What the table reads of a world at rest.
struct Outcome {
    resources: Vec<(&'static str, Value)>,
    events: Vec<Value>,
    records: Vec<Value>,
    rules: Value,
}

impl Outcome {
    fn of(world: &World) -> Self {
        let tunnel = world.cloudflare.tunnels().pop().unwrap();
        Self {
            resources: world.resources(),
            events: world.kubernetes.list("Event"),
            records: world.cloudflare.records_anywhere().into_iter().map(|(_, record)| record).collect(),
            rules: world.cloudflare.tunnel_configuration(tunnel["id"].as_str().unwrap()).unwrap()["config"]["ingress"].take(),
        }
    }

    fn ready(&self, party: &Party, name: &str, namespace: &str) -> &Value {
        let is_it = |object: &Value| {
            object["metadata"]["name"] == name && object["metadata"]["namespace"] == namespace
        };
        let found = self.resources.iter().find(|(kind, object)| *kind == party.kind && is_it(object));
        let conditions = found.and_then(|(_, object)| object["status"]["conditions"].as_array());
        conditions.into_iter().flatten().find(|condition| condition["type"] == "Ready").unwrap_or_default()
    }

    fn is_live(&self, party: &Party, name: &str, namespace: &str) -> bool {
        let host = format!("{name}.example.com");
        match party.way {
            Way::Route => {
                let service = format!("http://own.{namespace}.svc.cluster.local:80");
                self.rules
                    .as_array()
                    .unwrap()
                    .iter()
                    .any(|rule| rule["hostname"] == host && rule["service"] == service)
            }
            Way::Published | Way::Underscore => self.records.iter().any(|record| {
                record["name"].as_str().unwrap().ends_with(&host)
                    && record["content"] == target(party.way, namespace)
            }),
            _ => self.ready(party, name, namespace)["status"] == "True",
        }
    }

    /// Whether the object's condition, or one of its Warnings, tells it to ask for the annotation.
    fn names_annotation(&self, party: &Party, name: &str, namespace: &str) -> bool {
        let is_its = |event: &&Value| {
            let object = &event["involvedObject"];
            event["type"] == "Warning" && object["name"] == name && object["namespace"] == namespace
        };
        let mut texts = self.events.iter().filter(is_its).chain([self.ready(party, name, namespace)]);
        texts.any(|object| object["message"].as_str().is_some_and(|text| text.contains(ALLOWED_NAMESPACES)))
    }
}

struct Case {
    name: String,
    holder: Party,
    guarded: Party,
    is_holder_first: bool,
    is_shared: bool,
}

impl Case {
    /// Whether Cloudflare can have both objects at one host, without an adoption.
    fn can_coexist(&self) -> bool {
        let leaves_records = |way| matches!(way, Way::Record | Way::Route | Way::Published);
        match (self.holder.way, self.guarded.way) {
            (_, Way::Route | Way::Underscore | Way::Application) => true,
            (Way::Balancer, other) | (other, Way::Balancer) => leaves_records(other),
            (holder, guarded) => holder == guarded && leaves_records(holder),
        }
    }

    fn problem(&self, outcome: &Outcome) -> Option<&'static str> {
        let Self { name, holder, guarded, .. } = self;
        let (is_live, is_told) =
            (outcome.is_live(guarded, name, CLAIMANT), outcome.names_annotation(guarded, name, CLAIMANT));
        let may_take = |taker: &Party, other: &Party| {
            taker.way == Way::Record && matches!(other.way, Way::Route | Way::Published)
        };
        // Cloudflare itself refuses a second object of these kinds, before kflare asks whose the host is.
        let is_duplicate =
            holder.kind == guarded.kind && matches!(holder.way, Way::Balancer | Way::Domain | Way::Pages);
        let checks = match (self.is_holder_first, self.is_shared) {
            (true, _) if may_take(guarded, holder) => {
                vec![(!is_told, "a DNSRecord was refused the host of a route or publisher")]
            }
            (true, false) => vec![
                (outcome.is_live(holder, name, HOLDER), "the holder is not live"),
                (!is_live, "the claim was not refused"),
                (is_told || is_duplicate, "the refusal does not name the annotation"),
            ],
            (true, true) => vec![
                (is_live || !self.can_coexist(), "the claim was refused although the host is shared"),
                (!is_told, "the claim has a warning although the host is shared"),
            ],
            (false, _) if may_take(holder, guarded) => {
                vec![(is_live || guarded.way == Way::Published, "a live rule was removed")]
            }
            (false, _) if guarded.holds() => vec![
                (is_live, "the object that came first is no longer live"),
                (!outcome.is_live(holder, name, HOLDER), "the later holder took the host"),
            ],
            (false, is_shared) => vec![
                (is_live, "the object that came first is no longer live"),
                (
                    outcome.is_live(holder, name, HOLDER),
                    "the holder was kept out by an object that holds no host",
                ),
                (is_told != is_shared, "only an object that the host is not shared with must have a warning"),
            ],
        };
        checks.into_iter().find_map(|(holds, problem)| (!holds).then_some(problem))
    }
}

fn cases(holder: Party) -> Vec<Case> {
    let mut all = Vec::new();
    for guarded in PARTIES {
        for (is_holder_first, is_shared) in [(true, false), (true, true), (false, false), (false, true)] {
            all.push(Case {
                name: format!("h{:02}", all.len()),
                holder,
                guarded,
                is_holder_first,
                is_shared,
            });
        }
    }
    all
}

fn scenario(cases: &[Case]) -> String {
    let ours = kinds::names::API_VERSION;
    let (account, grant) = (
        json!({ "name": "main" }),
        json!({ "namespaces": { "from": "All" }, "hostnames": ["*.example.com"] }),
    );
    let adopted = json!({ "name": "zone", "annotations": { "kflare.dev/adoption-policy": "adopt" } });
    let listener = json!({ "name": "http", "protocol": "HTTP", "port": 80, "allowedRoutes": { "namespaces": { "from": "All" } } });
    let publisher = json!({ "accountRef": account, "sources": { "services": {} }, "registry": { "ownerID": "a", "prefix": "k8s." } });
    let mut lines = vec![
        "world ingress=on gateway=on hosts=namespace".to_owned(),
        "cf create zone example.com status=active plan=pro".to_owned(),
        apply(
            ours,
            "Zone",
            &adopted,
            &json!({ "accountRef": account, "name": "example.com", "allowedReferences": [grant] }),
        ),
        apply(ours, "DNSPublisher", &own(), &publisher),
        apply(
            "networking.k8s.io/v1",
            "IngressClass",
            &json!({ "name": "cloudflare-tunnel" }),
            &json!({ "controller": "kflare.dev/ingress" }),
        ),
        apply(
            "gateway.networking.k8s.io/v1",
            "GatewayClass",
            &own(),
            &json!({ "controllerName": "kflare.dev/gateway" }),
        ),
        apply(
            "gateway.networking.k8s.io/v1",
            "Gateway",
            &json!({ "name": "public" }),
            &json!({ "gatewayClassName": "own", "listeners": [listener] }),
        ),
    ];
    for namespace in [HOLDER, CLAIMANT] {
        let metadata = json!({ "name": "own", "namespace": namespace });
        let with =
            |field: &str, value: Value| json!({ "accountRef": account, "name": namespace, field: value });
        let mut pool = with("origins", json!([{ "name": "a", "address": "192.0.2.10" }]));
        pool["checkRegions"] = json!(["WEU"]);
        lines.extend([
            apply("v1", "Namespace", &json!({ "name": namespace }), &json!({})),
            apply("v1", "Service", &metadata, &json!({ "ports": [{ "port": 80 }] })),
            apply(ours, "LoadBalancerPool", &metadata, &pool),
            apply(ours, "WorkerScript", &metadata, &with("script", json!("export default {}"))),
            apply(ours, "R2Bucket", &metadata, &with("name", json!(namespace))),
            apply(ours, "PagesProject", &metadata, &with("productionBranch", json!("main"))),
        ]);
    }
    for is_first in [true, false] {
        lines.push("advance 5s".to_owned());
        lines.extend(cases.iter().map(|case| match case.is_holder_first == is_first {
            true => case.holder.manifest(&case.name, HOLDER, case.is_shared),
            false => case.guarded.manifest(&case.name, CLAIMANT, false),
        }));
        lines.push("advance 20s".to_owned());
    }
    lines.join("\n")
}

fn failures(holder: Party) -> Vec<String> {
    let cases = cases(holder);
    let (name, text) = (format!("{}.txt", holder.kind), scenario(&cases));
    let outcome = simulate(async {
        let mut runner =
            Runner::new(Script::parse(&name, Path::new(""), &text).unwrap(), Mode::default()).unwrap();
        runner.run().await.unwrap_or_else(|failure| panic!("{failure}"));
        Outcome::of(&runner.world)
    })
    .unwrap();
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&file, text).unwrap();
    let describe = |case: &Case| {
        let (Case { name, guarded, is_holder_first, is_shared, .. }, problem) =
            (case, case.problem(&outcome)?);
        let order = if *is_holder_first { "second" } else { "first" };
        Some(format!(
            "{}, host {name}: {:?} {} comes {order}, shared: {is_shared}: {problem}",
            file.display(),
            guarded.way,
            guarded.kind
        ))
    };
    cases.iter().filter_map(describe).collect()
}

#[test]
fn every_guard_respects_every_holder() {
    let (holders, mut all) = (Vec::from_iter(PARTIES.into_iter().filter(Party::holds)), Vec::new());
    let holders = budget::sample(&holders, HOLDERS_BUDGET);
    let work = |at| failures(*holders[usize::try_from(at).unwrap()]);
    in_order(holders.len() as u64, work, |_, found| {
        all.extend(found);
        Ok::<(), ()>(())
    })
    .unwrap();
    assert!(all.is_empty(), "{}", all.join("\n"));
}
