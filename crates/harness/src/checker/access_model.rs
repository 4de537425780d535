//! A reference model of protected routes: the requests that each Ingress and HTTPRoute has ever declared, and the objects
//! whose annotations protect them. It follows the manual and does not use the planner.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::cloudflared::PathExpression;
use kinds::names::{ACCESS, LOGIN, gateway, ingress};
use sandbox::kubernetes::{Author, Version};
use serde_json::Value;

use super::class_model::{self, Classes};
use super::gateway_model::refers_to;
use super::ingress_model::covers;
use super::object::{annotation, is_going, items, key, text};
use crate::checker::history::History;
use crate::edge::IngressPath;
use crate::world::TUNNEL;

/// The kinds that declare or protect routes.
const KINDS: [&str; 5] = ["Ingress", "IngressClass", "HTTPRoute", "Gateway", "GatewayClass"];

/// The kind, namespace and name of an object.
pub(super) type Name<'f> = [&'f str; 3];

pub(super) fn name_of(object: &Value) -> Name<'_> {
    let metadata = &object["metadata"];
    [&object["kind"], &metadata["namespace"], &metadata["name"]].map(|part| part.as_str().unwrap_or_default())
}

/// The keys of the annotations and labels that ask for a login, however they are spelled.
pub fn access_keys(object: &Value) -> impl Iterator<Item = &String> {
    let fields =
        ["annotations", "labels"].into_iter().filter_map(|field| object["metadata"][field].as_object());
    fields.flatten().filter_map(|(key, value)| {
        let lower = key.to_lowercase();
        let is_meant = lower.contains("flare")
            && ["acces", "acess", "/login", "/logn"].iter().any(|word| lower.contains(word));
        (is_meant && (key == ACCESS || key == LOGIN || value != "false")).then_some(key)
    })
}

/// One host and path of an Ingress or HTTPRoute.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Route<'f> {
    /// The object itself, its Gateway if any, and the class. Each can protect it.
    pub chain: Vec<Name<'f>>,
    /// The object that kflare serves it for, which is the Gateway if that is published.
    pub(super) owner: Name<'f>,
    /// The creation times of the object and of the owner.
    pub created: [&'f str; 2],
    pub(super) tunnel: String,
    /// A published Gateway has not accepted it. It protects its host already, because it could be served at any moment.
    /// For an Ingress of a published class, the manual leaves open whether kflare publishes it.
    pub(super) is_pending: bool,
    /// It is a path of an Ingress of a published class.
    pub(super) is_behind_controller: bool,
    /// Empty for every host.
    pub host: &'f str,
    /// Empty for a default backend, and for the whole host of a published route.
    pub(super) path: &'f str,
    path_type: &'f str,
    /// It also matches on headers, so it loses its path to a younger route.
    pub(super) is_canary: bool,
    /// The names and addresses that its backend can have in a rule.
    backends: Vec<String>,
}

impl Route<'_> {
    pub(super) fn is_published(&self) -> bool {
        self.owner[0] == "Gateway"
    }

    /// The start of the path that is no pattern.
    fn literal(&self) -> &str {
        match self.path_type {
            "Exact" | "Prefix" => self.path,
            _ => self
                .path
                .trim_start_matches('^')
                .split(['(', '[', '.', '*', '\\', '$'])
                .next()
                .unwrap_or_default(),
        }
    }

    /// Greater for a narrower path.
    pub(super) fn narrowness(&self) -> (usize, bool) {
        (self.literal().len(), self.path_type == "Exact")
    }

    pub fn matches(&self, host: &str, path: &str) -> bool {
        let by_pattern = |end| match PathExpression::parse(&format!("^(?:{}){end}", self.path)) {
            Ok(expression) => expression.matches(path.as_bytes()),
            Err(_) => path.strip_prefix(self.literal()).is_some_and(|rest| !rest.is_empty()),
        };
        let rest = || path.strip_prefix(self.path.trim_end_matches('/'));
        includes(self.host, host)
            && match self.path_type {
                "Exact" => path == self.path,
                "Prefix" => rest().is_some_and(|rest| rest.is_empty() || rest.starts_with('/')),
                "RegularExpression" => by_pattern("$"),
                _ => by_pattern(""),
            }
    }

    /// Hosts and paths to request, at and below its own.
    pub fn samples(&self) -> [(String, String); 3] {
        let host =
            if self.host.is_empty() { "any.example.net".to_owned() } else { self.host.replace('*', "any") };
        let path = format!("/{}", self.literal().trim_start_matches('/'));
        [format!("{}/x", path.trim_end_matches('/')), format!("{path}12"), path]
            .map(|path| (host.clone(), path))
    }

    /// Whether it matches a request, or is a wildcard with a path below it.
    pub(super) fn overlaps(&self, host: &str, path: &str) -> bool {
        self.matches(host, path)
            || self.host != host && includes(self.host, host) && self.path.starts_with(path)
    }

    /// Whether it has the host and the path of another, and matches at least the same requests.
    pub(super) fn replaces(&self, other: &Self) -> bool {
        (self.host, self.path) == (other.host, other.path)
            && (self.path_type == "Prefix" || self.path_type == other.path_type)
    }

    pub(super) fn shares_backend(&self, other: &Self) -> bool {
        self.backends.iter().any(|backend| other.backends.contains(backend))
    }

    pub fn leads_to(&self, service: &str) -> bool {
        self.backends.iter().any(|backend| service.contains(&format!("//{backend}:")))
    }
}

/// Whether a host, a wildcard or the empty host includes this other one.
pub fn includes(pattern: &str, host: &str) -> bool {
    pattern.is_empty() || pattern == host || covers(pattern, host)
}

/// Every route that ever existed, with its start and its end, which is `Timestamp::MAX` if it still exists.
pub(super) fn routes(facts: &History) -> Vec<(Route<'_>, [Timestamp; 2])> {
    let versions = KINDS.iter().flat_map(|kind| facts.others_of(kind)).flat_map(|life| &life.versions);
    let mut edits: Vec<_> = versions.filter(|version| version.author == Author::Scene).collect();
    if edits.iter().all(|version| access_keys(&version.object).next().is_none()) {
        return Vec::new();
    }
    edits.sort_by_key(|version| version.number);
    let mut cluster = Cluster { facts, at: Timestamp::MIN, objects: BTreeMap::new() };
    let (mut all, mut current) = (Vec::new(), BTreeMap::new());
    for edit in edits {
        cluster.at = edit.at;
        cluster.objects.insert(name_of(&edit.object), &edit.object);
        if edit.is_last || is_going(&edit.object) {
            cluster.objects.remove(&name_of(&edit.object));
        }
        let mut ended = std::mem::take(&mut current);
        for route in cluster.routes() {
            let start = ended.remove(&route).unwrap_or(edit.at);
            current.entry(route).or_insert(start);
        }
        all.extend(ended.into_iter().map(|(route, start)| (route, [start, edit.at])));
        all.extend(cluster.of_deleted_gateways(edit).into_iter().map(|route| (route, [edit.at, edit.at])));
    }
    all.extend(current.into_iter().map(|(route, start)| (route, [start, Timestamp::MAX])));
    all
}

/// The objects of [`KINDS`] at one time.
struct Cluster<'f> {
    facts: &'f History,
    at: Timestamp,
    objects: BTreeMap<Name<'f>, &'f Value>,
}

impl<'f> Cluster<'f> {
    fn routes(&self) -> Vec<Route<'f>> {
        let all = |kind| self.objects.iter().filter(move |(name, _)| name[0] == kind).map(|(_, one)| *one);
        let mut routes: Vec<_> = all("Ingress").flat_map(|one| self.of_ingress(one)).collect();
        for route in all("HTTPRoute") {
            let parents = all("Gateway").filter(|parent| refers_to(route, parent));
            routes.extend(parents.flat_map(|parent| self.of_route(route, parent)));
        }
        routes
    }

    /// The routes that an edited HTTPRoute has on Gateways whose deletion has not finished. Those serve until then.
    fn of_deleted_gateways(&self, edit: &'f Version) -> Vec<Route<'f>> {
        let route = self.objects.get(&name_of(&edit.object)).filter(|object| object["kind"] == "HTTPRoute");
        let Some(route) = route else { return Vec::new() };
        let gateways = self.facts.others_of("Gateway").filter_map(|life| life.at(edit.at));
        let deleted = gateways.filter(|gateway| is_going(gateway) && refers_to(route, gateway));
        deleted.flat_map(|gateway| self.of_route(route, gateway)).collect()
    }

    /// A route for every request, in the tunnel that a class's parameters select.
    fn base(&self, owner: &'f Value, chain: Vec<Name<'f>>, parameters: &Value) -> Route<'f> {
        let named = ["Tunnel", text(parameters, "/namespace"), text(parameters, "/name")];
        let resource = self.facts.of_kind("Tunnel").find(|life| name_of(life.last()) == named);
        let tunnel = match text(parameters, "/kind") {
            "Tunnel" => resource.map_or("", |life| text(life.last(), "/spec/name")).to_owned(),
            "CloudflareAccount" => chain[1][1..].join("."),
            _ => TUNNEL.to_owned(),
        };
        let created = [self.objects[&chain[0]], owner].map(|one| text(one, "/metadata/creationTimestamp"));
        Route { chain, owner: name_of(owner), created, tunnel, path_type: "Prefix", ..Route::default() }
    }

    fn addresses(&self, namespace: &str, service: &str) -> Vec<String> {
        let versions =
            self.facts.other(["Service", namespace, service]).into_iter().flat_map(|life| &life.versions);
        let external = versions.filter_map(|version| version.object["spec"]["externalName"].as_str());
        external.map(str::to_lowercase).chain([format!("{service}.{namespace}.svc.cluster.local")]).collect()
    }

    /// The paths of another controller's Ingress that asks to be published.
    fn of_published(&self, ingress: &'f Value) -> Vec<Route<'f>> {
        let name = class_model::class_name(ingress);
        if !class_model::asks(ingress) || !class_model::was_annotated(self.facts, name) {
            return Vec::new();
        }
        let classes = Classes::of(self.objects.values().copied()).with_history(self.facts, self.at);
        let own = classes.class(name).and_then(|class| classes.through(class)).unwrap_or(&Value::Null);
        let base = self.base(
            ingress,
            vec![name_of(ingress), ["IngressClass", "", name]],
            &own["spec"]["parameters"],
        );
        // A wrong value on the class leaves the rules as they are.
        let versions = self.facts.other(base.chain[1]).into_iter().flat_map(|life| &life.versions);
        let origins =
            BTreeSet::from_iter(versions.filter_map(|version| class_model::origin(&version.object)));
        let backends =
            Vec::from_iter(origins.into_iter().flat_map(|(home, service)| self.addresses(home, service)));
        let route = |path: IngressPath<'f>| Route {
            host: path.host,
            path: path.path,
            path_type: path.path_type,
            is_pending: !classes.must_publish(ingress, path.host),
            is_behind_controller: true,
            backends: backends.clone(),
            ..base.clone()
        };
        class_model::publishable(ingress).map(route).collect()
    }

    fn of_ingress(&self, one: &'f Value) -> Vec<Route<'f>> {
        let legacy = Some(annotation(one, ingress::LEGACY_CLASS)).filter(|name| *name == "cloudflare-tunnel");
        let class = ["IngressClass", "", legacy.unwrap_or(text(one, "/spec/ingressClassName"))];
        let parameters = match self.objects.get(&class) {
            _ if legacy.is_some() => &Value::Null,
            Some(class)
                if [ingress::CONTROLLER, ingress::CONTROLLER_ALIAS]
                    .contains(&text(class, "/spec/controller")) =>
            {
                &class["spec"]["parameters"]
            }
            _ => return self.of_published(one),
        };
        let base = self.base(one, vec![name_of(one), class], parameters);
        let to = |host, backend| Route {
            host,
            backends: self.addresses(base.owner[1], text(backend, "/service/name")),
            ..base.clone()
        };
        let (rules, mut routes) = (items(one, "/spec/rules"), Vec::new());
        for rule in rules {
            routes.extend(items(rule, "/http/paths").iter().map(|entry| Route {
                path: entry["path"].as_str().unwrap_or("/"),
                path_type: text(entry, "/pathType"),
                ..to(text(rule, "/host"), &entry["backend"])
            }));
        }
        if let Some(default) = one["spec"].get("defaultBackend") {
            let hosts = or_else(rules.iter().filter_map(|rule| rule["host"].as_str()), "");
            routes.extend(hosts.into_iter().map(|host| to(host, default)));
        }
        routes
    }

    fn of_route(&self, route: &'f Value, parent: &'f Value) -> Vec<Route<'f>> {
        let through = Some(annotation(parent, gateway::PUBLISH_THROUGH)).filter(|name| !name.is_empty());
        let class = ["GatewayClass", "", through.unwrap_or(text(parent, "/spec/gatewayClassName"))];
        let found =
            self.objects.get(&class).filter(|class| class["spec"]["controllerName"] == gateway::CONTROLLER);
        let Some(parameters) = found.map(|class| &class["spec"]["parametersRef"]) else { return Vec::new() };
        let chain = vec![name_of(route), name_of(parent), class];
        let base = self.base(if through.is_some() { parent } else { route }, chain, parameters);
        let accepts = |entry: &Value| {
            entry["parentRef"]["name"] == parent["metadata"]["name"]
                && entry["conditions"][0]["status"] == "True"
        };
        let mut paths: Vec<_> =
            items(route, "/spec/rules").iter().flat_map(|rule| self.of_rule(&base, rule)).collect();
        if through.is_some() {
            let mut backends = self.addresses(base.owner[1], annotation(parent, gateway::ORIGIN_SERVICE));
            backends.push(text(parent, "/status/addresses/0/value").to_owned());
            paths.push(base);
            paths.iter_mut().for_each(|path| path.backends.clone_from(&backends));
        }
        let is_pending = through.is_some() && !items(route, "/status/parents").iter().any(accepts);
        let hosts = hosts(route, parent).into_iter();
        hosts
            .flat_map(|host| paths.iter().map(move |path| Route { host, is_pending, ..path.clone() }))
            .collect()
    }

    fn of_rule(&self, base: &Route<'f>, rule: &'f Value) -> Vec<Route<'f>> {
        let addresses = |backend: &Value| {
            self.addresses(backend["namespace"].as_str().unwrap_or(base.owner[1]), text(backend, "/name"))
        };
        let route = |matched: &'f Value| Route {
            path: matched["path"]["value"].as_str().unwrap_or("/"),
            path_type: matched["path"]["type"].as_str().unwrap_or("Prefix").trim_start_matches("Path"),
            is_canary: matched["headers"].is_array(),
            backends: items(rule, "/backendRefs").iter().flat_map(addresses).collect(),
            ..base.clone()
        };
        or_else(items(rule, "/matches").iter(), &Value::Null).into_iter().map(route).collect()
    }
}

/// The hosts that a route has on a Gateway.
pub fn hosts<'f>(route: &'f Value, parent: &'f Value) -> Vec<&'f str> {
    let mut hosts = Vec::new();
    for listener in items(parent, "/spec/listeners") {
        let is_shared = ["All", "Selector"].contains(&text(listener, "/allowedRoutes/namespaces/from"));
        let (served, named) = (text(listener, "/hostname"), items(route, "/spec/hostnames"));
        for host in or_else(named.iter().filter_map(Value::as_str), "") {
            let narrower =
                includes(served, host).then_some(host).or(includes(host, served).then_some(served));
            hosts.extend(narrower.filter(|_| is_shared || key(route).0 == key(parent).0));
        }
    }
    hosts
}

/// The items, or the default if there are none.
pub fn or_else<T>(items: impl Iterator<Item = T>, default: T) -> Vec<T> {
    let items: Vec<T> = items.collect();
    if items.is_empty() { vec![default] } else { items }
}
