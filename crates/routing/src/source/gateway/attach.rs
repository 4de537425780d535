//! Attaches an HTTPRoute to the listeners of a Gateway, as the Gateway API specification defines it.

use std::collections::BTreeSet;

use kinds::json::as_items;
use kinds::names::gateway::GROUP;
use kinds::{Key, Resource};
use model::dns::host::{self, covers};
use model::namespace_lists::selects;
use serde_json::Value;

use super::conditions::Problem;
use super::objects::{GATEWAY, HTTP_ROUTE, text};
use crate::source::Topology;

/// One entry of a Gateway's `spec.listeners`.
#[derive(Clone, Copy)]
pub(super) struct Listener<'g>(pub(super) &'g Value);

/// A host that a route has on a listener. `None` stands for every host.
pub(super) struct Attachment<'g> {
    pub(super) listener: Listener<'g>,
    pub(super) host: Option<String>,
}

impl<'g> Listener<'g> {
    pub(super) fn all(gateway: &'g Resource) -> impl Iterator<Item = Self> + Clone {
        as_items(&gateway.spec["listeners"]).iter().map(Self)
    }

    pub(super) fn name(self) -> &'g str {
        text(self.0, "name", "")
    }

    pub(super) fn host(self) -> Option<&'g str> {
        self.0["hostname"].as_str()
    }

    pub(super) fn is_https(self) -> bool {
        self.0["protocol"] == "HTTPS"
    }

    pub(super) fn is_supported(self) -> bool {
        self.is_https() || self.0["protocol"] == "HTTP"
    }

    /// Says why its routes are not served, if it has a filter. cloudflared can apply none, and one may be a login.
    pub(super) fn filter_problem(self, gateway: &Resource) -> Option<String> {
        let mut lists = self.0["filters"].as_object()?.values();
        lists.any(|filters| !as_items(filters).is_empty()).then(|| {
            format!(
                "cloudflared cannot apply the filters of listener {} of Gateway {}, so its routes are not served; remove them, and use \
                 an AccessApplication for a login",
                self.name(),
                gateway.key()
            )
        })
    }

    /// For each entry of `allowedRoutes.kinds`, whether it is HTTPRoute.
    pub(super) fn kinds(self) -> impl Iterator<Item = bool> {
        let kinds = as_items(&self.0["allowedRoutes"]["kinds"]).iter();
        kinds.map(|one| text(one, "group", GROUP) == GROUP && one["kind"] == HTTP_ROUTE.kind)
    }

    pub(super) fn takes_routes(self) -> bool {
        self.is_supported() && self.kinds().max().unwrap_or(true)
    }

    pub(super) fn namespaces(self) -> &'g Value {
        &self.0["allowedRoutes"]["namespaces"]
    }

    pub(super) fn allows(self, namespace: &str, gateway: &Resource, topology: &Topology) -> bool {
        let selector = &self.namespaces()["selector"];
        match text(self.namespaces(), "from", "Same") {
            "All" => true,
            "Same" => namespace == gateway.metadata.namespace,
            "Selector" if selector.is_object() => {
                let known = topology.namespaces.get(namespace);
                let mut labels = known.cloned().unwrap_or_default();
                labels.insert("kubernetes.io/metadata.name".to_owned(), namespace.to_owned());
                (known.is_some() || topology.is_incomplete) && selects(selector, &labels)
            }
            _ => false,
        }
    }

    /// The hostnames of the more specific listeners, whose requests this one never gets. Visitors arrive over HTTPS, so
    /// an HTTP listener takes nothing from an HTTPS one.
    pub(super) fn more_specific(self, gateway: &'g Resource) -> impl Iterator<Item = &'g str> {
        let others = Self::all(gateway)
            .filter(move |other| other.is_https() || other.is_supported() && !self.is_https());
        others
            .filter_map(Self::host)
            .filter(move |other| self.host() != Some(other) && covers(self.host(), other))
    }
}

impl Attachment<'_> {
    /// Whether a more specific listener gets all requests for the host.
    pub(super) fn is_shadowed(&self, gateway: &Resource) -> bool {
        let is_taken = |host| self.listener.more_specific(gateway).any(|other| covers(Some(other), host));
        self.host.as_deref().is_some_and(is_taken)
    }
}

/// The Gateway that a parent reference of a route names, if it names one.
pub(super) fn gateway_of(route: &Resource, reference: &Value) -> Option<Key> {
    (text(reference, "group", GROUP) == GROUP && text(reference, "kind", GATEWAY.kind) == GATEWAY.kind).then(
        || Key::new(text(reference, "namespace", &route.metadata.namespace), text(reference, "name", "")),
    )
}

/// A route's references to Gateways.
pub(super) fn parents(route: &Resource) -> impl Iterator<Item = (Key, &Value)> {
    as_items(&route.spec["parentRefs"]).iter().filter_map(|one| Some((gateway_of(route, one)?, one)))
}

pub(super) fn hostnames(route: &Resource) -> impl Iterator<Item = String> {
    as_items(&route.spec["hostnames"]).iter().filter_map(|one| host::read(one.as_str()?))
}

pub(super) fn has_hostnames(route: &Resource) -> bool {
    !as_items(&route.spec["hostnames"]).is_empty()
}

fn intersection(route: &Resource, listener: Listener<'_>) -> Vec<Option<String>> {
    let own = listener.host();
    if !has_hostnames(route) {
        return own.map_or(Some(None), |own| host::read(own).map(Some)).into_iter().collect();
    }
    let narrower = |host: String| match own {
        Some(own) if covers(Some(&host), own) => host::read(own),
        own => covers(own, &host).then_some(host),
    };
    hostnames(route).filter_map(narrower).map(Some).collect()
}

/// The hosts that a route may have had on these Gateways, whether or not it attaches now.
pub(super) fn possible_hosts<'g>(
    route: &Resource,
    gateways: impl IntoIterator<Item = &'g Resource>,
) -> BTreeSet<String> {
    let listeners = gateways.into_iter().flat_map(Listener::all);
    listeners.flat_map(|one| intersection(route, one)).flatten().chain(hostnames(route)).collect()
}

/// Attaches a route by one of its parent references.
pub(super) fn attach<'g>(
    route: &Resource,
    reference: &Value,
    gateway: &'g Resource,
    topology: &Topology,
) -> Result<Vec<Attachment<'g>>, Problem> {
    let namespace = &route.metadata.namespace;
    let refusal =
        |reason, why: &str| Err(Problem(reason, format!("no listener of Gateway {} {why}", gateway.key())));
    let fits = |wanted: &Value, actual: &Value| wanted.is_null() || wanted == actual;
    let named = Listener::all(gateway).filter(|one| {
        fits(&reference["sectionName"], &one.0["name"]) && fits(&reference["port"], &one.0["port"])
    });
    if named.clone().next().is_none() {
        let all: Vec<String> =
            Listener::all(gateway).map(|one| format!("{} (port {})", one.name(), one.0["port"])).collect();
        return refusal(
            "NoMatchingParent",
            &format!(
                "has the sectionName and port in spec.parentRefs; remove them, or use one of {}",
                all.join(", ")
            ),
        );
    }
    let mut allowing =
        named.filter(|one| one.takes_routes() && one.allows(namespace, gateway, topology)).peekable();
    if allowing.peek().is_none() {
        let why = format!(
            "allows this HTTPRoute; add namespace {namespace} to the allowedRoutes of an HTTP or HTTPS listener"
        );
        return refusal("NotAllowedByListeners", &why);
    }
    let on =
        |listener| intersection(route, listener).into_iter().map(move |host| Attachment { listener, host });
    let all: Vec<_> = allowing.flat_map(on).collect();
    if all.is_empty() {
        return refusal(
            "NoMatchingListenerHostname",
            "matches spec.hostnames; change them, or the listener's hostname",
        );
    }
    Ok(all)
}

/// Attaches a route by all of its references to a Gateway.
pub(super) fn attachments<'g>(
    route: &Resource,
    gateway: &'g Resource,
    topology: &Topology,
) -> Vec<Attachment<'g>> {
    let its = parents(route).filter(|(key, _)| *key == gateway.key());
    its.flat_map(|(_, reference)| attach(route, reference, gateway, topology).unwrap_or_default()).collect()
}
