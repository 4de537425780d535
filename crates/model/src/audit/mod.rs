//! Describes the changes that a write made in Cloudflare, for the change log: what changed, for which resource, and why.
//!
//! Every function takes the write's [`Outcome`] and returns one [`ChangeRecord`] per affected object. A write that
//! Cloudflare rejected, or that was never sent, changed nothing and has no record.

pub mod fields;
mod lists;
pub mod records;

use kinds::Reason;
use serde_json::Value;

pub use self::fields::Fields;
pub use self::lists::ListDifference;
use crate::{Event, MemberId, Outcome, limits, shortened};

/// One change to one object in Cloudflare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeRecord {
    /// The resource or Ingress for which the change was made. The key is empty if no single Ingress is responsible.
    pub resource: MemberId,
    /// The operation.
    pub action: Action,
    /// The object's type: a DNS record type, or else a kind such as `Zone`.
    pub object_type: String,
    /// The object's readable name, such as `www.example.com`.
    pub object: String,
    /// The object's Cloudflare ID. Empty for a create that got no response.
    pub id: String,
    /// The changed fields, with their old and new values.
    pub fields: Fields,
    /// The reason for the change.
    pub cause: Cause,
    /// False if the request got no definite response, so the change may or may not have been applied.
    pub is_confirmed: bool,
}

/// The operation that a change performs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// The object was created.
    Create,
    /// The object was modified.
    Update,
    /// The object was deleted.
    Delete,
}

impl Action {
    /// The name shown in the log.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Create => "create",
            Self::Update => "update",
            Self::Delete => "delete",
        }
    }
}

/// The reason for a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The desired state is new or has changed, directly or through a referenced resource.
    Spec,
    /// The desired state is unchanged since it was last in sync, so the object was changed outside kflare.
    Drift,
    /// An existing object was adopted and differed from the desired state.
    Adoption,
    /// The resource or Ingress was deleted.
    Deletion,
    /// A create that timed out was applied late, and left a second copy of the object.
    Duplicate,
    /// The object would have expired.
    Renewal,
    /// A token was replaced, or has lost its grant.
    Revocation,
}

impl Cause {
    /// The name shown in the log.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Spec => "spec",
            Self::Drift => "drift",
            Self::Adoption => "adoption",
            Self::Deletion => "deletion",
            Self::Duplicate => "duplicate",
            Self::Renewal => "renewal",
            Self::Revocation => "revocation",
        }
    }
}

impl ChangeRecord {
    /// Returns the Event for a confirmed drift correction, and `None` for any other change. The Event names fields but
    /// no values, because a host's tunnel rules can come from Ingresses in several namespaces.
    #[must_use]
    pub fn drift_event(&self) -> Option<Event> {
        if self.cause != Cause::Drift || !self.is_confirmed {
            return None;
        }
        let what = format!("{} {}", self.object_type, self.object);
        let note = match self.action {
            Action::Create => format!("recreated {what}, which was deleted outside kflare"),
            Action::Update => {
                format!("restored {} of {what} after a change outside kflare", self.fields.names.join(", "))
            }
            Action::Delete => format!("deleted {what}, which was created outside kflare"),
        };
        let note = cf_api::sanitize::one_line(&note, limits::NOTE_BYTES_MAX);
        let note = shortened(&note, limits::NOTE_BYTES_MAX);
        Some(Event { normal: true, reason: Reason::DriftCorrected, note, finding: None })
    }
}

/// Returns whether a write is confirmed, or `None` if it definitely had no effect.
pub fn confirmation(outcome: &Outcome) -> Option<bool> {
    match outcome {
        Outcome::Done(_) => Some(true),
        Outcome::Unknown(_) => Some(false),
        Outcome::Refused(error) => error.may_have_happened().then_some(false),
        Outcome::NotSent(_) | Outcome::Stale | Outcome::Gone | Outcome::KubernetesFailed(_) => None,
    }
}

/// Returns the ID in the response to the write at `position` of a request, or an empty string without a response.
pub fn created_id(outcome: &Outcome, position: usize, pointer: &str) -> String {
    let id = outcome.result(position).and_then(|result| result.pointer(pointer)).and_then(Value::as_str);
    fields::bounded(id.unwrap_or_default())
}
