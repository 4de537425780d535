//! Adds the hosts that DNSPublishers publish.

use kinds::Key;
use kinds::names::routing::PUBLISHER_KIND;
use model::finding::Step;
use model::published::{HostProblem, PublishedHost, WhyKept};

use super::directory::Resources;
use crate::facts::{Facts, Publication, push};
use crate::health::Standing;
use crate::link::Link;
use crate::state::{Health, State};

pub(super) fn add(facts: &mut Facts, all: &Resources<'_>, publisher: &Key, hosts: &[PublishedHost]) {
    let Some(resource) = all.named(PUBLISHER_KIND, publisher) else { return };
    // The warning of a publisher that is in sync is about one of its hosts, which need not be this one.
    let is_failing = resource.problem.as_ref().is_some_and(|problem| problem.standing != Standing::InSync);
    let of_publisher = is_failing.then(|| all.health(resource));
    for host in hosts {
        let own = match &host.kept {
            _ if host.is_proxied => State::Ok.because("proxied"),
            _ if !host.targets.is_empty() => State::Ok.because("not proxied"),
            Some(WhyKept::Because(why)) => {
                State::Warning.because(format!("its records are left as they are, because {why}"))
            }
            _ => State::Warning.because("its records are left as they are"),
        };
        let problem = host.problem.as_deref().map(|problem| match problem {
            HostProblem::Down(reason, why) => Health::down(*reason, why),
            HostProblem::Warning(why) => State::Warning.because(why),
            HostProblem::Unknown => {
                State::Unknown.because("the publisher has too many problems; run `kflare plan --all`")
            }
        });
        let health = problem.into_iter().chain(of_publisher.clone()).chain([own]);
        let health = health.reduce(|worst, next| worst.or_worse([next])).unwrap_or(Health::OK);
        let name = format!("{PUBLISHER_KIND} {} for {}", publisher.name, host.object);
        let link = Link { name, ..Link::of(Step::DNS, &host.object, health) };
        if host.is_alias
            && let Some(target) = host.targets.first()
        {
            facts.cnames.entry(host.host.clone()).or_insert_with(|| target.clone());
        }
        let publication = Publication { link, targets: host.targets.clone(), is_proxied: host.is_proxied };
        push(&mut facts.host_mut(&host.host).publications, publication);
    }
}
