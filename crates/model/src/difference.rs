//! Compares a resource's spec with its Cloudflare object, field by field, and builds create and update request bodies.
//!
//! Both sides are normalized to a canonical form first. An unmanaged field that the spec leaves unset is ignored,
//! unless kflare set it earlier (`status.appliedFields`), in which case it is cleared.

use std::borrow::Cow;
use std::collections::BTreeSet;

use kinds::json::put;
use kinds::table::{Field, Parents, Sent, Update, WhenUnset};
use kinds::{Kind, Reason, Resource};
use serde_json::{Map, Value};

use crate::act::{FieldDiff, GENERATED};
use crate::desired::Desired;
use crate::followed::{CONTENT, IGNORES_CONTENT};
use crate::hold::{Applied, Detail, Hold};
use crate::member::SYNCED_HASH;
use crate::secret_content::VALUE_FIELDS;
use crate::{Member, kept_members};

/// Returns the fields whose observed value differs from the desired value. `just_applied` are optional fields that
/// kflare has set, in addition to those that the status lists.
#[must_use]
pub fn differences(
    kind: &Kind,
    resource: &Resource,
    just_applied: &[Cow<'static, str>],
    desired: &Desired,
    live: &Value,
    parents: &Parents<'_>,
) -> Vec<FieldDiff> {
    if kind.routes.update == Update::Merge {
        return crate::merge_patch::differences(kind, resource, &desired.body, live);
    }
    let desired = &*kept_members::complete(kind, resource, just_applied, desired, live, parents);
    let (canonical, wanted) = match (kind.hooks.conversion.compared)(live, &desired.body) {
        Some([live, wanted]) => (live, Cow::Owned(wanted)),
        None => ((kind.hooks.conversion.canonical)(live, parents), Cow::Borrowed(&desired.canonical)),
    };
    let mut applied = resource.applied_fields();
    applied.extend(just_applied.iter().map(AsRef::as_ref));
    let mut diffs = Vec::new();
    for field in kind.fields_of(resource).filter(|field| !field.write_only) {
        let has = canonical.pointer(field.wire).cloned().unwrap_or_default();
        let is_set = is_set(resource, field.name);
        let is_cleared = applied.contains(field.name) || field.is_turned_off(&resource.spec);
        let wants = match field.unset {
            _ if field.name == CONTENT && resource.spec[IGNORES_CONTENT] == true => continue,
            _ if desired.has_assumed_content && VALUE_FIELDS.contains(&field.name) => continue,
            WhenUnset::Kept if !is_set => continue,
            WhenUnset::Unmanaged { .. } if !is_set && !is_cleared => continue,
            WhenUnset::Unmanaged { clear } if !is_set && !field.is_separate_set() => {
                cleared(kind, field.wire, clear, parents)
            }
            _ => wanted.pointer(field.wire).cloned().unwrap_or_default(),
        };
        if wants == has || (kind.hooks.conversion.is_pending)(field.name, &wants, live) {
            continue;
        }
        let entries = field.is_separate_set().then(|| (only(&has, &wants), only(&wants, &has)));
        // Lists that differ only in their order are shown whole.
        let (from, to) = entries.filter(|(from, to)| from != to).unwrap_or((has, wants));
        diffs.push(FieldDiff { field: field.name, from, to });
    }
    diffs
}

/// Returns the entries of one list that the other lacks.
fn only(these: &Value, others: &Value) -> Value {
    let others: BTreeSet<String> = others.as_array().into_iter().flatten().map(Value::to_string).collect();
    these
        .as_array()
        .into_iter()
        .flatten()
        .filter(|entry| !others.contains(&entry.to_string()))
        .cloned()
        .collect()
}

/// Builds a PATCH body that changes exactly the fields in `diffs`. Cloudflare may replace a nested object as a whole, so
/// the current values next to a nested field are repeated.
#[must_use]
pub fn update_body(
    kind: &Kind,
    resource: &Resource,
    desired: &Desired,
    live: &Value,
    diffs: &[FieldDiff],
) -> Value {
    let mut body = Value::Object(Map::new());
    let fields = || diffs.iter().filter_map(|diff| kind.field(diff.field));
    for (outer, _) in fields().filter_map(|field| field.wire.rsplit_once('/')) {
        if let Some(current) = live.pointer(outer).filter(|_| !outer.is_empty()) {
            put(&mut body, outer, current.clone());
        }
    }
    for field in fields() {
        put(&mut body, field.wire, wanted(resource, desired, field));
    }
    (kind.hooks.conversion.preserve)(&mut body, live);
    body
}

/// Builds a PUT body with every field that an update can set. A field that the spec does not manage keeps its value.
pub fn replacement_body(
    kind: &Kind,
    resource: &Resource,
    desired: &Desired,
    live: &Value,
    diffs: &[FieldDiff],
) -> Value {
    let mut body = Value::Object(Map::new());
    for field in
        kind.fields_of(resource).filter(|field| field.own_call.is_none() && field.sent != Sent::Create)
    {
        let is_changed = diffs.iter().any(|diff| diff.field == field.name);
        let value = match desired.body.pointer(field.wire) {
            _ if is_changed => wanted(resource, desired, field),
            // The body may have a value for new objects, which must not replace that of an existing one.
            given if matches!(field.unset, WhenUnset::Unmanaged { .. }) && !is_set(resource, field.name) => {
                live.pointer(field.wire).filter(|it| !it.is_null()).or(given).cloned().unwrap_or_default()
            }
            given => given.or_else(|| live.pointer(field.wire)).cloned().unwrap_or_default(),
        };
        if !value.is_null() {
            put(&mut body, field.wire, value);
        }
    }
    (kind.hooks.conversion.preserve)(&mut body, live);
    body
}

/// Returns the value to send for a field that differs.
fn wanted(resource: &Resource, desired: &Desired, field: &Field) -> Value {
    match field.unset {
        WhenUnset::Unmanaged { clear } if !is_set(resource, field.name) => {
            serde_json::from_str(clear).unwrap_or_default()
        }
        _ => {
            let value = desired.body.pointer(field.wire).or_else(|| desired.canonical.pointer(field.wire));
            value.cloned().unwrap_or_default()
        }
    }
}

/// Moves the fields that requests and responses name differently to their place in a request.
pub fn request_body(kind: &Kind, mut body: Value) -> Value {
    for field in kind.fields {
        if let Some((pointer, value)) =
            field.wire_in.and_then(|it| Some((it, remove(&mut body, field.wire)?)))
        {
            put(&mut body, pointer, value);
        }
    }
    body
}

/// Returns true for a field that the create request cannot set.
pub fn is_set_later(field: &Field) -> bool {
    field.own_call.is_some() || field.sent == Sent::Update
}

/// Returns `body` without the top-level members that hold the selected fields.
pub fn without(kind: &Kind, body: &Value, is_selected: impl Fn(&Field) -> bool) -> Value {
    let mut body = body.clone();
    for field in kind.fields.iter().filter(|field| is_selected(field)) {
        let first = field.wire.split('/').nth(1).unwrap_or_default();
        if let Some(members) = body.as_object_mut() {
            members.remove(first);
        }
    }
    body
}

/// Builds the request body that creates an object under `parent`.
#[must_use]
pub fn create_body(kind: &Kind, body: &Value, parent: &str) -> Value {
    let mut body = without(kind, body, is_set_later);
    if let Some(pointer) = kind.routes.parent_in_body {
        put(&mut body, pointer, Value::String(parent.to_owned()));
    }
    if let Some(pointer) = kind.routes.generated {
        put(&mut body, pointer, Value::String(GENERATED.to_owned()));
    }
    body
}

/// Returns the names of the unmanaged optional fields that the spec currently sets, for `status.appliedFields`.
#[must_use]
pub fn set_fields(kind: &Kind, resource: &Resource) -> Vec<&'static str> {
    let unmanaged = |field: &&Field| matches!(field.unset, WhenUnset::Unmanaged { .. });
    kind.fields
        .iter()
        .filter(unmanaged)
        .filter(|field| is_set(resource, field.name))
        .map(|field| field.name)
        .collect()
}

/// Returns the member's [`set_fields`], followed by the parts of fields that its spec sets.
pub fn set_names(member: &Member) -> Vec<Cow<'static, str>> {
    let desired = member.desired.get().and_then(|desired| desired.as_ref().ok());
    let parts = desired
        .into_iter()
        .flat_map(|desired| kept_members::set_members(member.kind, &member.object, desired));
    set_fields(member.kind, &member.object)
        .into_iter()
        .map(Cow::Borrowed)
        .chain(parts.map(Cow::Owned))
        .collect()
}

/// Returns true if the spec has a value for this field.
pub fn is_set(resource: &Resource, field: &str) -> bool {
    resource.spec.get(field).is_some_and(|value| !value.is_null())
}

/// Returns the canonical value of a field after it has been cleared.
fn cleared(kind: &Kind, wire: &str, clear: &str, parents: &Parents<'_>) -> Value {
    let mut object = Value::Object(Map::new());
    put(&mut object, wire, serde_json::from_str(clear).unwrap_or_default());
    (kind.hooks.conversion.canonical)(&object, parents).pointer(wire).cloned().unwrap_or_default()
}

/// Removes and returns the object member at a JSON pointer.
pub fn remove(target: &mut Value, pointer: &str) -> Option<Value> {
    let (place, name) = pointer.rsplit_once('/')?;
    target.pointer_mut(place)?.as_object_mut()?.remove(name)
}

/// Whether the member's object has matched one of its specs in an earlier reconcile.
pub fn has_been_in_sync(member: &Member) -> bool {
    member.object.status[SYNCED_HASH].is_string()
        && member.recorded_id() == member.external_id()
        && !member.progress.create.done
}

/// Fails if this reconcile has sent an update and a field still differs, so that the update is not repeated.
pub fn ensure_update_applied(member: &Member, diffs: &[FieldDiff]) -> Result<(), Hold> {
    if let Some(hold) = &member.progress.update.missed {
        return Err(hold.clone());
    }
    let ignored = || diffs.iter().filter(|diff| member.progress.update.fields.contains(diff.field));
    let Some(FieldDiff { field, from, to }) = ignored().next() else { return Ok(()) };
    let input = member.kind.inputs.iter().find(|input| input.field == *field);
    let message = match input {
        Some(input) => {
            let advice = input.fixed.unwrap_or("change it in the dashboard");
            format!("Cloudflare accepted the value of spec.{field} but kept the old one; {advice}")
        }
        None => format!(
            "Cloudflare accepted {field} but did not apply it: it is still {from} instead of {to}; change it in the \
             dashboard, or put the old value back into the spec"
        ),
    };
    let widens = |diff: &FieldDiff| {
        (member.kind.hooks.exposure.widens)(diff.field, &diff.from, &diff.to, &member.object.spec)
    };
    Err(Hold {
        detail: input.is_none().then_some(Detail::Unexplained),
        applied: Applied::before_edit_if(has_been_in_sync(member) && !ignored().any(widens)),
        ..Hold::new(Reason::TerminalError, message)
    })
}
