//! Normalizes a rule for comparison. Unknown members are kept, because a setting made in the dashboard is drift.

use serde_json::{Value, json};

use crate::Kind;
use crate::table::{Form, Member};

/// The members that identify, classify or place a rule, and are not part of its definition.
const METADATA: [&str; 7] = ["id", "ref", "version", "last_updated", "categories", "ruleset_id", "position"];

/// The values that Cloudflare fills in, as (JSON pointer, JSON): a skip rule logs its matches, an execute rule runs the
/// latest version, and a rewrite has a flag that no request can set.
const DEFAULTS: [(&str, &str); 4] = [
    ("/logging/enabled", "true"),
    ("/action_parameters/version", "\"latest\""),
    ("/action_parameters/uri/origin", "false"),
    ("/action_parameters/uri/origin", "true"),
];

/// The selections of query parameters in a custom cache key, which Cloudflare returns in several forms.
const QUERY_SELECTIONS: [&str; 2] = [
    "/action_parameters/cache_key/custom_key/query_string/include",
    "/action_parameters/cache_key/custom_key/query_string/exclude",
];

/// Normalizes a request body or a rule from Cloudflare. Two rules are in sync exactly when the results are equal.
pub(crate) fn canonical(kind: &Kind, wire: &Value) -> Value {
    let mut members = wire.as_object().cloned().unwrap_or_default();
    members.retain(|name, _| !METADATA.contains(&name.as_str()));
    let mut rule = Value::Object(members);
    // An omitted type of file is not minified, so even an empty object is a setting.
    if let Some(Value::Object(minified)) = rule.pointer_mut("/action_parameters/autominify") {
        for files in ["css", "html", "js"] {
            minified.insert(files.to_owned(), json!(minified.get(files) == Some(&json!(true))));
        }
    }
    prune(&mut rule);
    for pointer in QUERY_SELECTIONS {
        rule.pointer_mut(pointer).into_iter().for_each(query_selection);
    }
    for (pointer, default) in DEFAULTS {
        normalize_at(&mut rule, pointer, Form::AbsentIf(default));
    }
    for field in kind.fields {
        normalize_at(&mut rule, field.wire, field.form);
    }
    prune(&mut rule);
    if let Value::Object(members) = &mut rule {
        members.entry("enabled").or_insert(Value::Bool(true));
    }
    rule
}

/// Converts the older forms, `"*"`, `["*"]` and a plain list, to `{"all": true}` or `{"list": [...]}`.
fn query_selection(selection: &mut Value) {
    if *selection == "*" || *selection == json!(["*"]) {
        *selection = json!({ "all": true });
    } else if selection.is_array() {
        *selection = json!({ "list": selection.take() });
    } else {
        normalize_at(selection, "/all", Form::AbsentIf("false"));
    }
}

fn normalize_at(object: &mut Value, pointer: &str, form: Form) {
    if let Some(value) = object.pointer_mut(pointer) {
        normalize(value, form);
    }
}

/// Sorts sets, and replaces the values that Cloudflare treats as absent with null.
fn normalize(value: &mut Value, form: Form) {
    let object = |object: &mut Value, members: &[Member]| {
        members.iter().for_each(|member| normalize_at(object, member.wire, member.form));
    };
    match (form, value) {
        (Form::AbsentIf(absent), value) if is_absent(absent, value) => *value = Value::Null,
        (Form::Set { .. }, Value::Array(items)) => sort(items),
        (Form::Object(members), value) => object(value, members),
        (Form::List(members), Value::Array(items)) => items.iter_mut().for_each(|item| object(item, members)),
        (Form::Keyed { members, .. }, Value::Object(entries)) => {
            entries.values_mut().for_each(|entry| object(entry, members));
        }
        (Form::Map(form), Value::Object(entries)) => {
            entries.values_mut().for_each(|entry| normalize(entry, *form))
        }
        _ => {}
    }
}

pub(super) fn is_absent(absent: &str, value: &Value) -> bool {
    serde_json::from_str(absent).is_ok_and(|absent: Value| absent == *value)
}

/// Sorts numbers by value and strings alphabetically, and removes duplicates.
pub(super) fn sort(items: &mut Vec<Value>) {
    items.sort_by_cached_key(|item| {
        (item.as_i64(), item.as_str().map_or_else(|| item.to_string(), str::to_owned))
    });
    items.dedup();
}

/// Removes the members that are null or an empty list or object, at any depth. `false`, `0` and `""` are values.
pub(super) fn prune(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(prune),
        Value::Object(members) => members.retain(|_, member| {
            prune(member);
            match member {
                Value::Null => false,
                Value::Array(items) => !items.is_empty(),
                Value::Object(members) => !members.is_empty(),
                Value::Bool(_) | Value::Number(_) | Value::String(_) => true,
            }
        }),
        _ => {}
    }
}
