//! Plans the records of one zone, and their TXT records.
//!
//! A record is changed or deleted only if a TXT record names the publisher's owner ID, or the publisher adopts its host.
//! A tunnel's host and a DNSRecord take precedence.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use kinds::hooks::domain_name::is_below;
use kinds::limits::dns_comment;
use kinds::names::gateway::ADOPT_HOSTS;
use serde_json::{Map, Value, json};

use super::endpoints::{RecordSet, Source, normalized};
use super::hosts::{self, Requesters};
use super::publication::Publication;
use crate::OwnerKey;
use crate::dns::external_dns::{OwnershipTxt, resource, source_name};
use crate::dns::zone::zone_of;
use crate::dns::{
    DesiredRecord, HostOutcome, HostPlan, LiveRecord, RecordWrite, ZoneInfo, host, is_address, owner_record,
};
use crate::model::host_proof::{Ownership, Proof};
use crate::model::published::Problem;
use crate::routing::model::comment::truncated;

/// The plans of a zone's hosts, each with the object that it is for, and the warnings.
#[derive(Default)]
pub(super) struct Planned<'p> {
    pub(super) hosts: Vec<(HostPlan, Option<&'p Source>)>,
    /// The hosts that go to another namespace, which waits like a removal.
    pub(super) moving: BTreeSet<String>,
    pub(super) problems: Vec<Problem>,
}

/// The hosts that the publisher has, each with a digest of what was asked for when it was last in sync, and the object.
pub(super) type Held = BTreeMap<String, (u64, Option<OwnerKey>)>;

struct Planner<'p, 'r> {
    of: &'p Publication,
    zone: &'r ZoneInfo,
    records: BTreeMap<&'r str, Vec<&'r LiveRecord>>,
    txts: BTreeMap<&'r str, Vec<OwnershipTxt<'r>>>,
    /// The hosts that have the ownership TXT record of a tunnel.
    tunnelled: BTreeSet<String>,
    /// The objects that are frozen or observed, by their name in a TXT record.
    protected: BTreeMap<String, &'p Source>,
    held: &'r Held,
}

/// Whether records of two types cannot share a name, or would share its requests.
fn collide(one: &str, other: &str) -> bool {
    one == other || is_address(one) && is_address(other) && [one, other].contains(&"CNAME")
}

pub(super) fn plan<'p>(
    of: &'p Publication,
    zone: &ZoneInfo,
    live: &[LiveRecord],
    held: &Held,
) -> Planned<'p> {
    let protected = of.sources.iter().filter(|it| it.frozen.is_some() || it.is_observed);
    let mut planner = Planner {
        of,
        zone,
        records: BTreeMap::new(),
        txts: BTreeMap::new(),
        tunnelled: BTreeSet::new(),
        protected: protected.map(|it| (resource(&it.key), it)).collect(),
        held,
    };
    for record in live {
        if let Some(txt) = OwnershipTxt::read(record) {
            planner.txts.entry(&record.name).or_default().push(txt);
        } else if let Some((host, _)) = owner_record::read(&record.name, &record.content, &zone.zone.name) {
            planner.tunnelled.insert(host);
        } else {
            planner.records.entry(&record.name).or_default().push(record);
        }
    }
    let is_here = |host: &&str| of.settings.includes(host) && zone_of(host, &of.zones) == Some(&zone.zone);
    let (mut requesters, mut planned) = (Requesters::new(), Planned::default());
    for source in &of.sources {
        for host in BTreeSet::from_iter(source.hosts().map(String::as_str).filter(is_here)) {
            // A route that was refused the host must not take it from the namespace that has it.
            let is_new = planner.claim(host).is_none_or(|it| *it.namespace() != *source.key.namespace);
            match of.foreign.refusal(&source.key.namespace, host).filter(|_| is_new) {
                Some(message) => planned
                    .problems
                    .push(Problem { message, ..source.problem(host, Reason::HostNotAllowed, String::new()) }),
                None => requesters.entry(host).or_default().push(source),
            }
        }
    }
    if of.has_tenants {
        hosts::restrict(&mut requesters, |host| planner.claim(host), &mut planned.problems);
    }
    let owned = planner.records.keys().copied().filter(is_here).filter(|it| planner.holder(it).is_some());
    for host in BTreeSet::from_iter(requesters.keys().copied().chain(owned)) {
        let plan = planner.host(host, requesters.get(host).map_or(&[], Vec::as_slice), &mut planned.problems);
        let from =
            planner.holder(host).map(|it| it.namespace()).filter(|it| of.has_tenants && !it.is_empty());
        let is_left = |from: &str| {
            requesters.get(host).is_some_and(|all| all.iter().all(|it| *it.key.namespace != *from))
        };
        planned
            .moving
            .extend((from.is_some_and(is_left) && !plan.0.writes.is_empty()).then(|| host.to_owned()));
        planned.hosts.push(plan);
    }
    planned
}

impl<'p, 'r> Planner<'p, 'r> {
    fn live(&self, host: &str) -> impl Iterator<Item = &'r LiveRecord> + Clone {
        self.records.get(host).into_iter().flatten().copied()
    }

    fn txts(&self, host: &str, kind: &str) -> Vec<OwnershipTxt<'r>> {
        self.of.settings.spec.registry.find(&self.txts, host, kind)
    }

    /// The TXT record that makes a host's records of one type the publisher's.
    fn own(&self, host: &str, kind: &str) -> Option<OwnershipTxt<'r>> {
        let (settings, first) = (&self.of.settings, self.txts(host, kind).first().copied());
        first.filter(|it| it.owner == settings.spec.registry.owner && settings.types.contains(&kind))
    }

    /// The TXT record of a host that has a record of the publisher.
    fn holder(&self, host: &str) -> Option<OwnershipTxt<'r>> {
        self.live(host)
            .filter_map(|it| Some((it.kind.as_str(), self.own(host, &it.kind)?)))
            .min_by_key(|it| it.0)
            .map(|it| it.1)
    }

    /// The same, also if the record itself was deleted in the dashboard.
    fn claim(&self, host: &str) -> Option<OwnershipTxt<'r>> {
        self.holder(host).or_else(|| self.of.settings.types.iter().find_map(|kind| self.own(host, kind)))
    }

    /// The frozen or observed object that a host was published for. After a rename, the TXT record still has the old name.
    fn protector(&self, host: &str, holder: OwnershipTxt<'_>) -> Option<&'p Source> {
        let last = self.held.get(host).and_then(|it| it.1.as_ref()).map(resource);
        self.protected.get(last.as_deref().unwrap_or(holder.resource)).copied()
    }

    /// Whether a route may replace the publisher's address records of a host, or has done so.
    fn is_for_tunnel(&self, host: &str, holder: Option<OwnershipTxt<'_>>) -> bool {
        let may_take = |route: &OwnerKey| {
            !self.of.has_tenants || holder.is_none_or(|it| *route.namespace == *it.namespace())
        };
        self.tunnelled.contains(host) || self.of.tunnel_hosts.get(host).is_some_and(may_take)
    }

    /// Returns why a published host stays as it is. The text is empty if that needs no warning.
    fn kept(
        &self,
        host: &str,
        requesters: &[&'p Source],
        holder: OwnershipTxt<'_>,
    ) -> Option<(Option<&'p Source>, String)> {
        let own = requesters.iter().copied().find(|it| resource(&it.key) == holder.resource);
        let is_wanted = |source: &&Source| source.sets.iter().any(|it| it.host == host);
        if let Some(source) = own.or(requesters.first().copied()).filter(|it| it.kept.contains_key(host))
            && (own.is_some() || !requesters.iter().any(is_wanted))
        {
            return Some((Some(source), source.kept.get(host)?.clone()));
        }
        if let Some(source) = self.protector(host, holder).filter(|it| it.frozen.is_some() && !is_wanted(it))
        {
            return Some((Some(source), source.frozen.clone()?));
        }
        let is_read = |name| self.of.settings.sources.iter().any(|(of, _)| source_name(of.kind) == name);
        let is_unknown = !holder.resource.split('/').next().is_some_and(is_read)
            || self.of.scope.excludes(holder.namespace());
        let why = format!(
            "it was made for {:?}, which is not among the sources; add that source, or delete the records",
            holder.resource
        );
        (is_unknown && requesters.is_empty() && self.of.settings.deletes).then_some((None, why))
    }

    fn host(
        &self,
        host: &str,
        requesters: &[&'p Source],
        problems: &mut Vec<Problem>,
    ) -> (HostPlan, Option<&'p Source>) {
        let holder = self.holder(host);
        let mut plan = HostPlan {
            host: host.to_owned(),
            outcome: HostOutcome::Frozen,
            writes: Vec::new(),
            is_owned: holder.is_some(),
        };
        if let Some((source, why)) = holder.and_then(|holder| self.kept(host, requesters, holder)) {
            let message = format!("host {host:?}: its records are kept, because {why}");
            let object = source.map(|it| it.key.member());
            problems.extend((!why.is_empty()).then(|| Problem {
                object,
                host: host.to_owned(),
                reason: Reason::SourceUnavailable,
                message,
            }));
            return (plan, source);
        }
        let winners = hosts::winners(host, requesters, holder, problems);
        let is_tunnels = self.is_for_tunnel(host, self.claim(host));
        let mut served = Vec::new();
        for (kind, (source, set)) in &winners {
            let refusal = match self.of.tunnel_hosts.get(host) {
                Some(route) if is_tunnels && is_address(kind) && *route == source.key => continue,
                _ if is_tunnels && is_address(kind) => Some(
                    "a route serves it through a tunnel, which takes precedence; remove it from one of them"
                        .to_owned(),
                ),
                _ if self.has_resource(host, kind) => {
                    Some("a DNSRecord has this name, which takes precedence; remove one of them".to_owned())
                }
                _ => self.conflict(set),
            };
            if let Some(why) = refusal {
                problems.push(source.problem(host, Reason::DNSRecordConflict, why));
                continue;
            }
            served.push(*kind);
            plan.writes.extend(self.sync(source, set, problems));
        }
        let is_wanted = |kind: &str| winners.contains_key(kind) || is_tunnels && is_address(kind);
        let is_yielding = self.remove(&mut plan, &served, is_wanted);
        plan.outcome = match served.is_empty() {
            false => HostOutcome::Served,
            true if is_yielding || !winners.is_empty() && plan.writes.is_empty() && holder.is_none() => {
                HostOutcome::Claimed { is_elsewhere: true }
            }
            true if plan.writes.is_empty() => HostOutcome::Frozen,
            true => HostOutcome::LetGo { is_derived: true },
        };
        (plan, winners.values().map(|it| it.0).next().or_else(|| self.protector(host, holder?)))
    }

    /// Adds the deletions for the types that are not served. Returns whether any makes room for a route or a DNSRecord.
    fn remove(&self, plan: &mut HostPlan, served: &[&str], is_wanted: impl Fn(&str) -> bool) -> bool {
        let (host, mut is_yielding) = (&*plan.host, false);
        for kind in self.of.settings.types.iter().filter(|it| !served.contains(it)) {
            let is_replaced = served.iter().any(|it| collide(it, kind));
            let Some(proof) =
                self.proof(host, kind).filter(|it| is_replaced || matches!(it, Proof::Owned(_)))
            else {
                continue;
            };
            let is_taken = self.tunnelled.contains(host) && is_address(kind);
            let yields = is_taken || self.has_resource(host, kind);
            let is_unwanted = self.of.settings.deletes && !is_wanted(kind);
            if (yields || is_replaced || is_unwanted) && self.live(host).any(|it| it.kind == *kind) {
                let records = self.live(host).filter(|it| it.kind == *kind && !it.is_claimed && !is_taken);
                let txts = self.txts(host, kind).into_iter().map(|it| it.record);
                let txts = txts.filter(|it| {
                    OwnershipTxt::read(it).is_some_and(|it| it.owner == self.of.settings.spec.registry.owner)
                });
                plan.writes.extend(records.chain(txts).map(|it| RecordWrite::delete(it, proof.clone())));
                is_yielding |= yields;
            }
        }
        is_yielding
    }

    /// Whether a DNSRecord has, or waits for, a record that one of this type is in the way of.
    fn has_resource(&self, host: &str, kind: &str) -> bool {
        let is_in_the_way = |other: &str| {
            // A DNSRecord of the same type adopts the record instead, and another owner's record would still be in its way.
            other != kind
                && collide(other, kind)
                && self
                    .live(host)
                    .filter(|it| collide(&it.kind, other))
                    .all(|it| self.own(host, &it.kind).is_some())
        };
        let may_take = |namespace: &str| {
            !self.of.has_tenants || self.holder(host).is_none_or(|it| it.namespace() == namespace)
        };
        self.live(host).any(|it| it.is_claimed && collide(&it.kind, kind))
            || self
                .of
                .blocked
                .iter()
                .any(|[name, other, namespace]| name == host && is_in_the_way(other) && may_take(namespace))
    }

    fn proof(&self, host: &str, kind: &str) -> Option<Proof> {
        let own = self.own(host, kind).map(|it| Proof::Owned(Ownership::Record(it.record.id.clone())));
        own.or_else(|| self.of.adopted.contains(host).then(|| Proof::Adoption(self.of.key())))
    }

    /// The name for a set's TXT record, unless it would be invalid or outside the zone, as usually for the apex.
    fn txt_name(&self, set: &RecordSet) -> Option<String> {
        let name = self.of.settings.spec.registry.name(&set.host, set.kind);
        (is_below(&name, &self.zone.zone.name) && host::is_dns_name(&name.replace('*', "x"))).then_some(name)
    }

    /// Returns why another owner's records are in the way of a set.
    fn conflict(&self, set: &RecordSet) -> Option<String> {
        let (host, kind) = (&*set.host, set.kind);
        let mut same = self.live(host).filter(|it| it.kind == kind).peekable();
        let has_any = same.peek().is_some();
        let is_equal = || {
            same.clone().count() == set.targets.len()
                && same.clone().all(|it| {
                    set.targets.iter().any(|target| has_target(it, target))
                        && self.desired(set, "").changes(it).is_empty()
                })
        };
        if self.of.adopted.contains(host)
            || has_any && (self.own(host, kind).is_some() || self.txt_name(set).is_none() && is_equal())
        {
            return None;
        }
        let counts = |it: &&LiveRecord| it.is_address() || self.of.settings.types.contains(&&*it.kind);
        let foreign =
            self.live(host).filter(counts).find(|it| self.own(host, &it.kind).is_none()).map(|it| &*it.kind);
        let owner = self.txts(host, foreign.unwrap_or(kind)).first().map(|it| it.owner);
        let why = match (owner.filter(|it| *it != self.of.settings.spec.registry.owner), foreign) {
            (Some(owner), _) => format!("its TXT record names the owner {owner:?}"),
            (None, Some(kind)) => {
                format!("it has a record of type {kind} without a TXT record of this owner")
            }
            (None, None) => return None,
        };
        Some(format!(
            "{why}; if it is meant to be this publisher's, correct spec.registry, or else list the host in annotation {ADOPT_HOSTS} of DNSPublisher {} to replace it",
            self.of.key().name
        ))
    }

    fn desired(&self, set: &RecordSet, target: &str) -> DesiredRecord {
        let mut record = DesiredRecord {
            kind: set.kind,
            name: set.host.clone(),
            content: target.to_owned(),
            proxied: set.proxied,
            comment: set.comment.clone().map(|it| truncated(it, dns_comment(&self.zone.plan))),
            tags: set.tags.clone().filter(|_| self.zone.allows_tags()),
            other: Map::from_iter(set.ttl.map(|ttl| ("ttl".to_owned(), json!(ttl)))),
        };
        let number = |text: &str| text.parse::<u16>().unwrap_or_default();
        match (set.kind, &*Vec::from_iter(target.split(' '))) {
            ("MX", [priority, name]) => {
                (*name).clone_into(&mut record.content);
                record.other.insert("priority".to_owned(), json!(number(priority)));
            }
            ("SRV", [priority, weight, port, name]) => {
                let data = json!({ "priority": number(priority), "weight": number(weight), "port": number(port), "target": name });
                record.other.insert("data".to_owned(), data);
            }
            _ => {}
        }
        record
    }

    /// Returns the writes that make the records of a set's name and type equal to it, and record their owner.
    fn sync(&self, source: &Source, set: &RecordSet, problems: &mut Vec<Problem>) -> Vec<RecordWrite> {
        let (host, proof) = (&*set.host, self.proof(&set.host, set.kind));
        let mut spare = Vec::from_iter(self.live(host).filter(|it| it.kind == set.kind));
        let mut targets = Vec::from_iter(&set.targets);
        if set.kind == "CNAME" && targets.len() > 1 {
            targets.sort_by_key(|target| !spare.iter().any(|it| has_target(it, target)));
            targets.truncate(1);
            problems.push(source.problem(
                host,
                Reason::AnnotationNotEnforced,
                "a CNAME has one target, so the others are left out; give it only one".to_owned(),
            ));
        }
        if set.tags.is_some() && !self.zone.allows_tags() {
            problems.push(source.problem(
                host,
                Reason::AnnotationNotEnforced,
                "its zone's plan allows no tags; remove cloudflare-tags".to_owned(),
            ));
        }
        let (mut writes, mut missing) = (Vec::new(), Vec::new());
        for target in targets {
            let (wanted, at) =
                (self.desired(set, target), spare.iter().position(|it| has_target(it, target)));
            match at.map(|at| spare.remove(at)) {
                Some(record) => writes.extend(
                    proof
                        .as_ref()
                        .and_then(|proof| RecordWrite::update(record, wanted.changes(record), proof)),
                ),
                None => missing.push(wanted),
            }
        }
        for wanted in missing {
            // An update leaves the name without a gap.
            let reused = spare.pop().zip(proof.as_ref()).and_then(|(record, proof)| {
                let (mut fields, body) = (wanted.changes(record), wanted.to_json());
                fields.extend(
                    ["content", "priority", "data"]
                        .into_iter()
                        .filter_map(|it| Some((it.to_owned(), body.get(it)?.clone()))),
                );
                RecordWrite::update(record, fields, proof)
            });
            writes.push(reused.unwrap_or(RecordWrite::Create(wanted)));
        }
        writes.extend(spare.iter().filter_map(|it| Some(RecordWrite::delete(it, proof.clone()?))));
        let txt = self.txt(source, set, !writes.is_empty(), proof.as_ref());
        if proof.is_none() && self.txt_name(set).is_none() {
            let message = format!(
                "it can have no TXT record with this registry, so its records are never changed or deleted; to have them changed, list it in annotation {ADOPT_HOSTS} of DNSPublisher {}",
                self.of.key().name
            );
            problems.push(source.problem(host, Reason::RecordShared, message));
        }
        writes.extend(txt);
        writes
    }

    /// Returns the write for a set's TXT record. One that proves ownership is rewritten only together with its records, or if
    /// its namespace is wrong and that decides who may use the host.
    fn txt(
        &self,
        source: &Source,
        set: &RecordSet,
        has_writes: bool,
        proof: Option<&Proof>,
    ) -> Option<RecordWrite> {
        let (name, wanted, own) = (self.txt_name(set)?, resource(&source.key), self.own(&set.host, set.kind));
        if own.is_some_and(|it| {
            !has_writes && (!self.of.has_tenants || *it.namespace() == *source.key.namespace)
        }) {
            return None;
        }
        let content = self.of.settings.spec.registry.content(&wanted);
        let desired = DesiredRecord {
            kind: "TXT",
            name,
            content,
            proxied: false,
            other: Map::new(),
            ..self.desired(set, "")
        };
        let Some(txt) = self.txts(&set.host, set.kind).into_iter().find(|it| it.record.name == desired.name)
        else {
            return Some(RecordWrite::Create(desired));
        };
        let mut fields = desired.changes(txt.record);
        fields.extend(
            (own.is_none() || txt.resource != wanted)
                .then(|| ("content".to_owned(), Value::from(desired.content))),
        );
        RecordWrite::update(txt.record, fields, proof?)
    }
}

fn has_target(record: &LiveRecord, target: &str) -> bool {
    // Cloudflare may add quotes to a text, and split a long one.
    let unquoted = |text: &str| text.trim_matches('"').replace("\" \"", "");
    match (&*record.kind, record.priority) {
        ("TXT", _) => unquoted(&record.content) == unquoted(target),
        (kind @ ("MX" | "SRV"), Some(priority)) => {
            normalized(kind, &format!("{priority} {}", record.content)).as_deref() == Some(target)
        }
        (kind, _) => normalized(kind, &record.content).as_deref() == Some(target),
    }
}
