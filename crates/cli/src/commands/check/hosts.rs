//! Compares every host with Cloudflare, and reports those that are down or more open than their login.

use std::collections::BTreeSet;
use std::sync::Arc;

use model::finding::{Impact, Step};
use model::message::listed;
use operator::preview::read_hosts;
use trace::declared::Declared;
use trace::live::Live;
use trace::{Difference, Facts, Host, Targets, compare, follow};

use super::Check;
use super::groups::Groups;
use super::report::{Report, Verdict};
use crate::cluster::Snapshot;
use crate::diagnosis;

/// What visitors get at each host.
#[derive(Default)]
pub(super) struct Hosts {
    pub(super) all: Vec<Host>,
    differences: BTreeSet<Difference>,
    /// What could not be read in Cloudflare.
    unread: Vec<String>,
    /// What the token may not read there, although no manifest needs that.
    skipped: Option<String>,
    /// What the hosts were followed with, if they may be visited.
    compared: Option<(Facts, Live)>,
}

impl Check {
    /// Follows every host through what Cloudflare has. Without `asks_cloudflare`, the operator's last host check stands for that.
    pub(super) async fn hosts(&self, report: &Report, asks_cloudflare: bool) -> Hosts {
        let snapshot = &self.snapshot;
        // The status of a Tunnel can be minutes old, and this command has just asked Cloudflare.
        let declared = Declared { connections: report.connections.clone(), ..diagnosis::declared(snapshot) };
        if !asks_cloudflare {
            return Hosts { compared: None, ..Hosts::without_cloudflare(declared) };
        }
        let mut facts = Declared { checked: Arc::default(), ..declared }.into_facts();
        let (cluster, config) = (self.client.clone(), &self.operator().config);
        let live = read_hosts(cluster, self.cloudflare.clone(), snapshot.world(), config, &facts).await;
        live.give_addresses(&mut facts);
        let unread = live.unread.iter().map(|unread| unread.message.clone()).collect();
        let mut hosts = Hosts { unread, skipped: live.skipped.clone(), ..Hosts::default() };
        for name in facts.names() {
            let comparison = compare(&facts, &live, name);
            // What kflare has failed to write is missing in Cloudflare too, and the cluster knows the cause.
            let is_explained = comparison.differences.is_empty()
                && !(comparison.declared.down.is_empty() || comparison.live.down.is_empty());
            hosts.all.push(if is_explained { comparison.declared } else { comparison.live });
            hosts.differences.extend(comparison.differences);
        }
        Hosts { compared: Some((facts, live)), ..hosts }
    }
}

impl Hosts {
    /// Follows every host through what the cluster knows.
    pub(super) fn without_cloudflare(declared: Declared) -> Self {
        let facts = declared.into_facts();
        let all = facts.names().map(|name| follow(&facts, name, None)).collect();
        Self { all, compared: Some((facts, Live::default())), ..Self::default() }
    }

    pub(super) fn targets(&self) -> Option<Targets<'_>> {
        self.compared.as_ref().map(|(facts, live)| Targets { facts, live })
    }

    /// It runs last, and names the cause of a host that is down only if no other check has failed.
    pub(super) fn report(&self, report: &mut Report, snapshot: &Snapshot) {
        self.report_differences(report);
        let of_operator = snapshot.events.host_check.iter().flat_map(|check| &check.unread);
        for unread in of_operator.filter(|unread| !self.unread.contains(&unread.message)) {
            let when = if unread.step == Step::Service { "" } else { "at its last run: " };
            report.add(Verdict::Warning, "Host check", format!("{when}{}", unread.message));
        }
        for why in &self.unread {
            report.add(Verdict::Warning, "Hosts", format!("not fully checked: {why}"));
        }
        if let Some(skipped) = &self.skipped {
            report.add(Verdict::Skipped, "Logins", skipped.clone());
        }
        let count = self.all.len();
        if count > 0
            && let Some(error) = snapshot.unread.values().next()
        {
            let kinds = listed(&Vec::from_iter(snapshot.unread.keys().map(ToString::to_string)));
            let why = format!("not fully checked, because {kinds} could not be listed: {error}");
            report.add(Verdict::Skipped, "Hosts", why);
        }
        self.report_down(report, snapshot.unread.is_empty() && self.unread.is_empty());
        let is_opened =
            |host: &&Host| host.open.iter().any(|open| open.reason == kinds::Reason::LoginChanged);
        let open = Vec::from_iter(self.all.iter().filter(is_opened).map(|host| host.name.clone()));
        if !open.is_empty() {
            let text = format!("{} of {count} more open than their login: {}", open.len(), listed(&open));
            report.add(Verdict::Failed, "Hosts", text);
        }
    }

    fn report_differences(&self, report: &mut Report) {
        let (mut failing, mut doubtful) = (Groups::default(), Groups::default());
        let reported = BTreeSet::from_iter(report.lines.iter().map(|line| line.message.as_str()));
        let advice = self.all.iter().flat_map(|host| &host.advice);
        for (object, message) in BTreeSet::from_iter(advice.map(|advice| (&advice.object, &advice.message))) {
            // The Warning of an Ingress may have said the same.
            if !reported.iter().any(|line| line.ends_with(message)) {
                doubtful.add(object.kind, object.key.clone(), message.clone(), 0);
            }
        }
        let standbys =
            BTreeSet::from_iter(self.all.iter().flat_map(|host| &host.standbys).map(|one| &one.object));
        let down = BTreeSet::from_iter(self.all.iter().flat_map(|host| &host.down).map(|one| &one.object));
        for Difference { object, finding, message } in &self.differences {
            let groups = match finding.impact {
                Impact::Advice => continue,
                // The error of a standby reaches no visitor.
                Impact::Error if standbys.contains(object) && !down.contains(object) => &mut doubtful,
                Impact::Error => &mut failing,
                _ if finding.reason == kinds::Reason::LoginChanged => &mut failing,
                _ => &mut doubtful,
            };
            let path = finding.path.as_ref().map(|path| format!("at {}, ", path.trim_end_matches('~')));
            let problem = format!("{}: {}{message}", finding.reason.name(), path.unwrap_or_default());
            groups.add(object.kind, object.key.clone(), problem, 0);
        }
        doubtful.report(report, Verdict::Warning);
        failing.report(report, Verdict::Failed);
    }

    pub(super) fn report_down(&self, report: &mut Report, is_complete: bool) {
        let (count, down) =
            (self.all.len(), Vec::from_iter(self.all.iter().filter(|host| !host.down.is_empty())));
        let Some(first) = down.first() else {
            if count > 0 && is_complete {
                report.add(Verdict::Passed, "Hosts", format!("none of {count} is down"));
            }
            return;
        };
        let names = listed(&Vec::from_iter(down.iter().map(|host| host.name.clone())));
        let errors = self.differences.iter().filter(|difference| difference.finding.impact == Impact::Error);
        let differing = BTreeSet::from_iter(errors.map(|difference| &difference.object));
        let cause = first.cause().unwrap_or_default();
        let why = match (report.failures(), down.len()) {
            (0, 1) => cause,
            (0, _) => format!("for {}, the cause is {cause}", first.name),
            // Only the next host check brings these to `kflare status`.
            _ if down.iter().flat_map(|host| &host.down).all(|down| differing.contains(&down.object)) => {
                "the causes are above".to_owned()
            }
            _ if !differing.is_empty() => "the causes are above, or in `kflare status`".to_owned(),
            _ => "`kflare status` has the cause for each".to_owned(),
        };
        report.add(Verdict::Failed, "Hosts", format!("{} of {count} down: {names}; {why}", down.len()));
    }
}
