//! Reduces the resources and Ingresses that do not work to their root causes.

use std::collections::BTreeMap;

use k8s_openapi::api::events::v1::Event;
use kinds::{Key, Kind, Reason, Resource, names};
use operator::ingress::Watched;
use plan::model::policy::is_paused;

use super::groups::Groups;
use super::report::{Report, Verdict};
use super::{Resources, ancestors, zone_of};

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

/// Reports the Ingresses or published Gateways that are not served, or whose last Event is a Warning.
pub(super) fn of_owners(report: &mut Report, of: Watched, owners: &[Resource], events: &[Event]) {
    let mut events: Vec<&Event> = events
        .iter()
        .filter(|it| it.reporting_controller.as_deref() == Some(names::EVENT_CONTROLLER))
        .collect();
    events.sort_by_key(|it| it.event_time.as_ref().map(|time| time.0));
    let last: BTreeMap<&str, &Event> =
        events.into_iter().filter_map(|it| Some((it.regarding.as_ref()?.uid.as_deref()?, it))).collect();
    let (mut failing, mut doubtful) = (Groups::default(), Groups::default());
    for owner in owners {
        let warning =
            last.get(owner.metadata.uid.as_str()).filter(|it| it.type_.as_deref() == Some("Warning"));
        let warning = warning.and_then(|it| it.reason.as_deref().zip(it.note.as_deref()));
        let (is_served, sign) = match of.is_optional {
            true => (
                owner.metadata.finalizers.iter().any(|it| it.starts_with(names::gateway::CONTROLLER_PREFIX)),
                "finalizer of kflare",
            ),
            false => (owner.status.pointer("/loadBalancer/ingress/0").is_some(), "address"),
        };
        match warning {
            Some((reason, note)) => {
                // A recovery across a restart publishes no Event, so the last one may be outdated.
                let groups = if is_served { &mut doubtful } else { &mut failing };
                groups.add(of.kind, owner.key(), format!("its last Event was {reason}: {note}"), 0);
            }
            None if is_served => {}
            None => {
                doubtful.add(of.kind, owner.key(), format!("it has no {sign}; run `kflare status HOST`"), 0)
            }
        }
    }
    doubtful.report(report, Verdict::Warning);
    failing.report(report, Verdict::Failed);
}
