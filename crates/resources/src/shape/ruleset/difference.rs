//! Compares a rule with its spec. A rule is written as a whole, so a setting that no spec field covers differs too.

use std::collections::BTreeSet;

use kinds::Kind;
use kinds::json::put;
use model::FieldDiff;
use serde_json::Value;

/// The field name under which settings without a spec field are reported.
const OTHER_SETTINGS: &str = "otherSettings";

/// Returns the differences between two rules in canonical form. The result is empty exactly if they are equal.
pub(super) fn differences(kind: &Kind, live: &Value, desired: &Value) -> Vec<FieldDiff> {
    if live == desired {
        return Vec::new();
    }
    let at = |rule: &Value, wire: &str| rule.pointer(wire).cloned().unwrap_or_default();
    let fields = kind.fields.iter();
    let mut diffs: Vec<FieldDiff> = fields
        .map(|field| FieldDiff { field: field.name, from: at(live, field.wire), to: at(desired, field.wire) })
        .collect();
    let mut other = FieldDiff { field: OTHER_SETTINGS, from: Value::Null, to: Value::Null };
    uncovered(kind, "", live, desired, &mut other);
    diffs.push(other);
    diffs.retain(|diff| diff.from != diff.to);
    diffs
}

/// Collects the values at and below `pointer` that differ and belong to no spec field.
fn uncovered(kind: &Kind, pointer: &str, live: &Value, desired: &Value, other: &mut FieldDiff) {
    if live == desired || kind.fields.iter().any(|field| field.wire == pointer) {
        return;
    }
    let below = format!("{pointer}/");
    let names: BTreeSet<&String> =
        [live, desired].into_iter().filter_map(Value::as_object).flat_map(|it| it.keys()).collect();
    if names.is_empty() || !kind.fields.iter().any(|field| field.wire.starts_with(&below)) {
        put(&mut other.from, pointer, live.clone());
        put(&mut other.to, pointer, desired.clone());
        return;
    }
    for name in names {
        uncovered(kind, &format!("{below}{name}"), &live[name], &desired[name], other);
    }
}
