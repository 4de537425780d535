//! Decides which objects may use a host under `--host-ownership=namespace`.
//!
//! A host belongs to the namespace of its routes, else to the one that its TXT record names, else to that of the oldest
//! object. The owner of a wildcard also owns the unpublished hosts below it.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::{Reason, names};

use super::inputs::Inputs;
use super::live::LiveZone;
use super::source::Source;
use crate::OwnerKey;
use crate::dns::host::covering;
use crate::model::published::Problem;
use crate::routing::index::ForeignHosts;
use crate::routing::model::Owner;

/// The objects that name each host, oldest first.
pub(super) type Requesters<'s> = BTreeMap<&'s str, Vec<&'s Source>>;

/// An object's claim to a host.
#[derive(Clone, Copy)]
struct Claim<'s> {
    source: &'s Source,
    /// Whether the host's TXT record names the object's namespace.
    is_published: bool,
}

impl Claim<'_> {
    /// The claim with the lowest rank wins.
    const fn rank(&self) -> (bool, Timestamp) {
        (!self.is_published, self.source.created)
    }

    fn allows(&self, other: &Source) -> bool {
        self.source.namespace() == other.namespace() || self.source.grants.includes(other.namespace())
    }
}

/// Removes the objects that may not use a host, with a warning for each.
pub(super) fn restrict<'s>(
    mut requesters: Requesters<'s>,
    inputs: &Inputs,
    live: &LiveZone<'_>,
    problems: &mut Vec<Problem>,
) -> Requesters<'s> {
    for (host, sources) in &mut requesters {
        sources.retain(|source| {
            // A route that was refused the host must not take it from the namespace that has it.
            if live.is_owned_by(host, source.namespace()) {
                return true;
            }
            let Some(message) = inputs.route_owners.refusal(source.namespace(), host) else { return true };
            problems.push(Problem { message, ..source.problem(host, Reason::HostNotAllowed, "") });
            false
        });
    }
    requesters.retain(|_, sources| !sources.is_empty());
    if !inputs.has_tenants {
        return requesters;
    }

    let owners = Owners { requesters: &requesters, live };
    let mut allowed = Requesters::new();
    for (host, sources) in &requesters {
        let Some(owner) = owners.of(host) else { continue };
        for source in sources {
            if owner.allows(source) {
                allowed.entry(host).or_default().push(source);
            } else {
                let message = format!("it belongs to {}; {}", owner.source.key.member(), how_to_share());
                problems.push(source.problem(host, Reason::HostNotAllowed, &message));
            }
        }
    }
    allowed
}

fn how_to_share() -> String {
    format!(
        "use another host, or ask its owner to list this namespace in annotation {}",
        names::ALLOWED_NAMESPACES
    )
}

/// Finds the owners of hosts among a publisher's objects.
struct Owners<'a, 's> {
    requesters: &'a Requesters<'s>,
    live: &'a LiveZone<'a>,
}

impl<'s> Owners<'_, 's> {
    fn of(&self, host: &str) -> Option<Claim<'s>> {
        match self.best_claim(host) {
            // A wildcard does not take a host that is published already.
            Some(claim) if claim.is_published => Some(claim),
            _ => covering(host).filter_map(|name| self.best_claim(&name)).min_by_key(Claim::rank),
        }
    }

    /// Returns the best claim among the objects that name exactly this host.
    fn best_claim(&self, host: &str) -> Option<Claim<'s>> {
        let claim = |source: &&'s Source| Claim {
            source,
            is_published: self.live.is_owned_by(host, source.namespace()),
        };
        self.requesters.get(host)?.iter().map(claim).min_by_key(Claim::rank)
    }
}

/// Gives each host of a publisher's objects to a namespace, so that no other can put an application in front of it.
/// `holders` has the objects that the hosts are known to be published for.
pub fn add_owners(all: &mut ForeignHosts, sources: &[Source], holders: Option<&BTreeMap<String, OwnerKey>>) {
    for source in sources {
        for host in source.hosts() {
            let owner = Owner { is_canary: false, created: source.created, key: source.key.clone() };
            let is_holder = holders.and_then(|holders| holders.get(host)) == Some(&source.key);
            all.add(host, owner, &source.grants, is_holder);
        }
    }
}
