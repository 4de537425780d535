//! Decides whether a tunnel's connectors have failed to apply its configuration, and when to ask Cloudflare again.
//!
//! Cloudflare accepts configurations that cloudflared rejects, such as one whose `caPool` file does not exist. A running
//! cloudflared then keeps its previous rules, and a new one answers 503. Both still pass their probes.

use std::collections::BTreeMap;
use std::time::Duration;

use kinds::json::{as_items, as_text};
use model::limits::{CONFIGURATION_CHECK_INTERVAL, CONFIGURATION_LAG_MAX, CONFIGURATION_RECHECK};
use serde_json::Value;

/// How far the connectors of one tunnel are behind its configuration. Times are measured from any fixed start.
#[derive(Clone, Debug)]
pub struct Lag {
    /// The version of the configuration when it was last passed in.
    version: i64,
    next_check: Duration,
    /// When each connector, by its ID and applied version, was first seen behind.
    behind: BTreeMap<(String, i64), Duration>,
    is_lagging: Option<bool>,
}

impl Default for Lag {
    fn default() -> Self {
        Self { version: 0, next_check: CONFIGURATION_RECHECK, behind: BTreeMap::new(), is_lagging: None }
    }
}

impl Lag {
    /// Whether a connector has been behind for [`CONFIGURATION_LAG_MAX`]. `None` until that is known, so that a restart
    /// does not withdraw a warning.
    #[must_use]
    pub const fn is_lagging(&self) -> Option<bool> {
        self.is_lagging
    }

    /// Records the configuration's version, and returns whether to list the connectors now. If so, the next check is
    /// scheduled as if the list failed.
    pub fn begin_check(&mut self, version: i64, now: Duration) -> bool {
        if version != self.version {
            self.version = version;
            self.next_check = self.next_check.min(now + CONFIGURATION_RECHECK);
        }
        let is_due = now >= self.next_check;
        if is_due {
            self.next_check = now + CONFIGURATION_CHECK_INTERVAL;
        }
        is_due
    }

    /// Records Cloudflare's list of the tunnel's connectors.
    pub fn observe(&mut self, connectors: &Value, now: Duration) {
        let before = std::mem::take(&mut self.behind);
        for connector in as_items(connectors) {
            // Cloudflare does not document when it omits the version, so a missing one is no fault.
            let Some(applied) = connector["config_version"].as_i64() else { continue };
            if applied < self.version && is_connected(connector) {
                let key = (as_text(&connector["id"]).to_owned(), applied);
                let since = before.get(&key).copied().unwrap_or(now);
                self.behind.insert(key, since);
            }
        }
        let Some(since) = self.behind.values().min() else {
            self.is_lagging = Some(false);
            return;
        };
        if now >= *since + CONFIGURATION_LAG_MAX {
            self.is_lagging = Some(true);
        }
        self.next_check = now + CONFIGURATION_RECHECK;
    }
}

/// Cloudflare lists a stopped cloudflared for a while, with its connections waiting for it to reconnect.
fn is_connected(connector: &Value) -> bool {
    as_items(&connector["conns"]).iter().any(|connection| connection["is_pending_reconnect"] != true)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Polls for ten minutes. Returns the second of the first warning, and the number of lists.
    fn poll(connector: impl Fn(u64) -> Value, version: impl Fn(u64) -> i64) -> (Option<u64>, usize) {
        let (mut lag, mut warned, mut lists) = (Lag::default(), None, 0);
        for second in (0..600).step_by(10) {
            let now = Duration::from_secs(second);
            if lag.begin_check(version(second), now) {
                lag.observe(&json!([connector(second)]), now);
                lists += 1;
            }
            warned = warned.or((lag.is_lagging() == Some(true)).then_some(second));
        }
        (warned, lists)
    }

    fn at(version: Value) -> Value {
        json!({ "id": "a", "config_version": version, "conns": [{}] })
    }

    #[test]
    fn a_connector_that_stays_behind_is_reported_after_two_minutes() {
        assert_eq!(poll(|_| at(json!(1)), |second| if second < 100 { 1 } else { 2 }).0, Some(250));
        assert_eq!(poll(|_| at(json!(-1)), |_| 1).0, Some(150));
    }

    #[test]
    fn a_connector_in_sync_costs_one_call_in_five_minutes() {
        assert_eq!(poll(|_| at(json!(1)), |_| 1), (None, 2));
    }

    #[test]
    fn a_missing_version_a_stopped_connector_and_constant_edits_are_no_lag() {
        assert_eq!(poll(|_| at(Value::Null), |_| 2).0, None);
        let stopped = json!({ "id": "a", "config_version": 1, "conns": [{ "is_pending_reconnect": true }] });
        assert_eq!(poll(|_| stopped.clone(), |_| 2).0, None);
        assert_eq!(poll(|second| at(json!(second)), |second| second.cast_signed() + 1).0, None);
    }
}
