//! The watch cache for one built-in kind: Ingress, IngressClass or Service.
//!
//! Objects are stored as JSON without their unused fields. A content hash separates changes that can affect Cloudflare
//! from those that cannot, such as status updates.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use kinds::names::ingress::FINALIZER;
use kinds::{Key, Resource};
use serde_json::Value;

use crate::model::version::{Source, is_newer};
use crate::protective::on_class;
use crate::routing::observation::is_observed;
use crate::routing::source::ingress::annotations::is_relevant_annotation;

/// The built-in kinds that the Ingress controller watches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Watched {
    /// Ingresses.
    Ingress,
    /// IngressClasses.
    Class,
    /// Services.
    Service,
}

impl Watched {
    /// All watched kinds.
    pub const ALL: [Self; 3] = [Self::Ingress, Self::Class, Self::Service];

    /// The kind, as written in `kind:`.
    #[must_use]
    pub const fn kind(self) -> &'static str {
        match self {
            Self::Ingress => "Ingress",
            Self::Class => "IngressClass",
            Self::Service => "Service",
        }
    }

    /// Drops the fields that the controller does not read.
    fn prune(self, mut object: Resource) -> Resource {
        let attempts = (self == Self::Class).then(|| on_class(&object.metadata)).into_iter().flatten();
        let protective: Vec<String> = attempts.map(|attempt| attempt.key).collect();
        object.metadata.labels.retain(|key, _| protective.contains(key));
        match self {
            Self::Ingress => object.metadata.annotations.retain(|key, _| is_relevant_annotation(key)),
            Self::Class => {
                object.status = Value::Null;
                object.metadata.annotations.retain(|key, _| protective.contains(key));
            }
            Self::Service => {
                object.status = Value::Null;
                object.metadata.annotations.clear();
                object.metadata.finalizers.clear();
                if let Some(spec) = object.spec.as_object_mut() {
                    spec.retain(|name, _| ["type", "clusterIP", "externalName", "ports"].contains(&&**name));
                }
            }
        }
        object
    }
}

/// A cached object.
#[derive(Clone, Debug)]
pub(crate) struct Row {
    /// The pruned object, as JSON.
    pub(crate) bytes: Box<[u8]>,
    pub(crate) version: Box<str>,
    pub(crate) uid: Box<str>,
    /// The change counter at the last change to the content hash. Status updates do not count.
    pub(crate) changed: u64,
    /// The Services that an Ingress references.
    pub(crate) services: Box<[Key]>,
    /// Whether the object has kflare's Ingress finalizer.
    pub(crate) is_prepared: bool,
    /// Whether the object's management policy forbids writes.
    pub(crate) is_observed: bool,
    content: u64,
    learned: u64,
}

impl Row {
    pub(crate) fn object(&self) -> Resource {
        // The store serialized these bytes itself, so they parse.
        serde_json::from_slice(&self.bytes).unwrap_or_default()
    }
}

/// The cached objects of one kind.
#[derive(Debug)]
pub(crate) struct Store {
    of: Watched,
    pub(crate) rows: BTreeMap<Key, Row>,
    pub(crate) is_synced: bool,
    list_began: u64,
}

/// The effect of storing a version of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StoreChange {
    /// The cache already had this version or a newer one.
    Nothing,
    /// Only fields that do not affect Cloudflare changed, such as the status.
    Aside,
    /// Fields changed that can affect rules or records.
    Content,
}

impl Store {
    pub(crate) const fn new(of: Watched) -> Self {
        Self { of, rows: BTreeMap::new(), is_synced: false, list_began: 0 }
    }

    /// Stores a version of an object. `count` is the change counter value to record for it.
    pub(crate) fn apply(&mut self, object: Resource, source: Source, count: u64) -> StoreChange {
        let key = object.key();
        let object = self.of.prune(object);
        let index = self.rows.get(&key).filter(|row| *row.uid == *object.metadata.uid);
        if let Some(row) = index
            && !is_newer(&object.metadata, &row.version, row.learned, source, self.list_began)
        {
            return StoreChange::Nothing;
        }
        if index.is_none() && matches!(source, Source::Own(_)) {
            // The watch reported the deletion before the response to our write arrived.
            return StoreChange::Nothing;
        }
        let content = content(&object);
        let is_content = index.is_none_or(|row| row.content != content);
        let changed = index.filter(|_| !is_content).map_or(count, |row| row.changed);
        let Ok(bytes) = serde_json::to_vec(&object) else { return StoreChange::Nothing };
        let row = Row {
            bytes: bytes.into(),
            version: object.metadata.resource_version.as_str().into(),
            uid: object.metadata.uid.as_str().into(),
            changed,
            services: if self.of == Watched::Ingress { services(&object) } else { Box::default() },
            is_prepared: is_prepared(&object),
            is_observed: is_observed(&object),
            content,
            learned: count,
        };
        self.rows.insert(key, row);
        if is_content { StoreChange::Content } else { StoreChange::Aside }
    }

    /// Removes a deleted object. Returns whether it was cached.
    pub(crate) fn delete(&mut self, key: &Key, uid: Option<&str>) -> bool {
        let is_it = self.rows.get(key).is_some_and(|row| uid.is_none_or(|uid| uid == &*row.uid));
        is_it && self.rows.remove(key).is_some()
    }

    pub(crate) const fn list_begins(&mut self, count: u64) {
        self.list_began = count;
    }

    /// Completes a list: removes the objects that it did not contain, and returns their keys.
    pub(crate) fn listed(&mut self, held: &BTreeSet<Key>) -> Vec<Key> {
        self.is_synced = true;
        let gone: Vec<Key> = self.rows.keys().filter(|key| !held.contains(*key)).cloned().collect();
        gone.iter().for_each(|key| drop(self.rows.remove(key)));
        gone
    }
}

pub(crate) fn is_prepared(object: &Resource) -> bool {
    object.metadata.finalizers.iter().any(|name| name == FINALIZER)
}

/// Hashes the fields that can affect rules and records.
fn content(object: &Resource) -> u64 {
    let mut hasher = DefaultHasher::new();
    let meta = &object.metadata;
    (&meta.uid, &meta.deletion_timestamp, is_prepared(object), &meta.annotations, &meta.labels)
        .hash(&mut hasher);
    object.spec.to_string().hash(&mut hasher);
    hasher.finish()
}

/// The Services that an Ingress references as backends.
fn services(ingress: &Resource) -> Box<[Key]> {
    let paths = |rule: &Value| rule.pointer("/http/paths").and_then(Value::as_array).cloned();
    let rules = ingress.spec.get("rules").and_then(Value::as_array).into_iter().flatten();
    let backends = rules.filter_map(paths).flatten().filter_map(|path| path.get("backend").cloned());
    let backends = backends.chain(ingress.spec.get("defaultBackend").cloned());
    let name = |backend: Value| Some(backend.pointer("/service/name")?.as_str()?.to_owned());
    let keys: BTreeSet<Key> =
        backends.filter_map(name).map(|name| Key::new(ingress.metadata.namespace.clone(), name)).collect();
    keys.into_iter().collect()
}
