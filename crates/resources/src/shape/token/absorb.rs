//! Applies the outcome of a write to the snapshot, and predicts it for a dry run.

use cf_api::error::{ApiError, Class as ErrorClass};
use cf_api::request::Request as Call;
use cf_api::token::Secret;
use jiff::Timestamp;
use kinds::Reason;
use kinds::json::as_text;
use model::api_error::credentials;
use model::limits::REJECTED_TOKEN_RECHECK;
use model::{
    Act, Event, Hold, Member, Observed, OneTimeSecret, Outcome, Part, Reply, Snapshot, Write, call_of,
    hold_from_rejected_write,
};
use serde_json::Value;

use super::{observe, secret};
use crate::ownership::issued_secret;
use crate::shape::object::rejection;

/// The field under which plans and logs show that a token replaces another.
pub(super) const REPLACED: &str = "previousToken";

/// The only sign of that error, whose code is also that of an invalid request.
const LACKS_GRANTED_PERMISSION: &str = "permission check";

pub(super) fn absorb(snapshot: &mut Snapshot, act: &Act, outcome: Outcome, now: Timestamp) {
    // Tokens are never written in batches.
    let Some(part) = act.parts.first() else { return };
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    match (&part.write, outcome) {
        (Write::Create(_), Outcome::Done(Reply::Cloudflare(token))) => {
            if let Some(new) = created(member, part, token, now) {
                snapshot.memory.unstored.insert(part.member.clone(), new);
            }
            snapshot.memory.written.insert(part.member.clone(), now);
        }
        (Write::Update(id, _), Outcome::Done(Reply::Cloudflare(mut token))) if token["id"] == *id => {
            issued_secret::take(member, &mut token);
            member.progress.update.fields.extend(part.why.iter().map(|difference| difference.field));
            set_current(member, token, now);
        }
        (Write::Delete(id), Outcome::Done(_)) => revoked(member, id),
        (Write::Delete(id) | Write::Update(id, _), Outcome::Refused(error))
            if error.class() == ErrorClass::NotFound =>
        {
            revoked(member, id);
        }
        (write, outcome) => {
            member.progress.secret.revocation_failed |= matches!(write, Write::Delete(_));
            match outcome {
                Outcome::Refused(error) => {
                    member.progress.rejected = if error.may_have_happened() { None } else { call_of(write) };
                    member.progress.hold = Some(refusal(member, part, &error));
                }
                _ => rejection::unanswered(snapshot, part, &outcome, now),
            }
            if let (Write::Update(..), Some(member)) = (write, snapshot.members.get_mut(&part.member)) {
                member.progress.secret.update_failure = member.progress.hold.take().map(Box::new);
            }
        }
    }
}

/// Builds the hold for a refused write. Cloudflare answers 400 if the account's token lacks a permission that it passes on.
fn refusal(member: &Member, part: &Part, error: &ApiError) -> Hold {
    if !error.text().contains(LACKS_GRANTED_PERMISSION) {
        return hold_from_rejected_write(member, part, error, None);
    }
    let advice = format!(
        "the token of {} can pass on only the permissions that it has, so ask the account's administrator to give it those in the spec",
        credentials(member)
    );
    let hold = hold_from_rejected_write(member, part, error, Some(&advice));
    Hold { retry_after: Some(REJECTED_TOKEN_RECHECK), ..hold }
}

/// Takes the value out of a new token, so that the snapshot never holds it as plain text.
fn created(member: &mut Member, part: &Part, mut token: Value, now: Timestamp) -> Option<OneTimeSecret> {
    member.progress.create.done = true;
    (member.progress.secret.update_failure, member.progress.rejected) = (None, None);
    member.progress.update.fields.clear();
    let value = issued_secret::take(member, &mut token);
    let value = value.and_then(|value| Secret::parse(value.as_str()?.as_bytes()).ok());
    let (Some(id), Some(value)) = (token["id"].as_str().map(str::to_owned), value) else {
        member.progress.hold = Some(Hold::new(Reason::APIError, "Cloudflare's response contains no token"));
        return None;
    };
    if let Some(replaced) = part.why.iter().find(|difference| difference.field == REPLACED) {
        let (state, fate) = (as_text(&replaced.from), as_text(&replaced.to));
        let note =
            format!("the Secret has a new token, and the {state} one {fate}; restart the Pods that read it");
        member.progress.secret.event =
            Some(Box::new(Event { normal: true, reason: Reason::SecretRotated, note, finding: None }));
    }
    set_current(member, token, now);
    Some(OneTimeSecret { id, value, version: None, request: Some(secret::requested_rotation(member)) })
}

fn set_current(member: &mut Member, token: Value, now: Timestamp) {
    if let Observed::Seen(tokens, _) = &mut member.cloudflare.found {
        tokens.retain(|other| other["id"] != token["id"]);
        tokens.push(token.clone());
    }
    member.cloudflare.live = Observed::Seen(token, now);
}

fn revoked(member: &mut Member, id: &str) {
    if let Observed::Seen(tokens, _) = &mut member.cloudflare.found {
        tokens.retain(|token| token["id"] != id);
    }
    if observe::unlisted(member).as_deref() == Some(id) {
        // It is known to be gone, so it need not be read by its ID.
        member.cloudflare.recorded = Observed::Absent(Timestamp::UNIX_EPOCH);
        member.cloudflare.live = Observed::Unread;
    } else if member.cloudflare.live.seen().is_some_and(|token| token["id"] == id) {
        member.cloudflare.live = Observed::Unread;
    }
}

pub(super) fn predict(_: &Snapshot, part: &Part, call: &Call, new_id: &str) -> Value {
    let mut token = call.body.clone().unwrap_or_default();
    token["id"] = match &part.write {
        Write::Update(id, _) | Write::Delete(id) => id.as_str().into(),
        _ => new_id.into(),
    };
    token["value"] = new_id.into();
    token
}
