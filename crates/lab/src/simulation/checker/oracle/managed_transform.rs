//! The oracle of ManagedTransform.

use harness::checker::history::named_ids;
use harness::checker::object::{annotation, is_paused, is_ready, items, key, serves, text};
use kinds::names;
use serde_json::Value;

use super::Subject;

/// The kind.
pub(in crate::simulation) const MANAGED_TRANSFORM: &str = "ManagedTransform";

/// The transforms to draw from, each with the spec field that lists it. Every plan has them.
pub(in crate::simulation) const TRANSFORMS: [(&str, &str); 3] = [
    ("managedRequestHeaders", "add_visitor_location_headers"),
    ("managedResponseHeaders", "add_security_headers"),
    ("managedResponseHeaders", "remove_x-powered-by_header"),
];

/// The transforms that a resource lists, as `{id, enabled}`.
pub(in crate::simulation) fn listed(resource: &Value) -> impl Iterator<Item = &Value> {
    let lists = ["/spec/managedRequestHeaders", "/spec/managedResponseHeaders"];
    lists.into_iter().flat_map(|pointer| items(resource, pointer))
}

/// The IDs of the transforms that are on in the resource's zone.
fn enabled<'s>(subject: &Subject<'s>) -> &'s [Value] {
    let zone = subject.scope(true);
    let live = subject.live.iter().find(|live| live.product == "managed-transforms" && live.scope == zone);
    live.map_or(&[], |live| items(&live.json, "/enabled"))
}

/// The other resources that hold the same Cloudflare zone, or whose Zones point at it.
pub(super) fn rivals(subject: &Subject<'_>) -> Vec<Value> {
    let zone = subject.scope(true);
    let mut rivals = subject.world.kubernetes.list(subject.kind);
    rivals.retain(|object| {
        let is_here = Subject { object, ..*subject }.scope(true) == zone
            || named_ids(subject.kind, object).contains(&zone.as_str());
        is_here && key(object) != key(subject.object)
    });
    rivals
}

/// Checks that the resource is the one of its kind that holds its zone.
pub(super) fn holds_zone(subject: &Subject<'_>) -> Result<(), String> {
    subject.zone_object().filter(serves).ok_or("its Zone is not Ready")?;
    let held = text(subject.object, "/status/cloudflareMetadata/zoneID");
    if held != subject.scope(true) || !subject.live.iter().any(|live| live.id == held) {
        return Err(format!("its status names the zone {held:?}"));
    }
    if let Some(rival) = rivals(subject).iter().find(|rival| is_ready(rival) && !is_paused(rival)) {
        return Err(format!("{:?} is Ready for the same zone", key(rival)));
    }
    Ok(())
}

pub(super) fn mismatch(subject: &Subject<'_>) -> Result<(), String> {
    holds_zone(subject)?;
    let enabled = enabled(subject);
    let wrong = listed(subject.object).find(|entry| entry["enabled"] != enabled.contains(&entry["id"]));
    wrong.map_or(Ok(()), |entry| Err(format!("Cloudflare does not have {entry}")))
}

pub(super) fn explains(subject: &Subject<'_>, reason: &str) -> bool {
    let zone = subject.scope(true);
    let policy = annotation(subject.object, names::ADOPTION_POLICY);
    let holds = named_ids(MANAGED_TRANSFORM, subject.object).contains(&zone.as_str());
    let is_unknown = |entry: &Value| !TRANSFORMS.iter().any(|(_, id)| entry["id"] == *id);
    match reason {
        "AlreadyConfigured" => !rivals(subject).is_empty(),
        "AlreadyExists" => !holds && policy.is_empty() && !enabled(subject).is_empty(),
        "NotFound" => !holds && policy == "adopt" && enabled(subject).is_empty(),
        "TerminalError" => {
            listed(subject.object).any(is_unknown) || !subject.live.iter().any(|live| live.id == zone)
        }
        _ => false,
    }
}
