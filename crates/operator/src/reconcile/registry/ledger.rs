//! Reads one registry and writes this cluster's records in it, with what the process remembers between those calls.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use model::CredId;
use model::limits::{QUOTA_RECHECK, READS_MAY_LAG};
use model::registry::{Change, Entry, Holdings, Registry, RegistryRequest};
use tokio::time::Instant;

use super::client::{self, Client};
use super::registration::{LeaseClient, Stored};

/// The pause after a token was refused a write. Every reconcile that needs an entry would otherwise send the same write again.
const FORBIDDEN_PAUSE: Duration = Duration::from_secs(5);

/// How much of a registry must be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reading {
    Nothing,
    /// The first record of each cluster.
    Poll,
    Everything,
}

/// What this process remembers about one registry.
#[derive(Default)]
pub(super) struct Ledger {
    /// The entries that this cluster should have. They outlast the deletion of its records.
    known: BTreeSet<Entry>,
    /// The resources that an earlier process registered and this one has not seen. `None` until the first read.
    unseen: Option<BTreeSet<(u64, u32)>>,
    /// When all records were last read.
    pub(super) read: Option<Instant>,
    /// When the last read of any kind began, whether it succeeded or not.
    pub(super) polled: Option<Instant>,
    written: Option<Instant>,
    /// When the zone last had no room, and how many records the registry had then.
    full: Option<(Instant, usize)>,
    /// When each token was last refused a write, and why.
    forbidden: BTreeMap<CredId, (Instant, String)>,
    /// The position of the token that worked last.
    pub(super) token: usize,
    pub(super) stored: Stored,
}

impl Ledger {
    /// Meets a request without a call if that is possible. Returns how much must be read otherwise.
    pub(super) fn prepare(
        &mut self,
        registry: &mut Registry,
        holdings: &mut Holdings,
        request: &RegistryRequest,
        reading: Reading,
    ) -> Reading {
        request.apply(&mut self.known);
        if reading == Reading::Everything || registry.unread.is_some() {
            return Reading::Everything;
        }
        let wanted = self.wanted(registry, holdings, request);
        let changes = registry.changes(&wanted, self.room(registry));
        if changes.is_empty() || registry.is_simulated {
            simulate(registry, &changes);
            (self.known, registry.unwritten) = (wanted, None);
            registry.is_full = self.lacks_entries(registry);
            return reading;
        }
        let is_renewal = registry.own().is_some_and(|own| own.entries == wanted);
        if is_renewal { Reading::Poll } else { Reading::Everything }
    }

    /// Reads the registry, and brings this cluster's records up to date. Fails if it cannot be read. A failed write is stored
    /// in the registry.
    pub(super) async fn exchange(
        &mut self,
        (client, lease): (&Client<'_>, LeaseClient<'_>),
        registry: &mut Registry,
        holdings: &mut Holdings,
        request: &RegistryRequest,
        reading: Reading,
    ) -> Result<(), String> {
        let (began, keeps_own) =
            (Instant::now(), self.written.is_some_and(|at| at.elapsed() < READS_MAY_LAG));
        if reading == Reading::Everything {
            client.read(registry, keeps_own).await?;
            self.read = Some(began);
        } else {
            client.poll(registry, keeps_own).await?;
        }
        let listed = registry.own().map(|own| own.entries.clone()).unwrap_or_default();
        if self.unseen.is_none() {
            self.unseen = Some(listed.iter().filter(|entry| !entry.is_route).map(Entry::resource).collect());
            self.known.extend(&listed);
            request.apply(&mut self.known);
        }
        self.known = self.wanted(registry, holdings, request);
        let has_others = registry.others().next().is_some();
        registry.unsettled = holdings.unsettled.iter().filter(|_| has_others).flatten().copied().collect();
        if self.known.is_empty() {
            registry.note_departure();
        }
        // Once the records exist again, only the Lease shows that this cluster was forgotten.
        self.stored.save(lease, registry).await;
        registry.unwritten = self.write(client, registry).await.err();
        self.stored.save(lease, registry).await;
        registry.is_full = registry.unwritten.is_none() && self.lacks_entries(registry);

        // Another cluster may be giving up the same objects right now, and one of the two must see that nobody is left.
        let given_up = BTreeSet::from_iter(listed.difference(&self.known).map(|entry| entry.object));
        let is_shared =
            registry.others().any(|other| other.entries.iter().any(|it| given_up.contains(&it.object)));
        if is_shared && !registry.is_simulated {
            client.read(registry, self.written.is_some()).await?;
        }
        Ok(())
    }

    fn wanted(
        &mut self,
        registry: &Registry,
        holdings: &mut Holdings,
        request: &RegistryRequest,
    ) -> BTreeSet<Entry> {
        if let Some(unseen) = &mut self.unseen {
            holdings.find_absent(unseen);
        }
        registry.desired_entries(&self.known, holdings, request)
    }

    /// Writes the known entries. If the zone is full, it tries again with half as many new records.
    async fn write(&mut self, client: &Client<'_>, registry: &mut Registry) -> Result<(), String> {
        let mut room = self.room(registry);
        loop {
            let changes = registry.changes(&self.known, room);
            if changes.is_empty() || registry.is_simulated {
                simulate(registry, &changes);
                return Ok(());
            }
            if let Some((_, why)) =
                self.forbidden.get(client.cred).filter(|(at, _)| at.elapsed() < FORBIDDEN_PAUSE)
            {
                return Err(why.clone());
            }
            let added = changes.iter().filter(|change| change.adds_a_record()).count();
            match client.write(registry, &changes).await {
                Ok(()) => {
                    self.written = Some(Instant::now());
                    return Ok(());
                }
                Err(error) if error.is_full && added > 0 => {
                    (self.full, room) = (Some((Instant::now(), registry.record_count())), added / 2);
                }
                Err(error) => {
                    self.written = None;
                    if error.is_forbidden {
                        self.forbidden.insert(client.cred.clone(), (Instant::now(), error.why.clone()));
                    }
                    return Err(error.why);
                }
            }
        }
    }

    /// Returns how many records may be added. A full zone is tried again after a while, or once a cluster is forgotten.
    fn room(&self, registry: &Registry) -> usize {
        match self.full {
            Some((at, records)) if at.elapsed() < QUOTA_RECHECK && registry.record_count() >= records => 0,
            _ => usize::MAX,
        }
    }

    fn lacks_entries(&self, registry: &Registry) -> bool {
        self.full.is_some() && registry.own().map_or(0, |own| own.entries.len()) < self.known.len()
    }
}

fn simulate(registry: &mut Registry, changes: &[Change]) {
    if !changes.is_empty() {
        let batch = client::batch(changes);
        registry.absorb(&batch, &batch);
    }
}
