//! Converts one value of a Cloudflare object to the form that it has in a manifest, for the text of a plan.
//!
//! Unlike an export, this needs no whole object and leaves nothing out. What no spec can say keeps Cloudflare's name.

use serde_json::{Map, Value, json};

use crate::export::Export;
use crate::hooks::nested;
use crate::hooks::worker_script::export::shown_binding;
use crate::json::as_items;
use crate::table::{Form, Member};

/// The field of an upload that lists its bindings.
pub const BINDINGS: &str = "bindings";

/// Converts the value of a field. The ID of an object that [`Export::find`] knows becomes a reference.
#[must_use]
pub fn of_field(export: &Export<'_>, field: &str, wire: &Value) -> Value {
    let kind = export.kind;
    if field == BINDINGS && kind.traits().has_bindings && wire.is_array() {
        return as_items(wire).iter().map(|binding| shown_binding(binding, export)).collect();
    }
    if let Some(reference) = kind.references.iter().find(|reference| reference.field == field)
        && let Some(target) = wire.as_str().and_then(|id| export.reference(reference.kind, id))
    {
        return target;
    }
    let form = kind.field(field).map_or(Form::Verbatim, |field| field.form);
    convert(export, form, wire, &export.schema["properties"][field])
}

/// Converts the members of a request body that belong to no field of the kind's table.
#[must_use]
pub fn of_others(export: &Export<'_>, wire: &Value) -> Value {
    object(export, &[], wire, export.schema)
}

/// Whether a value has only the names and the nesting that a schema allows.
#[must_use]
pub fn fits(value: &Value, schema: &Value) -> bool {
    match (value, schema["type"].as_str()) {
        (Value::Null, _) | (_, None) => true,
        (Value::Array(items), Some("array")) => items.iter().all(|item| fits(item, &schema["items"])),
        (Value::Object(members), Some("object")) => members.iter().all(|(name, member)| {
            match schema["properties"].get(name).or(schema.get("additionalProperties")) {
                Some(schema) => fits(member, schema),
                None => schema["properties"].is_null(),
            }
        }),
        (Value::Array(_) | Value::Object(_), _) | (_, Some("array" | "object")) => false,
        _ => true,
    }
}

fn convert(export: &Export<'_>, form: Form, wire: &Value, schema: &Value) -> Value {
    match (form, wire) {
        (Form::Object(members), Value::Object(_)) => object(export, members, wire, schema),
        (Form::List(members), Value::Array(items)) => {
            items.iter().map(|item| convert(export, Form::Object(members), item, &schema["items"])).collect()
        }
        (Form::Keyed { key, members }, Value::Object(entries)) => {
            let item = |(name, entry): (&String, &Value)| {
                let mut item = object(export, members, entry, &schema["items"]);
                item[key] = json!(name);
                item
            };
            entries.iter().map(item).collect()
        }
        (Form::Map(form), Value::Object(entries)) => {
            let schema = &schema["additionalProperties"];
            entries.iter().map(|(name, entry)| (name, convert(export, *form, entry, schema))).collect()
        }
        (_, Value::Object(_)) => object(export, &[], wire, schema),
        (_, Value::Array(items)) => {
            items.iter().map(|item| convert(export, Form::Verbatim, item, &schema["items"])).collect()
        }
        (_, Value::String(id)) => bare_reference(export, id, schema).unwrap_or_else(|| wire.clone()),
        _ => wire.clone(),
    }
}

fn object(export: &Export<'_>, members: &[Member], wire: &Value, schema: &Value) -> Value {
    let (mut rest, mut spec, properties) = (wire.clone(), Map::new(), &schema["properties"]);
    for member in members {
        if let Some(value) = rest.pointer_mut(member.wire).map(Value::take).filter(|value| !value.is_null()) {
            spec.insert(
                member.name.to_owned(),
                convert(export, member.form, &value, &properties[member.name]),
            );
        }
    }
    for (name, value) in rest.as_object().into_iter().flatten().filter(|(_, value)| !is_emptied(value)) {
        let name = property_like(name, properties).unwrap_or(name);
        let schema = properties.get(name).unwrap_or(&schema["additionalProperties"]);
        spec.insert(name.to_owned(), convert(export, Form::Verbatim, value, schema));
    }
    for reference in export.kind.references {
        let (name, id) = nested::names(reference);
        if properties.get(name).is_some()
            && let Some(target) = spec.get(id).and_then(|id| export.reference(reference.kind, id.as_str()?))
        {
            spec.remove(id);
            spec.insert(name.to_owned(), target);
        }
    }
    Value::Object(spec)
}

/// Whether nothing is left of a value. An object that was empty before still counts, because `everyone: {}` is a rule.
fn is_emptied(value: &Value) -> bool {
    match value {
        Value::Object(members) => !members.is_empty() && members.values().all(is_emptied),
        other => other.is_null(),
    }
}

/// Finds the property that differs from Cloudflare's name only in its spelling, as `countryCode` from `country_code`.
fn property_like<'s>(name: &str, properties: &'s Value) -> Option<&'s str> {
    let letters = |name: &str| name.replace(['_', '-'], "").to_ascii_lowercase();
    let mut known = properties.as_object()?.keys();
    known.find(|known| letters(known) == letters(name)).map(String::as_str)
}

/// Cloudflare lists some objects by their bare IDs, where a manifest has an entry with a reference or an ID.
fn bare_reference(export: &Export<'_>, id: &str, schema: &Value) -> Option<Value> {
    export.kind.references.iter().find_map(|reference| {
        let (name, id_name) = nested::names(reference);
        schema["properties"].get(name)?;
        Some(match export.reference(reference.kind, id) {
            Some(target) => json!({ name: target }),
            None => json!({ id_name: id }),
        })
    })
}
