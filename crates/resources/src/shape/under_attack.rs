//! Keeps kflare from ending Under Attack mode, unless the resource's own spec has turned it on.
//!
//! This applies to each kind that has a security level: a zone's settings, and a rule. A person can also turn the mode on by
//! enabling a rule that was prepared for it. The condition `UnderAttack` remembers that the spec asked for the mode, until the
//! mode has ended. If that condition is lost, the mode stays on.

use std::borrow::Cow;

use jiff::Timestamp;
use kinds::json::put;
use kinds::{Kind, Reason, Resource, names};
use model::conditions::transition_time;
use model::{Desired, Hold, Member, policy};
use serde_json::{Value, json};

use super::settings::is_unread;

const LEVEL: &str = "securityLevel";
const ENABLED: &str = "enabled";
const MODE: &str = "under_attack";

fn is_on(kind: &Kind, live: &Value) -> bool {
    let value = |name| live.pointer(kind.field(name)?.wire);
    value(LEVEL).is_some_and(|level| level == MODE) && value(ENABLED) != Some(&Value::Bool(false))
}

fn asks_for_it(spec: &Value) -> bool {
    spec[LEVEL] == MODE && spec[ENABLED] != false
}

/// Takes the mode out of a `proposed` spec, unless the present `spec` asks for it. A manifest would keep turning it on.
pub fn leave_out(proposed: &mut Value, spec: &Value) {
    if !asks_for_it(proposed) || asks_for_it(spec) {
        return;
    }
    let Some(fields) = proposed.as_object_mut() else { return };
    for name in [LEVEL, ENABLED] {
        match spec.get(name) {
            Some(value) => fields.insert(name.to_owned(), value.clone()),
            None => fields.remove(name),
        };
    }
}

fn has_asked_for_it(resource: &Resource) -> bool {
    resource.condition_of(names::UNDER_ATTACK).is_some()
}

/// Whether the mode is on, and only a person may end it.
fn stays_on(kind: &Kind, resource: &Resource, live: &Value) -> bool {
    is_on(kind, live) && !asks_for_it(&resource.spec) && !has_asked_for_it(resource)
}

fn stays_on_for(member: &Member) -> bool {
    member.cloudflare.live.seen().is_some_and(|live| stays_on(member.kind, &member.object, live))
}

/// Returns the desired state, with the mode on if it must stay on.
pub(super) fn desired<'d>(
    kind: &Kind,
    resource: &Resource,
    desired: &'d Desired,
    live: &Value,
) -> Cow<'d, Desired> {
    if !stays_on(kind, resource, live) {
        return Cow::Borrowed(desired);
    }
    let mut desired = desired.clone();
    // With another expression, the mode would end for the requests that a person has chosen.
    for field in [LEVEL, ENABLED, "expression"].into_iter().filter_map(|name| kind.field(name)) {
        if let Some(value) = live.pointer(field.wire) {
            put(&mut desired.body, field.wire, value.clone());
            put(&mut desired.canonical, field.wire, value.clone());
        }
    }
    Cow::Owned(desired)
}

/// Fails if the deletion of the member's object would end a mode that must stay on.
pub(super) fn ensure_may_delete(member: &Member) -> Result<(), Hold> {
    if !stays_on_for(member) {
        return Ok(());
    }
    let message = format!(
        "the deletion would end Under Attack mode, which was turned on outside kflare; end it in the dashboard, or keep the \
         rule with annotation {}: retain",
        names::DELETION_POLICY
    );
    Err(Hold::new(Reason::InUse, message))
}

/// Returns the warning that the object differs from the spec because of the mode.
pub(crate) fn remark(member: &Member) -> Option<String> {
    let text =
        "Under Attack mode was turned on outside kflare, and stays on until you end it in the dashboard";
    stays_on_for(member).then(|| text.to_owned())
}

/// Returns the condition `UnderAttack`, if it applies after this reconcile.
pub(crate) fn condition(member: &Member, now: Timestamp) -> Option<Value> {
    let Member { kind, object, .. } = member;
    let wire = kind.field(LEVEL)?.wire;
    let applies = match member.cloudflare.live.seen() {
        Some(live) if !is_unread(member, wire) => {
            is_on(kind, live)
                && (has_asked_for_it(object) || asks_for_it(&object.spec) && !policy::is_observed(member))
        }
        _ => has_asked_for_it(object),
    };
    applies.then(|| {
        json!({
            "type": names::UNDER_ATTACK,
            "status": "True",
            "reason": names::UNDER_ATTACK,
            "message": "the spec has turned on Under Attack mode, so a change of the spec ends it",
            "observedGeneration": object.metadata.generation,
            "lastTransitionTime": transition_time(object, names::UNDER_ATTACK, "True", now),
        })
    })
}
