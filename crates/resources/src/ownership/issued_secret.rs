//! Plans the writes to the Secret in which kflare stores a token issued by Cloudflare, such as a tunnel token.
//!
//! kflare changes or deletes a Secret only if it has an owner reference to the resource, if it has none and kflare's
//! annotation names the resource, as after a restore, or as `only_copy` describes.
//! Token values are compared here but never inspected. The `operator` crate reads and writes the Secrets.

use std::collections::BTreeMap;

use cf_api::error::Class as ErrorClass;
use cf_api::token::Secret;
use jiff::Timestamp;
use kinds::table::IssuedSecret;
use kinds::{Key, Reason, names};
use model::api_error::hold_from_token_read;
use model::placeholder::is_placeholder_id;
use model::{
    ExistingSecret, HIDDEN, Hold, Lookup, Member, Observed, Patch, ReadFault, ReadResponse, Snapshot, Step,
    Target, Verb, Write, gitops, namespace_owner, policy, unexpected_response,
};
use serde_json::{Value, json};

use crate::ownership::claim::ensure_no_conflict;
use crate::ownership::only_copy;

/// Returns the Secret named in the spec, which defaults to the resource's own name.
#[must_use]
pub fn wanted(member: &Member) -> Option<Key> {
    Some(member.kind.issued?.wanted(&member.object))
}

/// Returns the Secret that holds the token according to the status.
#[must_use]
pub fn recorded(member: &Member) -> Option<Key> {
    member.kind.issued?.recorded(&member.object)
}

/// Whether a dry run may not read the Secret that the status records, and counts it as current. It has that Secret as
/// missing, whereas the operator has it as unknown.
pub(crate) fn is_assumed_current(member: &Member) -> bool {
    let Some(key) = recorded(member) else { return false };
    member.stored.forbidden_secrets.contains(&key)
        && member.stored.kept.get(&key) == Some(&Lookup::Missing)
        && member.external_id() == member.recorded_id()
}

/// Fails if the target Secret exists and is not owned by the member. Checked before the Cloudflare object is created,
/// and again before the Secret is written.
pub(crate) fn is_free(member: &Member) -> Result<(), Hold> {
    let (Some(row), Some(key)) = (member.kind.issued, wanted(member)) else { return Ok(()) };
    match secret(member, &key)? {
        Some(secret) if !is_ours(member, secret) => {
            let message = format!(
                "Secret {key} already exists and is not managed by this {}; set spec.{} to another name, or delete the Secret if nothing uses it",
                member.kind.name, row.field
            );
            // In a rename, the Secret is deleted with the old resource.
            let may_clear = secret.secret.annotation(names::issued::GENERATED_FOR).is_some()
                || only_copy::is_from_kflare(secret);
            Err(Hold { may_clear, ..Hold::new(row.conflict, message) })
        }
        _ => Ok(()),
    }
}

/// Returns whether to fetch the object's token. It is fetched once per reconcile, when the object is usable and the
/// member may write the Secret.
pub(crate) fn should_fetch(snapshot: &Snapshot, member: &Member, external: &str) -> bool {
    let id = member.id();
    // The status may still record the ID of a previous object.
    let is_it = |live: &&Value| member.kind.id_of(live) == Some(external);
    let live = member.cloudflare.live.seen().filter(is_it);
    let checks = &member.kind.hooks.checks;
    let is_usable =
        member.kind.second_read.is_some_and(|path| member.detail(path).seen().is_some_and(checks.is_usable));
    let serves = live.is_some_and(|live| is_usable || (checks.unusable)(live).is_none());
    member.kind.issued.is_some_and(|row| row.once.is_none())
        && serves
        && !policy::is_observed(member)
        && !member.object.is_deleting()
        && matches!(member.cloudflare.issued, Observed::Unread)
        && (is_free(member).is_ok() || unmarked(member).is_some())
        && ensure_no_conflict(snapshot, &id, external).is_ok()
}

/// Parses the response to a token read. An invalid response is never quoted in the error, as it may contain a secret.
pub(crate) fn seen(member: &Member, answer: ReadResponse, began: Timestamp) -> Observed<Secret> {
    let token = match answer {
        ReadResponse::One(mut response) => take(member, &mut response).unwrap_or(response),
        ReadResponse::Many { .. } => return Observed::Failed(unexpected_response()),
        // The object was just deleted. The next reconcile reads the object first.
        ReadResponse::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::NotFound => {
            return Observed::Absent(began);
        }
        ReadResponse::Failed(fault) => return Observed::Failed(fault),
    };
    let token = token.as_str().and_then(|text| Secret::parse(text.as_bytes()).ok());
    token.map_or_else(|| Observed::Failed(unexpected_response()), |value| Observed::Seen(value, began))
}

/// Removes the token from a Cloudflare object that contains it, so that the snapshot never holds it as plain text.
pub(crate) fn take(member: &Member, object: &mut Value) -> Option<Value> {
    object.as_object_mut()?.remove(member.kind.issued?.member?)
}

/// Returns the object's ID, if the Secret holds that too.
pub(crate) fn id(member: &Member) -> Option<&str> {
    let wire = member.kind.once().map_or(member.kind.identity.wire, |once| once.id);
    member.kind.issued?.id_key.and(member.cloudflare.live.seen()?.pointer(wire)?.as_str())
}

/// Returns the target Secret if it may be one that an earlier version created and a backup has restored. It may also be
/// the user's own, so it is used for as long as it has the current token, but never changed.
fn unmarked(member: &Member) -> Option<&ExistingSecret> {
    let secret = member.stored.kept.get(&wanted(member)?)?.found()?;
    (secret.owners.is_empty() && secret.value.is_some() && !is_ours(member, secret)).then_some(secret)
}

fn is_current(member: &Member, secret: &ExistingSecret) -> bool {
    if member.kind.once().is_some() {
        return secret.value.is_some() && only_copy::is_of_object(member, secret);
    }
    member.cloudflare.issued.seen().is_some_and(|value| secret.value.as_ref() == Some(value))
        && id(member).is_none_or(|id| secret.id.as_deref() == Some(id) || is_placeholder_id(id))
}

/// Returns the next step for the Secret: write the token, then delete the
/// previous Secret if the name changed.
pub(crate) fn step(member: &Member) -> Result<Option<Step>, Hold> {
    let (Some(row), Some(key)) = (member.kind.issued, wanted(member)) else { return Ok(None) };
    if is_assumed_current(member) && recorded(member).as_ref() == Some(&key) {
        return Ok(None);
    }
    let (metadata, is_unknown) = (&member.object.metadata, member.cloudflare.issued.seen().is_none());
    match unmarked(member) {
        Some(secret) if is_current(member, secret) => return former(member, &key),
        Some(_) if is_unknown => {}
        _ => is_free(member)?,
    }
    let value = match &member.cloudflare.issued {
        Observed::Unread => return Ok(Some(Step::Reading)),
        Observed::Failed(fault) => return Err(hold_from_token_read(member, fault)),
        Observed::Absent(_) => {
            return Err(Hold::new(
                Reason::APIError,
                "Cloudflare did not return a token for the object; it may have just been deleted",
            ));
        }
        Observed::Seen(value, _) => value,
    };
    let mut patch = match secret(member, &key)? {
        Some(secret) if is_current(member, secret) && !secret.owners.is_empty() => {
            if secret.owners.len() == 1 && !secret.has_namespace_owner && namespace_owner(member).is_some() {
                return Ok(Some(give(member, secret, &metadata.name, &metadata.uid)));
            }
            return former(member, &key);
        }
        Some(secret) => {
            let mut body = preconditions(secret);
            if secret.owners.is_empty() {
                set_owners(&mut body, member, &metadata.name, &metadata.uid);
            }
            body["data"] = json!({row.key: HIDDEN});
            Patch { verb: Verb::Patch, target: Target::Secret, key, body, value: Some(value.clone()) }
        }
        None => {
            let body = whole(member, &row, &key);
            Patch { verb: Verb::Create, target: Target::Secret, key, body, value: Some(value.clone()) }
        }
    };
    if let Some((key, id)) = row.id_key.zip(id(member)) {
        patch.body["stringData"] = json!({ key: id });
    }
    Ok(Some(Step::Kubernetes(Write::Issue, patch)))
}

/// Returns the status field and the Secret to record in it, if this reconcile saw the current token in that Secret.
/// The status keeps the previous name until that Secret is deleted, because nothing else remembers it.
pub(crate) fn shown(member: &Member) -> Option<(&'static str, Key)> {
    let (row, key) = (member.kind.issued?, wanted(member)?);
    let secret = member
        .stored
        .kept
        .get(&key)?
        .found()
        .filter(|secret| is_ours(member, secret) || secret.owners.is_empty())?;
    (is_current(member, secret) && matches!(former(member, &key), Ok(None))).then_some((row.status, key))
}

/// Plans the delete of the previous Secret after the spec switched to another name, if the member owns it.
pub(crate) fn former(member: &Member, wanted: &Key) -> Result<Option<Step>, Hold> {
    let Some(key) = recorded(member).filter(|key| key != wanted) else { return Ok(None) };
    let is_generated = |it: &&ExistingSecret| member.kind.once().is_none() || only_copy::is_from_kflare(it);
    let Some(former) = secret(member, &key)?.filter(|it| is_ours(member, it)).filter(is_generated) else {
        return Ok(None);
    };
    Ok((!former.secret.is_deleting()).then(|| withdraw(key, former)))
}

/// Returns the checksum of each value that a write of a Secret sets.
pub(crate) fn checksums(patch: &Patch) -> BTreeMap<String, String> {
    let entries = |field: &str| patch.body[field].as_object().into_iter().flatten();
    let hidden = entries("data").filter_map(|(key, placeholder)| Some((key, patch.revealed(placeholder)?)));
    let plain =
        entries("stringData").filter_map(|(key, text)| Some((key, text.as_str()?.as_bytes().to_vec())));
    hidden.chain(plain).map(|(key, value)| (key.clone(), ExistingSecret::checksum(&value))).collect()
}

pub(crate) fn withdraw(key: Key, secret: &ExistingSecret) -> Step {
    let patch =
        Patch { verb: Verb::Delete, target: Target::Secret, key, body: preconditions(secret), value: None };
    Step::Kubernetes(Write::Withdraw, patch)
}

pub(crate) fn preconditions(secret: &ExistingSecret) -> Value {
    let metadata = &secret.secret.metadata;
    json!({"metadata": {"uid": metadata.uid, "resourceVersion": metadata.resource_version}})
}

/// Returns the step that must precede the member's release: its Secret passes to a successor that names it too, or is
/// deleted, because the garbage collector would leave it.
pub(crate) fn discard(member: &Member) -> Result<Option<Step>, Hold> {
    // `--cascade=orphan` asks to keep the Secret of an object that stays. It removes the owner reference, but so does the
    // foreground deletion of Argo CD.
    let may_be_orphaned = !member.progress.delete.done
        && member.users.successor.is_none()
        && !gitops::is_from_argo(&member.object.metadata);
    // The garbage collector may not have come to the Secret yet.
    let awaits_orphaning = member.object.metadata.finalizers.iter().any(|it| it == "orphan");
    for key in member.stored.kept.keys().filter(|_| member.kind.once().is_none()) {
        let is_left = |it: &&ExistingSecret| {
            let is_orphaned = may_be_orphaned && (it.owners.is_empty() || awaits_orphaning);
            it.has_namespace_owner && !it.secret.is_deleting() && !is_orphaned
        };
        let Some(own) = secret(member, key)?.filter(is_left).filter(|it| is_ours(member, it)) else {
            continue;
        };
        let heir =
            member.users.successor.as_ref().filter(|it| it.secret.as_ref() == Some(key) && !it.is_observed);
        return Ok(Some(
            heir.map_or_else(|| withdraw(key.clone(), own), |it| give(member, own, &it.key.name, &it.uid)),
        ));
    }
    Ok(None)
}

fn give(member: &Member, secret: &ExistingSecret, name: &str, uid: &str) -> Step {
    let (key, mut body) = (secret.secret.key(), preconditions(secret));
    set_owners(&mut body, member, name, uid);
    Step::Kubernetes(Write::SetSecretOwners, Patch::merge(Target::Secret, key, body))
}

/// Builds the manifest of a new Secret.
fn whole(member: &Member, row: &IssuedSecret, key: &Key) -> Value {
    let mut whole = json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"namespace": key.namespace, "name": key.name},
        "type": "Opaque",
        "data": {row.key: HIDDEN},
    });
    set_owners(&mut whole, member, &member.object.metadata.name, &member.object.metadata.uid);
    whole
}

/// Gives a Secret to the resource of the member's kind that has this name and UID.
fn set_owners(secret: &mut Value, member: &Member, name: &str, uid: &str) {
    let kind = member.kind.name;
    let resource =
        json!({"apiVersion": names::API_VERSION, "kind": kind, "name": name, "uid": uid, "controller": true});
    secret["metadata"]["annotations"][names::issued::GENERATED_FOR] = json!(format!("{kind}/{name}"));
    secret["metadata"]["ownerReferences"] = [resource].into_iter().chain(namespace_owner(member)).collect();
}

/// Returns the second owner reference of the member's Secret.
#[must_use]
pub fn namespace_owner(member: &Member) -> Option<Value> {
    namespace_owner::reference(&member.object.metadata.namespace, member.related.namespace.found())
}

fn is_ours(member: &Member, secret: &ExistingSecret) -> bool {
    if member.kind.once().is_some() {
        return only_copy::is_owned(member, secret) || only_copy::is_of_object(member, secret);
    }
    let uid = &member.object.metadata.uid;
    !uid.is_empty() && secret.owners.contains(uid)
        || secret.owners.is_empty()
            && secret.secret.annotation(names::issued::GENERATED_FOR) == Some(&mark(member))
}

pub(crate) fn mark(member: &Member) -> String {
    format!("{}/{}", member.kind.name, member.object.metadata.name)
}

pub(crate) fn secret<'m>(member: &'m Member, key: &Key) -> Result<Option<&'m ExistingSecret>, Hold> {
    match member.stored.kept.get(key) {
        Some(Lookup::Found(secret)) => Ok(Some(secret)),
        Some(Lookup::Missing) => Ok(None),
        Some(Lookup::Unknown(why)) => {
            Err(Hold::new(Reason::APIError, format!("cannot read Secret {key}: {why}")))
        }
        Some(Lookup::Unread) | None => Err(Hold::new(Reason::APIError, format!("Secret {key} was not read"))),
    }
}
