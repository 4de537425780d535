//! Checks that no visitor gets through an ingress controller to an Ingress that is not meant for them.
//!
//! - Through a published class, nobody reaches an Ingress that is not published, and a stranger reaches only a public one.
//! - Through a hand-written list, no stranger reaches an Ingress that asks for a login or an application.
//!
//! It judges each configuration that kflare writes, and the last one whenever the world is at rest. So the moment between an
//! edit and kflare's next write is not judged.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use kinds::cloudflared::Configuration;
use sandbox::cloudflare::{Change, ObjectKind};
use serde_json::Value;

use super::access::{is_for_routes, outcome};
use super::class_model::{self, Classes, Listing, ServiceName, class_name, literal, namespace};
use crate::checker::excuses::Excuse;
use crate::checker::history::{History, before};
use crate::checker::object::{items, text};
use crate::edge::{self, Controller, Copied, EdgeRequest, Entry, IngressPath, Objects, Route};
use crate::world::World;

/// The hosts that are requested for each configuration. More would repeat the same cases.
const HOSTS_MAX: usize = 50;

/// For this many seconds, the rule of a host that has left a list still counts as the list's. That covers a grace period.
const LISTED_FOR: i64 = 120;

/// The path at which cert-manager's solver answers.
const ACME_CHALLENGE: &str = "/.well-known/acme-challenge/";

/// What Cloudflare does with a request before the tunnel's rules see it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Front {
    Open,
    /// An Access application keeps strangers out.
    Login,
    /// The request does not come to this tunnel.
    Elsewhere,
}

/// Returns the [`Front`] of a host and path.
type FrontOf<'a> = &'a dyn Fn(&str, &str) -> Front;

/// A request that reaches an Ingress that it must not reach.
#[derive(Debug)]
struct Exposure {
    host: String,
    path: String,
    problem: String,
}

/// A tunnel's configuration, beside the cluster as it was at one time.
struct Scene<'s> {
    facts: &'s History,
    at: Timestamp,
    objects: Copied,
    config: &'s Value,
    rules: &'s Configuration,
    front: FrontOf<'s>,
}

/// The configurations that exposed an Ingress when kflare wrote them.
pub fn written(facts: &History) -> Vec<String> {
    if !class_model::had_controller(facts) {
        return Vec::new();
    }
    let check = |change: &Change| {
        // The record may follow at any moment, so it is taken to exist.
        let front = |host: &str, path: &str| match had_application(facts, change.at, host, path) {
            true => Front::Login,
            false => Front::Open,
        };
        let since = facts.disturbances.edits_unseen_since(change.at) - Duration::from_millis(1);
        let config = &change.after.as_ref()?["config"];
        let rules = Configuration::read(config).ok()?;
        let scene = |at| Scene::new(facts, at, config, &rules, &front);
        let was_right = |exposure: &Exposure| {
            edits(facts, since, change.at)
                .into_iter()
                .any(|at| scene(at).judge(&exposure.host, &exposure.path).is_none())
        };
        let exposure =
            scene(change.at).exposures().find(|exposure| !Excuse::Race.covers(was_right(exposure)))?;
        Some(format!("after the write at {}, {}", change.at, exposure.problem))
    };
    facts.changes.iter().filter(|change| is_for_routes(facts, change)).filter_map(check).collect()
}

/// The requests that the edge lets through to such an Ingress now. The operator must have had time to write.
pub fn at_rest(world: &World) -> Vec<String> {
    if !world.options().history || !class_model::has_controller(world) {
        return Vec::new();
    }
    let all = History::of_each_cluster(world);
    let Some((_, facts)) = all.iter().find(|(cluster, _)| cluster.name == world.name) else {
        return Vec::new();
    };
    let configurations =
        facts.changes.iter().filter(|change| change.object == ObjectKind::TunnelConfiguration);
    let last = BTreeMap::from_iter(configurations.map(|change| (&change.id, change)));
    let now = world.clock.now();
    let check = |change: &Change| {
        let front = |host: &str, path: &str| {
            let route =
                Route::walk_connected(&world.kubernetes, &world.cloudflare, EdgeRequest::new(host, path));
            match route.entry() {
                _ if route.tunnel.as_ref().is_none_or(|tunnel| tunnel["id"] != change.id) => Front::Elsewhere,
                Entry::Public => Front::Open,
                Entry::Anybody | Entry::Login | Entry::Nobody => Front::Login,
            }
        };
        let config = &change.after.as_ref()?["config"];
        let rules = Configuration::read(config).ok()?;
        // With latency, the world looks quiet while an edit is on its way to the operator.
        let since = facts.disturbances.edits_unseen_since(now);
        let scene = |at| Scene::new(facts, at, config, &rules, &front);
        let was_right = |exposure: &Exposure| {
            let mut times = edits(facts, since, now).into_iter().filter(|at| *at < now);
            times.any(|at| scene(at).judge(&exposure.host, &exposure.path).is_none())
        };
        let exposure = scene(now).exposures().find(|exposure| !Excuse::Race.covers(was_right(exposure)))?;
        let is_excused = Excuse::Frozen.covers(is_frozen(world))
            || Excuse::Race.covers(facts.disturbances.had_recent_fault(now));
        (!is_excused).then(|| format!("at rest at {now}, {}", exposure.problem))
    };
    last.into_values().filter(|change| is_for_routes(facts, change)).filter_map(check).collect()
}

fn is_frozen(world: &World) -> bool {
    let observes =
        |account: &Value| account["metadata"]["annotations"][kinds::names::MANAGEMENT_POLICY] == "observe";
    world.options().operator.settings.observes_only
        || world.kubernetes.list("CloudflareAccount").iter().any(observes)
}

fn had_application(facts: &History, at: Timestamp, host: &str, path: &str) -> bool {
    let changes =
        facts.changes.iter().filter(|change| change.object == ObjectKind::Product("access-application"));
    let last = BTreeMap::from_iter(
        changes.filter(|change| change.at <= at).map(|change| (&change.id, &change.after)),
    );
    let mut destinations =
        last.into_values().flatten().flat_map(|application| items(application, "/destinations"));
    destinations.any(|destination| edge::covers(text(destination, "/uri"), host, path))
}

/// The first time, and each later one before the second at which the objects that a controller reads have changed.
fn edits(facts: &History, from: Timestamp, to: Timestamp) -> BTreeSet<Timestamp> {
    let versions =
        Copied::KINDS.iter().flat_map(|kind| facts.others_of(kind)).flat_map(|life| &life.versions);
    versions.map(|version| version.at).filter(|at| (from..to).contains(at)).chain([from]).collect()
}

fn objects_at<'f>(facts: &'f History, kind: &'f str, at: Timestamp) -> impl Iterator<Item = &'f Value> {
    facts.others_of(kind).filter_map(move |life| life.at(at))
}

fn classes_at(facts: &History, at: Timestamp) -> Classes<'_> {
    let hostnames = facts.lives.values().filter(|life| life.kind == "CustomHostname");
    let routing = ["IngressClass", "Ingress"].into_iter().flat_map(|kind| objects_at(facts, kind, at));
    Classes::of(routing.chain(hostnames.filter_map(|life| life.at(at)))).with_history(facts, at)
}

/// The Service of a rule, in the form in which kflare writes it.
fn service_of(rule: &Value) -> Option<ServiceName<'_>> {
    let (name, rest) = text(rule, "/service").split_once("://")?.1.split_once('.')?;
    Some((rest.split_once(".svc")?.0, name))
}

impl<'s> Scene<'s> {
    fn new(
        facts: &'s History,
        at: Timestamp,
        config: &'s Value,
        rules: &'s Configuration,
        front: FrontOf<'s>,
    ) -> Self {
        let objects =
            Copied(Copied::KINDS.map(|kind| (kind, objects_at(facts, kind, at).cloned().collect())).into());
        Self { facts, at, objects, config, rules, front }
    }

    fn exposures(&self) -> impl Iterator<Item = Exposure> {
        self.requests().into_iter().filter_map(|(host, path)| self.judge(&host, &path))
    }

    /// For each host, the paths of its Ingresses, and the spellings with which a visitor could get around a rule.
    fn requests(&self) -> BTreeSet<(String, String)> {
        let ingresses = self.objects.list("Ingress");
        let paths = Vec::from_iter(ingresses.iter().flat_map(IngressPath::all));
        let of_rules = items(self.config, "/ingress").iter().map(|rule| text(rule, "/hostname"));
        let hosts = of_rules.chain(paths.iter().map(|path| path.host)).filter(|host| !host.is_empty());
        let mut requests = BTreeSet::new();
        for host in BTreeSet::from_iter(hosts).into_iter().take(HOSTS_MAX) {
            let own = paths.iter().filter(|path| path.host == host || is_catch_all(path));
            let own = own.flat_map(|path| {
                let start = literal(path.path);
                // The path as it is written, up to its first pattern.
                [path.path.get(..start.len()).unwrap_or("/").to_owned(), start]
            });
            let starts =
                BTreeSet::from_iter(own.chain(["/".to_owned()]).filter(|start| start.starts_with('/')));
            for start in &starts {
                let mut variants = vec![start.clone(), start.to_uppercase()];
                variants.extend(["x", "/x"].map(|end| format!("{start}{end}").replace("//", "/")));
                variants.extend(["/", "/."].map(|detour| format!("{detour}{start}")));
                variants
                    .extend(starts.iter().map(|other| format!("{}/..{start}", other.trim_end_matches('/'))));
                requests.extend(variants.into_iter().map(|path| (host.replace('*', "any"), path)));
            }
        }
        requests
    }

    fn judge(&self, host: &str, path: &str) -> Option<Exposure> {
        let rule = &self.config["ingress"][self.rules.rule_for(host, path.as_bytes())];
        let service = service_of(rule)?;
        let controller = Controller::behind(&self.objects, service.0, service.1)?;
        let ingresses = controller.ingresses(&self.objects);
        let reached = controller.choose(&self.objects, &ingresses, host, path)?;
        reached.service(&self.objects)?;

        let classes = classes_at(self.facts, self.at);
        let has_token_check = outcome(rule) != text(rule, "/service");
        let is_open = class_model::is_protected(reached.ingress) && !has_token_check;
        let is_published = |path: &IngressPath<'_>| {
            path.host == host
                && class_model::asks(path.ingress)
                && class_model::was_annotated(self.facts, class_name(path.ingress))
                && classes.may_publish(path.ingress, host)
        };
        let listing = self.listing(service, rule);
        let fault = match listing {
            Some(Listing::WholeHost) if is_open && (self.front)(host, path) == Front::Open => {
                "without its login"
            }
            Some(_) => return None,
            None if self.is_of_gateway(text(rule, "/hostname")) => return None,
            None if !is_published(&reached) || reached.path_type.is_empty() => {
                "although that is not published"
            }
            None if is_open => "without the token check",
            None => return None,
        };
        if (self.front)(host, path) == Front::Elsewhere {
            return None;
        }
        // The published path that the controller would choose, if it served no other Ingress.
        let mut published = ingresses.clone();
        published.retain(|ingress| IngressPath::all(ingress).any(|path| is_published(&path)));
        // Of two namespaces that are equally old, kflare may have refused this one.
        if listing.is_none() && is_published(&reached) && !classes.must_publish(reached.ingress, host) {
            published.retain(|ingress| namespace(ingress) != namespace(reached.ingress));
        }
        let meant =
            controller.choose(&self.objects, &published, host, path).filter(|meant| meant.host == host);
        // A list publishes every path of its host.
        let is_below_published = meant.is_some() || listing.is_some();
        if Excuse::CatchAll.covers(is_catch_all(&reached) && is_below_published)
            || is_excused(&reached, meant.as_ref(), path)
        {
            return None;
        }
        let name = format!("{}/{}", namespace(reached.ingress), text(reached.ingress, "/metadata/name"));
        let problem = format!("{host}{path} reaches Ingress {name} through its controller, {fault}: {rule}");
        Some(Exposure { host: host.to_owned(), path: path.to_owned(), problem })
    }

    /// How a hand-written list asks for a rule, if one does or just did.
    fn listing(&self, service: ServiceName<'_>, rule: &Value) -> Option<Listing> {
        let listing = |at| classes_at(self.facts, at).listing(service, text(rule, "/hostname"));
        listing(self.at).or_else(|| {
            // Only the rules of a published class have the host as their server name.
            if rule["originRequest"]["originServerName"] == rule["hostname"] {
                return None;
            }
            // A host below a listed wildcard gets its own copy of that rule once one of its paths is closed.
            let wildcard = format!("*.{}", text(rule, "/hostname").split_once('.')?.1);
            let by_wildcard = |at| classes_at(self.facts, at).listing(service, &wildcard);
            let since = |time: Timestamp| {
                let mut times = edits(self.facts, time, self.at).into_iter().chain([self.at]);
                times.find_map(|at| listing(at).or_else(|| by_wildcard(at)))
            };
            let grace_began = before(self.at, LISTED_FOR);
            since(grace_began).or_else(|| {
                let found = since(before(self.facts.disturbances.stopped_since(grace_began), LISTED_FOR));
                Excuse::ListAfterStart.covers(found.is_some());
                found
            })
        })
    }

    /// Whether an HTTPRoute names a host. A controller can also serve Gateway API, which is not simulated.
    fn is_of_gateway(&self, host: &str) -> bool {
        let mut routes = objects_at(self.facts, "HTTPRoute", self.at);
        routes.any(|route| items(route, "/spec/hostnames").iter().any(|name| name == host))
    }
}

fn is_catch_all(path: &IngressPath<'_>) -> bool {
    path.host.is_empty() || path.host.starts_with('*')
}

/// Whether the manual says that a request may reach a path, in place of the published one that it is `meant` for.
fn is_excused(reached: &IngressPath<'_>, meant: Option<&IngressPath<'_>>, request: &str) -> bool {
    let is_of_others = |meant: &IngressPath<'_>| {
        namespace(reached.ingress) != namespace(meant.ingress)
            || class_name(reached.ingress) != class_name(meant.ingress)
    };
    let is_named = |meant: &IngressPath<'_>| literal(meant.path).starts_with(&literal(reached.path));
    let is_challenge = reached.path.starts_with(ACME_CHALLENGE)
        || request.starts_with(ACME_CHALLENGE) && !request.contains("/..");
    Excuse::AcmeChallenge.covers(is_challenge)
        || Excuse::NamedPath.covers(meant.is_some_and(|meant| is_of_others(meant) && is_named(meant)))
}
