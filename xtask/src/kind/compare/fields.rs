//! Compares a table's spec and status fields with the bodies of requests and responses.
//!
//! A table may be stricter than the API. It differs if it accepts a value that the API would reject.

use std::collections::BTreeSet;

use kindgen::table::{Field, Sent, Table, Type, Unset, Update};
use serde_json::Value;

use super::{Endpoints, Report};
use crate::kind::openapi::{JsonType, Shape};

/// The bodies that the document describes.
struct Bodies<'b> {
    create: Option<&'b Shape>,
    update: Option<&'b Shape>,
    /// The object as a read returns it.
    object: Option<&'b Shape>,
    /// The object as a list shows it.
    listed: Option<&'b Shape>,
}

pub(super) fn compare(table: &Table, endpoints: &Endpoints, report: &mut Report) {
    let api = table.api_use();
    let listed = endpoints.list.as_ref().map(|list| list.result.item.as_deref().unwrap_or(&list.result));
    let mut described = |name: &str, shape: Option<_>| {
        let shape: &Shape = shape?;
        if shape.properties.is_empty() {
            report.notes.push(format!("not compared: the document does not describe {name}"));
        }
        Some(shape).filter(|shape| !shape.properties.is_empty())
    };
    let update = endpoints.update.as_ref().filter(|_| api.updates_with_json);
    let listed = described("the objects in a list", listed);
    let bodies = Bodies {
        create: described("the body of a create", endpoints.create.as_ref().map(|create| &create.body)),
        update: described("the body of an update", update.map(|update| &update.body)),
        object: described("the response to a read", endpoints.read.as_ref().map(|read| &read.result))
            .or(listed),
        listed,
    };
    for field in table.spec.iter().filter(|field| field.own_call.is_none()) {
        spec_field(table, field, &bodies, report);
    }
    if let Some(object) = bodies.object.filter(|_| api.has_id) {
        let mut pointers = vec![("identity.wire", &table.identity.wire)];
        pointers.extend(table.routes.tombstone.iter().map(|pointer| ("routes.tombstone", pointer)));
        pointers.extend(api.pointers);
        // An object need not have a time of creation, so the default may be absent.
        pointers.extend(
            [("identity.created", &table.identity.created)].into_iter().filter(|it| it.1 != "/created_on"),
        );
        for (place, pointer) in pointers.into_iter().filter(|(_, pointer)| object.at(pointer).is_none()) {
            report.differ(place, format!("{pointer} is missing from the object"));
        }
        status_fields("status", &table.status, object, report);
    }
    if !api.shares_body {
        other_properties(table, &bodies, report);
    }
}

fn spec_field(table: &Table, field: &Field, bodies: &Bodies<'_>, report: &mut Report) {
    let Some(wire) = field.wire.as_deref() else { return };
    let place = format!("spec.{}", field.name);
    let wire_in = field.wire_in.as_deref().unwrap_or(wire);
    let is_in_patch = !field.immutable || table.routes.update == Update::Put;
    let is_updated = field.sent != Sent::Create && field.update_header.is_none() && is_in_patch;
    let expected = [
        ("a create", bodies.create.filter(|_| field.sent != Sent::Update), wire_in),
        ("an update", bodies.update.filter(|_| is_updated), wire_in),
        ("the object", bodies.object.filter(|_| !field.write_only), wire),
    ];
    let (mut found, mut missing) = (Vec::new(), Vec::new());
    for (name, body, pointer) in expected {
        match body.map(|body| body.at(pointer)) {
            Some(Some(shape)) => found.push(shape),
            Some(None) => missing.push(name),
            None => {}
        }
    }
    if !missing.is_empty() {
        let pointer = if missing == ["the object"] { wire } else { wire_in };
        report.differ(&place, format!("{pointer} is missing from {}", missing.join(" and from ")));
    }
    let is_in = |body: Option<&Shape>| body.map(|body| body.at(wire).is_some());
    if field.listed
        && !field.write_only
        && (is_in(bodies.object), is_in(bodies.listed)) == (Some(true), Some(false))
    {
        report.differ(&place, format!("a list does not show {wire}; set listed = false"));
    }
    // A reference is sent as an ID, and hooks, those of rules included, may convert a list or an object.
    let is_reference = table.references.iter().any(|reference| reference.field == field.name);
    let is_scalar = matches!(field.type_, Type::String | Type::Integer | Type::Boolean);
    if let Some(shape) = found
        .first()
        .filter(|_| !is_reference && (is_scalar || !(table.hooks || table.api_use().shares_body)))
    {
        values(&place, field, shape, report);
    }
}

/// Compares the values that a field accepts with those that the API accepts.
fn values(place: &str, field: &Field, shape: &Shape, report: &mut Report) {
    if !has_type(place, field, shape, report) {
        return;
    }
    let allowed: Vec<&str> = shape.values.iter().filter_map(Value::as_str).collect();
    let own: Vec<&str> = field.values.iter().filter_map(Value::as_str).collect();
    let beyond = |these: &[&str], those: &[&str]| {
        these.iter().copied().filter(|value| !those.contains(value)).collect::<Vec<_>>().join(", ")
    };
    let (unknown, unused) = (beyond(&own, &allowed), beyond(&allowed, &own));
    if !allowed.is_empty() && own.is_empty() {
        report.differ(place, format!("there is no enum, but the API allows only {unused}"));
    } else if !allowed.is_empty() {
        if !unknown.is_empty() {
            report.differ(place, format!("the API does not allow {unknown}"));
        }
        if !unused.is_empty() {
            report.notes.push(format!("{place}: the API also allows {unused}"));
        }
    } else if field.values.is_empty() {
        bounds(place, field, shape, report);
    }
    if let Some((item, shape)) = field.item.as_deref().zip(shape.item.as_deref()) {
        values(&format!("{place}[]"), item, shape, report);
    }
    for member in field.fields.iter().filter(|_| !shape.properties.is_empty()) {
        let place = format!("{place}.{}", member.name);
        match shape.properties.get(&member.name) {
            Some(shape) => values(&place, member, shape, report),
            None => report.differ(&place, "the API has no such field".to_owned()),
        }
    }
}

fn bounds(place: &str, field: &Field, shape: &Shape, report: &mut Report) {
    let size = |size: Option<u64>| size.and_then(|size| i64::try_from(size).ok());
    let ((min_key, min), (max_key, max)) = match field.type_ {
        Type::Integer | Type::Number => (("min", field.min), ("max", field.max)),
        Type::String => (("min_length", size(field.min_length)), ("max_length", size(field.max_length))),
        Type::List => (("min_items", size(field.min_items)), ("max_items", size(field.max_items))),
        _ => return,
    };
    let shown = |bound: Option<i64>| bound.map_or("not set".to_owned(), |bound| bound.to_string());
    // A size is never negative, and a pattern usually implies a minimum length.
    let floor = min.or((field.type_ != Type::Integer).then_some(0));
    let is_implied = min.is_none() && field.pattern.is_some();
    if let Some(least) = shape.min.filter(|least| !is_implied && floor.is_none_or(|floor| floor < *least)) {
        report.differ(place, format!("{min_key} is {}, but the API requires at least {least}", shown(min)));
    }
    if let Some(most) = shape.max.filter(|most| max.is_none_or(|max| max > *most)) {
        report.differ(place, format!("{max_key} is {}, but the API allows at most {most}", shown(max)));
    }
}

fn has_type(place: &str, field: &Field, shape: &Shape, report: &mut Report) -> bool {
    let Some(theirs) = shape.type_ else { return true };
    let fits = match field.type_ {
        Type::String => theirs == JsonType::String,
        Type::Integer | Type::Number => matches!(theirs, JsonType::Integer | JsonType::Number),
        Type::Boolean => theirs == JsonType::Boolean,
        Type::List => theirs == JsonType::Array,
        Type::Object | Type::Map | Type::Free => theirs == JsonType::Object,
        Type::Any => true,
    };
    if !fits {
        let (ours, theirs) =
            (format!("{:?}", field.type_).to_lowercase(), format!("{theirs:?}").to_lowercase());
        report.differ(place, format!("the type is {ours}, but {theirs} in the API"));
    }
    fits
}

fn status_fields(above: &str, fields: &[Field], object: &Shape, report: &mut Report) {
    for field in fields {
        let place = format!("{above}.{}", field.name);
        if let Some(wire) = field.wire.as_deref().filter(|wire| wire.starts_with('/')) {
            match object.at(wire) {
                Some(shape) => _ = has_type(&place, field, shape, report),
                None => report.differ(&place, format!("{wire} is missing from the object")),
            }
        }
        status_fields(&place, &field.fields, object, report);
    }
}

/// Reports the properties of requests that the table does not set, or does not always set.
fn other_properties(table: &Table, bodies: &Bodies<'_>, report: &mut Report) {
    let covers = |wire: &str, pointer: &str| {
        let (wire, pointer) = (format!("{wire}/"), format!("{pointer}/"));
        wire.starts_with(&pointer) || pointer.starts_with(&wire)
    };
    let (routes, mut unexposed) = (&table.routes, BTreeSet::new());
    let update_needs_all = routes.update == Update::Put;
    let requests = [
        ("a create", bodies.create, Sent::Update, true),
        ("an update", bodies.update, Sent::Create, update_needs_all),
    ];
    for (request, body, never_sent, is_complete) in requests {
        for leaf in body.map(Shape::writable_leaves).unwrap_or_default() {
            let pointer = leaf.pointer;
            if routes.parent_in_body.iter().chain(&routes.generated).any(|wire| covers(wire, &pointer)) {
                continue;
            }
            let sets = |it: &&Field| {
                it.wire_in.as_ref().or(it.wire.as_ref()).is_some_and(|wire| covers(wire, &pointer))
            };
            match (table.spec.iter().find(sets), leaf.required && is_complete) {
                (None, true) if table.hooks => {
                    report.notes.push(format!("{request} requires {pointer}; a hook must set it"))
                }
                (None, true) => {
                    report.differ("spec", format!("{request} requires {pointer}, which no field sets"))
                }
                (None, false) if !leaf.shape.deprecated => _ = unexposed.insert(pointer),
                (Some(field), true) => {
                    let is_always_set = field.required
                        || field.default.is_some()
                        || matches!(field.unset, Some(Unset::Required | Unset::Derived));
                    let place = format!("spec.{}", field.name);
                    if field.sent == never_sent {
                        report.differ(&place, format!("{request} requires {pointer}; remove `sent`"));
                    } else if !is_always_set && never_sent == Sent::Update {
                        report.differ(
                            &place,
                            format!("the field is optional, but {request} requires {pointer}"),
                        );
                    }
                }
                _ => {}
            }
        }
    }
    if !unexposed.is_empty() {
        report.notes.push(format!("not in the spec: {}", Vec::from_iter(unexposed).join(", ")));
    }
}
