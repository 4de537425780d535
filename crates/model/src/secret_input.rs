//! Puts values of Secrets into the JSON body of a write. Cloudflare returns few of them, so hashes in the status take the
//! place of a comparison.

use std::time::Duration;

use cf_api::request::{Form, Request};
use jiff::Timestamp;
use kinds::Reason;
use kinds::hash::short_hash;
use kinds::json::put;
use kinds::secret_input::{SecretValue, digest};
use kinds::table::Input;
use serde_json::{Map, Value};

use crate::act::{FieldDiff, HIDDEN};
use crate::difference::has_been_in_sync;
use crate::finding::{Remark, has_remark};
use crate::hold::{Applied, Hold};
use crate::limits::PEER_SILENT_AFTER;
use crate::{Member, inputs, policy};

/// The status field with the hash of each secret that Cloudflare has, by its place in the body.
pub(super) const APPLIED: &str = "appliedSecrets";

/// The entry of that field for all the secrets that only a create can set.
const FIXED: &str = "fixed";

/// Ends the hash of a secret that Cloudflare returns exactly as it was sent.
const VERBATIM: &str = "=";

/// Returns the secrets that are compared, which are all but the proofs. An observed member compares only those that
/// Cloudflare returns, and needs no Secret.
pub fn values(member: &Member) -> Result<Vec<SecretValue>, Hold> {
    if member.is_in_teardown() {
        Ok(Vec::new())
    } else if policy::is_observed(member) {
        Ok(select(member, |input| input.returned).unwrap_or_default())
    } else {
        select(member, |input| input.proves.is_none())
    }
}

fn select(member: &Member, is_wanted: impl Fn(&Input) -> bool) -> Result<Vec<SecretValue>, Hold> {
    let wanted = || member.kind.inputs.iter().filter(|input| input.wire.is_some() && is_wanted(input));
    kinds::secret_input::values(wanted(), &member.object, &inputs::resolve(member, wanted())?)
        .map_err(|invalid| Hold::new(Reason::InvalidSpec, invalid.to_string()))
}

/// Returns the secrets of a write that removes `diffs`, which are empty for a create. A secret that needs a proof is sent only
/// if it is new, because the proof expires.
fn to_send(member: &Member, diffs: &[FieldDiff]) -> Result<Vec<SecretValue>, Hold> {
    let is_new = |field: &str| diffs.is_empty() || diffs.iter().any(|diff| diff.field == field);
    let has_proof = |field| member.kind.inputs.iter().any(|other| other.proves == Some(field));
    select(member, |input| match input.proves {
        Some(proven) => is_new(proven),
        None if input.is_create_only() => diffs.is_empty(),
        None => !has_proof(input.field) || is_new(input.field),
    })
}

/// Returns the digest that Cloudflare's object has in place of a secret that it returns.
fn stored<'m>(member: &'m Member, input: &Input) -> Option<&'m str> {
    if input.returned { member.cloudflare.live.seen()?.pointer(input.wire?)?.as_str() } else { None }
}

/// Records that Cloudflare has accepted a write with the secrets. The member must still have the object from before it.
pub fn note_sent(member: &mut Member) {
    let before = member.kind.inputs.iter().filter_map(|input| stored(member, input)).map(str::to_owned);
    member.progress.secret.replaced = before.collect();
    member.progress.secret.inputs_sent = true;
}

/// Gives the prediction of an updated object the digests of the secrets that Cloudflare would store and return.
pub fn predict(member: &Member, diffs: &[FieldDiff], object: &mut Value) {
    for secret in to_send(member, diffs).into_iter().flatten() {
        if secret.input.returned && secret.input.fixed.is_none() {
            put(object, &secret.wire, digest(&secret.value).into());
        }
    }
}

/// Fails in a dry run if a secret that Cloudflare does not change still differs after the predicted update. The message of a
/// real run would quote an answer that Cloudflare has not given.
pub fn ensure_changeable(member: &Member, diffs: &[FieldDiff]) -> Result<(), Hold> {
    let is_kept = |input: &&Input| {
        member.progress.update.fields.contains(input.field)
            && diffs.iter().any(|diff| diff.field == input.field)
    };
    let mut kept = member.kind.inputs.iter().filter(is_kept);
    let Some((field, advice)) = kept.find_map(|input| Some((input.field, input.fixed?))) else {
        return Ok(());
    };
    let hold = Hold::new(Reason::TerminalError, format!("spec.{field} has a new value, but {advice}"));
    Err(Hold { applied: Applied::before_edit_if(has_been_in_sync(member)), ..hold })
}

/// Returns the hash to record for a secret, if Cloudflare has it.
fn receipt(member: &Member, secret: &SecretValue) -> Option<String> {
    let is_sent = member.progress.secret.inputs_sent;
    let recorded = member.object.status[APPLIED][&secret.wire].as_str();
    if secret.is_assumed {
        let is_current = is_sent || policy::is_observed(member);
        return recorded.map(str::to_owned).or_else(|| is_current.then(|| secret.hash.clone()));
    }
    let recorded = recorded
        .filter(|receipt| member.recorded_id() == member.external_id() && receipt.starts_with(&secret.hash));
    let Some(stored) = stored(member, secret.input) else {
        let is_current = is_sent || recorded.is_some_and(|recorded| !may_be_overwritten(member, recorded));
        return is_current.then(|| stamped(member, &secret.hash, recorded));
    };
    let receipt = secret.hash_with(stored);
    if stored == digest(&secret.value) {
        return Some(receipt + VERBATIM);
    }
    // Cloudflare may store another form of the value, such as a webhook's URL without its key. An unchanged value shows an
    // ignored write only where Cloudflare used to return the whole secret.
    let previous = member.object.status[APPLIED][&secret.wire].as_str().unwrap_or_default();
    let was_verbatim = previous.ends_with(VERBATIM) || has_remark(&member.object, Remark::NotApplied);
    let is_old = was_verbatim && member.progress.secret.replaced.iter().any(|old| old == stored);
    let is_recorded = recorded == Some(&receipt);
    let is_other_form = if secret.is_without_key(stored) {
        is_recorded || is_sent && !is_old || policy::is_observed(member)
    } else {
        secret.input.fixed.is_none() && (is_recorded || is_sent && !is_old)
    };
    is_other_form.then_some(receipt)
}

/// Returns the time after the `@` of a receipt, which is the cluster's `up` when the secret was last known to be its own.
fn stamp(receipt: &str) -> Option<Timestamp> {
    receipt.split_once('@')?.1.parse().ok()
}

fn stamped(member: &Member, hash: &str, recorded: Option<&str>) -> String {
    let up =
        member.registry.as_deref().filter(|registry| registry.read_at.is_some()).map(|registry| registry.up);
    match up.max(recorded.and_then(stamp)) {
        Some(up) => format!("{hash}@{up:.0}"),
        None => hash.to_owned(),
    }
}

/// Whether this cluster has been away since the receipt, so that a peer may have become the writer and sent its own secret.
fn may_be_overwritten(member: &Member, receipt: &str) -> bool {
    let (Some(registry), Some(id), Some(stamp)) =
        (member.registry.as_deref(), member.external_id(), stamp(receipt))
    else {
        return false;
    };
    let object = registry.object(member.kind, &member.kind.partition(&member.object), id);
    registry.up.duration_since(stamp).try_into().is_ok_and(|gap: Duration| gap >= PEER_SILENT_AFTER)
        && registry.is_listed_by_sibling(object)
}

/// Returns a difference for each secret that Cloudflare may not have.
pub fn differences(member: &Member) -> impl Iterator<Item = FieldDiff> {
    // A deletion that waits is checked every minute, and would send a value that Cloudflare ignores each time.
    let is_futile = |secret: &SecretValue| {
        secret.input.fixed.is_some() && (member.object.is_deleting() || has_changed_fixed(member))
    };
    let all = values(member).into_iter().flatten();
    let updatable = all.filter(|secret| !secret.input.is_create_only());
    let changed = updatable.filter(move |secret| receipt(member, secret).is_none() && !is_futile(secret));
    changed.map(|secret| FieldDiff {
        field: secret.input.field,
        from: HIDDEN.into(),
        to: "(from its Secret)".into(),
    })
}

/// Returns `ID/HASH` for the member's object and the present values of its fixed secrets, if those are known.
///
/// The values are hashed together and without the UID of their Secret, because a Secret that is restored or renamed is no change.
fn fixed_receipt(member: &Member) -> Option<String> {
    member.kind.inputs.iter().find(|input| input.fixed.is_some())?;
    if policy::is_observed(member) || member.object.is_deleting() {
        return None;
    }
    let id = member.kind.id_of(member.cloudflare.live.seen()?)?;
    let secrets = select(member, |input| input.fixed.is_some()).ok()?;
    if secrets.iter().any(|secret| secret.is_assumed) {
        return None;
    }
    let parts = secrets.iter().flat_map(|secret| [secret.wire.as_str(), secret.value.as_str()]);
    Some(format!("{id}/{}", short_hash([id].into_iter().chain(parts).map(str::as_bytes))))
}

/// Whether a fixed secret has been changed, added or removed since the resource got its object.
fn has_changed_fixed(member: &Member) -> bool {
    let current = fixed_receipt(member);
    let current = current.as_deref().and_then(|receipt| receipt.rsplit_once('/'));
    let first = member.object.status[APPLIED][FIXED].as_str().and_then(|receipt| receipt.rsplit_once('/'));
    first.zip(current).is_some_and(|((first_id, first), (id, current))| first_id == id && first != current)
}

/// Fails after such a change. Cloudflare would accept the update and ignore it, and a read need not show that.
pub fn ensure_as_created(member: &Member) -> Result<(), Hold> {
    if !has_changed_fixed(member) {
        return Ok(());
    }
    let fixed = || member.kind.inputs.iter().filter(|input| input.fixed.is_some());
    let fields = Vec::from_iter(fixed().map(|input| format!("spec.{}", input.field))).join(" or ");
    let advice = fixed().find_map(|input| input.fixed).unwrap_or_default();
    let message = format!("{fields} has another value than before; {advice}");
    Err(Hold {
        applied: Applied::before_edit_if(has_been_in_sync(member)),
        ..Hold::new(Reason::TerminalError, message)
    })
}

/// Fails if a write of this body needs a secret that the spec does not select, or a proof that cannot be read.
pub fn ensure_given(member: &Member, body: &Value, diffs: &[FieldDiff]) -> Result<(), Hold> {
    if policy::is_observed(member) {
        return Ok(());
    }
    to_send(member, diffs)?;
    let missing = member.kind.inputs.iter().find(|input| {
        input.required_with.is_some_and(|pointer| body.pointer(pointer).is_some())
            && input.targets(&member.object).next().is_none()
    });
    let Some(input) = missing else { return Ok(()) };
    let doing = diffs.first().map_or("create the object".to_owned(), |diff| {
        format!("update {}, because a write without the secret could erase it", diff.field)
    });
    let message = format!("spec.{}: is required to {doing}; set it to a key of a Secret", input.field);
    Err(Hold::new(Reason::InvalidSpec, message))
}

/// Adds the member's secrets to a request that removes `diffs`, which are empty for a create. Its body has placeholders for
/// them until it is sent.
pub fn attach(member: &Member, mut call: Request, diffs: &[FieldDiff]) -> Request {
    let secrets = Vec::from_iter(
        to_send(member, diffs).into_iter().flatten().map(|secret| (secret.wire, secret.value)),
    );
    for (wire, _) in &secrets {
        put(call.body.get_or_insert_default(), wire, HIDDEN.into());
    }
    if secrets.is_empty() { call } else { call.form(Form::json(secrets)) }
}

/// Records the hashes. That of a changed secret is dropped until a write succeeds, as a failed one may have been applied.
/// A standby drops those that it cannot compare, so that it sends them if it becomes the writer.
pub fn record(member: &Member, is_standby: bool, is_in_sync: bool, status: &mut Value) {
    let Some(secrets) = values(member).ok().filter(|secrets| !secrets.is_empty()) else { return };
    // The hashes of the first values stay, so that a revert needs no write.
    if has_changed_fixed(member) {
        return;
    }
    let known = secrets.iter().filter(|secret| secret.input.returned || !is_standby);
    let mut applied = Map::from_iter(
        known.filter_map(|secret| Some((secret.wire.clone(), receipt(member, secret)?.into()))),
    );
    // An object that the resource has not created is assumed to have the values with which it is first in sync.
    let fixed = match fixed_receipt(member) {
        Some(current) if is_in_sync || member.progress.create.done => Some(current.into()),
        _ => member.object.status[APPLIED].get(FIXED).cloned(),
    };
    applied.extend(fixed.map(|receipt| (FIXED.to_owned(), receipt)));
    status[APPLIED] = applied.into();
}
