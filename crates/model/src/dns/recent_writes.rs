//! Detects a list of records that lacks a recent write. Planning from such a list would repeat or undo the write.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde_json::Value;

use super::plan::HostPlan;
use super::record::{LiveRecord, is_address};
use super::write::RecordWrite;
use crate::limits::{CATCH_UP_DELAY, READS_MAY_LAG};

/// The last writes for each host of a zone. Times are counted from the start of the process.
#[derive(Clone, Debug, Default)]
pub struct RecentWrites(BTreeMap<String, HostWrites>);

#[derive(Clone, Debug)]
struct HostWrites {
    at: Duration,
    effects: Box<[Effect]>,
}

/// The part of a [`RecordWrite`] by which a later list is known to include it.
#[derive(Clone, Debug)]
enum Effect {
    Created { name: Box<str> },
    Updated { id: Box<str>, address: Option<Box<str>> },
    Deleted { id: Box<str> },
}

impl Effect {
    fn of(write: &RecordWrite) -> Self {
        match write {
            RecordWrite::Create(desired) => Self::Created { name: desired.name.as_str().into() },
            RecordWrite::Delete { id, .. } => Self::Deleted { id: id.as_str().into() },
            RecordWrite::Update { id, kind, fields, .. } => {
                // Only addresses are compared. Cloudflare reformats TXT contents, and an ownership TXT record changes only
                // together with its address.
                let content = fields.get("content").and_then(Value::as_str);
                let address = if is_address(kind) { content.map(Box::from) } else { None };
                Self::Updated { id: id.as_str().into(), address }
            }
        }
    }
}

impl RecentWrites {
    /// Notes that these plans have been applied.
    pub fn add(&mut self, plans: &[HostPlan], now: Duration) {
        for plan in plans {
            let effects = plan.writes.iter().map(Effect::of).collect();
            self.0.insert(plan.host.clone(), HostWrites { at: now, effects });
        }
    }

    /// Forgets the writes that a list requested at this time must include. If it lacks one, someone else has undone it.
    pub fn expire(&mut self, requested_at: Duration) {
        self.0.retain(|_, writes| requested_at < writes.at + READS_MAY_LAG);
    }

    /// Returns how long to wait before listing again, if `live` lacks a write to a host that is not `ignored`.
    pub fn relist_delay(
        &self,
        live: &[LiveRecord],
        ignored: &BTreeSet<String>,
        now: Duration,
    ) -> Option<Duration> {
        let by_id = LazyCell::new(|| BTreeMap::from_iter(live.iter().map(|record| (&*record.id, record))));
        let names = LazyCell::new(|| BTreeSet::from_iter(live.iter().map(|record| &*record.name)));
        let is_listed = |effect: &Effect| match effect {
            Effect::Created { name } => names.contains(&**name),
            Effect::Deleted { id } => !by_id.contains_key(&**id),
            Effect::Updated { id, address: None } => by_id.contains_key(&**id),
            Effect::Updated { id, address: Some(address) } => {
                by_id.get(&**id).is_some_and(|record| record.content == **address)
            }
        };
        let missing = self
            .0
            .iter()
            .filter(|(host, writes)| !ignored.contains(*host) && !writes.effects.iter().all(&is_listed));
        let age = missing.map(|(_, writes)| now.saturating_sub(writes.at)).min()?;
        // Waiting for the write's age doubles the delay each time.
        Some(age.min(READS_MAY_LAG.saturating_sub(age)).max(CATCH_UP_DELAY))
    }
}
