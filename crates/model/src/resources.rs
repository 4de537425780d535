//! Defines what routing and publishers read about kflare's own resources, such as Tunnels and DNSRecords.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing::{RECORD_KIND, TUNNEL_KIND};
use kinds::{Key, Resource};

use crate::{Claim, Lookup, MemberId};

/// A read-only view of the operator's watch cache. No method does I/O.
pub trait Resources {
    /// Whether any of kflare's kinds is watched.
    fn has_kinds(&self) -> bool;
    /// Whether this kind is watched.
    fn watches(&self, kind: &str) -> bool;
    /// Whether a kind and everything that it references have been listed.
    fn is_ready_for(&self, kind: &'static str) -> bool;
    /// Whether every watched kind that can hold a host has been listed.
    fn has_listed_holders(&self) -> bool {
        let mut holders = kinds::KINDS.iter().filter(|kind| kind.takes_host);
        holders.all(|kind| !self.watches(kind.name) || self.is_ready_for(kind.name))
    }
    /// All resources of a kind.
    fn all(&self, kind: &'static str) -> Vec<MemberId>;
    /// One resource.
    fn get(&self, kind: &'static str, key: &Key) -> Lookup<Resource>;
    /// Whether the Cloudflare account with this ID is frozen.
    fn is_frozen(&self, account: &str) -> bool;
    /// Whether a resource is being deleted.
    fn is_going(&self, member: &MemberId) -> bool;
    /// The ID of a resource's Cloudflare object.
    fn external_id(&self, kind: &str, key: &Key) -> Option<&str>;
    /// The resources that a resource references.
    fn references(&self, member: &MemberId) -> &[(&'static str, Key)];
    /// The resources that claim each of these Cloudflare IDs.
    fn claims(&self, kind: &'static str, ids: &[&str]) -> BTreeMap<String, Vec<Claim>>;
    /// The IDs of the records that deleted DNSRecords have offered to the next writer of their hosts.
    fn offered_records(&self) -> BTreeSet<String>;
    /// The ID of a resource's Cloudflare account.
    ///
    /// # Errors
    /// Returns a message for the user if the account is missing or may not be used.
    fn account_id(&self, kind: &'static str, key: &Key) -> Result<String, String>;
}

/// The name of the kind that references an API token.
#[must_use]
pub fn account_kind() -> &'static str {
    kinds::KINDS.iter().find(|kind| kind.secret.is_some()).map_or("", |kind| kind.name)
}

/// The name of the kind that represents a DNS zone.
#[must_use]
pub fn zone_kind() -> &'static str {
    kinds::kind(RECORD_KIND).and_then(|kind| kind.parent()).map_or("", |parent| parent.kind)
}

/// Whether objects of this kind determine which tunnels are managed, or which account a tunnel is in.
#[must_use]
pub fn names_tunnels(kind: &str) -> bool {
    kind == TUNNEL_KIND || kind == account_kind()
}
