//! Judges the other clusters: whether they are alive, and for those of this owner, how they rank against this one.
//!
//! A *peer* is another cluster with the same owner ID. A cluster cannot know that a peer is lost. It only knows whether
//! the peer has written since this cluster appeared, and for how long it has been quiet.

use std::cmp::Reverse;
use std::time::Duration;

use jiff::Timestamp;

use super::{Cluster, Identity, Registry};
use crate::limits::{PEER_ANSWERS_WITHIN, PEER_RENEWAL, PEER_SILENT_AFTER, REGISTRY_ALIVE, RENEWAL_OVERDUE};

/// What a peer is to this cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Relation {
    /// It has written since this cluster first registered, so the two have run at the same time.
    Partner,
    /// It has not written since then, but still has time to answer.
    Unconfirmed,
    /// It has not answered, so this cluster replaces it.
    Predecessor,
}

/// The key by which clusters are ranked. The greatest is the senior one.
type Seniority<'c> = (i32, Reverse<(Timestamp, &'c str)>);

impl Cluster {
    /// A higher priority comes first, and then an earlier registration.
    pub fn seniority(&self) -> Seniority<'_> {
        let since = self.header.map(|header| header.since).unwrap_or_default();
        (self.priority(), Reverse((since, &self.id)))
    }
}

impl Registry {
    /// The other clusters of this owner, whether they are alive or not.
    pub fn peers(&self) -> impl Iterator<Item = &Cluster> {
        self.others().filter(|other| other.owner == self.identity.owner)
    }

    /// Returns what a peer is to this cluster.
    #[must_use]
    pub fn relation(&self, peer: &Cluster) -> Relation {
        if peer.alive > self.since {
            Relation::Partner
        } else if self.time_since(self.up) < PEER_ANSWERS_WITHIN {
            Relation::Unconfirmed
        } else {
            Relation::Predecessor
        }
    }

    /// The time from which another cluster's age counts. What happened while this cluster was out of touch may have hit the
    /// other one too, such as an expired token.
    pub(super) fn heard_at(&self, other: &Cluster) -> Timestamp {
        other.alive.max(self.up)
    }

    /// Measures up to the last successful read, so that nothing ages while the registry cannot be read.
    pub(super) fn time_since(&self, time: Timestamp) -> Duration {
        self.read_at.unwrap_or(time).duration_since(time).try_into().unwrap_or_default()
    }

    /// Returns true if a peer has missed several renewals.
    #[must_use]
    pub fn is_silent(&self, peer: &Cluster) -> bool {
        self.time_since(self.heard_at(peer)) >= PEER_SILENT_AFTER
    }

    /// Returns true until another cluster has been quiet for a day.
    #[must_use]
    pub fn is_alive(&self, other: &Cluster) -> bool {
        self.time_since(self.heard_at(other)) < REGISTRY_ALIVE
    }

    /// Returns true if a cluster has written within the last day. Commands and warnings show this, and no decision uses it.
    #[must_use]
    pub fn has_written_recently(&self, cluster: &Cluster) -> bool {
        self.now < cluster.alive + REGISTRY_ALIVE
    }

    /// Returns true if a peer is alive and no predecessor, so that it may be serving its routes.
    #[must_use]
    pub fn may_be_serving(&self, peer: &Cluster) -> bool {
        self.is_alive(peer) && self.relation(peer) != Relation::Predecessor
    }

    /// Returns true if a peer is a partner that still renews its record.
    pub fn is_running_partner(&self, peer: &Cluster) -> bool {
        self.relation(peer) == Relation::Partner && !self.is_silent(peer)
    }

    /// Returns true if a peer ranks above this cluster.
    pub fn is_senior(&self, peer: &Cluster) -> bool {
        peer.seniority() > (self.identity.priority, Reverse((self.since, &self.identity.id)))
    }

    /// Returns true if a peer may be writing. Until the registry has been read, only the account's status knows.
    #[must_use]
    pub fn has_peers(&self) -> bool {
        match self.read_at {
            Some(_) => self.peers().any(|peer| self.may_be_serving(peer)),
            None => self.had_peers,
        }
    }

    /// Says why the last read cannot be trusted, if this cluster's own records have just been deleted. Those of the other
    /// clusters may be missing too, until they have noticed.
    #[must_use]
    pub fn loss(&self) -> Option<String> {
        let vanished = self.vanished.filter(|at| self.time_since(*at) < PEER_ANSWERS_WITHIN)?;
        Some(format!(
            "cannot trust the ownership registry in zone {} until {:.0}, because this cluster's records were deleted; \
             make other DNS tools ignore the names below _kflare.{}",
            self.zone,
            vanished + PEER_ANSWERS_WITHIN,
            self.zone
        ))
    }

    /// Says why this cluster cannot tell whether it is the writer of anything.
    pub(super) fn out_of_touch(&self) -> Option<String> {
        if let Some(why) = self.loss() {
            return Some(why);
        }
        // A peer that misses the renewals is about to take over.
        let is_overdue = self.own().is_some_and(|own| own.alive + PEER_RENEWAL + RENEWAL_OVERDUE < self.now);
        let is_cut_off = self.read_error().is_some() || (self.unwritten.is_some() && is_overdue);
        self.failure().filter(|_| is_cut_off && self.has_peers())
    }

    /// Returns the registry as a cluster of this owner sees it: this one if it has records, or else the one that wrote last.
    #[must_use]
    pub fn view_of_owner(&self, owner: &str) -> Self {
        let clusters = self.clusters.iter().filter(|cluster| cluster.owner == owner);
        let viewer = clusters.max_by_key(|cluster| (cluster.id == self.identity.id, cluster.alive));
        let Some(viewer) = viewer else { return self.clone() };
        let (since, up) = viewer.header.map(|header| (header.since, header.up)).unwrap_or_default();
        let identity = Identity {
            owner: owner.to_owned(),
            id: viewer.id.clone(),
            priority: viewer.priority(),
            ..Identity::default()
        };
        Self { identity, since, up, ..self.clone() }
    }

    /// Returns the senior one of this owner's clusters that run, which writes what several of them hold.
    #[must_use]
    pub fn senior(&self) -> Option<&Cluster> {
        let runs =
            |cluster: &&Cluster| !self.is_silent(cluster) && self.relation(cluster) != Relation::Predecessor;
        self.own().into_iter().chain(self.peers().filter(runs)).max_by_key(|cluster| cluster.seniority())
    }

    /// The peers that have written within the last day.
    pub fn siblings(&self) -> impl Iterator<Item = &Cluster> {
        self.peers().filter(|peer| self.has_written_recently(peer))
    }

    /// Those of them that need attention. A running partner with another priority, or beside `--failover`, is intended.
    /// None matters to a cluster that holds nothing.
    pub fn unexpected_siblings(&self) -> impl Iterator<Item = &Cluster> {
        let holds_something = self.own_entries().next().is_some();
        self.siblings().filter(move |peer| {
            let is_intended = self.identity.fails_over
                || peer.fails_over() == Some(true)
                || peer.priority() != self.identity.priority;
            let may_be_running =
                self.is_running_partner(peer) || self.relation(peer) == Relation::Unconfirmed;
            holds_something && !(is_intended && may_be_running)
        })
    }

    /// Returns the warning about another cluster of this owner.
    #[must_use]
    pub fn sibling_warning(&self) -> Option<String> {
        if let Some(warning) = self.rejoined_warning() {
            return Some(warning);
        }
        let peer = self.unexpected_siblings().next()?;
        let state = match self.relation(peer) {
            Relation::Unconfirmed => {
                "has five minutes to show that it is alive too, and changes to what it holds may wait"
            }
            Relation::Predecessor => {
                "has not answered and counts as lost, but deleting what it holds may wait"
            }
            Relation::Partner if self.is_silent(peer) => {
                "has stopped renewing its record, so this cluster writes"
            }
            Relation::Partner => {
                "is alive too with the same priority, so the older one writes what both hold; if both are meant to run, give \
                 them different values of --cluster-priority"
            }
        };
        Some(format!("{peer} {state}; {}", peer.how_to_forget()))
    }
}
