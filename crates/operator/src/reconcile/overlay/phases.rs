//! Simulates writes to rules in a dry run, and decides which of them Cloudflare is asked to validate.

use cf_api::error::ApiError;
use kinds::Reason;
use model::placeholder::is_placeholder_id;
use model::{Act, EntryPoint, ListedRule, MemberId, ReadResponse, Snapshot, UnitKey, Write};
use resources::shape::validation_request;
use serde_json::Value;

use super::{Inner, SimulatedWrites, absent};
use crate::cache::Cache;

/// The rules of one zone and phase, before and after the planned writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseOrder {
    /// The zone's name.
    pub zone: String,
    /// The phase's name.
    pub phase: &'static str,
    /// The rules that Cloudflare has now, in order.
    pub before: Vec<ListedRule>,
    /// The rules that it would have, in order.
    pub after: Vec<ListedRule>,
}

impl SimulatedWrites {
    /// Returns an empty overlay. If `validates_rules` is true, rules are sent to Cloudflare for validation.
    #[must_use]
    pub fn new(validates_rules: bool) -> Self {
        Self { validates_rules, ..Self::default() }
    }

    /// Returns the order of each phase that has a planned write.
    #[must_use]
    pub fn phases(&self) -> Vec<PhaseOrder> {
        let mut phases: Vec<_> = self.lock().phases.values().map(|(_, order)| order.clone()).collect();
        phases.sort_by(|a, b| (&a.zone, a.phase).cmp(&(&b.zone, b.phase)));
        phases
    }

    /// Returns the rules that should have been validated but could not be.
    #[must_use]
    pub fn unvalidated(&self) -> Vec<MemberId> {
        self.predicted(|predicted| predicted.unvalidated.iter().cloned().collect())
    }

    /// Answers the read of an entry point that the dry run has written.
    pub(super) fn written_entry_point(&self, unit: &UnitKey) -> Option<ReadResponse> {
        let (entry_point, _) = self.lock().phases.get(unit).cloned()?;
        Some(if entry_point.is_null() { absent() } else { ReadResponse::One(entry_point) })
    }

    /// Returns the request that validates an act. A rule cannot be validated while its zone, or a list that it uses,
    /// exists only in the plan.
    pub(crate) fn validation(&self, snapshot: &Snapshot, act: &Act, cache: &Cache) -> Option<Act> {
        let part =
            act.parts.first().filter(|part| matches!(part.write, Write::Create(_) | Write::Update(..)))?;
        let member = snapshot.members.get(&part.member)?;
        if !self.validates_rules || !member.kind.traits().has_dry_run {
            return None;
        }
        let mut lists = cache.lists_named(&member.kind.lists(&member.object)).into_iter();
        let uses_new_list =
            lists.any(|list| cache.external_id(list.kind, &list.key).is_none_or(is_placeholder_id));
        let request = validation_request(snapshot, act).filter(|_| !uses_new_list);
        if request.is_none() {
            self.predicted(|predicted| predicted.unvalidated.insert(part.member.clone()));
        }
        request
    }

    /// Returns true if a validation failed only because of rules that the plan deletes or changes, and that Cloudflare
    /// still has. The rule is then reported as not validated.
    pub(crate) fn explains(&self, snapshot: &Snapshot, act: &Act, error: &ApiError) -> bool {
        let Some((id, member)) =
            act.parts.first().and_then(|part| snapshot.members.get_key_value(&part.member))
        else {
            return false;
        };
        let has_deleted = self.lock().phases.get(&snapshot.unit).is_some_and(|(_, order)| {
            order.before.iter().any(|rule| !order.after.iter().any(|kept| kept.id == rule.id))
        });
        // Conflicts within the entry point have been checked against its predicted state.
        let mut conflicts = member.kind.errors.iter().filter(|rule| rule.reason == Reason::RulesetConflict);
        let is_conflict = conflicts.any(|rule| rule.code.is_some_and(|code| error.has_code(code)));
        let explains = is_conflict || error.exceeds_quota() && has_deleted;
        if explains {
            self.predicted(|predicted| predicted.unvalidated.insert(id.clone()));
        }
        explains
    }
}

impl Inner {
    /// Stores the predicted response to a write.
    pub(super) fn write_entry_point(&mut self, snapshot: &Snapshot, result: &Value) {
        let UnitKey::Phase { phase, .. } = snapshot.unit else { return };
        let (entry_point, order) = self.phases.entry(snapshot.unit.clone()).or_insert_with(|| {
            let mut zones = snapshot.members.values().filter_map(|member| {
                member.related.references.get(member.kind.parent()?.field)?.found()?.spec_str("/name")
            });
            let (zone, before) =
                (zones.next().unwrap_or_default().to_owned(), snapshot.phase.entry_point.seen());
            (Value::Null, PhaseOrder { zone, phase, before: snapshot.phase.list(before), after: Vec::new() })
        });
        order.after = snapshot.phase.list(EntryPoint::parse(result.clone()).as_ref());
        entry_point.clone_from(result);
    }
}
