//! Tracks which Secrets and ConfigMaps are in use, by which resources, and at which resourceVersion. Their data is never
//! stored here.
//!
//! A cluster can have thousands of them, so only those that a resource uses or that have kflare's token protection
//! finalizer are tracked.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use kinds::table::Source;
use model::MemberId;

use super::Cache;

/// The last state of an object that the watch has reported since it came into use.
#[derive(Debug, Default, PartialEq, Eq)]
enum WatchedVersion {
    /// No event yet. The watch may have reported the object before it came into use.
    #[default]
    Nothing,
    /// The object has this resourceVersion.
    Version(Box<str>),
    /// The object does not exist.
    Gone,
}

#[derive(Debug, Default)]
struct Used {
    by: BTreeSet<MemberId>,
    seen: WatchedVersion,
}

/// The Secrets, or the ConfigMaps, that are in use.
#[derive(Debug, Default)]
pub(super) struct InUse {
    used: BTreeMap<Key, Used>,
    /// The Secrets that have the token protection finalizer, in use or not. This finds leftover finalizers even if no
    /// status records them.
    protected: BTreeSet<Key>,
    synced: bool,
}

impl InUse {
    /// True when all objects have been listed once.
    pub(super) const fn is_synced(&self) -> bool {
        self.synced
    }

    pub(super) fn users(&self, key: &Key) -> impl Iterator<Item = &MemberId> {
        self.used.get(key).into_iter().flat_map(|used| &used.by)
    }

    pub(super) fn used(&mut self, key: &Key, by: &MemberId) {
        self.used.entry(key.clone()).or_default().by.insert(by.clone());
    }

    pub(super) fn unused(&mut self, key: &Key, by: &MemberId) {
        if let Some(used) = self.used.get_mut(key) {
            used.by.remove(by);
            if used.by.is_empty() {
                self.used.remove(key);
            }
        }
    }

    pub(super) fn protects(&mut self, key: &Key, protected: bool) {
        if protected {
            self.protected.insert(key.clone());
        } else {
            self.protected.remove(key);
        }
    }

    pub(super) fn leftover_protections(&self) -> impl Iterator<Item = &Key> {
        // Only kinds that read a token from a Secret protect it. A kind that writes a Secret of this name does not.
        let protects = |by: &MemberId| kinds::kind(by.kind).is_some_and(|kind| kind.secret.is_some());
        self.protected.iter().filter(move |key| !self.users(key).any(protects))
    }

    /// Records an object's resourceVersion, or `None` if it was deleted. Returns true if it is in use and changed.
    pub(super) fn seen(&mut self, key: &Key, version: Option<&str>) -> bool {
        let Some(used) = self.used.get_mut(key) else { return false };
        let seen = version.map_or(WatchedVersion::Gone, |version| WatchedVersion::Version(version.into()));
        let is_news = used.seen != seen;
        used.seen = seen;
        is_news
    }

    /// Completes a list. Returns the objects in use that are newly missing, including those that the watch never
    /// reported.
    pub(super) fn listed(&mut self, held: &BTreeSet<Key>) -> Vec<Key> {
        self.synced = true;
        self.protected.retain(|key| held.contains(key));
        let missing: Vec<Key> = self.used.keys().filter(|key| !held.contains(*key)).cloned().collect();
        missing.into_iter().filter(|key| self.seen(key, None)).collect()
    }
}

impl Cache {
    /// Returns the objects that use this Secret or protect it with a finalizer.
    pub fn users_of_secret(&self, secret: &Key) -> impl Iterator<Item = &MemberId> {
        self.secrets.users(secret)
    }

    /// Records whether a Secret has the token protection finalizer.
    pub fn protects(&mut self, key: &Key, protected: bool) {
        self.secrets.protects(key, protected);
    }

    /// Returns the Secrets that have the token protection finalizer although no account references them.
    pub fn leftover_protections(&self) -> impl Iterator<Item = &Key> {
        self.secrets.leftover_protections()
    }

    /// Records a Secret's resourceVersion, or `None` if it was deleted. Returns true if it is in use and changed.
    pub fn secret(&mut self, key: &Key, version: Option<&str>) -> bool {
        self.secrets.seen(key, version)
    }

    /// Completes a list of Secrets. Returns the Secrets in use that the list newly shows to be missing.
    pub fn secrets_listed(&mut self, held: &BTreeSet<Key>) -> Vec<Key> {
        self.secrets.listed(held)
    }

    /// Records a ConfigMap's resourceVersion, or `None` if it was deleted. Returns its users if it changed.
    pub fn config_map(&mut self, key: &Key, version: Option<&str>) -> BTreeSet<MemberId> {
        let is_changed = self.config_maps.seen(key, version);
        self.config_maps.users(key).filter(|_| is_changed).cloned().collect()
    }

    /// Completes a list of ConfigMaps. Returns the users of those that the list newly shows to be missing.
    pub fn config_maps_listed(&mut self, held: &BTreeSet<Key>) -> BTreeSet<MemberId> {
        let missing = self.config_maps.listed(held);
        missing.iter().flat_map(|key| self.config_maps.users(key)).cloned().collect()
    }

    /// Returns true if the watch has reported a later resourceVersion of this ConfigMap or Secret.
    #[must_use]
    pub fn is_superseded(&self, source: Source, key: &Key, version: &str) -> bool {
        let in_use = match source {
            Source::ConfigMap => &self.config_maps,
            Source::Secret => &self.secrets,
        };
        let Some(Used { seen: WatchedVersion::Version(watched), .. }) = in_use.used.get(key) else {
            return false;
        };
        matches!((watched.parse::<u64>(), version.parse::<u64>()), (Ok(watched), Ok(read)) if watched > read)
    }

    /// Returns true if any resource uses a ConfigMap.
    #[must_use]
    pub fn uses_config_maps(&self) -> bool {
        !self.config_maps.used.is_empty()
    }
}
