//! The hooks that follow from a kind's table. A kind whose spec fields map directly to Cloudflare's JSON needs no
//! others.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use super::json_field::rendered;
use crate::Kind;
use crate::export::{Export, Exported};
use crate::json::{present, put};
use crate::table::{Field, Form, IdFormat, Parents, WhenUnset};

/// Builds the [`Hooks`](crate::table::Hooks) that follow from the table in a `static` [`Kind`].
macro_rules! derived_hooks {
    ($kind:path) => {
        $crate::hooks::hooks! {
            $crate::table::Hooks::NONE;
            conversion {
                body: |spec, parents| Ok($crate::hooks::derived::body(&$kind, spec, parents)),
                canonical: |wire, _| $crate::hooks::derived::canonical(&$kind, wire),
                key: |canonical| $crate::hooks::derived::key(&$kind, canonical),
                loose_key: |canonical| $crate::hooks::derived::key(&$kind, canonical),
                preserve: |body, wire| $crate::hooks::derived::preserve(&$kind, body, wire),
            }
            adoption {
                described: |wire| $crate::hooks::derived::described(&$kind, wire),
                rejects_duplicates: |_| $kind.identity.unique,
            }
        }
    };
}
pub(crate) use derived_hooks;

/// Copies each field that the spec sets to its place in Cloudflare's object. A reference becomes its target's ID.
pub(crate) fn body(kind: &Kind, spec: &Value, parents: &Parents<'_>) -> Value {
    let mut body = Value::Object(Map::new());
    for field in kind.fields {
        let value = match kind.references.iter().find(|reference| reference.field == field.name) {
            Some(reference) => parents
                .get(reference.field)
                .and_then(|target| crate::kind(reference.kind)?.shown_id(target))
                .map(Value::from),
            None => present(spec, field.name).cloned().or_else(|| default(field.unset)),
        };
        if let Some(value) = value {
            put(&mut body, field.wire, value);
        }
    }
    body
}

/// Keeps the fields that can be compared. A missing one gets the table's default, or else null.
pub(crate) fn canonical(kind: &Kind, wire: &Value) -> Value {
    let mut canonical = Value::Object(Map::new());
    for field in kind.fields.iter().filter(|field| !field.write_only) {
        let mut value = wire.pointer(field.wire).filter(|value| !value.is_null()).cloned();
        if let (Form::Set { .. }, Some(Value::Array(items))) = (field.form, &mut value) {
            items.sort_by_cached_key(Value::to_string);
            items.dedup();
        }
        let unset = || match field.unset {
            WhenUnset::Unmanaged { clear } => serde_json::from_str(clear).ok(),
            unset => default(unset),
        };
        put(&mut canonical, field.wire, value.or_else(unset).unwrap_or_default());
    }
    canonical
}

/// Adds the object's other writable members to a PUT, which would reset them.
pub(crate) fn preserve(kind: &Kind, body: &mut Value, wire: &Value) {
    let read_only = kind.routes.read_only;
    let Some(body) = body.as_object_mut().filter(|_| !read_only.is_empty()) else { return };
    for (name, value) in wire.as_object().into_iter().flatten() {
        let is_managed = |it: &Field| it.wire.split('/').nth(1) == Some(name);
        if !read_only.contains(&name.as_str()) && !kind.fields.iter().any(is_managed) {
            body.insert(name.clone(), value.clone());
        }
    }
}

/// The inverse of [`body`]. Leaves out the optional values that are empty, or that a new object has anyway.
pub(crate) fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let (kind, canonical) = (export.kind, export.canonical(wire));
    let mut spec = Map::new();
    for field in kind.fields.iter().filter(|field| !field.write_only) {
        let clear = if let WhenUnset::Unmanaged { clear } = field.unset { Some(clear) } else { None };
        let mut omitted = ["null", "\"\"", "[]"].into_iter().chain(clear).chain(field.initial);
        let value = canonical.pointer(field.wire).unwrap_or(&Value::Null);
        let is_required =
            export.schema["required"].as_array().is_some_and(|it| it.contains(&field.name.into()));
        if !(is_required && value.is_array())
            && omitted.any(|json| serde_json::from_str(json).is_ok_and(|omitted: Value| omitted == *value))
        {
            continue;
        }
        let value = match kind.references.iter().find(|reference| reference.field == field.name) {
            Some(reference) => match export.reference(reference.kind, &rendered(Some(value))) {
                Some(target) => target,
                None if reference.by_name.is_some() => continue,
                None => {
                    return Err(format!("it needs the {} {value}, which is not exported", reference.kind));
                }
            },
            None => value.clone(),
        };
        spec.insert(field.name.to_owned(), value);
    }
    if let Some(plain) = kind.named_reference().and_then(|it| spec.get(it.field).and(it.by_name)) {
        spec.remove(plain);
    }
    Ok((!spec.is_empty()).then(|| Value::Object(spec).into()))
}

/// Returns the values of the table's key fields.
pub(crate) fn key(kind: &Kind, canonical: &Value) -> BTreeMap<&'static str, String> {
    let fields = kind.fields.iter().filter(|field| kind.identity.key.contains(&field.name));
    fields.map(|field| (field.name, rendered(canonical.pointer(field.wire)))).collect()
}

/// Names an object by its key, unless its ID already does.
pub(crate) fn described(kind: &Kind, wire: &Value) -> Option<String> {
    let parts: Vec<String> =
        key(kind, wire).iter().map(|(name, value)| format!("{name} {value:?}")).collect();
    (kind.identity.format != IdFormat::Name).then(|| parts.join(", "))
}

pub(super) fn default(unset: WhenUnset) -> Option<Value> {
    let WhenUnset::Default(json) = unset else { return None };
    serde_json::from_str(json).ok()
}
