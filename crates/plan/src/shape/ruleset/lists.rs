//! Holds a rule back until the lists that it uses have their first items. A list is created empty, and a rule such as
//! `not ip.src in $office` would then match every visitor.

use kinds::{Kind, Reason, Resource};

use super::arrange::spec_priority;
use crate::audit::resources::{SYNCED_HASH, was_in_sync};
use crate::model::context::account_of;
use crate::model::hold::Hold;
use crate::model::policy;
use crate::model::snapshot::{Member, Snapshot};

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
/// list. Only its own namespace counts, so that one tenant cannot hold up another.
pub(super) fn ensure_filled(snapshot: &Snapshot, rule: &Member) -> Result<(), Hold> {
    ensure_own_filled(rule)?;
    let rank = |rule: &Member| (spec_priority(rule), rule.object.key());
    let is_awaited = |other: &Member| {
        let object = &other.object;
        (object.spec["ruleset"] == "current" || object.spec["phase"] == "current")
            && object.spec["enabled"] != false
            && !object.is_deleting()
            && object.metadata.namespace == rule.object.metadata.namespace
            && rank(other) < rank(rule)
            && !was_in_sync(other)
            && ensure_own_filled(other).is_err()
    };
    match snapshot.members.iter().find(|(_, other)| !other.lists.is_empty() && is_awaited(other)) {
        Some((other, _)) if !was_in_sync(rule) && !policy::is_observed(rule) => Err(Hold::new(
            Reason::IPListNotReady,
            format!(
                "{other} exempts visitors from this rule and waits for its list; if this lasts, check its Ready \
                 condition, or order this rule before it"
            ),
        )),
        _ => Ok(()),
    }
}

fn ensure_own_filled(rule: &Member) -> Result<(), Hold> {
    if rule.lists.is_empty() || policy::is_observed(rule) {
        return Ok(());
    }
    let account = account_of(rule)?;
    let lists =
        || rule.lists.iter().filter(|list| account_of(list) == Ok(account) && !policy::is_observed(list));
    let is_filled = |name: Vec<String>| {
        lists()
            .any(|list| list.kind.lists(&list.object) == name && !lacks_first_items(list.kind, &list.object))
    };
    // A resource that never got a list does not keep drift from being corrected.
    let mut relevant = lists().filter(|list| list.external_id().is_some() || !was_in_sync(rule));
    let Some(list) = relevant.find(|list| !is_filled(list.kind.lists(&list.object))) else { return Ok(()) };
    let message = format!(
        "waiting until {} {} has its first items; if this lasts, check its Ready condition, or remove the list from the rule",
        list.kind.name,
        list.object.key()
    );
    Err(Hold::new(Reason::IPListNotReady, message))
}
