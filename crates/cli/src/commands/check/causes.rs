//! Reduces the resources and Ingresses that do not work to their root causes.

use std::collections::{BTreeMap, BTreeSet};

use kinds::table::GrantedOn;
use kinds::{Key, Kind, Reason, Resource, names};
use model::NEEDS_PERMISSION;
use model::finding::{self, Impact, Remark};
use model::policy::{BEFORE_RESUMING, is_paused};
use routing::types::Watched;
use routing::types::events::is_about_standby;
use trace::{Host, State, is_in_sync};

use super::groups::Groups;
use super::report::{Report, Verdict};
use super::{Resources, ancestors, traffic, zone_of};
use crate::cluster::{Events, Snapshot};

/// The Warnings that delay a change without failing the check. It fails anyway if they leave a host down.
const TOLERATED: [Reason; 4] =
    [Reason::LookupFailed, Reason::NotAccepted, Reason::OwnerConflict, Reason::Paused];

/// The Warnings about what this command reads itself, and so knows better.
const CHECKED: [Reason; 6] = [
    Reason::CertificateNotCovering,
    Reason::PlainHTTP,
    Reason::UnsupportedProtocol,
    Reason::ConnectorUnavailable,
    Reason::ConfigurationNotApplied,
    Reason::ZoneNotActive,
];

/// Reports each freeze ahead of all other lines, because it changes what they mean.
pub(super) fn of_frozen_accounts(report: &mut Report, snapshot: &Snapshot) {
    let others = std::mem::take(&mut report.lines);
    for (name, meaning) in snapshot.frozen_accounts() {
        report.add(Verdict::Warning, &format!("CloudflareAccount {name}"), meaning);
    }
    report.lines.extend(others);
}

/// Reports each cause once, with its resources and the number of others that only wait for those.
pub(super) fn of_resources(report: &mut Report, snapshot: &Snapshot, resources: &Resources) {
    let (mut failing, mut doubtful) = (Groups::default(), Groups::default());
    let mut roots: BTreeMap<(&str, Key), usize> = BTreeMap::new();
    let causes = resources
        .iter()
        .filter_map(|(id, (kind, resource))| Some((id.clone(), snapshot.cause(kind, resource)?)));
    let causes = BTreeMap::from_iter(causes);
    let root_causes = root_causes(&causes);
    for (id, (_, resource)) in resources {
        let root = if is_paused(resource) { id } else { root_causes.get(id).copied().unwrap_or(id) };
        *roots.entry(root.clone()).or_default() += usize::from(root != id);
    }
    for ((kind, key), blocks) in roots {
        let entry @ (_, resource) = &resources[&(kind, key.clone())];
        if is_paused(resource) {
            let problem = format!("paused by annotation {}; {BEFORE_RESUMING}", names::PAUSED);
            if blocks > 0 { &mut failing } else { &mut doubtful }.add(kind, key, problem, blocks);
        } else if let Some((Remark::Frozen, why)) = finding::of_resource(resource) {
            doubtful.add(kind, key, why.to_owned(), blocks);
        } else if let Some(problem) = problem(resource) {
            failing.add(kind, key, lacked_permission(resources, entry, &problem).unwrap_or(problem), blocks);
        } else if let Some(warning) = resources::report::warning(resource) {
            doubtful.add(kind, key, warning.to_owned(), 0);
        }
    }
    let is_complete = kinds::KINDS.iter().all(|kind| !snapshot.unread.contains_key(kind.name));
    if failing.is_empty() && is_complete {
        report.add(Verdict::Passed, "Resources", format!("none of {} is failing", resources.len()));
    }
    doubtful.report(report, Verdict::Warning);
    failing.report(report, Verdict::Failed);
}

/// Follows each chain of causes to its end, and visits each link once. Outdated statuses can form a cycle. One of its members
/// is then the root of all, so that the cycle is still reported.
fn root_causes<Id: Ord>(causes: &BTreeMap<Id, Id>) -> BTreeMap<&Id, &Id> {
    let mut roots = BTreeMap::new();
    for start in causes.keys() {
        let (mut chain, mut last) = (BTreeSet::new(), start);
        while !roots.contains_key(last)
            && chain.insert(last)
            && let Some(cause) = causes.get(last)
        {
            last = cause;
        }
        let root = roots.get(last).copied().unwrap_or(last);
        roots.extend(chain.into_iter().map(|id| (id, root)));
    }
    roots
}

/// Returns the permission that a message names as missing, and where it is granted. It only shortens the output.
fn missing_permission(message: &str) -> Option<(&str, GrantedOn)> {
    let (name, rest) = message.split_once(NEEDS_PERMISSION)?.1.strip_prefix('"')?.split_once('"')?;
    let rest = rest.strip_prefix(" or \"").and_then(|alias| Some(alias.split_once('"')?.1)).unwrap_or(rest);
    let mut places = [GrantedOn::Zone, GrantedOn::Account].into_iter();
    Some((name, places.find(|on| rest.starts_with(&format!(" on the {on}")))?))
}

/// Words a refused read, create, update and delete alike, because they have one fix. For an account, a wrong ID is as likely.
fn lacked_permission(
    resources: &Resources,
    entry: &(&'static Kind, Resource),
    problem: &str,
) -> Option<String> {
    let (permission, on) = missing_permission(problem)?;
    let (kind, account) = ancestors(resources, entry).skip(1).last()?;
    let place = if on == GrantedOn::Zone { zone_of(resources, entry)? } else { "the account" };
    let (kind, name) = (kind.name, account.key());
    Some(format!(
        "the token lacks {permission} on {place}; add it to the token of {kind} {name}, and kflare retries within ten minutes"
    ))
}

fn problem(resource: &Resource) -> Option<String> {
    let text = |member| resource.condition().and_then(|it| it.get(member)?.as_str()).unwrap_or_default();
    match resource.ready() {
        _ if is_in_sync(resource) => None,
        Some("True") if let Some((Remark::RateLimited, why)) = finding::of_resource(resource) => {
            Some(why.to_owned())
        }
        Some("True") | None => {
            Some("the last change is not reconciled yet; check that an operator watches it".to_owned())
        }
        Some(_) => Some(format!("{}: {}", text("reason"), text("message"))),
    }
}

/// Returns the hosts whose visitors get no error from this cluster.
pub(super) fn working(hosts: &[Host]) -> BTreeSet<&str> {
    let working = hosts.iter().filter(|host| host.is_standby || host.state <= State::Warning);
    working.map(|host| host.name.as_str()).collect()
}

/// Whether a Warning about these hosts reaches no visitor, so that it fails no check.
pub(super) fn all_work<'h>(hosts: impl Iterator<Item = &'h str>, working: &BTreeSet<&str>) -> bool {
    let mut hosts = hosts.peekable();
    hosts.peek().is_some() && hosts.all(|host| working.contains(host))
}

/// Reports the Ingresses or published Gateways that are not served, or that have Warnings since their last sync. The
/// `published` Ingresses get no address.
pub(super) fn of_routes(
    report: &mut Report,
    of: Watched,
    (routes, published): (&[Resource], &BTreeSet<Key>),
    events: &Events,
    hosts: &[Host],
) {
    let working = working(hosts);
    let (mut failing, mut doubtful) = (Groups::default(), Groups::default());
    for route in routes {
        let mut warnings = BTreeMap::new();
        for event in events.standing(route, &[]).0 {
            if !is_about_standby(event.reason) && !CHECKED.contains(&event.reason) {
                warnings.entry((event.reason.name(), event.finding)).or_insert(event.note);
            }
        }
        let (is_served, sign) = match of.is_optional {
            true => (
                route
                    .metadata
                    .finalizers
                    .iter()
                    .any(|name| name.starts_with(names::gateway::CONTROLLER_PREFIX)),
                "finalizer of kflare",
            ),
            false => (
                published.contains(&route.key()) || route.status.pointer("/loadBalancer/ingress/0").is_some(),
                "address",
            ),
        };
        if !is_served && warnings.is_empty() {
            doubtful.add(of.kind, route.key(), format!("it has no {sign}; run `kflare status HOST`"), 0);
        }
        for ((reason, finding), note) in warnings {
            let is_failure = finding.is_some_and(|finding| match finding.impact {
                Impact::Advice | Impact::Elsewhere | Impact::ZonePending => false,
                Impact::Waits | Impact::Unapplied => !TOLERATED.contains(&finding.reason),
                Impact::Error => {
                    !all_work(traffic::hosts(route).filter(|host| finding.scope.includes(host)), &working)
                }
            });
            let groups = if is_failure { &mut failing } else { &mut doubtful };
            groups.add(of.kind, route.key(), format!("{reason}: {note}"), 0);
        }
    }
    doubtful.report(report, Verdict::Warning);
    failing.report(report, Verdict::Failed);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_permission_of_every_kind_is_read_back_from_its_message() {
        for permission in kinds::KINDS.iter().map(|kind| kind.permissions.read) {
            let message = format!("cannot read it{NEEDS_PERMISSION}{permission}: 403");
            assert_eq!(missing_permission(&message), Some((permission.name, permission.on)));
        }
    }

    #[test]
    fn a_chain_of_any_length_and_a_cycle_each_have_one_root_cause() {
        let chain = BTreeMap::from_iter((0..20_000).map(|id| (id, id + 1)));
        assert_eq!(BTreeSet::from_iter(root_causes(&chain).into_values()), [&20_000].into());
        let cycle = BTreeMap::from([(0, 1), (1, 2), (2, 1)]);
        assert_eq!(root_causes(&cycle), [(&0, &1), (&1, &1), (&2, &1)].into());
    }
}
