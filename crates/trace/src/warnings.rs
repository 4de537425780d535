//! Indexes the Warnings of one route by host, so that tracing one of its hosts does not read those of all others.

use std::collections::BTreeMap;

use kinds::Reason;
use model::finding::{Finding, Impact, Scope};

use crate::health::STILL_SERVED;
use crate::state::{Health, State};

/// A Warning about a route, or the state of a standby.
#[derive(Clone, Debug)]
pub(super) struct Warning {
    pub(super) reason: Reason,
    pub(super) finding: Finding,
    pub(super) message: String,
}

impl Warning {
    /// Whether it takes a host down that it concerns.
    pub(super) fn is_outage(&self, host: &str, was_served: bool) -> bool {
        match self.finding.impact {
            _ if self.finding.unserved.binary_search_by(|name| name.as_str().cmp(host)).is_ok() => true,
            Impact::Error | Impact::ZonePending => true,
            Impact::Unapplied => !was_served,
            Impact::Advice | Impact::Elsewhere | Impact::Waits => false,
        }
    }

    /// Judges a host that it concerns, with this text.
    pub(super) fn judge(&self, host: &str, was_served: bool, why: &str) -> Health {
        match self.finding.impact {
            _ if self.is_outage(host, was_served) => Health::down(self.finding.reason, why),
            Impact::Waits | Impact::Unapplied if was_served => {
                State::Warning.because(format!("{STILL_SERVED}{why}"))
            }
            _ => State::Warning.because(why),
        }
    }

    /// Judges a host that it concerns, with its reason and message.
    pub(super) fn health(&self, host: &str, was_served: bool) -> Health {
        self.judge(host, was_served, &format!("{}: {}", self.reason.name(), self.message))
    }
}

/// Warnings, in the order in which they were added.
#[derive(Debug, Default)]
pub(super) struct Warnings {
    all: Vec<Warning>,
    /// The positions of those that name each host. Those that name none are under the empty name.
    by_host: BTreeMap<String, Vec<usize>>,
}

impl Warnings {
    pub(super) fn add(&mut self, mut warning: Warning) {
        warning.finding.unserved.sort();
        let hosts = match &warning.finding.scope {
            Scope::Hosts(hosts) => hosts.clone(),
            Scope::All | Scope::Zone(_) => vec![String::new()],
        };
        for host in hosts {
            self.by_host.entry(host).or_default().push(self.all.len());
        }
        // Most routes have at most one, and a vector starts with room for four.
        self.all.reserve_exact(self.all.is_empty().into());
        self.all.push(warning);
    }

    pub(super) fn all(&self) -> &[Warning] {
        &self.all
    }

    /// Returns those that concern this host.
    pub(super) fn of(&self, host: &str) -> Vec<&Warning> {
        let listed = [host, ""].into_iter().filter_map(|name| self.by_host.get(name));
        let mut positions = Vec::from_iter(listed.flatten());
        positions.sort_unstable();
        positions.dedup();
        let all = positions.into_iter().map(|position| &self.all[*position]);
        all.filter(|warning| warning.finding.scope.includes(host)).collect()
    }
}
