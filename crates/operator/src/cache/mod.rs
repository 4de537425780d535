//! The in-memory cache of watched objects. Each is stored as compressed JSON with index fields, and parsed on demand.
//! Updates return a [`Change`], which [`crate::queue::triggers`] maps to the members that must be reconciled.

pub mod census;
mod chain;
mod claims;
mod facts;
mod freeze;
mod holdings;
mod hosts;
mod inputs;
mod names;
pub mod object;
mod row;
mod rules;
pub mod scope;
pub mod slice;
mod unwatched;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use jiff::Timestamp;
use kinds::{Key, Kind, Resource};
pub use model::version::{Source, is_newer};
use model::{CreateIntent, Lookup, MemberId, ResourceSettings};
use routing::publisher::Sources;
use routing::publisher::sources::uses;

use self::inputs::InUse;
use self::row::Row;
use self::scope::Scope;

/// The properties of an object that affect other objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectSummary {
    /// A hash of the fields that matter to objects that reference this one.
    pub visible: u64,
    /// A hash of the part of those that comes from Cloudflare.
    pub known_object: u64,
    /// See [`object::shared_spec`].
    pub shared_spec: Option<u64>,
    /// The external ID that it claims.
    pub claim: Option<Arc<str>>,
    /// The generation for which it is Ready, meaning that the claimed Cloudflare object matches that spec.
    pub ready_generation: Option<i64>,
    /// A hash of the desired state that was last in sync. It also changes with an input or a followed address.
    pub synced: u64,
    /// A hash of its immutable spec fields. Resources with the same hash may compete for one Cloudflare object.
    pub wants: u64,
    /// The objects that it refers to.
    pub references: Box<[(&'static str, Key)]>,
    /// The names of the lists that its expressions use, or its own name if it is a list.
    pub lists: Box<[String]>,
    /// The name of its Cloudflare object if that is its ID, or else of the object that it uses by plain name.
    pub name: Option<Box<str>>,
    /// Whether kflare has yet to bring its object in sync.
    pub is_awaited: bool,
    /// Whether it reports that its write waits for a resource of another kind.
    pub awaits: bool,
    /// A hash of the value of `kflare.dev/reconcile-at`.
    pub reconcile_at: Option<u64>,
    /// Whether it is a list that rules must wait for.
    pub lacks_first_items: bool,
    /// For a CloudflareAccount that asks for a freeze: its account ID.
    pub frozen_account: Option<Arc<str>>,
}

/// The effect of an update or deletion on a cached object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The object.
    pub member: MemberId,
    /// Whether the object changed in a way that kflare's own writes do not explain, so that it must be reconciled.
    pub foreign: bool,
    /// The summary before the change, or `None` for a new object.
    pub before: Option<ObjectSummary>,
    /// The summary after the change, or `None` for a deleted object.
    pub after: Option<ObjectSummary>,
    /// What a trace knew of the object before the change.
    pub former_facts: Option<Arc<trace::ResourceFacts>>,
}

#[derive(Debug)]
struct Store {
    kind: &'static Kind,
    /// Boxed, because a B-tree's nodes are about half empty.
    rows: BTreeMap<Key, Box<Row>>,
    /// Claims by external ID. Stored as pairs rather than a set per ID, because nearly every ID is claimed once.
    claims: BTreeSet<(Arc<str>, Key)>,
    /// Objects that are not Ready because a Cloudflare object conflicts or is missing, by immutable-field hash.
    blocked_by_cloudflare: BTreeSet<(u64, Key)>,
    /// The JSON that rows are compressed against. It never changes once it is set.
    example: Option<Box<[u8]>>,
    synced: bool,
    /// The value of the cache's change counter when the current or most recent list began.
    list_began: u64,
}

/// The cached objects of all kflare kinds, and the metadata of Secrets, ConfigMaps and Namespaces.
#[derive(Debug, Default)]
pub struct Cache {
    /// The part of the cluster that is cached.
    pub scope: Scope,
    /// The objects and addresses that DNSPublishers and DNSRecords use.
    pub(crate) sources: Sources,
    /// The flags that apply to every resource.
    pub(crate) settings: Arc<ResourceSettings>,
    /// The watched resources that the scope excludes.
    unwatched: BTreeMap<MemberId, unwatched::Excluded>,
    /// The same resources, by the hashes of what they use.
    unwatched_uses: BTreeSet<(u64, MemberId)>,
    /// The ID of the record that each deleted DNSRecord has offered to the next writer of its name, and since when.
    pub(crate) offered_records: BTreeMap<Key, (String, Timestamp)>,
    /// See [`model::former_holders::FormerHolders::left_behind`].
    pub(crate) left_behind: BTreeSet<String>,
    stores: BTreeMap<&'static str, Store>,
    children: BTreeMap<(&'static str, Key), BTreeSet<MemberId>>,
    /// The subset of `children` that is not Ready, except the deletions that await a successor.
    unready: BTreeMap<(&'static str, Key), BTreeSet<MemberId>>,
    /// Members that have a creating annotation but no external ID label yet.
    unanswered: BTreeSet<MemberId>,
    /// The resources that are in a cycle of references. Those that reach each other have the same number.
    cycles: OnceLock<BTreeMap<MemberId, usize>>,
    secrets: InUse,
    config_maps: InUse,
    namespaces: BTreeMap<String, BTreeMap<String, String>>,
    namespaces_synced: bool,
    objects: usize,
    bytes: usize,
    changes: u64,
}

impl Cache {
    /// Creates an empty cache for these kinds.
    #[must_use]
    pub fn new(kinds: &[&'static Kind]) -> Self {
        let store = |kind: &&'static Kind| {
            let (rows, claims, blocked_by_cloudflare, example, synced, list_began) = Default::default();
            (kind.name, Store { kind, rows, claims, blocked_by_cloudflare, example, synced, list_began })
        };
        Self { stores: kinds.iter().map(store).collect(), ..Self::default() }
    }

    /// Returns the cached kinds.
    pub fn kinds(&self) -> impl Iterator<Item = &'static Kind> {
        self.stores.values().map(|store| store.kind)
    }

    /// Returns the cached kinds that are reconciled in the same units as this one, itself included.
    pub fn kinds_sharing(&self, kind: &str) -> impl Iterator<Item = &'static str> {
        let own = kinds::kind(kind);
        self.kinds().filter(move |it| own.is_some_and(|own| own.shares_list_with(it))).map(|it| it.name)
    }

    /// Stores a version of an object. Returns `None` if the cache already has this version or a newer one.
    pub fn apply(&mut self, kind: &'static Kind, resource: &Resource, source: Source) -> Option<Change> {
        let (store, key) = (self.stores.get_mut(kind.name)?, resource.key());
        // Reuse the stored key, so that the work queue shares its text.
        let key = store.rows.get_key_value(&key).map_or(key, |(known, _)| known.clone());
        if let Some(row) = store.rows.get_mut(&key)
            && *row.uid == *resource.metadata.uid
            && !is_newer(&resource.metadata, &row.version, row.learned, source, store.list_began)
        {
            if matches!(source, Source::Own(_)) {
                // The watch event for this write arrived before the response.
                row.expected = None;
            }
            return None;
        }
        let mut row = Box::new(Row::of(kind, &key, resource, &mut store.example)?);
        let foreign = match (source, store.rows.get(&key)) {
            (Source::Own(expected), Some(old)) if old.uid == row.uid => {
                row.fingerprint != expected.unwrap_or(old.fingerprint)
            }
            // The object was deleted, or even recreated, before this response arrived, so the response is stale.
            (Source::Own(_), _) => return None,
            (_, None) => true,
            (_, Some(old)) if row.fingerprint == old.fingerprint => {
                row.expected = old.expected;
                false
            }
            (_, Some(old)) => old.expected != Some(row.fingerprint),
        };
        self.changes += 1;
        row.learned = self.changes;
        let member = MemberId { kind: kind.name, key };
        let after = Some(row.seen.clone());
        let (secrets, config_maps) = (row.secrets.clone(), row.config_maps.clone());
        self.forget_unwatched(&member);
        let before = self.remove_row(&member);
        self.insert_row(&member, row);
        self.invalidate_cycles(&member, before.as_ref().map_or(&[], |row| &row.seen.references));
        self.sources.set_uses(&member, uses(kind, resource));
        let left = before.iter().flat_map(|before| &before.secrets).filter(|key| !secrets.contains(*key));
        left.for_each(|secret| self.secrets.unused(secret, &member));
        let left =
            before.iter().flat_map(|before| &before.config_maps).filter(|key| !config_maps.contains(*key));
        left.for_each(|key| self.config_maps.unused(key, &member));
        let former_facts = before.as_ref().and_then(|row| row.facts.clone());
        Some(Change { member, foreign, before: before.map(|row| row.seen), after, former_facts })
    }

    /// Records the fingerprint that a pending write by kflare should produce, so that its watch event does not count as
    /// an external change even if it arrives before the response. `None` clears the expectation.
    pub fn expect(&mut self, member: &MemberId, fingerprint: Option<u64>) {
        let store = self.stores.get_mut(member.kind);
        if let Some(row) = store.and_then(|store| store.rows.get_mut(&member.key)) {
            row.expected = fingerprint;
        }
    }

    /// Removes a deleted object. `uid` keeps a late event from removing a recreated object of the same name.
    pub fn delete(&mut self, kind: &'static Kind, key: &Key, uid: Option<&str>) -> Option<Change> {
        let row = self.stores.get(kind.name)?.rows.get(key)?;
        if uid.is_some_and(|uid| uid != &*row.uid) {
            return None;
        }
        let member = MemberId { kind: kind.name, key: key.clone() };
        let before = self.remove_row(&member)?;
        self.invalidate_cycles(&member, &before.seen.references);
        self.sources.set_uses(&member, Vec::new());
        before.secrets.iter().for_each(|secret| self.secrets.unused(secret, &member));
        before.config_maps.iter().for_each(|key| self.config_maps.unused(key, &member));
        Some(Change {
            member,
            foreign: true,
            before: Some(before.seen),
            after: None,
            former_facts: before.facts,
        })
    }

    /// Records the start of a list. Its pages may be older than any version that arrives from now on.
    pub fn list_begins(&mut self, kind: &'static Kind) {
        if let Some(store) = self.stores.get_mut(kind.name) {
            store.list_began = self.changes;
        }
    }

    /// Completes a list and removes the objects not in `held`. kube's watcher reports no such deletions (kube-rs issue
    /// 1590).
    pub fn listed(&mut self, kind: &'static Kind, held: &BTreeSet<Key>) -> Vec<Change> {
        let Some(store) = self.stores.get_mut(kind.name) else { return Vec::new() };
        store.synced = true;
        let gone: Vec<Key> = store.rows.keys().filter(|key| !held.contains(*key)).cloned().collect();
        gone.iter().filter_map(|key| self.delete(kind, key, None)).collect()
    }

    /// Returns the parsed object.
    #[must_use]
    pub fn get(&self, kind: &str, key: &Key) -> Lookup<Resource> {
        let Some(store) = self.stores.get(kind).filter(|store| store.synced) else {
            return Lookup::Unknown(format!("the {kind} objects have not been listed yet"));
        };
        let Some(row) = store.rows.get(key) else { return Lookup::Missing };
        match row.object(store.example.as_deref()) {
            Ok(resource) => Lookup::Found(resource),
            Err(error) => Lookup::Unknown(format!("its cached copy cannot be read: {error}")),
        }
    }

    /// Returns what the triggers know of an object.
    pub(crate) fn summary(&self, member: &MemberId) -> Option<&ObjectSummary> {
        Some(&self.stores.get(member.kind)?.rows.get(&member.key)?.seen)
    }

    /// Returns the cached resourceVersion of an object.
    #[must_use]
    pub fn version(&self, member: &MemberId) -> Option<&str> {
        Some(&self.stores.get(member.kind)?.rows.get(&member.key)?.version)
    }

    /// Returns the ID of the Cloudflare object that a resource represents.
    #[must_use]
    pub fn external_id(&self, kind: &str, key: &Key) -> Option<&str> {
        self.stores.get(kind)?.rows.get(key)?.external.as_deref()
    }

    /// The objects that an object refers to.
    #[must_use]
    pub fn references(&self, member: &MemberId) -> &[(&'static str, Key)] {
        let row = self.stores.get(member.kind).and_then(|store| store.rows.get(&member.key));
        row.map_or(&[], |row| &row.seen.references)
    }

    /// Returns the members that have a creating annotation but no external ID label yet, each with that annotation.
    pub fn unanswered(&self) -> impl Iterator<Item = (&MemberId, &CreateIntent)> {
        self.unanswered.iter().filter_map(|member| {
            Some((member, self.stores.get(member.kind)?.rows.get(&member.key)?.unanswered.as_deref()?))
        })
    }

    /// Returns the creation timestamp of an object.
    #[must_use]
    pub fn created(&self, member: &MemberId) -> Option<Timestamp> {
        self.stores.get(member.kind)?.rows.get(&member.key)?.created
    }

    /// True while the cache holds the object.
    #[must_use]
    pub fn contains(&self, member: &MemberId) -> bool {
        self.stores.get(member.kind).is_some_and(|store| store.rows.contains_key(&member.key))
    }

    /// True when the object is Ready.
    #[must_use]
    pub fn is_ready(&self, member: &MemberId) -> bool {
        self.stores
            .get(member.kind)
            .and_then(|store| store.rows.get(&member.key))
            .is_some_and(|row| row.ready)
    }

    /// True when the object is being deleted.
    #[must_use]
    pub fn is_going(&self, member: &MemberId) -> bool {
        let row = self.stores.get(member.kind).and_then(|store| store.rows.get(&member.key));
        row.is_some_and(|row| row.going)
    }

    /// Returns the objects with immutable-field hash `wants` that are blocked by a conflicting or missing Cloudflare
    /// object.
    pub fn blocked_by_cloudflare(&self, kind: &'static str, wants: u64) -> impl Iterator<Item = MemberId> {
        let first = (wants, Key::default());
        let odds = self
            .stores
            .get(kind)
            .into_iter()
            .flat_map(move |store| store.blocked_by_cloudflare.range(first.clone()..));
        odds.take_while(move |(wanted, _)| *wanted == wants)
            .map(move |(_, key)| MemberId { kind, key: key.clone() })
    }

    /// The objects that refer to this one.
    pub fn children(&self, kind: &'static str, key: &Key) -> impl Iterator<Item = &MemberId> {
        self.children.get(&(kind, key.clone())).into_iter().flatten()
    }

    /// The objects that refer to this one and are not Ready, except the deletions that await a successor.
    pub fn unready_children(&self, kind: &'static str, key: &Key) -> impl Iterator<Item = &MemberId> {
        self.unready.get(&(kind, key.clone())).into_iter().flatten()
    }

    /// All objects of a kind.
    pub fn all<'c>(&'c self, kind: &'static str) -> impl Iterator<Item = MemberId> + use<'c> {
        let rows = self.stores.get(kind).into_iter().flat_map(|store| store.rows.keys());
        rows.map(move |key| MemberId { kind, key: key.clone() })
    }

    /// All objects in a namespace.
    pub fn in_namespace<'c>(&'c self, namespace: &'c str) -> impl Iterator<Item = MemberId> + 'c {
        let first = Key::new(namespace, "");
        self.stores.iter().flat_map(move |(kind, store)| {
            let rows = store.rows.range(first.clone()..);
            rows.map(|(key, _)| key)
                .take_while(move |key| key.namespace == namespace)
                .map(|key| MemberId { kind, key: key.clone() })
        })
    }

    /// Records a namespace's labels, or `None` if it was deleted. Returns true if they changed.
    pub fn namespace(&mut self, name: &str, labels: Option<BTreeMap<String, String>>) -> bool {
        match labels {
            Some(labels) if self.namespaces.get(name) == Some(&labels) => false,
            Some(labels) => {
                self.namespaces.insert(name.to_owned(), labels);
                true
            }
            None => self.namespaces.remove(name).is_some(),
        }
    }

    /// Completes a list of namespaces: removes those not in `held` and returns their names.
    pub fn namespaces_listed(&mut self, held: &BTreeSet<Key>) -> Vec<String> {
        self.namespaces_synced = true;
        let held: BTreeSet<&str> = held.iter().map(|key| key.name.as_str()).collect();
        let gone: Vec<String> =
            self.namespaces.keys().filter(|name| !held.contains(name.as_str())).cloned().collect();
        for name in &gone {
            self.namespaces.remove(name);
        }
        gone
    }

    /// The labels of all namespaces.
    #[must_use]
    pub const fn namespaces(&self) -> &BTreeMap<String, BTreeMap<String, String>> {
        &self.namespaces
    }

    /// The labels of a namespace.
    #[must_use]
    pub fn namespace_labels(&self, name: &str) -> Lookup<BTreeMap<String, String>> {
        match self.namespaces.get(name) {
            Some(labels) => Lookup::Found(labels.clone()),
            None if self.namespaces_synced => Lookup::Missing,
            None => Lookup::Unknown("the namespaces have not been listed yet".to_owned()),
        }
    }

    /// Returns true if everything that a reconcile of `kind` reads has been listed: namespaces, the kinds of its unit, the
    /// kinds it references up to the account, and the kinds that reference it.
    #[must_use]
    pub fn is_ready_for(&self, kind: &'static str) -> bool {
        let synced = |kind: &str| self.stores.get(kind).is_some_and(|store| store.synced);
        let children = self
            .stores
            .values()
            .filter(|store| store.kind.references.iter().any(|reference| reference.kind == kind));
        let mut above = vec![kind];
        let mut looked_at = BTreeSet::new();
        while let Some(kind) = above.pop() {
            if looked_at.insert(kind) {
                let needed = self.stores.get(kind).into_iter().flat_map(|store| store.kind.needed_kinds());
                // Tests leave out the kinds that they do not need.
                above.extend(needed.filter(|it| self.stores.contains_key(it)));
            }
        }
        let awaited = self.stores.get(kind).and_then(|store| self.stores.get(store.kind.after?.0));
        self.namespaces_synced
            && awaited.is_none_or(|store| store.synced)
            && looked_at.into_iter().chain(self.kinds_sharing(kind)).all(synced)
            && children.into_iter().all(|store| store.synced)
    }

    /// Returns true once every watch has completed its initial list.
    #[must_use]
    pub fn is_synced(&self) -> bool {
        // Secrets and namespaces are watched only if at least one kind is reconciled.
        let others = self.stores.is_empty() || self.namespaces_synced && self.secrets.is_synced();
        others && self.stores.values().all(|store| store.synced)
    }

    /// Returns the number of cached objects and their size in bytes, for metrics.
    #[must_use]
    pub const fn size(&self) -> (usize, usize) {
        (self.objects, self.bytes)
    }

    fn insert_row(&mut self, member: &MemberId, row: Box<Row>) {
        for (kind, key) in &row.seen.references {
            self.children.entry((kind, key.clone())).or_default().insert(member.clone());
            if !row.ready && !row.awaits_successor() {
                self.unready.entry((kind, key.clone())).or_default().insert(member.clone());
            }
        }
        for secret in &row.secrets {
            self.secrets.used(secret, member);
        }
        for key in &row.config_maps {
            self.config_maps.used(key, member);
        }
        if let Some(store) = self.stores.get_mut(member.kind) {
            for claim in row.claims() {
                store.claims.insert((Arc::clone(claim), member.key.clone()));
            }
            if row.blocked_by_cloudflare {
                store.blocked_by_cloudflare.insert((row.seen.wants, member.key.clone()));
            }
            if row.unanswered.is_some() {
                self.unanswered.insert(member.clone());
            }
            self.objects += 1;
            self.bytes += row.bytes.len();
            store.rows.insert(member.key.clone(), row);
        }
    }

    /// Removes a row from all indexes except those of Secrets and ConfigMaps, whose state must survive an update of the row.
    fn remove_row(&mut self, member: &MemberId) -> Option<Box<Row>> {
        let store = self.stores.get_mut(member.kind)?;
        let row = store.rows.remove(&member.key)?;
        self.unanswered.remove(member);
        self.objects -= 1;
        self.bytes -= row.bytes.len();
        for claim in row.claims() {
            store.claims.remove(&(Arc::clone(claim), member.key.clone()));
        }
        store.blocked_by_cloudflare.remove(&(row.seen.wants, member.key.clone()));
        for reference in &row.seen.references {
            unlink(&mut self.children, reference, member);
            unlink(&mut self.unready, reference, member);
        }
        Some(row)
    }
}

fn unlink<K: Ord, V: Ord>(index: &mut BTreeMap<K, BTreeSet<V>>, key: &K, value: &V) {
    if let Some(set) = index.get_mut(key) {
        set.remove(value);
        if set.is_empty() {
            index.remove(key);
        }
    }
}

#[cfg(test)]
mod tests;
