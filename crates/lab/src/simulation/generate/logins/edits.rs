//! Generates scenarios in which a few routes have `kflare.dev/login`. People edit its items, make mistakes, rename routes,
//! move hosts between them and make them public, beside faults, crashes, tenants and other applications.
//!
//! Each route has a path and a Service of its own, so a checker can tell which one answers.

use harness::random::Random;
use harness::world::gateway::manifest;
use kinds::names::{self, ACCESS, API_VERSION, CREATED_FOR, CREATED_FOR_LOGIN, LOGIN, PUBLIC};
use serde_json::{Value, json};

use super::super::objects::apply;
use super::super::{GeneratedWorld, Generator, Group, SLOW_EVERY};
use super::{MISSPELLED, value};

/// The most events in a scenario.
const EVENTS_MAX: usize = 14;

/// The namespace and the path of each route.
const PLACES: [(&str, &str); 4] = [("default", "/"), ("default", "/a"), ("default", "/b"), ("apps", "/")];

/// The hosts of the namespace `default`. The first is the most frequent, so that routes meet.
const HOSTS: [&str; 4] = ["h0.example.com", "h0.example.com", "h1.example.com", "h2.example.com"];
/// The hosts of `apps`. If that is a tenant, it may have an application only for the first.
const TENANT_HOSTS: [&str; 3] = ["t0.example.com", "t0.example.com", "t1.example.com"];
/// Hosts that can get no login: a wildcard, and one whose record a person has made.
const UNFIT_HOSTS: [&str; 2] = ["*.w.example.com", "old.example.com"];

const WILDCARD: &str = "*.example.com";

/// What the annotations of a route say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Says {
    Login,
    Nothing,
    Public,
    Misspelled,
    LoginAndPublic,
    LoginAndAccess,
    /// It names the application that the annotation has created, which is now its own.
    Access,
}

#[derive(Clone, Debug)]
struct Route {
    /// Its position in [`PLACES`].
    place: usize,
    renames: usize,
    is_ingress: bool,
    is_present: bool,
    host: &'static str,
    says: Says,
    items: Vec<&'static str>,
}

struct Cluster {
    base: Generator,
    has_host_owners: bool,
    routes: Vec<Route>,
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let groups = vec![Group::Crashes, Group::Faults];
    let mut base = Generator { random: Random::new(seed), groups, ..Generator::default() };
    base.draw_faults();
    // The operator sees edits late after a fault, so a scenario without any is checked more strictly.
    base.groups.truncate(1 + base.random.below(2));
    let owners =
        ["", "", "", " hosts=namespace", " trusted=default", " trusted=default"][base.random.below(6)];
    let grace = if base.random.chance(75) { " grace=30s" } else { "" };
    let latency = if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    let world = format!("world resources=routing ingress=account gateway=on{owners}{grace}{latency}");
    base.line("cf create zone example.com status=active");
    base.line(format!("cf create record {} A content=192.0.2.7 proxied=true", UNFIT_HOSTS[1]));
    base.begin();
    let mut cluster = Cluster { base, has_host_owners: !owners.is_empty(), routes: Vec::new() };
    cluster.begin();
    for _ in 0..3 + cluster.below(EVENTS_MAX) {
        cluster.event();
        if cluster.chance(70) {
            cluster.base.time();
        }
    }
    // A repair would remove the lists of namespaces from the policies.
    GeneratedWorld { seed, world, lines: cluster.base.lines, is_repaired: false }
}

impl Route {
    fn name(&self) -> String {
        format!("r{}-{}", self.place, self.renames)
    }

    fn namespace(&self) -> &'static str {
        PLACES[self.place].0
    }

    fn deletion(&self) -> String {
        let kind = if self.is_ingress { "ingress" } else { "httproute" };
        format!("delete {kind}/{} -n {}", self.name(), self.namespace())
    }

    fn applied(&self, random: &mut Random) -> String {
        let value = value::written(&self.items, random);
        let annotations = match self.says {
            Says::Login => json!({ LOGIN: value }),
            Says::Nothing => json!({}),
            Says::Public => json!({ PUBLIC: "true" }),
            Says::Misspelled => json!({ MISSPELLED: value }),
            Says::LoginAndPublic => json!({ LOGIN: value, PUBLIC: "true" }),
            Says::LoginAndAccess => json!({ LOGIN: value, ACCESS: "another" }),
            Says::Access => json!({ ACCESS: self.host }),
        };
        let metadata =
            json!({ "namespace": self.namespace(), "name": self.name(), "annotations": annotations });
        let (path, service) = (PLACES[self.place].1, format!("s{}", self.place));
        if self.is_ingress {
            let backend = json!({ "service": { "name": service, "port": { "number": 80 } } });
            let paths = json!([{ "path": path, "pathType": "Prefix", "backend": backend }]);
            let rules = json!([{ "host": self.host, "http": { "paths": paths } }]);
            let spec = json!({ "ingressClassName": "cloudflare-tunnel", "rules": rules });
            return apply("networking.k8s.io/v1", "Ingress", &metadata, &spec);
        }
        let matches = json!([{ "path": { "type": "PathPrefix", "value": path } }]);
        let spec = json!({
            "parentRefs": [{ "namespace": "default", "name": "g" }],
            "hostnames": [self.host],
            "rules": [{ "matches": matches, "backendRefs": [{ "name": service, "port": 80 }] }],
        });
        apply("gateway.networking.k8s.io/v1", "HTTPRoute", &metadata, &spec)
    }
}

impl Cluster {
    fn below(&mut self, bound: usize) -> usize {
        self.base.random.below(bound)
    }

    fn chance(&mut self, percent: usize) -> bool {
        self.base.random.chance(percent)
    }

    fn pick<T: Copy>(&mut self, among: &[T]) -> T {
        among[self.below(among.len())]
    }

    /// Applies the first manifests, in any order.
    fn begin(&mut self) {
        self.base.lines.extend([zone(), "settle".to_owned()]);
        let mut lines = surroundings();
        for place in 0..PLACES.len() {
            let route = Route {
                place,
                renames: 0,
                is_ingress: self.chance(60),
                is_present: place == 0 || self.chance(60),
                host: self.host(place),
                says: if self.chance(85) { Says::Login } else { Says::Nothing },
                items: self.items(),
            };
            if route.is_present {
                lines.push(route.applied(&mut self.base.random));
            }
            self.routes.push(route);
        }
        while !lines.is_empty() {
            let next = self.below(lines.len());
            self.base.line(lines.swap_remove(next));
            if self.chance(8) {
                self.base.time();
            }
        }
        if self.chance(80) {
            self.base.line("advance 2m");
        }
    }

    fn host(&mut self, place: usize) -> &'static str {
        match PLACES[place].0 {
            "default" if self.chance(10) => self.pick(&UNFIT_HOSTS),
            "default" => self.pick(&HOSTS),
            // It reaches for the host of another namespace.
            _ if self.has_host_owners && self.chance(35) => HOSTS[0],
            _ => self.pick(&TENANT_HOSTS),
        }
    }

    /// Routes often agree, because only then are they all served.
    fn items(&mut self) -> Vec<&'static str> {
        let first = self.routes.first().map(|route| route.items.clone());
        match first {
            Some(items) if self.chance(40) => items,
            _ => value::items(&mut self.base.random),
        }
    }

    fn apply(&mut self, place: usize) {
        self.routes[place].is_present = true;
        let line = self.routes[place].applied(&mut self.base.random);
        self.base.line(line);
    }

    fn event(&mut self) {
        // A crash or a fault often meets an edit.
        match self.below(10) {
            0 => return self.base.event(),
            1 => {
                let (write, side) = (1 + self.below(8), self.pick(&["before", "after"]));
                self.base.line(format!("crash at write {write} {side}"));
            }
            2 => self.base.line("crash"),
            3 if self.base.has(Group::Faults) => self.base.fault(),
            _ => {}
        }
        let needs_start = self.base.lines.last().is_some_and(|line| line.starts_with("crash"));
        let place = self.below(PLACES.len());
        self.edit(place);
        if needs_start {
            self.base.time();
            self.base.line("start");
        }
    }

    fn edit(&mut self, place: usize) {
        match self.below(24) {
            0..5 => (self.routes[place].says, self.routes[place].items) = (Says::Login, self.items()),
            5 | 6 => self.routes[place].says = Says::Nothing,
            7 | 8 => self.routes[place].says = Says::Public,
            9 => {
                self.routes[place].says =
                    self.pick(&[Says::Misspelled, Says::LoginAndPublic, Says::LoginAndAccess]);
            }
            10 => self.routes[place].host = self.host(place),
            11..15 => return self.rename(place),
            15 | 16 => return self.move_host(place % 3),
            17 | 18 => {
                self.routes[place].is_present = false;
                return self.base.line(self.routes[place].deletion());
            }
            19 | 20 => return self.edit_policy(),
            21 => return self.hand_over(place),
            _ => return self.interfere(self.routes[place].host, self.routes[place].namespace()),
        }
        self.apply(place);
    }

    /// Replaces a route by one with another name, and perhaps of the other kind.
    fn rename(&mut self, place: usize) {
        let deletion = self.routes[place].deletion();
        self.routes[place].renames += 1;
        self.routes[place].is_ingress ^= self.chance(30);
        let creation = self.routes[place].applied(&mut self.base.random);
        self.routes[place].is_present = true;
        self.in_either_order([deletion, creation]);
    }

    /// Gives a route's host and annotation to the next route of the namespace `default`.
    fn move_host(&mut self, from: usize) {
        let to = (from + 1) % 3;
        let Route { host, says, items, .. } = self.routes[from].clone();
        self.routes[to] = Route { host, says, items, is_present: true, ..self.routes[to].clone() };
        (self.routes[from].host, self.routes[from].is_present) = (self.host(from), true);
        let lines = [from, to].map(|place| self.routes[place].applied(&mut self.base.random));
        self.in_either_order(lines);
    }

    fn in_either_order(&mut self, mut lines: [String; 2]) {
        lines.rotate_left(self.below(2));
        let [first, second] = lines;
        self.base.line(first);
        if self.chance(60) {
            let pause = self.pick(&["advance 100ms", "advance 2s", "advance 20s"]);
            self.base.line(pause);
        }
        self.base.line(second);
    }

    fn edit_policy(&mut self) {
        let line = match self.below(6) {
            0 | 1 => policy("late", "allow", &["lee@partner.example"]),
            2 => "delete accesspolicy/late".to_owned(),
            3 => policy("staff", "bypass", &[]),
            4 => policy("staff", "allow", &["sam@partner.example"]),
            _ => policy("staff", "allow", &STAFF),
        };
        self.base.line(line);
    }

    /// Makes a login an application of the namespace's own, and mostly gives it back to the annotation.
    fn hand_over(&mut self, place: usize) {
        let (host, namespace) = (self.routes[place].host, self.routes[place].namespace());
        let label = |value: Value| {
            let patch = json!({ "metadata": { "labels": { CREATED_FOR: value } } });
            format!("patch accessapplication/{host} -n {namespace} {patch}")
        };
        if host.starts_with('*') {
            return;
        }
        let switch = |cluster: &mut Self, from: Says, to: Says| {
            for place in 0..PLACES.len() {
                let route = &mut cluster.routes[place];
                if route.is_present && (route.host, route.namespace(), route.says) == (host, namespace, from)
                {
                    route.says = to;
                    cluster.apply(place);
                }
            }
        };
        self.base.line(label(Value::Null));
        switch(self, Says::Login, Says::Access);
        self.base.time();
        if self.chance(75) {
            switch(self, Says::Access, Says::Login);
            self.base.line(label(CREATED_FOR_LOGIN.into()));
        }
    }

    /// What people do to a host's applications, in the dashboard or with `kubectl`.
    fn interfere(&mut self, host: &str, namespace: &str) {
        let host = host.replace('*', "any");
        let admins = json!({ "name": "Admins", "decision": "allow", "include": [email("root@example.com")] });
        let policies = json!({ "policies": [admins] });
        let line = match self.below(7) {
            0 => format!("cf create access-application {WILDCARD} {policies}"),
            1 => format!("cf delete access-application {WILDCARD}"),
            2 => format!("cf create access-application {host} {policies}"),
            3 => format!("cf delete access-application {host}"),
            4 => format!("delete accessapplication/{host} -n {namespace}"),
            5 => {
                let patch = json!({ "spec": policies });
                format!("patch accessapplication/{host} -n {namespace} {patch}")
            }
            _ => {
                let policies = json!([{ "policyRef": { "name": "open" } }]);
                let domain = format!("{}/hook", HOSTS[0]);
                let spec =
                    json!({ "accountRef": { "name": "main" }, "domain": domain, "policies": policies });
                apply(API_VERSION, "AccessApplication", &json!({ "name": "hook" }), &spec)
            }
        };
        self.base.line(line);
    }
}

const STAFF: [&str; 2] = ["bob@example.com", "sam@partner.example"];

fn email(address: &str) -> Value {
    json!({ "email": { "email": address } })
}

/// A policy in the namespace `default`. Without an address, it applies to everyone.
fn policy(name: &str, decision: &str, addresses: &[&str]) -> String {
    let mut include = Vec::from_iter(addresses.iter().map(|address| email(address)));
    if include.is_empty() {
        include.push(json!({ "everyone": {} }));
    }
    let mut spec =
        json!({ "accountRef": { "name": "main" }, "name": name, "decision": decision, "include": include });
    if name != "board" {
        spec["allowedNamespaces"] = json!({ "names": ["apps"] });
    }
    apply(API_VERSION, "AccessPolicy", &json!({ "name": name }), &spec)
}

/// The Zone, which limits a tenant only once it exists.
pub(super) fn zone() -> String {
    let grant = json!({ "namespaces": { "names": ["apps"] }, "hostnames": [TENANT_HOSTS[0], HOSTS[0]] });
    let zone =
        json!({ "accountRef": { "name": "main" }, "name": "example.com", "allowedReferences": [grant] });
    let metadata = json!({ "name": "z", "annotations": { names::ADOPTION_POLICY: "adopt" } });
    apply(API_VERSION, "Zone", &metadata, &zone)
}

/// The classes, the Gateway, the Services and the policies.
pub(super) fn surroundings() -> Vec<String> {
    let listener = json!({ "name": "http", "protocol": "HTTP", "port": 80, "allowedRoutes": { "namespaces": { "from": "All" } } });
    let gateway = json!({ "gatewayClassName": "native", "listeners": [listener] });
    let class = json!({ "controllerName": names::gateway::CONTROLLER });
    let mut lines = vec![
        super::people::ingress_class(),
        // A last edit may move a route to it.
        apply(
            "networking.k8s.io/v1",
            "IngressClass",
            &json!({ "name": "nginx" }),
            &json!({ "controller": "k8s.io/ingress-nginx" }),
        ),
        format!("apply {}", manifest("GatewayClass", "", "native", &class)),
        format!("apply {}", manifest("Gateway", "default", "g", &gateway)),
        policy("staff", "allow", &STAFF),
        policy("board", "allow", &["bea@partner.example"]),
        policy("open", "bypass", &[]),
    ];
    for (place, (namespace, _)) in PLACES.iter().enumerate() {
        let metadata = json!({ "namespace": namespace, "name": format!("s{place}") });
        let spec = json!({ "clusterIP": "10.0.0.10", "ports": [{ "port": 80 }] });
        lines.push(apply("v1", "Service", &metadata, &spec));
    }
    lines
}
