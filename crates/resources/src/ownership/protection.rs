//! Protects API token Secrets from deletion while a CloudflareAccount references them.
//!
//! kflare adds a finalizer to each referenced Secret and removes it when no account references the Secret. This module
//! reads and writes only Secret metadata. The `operator` crate handles the token itself.

use kinds::{Key, Reason, Resource, names};
use model::{Hold, Lookup, Member, Patch, Step, Target, Write};
use serde_json::{Value, json};

/// Returns the token Secret named in the spec.
#[must_use]
pub fn referenced(member: &Member) -> Option<Key> {
    let field = member.kind.secret?.field;
    let text = |name: &str| member.object.spec_str(&format!("/{field}/{name}"));
    Some(Key::new(text("namespace")?, text("name")?))
}

/// Returns the Secret that the status records as protected.
#[must_use]
pub fn recorded(member: &Member) -> Option<Key> {
    member.kind.secret?.protected(&member.object)
}

/// Returns the next finalizer patch: add it to the referenced Secret, then remove it from previously referenced ones.
pub(crate) fn protect(member: &Member) -> Option<Step> {
    let wanted = referenced(member)?;
    if let Some(secret) = found(member, &wanted)
        && !is_protected(secret)
        && !secret.is_deleting()
    {
        return Some(change(secret, true));
    }
    let former = member.token.secrets.keys().filter(|former| **former != wanted);
    former.filter_map(|former| remove_protection(member, former).ok().flatten()).next()
}

/// Returns the Secret named in the spec, if it has the protection finalizer.
pub(crate) fn protected(member: &Member) -> Option<Key> {
    referenced(member).filter(|key| found(member, key).is_some_and(is_protected))
}

/// Returns the next step for an account that is being deleted: remove the finalizer from a Secret that no other account
/// references.
pub(crate) fn unprotect(member: &Member) -> Result<Option<Step>, Hold> {
    for key in member.token.secrets.keys() {
        if let Some(step) = remove_protection(member, key)? {
            return Ok(Some(step));
        }
    }
    Ok(None)
}

fn remove_protection(member: &Member, key: &Key) -> Result<Option<Step>, Hold> {
    let Some(facts) = member.token.secrets.get(key) else { return Ok(None) };
    // A Secret that another account references keeps its finalizer.
    match &facts.secret {
        Lookup::Found(secret) if is_protected(secret) && !facts.shared => Ok(Some(change(secret, false))),
        Lookup::Found(_) | Lookup::Missing => Ok(None),
        Lookup::Unread => Err(Hold::new(Reason::APIError, format!("Secret {key} was not read"))),
        Lookup::Unknown(why) => Err(Hold::new(Reason::APIError, format!("cannot read Secret {key}: {why}"))),
    }
}

fn found<'m>(member: &'m Member, key: &Key) -> Option<&'m Resource> {
    member.token.secrets.get(key)?.secret.found()
}

fn is_protected(secret: &Resource) -> bool {
    secret.metadata.finalizers.iter().any(|finalizer| finalizer == names::TOKEN_PROTECTION_FINALIZER)
}

fn change(secret: &Resource, protect: bool) -> Step {
    let mut finalizers: Vec<&str> = secret
        .metadata
        .finalizers
        .iter()
        .map(String::as_str)
        .filter(|finalizer| *finalizer != names::TOKEN_PROTECTION_FINALIZER)
        .collect();
    if protect {
        finalizers.push(names::TOKEN_PROTECTION_FINALIZER);
    }
    let body = json!({"metadata": {
        "uid": secret.metadata.uid,
        "resourceVersion": secret.metadata.resource_version,
        "finalizers": if finalizers.is_empty() { Value::Null } else { json!(finalizers) },
    }});
    Step::Kubernetes(Write::Protect, Patch::merge(Target::Secret, secret.key(), body))
}
