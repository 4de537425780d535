//! Lists what one address can enter, for `kflare status --user`.

use std::collections::BTreeSet;

use kinds::Reason;
use kinds::hooks::access_application::split;
use model::finding::Step;
use serde::Serialize;

use crate::end::End;
use crate::facts::{ANY, Facts};
use crate::follow::Follower;
use crate::gate::Answer;
use crate::live::Live;
use crate::login;
use crate::result::{Access, Host, Trace};
use crate::verdict::Verdict;

/// What one address can enter.
#[derive(Debug, Default, Serialize)]
pub struct Reach {
    /// The hosts with a login that it can or may pass.
    pub hosts: Vec<HostReach>,
    /// The logins without a public host that it can or may pass, such as those of SaaS products.
    #[serde(rename = "withoutHost")]
    pub without_host: Vec<Verdict>,
    /// The hosts whose logins all keep it out.
    pub denied: Vec<String>,
    /// The hosts that need no login at some or all of their paths.
    pub public: Vec<String>,
    /// The networks and hostnames of private routes, which no login decides about.
    pub private: Vec<String>,
}

/// What one address can enter at one host.
#[derive(Debug, Serialize)]
pub struct HostReach {
    /// The hostname, or the wildcard of an application.
    pub name: String,
    /// The best answer of its paths.
    pub answer: Answer,
    /// Its paths that have a login, including those that keep the address out.
    pub paths: Vec<PathReach>,
    /// Whether it has no public path beside them.
    #[serde(skip)]
    pub is_whole: bool,
}

/// The answer for one path.
#[derive(Debug, Serialize)]
pub struct PathReach {
    /// The path, or a description of the requests.
    pub path: String,
    /// Whether the address is admitted, and why.
    #[serde(flatten)]
    pub verdict: Verdict,
}

/// The hosts to ask, with what Cloudflare has if that was read.
#[derive(Clone, Copy)]
pub struct Logins<'l> {
    /// What the cluster declares.
    pub facts: &'l Facts,
    /// It adds the logins and the hosts that were made in the dashboard.
    pub live: Option<&'l Live>,
}

impl<'l> Logins<'l> {
    /// The cluster's hosts, and all others that an application may cover.
    #[must_use]
    pub fn hosts(self) -> BTreeSet<&'l str> {
        let wildcards = self.facts.hosts.get(ANY).into_iter().flat_map(|named| &named.applications);
        let mut hosts =
            BTreeSet::from_iter(self.facts.names().chain(wildcards.map(|(address, _)| split(address).0)));
        hosts.extend(
            self.live.iter().flat_map(|live| live.proxied_hosts().chain(live.hosts_of_applications())),
        );
        hosts
    }

    /// Asks all hosts.
    #[must_use]
    pub fn reach(self, address: &str) -> Reach {
        let (mut reach, own) = (Reach::default(), BTreeSet::from_iter(self.facts.names()));
        for name in self.hosts() {
            reach.add(&self.follow(name, None), address, own.contains(name));
        }
        for application in self.live.iter().flat_map(|live| live.applications_without_host()) {
            let verdict = login::people(self.facts, &[application], &[], Some(true)).admits(address);
            reach.without_host.extend((verdict.answer != Answer::No).then_some(verdict));
        }
        reach
    }

    /// Asks one path of a host, or all its paths.
    #[must_use]
    pub fn reach_at(self, address: &str, host: &str, path: Option<&str>) -> Reach {
        let mut reach = Reach::default();
        reach.add(&self.follow(host, path), address, true);
        reach
    }

    fn follow(self, name: &str, path: Option<&str>) -> Host {
        // Without the applications of its account, the last host check knows more about a login.
        let live = self.live.filter(|live| live.access_settings(self.facts, name).is_some());
        let (follower, whole) = Follower::start(self.facts, live, name);
        path.map_or(whole, |path| follower.at(path))
    }
}

impl Reach {
    /// A host that `is_own` is the cluster's. Of the others, only those with an application count.
    fn add(&mut self, host: &Host, address: &str, is_own: bool) {
        if host.paths.iter().any(|trace| trace.access == Access::Private) {
            self.private.push(host.name.clone());
        }
        let has_application = |trace: &Trace| trace.links.iter().any(|link| link.step == Step::Access);
        let requests =
            host.paths.iter().filter(|trace| !trace.start.is_empty() && (is_own || has_application(trace)));
        let (public, guarded): (Vec<_>, Vec<_>) = requests.partition(|trace| trace.people.is_public());
        let has_public = public.into_iter().any(is_published);
        self.public.extend(has_public.then(|| host.name.clone()));
        let judged = |trace: &&Trace| {
            // A missing record opens nothing, and neither does the wildcard of an application.
            let has_record = trace.end != End::Unresolved && (is_own || !host.name.contains('*'));
            let people = if has_record { trace.people.clone() } else { trace.people.clone().if_proxied() };
            PathReach { path: trace.path.clone(), verdict: people.admits(address) }
        };
        let paths = Vec::from_iter(guarded.iter().map(judged));
        match paths.iter().map(|path| path.verdict.answer).max() {
            None => {}
            Some(Answer::No) => self.denied.push(host.name.clone()),
            Some(answer) => {
                self.hosts.push(HostReach { name: host.name.clone(), answer, paths, is_whole: !has_public });
            }
        }
    }
}

/// Whether visitors get a path whenever its backend works. A route that waits for its login is closed, and so not public.
fn is_published(trace: &Trace) -> bool {
    let closes = |reason: Reason| [Reason::AccessNotReady, Reason::AccessTokenRefused].contains(&reason);
    ![End::Unresolved, End::Unrouted, End::NoRule].contains(&trace.end)
        && !trace.links.iter().any(|link| link.health.outage.is_some_and(closes))
}
