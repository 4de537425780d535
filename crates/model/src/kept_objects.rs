//! Reads and writes the annotations on kflare's Lease that remember the objects whose resources were let go during a wait.
//!
//! Each object has its own annotation, so that concurrent reconciles patch the Lease without a conflict.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::hash::short_hash;
use kinds::names::KEPT_OBJECT_PREFIX;
use kinds::{Key, Kind};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::act::{Patch, Target, Verb};
use crate::limits::{KEPT_OBJECTS_MAX, TOKEN_CLOCK_SKEW};

/// Who has ended the wait of a deletion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// The user, with the deletion policy `retain`.
    Retain,
    /// kflare, because the Namespace was being deleted.
    NamespaceDeleted,
}

/// An object that has stayed in Cloudflare. This is a stored format, so a later release may only add optional fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct KeptObject {
    /// The Cloudflare ID of its account.
    pub account: String,
    /// The name of the CloudflareAccount that managed it. Another token of the account may not see the object.
    pub account_ref: String,
    /// The kind of its resource.
    pub kind: String,
    /// The namespace of its resource.
    pub namespace: String,
    /// The name of its resource, which only messages use.
    pub name: String,
    /// Its Cloudflare ID.
    pub id: String,
    /// The Cloudflare ID of its parent, unless that is the account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent: Option<String>,
    /// The ID of the zone that it has as its scope, in place of the account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
    /// Its [`Kind::partition`].
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub partition: String,
    /// Whether its resource had adopted it, so that the next one does not delete it by default either.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub adopted: bool,
    /// Who chose to keep it.
    pub cause: Cause,
    /// When its resource was let go.
    pub at: Timestamp,
}

impl KeptObject {
    /// Whether an object from Cloudflare is this one. Where the name is the ID, a later object can have the same.
    #[must_use]
    pub fn is(&self, kind: &Kind, object: &Value) -> bool {
        let created = object.pointer(kind.identity.created).and_then(Value::as_str);
        let created: Option<Timestamp> = created.and_then(|time| time.parse().ok());
        kind.id_of(object) == Some(&self.id)
            && created.is_none_or(|created| created <= self.at + TOKEN_CLOCK_SKEW)
    }

    fn annotation(&self) -> String {
        annotation([&self.account, &self.kind, &self.partition, &self.id])
    }
}

fn annotation(identity: [&str; 4]) -> String {
    format!("{KEPT_OBJECT_PREFIX}{}", short_hash([identity.join(" ").as_bytes()]))
}

fn parse(annotations: &Value) -> impl Iterator<Item = (&String, Option<KeptObject>)> {
    let own =
        annotations.as_object().into_iter().flatten().filter(|(key, _)| key.starts_with(KEPT_OBJECT_PREFIX));
    own.map(|(key, value)| (key, value.as_str().and_then(|text| serde_json::from_str(text).ok())))
}

/// All objects that one Lease remembers.
#[derive(Clone, Debug, PartialEq)]
pub struct KeptObjects {
    lease: Key,
    /// Without leader election, nothing else creates the Lease.
    exists: bool,
    by_annotation: BTreeMap<String, KeptObject>,
}

impl KeptObjects {
    /// Reads the annotations of a Lease, which are null if it does not exist.
    #[must_use]
    pub fn of(lease: Key, annotations: &Value) -> Self {
        let entries = parse(annotations).filter_map(|(key, kept)| Some((key.clone(), kept?)));
        let by_annotation = entries.filter(|(key, kept)| *key == kept.annotation()).collect();
        Self { lease, exists: !annotations.is_null(), by_annotation }
    }

    /// Returns the objects, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = &KeptObject> {
        self.by_annotation.values()
    }

    pub fn get(&self, account: &str, kind: &Kind, partition: &str, id: &str) -> Option<&KeptObject> {
        self.by_annotation.get(&annotation([account, kind.name, partition, id]))
    }

    pub fn addition(&self, kept: &KeptObject) -> Patch {
        self.patch([(kept.annotation(), json!(json!(kept).to_string()))].into_iter().collect())
    }

    pub fn removal(&self, obsolete: &[&KeptObject]) -> Patch {
        self.patch(obsolete.iter().map(|kept| (kept.annotation(), Value::Null)).collect())
    }

    /// Combines additions and removals into one patch that keeps the Lease within its limit. Objects without data are
    /// forgotten first, and among equals the oldest.
    pub fn combined<'p>(&self, patches: impl Iterator<Item = &'p Patch>) -> Patch {
        let (mut annotations, mut after) = (Map::new(), self.clone());
        for patch in patches {
            annotations
                .extend(patch.body["metadata"]["annotations"].as_object().cloned().unwrap_or_default());
            after.apply(patch);
        }
        let has_data = |kept: &KeptObject| {
            kinds::kind(&kept.kind).is_some_and(|kind| kind.holds_data || kind.loses.is_some())
        };
        let mut entries = Vec::from_iter(&after.by_annotation);
        entries.sort_by_key(|(_, kept)| std::cmp::Reverse((has_data(kept), kept.at)));
        annotations
            .extend(entries.into_iter().skip(KEPT_OBJECTS_MAX).map(|(key, _)| (key.clone(), Value::Null)));
        if !self.exists {
            annotations.retain(|_, value| !value.is_null());
        }
        self.patch(annotations)
    }

    /// Takes over the changes of a patch.
    pub fn apply(&mut self, patch: &Patch) {
        self.exists = true;
        for (key, kept) in parse(&patch.body["metadata"]["annotations"]) {
            match kept {
                Some(kept) => self.by_annotation.insert(key.clone(), kept),
                None => self.by_annotation.remove(key),
            };
        }
    }

    fn patch(&self, annotations: Map<String, Value>) -> Patch {
        let body = json!({ "metadata": { "name": self.lease.name, "annotations": annotations } });
        let verb = if self.exists { Verb::Patch } else { Verb::Create };
        Patch { verb, ..Patch::merge(Target::Lease, self.lease.clone(), body) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kept(kind: &str, number: i64) -> KeptObject {
        let stored = json!({
            "account": "a1", "accountRef": "main", "kind": kind, "namespace": "shop", "name": "data", "id": format!("id{number}"),
            "cause": "namespace-deleted", "at": Timestamp::from_second(number).unwrap(),
        });
        serde_json::from_value(stored).unwrap()
    }

    #[test]
    fn a_full_lease_forgets_objects_without_data_first_and_then_the_oldest() {
        let mut all = KeptObjects::of(Key::new("kflare-system", "lease"), &json!({ "other": "stays" }));
        let stores = (0..=KEPT_OBJECTS_MAX).map(|number| kept("KVNamespace", i64::try_from(number).unwrap()));
        let patches = Vec::from_iter(stores.chain([kept("DNSRecord", 9999)]).map(|kept| all.addition(&kept)));
        let patch = all.combined(patches.iter());
        all.apply(&patch);
        assert_eq!(all.iter().count(), KEPT_OBJECTS_MAX);
        assert!(all.iter().all(|kept| kept.kind == "KVNamespace" && kept.id != "id0"));
        assert_eq!(KeptObjects::of(all.lease.clone(), &patch.body["metadata"]["annotations"]), all);
    }

    #[test]
    fn a_later_object_of_the_same_name_is_another() {
        let (kind, kept) = (kinds::kind("R2Bucket").unwrap(), kept("R2Bucket", 7));
        assert!(kept.is(kind, &json!({ "name": "id7", "creation_date": "1970-01-01T00:00:01Z" })));
        assert!(!kept.is(kind, &json!({ "name": "id7", "creation_date": "1970-01-02T00:00:00Z" })));
    }
}
