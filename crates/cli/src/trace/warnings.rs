//! Indexes the Warnings of one route by host, so that tracing one of its hosts does not read those of all others.

use std::collections::BTreeMap;

use kinds::Reason;
use plan::model::Verdict;

use super::health::judged;
use super::report::Health;
use crate::cluster::legacy;

/// Reasons and messages, in the order in which they were added.
#[derive(Default)]
pub(super) struct Warnings {
    all: Vec<(Reason, String)>,
    /// The positions of those that name each host. Those that name none are under the empty name.
    by_host: BTreeMap<String, Vec<usize>>,
}

impl Warnings {
    pub(super) fn add(&mut self, reason: Reason, message: String) {
        let mut hosts = legacy::finding(reason, &message).scope.named().to_vec();
        hosts.extend(hosts.is_empty().then(String::new));
        for host in hosts {
            self.by_host.entry(host).or_default().push(self.all.len());
        }
        self.all.push((reason, message));
    }

    pub(super) fn first(&self) -> Option<(Reason, &str)> {
        self.all.first().map(|(reason, message)| (*reason, message.as_str()))
    }

    /// Returns those that concern this host, or no particular one.
    pub(super) fn of(&self, host: &str) -> Vec<(Reason, &str)> {
        let mut positions =
            Vec::from_iter([host, ""].into_iter().filter_map(|it| self.by_host.get(it)).flatten());
        positions.sort_unstable();
        positions.dedup();
        let all = positions.into_iter().map(|at| (self.all[*at].0, self.all[*at].1.as_str()));
        all.filter(|(reason, message)| legacy::finding(*reason, message).scope.includes(host)).collect()
    }
}

/// What a route's Warning means for the hosts that it concerns.
pub(super) fn health((reason, message): (Reason, &str), was_served: bool) -> Health {
    judged(
        Verdict::of_warning(&legacy::finding(reason, message), was_served),
        was_served,
        &format!("{}: {message}", reason.name()),
    )
}
