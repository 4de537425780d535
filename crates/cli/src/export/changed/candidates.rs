//! Proposes new specs for a resource whose object differs, from the one that changes least.

use kinds::json::as_items;
use kinds::{Kind, Resource, names};
use kube::Client;
use model::FieldDiff;
use operator::preview::Secrets;
use resources::shape::under_attack;
use serde_json::{Map, Value, json};

use super::POSITION;
use super::code::{self, Code};
use super::live::Found;
use crate::cluster::Snapshot;
use crate::export::convert::PRIORITY_STEP;
use crate::export::verify::Verifier;

/// The members that take a value from elsewhere. Cloudflare shows only the value, which may be a secret.
const INDIRECT: [&str; 3] = ["SecretRef", "ecretKeyRef", "From"];

/// A spec to try.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Candidate {
    pub(super) spec: Value,
    /// For a Worker, the code in its ConfigMap.
    pub(super) code: Option<Code>,
    /// For a Worker, the annotation that makes the operator accept the present upload.
    pub(super) exported_hash: Option<String>,
}

impl Candidate {
    /// Leaves out Under Attack mode, and adds the API server's defaults. Returns false if that would reject the spec.
    pub(super) fn admit(&mut self, kind: &Kind, resource: &Resource, verifier: &Verifier) -> bool {
        under_attack::leave_out(&mut self.spec, &resource.spec);
        let mut whole = manifest(kind, resource);
        whole["metadata"] = json!({ "name": resource.metadata.name });
        whole["spec"] = self.spec.clone();
        verifier.admitted(&whole).map(|spec| self.spec = spec).is_ok()
    }

    /// Applies it to the input of a dry run.
    pub(super) fn apply(&self, resource: &mut Resource, inputs: &mut Secrets) {
        resource.metadata.generation += i64::from(resource.spec != self.spec);
        resource.spec = self.spec.clone();
        if let Some(hash) = &self.exported_hash {
            resource.metadata.annotations.insert(names::EXPORTED_HASH.to_owned(), hash.clone());
        }
        if let Some(code) = &self.code {
            inputs.insert_config_map(code.key.clone(), code.whole());
        }
    }
}

/// Returns the fields that identify a resource.
pub(super) fn manifest(kind: &Kind, resource: &Resource) -> Value {
    let mut metadata = json!({ "name": resource.metadata.name });
    if !resource.metadata.namespace.is_empty() {
        metadata["namespace"] = json!(resource.metadata.namespace);
    }
    json!({ "apiVersion": names::API_VERSION, "kind": kind.name, "metadata": metadata })
}

pub(super) async fn of(
    client: &Client,
    snapshot: &Snapshot,
    (kind, resource): (&'static Kind, &Resource),
    diffs: &[FieldDiff],
    found: &Found,
) -> Vec<Candidate> {
    let (spec, live) = (&resource.spec, &found.exported.spec);
    let (mut narrow, mut whole, mut all) = (spec.clone(), spec.clone(), spec.clone());
    for diff in diffs {
        for name in related(kind, spec, diff.field) {
            let value = with_indirect(&live[name], &spec[name]);
            // An export leaves out a value that is Cloudflare's default, but the manifest has chosen to name the field.
            let is_plain = !(diff.from.is_object() || diff.from.is_array() || diff.from == "");
            let is_default =
                value.is_null() && name == diff.field && is_plain && is_same_type(&diff.from, &spec[name]);
            set(
                &mut narrow,
                name,
                if is_default { diff.from.clone() } else { named_members(&value, &spec[name]) },
            );
            set(&mut whole, name, value);
        }
        if diff.field == POSITION && kind.traits().is_ordered {
            for candidate in [&mut narrow, &mut whole, &mut all] {
                set(candidate, "priority", json!(found.object.position * PRIORITY_STEP));
                set(candidate, POSITION, Value::Null);
            }
        }
    }
    // Some fields go together, such as a rule's action and its parameters.
    for field in kind.fields {
        for name in related(kind, spec, field.name) {
            set(&mut all, name, with_indirect(&live[name], &spec[name]));
        }
    }
    let is_upload =
        kind.content_routes().is_some() && diffs.iter().any(|diff| kind.field(diff.field).is_none());
    if is_upload {
        return Vec::from_iter(code::candidate(client, snapshot, (kind, resource), whole, found).await);
    }
    let mut specs = vec![narrow, whole];
    // That would manage every setting that differs from its default.
    if !kind.traits().has_settings {
        specs.push(all);
    }
    specs.dedup();
    specs.into_iter().map(|spec| Candidate { spec, ..Candidate::default() }).collect()
}

/// For an object that cannot be exported, proposes the switches that differ. Unlike its texts, they cannot have a secret.
pub(super) fn of_switches(resource: &Resource, diffs: &[FieldDiff]) -> Option<Candidate> {
    let mut spec = resource.spec.clone();
    for diff in diffs.iter().filter(|diff| diff.from.is_boolean() && resource.spec[diff.field].is_boolean()) {
        set(&mut spec, diff.field, diff.from.clone());
    }
    (spec != resource.spec).then(|| Candidate { spec, ..Candidate::default() })
}

/// Returns a field and those that stand for the same value, such as its reference. Returns none if no patch may change it.
fn related(kind: &Kind, spec: &Value, name: &'static str) -> Vec<&'static str> {
    let Some(field) = kind.field(name).filter(|field| !field.immutable && !field.write_only) else {
        return Vec::new();
    };
    let overlaps = |wire: &str| wire == field.wire;
    let mut names =
        Vec::from_iter(kind.fields.iter().filter(|other| overlaps(other.wire)).map(|other| other.name));
    for reference in kind.references.iter().filter(|reference| !reference.parent) {
        let group = Vec::from_iter(
            [Some(reference.field), reference.by_name, reference.by_id, reference.fails_over]
                .into_iter()
                .flatten(),
        );
        if group.iter().any(|member| names.contains(member)) {
            names.extend(group.into_iter().filter(|member| !member.contains(['.', '['])));
        }
    }
    let is_computed = ["content", "data"].contains(&name) && !spec["contentFrom"].is_null();
    if is_computed || names.iter().any(|name| is_indirect(name) && !spec[name].is_null()) {
        return Vec::new();
    }
    names.retain(|name| !is_indirect(name));
    names
}

fn is_indirect(name: &str) -> bool {
    INDIRECT.iter().any(|end| name.ends_with(end))
}

fn is_same_type(one: &Value, other: &Value) -> bool {
    std::mem::discriminant(one) == std::mem::discriminant(other)
}

pub(super) fn set(spec: &mut Value, name: &str, value: Value) {
    match (spec.as_object_mut(), value) {
        (Some(members), Value::Null) => drop(members.remove(name)),
        (Some(members), value) => drop(members.insert(name.to_owned(), value)),
        (None, _) => {}
    }
}

/// Leaves out the members of an object that the spec does not manage.
fn named_members(live: &Value, spec: &Value) -> Value {
    let (Value::Object(members), Value::Object(named)) = (live, spec) else { return live.clone() };
    let kept = members
        .iter()
        .filter_map(|(name, member)| Some((name.clone(), named_members(member, named.get(name)?))));
    Value::Object(kept.collect())
}

/// Puts the spec's references to Secrets in place of those that an export makes up. The items of a list are matched by name.
pub(super) fn with_indirect(live: &Value, spec: &Value) -> Value {
    match live {
        Value::Object(members) => {
            let plain = members.iter().filter(|(name, _)| !is_indirect(name));
            let mut merged = Map::from_iter(
                plain.map(|(name, member)| (name.clone(), with_indirect(member, &spec[name]))),
            );
            let own = spec.as_object().into_iter().flatten().filter(|(name, _)| is_indirect(name));
            merged.extend(own.map(|(name, member)| (name.clone(), member.clone())));
            Value::Object(merged)
        }
        Value::Array(items) => {
            let own = |item: &Value| {
                as_items(spec).iter().find(|own| item["name"].is_string() && own["name"] == item["name"])
            };
            // A secret that was added in Cloudflare has no Secret, and kflare keeps it without one.
            let is_known = |item: &&Value| {
                own(item).is_some()
                    || !item.as_object().is_some_and(|item| item.keys().any(|name| is_indirect(name)))
            };
            items
                .iter()
                .filter(is_known)
                .map(|item| with_indirect(item, own(item).unwrap_or(&Value::Null)))
                .collect()
        }
        _ => live.clone(),
    }
}
