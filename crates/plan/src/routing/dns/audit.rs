//! Describes the changes to the CNAME and ownership TXT records of route hosts.
//!
//! A route's status cannot record what was in sync, so [`SyncedHosts`] keeps that in memory. After a restart, the
//! cause is inferred from the records alone.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::desired::{DesiredHost, DesiredHosts};
use super::{HostOutcome, HostPlan};
use crate::audit::fields::bounded;
use crate::audit::{Action, Cause, ChangeRecord, Fields, confirmation, created_id};
use crate::model::host_proof::Proof;
use crate::model::{MemberId, Outcome, OwnerKey};
use crate::routing::model::record::{LiveRecord, RecordWrite};
use crate::routing::source::subject;

/// The fields that kflare sets in the records of a host.
const FIELDS: [&str; 9] =
    ["name", "type", "content", "data", "priority", "ttl", "proxied", "comment", "tags"];

/// The hosts of one zone whose records have been in sync, each with its desired state at that time and its oldest route.
#[derive(Clone, Debug, Default)]
pub(crate) struct SyncedHosts(BTreeMap<String, (DesiredHost, Option<OwnerKey>)>);

impl SyncedHosts {
    /// Whether any host has been in sync and is not released yet.
    #[must_use]
    pub(crate) fn has_hosts(&self) -> bool {
        !self.0.is_empty()
    }

    /// Takes the plans of the whole zone. Records the hosts that need no write, and forgets those without a plan.
    pub(crate) fn planned(&mut self, plans: &[HostPlan], desired: &DesiredHosts) {
        let planned: BTreeSet<&String> = plans.iter().map(|plan| &plan.host).collect();
        self.0.retain(|host, _| planned.contains(host));
        self.applied(plans.iter().filter(|plan| plan.writes.is_empty()), desired);
    }

    /// Records that these plans were applied.
    pub(crate) fn applied<'p>(&mut self, plans: impl Iterator<Item = &'p HostPlan>, desired: &DesiredHosts) {
        for HostPlan { host, outcome, .. } in plans {
            match (outcome, desired.hosts.get(host)) {
                (HostOutcome::Served | HostOutcome::Shared(_), Some(state)) => {
                    self.0.insert(host.clone(), (state.clone(), oldest_owner(desired, host).cloned()));
                }
                (HostOutcome::LetGo { .. } | HostOutcome::Claimed { .. }, _) => drop(self.0.remove(host)),
                _ => {}
            }
        }
    }
}

/// The state of a zone before a write.
pub(crate) struct ZoneState<'a> {
    /// The zone's records.
    pub(crate) live: &'a [LiveRecord],
    /// The desired state of all hosts.
    pub(crate) desired: &'a DesiredHosts,
    /// The hosts that have been in sync.
    pub(crate) synced: &'a SyncedHosts,
    /// Returns whether a route is deleted or being deleted.
    pub(crate) is_deleted: &'a dyn Fn(&OwnerKey) -> bool,
}

/// Returns the changes made by the request that wrote the records of `hosts`.
#[must_use]
pub(crate) fn changes(zone: &ZoneState<'_>, hosts: &[&HostPlan], outcome: &Outcome) -> Vec<ChangeRecord> {
    describe(zone.live, hosts, outcome, |plan, live| {
        let (owner, cause) = zone.cause(plan, live);
        (subject(owner), cause)
    })
}

/// The records of a zone by ID.
type ById<'r> = BTreeMap<&'r str, &'r LiveRecord>;

/// The same for any writer. `cause` returns the resource that is responsible for a host's writes, and their cause.
pub(crate) fn describe<'p>(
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

impl<'a> ZoneState<'a> {
    /// Returns the route that is responsible for a host's writes, and their cause.
    fn cause(&self, plan: &'a HostPlan, live: &BTreeMap<&str, &LiveRecord>) -> (Option<&'a OwnerKey>, Cause) {
        if let Some(adopter) = plan.writes.iter().find_map(adopter) {
            return (Some(adopter), Cause::Adoption);
        }
        let synced = self.synced.0.get(&plan.host);
        let owner = oldest_owner(self.desired, &plan.host).or_else(|| synced?.1.as_ref());
        let is_drift = || match synced {
            Some((state, _)) => self.desired.hosts.get(&plan.host) == Some(state),
            None => plan.is_owned && plan.writes.iter().any(|write| undoes_an_external_edit(write, live)),
        };
        let cause = match plan.outcome {
            HostOutcome::Served | HostOutcome::Shared(_) if is_drift() => Cause::Drift,
            HostOutcome::LetGo { .. } if owner.is_none_or(self.is_deleted) => Cause::Deletion,
            _ => Cause::Spec,
        };
        (owner, cause)
    }
}

/// Whether a write to a host that kflare owns repairs a state that no route can produce: a CNAME that is missing, is
/// not proxied, or points at no tunnel.
fn undoes_an_external_edit(write: &RecordWrite, live: &BTreeMap<&str, &LiveRecord>) -> bool {
    match write {
        RecordWrite::Create(wanted) => wanted.kind == "CNAME",
        RecordWrite::Update { id, kind, .. } => {
            let is_edited = |record: &&LiveRecord| !record.proxied || record.tunnel().is_none();
            kind == "CNAME" && live.get(id.as_str()).is_some_and(is_edited)
        }
        RecordWrite::Delete { .. } => false,
    }
}

fn adopter(write: &RecordWrite) -> Option<&OwnerKey> {
    if let Proof::Adoption(key) = write.proof()? { Some(key) } else { None }
}

fn oldest_owner<'d>(desired: &'d DesiredHosts, host: &str) -> Option<&'d OwnerKey> {
    desired.named_by.get(host)?.first()
}

fn to_json(record: &LiveRecord) -> Value {
    let LiveRecord { kind, name, content, proxied, ttl, comment, tags, .. } = record;
    let mut json = json!({ "name": name, "type": kind, "content": content, "ttl": ttl, "proxied": proxied, "comment": comment, "priority": record.priority });
    if !tags.is_empty() {
        json["tags"] = json!(tags);
    }
    json
}
