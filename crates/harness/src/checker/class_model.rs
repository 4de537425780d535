//! A reference model of published IngressClasses: which Ingresses of another controller kflare publishes, and which hosts a
//! hand-written list sends to that controller. It follows the manual and does not use the planner.

use std::collections::BTreeSet;

use jiff::Timestamp;
use kinds::names::gateway::{ORIGIN_SERVICE, PUBLISH_THROUGH};
use kinds::names::{ACCESS, ALLOWED_NAMESPACES, LOGIN, PUBLIC, ingress as key};
use serde_json::Value;

use crate::checker::history::History;
use crate::checker::object::{annotation, items, text};
use crate::edge::{Controller, IngressPath};
use crate::world::World;

/// The class that kflare serves even without an IngressClass.
const OWN_CLASS: &str = "cloudflare-tunnel";

/// The namespace and name of a Service.
pub(super) type ServiceName<'o> = (&'o str, &'o str);

/// The IngressClasses and Ingresses of a cluster at one time.
#[derive(Debug)]
pub struct Classes<'o> {
    classes: Vec<&'o Value>,
    ingresses: Vec<&'o Value>,
    custom_hostnames: Vec<&'o Value>,
    /// What has happened until that time.
    history: Option<(&'o History, Timestamp)>,
}

/// How one of kflare's own Ingresses sends a host to a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Listing {
    /// To its default backend, by a rule without paths.
    WholeHost,
    /// By its paths. kflare then closes nothing for the controller's Ingresses.
    Paths,
}

/// Whether an Ingress asks for a login or an application.
pub fn is_protected(ingress: &Value) -> bool {
    [LOGIN, ACCESS].iter().any(|name| ingress["metadata"]["annotations"][name].is_string())
}

/// Whether an Ingress says who may enter.
pub fn asks(ingress: &Value) -> bool {
    [LOGIN, ACCESS].iter().any(|name| !annotation(ingress, name).trim().is_empty())
        || annotation(ingress, PUBLIC) == "true"
}

/// The Service that a class names as its controller's.
pub fn origin(class: &Value) -> Option<ServiceName<'_>> {
    annotation(class, ORIGIN_SERVICE).split_once('/')
}

/// Whether a class is meant to be published, even if a value is wrong.
pub fn is_annotated(class: &Value) -> bool {
    !annotation(class, PUBLISH_THROUGH).is_empty() && !is_own(class)
}

/// Whether a class of this name was ever meant to be published.
pub(super) fn was_annotated(facts: &History, name: &str) -> bool {
    let life = facts.other(["IngressClass", "", name]);
    life.is_some_and(|life| life.versions.iter().any(|version| is_annotated(&version.object)))
}

/// Whether the edge may know a Service of this cluster as a controller's, or a class is meant to be published.
pub fn has_controller(world: &World) -> bool {
    !world.kubernetes.all("IngressClass", |class| origin(class).is_none() && !is_annotated(class))
        || !world.kubernetes.all("Service", |service| !Controller::is_labelled(service))
}

/// Whether that was so at any time.
pub fn had_controller(facts: &History) -> bool {
    let versions =
        |kind| facts.others_of(kind).flat_map(|life| &life.versions).map(|version| &*version.object);
    versions("IngressClass").any(|class| origin(class).is_some() || is_annotated(class))
        || versions("Service").any(Controller::is_labelled)
}

/// The name of the class that an Ingress names, or else the empty one.
pub fn class_name(ingress: &Value) -> &str {
    ingress["spec"]["ingressClassName"].as_str().unwrap_or(annotation(ingress, key::LEGACY_CLASS))
}

pub fn namespace(object: &Value) -> &str {
    text(object, "/metadata/namespace")
}

/// The hosts of an Ingress's rules, with the empty one for a rule without a host.
pub fn rule_hosts(ingress: &Value) -> impl Iterator<Item = &str> {
    items(ingress, "/spec/rules").iter().map(|rule| text(rule, "/host"))
}

/// The paths that an Ingress can publish. A wildcard and a rule without a host are never published.
pub fn publishable(ingress: &Value) -> impl Iterator<Item = IngressPath<'_>> {
    IngressPath::all(ingress).filter(|path| !path.host.is_empty() && !path.host.starts_with('*'))
}

/// The start of a path that is no pattern, in lower case.
pub fn literal(path: &str) -> String {
    let start = path.split(['(', '[', '*', '?', '+', '$', '\\', '|']).next().unwrap_or_default();
    let start = if start.len() < path.len() { start.trim_end_matches('.') } else { start };
    format!("/{}", start.trim_start_matches(['^', '/']).to_lowercase())
}

fn is_own(class: &Value) -> bool {
    [key::CONTROLLER, key::CONTROLLER_ALIAS].contains(&text(class, "/spec/controller"))
}

impl<'o> Classes<'o> {
    /// Takes the IngressClasses and Ingresses among these objects.
    pub fn of(objects: impl IntoIterator<Item = &'o Value>) -> Self {
        let mut found =
            Self { classes: Vec::new(), ingresses: Vec::new(), custom_hostnames: Vec::new(), history: None };
        for object in objects {
            match text(object, "/kind") {
                "IngressClass" => found.classes.push(object),
                "Ingress" => found.ingresses.push(object),
                "CustomHostname" => found.custom_hostnames.push(object),
                _ => {}
            }
        }
        found
    }

    /// Lets it see which namespace has had a host first, which an edit or a rename does not change.
    pub fn with_history(self, facts: &'o History, at: Timestamp) -> Self {
        Self { history: Some((facts, at)), ..self }
    }

    pub fn ingresses(&self) -> impl Iterator<Item = &'o Value> {
        self.ingresses.iter().copied()
    }

    pub fn class(&self, name: &str) -> Option<&'o Value> {
        self.classes.iter().copied().find(|class| class["metadata"]["name"] == name)
    }

    /// Whether kflare itself is an Ingress's controller.
    pub fn is_kflares(&self, ingress: &Value) -> bool {
        annotation(ingress, key::LEGACY_CLASS) == OWN_CLASS
            || self.class(class_name(ingress)).is_some_and(is_own)
    }

    /// The class of kflare through which a class is published, unless one of its two annotations is wrong.
    pub(super) fn through(&self, class: &Value) -> Option<&'o Value> {
        origin(class)?;
        self.class(annotation(class, PUBLISH_THROUGH)).filter(|own| is_own(own) && !is_own(class))
    }

    /// The Ingresses with a rule for exactly this host that a class's controller may serve. kflare cannot see whether it takes
    /// those without a class, so they count.
    pub(super) fn on_host(&self, class: &Value, host: &str) -> Vec<&'o Value> {
        let controller = Controller::of_class(class, self.classes.iter().copied());
        let naming = self.ingresses().filter(|ingress| rule_hosts(ingress).any(|named| named == host));
        naming.filter(|ingress| controller.serves(ingress) || class_name(ingress).is_empty()).collect()
    }

    /// The namespaces of a host's oldest Ingresses on a class's controller, and those that have named it for the longest time.
    /// Ages have whole seconds, and kflare does not see every edit, so there can be several.
    fn homes(&self, class: &Value, host: &str) -> BTreeSet<&'o str> {
        let naming = self.on_host(class, host);
        let created = |ingress: &'o Value| text(ingress, "/metadata/creationTimestamp");
        let oldest = naming.iter().copied().map(created).min();
        let homes = naming.iter().copied().filter(|ingress| Some(created(ingress)) == oldest).map(namespace);
        homes
            .chain(self.first_to_name(class, host, &naming.iter().copied().map(namespace).collect()))
            .collect()
    }

    /// Returns those of the `namespaces` that have named a host first, and those that have done so longest without a gap.
    fn first_to_name(&self, class: &Value, host: &str, namespaces: &BTreeSet<&'o str>) -> BTreeSet<&'o str> {
        let Some((facts, now)) = self.history.filter(|_| namespaces.len() > 1) else {
            return BTreeSet::new();
        };
        let times = facts.others_of("Ingress").flat_map(|life| &life.versions).map(|version| version.at);
        let (mut first, mut longest, mut has_gap) = (BTreeSet::new(), namespaces.clone(), false);
        for at in BTreeSet::from_iter(times.filter(|at| *at <= now)).into_iter().rev() {
            let ingresses = facts.others_of("Ingress").filter_map(|life| life.at(at));
            let then = Self::of(self.classes.iter().copied().chain(ingresses));
            let naming = namespaces & &then.on_host(class, host).into_iter().map(namespace).collect();
            has_gap |= longest.is_disjoint(&naming);
            if !has_gap {
                longest = &longest & &naming;
            }
            if !naming.is_empty() {
                first = naming;
            }
        }
        &first | &longest
    }

    /// Whether an Ingress's namespace may have the right to publish a host, as its home or by a share.
    pub(super) fn may_publish(&self, ingress: &Value, host: &str) -> bool {
        let Some(class) = self.class(class_name(ingress)) else { return true };
        let homes = self.homes(class, host);
        let holds = |hostname: &&Value| {
            text(hostname, "/spec/hostname") == host && namespace(hostname) == namespace(ingress)
        };
        let shares = |other: &&Value| {
            let mut allowed = annotation(other, ALLOWED_NAMESPACES).split(',').map(str::trim);
            homes.contains(namespace(other)) && allowed.any(|name| name == "*" || name == namespace(ingress))
        };
        homes.contains(namespace(ingress))
            || self.custom_hostnames.iter().any(holds)
            || self.on_host(class, host).iter().any(shares)
    }

    /// Whether the manual leaves no doubt that kflare publishes an Ingress at a host, if the controller's Service exists.
    pub fn must_publish(&self, ingress: &Value, host: &str) -> bool {
        let Some(class) = self.class(class_name(ingress)) else { return false };
        // A route of another namespace, such as a list, may have the host.
        let is_disputed = self.ingresses().any(|other| {
            self.is_kflares(other)
                && namespace(other) != namespace(ingress)
                && rule_hosts(other).any(|named| named == host)
        });
        let is_held_elsewhere = self.custom_hostnames.iter().any(|hostname| {
            text(hostname, "/spec/hostname") == host && namespace(hostname) != namespace(ingress)
        });
        asks(ingress)
            && !is_held_elsewhere
            && self.through(class).is_some()
            && self.homes(class, host).into_iter().eq([namespace(ingress)])
            && origin(class).is_some_and(|service| self.listing(service, host).is_none())
            && !is_disputed
    }

    /// How kflare's own Ingresses send the rules with exactly this host to a Service, if any does.
    pub(super) fn listing(&self, (home, service): ServiceName<'_>, host: &str) -> Option<Listing> {
        let mut listing = None;
        for list in self.ingresses().filter(|list| namespace(list) == home && self.is_kflares(list)) {
            let is_default = text(list, "/spec/defaultBackend/service/name") == service;
            let rules = items(list, "/spec/rules");
            if rules.is_empty() && host.is_empty() && is_default {
                listing = Some(Listing::Paths);
            }
            for rule in rules.iter().filter(|rule| text(rule, "/host") == host) {
                let paths = items(rule, "/http/paths");
                if is_default && paths.is_empty() {
                    return Some(Listing::WholeHost);
                }
                if is_default || paths.iter().any(|path| text(path, "/backend/service/name") == service) {
                    listing = Some(Listing::Paths);
                }
            }
        }
        listing
    }
}
