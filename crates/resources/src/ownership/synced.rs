//! Remembers which desired state was last in sync, which tells an edit of the spec from a change made outside kflare.

use std::collections::BTreeSet;

pub(crate) use model::member::SYNCED_HASH;
use model::{Hold, Member, followed, is_set, rollback, secret_content, secret_input};
use serde_json::{Value, json};

use crate::ownership::fingerprint::digest;

/// Hashes everything that the desired state depends on: the spec, through its generation, the Cloudflare IDs of the
/// referenced resources, secret inputs, a followed address, and the content of an upload.
/// While the hash equals the one in the status, any difference in Cloudflare is drift.
///
/// The [stamp](rollback::stamp) of the spec follows it. A status field of its own would be lost in the very rollback that it
/// reveals.
pub(crate) fn synced_hash(member: &Member) -> String {
    format!("{}-{}", hash(member), rollback::stamp(&member.object))
}

/// Returns the parts of the recorded [`synced_hash`]. Earlier versions recorded only the first.
fn recorded(member: &Member) -> impl Iterator<Item = &str> {
    member.object.status[SYNCED_HASH].as_str().into_iter().flat_map(|all| all.split('-'))
}

/// Fails if a spec that an earlier version left without a stamp has lost a field that kflare has written.
pub(crate) fn ensure_nothing_vanished(member: &Member) -> Result<(), Hold> {
    let Member { kind, object, .. } = member;
    let is_gone = |name: &&str| kind.field(name).is_some() && !is_set(object, name);
    let has_vanished = !rollback::is_stamped(object)
        && recorded(member).next().is_some()
        && was_in_sync(member)
        && object.applied_fields().iter().any(is_gone);
    if has_vanished { Err(rollback::blocked()) } else { Ok(()) }
}

fn hash(member: &Member) -> String {
    let mut ids: Vec<&str> = Vec::new();
    for reference in member.kind.references {
        let id = |(place, _)| {
            kinds::kind(reference.kind)?.shown_id(member.related.references.get(&place)?.found()?)
        };
        ids.extend(reference.targets(&member.object).filter_map(id));
    }
    let receipt = member.upload().into_iter().flat_map(|upload| upload.receipt.values());
    let receipt: BTreeSet<&str> = receipt.filter_map(Value::as_str).collect();
    ids.extend(receipt);
    let secrets = secret_input::values(member).unwrap_or_default();
    ids.extend(secrets.iter().map(|secret| secret.hash.as_str()));
    let followed = followed::content(member).unwrap_or_default();
    let followed = followed.map(|content| secret_content::salted(member, content));
    ids.extend(followed.as_deref());
    digest(&json!([rollback::spec_generation(&member.object), ids]))
}

/// Whether the current desired state has been in sync before. Unlike the `Ready` condition, the hash outlasts a failed
/// attempt to correct the drift. A status from an earlier version has no hash.
pub(crate) fn was_in_sync(member: &Member) -> bool {
    let object = &member.object;
    match recorded(member).next() {
        Some(recorded) => recorded == hash(member),
        None => {
            object.ready() == Some("True")
                && object.observed_generation() == Some(rollback::spec_generation(object))
        }
    }
}

/// Whether the desired state of a resource that is being deleted has changed since it was last in sync.
pub(crate) fn has_edit(member: &Member) -> bool {
    let object = &member.object;
    // Without a hash, an edit shows only until the status has observed it.
    let is_known =
        recorded(member).next().is_some() || object.observed_generation() != Some(object.metadata.generation);
    is_known && !was_in_sync(member)
}

/// Whether the spec itself has been edited since it was last in sync, whatever has happened to its inputs.
pub(crate) fn has_spec_edit(member: &Member) -> bool {
    let object = &member.object;
    rollback::stamped_generation(object).is_some_and(|stamped| stamped < rollback::spec_generation(object))
}
