//! Follows a host with declared and with live facts, and returns the differences.

use std::collections::{BTreeMap, BTreeSet};

use kinds::{Reason, names};
use model::MemberId;
use model::finding::{Entry, Finding, Impact, Scope, Step};
use model::policy::BEFORE_RESUMING;

use crate::access::Access;
use crate::causes::is_shared;
use crate::facts::Facts;
use crate::follow::Follower;
use crate::link::{Found, Link, Repair};
use crate::live::Live;
use crate::result::{Host, Trace};

/// A way in which Cloudflare does not serve a host as the cluster says.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Difference {
    /// The object that asks for the host at that step.
    pub object: MemberId,
    /// What it means for visitors. Its scope is left open, so that the differences of many hosts can be equal.
    pub finding: Finding,
    /// The difference and its repair. It names neither the host nor the object.
    pub message: String,
}

/// The two traces of a host.
#[derive(Debug)]
pub struct Comparison {
    /// What the cluster alone says.
    pub declared: Host,
    /// What Cloudflare shows.
    pub live: Host,
    /// What the former lacks.
    pub differences: Vec<Difference>,
}

/// Compares a host with Cloudflare. The facts must not include an earlier host check.
#[must_use]
pub fn compare(facts: &Facts, live: &Live, name: &str) -> Comparison {
    let ((follower, declared), (_, actual)) =
        (Follower::start(facts, None, name), Follower::start(facts, Some(live), name));
    // An exact path and a prefix can have the same start, and treat their requests differently.
    let by_start = declared.paths.iter().rev().map(|trace| ((&trace.start, trace.is_exact), trace));
    let by_start = BTreeMap::from_iter(by_start);
    let paths = Vec::from_iter(actual.paths.iter().filter(|trace| !trace.start.is_empty()));
    let mut starts: BTreeMap<Difference, BTreeSet<&str>> = BTreeMap::new();
    for trace in &paths {
        let added;
        let same = by_start.get(&(&trace.start, trace.is_exact));
        let said = match same.or(by_start.get(&(&trace.start, !trace.is_exact))) {
            Some(said) => Some(*said),
            None => {
                added = follower.at(&trace.start);
                added.paths.first()
            }
        };
        for difference in said.map(|said| differences(facts, name, said, trace)).unwrap_or_default() {
            starts.entry(difference).or_default().insert(&trace.start);
        }
    }
    let all = BTreeSet::from_iter(paths.iter().map(|trace| trace.start.as_str()));
    let mut differences = Vec::new();
    for (difference, starts) in starts {
        if starts == all {
            differences.push(difference);
            continue;
        }
        for start in starts {
            let finding = Finding { path: Some(start.to_owned()), ..difference.finding.clone() };
            differences.push(Difference { finding, ..difference.clone() });
        }
    }
    Comparison { declared, live: actual, differences }
}

/// Returns what the trace of a path in Cloudflare adds to the declared one.
fn differences(facts: &Facts, host: &str, declared: &Trace, actual: &Trace) -> Vec<Difference> {
    let outages =
        Vec::from_iter(declared.links.iter().filter_map(|link| Some((link.step, link.health.outage?))));
    // What kflare has failed to write is missing in Cloudflare too, and its own report knows the cause.
    let is_explained = outages.iter().any(|(step, reason)| *step != Step::Service && !is_shared(*reason));
    let is_new = |found: &Found| match found.finding.reason {
        Reason::LoginChanged => true,
        _ => !is_explained && outages.iter().all(|(step, _)| *step != found.finding.step),
    };
    let is_certain = actual.entry != Entry::Unknown
        && (actual.entry < Entry::Login
            || actual.own_access() == Access::of(actual.entry)
            || host.starts_with('*'));
    let entry = (actual.entry != declared.entry && is_certain).then_some(actual.entry);
    let mut all = Vec::new();
    for link in &actual.links {
        let Some(found) = link.found.as_deref().filter(|found| is_new(found)) else { continue };
        let Some(object) = link.object.as_ref().or(actual.asked_by.as_ref()) else { continue };
        let entry = match found.finding.reason {
            Reason::LoginChanged => Some(actual.entry),
            _ if link.step == Step::Access => entry,
            _ => None,
        };
        let finding = Finding { entry, ..found.finding.clone() };
        all.push(Difference { object: object.clone(), finding, message: with_repair(facts, found, object) });
    }
    let login = actual.links.iter().find(|link| link.step == Step::Access);
    if let Some(entry) = entry
        && all.iter().all(|difference| difference.finding.entry.is_none())
    {
        all.extend(of_entry(entry, login, actual));
    }
    all
}

/// Tells the commands who may enter, where the manifests do not show it.
fn of_entry(entry: Entry, login: Option<&Link>, trace: &Trace) -> Option<Difference> {
    let object = login.and_then(|link| link.object.as_ref()).or(trace.asked_by.as_ref())?;
    let message = match entry {
        Entry::Public => "in Cloudflare, it needs no login",
        Entry::Anybody => "in Cloudflare, anybody with a mail address can log in",
        Entry::Login | Entry::Unknown => "in Cloudflare, it is behind a login",
        Entry::Nobody => "in Cloudflare, its login admits nobody",
    };
    let usual = Finding::new(Reason::LoginChanged, Scope::All);
    let finding = Finding { step: Step::Access, impact: Impact::Advice, entry: Some(entry), ..usual };
    Some(Difference { object: object.clone(), finding, message: message.to_owned() })
}

fn with_repair(facts: &Facts, Found { message, repair, .. }: &Found, own: &MemberId) -> String {
    let (object, name) = match repair {
        Repair::None => return message.clone(),
        Repair::Own => (own, format!("the {}", own.kind)),
        Repair::Other(other) => (other, other.to_string()),
    };
    if facts.paused.contains(object) {
        return format!(
            "{message}; that stays while {name} has annotation {}; {BEFORE_RESUMING}",
            names::PAUSED
        );
    }
    if facts.surroundings.has_frozen_account {
        return format!("{message}; kflare restores it unless its account is frozen");
    }
    format!(
        "{message}; to restore it, set annotation {} on {name} to a new value, or to keep the change, set {}",
        names::RECONCILE_AT,
        names::PAUSED
    )
}
