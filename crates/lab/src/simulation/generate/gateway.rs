//! Adds Gateways, HTTPRoutes and changes to them to a generated scenario that has Ingresses, whose Services and hosts they
//! share. It has its own random numbers and comes last, so it only inserts lines.

use harness::checker::gateway_model::OWN;
use harness::checker::object::{items, key as key_of};
use harness::random::Random;
use harness::world::TUNNEL;
use harness::world::gateway::{OTHER_CONTROLLER, manifest, verdict};
use kinds::names::gateway::{CONTROLLER, GROUP, PUBLISH_THROUGH};
use kinds::names::{self, ingress as key};
use serde_json::{Value, json};

use super::GeneratedWorld;
use super::objects::Zone;
use super::weave::{Block, weave};

/// Sets the numbers apart from those of the rest of the world. It was chosen to add nothing to the older regression seeds.
const SALT: u64 = 0x6761_7465_0008_9a0c;
/// The percentage of the worlds with Ingresses that also have Gateways.
const GATEWAY_CHANCE: usize = 60;
/// The changes after the first manifests.
const EVENTS_MAX: usize = 12;

/// The namespace, name and class of each Gateway.
const GATEWAYS: [[&str; 3]; 4] = [
    ["default", "g0", "native"],
    ["apps", "g1", "native"],
    ["default", "published", "other"],
    ["default", OWN, OWN],
];
/// The namespace and name of each route.
const ROUTES: [[&str; 2]; 4] = [["default", "r0"], ["apps", "r1"], ["default", "r2"], ["apps", "r3"]];

struct Routes {
    random: Random,
    domain: &'static str,
    /// The manifests of the world's Ingresses.
    ingresses: Vec<Value>,
}

pub(super) fn add(mut drawn: GeneratedWorld, zones: &[Zone]) -> GeneratedWorld {
    let mut random = Random::new(drawn.seed ^ SALT);
    if !drawn.world.contains(" ingress=") || !random.chance(GATEWAY_CHANCE) {
        return drawn;
    }
    let applied =
        drawn.lines.iter().filter_map(|line| serde_json::from_str(line.strip_prefix("apply ")?).ok());
    let ingresses = applied.filter(|object: &Value| object["kind"] == "Ingress").collect();
    let domain = random.pick(zones).map_or("example.com", |zone| zone.domain);
    let mut routes = Routes { random, domain, ingresses };
    let mut first = vec![classes(drawn.has("ingress=classes")), routes.grant()];
    first.extend(GATEWAYS.map(|gateway| routes.gateway(gateway)));
    first.extend(ROUTES.map(|route| routes.route(route, None)));
    first.sort_by_cached_key(|_| routes.random.below(100));
    let events = (0..routes.random.below(drawn.events_max(EVENTS_MAX))).map(|_| routes.event()).collect();
    drawn.world.push_str(" gateway=on");
    weave(&mut routes.random, &mut drawn.lines, first, events);
    drawn
}

fn apply(kind: &str, namespace: &str, name: &str, spec: &Value) -> String {
    format!("apply {}", manifest(kind, namespace, name, spec))
}

fn classes(names_tunnel: bool) -> Block {
    let mut native = json!({ "controllerName": CONTROLLER });
    let mut own = native.clone();
    own["parametersRef"] = json!({ "group": names::GROUP, "kind": "CloudflareAccount", "name": "main" });
    if names_tunnel {
        native["parametersRef"] =
            json!({ "group": names::GROUP, "kind": "Tunnel", "namespace": "default", "name": TUNNEL });
    }
    let all = [("native", native), (OWN, own), ("other", json!({ "controllerName": OTHER_CONTROLLER }))];
    all.map(|(name, spec)| apply("GatewayClass", "", name, &spec)).into()
}

fn reference([namespace, name, _]: [&str; 3]) -> Value {
    json!({ "namespace": namespace, "name": name })
}

impl Routes {
    fn pick<T: Copy>(&mut self, among: &[T]) -> T {
        among[self.random.below(among.len())]
    }

    fn time(&mut self) -> String {
        self.pick(&["settle", "advance 100ms", "advance 2s", "advance 90s"]).to_owned()
    }

    fn gateway(&mut self, [namespace, name, class]: [&str; 3]) -> Block {
        let allowed = json!({ "namespaces": { "from": self.pick(&["All", "All", "All", "Same"]) } });
        let mut listener =
            json!({ "name": "http", "protocol": "HTTP", "port": 80, "allowedRoutes": allowed });
        if self.random.chance(30) {
            listener["hostname"] = json!(format!("*.{}", self.domain));
        }
        let mut lines = vec![apply(
            "Gateway",
            namespace,
            name,
            &json!({ "gatewayClassName": class, "listeners": [listener] }),
        )];
        if class == "other" {
            let address = json!({ "type": "IPAddress", "value": self.pick(&["10.0.0.20", "10.0.0.21"]) });
            lines.push(format!("patch gateway/{name} status {}", json!({ "addresses": [address] })));
            lines.push(format!("annotate gateway/{name} {PUBLISH_THROUGH}=native"));
        }
        lines
    }

    fn grant(&mut self) -> Block {
        let from =
            json!({ "group": GROUP, "kind": "HTTPRoute", "namespace": self.pick(&["apps", "apps", "team"]) });
        let mut to = json!({ "group": "", "kind": "Service" });
        if self.random.chance(40) {
            to["name"] = json!("web");
        }
        vec![apply("ReferenceGrant", "default", "grant", &json!({ "from": [from], "to": [to] }))]
    }

    fn route(&mut self, [namespace, name]: [&str; 2], host: Option<&str>) -> Block {
        let (mut parents, mut hosts) = (Vec::new(), Vec::from_iter(host.map(str::to_owned)));
        let is_own = host.is_none() && self.random.chance(20);
        for _ in 0..=self.random.below(2) {
            let label = self.pick(&["h0.", "h1.", "h4.", "h5.", "*.h0.", ""]);
            hosts.push(if is_own {
                format!("{label}{OWN}.{}", self.domain)
            } else {
                format!("{label}{}", self.domain)
            });
            parents.push(reference(if is_own { GATEWAYS[3] } else { self.pick(&GATEWAYS[..3]) }));
        }
        parents.dedup();
        let rules: Vec<Value> = (0..=self.random.below(3)).map(|_| self.rule()).collect();
        let spec = json!({ "parentRefs": parents, "hostnames": hosts, "rules": rules });
        let status = verdict(&reference(GATEWAYS[2]), self.random.chance(80), "");
        let mut lines = vec![apply("HTTPRoute", namespace, name, &spec)];
        if parents.contains(&reference(GATEWAYS[2])) {
            lines.push(format!("patch httproute/{name} -n {namespace} status {status}"));
        }
        lines
    }

    fn rule(&mut self) -> Value {
        let (kind, path) = self.pick(&[
            ("PathPrefix", "/"),
            ("PathPrefix", "/"),
            ("PathPrefix", "/a"),
            ("PathPrefix", "/a/b.c"),
            ("Exact", "/a"),
            ("RegularExpression", "/w[0-9]+"),
        ]);
        let mut backend = json!({ "name": self.pick(&["web", "web", "api", "old"]), "port": 80 });
        if self.random.chance(40) {
            backend["namespace"] = json!("default");
        }
        let mut rule =
            json!({ "matches": [{ "path": { "type": kind, "value": path } }], "backendRefs": [backend] });
        match self.random.below(10) {
            0 => rule["matches"][0]["headers"] = json!([{ "name": "canary", "value": "yes" }]),
            1 => {
                rule["filters"] =
                    json!([{ "type": "RequestHeaderModifier", "requestHeaderModifier": { "remove": ["a"] } }])
            }
            2 => {
                rule["backendRefs"] =
                    json!([backend, { "name": "next", "port": 80, "weight": self.random.below(2) }])
            }
            _ => {}
        }
        rule
    }

    fn event(&mut self) -> Block {
        let (gateway, route) = (self.pick(&GATEWAYS), self.pick(&ROUTES));
        let word = format!("httproute/{} -n {}", route[1], route[0]);
        let deletion = format!("delete gateway/{} -n {}", gateway[1], gateway[0]);
        let mut lines = match self.random.below(12) {
            0 => vec![deletion],
            1 => [vec![deletion, self.time()], self.gateway(gateway)].concat(),
            2 => self.gateway(gateway),
            3 => self.grant(),
            4 => vec!["delete referencegrant/grant".to_owned()],
            5 => vec![format!("annotate gateway/published {PUBLISH_THROUGH}-")],
            6 => vec![format!("delete {word}")],
            7 => {
                let (key, value) = self.pick(&[
                    (names::PAUSED, "true"),
                    (names::DELETION_POLICY, "retain"),
                    (names::ADOPTION_POLICY, "adopt"),
                    (key::DISABLE_DNS_MANAGEMENT, "true"),
                ]);
                vec![format!("annotate {word} {key}={value}")]
            }
            8 => {
                let ingress = self.random.pick(&self.ingresses).cloned().unwrap_or_default();
                let host = items(&ingress, "/spec/rules").iter().find_map(|rule| rule["host"].as_str());
                let (namespace, name) = key_of(&ingress);
                [self.route(route, host), vec![self.time(), format!("delete ingress/{name} -n {namespace}")]]
                    .concat()
            }
            _ => self.route(route, None),
        };
        lines.extend(self.random.chance(40).then(|| self.time()));
        lines
    }
}
