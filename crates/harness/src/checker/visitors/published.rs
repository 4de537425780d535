//! Derives the requests that the Ingresses of a published class ask for, and those that kflare may close for other Ingresses.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::Value;

use super::super::class_model::{self, Classes, class_name, literal, publishable};
use super::host::{Backend, Host, Request, is_wanted, samples};
use crate::checker::history::History;
use crate::checker::object::{annotation, key, text};
use crate::edge::IngressPath;
use crate::world::World;

/// The host and the request for each path that an Ingress may publish.
pub(super) fn requests(cluster: &World, ingresses: &[Rc<Value>]) -> Vec<(String, Vec<String>, Request)> {
    let all = cluster.kubernetes.list("IngressClass");
    if !all.iter().any(class_model::is_annotated) {
        return Vec::new();
    }
    let facts = History::of(cluster);
    let hostnames = cluster.kubernetes.list("CustomHostname");
    let classes = Classes::of(all.iter().chain(&hostnames).chain(ingresses.iter().map(Rc::as_ref)))
        .with_history(&facts, cluster.clock.now());
    let mut requests = Vec::new();
    for ingress in ingresses.iter().filter(|ingress| class_model::asks(ingress)) {
        let class = classes.class(class_name(ingress));
        let Some(class) = class.filter(|class| class_model::is_annotated(class)) else { continue };
        let has_origin = class_model::origin(class).is_some_and(|(namespace, name)| {
            cluster.kubernetes.get("Service", Some(namespace), name).is_some()
        });
        for path in publishable(ingress) {
            let others = classes.on_host(class, path.host);
            // A longer path of another Ingress is closed on purpose.
            let is_below_other = |sample: &String| {
                let of_others = others.iter().filter(|other| key(other) != key(ingress));
                of_others.flat_map(|other| IngressPath::all(other)).any(|other| {
                    let (start, sample) = (literal(other.path), sample.to_lowercase());
                    start.len() > literal(path.path).len() && sample.starts_with(&start)
                        || other.path_type == "Exact" && path.path_type != "Exact" && sample == start
                })
            };
            let is_text = path.path_type == "ImplementationSpecific" && !has_expressions(class, ingress);
            let mut paths = samples(path.path, if is_text { "Exact" } else { path.path_type });
            paths.retain(|sample| !is_below_other(sample));
            let request = Request {
                path: "/".to_owned(),
                backend: Backend::Services(vec![(key(ingress).0, path.service_name().to_owned())]),
                object: Rc::clone(ingress),
                is_required: has_origin && is_wanted(ingress) && classes.must_publish(ingress, path.host),
            };
            requests.push((path.host.to_owned(), paths, request));
        }
    }
    requests
}

/// Whether the controller of a class reads the paths of an Ingress as regular expressions.
fn has_expressions(class: &Value, ingress: &Value) -> bool {
    let has = |name: &str| !annotation(ingress, name).is_empty();
    match text(class, "/spec/controller").starts_with("traefik.io/") {
        true => has("traefik.ingress.kubernetes.io/router.pathmatcher"),
        false => {
            has("nginx.ingress.kubernetes.io/use-regex") || has("nginx.ingress.kubernetes.io/rewrite-target")
        }
    }
}

/// Whether a host is only on the LAN of a published class. A DNSPublisher may still ask for its record, but no route for its rule.
pub(super) fn stays_on_lan(cluster: &World, host: &str) -> bool {
    let objects = ["IngressClass", "Ingress"].map(|kind| cluster.kubernetes.list(kind)).concat();
    let classes = Classes::of(&objects);
    let mut naming = classes
        .ingresses()
        .filter(|ingress| class_model::rule_hosts(ingress).any(|named| named == host))
        .peekable();
    let is_on_lan = |ingress: &Value| {
        !class_model::asks(ingress)
            && classes.class(class_name(ingress)).is_some_and(class_model::is_annotated)
    };
    naming.peek().is_some() && naming.all(is_on_lan)
}

/// Adds the paths of other controllers' Ingresses that kflare may close on the hosts that it serves.
pub(super) fn add_closed_paths(cluster: &World, ingresses: &[Rc<Value>], hosts: &mut BTreeMap<String, Host>) {
    let has_controller = class_model::has_controller(cluster);
    let is_restricted =
        |ingress: &Value| !annotation(ingress, "nginx.ingress.kubernetes.io/auth-type").is_empty();
    for ingress in ingresses.iter().filter(|ingress| has_controller || is_restricted(ingress)) {
        for path in IngressPath::all(ingress) {
            let Some(host) = hosts.get_mut(path.host) else { continue };
            let Some(first) = host.paths.first().cloned() else { continue };
            for path in samples(path.path, path.path_type) {
                if host.paths.iter().all(|request| request.path != path) {
                    host.paths.push(Request {
                        path,
                        backend: Backend::OfOtherRoute,
                        is_required: false,
                        ..first.clone()
                    });
                }
            }
        }
    }
}
