//! Detects a spec that has lost fields without an edit. Kubernetes drops the fields that a rolled-back CRD lacks, and
//! does not raise the generation for that.
//!
//! The evidence is a *stamp* of the spec, which must itself survive the rollback. A managed resource has it in
//! `status.syncedHash`. An account has no such field in its released CRDs, so it has the stamp in an annotation.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use kinds::json::items;
use kinds::table::Lifecycle;
use kinds::{Reason, Resource, names};
use serde_json::Value;

use crate::hold::Hold;
use crate::member::SYNCED_HASH;
use crate::{Member, policy};

/// Parameters of 32-bit FNV-1a. The hash is stored, so it must be the same in every version.
const OFFSET: u32 = 0x811c_9dc5;
const PRIME: u32 = 0x0100_0193;

/// Starts the hash in a stamp, so that earlier versions do not take it for a number.
const HASH_PREFIX: &str = "spec.";

const ADVICE: &str = "upgrade the CRDs and apply its manifest again, or edit its spec to go on without them";

/// The number of values in a spec, and their hash. A dropped field that has a default comes back with that default, which
/// only the hash shows.
struct Content {
    values: usize,
    hash: u32,
}

impl Content {
    fn of(spec: &Value) -> Self {
        let mut content = Self { values: 0, hash: OFFSET };
        content.add(spec);
        content
    }

    fn add(&mut self, value: &Value) {
        self.values += 1;
        match value {
            Value::Object(members) => {
                for (name, member) in members {
                    self.feed(name.as_bytes());
                    self.add(member);
                }
            }
            Value::Array(items) => items.iter().for_each(|item| self.add(item)),
            Value::String(text) => self.feed(text.as_bytes()),
            Value::Number(number) => self.feed(&number.as_f64().unwrap_or_default().to_le_bytes()),
            Value::Bool(_) | Value::Null => self.feed(&[u8::from(*value == true)]),
        }
    }

    fn feed(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.hash = (self.hash ^ u32::from(*byte)).wrapping_mul(PRIME);
        }
    }
}

/// Returns the generation of a resource without the one that a deletion adds, which is no edit.
pub fn spec_generation(resource: &Resource) -> i64 {
    resource.metadata.generation - i64::from(resource.is_deleting())
}

/// Returns the generation in the recorded stamp.
pub fn stamped_generation(resource: &Resource) -> Option<i64> {
    recorded(resource)?.split('-').next()?.parse().ok()
}

/// Whether the spec has changed since it was last in sync.
#[must_use]
pub fn has_unapplied_edit(resource: &Resource) -> bool {
    stamped_generation(resource).is_some_and(|synced| synced < spec_generation(resource))
}

/// Returns the generation of a resource, the number of values in its spec, and their hash.
pub fn stamp(resource: &Resource) -> String {
    let Content { values, hash } = Content::of(&resource.spec);
    format!("{}-{values}-{HASH_PREFIX}{hash:x}", spec_generation(resource))
}

/// Returns the recorded stamp. An annotation counts only on the resource that it was written for, not on a copy.
fn recorded(resource: &Resource) -> Option<&str> {
    match resource.status[SYNCED_HASH].as_str() {
        Some(hash) => Some(hash.split_once('-')?.1),
        None => {
            resource.annotation(names::SPEC_STAMP)?.strip_prefix(&resource.metadata.uid)?.strip_prefix('/')
        }
    }
}

/// Whether a resource has a stamp. The first versions recorded none.
pub fn is_stamped(resource: &Resource) -> bool {
    recorded(resource).is_some_and(|stamp| stamp.starts_with(|first: char| first.is_ascii_digit()))
}

/// Whether the spec has lost fields since this very generation was stamped.
#[must_use]
pub fn has_lost_fields(resource: &Resource) -> bool {
    let mut parts = recorded(resource).into_iter().flat_map(|stamp| stamp.split('-'));
    // A deletion raises the generation, but is no edit.
    let generation = resource.metadata.generation;
    let is_current =
        |stamped: i64| stamped == generation || resource.is_deleting() && stamped + 1 == generation;
    if !parts.next().and_then(|part| part.parse().ok()).is_some_and(is_current) {
        return false;
    }
    let Some(values) = parts.next().and_then(|part| part.parse::<usize>().ok()) else { return false };
    let hash = parts.next().and_then(|part| u32::from_str_radix(part.strip_prefix(HASH_PREFIX)?, 16).ok());
    // A newer CRD may add values, through its defaults.
    let now = Content::of(&resource.spec);
    now.values < values || now.values == values && hash.is_some_and(|hash| hash != now.hash)
}

/// Returns the new value of the annotation, if an account needs one.
pub fn outdated_annotation(member: &Member) -> Option<String> {
    /// The number of required fields, by kind.
    static REQUIRED: LazyLock<BTreeMap<&str, usize>> = LazyLock::new(|| {
        let unmanaged = kinds::KINDS.iter().filter(|kind| kind.lifecycle == Lifecycle::Observed);
        unmanaged.map(|kind| (kind.name, items(&kind.spec_schema(), "required").len())).collect()
    });
    let Member { kind, object, .. } = member;
    let has_optional_fields = object.spec.as_object()?.len() > *REQUIRED.get(kind.name)?;
    let wanted = format!("{}/{}", object.metadata.uid, stamp(object));
    let is_outdated = object.annotation(names::SPEC_STAMP) != Some(&wanted) && !has_lost_fields(object);
    (has_optional_fields && is_outdated && !policy::is_observed(member)).then_some(wanted)
}

/// The hold for a resource that has lost fields. A write would clear them in Cloudflare.
pub fn blocked() -> Hold {
    let message = format!(
        "fields have vanished from the spec without an edit, as after a rollback of the CRDs, so nothing is written; {ADVICE}"
    );
    Hold::new(Reason::UpdateBlocked, message)
}

/// Fails if the member, its account or a resource that it refers to has lost fields.
pub fn ensure_intact(member: &Member) -> Result<(), Hold> {
    if has_lost_fields(&member.object) && (member.kind.secret.is_some() || !policy::is_observed(member)) {
        return Err(blocked());
    }
    ensure_dependencies_are_intact(member, false)
}

/// Fails if the account or the parent has lost fields. A lost grant would look like a withdrawn one.
pub(crate) fn ensure_parents_are_intact(member: &Member) -> Result<(), Hold> {
    ensure_dependencies_are_intact(member, true)
}

fn ensure_dependencies_are_intact(member: &Member, only_parents: bool) -> Result<(), Hold> {
    let hold = |reason, kind: &str, resource: &Resource| {
        let message = format!(
            "fields have vanished from {kind} {} without an edit, so nothing is written or deleted; {ADVICE}",
            resource.key()
        );
        Err(Hold::new(reason, message))
    };
    if let Some(account) = member.related.account.found().filter(|account| has_lost_fields(account)) {
        return hold(Reason::AccountNotReady, crate::resources::account_kind(), account);
    }
    for (place, found) in &member.related.references {
        let Some(resource) = found.found().filter(|resource| has_lost_fields(resource)) else { continue };
        let mut references = member.kind.references.iter().filter(|it| it.parent || !only_parents);
        if let Some(reference) = references.find(|it| it.targets(&member.object).any(|(at, _)| at == *place))
        {
            return hold(reference.not_ready, reference.kind, resource);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn stamped(spec: Value) -> Resource {
        let mut resource = Resource { spec, ..Resource::default() };
        (resource.metadata.generation, resource.metadata.uid) = (3, "uid-1".to_owned());
        let value = format!("uid-1/{}", stamp(&resource));
        resource.metadata.annotations.insert(names::SPEC_STAMP.to_owned(), value);
        resource
    }

    #[test]
    fn a_dropped_or_reset_field_is_lost_but_a_new_default_is_not() {
        let with = |spec| Resource { spec, ..stamped(json!({"a": [1], "enabled": false})) };
        assert!(!has_lost_fields(&with(json!({"a": [1], "enabled": false}))));
        assert!(has_lost_fields(&with(json!({"enabled": false}))));
        assert!(has_lost_fields(&with(json!({"a": [1], "enabled": true}))));
        assert!(!has_lost_fields(&with(json!({"a": [1], "b": 0, "enabled": false}))));
    }

    #[test]
    fn the_stamp_of_another_generation_or_resource_proves_nothing() {
        let lost = Resource { spec: json!({}), ..stamped(json!({"a": 1})) };
        let (mut edited, mut copied) = (lost.clone(), lost.clone());
        (edited.metadata.generation, copied.metadata.uid) = (4, "uid-2".to_owned());
        assert_eq!([lost, edited, copied].map(|it| has_lost_fields(&it)), [true, false, false]);
    }

    /// Stamps are stored, so a change of the hash would block every resource after an upgrade.
    #[test]
    fn the_stamps_of_all_releases_keep_their_meaning() {
        let spec = json!({"b": [1, "x"], "a": {"c": true}});
        for (hash, is_lost) in [("0-3-6", false), ("0-3-7", true), ("0-3-7-stored.1", true), ("0", false)] {
            let resource = Resource { status: json!({ SYNCED_HASH: hash }), ..stamped(spec.clone()) };
            assert_eq!(has_lost_fields(&resource), is_lost, "{hash}");
        }
        assert_eq!(stamp(&stamped(spec)), "3-6-spec.2e4bd799");
    }
}
