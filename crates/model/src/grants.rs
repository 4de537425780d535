//! Checks the references that may leave their namespace or be given as an ID, such as those to an Access policy.

use std::sync::Arc;

use kinds::table::Reference;
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::hold::Hold;
use crate::{Lookup, Member, access};

/// One use of an object by a spec.
struct Use<'m> {
    reference: &'static Reference,
    place: String,
    /// The resource that the spec names, unless it gives the ID.
    target: Option<&'m Resource>,
    id: Option<&'m str>,
}

fn uses(member: &Member) -> Vec<Use<'_>> {
    let mut uses = Vec::new();
    for reference in member.kind.references.iter().filter(|it| it.by_id.is_some()) {
        for (place, id) in reference.plain_ids(&member.object.spec) {
            uses.push(Use { reference, place: place.into(), target: None, id: Some(id) });
        }
        for (place, _) in reference.targets(&member.object) {
            let Some(target) = member.related.references.get(&place).and_then(|it| it.found()) else {
                continue;
            };
            let id = kinds::kind(reference.kind).and_then(|kind| kind.shown_id(target));
            uses.push(Use { reference, place: place.into(), target: Some(target), id });
        }
    }
    uses
}

/// Returns the kind and ID of each object whose manager belongs in [`Member::managers`].
#[must_use]
pub fn used_ids(member: &Member) -> Vec<(&'static str, String)> {
    uses(member).into_iter().filter_map(|it| Some((it.reference.kind, it.id?.to_owned()))).collect()
}

/// Returns a hold for each object that the member names but may not use. The place is that of a reference, and `None` for an ID.
pub(crate) fn refusals(member: &Member) -> impl Iterator<Item = (&'static Reference, Option<String>, Hold)> {
    uses(member).into_iter().filter_map(|used| {
        let hold = ensure_granted(member, &used).err()?;
        Some((used.reference, used.target.and(Some(used.place)), hold))
    })
}

/// The manager of an object must agree even if the spec names another resource, which may only observe it.
fn ensure_granted(member: &Member, used: &Use<'_>) -> Result<(), Hold> {
    let manager = used.id.and_then(|id| member.related.managers.get(id)).map(|it| &**it);
    used.target.into_iter().chain(manager).try_for_each(|owner| ensure_admits(member, used, owner))?;
    let (None, Some(account)) = (used.target.or(manager), member.related.account.found()) else {
        return Ok(());
    };
    let restricted_to = kinds::kind(used.reference.kind).and_then(|kind| kind.restricted_to);
    let listed = access::ensure_listed(member, account);
    listed.and_then(|()| access::ensure_in_list(member, account, restricted_to)).map_err(|hold| Hold {
        message: format!(
            "{}, so spec.{} cannot use an ID that no {} manages",
            hold.message, used.place, used.reference.kind
        ),
        ..hold
    })
}

fn ensure_admits(member: &Member, used: &Use<'_>, owner: &Resource) -> Result<(), Hold> {
    let (namespace, field) = (&member.object.metadata.namespace, used.reference.grants.unwrap_or_default());
    let is_in = |live: &Value| used.id.is_some_and(|id| live.to_string().contains(id));
    if owner.metadata.namespace == *namespace
        || crate::namespace_lists::includes(&owner.spec[field], namespace, &member.related.namespace)?
        || access::is_open_to(member, open_account(member, used, owner), &owner.spec[field], is_in)?
    {
        return Ok(());
    }
    let message = format!(
        "spec.{} uses {} {}, which does not allow namespace {namespace:?}; ask its administrator to add it to spec.{field}",
        used.place,
        used.reference.kind,
        owner.key()
    );
    Err(Hold::new(Reason::ReferenceNotAllowed, message))
}

/// Returns the CloudflareAccount of `owner`, if its kind is open to that account's namespaces and the member refers to it.
fn open_account<'m>(member: &'m Member, used: &Use<'_>, owner: &Resource) -> Option<&'m Arc<Resource>> {
    let kind = kinds::kind(used.reference.kind).filter(|kind| kind.open_to_account)?;
    let (_, key) = kind.parent()?.targets(owner).next()?;
    let known = member.related.accounts.values().chain([&member.related.account]);
    known.filter_map(Lookup::found).find(|account| account.key() == key)
}

/// Whether the member names `target` without its consent, and so must not hold up its deletion.
#[must_use]
pub fn is_refused_by(member: &Member, target: &Member) -> bool {
    uses(member).iter().filter(|it| it.reference.kind == target.kind.name).any(|it| {
        ensure_admits(member, it, &target.object)
            .is_err_and(|hold| hold.reason == Reason::ReferenceNotAllowed)
    })
}

/// Fails if the member refers to itself, directly or through others. Each would wait for the next forever.
pub(crate) fn ensure_no_cycle(member: &Member) -> Result<(), Hold> {
    if member.related.cycle.is_empty() {
        return Ok(());
    }
    let mut path = Vec::from_iter(member.related.cycle.iter().map(ToString::to_string)).join(" -> ");
    if member.related.cycle.first() != member.related.cycle.last() {
        path = format!("{path} -> … -> {}", member.object.key());
    }
    let message = format!("the {} references form a cycle, {path}; remove one of them", member.kind.name);
    Err(Hold { may_clear: true, ..Hold::new(Reason::InvalidSpec, message) })
}
