//! Says what an edit changes for visitors, by following each host before and after it.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::causes::is_shared;
use super::facts::Facts;
use super::follow::Follower;
use super::live::Live;
use super::result::{Access, Link, Outcome, Trace};
use crate::model::finding::{Entry, Step};
use crate::routing::index::TunnelSource;

/// What happens to a host, the most harmful first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Effect {
    /// Its visitors get an error that no manifest asks for.
    Down,
    /// It needs no login any more.
    Public,
    /// It still has a login, but more people pass it.
    AdmitsMore,
    /// It is no longer served, because no manifest asks for it or one denies everyone.
    Withdrawn,
}

/// What an edit changes for the visitors of a host. Its serialized form is part of the output of `kflare plan -o json`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct VisitorChange {
    /// What happens.
    pub effect: Effect,
    /// The hostname.
    pub host: String,
    /// The path, unless all have the same change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// Who may enter now.
    pub entry_before: Entry,
    /// Who may enter afterwards.
    pub entry_after: Entry,
    /// The cause, for people.
    pub message: String,
}

/// The cluster and Cloudflare at one time.
#[derive(Clone, Copy)]
pub struct Moment<'m> {
    /// What the cluster declares.
    pub facts: &'m Facts,
    /// What Cloudflare has.
    pub live: &'m Live,
}

/// The requests of one host at one moment.
struct Traces<'m> {
    follower: Follower<'m>,
    /// The worst trace of each path that a manifest asks for, by its start.
    asked: BTreeMap<String, Trace>,
}

impl<'m> Traces<'m> {
    fn new(moment: Moment<'m>, host: &'m str) -> Self {
        let (follower, whole) = Follower::start(moment.facts, Some(moment.live), host);
        Self { follower, asked: worst_by_start(whole.paths) }
    }

    /// Returns the worst trace of a path, and whether a manifest asks for that path.
    fn at(&self, start: &str) -> Option<(Trace, bool)> {
        match self.asked.get(start) {
            Some(trace) => Some((trace.clone(), true)),
            None => Some((worst_by_start(self.follower.at(start).paths).remove(start)?, false)),
        }
    }
}

fn worst_by_start(traces: Vec<Trace>) -> BTreeMap<String, Trace> {
    let mut worst = BTreeMap::<String, Trace>::new();
    for trace in traces.into_iter().filter(|trace| !trace.start.is_empty()) {
        let is_worse = |known: &Trace| trace.outcome == Outcome::Error && known.outcome != Outcome::Error;
        if worst.get(&trace.start).is_none_or(is_worse) {
            worst.insert(trace.start.clone(), trace);
        }
    }
    worst
}

impl Moment<'_> {
    fn lists(self, host: &str) -> bool {
        self.facts.hosts.get(host).is_some_and(|named| named.is_listed)
    }

    fn uses_default_tunnel(self, host: &str) -> bool {
        let mut routes = self.facts.hosts.get(host).into_iter().flat_map(|named| &named.routes);
        routes.any(|route| route.tunnel == TunnelSource::Default)
    }
}

/// Returns the hosts that go down, are withdrawn or admit more people. Without `has_default_tunnel`, the dry run has not
/// written the rules of that tunnel, so its hosts are left out.
#[must_use]
pub fn visitor_changes(
    before: Moment<'_>,
    after: Moment<'_>,
    has_default_tunnel: bool,
) -> Vec<VisitorChange> {
    // A record that was made in the dashboard may lead through an alias or a tunnel that changes.
    let hosts = BTreeSet::from_iter(
        before.facts.names().chain(after.facts.names()).chain(before.live.tunnel_hosts()),
    );
    let is_known = |host: &&str| {
        has_default_tunnel || !(before.uses_default_tunnel(host) || after.uses_default_tunnel(host))
    };
    let mut changes =
        Vec::from_iter(hosts.into_iter().filter(is_known).flat_map(|host| of_host(before, after, host)));
    changes.sort();
    changes
}

fn of_host(before: Moment<'_>, after: Moment<'_>, host: &str) -> Vec<VisitorChange> {
    let (old, new) = (Traces::new(before, host), Traces::new(after, host));
    let starts = BTreeSet::from_iter(old.asked.keys().chain(new.asked.keys()));
    let is_dropped = before.lists(host) && !after.lists(host);
    let lost_alias =
        after.live.missing_alias(host).filter(|alias| before.live.missing_alias(host) != Some(alias));
    let (mut changes, mut unchanged) = (Vec::new(), 0);
    for start in starts {
        let (Some((was, _)), Some((will, is_asked))) = (old.at(start), new.at(start)) else {
            continue;
        };
        let found = match lost_alias {
            Some(alias) if is_served(&was) => {
                Some((Effect::Down, format!("its alias {alias} loses its record")))
            }
            _ => effect(&was, &will, is_asked && !is_dropped, !before.lists(host)),
        };
        match found {
            Some((effect, message)) => changes.push(VisitorChange {
                effect,
                host: host.to_owned(),
                path: Some(start.trim_end_matches('~').to_owned()),
                entry_before: was.entry,
                entry_after: will.entry,
                message,
            }),
            None => unchanged += usize::from(is_served(&was)),
        }
    }
    let is_alike = |a: &VisitorChange, b: &VisitorChange| (a.effect, &a.message) == (b.effect, &b.message);
    if unchanged == 0 && changes.iter().all(|change| is_alike(change, &changes[0])) {
        changes.truncate(1);
        changes.iter_mut().for_each(|change| change.path = None);
    }
    changes
}

const fn is_served(trace: &Trace) -> bool {
    matches!(trace.outcome, Outcome::Reaches | Outcome::Leaves)
}

/// Whether a path is served, or would be but for faults that pass or for which `is_excused`.
fn is_published(trace: &Trace, is_excused: impl Fn(&Link) -> bool) -> bool {
    let mut failing = trace.links.iter().filter_map(|link| Some((link, link.health.outage?))).peekable();
    is_served(trace)
        || failing.peek().is_some() && failing.all(|(link, why)| is_shared(why) || is_excused(link))
}

/// `is_asked` says that a manifest still asks for the path, and `is_unmanaged` that none has named its host.
fn effect(was: &Trace, will: &Trace, is_asked: bool, is_unmanaged: bool) -> Option<(Effect, String)> {
    if is_served(was) && will.outcome == Outcome::Error {
        let failing = will.links.iter().filter(|link| link.health.outage.is_some());
        // What the manifests say is the cause, and what Cloudflare then lacks only follows from it.
        let cause = failing.min_by_key(|link| link.found.is_some() && link.step != Step::Access);
        return Some(match cause.or(will.links.last()) {
            Some(link) if is_asked && (cause.is_some() || is_unmanaged) => (Effect::Down, explained(link)),
            _ => (Effect::Withdrawn, "no manifest asks for it".to_owned()),
        });
    }
    if !is_published(was, |link| link.step == Step::Access) || !is_published(will, |_| false) {
        return None;
    }
    let had_login = was.links.iter().any(|link| link.step == Step::Access);
    let effect = match (was.entry, will.entry) {
        (Entry::Public | Entry::Anybody | Entry::Login, Entry::Nobody) => {
            return Some((Effect::Withdrawn, "its login admits nobody".to_owned()));
        }
        (Entry::Unknown, Entry::Public) if had_login => Effect::Public,
        (Entry::Unknown | Entry::Public, _) | (_, Entry::Unknown) => return None,
        (_, Entry::Public) => Effect::Public,
        (Entry::Nobody, Entry::Login) => {
            return Some((Effect::AdmitsMore, "its login has admitted nobody so far".to_owned()));
        }
        (old, new) if new < old => Effect::AdmitsMore,
        _ if (was.access, will.access) == (Access::Protected, Access::Partial) => Effect::AdmitsMore,
        _ => return None,
    };
    Some((effect, will.admission.clone()))
}

fn explained(link: &Link) -> String {
    link.found.as_ref().map_or_else(|| link.cause(), |found| found.message.clone())
}
