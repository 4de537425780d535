//! A reference model of the annotation `kflare.dev/login`: whom its value admits, and which routes ask for a host. It follows
//! the manual and does not use the planner.

use std::collections::BTreeSet;

use jiff::Timestamp;
use kinds::names::{ACCESS, CREATED_FOR, CREATED_FOR_LOGIN, LOGIN, PUBLIC};
use serde_json::Value;

use super::access_model::{Route, access_keys, routes};
use super::ingress_model::hosts;
use crate::checker::history::{History, Versions, named_ids};
use crate::checker::object::{annotation, is_going, items, key, label, text};
use crate::world::World;

pub const APPLICATION: &str = "AccessApplication";

/// The public mail domains that the generator draws.
const PUBLIC_DOMAINS: [&str; 1] = ["gmail.com"];

/// The host of an AccessApplication, whose domain may have a path.
pub fn host_of(application: &Value) -> &str {
    text(application, "/spec/domain").split('/').next().unwrap_or_default()
}

/// Whether an AccessApplication is the login that kflare keeps for the annotation.
pub fn is_login(application: &Value) -> bool {
    label(application, CREATED_FOR) == CREATED_FOR_LOGIN
        && application["metadata"]["name"] == host_of(application)
}

/// Whether it is the one that kflare keeps for the public paths of a host with a login.
pub fn is_bypass(application: &Value) -> bool {
    label(application, CREATED_FOR) == CREATED_FOR_LOGIN
        && application["metadata"]["name"] == format!("{}.public", host_of(application))
}

/// Whether an AccessApplication names an object in Cloudflare.
pub fn has_object(application: &Value) -> bool {
    !named_ids(APPLICATION, application).is_empty()
}

/// The applications that a cluster has for the annotation.
pub fn applications(world: &World) -> Vec<Value> {
    world.kubernetes.list(APPLICATION).into_iter().filter(is_login).collect()
}

/// The hosts at which a route has the annotation, but no usable application: there is none yet, it lacks its label, or it has a
/// policy that bypasses and so issues no token.
pub(super) fn unusable(world: &World) -> Vec<String> {
    let is_usable = |namespace: &str, host: &str| {
        let bypasses = |entry: &Value| {
            let home = entry["policyRef"]["namespace"].as_str().unwrap_or(namespace);
            let policy = world.kubernetes.get("AccessPolicy", Some(home), text(entry, "/policyRef/name"));
            policy.is_some_and(|policy| policy["spec"]["decision"] == "bypass")
        };
        let login = world.kubernetes.get(APPLICATION, Some(namespace), host).filter(is_login);
        login.is_some_and(|login| !items(&login, "/spec/policies").iter().any(bypasses))
    };
    let mut unusable = Vec::new();
    for route in ["Ingress", "HTTPRoute"].map(|kind| world.kubernetes.list(kind)).concat() {
        let namespace = key(&route).0;
        let has_login = |host: &String| {
            world.kubernetes.get(APPLICATION, Some(&namespace), host).is_some_and(|found| is_login(&found))
        };
        let asked = hosts(&route).into_iter().filter(|host| is_annotated(&route) || has_login(host));
        unusable.extend(asked.filter(|host| !is_usable(&namespace, host)));
    }
    unusable
}

pub fn is_annotated(route: &Value) -> bool {
    route["metadata"]["annotations"][LOGIN].is_string()
}

pub fn says_public(route: &Value) -> bool {
    annotation(route, PUBLIC) == "true"
}

/// Whether a route has the annotation, and neither a misspelled one nor one that contradicts it.
pub fn asks_plainly(route: &Value) -> bool {
    is_annotated(route) && !says_public(route) && access_keys(route).all(|key| key == LOGIN)
}

/// The value of the annotation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Items {
    /// The addresses, and the domains with their `@`.
    people: BTreeSet<String>,
    /// The namespace and name of each policy.
    policies: BTreeSet<(String, String)>,
    /// It is empty, or has a malformed address or a public mail domain.
    pub is_malformed: bool,
}

/// Whom the valid items of an annotation admit, in the form of [`Items::people`].
#[derive(Debug, Default)]
pub struct People {
    certain: BTreeSet<String>,
    /// Also those of a policy whose deletion waits, which may or may not count.
    possible: BTreeSet<String>,
    pub has_mistake: bool,
}

impl Items {
    pub fn of(route: &Value) -> Self {
        let value = annotation(route, LOGIN).to_lowercase();
        let words = Vec::from_iter(value.split(',').map(str::trim).filter(|word| !word.is_empty()));
        let mut items = Self { is_malformed: words.is_empty(), ..Self::default() };
        for word in words {
            match (word.split_once('@'), word.split_once('/')) {
                (Some(("", domain)), _) if PUBLIC_DOMAINS.contains(&domain) => items.is_malformed = true,
                (Some((_, domain)), _) if !domain.contains('.') => items.is_malformed = true,
                (Some(_), _) => drop(items.people.insert(word.to_owned())),
                (None, Some((namespace, name))) => {
                    items.policies.insert((namespace.to_owned(), name.to_owned()));
                }
                (None, None) => drop(items.policies.insert((key(route).0, word.to_owned()))),
            }
        }
        items
    }

    /// Looks up the policies for a route of this namespace. The generator's have only addresses and domains in `include`.
    pub fn people(&self, world: &World, namespace: &str) -> People {
        let mut people = People {
            certain: self.people.clone(),
            possible: self.people.clone(),
            has_mistake: self.is_malformed,
        };
        let is_tenant = world.options().operator.settings.trusted.is_tenant(namespace);
        for (home, name) in &self.policies {
            let policy = world.kubernetes.get("AccessPolicy", Some(home), name).unwrap_or_default();
            let is_listed =
                items(&policy, "/spec/allowedNamespaces/names").iter().any(|name| name == namespace);
            let is_usable =
                policy["spec"]["decision"] == "allow" && (!is_tenant || home == namespace || is_listed);
            people.has_mistake |= !is_usable || is_going(&policy);
            if !is_usable {
                continue;
            }
            for rule in items(&policy, "/spec/include") {
                let domain = || format!("@{}", text(rule, "/emailDomain/domain"));
                let address = rule["email"]["email"].as_str().map_or_else(domain, str::to_owned);
                people.certain.extend((!is_going(&policy)).then(|| address.clone()));
                people.possible.insert(address);
            }
        }
        people
    }
}

impl People {
    /// An address for each item that must admit somebody.
    pub fn sample_addresses(&self) -> impl Iterator<Item = String> {
        self.certain
            .iter()
            .map(|item| if item.starts_with('@') { format!("someone{item}") } else { item.clone() })
    }

    pub fn may_include(&self, address: &str) -> bool {
        self.possible.iter().any(|item| item == address || item.starts_with('@') && address.ends_with(item))
    }
}

/// The routes of a cluster, over the whole run.
pub struct Routes<'f> {
    facts: &'f History,
    all: Vec<(Route<'f>, [Timestamp; 2])>,
}

impl<'f> Routes<'f> {
    pub fn of(facts: &'f History) -> Self {
        Self { facts, all: routes(facts) }
    }

    /// The paths that exist at some time, each with its object.
    pub fn at(&self, time: Timestamp) -> impl Iterator<Item = (&Route<'f>, &'f Value)> {
        let existing = self.all.iter().filter(move |(_, [start, end])| *start <= time && time < *end);
        existing.filter_map(move |(route, _)| Some((route, self.facts.other(route.chain[0])?.at(time)?)))
    }

    /// The same for the host and namespace of an application.
    pub fn of_login(&self, login: &Value, time: Timestamp) -> Vec<(&Route<'f>, &'f Value)> {
        self.at(time).filter(|(route, _)| is_for(route, login)).collect()
    }

    /// The objects that have ever named the host of an application in its namespace.
    pub fn ever_of_login(&self, login: &Value) -> Vec<&'f Versions> {
        let naming = self.all.iter().filter(|(route, _)| is_for(route, login));
        naming.filter_map(|(route, _)| self.facts.other(route.chain[0])).collect()
    }

    /// Whether a login may stay for a path whose route is deleted or moved, because a route of the same Service would serve it.
    pub fn may_keep(&self, login: &Value, time: Timestamp) -> bool {
        let present = Vec::from_iter(self.at(time));
        let mut former = self.all.iter().filter(|(route, [_, end])| *end <= time && is_for(route, login));
        former.any(|(route, [start, end])| {
            let mut versions =
                self.facts.other(route.chain[0]).into_iter().flat_map(|life| life.between(*start, *end));
            let [.., (host, path)] = route.samples();
            let is_opened =
                present.iter().any(|(other, object)| other.replaces(route) && says_public(object));
            versions.any(|version| !says_public(&version.object))
                && !is_opened
                && present
                    .iter()
                    .any(|(other, _)| other.shares_backend(route) && other.overlaps(&host, &path))
        })
    }

    /// Whether an application must stay. A route has the annotation, or has only lost it since the application got its object.
    pub fn hold(&self, login: &Versions, time: Timestamp) -> bool {
        let naming = self.of_login(login.last(), time);
        let has_worked =
            login.at(time).is_some_and(has_object) || login.ended() == Some(time) && has_object(login.last());
        // Beside a public `/`, a pattern answers 503 and needs no application.
        let is_site_public = naming.iter().any(|(route, object)| route.path == "/" && says_public(object));
        let is_closed = |route: &Route<'_>| is_site_public && route.path.contains('[');
        naming.iter().filter(|(route, _)| !route.is_pending && !is_closed(route)).any(|(route, object)| {
            let versions = self.facts.other(route.chain[0]).into_iter();
            let versions = versions.flat_map(|life| life.between(login.began(), time));
            let last_word = versions
                .map(|version| &*version.object)
                .filter(|former| former["metadata"]["uid"] == object["metadata"]["uid"])
                .filter(|former| {
                    is_annotated(former) || says_public(former) || !annotation(former, ACCESS).is_empty()
                })
                .last();
            let lost_it_here = |former: &Value| asks_plainly(former) && former["spec"] == object["spec"];
            let is_opened =
                naming.iter().any(|(other, object)| other.path == route.path && says_public(object));
            asks_plainly(object) || has_worked && !is_opened && last_word.is_some_and(lost_it_here)
        })
    }
}

fn is_for(route: &Route<'_>, login: &Value) -> bool {
    route.host == host_of(login) && route.chain[0][1] == text(login, "/metadata/namespace")
}
