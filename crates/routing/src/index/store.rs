//! The watch cache for one of the kinds that are watched for routing.
//!
//! Objects are stored as JSON without their unused fields. A content hash separates changes that can affect Cloudflare
//! from those that cannot, such as status updates.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use kinds::names::PUBLIC;
use kinds::{Key, Resource};
use model::Source;
use model::version::is_newer;

use super::view::{Routed, RoutingView};
use crate::source::access::declared;
use crate::source::gateway::objects::GATEWAY;
use crate::source::{Outline, RouteSource, restriction};
use crate::types::{Required, SERVICE, SourceSettings, Watched, is_observed};

/// A cached object.
#[derive(Clone, Debug)]
pub struct Row {
    /// The pruned object, as JSON. A trace shares it, so that it can parse it without the lock.
    pub bytes: Arc<[u8]>,
    pub(crate) version: Box<str>,
    pub(crate) uid: Box<str>,
    /// The change counter at the last change to the content hash. Status updates do not count.
    pub(crate) changed: u64,
    /// The Services that a route references.
    pub(crate) services: Box<[Key]>,
    /// The Gateways that an HTTPRoute references.
    pub(crate) parents: Box<[Key]>,
    /// The name of the application that protects the object. Empty if kflare creates it, or its annotation is wrong.
    pub(crate) application: Option<Box<str>>,
    /// Whether this or an earlier version can close the paths of other routes, so that the end of that counts as a change too.
    pub(super) was_restricted: bool,
    /// Whether it says that anyone may enter.
    pub(super) is_public: bool,
    /// Whether the object has its source's finalizer.
    pub is_prepared: bool,
    /// Whether the object's management policy forbids writes.
    pub(crate) is_observed: bool,
    pub(crate) is_deleting: bool,
    pub(super) resolved: RefCell<Option<Resolved>>,
    outline: OnceCell<Box<Outline>>,
    content: u64,
    learned: u64,
}

/// What a version of a route was last resolved to.
#[derive(Clone, Debug)]
pub(crate) struct Resolved {
    /// The digest of its other inputs. `None` if it has inputs that the digest does not cover.
    pub(super) inputs: Option<u64>,
    /// `None` unless the route is served or held exactly once.
    pub(super) routed: Option<Routed>,
    pub(super) class_tunnel: Option<Key>,
    /// What else it adds to a view. Most routes add nothing, and then take no memory for it.
    pub(super) rest: Option<Box<RoutingView>>,
}

impl Row {
    pub(crate) fn object(&self) -> Resource {
        // The store serialized these bytes itself, so they parse.
        serde_json::from_slice(&self.bytes).unwrap_or_default()
    }

    /// The hosts and paths of an Ingress. Only a cluster with a published class or a login needs them, so they are parsed on demand.
    pub(super) fn outline(&self) -> &Outline {
        self.outline.get_or_init(|| Box::new(Outline::of(&self.object())))
    }
}

/// The cached objects of one kind.
#[derive(Debug, Default)]
pub(crate) struct Store {
    pub(crate) rows: BTreeMap<Key, Box<Row>>,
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
    /// Stores a version of an object. `count` is the change counter value to record for it.
    pub(crate) fn apply(
        &mut self,
        of: Watched,
        mut object: Resource,
        source: Source,
        count: u64,
        settings: &SourceSettings,
    ) -> StoreChange {
        let key = object.key();
        (of.prune)(&mut object);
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
        let from = RouteSource::of(of.kind);
        let is_prepared = from.is_some_and(|from| from.is_prepared(&object, settings));
        let content = content(&object, is_prepared);
        let is_content = index.is_none_or(|row| row.content != content);
        let changed = index.filter(|_| !is_content).map_or(count, |row| row.changed);
        let Ok(bytes) = serde_json::to_vec(&object) else { return StoreChange::Nothing };
        let application = from.and_then(|_| declared(&object)).map(|requirement| match requirement {
            Ok(Required::Named(key)) => key.name.as_str().into(),
            Ok(Required::Login(_)) | Err(_) => Box::default(),
        });
        let row = Row {
            // A copy, because shrinking the buffer would leave a gap behind every row.
            bytes: bytes.as_slice().into(),
            version: object.metadata.resource_version.as_str().into(),
            uid: object.metadata.uid.as_str().into(),
            changed,
            services: from.iter().flat_map(|from| (from.references)(&object, SERVICE)).collect(),
            parents: from.iter().flat_map(|from| (from.references)(&object, GATEWAY)).collect(),
            was_restricted: index.is_some_and(|row| row.was_restricted)
                || application.is_some()
                || from.is_some() && !restriction::keys(&object.metadata).is_empty(),
            application,
            is_public: object.annotation(PUBLIC) == Some("true"),
            is_prepared,
            is_observed: is_observed(&object),
            is_deleting: object.is_deleting(),
            resolved: RefCell::default(),
            outline: OnceCell::new(),
            content,
            learned: count,
        };
        self.rows.insert(key, Box::new(row));
        if is_content { StoreChange::Content } else { StoreChange::Aside }
    }

    /// Removes a deleted object, and returns it if it was cached.
    pub(crate) fn delete(&mut self, key: &Key, uid: Option<&str>) -> Option<Row> {
        self.rows.get(key).filter(|row| uid.is_none_or(|uid| uid == &*row.uid))?;
        self.rows.remove(key).map(|row| *row)
    }

    pub(crate) const fn list_begins(&mut self, count: u64) {
        self.list_began = count;
    }

    /// Completes a list, and returns the keys of the objects that it did not contain.
    pub(crate) fn listed(&mut self, held: &BTreeSet<Key>) -> Vec<Key> {
        self.is_synced = true;
        self.rows.keys().filter(|key| !held.contains(*key)).cloned().collect()
    }
}

/// Hashes the fields that can affect rules and records.
fn content(object: &Resource, is_prepared: bool) -> u64 {
    let mut hasher = DefaultHasher::new();
    let meta = &object.metadata;
    (&meta.uid, &meta.deletion_timestamp, is_prepared, &meta.annotations, &meta.labels).hash(&mut hasher);
    object.spec.to_string().hash(&mut hasher);
    hasher.finish()
}
