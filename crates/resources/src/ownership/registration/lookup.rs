//! Translates a resource and its object into the terms of the registry.

use kinds::json::text;
use kinds::names;
use model::dns::{self, Action, PermitRequest, Refusal, Writer};
use model::registry::{Cluster, Entry, Expiry, Query, Reclaimable, Registry, Role};
use model::request::reading_context;
use model::{Member, context, namespace_lists, policy};

/// Returns the owner in `kflare.dev/take-from`, if the member's namespace may use the account.
pub(crate) fn take_from(member: &Member) -> Option<&str> {
    let owner = member.object.annotation(names::TAKE_FROM)?;
    let account = member.related.account.found()?;
    namespace_lists::lists(account, &member.object.metadata.namespace, &member.related.namespace)
        .then_some(owner)
}

/// Returns the [`Entry::object`] for the member's object with this ID.
pub(super) fn object(registry: &Registry, member: &Member, external: &str) -> u64 {
    registry.object(member.kind, &member.kind.partition(&member.object), external)
}

/// Returns the query for a change to the member's object with this ID.
pub(super) fn query<'m>(registry: &Registry, member: &'m Member, external: &str) -> Query<'m> {
    Query {
        take_from: take_from(member),
        has_matched: member.progress.create.done || member.recorded_id() == Some(external),
        ..Query::new(object(registry, member, external), Expiry::WithCluster)
    }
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

/// Asks [`dns::permit`] about the host of a member that is an A, AAAA or CNAME record. Other members need no permit.
pub(super) fn check_host(registry: &Registry, member: &Member, action: Action) -> Result<(), Refusal> {
    let Ok(context) = reading_context(member) else { return Ok(()) };
    let Ok(desired) = context::desired(member, &context) else { return Ok(()) };
    let Some((host, true)) = (member.kind.hooks.tenancy.dns_name)(&desired.canonical) else { return Ok(()) };
    let mut request = PermitRequest::new(Writer::Record, action, host, text(&desired.canonical, "type"));
    // `take-from` gives no right to delete what the former owner still holds.
    if action != Action::Delete {
        request.take_from = take_from(member);
    }
    // No holder in this cluster can object to a DNSRecord, so the zone need not be listed.
    dns::permit(&request, &dns::in_registry(registry, &request, &[]))?;
    Ok(())
}

/// Returns how this owner holds an object for the member's kind and namespace, if it does.
pub(crate) fn reclaimable(member: &Member, external: &str) -> Option<Reclaimable> {
    let registry = member.registry.as_deref()?;
    registry.reclaimable(&entry(registry, member, external))
}

/// Returns the peer that manages the member's object too and has written last.
pub(crate) fn other_manager(member: &Member) -> Option<&Cluster> {
    let registry = member.registry.as_deref()?;
    let object = object(registry, member, member.external_id()?);
    registry
        .peers()
        .filter(|peer| peer.manages(object) && registry.may_be_serving(peer))
        .max_by_key(|peer| peer.alive)
}

/// Returns the highest rotation request that the registry shows as served, if it tells.
pub(crate) fn rotated_by_peers(member: &Member) -> Option<u64> {
    let registry = member.registry.as_deref()?;
    let object = object(registry, member, member.external_id()?);
    let mut holders = registry.peers().filter(|peer| peer.manages(object)).peekable();
    // An older release registers no rotation, so its lack of an entry says nothing.
    let has_served_none = holders.peek().is_some() && holders.all(|peer| peer.fails_over().is_some());
    registry.rotated_by_peers(object).or(has_served_none.then_some(0))
}

/// Returns true if another living cluster, or another owner, holds an object too.
pub(crate) fn is_shared(member: &Member, external: &str) -> bool {
    let Some(registry) = member.registry.as_deref() else { return false };
    let query = Query::new(object(registry, member, external), Expiry::WithCluster);
    registry.last_known(query).other_holder().is_some()
}

/// Returns true if another cluster has an entry for an object, even a lost one.
pub(crate) fn is_registered(member: &Member, external: &str) -> bool {
    let Some(registry) = member.registry.as_deref() else { return false };
    let query = Query::new(object(registry, member, external), Expiry::Never);
    registry.last_known(query).other_holder().is_some() || registry.left_behind(query.object).is_some()
}
