//! Decides whether a host is serving, is serving while changes to it wait, or is down.
//!
//! The metrics and the commands all ask here. The commands know only what the cluster stores, so a verdict depends on nothing
//! but a condition or an Event, and on whether the host has been served before.

use kinds::json::as_text;
use kinds::{Kind, Reason, Resource};

use super::finding::{Finding, Impact, Remark, has_remark};
use super::policy::is_paused;
use super::unit::MemberId;

/// In ascending order of severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Visitors get what the manifests ask for.
    Serving,
    /// Visitors get what was last written to Cloudflare.
    ChangesWait,
    /// Visitors get an error, or cannot find the host.
    Down,
}

/// A host that is down, with the object that asks for it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DownHost {
    /// The object.
    pub object: MemberId,
    /// The hostname, or the network of a private route.
    pub host: String,
    /// The reason of the object's Warning or condition.
    pub reason: Reason,
    /// Its message.
    pub message: String,
}

impl Verdict {
    /// Judges the hosts that a Warning of an Ingress, an HTTPRoute or a Gateway concerns.
    #[must_use]
    pub const fn of_warning(finding: &Finding, was_served: bool) -> Self {
        match finding.impact {
            Impact::Advice | Impact::Elsewhere => Self::Serving,
            Impact::Waits => Self::ChangesWait,
            Impact::Unapplied => Self::down_if(!was_served),
            Impact::ZonePending | Impact::Error => Self::Down,
        }
    }

    /// Judges a host by a problem that a DNSPublisher has with it. `has_records` says that it resolves as it did or should.
    #[must_use]
    pub fn of_published(reason: Reason, has_records: bool) -> Self {
        match reason {
            Reason::AnnotationNotEnforced | Reason::RecordShared => Self::Serving,
            // kflare does not know what the host should resolve to, or leaves that to another writer.
            Reason::DriftDetected
            | Reason::HostNotAllowed
            | Reason::ObjectKept
            | Reason::SourceUnavailable
            | Reason::Standby
            | Reason::TransformFailed => Self::ChangesWait,
            _ => Self::down_if(!has_records),
        }
    }

    /// Judges the hosts that depend on a resource. Its object keeps working in Cloudflare, whatever keeps kflare from it.
    #[must_use]
    pub fn of_resource(kind: &Kind, resource: &Resource) -> Self {
        const HARMLESS: [Reason; 3] = [Reason::DriftDetected, Reason::RateLimited, Reason::Standby];
        if rate_limit_of(resource).is_some()
            || is_duplicate(kind, resource)
            || is_paused(resource)
            || resource.is_deleting()
            || HARMLESS.iter().any(|it| resource.has_reason(*it))
        {
            return Self::ChangesWait;
        }
        if resource.ready() == Some("True") {
            let is_current = resource.observed_generation() == Some(resource.metadata.generation);
            return if is_current { Self::Serving } else { Self::ChangesWait };
        }
        Self::down_if(!was_written(kind, resource) || resource.has_reason(Reason::NotFound))
    }

    const fn down_if(is_down: bool) -> Self {
        if is_down { Self::Down } else { Self::ChangesWait }
    }
}

fn message(resource: &Resource) -> &str {
    resource.condition().map_or("", |condition| as_text(&condition["message"]))
}

/// Returns the message of a resource that waits for the rate limit. Its reason depends on the kind, and on whether it was Ready.
#[must_use]
pub fn rate_limit_of(resource: &Resource) -> Option<&str> {
    has_remark(resource, Remark::RateLimited).then(|| message(resource))
}

/// Whether the object that a resource asks for exists, but is another resource's or was made by hand.
fn is_duplicate(kind: &Kind, resource: &Resource) -> bool {
    // A create that Cloudflare has refused collides with a different object, such as an address with a CNAME.
    (resource.has_reason(Reason::AlreadyExists) || resource.has_reason(kind.identity.conflict))
        && !has_remark(resource, Remark::Collision)
}

/// Whether a resource has had an object in Cloudflare. A DNSPublisher has none, but counts the hosts that it has written.
#[must_use]
pub fn was_written(kind: &Kind, resource: &Resource) -> bool {
    kind.shown_id(resource).is_some() || resource.status.get("hosts").is_some()
}

/// Returns the hosts that are down because of a resource. `zone` is the Zone that it refers to, or an empty resource.
#[must_use]
pub fn down_hosts(kind: &'static Kind, resource: &Resource, zone: &Resource) -> Vec<DownHost> {
    let Some(condition) =
        resource.condition().filter(|_| Verdict::of_resource(kind, resource) == Verdict::Down)
    else {
        return Vec::new();
    };
    let text = |field: &str| as_text(&condition[field]);
    let Some(reason) = Reason::named(text("reason")) else { return Vec::new() };
    let down = |host| DownHost {
        object: MemberId::new(kind, resource.key()),
        host,
        reason,
        message: text("message").to_owned(),
    };
    (kind.hooks.exposure.serves)(resource, zone).into_iter().map(down).collect()
}
