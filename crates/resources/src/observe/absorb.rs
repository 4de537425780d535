//! Applies the outcome of a write to the snapshot, so that the written object usually does not have to be read again.
//!
//! This module only records state. The next call to [`decide`](crate::decide()) determines any further writes.

use jiff::Timestamp;
use kinds::{Reason, Resource};
use model::member::has_managed;
use model::{
    Act, Claim, CreateIntent, End, ExistingSecret, Hold, Intent, Labelled, Lookup, Member, MemberId,
    Observed, Outcome, Part, Patch, Reply, Request, Snapshot, Target, Write, lag,
};

use crate::ownership::issued_secret;
use crate::shape;

/// Updates the snapshot with the outcome of an act.
pub fn absorb(snapshot: &mut Snapshot, act: &Act, outcome: Outcome, now: Timestamp) {
    match &act.request {
        Request::Kubernetes(patch) if patch.target == Target::Lease => {
            lease_written(snapshot, act, patch, &outcome)
        }
        Request::Kubernetes(patch) => {
            act.parts.iter().for_each(|part| kubernetes(snapshot, part, patch, &outcome, now))
        }
        Request::Cloudflare { .. } => (shape::of_unit(snapshot).absorb)(snapshot, act, outcome, now),
    }
}

fn kubernetes(snapshot: &mut Snapshot, part: &Part, patch: &Patch, outcome: &Outcome, now: Timestamp) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    match outcome {
        outcome
            if matches!(
                part.write,
                Write::Issue | Write::CheckSecret | Write::Withdraw | Write::SetSecretOwners
            ) =>
        {
            if matches!((&part.write, outcome), (Write::Issue, Outcome::Done(_))) {
                snapshot.memory.unstored.remove(&part.member);
            }
            issued_secret_written(member, part, patch, outcome)
        }
        Outcome::Done(Reply::Kubernetes(object)) if matches!(patch.target, Target::KindStatus(_)) => {
            member.progress.delete.passed_on = true;
            if let Some(successor) = &mut member.users.successor {
                successor.version.clone_from(&object.metadata.resource_version);
            }
        }
        Outcome::Done(_) if part.write == Write::HandOver => member.progress.delete.handed_over = true,
        // The successor has changed, which is no watch event for the member.
        Outcome::Stale | Outcome::Gone if part.write == Write::HandOver => member.progress.deferred = true,
        Outcome::Done(Reply::Kubernetes(object)) if patch.target == Target::Secret => {
            secret_patched(member, object)
        }
        Outcome::Done(Reply::Kubernetes(object)) => patched(snapshot, part, object, now),
        // For example, two accounts share the Secret. The resource itself gets no watch event, so requeue it.
        Outcome::Stale if patch.target == Target::Secret => member.progress.deferred = true,
        Outcome::Stale => member.progress.end = Some(End::Stale),
        Outcome::Gone if part.write == Write::Protect => {
            // The Secret's watch event triggers another reconcile, which looks up the Secrets again.
            member.progress.end = Some(End::Stale);
        }
        Outcome::Gone => member.progress.end = Some(End::Gone),
        outcome => {
            let attempt = format!("update the resource in Kubernetes ({})", part.write.verb());
            member.progress.hold = Some(failure(outcome, &attempt, "write the resource in Kubernetes"));
        }
    }
}

/// Applies the outcome of a write of the kept objects.
fn lease_written(snapshot: &mut Snapshot, act: &Act, patch: &Patch, outcome: &Outcome) {
    match (&mut snapshot.deletions.kept_objects, outcome) {
        // The Lease was created or deleted since it was read.
        (kept, Outcome::Stale | Outcome::Gone) => {
            *kept = Lookup::Unread;
            return;
        }
        // Also after a failure, so that an entry which could not be removed holds nothing up.
        (Lookup::Found(kept), _) => kept.apply(patch),
        _ => {}
    }
    for part in &act.parts {
        let (Write::Remember(cause), Some(member)) = (&part.write, snapshot.members.get_mut(&part.member))
        else {
            continue;
        };
        let doing = "record the kept object on kflare's Lease";
        match outcome {
            Outcome::Done(_) => member.progress.delete.kept = Some(*cause),
            outcome => member.progress.hold = Some(failure(outcome, doing, doing)),
        }
    }
}

/// Builds the hold for a failed write. After "cannot", it says `rejected` or, without a response, `unanswered`.
fn failure(outcome: &Outcome, rejected: &str, unanswered: &str) -> Hold {
    match outcome {
        Outcome::KubernetesFailed(why) => Hold::new(Reason::APIError, format!("cannot {rejected}: {why}")),
        Outcome::NotSent(cause) | Outcome::Unknown(cause) => Hold::from_cause(cause, unanswered),
        _ => {
            Hold::new(Reason::InternalError, "Kubernetes returned a response that does not match the request")
        }
    }
}

/// Applies the outcome of a write to the member's issued Secret. If the Secret changed concurrently, the next reconcile
/// reads it again.
fn issued_secret_written(member: &mut Member, part: &Part, patch: &Patch, outcome: &Outcome) {
    let key = patch.key.clone();
    match outcome {
        Outcome::Done(_) if part.write == Write::CheckSecret => member.progress.secret.checked = true,
        Outcome::Done(Reply::Kubernetes(object)) if part.write == Write::Issue => {
            let owners = vec![member.object.metadata.uid.clone()];
            let has_namespace_owner = issued_secret::namespace_owner(member).is_some();
            let kept = ExistingSecret {
                secret: Resource::clone(object),
                owners,
                has_namespace_owner,
                is_immutable: false,
                value: patch.value.clone(),
                checksums: issued_secret::checksums(patch),
                id: issued_secret::id(member).map(str::to_owned),
            };
            member.stored.kept.insert(key, Lookup::Found(kept));
        }
        Outcome::Done(Reply::Kubernetes(object)) if part.write == Write::SetSecretOwners => {
            if let Some(Lookup::Found(kept)) = member.stored.kept.get_mut(&key) {
                let owner = patch.body["metadata"]["ownerReferences"][0]["uid"].as_str();
                kept.owners = Vec::from_iter(owner.map(str::to_owned));
                (kept.secret, kept.has_namespace_owner) = (Resource::clone(object), true);
            }
        }
        Outcome::Done(_) | Outcome::Gone if part.write == Write::Withdraw => {
            member.stored.kept.insert(key, Lookup::Missing);
        }
        Outcome::Stale | Outcome::Gone => member.progress.deferred = true,
        outcome => {
            let doing = part.write.doing();
            member.progress.hold = Some(failure(outcome, &format!("{doing} {key} in Kubernetes"), &doing));
        }
    }
}

fn secret_patched(member: &mut Member, object: &Resource) {
    if let Some(facts) = member.token.secrets.get_mut(&object.key()) {
        facts.secret = Lookup::Found(object.clone());
    }
}

fn patched(snapshot: &mut Snapshot, part: &Part, object: &Resource, now: Timestamp) {
    let Some(member) = snapshot.members.get_mut(&part.member) else { return };
    let intent = CreateIntent::of(&member.object);
    let spec_changed = member.object.metadata.generation != object.metadata.generation;
    let was_deleting = member.object.is_deleting();
    member.object = object.clone();
    match part.write {
        Write::Release => {
            member.progress.end = Some(End::Gone);
            // The member no longer owns its object, so its keys must not block other members.
            snapshot.memory.made.retain(|_, by| *by != part.member);
            // A new resource of the same name has set none of its fields.
            snapshot.memory.applied.remove(&part.member);
        }
        Write::Observe(Some(ref external)) => {
            member.progress.observed = Some(external.clone());
            (shape::of(member.kind).claimed)(member);
        }
        Write::AnnotateDeleting => member.progress.delete.annotated = true,
        Write::Prepare if CreateIntent::of(object).is_some() => {
            let is_open = |earlier: &CreateIntent| match member.cloudflare.found {
                Observed::Seen(_, began) | Observed::Absent(began) => !earlier.is_over(began),
                Observed::Unread | Observed::Failed(_) => true,
            };
            member.progress.create.intent =
                if intent.is_some() { Intent::Again(intent.clone().filter(is_open)) } else { Intent::First };
        }
        _ => {}
    }
    if part.write == Write::Claim || (part.write == Write::Prepare && CreateIntent::of(object).is_none()) {
        (shape::of(member.kind).claimed)(member);
    }
    if spec_changed || was_deleting != object.is_deleting() {
        // A claim patch is unconditional, so the response may show an edit or deletion. The next reconcile handles it.
        member.progress.deferred = true;
    }
    if let Some(intent) = intent.filter(|_| part.write == Write::Claim) {
        // Treat an object from a create whose response was lost as newly created, like any other.
        lag::record_new_parent(member, now);
        lag::record_recovered_create(snapshot, &part.member, intent, now);
    }
    if !matches!(part.write, Write::Observe(_)) {
        count_claim(snapshot, &part.member);
    }
}

/// Adds the member's claim to the snapshot as soon as the patch succeeds, without waiting for the watch event.
fn count_claim(snapshot: &mut Snapshot, id: &MemberId) {
    let Some(member) = snapshot.members.get(id) else { return };
    let Some(external) = member.kind.external_id(&member.object) else { return };
    let recorded = member.recorded_id();
    // A former ID in the status remains a claim, but no longer has the label.
    let former = recorded.filter(|recorded| *recorded != external && snapshot.claims.contains_key(*recorded));
    for claimed in former.into_iter().chain([external]) {
        let claims = snapshot.claims.entry(claimed.to_owned()).or_default();
        claims.retain(|other| other.member != *id);
        claims.push(Claim {
            member: id.clone(),
            recorded: recorded == Some(claimed),
            managed: recorded == Some(claimed) && has_managed(member.kind, &member.object),
            label: Labelled::of(member.label(), claimed),
            created: member.object.metadata.creation_timestamp,
        });
    }
}
