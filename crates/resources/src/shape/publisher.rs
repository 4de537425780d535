//! Reports the result of a DNSPublisher, whose reads and writes `publisher` has planned before.

use cf_api::sanitize::one_line;
use kinds::Reason;
use kinds::names::FILTERS_APPLIED;
use model::dns::hosts_down::HostsDown;
use model::dns::published::STATUS_FIELD;
use model::limits::{MESSAGE_BYTES_MAX, PROBLEMS_SHOWN};
use model::published::{FilterState, Problem};
use model::{Member, Snapshot, remove};
use serde_json::{Value, json};

use super::driver::Driver;
use super::object;

pub(super) const DRIVER: Driver = Driver {
    reads: |_| Vec::new(),
    remark,
    recheck: |snapshot| snapshot.members.values().find_map(|it| it.published.as_ref()?.recheck),
    ..object::DRIVER
};

fn remark(_: &Snapshot, member: &Member) -> Option<String> {
    let (first, others) = member.published.as_ref()?.problems.split_first()?;
    let object = first.object.as_ref().map(|it| format!("{it}: ")).unwrap_or_default();
    let more = (!others.is_empty())
        .then(|| format!(" (and {} more, which `kflare plan --all` lists)", others.len()));
    Some(format!("{object}{}{}", first.message, more.unwrap_or_default()))
}

/// Writes the published records, the number of hosts and the warnings.
pub(crate) fn record(member: &Member, status: &mut Value) {
    let Some(published) = &member.published else { return };
    match &published.records {
        Some(Value::Null) => drop(remove(status, &format!("/{STATUS_FIELD}"))),
        Some(records) => status[STATUS_FIELD] = records.clone(),
        None => {}
    }
    if let Some(hosts) = published.hosts {
        status["hosts"] = json!(hosts);
    }
    if !published.has_problems_listed() {
        return;
    }
    let shown = |Problem { object, host, reason, message, .. }: &Problem| {
        let object = object.as_ref().map(ToString::to_string).unwrap_or_default();
        json!({ "object": object, "host": host, "reason": reason.name(), "message": message })
    };
    let most = if published.is_preview { usize::MAX } else { PROBLEMS_SHOWN };
    status["problems"] = published.problems.iter().take(most).map(shown).collect();
    // A CRD that cannot store the records would drop this too, so that the status would never be in sync.
    HostsDown::record(if published.records.is_some() { &published.problems } else { &[] }, status);
}

/// Writes the condition `FiltersApplied`. `since` returns the transition time for one of its states.
pub(crate) fn record_filters(member: &Member, status: &mut Value, since: impl Fn(&str) -> Value) {
    let Some(published) = &member.published else { return };
    let Some(conditions) = status.get_mut("conditions").and_then(Value::as_array_mut) else { return };
    let (state, reason, message) = match &published.filters {
        FilterState::Unknown => return,
        FilterState::Harmless => return conditions.retain(|condition| condition["type"] != FILTERS_APPLIED),
        FilterState::Applied => ("True", Reason::Synced, "no record is kept because of a filter"),
        FilterState::Held(warning) => ("False", Reason::FilterMatchesNothing, warning.as_str()),
    };
    let condition = json!({
        "type": FILTERS_APPLIED,
        "status": state,
        "reason": reason.name(),
        "message": one_line(message, MESSAGE_BYTES_MAX),
        "observedGeneration": member.object.metadata.generation,
        "lastTransitionTime": since(state),
    });
    match conditions.iter_mut().find(|old| old["type"] == FILTERS_APPLIED) {
        Some(old) => *old = condition,
        None => conditions.push(condition),
    }
}
