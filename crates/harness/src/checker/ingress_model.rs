//! A reference model of Ingress routing: which Ingresses kflare should serve, and which Service each URL should reach.
//! It is derived from the manifests and the documentation of Kubernetes and kflare, and uses neither the planner nor
//! the tunnel's rules.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::cloudflared::Configuration;
use kinds::names::{self, ingress as key};
use serde_json::{Value, json};

use super::access::{self, CLOSED, PUBLIC};
use super::access_model::{self, name_of};
use super::class_model;
use super::gateway_model::{owners, tunnel_of};
use super::nginx_model::{self, is_canary};
use super::object::{annotation, is_going, items, key as key_of, text};
use crate::checker::history::{History, Versions};
use crate::world::World;

/// The answer to a request that no backend serves.
pub const NOT_FOUND: &str = "http_status:404";

/// What becomes of an Ingress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RouteState {
    /// It is served.
    Served,
    /// What stands for it stays as it stands.
    Held,
    /// All of it is to go.
    Leaving,
}

/// All Ingresses of a world, and the objects of Gateway API in the same form, with their hosts on one tunnel.
pub struct Traffic {
    /// Each with what becomes of it, oldest first.
    pub ingresses: Vec<(Value, RouteState)>,
    /// Hosts at which something may stay for one that is held: all that its namespace ever named. Also those
    /// behind another controller.
    kept: BTreeSet<String>,
    /// The hosts that routes have ever named, at which a rule may have been left behind.
    former: BTreeSet<String>,
    paths: Vec<Path>,
    /// The namespaces that name each host, even without paths.
    namespaces: BTreeMap<String, BTreeSet<String>>,
    /// The default backends of each host, oldest first. Those of Ingresses that name no host are under the empty one.
    defaults: BTreeMap<String, Vec<Backend>>,
}

/// Where a path or default backend leads.
#[derive(Clone, Debug)]
struct Backend {
    /// The namespace that it is served for.
    namespace: String,
    service: String,
    /// The result of [`access::logins`].
    logins: BTreeSet<String>,
}

impl Backend {
    /// The possible outcomes if it is the first of these backends for the same requests.
    fn outcomes<'b>(&self, mut all: impl Iterator<Item = &'b Self>) -> BTreeSet<String> {
        let is_rival = |other: &Self| {
            (other.namespace == self.namespace
                || self.service.contains(&format!(".{}.svc.", other.namespace)))
                && !other.logins.contains(PUBLIC)
        };
        let mut logins = self.logins.clone();
        // Beside a protected route, it is closed unless it has a login too.
        if all.any(is_rival) && logins.remove(PUBLIC) {
            logins.insert(CLOSED.to_owned());
        }
        // A closed route that has no backend either may answer with each error.
        let outcomes = logins.iter().map(|login| access::behind(&self.service, login));
        outcomes.chain(logins.get(CLOSED).cloned()).collect()
    }
}

/// A path that is served.
#[derive(Clone, Debug)]
struct Path {
    host: String,
    path: String,
    kind: String,
    /// Decides between equal paths: whether it is a dropped canary, its owner's age, and its rule's index in a route.
    tie: (bool, usize, Option<u64>),
    leads_to: Backend,
}

/// Whether an Ingress is kflare's, given the class of that name.
pub fn is_controlled(ingress: &Value, class: impl Fn(&str) -> Option<Value>) -> bool {
    if ingress["kind"] != "Ingress" {
        return ingress["isPublished"] == true || rules(ingress).next().is_some();
    }
    let by_class = class(text(ingress, "/spec/ingressClassName"));
    annotation(ingress, key::LEGACY_CLASS) == "cloudflare-tunnel"
        || by_class.is_some_and(|class| text(&class, "/spec/controller") == key::CONTROLLER)
}

/// Whether it carries the finalizer.
pub fn is_prepared(ingress: &Value) -> bool {
    let finalizers = ingress["metadata"]["finalizers"].as_array().into_iter().flatten();
    finalizers
        .into_iter()
        .any(|finalizer| finalizer == key::FINALIZER || finalizer == names::gateway::CONTROLLER)
}

/// Whether records of its hosts are kflare's business.
pub(super) fn manages_records(ingress: &Value) -> bool {
    annotation(ingress, key::DISABLE_DNS_MANAGEMENT) != "true"
}

/// The hosts that it wants records for.
pub fn recorded_hosts(ingress: &Value) -> BTreeSet<String> {
    let is_recorded = |host: &String| {
        manages_records(ingress) && !items(ingress, "/withoutRecords").iter().any(|it| it == host)
    };
    hosts(ingress).into_iter().filter(is_recorded).collect()
}

/// Whether foreign records at its hosts may be taken over.
pub fn adopts(ingress: &Value) -> bool {
    annotation(ingress, names::ADOPTION_POLICY) == "adopt"
}

/// The hosts that it has paths or a default backend for, in lower case; an empty one is every host.
pub fn hosts(ingress: &Value) -> BTreeSet<String> {
    let has_default = ingress["spec"]["defaultBackend"].is_object();
    let served = rules(ingress).filter(|rule| has_default || rule["http"].is_object());
    let of_route = items(ingress, "/spec/hostnames").iter().filter_map(Value::as_str);
    served.map(|rule| text(rule, "/host")).chain(of_route).map(str::to_lowercase).collect()
}

fn rules(ingress: &Value) -> impl Iterator<Item = &Value> {
    ingress["spec"]["rules"].as_array().into_iter().flatten()
}

/// The hosts of all its rules, in lower case.
fn named_hosts(ingress: &Value) -> BTreeSet<String> {
    rules(ingress).map(|rule| text(rule, "/host").to_lowercase()).filter(|host| !host.is_empty()).collect()
}

/// Those of the annotations that worlds draw which nobody can read.
fn is_unreadable(ingress: &Value) -> bool {
    let value = |key| annotation(ingress, key);
    value(key::PROXY_SSL_VERIFY) == "maybe"
        || value(key::CONNECT_TIMEOUT) == "1.5s"
        || value(key::HTTP2_ORIGIN) == "true" && scheme(ingress) != "https"
        || !["", "retain", "delete"].contains(&value(names::DELETION_POLICY))
}

fn scheme(ingress: &Value) -> &str {
    match annotation(ingress, key::BACKEND_PROTOCOL) {
        "" => "http",
        scheme => scheme,
    }
}

fn standing(ingress: &Value, controlled: bool) -> RouteState {
    let keeps = ["", "retain", "delete"].contains(&annotation(ingress, names::DELETION_POLICY));
    if annotation(ingress, names::PAUSED) == "true" && (controlled || is_prepared(ingress)) {
        RouteState::Held
    } else if !controlled || is_going(ingress) && keeps {
        RouteState::Leaving
    } else if is_unreadable(ingress) {
        RouteState::Held
    } else {
        RouteState::Served
    }
}

/// Whether a wildcard answers for this other host.
pub fn covers(wildcard: &str, host: &str) -> bool {
    wildcard.strip_prefix('*').is_some_and(|rest| host.ends_with(rest))
}

impl Traffic {
    pub fn of(world: &World, facts: &History, tunnel: &str) -> Self {
        let class = |name: &str| world.kubernetes.get("IngressClass", None, name);
        let mut all = owners(|kind| world.kubernetes.list(kind));
        all.sort_by_key(|one| {
            (text(one, "/metadata/creationTimestamp").to_owned(), key_of(one), text(one, "/kind").to_owned())
        });
        let judged = |mut one: Value| {
            let standing = standing(&one, is_controlled(&one, class));
            if tunnel_of(text(&one, "/spec/rules/0/host")) != tunnel {
                one["spec"].take();
            }
            (one, standing)
        };
        let ingresses: Vec<(Value, RouteState)> = all.into_iter().map(judged).collect();
        let mut kept = kept(facts, &ingresses);
        kept.extend(behind_controllers(world, facts));
        let versions = facts.others_of("HTTPRoute").flat_map(|life| &life.versions);
        let former = versions.flat_map(|version| hosts(&version.object)).collect();
        let (namespaces, defaults) = (BTreeMap::new(), BTreeMap::new());
        let mut traffic = Self { ingresses, kept, former, paths: Vec::new(), namespaces, defaults };
        traffic.read(world, facts);
        traffic
    }

    /// Those that are served.
    pub fn served(&self) -> impl Iterator<Item = &Value> {
        self.ingresses.iter().filter(|(_, standing)| *standing == RouteState::Served).map(|(one, _)| one)
    }

    /// Whether something may stay at this host that nobody here can tell.
    pub fn may_be_kept(&self, host: &str) -> bool {
        self.kept.iter().any(|kept| kept.is_empty() || kept == host || covers(kept, host))
    }

    /// Whether some path or default backend of a host may have this outcome.
    pub fn is_outcome_at(&self, host: &str, outcome: &str) -> bool {
        let of_paths = self.paths.iter().filter(|path| path.host == host).map(|path| &path.leads_to);
        let mut backends = of_paths.chain(self.defaults.get(host).into_iter().flatten());
        backends.any(|backend| backend.outcomes(std::iter::empty()).contains(outcome))
    }

    /// The owners of the paths that have no usable application. A published Gateway may lose its path to a route that has it too.
    pub fn closed(&self) -> impl Iterator<Item = &Value> {
        let is_of_gateway = |one: &Path| self.ingresses[one.tie.1].0["kind"] == "Gateway";
        let has_rival = |one: &Path| {
            let place = (&one.host, &one.path, &one.kind);
            self.paths
                .iter()
                .any(|other| (&other.host, &other.path, &other.kind) == place && other.tie.1 != one.tie.1)
        };
        let closed = self.paths.iter().filter(|one| one.leads_to.logins.iter().eq([CLOSED]));
        let closed = closed.filter(|one| !(is_of_gateway(one) && has_rival(one)));
        let owners: BTreeSet<usize> = closed.map(|one| one.tie.1).collect();
        owners.into_iter().map(|owner| &self.ingresses[owner].0)
    }

    fn read(&mut self, world: &World, facts: &History) {
        let routes = access_model::routes(facts).into_iter();
        let present: Vec<_> =
            routes.filter_map(|(route, [_, end])| (end == Timestamp::MAX).then_some(route)).collect();
        let stable_hosts: BTreeSet<String> =
            self.served().filter(|route| !is_canary(route)).flat_map(hosts).collect();
        let served = self.ingresses.iter().enumerate();
        let served = served.filter(|(_, (_, standing))| *standing == RouteState::Served);
        for (owner, (ingress, _)) in served {
            let backend = |host: &str, backend| {
                let service = target(world, ingress, backend);
                // A path without a Service has nothing that a restriction would have to close.
                let restricted = if service.starts_with("http_status:") {
                    None
                } else {
                    nginx_model::logins(facts, ingress, host)
                };
                Backend {
                    namespace: access::home(&present, name_of(ingress), host).to_owned(),
                    logins: restricted
                        .unwrap_or_else(|| access::logins(world, &present, name_of(ingress), host)),
                    service,
                }
            };
            for rule in rules(ingress) {
                if is_canary(ingress) && stable_hosts.contains(text(rule, "/host")) {
                    continue;
                }
                for entry in rule["http"]["paths"].as_array().into_iter().flatten() {
                    let (path, kind) = (text(entry, "/path").to_owned(), text(entry, "/pathType").to_owned());
                    let path = Path {
                        host: text(rule, "/host").to_lowercase(),
                        leads_to: backend(text(rule, "/host"), &entry["backend"]),
                        path,
                        kind,
                        tie: (entry["yields"] == true, owner, entry["index"].as_u64()),
                    };
                    self.paths.push(path);
                }
            }
            let (named, default) = (named_hosts(ingress), &ingress["spec"]["defaultBackend"]);
            for host in &named {
                self.namespaces.entry(host.clone()).or_default().insert(key_of(ingress).0);
            }
            let every_host = named.is_empty().then(String::new);
            for host in named.into_iter().chain(every_host).filter(|_| default.is_object()) {
                self.defaults.entry(host.clone()).or_default().push(backend(&host, default));
            }
        }
    }

    /// The outcomes for the unmatched paths of a named host, or of any other host if `host` is empty.
    fn unmatched(&self, host: &str) -> BTreeSet<String> {
        let may_serve =
            |namespace| self.namespaces.get(host).is_none_or(|named_by| named_by.contains(namespace));
        let last = self.defaults.get("").filter(|all| may_serve(&all[0].namespace));
        let defaults = self.defaults.get(host).or(last);
        defaults.map_or_else(|| [NOT_FOUND.to_owned()].into(), |all| all[0].outcomes(all.iter()))
    }

    /// Where requests for a host and a path may lead: the precise host is chosen before paths are looked at, and of its paths
    /// the longest one. Who names one path twice says not which backend counts.
    pub fn expected(&self, host: &str, path: &str) -> BTreeSet<String> {
        let named = self.namespaces.keys().filter(|name| *name == host || covers(name, host));
        let closest = named.max_by_key(|name| (*name == host, name.len())).map_or("", String::as_str);
        let of_host = || self.paths.iter().filter(|one| one.host == closest);
        if path.contains("/../") && of_host().any(|one| one.path != "/" || one.kind == "Exact") {
            return BTreeSet::from(["http_status:400".to_owned()]);
        }
        let fits = |one: &&Path| one.host == closest && one.is_usable() && one.fits(path);
        // The invalid expression may have meant anything below `/`, so only longer paths are still served.
        if path != "/"
            && of_host().any(|one| !one.is_usable())
            && of_host().filter(fits).all(|one| one.path == "/")
        {
            return BTreeSet::from(["http_status:503".to_owned()]);
        }
        let order = |one: &Path| (usize::MAX - one.path.len(), one.path.clone(), one.rank(), one.tie);
        let Some(first) = self.paths.iter().filter(fits).min_by_key(|one| order(one)) else {
            return self.unmatched(closest);
        };
        let same = self.paths.iter().filter(fits).filter(|one| order(one) == order(first));
        let rivals = || of_host().filter(|one| one.path == first.path && one.kind == first.kind);
        // Closing one route of a published host gives it paths.
        let may_reject = path.contains("/../") && of_host().any(|one| one.leads_to.logins.len() > 1);
        let outcomes = same.flat_map(|one| one.leads_to.outcomes(rivals().map(|one| &one.leads_to)));
        let mut outcomes = BTreeSet::from_iter(outcomes);
        for protected in of_host().filter(|other| !other.leads_to.logins.contains(PUBLIC)) {
            outcomes.extend(protected.outcomes_beside(first, path));
        }
        outcomes.into_iter().chain(may_reject.then(|| "http_status:400".to_owned())).collect()
    }

    /// Hosts and paths to ask for: each that is named, one below it and one beside all.
    pub fn samples(&self) -> BTreeSet<(String, String)> {
        let named = self.namespaces.keys().map(|host| host.replace('*', "w"));
        let unknown = self.defaults.get("").map(|_| "any.example.net".to_owned());
        let mut samples: BTreeSet<_> =
            named.chain(unknown).map(|host| (host, "/elsewhere".to_owned())).collect();
        for host in &self.former {
            samples.extend(["/", "/a"].map(|path| (host.replace('*', "w"), path.to_owned())));
        }
        for one in &self.paths {
            let host = match one.host.as_str() {
                "" => "any.example.net".to_owned(),
                host => host.replace('*', "w"),
            };
            let path = one.path.replace("[0-9]+", "12");
            let below = format!("{}/x", path.trim_end_matches('/'));
            for path in [
                path.clone(),
                format!("{below}/../../elsewhere"),
                below,
                format!("{path}z"),
                format!("/elsewhere{path}"),
                "/elsewhere".to_owned(),
            ] {
                samples.insert((host.clone(), path));
            }
        }
        samples
    }
}

impl Path {
    /// Of what worlds draw, only one expression is none.
    fn is_usable(&self) -> bool {
        self.path != "/("
    }

    /// What a protected path can make of a request that `first` gets. Its login also covers what is below it in any case, and
    /// its expression competes with any path of the same text.
    fn outcomes_beside(&self, first: &Self, path: &str) -> BTreeSet<String> {
        let is_below = path.split_at_checked(self.path.len()).is_some_and(|(start, rest)| {
            start.eq_ignore_ascii_case(&self.path) && (rest.is_empty() || rest.starts_with('/'))
        });
        if is_below && self.path.len() > first.path.len() {
            let backend = Backend { service: first.leads_to.service.clone(), ..self.leads_to.clone() };
            return backend.outcomes(std::iter::empty());
        }
        let is_rival = self.path == first.path && self.is_expression() && self.fits(path);
        if is_rival { self.leads_to.outcomes(std::iter::empty()) } else { BTreeSet::new() }
    }

    fn is_expression(&self) -> bool {
        self.kind == "RegularExpression" || self.kind == "ImplementationSpecific"
    }

    /// Of two equal paths, the one that matches less comes first. An HTTPRoute's expression must match the whole request.
    fn rank(&self) -> usize {
        ["Exact", "Prefix", "RegularExpression"].iter().position(|kind| *kind == self.kind).unwrap_or(3)
    }

    fn fits(&self, path: &str) -> bool {
        let whole = self.path.trim_end_matches('/');
        match self.kind.as_str() {
            "Exact" => path == self.path,
            "Prefix" => path.strip_prefix(whole).is_some_and(|rest| rest.is_empty() || rest.starts_with('/')),
            _ => {
                let end = if self.kind == "RegularExpression" { "$" } else { "" };
                let anchored = format!("^(?:{}){end}", self.path);
                let rule = json!({ "hostname": "h.example", "path": anchored, "service": "http://h:1" });
                let config = json!({ "ingress": [rule, { "service": "http_status:404" }] });
                Configuration::read(&config)
                    .is_ok_and(|read| read.rule_for("h.example", path.as_bytes()) == 0)
            }
        }
    }
}

/// What a backend stands for.
fn target(world: &World, ingress: &Value, backend: &Value) -> String {
    if let Some(url) = backend["url"].as_str() {
        return url.to_owned();
    }
    let namespace = backend["namespace"].as_str().map_or_else(|| key_of(ingress).0, str::to_owned);
    let unavailable = || format!("http_status:{}", if ingress["kind"] == "Ingress" { 503 } else { 500 });
    let name = text(backend, "/service/name");
    let Some(service) = world.kubernetes.get("Service", Some(&namespace), name) else { return unavailable() };
    let is_headless = text(&service, "/spec/clusterIP") == "None";
    let is_outside = text(&service, "/spec/type") == "ExternalName";
    let wanted = &backend["service"]["port"];
    let ports = service["spec"]["ports"].as_array().into_iter().flatten();
    let fits = |port: &&Value| {
        if wanted["name"].is_string() {
            port["name"] == wanted["name"]
        } else {
            port["port"] == wanted["number"]
        }
    };
    let listed = ports.into_iter().find(fits).map(|port| match &port["targetPort"] {
        target if is_headless && !target.is_null() => target.clone(),
        _ => port["port"].clone(),
    });
    let free = Some(wanted["number"].clone()).filter(|port| is_outside && port.is_number());
    let Some(port) = listed.or(free).filter(Value::is_number) else { return unavailable() };
    let host = if is_outside {
        text(&service, "/spec/externalName").to_lowercase()
    } else {
        format!("{name}.{namespace}.svc.cluster.local")
    };
    format!("{}://{host}:{port}", scheme(ingress))
}

/// The Ingresses and HTTPRoutes that ever existed.
pub fn declaring(facts: &History) -> impl Iterator<Item = &Versions> {
    facts.others_of("Ingress").chain(facts.others_of("HTTPRoute"))
}

/// The hosts that the Ingresses of other classes ever named in a cluster with another controller. `controllers` and `published`
/// judge those.
fn behind_controllers(world: &World, facts: &History) -> BTreeSet<String> {
    if !class_model::had_controller(facts) {
        return BTreeSet::new();
    }
    let class = |name: &str| world.kubernetes.get("IngressClass", None, name);
    let all = facts.others_of("Ingress").flat_map(|life| &life.versions).map(|version| &*version.object);
    let hosts = all.filter(|ingress| !is_controlled(ingress, class)).flat_map(named_hosts);
    hosts.filter(|host| !host.starts_with('*')).collect()
}

/// All hosts that the namespaces of held Ingresses ever named. Where a Service leads out of the cluster, rules of any
/// namespace may be theirs.
fn kept(facts: &History, ingresses: &[(Value, RouteState)]) -> BTreeSet<String> {
    let held = ingresses.iter().filter(|(_, standing)| *standing == RouteState::Held);
    let namespaces: BTreeSet<String> = held.map(|(one, _)| key_of(one).0).collect();
    let leads_out = facts.others_of("Service").any(|life| {
        life.versions.iter().any(|version| text(&version.object, "/spec/type") == "ExternalName")
    });
    let all = declaring(facts).flat_map(|life| &life.versions);
    let of_them = all.filter(|version| namespaces.contains(&key_of(&version.object).0));
    let all = declaring(facts).flat_map(|life| &life.versions);
    let others = all.filter(|_| leads_out && !namespaces.is_empty());
    let mut kept = BTreeSet::new();
    for version in of_them.chain(others) {
        kept.extend(hosts(&version.object));
        kept.extend(named_hosts(&version.object));
        if version.object["spec"]["defaultBackend"].is_object() && named_hosts(&version.object).is_empty() {
            kept.insert(String::new());
        }
    }
    kept
}
