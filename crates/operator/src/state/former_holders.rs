//! Passes a host from one writer of records to the next, and remembers the records that deleted resources leave behind.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::Key;
use kinds::names::routing::{RECORD_KIND, TUNNEL_KIND};
use model::dns::list_publishers;
use model::former_holders::{FormerHolders, HostRequest, Leaving};
use model::policy::is_retained;
use model::published::PublishedHost;
use model::resources::Resources as _;
use model::{Deletion, Lookup, Member, MemberId, Snapshot};
use resources::Report;
use resources::shape::host_successor;
use routing::index::Index;

use super::State;
use crate::cache::Change;
use crate::limits::LEFT_BEHIND_MAX;

impl State {
    /// Tells the members that create or wait for a record about the other writers. In a dry run, no deletion waits.
    pub(crate) fn add_former_holders(&self, snapshot: &mut Snapshot, is_dry_run: bool) {
        // A record without a zone is a unit of its own, and can neither create nor offer anything.
        let is_record =
            |member: &Member| member.kind.name == RECORD_KIND && member.related.account != Lookup::Missing;
        let needs_holders = |member: &Member| match member.object.is_deleting() {
            true => member.kind.ignores_left_records,
            false => is_record(member) && member.object.ready() != Some("True"),
        };
        if snapshot.members.values().any(needs_holders) {
            snapshot.deletions.former_holders = self.former_holders(is_dry_run, snapshot.deletion_default);
        }
        let (mut requests, now) = (None, snapshot.deletions.began);
        for member in snapshot.members.values_mut() {
            if is_record(member) && member.object.is_deleting() {
                let successor = host_successor(member, requests.get_or_insert_with(|| self.host_requests()));
                let since =
                    self.cache.offered_records.get(&member.object.key()).map_or(now, |(_, since)| *since);
                member.users.host_successor = successor.map(|successor| Box::new((successor.clone(), since)));
            }
        }
    }

    fn former_holders(&self, is_dry_run: bool, default: Deletion) -> FormerHolders {
        // Only the operator knows its offers, but each of these deletions ends with one.
        let records =
            if is_dry_run { self.cache.records_awaiting_successors() } else { self.cache.offered_records() };
        let index = self.active_index();
        let route_hosts = index.map(Index::offered_hosts).unwrap_or_default();
        let with_hosts = |publisher: kinds::Resource| {
            let hosts = self.published.get(&publisher.key()).cloned();
            (publisher, hosts)
        };
        FormerHolders {
            leaving: Leaving { records, route_hosts },
            retained: self.retained_records(default),
            routes: index.map(Index::tunnel_hosts).unwrap_or_default(),
            publishers: list_publishers(&self.cache).into_iter().map(with_hosts).collect(),
            left_behind: self.cache.left_behind.clone(),
        }
    }

    fn retained_records(&self, default: Deletion) -> BTreeSet<String> {
        let retained = |id: MemberId| {
            let (kind, record) = (kinds::kind(id.kind)?, self.cache.get(id.kind, &id.key));
            let record = record.found().filter(|record| is_retained(kind, record, default))?;
            kind.external_id(record).map(str::to_owned)
        };
        self.cache.all(RECORD_KIND).filter(|id| self.cache.is_going(id)).filter_map(retained).collect()
    }

    /// Returns the names that new DNSRecords, routes and published objects ask for, in that order.
    fn host_requests(&self) -> Vec<HostRequest> {
        let mut requests = self.cache.new_records();
        let routes = self.active_index().map(Index::tunnel_hosts).unwrap_or_default();
        let routes = routes.into_iter().map(|(host, route)| (route.member(), host));
        let published =
            self.published.values().flat_map(|hosts| hosts.iter()).filter(|entry| entry.has_targets());
        let others = routes.chain(published.map(|entry| (entry.object.clone(), entry.host.clone())));
        requests.extend(others.map(|(member, host)| HostRequest { member, host, is_blocked: false }));
        requests
    }

    /// Notes whether a deleted DNSRecord offers its record, and queues the writers that may take it.
    pub(crate) fn note_deleted_record(&mut self, member: &Member, report: &Report) {
        if member.kind.name != RECORD_KIND || !member.object.is_deleting() {
            return;
        }
        let id = member.kind.external_id(&member.object);
        if member.object.spec["type"] == "CNAME" {
            self.remember_left(id.map(str::to_owned));
        }
        let key = member.object.key();
        let (true, Some(id), Some((successor, since))) =
            (report.offers_record, id, member.users.host_successor.as_deref())
        else {
            self.cache.offered_records.remove(&key);
            return;
        };
        if self.cache.offered_records.insert(key, (id.to_owned(), *since)).is_none() {
            if successor.member.kind == RECORD_KIND {
                self.wake_all(BTreeSet::from([successor.member.clone()]));
            }
            self.update_routing_index(|index, wakes| index.record_changed(id, wakes));
            self.wake_publishers();
        }
    }

    /// Stores what a publisher's objects ask for, and queues what waits for a host that they no longer do.
    pub(crate) fn note_published(&mut self, publisher: &Key, hosts: Option<Arc<[PublishedHost]>>) {
        let asked =
            BTreeSet::from_iter(hosts.iter().flat_map(|hosts| hosts.iter()).map(|entry| entry.host.clone()));
        let before = match hosts {
            Some(hosts) => self.published.insert(publisher.clone(), hosts),
            None => self.published.remove(publisher),
        };
        let dropped =
            before.iter().flat_map(|hosts| hosts.iter()).filter(|entry| !asked.contains(&entry.host));
        let dropped = Vec::from_iter(dropped.map(|entry| entry.host.clone()));
        if before.is_none() || !dropped.is_empty() {
            self.remember_left(dropped);
            self.wake_all(self.cache.waiting_for_a_host(false).into_iter().collect());
        }
    }

    /// Queues the deleted DNSRecords that wait for a successor, which may have replaced their records or be gone.
    pub(super) fn wake_offering_records(&mut self, change: Option<&Change>) {
        if let Some(change) = change {
            if change.member.kind != RECORD_KIND || change.before == change.after {
                return;
            }
            if change.after.is_none() {
                self.cache.offered_records.remove(&change.member.key);
            } else if self.cache.is_going(&change.member)
                && self.cache.offered_records.contains_key(&change.member.key)
            {
                return;
            }
        }
        let waiting =
            self.cache.offered_records.keys().map(|key| MemberId { kind: RECORD_KIND, key: key.clone() });
        let waiting = BTreeSet::from_iter(waiting);
        if !waiting.is_empty() {
            self.wake_all(waiting);
        }
    }

    /// Only the deletion of a Tunnel asks for these IDs and hosts.
    fn remember_left(&mut self, records: impl IntoIterator<Item = String>) {
        if self.cache.all(TUNNEL_KIND).next().is_none() || self.cache.left_behind.len() >= LEFT_BEHIND_MAX {
            self.cache.left_behind.clear();
        }
        self.cache.left_behind.extend(records);
    }
}
