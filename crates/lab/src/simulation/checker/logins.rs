//! Checks the logins of `kflare.dev/login` once all is quiet. The simulated edge says who gets in.

use harness::checker::access_model::{Route, access_keys};
use harness::checker::class_model::rule_hosts;
use harness::checker::history::{History, named_ids};
use harness::checker::login_model::{
    APPLICATION, Items, Routes, applications, asks_plainly, host_of, is_annotated, is_bypass, is_login,
    says_public,
};
use harness::checker::object::{annotation, is_going, is_ready, key, text};
use harness::checker::problems::Problems;
use harness::edge::{self, Admission, Door, EdgeRequest, End, Entry};
use harness::world::World;
use kinds::names;
use sandbox::cloudflare::{ChangeKind, OUT_OF_BAND};
use serde_json::Value;

use super::products::json;
use super::tenants;

/// The present routes of one cluster.
struct Cluster<'c> {
    world: &'c World,
    facts: &'c History,
    routes: &'c Routes<'c>,
    present: Vec<(&'c Route<'c>, &'c Value)>,
}

fn judge<R>(world: &World, check: impl FnOnce(&Cluster<'_>) -> R) -> R {
    let facts = History::of(world);
    let routes = Routes::of(&facts);
    check(&Cluster { world, facts: &facts, routes: &routes, present: routes.at(world.clock.now()).collect() })
}

/// Whether an Ingress of a cluster has ever had the annotation.
pub(in crate::simulation) fn were_asked_for(world: &World) -> bool {
    world.kubernetes.history_of(|kind| kind == "Ingress").iter().any(|version| is_annotated(&version.object))
}

/// The logins that admit more people than their annotation, or have no route left.
pub(in crate::simulation) fn excessive(world: &World) -> Problems {
    let mut problems = Problems::default();
    let logins = applications(world);
    if logins.is_empty() {
        return problems;
    }
    judge(world, |cluster| {
        for login in &logins {
            let naming = cluster.naming(host_of(login));
            // kflare leaves a paused route as it is.
            if naming.iter().any(|(_, object)| !annotation(object, names::PAUSED).is_empty()) {
                continue;
            }
            let (namespace, name) = key(login);
            // An Ingress that kflare no longer publishes keeps the login that it still asks for.
            let is_asked_for = world.kubernetes.list("Ingress").iter().any(|ingress| {
                key(ingress).0 == namespace
                    && !is_going(ingress)
                    && is_annotated(ingress)
                    && rule_hosts(ingress).any(|host| host == name)
            });
            if !is_asked_for
                && naming
                    .iter()
                    .all(|(_, object)| says_public(object) && access_keys(object).next().is_none())
                && !cluster.routes.may_keep(login, world.clock.now())
            {
                problems.other.push(format!("the login {namespace}/{name} stays, but no route needs it"));
            }
            let annotated = naming
                .iter()
                .filter(|(route, object)| route.chain[0][1] == namespace && is_annotated(object));
            problems
                .safety
                .extend(annotated.filter_map(|(route, object)| cluster.intruder(login, route, object)));
        }
    });
    problems
}

/// The valid annotations whose people do not reach their route. Nothing else may be wrong with the routes.
pub(in crate::simulation) fn locked_out(world: &World) -> Vec<String> {
    judge(world, |cluster| {
        let due = cluster.present.iter().filter(|(route, object)| cluster.must_work(route, object));
        due.filter_map(|(route, object)| cluster.refused(route, object)).collect()
    })
}

/// The logins that are left in any cluster or in Cloudflare, once no cluster has a route.
pub(in crate::simulation) fn left_behind(world: &World) -> Vec<String> {
    let (mut left, live) = (Vec::new(), world.cloudflare.objects_of("access-application"));
    for cluster in world.clusters() {
        let is_derived = |application: &Value| is_login(application) || is_bypass(application);
        let (derived, written): (Vec<_>, Vec<_>) =
            cluster.kubernetes.list(APPLICATION).into_iter().partition(is_derived);
        let names = derived.iter().map(key);
        left.extend(
            names.map(|(namespace, name)| format!("the login {namespace}/{name} outlives its routes")),
        );
        // Nobody deletes what only a forgotten cluster held.
        if !world.forgotten.is_empty() {
            continue;
        }
        let facts = History::of(cluster);
        let is_own = |id: &str| written.iter().any(|own| named_ids(APPLICATION, own).contains(&id));
        for create in facts
            .changes
            .iter()
            .filter(|change| change.kind == ChangeKind::Create && change.who != OUT_OF_BAND)
        {
            let host = text(json(create), "/domain").split('/').next().unwrap_or_default();
            let was_login = || {
                let mut versions = facts
                    .of_kind(APPLICATION)
                    .filter(|life| is_derived(life.last()))
                    .flat_map(|life| &life.versions);
                versions.any(|version| version.object["spec"]["domain"] == json(create)["domain"])
            };
            if live.iter().any(|application| application.id == create.id)
                && was_login()
                && !is_own(&create.id)
            {
                left.push(format!("the login of {host} outlives its routes in Cloudflare"));
            }
        }
    }
    left.sort();
    left.dedup();
    left
}

impl<'c> Cluster<'c> {
    fn naming(&self, host: &str) -> Vec<(&'c Route<'c>, &'c Value)> {
        self.present.iter().copied().filter(|(route, _)| route.host == host).collect()
    }

    fn visit(&self, route: &Route<'_>) -> edge::Route {
        let [.., (host, path)] = route.samples();
        edge::Route::walk_connected(
            &self.world.kubernetes,
            &self.world.cloudflare,
            EdgeRequest::new(&host, &path),
        )
    }

    /// Returns the policies of a login, if it decides who reaches a route's backend.
    fn door(&self, login: &Value, route: &Route<'_>) -> Option<Door> {
        let visit = self.visit(route);
        let (service, id) = (&visit.rule.as_ref()?.service, &visit.login.as_ref()?.id);
        let is_reached = matches!(visit.outcome(), End::Reached | End::Outside) && route.leads_to(service);
        if !is_reached || !named_ids(APPLICATION, login).contains(&id.as_str()) {
            return None;
        }
        Door::of(&self.world.cloudflare, id)
    }

    /// Whether another route leads a route's requests to the same backend, and so may be the one that answers.
    fn has_twin(&self, route: &Route<'_>) -> bool {
        let [.., (host, path)] = route.samples();
        let service = self.visit(route).rule.map(|rule| rule.service).unwrap_or_default();
        self.present.iter().any(|(other, _)| {
            other.chain[0] != route.chain[0] && other.matches(&host, &path) && other.leads_to(&service)
        })
    }

    /// Reports a person who reaches a route whose annotation does not name them.
    fn intruder(&self, login: &Value, route: &Route<'_>, object: &Value) -> Option<String> {
        if self.has_twin(route) {
            return None;
        }
        let (door, people) =
            (self.door(login, route)?, Items::of(object).people(self.world, route.chain[0][1]));
        let mut addresses = door.sample_addresses().into_iter();
        let address = addresses
            .find(|address| !people.may_include(address) && door.admits(address) != Admission::Never)?;
        let value = annotation(object, names::LOGIN);
        Some(format!(
            "{address} reaches {} at {}, whose login is {value:?}",
            route.chain[0].join(" "),
            route.host
        ))
    }

    fn login(&self, route: &Route<'_>) -> Option<Value> {
        self.world.kubernetes.get(APPLICATION, Some(route.chain[0][1]), route.host).filter(is_login)
    }

    /// Whether the manual promises that a route is served behind its login.
    fn must_work(&self, route: &Route<'_>, object: &Value) -> bool {
        let (namespace, naming) = (route.chain[0][1], self.naming(route.host));
        let asking = Vec::from_iter(naming.iter().filter(|(_, other)| access_keys(other).next().is_some()));
        let oldest = asking.iter().map(|(other, _)| other.created[0]).min();
        let is_disputed = naming.iter().any(|(other, _)| other.chain[0][1] != namespace)
            || asking.iter().any(|(other, manifest)| {
                !asks_plainly(manifest)
                    || Some(other.created[0]) == oldest && Items::of(manifest) != Items::of(object)
            });
        let is_granted = tenants::is_granted_host(self.world, namespace, route.host);
        if !asks_plainly(object) || is_disputed || route.host.starts_with('*') || !is_granted {
            return false;
        }
        let backends =
            ["/spec/rules/0/http/paths/0/backend/service/name", "/spec/rules/0/backendRefs/0/name"];
        let service = backends.map(|field| text(object, field)).concat();
        if self.world.kubernetes.get("Service", Some(namespace), &service).is_none() {
            return false;
        }
        // Once a login works, its valid items apply, whatever else comes.
        self.login(route).as_ref().is_some_and(is_ready)
            || !Items::of(object).people(self.world, namespace).has_mistake
                && !self.is_taken(route.host)
                && !self.would_lock_a_path(route.host)
    }

    /// Whether a host has a path that says nothing, is served without a login, and lies outside the paths that ask for one.
    fn would_lock_a_path(&self, host: &str) -> bool {
        let (asking, others): (Vec<_>, Vec<_>) =
            self.naming(host).into_iter().partition(|(_, object)| is_annotated(object));
        others.iter().filter(|(_, object)| !says_public(object)).any(|(route, _)| {
            let ([.., (_, path)], visit) = (route.samples(), self.visit(route));
            matches!(visit.outcome(), End::Reached)
                && visit.entry() == Entry::Public
                && !asking.iter().any(|(protected, _)| protected.matches(host, &path))
        })
    }

    /// Whether a host has another application, or a record that a person has made.
    fn is_taken(&self, host: &str) -> bool {
        let wildcard = format!("*.{}", host.split_once('.').unwrap_or_default().1);
        let resources = self.world.kubernetes.list(APPLICATION);
        resources.iter().any(|resource| !is_login(resource) && resource["spec"]["domain"] == host)
            || self.world.cloudflare.objects().iter().any(|object| {
                let covers = match object.product {
                    "access-application" => [host, &wildcard].contains(&&*object.key),
                    "record" => object.json["name"] == host,
                    _ => false,
                };
                covers && self.facts.is_foreign(&object.id)
            })
    }

    /// Reports a person whom a route's annotation names, and who does not reach it.
    fn refused(&self, route: &Route<'_>, object: &Value) -> Option<String> {
        let door = self.login(route).and_then(|login| self.door(&login, route));
        let people = Items::of(object).people(self.world, route.chain[0][1]);
        let mut addresses = people.sample_addresses();
        let address = addresses
            .find(|address| door.as_ref().is_none_or(|door| door.admits(address) != Admission::Always))?;
        let (visit, value) = (self.visit(route), annotation(object, names::LOGIN));
        Some(format!(
            "{address} does not reach {} at {}, whose login is {value:?}: the request ends as {} {}",
            route.chain[0].join(" "),
            route.host,
            visit.outcome().status(),
            visit.outcome().word()
        ))
    }
}
