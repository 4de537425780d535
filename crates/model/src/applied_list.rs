//! Admits a rule that acts on the hostnames in a list, such as a bulk redirect rule.
//!
//! The hostnames are checked on the list's resource, so a namespace may turn on the lists that it manages. A list that no
//! resource manages may hold any hostname.

use kinds::Reason;
use serde_json::Value;

use crate::member::has_managed;
use crate::parents::account_id;
use crate::{Hold, Member, access, hosts, policy};

fn name(rule: &Member) -> Option<&str> {
    (rule.kind.hooks.tenancy.applied_list)(&rule.object.spec)
}

fn account(member: &Member) -> Option<&str> {
    account_id(member.related.account.found()?)
}

/// The resources that describe the rule's list, in any namespace.
fn resources(rule: &Member) -> impl Iterator<Item = &Member> {
    rule.related.lists.iter().map(|list| &**list).filter(move |list| {
        rule.kind.applies(list.kind)
            && account(list) == account(rule)
            && list.kind.lists(&list.object).first().map(String::as_str) == name(rule)
    })
}

/// Those in the rule's namespace. An observed list allows only an observed rule.
fn own(rule: &Member) -> impl Iterator<Item = &Member> {
    resources(rule).filter(move |list| {
        list.object.metadata.namespace == rule.object.metadata.namespace
            && (!policy::is_observed(list) || policy::is_observed(rule))
    })
}

fn manages(list: &Member) -> bool {
    !policy::is_observed(list) && has_managed(list.kind, &list.object)
}

/// Whether the rule's namespace has been admitted to its list.
pub(crate) fn is_own(rule: &Member) -> bool {
    admitted(rule).next().is_some()
}

/// Whether the rule's list was admitted through the rule's own CloudflareAccount. Another one can have the same ID.
pub(crate) fn lends_account(rule: &Member) -> bool {
    let key = |member: &Member| member.related.account.found().map(|account| account.key());
    admitted(rule).any(|list| key(list) == key(rule))
}

fn admitted(rule: &Member) -> impl Iterator<Item = &Member> {
    own(rule).filter(move |list| manages(list) || policy::is_observed(rule) && list.recorded_id().is_some())
}

/// Fails unless the member may use the list in its spec, if it names one.
pub(crate) fn ensure_admitted(rule: &Member) -> Result<(), Hold> {
    let Some((name, account)) = name(rule).zip(rule.related.account.found()) else { return Ok(()) };
    // An expression runs for the requests of every zone, and can use any list of the account.
    if !rule.object.spec["expression"].is_null() {
        access::ensure_listed(rule, account).map_err(|hold| Hold {
            message: format!("{}, which spec.expression needs; remove that field", hold.message),
            ..hold
        })?;
    }
    if is_own(rule) {
        return Ok(());
    }
    if let Some(other) = resources(rule).find(|list| manages(list)) {
        let message = format!(
            "{} manages the list {name}; move this rule to its namespace, or name another list",
            other.id()
        );
        return Err(Hold::new(Reason::ReferenceNotAllowed, message));
    }
    if hosts::may_use_all(rule) {
        return Ok(());
    }
    let message = format!(
        "no resource in this namespace manages the list {name}, and the namespace may not use every host of the account; \
         correct the name, or create or adopt the list here"
    );
    Err(own(rule).next().map_or_else(|| Hold::new(Reason::ReferenceNotAllowed, message), not_ready))
}

/// Fails if writing `wanted` would turn on a list whose resource is not Ready, as after a grant was withdrawn.
pub fn ensure_ready(rule: &Member, wanted: &Value) -> Result<(), Hold> {
    let has_effect =
        |live: &Value| ["enabled", "expression", "action_parameters"].iter().all(|it| live[it] == wanted[it]);
    let is_ready = |list: &Member| list.object.has_reason(list.kind.ready);
    if policy::is_observed(rule)
        || rule.cloudflare.live.seen().is_some_and(has_effect)
        || own(rule).any(is_ready)
    {
        return Ok(());
    }
    own(rule).next().map(not_ready).map_or(Ok(()), Err)
}

/// Whether the rule's namespace has a resource for its list, but does not manage the list yet.
pub fn is_awaited(rule: &Member) -> bool {
    own(rule).next().is_some() && !is_own(rule)
}

fn not_ready(list: &Member) -> Hold {
    Hold::new(
        Reason::ListNotReady,
        format!("{} is not Ready: see its Ready condition for the cause", list.id()),
    )
}

/// Whether the member may adopt or observe this rule. A tenant can write the label and the annotation, but not the status.
pub fn may_take(member: &Member, rule: &Value) -> bool {
    name(member).is_none()
        || member.recorded_id() == rule["id"].as_str() && has_managed(member.kind, &member.object)
        || (member.kind.hooks.tenancy.applied_list)(rule) == name(member) && ensure_admitted(member).is_ok()
}
