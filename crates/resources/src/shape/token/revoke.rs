//! Chooses the tokens to revoke: those without a grant, those that no Secret holds, and those of a deleted resource.

use std::collections::BTreeSet;

use cf_api::request::Method;
use jiff::Timestamp;
use kinds::json::text;
use kinds::{Reason, names};
use model::registry::{Expiry, Query, RegistryRequest, Situation};
use model::request::request;
use model::{
    Context, CreateIntent, DeleteTask, Hold, Member, Observed, Planned, Proof, Snapshot, Step, Write, access,
    limits, listed, policy, reading_context,
};
use serde_json::Value;

use super::lifetime::{deadline, is_usable, time};
use super::name::{self, Tag};
use super::observe::{self, find, tokens};
use super::rights::{self, Right};
use super::{grants, groups, secret};
use crate::ownership::{await_create, issued_secret, release};

/// Plans the revocation of the tokens that are not needed or not allowed. The token with the ID `current` is spared the
/// check of its grants, because the caller is about to update it.
pub(super) fn step(
    snapshot: &Snapshot,
    member: &Member,
    current: Option<&str>,
    now: Timestamp,
) -> Option<Step> {
    // Only the Secret tells which tokens are in use, and a paused or frozen resource keeps them all.
    let may_clean_up = secret::ensure_read(member).is_ok()
        && member.stored.forbidden_secrets.is_empty()
        && !policy::is_paused(&member.object)
        && member.related.frozen_by.is_none();
    let must_revoke = |token: &&Value| {
        if current != token["id"].as_str() && exceeds_grants(member, token, now) {
            return true;
        }
        may_clean_up && !(is_usable(token, now) && may_be_in_use(snapshot, member, token, now))
    };
    revoke(member, tokens(member).iter().filter(must_revoke), now)
}

/// Returns true if a token has a right or a lifetime that its namespace may not have. What is unknown counts as granted.
fn exceeds_grants(member: &Member, token: &Value, now: Timestamp) -> bool {
    // A typo in the account's selector is no decision to withdraw anything.
    let has_valid_selector =
        member.related.account.found().is_some_and(|account| access::ensure_valid_selector(account).is_ok());
    if has_valid_selector && access::is_barred(member) == Ok(true) {
        return true;
    }
    if deadline(member).is_some_and(|deadline| deadline <= now) {
        return true;
    }
    let expiry = time(&token["expires_on"]);
    // Neither a typo in a grant nor Cloudflare's renaming of a permission withdraws it.
    let has_other_name = |right: &Right| {
        let held = right.permission.as_deref().unwrap_or_default();
        let mut names = grants::permissions(member).filter(|name| groups::may_stand_for(member, name, held));
        let named = |name: &str| Right { permission: Some(name.to_owned()), ..right.clone() };
        !grants::is_never_granted(right) && names.any(|name| !lacks_grant(member, &named(name), expiry, now))
    };
    let held = rights::held(token, observe::zones(member));
    held.iter().any(|right| lacks_grant(member, right, expiry, now) && !has_other_name(right))
}

fn lacks_grant(member: &Member, right: &Right, expiry: Option<Timestamp>, now: Timestamp) -> bool {
    if let Ok(Some(_)) = grants::refusal(member, right, expiry, now) {
        return true;
    }
    // If the account's token no longer sees the right's zone, only the spec still names it.
    let has_unlisted_zone = right.target.is_none() && observe::has_read_zones(member);
    has_unlisted_zone
        && grants::ensure_granted(member, expiry, now)
            .is_err_and(|hold| hold.reason == Reason::TokenNotGranted)
}

/// Returns true if the token is in the Secret, is about to be, or is within its overlap.
fn may_be_in_use(snapshot: &Snapshot, member: &Member, token: &Value, now: Timestamp) -> bool {
    let id = text(token, "id");
    if snapshot.memory.unstored.get(&member.id()).is_some_and(|new| new.id == id) {
        // Another resource may have got the Secret since the create.
        return issued_secret::is_free(member).is_ok();
    }
    let mut serial_in_secret = None;
    if let Some(secret::Stored { receipt, .. }) = secret::stored(member) {
        let is_in_overlap =
            receipt.overlap(member).is_some_and(|(previous, until)| previous == id && now < until);
        if receipt.id == id || is_in_overlap {
            return true;
        }
        serial_in_secret = find(member, &receipt.id).and_then(|token| name::serial(member, token));
    }
    // If the Secret was deleted or is outdated, only the status records what the Pods have.
    member.recorded_id() == Some(id) && serial_in_secret < name::serial(member, token)
}

/// Plans the deletes for this cluster's tokens among these, and once there are none, for the abandoned ones of others.
fn revoke<'t>(member: &Member, tokens: impl Iterator<Item = &'t Value>, now: Timestamp) -> Option<Step> {
    let context = reading_context(member).ok()?;
    let (of_others, mut to_delete): (Vec<_>, Vec<_>) =
        tokens.partition(|token| is_of_other_cluster(member, token));
    if to_delete.is_empty() && !of_others.is_empty() {
        if member.registry.is_some() && !member.progress.registry.is_fresh {
            return Some(Step::Registry(RegistryRequest::fresh()));
        }
        to_delete.extend(of_others.into_iter().filter(|token| is_abandoned(member, token, now)));
    }
    let mut calls = Vec::new();
    for id in to_delete.into_iter().map(|token| text(token, "id")) {
        let Some(call) = request(Method::Delete, member.kind.routes.item, &context, id) else { continue };
        let (write, proof) = (Write::Delete(id.to_owned()), Proof::TokenName(id.to_owned()));
        calls.push(Planned { write, call, batchable: false, why: Vec::new(), proof });
    }
    (!calls.is_empty()).then(|| Step::Cloudflare(context.cred.clone(), calls))
}

fn cluster_of(token: &Value) -> Option<String> {
    Tag::of(token).map(|tag| tag.cluster)
}

fn is_of_other_cluster(member: &Member, token: &Value) -> bool {
    name::serial(member, token).is_none() && cluster_of(token) != Some(Tag::new(member, 0).cluster)
}

/// Returns true if the cluster that created the token was seen to give up its tokens for this resource, and holds none of them.
fn is_abandoned(member: &Member, token: &Value, now: Timestamp) -> bool {
    // Without a registry, nothing tells whether that cluster is alive.
    let Some(registry) = member.registry.as_deref() else { return false };
    let object = |token: &Value| registry.object(member.kind, "", text(token, "id"));
    let is_released = |token: &Value| {
        let situation = registry.before_deletion(Query::new(object(token), Expiry::WithCluster));
        // A new token may not be registered yet.
        let is_old =
            time(&token["issued_on"]).is_some_and(|issued| issued + limits::TOKEN_REGISTERED_WITHIN <= now);
        is_old && matches!(situation, Situation::Nobody | Situation::ThisCluster)
    };
    let of_cluster = || tokens(member).iter().filter(|other| cluster_of(other) == cluster_of(token));
    of_cluster().all(is_released) && of_cluster().any(|token| registry.is_abandoned(object(token)))
}

/// Revokes tokens although the member has a hold. A tenant can cause one at will, for example with a pause or an invalid
/// spec, and that must not keep a token alive.
pub(super) fn despite_hold(
    snapshot: &Snapshot,
    member: &Member,
    hold: &Hold,
    now: Timestamp,
) -> Option<Step> {
    if policy::is_observed(member)
        || member.progress.secret.revocation_failed
        || !observe::may_have_token(member)
    {
        return None;
    }
    if observe::next_read(member).is_some() {
        return Some(Step::Reading);
    }
    if let Some(step) = step(snapshot, member, None, now) {
        return Some(step);
    }
    // A failed read replaces the hold, which may be one that is not retried.
    if member.cloudflare.found.seen().is_none()
        && let Err(failure) = observe::ensure_complete(snapshot, member)
    {
        return Some(Step::Held(failure));
    }
    if let Err(failure) = observe::ensure_names_are_known(member) {
        return Some(Step::Held(failure));
    }
    mention_revocation(member, hold).map(Step::Held)
}

/// Returns the hold with a note, if the token in the Secret was revoked because of it.
fn mention_revocation(member: &Member, hold: &Hold) -> Option<Hold> {
    let stored = secret::stored(member)?;
    if find(member, &stored.receipt.id).is_some() {
        return None;
    }
    let reason = match hold.reason {
        // A pause keeps the last condition, which must not say that a revoked token works.
        Reason::Paused if member.object.ready() == Some("True") => Reason::TokenNotGranted,
        Reason::TokenNotGranted | Reason::AccountNotAllowed => hold.reason,
        _ => return None,
    };
    Some(Hold { reason, message: format!("the token was revoked; {}", hold.message), ..hold.clone() })
}

/// Fails for a deletion policy that asks to keep the token, which would go on working outside the cluster.
pub(super) fn ensure_not_retained(member: &Member) -> Result<(), Hold> {
    match member.object.annotation(names::DELETION_POLICY) {
        None | Some("delete") => Ok(()),
        Some(value) => {
            let message = format!(
                "annotation {} is {value:?}, but a token is always revoked with its resource; remove the annotation",
                names::DELETION_POLICY
            );
            Err(Hold::new(Reason::InvalidDeletionPolicy, message))
        }
    }
}

/// Revokes every token of a deleted member, waits for a create that may still take effect, and deletes the Secret.
pub(super) fn delete(task: &DeleteTask<'_>, context: Result<Context<'_>, Hold>) -> Result<Step, Hold> {
    let DeleteTask { snapshot, member, now, .. } = *task;
    ensure_not_retained(member)?;
    context?;
    if observe::next_read(member).is_some() {
        return Ok(Step::Reading);
    }
    if let Some(step) = revoke(member, tokens(member).iter(), now) {
        return Ok(step);
    }
    observe::ensure_complete(snapshot, member)?;
    let Observed::Seen(_, listed_at) = member.cloudflare.found else { return Ok(Step::Reading) };
    if let Some(intent) = CreateIntent::of(&member.object)
        && !intent.is_over(listed_at)
    {
        return await_create(member, &intent, now);
    }
    Ok(secret::discard(member)?.unwrap_or_else(|| release(member)))
}

/// Returns the IDs of the tokens that other clusters have created for a resource of the member's name.
pub(super) fn ids_of_other_clusters(member: &Member) -> Vec<String> {
    let others = tokens(member).iter().filter(|token| is_of_other_cluster(member, token));
    others.map(|token| text(token, "id").to_owned()).collect()
}

/// Returns the warning about tokens of other clusters that no registry has shown, so that kflare cannot revoke them.
pub(super) fn remark(member: &Member) -> Option<String> {
    let is_known = |token: &Value| {
        member.registry.as_deref().is_some_and(|registry| {
            let object = registry.object(member.kind, "", text(token, "id"));
            registry.is_listed_by_sibling(object) || registry.released.contains_key(&object)
        })
    };
    let others = Vec::from_iter(tokens(member).iter().filter(|token| is_of_other_cluster(member, token)));
    let known =
        BTreeSet::from_iter(others.iter().filter(|token| is_known(token)).map(|token| cluster_of(token)));
    let unknown =
        others.iter().filter(|token| !known.contains(&cluster_of(token)) && token["status"] != "expired");
    let ids = Vec::from_iter(unknown.map(|token| text(token, "id").to_owned()));
    if ids.is_empty() {
        return None;
    }
    Some(format!(
        "another cluster made a token for this resource ({}), which stays valid: if that cluster is gone, delete it in the dashboard",
        listed(&ids)
    ))
}
