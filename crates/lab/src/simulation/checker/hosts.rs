//! Checks every update and deletion of a host's records in a mixed scenario: a record changes only for the object that it
//! serves, or for one that may take its host.
//!
//! It reads neither the registry nor the ownership TXT records. A record serves the object that asks for its content, and the
//! generator gives each cluster and namespace contents of its own.

use harness::checker::excuses::Excuse;
use harness::checker::history::{History, UNDER_WAY, UNHEARD, Versions, before, cluster_named_in, named_ids};
use harness::checker::object::{annotation, is_going, text};
use harness::world::{ACCOUNT, World};
use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::routing::PUBLISHER_KIND;
use kinds::names::{ADOPTION_POLICY, ALLOWED_NAMESPACES, TAKE_FROM};
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use super::{mail, tenants};

/// Seconds between a read and the write that relies on it, without and with faults or latency.
const SLACK: [i64; 2] = [1, 200];

/// The kinds that ask for a host, and the place of the host in each.
const KINDS: [(&str, Rank, &str); 5] = [
    ("DNSRecord", Rank::Record, "/spec/name"),
    ("Ingress", Rank::Route, "/spec/rules/0/host"),
    ("WorkerCustomDomain", Rank::CustomDomain, "/spec/hostname"),
    ("R2CustomDomain", Rank::CustomDomain, "/spec/domain"),
    ("Service", Rank::Publisher, "/metadata/annotations/external-dns.kubernetes.io~1hostname"),
];

/// The precedence of writers, lowest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Publisher,
    CustomDomain,
    Route,
    Record,
}

/// An object that asks for a host.
struct Requester<'f> {
    rank: Rank,
    life: &'f Versions,
}

impl Requester<'_> {
    fn namespace(&self) -> &str {
        text(self.life.last(), "/metadata/namespace")
    }

    /// Its versions in the seconds before a change.
    fn recent(&self, change: &Change, seconds: i64) -> impl Iterator<Item = &Value> {
        self.life.between(before(change.at, seconds), change.at).map(|version| &*version.object)
    }

    /// Returns true if it existed at some time in the seconds before a change.
    fn existed(&self, change: &Change, seconds: i64) -> bool {
        let since = before(change.at, seconds);
        self.life.between(since, change.at).any(|version| !version.is_last || version.at >= since)
    }

    fn is_served_by(&self, version: &Value, record: &Value) -> bool {
        match self.rank {
            Rank::Record => {
                named_ids("DNSRecord", version).contains(&text(record, "/id"))
                    && version["spec"]["content"] == record["content"]
            }
            Rank::Route => {
                version.pointer("/status/loadBalancer/ingress/0/hostname") == Some(&record["content"])
            }
            Rank::Publisher => record["content"] == annotation(version, "external-dns.kubernetes.io/target"),
            // The record of a custom domain is read-only.
            Rank::CustomDomain => false,
        }
    }
}

struct Cluster<'w> {
    world: &'w World,
    facts: History,
}

impl Cluster<'_> {
    fn requesters(&self, host: &str) -> Vec<Requester<'_>> {
        let mut found = Vec::new();
        for (kind, rank, place) in KINDS {
            let lives = self.facts.of_kind(kind).chain(self.facts.others_of(kind));
            found.extend(
                lives.filter(|life| text(life.last(), place) == host).map(|life| Requester { rank, life }),
            );
        }
        found
    }

    /// Returns the object that the changed record has served throughout the seconds before the change.
    fn victim(&self, change: &Change, record: &Value, seconds: i64) -> Option<Requester<'_>> {
        let since = before(change.at, seconds);
        let is_allowed = |requester: &Requester<'_>| {
            let accounts = self.facts.of_kind("CloudflareAccount");
            let mut versions = accounts.flat_map(|life| life.between(before(change.at, UNHEARD), change.at));
            versions.all(|account| {
                account.object["metadata"]["name"] != ACCOUNT
                    || tenants::is_allowed(&self.facts, &account.object, requester.namespace(), change.at)
            })
        };
        let has_publisher = self.facts.of_kind(PUBLISHER_KIND).any(|life| {
            life.began() <= since
                && life
                    .between(since, change.at)
                    .all(|version| !version.is_last && !is_going(&version.object))
        });
        self.requesters(text(record, "/name")).into_iter().find(|requester| {
            let mut versions = requester.life.between(since, change.at);
            requester.life.began() <= since
                && (has_publisher || requester.rank != Rank::Publisher)
                && is_allowed(requester)
                && versions.all(|version| {
                    !version.is_last
                        && !is_going(&version.object)
                        && requester.is_served_by(&version.object, record)
                })
        })
    }

    /// Returns true if an object recently had an annotation. For a Service, the DNSPublisher has it.
    fn had(&self, requester: &Requester<'_>, change: &Change, key: &str) -> bool {
        let has = |object: &Value| !annotation(object, key).is_empty();
        if requester.rank != Rank::Publisher {
            return requester.recent(change, UNHEARD).any(has);
        }
        let publishers = self.facts.of_kind(PUBLISHER_KIND);
        publishers
            .flat_map(|life| life.between(before(change.at, UNHEARD), change.at))
            .any(|version| has(&version.object))
    }

    /// Returns true if one of this cluster's objects may take a host from another owner's.
    fn may_take_from_owner(&self, change: &Change, host: &str, victim: &Requester<'_>) -> bool {
        let requesters = self.requesters(host);
        requesters.iter().any(|taker| taker.rank >= victim.rank && self.had(taker, change, TAKE_FROM))
    }

    /// Returns true if one of this cluster's objects may take a host from another of them.
    fn may_take_from_own(&self, change: &Change, host: &str, victim: &Requester<'_>) -> bool {
        let is_shared = !self.world.options().has_host_owners();
        // The objects of a DNSPublisher can be guests of the one that shares the host.
        let is_offered =
            self.requesters(host).iter().filter(|other| other.rank == victim.rank).any(|other| {
                other
                    .recent(change, UNHEARD)
                    .any(|version| !annotation(version, ALLOWED_NAMESPACES).is_empty())
            });
        self.requesters(host).iter().any(|taker| {
            let has_permission = is_shared
                || taker.rank == Rank::Record
                || taker.namespace() == victim.namespace()
                || is_offered
                || self.balancer_shares(change, host, [victim, taker]);
            // The objects of a DNSPublisher share a host, and one's address replaces another's CNAME.
            let has_precedence =
                taker.rank > victim.rank || taker.rank == Rank::Publisher && victim.rank == Rank::Publisher;
            !std::ptr::eq(taker.life, victim.life)
                && taker.existed(change, UNHEARD)
                && has_precedence
                && has_permission
        })
    }

    /// Returns true if a LoadBalancer of the victim's namespace shares the host with the taker's. It holds the host for both.
    fn balancer_shares(&self, change: &Change, host: &str, [victim, taker]: [&Requester<'_>; 2]) -> bool {
        let balancers = self.facts.of_kind("LoadBalancer");
        let mut recent = balancers.flat_map(|life| life.between(before(change.at, UNHEARD), change.at));
        recent.any(|version| {
            let mut guests = annotation(&version.object, ALLOWED_NAMESPACES).split(',');
            version.object["spec"]["name"] == host
                && version.object["metadata"]["namespace"] == victim.namespace()
                && guests.any(|guest| guest == "*" || guest == taker.namespace())
        })
    }

    /// Returns true if one of this cluster's objects was told to adopt a record that a person made.
    fn may_adopt(&self, change: &Change, record: &Value) -> bool {
        let is_told = |requester: &Requester<'_>| match requester.rank {
            Rank::Publisher => self.had(requester, change, ADOPT_HOSTS),
            // It keeps what it has adopted when the annotation is removed.
            Rank::Record => {
                self.facts.claims(&change.id).iter().any(|claim| std::ptr::eq(claim.life, requester.life))
                    || self.had(requester, change, ADOPTION_POLICY)
            }
            Rank::Route | Rank::CustomDomain => self.had(requester, change, ADOPTION_POLICY),
        };
        // Nothing asks for a site verification.
        (record["type"] != "TXT" || mail::policy(record).is_some())
            && self.requesters(text(record, "/name")).iter().any(is_told)
    }
}

/// The records that kflare changed or deleted although they served an object that it had to respect, or a person.
pub(in crate::simulation) fn taken_records(world: &World) -> Vec<String> {
    let clusters = Vec::from_iter(world.clusters().map(|world| Cluster { world, facts: History::of(world) }));
    let changes = &clusters[0].facts.changes;
    let mut broken = Vec::new();
    for (position, change) in changes.iter().enumerate() {
        let Some(record) = changed_record(change) else { continue };
        let name = cluster_of(change);
        let Some(writer) = clusters.iter().find(|cluster| cluster.world.name == name) else { continue };
        let host = text(record, "/name");
        let what = format!("({:?}, {}): {host} {}", change.kind, change.at, record["content"]);

        let is_a_persons = changes[..position]
            .iter()
            .filter(|earlier| earlier.id == change.id)
            .all(|earlier| earlier.who == OUT_OF_BAND);
        if is_a_persons && !writer.may_adopt(change, record) {
            broken.push(format!("cluster {name} wrote a record that a person made {what}"));
        }
        for holder in &clusters {
            let is_own = holder.world.name == name;
            // A cluster may act on an edit of its own for as long as a request can take.
            let slack = if is_own { [UNDER_WAY, UNHEARD] } else { SLACK };
            let Some(victim) = holder.victim(change, record, slack[0]) else { continue };
            let may_take = if is_own { Cluster::may_take_from_own } else { Cluster::may_take_from_owner };
            let is_inexact = || {
                clusters.iter().any(|cluster| cluster.facts.disturbances.unseen_since(change.at).is_some())
            };
            if !may_take(writer, change, host, &victim)
                && !Excuse::Race.covers(is_inexact() && holder.victim(change, record, slack[1]).is_none())
                && !Excuse::Tie.covers(
                    was_tie(&clusters, holder, change, host) || was_adopted_at_once(writer, holder, change),
                )
            {
                broken.push(format!(
                    "cluster {name} took the record of {} in {} {what}",
                    victim.life.name(),
                    holder.world.name
                ));
            }
        }
    }
    broken
}

fn cluster_of(change: &Change) -> &str {
    cluster_named_in(&change.who)
}

/// Returns true if another cluster's DNSRecord created a record for the host just as the holder first wrote the changed one.
/// Neither could see the other in the registry then.
fn was_tie(clusters: &[Cluster<'_>], holder: &Cluster<'_>, change: &Change, host: &str) -> bool {
    let changes = &holder.facts.changes;
    let is_holders = |write: &&Change| write.who != OUT_OF_BAND && cluster_of(write) == holder.world.name;
    let Some(first) = changes.iter().filter(is_holders).find(|write| write.id == change.id) else {
        return false;
    };
    let is_inexact =
        clusters.iter().any(|cluster| cluster.facts.disturbances.unseen_since(first.at).is_some());
    let slack = SLACK[usize::from(is_inexact)];
    changes.iter().any(|create| {
        let is_for_host = create.after.as_ref().is_some_and(|record| record["name"] == host);
        let mut others = clusters.iter().filter(|other| other.world.name != holder.world.name);
        create.kind == ChangeKind::Create
            && is_for_host
            && create.at.duration_since(first.at).abs().as_secs() < slack
            && others.any(|other| {
                cluster_of(create) == other.world.name && !other.facts.claims(&create.id).is_empty()
            })
    })
}

/// Returns true if DNSRecords of two clusters adopted the changed record in the same instant. The one that loses keeps its label.
fn was_adopted_at_once(writer: &Cluster<'_>, holder: &Cluster<'_>, change: &Change) -> bool {
    let adopted =
        |cluster: &Cluster<'_>| cluster.facts.claims(&change.id).iter().map(|claim| claim.first.at).min();
    let times = adopted(writer).zip(adopted(holder));
    writer.world.name != holder.world.name
        && times.is_some_and(|(a, b)| a.duration_since(b).abs().as_secs() < SLACK[0])
}

/// Returns the record that kflare deleted or gave another content.
fn changed_record(change: &Change) -> Option<&Value> {
    if change.object != ObjectKind::DnsRecord
        || change.who == OUT_OF_BAND
        || change.kind == ChangeKind::Create
    {
        return None;
    }
    let record = change.before.as_ref()?;
    let keeps_content = change.after.as_ref().is_some_and(|after| after["content"] == record["content"]);
    if keeps_content { None } else { Some(record) }
}
