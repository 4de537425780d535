//! Plans the writes to the Secret that holds the only copy of a credential.
//!
//! Cloudflare shows the secret of a service token once, when it creates or rotates it. So kflare first makes sure that it
//! could store one ([`check`]), then stores it ([`step`]), and deletes the Secret only after the object ([`discard`]).
//!
//! The Secret has no owner reference, or the garbage collector would delete it after a foreground deletion or a restore
//! from backup. An annotation names its resource instead. Two more describe the credential, so that one write stores both.

use kinds::Key;
use kinds::names::issued::{OWNER, REQUEST, VERSION};
use model::{ExistingSecret, HIDDEN, Hold, Member, OneTimeSecret, Patch, Step, Target, Verb, Write};
use serde_json::{Value, json};

use super::issued_secret;

/// Whether kflare wrote the Secret for this very resource.
pub(super) fn is_owned(member: &Member, existing: &ExistingSecret) -> bool {
    existing.secret.annotation(OWNER) == Some(&member.object.metadata.uid)
}

/// Whether kflare wrote the Secret, for any resource.
pub(super) fn is_from_kflare(existing: &ExistingSecret) -> bool {
    existing.secret.annotation(OWNER).is_some()
}

/// Whether the Secret has the ID of the member's object. It may come from a predecessor, a backup or the user.
pub(super) fn is_of_object(member: &Member, existing: &ExistingSecret) -> bool {
    existing.id.is_some() && existing.id.as_deref() == issued_secret::id(member)
}

/// Returns the newest stored credential of the member's object, and its Secret. There are two to choose from if the spec has
/// come to name another Secret than the status.
pub(crate) fn stored(member: &Member) -> Option<(Key, OneTimeSecret)> {
    let mut copies = Vec::new();
    for key in [issued_secret::recorded(member), issued_secret::wanted(member)].into_iter().flatten() {
        if let Some(credential) = credential_in(member, &key) {
            copies.push((key, credential));
        }
    }
    copies.into_iter().max_by_key(|(_, credential)| credential.version)
}

/// Returns what a Secret holds, if that is a credential of the member's object.
fn credential_in(member: &Member, key: &Key) -> Option<OneTimeSecret> {
    let existing = member.stored.kept.get(key)?.found()?;
    if !is_of_object(member, existing) {
        return None;
    }
    let number = |annotation| existing.secret.annotation(annotation)?.parse().ok();
    Some(OneTimeSecret {
        id: existing.id.clone()?,
        value: existing.value.clone()?,
        version: number(VERSION),
        request: number(REQUEST),
    })
}

/// Makes sure that a new credential could be stored, with a dry run of the create if the Secret is missing.
///
/// A namespace that is being deleted can lose its Secrets before its other resources. A rotation would then break the copies
/// of a retained credential, and the new one would be lost.
pub(crate) fn check(member: &Member) -> Result<Option<Step>, Hold> {
    issued_secret::is_free(member)?;
    let Some(key) = issued_secret::wanted(member) else { return Ok(None) };
    if member.progress.secret.checked {
        return Ok(None);
    }
    let Some(existing) = issued_secret::secret(member, &key)? else {
        let body = empty(&key);
        let patch = Patch { verb: Verb::DryRunCreate, target: Target::Secret, key, body, value: None };
        return Ok(Some(Step::Kubernetes(Write::CheckSecret, patch)));
    };
    if existing.is_immutable
        && let Some(issued) = member.kind.issued
    {
        let message = format!(
            "Secret {key} is immutable, so new credentials would be lost; set spec.{} to another name",
            issued.field
        );
        return Err(Hold::new(issued.conflict, message));
    }
    Ok(None)
}

/// Returns the next step that brings the credential into the Secret that the spec names. `new` is one that Cloudflare has just
/// shown. Fails unless the Secrets could be read, so that a failed read never counts as a lost credential.
pub(crate) fn step(member: &Member, new: Option<&OneTimeSecret>) -> Result<Option<Step>, Hold> {
    let Some(wanted) = issued_secret::wanted(member) else { return Ok(None) };
    let existing = issued_secret::secret(member, &wanted)?;
    if let Some(new) = new {
        return store(member, wanted, new);
    }
    let delete_former_secret = issued_secret::former(member, &wanted)?;
    let Some((place, credential)) = stored(member) else { return Ok(None) };
    // A resource that was applied again has a new UID, which the Secret must name.
    let names_other_owner =
        existing.is_some_and(|existing| is_from_kflare(existing) && !is_owned(member, existing));
    if place != wanted || names_other_owner {
        return store(member, wanted, &credential);
    }
    Ok(delete_former_secret)
}

fn store(member: &Member, key: Key, credential: &OneTimeSecret) -> Result<Option<Step>, Hold> {
    let Some(issued) = member.kind.issued else { return Ok(None) };
    issued_secret::is_free(member)?;
    let (verb, mut body) = match issued_secret::secret(member, &key)? {
        Some(existing) => (Verb::Patch, issued_secret::preconditions(existing)),
        None => (Verb::Create, empty(&key)),
    };
    let text = |number: Option<u64>| number.map(|number| number.to_string()).unwrap_or_default();
    body["metadata"]["annotations"] = json!({
        OWNER: member.object.metadata.uid, VERSION: text(credential.version), REQUEST: text(credential.request),
    });
    // The body may be printed, so the value joins it only when the request is sent.
    body["data"] = json!({ issued.key: HIDDEN });
    body["stringData"] = match issued.id_key {
        Some(id_key) => json!({ id_key: credential.id }),
        None => json!({}),
    };
    let patch = Patch { verb, target: Target::Secret, key, body, value: Some(credential.value.clone()) };
    Ok(Some(Step::Kubernetes(Write::Issue, patch)))
}

/// A Secret without data.
pub(crate) fn empty(key: &Key) -> Value {
    json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": key.namespace, "name": key.name}})
}

/// Plans the delete of the member's Secret. Call it only once the object is gone.
pub(crate) fn discard(member: &Member) -> Result<Option<Step>, Hold> {
    if member.kind.once().is_none() {
        return Ok(None);
    }
    for key in member.stored.kept.keys() {
        if let Some(existing) = issued_secret::secret(member, key)?
            && is_owned(member, existing)
            && !existing.secret.is_deleting()
        {
            return Ok(Some(issued_secret::withdraw(key.clone(), existing)));
        }
    }
    Ok(None)
}
