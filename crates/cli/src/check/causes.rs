//! Reduces the resources and Ingresses that do not work to their root causes.

use std::collections::BTreeMap;

use kinds::{Key, Kind, Reason, Resource, names};
use operator::ingress::Watched;
use plan::model::policy::is_paused;

use super::groups::Groups;
use super::report::{Report, Verdict};
use super::{Resources, ancestors, zone_of};
use crate::cluster::events::Events;

/// The Warnings that mean that a host is down, or that its changes are not applied.
const FAILURES: [Reason; 10] = [
    Reason::AccessNotReady,
    Reason::BackendUnavailable,
    Reason::CloudflareSyncFailed,
    Reason::DNSRecordConflict,
    Reason::DeletionBlocked,
    Reason::HostNotAllowed,
    Reason::TransformFailed,
    Reason::TunnelAlreadyConfigured,
    Reason::TunnelConfigurationConflict,
    Reason::ZoneNotFound,
];

/// The Warnings about what this command reads itself, and so knows better.
const CHECKED: [Reason; 2] = [Reason::ConnectorUnavailable, Reason::ZoneNotActive];

/// Reports each cause once, with its resources and the number of others that only wait for those.
pub(super) fn of_resources(report: &mut Report, resources: &Resources) {
    let (mut failing, mut paused) = (Groups::default(), Groups::default());
    let mut roots: BTreeMap<(&str, Key), usize> = BTreeMap::new();
    for ((kind, key), entry) in resources {
        if is_paused(&entry.1) {
            paused.add(
                kind,
                key.clone(),
                format!("paused; remove the annotation {} to resume", names::PAUSED),
                0,
            );
            continue;
        }
        // Access groups can wait for each other in a cycle.
        let root = std::iter::successors(awaited(resources, entry), |it| awaited(resources, it))
            .take(resources.len())
            .last();
        let (kind, resource) = root.unwrap_or(entry);
        *roots.entry((kind.name, resource.key())).or_default() += usize::from(root.is_some());
    }
    for (id, blocks) in roots {
        let entry = &resources[&id];
        let Some(problem) = problem(&entry.1) else { continue };
        failing.add(id.0, id.1, lacked_permission(resources, entry, &problem).unwrap_or(problem), blocks);
    }
    if failing.is_empty() {
        report.add(Verdict::Passed, "Resources", format!("none of {} is failing", resources.len()));
    }
    paused.report(report, Verdict::Warning);
    failing.report(report, Verdict::Failed);
}

/// Words a refused read, create, update and delete alike, because they have one fix. For an account, a wrong ID is as likely.
fn lacked_permission(
    resources: &Resources,
    entry: &(&'static Kind, Resource),
    problem: &str,
) -> Option<String> {
    let (permission, rest) = problem.split_once(", which needs the permission \"")?.1.split_once('"')?;
    let (kind, account) = ancestors(resources, entry).skip(1).last()?;
    let place = if rest.starts_with(" on the zone") { zone_of(resources, entry)? } else { "the account" };
    let (kind, name) = (kind.name, account.key());
    Some(format!(
        "the token lacks {permission} on {place}; add it to the token of {kind} {name}, and kflare retries within ten minutes"
    ))
}

/// Returns the failing resource that this one waits for.
fn awaited<'r>(
    resources: &'r Resources,
    (kind, resource): &(&Kind, Resource),
) -> Option<&'r (&'static Kind, Resource)> {
    let references = kind.references.iter().filter(|it| {
        resource.has_reason(it.not_ready) || it.parent && resource.has_reason(Reason::AccountNotReady)
    });
    let targets = references.flat_map(|it| it.targets(resource).map(|(_, key)| (it.kind, key)));
    targets.filter_map(|id| resources.get(&id)).find(|(_, it)| !is_paused(it) && problem(it).is_some())
}

fn problem(resource: &Resource) -> Option<String> {
    let text = |member| resource.condition().and_then(|it| it.get(member)?.as_str()).unwrap_or_default();
    match resource.ready() {
        Some("True") if resource.observed_generation() == Some(resource.metadata.generation) => None,
        Some("True") | None => {
            Some("the last change is not reconciled yet; check that an operator watches it".to_owned())
        }
        Some(_) => Some(format!("{}: {}", text("reason"), text("message"))),
    }
}

/// Reports the Ingresses or published Gateways that are not served, or that have Warnings since their last sync.
pub(super) fn of_owners(report: &mut Report, of: Watched, owners: &[Resource], events: &Events) {
    let (mut failing, mut doubtful) = (Groups::default(), Groups::default());
    for owner in owners {
        let recent = events.get(&owner.metadata.uid).into_iter().flatten();
        let recent = recent.take_while(|it| it.reason.as_deref() != Some(Reason::CloudflareSynced.name()));
        let mut warnings = BTreeMap::new();
        for event in recent.filter(|it| it.type_.as_deref() == Some("Warning")) {
            warnings.entry(event.reason.as_deref().unwrap_or_default()).or_insert(event.note.as_deref());
        }
        warnings.retain(|reason, _| CHECKED.iter().all(|it| it.name() != *reason));
        let (is_served, sign) = match of.is_optional {
            true => (
                owner.metadata.finalizers.iter().any(|it| it.starts_with(names::gateway::CONTROLLER_PREFIX)),
                "finalizer of kflare",
            ),
            false => (owner.status.pointer("/loadBalancer/ingress/0").is_some(), "address"),
        };
        if !is_served && warnings.is_empty() {
            doubtful.add(of.kind, owner.key(), format!("it has no {sign}; run `kflare status HOST`"), 0);
        }
        for (reason, note) in warnings {
            let groups =
                if FAILURES.iter().any(|it| it.name() == reason) { &mut failing } else { &mut doubtful };
            groups.add(of.kind, owner.key(), format!("{reason}: {}", note.unwrap_or_default()), 0);
        }
    }
    doubtful.report(report, Verdict::Warning);
    failing.report(report, Verdict::Failed);
}
