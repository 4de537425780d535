//! Tests migration from STRRL's ingress controller. From each state that it left, kflare must converge with only the
//! expected writes, and a restarted operator must then have nothing to do.

mod back;
mod counted;

use std::collections::BTreeMap;

use harness::scenario::simulate;
use harness::world::{ACCOUNT_ID, Options, SECRET_NAMESPACE, TUNNEL, World};
use k8s_openapi::ByteString;
use kinds::names::ingress as names;
use lab::simulation::all;
use sandbox::cloudflare::Plan;
use serde::Deserialize;
use serde_json::{Value, json};

/// What stood in the cluster and in Cloudflare when the old controller had come to rest. Recorded from it.
#[derive(Deserialize)]
struct Situation {
    name: String,
    zones: Vec<String>,
    tunnel: String,
    template: String,
    classes: BTreeMap<String, String>,
    services: Vec<Value>,
    ingresses: Vec<Value>,
    configuration: Option<Value>,
    dns: BTreeMap<String, Vec<Value>>,
    #[serde(skip)]
    plan: Plan,
}

impl Situation {
    fn world(&self) -> World {
        self.left_in(World::new(self.options()).unwrap())
    }

    fn options(&self) -> Options {
        Options { empty: true, ingress: Some(self.template.clone()), ..Options::default() }
    }

    fn left_in(&self, world: World) -> World {
        let id = world
            .cloudflare
            .put_tunnel(ACCOUNT_ID, &json!({ "name": TUNNEL, "config_src": "cloudflare" }))
            .unwrap();
        if let Some(config) = &self.configuration {
            world.cloudflare.configure_tunnel(&id, &taken(&world, &id, config)).unwrap();
        }
        for zone in &self.zones {
            let zone_id = world.cloudflare.add_zone(ACCOUNT_ID, zone, self.plan);
            world.cloudflare.activate_zone(&zone_id);
            for record in self.dns.get(zone).into_iter().flatten() {
                let text = record.to_string().replace(&self.tunnel, &id);
                let mut record: Value = serde_json::from_str(&text).unwrap();
                // What was recorded put quotes around it; here Cloudflare itself does.
                let content = record["content"].as_str().unwrap().trim_matches('"').to_owned();
                record["content"] = json!(content);
                world.cloudflare.put_record(&zone_id, record).unwrap();
            }
        }
        self.furnish(&world, &id);
        world
    }

    /// What the old controller left in Kubernetes.
    fn furnish(&self, world: &World, tunnel: &str) {
        let apply = |object: Value| drop(world.kubernetes.apply(object).unwrap());
        let token = json!({ "a": ACCOUNT_ID, "t": tunnel, "s": "secret" }).to_string();
        let token = json!(ByteString(token.into_bytes()));
        apply(json!({
            "apiVersion": "v1", "kind": "Secret", "stringData": { kinds::names::connector::TOKEN_KEY: token },
            "metadata": { "name": kinds::names::connector::SECRET, "namespace": SECRET_NAMESPACE },
        }));
        self.manifests(world, Some(tunnel));
    }

    /// What people applied; with the finalizer and the address where the old controller served it.
    fn manifests(&self, world: &World, served: Option<&str>) {
        let apply = |object: Value| drop(world.kubernetes.apply(object).unwrap());
        for (class, controller) in &self.classes {
            apply(json!({
                "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": { "name": class },
                "spec": { "controller": controller },
            }));
        }
        let namespaces =
            self.services.iter().chain(&self.ingresses).map(|object| &object["metadata"]["namespace"]);
        for namespace in namespaces {
            apply(json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": namespace } }));
        }
        for service in &self.services {
            let mut service = service.clone();
            (service["apiVersion"], service["kind"]) = (json!("v1"), json!("Service"));
            apply(service);
        }
        for ingress in &self.ingresses {
            let mut ingress = ingress.clone();
            (ingress["apiVersion"], ingress["kind"]) = (json!("networking.k8s.io/v1"), json!("Ingress"));
            let is_going = ingress["metadata"].as_object_mut().unwrap().remove("deletionTimestamp").is_some();
            // The old controller leaves its finalizer on what goes to another class.
            if served.is_some() || is_going {
                ingress["metadata"]["finalizers"] = json!([names::FINALIZER]);
            }
            let metadata = ingress["metadata"].clone();
            let (namespace, name) = (metadata["namespace"].as_str(), metadata["name"].as_str().unwrap());
            apply(ingress);
            if let Some(tunnel) = served {
                let hostname = format!("{tunnel}.{}", names::TUNNEL_DOMAIN);
                let status =
                    json!({ "status": { "loadBalancer": { "ingress": [{ "hostname": hostname }] } } });
                world.kubernetes.patch_status("Ingress", namespace, name, status).unwrap();
            }
            if is_going {
                world.kubernetes.delete("Ingress", namespace, name).unwrap();
            }
        }
    }

    fn controls(&self, ingress: &Value) -> bool {
        let class = ingress["spec"]["ingressClassName"].as_str().unwrap_or_default();
        self.classes.get(class).is_some_and(|controller| controller == names::CONTROLLER)
            || ingress["metadata"]["annotations"][names::LEGACY_CLASS] == "cloudflare-tunnel"
    }

    /// What is wrong once kflare has taken this world over, in which decisions want these writes.
    async fn take_over(&self, mut world: World, wanted: &[&str]) -> Vec<String> {
        let mut in_order = world.kubernetes.list("Ingress");
        in_order.retain(|ingress| self.controls(ingress) && self.amiss(&world, ingress).is_none());
        world.cloudflare.log().reset();
        world.start();
        // What vanished from under the old controller goes only when a second look says so.
        world.advance(std::time::Duration::from_secs(180)).await;
        world.settle().await;
        let lines = world.cloudflare.log().lines().into_iter();
        let writes: Vec<String> = lines
            .filter(|line| line.method != "GET")
            .map(|line| format!("{} {}", line.method, line.route))
            .collect();
        // The rules once, and one batch for each zone.
        let most = if wanted.is_empty() { 0 } else { 1 + self.zones.len() };
        let ingresses = world.kubernetes.list("Ingress");
        let mut problems: Vec<String> =
            ingresses.iter().filter_map(|ingress| self.amiss(&world, ingress)).collect();
        let written = in_order.iter().filter(|ingress| !ingresses.contains(ingress));
        problems.extend(written.map(|ingress| format!("{} is written", ingress["metadata"]["name"])));
        problems.extend((writes.len() > most).then(|| format!("it writes {writes:?}")));
        problems.extend(
            wanted.iter().filter(|line| !is_done(&world, line)).map(|line| format!("not done: {line}")),
        );
        world.crash();
        let before = world.writes().cloudflare;
        world.start();
        world.settle().await;
        problems.extend((world.writes().cloudflare > before).then(|| "the next process writes".to_owned()));
        problems.into_iter().map(|problem| format!("{}: {problem}", self.name)).collect()
    }

    /// What is served has finalizer and address, and nothing else is held.
    fn amiss(&self, world: &World, ingress: &Value) -> Option<String> {
        let (metadata, is_served) = (&ingress["metadata"], self.controls(ingress));
        let shown = ingress["status"]["loadBalancer"]["ingress"][0]["hostname"].as_str();
        let problem = if metadata["deletionTimestamp"].is_string() {
            "hangs"
        } else if is_served != (metadata["finalizers"] == json!([names::FINALIZER])) {
            "has the wrong finalizers"
        } else if is_served && !shown.is_some_and(|shown| shown.starts_with(&the_tunnel(world))) {
            "has no address"
        } else {
            return None;
        };
        Some(format!("{} {problem}", metadata["name"]))
    }
}

/// The ID of the tunnel that the old controller used.
fn the_tunnel(world: &World) -> String {
    let is_it = |tunnel: &Value| tunnel["name"] == TUNNEL && tunnel["config_src"] == "cloudflare";
    world.cloudflare.tunnels().into_iter().find(is_it).unwrap()["id"].as_str().unwrap().to_owned()
}

/// Whether Cloudflare is as a line of `old_controller.writes.txt` wants it.
fn is_done(world: &World, line: &str) -> bool {
    let configuration = world.cloudflare.tunnel_configuration(&the_tunnel(world)).unwrap_or_default();
    let has_rule = |rule: &str| {
        let rule: Value = serde_json::from_str(rule).unwrap();
        configuration["config"]["ingress"].as_array().is_some_and(|rules| rules.contains(&rule))
    };
    let has_record = |kind: &str, name: &str| {
        world
            .cloudflare
            .records_anywhere()
            .iter()
            .any(|(_, record)| record["type"] == kind && record["name"] == name)
    };
    match line.split_once(' ').unwrap() {
        ("+", rule) => has_rule(rule),
        ("-", rule) => !has_rule(rule),
        ("create", record) => {
            let record: Value =
                serde_json::Deserializer::from_str(record).into_iter().next().unwrap().unwrap();
            has_record(record["type"].as_str().unwrap(), record["name"].as_str().unwrap())
        }
        ("delete", record) => {
            let words: Vec<&str> = record.split(' ').collect();
            !has_record(words[1], words[2])
        }
        _ => panic!("no such write: {line}"),
    }
}

/// The configuration without the rules that Cloudflare refuses, which what stood for it when it was recorded did not.
fn taken(world: &World, tunnel: &str, config: &Value) -> Value {
    let mut config = config.clone();
    let last = json!({ "service": "http_status:404" });
    let is_taken = |rule: &Value| {
        let is_last = rule["hostname"].is_null() && rule["path"].is_null();
        let alone = json!({ "ingress": [rule, last] });
        is_last || world.cloudflare.configure_tunnel(tunnel, &alone).is_ok()
    };
    config["ingress"].as_array_mut().unwrap().retain(is_taken);
    config
}

/// The writes that decisions want, by the name of the situation.
fn wanted() -> BTreeMap<&'static str, Vec<&'static str>> {
    let mut wanted: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let mut name = "";
    for line in include_str!("../../../../../testing/unit/testdata/old_controller.writes.txt").lines() {
        match line.strip_prefix("  ") {
            Some(write) => wanted.entry(name).or_default().push(write),
            None => name = line.split(' ').next().unwrap(),
        }
    }
    wanted
}

fn situations() -> Vec<Situation> {
    let situations: Vec<Situation> =
        serde_json::from_str(include_str!("../../../../../testing/unit/testdata/old_controller.json"))
            .unwrap();
    assert!(situations.len() > 70);
    situations
}

#[test]
fn from_each_state_that_the_old_controller_left_only_what_decisions_want_is_written() {
    let wanted = wanted();
    let problems = all(&situations(), |situation| {
        let wanted = wanted.get(situation.name.as_str()).map_or(&[][..], Vec::as_slice);
        simulate(async { situation.take_over(situation.world(), wanted).await }).unwrap()
    });
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
