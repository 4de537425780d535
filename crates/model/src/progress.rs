//! Defines what kflare remembers beyond the cluster's state: a member's [`Progress`] within one reconcile, and a unit's
//! [`Memory`] between reconciles.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use cf_api::token::Secret;
use jiff::Timestamp;
use kinds::table::Call;

use crate::act::FieldDiff;
use crate::create_intent::CreateIntent;
use crate::hold::Hold;
use crate::message::Event;
use crate::unit::MemberId;

/// Tracks a member's progress within one reconcile.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress {
    /// Set when the member cannot proceed.
    pub hold: Option<Hold>,
    pub end: Option<End>,
    /// The member's write is postponed to the unit's next reconcile.
    pub deferred: bool,
    /// The shared list was applied to this member.
    pub listed: bool,
    /// Cloudflare responded to a call made with this member's own token, not only to calls with another member's token.
    pub answered: bool,
    /// The ID of the object that an observed member has found. It gets no label, so only its status will record this.
    pub observed: Option<String>,
    /// The size of the rejected batch that contained this member. Its next batch is at most half as large.
    pub rejected_batch_size: Option<usize>,
    /// The type of the last failed write, if it definitely had no effect: Cloudflare rejected it, or it was not sent.
    pub rejected: Option<Call>,
    /// The warnings about the listed objects that it may adopt or join and that another tool has marked, by ID.
    pub rivals: BTreeMap<String, String>,
    /// For a DNSRecord that would give up its name's address: why another record needs that.
    pub dependent: Option<Box<str>>,
    /// For the application of a login annotation: the address of another that covers its host.
    pub covered_by: Option<Box<str>>,
    /// For such an application, once the others are listed: each new path of its spec that another decides about, with that
    /// one's address.
    pub overridden: Option<Box<[(String, String)]>>,
    /// The progress towards a new object.
    pub create: CreateProgress,
    pub update: UpdateProgress,
    pub delete: DeleteProgress,
    /// Why the member's deletion waits, once the reconcile has turned to keeping its object up to date.
    pub held_deletion: Option<(Box<Hold>, Upkeep)>,
    pub address_move: AddressMove,
    pub rule: RuleProgress,
    pub settings: SettingsProgress,
    pub upload: UploadProgress,
    pub secret: SecretProgress,
    pub registry: RegistryProgress,
}

impl Progress {
    /// Whether the member makes no more calls in this reconcile.
    pub const fn is_settled(&self) -> bool {
        self.hold.is_some() || self.end.is_some() || self.deferred
    }
}

/// The reason why nothing is left to do or report for a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The cached resource was outdated, so the member must wait for a watch event.
    Stale,
    /// The resource no longer exists, or kflare's finalizer was removed.
    Gone,
}

/// How far the member has got in giving addresses to other members.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum AddressMove {
    /// It keeps every address that would be left unprotected.
    #[default]
    None,
    /// It gives up the addresses that these members ask for.
    Offered(Vec<MemberId>),
    /// These members have taken theirs. It takes the others back.
    Ended(Vec<MemberId>),
}

/// The progress towards a new object.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CreateProgress {
    /// Whether this reconcile wrote the creating annotation, which allows a create to follow.
    pub intent: Intent,
    /// This reconcile created the member's object.
    pub done: bool,
    /// Cloudflare's error message and code, if it rejected the create because a conflicting object exists.
    pub exists: Option<String>,
    /// What to report for that rejection if the lookup that follows finds nothing to adopt.
    pub conflict: Option<Box<Hold>>,
    /// The parent's object limit, if the limit is reached before this member's object can be created.
    pub quota_limit: Option<u64>,
    /// The time at which this reconcile created the object, if other kinds can depend on it. The new object may not
    /// have propagated within Cloudflare yet.
    pub new_parent_at: Option<Timestamp>,
    /// Cloudflare has refused the create because the hostname is taken, and the resource asks to take it over.
    pub is_obstructed: bool,
    /// A batch with the create and the deletion of a former holder's records was sent.
    pub has_replaced: bool,
    /// The DNS records that were deleted to make room for the object.
    pub displaced: Vec<serde_json::Value>,
}

impl CreateProgress {
    /// Describes each DNS record that was deleted for the create.
    pub fn displaced_records(&self) -> impl Iterator<Item = String> {
        self.displaced.iter().map(describe_record)
    }

    pub fn has_begun(&self) -> bool {
        self.intent != Intent::Unwritten
    }
}

/// Returns the type, name and content of a DNS record.
pub fn describe_record(record: &serde_json::Value) -> String {
    ["type", "name", "content"].map(|name| kinds::json::text(record, name)).join(" ")
}

/// The progress of the updates to the member's object.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct UpdateProgress {
    /// The fields that this reconcile has updated. If one of them still differs, Cloudflare did not apply the update.
    pub fields: BTreeSet<&'static str>,
    /// The differences that those updates were to remove. If one is still the same, Cloudflare has kept the old value.
    pub sent: Vec<FieldDiff>,
    /// The ID of the asynchronous write that this reconcile started.
    pub operation: Option<String>,
    /// The hold for an update that Cloudflare answered with 404. It applies if the object can still be read.
    pub missed: Option<Hold>,
    /// The hold for a write that may have needed the other of POST and PUT, which is tried next.
    pub wrong_method: Option<Hold>,
    /// Cloudflare's error message and code, if it rejected an update because another object has the new key.
    pub rename_rejected: Option<String>,
}

impl UpdateProgress {
    /// Records an update that Cloudflare has accepted.
    pub fn record(&mut self, diffs: &[FieldDiff]) {
        self.fields.extend(diffs.iter().map(|diff| diff.field));
        self.sent.extend_from_slice(diffs);
    }
}

/// The progress of a deletion.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DeleteProgress {
    /// The deleting annotation was written in this reconcile, so no earlier reconcile sent a delete.
    pub annotated: bool,
    /// The call that must precede the delete has been made.
    pub cleared: bool,
    /// The Cloudflare object was deleted, or confirmed absent, in this reconcile.
    pub done: bool,
    /// Set when Cloudflare rejected the delete with an error that can mean either that the object does not exist or
    /// that the token cannot access it. This hold is reported unless kflare can confirm that the object is gone.
    pub hidden: Option<Hold>,
    /// The member's object now belongs to its successor.
    pub handed_over: bool,
    /// Whether the successor's status has what this member has written to the object.
    pub passed_on: bool,
    /// Why the object stays, once the Lease remembers it.
    pub kept: Option<crate::kept_objects::Cause>,
    /// Says what the deletion guards could not check before a write of this reconcile.
    pub skipped_checks: Option<Box<Event>>,
}

/// What is done for an object whose deletion waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Upkeep {
    /// The resource has an edit to apply. That includes any renewal.
    Edit,
    /// The object is only kept from expiring.
    Renewal,
}

/// State that only `shape::ruleset` uses.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RuleProgress {
    /// This reconcile has moved the member's rule, or tried to.
    pub moved: bool,
    /// Cloudflare rejected a write in a way that suggests an outdated read, so the object was read again.
    pub read_again: bool,
}

/// State that only `shape::settings` uses.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SettingsProgress {
    /// The fields whose write has failed in this reconcile.
    pub failed: BTreeMap<&'static str, Hold>,
    /// Cloudflare has refused a write of several fields, so each is now written by itself.
    pub is_split: bool,
}

/// State that only `shape::upload` uses.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct UploadProgress {
    /// This reconcile uploaded the member's object, or changed its modification time while it matched the upload.
    pub done: bool,
    /// The secrets that this reconcile removed from the uploaded object.
    pub removed_secrets: BTreeSet<String>,
}

/// The progress with secrets that Cloudflare does not return.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SecretProgress {
    /// Cloudflare has accepted a write with the member's secret inputs.
    pub(crate) inputs_sent: bool,
    /// The digests of the secrets that the object had before that write.
    pub(crate) replaced: Vec<String>,
    /// The API server would create the member's Secret.
    pub checked: bool,
    /// This reconcile has failed to revoke a token, and does not try again.
    pub revocation_failed: bool,
    /// Why this reconcile could not update the token. It is no hold, because the token may still have to be renewed.
    pub update_failure: Option<Box<Hold>>,
    /// The Event for the rotation that this reconcile made.
    pub event: Option<Box<Event>>,
}

/// The progress with the ownership registry.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RegistryProgress {
    /// This reconcile has read it, or tried to.
    pub is_fresh: bool,
    /// This reconcile has asked to add or remove the member's entry.
    pub has_asked: bool,
    /// Why this reconcile has moved the member's object to another cluster's tunnel, or back.
    pub moved_because: Option<Box<str>>,
    /// The listed objects with another key than the spec's that a lost cluster may have held for this resource.
    pub former_objects: Vec<serde_json::Value>,
}

/// A credential that Cloudflare shows only once.
#[derive(Clone, Debug, PartialEq)]
pub struct OneTimeSecret {
    /// Its public part, which identifies the object.
    pub id: String,
    pub value: Secret,
    /// Cloudflare's version number of the value.
    pub version: Option<u64>,
    /// The `spec.rotation.request` that it satisfies.
    pub request: Option<u64>,
}

/// The creating annotation that this reconcile wrote.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Intent {
    /// It has written none.
    #[default]
    Unwritten,
    /// There was no earlier annotation, so only this reconcile's request can have created the object.
    First,
    /// It replaced an earlier annotation, whose request may have taken effect. That one is kept if it still may.
    Again(Option<CreateIntent>),
}

/// In-memory state that a unit keeps between reconciles. No proof of ownership depends on it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Memory {
    /// Members whose write Cloudflare rejected, with their generation at that time. They are excluded from batches
    /// until the generation changes.
    pub quarantine: BTreeMap<MemberId, i64>,
    /// Members whose batch failed with a server error or without a response.
    pub failed_batches: BTreeMap<MemberId, FailedBatch>,
    /// The time of the unit's last successful write. It tells one write that fails from an outage.
    pub succeeded: Option<Timestamp>,
    /// The time at which kflare last wrote each member's object.
    pub written: BTreeMap<MemberId, Timestamp>,
    /// The keys of recently created or updated objects, which lists may not show yet. An entry is kept for as long as
    /// its member is in `written`.
    pub made: BTreeMap<String, MemberId>,
    /// The optional fields that each member's last write set. The status lacks them if the resource was edited during
    /// that write. An entry is kept for as long as its member is in `written`.
    pub applied: BTreeMap<MemberId, Vec<Cow<'static, str>>>,
    /// What each member's last edits were to change. An entry is kept for as long as its member is in `written`, or for good
    /// where the response to a write has only the ID.
    pub unconfirmed: BTreeMap<MemberId, Vec<FieldDiff>>,
    /// The credentials that are not in their Secrets yet, so that a failed write of a Secret needs no further rotation.
    pub unstored: BTreeMap<MemberId, OneTimeSecret>,
    /// The start time of this process. A previous process may have made writes until then that are not recorded here.
    pub since: Option<Timestamp>,
    /// The number of objects in the last full list.
    pub listed: Option<usize>,
    /// Whether the parent's quota was insufficient at the last check, or a create was rejected for exceeding it.
    pub full: bool,
    /// The ID and version of a phase's entry point after the last write in `written`.
    pub revision: Option<(String, u64)>,
    /// The member whose asynchronous write is running. It counts only while the member is in `written`, so that an
    /// operation that is stuck does not hold up the others for long.
    pub operating: Option<MemberId>,
    /// Whether such a write was running for another kind of list in the account when this reconcile began.
    pub other_kind_operates: bool,
}

impl Memory {
    /// Takes over what another copy of this memory has since learned about these members.
    pub fn merge(&mut self, other: Self, members: &BTreeSet<MemberId>) {
        fn replace<V>(
            own: &mut BTreeMap<MemberId, V>,
            other: BTreeMap<MemberId, V>,
            members: &BTreeSet<MemberId>,
        ) {
            own.retain(|id, _| !members.contains(id));
            own.extend(other.into_iter().filter(|(id, _)| members.contains(id)));
        }
        replace(&mut self.quarantine, other.quarantine, members);
        replace(&mut self.failed_batches, other.failed_batches, members);
        replace(&mut self.written, other.written, members);
        replace(&mut self.applied, other.applied, members);
        replace(&mut self.unconfirmed, other.unconfirmed, members);
        replace(&mut self.unstored, other.unstored, members);
        self.made.retain(|_, id| !members.contains(id));
        self.made.extend(other.made.into_iter().filter(|(_, id)| members.contains(id)));
        self.succeeded = self.succeeded.max(other.succeeded);
        self.full |= other.full;
        self.operating = other.operating.filter(|id| members.contains(id)).or(self.operating.take());
        if let Some((id, version)) = other.revision
            && self.revision.as_ref().is_none_or(|own| own.0 == id && own.1 < version)
        {
            self.revision = Some((id, version));
        }
    }
}

/// A member's write that keeps failing with a server error or without a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedBatch {
    /// The member's generation. An edit ends the suspicion.
    pub generation: i64,
    /// What follows for the member's next batch.
    pub split: Split,
}

/// How far the batch of a failing write is split.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Split {
    /// It has failed once, which may be chance, so it is sent whole again.
    NotYet,
    /// It is sent in smaller batches.
    IntoParts {
        /// The size of the batch that was split.
        size: usize,
        /// The time of the failure that led to the split.
        at: Timestamp,
    },
    /// Its smaller batch has failed too, so it is sent alone if other writes succeed.
    IntoSingles {
        /// The size of the batch that was split first.
        size: usize,
        /// The time of the failure that led to the first split.
        at: Timestamp,
    },
}
