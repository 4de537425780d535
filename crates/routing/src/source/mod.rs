//! Lists the sources of routes. Only a source reads the fields of its objects.

pub(super) mod access;
pub(super) mod annotations;
mod applications;
mod declared_paths;
mod foreign;
pub mod gateway;
pub mod ingress;
pub(super) mod interface;
pub(super) mod login;
mod misspelled;
mod proxy;
pub(super) mod restriction;
mod snippet;
mod topology;

use std::collections::BTreeSet;

use kinds::json::items;
use kinds::names::routing::GATEWAY_KIND;
use kinds::{Key, Resource};
use model::{MemberId, Projection, RouteKey, UnitKey};

pub(crate) use self::declared_paths::DeclaredPaths;
pub use self::declared_paths::{DeclaredPath, Port};
pub(crate) use self::ingress::{Outline, mistyped_request};
pub use self::interface::RouteSource;
pub use self::topology::Topology;
use crate::types::{Exposed, Objects, RoutingConfig, SERVICE, Selection, Watched};

/// All sources.
pub const SOURCES: &[&RouteSource] =
    &[&ingress::SOURCE, &gateway::CLASSES, &gateway::GATEWAYS, &gateway::ROUTES];

/// The source that a rule or a change is attributed to if its route is unknown.
pub(crate) const DEFAULT_SOURCE: &RouteSource = &ingress::SOURCE;

/// Whether a route has been served before. `resolved` is what it has been resolved into, if anything.
pub fn was_served<'e>(kind: &str, route: &Resource, mut resolved: impl Iterator<Item = &'e Exposed>) -> bool {
    // The address of a published Gateway or Ingress is another controller's, and so says nothing.
    kind == GATEWAY_KIND
        || resolved.any(|it| it.address.is_some() || it.is_published)
        || RouteSource::of(kind).is_some_and(|source| (source.address)(route).is_some())
}

/// The hosts that a route's spec names, even if it cannot be resolved.
pub fn declared_hosts(route: &Resource) -> impl Iterator<Item = &str> {
    let of_rules = items(&route.spec, "rules").iter().map(|rule| &rule["host"]);
    of_rules
        .chain(items(&route.spec, "hostnames"))
        .filter_map(|host| host.as_str())
        .filter(|it| !it.is_empty())
}

impl RouteSource {
    /// The source whose routes have this kind.
    #[must_use]
    pub fn of(kind: &str) -> Option<&'static Self> {
        SOURCES.iter().copied().find(|source| source.route.kind == kind)
    }

    /// The source of the route that this member of the work queue stands for.
    #[must_use]
    pub fn of_member(member: &MemberId) -> Option<&'static Self> {
        SOURCES.iter().copied().find(|source| source.unit == member.kind)
    }
}

/// The member that stands for a route of any source in the work queue.
pub(crate) fn member_of(route: &RouteKey) -> Option<MemberId> {
    Some(RouteSource::of(route.kind)?.member(&route.key()))
}

/// The subject of an entry in the change log. Its key is empty if no single route is responsible.
pub(crate) fn subject(route: Option<&RouteKey>) -> MemberId {
    route.map_or_else(|| DEFAULT_SOURCE.key(Key::default()).member(), RouteKey::member)
}

/// Returns the unit of a projection's member, or `None` if the member does not belong to a projection.
#[must_use]
pub fn unit_of(member: &MemberId) -> Option<UnitKey> {
    let mut all = SOURCES.iter().map(|source| Projection::Route(source.unit)).chain(Projection::SHARED);
    Some(all.find(|of| of.name() == member.kind)?.unit(member.key.clone()))
}

impl Watched {
    /// The kinds of all sources, then Services.
    pub fn all() -> impl Iterator<Item = Self> {
        SOURCES.iter().copied().flat_map(|source| source.watched).copied().chain([SERVICE])
    }

    /// The watched kind with this name.
    #[must_use]
    pub fn of(kind: &str) -> Option<Self> {
        Self::all().find(|of| of.kind == kind)
    }
}

impl Topology {
    /// Builds the topology of a preview.
    #[must_use]
    pub fn of(config: &RoutingConfig, objects: &Objects) -> Self {
        let shared =
            objects.iter().filter(|((kind, _), _)| Watched::of(kind).is_some_and(Watched::is_shared));
        Self {
            settings: config.sources.clone(),
            has_default_tunnel: config.flags.is_some(),
            is_incomplete: true,
            objects: shared.map(|(name, object)| (name.clone(), object.clone())).collect(),
            ..Self::default()
        }
    }

    /// The selections of this controller's classes, and with `any_controller` also of those that another may serve.
    pub(crate) fn selections(&self, any_controller: bool) -> impl Iterator<Item = Selection> {
        SOURCES.iter().flat_map(move |source| (source.tunnels)(self, any_controller))
    }

    /// The Tunnels that this controller's classes and Gateways use.
    #[must_use]
    pub fn tunnels(&self) -> BTreeSet<Key> {
        let tunnel = |selection| if let Selection::Tunnel(key) = selection { Some(key) } else { None };
        self.selections(false).filter_map(tunnel).collect()
    }
}
