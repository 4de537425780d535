//! Compares and updates an object with a JSON merge patch. Only what the body names is managed, at any depth. The status
//! lists its named entries, so that those which the spec drops are removed, and no others.

use std::collections::BTreeSet;

use kinds::json::{as_items, put};
use kinds::table::{Field, Update};
use kinds::upload::{APPLIED_ENTRIES, APPLIED_REFERENCES};
use kinds::{Kind, Reason, Resource};
use serde_json::{Map, Value, json};

use crate::Member;
use crate::act::FieldDiff;
use crate::hold::Hold;

fn recorded<'r>(resource: &'r Resource, field: &str) -> impl Iterator<Item = &'r str> + use<'r> {
    as_items(&resource.status[field]).iter().filter_map(Value::as_str)
}

/// Returns the body with a null for each entry to remove.
fn with_removals(resource: &Resource, body: &Value, live: &Value) -> Value {
    let mut patch = body.clone();
    let is_dropped = |at: &&str| body.pointer(at).is_none() && live.pointer(at).is_some();
    recorded(resource, APPLIED_ENTRIES).filter(is_dropped).for_each(|at| put(&mut patch, at, Value::Null));
    patch
}

/// Returns the fields that differ, each reduced to its members that do.
pub(crate) fn differences(kind: &Kind, resource: &Resource, body: &Value, live: &Value) -> Vec<FieldDiff> {
    let patch = with_removals(resource, body, live);
    let diff = |field: &Field| {
        let (from, to) =
            change(live.pointer(field.wire).unwrap_or(&Value::Null), patch.pointer(field.wire)?)?;
        Some(FieldDiff { field: field.name, from, to })
    };
    kind.fields.iter().filter_map(diff).collect()
}

/// Cloudflare may omit a value that is false or empty, and reorder a list.
fn change(has: &Value, wants: &Value) -> Option<(Value, Value)> {
    let is_empty = |it| [json!(null), json!(false), json!(""), json!([])].contains(it);
    let set = |items: &[Value]| BTreeSet::from_iter(items.iter().map(Value::to_string));
    match (has, wants) {
        (Value::Object(_) | Value::Null, Value::Object(members)) if !members.is_empty() => {
            let changes = members.iter().filter_map(|(name, wants)| {
                change(&has[name], wants).map(|(from, to)| ((name.clone(), from), (name.clone(), to)))
            });
            let (from, to): (Map<_, _>, Map<_, _>) = changes.unzip();
            (!to.is_empty()).then(|| (if has.is_null() { Value::Null } else { from.into() }, to.into()))
        }
        (Value::Object(_), Value::Object(_)) => None,
        (Value::Array(has), Value::Array(wants)) if set(has) == set(wants) => None,
        _ if has == wants || is_empty(has) && is_empty(wants) => None,
        _ => Some((has.clone(), wants.clone())),
    }
}

/// Builds the patch from the top-level members that differ, and those into which secrets are inserted.
pub fn body(member: &Member, body: &Value, live: &Value, diffs: &[FieldDiff]) -> Value {
    let (kind, mut patch) = (member.kind, with_removals(&member.object, body, live));
    let changed = diffs.iter().filter_map(|diff| Some(kind.field(diff.field)?.wire));
    let places = changed.chain(kind.inputs.iter().filter_map(|input| input.wire));
    let sent = BTreeSet::from_iter(places.filter_map(|at| at.split('/').nth(1)));
    patch
        .as_object_mut()
        .into_iter()
        .for_each(|members| members.retain(|name, _| sent.contains(name.as_str())));
    (kind.hooks.conversion.preserve)(&mut patch, live);
    patch
}

/// Records the entries and references of the spec. After a write with an uncertain result, the earlier ones stay too.
pub fn record(member: &Member, hold: Option<&Hold>, status: &mut Value) {
    let Member { kind, object, progress, .. } = member;
    let (Update::Merge, Some(Ok(desired)), Some(_), Some(status)) =
        (kind.routes.update, member.desired.get(), member.cloudflare.live.seen(), status.as_object_mut())
    else {
        return;
    };
    let may_be_written = |hold: &Hold| {
        !progress.update.fields.is_empty() || hold.reason == Reason::APIError && progress.rejected.is_none()
    };
    if member.is_in_teardown() || !hold.is_none_or(may_be_written) {
        return;
    }
    let references = kind.references.iter().filter(|it| !it.parent);
    let references =
        references.flat_map(|it| it.targets(object).map(move |(_, key)| format!("{}/{}", it.kind, key.name)));
    for (field, current) in [
        (APPLIED_ENTRIES, (kind.hooks.conversion.named_entries)(&desired.body)),
        (APPLIED_REFERENCES, references.collect()),
    ] {
        let earlier = recorded(object, field).filter(|_| hold.is_some());
        match BTreeSet::from_iter(earlier.chain(current.iter().map(String::as_str))) {
            all if all.is_empty() => status.remove(field),
            all => status.insert(field.to_owned(), json!(all)),
        };
    }
}
