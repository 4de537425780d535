//! The DNS links of the hosts that DNSPublishers publish.

use kinds::json::{as_items, as_text};
use kinds::names::routing::PUBLISHER_KIND;
use kinds::{Reason, Resource};
use plan::limits::PROBLEMS_SHOWN;
use plan::publisher::{RecordSet, Source, sources_of};

use super::hosts::Hosts;
use super::report::{Health, Link, State, Step};
use crate::cluster::Snapshot;

/// The problems with which a host may still have working records.
const WARNINGS: [Reason; 5] = [
    Reason::AnnotationNotEnforced,
    Reason::DriftDetected,
    Reason::RecordShared,
    Reason::SourceUnavailable,
    Reason::TransformFailed,
];

/// What one object asks a publisher for.
pub(super) struct Publication {
    pub(super) link: Link,
    /// Its address records. Empty if they are left as they are.
    pub(super) sets: Vec<RecordSet>,
}

pub(super) fn add(hosts: &mut Hosts<'_>) {
    let snapshot = hosts.snapshot;
    for publisher in snapshot.all(PUBLISHER_KIND) {
        for source in sources_of(publisher, &snapshot.sources, &snapshot.namespace_labels()) {
            let addresses = || source.sets.iter().filter(|it| ["A", "AAAA", "CNAME"].contains(&it.kind));
            let names = std::collections::BTreeSet::from_iter(
                addresses().map(|it| &it.host).chain(source.kept.keys()),
            );
            // Names such as those of DKIM keys get no requests.
            for host in names.into_iter().filter(|it| !it.split('.').any(|label| label.starts_with('_'))) {
                let sets = Vec::from_iter(addresses().filter(|it| it.host == *host).cloned());
                let own = match (sets.first(), source.kept.get(host)) {
                    (Some(set), _) => State::Ok.because(if set.proxied { "proxied" } else { "not proxied" }),
                    (None, Some(why)) if !why.is_empty() => {
                        State::Warning.because(format!("its records are left as they are, because {why}"))
                    }
                    (None, _) => State::Warning.because("its records are left as they are"),
                };
                let name =
                    format!("{PUBLISHER_KIND} {} for {}", publisher.metadata.name, source.key.member());
                let link = Step::DNS.link(name, health(snapshot, publisher, &source, host, own));
                hosts.entry(host).publications.push(Publication { link, sets });
            }
        }
    }
}

fn health(snapshot: &Snapshot, publisher: &Resource, source: &Source, host: &str, own: Health) -> Health {
    let (all, object) = (as_items(&publisher.status["problems"]), source.key.member().to_string());
    let problems = all
        .iter()
        .filter(|it| it["object"] == object && ["", host].contains(&as_text(&it["host"])))
        .map(|it| {
            let state = if WARNINGS.iter().any(|reason| it["reason"] == reason.name()) {
                State::Warning
            } else {
                State::Broken
            };
            state.because(format!("{}: {}", as_text(&it["reason"]), as_text(&it["message"])))
        });
    let own = match all.len() >= PROBLEMS_SHOWN && own.state == State::Ok {
        true => State::Unchecked
            .because(format!("the publisher lists only its first problems; see the Events of {object}")),
        false => own,
    };
    // A Ready publisher's warning is about one of its hosts, which need not be this one.
    let of_publisher = Some(snapshot.health(PUBLISHER_KIND, publisher))
        .filter(|it| it.state > State::Ok && plan::report::warning(publisher).is_none());
    problems.chain(of_publisher).chain([own]).reduce(|worst, it| worst.or_worse([it])).unwrap_or(Health::OK)
}
