//! Decides what a host check reports, and when the next one runs.
//!
//! A difference may only be a write that is on its way. So it counts if the host's declared trace was the same at the
//! check before, or if that check has seen it too.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cf_api::limits::RATE_WINDOW;
use jiff::Timestamp;
use kinds::Reason;
use model::finding::{Finding, Impact, Scope, Step};
use model::limits::{FINDING_HOSTS_MAX, HOST_CHECK_EVENTS_MAX, HOST_CHECK_SHARE};
use model::{Event, MemberId};

use crate::checked::{Checked, HostCheck, TunnelState};
use crate::compare::{Difference, compare};
use crate::facts::{Connector, Facts, Tunnel, ZoneState};
use crate::live::{Live, TunnelStatus, digest};
use crate::result::Host;
use crate::site::{Product, SeenSite};

/// One thing that a check has seen.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Seen {
    /// A zone's name and state.
    Zone(String, String),
    /// A tunnel's ID and state.
    Tunnel(String, TunnelState),
    Host(Box<Difference>, String),
    /// A site with an open address.
    Site(Box<SeenSite>),
}

/// What the checks of one leader remember.
#[derive(Debug, Default)]
pub struct HostChecks {
    /// The sorted digests of the hosts and connectors at the last check.
    declared: Vec<u64>,
    /// The digests of what it has seen, but not reported yet.
    suspected: BTreeSet<u64>,
    /// What it has reported, each with the time at which it was last seen.
    reported: BTreeMap<Seen, Timestamp>,
}

/// What one check has seen, each with whether its manifests have been the same since the check before.
type Observed = Vec<(Seen, bool)>;

impl HostChecks {
    /// Returns the result of a check, with the time and the interval of `summary`, and whether it has seen a new problem.
    pub fn conclude(&mut self, facts: &Facts, live: &Live, mut summary: HostCheck) -> (Checked, bool) {
        let (observed, now) = (self.observe(facts, live), summary.time);
        let (suspected, mut before) =
            (std::mem::take(&mut self.suspected), std::mem::take(&mut self.reported));
        let (mut is_new, mut unconfirmed) = (false, 0);
        for (seen, is_settled) in observed {
            let was_reported = before.remove(&seen).is_some();
            is_new |= !was_reported && seen.is_problem() && !suspected.contains(&digest(&seen));
            if was_reported || is_settled || suspected.contains(&digest(&seen)) {
                self.reported.insert(seen, now);
            } else {
                unconfirmed += usize::from(seen.is_problem());
                self.suspected.insert(digest(&seen));
            }
        }
        // A read that has failed does not show that a problem has ended.
        let is_recent = |at: Timestamp| now.duration_since(at).unsigned_abs() < summary.lifetime();
        self.reported.extend(before.into_iter().filter(|(seen, at)| is_recent(*at) && seen.is_hidden(live)));
        let mut differences: BTreeMap<&Difference, Vec<String>> = BTreeMap::new();
        for seen in self.reported.keys() {
            match seen {
                Seen::Zone(name, state) => drop(summary.zones.insert(name.clone(), state.clone())),
                Seen::Tunnel(id, state) => drop(summary.tunnels.insert(id.clone(), *state)),
                Seen::Host(difference, host) => differences.entry(difference).or_default().push(host.clone()),
                Seen::Site(site) => summary.sites.push(SeenSite::clone(site)),
            }
        }
        summary.sites.sort_by_key(|site| !site.bypasses_login);
        let findings = events(differences);
        summary.findings = findings.iter().filter(|(_, event)| !event.normal).count() + unconfirmed;
        summary.unread.extend(live.unread.iter().cloned());
        summary.skipped.clone_from(&live.skipped);
        (Checked { summary: Some(summary), findings, is_in_doubt: false }, is_new)
    }

    /// Whether the last check has reported a problem.
    #[must_use]
    pub fn has_problems(&self) -> bool {
        self.reported.keys().any(Seen::is_problem)
    }

    fn observe(&mut self, facts: &Facts, live: &Live) -> Observed {
        let before = std::mem::take(&mut self.declared);
        let mut is_settled = |digest: u64| {
            self.declared.push(digest);
            before.binary_search(&digest).is_ok()
        };
        let (mut observed, mut zones, mut bypassing) = (Observed::new(), BTreeMap::new(), BTreeSet::new());
        for name in facts.names() {
            let comparison = compare(facts, live, name);
            let is_settled = is_settled(digest_of(&comparison.declared));
            bypassing
                .extend(comparison.live.paths.into_iter().filter_map(|trace| Some(trace.login_gap?.site)));
            let seen =
                comparison.differences.into_iter().map(|one| Seen::Host(Box::new(one), name.to_owned()));
            observed.extend(seen.map(|seen| (seen, is_settled)));
            zones.extend(live.zone_of(name).map(|zone| (&zone.name, &zone.facts.state)));
        }
        for site in live.seen_sites(facts).into_iter().filter(|site| site.is_open || site.has_previews) {
            let site = SeenSite { bypasses_login: bypassing.contains(&site.id), ..site };
            observed.push((Seen::Site(Box::new(site)), true));
        }
        for (name, state) in zones {
            let mut declared = facts.zones.get(name).into_iter().flatten().peekable();
            let is_misjudged = declared.peek().is_some() && declared.all(|(_, zone, _)| zone.state != *state);
            if *state != ZoneState::Active || is_misjudged {
                observed.push((Seen::Zone(name.clone(), state.name().to_owned()), true));
            }
        }
        for tunnel in facts.tunnels.values() {
            let Some(id) = &tunnel.id else { continue };
            let is_settled = is_settled(digest((id, std::mem::discriminant(&tunnel.connector))));
            let state = live.tunnel(id).and_then(|actual| state_of(tunnel, actual.status));
            observed.extend(state.map(|state| (Seen::Tunnel(id.clone(), state), is_settled)));
        }
        self.declared.sort_unstable();
        observed
    }
}

/// Returns the state of a tunnel, unless it is fine or the cluster knows the cause.
fn state_of(tunnel: &Tunnel, status: TunnelStatus) -> Option<TunnelState> {
    match status {
        TunnelStatus::Missing => Some(TunnelState::Deleted),
        TunnelStatus::Connected => {
            matches!(tunnel.status.as_deref(), Some("down" | "inactive")).then_some(TunnelState::Connected)
        }
        _ if matches!(tunnel.connector, Connector::Unavailable { .. }) => None,
        TunnelStatus::Inactive | TunnelStatus::Down | TunnelStatus::Stopped => Some(TunnelState::Down),
    }
}

/// Changes with each edit that makes kflare write something on the host's way. Endpoints come and go all the time.
fn digest_of(host: &Host) -> u64 {
    let paths = host.paths.iter().map(|trace| {
        let links = trace.links.iter().map(|link| {
            (link.step, &link.name, (link.step != Step::Service).then_some(link.health.state as u8))
        });
        let login_gap = trace.login_gap.as_ref().map(|gap| &gap.message);
        (&trace.path, trace.entry, trace.access as u8, Vec::from_iter(links), login_gap)
    });
    digest((&host.name, Vec::from_iter(paths)))
}

impl Seen {
    fn is_problem(&self) -> bool {
        match self {
            Self::Zone(_, state) => state != ZoneState::Active.name(),
            Self::Tunnel(_, state) => *state != TunnelState::Connected,
            Self::Host(difference, _) => difference.finding.impact != Impact::Advice,
            Self::Site(_) => false,
        }
    }

    /// Whether a read that would have shown it may have failed.
    fn is_hidden(&self, live: &Live) -> bool {
        let mut failed = if live.is_answered() { [].iter() } else { live.unread.iter() };
        match self {
            Self::Zone(..) => failed.any(|unread| unread.step == Step::Zone),
            Self::Tunnel(..) => failed.any(|unread| unread.zone.is_none()),
            Self::Host(difference, host) => {
                failed.any(|unread| unread.concerns(host))
                    || Product::of(difference.object.kind).is_some() && live.has_unread_sites()
            }
            Self::Site(site) => live.site(&site.id).is_none(),
        }
    }
}

/// Returns one Event for the hosts of an object that have the same difference.
fn events(differences: BTreeMap<&Difference, Vec<String>>) -> Vec<(MemberId, Event)> {
    let mut events = Vec::new();
    for (Difference { object, finding, message }, hosts) in differences {
        for hosts in hosts.chunks(FINDING_HOSTS_MAX) {
            let normal = finding.impact == Impact::Advice;
            let scope = Scope::Hosts(hosts.to_vec());
            let finding = Some(Box::new(Finding { scope, is_of_host_check: true, ..finding.clone() }));
            events.push((
                object.clone(),
                Event { normal, finding, ..Event::warning(Reason::HostDiffers, message) },
            ));
        }
    }
    events
}

impl Checked {
    /// Chooses the findings that get an Event. Warnings come first, and namespaces take turns, so that none hides another.
    #[must_use]
    pub fn published(&self) -> BTreeSet<&(MemberId, Event)> {
        let mut counts = BTreeMap::new();
        let mut ranked = Vec::from_iter(self.findings.iter().map(|finding @ (object, event)| {
            let count = counts.entry((event.normal, &object.key.namespace)).or_insert(0_usize);
            *count += 1;
            ((event.normal, *count), finding)
        }));
        ranked.sort_by_key(|(rank, _)| *rank);
        ranked.into_iter().take(HOST_CHECK_EVENTS_MAX).map(|(_, finding)| finding).collect()
    }
}

/// The shortest pause after a check with this many calls, under a limit of calls in five minutes. 0 is no limit.
#[must_use]
pub fn shortest_pause(calls: u64, limit: u64) -> Duration {
    let seconds = (RATE_WINDOW.as_secs() * HOST_CHECK_SHARE * calls).checked_div(limit);
    seconds.map_or(Duration::ZERO, |seconds| Duration::from_secs(seconds + 1))
}
