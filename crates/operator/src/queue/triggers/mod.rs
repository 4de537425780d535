//! Maps a change to the members that must be reconciled, and each member to its unit.
//!
//! These functions read the cache and add to the work queue. They do not start reconciles.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use kinds::table::Grouping;
use kinds::{Key, Reason};
use model::resources::zone_kind;
use model::{MemberId, UnitKey};
use tokio::time::Instant;

use crate::cache::{Cache, Change};
use crate::limits::CHAIN_MAX;
use crate::queue::Queue;

/// Returns the unit that a member currently belongs to. This can change when its parent gets an external ID.
#[must_use]
pub fn unit_of(cache: &Cache, member: &MemberId) -> UnitKey {
    let alone = || UnitKey::Object(member.clone());
    let Some(kind) = kinds::kind(member.kind) else { return alone() };
    let grouped = match kind.grouping {
        Grouping::Object => None,
        // The list of the account may lack an object whose scope is a zone.
        _ if kind.routes.zone.is_some() && references(cache, member).any(|it| it.kind == zone_kind()) => None,
        Grouping::ParentList | Grouping::ParentDocument => kind.parent(),
    };
    let parent = grouped.and_then(|parent| {
        let (_, key) = cache.references(member).iter().find(|(kind, _)| *kind == parent.kind)?;
        cache.parent_id(kind, key)
    });
    match (parent, cache.phase(member)) {
        (Some(zone), Some(phase)) => {
            UnitKey::Phase { kind: cache.kinds_sharing(kind.name).next().unwrap_or(kind.name), zone, phase }
        }
        (Some(parent), None) => UnitKey::Children { kind: kind.name, parent },
        (None, _) => alone(),
    }
}

/// Returns the nearest ancestor that is not Ready and is queued or being reconciled. The member should wait for it,
/// because reconciling the member first would only report that it is waiting.
#[must_use]
pub fn awaited_ancestor(cache: &Cache, queue: &Queue, member: &MemberId) -> Option<MemberId> {
    let mut above: Vec<MemberId> = references(cache, member).collect();
    let mut seen = BTreeSet::new();
    // Beyond this depth, the member only reports that it waits, and is queued again when its reference is Ready.
    for _ in 0..CHAIN_MAX {
        // Resources of one kind share a unit, and may refer to each other in a cycle.
        above.retain(|parent| parent.kind != member.kind && seen.insert(parent.clone()));
        let busy = above.iter().find(|parent| !cache.is_ready(parent) && queue.is_busy(parent));
        if let Some(busy) = busy {
            return Some(busy.clone());
        }
        above = above.iter().flat_map(|parent| references(cache, parent)).collect();
    }
    None
}

/// Returns the ancestor that references the member's API token, which is its account.
#[must_use]
pub fn account_above(cache: &Cache, member: &MemberId) -> Option<MemberId> {
    let holds_token = |above: &MemberId| kinds::kind(above.kind).is_some_and(|kind| kind.secret.is_some());
    let mut above: Vec<MemberId> = references(cache, member).collect();
    for _ in 0..CHAIN_MAX {
        if let Some(account) = above.iter().find(|above| holds_token(above)) {
            return Some(account.clone());
        }
        above = above.iter().flat_map(|parent| references(cache, parent)).collect();
    }
    None
}

fn references<'c>(cache: &'c Cache, member: &MemberId) -> impl Iterator<Item = MemberId> + use<'c> {
    cache.references(member).iter().map(|(kind, key)| MemberId { kind, key: key.clone() })
}

/// Enqueues the members affected by a change and returns how many became due. `awaited` means that the changed object
/// had a write conflict and must be reconciled on any event.
pub fn route(cache: &Cache, queue: &mut Queue, change: &Change, awaited: bool, now: Instant) -> usize {
    let mut woken = BTreeSet::new();
    if (change.foreign || awaited) && change.after.is_some() {
        queue.note_change(&change.member, now);
        woken.insert(change.member.clone());
    }
    let visible = |seen: &Option<crate::cache::ObjectSummary>| seen.as_ref().map(|seen| seen.visible);
    if visible(&change.before) != visible(&change.after) {
        below(cache, &change.member, &mut woken);
        woken.extend(hosted_by(cache, change.member.kind));
        woken.extend(peers(cache, &change.member).filter(|peer| is_affected_peer(cache, peer, change)));
        // A new resource may be the successor of a deleted one, and two edited ones may have to exchange their objects.
        if let Some(after) = change.after.as_ref().filter(|_| change.foreign) {
            woken.extend(cache.blocked_by_cloudflare(change.member.kind, after.wants));
        }
    }
    let claimed = change.before.as_ref().and_then(|seen| seen.claim.as_ref());
    let claims = change.after.as_ref().and_then(|seen| seen.claim.as_ref());
    let lets_go = claimed.is_some() && claimed != claims;
    if let Some(kind) =
        kinds::kind(change.member.kind).filter(|_| change.after.is_none() && claimed.is_none())
    {
        // It may be the successor that a deletion waits for. Those have no object yet.
        woken.extend(cache.blocked(kind, Reason::AwaitingSuccessor));
    }
    for seen in change.before.iter().filter(|_| change.after.is_none() || lets_go) {
        for (kind, key) in &seen.references {
            let parent = MemberId { kind, key: key.clone() };
            // Enqueue siblings that may want the released Cloudflare object, and a parent whose deletion was waiting
            // for this child. Other parents are skipped, so that deleting thousands of children does not reconcile
            // them.
            if seen.claim.is_some() || cache.is_ready(&parent) {
                wake_siblings(cache, queue, &parent, &mut woken);
            }
            woken.extend(cache.is_going(&parent).then_some(parent));
        }
    }
    if let (Some(before), Some(after)) = (&change.before, &change.after) {
        // A deletion may have been waiting for a reference that the spec no longer has.
        // A Worker keeps such a reference until its next upload, so any change counts.
        let former = before.references.iter().filter(|_| before.references != after.references);
        let former = former.map(|(kind, key)| MemberId { kind, key: key.clone() });
        woken.extend(former.filter(|target| cache.is_going(target)));
        if after.reconcile_at.is_some() && after.reconcile_at != before.reconcile_at {
            woken.extend(parts_of(cache, &change.member));
        }
    }
    if let (Some(before), Some(after)) = (&change.before, &change.after)
        && after.claim.is_some()
        && (&before.claim, before.ready_generation, before.synced)
            != (&after.claim, after.ready_generation, after.synced)
    {
        // A Cloudflare object was created or updated. Another resource may be waiting to adopt it, or for a conflict to
        // end.
        let blocked = cache.blocked_by_cloudflare(change.member.kind, after.wants);
        woken.extend(blocked.filter(|other| *other != change.member));
        // An upload may have dropped a binding by ID, for which the deletion of a sibling waits.
        if kinds::kind(change.member.kind).is_some_and(|kind| kind.traits().has_bindings) {
            let siblings = after.references.iter().flat_map(|(kind, key)| cache.unready_children(kind, key));
            woken.extend(siblings.filter(|it| cache.is_going(it) && it.kind != change.member.kind).cloned());
        }
    }
    woken.extend(cache.waiting_on_lists(change));
    woken.extend(cache.affected_by_name(change));
    woken.extend(cache.naming_new_tunnel(change));
    woken.extend(cache.waiting_on_hosts(change));
    woken.extend(cache.affected_logins(change));
    if change.after.is_none() {
        queue.forget(&change.member, now);
        woken.remove(&change.member);
    }
    let added = wake(cache, queue, woken, now);
    // An edit may remove a person. New resources and deletions come in bulk, and would be in its way.
    let is_edit = change.foreign && claimed.is_some() && claims.is_some() && !cache.is_going(&change.member);
    if is_edit && kinds::kind(change.member.kind).is_some_and(kinds::Kind::is_of_access) {
        queue.add(&unit_of(cache, &change.member), change.member.clone(), Class::Urgent, now);
    }
    added
}

/// Collects the children of a parent that are not Ready, and may have waited for the object that another child has released.
fn wake_siblings(cache: &Cache, queue: &mut Queue, parent: &MemberId, woken: &mut BTreeSet<MemberId>) {
    let parents = Vec::from_iter(peers(cache, parent).chain([parent.clone()]));
    for sibling in parents.iter().flat_map(|parent| cache.unready_children(parent.kind, &parent.key)) {
        let mut children = cache.children(sibling.kind, &sibling.key);
        if cache.is_going(sibling) && children.any(|child| cache.is_going(child)) {
            // Its own children wake it as they go. Otherwise each of many deleted Zones would reconcile all the others.
            continue;
        }
        if queue.is_running(sibling) {
            // The release makes none of its writes wrong, so a deletion need not read all of its guards again.
            queue.add_afterwards(unit_of(cache, sibling), sibling.clone());
        } else {
            woken.insert(sibling.clone());
        }
    }
}

/// Returns what a resource refers to other than its parent, directly or not, such as the policies of an application and
/// their groups. Drift in any of them changes what the resource does.
fn parts_of(cache: &Cache, member: &MemberId) -> BTreeSet<MemberId> {
    let (mut parts, mut open) = (BTreeSet::new(), vec![member.clone()]);
    while let Some(next) = open.pop() {
        let parent = kinds::kind(next.kind).and_then(|kind| kind.parent()).map(|parent| parent.kind);
        for part in references(cache, &next).filter(|part| Some(part.kind) != parent) {
            if cache.contains(&part) && parts.insert(part.clone()) {
                open.push(part);
            }
        }
    }
    parts
}

/// Returns the other resources that claim the same Cloudflare object. Their children are siblings of this member's
/// children.
fn peers(cache: &Cache, member: &MemberId) -> impl Iterator<Item = MemberId> + use<> {
    let external = cache.external_id(member.kind, &member.key);
    let claims = cache.claims(member.kind, external).into_values().flatten();
    let this = member.clone();
    claims.map(|claim| claim.member).filter(move |other| *other != this)
}

/// Whether a change matters to another resource for the same Cloudflare object. Waking them all would make each of many Zones for
/// one domain read the zone once for every other.
fn is_affected_peer(cache: &Cache, peer: &MemberId, change: &Change) -> bool {
    let (Some(after), Some(peer)) = (&change.after, cache.summary(peer)) else { return true };
    let has_other_spec = peer.shared_spec != after.shared_spec;
    // It has not seen what the other has, such as a zone's new plan.
    let is_behind = peer.known_object != after.known_object;
    if peer.shared_spec.is_none() {
        true
    } else if peer.ready_generation.is_some() {
        is_behind && after.ready_generation.is_some()
            || has_other_spec && change.foreign && change.before.is_some()
    } else {
        // It may wait for the other's spec or deletion.
        is_behind || has_other_spec || change.foreign
    }
}

/// Enqueues the resources that use a changed Secret, and their descendants that are not Ready.
pub fn secret_changed(cache: &Cache, queue: &mut Queue, secret: &Key, now: Instant) -> usize {
    let mut woken: BTreeSet<MemberId> = cache.users_of_secret(secret).cloned().collect();
    for account in woken.clone() {
        unready_below(cache, &account, &mut woken);
    }
    wake(cache, queue, woken, now)
}

/// Returns the resources whose hostnames are granted by resources of this kind.
fn hosted_by<'c>(cache: &'c Cache, granter: &'c str) -> impl Iterator<Item = MemberId> {
    let hosted = cache.kinds().filter(move |kind| kind.hosts.is_some_and(|hosts| hosts.kind == granter));
    hosted.flat_map(|kind| cache.all(kind.name))
}

/// Enqueues all resources in a namespace whose labels changed, because that can change which accounts they may use.
/// The same holds for the resources that depend on a grant of its Zones.
pub fn namespace_changed(cache: &Cache, queue: &mut Queue, namespace: &str, now: Instant) -> usize {
    let mut woken: BTreeSet<MemberId> = cache.in_namespace(namespace).collect();
    let kinds: BTreeSet<&str> = woken.iter().map(|member| member.kind).collect();
    woken.extend(kinds.into_iter().flat_map(|kind| hosted_by(cache, kind)));
    wake(cache, queue, woken, now)
}

/// Enqueues members with the priority of a user's change. Returns how many became due.
pub fn wake(cache: &Cache, queue: &mut Queue, members: BTreeSet<MemberId>, now: Instant) -> usize {
    let add = |member: MemberId| queue.add(&unit_of(cache, &member), member, Class::User, now);
    members.into_iter().map(add).filter(|added| *added).count()
}

/// Collects all direct children, and deeper descendants that are not Ready. Those depend only on their own parent, but
/// may be waiting for a token that has just become valid. A private route also depends on its account's grants.
fn below(cache: &Cache, parent: &MemberId, woken: &mut BTreeSet<MemberId>) {
    woken.extend(cache.children(parent.kind, &parent.key).cloned());
    unready_below(cache, parent, woken);
}

fn unready_below(cache: &Cache, parent: &MemberId, woken: &mut BTreeSet<MemberId>) {
    let mut parents = vec![parent.clone()];
    let mut passed = BTreeSet::new();
    while let Some(parent) = parents.pop() {
        // Each resource in a chain of one kind has its own account, and is woken when the next one changes. Passing
        // through would visit the whole chain once for each of its links.
        for child in cache.children(parent.kind, &parent.key).filter(|child| child.kind != parent.kind) {
            if passed.insert(child.clone()) {
                parents.push(child.clone());
                let needs_grant = kinds::kind(child.kind).is_some_and(|it| it.hooks.tenancy.reach.is_some());
                if needs_grant || !cache.is_ready(child) {
                    woken.insert(child.clone());
                }
            }
        }
    }
}

#[cfg(test)]
mod tests;
