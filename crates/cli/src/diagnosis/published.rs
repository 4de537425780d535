//! Reads what each DNSPublisher has against its hosts from its status, and from the Events of its objects.

use std::sync::Arc;

use kinds::json::{as_items, as_text};
use kinds::names::routing::PUBLISHER_KIND;
use kinds::{Key, Reason, Resource};
use model::dns::hosts_down::HostsDown;
use model::limits::PROBLEMS_SHOWN;
use model::published::{HostProblem, PublishedHost, takes_host_down};
use routing::publisher::{hosts_of, sources_of};

use crate::cluster::Snapshot;

pub(super) fn all(snapshot: &Snapshot) -> Vec<(Key, Arc<[PublishedHost]>)> {
    let of_publisher = |publisher: &Resource| {
        let down = HostsDown::of(publisher);
        let mut hosts = hosts_of(&sources_of(publisher, &snapshot.sources, &snapshot.namespace_labels()));
        for host in &mut hosts {
            host.problem = problem(snapshot, publisher, down.as_ref(), host).map(Box::new);
        }
        (publisher.key(), hosts.into())
    };
    snapshot.all(PUBLISHER_KIND).map(of_publisher).collect()
}

/// The status marks every host that is down, but has the text of only the first problems.
fn problem(
    snapshot: &Snapshot,
    publisher: &Resource,
    down: Option<&HostsDown>,
    PublishedHost { object, host, .. }: &PublishedHost,
) -> Option<HostProblem> {
    let (all, name) = (as_items(&publisher.status["problems"]), object.to_string());
    let listed = all
        .iter()
        .find(|problem| problem["object"] == name && ["", host].contains(&as_text(&problem["host"])));
    let listed = listed.and_then(|problem| {
        Some((Reason::named(as_text(&problem["reason"]))?, as_text(&problem["message"])))
    });
    let is_down = match down {
        Some(down) => down.has(object, host),
        None if listed.is_none() && all.len() >= PROBLEMS_SHOWN => None,
        None => Some(listed.is_some_and(|(reason, _)| takes_host_down(reason))),
    };
    let from_event = || snapshot.events.of_published(&snapshot.sources.get(object.kind, &object.key)?, host);
    let worded = |(reason, message): (Reason, &str)| format!("{}: {message}", reason.name());
    match (is_down, listed) {
        (Some(true), _) => Some(match listed.or_else(from_event) {
            Some(cause) => HostProblem::Down(cause.0, worded(cause)),
            None => HostProblem::Down(
                Reason::HostNotServed,
                "it is not published; `kflare plan --all` says why".to_owned(),
            ),
        }),
        (_, Some(listed)) => Some(HostProblem::Warning(worded(listed))),
        (Some(false), None) => None,
        (None, None) => Some(HostProblem::Unknown),
    }
}
