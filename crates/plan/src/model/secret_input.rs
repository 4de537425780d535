//! Puts values of Secrets into the JSON body of a write. Cloudflare returns few of them, so hashes in the status take the
//! place of a comparison.

use std::time::Duration;

use cf_api::request::{Form, Request};
use jiff::Timestamp;
use kinds::Reason;
use kinds::json::put;
use kinds::secret_input::{SecretValue, digest};
use serde_json::{Map, Value};

use crate::limits::PEER_SILENT_AFTER;
use crate::model::act::{FieldDiff, HIDDEN};
use crate::model::hold::Hold;
use crate::model::snapshot::Member;
use crate::model::{inputs, policy};

/// The status field with the hash of each secret that Cloudflare has, by its place in the body.
const APPLIED: &str = "appliedSecrets";

/// Returns the secrets that the member's writes carry.
pub(crate) fn values(member: &Member) -> Result<Vec<SecretValue>, Hold> {
    let writes = || !member.is_in_teardown() && !policy::is_observed(member);
    if !(member.kind.inputs.iter().any(|input| input.wire.is_some()) && writes()) {
        return Ok(Vec::new());
    }
    kinds::secret_input::values(member.kind.inputs, &member.object, &inputs::resolve(member)?)
        .map_err(|invalid| Hold::new(Reason::InvalidSpec, invalid.to_string()))
}

/// Returns the hash to record for a secret, if Cloudflare has it.
fn receipt(member: &Member, secret: &SecretValue) -> Option<String> {
    let is_sent = member.progress.secret.inputs_sent;
    let recorded = member.object.status[APPLIED][&secret.wire].as_str();
    let recorded =
        recorded.filter(|it| member.recorded_id() == member.external_id() && it.starts_with(&secret.hash));
    let stored =
        member.live.seen().filter(|_| secret.is_returned).and_then(|it| it.pointer(&secret.wire)?.as_str());
    let Some(stored) = stored else {
        let is_current = is_sent || recorded.is_some_and(|recorded| !may_be_overwritten(member, recorded));
        return is_current.then(|| stamped(member, &secret.hash, recorded));
    };
    // Cloudflare may store another form of the value, such as a webhook's URL without its key.
    let receipt = secret.hash_with(stored);
    (is_sent || stored == digest(&secret.value) || recorded == Some(&receipt)).then_some(receipt)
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
pub(crate) fn differences(member: &Member) -> impl Iterator<Item = FieldDiff> {
    let changed = values(member).into_iter().flatten().filter(|secret| receipt(member, secret).is_none());
    changed.map(|secret| FieldDiff {
        field: secret.field,
        from: HIDDEN.into(),
        to: "(from its Secret)".into(),
    })
}

/// Fails if a write of this body needs a secret that the spec does not select.
pub(crate) fn ensure_given(member: &Member, body: &Value, diffs: &[FieldDiff]) -> Result<(), Hold> {
    let missing = member.kind.inputs.iter().find(|input| {
        input.required_with.is_some_and(|pointer| body.pointer(pointer).is_some())
            && input.targets(&member.object).next().is_none()
    });
    let Some(input) = missing.filter(|_| !policy::is_observed(member)) else { return Ok(()) };
    let doing = diffs.first().map_or("create the object".to_owned(), |diff| {
        format!("update {}, because a write without the secret could erase it", diff.field)
    });
    let message = format!("spec.{}: is required to {doing}; set it to a key of a Secret", input.field);
    Err(Hold::new(Reason::InvalidSpec, message))
}

/// Adds the member's secrets to a request. Its body has placeholders for them until it is sent.
pub(crate) fn attach(member: &Member, mut call: Request) -> Request {
    let secrets = Vec::from_iter(values(member).into_iter().flatten().map(|it| (it.wire, it.value)));
    for (wire, _) in &secrets {
        put(call.body.get_or_insert_default(), wire, HIDDEN.into());
    }
    if secrets.is_empty() { call } else { call.form(Form::json(secrets)) }
}

/// Records the hashes. That of a changed secret is dropped until a write succeeds, as a failed one may have been applied.
/// A standby drops those that it cannot compare, so that it sends them if it becomes the writer.
pub(crate) fn record(member: &Member, is_standby: bool, status: &mut Value) {
    let Some(secrets) = values(member).ok().filter(|secrets| !secrets.is_empty()) else { return };
    let known = secrets.iter().filter(|secret| secret.is_returned || !is_standby);
    let applied = known.filter_map(|it| Some((it.wire.clone(), receipt(member, it)?.into())));
    status[APPLIED] = Map::from_iter(applied).into();
}
