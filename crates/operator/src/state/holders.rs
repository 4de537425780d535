//! Keeps track of the objects that hold hosts, for `--host-ownership=namespace`, and queues what a change to them affects.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::names::routing::PUBLISHER_KIND;
use model::dns::namespaces::{HolderTable, HostHolder, HostHolders};
use model::host_claims::{NeededHolders, held_host};
use model::resources::Resources as _;
use model::{MemberId, RouteKey};
use routing::index::Index;
use routing::publisher::{add_holders, sources_of};

use super::State;

/// The holders that are no routes.
#[derive(Debug, Default)]
pub(crate) struct Holders {
    resources: Arc<HolderTable>,
    /// The host of each resource in `resources`.
    hosts: BTreeMap<MemberId, String>,
    /// For each publisher that has been reconciled, the object that each host was last published for.
    published: BTreeMap<MemberId, BTreeMap<String, RouteKey>>,
    /// The objects whose addresses are published.
    addresses: Arc<HolderTable>,
}

impl State {
    /// Returns the holders of hosts, or `None` until they have been listed.
    pub(crate) fn host_holders(&self, needed: NeededHolders) -> Option<HostHolders> {
        let mut all = HostHolders { trusted: self.cache.settings.trusted.clone(), ..HostHolders::default() };
        if !self.cache.settings.has_tenants {
            return Some(all);
        }
        all.resources = self.cache.has_listed_holders().then(|| Arc::clone(&self.holders.resources))?;
        if needed == NeededHolders::All {
            all.routes =
                self.routing.as_ref().map_or_else(|| Some(Arc::default()), Index::routes_as_holders)?;
            let (published, is_complete) = self.published_holders();
            all.published = is_complete.then(|| Arc::new(published))?;
        }
        Some(all)
    }

    /// Returns the objects of all publishers, and whether all have been listed.
    fn published_holders(&self) -> (HolderTable, bool) {
        let (cache, mut table, mut is_complete) = (&self.cache, HolderTable::default(), true);
        for id in cache.all(PUBLISHER_KIND) {
            let publisher = cache.get(id.kind, &id.key);
            match publisher.found().filter(|publisher| cache.sources.is_synced_for(publisher)) {
                Some(publisher) => {
                    let sources = sources_of(publisher, &cache.sources, cache.namespaces());
                    add_holders(&mut table, &sources, self.holders.published.get(&id));
                }
                None => is_complete = false,
            }
        }
        (table, is_complete)
    }

    /// Reads all resources of a kind, once it has been listed.
    pub(crate) fn load_holders(&mut self, kind: &'static kinds::Kind) {
        if self.cache.settings.has_tenants && kind.takes_host {
            self.update_holders(&Vec::from_iter(self.cache.all(kind.name)));
        }
    }

    /// Reads these resources again.
    pub(super) fn update_holders(&mut self, members: &[MemberId]) {
        let mut changed: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for member in members.iter().take_while(|_| self.cache.settings.has_tenants) {
            let Some(kind) = kinds::kind(member.kind).filter(|kind| kind.takes_host) else {
                continue;
            };
            let now = self
                .cache
                .get(member.kind, &member.key)
                .found()
                .and_then(|resource| held_host(kind, resource));
            let is_same = match &now {
                Some((host, holder)) => self.holders.resources.at(host).contains(holder),
                None => !self.holders.hosts.contains_key(member),
            };
            if is_same {
                continue;
            }
            if let Some(index) = &mut self.routing {
                // The table would be copied while the index shares it.
                index.other_holders_mut().all.resources = Arc::default();
            }
            for host in self.holders.replace(member, now) {
                changed.entry(host).or_default().insert(member.key.namespace.to_string());
            }
        }
        if changed.is_empty() {
            return;
        }
        let resources = Arc::clone(&self.holders.resources);
        self.update_routing_index(|index, wakes| {
            index.other_holders_mut().all.resources = resources;
            index.holders_changed(&changed, wakes);
        });
        self.resync_publishers();
        self.wake_all(self.cache.affected_by_holders(&changed, &self.holders.resources));
    }

    /// Notes for which object a publisher has published each host, or that the publisher is gone.
    pub(crate) fn set_published_holders(
        &mut self,
        publisher: &MemberId,
        hosts: Option<BTreeMap<String, RouteKey>>,
    ) {
        if !self.cache.settings.has_tenants {
            return;
        }
        match hosts {
            Some(hosts) => self.holders.published.insert(publisher.clone(), hosts),
            None => self.holders.published.remove(publisher),
        };
        let (mut table, _) = self.published_holders();
        table.retain_published_addresses();
        let changed = self.holders.addresses.difference(&table);
        self.holders.addresses = Arc::new(table);
        let addresses = Arc::clone(&self.holders.addresses);
        self.update_routing_index(|index, wakes| {
            index.other_holders_mut().all.published = addresses;
            if !changed.is_empty() {
                index.holders_changed(&changed, wakes);
            }
            index.publisher_reported(&publisher.key, wakes);
        });
        self.wake_all(self.cache.affected_by_holders(&changed, &self.holders.resources));
    }
}

impl Holders {
    /// Replaces the entry of a resource, and returns the hosts that this affects.
    fn replace(&mut self, member: &MemberId, now: Option<(String, HostHolder)>) -> Vec<String> {
        let table = Arc::make_mut(&mut self.resources);
        let mut hosts = Vec::from_iter(self.hosts.remove(member));
        hosts.iter().for_each(|host| table.remove(host, member.kind, &member.key));
        if let Some((host, holder)) = now {
            table.insert(&host, holder);
            self.hosts.insert(member.clone(), host.clone());
            hosts.push(host);
        }
        hosts
    }
}
