//! Transactions on the DNS records of one zone.
//!
//! Each operation is validated against the result of the previous ones, and all of them can be rolled back. `calls` and
//! `batch` parse the requests and build the responses.

use std::sync::Arc;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::super::call::Actor;
use super::super::envelope::ApiErrors;
use super::super::switches::Switches;
use super::super::zone::Zone;
use super::error::DnsRefusal;
use super::fields::{self, Setting};
use super::record::{DnsRecord, Fields};
use super::rules;
use crate::cloudflare::state::{Ids, ObjectKind, Recorded, World};

/// What an operation changed, to take it back or to note it.
struct Step {
    id: String,
    before: Option<Arc<DnsRecord>>,
    after: Option<Arc<DnsRecord>>,
}

/// An open transaction on one zone.
pub(in crate::cloudflare) struct Desk<'a> {
    pub(super) zone: &'a mut Zone,
    ids: &'a mut Ids,
    switches: &'a Switches,
    fallback_origin: Option<&'a str>,
    now: Timestamp,
    steps: Vec<Step>,
}

impl Desk<'_> {
    pub(in crate::cloudflare) fn create(&mut self, body: &Value) -> Result<Arc<DnsRecord>, DnsRefusal> {
        self.insert(fields::of_body(body, None, None, self.setting())?)
    }

    /// Creates the read-only record of the Worker custom domain with this ID.
    pub(in crate::cloudflare) fn create_for_domain(
        &mut self,
        name: &str,
        id: &str,
    ) -> Result<Arc<DnsRecord>, DnsRefusal> {
        let body = json!({ "type": "AAAA", "name": name, "content": "100::", "proxied": true });
        self.insert(Fields { domain: Some(id.into()), ..fields::of_body(&body, None, None, self.setting())? })
    }

    /// Creates the read-only record of a bucket's custom domain.
    pub(in crate::cloudflare) fn create_for_bucket(
        &mut self,
        name: &str,
        bucket: &str,
    ) -> Result<Arc<DnsRecord>, DnsRefusal> {
        let body = json!({ "type": "CNAME", "name": name, "content": "public.r2.dev", "proxied": true });
        self.insert(Fields {
            domain: Some(bucket.into()),
            ..fields::of_body(&body, None, None, self.setting())?
        })
    }

    pub(in crate::cloudflare) fn remove_for_domain(
        &mut self,
        name: &str,
    ) -> Result<Arc<DnsRecord>, DnsRefusal> {
        let record = self.zone.records.of_domain(name).cloned().ok_or(DnsRefusal::NoRecord)?;
        self.discard(&record.id)
    }

    fn editable(&self, id: &str) -> Result<Arc<DnsRecord>, DnsRefusal> {
        let record = self.zone.records.get(id).ok_or(DnsRefusal::NoRecord)?;
        if record.fields.routes_mail {
            return Err(DnsRefusal::MailRecord);
        }
        if record.fields.domain.is_some() { Err(DnsRefusal::ReadOnly) } else { Ok(record.clone()) }
    }

    pub(super) fn insert(&mut self, fields: Fields) -> Result<Arc<DnsRecord>, DnsRefusal> {
        rules::check(&self.zone.records, &fields, None, &self.zone.name, self.switches)?;
        if self.zone.records.len() >= self.switches.record_quota(self.zone.plan) {
            return Err(DnsRefusal::Quota);
        }
        let record = Arc::new(DnsRecord::new(self.ids.next(), fields, None, self.now));
        self.store(&record);
        Ok(record)
    }

    /// PUT: what the body leaves out goes back to its default.
    pub(super) fn overwrite(&mut self, id: &str, body: &Value) -> Result<Arc<DnsRecord>, DnsRefusal> {
        self.change(id, body, false)
    }

    /// PATCH: what the body leaves out stays.
    pub(in crate::cloudflare) fn merge(
        &mut self,
        id: &str,
        body: &Value,
    ) -> Result<Arc<DnsRecord>, DnsRefusal> {
        self.change(id, body, true)
    }

    fn change(&mut self, id: &str, body: &Value, merge: bool) -> Result<Arc<DnsRecord>, DnsRefusal> {
        let before = self.editable(id)?;
        let base = merge.then_some(&before.fields);
        let fields = fields::of_body(body, Some(before.fields.kind), base, self.setting())?;
        if self.is_fallback_origin(&before) && !(fields.proxied && fields.name == before.fields.name) {
            return Err(DnsRefusal::OriginEdited);
        }
        rules::check(&self.zone.records, &fields, Some(id), &self.zone.name, self.switches)?;
        let record = Arc::new(DnsRecord::new(id.to_owned(), fields, Some(&before), self.now));
        self.store(&record);
        Ok(record)
    }

    pub(in crate::cloudflare) fn remove(&mut self, id: &str) -> Result<Arc<DnsRecord>, DnsRefusal> {
        let record = self.editable(id)?;
        if self.is_fallback_origin(&record) {
            return Err(DnsRefusal::OriginDeleted);
        }
        self.discard(id)
    }

    /// Whether the zone's fallback origin would have no proxied record without this one.
    fn is_fallback_origin(&self, record: &DnsRecord) -> bool {
        let name = record.fields.name.as_str();
        self.fallback_origin == Some(name)
            && record.fields.proxied
            && self.zone.records.named(name).filter(|named| named.fields.proxied).count() == 1
    }

    pub(super) fn discard(&mut self, id: &str) -> Result<Arc<DnsRecord>, DnsRefusal> {
        let record = self.zone.records.remove(id).ok_or(DnsRefusal::NoRecord)?;
        self.steps.push(Step { id: id.to_owned(), before: Some(record.clone()), after: None });
        Ok(record)
    }

    pub(super) fn setting(&self) -> Setting<'_> {
        Setting { zone: &self.zone.name, plan: self.zone.plan, switches: self.switches }
    }

    fn store(&mut self, record: &Arc<DnsRecord>) {
        let before = self.zone.records.put(record.clone());
        self.steps.push(Step { id: record.id.clone(), before, after: Some(record.clone()) });
    }

    fn take_back(self) {
        for step in self.steps.into_iter().rev() {
            match step.before {
                Some(record) => self.zone.records.put(record),
                None => self.zone.records.remove(&step.id),
            };
        }
    }
}

/// How a change ends that is only tried.
enum Judged {
    Refused(DnsRefusal),
    Stands(Arc<DnsRecord>),
}

impl From<DnsRefusal> for Judged {
    fn from(refusal: DnsRefusal) -> Self {
        Self::Refused(refusal)
    }
}

impl World {
    /// What a record would be stored as, or why it would be refused: the change is made and taken back.
    pub(in crate::cloudflare) fn judge_record(
        &mut self,
        zone_id: &str,
        own_id: Option<&str>,
        body: &Value,
        now: Timestamp,
    ) -> Result<Value, ApiErrors> {
        let judged: Result<(), Judged> = self.at_desk(zone_id, now, &Actor::out_of_band(), |desk| {
            let record = match own_id {
                Some(id) => desk.overwrite(id, body)?,
                None => desk.create(body)?,
            };
            Err(Judged::Stands(record))
        });
        match judged {
            Err(Judged::Stands(record)) => Ok(serde_json::from_str(&record.answer).unwrap_or_default()),
            Err(Judged::Refused(refusal)) => Err(refusal.into()),
            Ok(()) => Ok(Value::Null),
        }
    }

    /// Runs `work` on a zone's records: all of it happens, or nothing.
    pub(in crate::cloudflare) fn at_desk<T, E: From<DnsRefusal>>(
        &mut self,
        zone_id: &str,
        now: Timestamp,
        actor: &Actor,
        work: impl FnOnce(&mut Desk<'_>) -> Result<T, E>,
    ) -> Result<T, E> {
        let Some(zone) = self.zones.get_mut(zone_id) else { return Err(DnsRefusal::NoRecord.into()) };
        let fallback_origin = self.tables.fallback_origin(zone_id);
        let mut desk = Desk {
            zone,
            ids: &mut self.ids,
            switches: &self.switches,
            fallback_origin,
            now,
            steps: Vec::new(),
        };
        match work(&mut desk) {
            Ok(done) => {
                let answer = |record: Option<Arc<DnsRecord>>| record.map(|record| record.answer.clone());
                for Step { id, before, after } in desk.steps {
                    self.history.push(Recorded {
                        at: now,
                        object: ObjectKind::DnsRecord,
                        zone_id: zone_id.to_owned(),
                        id,
                        who: actor.id.clone(),
                        before: answer(before),
                        after: answer(after),
                    });
                }
                Ok(done)
            }
            Err(refusal) => {
                desk.take_back();
                Err(refusal)
            }
        }
    }
}
