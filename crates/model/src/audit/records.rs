//! Describes the changes that routes and DNSPublishers make to DNS records.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::fields::bounded;
use super::{Action, Cause, ChangeRecord, Fields, confirmation, created_id};
use crate::dns::{HostPlan, LiveRecord, RecordWrite};
use crate::{MemberId, Outcome};

/// The fields that kflare sets in the records of a host.
const FIELDS: [&str; 9] =
    ["name", "type", "content", "data", "priority", "ttl", "proxied", "comment", "tags"];

/// The records of a zone by ID.
type ById<'r> = BTreeMap<&'r str, &'r LiveRecord>;

/// Returns the changes made by the request that wrote the records of `hosts`. `cause` returns the resource that is responsible for a host's writes, and their cause.
pub fn describe<'p>(
    live: &[LiveRecord],
    hosts: &[&'p HostPlan],
    outcome: &Outcome,
    cause: impl Fn(&'p HostPlan, &ById<'_>) -> (MemberId, Cause),
) -> Vec<ChangeRecord> {
    let Some(is_confirmed) = confirmation(outcome) else { return Vec::new() };
    let live: ById<'_> = live.iter().map(|record| (record.id.as_str(), record)).collect();
    let mut writes = Vec::new();
    for plan in hosts {
        let (resource, cause) = cause(plan, &live);
        writes.extend(plan.writes.iter().map(|write| (write, resource.clone(), cause)));
    }
    writes.sort_by_key(|(write, ..)| write.batch_order());
    let old = |id: &str| live.get(id).map(|record| to_json(record)).unwrap_or_default();
    let record = |(position, (write, resource, cause)): (usize, (&RecordWrite, MemberId, Cause))| {
        let (action, id, kind, name, before, after) = match write {
            RecordWrite::Create(wanted) => {
                let id = created_id(outcome, position, "/id");
                (Action::Create, id, wanted.kind, &wanted.name, Value::Null, wanted.to_json())
            }
            RecordWrite::Update { id, kind, name, fields, .. } => {
                let mut after = old(id);
                fields.iter().for_each(|(field, value)| after[field] = value.clone());
                (Action::Update, bounded(id), kind.as_str(), name, old(id), after)
            }
            RecordWrite::Delete { id, kind, name, .. } => {
                (Action::Delete, bounded(id), kind.as_str(), name, old(id), Value::Null)
            }
        };
        let fields = Fields::of(FIELDS.map(|field| (field, &before[field], &after[field])));
        let (object_type, object) = (bounded(kind), bounded(name));
        ChangeRecord { resource, action, object_type, object, id, fields, cause, is_confirmed }
    };
    writes.into_iter().enumerate().map(record).collect()
}

fn to_json(record: &LiveRecord) -> Value {
    let LiveRecord { kind, name, content, proxied, ttl, comment, tags, .. } = record;
    let mut json = json!({ "name": name, "type": kind, "content": content, "ttl": ttl, "proxied": proxied, "comment": comment, "priority": record.priority });
    if !tags.is_empty() {
        json["tags"] = json!(tags);
    }
    json
}
