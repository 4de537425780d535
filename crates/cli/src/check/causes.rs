//! Reduces the resources and Ingresses that do not work to their root causes.

use std::collections::BTreeMap;

use k8s_openapi::api::events::v1::Event;
use kinds::{Kind, Reason, Resource, names};
use operator::ingress::Watched;
use plan::model::message::listed;
use plan::model::policy::is_paused;

use super::Resources;
use super::report::{Report, Verdict};

/// Reports each cause once, with its resources and the number of others that only wait for those.
pub(super) fn of_resources(report: &mut Report, resources: &Resources) {
    let mut causes: BTreeMap<String, (Vec<String>, usize)> = BTreeMap::new();
    for entry in resources.values() {
        let title = format!("{} {}", entry.0.name, entry.1.key());
        if is_paused(&entry.1) {
            report.add(Verdict::Warning, &title, "paused");
            continue;
        }
        // Access groups can wait for each other in a cycle.
        let root = std::iter::successors(awaited(resources, entry), |it| awaited(resources, it))
            .take(resources.len())
            .last();
        let Some(problem) = problem(&root.unwrap_or(entry).1) else { continue };
        let (titles, waiting) = causes.entry(problem).or_default();
        match root {
            Some(_) => *waiting += 1,
            None => titles.push(title),
        }
    }
    if causes.is_empty() {
        report.add(Verdict::Passed, "Resources", format!("none of {} is failing", resources.len()));
    }
    for (problem, (titles, waiting)) in causes {
        let waiting = if waiting == 0 { String::new() } else { format!(" (blocks {waiting} more)") };
        report.add(Verdict::Failed, &format!("{}{waiting}", listed(&titles)), problem);
    }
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

/// Reports the Ingresses or published Gateways of one namespace that are not served, or whose last Event is a Warning.
pub(super) fn of_owners(report: &mut Report, of: Watched, owners: &[Resource], events: &[Event]) {
    let mut events: Vec<&Event> = events
        .iter()
        .filter(|it| it.reporting_controller.as_deref() == Some(names::EVENT_CONTROLLER))
        .collect();
    events.sort_by_key(|it| it.event_time.as_ref().map(|time| time.0));
    let last: BTreeMap<&str, &Event> =
        events.into_iter().filter_map(|it| Some((it.regarding.as_ref()?.uid.as_deref()?, it))).collect();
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
        let subject = format!("{} {}", of.kind, owner.key());
        match warning {
            Some((reason, note)) => {
                // A recovery across a restart publishes no Event, so the last one may be outdated.
                let verdict = if is_served { Verdict::Warning } else { Verdict::Failed };
                report.add(verdict, &subject, format!("its last Event was {reason}: {note}"));
            }
            None if is_served => {}
            None => {
                report.add(Verdict::Warning, &subject, format!("it has no {sign}; see the operator's log"))
            }
        }
    }
}
