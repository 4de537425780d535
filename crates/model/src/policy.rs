//! Parses the annotations that pause a resource and set its management, adoption and deletion policies. The
//! `resources::decide` module acts on them.

use kinds::table::Lifecycle;
use kinds::{Kind, Reason, Resource, names};

use crate::hold::Hold;
use crate::protective::{self, Attempt, Protection};
use crate::snapshot::Snapshot;
use crate::unit::MemberId;
use crate::{Member, limits};

/// JSON pointer to the status field that records the ID of an adopted object.
pub const ADOPTED_ID: &str = "/adoptedID";

/// The policy for an existing Cloudflare object that kflare did not create.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Adoption {
    /// Do not adopt the object.
    Never,
    /// Adopt the object, which must already exist.
    Adopt,
    /// Adopt the object if it exists, otherwise create it.
    AdoptOrCreate,
}

/// The default policy for a Cloudflare object when its resource is deleted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Deletion {
    /// Delete objects that kflare created and retain adopted ones.
    #[default]
    Delete,
    /// Retain the object.
    Retain,
}

/// Returns true if reconciliation of the resource is paused, or was evidently meant to be.
#[must_use]
pub fn is_paused(resource: &Resource) -> bool {
    resource.annotation(names::PAUSED) == Some("true")
        || protective::attempt(&resource.metadata, Protection::Pause).is_some()
}

/// Returns true if a CloudflareAccount asks that the writes of everything that uses it wait, or evidently meant to.
#[must_use]
pub fn is_frozen_account(account: &Resource) -> bool {
    forbids_writes(account.annotation(names::MANAGEMENT_POLICY))
        || protective::attempt(&account.metadata, Protection::Observe).is_some()
}

/// Tells a person how to end a pause or a freeze without losing a repair.
pub const BEFORE_RESUMING: &str = "resuming reverts what was changed in Cloudflare, so first see `kflare plan --all`, and keep \
                                   changes with `kflare export --changed`";

/// Returns the misspelled or misplaced protections that concern the member. Its own policy overrides those on its
/// Namespace and its account.
pub fn attempts(member: &Member) -> impl Iterator<Item = Attempt> {
    let (object, metadata) = (&member.object, &member.object.metadata);
    let namespace = member
        .related
        .namespace
        .found()
        .into_iter()
        .flat_map(|it| protective::on_namespace(&metadata.namespace, it));
    let account =
        member.related.account.found().into_iter().flat_map(|it| protective::on_account(&it.metadata));
    let inherited = namespace.chain(account).filter(|it| object.annotation(it.protection.form().0).is_none());
    protective::attempts(metadata).chain(inherited)
}

fn attempt_to_forbid_writes(member: &Member) -> Option<Attempt> {
    attempts(member).find(|attempt| match attempt.protection {
        Protection::Retain => false,
        Protection::Observe => true,
        // A paused resource writes nothing anyway, and must keep the rights of a manager.
        Protection::Pause => !is_paused(&member.object),
    })
}

/// The advice for a resource that asks for the object of a resource in another namespace.
pub fn how_to_move() -> String {
    format!(
        "to move the object here, annotate that resource and those that move with it with {}: retain and delete them, \
         then annotate this one with {}: adopt",
        names::DELETION_POLICY,
        names::ADOPTION_POLICY
    )
}

/// The management policy under which kflare only reads and compares.
pub const OBSERVE: &str = "observe";

/// Returns true if a value of the management policy annotation forbids writes: `observe`, or an unknown one.
#[must_use]
pub fn forbids_writes(management_policy: Option<&str>) -> bool {
    !matches!(management_policy, None | Some("" | "manage"))
}

/// Returns true if kflare must not write the member's Cloudflare object.
#[must_use]
pub fn is_observed(member: &Member) -> bool {
    member.kind.lifecycle != Lifecycle::Observed
        && (member.settings.observes_only
            || !member.kind.traits().is_credential
                && (forbids_writes(member.object.annotation(names::MANAGEMENT_POLICY))
                    || attempt_to_forbid_writes(member).is_some()))
}

/// Returns true if the member only observes, and may do so although `manager` manages the object.
///
/// Resources that refer to an observer can use its object, as a Worker binds a database. That must not give them the object
/// of another namespace.
pub fn may_observe_beside(member: &Member, manager: &MemberId) -> bool {
    is_observed(member)
        && (manager.key.namespace == member.object.metadata.namespace || !member.kind.is_referenced())
}

/// Fails if the management policy is unknown, so that a misspelled `observe` never writes. `--observe-only` overrides it.
pub fn ensure_valid_management(member: &Member) -> Result<(), Hold> {
    let value = member.object.annotation(names::MANAGEMENT_POLICY);
    if value == Some(OBSERVE) || member.settings.observes_only || !is_observed(member) {
        return Ok(());
    }
    let message = match attempt_to_forbid_writes(member) {
        Some(attempt) => format!("{attempt}; nothing is written or deleted until then"),
        None => invalid_management(value.unwrap_or_default()),
    };
    Err(Hold::new(Reason::InvalidManagementPolicy, message))
}

/// Describes an unknown management policy.
pub fn invalid_management(value: &str) -> String {
    format!(
        "annotation {} is {value:?}; use \"manage\" or \"observe\", or remove it; nothing is written or deleted until then",
        names::MANAGEMENT_POLICY
    )
}

/// Returns the resource's adoption policy. An `adopt-id` or `take-from` annotation without a policy implies `adopt`.
pub fn adoption(resource: &Resource) -> Result<Adoption, Hold> {
    match resource.annotation(names::ADOPTION_POLICY) {
        None if resource.annotation(names::ADOPT_ID).or(resource.annotation(names::TAKE_FROM)).is_some() => {
            Ok(Adoption::Adopt)
        }
        None => Ok(Adoption::Never),
        Some("adopt") => Ok(Adoption::Adopt),
        Some("adopt-or-create") => Ok(Adoption::AdoptOrCreate),
        Some(other) => Err(Hold::new(
            Reason::InvalidAdoptionPolicy,
            format!(
                "annotation {} is {other:?}; use \"adopt\" or \"adopt-or-create\", or remove it",
                names::ADOPTION_POLICY
            ),
        )),
    }
}

/// Returns true if the Cloudflare object is retained when the resource is deleted. The deletion policy annotation takes
/// precedence. Without it, adopted objects are retained and other objects follow `default`.
pub fn retains_object(member: &Member, default: Deletion) -> Result<bool, Hold> {
    match member.object.annotation(names::DELETION_POLICY) {
        _ if is_retained(member.kind, &member.object, default) => Ok(true),
        None | Some("delete") => {
            let attempt = attempts(member).find(|attempt| attempt.protection == Protection::Retain);
            attempt.filter(|_| !member.settings.skips_deletion_guards).map_or(Ok(false), |attempt| {
                Err(Hold::new(
                    Reason::InvalidDeletionPolicy,
                    format!("{attempt}; deletion is blocked until then"),
                ))
            })
        }
        Some(other) => Err(Hold::new(
            Reason::InvalidDeletionPolicy,
            format!(
                "annotation {} is {other:?}; use \"delete\" or \"retain\", or remove it; deletion is blocked until then",
                names::DELETION_POLICY
            ),
        )),
    }
}

/// Like [`retains_object`], but false if the policy is invalid.
#[must_use]
pub fn is_retained(kind: &Kind, resource: &Resource, default: Deletion) -> bool {
    match resource.annotation(names::DELETION_POLICY) {
        _ if kind.traits().has_settings => true,
        Some(policy) => policy == "retain",
        // A login that stayed would keep its host from becoming public, and from getting a new one.
        None => is_adopted(kind, resource) || default == Deletion::Retain && !names::is_login(resource),
    }
}

/// Returns true if any Cloudflare object that the resource refers to was adopted.
#[must_use]
pub fn is_adopted(kind: &Kind, resource: &Resource) -> bool {
    if kind.traits().has_ref {
        return adopted_rules(resource).next().is_some();
    }
    let named = [kind.external_id(resource), resource.status_str(kind.identity.status)];
    named.into_iter().flatten().any(|external| adopted_object(resource, external))
}

/// Returns the annotation that names a rule to adopt or observe, and the rule's ID. The second is the Go kflare's.
pub fn asked_rule(resource: &Resource) -> Option<(&'static str, &str)> {
    [names::ADOPT_ID, names::RULE_ID].into_iter().find_map(|key| Some((key, resource.annotation(key)?)))
}

/// Returns the IDs of the rule that a resource has adopted. The label comes first, because it is written first. It counts
/// only with the annotation that kflare writes with it, and overrides the status only if `adopt-id` asks for that.
pub fn adopted_rules(resource: &Resource) -> impl Iterator<Item = &str> {
    let recorded = resource.status_str(ADOPTED_ID);
    let is_trusted = |label: &&str| {
        resource.annotation(names::ADOPTED) == Some("true")
            && (recorded.is_none() || asked_rule(resource).is_some_and(|(_, asked)| asked == *label))
    };
    resource.label(names::RULE_ID).filter(is_trusted).into_iter().chain(recorded)
}

/// Returns true if the resource adopted the object with this ID. Checks both the status and the annotation, because
/// replacing a manifest removes annotations, while restoring a backup restores annotations but not the status.
pub fn adopted_object(resource: &Resource, external: &str) -> bool {
    resource.status_str(ADOPTED_ID) == Some(external) || resource.annotation(names::ADOPTED) == Some("true")
}

/// Like [`adopted_object`], but false if this reconcile has replaced the adopted object with a new one of the same ID,
/// as happens where the name is the ID.
pub fn is_still_adopted(member: &Member, external: &str) -> bool {
    match member.kind.traits().has_ref {
        true => adopted_rules(&member.object).any(|adopted| adopted == external),
        false => !member.progress.create.done && adopted_object(&member.object, external),
    }
}

/// Whether the deletion waits for losses: neither the flag nor the resource has accepted them.
pub fn is_guarded(member: &Member) -> bool {
    !member.settings.skips_deletion_guards
        && member.object.annotation(names::DELETION_POLICY) != Some("delete")
}

/// Returns what the member's deletion waits for if its object has any. Without `--protect-data`, it waits only for an object
/// that another resource asks for. A Gateway's own Tunnel has no manifest to annotate, and nothing else relies on it.
pub fn protected(member: &Member) -> Option<&'static str> {
    let Member { kind, object, settings, .. } = member;
    let applies = object.is_deleting()
        && is_guarded(member)
        && !is_retained(kind, object, Deletion::Delete)
        && (!settings.skips_data_protection || !member.users.wanted_by.is_empty())
        && !object.metadata.labels.contains_key(names::gateway::TUNNEL_LABEL);
    if applies { kind.loss_for(object) } else { None }
}

/// Whether Kubernetes deletes the member only because its CRD is being deleted, which says nothing about its object.
pub fn is_deleted_with_crd(snapshot: &Snapshot, member: &Member) -> bool {
    let crd = snapshot.deletions.crd_deleted.found().filter(|_| !member.kind.traits().is_credential);
    crd.zip(member.object.metadata.deletion_timestamp)
        .is_some_and(|(crd, own)| own >= *crd - limits::CRD_CLOCK_SKEW)
}
