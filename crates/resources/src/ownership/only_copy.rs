//! Plans the writes to the Secret that holds the only copy of a credential, because Cloudflare shows it once.
//!
//! The Secret has no owner reference, or the garbage collector would delete it after a foreground deletion or a restore
//! from backup. Its annotations describe the credential, so that one write stores both.

use kinds::Key;
use kinds::names::issued::{OWNER, REQUEST, VERSION};
use model::{ExistingSecret, HIDDEN, Hold, Member, OneTimeSecret, Patch, Step, Target, Verb, Write};
use serde_json::{Value, json};

use super::issued_secret::{self, recorded, secret, wanted};

/// Whether kflare wrote the Secret for this very resource.
pub(super) fn is_owned(member: &Member, secret: &ExistingSecret) -> bool {
    secret.secret.annotation(OWNER) == Some(&member.object.metadata.uid)
}

/// Whether kflare wrote the Secret, for any resource.
pub(super) fn is_from_kflare(secret: &ExistingSecret) -> bool {
    secret.secret.annotation(OWNER).is_some()
}

/// Whether the Secret is for the member's object. It may come from a predecessor, a backup or the user.
pub(super) fn is_of_object(member: &Member, secret: &ExistingSecret) -> bool {
    secret.id.is_some() && secret.id.as_deref() == issued_secret::id(member)
}

/// Returns the newest stored credential of the member's object, and its Secret.
pub(crate) fn stored(member: &Member) -> Option<(Key, OneTimeSecret)> {
    let read = |key: Key| {
        let secret = member.kept.get(&key)?.found().filter(|secret| is_of_object(member, secret))?;
        let number = |name| secret.secret.annotation(name)?.parse().ok();
        let (id, value) = (secret.id.clone()?, secret.value.clone()?);
        Some((key, OneTimeSecret { id, value, version: number(VERSION), request: number(REQUEST) }))
    };
    recorded(member).into_iter().chain(wanted(member)).filter_map(read).max_by_key(|(_, it)| it.version)
}

/// Returns the next step that stores a new credential, or brings the stored one into the Secret that the spec names.
/// Fails unless the Secrets could be read, so that a failed read never counts as a lost credential.
pub(crate) fn step(member: &Member, new: Option<&OneTimeSecret>) -> Result<Option<Step>, Hold> {
    let Some(key) = wanted(member) else { return Ok(None) };
    let existing = secret(member, &key)?;
    if let Some(new) = new {
        return store(member, key, new);
    }
    let former = issued_secret::former(member, &key)?;
    let Some((place, stored)) = stored(member) else { return Ok(None) };
    if place != key || existing.is_some_and(|it| is_from_kflare(it) && !is_owned(member, it)) {
        return store(member, key, &stored);
    }
    Ok(former)
}

fn store(member: &Member, key: Key, credential: &OneTimeSecret) -> Result<Option<Step>, Hold> {
    let Some(row) = member.kind.issued else { return Ok(None) };
    issued_secret::is_free(member)?;
    let (verb, mut body) = match secret(member, &key)? {
        Some(existing) => (Verb::Patch, issued_secret::preconditions(existing)),
        None => (Verb::Create, empty(&key)),
    };
    let text = |number: Option<u64>| number.map(|it| it.to_string()).unwrap_or_default();
    body["metadata"]["annotations"] = json!({
        OWNER: member.object.metadata.uid, VERSION: text(credential.version), REQUEST: text(credential.request),
    });
    body["data"] = json!({ row.key: HIDDEN });
    body["stringData"] = row.id_key.map(|key| (key, credential.id.as_str())).into_iter().collect();
    let patch = Patch { verb, target: Target::Secret, key, body, value: Some(credential.value.clone()) };
    Ok(Some(Step::Kubernetes(Write::Issue, patch)))
}

pub(crate) fn empty(key: &Key) -> Value {
    json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": key.namespace, "name": key.name}})
}

/// Checks that a new credential could be stored. A namespace that is being deleted can lose its Secrets before its other
/// resources, and a rotation would then break the copies of a retained credential.
pub(crate) fn check(member: &Member) -> Result<Option<Step>, Hold> {
    issued_secret::is_free(member)?;
    let Some(key) = wanted(member).filter(|_| !member.progress.secret.checked) else { return Ok(None) };
    let existing = secret(member, &key)?;
    if let Some(row) = member.kind.issued.filter(|_| existing.is_some_and(|it| it.is_immutable)) {
        let message = format!(
            "Secret {key} is immutable, so new credentials would be lost; set spec.{} to another name",
            row.field
        );
        return Err(Hold::new(row.conflict, message));
    }
    let is_missing = existing.is_none();
    let patch =
        Patch { verb: Verb::DryRunCreate, target: Target::Secret, body: empty(&key), key, value: None };
    Ok(is_missing.then_some(Step::Kubernetes(Write::CheckSecret, patch)))
}

/// Plans the delete of the member's Secret. Call it only once the object is gone.
pub(crate) fn discard(member: &Member) -> Result<Option<Step>, Hold> {
    if member.kind.once().is_none() {
        return Ok(None);
    }
    for key in member.kept.keys() {
        if let Some(own) = secret(member, key)?.filter(|it| is_owned(member, it) && !it.secret.is_deleting())
        {
            return Ok(Some(issued_secret::withdraw(key.clone(), own)));
        }
    }
    Ok(None)
}
