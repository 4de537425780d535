//! Defines the result of publishing the records of a DNSPublisher.

use std::time::Duration;

use kinds::Reason;
use serde_json::Value;

use crate::hold::Hold;
use crate::unit::MemberId;

/// What `publisher` has found and done in one reconcile.
#[derive(Clone, Debug, Default)]
pub struct Published {
    /// Why the resource is not Ready.
    pub hold: Option<Hold>,
    /// The number of hosts that are published. `None` unless every zone was read.
    pub hosts: Option<usize>,
    /// Those that take a host down come first.
    pub problems: Vec<Problem>,
    /// Whether the earlier problems must not be kept, because they name a host as down that may have been removed since.
    pub replaces_problems: bool,
    /// Whether the status is only predicted, and so has room for every problem.
    pub is_preview: bool,
    /// The value for `status.publishedRecords`. `None` leaves it as it is.
    pub records: Option<Value>,
    /// The delay until a zone must be read again.
    pub recheck: Option<Duration>,
    pub filters: FilterState,
    /// What the objects ask for, unless the reconcile has failed before it knew their problems.
    pub asked: Option<std::sync::Arc<[PublishedHost]>>,
}

impl From<Hold> for Published {
    fn from(hold: Hold) -> Self {
        Self { hold: Some(hold), ..Self::default() }
    }
}

/// Whether the filters of a DNSPublisher's generation have had their effect, for the condition `FiltersApplied`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum FilterState {
    /// Not every zone has been compared with them, so the condition stays as it is.
    #[default]
    Unknown,
    /// The publisher deletes no records, and needs no condition.
    Harmless,
    Applied,
    /// Records are kept because a filter matches nothing, as this warning says.
    Held(String),
}

impl Published {
    /// Whether `problems` is worth reporting. A zone that fails keeps its earlier problems, and does not hide those of others.
    pub fn has_problems_listed(&self) -> bool {
        self.hosts.is_some() || self.replaces_problems || !self.problems.is_empty()
    }
}

/// Whether a problem with this reason takes down a host that has no records.
#[must_use]
pub const fn takes_host_down(reason: Reason) -> bool {
    // With these, the host works, or kflare does not know what it should resolve to, or leaves that to another writer.
    !matches!(
        reason,
        Reason::AnnotationNotEnforced
            | Reason::DriftDetected
            | Reason::HostNotAllowed
            | Reason::ObjectKept
            | Reason::RecordShared
            | Reason::SourceUnavailable
            | Reason::Standby
            | Reason::TransformFailed
    )
}

/// Why records stay as they are.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum WhyKept {
    /// The user has asked for it, or another warning names the cause.
    Known,
    /// This cause gets a warning, if there is a record to keep.
    Because(String),
}

/// What one object asks a DNSPublisher for at one host.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PublishedHost {
    /// The object.
    pub object: MemberId,
    /// The host.
    pub host: String,
    /// Its addresses, or the name that it points at. Empty if its records are left as they are.
    pub targets: Vec<String>,
    pub is_alias: bool,
    pub is_proxied: bool,
    /// Why its records are left as they are.
    pub kept: Option<WhyKept>,
    /// What the publisher has against it.
    pub problem: Option<Box<HostProblem>>,
}

impl PublishedHost {
    /// Whether the object asks for an address or an alias.
    #[must_use]
    pub const fn has_targets(&self) -> bool {
        !self.targets.is_empty()
    }
}

/// What a DNSPublisher has against a host.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum HostProblem {
    /// Visitors are affected, for this reason and with this message.
    Down(Reason, String),
    /// They are not.
    Warning(String),
    /// The status has no room to say.
    Unknown,
}

/// A warning about a host or an object. It does not keep the DNSPublisher from being Ready.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The object that gets it as an Event.
    pub object: Option<MemberId>,
    /// The host. Empty if it concerns the whole object.
    pub host: String,
    /// The reason of the Event.
    pub reason: Reason,
    /// The cause and its fix.
    pub message: String,
    /// Whether visitors of the host are affected.
    pub is_down: bool,
}

impl Problem {
    /// The message names the host, unless that is empty.
    pub fn new(object: Option<MemberId>, host: &str, reason: Reason, text: &str) -> Self {
        let message = if host.is_empty() { text.to_owned() } else { format!("host {host:?}: {text}") };
        Self { object, host: host.to_owned(), reason, message, is_down: false }
    }
}
