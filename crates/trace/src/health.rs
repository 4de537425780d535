//! Judges single resources by their conditions. An object keeps working in Cloudflare, whatever keeps kflare from it.

use kinds::json::as_text;
use kinds::{Kind, Reason, Resource, names};
use model::MemberId;
use model::finding::{self, Remark};
use model::policy::{BEFORE_RESUMING, is_paused};
use serde_json::Value;

use crate::state::{Health, State};

pub(super) const NOT_RECONCILED: &str = "not reconciled yet; if that lasts, run `kflare check`";

/// Precedes the problem of something that visitors get as it was last written.
pub(super) const STILL_SERVED: &str = "still served as last written; changes wait: ";

/// The reasons for which a namespace is refused a host, so that its resource says nothing about that host.
const REFUSALS: [Reason; 5] = [
    Reason::AccountNotAllowed,
    Reason::HostNotAllowed,
    Reason::NamespaceNotAllowed,
    Reason::ReferenceNotAllowed,
    Reason::ZoneReferenceNotAllowed,
];

/// What a resource's problem means for its object in Cloudflare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// The object matches the spec, and there is a remark about it.
    InSync,
    /// The object works as it was last written.
    Outdated,
    /// The object may exist without this resource, or is about to.
    Waiting,
    /// Another cluster writes the object, with another spec.
    Standby,
    /// The object does not exist.
    Absent(Reason),
}

/// What is wrong with a resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Problem {
    pub(super) own: Health,
    pub(super) standing: Standing,
    pub(super) is_deleting: bool,
    pub(super) is_paused: bool,
    /// The resources that it may be waiting for.
    pub(super) awaits: Vec<MemberId>,
}

impl Problem {
    /// Returns `None` for a resource that is in sync, and has no remark.
    pub(super) fn of(kind: &Kind, resource: &Resource) -> Option<Self> {
        let own = own_health(resource);
        if own.state == State::Ok {
            return None;
        }
        let (standing, awaits) = (standing(kind, resource), awaited(kind, resource));
        Some(Self {
            own,
            standing,
            is_deleting: resource.is_deleting(),
            is_paused: is_paused(resource),
            awaits,
        })
    }

    pub(super) fn is_refusal(&self) -> bool {
        matches!(self.standing, Standing::Absent(reason) if REFUSALS.contains(&reason))
    }

    pub(super) const fn is_absent(&self) -> bool {
        matches!(self.standing, Standing::Absent(_))
    }

    /// What the problem means for the hosts that need the resource. `root` is the resource that it waits for in the end.
    pub(super) fn health(&self, root: Option<(&MemberId, &Self)>) -> Health {
        let why = match root {
            Some((id, root)) => format!("waits for {id}: {}", root.own.message),
            None if self.own.state == State::Broken => self.own.message.clone(),
            None => return self.own.clone(),
        };
        match self.standing {
            Standing::Absent(reason) => Health::down(reason, why),
            Standing::Outdated => State::Warning.because(format!("{STILL_SERVED}{why}")),
            Standing::InSync | Standing::Waiting | Standing::Standby => State::Warning.because(why),
        }
    }
}

/// The state of a resource whose object points at the tunnel of another cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Standby {
    /// What visitors get there.
    pub(super) health: Health,
    /// Whether this cluster could not take over.
    pub(super) has_problem: bool,
}

impl Standby {
    pub(super) fn of(resource: &Resource) -> Option<Self> {
        let (remark, message) = finding::of_resource(resource)?;
        let health = match remark {
            Remark::StandbyNotReady => State::Warning.because(message),
            _ if !is_in_sync(resource) => return None,
            Remark::StandbyReady => State::Ok.because(message),
            Remark::TunnelDown => Health::down(Reason::TunnelDown, message),
            _ => return None,
        };
        Some(Self { health, has_problem: remark == Remark::StandbyNotReady })
    }
}

fn standing(kind: &Kind, resource: &Resource) -> Standing {
    const HARMLESS: [Reason; 2] = [Reason::DriftDetected, Reason::RateLimited];
    let remark = finding::of_resource(resource).map(|(remark, _)| remark);
    // After a collision, the object that is in the way is a different one, such as a CNAME for an address.
    let is_duplicate = (resource.has_reason(Reason::AlreadyExists)
        || resource.has_reason(kind.identity.conflict))
        && remark != Some(Remark::Collision);
    let is_harmless = remark == Some(Remark::RateLimited)
        || is_duplicate
        || is_paused(resource)
        || resource.is_deleting()
        || resource.ready() == Some("True")
        || HARMLESS.iter().any(|reason| resource.has_reason(*reason));
    // A DNSPublisher has no object, but counts the hosts that it has written.
    let was_written = kind.shown_id(resource).is_some() || resource.status.get("hosts").is_some();
    if is_in_sync(resource) && !is_paused(resource) && remark != Some(Remark::RateLimited) {
        Standing::InSync
    } else if resource.has_reason(Reason::Standby) {
        Standing::Standby
    } else if !is_harmless && (!was_written || resource.has_reason(Reason::NotFound)) {
        Standing::Absent(resource.condition().and_then(reason_of).unwrap_or(Reason::NotReconciled))
    } else if was_written {
        Standing::Outdated
    } else {
        Standing::Waiting
    }
}

pub(super) fn reason_of(condition: &Value) -> Option<Reason> {
    Reason::named(as_text(&condition["reason"]))
}

/// Whether a resource is Ready with its current spec.
#[must_use]
pub fn is_in_sync(resource: &Resource) -> bool {
    resource.ready() == Some("True") && resource.observed_generation() == Some(resource.metadata.generation)
}

/// Returns the resources of which one is not Ready, if that is why this one is not.
#[must_use]
pub fn awaited(kind: &Kind, resource: &Resource) -> Vec<MemberId> {
    let references = kind.references.iter().filter(|reference| {
        resource.has_reason(reference.not_ready)
            || reference.parent && resource.has_reason(Reason::AccountNotReady)
    });
    let targets = references.flat_map(|reference| {
        reference.targets(resource).map(|(_, key)| MemberId { kind: reference.kind, key })
    });
    targets.collect()
}

/// Returns the state of a resource itself, whatever that means for hosts.
#[must_use]
pub fn own_health(resource: &Resource) -> Health {
    let remark = finding::of_resource(resource);
    match resource.ready() {
        _ if is_paused(resource) => {
            State::Warning.because(format!("paused by annotation {}; {BEFORE_RESUMING}", names::PAUSED))
        }
        Some("True") if let Some((Remark::Frozen, why)) = remark => State::Warning.because(why),
        Some("True") if resource.is_deleting() => State::Warning.because("being deleted"),
        Some("True") if let Some((Remark::RateLimited, why)) = remark => State::Warning.because(why),
        _ if is_in_sync(resource) => {
            resources::report::warning(resource).map_or(Health::OK, |warning| State::Warning.because(warning))
        }
        Some("True") => State::Warning.because(format!("the last change is {NOT_RECONCILED}")),
        None => State::Broken.because(NOT_RECONCILED),
        Some(_) => State::Broken.because(worded(resource.condition().unwrap_or(&Value::Null))),
    }
}

/// Returns the reason and the message of a condition.
pub(super) fn worded(condition: &Value) -> String {
    format!("{}: {}", as_text(&condition["reason"]), as_text(&condition["message"]))
}
