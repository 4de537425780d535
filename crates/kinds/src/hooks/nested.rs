//! The conversions for a table with `nested = true`, whose fields hold objects and references at any depth.

use serde_json::{Value, json};

use super::{derived, rule};
use crate::Kind;
use crate::export::Export;
use crate::table::{Form, Parents, Reference, SpecError, invalid};

/// The spec fields that are not sent, besides the reference to the parent.
const UNSENT: [&str; 1] = ["allowedNamespaces"];

/// Builds a request. A reference whose target is not given gets an empty ID, because a deletion or a rename needs only the
/// key. Nothing is written until every target is Ready.
pub(super) fn body(kind: &Kind, spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let scopes = kind.parent().map(|it| it.field).into_iter().chain(kind.routes.zone.map(|it| it.reference));
    ensure_only(spec, "", &kind.fields.iter().map(|field| field.name).chain(scopes).chain(UNSENT))?;
    let mut resolved = spec.clone();
    for reference in kind.references {
        let (name, id) = names(reference);
        for (place, _) in reference.holders(spec).filter(|(_, holder)| holder.get(name).is_some()) {
            let target = parents.get(format!("{place}.{name}").as_str());
            let external = target.and_then(|target| crate::kind(reference.kind)?.shown_id(target));
            exchange(&mut resolved, &place, [name, id], json!(external.unwrap_or_default()));
        }
    }
    for field in kind.fields {
        if let Some(value) = resolved.get_mut(field.name).filter(|value| !value.is_null()) {
            ensure_convertible(field.form, value, field.name)?;
            *value = rule::to_wire(field.form, value);
        }
    }
    Ok(derived::body(kind, &resolved, parents))
}

/// Fails if the conversion would drop a field.
pub(super) fn ensure_convertible(form: Form, value: &Value, path: &str) -> Result<(), SpecError> {
    match (form, value) {
        (Form::List(members), Value::Array(items)) => items.iter().enumerate().try_for_each(|(at, item)| {
            ensure_convertible(Form::Object(members), item, &format!("{path}[{at}]"))
        }),
        (Form::Object(members), Value::Object(given)) => given.iter().try_for_each(|(name, value)| {
            let (path, member) = (format!("{path}.{name}"), members.iter().find(|it| it.name == name));
            let member = member.ok_or_else(|| unknown(&path, name, members.iter().map(|it| it.name)))?;
            ensure_convertible(member.form, value, &path)
        }),
        _ => Ok(()),
    }
}

/// Fails if an object has another field than these. `prefix` is its path, with the final dot.
pub(super) fn ensure_only(
    object: &Value,
    prefix: &str,
    known: &(impl Iterator<Item = &'static str> + Clone),
) -> Result<(), SpecError> {
    let mut given = object.as_object().into_iter().flat_map(|it| it.keys());
    let other = given.find(|name| !known.clone().any(|known| known == *name));
    other.map_or(Ok(()), |name| Err(unknown(&format!("{prefix}{name}"), name, known.clone())))
}

/// Builds the error for a field that the table lacks.
fn unknown(path: &str, name: &str, known: impl Iterator<Item = &'static str>) -> SpecError {
    match crate::spelling::nearest(name, known) {
        Some(meant) => invalid(path, format!("is not a known field; did you mean {meant}?")),
        None => invalid(path, "is not a known field; correct or remove it"),
    }
}

/// Normalizes an object. Below its top level, Cloudflare treats false, empty and absent as the same.
pub(super) fn canonical(kind: &Kind, wire: &Value) -> Value {
    let mut canonical = derived::canonical(kind, wire);
    for value in canonical.as_object_mut().into_iter().flat_map(|it| it.values_mut()) {
        prune(value);
        if *value == "" || *value == json!({}) {
            *value = Value::Null;
        }
    }
    derived::canonical(kind, &canonical)
}

/// An empty object stays, because `{"everyone": {}}` is a rule.
fn prune(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(prune),
        Value::Object(members) => members.retain(|_, member| {
            prune(member);
            member.as_array_mut().into_iter().for_each(sort);
            ![json!(null), json!(false), json!(""), json!([])].contains(member)
        }),
        _ => {}
    }
}

/// Normalizes a list whose order means nothing.
pub(super) fn sort(items: &mut Vec<Value>) {
    items.sort_by_cached_key(Value::to_string);
    items.dedup();
}

/// Returns the spec fields of an object, with their values still as Cloudflare has them.
pub(super) fn exported_fields(wire: &Value, export: &Export<'_>) -> Result<Value, String> {
    Ok(derived::export(wire, export)?.ok_or("it has no settings")?.spec)
}

/// Converts [`exported_fields`] to a spec. An ID becomes a reference if its object is exported too.
pub(super) fn spec(mut fields: Value, export: &Export<'_>) -> Value {
    for field in export.kind.fields {
        if let Some(value) = fields.get_mut(field.name) {
            *value = rule::to_spec(field.form, value, &export.schema["properties"][field.name]);
        }
    }
    let mut spec = fields.clone();
    for reference in export.kind.references {
        let (name, id) = names(reference);
        for (place, external) in reference.plain_ids(&fields) {
            if let Some(target) = export.reference(reference.kind, external) {
                exchange(&mut spec, &place, [id, name], target);
            }
        }
    }
    spec
}

/// The names of a nested reference and of the ID beside it.
pub(crate) fn names(reference: &Reference) -> (&'static str, &'static str) {
    (reference.field.rsplit('.').next().unwrap_or_default(), reference.by_id.unwrap_or_default())
}

/// Replaces one member of the object at a path such as `include[0].group` with another.
pub(super) fn exchange(spec: &mut Value, place: &str, [old, new]: [&str; 2], value: Value) {
    if let Some(Value::Object(members)) = spec.pointer_mut(&pointer(place)) {
        members.remove(old);
        members.insert(new.to_owned(), value);
    }
}

/// Converts such a path to a JSON pointer.
pub(super) fn pointer(place: &str) -> String {
    place.split(['[', ']', '.']).filter(|part| !part.is_empty()).flat_map(|part| ["/", part]).collect()
}
