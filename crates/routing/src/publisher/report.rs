//! Collects the results of a DNSPublisher's zones for its status and Events.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinds::Reason;
use model::dns::published::PublishedRecords;
use model::dns::zone::{Zone, zone_of};
use model::finding::{Finding, Scope};
use model::hold::Detail;
use model::limits::POLL_INTERVAL_MAX;
use model::published::{FilterState, Problem, Published, takes_host_down};
use model::{Event, Hold, MemberId, listed};

use super::config_maps::CONFIG_MAP;
use super::memory::{Memory, digest};
use super::publication::Publication;
use super::source::Source;
use super::{hosts, unmatched};
use crate::types::events::{annotations, resolved};

/// Warnings by their object and their digest.
type Warnings = BTreeMap<MemberId, BTreeMap<u64, Event>>;

/// Returns an Event for each Warning that has ceased to apply.
fn ended(before: &Warnings, now: &Warnings) -> Vec<(MemberId, Event)> {
    let (mut events, none) = (Vec::new(), BTreeMap::new());
    for (object, warnings) in before {
        let current = now.get(object).unwrap_or(&none);
        let standing = LazyCell::new(|| annotations(current.values()));
        let gone = warnings.iter().filter(|(id, _)| !current.contains_key(id));
        events.extend(gone.map(|(_, warning)| (object.clone(), resolved(warning, &standing))));
    }
    events
}

impl Publication {
    /// Returns the result, and the Events for the Warnings that are new or have ended. `failure` is the first error of a zone.
    pub fn finish(self, memory: &mut Memory, failure: Option<Hold>) -> (Published, Vec<(MemberId, Event)>) {
        let (mut problems, mut seen, mut reported) = (Vec::new(), BTreeSet::new(), Warnings::new());
        let (mut events, filters) = (Vec::new(), self.filter_state(memory));
        let mut found = self.problems(memory, &filters);
        let unserved =
            failure.as_ref().map(|failure| self.unserved(memory, failure, &found)).unwrap_or_default();
        let replaces_problems = std::mem::replace(&mut memory.has_unserved, !unserved.is_empty());
        found.extend(unserved);
        for problem in found {
            let id = digest(&(problem.object.as_ref().map(ToString::to_string), &problem.message));
            if !seen.insert(id) {
                continue;
            }
            if let Some(object) = &problem.object {
                let scope = if problem.host.is_empty() { Scope::All } else { Scope::host(&problem.host) };
                let finding = Some(Box::new(Finding::new(problem.reason, scope)));
                let warning = Event { finding, ..Event::warning(problem.reason, &problem.message) };
                let is_new = memory.reported.get(object).is_none_or(|before| !before.contains_key(&id));
                events.extend(is_new.then(|| (object.clone(), warning.clone())));
                reported.entry(object.clone()).or_default().insert(id, warning);
            }
            problems.push(problem);
        }
        self.judge(memory, &mut problems);
        let recheck = self.recheck(memory, &problems);
        let mut published = Published {
            hosts: failure.is_none().then(|| memory.zones.values().map(|zone| zone.published).sum()),
            hold: failure.or_else(|| self.hold(memory, &problems)),
            records: memory.published.as_ref().map(PublishedRecords::to_status),
            recheck,
            filters,
            problems,
            replaces_problems,
            is_preview: self.inputs.is_preview,
            asked: None,
        };
        if published.has_problems_listed() && !self.inputs.is_preview {
            published.asked = Some(hosts::with_problems(&self.inputs.sources, &published.problems).into());
        }
        let ended = ended(&memory.reported, &reported);
        memory.has_recovered |= !ended.is_empty();
        events.splice(..0, ended);
        memory.reported = reported;
        memory.recheck = recheck.map(|delay| self.inputs.now + delay);
        (published, events)
    }

    /// Like [`Self::finish`], for a reconcile that could not list the zones. It goes by those of earlier reconciles.
    pub fn finish_without_zones(
        mut self,
        memory: &mut Memory,
        failure: Hold,
    ) -> (Published, Vec<(MemberId, Event)>) {
        let zones = memory.zones.iter().map(|(id, zone)| Zone { id: id.clone(), name: zone.name.clone() });
        self.zones = zones.collect();
        if !memory.has_unserved && self.unserved(memory, &failure, &[]).is_empty() {
            return (failure.into(), Vec::new());
        }
        self.finish(memory, Some(failure))
    }

    /// Returns a problem for each host that a failure leaves without a record, unless it is among the `known` ones.
    fn unserved(&self, memory: &Memory, failure: &Hold, known: &[Problem]) -> Vec<Problem> {
        if failure.is(Detail::RateLimited) || self.inputs.is_observed || self.inputs.is_preview {
            return Vec::new();
        }
        let known = BTreeSet::from_iter(known.iter().map(|problem| &problem.host));
        let lacks_record = |host: &String| {
            let last = zone_of(host, &self.zones).and_then(|zone| memory.zones.get(&zone.id));
            last.is_some_and(|last| last.lacks_record(host))
        };
        let text = "it has no record yet, because its zone cannot be read or written; see the Ready condition of the DNSPublisher";
        let mut problems = Vec::new();
        for source in self.inputs.sources.iter().filter(|source| !source.is_observed) {
            for host in source.addresses().map(|set| &set.host) {
                if !known.contains(host) && !self.inputs.route_hosts.contains_key(host) && lacks_record(host)
                {
                    problems.push(source.problem(host, Reason::CloudflareSyncFailed, text));
                }
            }
        }
        problems
    }

    /// Marks the problems that take a host down, and moves them to the front.
    fn judge(&self, memory: &Memory, problems: &mut [Problem]) {
        if problems.is_empty() || self.inputs.is_observed {
            return;
        }
        let (mut asked, mut invalid) = (BTreeSet::new(), BTreeSet::new());
        for source in self.inputs.sources.iter().filter(|source| !source.is_observed) {
            asked.extend(source.addresses().map(|set| (Some(source.key.member()), &set.host)));
            invalid.extend(source.invalid_hosts.iter().map(|host| (Some(source.key.member()), host)));
        }
        for problem in problems.iter_mut() {
            let has_records = memory.zones.values().any(|zone| {
                zone.held.contains_key(&problem.host) || zone.resolved_by_others.contains(&problem.host)
            });
            let subject = (problem.object.clone(), &problem.host);
            problem.is_down = invalid.contains(&subject)
                || asked.contains(&subject) && !has_records && takes_host_down(problem.reason);
        }
        problems.sort_by_key(|problem| !problem.is_down);
    }

    fn filter_state(&self, memory: &Memory) -> FilterState {
        if !self.inputs.settings.is_sync() {
            return FilterState::Harmless;
        }
        let kept = Vec::from_iter(memory.zones.values().flat_map(|zone| &zone.hidden).cloned());
        let is_compared = |zone: &Zone| {
            memory.zones.get(&zone.id).is_some_and(|last| last.digest == Some(self.zone_digest(zone)))
        };
        if !kept.is_empty() && !self.inputs.hidden.is_empty() {
            FilterState::Held(self.inputs.hidden.warning(&kept))
        } else if self.inputs.unreadable.is_none() && self.zones.iter().all(is_compared) {
            FilterState::Applied
        } else {
            FilterState::Unknown
        }
    }

    fn problems(&self, memory: &Memory, state: &FilterState) -> Vec<Problem> {
        let (mut problems, mut filters) = (Vec::new(), self.inputs.unmatched.clone());
        if let FilterState::Held(warning) = state {
            problems.push(Problem::new(None, "", Reason::AnnotationNotEnforced, warning));
            filters.retain(|message| !self.inputs.hidden.includes(message));
        }
        if self.zones.is_empty() {
            let message =
                "no zone that the token can access matches spec.domains and spec.zoneIDs; correct them";
            problems.push(Problem::new(None, "", Reason::ZoneNotFound, message));
        } else {
            filters.extend(unmatched::in_account(&self.inputs.settings, &self.zones));
        }
        problems.extend(memory.zones.values().flat_map(|zone| &zone.problems).cloned());
        // With `zoneIDs`, the hosts of other zones are left out on purpose.
        let uses_all_zones = self.inputs.settings.spec.zone_ids.is_empty();
        for source in &self.inputs.sources {
            // A list reports such names itself, because they stop its deletions.
            let is_list = source.key.kind == CONFIG_MAP.kind;
            for set in &source.sets {
                if uses_all_zones && !is_list && zone_of(&set.host, &self.zones).is_none() {
                    let message = "it is in no zone that the token can access; correct it, or leave it out with spec.domains of the DNSPublisher";
                    problems.push(source.problem(&set.host, Reason::ZoneNotFound, message));
                }
            }
            if !self.is_served_by_tunnel(source) {
                problems.extend(source.problems.iter().cloned());
            }
        }
        problems
            .extend(filters.iter().map(|text| Problem::new(None, "", Reason::AnnotationNotEnforced, text)));
        problems
    }

    /// Returns true if the object is a route whose hosts all go through a tunnel, so that the publisher has no part in it.
    fn is_served_by_tunnel(&self, source: &Source) -> bool {
        source.hosts().next().is_some()
            && source.hosts().all(|host| self.inputs.route_hosts.get(host) == Some(&source.key))
    }

    /// Returns why the publisher is not Ready although no zone has failed.
    fn hold(&self, memory: &Memory, problems: &[Problem]) -> Option<Hold> {
        let first = |reasons: &[Reason]| problems.iter().find(|problem| reasons.contains(&problem.reason));
        if let Some(why) = &self.inputs.unreadable {
            return Some(Hold::new(
                Reason::SourceUnavailable,
                format!("no record is deleted, because {why}"),
            ));
        }
        // During a take-over, this usually means that a setting of external-dns was copied wrongly.
        if self.inputs.is_observed
            && !memory.zones.values().any(|zone| zone.has_own)
            && let Some(problem) = first(&[Reason::DNSRecordConflict, Reason::ZoneNotFound])
        {
            let message = format!(
                "no record is this publisher's, so check spec.registry and spec.domains; {}",
                problem.message
            );
            return Some(Hold::new(Reason::DriftDetected, message));
        }
        let differences = Vec::from_iter(memory.zones.values().flat_map(|zone| &zone.differences).cloned());
        if !differences.is_empty() {
            let message = format!(
                "kflare would {}; nothing is written while the DNSPublisher is observed",
                listed(&differences)
            );
            return Some(Hold::new(Reason::DriftDetected, message));
        }
        first(&[Reason::AccessApplicationNotReady])
            .map(|problem| Hold::new(problem.reason, &*problem.message))
    }

    /// Returns the delay until a zone, or the list of zones, must be read again.
    fn recheck(&self, memory: &Memory, problems: &[Problem]) -> Option<Duration> {
        let due = memory.zones.values().filter_map(|zone| zone.due);
        let mut delays = Vec::from_iter(due.map(|due| due.saturating_sub(self.inputs.now)));
        // No event signals that a zone was added in the dashboard.
        if problems.iter().any(|problem| problem.reason == Reason::ZoneNotFound) {
            delays.push(POLL_INTERVAL_MAX);
        }
        delays.into_iter().min()
    }
}
