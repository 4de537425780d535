//! Remembers which desired state was last in sync, which tells an edit of the spec from a change made outside kflare.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::Member;
use crate::model::secret_input;
pub(crate) use crate::model::snapshot::SYNCED_HASH;
use crate::ownership::fingerprint::digest;

/// Hashes everything that the desired state depends on: the spec, through its generation, the Cloudflare IDs of the
/// referenced resources, secret inputs, and the content of an upload.
/// While the hash equals the one in the status, any difference in Cloudflare is drift.
pub(crate) fn synced_hash(member: &Member) -> String {
    hash_at(member, member.object.metadata.generation)
}

fn hash_at(member: &Member, generation: i64) -> String {
    let mut ids: Vec<&str> = Vec::new();
    for reference in member.kind.references {
        let id = |(place, _)| kinds::kind(reference.kind)?.shown_id(member.references.get(&place)?.found()?);
        ids.extend(reference.targets(&member.object).filter_map(id));
    }
    let receipt = member.upload().into_iter().flat_map(|upload| upload.receipt.values());
    let receipt: BTreeSet<&str> = receipt.filter_map(Value::as_str).collect();
    ids.extend(receipt);
    let secrets = secret_input::values(member).unwrap_or_default();
    ids.extend(secrets.iter().map(|secret| secret.hash.as_str()));
    digest(&json!([generation, ids]))
}

/// Whether the current desired state has been in sync before. Unlike the `Ready` condition, the hash outlasts a failed
/// attempt to correct the drift. A status from an earlier version has no hash.
pub(crate) fn was_in_sync(member: &Member) -> bool {
    let object = &member.object;
    match object.status.get(SYNCED_HASH) {
        Some(hash) => *hash == synced_hash(member),
        None => {
            object.ready() == Some("True") && object.observed_generation() == Some(object.metadata.generation)
        }
    }
}

/// Whether the spec of a resource that is being deleted was in sync before. Deletion increments the generation by one.
pub(crate) fn is_applied(member: &Member) -> bool {
    member.object.status[SYNCED_HASH] == hash_at(member, member.object.metadata.generation - 1)
}
