//! Remembers the resources that an operator watches but leaves to another one, so that a reference to them is not
//! reported as missing, their token Secrets keep their finalizer, and no object that they use is deleted.

use std::collections::BTreeSet;

use kinds::{Key, Kind, Resource};
use model::MemberId;

use super::{Cache, object};

/// What is kept of a resource that the scope excludes.
#[derive(Debug)]
pub(super) struct Excluded {
    secrets: Box<[Key]>,
    /// Hashes of the object that it describes, and of the resources that it refers to.
    uses: Box<[u64]>,
}

/// Hashes the Cloudflare object that a resource describes. Only shared objects and data matter across namespaces.
fn described(kind: &Kind, resource: &Resource) -> Option<u64> {
    let key: Vec<_> = kind.identity.key.iter().map(|field| &resource.spec[field]).collect();
    let namespace = (!kind.holds_data).then_some(&resource.metadata.namespace);
    let place =
        (!kind.is_shared()).then(|| (namespace, kind.parent().map(|parent| &resource.spec[parent.field])));
    (!key.is_empty()).then(|| object::digest(&(kind.name, place, key)))
}

impl Cache {
    /// Records a resource that the scope excludes. Returns true if that is new.
    pub fn exclude(&mut self, kind: &'static Kind, resource: &Resource) -> bool {
        let member = MemberId::new(kind, resource.key());
        let is_new = !self.forget_unwatched(&member);
        let token = kind.secret.and_then(|secret| object::token_place(&secret, resource));
        let secrets: Box<[Key]> = token.into_iter().map(|(secret, _)| secret).collect();
        secrets.iter().for_each(|secret| self.secrets.used(secret, &member));
        let references =
            kind.dependencies(resource).into_iter().filter(|(_, key)| key.namespace == member.key.namespace);
        let uses = references.map(|target| object::digest(&target)).chain(described(kind, resource));
        let uses: Box<[u64]> = uses.filter(|_| !resource.is_deleting()).collect();
        self.unwatched_uses.extend(uses.iter().map(|used| (*used, member.clone())));
        self.unwatched.insert(member, Excluded { secrets, uses });
        is_new
    }

    /// Forgets an excluded resource. Returns true if it was one.
    pub fn forget_unwatched(&mut self, member: &MemberId) -> bool {
        let Some(Excluded { secrets, uses }) = self.unwatched.remove(member) else { return false };
        for used in uses {
            self.unwatched_uses.remove(&(used, member.clone()));
        }
        secrets.iter().for_each(|secret| self.secrets.unused(secret, member));
        true
    }

    /// Returns the excluded resources that refer to a resource or describe the same Cloudflare object.
    pub fn unwatched_users(&self, kind: &Kind, resource: &Resource) -> impl Iterator<Item = &MemberId> {
        let uses =
            described(kind, resource).into_iter().chain([object::digest(&(kind.name, resource.key()))]);
        uses.flat_map(|used| {
            let first = (used, MemberId { kind: "", key: Key::default() });
            self.unwatched_uses
                .range(first..)
                .take_while(move |(other, _)| *other == used)
                .map(|(_, member)| member)
        })
    }

    /// Returns the excluded resources of a kind that a list no longer has.
    #[must_use]
    pub fn unwatched_except(&self, kind: &Kind, held: &BTreeSet<Key>) -> Vec<Key> {
        let gone =
            self.unwatched.keys().filter(|member| member.kind == kind.name && !held.contains(&member.key));
        gone.map(|member| member.key.clone()).collect()
    }

    /// Whether a resource is outside the scope, by its labels or by its namespace.
    #[must_use]
    pub fn is_unwatched(&self, member: &MemberId) -> bool {
        !self.scope.has_namespace(&member.key.namespace) || self.unwatched.contains_key(member)
    }

    /// Returns the namespaces whose Secrets are watched. Empty means all.
    #[must_use]
    pub fn secret_namespaces(&self) -> &BTreeSet<String> {
        self.scope.for_secrets(&self.settings.secret_namespaces)
    }
}
