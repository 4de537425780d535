//! Predicts a plain object after a write, for `kflare plan`.

use cf_api::request::Request as Call;
use kinds::json::put;
use kinds::table::{IdFormat, Update};
use model::{FieldDiff, Member, Part, Snapshot, Write, reading_context, secret_input};
use serde_json::{Map, Value};

use super::rotation;
use crate::shape::switches;

pub(crate) fn predict(snapshot: &Snapshot, part: &Part, call: &Call, new_id: &str) -> Value {
    let Some(member) = snapshot.members.get(&part.member) else { return Value::Null };
    let with_id = |mut object: Value, external: &str| {
        put(&mut object, member.kind.identity.wire, Value::String(external.to_owned()));
        object
    };
    let mut result = match &part.write {
        Write::Create(body) if member.kind.traits().is_part_of_parent => {
            let context = reading_context(member);
            with_id(made(member, body), context.map_or("", |context| context.parent))
        }
        Write::Create(body) if member.kind.identity.format == IdFormat::Name => made(member, body),
        Write::Create(body) => with_id(made(member, body), new_id),
        Write::Update(_, list) if list.is_array() => list.clone(),
        Write::Update(external, body) if switches::is_switches(member.kind) => {
            with_id(body.clone(), external)
        }
        Write::Update(external, body) if member.kind.routes.update == Update::Merge => {
            let mut object = before(member, external);
            json_patch::merge(&mut object, body);
            object
        }
        Write::Update(external, body) => {
            let mut object = before(member, external);
            if !has_own_call(member, &part.why) && member.kind.content_routes().is_none() {
                replace(&mut object, body);
            }
            // Apply the desired field values directly, because the request body may have a different shape.
            for diff in &part.why {
                if let Some(field) = member.kind.field(diff.field) {
                    put(&mut object, field.wire, diff.to.clone());
                }
            }
            if call.form.is_some() {
                secret_input::predict(member, &part.why, &mut object);
            }
            with_id(object, external)
        }
        Write::Delete(external) => with_id(Value::Object(Map::new()), external),
        Write::Displace(_, record) => record.clone(),
        _ => call.body.clone().unwrap_or_default(),
    };
    rotation::predict(member, part, &mut result, new_id);
    result
}

/// Predicts a newly created object. Fields that a create cannot set get Cloudflare's initial values.
fn made(member: &Member, body: &Value) -> Value {
    let mut object = body.clone();
    for field in member.kind.fields {
        if let Some(own) = field.own_call {
            put(&mut object, field.wire, serde_json::from_str(own.initial).unwrap_or_default());
        }
    }
    object
}

/// Returns true if a changed field is updated through a separate route, such as a zone's subscription.
fn has_own_call(member: &Member, why: &[FieldDiff]) -> bool {
    why.iter().filter_map(|diff| member.kind.field(diff.field)).any(|field| field.own_call.is_some())
}

/// Returns the last observed state of the object with this ID.
fn before(member: &Member, external: &str) -> Value {
    let found = member.cloudflare.found.seen().into_iter().flatten();
    let is_it = |object: &&Value| member.kind.id_of(object) == Some(external);
    member.cloudflare.live.seen().into_iter().chain(found).find(is_it).cloned().unwrap_or_default()
}

/// Replaces the top-level fields that `body` contains, as a Cloudflare PATCH does.
pub(crate) fn replace(object: &mut Value, body: &Value) {
    if !object.is_object() {
        *object = Value::Object(Map::new());
    }
    if let (Value::Object(object), Value::Object(body)) = (object, body) {
        object.extend(body.iter().map(|(name, value)| (name.clone(), value.clone())));
    }
}
