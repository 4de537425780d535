//! Remembers the resources that an operator watches but leaves to another one, so that a reference to them is not
//! reported as missing, and their token Secrets keep their finalizer.

use std::collections::BTreeSet;

use kinds::{Key, Kind, Resource};
use plan::MemberId;

use super::{Cache, object};

impl Cache {
    /// Records a resource that the scope excludes. Returns true if that is new.
    pub fn exclude(&mut self, kind: &'static Kind, resource: &Resource) -> bool {
        let member = MemberId::new(kind, resource.key());
        let is_new = !self.forget_unwatched(&member);
        let token = kind.secret.and_then(|secret| object::token_place(&secret, resource));
        let secrets: Box<[Key]> = token.into_iter().map(|(secret, _)| secret).collect();
        secrets.iter().for_each(|secret| self.secrets.used(secret, &member));
        self.unwatched.insert(member, secrets);
        is_new
    }

    /// Forgets an excluded resource. Returns true if it was one.
    pub fn forget_unwatched(&mut self, member: &MemberId) -> bool {
        let Some(secrets) = self.unwatched.remove(member) else { return false };
        secrets.iter().for_each(|secret| self.secrets.unused(secret, member));
        true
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
