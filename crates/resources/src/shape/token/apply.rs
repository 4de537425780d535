//! Chooses the next step for a resource that is not being deleted: store a new token, revoke old ones, create one, or update it.

use std::time::Duration;

use cf_api::request::Method;
use jiff::Timestamp;
use kinds::json::text;
use kinds::retry::Retry;
use kinds::{Reason, names};
use model::request::request;
use model::{
    Adoption, ApplyTask, Context, CreateIntent, FieldDiff, Hold, Intent, Member, Observed, OneTimeSecret,
    Proof, Step, Write, ensure_update_applied, limits, policy, unusable_id,
};
use serde_json::{Value, json};

use super::absorb::REPLACED;
use super::desired::{Change, DesiredToken};
use super::lifetime::{self, deadline, expiry, is_usable, renewal, time};
use super::observe::{self, find, tokens};
use super::secret::{self, Receipt, Stored, overlap, requested_rotation};
use super::{grants, name, revoke};
use crate::ownership::fingerprint::digest;
use crate::ownership::{clear_create_intent, issued_secret, only_copy, prepare, read_only};
use crate::shape::renewal::duration;

/// Why a new token replaces an earlier one.
#[derive(Clone, Copy)]
pub(super) enum Replacement {
    /// `spec.rotation.request` was raised.
    Requested,
    /// The token is about to expire.
    Expiring,
    /// The token no longer works, or its Secret is lost.
    Lost,
    /// Cloudflare has kept a restriction that an update should have removed.
    Restricted,
}

pub(super) fn step(task: &ApplyTask<'_>) -> Result<Step, Hold> {
    let ApplyTask { snapshot, id, member, context, now, .. } = *task;
    ensure_valid(member, now)?;
    if observe::next_read(member).is_some() {
        return Ok(Step::Reading);
    }
    observe::ensure_complete(snapshot, member)?;
    observe::ensure_names_are_known(member)?;
    let desired = DesiredToken::of(member, context.account)?;
    if policy::is_observed(member) {
        return compare_newest(task, &desired);
    }
    secret::ensure_read(member)?;

    // Cloudflare shows a value only once, so storing it comes before everything else.
    if let Some(new) = snapshot.memory.unstored.get(id)
        && let Some(token) = own_usable(member, &new.id, now)
    {
        let receipt = new_receipt(member, new, token, &desired, now);
        return Ok(secret::store(member, &receipt, &new.value)?.unwrap_or(Step::Done));
    }

    let stored = secret::stored(member);
    let current = stored.as_ref().and_then(|stored| own_usable(member, &stored.receipt.id, now));
    if let Some(step) = revoke::step(snapshot, member, current.map(|token| text(token, "id")), now) {
        return Ok(step);
    }
    match (&stored, current) {
        (Some(stored), Some(token)) => {
            if requested_rotation(member) > stored.receipt.request {
                create(task, &desired, Some(Replacement::Requested))
            } else if renewal(member, stored.receipt.issued).is_some_and(|due| due <= now) {
                create(task, &desired, Some(Replacement::Expiring))
            } else {
                maintain(task, &desired, stored, token)
            }
        }
        (None, _)
            if issued_secret::is_assumed_current(member)
                && let Some(token) = member.recorded_id().and_then(|id| own_usable(member, id, now)) =>
        {
            compare_recorded(task, &desired, token)
        }
        (None, _) if member.recorded_id().is_none() => create(task, &desired, None),
        _ => create(task, &desired, Some(Replacement::Lost)),
    }
}

fn ensure_valid(member: &Member, now: Timestamp) -> Result<(), Hold> {
    let object = &member.object;
    revoke::ensure_not_retained(member)?;
    if policy::forbids_writes(object.annotation(names::MANAGEMENT_POLICY)) {
        let message = format!("a token cannot be observed; remove annotation {}", names::MANAGEMENT_POLICY);
        return Err(Hold::new(Reason::InvalidManagementPolicy, message));
    }
    if policy::adoption(object)? == Adoption::Adopt {
        let message = "a token is never adopted; remove the adoption annotations to get a new one";
        return Err(Hold::new(Reason::InvalidAdoptionPolicy, message));
    }
    if lifetime::lifetime(member)
        .is_some_and(|lifetime| lifetime.unsigned_abs() < limits::RENEWED_LIFETIME_MIN)
    {
        let message = "spec.duration: is too short to renew; set it to 10m or more";
        return Err(Hold::new(Reason::InvalidSpec, message));
    }
    if object.spec.get("expiresOn").is_some() && deadline(member).is_none_or(|deadline| deadline <= now) {
        let message = "spec.expiresOn: has passed, so there is no token; set a later time";
        return Err(Hold::new(Reason::InvalidSpec, message));
    }
    grants::ensure_granted(member, expiry(member, now), now)
}

/// Returns the token with this ID, if it was created for this very resource and works.
pub(super) fn own_usable<'m>(member: &'m Member, id: &str, now: Timestamp) -> Option<&'m Value> {
    find(member, id).filter(|token| name::serial(member, token).is_some() && is_usable(token, now))
}

/// With `--observe-only`, plans the update of the newest token, which is then reported as drift.
fn compare_newest(task: &ApplyTask<'_>, desired: &DesiredToken) -> Result<Step, Hold> {
    let member = task.member;
    match tokens(member).iter().max_by_key(|token| time(&token["issued_on"])) {
        Some(token) => update(task, desired, token, text(token, "name"), time(&token["expires_on"])),
        None => Err(read_only::not_found(member, &member.object.key().to_string())),
    }
}

/// Plans for the token in the status, in a dry run that may not read its Secret.
fn compare_recorded(task: &ApplyTask<'_>, desired: &DesiredToken, token: &Value) -> Result<Step, Hold> {
    let ApplyTask { member, now, .. } = *task;
    if requested_rotation(member) > member.object.status["lastRotationRequest"].as_u64().unwrap_or_default() {
        return create(task, desired, Some(Replacement::Requested));
    }
    update(task, desired, token, text(token, "name"), expiry(member, lifetime::issued_at(member, token, now)))
}

/// Returns the ID of the working token that clients have, according to the Secret or else the status.
fn in_use(member: &Member, now: Timestamp) -> Option<String> {
    let in_secret = secret::stored(member).map(|stored| stored.receipt.id);
    let in_status = member.recorded_id().map(str::to_owned);
    let works = |id: &String| find(member, id).is_some_and(|token| is_usable(token, now));
    [in_secret, in_status].into_iter().flatten().find(works)
}

pub(super) fn new_receipt(
    member: &Member,
    new: &OneTimeSecret,
    token: &Value,
    desired: &DesiredToken,
    now: Timestamp,
) -> Receipt {
    Receipt {
        id: new.id.clone(),
        check: secret::check(&new.value),
        issued: lifetime::issued_at(member, token, now),
        request: new.request.unwrap_or_default(),
        endpoint: desired.endpoint.clone(),
        previous: in_use(member, now).map(|id| (id, now)),
    }
}

fn create(
    task: &ApplyTask<'_>,
    desired: &DesiredToken,
    replacement: Option<Replacement>,
) -> Result<Step, Hold> {
    let ApplyTask { member, context, now, .. } = *task;
    create_until(member, context, desired, expiry(member, now), replacement, now)
}

/// Checks that the Secret can be written, then writes the creating annotation, and then creates the token.
pub(super) fn create_until(
    member: &Member,
    context: &Context<'_>,
    desired: &DesiredToken,
    expiry: Option<Timestamp>,
    replacement: Option<Replacement>,
    now: Timestamp,
) -> Result<Step, Hold> {
    if member.progress.create.done {
        return Err(Hold::new(Reason::APIError, "the new token is not usable; check the operator's clock"));
    }
    if let Some(check) = only_copy::check(member)? {
        return Ok(check);
    }
    if !member.progress.create.has_begun() {
        let intent =
            CreateIntent::for_create(member.object.key().to_string(), digest(&desired.policies), now);
        return Ok(prepare(member, vec![(names::CREATING, intent.to_string().into())], None));
    }
    let last_serial = tokens(member).iter().filter_map(|token| name::serial(member, token)).max();
    let name = name::of(member, last_serial.unwrap_or_default().saturating_add(1));
    let Change { body, mut differences } = desired.change(member, &Value::Null, &name, expiry);
    differences.retain(|difference| difference.field != "name");
    if let Some(replacement) = replacement {
        differences.push(describe(member, replacement, now));
    }
    let call = request(Method::Post, member.kind.routes.collection, context, "");
    let call = call.ok_or_else(|| unusable_id(context.parent))?.body(body);
    let shown = json!({ "name": member.kind.title(&json!({ "name": name })) });
    Ok(Step::call(context, Write::Create(shown), call, differences, Proof::NotNeeded))
}

/// The state of a replaced token that no longer works, or whose Secret is lost.
const LOST: &str = "former";

/// Whether a create with these differences renews or rotates a token.
#[must_use]
pub fn replaces_working_token(differences: &[FieldDiff]) -> bool {
    differences.iter().any(|difference| difference.field == REPLACED && difference.from != LOST)
}

/// Says in plans, logs and Events what happens to the replaced token.
fn describe(member: &Member, replacement: Replacement, now: Timestamp) -> FieldDiff {
    let state = match replacement {
        Replacement::Requested => "current",
        Replacement::Expiring => "expiring",
        Replacement::Lost => LOST,
        Replacement::Restricted => "restricted",
    };
    let has_overlap = duration(overlap(member)).is_some_and(|overlap| !overlap.is_zero());
    let fate = if has_overlap && in_use(member, now).is_some() {
        format!("works for another {}", overlap(member))
    } else {
        "ends".to_owned()
    };
    FieldDiff { field: REPLACED, from: state.into(), to: fate.into() }
}

/// Updates the current token, then its Secret, and then the resource's metadata.
fn maintain(
    task: &ApplyTask<'_>,
    desired: &DesiredToken,
    stored: &Stored<'_>,
    token: &Value,
) -> Result<Step, Hold> {
    let ApplyTask { member, now, .. } = *task;
    let name = name::of(member, name::serial(member, token).unwrap_or_default());
    // A tenant can edit the receipt, and a forged time must not extend the token beyond its grant.
    let issued = stored.receipt.issued.min(now);
    if let Some(failure) = &member.progress.secret.update_failure {
        return despite_failed_update(task, desired, failure, (token, issued));
    }
    let differences = desired.change(member, token, &name, expiry(member, issued)).differences;
    let is_kept = |it: &FieldDiff| {
        member.progress.update.fields.contains(it.field) && (it.to.is_null() || it.to == json!([]))
    };
    if differences.iter().any(is_kept) {
        return create(task, desired, Some(Replacement::Restricted));
    }
    let step = update(task, desired, token, &name, expiry(member, issued))?;
    if step != Step::Done {
        return Ok(step);
    }

    let Some(key) = issued_secret::wanted(member) else { return Ok(Step::Done) };
    let receipt = Receipt { endpoint: desired.endpoint.clone(), ..stored.receipt.clone() };
    let secret_step = if key == stored.key && receipt == stored.receipt {
        match secret::restore_s3_keys(member, stored)? {
            None => issued_secret::former(member, &key)?,
            restore => restore,
        }
    } else {
        secret::store(member, &receipt, stored.value)?
    };
    if let Some(step) = secret_step {
        return Ok(step);
    }

    if has_obsolete_create_intent(member) {
        Ok(clear_create_intent(member))
    } else if !member.object.has_finalizer() {
        Ok(prepare(member, Vec::new(), None))
    } else {
        Ok(Step::Done)
    }
}

/// Replaces a token before the expiry that it still has, and until then reports why it cannot be updated.
fn despite_failed_update(
    task: &ApplyTask<'_>,
    desired: &DesiredToken,
    failure: &Hold,
    (token, issued): (&Value, Timestamp),
) -> Result<Step, Hold> {
    let ApplyTask { member, now, .. } = *task;
    let due =
        [renewal(member, issued), lifetime::last_renewal(member, token, issued)].into_iter().flatten().min();
    let mut hold = failure.clone();
    match due {
        Some(due) if due <= now => return create(task, desired, Some(Replacement::Expiring)),
        // The other failures are retried anyway.
        Some(due) if hold.reason.retry() == Retry::Rejected => {
            let left = due.duration_since(now).unsigned_abs() + Duration::from_secs(1);
            hold.retry_after = Some(hold.retry_after.unwrap_or(limits::RENEWAL_RECHECK_MAX).min(left));
        }
        _ => {}
    }
    Err(hold)
}

/// Returns true if the member has a creating annotation, but none of its creates can still take effect.
fn has_obsolete_create_intent(member: &Member) -> bool {
    let Some(intent) = CreateIntent::of(&member.object) else { return false };
    let is_answered = member.progress.create.done && member.progress.create.intent == Intent::First;
    is_answered
        || matches!(member.cloudflare.found, Observed::Seen(_, listed_at) if intent.is_over(listed_at))
}

fn update(
    task: &ApplyTask<'_>,
    desired: &DesiredToken,
    token: &Value,
    name: &str,
    expiry: Option<Timestamp>,
) -> Result<Step, Hold> {
    let ApplyTask { member, context, .. } = *task;
    let Change { mut body, differences } = desired.change(member, token, name, expiry);
    if differences.is_empty() {
        return Ok(Step::Done);
    }
    ensure_update_applied(member, &differences)?;
    body["status"] = "active".into();
    let id = text(token, "id");
    let call = request(Method::Put, member.kind.routes.item, context, id).ok_or_else(|| unusable_id(id))?;
    let write = Write::Update(id.to_owned(), body.clone());
    Ok(Step::call(context, write, call.body(body), differences, Proof::TokenName(id.to_owned())))
}

/// Returns the delay until a renewal or a revocation may be due, which must not depend on drift checks.
pub(super) fn next_check(member: &Member, now: Timestamp) -> Option<Duration> {
    let receipt = secret::stored(member)?.receipt;
    let mut times = vec![renewal(member, receipt.issued), deadline(member)];
    if let Some((previous, until)) = receipt.overlap(member)
        && find(member, previous).is_some()
    {
        times.push(Some(until));
    }
    // No event signals that another cluster has given up its token.
    if member.registry.is_some() && !revoke::ids_of_other_clusters(member).is_empty() {
        times.push(Some(now + limits::POLL_INTERVAL_MAX));
    }
    let next = times.into_iter().flatten().filter(|time| now < *time).min()?;
    let delay = next.duration_since(now).unsigned_abs() + Duration::from_secs(1);
    Some(delay.min(limits::RENEWAL_RECHECK_MAX))
}
