//! Predicts the Cloudflare and Kubernetes responses to planned writes, so that `kflare plan` can run a reconcile
//! without sending them.
//!
//! Predictions assume that the server accepts the write. A rejection shows only when the write is really sent.

use std::borrow::Cow;

use cf_api::request::Request as Call;
use json_patch::merge;
use kinds::hooks::put;
use kinds::resource::Meta;
use kinds::table::IdFormat;
use kinds::{Key, Resource};
use serde_json::{Map, Value};

use crate::model::act::{Act, FieldDiff, Outcome, Patch, Reply, Request, Target, Verb, Write};
use crate::model::request::{STAND_IN, reading_context};
use crate::model::snapshot::{Member, Observed, Snapshot};
use crate::model::unit::{MemberId, UnitKey};
use crate::shape::{ruleset, switches};

/// The text shown in place of a value that is known only after the write is sent.
pub const KNOWN_AFTER_APPLY: &str = "(known after apply)";

/// Separates the parts of a placeholder ID. Kubernetes kinds and names cannot contain this character.
const PART: char = '~';

/// The number of parts after the prefix: kind, namespace and name.
const PARTS: usize = 3;

/// The suffix that each predicted write appends to an object's `resourceVersion`. Caches treat a non-numeric version as
/// newer.
const LATER: char = '+';

/// Returns a placeholder for the Cloudflare ID or Kubernetes UID of the object that a member creates.
#[must_use]
pub fn placeholder_id(member: &MemberId) -> String {
    let Key { namespace, name } = &member.key;
    format!("{STAND_IN}{}{PART}{namespace}{PART}{name}{PART}", member.kind)
}

/// Prepares text for display by replacing each placeholder ID with [`KNOWN_AFTER_APPLY`].
#[must_use]
pub fn shown(text: &str) -> Cow<'_, str> {
    if !text.contains(STAND_IN) {
        return Cow::Borrowed(text);
    }
    let mut shown = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(STAND_IN) {
        shown.push_str(before);
        let end = after.match_indices(PART).nth(PARTS - 1).map(|(at, _)| at + PART.len_utf8());
        shown.push_str(KNOWN_AFTER_APPLY);
        rest = end.map_or("", |end| &after[end..]);
    }
    shown.push_str(rest);
    Cow::Owned(shown)
}

/// Prepares a JSON value for display by replacing placeholder IDs and predicted resource versions.
#[must_use]
pub fn shown_value(value: &Value) -> Value {
    match value {
        Value::String(text) => Value::String(shown(text).into_owned()),
        Value::Array(items) => items.iter().map(shown_value).collect(),
        Value::Object(members) => {
            let member = |(name, value): (&String, &Value)| {
                let is_later =
                    name == "resourceVersion" && value.as_str().is_some_and(|text| text.ends_with(LATER));
                let value =
                    if is_later { Value::String(KNOWN_AFTER_APPLY.to_owned()) } else { shown_value(value) };
                (shown(name).into_owned(), value)
            };
            Value::Object(members.iter().map(member).collect())
        }
        other => other.clone(),
    }
}

/// Returns the outcome that an act would have if it succeeded.
///
/// # Guarantees
/// Repeated creates for one member get the same ID, and different members get different IDs. A patched object gets a
/// new resource version but keeps its generation, because acts never change a spec.
#[must_use]
pub fn predict(act: &Act, snapshot: &Snapshot) -> Outcome {
    match &act.request {
        Request::Kubernetes(patch) => predict_write(act, patch, snapshot),
        Request::Cloudflare { call, .. } if matches!(snapshot.unit, UnitKey::Phase { .. }) => {
            let entry_point = act.parts.first().map(|part| ruleset::predict(snapshot, part, call));
            Outcome::Done(Reply::Cloudflare(entry_point.unwrap_or_default()))
        }
        Request::Cloudflare { call, .. } => {
            let results = act.parts.iter().map(|part| {
                let member = snapshot.members.get(&part.member);
                member
                    .map_or(Value::Null, |member| answer(member, &part.member, &part.write, &part.why, call))
            });
            let mut results: Vec<Value> = results.collect();
            match (results.len(), results.pop()) {
                (1, Some(one)) => Outcome::Done(Reply::Cloudflare(one)),
                (_, last) => {
                    results.extend(last);
                    Outcome::Done(Reply::Batch(results))
                }
            }
        }
    }
}

fn predict_write(act: &Act, patch: &Patch, snapshot: &Snapshot) -> Outcome {
    if patch.verb != Verb::Patch {
        // After a create or delete, callers use only the object's name.
        let metadata =
            Meta { namespace: patch.key.namespace.clone(), name: patch.key.name.clone(), ..Meta::default() };
        return Outcome::Done(Reply::Kubernetes(Box::new(Resource { metadata, ..Resource::default() })));
    }
    let member = act.parts.first().and_then(|part| snapshot.members.get(&part.member));
    let base = member.and_then(|member| match patch.target {
        Target::Kind(_) => Some(&member.object),
        Target::Secret => {
            let kept = member.kept.get(&patch.key).and_then(|kept| kept.found()).map(|kept| &kept.secret);
            kept.or_else(|| member.secrets.get(&patch.key)?.secret.found())
        }
        Target::Owner(_) | Target::OwnerStatus(_) | Target::Lease => None,
    });
    let Some(base) = base else { return Outcome::Gone };
    match patched(base, &patch.body) {
        Ok(object) => Outcome::Done(Reply::Kubernetes(Box::new(object))),
        Err(error) => Outcome::KubernetesFailed(error.to_string()),
    }
}

/// Applies a merge patch to a copy of `base` and gives the copy a new resource version.
pub fn patched(base: &Resource, patch: &Value) -> serde_json::Result<Resource> {
    let mut whole = serde_json::to_value(base)?;
    merge(&mut whole, patch);
    let mut object: Resource = serde_json::from_value(whole)?;
    object.metadata.resource_version = format!("{}{LATER}", base.metadata.resource_version);
    Ok(object)
}

/// Predicts the Cloudflare object after a write.
fn answer(member: &Member, id: &MemberId, write: &Write, why: &[FieldDiff], call: &Call) -> Value {
    let with_id = |mut object: Value, external: &str| {
        put(&mut object, member.kind.identity.wire, Value::String(external.to_owned()));
        object
    };
    match write {
        Write::Create(body) if member.kind.traits().is_part_of_parent => {
            let context = reading_context(member);
            with_id(made(member, body), context.map_or("", |context| context.parent))
        }
        Write::Create(body) if member.kind.identity.format == IdFormat::Name => made(member, body),
        Write::Create(body) => with_id(made(member, body), &placeholder_id(id)),
        Write::Update(_, list) if list.is_array() => list.clone(),
        Write::Update(external, body) if switches::is_switches(member.kind) => {
            with_id(body.clone(), external)
        }
        Write::Update(external, body) => {
            let mut object = before(member, external);
            if !has_own_call(member, why) && member.kind.content_routes().is_none() {
                replace(&mut object, body);
            }
            // Apply the desired field values directly, because the request body may have a different shape.
            for diff in why {
                if let Some(field) = member.kind.field(diff.field) {
                    put(&mut object, field.wire, diff.to.clone());
                }
            }
            with_id(object, external)
        }
        Write::Delete(external) => with_id(Value::Object(Map::new()), external),
        _ => call.body.clone().unwrap_or_default(),
    }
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
    let own = |diff: &FieldDiff| {
        member.kind.fields.iter().any(|field| field.name == diff.field && field.own_call.is_some())
    };
    why.iter().any(own)
}

/// Returns the last observed state of the object with this ID.
fn before(member: &Member, external: &str) -> Value {
    let found = match &member.found {
        Observed::Seen(found, _) => found.as_slice(),
        _ => &[],
    };
    let is_it =
        |object: &&Value| object.pointer(member.kind.identity.wire).and_then(Value::as_str) == Some(external);
    member.live.seen().into_iter().chain(found).find(is_it).cloned().unwrap_or_default()
}

/// Replaces the top-level fields that `body` contains, as a Cloudflare PATCH does.
fn replace(object: &mut Value, body: &Value) {
    if !object.is_object() {
        *object = Value::Object(Map::new());
    }
    if let (Value::Object(object), Value::Object(body)) = (object, body) {
        object.extend(body.iter().map(|(name, value)| (name.clone(), value.clone())));
    }
}
