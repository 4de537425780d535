//! Chooses the tokens to revoke: those without a grant, those that no Secret holds, and those of a deleted resource.

use cf_api::request::Method;
use jiff::Timestamp;
use kinds::json::text;
use kinds::{Reason, names};
use serde_json::Value;

use super::name::{self, Tag};
use super::observe::{self, find, tokens};
use super::{rights, secret};
use crate::limits;
use crate::model::request::request;
use crate::model::{
    Context, CreateIntent, DeleteTask, Hold, Member, Observed, Planned, Proof, Snapshot, Step, Write, access,
    context, listed, policy, reading_context,
};
use crate::ownership::{await_create, release};
use crate::registry::{Expiry, Query, Request};

pub(super) fn time(value: &Value) -> Option<Timestamp> {
    value.as_str()?.parse().ok()
}

/// Whether a token works. One that was disabled may have leaked, so it is replaced instead of enabled.
pub(super) fn is_usable(token: &Value, now: Timestamp) -> bool {
    token["status"].as_str().is_none_or(|status| status == "active")
        && time(&token["expires_on"]).is_none_or(|expiry| now < expiry)
}

/// Whether a token has a right or a lifetime that its namespace may not have. What is unknown counts as granted.
fn exceeds_grants(member: &Member, token: &Value, now: Timestamp) -> bool {
    let expiry = time(&token["expires_on"]);
    let is_refused = |right: &rights::Right| {
        // If the account's token no longer sees the zone, only the spec still names it.
        let is_unlisted = right.target.is_none() && observe::has_read_zones(member);
        let fails = |hold: Hold| hold.reason == Reason::TokenNotGranted;
        matches!(rights::objection(member, right, expiry, now), Ok(Some(_)))
            || is_unlisted && rights::ensure_granted(member, expiry, now).is_err_and(fails)
    };
    // A typo in a selector is no decision to withdraw anything.
    let is_meant = member.account.found().is_some_and(|it| access::ensure_valid_selector(it).is_ok());
    is_meant && context::is_barred(member) == Ok(true)
        || time(&member.object.spec["expiresOn"]).is_some_and(|end| end <= now)
        || rights::held(token, observe::zones(member)).iter().any(is_refused)
}

fn is_of_other_cluster(member: &Member, token: &Value) -> bool {
    name::serial(member, token).is_none()
        && Tag::of(token).is_none_or(|it| it.cluster != Tag::new(member, 0).cluster)
}

/// Whether the cluster of this owner that made the token no longer holds any of these tokens.
fn is_abandoned(member: &Member, token: &Value, now: Timestamp) -> bool {
    let cluster = |token| Tag::of(token).map(|tag| tag.cluster);
    let holds_none = |registry: &crate::registry::Registry| {
        tokens(member).iter().filter(|it| cluster(it) == cluster(token)).all(|it| {
            registry
                .last_known(Query::new(registry.object(member.kind, "", text(it, "id")), Expiry::WithCluster))
                .other_holder()
                .is_none()
                && time(&it["issued_on"])
                    .is_some_and(|issued| issued + limits::TOKEN_REGISTERED_WITHIN <= now)
        })
    };
    member.registry.as_deref().is_some_and(|it| it.read_error().is_none() && holds_none(it))
}

/// Whether someone may be using the token: it is in the Secret, is about to be, or is within its overlap.
fn is_delivered(snapshot: &Snapshot, member: &Member, token: &Value, now: Timestamp) -> bool {
    let (id, receipt) = (text(token, "id"), secret::stored(member).map(|it| it.receipt));
    let current =
        receipt.as_ref().and_then(|it| find(member, &it.id)).and_then(|it| name::serial(member, it));
    // If the Secret was deleted or is outdated, only the status remembers what the Pods have.
    member.recorded_id() == Some(id) && current < name::serial(member, token)
        || snapshot.memory.unstored.get(&member.id()).is_some_and(|it| it.id == id)
        || receipt.is_some_and(|it| {
            it.id == id || it.overlap(member).is_some_and(|(old, until)| old == id && now < until)
        })
}

/// Plans the revocation of the tokens that are not wanted. `current` is about to be brought within its grants.
pub(super) fn step(
    snapshot: &Snapshot,
    member: &Member,
    current: Option<&str>,
    now: Timestamp,
) -> Option<Step> {
    let knows_the_secret = secret::ensure_read(member).is_ok() && !policy::is_paused(&member.object);
    revoke(member, now, |token| {
        current != token["id"].as_str() && exceeds_grants(member, token, now)
            || knows_the_secret && !(is_usable(token, now) && is_delivered(snapshot, member, token, now))
    })
}

fn revoke(member: &Member, now: Timestamp, is_unwanted: impl Fn(&Value) -> bool) -> Option<Step> {
    let context = reading_context(member).ok()?;
    let (mut foreign, own): (Vec<_>, Vec<_>) =
        tokens(member).iter().filter(|it| is_unwanted(it)).partition(|it| is_of_other_cluster(member, it));
    let may_be_outdated = member.registry.is_some() && !member.progress.registry.is_fresh;
    if own.is_empty() && !foreign.is_empty() && may_be_outdated {
        return Some(Step::Registry(Request::fresh()));
    }
    foreign.retain(|it| is_abandoned(member, it, now));
    let doomed = if own.is_empty() { foreign } else { own };
    let delete = |token: &Value| {
        let id = text(token, "id");
        let call = request(Method::Delete, member.kind.routes.item, &context, id)?;
        let (write, proof) = (Write::Delete(id.to_owned()), Proof::TokenName(id.to_owned()));
        Some(Planned { write, call, batchable: false, why: Vec::new(), proof })
    };
    let planned = Vec::from_iter(doomed.into_iter().filter_map(delete));
    (!planned.is_empty()).then(|| Step::Cloudflare(context.cred.clone(), planned))
}

/// A tenant can cause a hold at will, for example with a pause or an invalid spec. That must not keep a token alive.
pub(super) fn despite_hold(
    snapshot: &Snapshot,
    member: &Member,
    hold: &Hold,
    now: Timestamp,
) -> Option<Step> {
    if policy::is_observed(member) || member.progress.secret.revocation_failed || !observe::has_begun(member)
    {
        return None;
    }
    if observe::need(member).is_some() {
        return Some(Step::Reading);
    }
    // The hold may be one that is not retried.
    let unread = || {
        let failed =
            observe::ensure_complete(snapshot, member).err().filter(|_| member.found.seen().is_none());
        failed.or(observe::ensure_names_are_known(member).err()).map(Step::Held)
    };
    let revoked = || {
        secret::stored(member).filter(|it| find(member, &it.receipt.id).is_none())?;
        let reason = match hold.reason {
            // A pause keeps the last condition, which must not say that a revoked token works.
            Reason::Paused if member.object.ready() == Some("True") => Reason::TokenNotGranted,
            Reason::TokenNotGranted | Reason::NamespaceNotAllowed => hold.reason,
            _ => return None,
        };
        Some(Step::Held(Hold {
            reason,
            message: format!("the token was revoked; {}", hold.message),
            ..hold.clone()
        }))
    };
    step(snapshot, member, None, now).or_else(unread).or_else(revoked)
}

/// Fails for a deletion policy that asks to keep the token, which would go on working outside the cluster.
pub(super) fn ensure_not_retained(member: &Member) -> Result<(), Hold> {
    let Some(value) = member.object.annotation(names::DELETION_POLICY).filter(|it| *it != "delete") else {
        return Ok(());
    };
    let message = format!(
        "annotation {} is {value:?}, but a token is always revoked with its resource; remove the annotation",
        names::DELETION_POLICY
    );
    Err(Hold::new(Reason::InvalidDeletionPolicy, message))
}

/// Revokes every token of a deleted member, waits for a create that may still take effect, and deletes the Secret.
pub(super) fn delete(task: &DeleteTask<'_>, context: Result<Context<'_>, Hold>) -> Result<Step, Hold> {
    let DeleteTask { snapshot, member, now, .. } = *task;
    ensure_not_retained(member)?;
    context?;
    if observe::need(member).is_some() {
        return Ok(Step::Reading);
    }
    if let Some(step) = revoke(member, now, |_| true) {
        return Ok(step);
    }
    observe::ensure_complete(snapshot, member)?;
    let Observed::Seen(_, began) = member.found else { return Ok(Step::Reading) };
    match CreateIntent::of(&member.object).filter(|intent| !intent.is_over(began)) {
        Some(intent) => await_create(member, &intent, now),
        None => Ok(secret::discard(member)?.unwrap_or_else(|| release(member))),
    }
}

/// Returns the IDs of the tokens that other clusters have made for a resource of the member's name.
pub(super) fn foreign(member: &Member) -> Vec<String> {
    let others = tokens(member).iter().filter(|token| is_of_other_cluster(member, token));
    others.map(|token| text(token, "id").to_owned()).collect()
}

/// Without a registry, nothing tells whether the other cluster is alive.
pub(super) fn remark(member: &Member) -> Option<String> {
    let others = foreign(member);
    (member.registry.is_none() && !others.is_empty()).then(|| {
        format!(
            "another cluster made a token for this resource ({}), which stays valid: if that cluster is gone, delete it in the dashboard",
            listed(&others)
        )
    })
}
