//! Defines the result of a host check, and applies it to a trace with declared facts.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kinds::Reason;
use kinds::hooks::domain_name::is_below;
use model::finding::{Finding, Impact, Step};
use model::limits::{HOST_CHECK_BYTES_MAX, HOST_CHECK_INTERVALS};
use model::{Event, MemberId};
use serde::{Deserialize, Serialize};

use crate::link::{Link, link_at};
use crate::site::SeenSite;
use crate::state::{Health, State};

/// What a check could not read in Cloudflare or in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unread {
    /// The step that it says nothing about.
    pub step: Step,
    /// The name of the only zone that this concerns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
    /// The cause, for people.
    pub message: String,
}

impl Unread {
    pub(super) fn concerns(&self, host: &str) -> bool {
        self.zone.as_ref().is_none_or(|zone| is_below(host, zone))
    }

    fn hides(&self, step: Step) -> bool {
        match self.step {
            Step::Zone => true,
            Step::Tunnel => [Step::Tunnel, Step::Route].contains(&step),
            Step::Balancer => [Step::Balancer, Step::Pool].contains(&step),
            own => own == step,
        }
    }
}

/// The state of one of the cluster's tunnels in Cloudflare.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum TunnelState {
    /// It has a connection, although its Tunnel says otherwise.
    Connected,
    /// It has none.
    Down,
    /// It no longer exists.
    Deleted,
}

/// The state of a zone that is paused. Any other is its status in Cloudflare.
pub(super) const PAUSED: &str = "paused";
pub(super) const ACTIVE: &str = "active";

/// The summary of a host check. The Lease stores it as JSON in the annotation `kflare.dev/host-check`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct HostCheck {
    /// When it began.
    pub time: Timestamp,
    /// The time until the next regular one.
    pub interval_seconds: u64,
    /// What it could not read.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unread: Vec<Unread>,
    /// What it has left out because the token may not read it, although no manifest needs that. It is no warning.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skipped: Option<String>,
    /// The state of each zone that is not active, or whose Zone says so wrongly, by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub zones: BTreeMap<String, String>,
    /// The same for the tunnels, by ID.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub tunnels: BTreeMap<String, TunnelState>,
    /// The Workers, Pages projects and buckets that have an open address. Those that bypass a login come first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub sites: Vec<SeenSite>,
    /// The number of its Warnings, including those that got no Event.
    pub findings: usize,
    /// Whether the lists were cut to fit into the annotation.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub truncated: bool,
}

impl HostCheck {
    /// Returns the value of the annotation, which is at most [`HOST_CHECK_BYTES_MAX`] long.
    #[must_use]
    pub fn to_annotation(&self) -> String {
        let mut stored = self.clone();
        loop {
            let text = serde_json::to_string(&stored).unwrap_or_default();
            if text.len() <= HOST_CHECK_BYTES_MAX {
                return text;
            }
            if stored.skipped.take().is_some() {
                continue;
            }
            // Without the others, no verdict on a login changes.
            if let Some(site) = stored.sites.pop() {
                stored.truncated |= site.bypasses_login;
                continue;
            }
            stored.truncated = true;
            // One cause of a failure says enough, and is worth less than an outage.
            if stored.unread.len() > 1 {
                stored.unread.truncate(1);
            } else if stored.zones.pop_last().is_none() && stored.tunnels.pop_last().is_none() {
                stored.unread.clear();
            }
        }
    }

    /// Reads the annotation. Returns `None` for a value that this release does not know.
    #[must_use]
    pub fn from_annotation(value: &str) -> Option<Self> {
        serde_json::from_str(value).ok()
    }

    /// The time for which it counts.
    #[must_use]
    pub const fn lifetime(&self) -> Duration {
        Duration::from_secs(self.interval_seconds.saturating_mul(HOST_CHECK_INTERVALS))
    }

    /// Its age at that time.
    #[must_use]
    pub fn age(&self, now: Timestamp) -> Duration {
        Duration::try_from(now.duration_since(self.time)).unwrap_or_default()
    }
}

/// The result of a host check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Checked {
    /// `None` if there was none, or the Lease cannot be read.
    pub summary: Option<HostCheck>,
    /// Its findings, each with the object that it is about.
    pub findings: Vec<(MemberId, Event)>,
    /// Whether it is too old or not known in full, so that a link without a finding is not confirmed.
    pub is_in_doubt: bool,
}

/// A host check, indexed by hostname.
#[derive(Debug, Default)]
pub(super) struct Findings {
    pub(super) check: Arc<Checked>,
    /// The positions of each host's findings.
    pub(super) by_host: BTreeMap<String, Vec<usize>>,
}

/// One finding of a host check.
#[derive(Clone, Copy)]
pub(super) struct CheckFinding<'f> {
    pub(super) object: &'f MemberId,
    pub(super) finding: &'f Finding,
    pub(super) message: &'f str,
}

impl Findings {
    /// Returns the findings about a host by the start of their paths, or under `None` if they are about all.
    pub(super) fn of(&self, host: &str) -> BTreeMap<Option<&str>, Vec<CheckFinding<'_>>> {
        let mut by_path = BTreeMap::<_, Vec<_>>::new();
        for (object, event) in
            self.by_host.get(host).into_iter().flatten().map(|position| &self.check.findings[*position])
        {
            let Some(finding) = event.finding.as_deref() else { continue };
            by_path.entry(finding.path.as_deref()).or_default().push(CheckFinding {
                object,
                finding,
                message: &event.note,
            });
        }
        by_path
    }

    /// Whether a recent check has seen this step of a host. `None` if there is no check.
    pub(super) fn confirms(&self, step: Step, host: &str) -> Option<bool> {
        let is_hidden = |unread: &Unread| unread.hides(step) && unread.concerns(host);
        Some(!self.check.summary.as_ref()?.unread.iter().any(is_hidden) && !self.check.is_in_doubt)
    }

    /// Takes the mark `ok` from each link in Cloudflare that the check should have confirmed, but has not.
    pub(super) fn mark_unconfirmed(&self, host: &str, links: &mut [Link]) {
        const CHECKED: [Step; 7] =
            [Step::Zone, Step::DNS, Step::Balancer, Step::Pool, Step::Access, Step::Tunnel, Step::Route];
        for link in links.iter_mut().filter(|link| link.health.state == State::Ok) {
            if CHECKED.contains(&link.step) && self.confirms(link.step, host) == Some(false) {
                link.health.state = State::Unchecked;
            }
        }
    }
}

impl CheckFinding<'_> {
    /// Whether it says that the host is more open than its application.
    pub(super) fn is_opening(self) -> bool {
        self.finding.impact == Impact::Waits && self.finding.reason == Reason::LoginChanged
    }

    /// Adds it to the link of its step, or as a link of its own.
    pub(super) fn apply(self, links: &mut Vec<Link>) {
        let Finding { step, reason, impact, tunnel, .. } = self.finding;
        let health = match impact {
            Impact::Error => Health::down(*reason, self.message),
            Impact::Advice => State::Ok.because(self.message),
            _ if self.is_opening() => State::Broken.because(self.message),
            _ => State::Warning.because(self.message),
        };
        let link = link_at(links, *step);
        let worst = health.clone().or_worse([link.health.clone()]);
        if worst == health {
            (link.health, link.object, link.tunnel) = (health, Some(self.object.clone()), tunnel.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_annotation_keeps_its_form() {
        let stored = r#"{"time":"2027-01-01T00:00:00Z","intervalSeconds":300,"unread":[{"step":"DNS","zone":"example.org","message":"m"}],"zones":{"example.com":"paused"},"tunnels":{"id":"down"},"findings":2}"#;
        let check = HostCheck::from_annotation(stored).unwrap();
        assert_eq!((check.to_annotation().as_str(), check.lifetime().as_secs()), (stored, 900));
    }

    #[test]
    fn an_annotation_that_does_not_fit_says_so() {
        let unread = Unread { step: Step::DNS, zone: None, message: "m".repeat(500) };
        let zones = (0..500).map(|number| (format!("example-{number}.com"), PAUSED.to_owned())).collect();
        let stored = HostCheck { unread: vec![unread; 50], zones, ..HostCheck::default() }.to_annotation();
        let check = HostCheck::from_annotation(&stored).unwrap();
        assert!(stored.len() <= HOST_CHECK_BYTES_MAX && check.truncated && check.zones.len() > 100);
    }
}
