//! Connects the resources of different kinds that wait for each other through a hostname or a mail address.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND, RECORD_KIND};
use kinds::{Key, Kind, Reason, Resource};
use model::MemberId;
use model::dns::namespaces::{HolderTable, HostHolder};
use model::former_holders::HostRequest;
use model::resources::zone_kind;
use resources::shape::address_name;

use super::{Cache, Change, ObjectSummary};

impl Change {
    /// Whether the resource has given up an object that had a hostname to itself.
    #[must_use]
    pub fn frees_host(&self) -> bool {
        let claim = |seen: &Option<ObjectSummary>| seen.as_ref().and_then(|seen| seen.claim.clone());
        kinds::kind(self.member.kind).is_some_and(|kind| kind.takes_host)
            && claim(&self.before).is_some_and(|before| claim(&self.after) != Some(before))
    }
}

impl Cache {
    /// Returns the resources of a kind whose objects kflare has yet to bring in sync.
    pub(crate) fn awaited(&self, kind: &str) -> impl Iterator<Item = &Key> + use<'_> {
        let rows = self.stores.get(kind).into_iter().flat_map(|store| &store.rows);
        rows.filter(|(_, row)| row.seen.is_awaited).map(|(key, _)| key)
    }

    /// Returns the resources that keep an address which they no longer ask for, if a due resource of their kind lacks one.
    /// An address can move only while both are reconciled together.
    pub(crate) fn keeping_addresses(&self, kind: &str, is_due: impl Fn(&MemberId) -> bool) -> Vec<MemberId> {
        let Some(kind) = kinds::kind(kind).filter(|kind| kind.hooks.exposure.keeps_closed.is_some()) else {
            return Vec::new();
        };
        if !self.awaited(kind.name).any(|key| is_due(&MemberId::new(kind, key.clone()))) {
            return Vec::new();
        }
        let is_edited =
            |id: &MemberId| self.get(id.kind, &id.key).found().is_some_and(|giver| !giver.is_deleting());
        self.blocked(kind, Reason::InUse).filter(is_edited).collect()
    }

    /// Returns the resources that a change may unblock, because they waited for this one or for its hostname.
    pub(crate) fn waiting_on_hosts(&self, change: &Change) -> Vec<MemberId> {
        let mut woken = Vec::new();
        if change.before.as_ref().is_some_and(|seen| seen.is_awaited) && change.before != change.after {
            for kind in self.kinds() {
                let after = kind.after.filter(|(name, _)| *name == change.member.kind);
                woken.extend(after.into_iter().flat_map(|(_, reason)| self.blocked(kind, reason)));
                if kind.name == change.member.kind && kind.hooks.exposure.keeps_closed.is_some() {
                    woken.extend(self.blocked(kind, Reason::InUse).filter(|other| *other != change.member));
                }
            }
        }
        if let Some(kind) =
            kinds::kind(change.member.kind).filter(|kind| kind.hooks.exposure.keeps_closed.is_some())
            && change.before != change.after
            && self.blocked(kind, Reason::InUse).any(|giver| giver == change.member)
        {
            woken.extend(self.blocked(kind, Reason::AlreadyExists));
        }
        let became = |test: fn(&ObjectSummary) -> bool| {
            change.after.as_ref().is_some_and(test) && !change.before.as_ref().is_some_and(test)
        };
        // The other resource may have become Ready before this status arrived.
        if became(|seen| seen.awaits) && change.before.is_some() {
            woken.push(change.member.clone());
        }
        // The resources that settings wait for say in their message whether those settings are on.
        let settings = kinds::kind(change.member.kind).filter(|kind| kind.traits().has_settings);
        if let Some((other, _)) = settings.and_then(|kind| kind.after)
            && became(|seen| seen.ready_generation.is_some())
            && change.before.is_some()
        {
            woken.extend(self.all(other).filter(|it| it.key.namespace == change.member.key.namespace));
        }
        if change.member.kind == CONFIGURATION_KIND && change.before != change.after {
            woken.extend(self.following_rules(|_| true));
        }
        if change.frees_host() {
            woken.extend(self.waiting_for_a_host(
                kinds::kind(change.member.kind).is_some_and(|it| it.routes.batch.is_some()),
            ));
        }
        woken
    }

    /// Returns the resources that wait for a tunnel's rules, and the load balancers of the hosts whose rules have changed.
    pub(crate) fn following_rules(&self, has_changed: impl Fn(&str) -> bool) -> Vec<MemberId> {
        let mut all = Vec::new();
        for kind in self.kinds().filter(|kind| kind.balancing.is_some()) {
            all.extend(self.blocked(kind, Reason::HostNotServed));
            all.extend(
                self.all(kind.name)
                    .filter(|id| self.balanced_host(kind, &id.key).is_some_and(|it| has_changed(&it))),
            );
        }
        all
    }

    /// Returns the host that a resource answers for in place of its records.
    pub(super) fn balanced_host(&self, kind: &Kind, key: &Key) -> Option<String> {
        let resource = kind.overrides_records.then(|| self.get(kind.name, key))?;
        let spec = Some(&resource.found()?.spec).filter(|spec| !(kind.hooks.tenancy.withdraws)(spec))?;
        (kind.hooks.tenancy.host)(spec, &Resource::default())
    }

    /// Returns the resources whose hostname is taken, and the deletions that wait for a DNS record to go. A deleted record
    /// wakes the other records of its zone by itself, and there may be thousands.
    pub(crate) fn waiting_for_a_host(&self, is_record: bool) -> Vec<MemberId> {
        let taking =
            self.kinds().filter(|kind| kind.takes_host && !(is_record && kind.routes.batch.is_some()));
        let taking = taking.flat_map(|kind| {
            self.blocked(kind, kind.identity.conflict).chain(self.blocked(kind, Reason::AlreadyExists))
        });
        let opening = self.kinds().filter(|it| it.hooks.exposure.opens.is_some());
        taking.chain(opening.flat_map(|it| self.blocked(it, Reason::InUse))).collect()
    }

    /// Returns the resources that were refused the host of another namespace.
    pub(crate) fn refused_a_host(&self) -> BTreeSet<MemberId> {
        let kinds = self.kinds().take_while(|_| self.settings.has_tenants);
        kinds.flat_map(|kind| self.blocked(kind, Reason::HostNotAllowed)).collect()
    }

    /// Returns the resources that a change to the holders of these hosts may admit, or give a warning. Each host has the
    /// namespaces whose holders have changed.
    pub(crate) fn affected_by_holders(
        &self,
        changed: &BTreeMap<String, BTreeSet<String>>,
        holders: &HolderTable,
    ) -> BTreeSet<MemberId> {
        let mut affected = self.refused_a_host();
        let taking = self.kinds().filter(|kind| kind.takes_host);
        let is_foreign =
            |key: &Key| changed.values().flatten().any(|namespace| **namespace != *key.namespace);
        affected.extend(
            taking
                .flat_map(|kind| self.blocked(kind, kind.identity.conflict))
                .filter(|id| is_foreign(&id.key)),
        );
        for (host, namespaces) in changed {
            let is_foreign = |key: &Key| namespaces.iter().any(|namespace| **namespace != *key.namespace);
            let others = holders
                .at(host)
                .iter()
                .map(HostHolder::id)
                .map(|(kind, key)| MemberId { kind, key: key.clone() });
            affected.extend(others.filter(|id| is_foreign(&id.key)));
            affected.extend(namespaces.iter().flat_map(|namespace| self.foreign_logins(host, namespace)));
        }
        affected
    }

    /// Returns the applications of other namespaces for a host.
    pub(crate) fn foreign_logins(&self, host: &str, namespace: &str) -> Vec<MemberId> {
        let foreign = self.all(APPLICATION_KIND).filter(|id| id.key.namespace != namespace);
        foreign.filter(|id| self.facts_of(id).is_some_and(|facts| facts.is_login_for(host))).collect()
    }

    /// Returns the resources that may be waiting for a record in this zone to be deleted.
    pub(crate) fn waiting_in_zone(&self, zone: &str) -> Vec<MemberId> {
        let zones = self.claims(zone_kind(), [zone]);
        let children =
            zones.values().flatten().flat_map(|zone| self.unready_children(zone_kind(), &zone.member.key));
        children.filter(|it| it.kind == RECORD_KIND).cloned().chain(self.waiting_for_a_host(true)).collect()
    }

    /// Returns the addresses of the DNSRecords that have no record yet.
    pub(crate) fn new_records(&self) -> Vec<HostRequest> {
        let request = |key: &Key| {
            let member = MemberId { kind: RECORD_KIND, key: key.clone() };
            let ((of, zone), record) = (self.references(&member).first()?, self.get(RECORD_KIND, key));
            let record = record.found()?;
            let host = address_name(record, self.get(of, zone).found()?)?;
            let is_blocked = [Reason::AlreadyExists, kinds::kind(RECORD_KIND)?.identity.conflict]
                .iter()
                .any(|reason| record.has_reason(*reason));
            Some(HostRequest { member, host, is_blocked })
        };
        let new = self.awaited(RECORD_KIND).filter(|key| self.external_id(RECORD_KIND, key).is_none());
        new.filter_map(request).collect()
    }

    /// Returns the IDs of the records whose DNSRecords are deleted, and wait for nothing but a successor.
    pub(crate) fn records_awaiting_successors(&self) -> BTreeSet<String> {
        let waiting = kinds::kind(RECORD_KIND)
            .into_iter()
            .flat_map(|kind| self.blocked(kind, Reason::AwaitingSuccessor));
        waiting.filter_map(|id| self.external_id(id.kind, &id.key).map(str::to_owned)).collect()
    }

    pub(crate) fn blocked(&self, kind: &'static Kind, reason: Reason) -> impl Iterator<Item = MemberId> {
        self.stores.get(kind.name).into_iter().flat_map(move |store| {
            let keys = store.blocked_by_cloudflare.iter().map(|(_, key)| key);
            let has_reason = move |key: &&Key| {
                store.rows.get(*key).is_some_and(|row| row.readiness.reason() == reason.name())
            };
            keys.filter(has_reason).map(move |key| MemberId::new(kind, key.clone()))
        })
    }
}
