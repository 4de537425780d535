//! Decides which cluster's tunnel gets the traffic, if each cluster has its own. The CNAMEs of routes, DNSRecords with a
//! `tunnelRef` and private routes all ask here. "Host" stands for any of them.
//!
//! Silence alone moves nothing: a cluster whose operator is down may still serve. What counts is the state of the tunnels.

mod connection;
pub mod login_mark;
mod rules;

use std::collections::BTreeSet;

use kinds::Reason;
use kinds::names::ADOPTION_POLICY;

pub use self::connection::{Connection, connections, has_standby_resources, poll_interval};
pub use self::rules::{FailoverRule, Rules};
use crate::dns::{Served, Standby};
use crate::registry::{Cluster, Registry, Relation};

/// A tunnel, as far as one host is concerned.
#[derive(Clone, Debug)]
pub struct Tunnel {
    pub id: String,
    pub name: String,
    pub connection: Connection,
    pub rules: Rules,
}

/// One cluster and its tunnel, as far as one host is concerned.
#[derive(Clone, Debug)]
pub struct Site {
    pub tunnel: Tunnel,
    /// Names the cluster in a message.
    pub cluster: String,
    pub priority: i32,
    /// Whether the host's route or resource has an adoption policy.
    pub(crate) adopts: bool,
    /// The [`Registry::missing_service`] of each failing place, and whether the cluster has registered it.
    missing_services: Vec<(u64, bool)>,
    /// Whether the cluster has noted that it lacks a login, which the serving tunnel's rules may no longer show.
    pub has_missing_login: bool,
    /// Whether its route is paused or invalid. It then takes no host, although its rules can still be given one.
    pub is_held: bool,
    /// Whether the cluster is known to have given the host up.
    pub has_given_up: bool,
    /// Whether the cluster is a predecessor or forgotten.
    is_replaced: bool,
    /// Whether its operator has stopped.
    is_silent: bool,
}

/// What a cluster has registered about a host besides holding it.
pub struct Notes<'n> {
    pub adopts: bool,
    /// Whether it has registered this [`Registry::missing_service`].
    pub has_missing_service: &'n dyn Fn(u64) -> bool,
}

impl Site {
    /// Describes this cluster.
    pub fn own(registry: &Registry, tunnel: Tunnel, notes: &Notes<'_>) -> Self {
        let failing = tunnel.rules.failing().into_iter();
        let hashes = failing.map(|(host, path)| registry.missing_service(&tunnel.id, host, path));
        Self {
            missing_services: hashes.map(|hash| (hash, (notes.has_missing_service)(hash))).collect(),
            tunnel,
            cluster: "this cluster".to_owned(),
            priority: registry.identity.priority,
            // The annotation may be from before the cluster was forgotten.
            adopts: notes.adopts && !registry.has_rejoined(),
            has_missing_login: false,
            is_held: false,
            has_given_up: false,
            is_replaced: false,
            is_silent: false,
        }
    }

    /// Describes a peer. `object` is the host's entry. Without a `peer`, it is a forgotten one, which counts as an equal.
    pub fn of_peer(
        registry: &Registry,
        (peer, object): (Option<&Cluster>, u64),
        tunnel: Tunnel,
        notes: &Notes<'_>,
    ) -> Self {
        // A cluster for which a full zone has no record cannot ask whether a peer runs, so it goes by the tunnel.
        let seems_lost =
            registry.is_full && registry.own().is_none() && tunnel.connection == Connection::LongDown;
        let mut site = Self { adopts: notes.adopts, ..Self::own(registry, tunnel, notes) };
        site.cluster = peer.map_or("a forgotten cluster".to_owned(), |peer| format!("cluster {}", peer.name));
        site.is_silent = peer.is_none_or(|peer| registry.is_silent(peer) || !registry.may_be_serving(peer));
        if registry.read_error().is_some() || registry.loss().is_some() {
            // Without the registry, only the tunnels can be trusted.
            site.priority = i32::MAX;
            return site;
        }
        // A record without a priority counts as equal.
        site.priority = peer.and_then(|peer| peer.header).map_or(site.priority, |header| header.priority);
        site.has_given_up = peer.is_some_and(|peer| !peer.manages(object) && !registry.is_silent(peer));
        site.is_replaced =
            seems_lost || peer.is_none_or(|peer| registry.relation(peer) == Relation::Predecessor);
        site
    }

    pub fn is_down(&self) -> bool {
        self.tunnel.connection < Connection::Up
    }

    fn lacks_login_of(&self, serving: &Self) -> bool {
        self.has_missing_login || self.tunnel.rules.lack_login_of(&serving.tunnel.rules)
    }

    /// The failing places, except those with which the cluster took the host.
    fn lost_backends(&self) -> BTreeSet<rules::Place<'_>> {
        let failing = self.tunnel.rules.failing().into_iter().zip(&self.missing_services);
        failing.filter(|(_, (_, is_registered))| !is_registered).map(|(place, _)| place).collect()
    }

    /// Returns the missing Services that a serving cluster has registered and still lacks.
    pub fn registered_missing_services(&self) -> impl Iterator<Item = u64> {
        self.missing_services.iter().filter(|(_, is_registered)| *is_registered).map(|(hash, _)| *hash)
    }

    /// Returns the missing Services that this standby must register before it takes the host, so that they do not move it back.
    pub fn missing_services_beyond(&self, serving: &Self) -> Vec<u64> {
        let shared = serving.tunnel.rules.failing();
        let failing = self.tunnel.rules.failing().into_iter().zip(&self.missing_services);
        failing.filter(|(place, _)| !shared.contains(place)).map(|(_, (hash, _))| *hash).collect()
    }
}

/// Why a host moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    TunnelDeleted,
    GivenUp,
    BackendLost,
    Replaced,
    Priority,
    Adoption,
    Failover,
}

impl Move {
    /// Whether the serving cluster makes this move itself, so that it can remove its rules without a gap.
    pub const fn is_handover(self) -> bool {
        matches!(self, Self::GivenUp | Self::BackendLost)
    }

    /// Follows "because" in the Event.
    pub fn cause(self) -> String {
        match self {
            Self::TunnelDeleted => "the tunnel or the CNAME that served it was deleted".to_owned(),
            Self::GivenUp => "the cluster that served it has given it up".to_owned(),
            Self::BackendLost => "the cluster that served it has lost a backend or a path".to_owned(),
            Self::Replaced => "the cluster that served it is gone".to_owned(),
            Self::Priority => "this cluster has the higher priority".to_owned(),
            Self::Adoption => format!("it has annotation {ADOPTION_POLICY}"),
            Self::Failover => "the tunnel that served it has been down for two minutes".to_owned(),
        }
    }
}

/// Why a standby is not ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lack {
    Operator,
    UsableRoute,
    Connection,
    Backend,
    Login,
    KnownNamespace,
    SameNamespace,
    Path,
}

impl Lack {
    /// Follows "because" in the Event.
    const fn cause(self) -> &'static str {
        match self {
            Self::Operator => "its operator has stopped renewing its record",
            Self::UsableRoute => "its route is paused, invalid or in conflict",
            Self::Connection => "its tunnel has no connected cloudflared",
            Self::Backend => "its tunnel lacks a rule or a backend for the host",
            Self::Login => "its route lacks a login that the serving route has",
            Self::KnownNamespace => "the serving route has no backend, so it may be in another namespace",
            Self::SameNamespace => "its route is in another namespace than the serving one",
            Self::Path => "its tunnel lacks a path that the serving one has",
        }
    }
}

/// Says what a standby lacks to serve the host as well as the `serving` cluster does.
pub fn lack(serving: &Site, standby: &Site) -> Option<Lack> {
    let (theirs, own) = (&serving.tunnel.rules, &standby.tunnel.rules);
    obstacle(serving, standby).or_else(|| {
        if !own.failing().is_subset(&theirs.failing()) {
            return Some(Lack::Backend);
        }
        (!theirs.served().is_subset(&own.served())).then_some(Lack::Path)
    })
}

/// Says why a standby may not have the host, even if nobody else can serve it.
fn obstacle(serving: &Site, standby: &Site) -> Option<Lack> {
    let (theirs, own) = (&serving.tunnel.rules, &standby.tunnel.rules);
    if standby.is_silent {
        return Some(Lack::Operator);
    }
    if standby.is_down() {
        return Some(Lack::Connection);
    }
    if own.served().is_empty() || (!serving.is_down() && !own.failing().is_subset(&theirs.failing())) {
        return Some(Lack::Backend);
    }
    if standby.lacks_login_of(serving) {
        return Some(Lack::Login);
    }
    let (holders, claimants) = theirs.namespaces.as_ref().zip(own.namespaces.as_ref())?;
    if holders.is_empty() {
        // A rule that answers with an error does not show whose it is.
        let is_held = !theirs.failing().is_empty() && !serving.has_given_up && !serving.is_replaced;
        is_held.then_some(Lack::KnownNamespace)
    } else {
        let is_foreign = !claimants.is_empty() && holders.is_disjoint(claimants);
        is_foreign.then_some(Lack::SameNamespace)
    }
}

/// Returns why the host moves from the `serving` cluster to a standby, if it does. `fails_over` is the standby's `--failover`.
pub fn reason_to_move(serving: &Site, standby: &Site, fails_over: bool) -> Option<Move> {
    let (theirs, own) = (&serving.tunnel, &standby.tunnel);
    if theirs.connection == Connection::Deleted {
        return Some(Move::TunnelDeleted);
    }
    if obstacle(serving, standby).is_some() {
        return None;
    }
    // A standby with only some of the paths gets the host if nobody serves the others anyway, or if the user insists.
    let is_ready = lack(serving, standby).is_none();
    let has_lost_backend =
        theirs.rules.served().is_empty() || !serving.lost_backends().is_disjoint(&own.rules.served());
    let is_usable = is_ready || theirs.connection == Connection::LongDown;
    if serving.has_given_up {
        Some(Move::GivenUp)
    } else if is_ready && has_lost_backend {
        Some(Move::BackendLost)
    } else if serving.is_replaced && serving.is_down() {
        Some(Move::Replaced)
    } else if is_usable && standby.priority > serving.priority && own.connection == Connection::Proven {
        Some(Move::Priority)
    } else if standby.adopts && !serving.adopts && standby.priority >= serving.priority {
        Some(Move::Adoption)
    } else if fails_over && theirs.connection == Connection::LongDown && own.connection >= Connection::Steady
    {
        Some(Move::Failover)
    } else {
        None
    }
}

/// What becomes of a host that the serving cluster has given up, and that no standby can take now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Withdrawal {
    /// It stays with a closed rule, which keeps a standby from serving it without its login.
    Close,
    /// It stays until a standby is ready.
    Keep,
    /// No standby could serve it, so keeping it would protect nobody.
    Delete,
}

pub fn withdrawal(serving: &Site, standbys: &[Site]) -> Withdrawal {
    if standbys.iter().any(|standby| standby.lacks_login_of(serving)) {
        Withdrawal::Close
    } else if standbys
        .iter()
        .any(|standby| !standby.is_silent && standby.tunnel.connection > Connection::LongDown)
    {
        Withdrawal::Keep
    } else {
        Withdrawal::Delete
    }
}

/// Says whether a standby is ready, after this subject.
pub fn readiness(subject: &str, serving: &Site, standby: &Site) -> Standby {
    match lack(serving, standby) {
        _ if standby.is_held && !standby.is_silent => not_ready(subject, Lack::UsableRoute),
        Some(lack) => not_ready(subject, lack),
        None => Standby::new(Reason::StandbyReady, format!("{subject} is ready")),
    }
}

pub fn not_ready(subject: &str, lack: Lack) -> Standby {
    Standby::new(Reason::StandbyNotReady, format!("{subject} is not ready, because {}", lack.cause()))
}

/// Says where the host is served, and whether this cluster, its `standby`, would take it.
pub fn standby_state(registry: &Registry, serving: &Site, standby: &Site) -> Standby {
    let (cluster, Tunnel { name, rules, .. }) = (&serving.cluster, &serving.tunnel);
    let is_down = if serving.is_down() { ", which is down" } else { "" };
    let role =
        if standby.priority > serving.priority { "which has the higher priority" } else { "its standby" };
    let subject = format!("is served by {cluster} through tunnel {name:?}{is_down}; this cluster, {role},");
    let mut state = readiness(&subject, serving, standby);
    let own_places = &standby.tunnel.rules.served() | &standby.tunnel.rules.failing();
    state.served = if serving.is_down() {
        Served::Nowhere(Reason::TunnelDown)
    } else if rules.served().is_empty() || !rules.failing().is_disjoint(&own_places) {
        Served::Nowhere(Reason::BackendUnavailable)
    } else {
        Served::Elsewhere
    };
    if standby.is_held {
        return state;
    }
    if serving.is_down() && lack(serving, standby) == Some(Lack::Login) {
        state.text += &format!(
            "; add the login here, or delete tunnel {name:?} in the dashboard, which moves the host without its login"
        );
    } else if serving.adopts && standby.adopts && serving.priority == standby.priority {
        state.text +=
            &format!("; both have annotation {ADOPTION_POLICY}, so remove it there to move the host");
    } else if serving.is_down() && !registry.identity.fails_over {
        state.text +=
            "; to move the host, set --failover or a higher --cluster-priority here, or forget that cluster";
    }
    state
}
