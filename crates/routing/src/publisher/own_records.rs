//! Decides which records are the publisher's. It changes and deletes only those.
//!
//! A record needs the publisher's TXT record for its name and type, or its host in `kflare.dev/adopt-hosts`. It is then the
//! publisher's if one of these holds:
//!
//! - kflare created it, or has counted it as its own before.
//! - An object asks for its value.
//! - It is an A, AAAA or CNAME record that is as old as its TXT record, or must make room for a missing address. This applies
//!   only where kflare cannot remember who made it: when it first sees the TXT record, as after a take-over or a rebuild, and
//!   while another cluster of this owner publishes the host too.
//! - Its host is adopted, and it is an address or is replaced by a value that an object asks for.

use std::collections::BTreeSet;

use model::Outcome;
use model::audit::confirmation;
use model::dns::external_dns::OwnershipTxt;
use model::dns::neighbours::contradiction;
use model::dns::published::{Fact, PublishedRecords};
use model::dns::{
    self, Action, Holder, HostPlan, LiveRecord, PermitRequest, RecordWrite, Writer, collide, is_address,
    is_reserved_text,
};
use model::registry::{Registry, Situation};

use super::inputs::Inputs;
use super::live::LiveZone;
use super::source::{RecordSet, Source};
use super::targets::{desired_target, has_target, target_of};
use super::tenants::Requesters;

/// Brings what a publisher knows up to date with a zone's list.
pub(super) struct Survey<'a> {
    pub(super) inputs: &'a Inputs,
    pub(super) live: &'a LiveZone<'a>,
    pub(super) registry: Option<&'a Registry>,
    /// What the publisher knew before.
    pub(super) known: &'a PublishedRecords,
    /// The refused objects whose records stay.
    pub(super) kept: &'a Requesters<'a>,
}

impl Survey<'_> {
    /// Returns what is known after looking at these hosts. Unless `is_settled`, the list may lack a recent write, so nothing
    /// is forgotten.
    pub(super) fn run(
        &self,
        hosts: &BTreeSet<&str>,
        requesters: &Requesters<'_>,
        is_settled: bool,
    ) -> PublishedRecords {
        let mut known = if is_settled { self.still_listed() } else { self.known.clone() };
        for host in hosts {
            let mut requesters = requesters.get(host).cloned().unwrap_or_default();
            // Any other refused object could make a foreign value count as the publisher's.
            let kept = self.kept.get(host).into_iter().flatten();
            requesters.extend(kept.filter(|source| self.live.is_owned_by(host, source.namespace())));
            for kind in &self.inputs.settings.types {
                self.add_set(&mut known, host, kind, &requesters);
            }
        }
        // A record that appears under such a TXT record later is not the publisher's.
        for txt in self.live.zone.publisher_txts().filter(|txt| self.live.is_own(txt)) {
            if !known.knows_txt(&txt.record.id) && self.has_no_records(txt.record) {
                known.add(Fact::LeftoverTxt(&txt.record.id));
            }
        }
        known
    }

    /// What is known about the records that still exist. It includes those that the spec leaves out for now.
    fn still_listed(&self) -> PublishedRecords {
        let mut known = PublishedRecords::default();
        for LiveRecord { id, kind, .. } in self.live.zone.all {
            let facts = [Fact::Record(id), Fact::UsedTxt(id), Fact::LeftoverTxt(id)];
            let possible = if kind == "TXT" { &facts[..] } else { &facts[..1] };
            if let Some(fact) = possible.iter().find(|fact| self.known.has(**fact)) {
                known.add(*fact);
            }
        }
        known
    }

    /// Returns true if none of the hosts that a TXT record may stand for has a record of its type.
    fn has_no_records(&self, txt: &LiveRecord) -> bool {
        let mut sets = self.live.sets_of_txt(txt).into_iter();
        sets.all(|(host, kind)| self.live.records_of_type(&host, kind).is_empty())
    }

    /// Adds what there is to know about the records of one name and type.
    fn add_set(&self, known: &mut PublishedRecords, host: &str, kind: &str, requesters: &[&Source]) {
        let records = self.live.records_of_type(host, kind);
        let sets = requesters.iter().flat_map(|source| source.sets_of(host)).filter(|set| set.kind == kind);
        let asked = Vec::from_iter(sets.flat_map(|set| &set.targets));
        if records.is_empty() && asked.is_empty() {
            return;
        }
        let is_adopted = self.inputs.adopted.contains(host);
        if self.live.own_txt(host, kind).is_none() && !is_adopted {
            return;
        }
        let mut txts = self.live.txts(host, kind);
        txts.retain(|txt| self.live.is_own(txt));
        let is_first_sight = !txts.iter().any(|txt| self.known.knows_txt(&txt.record.id));

        let (mut own, mut others): (Vec<_>, Vec<_>) = records.into_iter().partition(|record| {
            self.was_published(record) || asked.iter().any(|target| has_target(record, target))
        });
        let mut is_undecided = false;
        if is_address(kind) && is_adopted {
            own.append(&mut others);
        } else if is_address(kind) {
            if !others.is_empty() && (is_first_sight || self.is_shared_with_sibling(host)) {
                let sets = requesters.iter().flat_map(|source| source.sets_of(host));
                let sets = Vec::from_iter(sets.filter(|set| collide(set.kind, kind)));
                own.extend(others.extract_if(.., |record| is_as_old_as(record, &txts)));
                // A CNAME can stand beside no address at all.
                let is_replaced_by_cname = kind != "CNAME" && sets.iter().any(|set| set.kind == "CNAME");
                let needed = if is_replaced_by_cname {
                    others.len()
                } else {
                    self.room_needed(&sets, &own).min(others.len())
                };
                others.sort_by_key(|record| record.created);
                own.extend(others.drain(..needed));
                // In a rebuilt cluster, the object may get its address later, and must then still replace the old one.
                is_undecided = is_first_sight && sets.is_empty() && !others.is_empty();
            }
        } else if is_adopted {
            let is_first = own.is_empty();
            own.extend(others.into_iter().filter(|record| {
                // Other TXT records, such as site verifications, stay.
                let contradicts =
                    |target: &&String| contradiction(kind, host, target, &record.content).is_some();
                asked.iter().any(contradicts) || kind != "TXT" && is_first && !asked.is_empty()
            }));
        }
        for record in own {
            known.add(Fact::Record(&record.id));
        }
        if is_undecided {
            return;
        }
        for txt in &txts {
            known.remove(Fact::LeftoverTxt(&txt.record.id));
            known.add(Fact::UsedTxt(&txt.record.id));
        }
    }

    /// Counts the addresses that the sets lack, and that cannot replace one of the publisher's `own` records.
    fn room_needed(&self, sets: &[&RecordSet], own: &[&LiveRecord]) -> usize {
        let mut missing = BTreeSet::new();
        for set in sets {
            let records = self.live.records_of_type(&set.host, set.kind);
            let is_missing = |target: &&String| !records.iter().any(|record| has_target(record, target));
            missing.extend(set.targets.iter().filter(is_missing));
        }
        let is_asked_for = |record: &LiveRecord| {
            sets.iter().flat_map(|set| &set.targets).any(|target| has_target(record, target))
        };
        missing.len().saturating_sub(own.iter().filter(|record| !is_asked_for(record)).count())
    }

    fn was_published(&self, record: &LiveRecord) -> bool {
        self.known.has(Fact::Record(&record.id))
            || target_of(record).is_some_and(|target| {
                self.known.has(Fact::Sent { host: &record.name, kind: &record.kind, target: &target })
            })
    }

    fn is_shared_with_sibling(&self, host: &str) -> bool {
        let Some(registry) = self.registry else { return false };
        let holders =
            dns::in_registry(registry, &PermitRequest::new(Writer::Publisher, Action::Serve, host, ""), &[]);
        holders.iter().any(|holder| {
            matches!(
                holder,
                Holder::HostEntry(Situation::MayBeLost(_) | Situation::SameOwner(_) | Situation::Standby(_))
            )
        })
    }
}

/// Notes the records that a batch with these plans has created or deleted, or may have.
pub(super) fn absorb(known: &mut PublishedRecords, plans: &[&HostPlan], outcome: &Outcome) {
    let Some(is_confirmed) = confirmation(outcome) else { return };
    let mut writes = Vec::from_iter(plans.iter().flat_map(|plan| &plan.writes));
    writes.sort_by_key(|write| write.batch_order());
    for (position, write) in writes.into_iter().enumerate() {
        let new_id = outcome.result(position).and_then(|record| record["id"].as_str());
        match (write, new_id) {
            (RecordWrite::Create(desired), Some(id)) if is_reserved_text(&desired.content) => {
                known.add(Fact::UsedTxt(id))
            }
            (RecordWrite::Create(_), Some(id)) => known.add(Fact::Record(id)),
            (RecordWrite::Create(desired), None) => {
                known.add(Fact::Sent {
                    host: &desired.name,
                    kind: desired.kind,
                    target: &desired_target(desired),
                });
            }
            (RecordWrite::Delete { id, .. }, _) if is_confirmed => {
                known.remove(Fact::Record(id));
                known.remove(Fact::UsedTxt(id));
            }
            (RecordWrite::Delete { .. } | RecordWrite::Update { .. }, _) => {}
        }
    }
}

/// Returns true if a record was created with its TXT records. kflare and external-dns both create the address first.
fn is_as_old_as(record: &LiveRecord, txts: &[OwnershipTxt<'_>]) -> bool {
    let first_txt = txts.iter().filter_map(|txt| txt.record.created).min();
    record.created.zip(first_txt).is_some_and(|(created, first_txt)| created <= first_txt)
}
