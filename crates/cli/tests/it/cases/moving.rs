//! Tests that Ingresses stay reachable while their hosts are renamed or moved between zones and tunnels, under seeded
//! faults and crashes. After each write in Cloudflare's history, every Service must be reachable under some hostname.

use std::collections::{BTreeMap, BTreeSet};

use harness::random::Random;
use harness::scenario::{Mode, Runner, Script, simulate};
use harness::world::World;
use kinds::names::ingress::TUNNEL_DOMAIN;
use lab::budget;
use lab::simulation::all;
use sandbox::cloudflare::{Change, ObjectKind};
use serde_json::{Value, json};

use crate::repository::root;

/// Worlds to run, and their budget; the variable `MOVES` asks for another number.
const WORLDS: u64 = 150;
const WORLDS_BUDGET: u64 = 3;
/// Seeds beyond those that have failed: rules could not be read after a restart, and counted as none.
const KEPT: [u64; 3] = [227, 480, 980];
/// The same, with other paths: a write that failed had made a host's only rule forgotten; a neighbour that was held for a moment
/// was taken for its owner; a host counted as led away from a tunnel that was not known as ours yet.
const KEPT_WITH_PATHS: [u64; 8] = [424, 612, 1157, 1302, 1326, 2219, 4757, 9851];
/// Each with a Service of its name.
const INGRESSES: [&str; 2] = ["a", "b"];
/// With their tunnels. The first Tunnel may be deleted, and the last is that of the flags.
const CLASSES: [(&str, &str); 3] = [("one", "one"), ("two", "two"), ("cloudflare-tunnel", "edge")];
/// Each serves what the last one does, so that an edit from one to another withdraws none of that.
const PATHS: [&str; 3] = ["/", "/api", "/api/v1"];
const FAULTS: &[&str] = &[
    "429 1 GET at configurations",
    "500 2 GET at configurations",
    "500 2 GET at cfd_tunnel",
    "500 2 GET at dns_records",
    "500 2 PUT",
    "500 2 POST at batch",
    "timeout-after-commit 1 PUT",
    "timeout-after-commit 1 POST at batch",
];

/// Where an Ingress is to be reached.
struct Place {
    name: &'static str,
    host: String,
    class: usize,
    path: &'static str,
}

impl Place {
    fn service(&self) -> String {
        format!("http://{}.default.svc.cluster.local:80", self.name)
    }

    fn apply(&self) -> String {
        let backend = json!({ "service": { "name": self.name, "port": { "number": 80 } } });
        let http = json!({ "paths": [{ "path": self.path, "pathType": "Prefix", "backend": backend }] });
        let ingress = json!({
            "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": { "name": self.name },
            "spec": { "ingressClassName": CLASSES[self.class].0, "rules": [{ "host": self.host, "http": http }] },
        });
        format!("apply {ingress}")
    }
}

fn scene(places: &[Place]) -> Vec<String> {
    let fixed = [
        "world ingress=on",
        "cf create zone example.com status=active",
        "cf create zone example.org status=active",
        r#"apply {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "edge"}}"#,
        "apply class.yaml tunnels.yaml",
    ];
    let mut lines = fixed.map(str::to_owned).to_vec();
    for place in places {
        let (metadata, spec) = (json!({ "name": place.name }), json!({ "ports": [{ "port": 80 }] }));
        let service = json!({ "apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec });
        lines.extend([format!("apply {service}"), place.apply()]);
    }
    lines.push("settle".to_owned());
    lines
}

/// A scenario, and where it leaves the Ingresses.
fn draw(seed: u64) -> (String, [Place; 2]) {
    let mut random = Random::new(seed);
    // Drawn apart, and not for the seeds that are kept: those draw what once failed.
    let mut paths = Random::new(!seed);
    let mut path = || if KEPT.contains(&seed) { PATHS[0] } else { PATHS[paths.below(PATHS.len())] };
    let mut places = INGRESSES.map(|name| Place {
        name,
        host: format!("{name}.example.com"),
        class: random.below(3),
        path: path(),
    });
    let (mut lines, mut deleted) = (scene(&places), 0);
    for _ in 0..2 + random.below(8) {
        let place = &mut places[random.below(2)];
        match random.below(10) {
            0..=2 => {
                (place.class, place.path) = (deleted + random.below(CLASSES.len() - deleted), path());
                lines.push(place.apply());
            }
            3 | 4 => {
                let rest = random.pick(&[".example.com", "2.example.com", ".example.org"]).unwrap();
                (place.host, place.path) = (format!("{}{rest}", place.name), path());
                lines.push(place.apply());
            }
            5 => lines.push("crash\nstart".to_owned()),
            6 if deleted == 0 => {
                deleted = 1;
                lines.push("settle\ndelete tunnel/one -n edge".to_owned());
            }
            _ => lines.push(format!("fault cf {}", random.pick(FAULTS).unwrap())),
        }
        if random.chance(60) {
            lines.push(format!("advance {}", random.pick(&["200ms", "1s", "2s", "1m"]).unwrap()));
        }
    }
    // No time passes but for retries: a pass that nobody wakes is not made up for by a later look.
    lines.push("settle".to_owned());
    if deleted == 1 {
        // The rules of a deleted Tunnel wait for `CATCH_UP_DELAY` while it is being reconciled, and `settle` does not.
        lines.push("advance 2s\nsettle".to_owned());
    }
    if deleted == 1 && places.iter().all(|place| place.class != 0) {
        lines.push("advance 5m\nexpect tunnel/one -n edge gone".to_owned());
    }
    (lines.join("\n"), places)
}

/// Cloudflare at some moment of its history.
#[derive(Default)]
struct Edge {
    /// By kind of object and ID.
    objects: BTreeMap<(ObjectKind, String), Value>,
}

impl Edge {
    fn take(&mut self, change: Change) {
        self.objects.insert((change.object, change.id), change.after.unwrap_or_default());
    }

    /// The rules for hosts of the tunnels that live, each with its tunnel.
    fn rules(&self) -> impl Iterator<Item = (&Value, &Value)> {
        let configured = self.objects.iter().filter_map(|((_, id), object)| {
            let tunnel = self.objects.get(&(ObjectKind::Tunnel, id.clone()))?;
            let rules = object["config"]["ingress"].as_array()?;
            (tunnel.is_object() && tunnel["deleted_at"].is_null())
                .then(|| rules.iter().map(move |rule| (tunnel, rule)))
        });
        configured.flatten().filter(|(_, rule)| rule["hostname"].is_string())
    }

    /// The hosts by which a Service is reached, each with the name of its tunnel.
    fn ways_to(&self, service: &str) -> Vec<Value> {
        let is_led = |tunnel: &Value, host: &Value| {
            let target = format!("{}.{TUNNEL_DOMAIN}", tunnel["id"].as_str().unwrap());
            self.objects.values().any(|record| record["name"] == *host && record["content"] == target)
        };
        let ways = self
            .rules()
            .filter(|(tunnel, rule)| rule["service"] == service && is_led(tunnel, &rule["hostname"]));
        ways.map(|(tunnel, rule)| json!([rule["hostname"], tunnel["name"]])).collect()
    }
}

fn judge(world: &World, places: &[Place]) -> Result<(), String> {
    let (mut edge, mut reached) = (Edge::default(), BTreeSet::new());
    for change in world.cloudflare.history() {
        let what = format!("{:?} of a {:?} at {}", change.kind, change.object, change.at);
        edge.take(change);
        for place in places {
            if !edge.ways_to(&place.service()).is_empty() {
                reached.insert(place.name);
            } else if reached.contains(place.name) {
                return Err(format!("{} is cut off by the {what}", place.name));
            }
        }
    }
    for place in places {
        let ways = edge.ways_to(&place.service());
        if ways != [json!([place.host, CLASSES[place.class].1])] {
            return Err(format!("{} is reached by {ways:?} in the end", place.name));
        }
    }
    let records = edge.objects.values().filter(|record| record["content"].is_string()).count();
    let guards = places.iter().filter(|place| place.path != "/").count();
    match (edge.rules().count(), records) {
        left if left == (places.len() + guards, 2 * places.len()) => Ok(()),
        (rules, records) => Err(format!("{rules} rules and {records} records are left")),
    }
}

#[test]
fn a_service_is_reached_after_each_write_while_its_host_is_renamed_and_moves() {
    let worlds =
        std::env::var("MOVES").map_or(budget::runs(WORLDS_BUDGET, WORLDS), |number| number.parse().unwrap());
    let seeds: Vec<u64> = (1..=worlds).chain(KEPT).chain(KEPT_WITH_PATHS).collect();
    let failures = all(&seeds, |&seed| {
        let (text, places) = draw(seed);
        let script = Script::parse("moves", &root().join("scenarios/ingress"), &text).unwrap();
        let judged = simulate(async {
            let mut runner = Runner::new(script, Mode { seed, ..Mode::default() }).unwrap();
            runner.run().await.map_err(|failure| failure.to_string())?;
            judge(&runner.world, &places)
        });
        judged.unwrap().err().map(|why| format!("seed {seed}: {why}\n{text}\n")).into_iter().collect()
    });
    assert!(failures.is_empty(), "{} worlds fail:\n{}", failures.len(), failures.join("\n"));
}
