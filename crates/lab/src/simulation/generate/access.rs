//! Generates small scenarios about protected routes. They have the Ingresses, Gateways, faults and crashes of other seeds,
//! and no other resources than AccessApplications and Tunnels.

use harness::checker::object::{key as key_of, text};
use harness::random::Random;
use kinds::names::{self, ACCESS, REQUIRE_ACCESS, ingress as key};
use serde_json::{Value, json};

use super::weave::{Block, weave};
use super::{GeneratedWorld, Generator, Group, SLOW_EVERY, gateway, ingress};

/// The seeds from this one on are about protected routes. A seed's number is thus all that is needed to replay it.
pub const FIRST_ACCESS_SEED: u64 = 1_000_000_000_000;

/// The faults, crashes and waits of a scenario, and the most changes to its protection.
const EVENTS: usize = 6;
const DOMAIN: &str = "example.com";
pub(super) const MISSPELLED: &str = "kflare.dev/acess";
/// Merges the hosts of the other generators, so that public and protected routes meet more often.
const MERGED_HOSTS: [(&str, &str); 4] =
    [("\"h2.", "\"h0."), ("\"h3.", "\"w.h0."), ("\"h4.", "\"w.h0."), ("\"h5.", "\"h0.")];

struct Protection {
    random: Random,
    /// The manifests of the Ingresses, HTTPRoutes and Gateways.
    routes: Vec<Value>,
    applications: [Value; 3],
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let groups = vec![Group::Crashes, Group::Faults];
    let mut base = Generator { random: Random::new(seed), groups, ..Generator::default() };
    base.draw_faults();
    base.begin();
    // The operator sees edits late after a fault, so a scenario without any is checked more strictly.
    base.groups.truncate(1 + base.random.below(2));
    for _ in 0..EVENTS {
        if base.random.chance(40) { base.event() } else { base.time() }
    }
    let Generator { mut random, lines, .. } = base;
    let drift = if random.chance(25) { " drift=10m" } else { "" };
    let latency = if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    let drawn = GeneratedWorld {
        seed,
        world: format!("world resources=routing hosts=shared{drift}{latency}"),
        lines,
        is_repaired: random.chance(60),
    };
    let drawn = ingress::add(drawn, vec![DOMAIN]);
    // Fewer scenarios get Gateways than usual, because those take longest.
    let mut drawn = if random.chance(70) { gateway::add(drawn, &[]) } else { drawn };

    // These lines affect only DNS records.
    drawn.lines.retain(|line| !line.ends_with("=retain") && !line.contains(key::DISABLE_DNS_MANAGEMENT));
    // An application serves one namespace, so more routes have a usable one if they all share it.
    let has_tenants = random.chance(60);
    for line in drawn.lines.iter_mut().filter(|_| !has_tenants) {
        *line = line
            .replace(r#""namespace":"apps""#, r#""namespace":"default""#)
            .replace("-n apps", "-n default");
    }
    let [first, second] =
        if has_tenants && random.chance(50) { ["apps", "default"] } else { ["default", "apps"] };
    let applications = [
        application(first, "login", &["h0.", "*.h0.", "", "*.own."]),
        application(second, "login", &["h1.", "a.h1."]),
        application(first, "second", &["w.h0.", "*."]),
    ];
    let manifests = applications.iter().map(|one| vec![format!("apply {one}")]).collect();
    let mut protection = Protection { random, routes: Vec::new(), applications };
    drawn.lines = drawn.lines.iter().map(|line| protection.rewrite(line)).collect();
    let events = (0..=protection.random.below(EVENTS)).map(|_| protection.event()).collect();
    weave(&mut protection.random, &mut drawn.lines, manifests, events);
    // An Ingress could not return to a tunnel that has somebody else's rules.
    if drawn.lines.iter().any(|line| line.starts_with("cf create tunnel") && line.contains(" config=")) {
        drawn.lines.retain(|line| !line.contains(r#""ingressClassName":"next""#));
    }
    drawn.lines.insert(0, format!("cf create zone {DOMAIN} status=active"));
    drawn
}

fn resource(kind: &str, namespace: &str, name: &str, mut spec: Value) -> Value {
    spec["accountRef"] = json!({ "name": "main" });
    let metadata = json!({ "namespace": namespace, "name": name });
    json!({ "apiVersion": names::API_VERSION, "kind": kind, "metadata": metadata, "spec": spec })
}

fn application(namespace: &str, name: &str, hosts: &[&str]) -> Value {
    let destinations: Value =
        hosts[1..].iter().map(|host| json!({ "uri": format!("{host}{DOMAIN}") })).collect();
    let spec = json!({ "domain": format!("{}{DOMAIN}", hosts[0]), "destinations": destinations });
    resource("AccessApplication", namespace, name, spec)
}

/// `ingress/i1 -n apps`.
fn word(object: &Value) -> String {
    let (namespace, name) = key_of(object);
    format!("{}/{name} -n {namespace}", text(object, "/kind").to_lowercase())
}

impl Protection {
    fn pick<T: Copy>(&mut self, among: &[T]) -> T {
        among[self.random.below(among.len())]
    }

    fn time(&mut self) -> String {
        self.pick(&["settle", "settle", "advance 100ms", "advance 2s", "advance 90s"]).to_owned()
    }

    /// Adds the annotation to a manifest or patch, sometimes with a mistake.
    fn protect(&mut self, object: &mut Value) {
        let annotations = &mut object["metadata"]["annotations"];
        let name =
            if self.random.chance(75) { "login" } else { self.pick(&["second", "second", "missing", ""]) };
        annotations[if self.random.chance(10) { MISSPELLED } else { ACCESS }] = name.into();
        if self.random.chance(12) && object["kind"] != "Gateway" {
            object["metadata"]["annotations"][key::CONNECT_TIMEOUT] = "1.5s".into();
        }
    }

    /// Protects some of the manifests. An edit draws new hosts, paths and parents, which then change with the protection.
    fn rewrite(&mut self, line: &str) -> String {
        let line = MERGED_HOSTS.iter().fold(line.to_owned(), |line, (from, to)| line.replace(from, to));
        let manifest = line.strip_prefix("apply ").and_then(|json| serde_json::from_str(json).ok());
        let mut manifest: Value = manifest.unwrap_or_default();
        let chance = match text(&manifest, "/kind") {
            "Ingress" | "HTTPRoute" if self.routes.is_empty() => 100,
            "Ingress" | "HTTPRoute" => 45,
            "Gateway" => 15,
            _ => return line,
        };
        if self.random.chance(chance) {
            self.protect(&mut manifest);
        }
        self.routes.push(manifest.clone());
        format!("apply {manifest}")
    }

    fn event(&mut self) -> Block {
        let route = self.random.pick(&self.routes).cloned().unwrap_or_default();
        let application = self.random.pick(&self.applications).cloned().unwrap_or_default();
        let public = json!({ "kind": route["kind"], "metadata": { "annotations": { ACCESS: null, MISSPELLED: null } } });
        let mut protected = public.clone();
        self.protect(&mut protected);
        let patch = |patch: &Value| format!("patch {} {patch}", word(&route));
        let mut lines = match self.random.below(14) {
            0 => vec![format!("delete {}", word(&application))],
            1 => vec![format!("delete {}", word(&application)), self.time(), format!("apply {application}")],
            2 => vec![format!("cf delete access-application {}", text(&application, "/spec/domain"))],
            3 => {
                let class = self.pick(&["ingressclass/cloudflare-tunnel", "gatewayclass/native"]);
                vec![format!("annotate {class} {REQUIRE_ACCESS}{}", self.pick(&["=true", "=true", "-"]))]
            }
            4 | 5 => vec![patch(&public)],
            6 => {
                let fault = self.pick(&["500", "late-commit", "timeout-after-commit", "reset-before-commit"]);
                vec![format!("fault cf {fault} PUT"), patch(&protected)]
            }
            7 => vec!["crash".to_owned(), patch(&protected), "start".to_owned()],
            // The Ingress returns, because the model of converged routes knows one tunnel for each host.
            8 | 9 if route["kind"] == "Ingress" => {
                protected["spec"]["ingressClassName"] = "next".into();
                let back = json!({ "spec": { "ingressClassName": "cloudflare-tunnel" } });
                [next_tunnel(), vec![self.time(), patch(&protected), self.time(), patch(&back)]].concat()
            }
            _ => vec![patch(&protected)],
        };
        lines.extend(self.random.chance(60).then(|| self.time()));
        lines
    }
}

/// A second Tunnel and its IngressClass, both named `next`.
fn next_tunnel() -> Block {
    let tunnel = resource("Tunnel", "default", "next", json!({ "name": "next" }));
    vec![format!("apply {tunnel}"), format!("apply {}", ingress::class_of_tunnel("next", "next"))]
}
