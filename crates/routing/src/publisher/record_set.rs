//! Plans the records of one name and type, and their TXT record.

use kinds::Reason;
use kinds::hooks::dns_record::coexistence::excludes;
use kinds::hooks::domain_name::is_below;
use kinds::limits::dns_comment;
use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::routing::TUNNEL_DOMAIN;
use model::dns::external_dns::resource;
use model::dns::neighbours::contradiction;
use model::dns::permit::Permit;
use model::dns::published::{Fact, PublishedRecords};
use model::dns::{DesiredRecord, LiveRecord, RecordWrite, Refusal, ZoneInfo, host};
use model::host_proof::{HostProof, Ownership};
use model::published::Problem;
use serde_json::{Map, Value, json};

use super::inputs::Inputs;
use super::live::LiveZone;
use super::source::{RecordSet, Source};
use super::targets::has_target;
use crate::types::comment::truncated;

/// Returns the proof that the publisher may change a host's records of one type: its TXT record, or `adopt-hosts`.
pub(super) fn proof(inputs: &Inputs, live: &LiveZone<'_>, host: &str, kind: &str) -> Option<HostProof> {
    match live.own_txt(host, kind) {
        Some(txt) => Some(HostProof::Owned(Ownership::Record(txt.record.id.clone()))),
        None if inputs.adopted.contains(host) => Some(HostProof::Adoption(inputs.publisher.clone())),
        None => None,
    }
}

/// Compares the record set that an object asks for with the zone.
pub(super) struct SetPlanner<'a> {
    pub(super) inputs: &'a Inputs,
    pub(super) zone: &'a ZoneInfo,
    pub(super) live: &'a LiveZone<'a>,
    pub(super) published: &'a PublishedRecords,
    pub(super) source: &'a Source,
    pub(super) set: &'a RecordSet,
    /// The refused objects whose records stay.
    pub(super) refused: &'a [&'a Source],
    /// Asks for permission to change or delete a record in order to publish the set.
    pub(super) permit: &'a dyn Fn(&LiveRecord) -> Result<Permit, Refusal>,
}

impl SetPlanner<'_> {
    /// Says why records that are not the publisher's keep it from publishing the set.
    pub(super) fn conflict(&self) -> Option<String> {
        let (host, kind) = (&*self.set.host, self.set.kind);
        if self.inputs.adopted.contains(host) {
            return None;
        }
        if let Some(record) = self.added_in_the_way() {
            return Some(format!(
                "it has a record of type {} that kflare did not publish; delete that in Cloudflare, or {}",
                record.kind,
                self.how_to_adopt()
            ));
        }
        let existing = self.live.records_of_type(host, kind);
        if !existing.is_empty() {
            // Without a TXT record, only their content tells that kflare may have created the records.
            let is_recognized = self.txt_name().is_none() && self.is_in_sync(&existing);
            if self.live.own_txt(host, kind).is_some() || is_recognized {
                return None;
            }
        }
        let foreign = self.live.records(host).iter().find(|record| {
            let is_relevant = record.is_address() || self.inputs.settings.types.contains(&&*record.kind);
            is_relevant && self.live.own_txt(host, &record.kind).is_none()
        });
        let txt = self.live.txts(host, foreign.map_or(kind, |record| &record.kind)).first().copied();
        let why = match (txt, foreign) {
            (Some(txt), _) if !self.live.is_own(&txt) => {
                format!("its TXT record names the owner {:?}", txt.owner)
            }
            (_, Some(record)) => {
                format!("it has a record of type {} without a TXT record of this owner", record.kind)
            }
            (_, None) => return None,
        };
        Some(format!(
            "{why}; if it is meant to be this publisher's, correct spec.registry, or else {}",
            self.how_to_adopt()
        ))
    }

    fn how_to_adopt(&self) -> String {
        format!(
            "list the host in annotation {ADOPT_HOSTS} of DNSPublisher {} to replace it",
            self.inputs.publisher.name
        )
    }

    /// Returns a record that someone has added under a TXT record of the publisher, and that cannot exist beside the set.
    fn added_in_the_way(&self) -> Option<&LiveRecord> {
        let (host, kind) = (&*self.set.host, self.set.kind);
        self.live.records(host).iter().copied().find(|record| {
            let excludes_set = excludes(&record.kind, kind, host == self.zone.zone.name);
            excludes_set && !self.is_own(record) && self.live.own_txt(host, &record.kind).is_some()
        })
    }

    fn is_own(&self, record: &LiveRecord) -> bool {
        self.published.has(Fact::Record(&record.id))
    }

    fn is_in_sync(&self, existing: &[&LiveRecord]) -> bool {
        let is_as_asked = |record: &&LiveRecord| {
            self.set.targets.iter().any(|target| has_target(record, target))
                && self.desired("").changes(record).is_empty()
        };
        existing.len() == self.set.targets.len() && existing.iter().all(is_as_asked)
    }

    /// Returns the writes that make the records equal to the set, and record their owner.
    pub(super) fn writes(&self, problems: &mut Vec<Problem>) -> Result<Vec<RecordWrite>, Refusal> {
        let (host, kind) = (&*self.set.host, self.set.kind);
        let mut unmatched = self.live.records_of_type(host, kind);
        let proof = proof(self.inputs, self.live, host, kind);
        self.warn(proof.is_some(), problems);

        let (mut writes, mut missing) = (Vec::new(), Vec::new());
        for target in self.targets(&unmatched) {
            let desired = self.desired(target);
            let Some(position) = unmatched.iter().position(|record| has_target(record, target)) else {
                missing.push(desired);
                continue;
            };
            let record = unmatched.remove(position);
            if let Some(proof) = &proof {
                writes.extend(self.update(record, desired.changes(record), proof)?);
            }
        }
        // A name has only one CNAME, so that of a refused object gives way.
        let is_kept = |record: &LiveRecord| {
            kind != "CNAME" && self.refused.iter().any(|source| source.asks_for_value(record))
        };
        unmatched.retain(|record| self.is_own(record) && !is_kept(record));
        let missing = &mut self.without_contradictions(missing, &unmatched, problems);
        if let Some(proof) = &proof {
            // Updating a record that is no longer needed leaves the name without a gap.
            for desired in missing.drain(..missing.len().min(unmatched.len())) {
                let Some(record) = unmatched.pop() else { break };
                writes.extend(self.update(record, replacement(record, &desired), proof)?);
            }
            if self.source.has_unknown_name {
                // The entry with that name may be the one that these records were made for.
                unmatched.clear();
            }
            for record in unmatched {
                writes.push(RecordWrite::delete((self.permit)(record)?, record, proof.clone()));
            }
        }
        writes.extend(missing.drain(..).map(RecordWrite::Create));
        writes.extend(self.txt_write(!writes.is_empty(), proof.as_ref())?);
        Ok(writes)
    }

    /// Drops each missing record that would break another, with a warning. The `outdated` records are about to be replaced.
    fn without_contradictions(
        &self,
        missing: Vec<DesiredRecord>,
        outdated: &[&LiveRecord],
        problems: &mut Vec<Problem>,
    ) -> Vec<DesiredRecord> {
        let (host, kind) = (&*self.set.host, self.set.kind);
        let mut staying = self.live.records_of_type(host, kind);
        staying.retain(|record| !outdated.contains(record));
        let mut allowed: Vec<DesiredRecord> = Vec::new();
        for desired in missing {
            let against = |content: &str| contradiction(kind, host, &desired.content, content);
            // The edit of a policy adds none.
            let is_edit = kind == "TXT" && outdated.iter().any(|record| against(&record.content).is_some());
            let existing =
                if is_edit { None } else { staying.iter().find(|record| against(&record.content).is_some()) };
            let other = existing.map(|record| (&record.content, record.shown_content())).into_iter();
            let published = allowed
                .iter()
                .map(|record| (&record.content, format!("{:?}", record.content.trim_matches('"'))));
            let Some(why) = other.chain(published).find_map(|(content, shown)| {
                Some(format!("{:?} is not published beside {shown}: {}", desired.content, against(content)?))
            }) else {
                allowed.push(desired);
                continue;
            };
            let fix = match existing.filter(|record| !self.is_own(record) && record.holder().is_none()) {
                Some(_) => format!("merge the two, and {}", self.how_to_adopt()),
                None => "merge the two".to_owned(),
            };
            problems.push(self.source.problem(host, Reason::DNSRecordConflict, &format!("{why}; {fix}")));
        }
        allowed
    }

    /// Returns the update of a record, unless there are no fields to change.
    fn update(
        &self,
        record: &LiveRecord,
        fields: Map<String, Value>,
        proof: &HostProof,
    ) -> Result<Option<RecordWrite>, Refusal> {
        if fields.is_empty() {
            return Ok(None);
        }
        Ok(Some(RecordWrite::update((self.permit)(record)?, record, fields, proof.clone())))
    }

    /// The targets to publish. A CNAME has only one, preferably the one that it has already.
    fn targets(&self, existing: &[&LiveRecord]) -> Vec<&String> {
        let mut targets = Vec::from_iter(&self.set.targets);
        if self.set.kind == "CNAME" {
            targets.sort_by_key(|target| !existing.iter().any(|record| has_target(record, target)));
            targets.truncate(1);
        }
        targets
    }

    /// Warns of the parts of the set that cannot be published as they are asked for.
    fn warn(&self, has_proof: bool, problems: &mut Vec<Problem>) {
        let mut warn = |reason, text: &str| problems.push(self.source.problem(&self.set.host, reason, text));
        if self.set.kind == "CNAME" && self.set.targets.len() > 1 {
            warn(
                Reason::AnnotationNotEnforced,
                "a CNAME has one target, so the others are left out; give it only one",
            );
        }
        let is_to_tunnel = self.set.targets.iter().any(|target| is_below(target, TUNNEL_DOMAIN));
        if self.set.kind == "CNAME" && is_to_tunnel && !self.set.proxied {
            warn(
                Reason::AnnotationNotEnforced,
                "its target is a tunnel's address, which answers only through Cloudflare's proxy; set cloudflare-proxied to \"true\"",
            );
        }
        if self.set.tags.is_some() && !self.zone.allows_tags() {
            warn(Reason::AnnotationNotEnforced, "its zone's plan allows no tags; remove cloudflare-tags");
        }
        if !has_proof && self.txt_name().is_none() {
            let message = format!(
                "it can have no TXT record with this registry, so its records are never changed or deleted; to have them changed, list it in annotation {ADOPT_HOSTS} of DNSPublisher {}",
                self.inputs.publisher.name
            );
            warn(Reason::RecordShared, &message);
        }
    }

    fn desired(&self, target: &str) -> DesiredRecord {
        let set = self.set;
        let mut record = DesiredRecord {
            kind: set.kind,
            name: set.host.clone(),
            content: target.to_owned(),
            proxied: set.proxied,
            comment: set.comment.clone().map(|comment| truncated(comment, dns_comment(&self.zone.plan))),
            tags: if self.zone.allows_tags() { set.tags.clone() } else { None },
            other: Map::new(),
        };
        if let Some(ttl) = set.ttl {
            record.other.insert("ttl".to_owned(), json!(ttl));
        }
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

    /// The name for the set's TXT record, unless it would be invalid or outside the zone, as usually for the apex.
    fn txt_name(&self) -> Option<String> {
        let name = self.inputs.settings.spec.registry.name(&self.set.host, self.set.kind);
        let is_valid = is_below(&name, &self.zone.zone.name) && host::is_dns_name(&name.replace('*', "x"));
        is_valid.then_some(name)
    }

    /// Returns the write for the set's TXT record.
    fn txt_write(
        &self,
        changes_records: bool,
        proof: Option<&HostProof>,
    ) -> Result<Option<RecordWrite>, Refusal> {
        let (host, kind) = (&*self.set.host, self.set.kind);
        let own = self.live.own_txt(host, kind);
        // A take-over from external-dns writes nothing. So a TXT record that proves ownership is rewritten only together
        // with its records, or if its namespace is wrong and that decides who may use the host.
        if let Some(own) = own {
            let has_wrong_namespace = self.inputs.has_tenants && own.namespace() != self.source.namespace();
            if !changes_records && !has_wrong_namespace {
                return Ok(None);
            }
        }
        let Some(name) = self.txt_name() else { return Ok(None) };
        let resource = resource(&self.source.key);
        let desired = DesiredRecord {
            kind: "TXT",
            name,
            content: self.inputs.settings.spec.registry.content(&resource),
            proxied: false,
            other: Map::new(),
            ..self.desired("")
        };
        let Some(existing) =
            self.live.txts(host, kind).into_iter().find(|txt| txt.record.name == desired.name)
        else {
            return Ok(Some(RecordWrite::Create(desired)));
        };
        let mut fields = desired.changes(existing.record);
        if own.is_none() || existing.resource != resource {
            fields.insert("content".to_owned(), desired.content.into());
        }
        match proof {
            Some(proof) => self.update(existing.record, fields, proof),
            None => Ok(None),
        }
    }
}

/// Returns the fields that give a record another target.
fn replacement(record: &LiveRecord, desired: &DesiredRecord) -> Map<String, Value> {
    let (mut fields, body) = (desired.changes(record), desired.to_json());
    for name in ["content", "priority", "data"] {
        if let Some(value) = body.get(name) {
            fields.insert(name.to_owned(), value.clone());
        }
    }
    fields
}
