//! Keeps the members of an object, or of a list's named entries, that the spec has never set.
//!
//! Cloudflare replaces such a value whole, so the desired state is completed from the live one. `status.appliedFields` lists the
//! members that the spec has set, as `FIELD/MEMBER` or `FIELD/ENTRY/MEMBER`. One of those is removed once the spec drops it.

use std::borrow::Cow;
use std::collections::BTreeSet;

use kinds::json::{as_items, put, text};
use kinds::table::{Field, KeptMembers, Parents, WhenUnset};
use kinds::{Kind, Resource};
use serde_json::{Map, Value, json};

use crate::desired::Desired;

/// The member that identifies an entry of a list.
const NAME: &str = "name";

/// Returns the fields that keep members, without those that the spec leaves alone altogether.
fn fields<'k>(kind: &'k Kind, resource: &'k Resource) -> impl Iterator<Item = (&'k Field, KeptMembers)> {
    let is_managed =
        |field: &&Field| field.unset == WhenUnset::Required || !resource.spec[field.name].is_null();
    kind.fields
        .iter()
        .filter_map(|field| Some((field, field.kept_members?)))
        .filter(move |(field, _)| is_managed(field))
}

/// Returns the names of the members that the spec sets.
pub(crate) fn set_members(kind: &Kind, resource: &Resource, desired: &Desired) -> Vec<String> {
    let mut names = Vec::new();
    for (field, _) in fields(kind, resource) {
        let value = desired.body.pointer(field.wire).unwrap_or(&Value::Null);
        names.extend(members(value).map(|(member, _)| format!("{}/{member}", field.name)));
        for entry in as_items(value) {
            let prefix = format!("{}/{}", field.name, text(entry, NAME));
            names.extend(members(entry).map(|(member, _)| format!("{prefix}/{member}")));
        }
    }
    names
}

fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// Returns the desired state with the members of the live object that the spec has never set. `just_applied` are names that
/// kflare has set, in addition to those that the status lists.
pub fn complete<'d>(
    kind: &Kind,
    resource: &Resource,
    just_applied: &[Cow<'static, str>],
    desired: &'d Desired,
    live: &Value,
    parents: &Parents<'_>,
) -> Cow<'d, Desired> {
    if fields(kind, resource).next().is_none() {
        return Cow::Borrowed(desired);
    }
    let canonical = kind.hooks.conversion.canonical;
    let (live, mut body) = (canonical(live, parents), desired.body.clone());
    let mut applied = resource.applied_fields();
    applied.extend(just_applied.iter().map(AsRef::as_ref));
    for (field, kept) in fields(kind, resource) {
        let type_field = kept.depends_on.and_then(|name| kind.field(name));
        if type_field.is_some_and(|field| live.pointer(field.wire) != desired.canonical.pointer(field.wire)) {
            continue;
        }
        let current = live.pointer(field.wire).unwrap_or(&Value::Null);
        let mut wanted = body.pointer(field.wire).cloned().unwrap_or_else(|| json!({}));
        match &mut wanted {
            Value::Object(wanted) => keep(wanted, current, field.name, kept, &applied),
            Value::Array(entries) => {
                for entry in entries.iter_mut().filter_map(Value::as_object_mut) {
                    let Some(same) =
                        as_items(current).iter().find(|other| other.get(NAME) == entry.get(NAME))
                    else {
                        continue;
                    };
                    keep(entry, same, &format!("{}/{}", field.name, text(same, NAME)), kept, &applied);
                }
            }
            _ => {}
        }
        if wanted != json!({}) {
            put(&mut body, field.wire, wanted);
        }
    }
    Cow::Owned(Desired { canonical: canonical(&body, parents), body, ..desired.clone() })
}

/// Copies the members of `current` that the spec neither sets, nor has set before, nor excludes.
fn keep(
    wanted: &mut Map<String, Value>,
    current: &Value,
    prefix: &str,
    kept: KeptMembers,
    applied: &BTreeSet<&str>,
) {
    let is_on = |name: &str| wanted.get(name).is_some_and(|value| *value != false && *value != json!([]));
    let is_excluded = |name: &str| {
        kept.alternatives
            .iter()
            .any(|(one, other)| name == *one && is_on(other) || name == *other && is_on(one))
    };
    let is_kept = |name: &str| {
        !wanted.contains_key(name)
            && !applied.contains(format!("{prefix}/{name}").as_str())
            && !is_excluded(name)
    };
    let others = Vec::from_iter(members(current).filter(|(name, _)| is_kept(name)));
    wanted.extend(others.into_iter().map(|(name, value)| (name.clone(), value.clone())));
}
