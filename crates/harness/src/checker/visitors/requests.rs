//! Derives from a cluster's manifests which hosts and paths should be served, and by what.
//!
//! It follows the manual and does not use the planner. Where the manual leaves room, a request is not
//! required: its failure then allows the verdict that the host is down, but does not demand it.

use std::collections::BTreeMap;
use std::rc::Rc;

use kinds::hooks::domain_name::{self, is_below};
use kinds::names::{self, gateway, ingress, routing};
use serde_json::Value;

use super::super::access_model::{self, or_else};
use super::super::gateway_model::{has_no_effect, refers_to};
use super::host::{Backend, Host, Request, UNNAMED_PATH, is_wanted, samples};
use super::published;
use crate::checker::history::{full_name, named_ids};
use crate::checker::object::{annotation, is_ready, items, key, label, text};
use crate::world::{GatewayApi, World};

/// The class that kflare serves even without an IngressClass.
const CLASS: &str = "cloudflare-tunnel";

/// The kinds that ask for a whole host, with the field that names it.
const WHOLE_HOSTS: [(&str, &str); 5] = [
    (routing::RECORD_KIND, "/spec/name"),
    (routing::BALANCER_KIND, "/spec/name"),
    ("WorkerCustomDomain", "/spec/hostname"),
    ("R2CustomDomain", "/spec/domain"),
    ("PagesDomain", "/spec/name"),
];

/// The hosts that a cluster's manifests ask for, by name.
pub fn hosts(cluster: &World) -> BTreeMap<String, Host> {
    let mut reader = Reader { cluster, hosts: BTreeMap::new(), hostless: Host::default() };
    let options = cluster.options();
    let ingresses = reader.watched("Ingress");
    if options.ingress.is_some() {
        ingresses.iter().for_each(|object| reader.ingress(object));
        for (host, paths, request) in published::requests(cluster, &ingresses) {
            let manages_dns = manages_dns(&request.object);
            reader.add_route_paths(&host, paths, request, manages_dns);
        }
    }
    if options.gateway != GatewayApi::Off {
        reader.watched("HTTPRoute").iter().for_each(|object| reader.route(object));
    }
    reader.hosts.values_mut().for_each(Host::share_with_canaries);
    if options.has_host_owners() {
        reader.hosts.values_mut().for_each(keep_first_namespace);
    }
    for request in &mut reader.hostless.paths {
        request.is_required = false;
    }
    reader.hosts.values_mut().for_each(|host| host.add_hostless(&reader.hostless.paths));
    published::add_closed_paths(cluster, &ingresses, &mut reader.hosts);
    if options.resources {
        reader.watched(routing::CONFIGURATION_KIND).iter().for_each(|object| reader.configuration(object));
        reader.watched(routing::APPLICATION_KIND).iter().for_each(|object| reader.application(object));
        for (kind, field) in WHOLE_HOSTS {
            reader.watched(kind).iter().for_each(|object| reader.whole_host(object, field));
        }
        reader.watched(routing::PUBLISHER_KIND).iter().for_each(|object| reader.publisher(object));
        reader.watched("WorkerRoute").iter().for_each(|object| reader.worker_route(object));
        reader.watched("TunnelHostnameRoute").iter().for_each(|object| reader.private_route(object));
    }
    reader.hosts
}

/// With host ownership, a younger route of another namespace may be refused, and then asks for nothing.
fn keep_first_namespace(host: &mut Host) {
    let age = |request: &Request| {
        (text(&request.object, "/metadata/creationTimestamp").to_owned(), key(&request.object))
    };
    let Some((_, (first, _))) = host.paths.iter().map(age).min() else { return };
    for request in &mut host.paths {
        request.is_required &= key(&request.object).0 == first;
    }
}

struct Reader<'w> {
    cluster: &'w World,
    hosts: BTreeMap<String, Host>,
    /// What the rules without a host ask for.
    hostless: Host,
}

impl Reader<'_> {
    /// The objects of a kind that the operator watches.
    fn watched(&self, kind: &str) -> Vec<Rc<Value>> {
        let flags = &self.cluster.options().operator;
        let is_watched = |object: &Value| {
            let (namespace, _) = key(object);
            (flags.watched.is_empty() || flags.watched.contains(&namespace))
                && flags.label.as_ref().is_none_or(|(name, value)| label(object, name) == value)
        };
        self.cluster.kubernetes.list(kind).into_iter().filter(is_watched).map(Rc::new).collect()
    }

    fn host(&mut self, name: &str) -> Option<&mut Host> {
        if name.is_empty() {
            return Some(&mut self.hostless);
        }
        Some(self.hosts.entry(domain_name::parse(name).ok()?).or_default())
    }

    /// Adds a request for each of `paths`. Without any, it adds one that stands for the path that cannot be
    /// requested.
    fn add_paths(&mut self, name: &str, paths: Vec<String>, request: &Request) {
        let Some(host) = self.host(name) else { return };
        host.has_rules = true;
        if paths.is_empty() {
            host.paths.push(Request { backend: Backend::Unreachable, is_required: false, ..request.clone() });
        }
        host.paths.extend(paths.into_iter().map(|path| Request { path, ..request.clone() }));
    }

    fn add_route_paths(&mut self, name: &str, paths: Vec<String>, mut request: Request, manages_dns: bool) {
        let domains = &self.cluster.options().domains;
        request.is_required &= domains.is_empty() || domains.split(',').any(|domain| is_below(name, domain));
        self.add_paths(name, paths, &request);
        if let Some(host) = self.host(name) {
            host.asks_for_record |= manages_dns && request.is_required;
        }
    }

    fn ingress(&mut self, object: &Rc<Value>) {
        let classes = self.cluster.kubernetes.list("IngressClass");
        let is_own = |class: &&Value| {
            [routing::CONTROLLER, ingress::CONTROLLER_ALIAS].contains(&text(class, "/spec/controller"))
        };
        let own = Vec::from_iter(classes.iter().filter(is_own).map(|class| text(class, "/metadata/name")));
        let legacy = annotation(object, ingress::LEGACY_CLASS);
        let name = object["spec"]["ingressClassName"].as_str().unwrap_or(legacy);
        let is_meant = match classes.iter().find(|class| class["metadata"]["name"] == name) {
            Some(class) => is_own(&class) || legacy == CLASS,
            None => {
                legacy == CLASS || kinds::spelling::nearest(name, own.into_iter().chain([CLASS])).is_some()
            }
        };
        if !is_meant {
            return;
        }
        let request = |backend: &Value| Request {
            path: "/".to_owned(),
            backend: Backend::Services(vec![(key(object).0, text(backend, "/service/name").to_owned())]),
            object: Rc::clone(object),
            is_required: is_wanted(object),
        };
        for rule in or_else(items(object, "/spec/rules").iter(), &Value::Null) {
            let host = text(rule, "/host");
            for entry in items(rule, "/http/paths") {
                let paths = samples(text(entry, "/path"), text(entry, "/pathType"));
                self.add_route_paths(host, paths, request(&entry["backend"]), manages_dns(object));
            }
            if let Some(default) = object["spec"].get("defaultBackend") {
                self.add_route_paths(
                    host,
                    vec![UNNAMED_PATH.to_owned()],
                    request(default),
                    manages_dns(object),
                );
            }
        }
    }

    fn route(&mut self, object: &Rc<Value>) {
        let kubernetes = &self.cluster.kubernetes;
        let is_own = |class: &str| {
            let class = kubernetes.get("GatewayClass", None, class).unwrap_or_default();
            text(&class, "/spec/controllerName").starts_with(gateway::CONTROLLER_PREFIX)
        };
        let parents =
            Vec::from_iter(kubernetes.list("Gateway").into_iter().filter(|parent| refers_to(object, parent)));
        let own =
            Vec::from_iter(parents.iter().filter(|parent| is_own(text(parent, "/spec/gatewayClassName"))));
        let is_refused =
            !own.is_empty() && own.iter().all(|parent| access_model::hosts(object, parent).is_empty());
        // The Gateway that is missing may be meant to be kflare's.
        if is_refused || parents.len() < items(object, "/spec/parentRefs").len() {
            for name in items(object, "/spec/hostnames").iter().filter_map(Value::as_str) {
                self.add_whole(name, object, false, false);
            }
        }
        for parent in &parents {
            let is_published = is_own(annotation(parent, gateway::PUBLISH_THROUGH));
            if !is_published && !is_own(text(parent, "/spec/gatewayClassName")) {
                continue;
            }
            // A published Gateway leaves out the hosts that the filters of a DNSPublisher exclude.
            let may_be_filtered = is_published && self.has_had_publisher();
            let is_required = is_wanted(object)
                && is_wanted(parent)
                && !may_be_filtered
                && is_attached(object, parent, is_published);
            let request = Request {
                path: "/".to_owned(),
                backend: Backend::Rule,
                object: Rc::clone(object),
                is_required,
            };
            let mut requests = of_rules(object, &request);
            if is_published {
                // The Gateway gets every path of its hosts, and chooses the Service itself.
                requests.push((vec!["/".to_owned()], request));
                let backend = match annotation(parent, gateway::ORIGIN_SERVICE) {
                    "" => Backend::Address(text(parent, "/status/addresses/0/value").to_owned()),
                    _ => Backend::Rule,
                };
                requests.iter_mut().for_each(|(_, request)| request.backend = backend.clone());
                // A login that is missing or covers too little closes paths that the manual does not spell out.
                if !annotation(object, names::ACCESS).is_empty() && !self.has_ready_login(object) {
                    requests.push((Vec::new(), requests[0].1.clone()));
                }
            }
            for host in access_model::hosts(object, parent) {
                for (paths, request) in requests.clone() {
                    self.add_route_paths(host, paths, request, manages_dns(object) && manages_dns(parent));
                }
            }
        }
    }

    /// A Gateway keeps the filters of a DNSPublisher that is gone in its marks on the Lease.
    fn has_had_publisher(&self) -> bool {
        let kubernetes = &self.cluster.kubernetes;
        let has_marks = |lease: &Value| !annotation(lease, gateway::GATEWAY_MARKS).is_empty();
        !kubernetes.list(routing::PUBLISHER_KIND).is_empty() || kubernetes.list("Lease").iter().any(has_marks)
    }

    fn has_ready_login(&self, route: &Value) -> bool {
        let (namespace, name) = (key(route).0, annotation(route, names::ACCESS));
        let application = self.cluster.kubernetes.get(routing::APPLICATION_KIND, Some(&namespace), name);
        application.as_ref().is_some_and(is_ready)
    }

    /// Adds the path of an application, which may refuse the token of the route that serves it.
    fn application(&mut self, object: &Rc<Value>) {
        let Some((name, path)) = text(object, "/spec/domain").split_once('/') else { return };
        let Some(host) = self.hosts.get_mut(&name.to_lowercase()) else { return };
        let Some(first) = host.paths.first().cloned() else { return };
        let path = format!("/{}", path.trim_end_matches('*'));
        host.paths.push(Request { path, backend: Backend::Rule, is_required: false, ..first });
    }

    fn configuration(&mut self, object: &Rc<Value>) {
        let request = Request {
            path: "/".to_owned(),
            backend: Backend::Rule,
            object: Rc::clone(object),
            is_required: is_wanted(object),
        };
        for rule in items(object, "/spec/ingress") {
            let name = text(rule, "/hostname");
            if !text(rule, "/service").starts_with("http_status:") {
                self.add_paths(name, samples(text(rule, "/path"), "RegularExpression"), &request);
            } else if let Some(host) = self.host(name) {
                host.has_rules = true;
            }
        }
    }

    fn whole_host(&mut self, object: &Rc<Value>, field: &str) {
        let (kind, (namespace, _)) = (text(object, "/kind"), key(object));
        let is_record = kind == routing::RECORD_KIND;
        if is_record && !["A", "AAAA", "CNAME"].contains(&text(object, "/spec/type")) {
            return;
        }
        let zone = self.cluster.kubernetes.get("Zone", Some(&namespace), text(object, "/spec/zoneRef/name"));
        let name = match (is_record, zone) {
            (false, _) => text(object, field).to_lowercase(),
            (true, Some(zone)) => full_name(text(object, field), &text(&zone, "/spec/name").to_lowercase()),
            // The name of a record means nothing without its zone.
            (true, None) => return,
        };
        // A name such as `_acme-challenge` has no visitors.
        if name.split('.').any(|label| label.starts_with('_')) {
            return;
        }
        let ids = named_ids(kind, object);
        let is_present = if is_record {
            self.has_record(&name, |record| ids.contains(&text(record, "/id")))
        } else {
            !ids.is_empty()
        };
        let is_required = is_wanted(object) && object["spec"]["enabled"] != false;
        self.add_whole(&name, object, is_present, is_required);
        // A Pages domain does not come with its record.
        if let Some(host) = self.host(&name) {
            host.asks_for_record |= is_required && kind != "PagesDomain";
        }
    }

    /// A Worker route may take down a host that other manifests ask for.
    fn worker_route(&mut self, object: &Rc<Value>) {
        let pattern = text(object, "/spec/pattern");
        let pattern = pattern.split_once("://").map_or(pattern, |(_, rest)| rest);
        let (name, path) = pattern.split_once('/').unwrap_or((pattern, ""));
        let backend = if is_ready(object) { Backend::Worker } else { Backend::Unreachable };
        if let Some(host) = self.hosts.get_mut(&name.to_lowercase()) {
            let path = format!("/{}", path.trim_end_matches('*'));
            host.wholes.push(Request { path, backend, object: Rc::clone(object), is_required: false });
        }
    }

    /// So may a private route of the same name, whose requests do not pass the edge.
    fn private_route(&mut self, object: &Rc<Value>) {
        let name = text(object, "/spec/hostname").to_lowercase();
        if !is_ready(object) && self.hosts.contains_key(&name) {
            self.add_whole(&name, object, false, false);
        }
    }

    fn add_whole(&mut self, name: &str, object: &Rc<Value>, is_present: bool, is_required: bool) {
        let backend = if is_present { Backend::Host } else { Backend::Unreachable };
        if let Some(host) = self.host(name) {
            host.wholes.push(Request {
                path: "/".to_owned(),
                backend,
                object: Rc::clone(object),
                is_required,
            });
        }
    }

    fn has_record(&self, name: &str, is_meant: impl Fn(&Value) -> bool) -> bool {
        let records = self.cluster.cloudflare.records_anywhere();
        records.iter().any(|(_, record)| record["name"] == name && is_meant(record))
    }

    /// Adds the hosts of Services and Ingresses. With a filter, a publisher may rightly leave out any of
    /// them.
    fn publisher(&mut self, publisher: &Value) {
        let listed = |field: &str, name: &str| {
            items(publisher, field).iter().filter_map(Value::as_str).any(|domain| is_below(name, domain))
        };
        for (kind, source) in [("Service", "services"), ("Ingress", "ingresses")] {
            let Some(filters) = publisher["spec"]["sources"][source].as_object() else { continue };
            for object in self.watched(kind) {
                let addresses = items(&object, "/status/loadBalancer/ingress").iter();
                let addresses = addresses.flat_map(|entry| [text(entry, "/ip"), text(entry, "/hostname")]);
                let mut targets = external_dns(&object, "target");
                targets.extend(addresses.filter(|address| !address.is_empty()));
                let mut names = external_dns(&object, "hostname");
                names.extend(items(&object, "/spec/rules").iter().map(|rule| text(rule, "/host")));
                for name in names {
                    let is_required = filters.is_empty()
                        && is_wanted(publisher)
                        && is_wanted(&object)
                        && !targets.is_empty()
                        && listed("/spec/domains", name)
                        && !listed("/spec/excludeDomains", name);
                    let is_present =
                        self.has_record(name, |record| targets.contains(&text(record, "/content")));
                    self.add_whole(name, &object, is_present, is_required);
                    if let Some(host) = self.host(name) {
                        host.asks_for_record |= is_required;
                    }
                }
            }
        }
    }
}

fn manages_dns(object: &Value) -> bool {
    let mut annotations = object["metadata"]["annotations"].as_object().into_iter().flatten();
    // The annotation has two prefixes.
    !annotations.any(|(name, value)| name.ends_with("/disable-dns-management") && value == "true")
}

/// The values of an annotation of external-dns, under either of its prefixes.
fn external_dns<'o>(object: &'o Value, name: &str) -> Vec<&'o str> {
    let prefixes = ["external-dns.kubernetes.io", "external-dns.alpha.kubernetes.io"];
    let values =
        prefixes.into_iter().flat_map(|prefix| annotation(object, &format!("{prefix}/{name}")).split(','));
    values.map(str::trim).filter(|value| !value.is_empty()).collect()
}

/// Whether a Gateway certainly serves a route. A published one does so only once its own controller has
/// accepted the route.
fn is_attached(route: &Value, parent: &Value, is_published: bool) -> bool {
    // The hosts of all listeners are requested, but a route that names a listener has only those of that one.
    let listeners = items(parent, "/spec/listeners");
    let stands_for_all = |name: &Value| {
        listeners.iter().find(|listener| listener["name"] == *name).is_some_and(|named| {
            ["HTTP", "HTTPS"].contains(&text(named, "/protocol"))
                && listeners.iter().all(|other| {
                    other["hostname"] == named["hostname"] && other["allowedRoutes"] == named["allowedRoutes"]
                })
        })
    };
    if !items(route, "/spec/parentRefs")
        .iter()
        .filter_map(|entry| entry.get("sectionName"))
        .all(stands_for_all)
    {
        return false;
    }
    if is_published {
        let filters = [gateway::ROUTE_LABEL_FILTER, gateway::ROUTE_ANNOTATION_FILTER, gateway::DNS_PUBLISHER];
        let accepts = |entry: &Value| {
            entry["parentRef"]["name"] == parent["metadata"]["name"]
                && entry["conditions"][0]["status"] == "True"
        };
        return filters.iter().all(|filter| annotation(parent, filter).is_empty())
            && items(route, "/status/parents").iter().any(accepts);
    }
    let selects = |listener: &Value| text(listener, "/allowedRoutes/namespaces/from") == "Selector";
    !listeners.iter().any(selects)
}

/// The paths and the request for each match of an HTTPRoute. A rule that has no effect asks for no request.
fn of_rules(route: &Value, base: &Request) -> Vec<(Vec<String>, Request)> {
    let services_of = |rule: &Value| {
        let backends = items(rule, "/backendRefs").iter().filter(|backend| backend["weight"] != 0);
        Vec::from_iter(backends.map(|backend| {
            let namespace = backend["namespace"].as_str().map_or_else(|| key(route).0, str::to_owned);
            (namespace, text(backend, "/name").to_owned())
        }))
    };
    let (rules, mut requests) = (items(route, "/spec/rules"), Vec::new());
    for rule in rules.iter().filter(|rule| !has_no_effect(rule)) {
        // A rule with neither a backend nor a filter, such as a redirect, asks for an error.
        let asks_for_error = services_of(rule).is_empty() && items(rule, "/filters").is_empty();
        let is_required = base.is_required && !asks_for_error;
        for matched in or_else(items(rule, "/matches").iter(), &Value::Null) {
            // cloudflared sees only the path. As for a canary, the route's other backends may serve such a match.
            let is_plain = ["headers", "queryParams", "method"].iter().all(|field| matched[field].is_null());
            let services =
                if is_plain { services_of(rule) } else { rules.iter().flat_map(services_of).collect() };
            let path_type = matched["path"]["type"].as_str().unwrap_or("PathPrefix");
            requests.push((
                samples(text(matched, "/path/value"), path_type),
                Request { backend: Backend::Services(services), is_required, ..base.clone() },
            ));
        }
    }
    requests
}
