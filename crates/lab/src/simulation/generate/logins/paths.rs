//! Generates scenarios in which the paths of a host differ in who may enter. Commits make routes public, protect them, and
//! delete, move and rename them, and some are reverted. Most routes share one Service, as the paths of one application do.

use harness::random::Random;
use kinds::names::{LOGIN, PUBLIC};
use serde_json::{Value, json};

use super::super::objects::apply;
use super::super::{GeneratedWorld, Generator, Group, SLOW_EVERY};
use super::edits::{surroundings, zone};

/// The seeds from this one on are about public paths and logins on paths.
pub const FIRST_PATHS_SEED: u64 = 11_000_000_000_000;

/// The most commits after the first.
const COMMITS_MAX: usize = 9;

/// The first host is the most frequent, so that routes meet.
const HOSTS: [&str; 2] = ["h0.example.com", "h1.example.com"];
const WILDCARD: &str = "*.example.com";

/// The paths besides `/`. Two of them lie below another.
const PATHS: [&str; 7] = ["/admin", "/admin", "/admin/ping", "/hook", "/hook", "/hook/admin", "/api"];
const EXPRESSION: &str = "/api/v[0-9]+";

/// The positions of the routes in a commit. The first few are ordinary ones of the namespace `default`.
const ORDINARY: usize = 4;
const OF_WILDCARD: usize = ORDINARY;
const OF_GUEST: usize = ORDINARY + 1;

/// Lets the operator finish, even with a create whose answer a crash has lost.
const REST: &str = "advance 12m";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Says {
    Login,
    /// A login whose only address is malformed.
    Mistake,
    Public,
    Nothing,
}

/// How a route matches a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Shape {
    Prefix(&'static str),
    Exact(&'static str),
    /// `ImplementationSpecific` without a pattern, as many charts render it. An HTTPRoute has a prefix instead.
    Plain(&'static str),
    Expression,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Route {
    name: String,
    namespace: &'static str,
    is_ingress: bool,
    host: &'static str,
    shapes: Vec<Shape>,
    service: &'static str,
    says: Says,
}

type Commit = [Option<Route>; OF_GUEST + 1];

struct Cluster {
    base: Generator,
    shares_hosts: bool,
    /// The last one is applied.
    commits: Vec<Commit>,
    /// How many names were given to routes.
    names: usize,
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let groups = vec![Group::Crashes, Group::Faults];
    let mut base = Generator { random: Random::new(seed), groups, ..Generator::default() };
    base.draw_faults();
    // The operator sees edits late after a fault, so a scenario without any is checked more strictly.
    base.groups.truncate(base.random.below(3));
    let shares_hosts = base.random.chance(25);
    let owners = if shares_hosts { " hosts=shared" } else { "" };
    let grace = if base.random.chance(75) { " grace=30s" } else { "" };
    let latency = if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    let world = format!("world resources=routing ingress=account gateway=on{owners}{grace}{latency}");
    base.line("cf create zone example.com status=active");
    base.begin();
    base.line(zone());
    base.lines.extend(surroundings().into_iter().filter(|line| !line.contains(r#""kind":"AccessPolicy""#)));
    base.line("settle");
    let mut cluster = Cluster { base, shares_hosts, commits: vec![Commit::default()], names: 0 };
    let first = cluster.first_commit();
    cluster.sync(first);
    cluster.pause();
    for _ in 0..2 + cluster.below(COMMITS_MAX) {
        cluster.event();
    }
    GeneratedWorld { seed, world, lines: cluster.base.lines, is_repaired: false }
}

impl Shape {
    /// The path, and its type in an Ingress and in an HTTPRoute.
    const fn written(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Prefix(path) => (path, "Prefix", "PathPrefix"),
            Self::Exact(path) => (path, "Exact", "Exact"),
            Self::Plain(path) => (path, "ImplementationSpecific", "PathPrefix"),
            Self::Expression => (EXPRESSION, "ImplementationSpecific", "RegularExpression"),
        }
    }
}

impl Route {
    fn deletion(&self) -> String {
        let kind = if self.is_ingress { "ingress" } else { "httproute" };
        format!("delete {kind}/{} -n {}", self.name, self.namespace)
    }

    fn applied(&self) -> String {
        let annotations = match self.says {
            Says::Login => json!({ LOGIN: "ann@example.com" }),
            Says::Mistake => json!({ LOGIN: "ann@" }),
            Says::Public => json!({ PUBLIC: "true" }),
            Says::Nothing => json!({}),
        };
        let metadata = json!({ "namespace": self.namespace, "name": self.name, "annotations": annotations });
        let shapes = self.shapes.iter().map(|shape| shape.written());
        if self.is_ingress {
            let backend = json!({ "service": { "name": self.service, "port": { "number": 80 } } });
            let paths = Value::from_iter(
                shapes.map(|(path, kind, _)| json!({ "path": path, "pathType": kind, "backend": backend })),
            );
            let rules = json!([{ "host": self.host, "http": { "paths": paths } }]);
            let spec = json!({ "ingressClassName": "cloudflare-tunnel", "rules": rules });
            return apply("networking.k8s.io/v1", "Ingress", &metadata, &spec);
        }
        let matches = Value::from_iter(
            shapes.map(|(path, _, kind)| json!({ "path": { "type": kind, "value": path } })),
        );
        let spec = json!({
            "parentRefs": [{ "namespace": "default", "name": "g" }],
            "hostnames": [self.host],
            "rules": [{ "matches": matches, "backendRefs": [{ "name": self.service, "port": 80 }] }],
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

    fn name(&mut self) -> String {
        self.names += 1;
        format!("r{}", self.names)
    }

    fn says(&mut self) -> Says {
        match self.below(25) {
            0..10 => Says::Login,
            10 => Says::Mistake,
            11..20 => Says::Public,
            _ => Says::Nothing,
        }
    }

    /// The first route mostly has `/`, and the others seldom.
    fn shape(&mut self, position: usize) -> Shape {
        let is_root = self.chance(if position == 0 { 90 } else { 4 });
        let path = if is_root { "/" } else { self.pick(&PATHS) };
        match self.below(20) {
            0..3 if !is_root => Shape::Exact(path),
            0 => Shape::Exact(path),
            3 | 4 if !is_root => Shape::Expression,
            5 | 6 => Shape::Plain(path),
            _ => Shape::Prefix(path),
        }
    }

    fn route(&mut self, position: usize) -> Route {
        let mut route = Route {
            name: self.name(),
            namespace: "default",
            is_ingress: self.chance(60),
            host: HOSTS[usize::from(self.chance(8))],
            shapes: vec![self.shape(position)],
            service: if self.chance(75) { "s0" } else { "s1" },
            says: self.says(),
        };
        match position {
            OF_WILDCARD => {
                (route.host, route.shapes, route.says) = (WILDCARD, vec![Shape::Prefix("/")], Says::Public)
            }
            OF_GUEST => {
                (route.namespace, route.service) = ("apps", "s3");
                route.shapes = vec![Shape::Prefix(self.pick(&["/team", "/hook/team"]))];
                route.says = self.pick(&[Says::Public, Says::Nothing]);
            }
            _ if self.chance(15) => {
                let second = self.shape(1);
                route.shapes.extend((second.written().0 != route.shapes[0].written().0).then_some(second));
            }
            _ => {}
        }
        route
    }

    fn first_commit(&mut self) -> Commit {
        let of_guest = if self.shares_hosts { 60 } else { 0 };
        let chances = [90, 75, 45, 20, 20, of_guest];
        std::array::from_fn(|position| self.chance(chances[position]).then(|| self.route(position)))
    }

    /// Applies what differs in a commit, in any order.
    fn sync(&mut self, commit: Commit) {
        let mut lines = Vec::new();
        let applied = self.commits.last().into_iter().flatten();
        for (old, new) in applied.zip(&commit).filter(|(old, new)| old != new) {
            let is_edit = old.as_ref().zip(new.as_ref()).is_some_and(|(old, new)| old.name == new.name);
            if !is_edit {
                lines.extend(old.as_ref().map(Route::deletion));
            }
            lines.extend(new.as_ref().map(Route::applied));
        }
        self.commits.push(commit);
        while !lines.is_empty() {
            let next = self.below(lines.len());
            self.base.line(lines.swap_remove(next));
            if !lines.is_empty() && self.chance(35) {
                let pause = self.pick(&["advance 100ms", "advance 2s", "advance 20s"]);
                self.base.line(pause);
            }
        }
    }

    fn pause(&mut self) {
        if self.chance(60) {
            self.base.line(REST);
        } else {
            self.base.time();
        }
    }

    fn event(&mut self) {
        let has_crashes = self.base.has(Group::Crashes);
        match self.below(10) {
            0 | 1 if has_crashes => {
                let (write, side) = (1 + self.below(8), self.pick(&["before", "after"]));
                self.base.line(format!("crash at write {write} {side}"));
            }
            2 if has_crashes => self.base.line("crash"),
            3 | 4 if self.base.has(Group::Faults) => self.base.fault(),
            5 if self.chance(30) => self.base.line(format!("delete accessapplication/{}.public", HOSTS[0])),
            _ => {}
        }
        let needs_start = self.base.lines.last().is_some_and(|line| line.starts_with("crash"));
        let commit = self.next_commit();
        self.sync(commit);
        if needs_start {
            self.base.time();
            self.base.line("start");
        }
        self.pause();
    }

    fn next_commit(&mut self) -> Commit {
        let mut earlier = self.commits.iter().rev().cloned();
        let (mut commit, previous) = (earlier.next().unwrap_or_default(), earlier.next().unwrap_or_default());
        let is_pruned = commit.iter().all(Option::is_none);
        match self.below(20) {
            _ if is_pruned => return previous,
            0..4 => return previous,
            4 => return Commit::default(),
            5 => self.toggle(&mut commit, OF_WILDCARD),
            6 | 7 if self.shares_hosts => self.toggle(&mut commit, OF_GUEST),
            6..10 => {
                self.edit(&mut commit);
                self.edit(&mut commit);
            }
            _ => self.edit(&mut commit),
        }
        commit
    }

    fn toggle(&mut self, commit: &mut Commit, position: usize) {
        commit[position] = if commit[position].is_some() { None } else { Some(self.route(position)) };
    }

    fn edit(&mut self, commit: &mut Commit) {
        let position = self.below(ORDINARY);
        let Some(route) = &mut commit[position] else { return self.toggle(commit, position) };
        match self.below(20) {
            0..8 => route.says = self.says(),
            8..12 => commit[position] = None,
            12..15 => route.shapes = vec![self.shape(position)],
            15 | 16 => route.host = HOSTS[usize::from(route.host == HOSTS[0])],
            17 => route.service = if route.service == "s0" { "s1" } else { "s0" },
            _ => (route.name, route.is_ingress) = (self.name(), route.is_ingress ^ self.chance(30)),
        }
    }
}

#[test]
fn the_seeds_about_paths_draw_every_sort_of_route() {
    let worlds = Vec::from_iter((FIRST_PATHS_SEED..).take(100).map(super::super::draw));
    for kind in ["Ingress", "HTTPRoute"] {
        for says in [LOGIN, PUBLIC, r#""annotations":{}"#] {
            for path in [r#""/""#, "/admin/ping", "/hook/admin", "Exact", EXPRESSION] {
                let mut lines = worlds.iter().flat_map(|world| &world.lines);
                let is_drawn = lines.any(|line| [kind, says, path].iter().all(|text| line.contains(text)));
                assert!(is_drawn, "{kind} {says} {path}");
            }
        }
    }
    for text in [WILDCARD, "/hook/team", "delete httproute", ".public", "crash at", "fault "] {
        assert!(worlds.iter().any(|world| world.has(text)), "{text}");
    }
}
