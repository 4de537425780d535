//! Decides which cluster's tunnel a host's CNAME points at, if each cluster has its own.
//!
//! Silence alone moves nothing: a cluster whose operator is down may still serve. What counts is the state of the tunnels.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;
use kinds::names::ADOPTION_POLICY;
use serde_json::Value;

use crate::limits::{FAILOVER_AFTER, SWITCH_AFTER};

/// Whether a tunnel has a cloudflared, and for how long that has been so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Connection {
    /// The tunnel is deleted.
    Deleted,
    /// It has had none for [`FAILOVER_AFTER`].
    LongDown,
    Down,
    Up,
    /// It has had one for [`FAILOVER_AFTER`].
    Steady,
    /// It has had one for [`SWITCH_AFTER`].
    Proven,
}

impl Connection {
    /// Reads an item of the list of tunnels.
    pub(crate) fn of(tunnel: &Value, now: Timestamp) -> Self {
        let age = |field: &str| -> Duration {
            let time =
                tunnel[field].as_str().or(tunnel["created_at"].as_str()).and_then(|it| it.parse().ok());
            now.duration_since(time.unwrap_or(now)).try_into().unwrap_or_default()
        };
        match tunnel["status"].as_str() {
            _ if !tunnel["deleted_at"].is_null() => Self::Deleted,
            Some("healthy" | "degraded") if age("conns_active_at") >= SWITCH_AFTER => Self::Proven,
            Some("healthy" | "degraded") if age("conns_active_at") >= FAILOVER_AFTER => Self::Steady,
            Some("healthy" | "degraded") => Self::Up,
            Some("down" | "inactive") if age("conns_inactive_at") >= FAILOVER_AFTER => Self::LongDown,
            _ => Self::Down,
        }
    }
}

/// The rules of one host in one tunnel, by their paths.
#[derive(Clone, Debug, Default)]
pub(crate) struct HostRules {
    /// The paths with a backend.
    pub(crate) served: BTreeSet<String>,
    /// The paths without one.
    pub(crate) failing: BTreeSet<String>,
    /// The paths that need a login, or are closed until it exists.
    pub(crate) protected: BTreeSet<String>,
    /// The namespaces of the backends. `None` unless hosts belong to namespaces.
    pub(crate) namespaces: Option<BTreeSet<String>>,
}

impl HostRules {
    /// Whether these rules would answer a request without the login that the `serving` ones ask for.
    fn opens(&self, serving: &Self) -> bool {
        let public = &self.served - &self.protected;
        if serving.protected.is_empty() || public.is_empty() {
            return false;
        }
        // A public path also gets the requests for a protected one that has no rule of its own.
        let was_public = &(&serving.served | &serving.failing) - &serving.protected;
        !public.is_subset(&was_public) || !serving.protected.is_subset(&self.protected)
    }
}

/// One cluster and its tunnel, as far as one host is concerned.
#[derive(Clone, Debug)]
pub(crate) struct Site {
    pub(crate) connection: Connection,
    pub(crate) rules: HostRules,
    pub(crate) priority: i32,
    /// Whether the host's route has an adoption policy.
    pub(crate) adopts: bool,
    /// Whether the cluster is known to have given the host up.
    pub(crate) has_given_up: bool,
    /// Whether the cluster is a predecessor or forgotten.
    pub(crate) is_replaced: bool,
}

/// Why a host moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Move {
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
    pub(crate) const fn is_handover(self) -> bool {
        matches!(self, Self::GivenUp | Self::BackendLost)
    }

    /// Follows "because" in the Event.
    pub(crate) fn cause(self) -> String {
        match self {
            Self::TunnelDeleted => "the tunnel or the CNAME that served it was deleted".to_owned(),
            Self::GivenUp => "the cluster that served it has given it up".to_owned(),
            Self::BackendLost => "the cluster that served it has lost a backend or a path".to_owned(),
            Self::Replaced => "the cluster that served it is gone".to_owned(),
            Self::Priority => "this cluster has the higher priority".to_owned(),
            Self::Adoption => format!("its route has annotation {ADOPTION_POLICY}"),
            Self::Failover => "the tunnel that served it has been down for two minutes".to_owned(),
        }
    }
}

/// Says what a standby lacks to serve the host as well as the `serving` cluster does.
pub(crate) fn lack(serving: &Site, standby: &Site) -> Option<&'static str> {
    let lacks_paths = !serving.rules.served.is_subset(&standby.rules.served);
    obstacle(serving, standby).or(lacks_paths.then_some("its tunnel lacks a path that the serving one has"))
}

/// Says why a standby may not have the host, even if nobody else can serve it.
fn obstacle(serving: &Site, standby: &Site) -> Option<&'static str> {
    let (theirs, own) = (&serving.rules, &standby.rules);
    if standby.connection < Connection::Up {
        return Some("its tunnel has no connected cloudflared");
    }
    if own.served.is_empty() || !own.failing.is_subset(&theirs.failing) {
        return Some("its tunnel lacks a rule or a backend for the host");
    }
    if own.opens(theirs) {
        return Some("its route lacks a login that the serving route has");
    }
    let (holders, claimants) = theirs.namespaces.as_ref().zip(own.namespaces.as_ref())?;
    if holders.is_empty() {
        // A rule that answers with an error does not show whose it is.
        let is_held = !theirs.failing.is_empty() && !serving.has_given_up && !serving.is_replaced;
        is_held.then_some("the serving route has no backend, so it may be in another namespace")
    } else {
        let is_foreign = !claimants.is_empty() && holders.is_disjoint(claimants);
        is_foreign.then_some("its route is in another namespace than the serving one")
    }
}

/// Returns why the host moves from the `serving` cluster to a standby, if it does. `fails_over` is the standby's `--failover`.
pub(crate) fn reason_to_move(serving: &Site, standby: &Site, fails_over: bool) -> Option<Move> {
    if serving.connection == Connection::Deleted {
        return Some(Move::TunnelDeleted);
    }
    if obstacle(serving, standby).is_some() {
        return None;
    }
    // A standby with only some of the paths gets the host if nobody serves the others anyway, or if the user insists.
    let is_ready = lack(serving, standby).is_none();
    let has_lost_backend =
        serving.rules.served.is_empty() || !serving.rules.failing.is_disjoint(&standby.rules.served);
    if serving.has_given_up {
        Some(Move::GivenUp)
    } else if is_ready && has_lost_backend {
        Some(Move::BackendLost)
    } else if serving.is_replaced && serving.connection < Connection::Up {
        Some(Move::Replaced)
    } else if is_ready && standby.priority > serving.priority && standby.connection == Connection::Proven {
        Some(Move::Priority)
    } else if standby.adopts && !serving.adopts && standby.priority >= serving.priority {
        Some(Move::Adoption)
    } else if fails_over
        && serving.connection == Connection::LongDown
        && standby.connection >= Connection::Steady
    {
        Some(Move::Failover)
    } else {
        None
    }
}
