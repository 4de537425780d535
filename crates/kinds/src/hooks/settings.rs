//! The hooks that follow from a table with `routes.settings`, and the comparison of a setting with a part of its value.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::rule;
use crate::Kind;
use crate::export::{Export, Exported};
use crate::json::{present, put, text};
use crate::table::{Field, Parents};

/// Builds the [`Hooks`](crate::table::Hooks) of a `static` [`Kind`] with settings.
macro_rules! settings_hooks {
    ($kind:path) => {
        $crate::hooks::hooks! {
            $crate::table::Hooks::NONE;
            conversion {
                body: |spec, parents| Ok($crate::hooks::settings::body(&$kind, spec, parents)),
                canonical: |wire, _| $crate::hooks::settings::canonical(&$kind, wire),
                key: $crate::hooks::settings::key,
                loose_key: $crate::hooks::settings::key,
                export: |wire, export| {
                    Ok($crate::hooks::settings::export(wire, export, &serde_json::Value::Null))
                },
            }
        }
    };
}
pub(crate) use settings_hooks;

pub(crate) fn body(kind: &Kind, spec: &Value, parents: &Parents<'_>) -> Value {
    let parent = kind.parent().and_then(|it| crate::kind(it.kind)?.shown_id(parents.get(it.field)?));
    let mut body = json!({ "id": parent });
    for field in kind.fields {
        present(spec, field.name)
            .into_iter()
            .for_each(|it| put(&mut body, field.wire, rule::to_wire(field.form, it)));
    }
    body
}

/// Keeps what a spec can express. A setting that Cloudflare omits has its initial value.
pub(crate) fn canonical(kind: &Kind, wire: &Value) -> Value {
    let mut canonical = json!({ "id": text(wire, "id") });
    for field in kind.fields {
        let value =
            wire.pointer(field.wire).filter(|it| !it.is_null()).cloned().unwrap_or_else(|| initial(field));
        let value = rule::to_wire(field.form, &rule::to_spec(field.form, &value, &Value::Null));
        put(&mut canonical, field.wire, value);
    }
    canonical
}

pub(crate) fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    BTreeMap::from([("zone", text(canonical, "id").to_owned())])
}

/// Returns the value of a setting that was never changed, or null if it is unknown.
#[must_use]
pub fn initial(field: &Field) -> Value {
    field.initial.and_then(|json| serde_json::from_str(json).ok()).unwrap_or_default()
}

/// Whether a value has everything that `wanted` names. Cloudflare omits members that are false or empty.
#[must_use]
pub fn satisfies(value: &Value, wanted: &Value) -> bool {
    match (value, wanted) {
        (_, Value::Object(members)) => members.iter().all(|(name, wanted)| satisfies(&value[name], wanted)),
        (Value::Array(items), Value::Array(wanted)) => {
            items.len() == wanted.len()
                && items.iter().zip(wanted).all(|(item, wanted)| satisfies(item, wanted))
        }
        (Value::Null, _) => [json!(null), json!(false), json!(0), json!(""), json!([])].contains(wanted),
        _ => value == wanted,
    }
}

/// Returns the value with the members that `wanted` names replaced. An object of another `type` has other members, so it is
/// replaced whole.
#[must_use]
pub fn overlaid(value: &Value, wanted: &Value) -> Value {
    match (value, wanted) {
        (Value::Object(old), Value::Object(new)) if new.get("type").is_none_or(|it| *it == value["type"]) => {
            let kept = old.iter().filter(|(_, it)| !it.is_null()).map(|(name, it)| (name, it.clone()));
            kept.chain(new.iter().map(|(name, it)| (name, overlaid(&value[name], it)))).collect()
        }
        _ => wanted.clone(),
    }
}

/// Builds a spec of the settings that differ from their value in the document `defaults`, or else from their initial one.
pub(crate) fn export(wire: &Value, export: &Export<'_>, defaults: &Value) -> Option<Exported> {
    let canonical = export.canonical(wire);
    let changed = |field: &Field| {
        let schema = &export.schema["properties"][field.name];
        let initial = defaults.pointer(field.wire).cloned().unwrap_or_else(|| initial(field));
        let [value, initial] =
            [canonical.pointer(field.wire)?, &initial].map(|it| rule::to_spec(field.form, it, schema));
        Some((field.name.to_owned(), changed(&value, &initial, schema)?))
    };
    let spec: Map<_, _> = export
        .kind
        .fields
        .iter()
        .filter(|it| wire.pointer(it.wire).is_some_and(|it| !it.is_null()))
        .filter_map(changed)
        .collect();
    (!spec.is_empty()).then(|| Value::Object(spec).into())
}

/// Returns the parts of a value that differ from the initial one, and those that a spec cannot omit beside them.
fn changed(value: &Value, initial: &Value, schema: &Value) -> Option<Value> {
    let member = |(name, value): (&String, &Value)| {
        let is_required = schema["required"].as_array().is_some_and(|it| it.contains(&json!(name)));
        let schema = &schema["properties"][name];
        let needed = (is_required || schema.get("default").is_some()).then(|| value.clone());
        Some((name.clone(), needed.or_else(|| changed(value, &initial[name], schema))?))
    };
    let parts =
        || value.as_object().map_or_else(|| value.clone(), |it| it.iter().filter_map(member).collect());
    (!satisfies(initial, value)).then(parts)
}
