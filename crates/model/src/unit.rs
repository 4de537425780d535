//! Defines units: the groups of Kubernetes resources that are reconciled together, such as all DNSRecords of one zone.
//!
//! Each resource in a unit is called a member. Members share Cloudflare reads and batched writes. Two reconciles of the
//! same unit never run concurrently.

use std::fmt;

use kinds::names::routing;
use kinds::{Key, Kind};
use serde::Serialize;

use crate::limits;

/// Identifies a member: one Kubernetes resource within a unit.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct MemberId {
    /// The kind's name.
    pub kind: &'static str,
    /// Namespace and name.
    pub key: Key,
}

impl MemberId {
    /// Creates the ID of the resource of `kind` with the given namespace and name.
    #[must_use]
    pub fn new(kind: &Kind, key: Key) -> Self {
        Self { kind: kind.name, key }
    }
}

impl fmt::Display for MemberId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind, self.key)
    }
}

/// A kind of routing state that is derived from many Kubernetes objects instead of one custom resource.
/// Reconciling it computes the desired state from all cached objects and compares that with the observed state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Projection {
    /// The ingress rules of a tunnel. Keyed by tunnel ID.
    TunnelRules,
    /// The tunnels that an edit of a route affects, if there are several. It has an empty key.
    AffectedTunnels,
    /// The DNS records of the route hosts in one zone. Keyed by zone ID.
    HostRecords,
    /// The results of the other projections, as reported on one route. Named by its source, and keyed like the route.
    Route(&'static str),
    /// The tunnel that serves routes, which is looked up or created. Keyed by tunnel name.
    Tunnel,
    /// The zones that route hosts can belong to. Keyed by account ID.
    HostZones,
    /// The connections of the tunnels between which hosts can move, if other clusters have their own. Keyed by account ID.
    PeerTunnels,
    /// The cloudflared connector that runs in the cluster. Keyed by tunnel ID.
    Connector,
    /// The annotation that records whether any Gateway is served. Keyed by the name of kflare's Lease.
    GatewayMarker,
    /// The AccessApplications that routes ask for with their annotation. It has an empty key.
    Logins,
    /// This cluster's records in the ownership registries of all accounts. It has an empty key.
    Registry,
}

impl Projection {
    /// The projections that all sources share.
    pub const SHARED: [Self; 9] = [
        Self::TunnelRules,
        Self::AffectedTunnels,
        Self::HostRecords,
        Self::Tunnel,
        Self::HostZones,
        Self::PeerTunnels,
        Self::Connector,
        Self::GatewayMarker,
        Self::Logins,
    ];

    /// The name used in member IDs, metrics and logs.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::TunnelRules => "TunnelRules",
            Self::AffectedTunnels => "AffectedTunnels",
            Self::HostRecords => "HostRecords",
            Self::Route(name) => name,
            Self::Tunnel => "IngressTunnel",
            Self::HostZones => "HostZones",
            Self::PeerTunnels => "PeerTunnels",
            Self::Connector => "Connector",
            Self::GatewayMarker => "GatewayMarker",
            Self::Logins => "Logins",
            Self::Registry => "Registry",
        }
    }

    /// The custom resource kind, if any, that writes to the same tunnel or zone from its own units.
    #[must_use]
    pub const fn beside(self) -> Option<&'static str> {
        match self {
            Self::TunnelRules => Some(routing::CONFIGURATION_KIND),
            Self::HostRecords => Some(routing::RECORD_KIND),
            Self::Route(_)
            | Self::AffectedTunnels
            | Self::Tunnel
            | Self::HostZones
            | Self::PeerTunnels
            | Self::Connector
            | Self::GatewayMarker
            | Self::Logins
            | Self::Registry => None,
        }
    }

    /// Returns the only member of this projection's unit, which represents the unit in the work queue.
    #[must_use]
    pub fn member(self, place: Key) -> MemberId {
        MemberId { kind: self.name(), key: place }
    }

    /// Returns the unit of this projection for the given key.
    #[must_use]
    pub fn unit(self, place: Key) -> UnitKey {
        UnitKey::Projection { of: self, place }
    }
}

/// Identifies a unit: the set of resources that one reconcile handles.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum UnitKey {
    /// A single resource that is reconciled on its own.
    Object(MemberId),
    /// All resources of one kind that share a parent in Cloudflare, such as the DNSRecords of a zone.
    Children {
        /// The kind's name.
        kind: &'static str,
        /// The parent's Cloudflare ID. A name is followed by its scope, as in `name/account/eu`.
        parent: String,
    },
    /// All rules of one zone and Rulesets API phase.
    Phase {
        /// The name of the phase's first kind. The members can be of others.
        kind: &'static str,
        /// The Cloudflare ID of the zone, or of the account for one of its phases.
        zone: String,
        /// The phase's name.
        phase: &'static str,
    },
    /// State that is derived from many Kubernetes objects, such as the rules of a tunnel.
    Projection {
        /// The kind of derived state.
        of: Projection,
        /// The key of the derived state. See [`Projection`] for the key that each variant uses.
        place: Key,
    },
}

impl UnitKey {
    /// Returns the maximum number of rounds in one reconcile.
    #[must_use]
    pub const fn rounds_max(&self) -> usize {
        if matches!(self, Self::Phase { .. }) { limits::PHASE_ROUNDS_MAX } else { limits::ROUNDS_MAX }
    }

    /// Returns the kind and parent ID of the Cloudflare state that this unit may share with a unit of another type.
    /// Units that return the same value run one at a time, so that each sees the other's writes.
    #[must_use]
    pub fn exclusion_key(&self) -> Option<(&'static str, &str)> {
        match self {
            Self::Object(_) | Self::Phase { .. } => None,
            Self::Children { kind, parent } => {
                Some((kinds::kind(kind).map_or(*kind, Kind::collection_name), parent))
            }
            Self::Projection { of, place } => Some((of.beside()?, &place.name)),
        }
    }
}

impl fmt::Display for UnitKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Object(member) => write!(f, "{member}"),
            Self::Children { kind, parent } => write!(f, "{kind} of {parent}"),
            Self::Phase { zone, phase, .. } => write!(f, "{phase} of {zone}"),
            Self::Projection { of, place } => write!(f, "{} {place}", of.name()),
        }
    }
}
