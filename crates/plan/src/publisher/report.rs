//! Collects the results of a DNSPublisher's zones for its status and Events.

use std::collections::BTreeSet;

use kinds::Reason;

use super::publication::{Memory, Publication, digest};
use crate::dns::zone::zone_of;
use crate::limits::POLL_INTERVAL_MAX;
use crate::model::published::{Problem, Published};
use crate::model::{Event, Hold, MemberId, listed};

impl Publication {
    fn problems(&self, memory: &Memory) -> Vec<Problem> {
        let mut problems = Vec::from_iter(memory.zones.values().flat_map(|it| it.problems.iter().cloned()));
        for source in &self.sources {
            let without_zone = source.sets.iter().filter(|it| {
                self.settings.spec.zone_ids.is_empty() && zone_of(&it.host, &self.zones).is_none()
            });
            let message = "it is in no zone that the token can access; correct it, or leave it out with spec.domains of the DNSPublisher";
            problems.extend(
                without_zone.map(|it| source.problem(&it.host, Reason::ZoneNotFound, message.to_owned())),
            );
            let is_tunnels = source.hosts().all(|host| self.tunnel_hosts.get(host) == Some(&source.key));
            problems.extend(
                source.problems.iter().filter(|_| !is_tunnels || source.hosts().next().is_none()).cloned(),
            );
        }
        if self.zones.is_empty() {
            let message =
                "no zone that the token can access matches spec.domains and spec.zoneIDs; correct them"
                    .to_owned();
            problems.insert(
                0,
                Problem { object: None, host: String::new(), reason: Reason::ZoneNotFound, message },
            );
        }
        problems
    }

    /// Returns the result, and the Warnings that are new. `failure` is the first error of a zone.
    pub fn finish(self, memory: &mut Memory, failure: Option<Hold>) -> (Published, Vec<(MemberId, Event)>) {
        let (zones, mut problems) = (|| memory.zones.values(), self.problems(memory));
        let mut reported = BTreeSet::new();
        problems.retain(|it| {
            reported.insert(digest(&(it.object.as_ref().map(ToString::to_string), &it.message)))
        });
        let is_new = |it: &&Problem| {
            !memory.reported.contains(&digest(&(it.object.as_ref().map(ToString::to_string), &it.message)))
        };
        let events = problems
            .iter()
            .filter(is_new)
            .filter_map(|it| Some((it.object.clone()?, Event::warning(it.reason, &it.message))))
            .collect();
        let differences = Vec::from_iter(zones().flat_map(|it| it.differences.iter().cloned()));
        let drift = (!differences.is_empty()).then(|| {
            let message = format!(
                "kflare would {}; nothing is written while the DNSPublisher is observed",
                listed(&differences)
            );
            Hold::new(Reason::DriftDetected, message)
        });
        let is_unowned =
            |it: &&Problem| [Reason::DNSRecordConflict, Reason::ZoneNotFound].contains(&it.reason);
        let mismatch = problems
            .iter()
            .find(is_unowned)
            .filter(|_| self.is_observed && !zones().any(|it| it.has_own))
            .map(|it| {
                Hold::new(
                    Reason::DriftDetected,
                    format!(
                        "no record is this publisher's, so check spec.registry and spec.domains; {}",
                        it.message
                    ),
                )
            });
        let awaited = problems
            .iter()
            .find(|it| it.reason == Reason::AccessApplicationNotReady)
            .map(|it| Hold::new(it.reason, &*it.message));
        let polls = problems.iter().any(|it| it.reason == Reason::ZoneNotFound).then_some(POLL_INTERVAL_MAX);
        let published = Published {
            hosts: failure.is_none().then(|| zones().map(|it| it.published).sum()),
            recheck: zones().filter_map(|it| it.due).map(|it| it.saturating_sub(self.now)).chain(polls).min(),
            hold: failure.or(mismatch).or(drift).or(awaited),
            problems,
        };
        (memory.reported, memory.recheck) = (reported, published.recheck.map(|after| self.now + after));
        (published, events)
    }
}

impl From<Hold> for Published {
    fn from(hold: Hold) -> Self {
        Self { hold: Some(hold), ..Self::default() }
    }
}
