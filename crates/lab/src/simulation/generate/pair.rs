//! Generates scenarios with a pair of clusters that have a tunnel each for their routes, and one for a DNSRecord and private
//! routes. They have the values of `docs/failover.md`. Commits reach one cluster, or both in either order, while operators
//! stop, tunnels go down and clusters are lost.

use std::collections::BTreeMap;

use harness::random::Random;
use harness::world::FIRST_CLUSTER;
use kinds::names::{ACCESS, ADOPTION_POLICY, API_VERSION, LOGIN, PUBLIC};
use serde_json::{Value, json};

use super::objects::apply;
use super::{GeneratedWorld, SECOND_CLUSTER, SLOW_EVERY};

/// The seeds from this one on have a pair of clusters.
pub const FIRST_PAIR_SEED: u64 = 7_000_000_000_000;

/// The most events in a scenario.
const EVENTS_MAX: usize = 10;

/// In how many of 100 scenarios the last commit reaches both clusters in the end.
const CATCHES_UP_CHANCE: usize = 60;

/// What a commit can add or remove.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    /// The Ingresses of the host `web`, by their paths.
    Root,
    Admin,
    Ping,
    Reports,
    /// The login of `/admin`.
    Login,
    /// A login of `/admin` whose AccessApplication does not exist.
    MisspelledLogin,
    RootService,
    ReportsService,
    /// The DNSRecord of the host `app`, and its comment.
    Record,
    Comment,
    /// The rules of the TunnelConfiguration for that host.
    AppLogin,
    AppReports,
    Network,
    Hostname,
    Adoption,
    /// The login of `web` comes from `kflare.dev/login`, and has no AccessApplication in Git. No commit changes this.
    Annotation,
    /// That annotation names one more person.
    Guest,
    /// The Ingress of `/` has that annotation too.
    RootLogin,
    /// The Ingress of `/admin` has another name.
    Renamed,
    /// The Ingresses without a login say that they are public.
    Public,
}

/// Each part, and in how many of 100 scenarios the first commit has it.
const PARTS: [(Part, usize); 15] = [
    (Part::Root, 90),
    (Part::Admin, 60),
    (Part::Ping, 15),
    (Part::Reports, 50),
    (Part::Login, 70),
    (Part::MisspelledLogin, 5),
    (Part::RootService, 95),
    (Part::ReportsService, 80),
    (Part::Record, 90),
    (Part::Comment, 30),
    (Part::AppLogin, 50),
    (Part::AppReports, 30),
    (Part::Network, 80),
    (Part::Hostname, 50),
    (Part::Adoption, 0),
];

/// The further parts of a scenario with [`Part::Annotation`]. Its logins change more often.
const ANNOTATION_PARTS: [(Part, usize); 9] = [
    (Part::Admin, 90),
    (Part::Login, 80),
    (Part::Login, 0),
    (Part::Guest, 30),
    (Part::Guest, 0),
    (Part::RootLogin, 40),
    (Part::Renamed, 0),
    (Part::Renamed, 0),
    (Part::Public, 15),
];

struct Cluster {
    name: &'static str,
    /// The name of its default tunnel.
    tunnel: &'static str,
    /// The command that has applied each of its objects.
    applied: BTreeMap<String, String>,
    is_running: bool,
    is_connected: bool,
}

struct Pair {
    random: Random,
    /// What commits choose from.
    parts: Vec<(Part, usize)>,
    git: Vec<Part>,
    clusters: Vec<Cluster>,
    lines: Vec<String>,
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    draw_with(seed, PARTS.to_vec(), Vec::new(), "on")
}

/// Draws a pair whose routes have `kflare.dev/login`, which needs a CloudflareAccount.
pub(super) fn draw_annotated(seed: u64) -> GeneratedWorld {
    draw_with(seed, [&PARTS[..], &ANNOTATION_PARTS].concat(), vec![Part::Annotation], "account")
}

fn draw_with(seed: u64, parts: Vec<(Part, usize)>, mut git: Vec<Part>, ingress: &str) -> GeneratedWorld {
    let mut random = Random::new(seed);
    let latency = if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    let world = format!(
        "world owner=prod registry=example.com drift=1h grace=30s ingress={ingress} priority=1 failover=on{latency}"
    );
    for (part, chance) in &parts {
        if random.chance(*chance) && !git.contains(part) {
            git.push(*part);
        }
    }
    let lines = vec!["cf create zone example.com status=active".to_owned()];
    let mut pair = Pair { random, parts, git, clusters: Vec::new(), lines };
    pair.install(FIRST_CLUSTER, "edge");
    pair.lines.push(format!("cluster {SECOND_CLUSTER} tunnel={SECOND_CLUSTER} priority=0"));
    pair.install(SECOND_CLUSTER, SECOND_CLUSTER);
    pair.lines.push("advance 6m".to_owned());
    for _ in 0..2 + pair.random.below(EVENTS_MAX) {
        pair.event();
        let time = pair.random.pick(&["1s", "40s", "3m", "3m", "7m", "17m"]).copied().unwrap_or_default();
        pair.lines.push(format!("advance {time}"));
    }
    if pair.random.chance(CATCHES_UP_CHANCE) {
        (0..pair.clusters.len()).for_each(|position| pair.sync(position));
    }
    GeneratedWorld { seed, world, lines: pair.lines, is_repaired: false }
}

impl Pair {
    fn install(&mut self, name: &'static str, tunnel: &'static str) {
        self.lines.extend(surroundings(name, &self.git));
        self.clusters.push(Cluster {
            name,
            tunnel,
            applied: BTreeMap::new(),
            is_running: true,
            is_connected: false,
        });
        let position = self.clusters.len() - 1;
        self.sync(position);
        self.lines.push("advance 1m".to_owned());
        self.connect(position, true);
    }

    fn event(&mut self) {
        let position = self.random.below(self.clusters.len());
        let Cluster { name, is_running, is_connected, .. } = self.clusters[position];
        match self.random.below(20) {
            0..9 => self.commit(),
            9 if self.clusters[position].applied.contains_key("service/root") => {
                // As `kubectl replace --force` does.
                let steps = ["delete service/root", "advance 500ms"].map(str::to_owned);
                self.lines.push(format!("cluster {name}"));
                self.lines.extend(steps.into_iter().chain([service("root")]));
            }
            10 => self.sync(position),
            11..15 => {
                self.run(position, !is_running);
                self.connect(position, !is_running);
            }
            15 => self.run(position, !is_running),
            16 | 17 => self.connect(position, !is_connected),
            18 if is_running && name == SECOND_CLUSTER => {
                // A person switches to the standby, or back.
                let priority = self.random.pick(&[0, 2]).copied().unwrap_or_default();
                self.lines.extend([
                    format!("cluster {name} priority={priority}"),
                    "crash".to_owned(),
                    "start".to_owned(),
                ]);
            }
            _ if !is_running && !is_connected && self.clusters.len() > 1 => {
                self.clusters.remove(position);
                self.lines.extend([format!("cluster {}", self.clusters[0].name), format!("forget {name}")]);
            }
            _ => self.commit(),
        }
    }

    fn commit(&mut self) {
        for _ in 0..=self.random.below(2) {
            let (part, _) = self.parts[self.random.below(self.parts.len())];
            match self.git.iter().position(|other| *other == part) {
                Some(position) => drop(self.git.swap_remove(position)),
                None => self.git.push(part),
            }
        }
        let mut order = Vec::from_iter(0..self.clusters.len());
        order.retain(|position| self.clusters[*position].is_running && self.random.chance(80));
        if self.random.chance(50) {
            order.reverse();
        }
        for (turn, position) in order.into_iter().enumerate() {
            if turn > 0 && self.random.chance(75) {
                let lead = self.random.pick(&["2s", "5s", "40s"]).copied().unwrap_or_default();
                self.lines.push(format!("advance {lead}"));
            }
            self.sync(position);
        }
    }

    /// Applies what has changed in Git to one cluster, and prunes the rest.
    fn sync(&mut self, position: usize) {
        let (cluster, wanted) = (&mut self.clusters[position], manifests(&self.git));
        let changed = wanted.iter().filter(|(name, line)| cluster.applied.get(*name) != Some(line));
        let pruned = cluster.applied.keys().filter(|name| !wanted.contains_key(*name));
        self.lines.push(format!("cluster {}", cluster.name));
        self.lines
            .extend(changed.map(|(_, line)| line.clone()).chain(pruned.map(|name| format!("delete {name}"))));
        cluster.applied = wanted;
    }

    fn run(&mut self, position: usize, is_running: bool) {
        let cluster = &mut self.clusters[position];
        cluster.is_running = is_running;
        let command = if is_running { "start" } else { "crash" };
        self.lines.extend([format!("cluster {}", cluster.name), command.to_owned()]);
    }

    fn connect(&mut self, position: usize, is_connected: bool) {
        let cluster = &mut self.clusters[position];
        if std::mem::replace(&mut cluster.is_connected, is_connected) != is_connected {
            let verb = if is_connected { "connect" } else { "disconnect" };
            let tunnels = [cluster.tunnel.to_owned(), format!("{}-own", cluster.name)];
            self.lines.extend(tunnels.map(|tunnel| format!("cf {verb} tunnel {tunnel}")));
        }
    }
}

fn named(name: &str) -> Value {
    json!({ "name": name })
}

fn service(name: &str) -> String {
    apply("v1", "Service", &named(name), &json!({ "clusterIP": "10.0.0.10", "ports": [{ "port": 80 }] }))
}

/// What a cluster always has.
fn surroundings(cluster: &str, git: &[Part]) -> Vec<String> {
    let account = named("main");
    let adopted = json!({ "name": "z", "annotations": { ADOPTION_POLICY: "adopt" } });
    let staff = json!([{ "emailDomain": { "domain": "example.com" } }]);
    let policy = json!({ "accountRef": account, "name": "staff", "decision": "allow", "include": staff });
    let policies = json!([{ "policyRef": named("staff") }]);
    let application = |name: &str| {
        let spec = json!({ "accountRef": account, "domain": format!("{name}.example.com/admin"), "policies": policies });
        apply(API_VERSION, "AccessApplication", &named(name), &spec)
    };
    let tunnel = json!({ "accountRef": account, "name": format!("{cluster}-own") });
    let mut lines = vec![
        apply(API_VERSION, "Zone", &adopted, &json!({ "accountRef": account, "name": "example.com" })),
        apply(API_VERSION, "AccessPolicy", &named("staff"), &policy),
        application("web"),
        application("app"),
        apply(API_VERSION, "Tunnel", &named("own"), &tunnel),
        apply(
            "networking.k8s.io/v1",
            "IngressClass",
            &named("tunnel"),
            &json!({ "controller": "kflare.dev/ingress" }),
        ),
        service("app"),
        "advance 10s".to_owned(),
    ];
    if git.contains(&Part::Annotation) {
        lines.retain(|line| *line != application("web"));
    }
    lines
}

/// The annotation with which the Ingress of a part asks for a login, or says that it has none.
fn login(git: &[Part], ingress: Part) -> Option<(&'static str, &'static str)> {
    let has = |part| git.contains(&part);
    let is_protected = match ingress {
        Part::Admin => has(Part::Login) || has(Part::MisspelledLogin),
        Part::Root => has(Part::RootLogin),
        _ => false,
    };
    if !is_protected {
        return has(Part::Public).then_some((PUBLIC, "true"));
    }
    Some(match (has(Part::Annotation), has(Part::MisspelledLogin), has(Part::Guest)) {
        (false, false, _) => (ACCESS, "web"),
        (false, true, _) => (ACCESS, "wbe"),
        (true, true, _) => (LOGIN, "ann@example.org, stuff"),
        (true, false, false) => (LOGIN, "ann@example.org, staff"),
        (true, false, true) => (LOGIN, "ann@example.org, guest@example.org, staff"),
    })
}

/// Returns the command that applies each object of a commit, by its kind and name.
fn manifests(git: &[Part]) -> BTreeMap<String, String> {
    let has = |part| git.contains(&part);
    let metadata = |name: &str, login: Option<(&str, &str)>| {
        let annotations =
            login.into_iter().chain(has(Part::Adoption).then_some((ADOPTION_POLICY, "adopt-or-create")));
        json!({ "name": name, "annotations": BTreeMap::from_iter(annotations) })
    };
    let mut all = BTreeMap::new();
    for (part, name, path, backend) in [
        (Part::Root, "root", "/", "root"),
        (Part::Admin, if has(Part::Renamed) { "console" } else { "admin" }, "/admin", "root"),
        (Part::Ping, "ping", "/admin/ping", "root"),
        (Part::Reports, "reports", "/reports", "reports"),
    ] {
        let backend = json!({ "service": { "name": backend, "port": { "number": 80 } } });
        let paths = json!([{ "path": path, "pathType": "Prefix", "backend": backend }]);
        let rules = json!([{ "host": "web.example.com", "http": { "paths": paths } }]);
        let spec = json!({ "ingressClassName": "tunnel", "rules": rules });
        let line = apply("networking.k8s.io/v1", "Ingress", &metadata(name, login(git, part)), &spec);
        all.extend(has(part).then(|| (format!("ingress/{name}"), line)));
    }
    for (part, name) in [(Part::RootService, "root"), (Part::ReportsService, "reports")] {
        all.extend(has(part).then(|| (format!("service/{name}"), service(name))));
    }
    let mut record = json!({ "zoneRef": named("z"), "name": "app", "type": "CNAME" });
    if has(Part::Comment) {
        record["comment"] = json!("shop");
    }
    for (is_wanted, kind, mut spec) in [
        (true, "TunnelConfiguration", json!({ "ingress": rules_of_app(git) })),
        (has(Part::Record), "DNSRecord", record),
        (has(Part::Network), "TunnelRoute", json!({ "network": "10.20.0.0/16" })),
        (has(Part::Hostname), "TunnelHostnameRoute", json!({ "hostname": "wiki.internal" })),
    ] {
        spec["tunnelRef"] = named("own");
        let line = apply(API_VERSION, kind, &metadata("app", None), &spec);
        all.extend(is_wanted.then(|| (format!("{}/app", kind.to_lowercase()), line)));
    }
    all
}

fn rules_of_app(git: &[Part]) -> Vec<Value> {
    let rule = |path: &str| json!({ "hostname": "app.example.com", "path": path, "service": "http://app.default.svc:80" });
    let mut admin = rule("^/admin(/|$)");
    admin["originRequest"] = json!({ "access": { "required": true, "teamName": "example", "audTag": ["@access-application/app.example.com/admin#aud"] } });
    let optional = [(Part::AppLogin, admin), (Part::AppReports, rule("^/reports(/|$)"))];
    let optional = optional.into_iter().filter(|(part, _)| git.contains(part)).map(|(_, rule)| rule);
    optional.chain([rule("^/")]).collect()
}
