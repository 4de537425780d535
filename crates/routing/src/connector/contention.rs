//! Detects fields of a connector that another controller keeps changing back, and backs off from restoring them.
//!
//! Restores are counted per field and desired value. A manual edit of another field, a new token and changed settings
//! are therefore never delayed.

use std::collections::BTreeMap;
use std::time::Duration;

use kinds::Reason;
use kinds::names::CONFIGURATION_APPLIED;
use model::Event;
use model::limits::{CONNECTOR_POLL_INTERVAL, CONTESTED_AFTER, CONTESTED_MEMORY, CONTESTED_PAUSE_MAX};

use super::step::{Apply, Difference, Target};

/// The recent restores of one connector's fields. Times are measured from any fixed start.
#[derive(Clone, Debug, Default)]
pub struct Contention {
    now: Duration,
    fields: BTreeMap<(Target, String, String), Restores>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Restores {
    count: u32,
    /// The earliest time of the next restore.
    next: Duration,
}

impl Contention {
    /// Sets the current time, and forgets fields that have stayed in sync.
    pub fn advance(&mut self, now: Duration) {
        self.now = now;
        self.fields.retain(|_, restores| now < restores.next + CONTESTED_MEMORY);
    }

    /// Records an apply that succeeded. Returns a Warning if a field has just become contested.
    pub fn applied(&mut self, apply: &Apply) -> Option<Event> {
        let mut contested = None;
        for difference in &apply.why {
            // kflare itself adds and removes this annotation, as often as a configuration is rejected.
            if difference.path.ends_with(CONFIGURATION_APPLIED) {
                continue;
            }
            let restores = self.fields.entry(field(apply.target, difference)).or_default();
            restores.count = restores.count.saturating_add(1);
            restores.next = self.now + pause(restores.count);
            if restores.count == CONTESTED_AFTER {
                contested = contested.or(Some(difference));
            }
        }
        contested.map(|difference| warning(apply, difference))
    }

    pub(super) fn defers(&self, target: Target, difference: &Difference) -> bool {
        self.fields.get(&field(target, difference)).is_some_and(|restores| self.now < restores.next)
    }
}

fn field(target: Target, difference: &Difference) -> (Target, String, String) {
    (target, difference.path.clone(), difference.to.clone())
}

/// Returns the pause after a field was restored `count` times.
fn pause(count: u32) -> Duration {
    count.checked_sub(CONTESTED_AFTER).map_or(Duration::ZERO, |beyond| {
        CONNECTOR_POLL_INTERVAL
            .saturating_mul(2_u32.saturating_pow(beyond.saturating_add(1)))
            .min(CONTESTED_PAUSE_MAX)
    })
}

fn warning(Apply { target, key, .. }: &Apply, difference: &Difference) -> Event {
    let who = difference.manager.as_ref();
    let who = who.map_or_else(|| "another client".to_owned(), |name| format!("field manager {name:?}"));
    let advice = match difference.path.as_str() {
        "spec.replicas" => "set --cloudflared-replica-count=external to leave the count to it",
        _ => "stop it from managing the object, or set the same value in kflare's cloudflared settings",
    };
    let note = format!(
        "{who} keeps changing {} of {target} {key}, so kflare restores it less and less often; {advice}",
        difference.path
    );
    Event { normal: false, reason: Reason::FieldConflict, note, finding: None }
}
