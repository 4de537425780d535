//! Says what happens to the DNS records of a route's host.

use kinds::names::routing::{MARK_PREFIX, TUNNEL_DOMAIN};
use model::dns::{HostOutcome, HostPlan, RecordWrite};
use model::host_proof::HostProof;
use serde_json::{Map, Value};

use super::block::Line;
use super::yaml;
use crate::output::Tone;
use crate::preview::routes::text::{RESTORED, outcome};
use crate::preview::routes::{RoutingPlan, tunnel_phrase};

const LABEL: &str = "DNS";

/// Returns a line for each write. That of the ownership TXT record gets one only if it is alone.
pub(super) fn writes(served: &RoutingPlan, zone: &str, host: &HostPlan) -> Vec<Line> {
    let (marks, records): (Vec<_>, Vec<_>) = host.writes.iter().partition(|write| is_mark(write));
    if records.is_empty() {
        return marks.into_iter().map(|write| Line::labelled(LABEL, of_mark(write))).collect();
    }
    records.into_iter().map(|write| Line::labelled(LABEL, of_record(served, zone, write))).collect()
}

/// Says why the record is not written, if the host needs one that it does not get.
pub(super) fn obstacle(host: &HostPlan) -> Option<Line> {
    let text = match host.outcome {
        HostOutcome::Served | HostOutcome::Shared(_) | HostOutcome::Claimed { is_elsewhere: false } => {
            return None;
        }
        // The route's Warning has the details.
        HostOutcome::Conflict(_) => "not written, because of a conflicting record".to_owned(),
        _ => outcome(host)?.1,
    };
    Some(Line::labelled(LABEL, text).in_tone(Tone::Unsure))
}

fn is_mark(write: &RecordWrite) -> bool {
    match write {
        RecordWrite::Create(wanted) => wanted.name.starts_with(MARK_PREFIX),
        RecordWrite::Update { name, .. } | RecordWrite::Delete { name, .. } => name.starts_with(MARK_PREFIX),
    }
}

const fn of_mark(write: &RecordWrite) -> &'static str {
    match write {
        RecordWrite::Create(_) => "its CNAME stays, and kflare manages it from now on",
        RecordWrite::Update { .. } => "its CNAME stays, and kflare updates the TXT record that marks it",
        RecordWrite::Delete { .. } => {
            "kflare stops managing its record, and deletes the TXT record that marks it"
        }
    }
}

fn of_record(served: &RoutingPlan, zone: &str, write: &RecordWrite) -> String {
    match write {
        // A route's own records have no TTL.
        RecordWrite::Create(wanted) if wanted.other.contains_key("ttl") => {
            format!("the {} record {} returns, {RESTORED}", wanted.kind, wanted.content)
        }
        RecordWrite::Create(wanted) => format!("a new {} in {zone}", wanted.kind),
        RecordWrite::Update { kind, fields, proof: HostProof::Unneeded(..), .. } => {
            format!("its {kind} record {}, {RESTORED}", edit(served, fields))
        }
        RecordWrite::Update { kind, fields, proof: HostProof::Adoption(_), .. } => {
            format!("the existing {kind} record in {zone} is adopted, and {}", edit(served, fields))
        }
        RecordWrite::Update { kind, fields, .. } => format!("its {kind} record {}", edit(served, fields)),
        RecordWrite::Delete { kind, proof: HostProof::Adoption(_) | HostProof::Offered, .. } => {
            format!("the existing {kind} record in {zone} is deleted to make room")
        }
        RecordWrite::Delete { kind, .. } => format!("its {kind} record in {zone} is deleted"),
    }
}

/// Describes an update, after the record's name.
fn edit(served: &RoutingPlan, fields: &Map<String, Value>) -> String {
    let mut parts = Vec::new();
    if let Some(kind) = fields.get("type").and_then(Value::as_str) {
        parts.push(format!("is replaced by a record of type {kind}"));
    }
    if let Some(content) = fields.get("content").and_then(Value::as_str) {
        let id = content.strip_suffix(TUNNEL_DOMAIN).and_then(|id| id.strip_suffix('.'));
        let tunnel = served.routes.tunnels.iter().find(|tunnel| Some(tunnel.tunnel.id.as_str()) == id);
        parts.push(format!("now leads to {}", tunnel.map_or_else(|| content.to_owned(), tunnel_phrase)));
    }
    // A record's comment names its tunnel, and so follows its content.
    let is_implied =
        |name: &str| ["type", "content", "name"].contains(&name) || name == "comment" && !parts.is_empty();
    let others = fields.iter().filter(|(name, _)| !is_implied(name));
    let others = Vec::from_iter(others.map(|(name, value)| format!("{name}: {}", yaml::inline(value))));
    if !others.is_empty() {
        parts.push(format!("gets {}", others.join(", ")));
    }
    parts.join(", and ")
}
