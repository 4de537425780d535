//! The DNS links of the hosts that DNSPublishers publish.

use std::collections::BTreeMap;

use cf_api::error::RATE_LIMITED_UNTIL;
use kinds::json::{as_items, as_text};
use kinds::names::routing::PUBLISHER_KIND;
use kinds::{Reason, Resource};
use plan::MemberId;
use plan::dns::hosts_down::HostsDown;
use plan::limits::PROBLEMS_SHOWN;
use plan::model::Verdict;
use plan::publisher::{RecordSet, sources_of};

use super::hosts::Hosts;
use super::report::{Health, Link, State, Step};
use crate::cluster::Snapshot;

/// What one object asks a publisher for.
pub(super) struct Publication {
    pub(super) link: Link,
    /// Its address records. Empty if they are left as they are.
    pub(super) sets: Vec<RecordSet>,
}

pub(super) fn add(hosts: &mut Hosts<'_>) {
    let snapshot = hosts.snapshot;
    for publisher in snapshot.all(PUBLISHER_KIND) {
        let down = HostsDown::of(publisher);
        // A Ready publisher's warning is about one of its hosts, which need not be this one.
        let of_publisher = Some(snapshot.health(PUBLISHER_KIND, publisher)).filter(|it| {
            it.state > State::Ok
                && plan::report::warning(publisher).is_none_or(|it| it.contains(RATE_LIMITED_UNTIL))
        });
        for source in sources_of(publisher, &snapshot.sources, &snapshot.namespace_labels()) {
            let mut by_host = BTreeMap::<_, Vec<RecordSet>>::new();
            source.addresses().for_each(|set| by_host.entry(&set.host).or_default().push(set.clone()));
            // Names such as those of DKIM keys get no requests.
            for host in source.kept.keys().filter(|it| !it.split('.').any(|label| label.starts_with('_'))) {
                by_host.entry(host).or_default();
            }
            let object = source.key.member();
            for (host, sets) in by_host {
                let own = match (sets.first(), source.kept.get(host)) {
                    (Some(set), _) => State::Ok.because(if set.proxied { "proxied" } else { "not proxied" }),
                    (None, Some(why)) if !why.is_empty() => {
                        State::Warning.because(format!("its records are left as they are, because {why}"))
                    }
                    (None, _) => State::Warning.because("its records are left as they are"),
                };
                let all = problem(snapshot, publisher, down.as_ref(), (&object, host)).into_iter();
                let health =
                    all.chain(of_publisher.clone()).chain([own]).reduce(|worst, it| worst.or_worse([it]));
                let name = format!("{PUBLISHER_KIND} {} for {object}", publisher.metadata.name);
                let link = Step::DNS.link(name, health.unwrap_or(Health::OK));
                hosts.entry(host).publications.push(Publication { link, sets });
            }
        }
    }
}

/// Returns what the publisher has against a host of an object. Its status marks every host that is down, but has the text
/// of only the first problems.
fn problem(
    snapshot: &Snapshot,
    publisher: &Resource,
    down: Option<&HostsDown>,
    (object, host): (&MemberId, &str),
) -> Option<Health> {
    let (all, name) = (as_items(&publisher.status["problems"]), object.to_string());
    let listed = all.iter().find(|it| it["object"] == name && ["", host].contains(&as_text(&it["host"])));
    let listed = listed.map(|it| (as_text(&it["reason"]), as_text(&it["message"])));
    let is_down = match down {
        Some(down) => down.has(object, host),
        None if listed.is_none() && all.len() >= PROBLEMS_SHOWN => None,
        None => {
            let reason = listed.and_then(|(reason, _)| Reason::named(reason));
            Some(reason.is_some_and(|it| Verdict::of_published(it, false) == Verdict::Down))
        }
    };
    let from_event = || {
        let source = snapshot.sources.get(object.kind, &object.key)?;
        snapshot.events.of_published(&source, host).map(|(reason, note)| (reason.name(), note))
    };
    let worded = |(reason, message): (&str, &str)| format!("{reason}: {message}");
    match (is_down, listed) {
        (Some(true), _) => {
            let why = listed.or_else(from_event).map(worded);
            Some(
                State::Broken
                    .because(why.as_deref().unwrap_or("it is not published; `kflare plan --all` says why")),
            )
        }
        (_, Some(listed)) => Some(State::Warning.because(worded(listed))),
        (Some(false), None) => None,
        (None, None) => {
            Some(State::Unknown.because("the publisher has too many problems; run `kflare plan --all`"))
        }
    }
}
