//! Plans the writes to the Secret that holds the only copy of a token. One annotation describes the token, so that one
//! write stores both. A tenant can edit it, so it only chooses among the tokens that are the resource's by their names.

use cf_api::token::Secret;
use jiff::Timestamp;
use kinds::Key;
use kinds::names::issued::{GENERATED_FOR, TOKEN};
use model::act::HIDDEN_HASH;
use model::{ExistingSecret, HIDDEN, Hold, Member, Patch, Step, Target, Verb, Write};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::ownership::issued_secret::{self, mark, recorded, secret, wanted};
use crate::shape::renewal::duration;

/// The keys that S3 clients read from the environment.
const S3_ID: &str = "AWS_ACCESS_KEY_ID";
const S3_SECRET: &str = "AWS_SECRET_ACCESS_KEY";
const S3_ENDPOINT: &str = "AWS_ENDPOINT_URL";

/// What the Secret says about its token.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Receipt {
    pub(super) id: String,
    /// Shows whether someone has edited the value.
    pub(super) check: String,
    /// When it was made, by the clock that also sets its expiry.
    pub(super) issued: Timestamp,
    /// The `spec.rotation.request` that it satisfies.
    pub(super) request: u64,
    /// The S3 endpoint, if the Secret has S3 keys.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) endpoint: Option<String>,
    /// The token that it replaced, and when.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) previous: Option<(String, Timestamp)>,
}

impl Receipt {
    /// Returns the previous token and the end of its overlap, which an edit of the spec can still shorten.
    pub(super) fn overlap(&self, member: &Member) -> Option<(&str, Timestamp)> {
        let (id, replaced) = self.previous.as_ref()?;
        Some((id, replaced.checked_add(duration(overlap(member))?).ok()?))
    }
}

pub(super) fn overlap(member: &Member) -> &str {
    member.object.spec_str("/rotation/overlap").unwrap_or(model::limits::ROTATION_OVERLAP)
}

/// Returns `spec.rotation.request`. Raising it asks for a new token.
pub(super) fn requested_rotation(member: &Member) -> u64 {
    member.object.spec["rotation"]["request"].as_u64().unwrap_or_default()
}

/// A token in a Secret.
pub(super) struct Stored<'m> {
    pub(super) key: Key,
    pub(super) receipt: Receipt,
    pub(super) value: &'m Secret,
}

pub(super) fn check(value: &Secret) -> String {
    ExistingSecret::checksum(value.expose())
}

fn is_own(member: &Member, secret: &ExistingSecret) -> bool {
    secret.secret.annotation(GENERATED_FOR) == Some(&mark(member))
}

/// Returns the token in the Secret that the spec names, or else in the former one.
pub(super) fn stored(member: &Member) -> Option<Stored<'_>> {
    wanted(member).into_iter().chain(recorded(member)).find_map(|key| stored_in(member, key))
}

fn stored_in(member: &Member, key: Key) -> Option<Stored<'_>> {
    let existing = member.stored.kept.get(&key)?.found()?;
    if !is_own(member, existing) {
        return None;
    }
    let receipt: Receipt = serde_json::from_str(existing.secret.annotation(TOKEN)?).ok()?;
    let value = existing.value.as_ref()?;
    (check(value) == receipt.check).then_some(Stored { key, receipt, value })
}

/// Fails unless the member's Secrets could be read, so that a failed read never counts as a lost token.
pub(super) fn ensure_read(member: &Member) -> Result<(), Hold> {
    wanted(member).into_iter().chain(recorded(member)).try_for_each(|key| secret(member, &key).map(drop))
}

/// Plans the write of a token to the Secret that the spec names.
pub(super) fn store(member: &Member, receipt: &Receipt, value: &Secret) -> Result<Option<Step>, Hold> {
    let (Some(issued), Some(key)) = (member.kind.issued, wanted(member)) else { return Ok(None) };
    issued_secret::is_free(member)?;
    let (verb, mut body) = match secret(member, &key)? {
        Some(existing) => (Verb::Patch, issued_secret::preconditions(existing)),
        None => (Verb::Create, crate::ownership::only_copy::empty(&key)),
    };
    body["metadata"]["annotations"] =
        json!({ GENERATED_FOR: mark(member), TOKEN: json!(receipt).to_string() });
    body["data"] = json!({ issued.key: HIDDEN });
    if let Some(endpoint) = &receipt.endpoint {
        body["data"][S3_SECRET] = HIDDEN_HASH.into();
        body["stringData"] = json!({ S3_ID: receipt.id, S3_ENDPOINT: endpoint });
    } else if stored(member).is_some_and(|old| old.key == key && old.receipt.endpoint.is_some()) {
        // The spec no longer has buckets.
        for name in [S3_ID, S3_SECRET, S3_ENDPOINT] {
            body["data"][name] = Value::Null;
        }
    }
    let patch = Patch { verb, target: Target::Secret, key, body, value: Some(value.clone()) };
    Ok(Some(Step::Kubernetes(Write::Issue, patch)))
}

/// Plans the write that restores the S3 keys, if someone has edited or removed one. They all follow from the token.
pub(super) fn restore_s3_keys(member: &Member, stored: &Stored<'_>) -> Result<Option<Step>, Hold> {
    let Some(existing) = secret(member, &stored.key)? else { return Ok(None) };
    if stored.receipt.endpoint.is_none() || existing.is_immutable {
        return Ok(None);
    }
    let step = store(member, &stored.receipt, stored.value)?;
    let Some(Step::Kubernetes(_, patch)) = &step else { return Ok(None) };
    let desired = issued_secret::checksums(patch);
    let is_intact =
        [S3_ID, S3_SECRET, S3_ENDPOINT].iter().all(|key| existing.checksums.get(*key) == desired.get(*key));
    Ok(if is_intact { None } else { step })
}

/// Returns true if the member's object is the token in its Secret, and the status still has another.
pub(crate) fn has_unrecorded_token(member: &Member) -> bool {
    let live = member.cloudflare.live.seen().and_then(|token| token["id"].as_str());
    stored(member).is_some_and(|stored| Some(&*stored.receipt.id) == live && live != member.recorded_id())
}

/// Plans the delete of a Secret whose tokens are revoked.
pub(super) fn discard(member: &Member) -> Result<Option<Step>, Hold> {
    for key in member.stored.kept.keys() {
        if let Some(existing) = secret(member, key)?
            && is_own(member, existing)
            && !existing.secret.is_deleting()
        {
            return Ok(Some(issued_secret::withdraw(key.clone(), existing)));
        }
    }
    Ok(None)
}

/// Writes the name of the Secret and the satisfied rotation request into the status.
pub(super) fn record(member: &Member, status: &mut Value) {
    let (Some(issued), Some(stored)) = (member.kind.issued, stored(member)) else { return };
    status[issued.status] = json!(stored.key.name);
    // A tenant can edit the receipt, and the status field has 32 bits.
    status["lastRotationRequest"] = i32::try_from(stored.receipt.request).unwrap_or(i32::MAX).into();
}
