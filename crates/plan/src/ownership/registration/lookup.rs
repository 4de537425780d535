//! Translates a resource and its object into the terms of the registry.

use kinds::names;

use crate::Member;
use crate::model::request::reading_context;
use crate::model::{access, context, policy};
use crate::registry::{Entry, Expiry, Query, Reclaimable, Registry, Role};

/// Returns the owner in `kflare.dev/take-from`, if the member's namespace may use the account.
pub(super) fn take_from(member: &Member) -> Option<&str> {
    let owner = member.object.annotation(names::TAKE_FROM)?;
    let account = member.account.found()?;
    access::lists(account, &member.object.metadata.namespace, &member.namespace).then_some(owner)
}

/// Returns the [`Entry::object`] for the member's object with this ID.
pub(super) fn object(registry: &Registry, member: &Member, external: &str) -> u64 {
    registry.object(member.kind, &member.kind.partition(&member.object), external)
}

/// Returns the member's entry for the object with this ID.
pub(super) fn entry(registry: &Registry, member: &Member, external: &str) -> Entry {
    let object = object(registry, member, external);
    Entry {
        object,
        role: if policy::is_still_adopted(member, external) { Role::Adopted } else { Role::Created },
        is_taken: registry.is_taken(object, take_from(member)),
        ..registry.entry(member.kind, &member.object.key())
    }
}

/// Returns the hostname of a member that is an A, AAAA or CNAME record. Routes and DNSPublishers hold their records by it.
pub(super) fn address_host(member: &Member) -> Option<&str> {
    let context = reading_context(member).ok()?;
    let desired = context::desired(member, &context).ok()?;
    let (name, is_address) = (member.kind.hooks.tenancy.dns_name)(&desired.canonical)?;
    is_address.then_some(name)
}

/// Returns how this owner holds an object for the member's kind and namespace, if it does.
pub(crate) fn reclaimable(member: &Member, external: &str) -> Option<Reclaimable> {
    let registry = member.registry.as_deref()?;
    registry.reclaimable(&entry(registry, member, external))
}

/// Returns true if another living cluster, or another owner, holds an object too.
pub(crate) fn is_shared(member: &Member, external: &str) -> bool {
    let Some(registry) = member.registry.as_deref() else { return false };
    let query = Query::new(object(registry, member, external), Expiry::WithCluster);
    registry.last_known(query).other_holder().is_some()
}
