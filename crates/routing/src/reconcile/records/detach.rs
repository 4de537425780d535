//! Lets a zone go on without the hosts whose DNS write is slow.
//!
//! The reconcile that sent the write is *detached*: it keeps only those hosts, and waits for the response. Other
//! reconciles skip them until it ends, so a host's next write cannot overtake its previous one.

use std::collections::BTreeMap;

use kinds::Key;
use kinds::hooks::domain_name::in_zone;
use kinds::names::ADOPT_ID;
use model::dns::batches::full_zone_text;
use model::dns::{HostPlan, RecordWrite};
use model::resources::Resources;
use model::{MemberId, Projection};

use super::{Records, UnitContext};
use crate::index::Index;

impl Records {
    /// Restricts this reconcile to the hosts that are being written. Returns its new name in the work queue.
    pub(super) fn keep_only_sending(&mut self, cx: &mut UnitContext<'_>) -> Option<MemberId> {
        let plans = self.batches.sending.clone();
        let name = Projection::HostRecords.member(Key::new(&plans.first()?.host, &self.facts.zone.id));
        self.store_batches(cx);
        self.batches.keep_only_sending();
        let last = self.last(cx.index);
        last.desired_digest = None;
        last.detached.insert(name.clone(), plans);
        self.detached = Some(name.clone());
        Some(name)
    }

    /// Stores which writes were rejected or hung, except for the hosts of other reconciles.
    pub(super) fn store_batches(&self, cx: &mut UnitContext<'_>) {
        let last = self.last(cx.index);
        let kept = self.detached.as_ref().and_then(|name| last.detached.get(name));
        let is_own = |host: &String| match kept {
            Some(plans) => plans.iter().any(|plan| plan.host == *host),
            None => !self.elsewhere.contains(host),
        };
        replace(&mut last.refused, &self.batches.refused, is_own);
        replace(&mut last.doubted, &self.batches.doubted, is_own);
        replace(&mut last.hung, &self.batches.hung, is_own);
        let was_full = std::mem::replace(&mut last.full, self.batches.full.clone()).is_some();
        last.refused_at = if self.batches.is_asked { Some(cx.now) } else { last.refused_at };
        if let Some(full) = self.batches.full.as_ref().filter(|_| !was_full) {
            cx.effects.warnings.push(full_zone_text(&self.facts.zone.name, full.limit));
        }
    }
}

fn replace<V: Clone>(
    all: &mut BTreeMap<String, V>,
    new: &BTreeMap<String, V>,
    is_own: impl Fn(&String) -> bool,
) {
    all.retain(|host, _| !is_own(host));
    all.extend(new.clone().into_iter().filter(|(host, _)| is_own(host)));
}

impl Index {
    /// The detached reconcile that a new DNSRecord of this zone must wait for, because it could otherwise take a name
    /// or adopt a record that is being written.
    #[must_use]
    pub fn awaited_write(&self, zone: &str, record: &MemberId, cache: &dyn Resources) -> Option<MemberId> {
        let detached = &self.memory().records.get(zone)?.detached;
        if detached.is_empty() || cache.external_id(record.kind, &record.key).is_some() {
            return None;
        }
        let record = cache.get(record.kind, &record.key);
        let record = record.found()?;
        let name = in_zone(record.spec_str("/name")?, &self.zone(zone)?.1.zone.name).ok()?;
        let is_address = record.spec_str("/type").is_some_and(model::dns::is_address);
        let adopts = |write: &RecordWrite| match write {
            RecordWrite::Update { id, .. } | RecordWrite::Delete { id, .. } => {
                record.metadata.annotations.get(ADOPT_ID) == Some(id)
            }
            RecordWrite::Create(_) => false,
        };
        let collides = |plan: &HostPlan| is_address && plan.host == name || plan.writes.iter().any(adopts);
        detached.iter().find(|(_, plans)| plans.iter().any(collides)).map(|(name, _)| name.clone())
    }
}
