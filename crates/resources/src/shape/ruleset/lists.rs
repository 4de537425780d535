//! Holds a rule back until the lists that it uses have their first items. A list is created empty, and a rule such as
//! `not ip.src in $office` would then match every visitor.

use kinds::{Kind, Reason, Resource};
use model::access::account_of;
use model::member::SYNCED_HASH;
use model::{CreateIntent, Hold, Member, MemberId, Snapshot, policy};

use super::arrange::spec_priority;
use super::exception::is_exception;
use crate::ownership::synced::was_in_sync;

/// Returns true for a list resource whose status shows neither its current items nor those of an earlier spec.
#[must_use]
pub fn lacks_first_items(kind: &Kind, list: &Resource) -> bool {
    if kind.list_name.is_none() {
        return false;
    }
    let count = || {
        let wire = kind.fields.iter().find_map(|field| field.own_call?.read?.count)?;
        list.status.pointer(kind.status.iter().find(|field| field.wire == wire)?.status)?.as_u64()
    };
    let is_ready = list.ready() == Some("True");
    let is_current = is_ready && list.observed_generation() == Some(list.metadata.generation);
    let had_items = (is_ready || list.status.get(SYNCED_HASH).is_some()) && count() > Some(0);
    // The status may still describe a list that was deleted in Cloudflare.
    let is_recreated =
        kind.identity.label.and_then(|label| list.label(label)) != list.status_str(kind.identity.status);
    is_recreated || !(is_current || had_items)
}

/// Fails if the rule must not be written yet, because it or an earlier rule that exempts visitors from it waits for a
/// list, or because that rule's write is hanging or being retried. Only its own namespace counts, so that one tenant cannot hold up another.
pub(super) fn ensure_filled(snapshot: &Snapshot, rule: &Member) -> Result<(), Hold> {
    ensure_own_filled(rule)?;
    let rank = |rule: &Member| (spec_priority(rule), !is_exception(rule), rule.object.key());
    let is_awaited = |other: &Member| {
        let object = &other.object;
        (is_exception(other) || object.spec["ruleset"] == "current" || object.spec["phase"] == "current")
            && object.spec["enabled"] != false
            && !object.is_deleting()
            && object.metadata.namespace == rule.object.metadata.namespace
            && rank(other) < rank(rule)
            && !was_in_sync(other)
    };
    let waits = |(id, other): (&MemberId, &Member)| {
        let (reason, state) = match ensure_own_filled(other) {
            Err(_) => (Reason::IPListNotReady, "waits for its list"),
            Ok(()) if has_open_write(other) => (Reason::APIError, "is still being written"),
            Ok(()) => return None,
        };
        let advice = "if this lasts, check its Ready condition, or order this rule before it";
        Some(Hold::new(reason, format!("{id} exempts visitors from this rule and {state}; {advice}")))
    };
    let hold = snapshot.members.iter().filter(|(_, other)| is_awaited(other)).find_map(waits);
    hold.filter(|_| !is_exception(rule) && !was_in_sync(rule) && !policy::is_observed(rule))
        .map_or(Ok(()), Err)
}

fn has_open_write(rule: &Member) -> bool {
    let has_failed = |reason| match &rule.progress.hold {
        Some(hold) => hold.reason == reason,
        None => !rule.is_due && rule.object.has_reason(reason),
    };
    rule.progress.deferred || [Reason::APIError, Reason::RateLimited].into_iter().any(has_failed)
}

fn ensure_own_filled(rule: &Member) -> Result<(), Hold> {
    if rule.related.lists.is_empty() || policy::is_observed(rule) {
        return Ok(());
    }
    let account = account_of(rule)?;
    let lists = || {
        rule.related.lists.iter().filter(|list| {
            !list.kind.lists_hosts() && account_of(list) == Ok(account) && !policy::is_observed(list)
        })
    };
    let is_filled = |name: Vec<String>| {
        lists()
            .any(|list| list.kind.lists(&list.object) == name && !lacks_first_items(list.kind, &list.object))
    };
    // A resource that never got a list does not keep drift from being corrected, nor hold up another namespace
    // unless it is about to create one.
    let counts = |list: &Resource| {
        list.metadata.namespace == rule.object.metadata.namespace
            || list.ready().is_none()
            || CreateIntent::of(list).is_some()
    };
    let mut relevant =
        lists().filter(|list| list.external_id().is_some() || !was_in_sync(rule) && counts(&list.object));
    let Some(list) = relevant.find(|list| !is_filled(list.kind.lists(&list.object))) else { return Ok(()) };
    let message = format!(
        "waiting until {} {} has its first items; if this lasts, check its Ready condition, or remove the list from the rule",
        list.kind.name,
        list.object.key()
    );
    Err(Hold::new(Reason::IPListNotReady, message))
}
