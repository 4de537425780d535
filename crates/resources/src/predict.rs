//! Predicts the Cloudflare and Kubernetes responses to planned writes, so that `kflare plan` can run a reconcile
//! without sending them.
//!
//! Predictions assume that the server accepts the write. A rejection shows only when the write is really sent.

use std::borrow::Cow;

use json_patch::merge;
use kinds::Resource;
use kinds::resource::Meta;
use model::placeholder::{PART, STAND_IN, placeholder_id};
use model::{Act, Outcome, Part, Patch, Reply, Request, Snapshot, Target, Verb};
use serde_json::Value;

use crate::shape;

/// The text shown in place of a value that is known only after the write is sent.
pub const KNOWN_AFTER_APPLY: &str = "(known after apply)";

/// The number of parts after the prefix: kind, namespace and name.
const PARTS: usize = 3;

/// The suffix that each predicted write appends to an object's `resourceVersion`. Caches treat a non-numeric version as
/// newer.
const LATER: char = '+';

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
        Request::Cloudflare { call, .. } => {
            let predict = shape::of_unit(snapshot).predict;
            let result = |part: &Part| predict(snapshot, part, call, &placeholder_id(&part.member));
            Outcome::Done(match act.parts.as_slice() {
                [part] => Reply::Cloudflare(result(part)),
                parts => Reply::Batch(parts.iter().map(result).collect()),
            })
        }
    }
}

fn predict_write(act: &Act, patch: &Patch, snapshot: &Snapshot) -> Outcome {
    if patch.verb != Verb::Patch {
        // After a create or delete, callers use only the object's name and annotations.
        let annotations =
            serde_json::from_value(patch.body["metadata"]["annotations"].clone()).unwrap_or_default();
        let metadata = Meta {
            namespace: patch.key.namespace.to_string(),
            name: patch.key.name.to_string(),
            annotations,
            ..Meta::default()
        };
        return Outcome::Done(Reply::Kubernetes(Box::new(Resource { metadata, ..Resource::default() })));
    }
    let member = act.parts.first().and_then(|part| snapshot.members.get(&part.member));
    let base = member.and_then(|member| match patch.target {
        Target::Kind(_) => Some(&member.object),
        Target::Secret => {
            let kept =
                member.stored.kept.get(&patch.key).and_then(|kept| kept.found()).map(|kept| &kept.secret);
            kept.or_else(|| member.token.secrets.get(&patch.key)?.secret.found())
        }
        Target::KindStatus(_) | Target::Route(_) | Target::RouteStatus(_) | Target::Lease => None,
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
