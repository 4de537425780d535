//! Lists the hosts that a publisher's objects ask for, as a trace needs them.

use std::collections::BTreeMap;

use model::published::{HostProblem, Problem, PublishedHost};

use super::source::{Source, gets_requests};

/// Returns the hosts that get requests, and those that cannot be published. They have no problem yet.
#[must_use]
pub fn hosts_of(sources: &[Source]) -> Vec<PublishedHost> {
    let mut all = Vec::new();
    for source in sources {
        let mut by_host = BTreeMap::new();
        let empty = |host: &str| PublishedHost {
            object: source.key.member(),
            host: host.to_owned(),
            targets: Vec::new(),
            is_alias: false,
            is_proxied: false,
            kept: source.kept.get(host).cloned(),
            problem: None,
        };
        for set in source.addresses() {
            let host = by_host
                .entry(&set.host)
                .or_insert_with(|| PublishedHost { is_proxied: true, ..empty(&set.host) });
            host.targets.reserve_exact(set.targets.len());
            host.targets.extend(set.targets.iter().cloned());
            host.is_alias |= set.kind == "CNAME";
            host.is_proxied &= set.proxied;
        }
        for host in source.kept.keys().filter(|host| gets_requests(host)).chain(&source.invalid_hosts) {
            by_host.entry(host).or_insert_with(|| empty(host));
        }
        all.extend(by_host.into_values());
    }
    all
}

/// Like [`hosts_of`], with the first of the `problems` of each host.
pub(super) fn with_problems(sources: &[Source], problems: &[Problem]) -> Vec<PublishedHost> {
    let mut by_host = BTreeMap::new();
    for problem in problems {
        by_host.entry((problem.object.as_ref(), problem.host.as_str())).or_insert(problem);
    }
    let mut all = hosts_of(sources);
    for host in &mut all {
        let problem = by_host.get(&(Some(&host.object), host.host.as_str())).copied();
        host.problem = problem.map(|Problem { reason, message, is_down, .. }| {
            Box::new(if *is_down {
                HostProblem::Down(*reason, message.clone())
            } else {
                HostProblem::Warning(message.clone())
            })
        });
    }
    all
}
