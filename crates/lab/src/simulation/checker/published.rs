//! Checks the hosts of published IngressClasses once all is quiet. Each Ingress that must be published is reached, and a host
//! that no Ingress asks for has neither a rule nor a record. `controllers` checks that nothing else is reached.

use std::collections::BTreeSet;

use harness::checker::access_model::access_keys;
use harness::checker::class_model::{self, Classes, class_name, literal, namespace, publishable, rule_hosts};
use harness::checker::history::History;
use harness::checker::ingress_model::covers;
use harness::checker::login_model::{APPLICATION, host_of, is_login};
use harness::checker::object::{annotation, items, key, label, text};
use harness::edge::{EdgeRequest, End, Entry, IngressPath, Route};
use harness::world::World;
use kinds::names::ingress::TUNNEL_DOMAIN;
use kinds::names::{ACCESS, CREATED_FOR, CREATED_FOR_LOGIN, LOGIN, PUBLIC};
use serde_json::Value;

/// Traefik's rule for an exact path is this much shorter than that for a prefix.
const EXACT_IS_SHORTER_BY: usize = 6;

pub(super) fn broken(world: &World, facts: &History) -> Vec<String> {
    if !class_model::had_controller(facts) {
        return Vec::new();
    }
    let objects =
        ["IngressClass", "Ingress", "CustomHostname"].map(|kind| world.kubernetes.list(kind)).concat();
    let classes = Classes::of(&objects).with_history(facts, world.clock.now());
    let mut broken = leftovers(world, facts, &classes);
    for ingress in classes.ingresses().filter(|ingress| !classes.is_kflares(ingress)) {
        let due = publishable(ingress).filter(|path| must_work(world, &classes, path));
        broken.extend(due.filter_map(|path| unreached(world, &classes, &path)));
    }
    broken
}

/// Whether the manual promises that a path is served. It covers the annotations that the generator draws.
fn must_work(world: &World, classes: &Classes<'_>, path: &IngressPath<'_>) -> bool {
    let Some(class) = classes.class(class_name(path.ingress)) else { return false };
    let has_origin = class_model::origin(class)
        .is_some_and(|(namespace, name)| world.kubernetes.get("Service", Some(namespace), name).is_some());
    if !has_origin
        || !classes.must_publish(path.ingress, path.host)
        || path.service(&world.kubernetes).is_none()
    {
        return false;
    }
    let mut others =
        classes.ingresses().filter(|other| key(other) != key(path.ingress)).flat_map(IngressPath::all);
    let takes_it = |other: IngressPath<'_>| {
        let (own, theirs) = (literal(path.path), literal(other.path));
        let margin = if path.path_type == "Exact" { EXACT_IS_SHORTER_BY } else { 0 };
        let has_host = other.host == path.host || other.host.is_empty() || other.host.starts_with('*');
        // An expression or a wildcard can outrank a longer path, because its text is longer.
        let may_be_longer =
            theirs.len() + margin >= own.len() || other.host != path.host || theirs.len() < other.path.len();
        has_host && own.starts_with(&theirs) && may_be_longer
    };
    !others.any(takes_it) && has_usable_login(world, classes, path)
}

/// Whether all Ingresses of a host that ask for a login agree on one that works.
fn has_usable_login(world: &World, classes: &Classes<'_>, path: &IngressPath<'_>) -> bool {
    let applications = world.kubernetes.list(APPLICATION);
    let written = applications.iter().find(|found| !is_login(found) && found["spec"]["domain"] == path.host);
    let naming = classes.ingresses().filter(|ingress| rule_hosts(ingress).any(|host| host == path.host));
    let mut values = BTreeSet::new();
    for ingress in naming.filter(|ingress| access_keys(ingress).next().is_some()) {
        let is_usable = match (Vec::from_iter(access_keys(ingress).map(String::as_str)).as_slice(), written) {
            ([LOGIN], None) => true,
            ([ACCESS], Some(found)) => key(found) == (key(ingress).0, annotation(ingress, ACCESS).to_owned()),
            _ => false,
        };
        if !is_usable
            || namespace(ingress) != namespace(path.ingress)
            || !annotation(ingress, PUBLIC).is_empty()
        {
            return false;
        }
        values.insert(annotation(ingress, LOGIN));
    }
    values.len() <= 1
}

/// Whether a path is public in spite of its host's login. An application that somebody wrote decides its paths itself.
fn must_be_open(world: &World, classes: &Classes<'_>, path: &IngressPath<'_>) -> bool {
    let applications = world.kubernetes.list(APPLICATION);
    let is_own = |application: &Value| {
        label(application, CREATED_FOR) == CREATED_FOR_LOGIN
            && namespace(application) == namespace(path.ingress)
    };
    // Access ignores case, and what follows an exact path.
    let mut others =
        classes.ingresses().filter(|other| key(other) != key(path.ingress)).flat_map(IngressPath::all);
    !class_model::is_protected(path.ingress)
        && can_be_named(path)
        && (path.path, path.path_type) != ("/", "Exact")
        && applications.iter().filter(|application| host_of(application) == path.host).all(is_own)
        && !others.any(|other| other.host == path.host && literal(other.path) == literal(path.path))
}

/// Whether a path has no pattern, so that an Access application can have it in its address.
fn can_be_named(path: &IngressPath<'_>) -> bool {
    literal(path.path).len() == path.path.len()
        && (path.path_type != "ImplementationSpecific" || !path.path.contains('.'))
}

fn unreached(world: &World, classes: &Classes<'_>, path: &IngressPath<'_>) -> Option<String> {
    let request = path.path.get(..literal(path.path).len())?;
    let route =
        Route::walk_connected(&world.kubernetes, &world.cloudflare, EdgeRequest::new(path.host, request));
    let (end, name) = (route.outcome(), key(path.ingress));
    let is_reached = matches!(end, End::Reached)
        && route.controller.as_ref().is_some_and(|passage| passage.ingress.as_ref() == Some(&name));
    let is_right = match route.entry() {
        Entry::Login => !must_be_open(world, classes, path),
        _ => !class_model::is_protected(path.ingress),
    };
    if is_reached && is_right {
        return None;
    }
    Some(format!(
        "{}{request} of the published Ingress {}/{} ends as {} {} ({}), with the entry {}",
        path.host,
        name.0,
        name.1,
        end.status(),
        end.word(),
        route.sentence(end),
        route.entry().word()
    ))
}

/// The rules and records that kflare keeps for hosts that no Ingress asks for.
fn leftovers(world: &World, facts: &History, classes: &Classes<'_>) -> Vec<String> {
    let asks = |ingress: &&Value| {
        let is_of_published_class = classes.class(class_name(ingress)).is_some_and(class_model::is_annotated);
        // A misspelled login counts as one.
        let says_who_enters = class_model::asks(ingress) || access_keys(ingress).next().is_some();
        classes.is_kflares(ingress) || is_of_published_class && says_who_enters
    };
    let asked = BTreeSet::from_iter(classes.ingresses().filter(asks).flat_map(rule_hosts));
    // A host below a listed wildcard gets its own copy of that rule, so that the path of a login can be closed.
    let has_copy = |host: &str| {
        let mut protected = classes.ingresses().filter(|ingress| access_keys(ingress).next().is_some());
        asked.iter().any(|wildcard| covers(wildcard, host))
            && protected.any(|ingress| rule_hosts(ingress).any(|named| named == host))
    };
    let mut left = BTreeSet::new();
    for (_, record) in world.cloudflare.records_anywhere() {
        let host = text(&record, "/name");
        if text(&record, "/content").ends_with(TUNNEL_DOMAIN)
            && !facts.is_foreign(text(&record, "/id"))
            && !asked.contains(host)
        {
            left.insert(format!("{host} has a record, but no Ingress asks for it"));
        }
    }
    for tunnel in world.cloudflare.tunnels() {
        let stored = world.cloudflare.tunnel_configuration(text(&tunnel, "/id")).unwrap_or_default();
        let forwarding =
            items(&stored, "/config/ingress").iter().filter(|rule| text(rule, "/service").contains("://"));
        let hosts = forwarding
            .map(|rule| text(rule, "/hostname"))
            .filter(|host| !host.is_empty() && !asked.contains(host) && !has_copy(host));
        left.extend(hosts.map(|host| format!("{host} has a rule, but no Ingress asks for it")));
    }
    left.into_iter().collect()
}
