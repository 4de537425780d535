//! Reads whether a tunnel is connected.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::Value;

use crate::limits::{FAILOVER_AFTER, FAILOVER_POLL_INTERVAL, POLL_INTERVAL_MIN, SWITCH_AFTER};
use crate::registry::{Note, Registry};

/// Whether a tunnel has a cloudflared, and for how long that has been so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Connection {
    /// The tunnel is deleted.
    Deleted,
    /// It has had none for `FAILOVER_AFTER`.
    LongDown,
    /// It has none.
    Down,
    /// It has one.
    Up,
    /// It has had one for `FAILOVER_AFTER`.
    Steady,
    /// It has had one for `SWITCH_AFTER`.
    Proven,
}

impl Connection {
    /// Reads an item of the list of tunnels.
    pub fn of(tunnel: &Value, now: Timestamp) -> Self {
        let age = |field: &str| -> Duration {
            let time =
                tunnel[field].as_str().or(tunnel["created_at"].as_str()).and_then(|time| time.parse().ok());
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

/// Returns how often a standby lists the tunnels.
#[must_use]
pub const fn poll_interval(registry: &Registry) -> Duration {
    if registry.identity.fails_over { FAILOVER_POLL_INTERVAL } else { POLL_INTERVAL_MIN }
}

/// Returns true if the object of one of this cluster's resources points at a peer's tunnel.
#[must_use]
pub fn has_standby_resources(registry: &Registry) -> bool {
    registry.all_noted(Note::ServingTunnel).next().is_some()
}

/// Reduces a list of tunnels to those between which the objects of resources can move.
pub fn connections(
    registry: &Registry,
    tunnels: impl Iterator<Item = Value>,
    now: Timestamp,
) -> BTreeMap<u64, Connection> {
    let noted = registry.all_noted(Note::OwnTunnel).chain(registry.all_noted(Note::ServingTunnel));
    let noted = BTreeSet::from_iter(noted);
    let all = tunnels
        .filter_map(|tunnel| Some((registry.tunnel(tunnel["id"].as_str()?), Connection::of(&tunnel, now))));
    all.filter(|(tunnel, _)| noted.contains(tunnel)).collect()
}
