//! Decides which objects may use a host under `--host-ownership=namespace`.
//!
//! `dns::namespaces` knows the hosts of resources and routes. Any other belongs to the namespace that its TXT record names, else
//! to that of the oldest object. The owner of a wildcard or of a delegation also owns the unpublished hosts below it.
//!
//! A record also needs the permission of every other host whose answers it changes. Without `--host-ownership`, that still
//! holds for the hosts of another owner ID.
//!
//! - A name with an underscore label, such as `_acme-challenge.www`, belongs to the owner of the host that it speaks for.
//! - An NS record changes every host below it.
//! - A wildcard that is not proxied answers for the underscore names of the host above it.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::hooks::domain_name::{canonical, is_below};
use kinds::{Reason, names};
use model::RouteKey;
use model::dns::host::{covering, parents};
use model::dns::namespaces::{
    Extent, HolderTable, HostClaim, HostHolder, HostHolders, HostRefusal, PagesPart, Rank, Target, spoken_for,
};
use model::dns::{self, Action, Holder, LiveRecord, PermitRequest, Writer, is_address};
use model::published::Problem;
use model::registry::{Registry, Situation};

use super::inputs::Inputs;
use super::live::LiveZone;
use super::source::{Source, gets_requests};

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

/// The objects that may use each host.
#[derive(Default)]
pub(super) struct Admitted<'s> {
    pub(super) requesters: Requesters<'s>,
    /// The objects that are refused only for the sake of another host. The records that they have stay, because anyone
    /// could otherwise have a record deleted by claiming that host.
    pub(super) kept: Requesters<'s>,
}

/// Asks the resources and routes whether an object may name a host.
pub(super) fn refusal(holders: &HostHolders, source: &Source, host: &str) -> Option<HostRefusal> {
    let pages = (alias(source, host) == Some(Target::Pages)).then_some(PagesPart::Record);
    holders.refusal(&HostClaim {
        has_own_name: true,
        pages,
        ..HostClaim::new(source.namespace(), host, Extent::Name)
    })
}

fn alias(source: &Source, host: &str) -> Option<Target> {
    let set = source.sets_of(host).find(|set| set.kind == "CNAME")?;
    Some(Target::of_alias(canonical(set.targets.first()?)))
}

fn has_address(source: &Source, host: &str) -> bool {
    gets_requests(host) && source.sets_of(host).any(|set| is_address(set.kind))
}

/// Whether the resources and routes let an object go on with a host. Adds a warning if they object.
fn is_admitted(
    source: &Source,
    host: &str,
    (inputs, live): (&Inputs, &LiveZone<'_>),
    problems: &mut Vec<Problem>,
) -> bool {
    let Some(HostRefusal { rank, message }) = refusal(&inputs.holders, source, host) else { return true };
    // A route that was refused the host must not take it from the namespace that has it.
    let is_owned = |name: &str| live.is_owned_by(name, source.namespace());
    if is_owned(host) || spoken_for(host).is_some_and(is_owned) {
        if rank == Rank::Balancer {
            let message =
                format!("its records stay, but would be refused if they were new, because {message}");
            problems.push(source.problem(host, Reason::HostNotAllowed, &message));
        }
        return true;
    }
    let is_in_the_way = rank < Rank::Route && has_address(source, host);
    let reason = if is_in_the_way { Reason::DNSRecordConflict } else { Reason::HostNotAllowed };
    problems.push(Problem { message, ..source.problem(host, reason, "") });
    false
}

/// Removes the objects that may not use a host, with a warning for each.
pub(super) fn restrict<'s>(
    mut requesters: Requesters<'s>,
    inputs: &Inputs,
    live: &LiveZone<'_>,
    registry: Option<&Registry>,
    problems: &mut Vec<Problem>,
) -> Admitted<'s> {
    for (host, sources) in &mut requesters {
        sources.retain(|source| is_admitted(source, host, (inputs, live), problems));
    }
    requesters.retain(|_, sources| !sources.is_empty());
    if !inputs.has_tenants && registry.is_none_or(|registry| registry.others().next().is_none()) {
        return Admitted { requesters, ..Admitted::default() };
    }

    let owners = Owners { requesters: &requesters, inputs, live, registry };
    let mut admitted = Admitted::default();
    for (host, sources) in &requesters {
        for source in sources {
            let message = if let Some(owner) = owners.refusing(host, source) {
                format!("it belongs to {}; {}", owner.key.member(), how_to_share())
            } else if let Some(why) = owners.affected_host_refusal(host, source) {
                if has_records(live, host, source) {
                    admitted.kept.entry(host).or_default().push(source);
                    format!(
                        "its records are left as they are, because they change the answers for another host: {why}"
                    )
                } else {
                    format!("it would change the answers for another host: {why}")
                }
            } else {
                admitted.requesters.entry(host).or_default().push(source);
                continue;
            };
            problems.push(source.problem(host, Reason::HostNotAllowed, &message));
        }
    }
    admitted
}

/// Returns true if a host is published for an object's namespace, or has a value that the object asks for.
fn has_records(live: &LiveZone<'_>, host: &str, source: &Source) -> bool {
    let has_value =
        |record: &&LiveRecord| live.own_txt(host, &record.kind).is_some() && source.asks_for_value(record);
    live.is_owned_by(host, source.namespace()) || live.records(host).iter().any(has_value)
}

fn how_to_share() -> String {
    format!(
        "use another host, or ask the namespace that has it to list this one in annotation {}",
        names::ALLOWED_NAMESPACES
    )
}

/// Finds the owners of hosts.
struct Owners<'a, 's> {
    requesters: &'a Requesters<'s>,
    inputs: &'a Inputs,
    live: &'a LiveZone<'a>,
    registry: Option<&'a Registry>,
}

impl<'s> Owners<'_, 's> {
    /// Returns the object that owns a host, if it does not let `source` use it.
    fn refusing(&self, host: &str, source: &Source) -> Option<&'s Source> {
        if !self.inputs.has_tenants {
            return None;
        }
        // An underscore name is not given to the first object that names it. But one that is published stays with its
        // namespace until the host that it speaks for is served, because anyone can name a host.
        let is_published = self.live.published_txt(host).is_some();
        if spoken_for(host)
            .is_some_and(|other| self.has_owner(other) && (!is_published || self.is_served(other)))
        {
            return None;
        }
        self.of(host).filter(|owner| !owner.allows(source)).map(|owner| owner.source)
    }

    /// Says which other host does not permit the records that `source` asks for.
    fn affected_host_refusal(&self, host: &str, source: &Source) -> Option<String> {
        let mut affected = BTreeSet::from_iter(spoken_for(host));
        for set in source.sets_of(host) {
            if set.kind == "NS" {
                let of_objects = self.requesters.keys().copied().chain(self.inputs.holders.hosts());
                let all = of_objects.chain(self.live.zone.hosts());
                // An underscore name has no say of its own if the host that it speaks for has an owner.
                let has_a_say = |name: &str| !spoken_for(name).is_some_and(|other| self.has_owner(other));
                affected.extend(all.filter(|name| *name != host && is_below(name, host) && has_a_say(name)));
            }
            // A wildcard that answers already is exempt, or a later claim to the host above could freeze it.
            let can_answer_challenge = matches!(set.kind, "CNAME" | "TXT") && !set.proxied;
            let answers_already = self.live.is_owned_by(host, source.namespace())
                && self.live.records_of_type(host, set.kind).iter().any(|record| !record.proxied);
            if can_answer_challenge && !answers_already {
                affected.extend(host.strip_prefix("*."));
            }
        }
        affected
            .into_iter()
            .find_map(|other| self.other_owner_refusal(other).or_else(|| self.refusal(other, source)))
    }

    /// Says which cluster of another owner holds a host, or the DNSRecord of one of its addresses.
    fn other_owner_refusal(&self, host: &str) -> Option<String> {
        let take_from = self.inputs.take_from.as_deref();
        let request =
            PermitRequest { take_from, ..PermitRequest::new(Writer::Publisher, Action::Serve, host, "") };
        let holders = dns::in_registry(self.registry?, &request, &self.live.zone.addresses(host));
        holders.iter().find_map(|holder| match holder {
            Holder::HostEntry(Situation::OtherOwner(other))
            | Holder::RecordEntry(Situation::OtherOwner(other)) => {
                Some(format!("{other} holds {host}; use another host, or publish the record there"))
            }
            _ => None,
        })
    }

    /// Says who owns a host that `source` need not name itself, if that owner does not share it.
    fn refusal(&self, host: &str, source: &Source) -> Option<String> {
        if !self.inputs.has_tenants {
            return None;
        }
        let namespace = source.namespace();
        let has_own_name = self.live.is_owned_by(host, namespace);
        let claim = HostClaim { has_own_name, ..HostClaim::new(namespace, host, Extent::Name) };
        if let Some(refusal) = self.inputs.holders.refusal(&claim)
            && (refusal.rank < Rank::Route || !has_own_name)
        {
            return Some(refusal.message);
        }
        if let Some(owner) = self.of(host).filter(|owner| !owner.allows(source)) {
            return Some(format!("{host} belongs to {}; {}", owner.source.key.member(), how_to_share()));
        }
        let txts = self.inputs.publishers.txts(self.live.zone, host);
        let (txt, _) = txts.iter().find(|(txt, _)| txt.namespace() != namespace)?;
        Some(format!(
            "another DNSPublisher publishes {host} for namespace {}; use another host",
            txt.namespace()
        ))
    }

    /// Returns true if an object of this publisher, a route, a resource or another publisher has a host.
    fn has_owner(&self, host: &str) -> bool {
        self.of(host).is_some()
            || self.inputs.holders.at(host).next().is_some()
            || !self.inputs.publishers.txts(self.live.zone, host).is_empty()
    }

    /// Returns true if the owner of a host has also got its records.
    fn is_served(&self, host: &str) -> bool {
        self.of(host).is_some_and(|claim| claim.is_published)
            || !self.live.zone.route_txts(host).is_empty()
            || !self.inputs.holders.resources.at(host).is_empty()
            || !self.inputs.publishers.txts(self.live.zone, host).is_empty()
    }

    /// Returns the owner of a host among the publisher's objects.
    fn of(&self, host: &str) -> Option<Claim<'s>> {
        // Neither a wildcard nor a delegation takes a host that is published already.
        if let Some(claim) = self.best_claim(host).filter(|claim| claim.is_published) {
            return Some(claim);
        }
        // A delegation that is not published may itself be refused.
        let delegated = parents(host).filter(|name| !self.live.records_of_type(name, "NS").is_empty());
        let delegations =
            delegated.filter_map(|name| self.best_claim(name)).filter(|claim| claim.is_published);
        covering(host).filter_map(|name| self.best_claim(&name)).chain(delegations).min_by_key(Claim::rank)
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

/// Adds a publisher's objects to the holders of their hosts. `published` has the objects that hosts are known to be published for.
pub fn add_holders(
    table: &mut HolderTable,
    sources: &[Source],
    published: Option<&BTreeMap<String, RouteKey>>,
) {
    for source in sources {
        for host in BTreeSet::from_iter(source.hosts()) {
            let is_published = published.and_then(|published| published.get(host)) == Some(&source.key);
            let holder = HostHolder {
                rank: if is_published && has_address(source, host) {
                    Rank::PublishedAddress
                } else {
                    Rank::Published
                },
                is_secondary: !is_published,
                created: source.created,
                key: source.key.key(),
                kind: source.key.kind,
                allowed: source.grants.clone(),
                targets: Vec::from_iter(alias(source, host)),
            };
            table.insert(host, holder);
        }
    }
}
