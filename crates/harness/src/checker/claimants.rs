//! Finds the resources that have claimed an object of Cloudflare's.

use jiff::Timestamp;
use kinds::names;
use sandbox::cloudflare::{Change, ObjectKind};
use serde_json::Value;

use crate::checker::history::{History, Versions, named_ids};
use crate::checker::object::{annotation, text};

/// The changes of managed transforms in the history. Their ID is that of the zone.
pub const TRANSFORMS: ObjectKind = ObjectKind::Product("managed-transforms");

/// The resources that ever named the object that changed.
pub(super) fn claimants<'f>(facts: &'f History, change: &Change) -> Vec<&'f Versions> {
    match change.object {
        TRANSFORMS => transform_holders(facts, change),
        ObjectKind::Product("zone-settings") => settings_holders(facts, "ZoneSettings", change),
        ObjectKind::Product("bot-management") => settings_holders(facts, "BotManagement", change),
        ObjectKind::Product("email-routing") => settings_holders(facts, "EmailRouting", change),
        ObjectKind::Product("pages-project") => by_name(facts, "PagesProject", change),
        ObjectKind::Product("pages-domain") => by_name(facts, "PagesDomain", change),
        ObjectKind::Product("r2") => by_name(facts, "R2Bucket", change),
        ObjectKind::Product("r2-domain") => by_name(facts, "R2CustomDomain", change),
        ObjectKind::Product("worker") => by_name(facts, "WorkerScript", change),
        _ => facts.claims(&change.id).iter().map(|claim| claim.life).collect(),
    }
}

/// The ID of these objects is their name, which an object of another kind or jurisdiction may have too.
fn by_name<'f>(facts: &'f History, kind: &str, change: &Change) -> Vec<&'f Versions> {
    let mut found = Vec::new();
    for claim in facts.claims(&change.id) {
        let wanted = jurisdiction(&claim.life.last()["spec"]);
        let mut states = change.before.iter().chain(&change.after);
        if claim.life.kind == kind && states.any(|state| jurisdiction(state) == wanted) {
            found.push(claim.life);
        }
    }
    found
}

fn jurisdiction(object: &Value) -> &str {
    match text(object, "/jurisdiction") {
        "" => "default",
        name => name,
    }
}

/// The resources that ever held the settings that changed.
pub fn settings_holders<'f>(facts: &'f History, kind: &'f str, change: &Change) -> Vec<&'f Versions> {
    let holds = |resource: &Value| named_ids(kind, resource).contains(&change.id.as_str());
    let held = |life: &&Versions| life.versions.iter().any(|version| holds(&version.object));
    facts.of_kind(kind).filter(held).collect()
}

/// Whether a ManagedTransform holds the zone, or is about to take one.
pub fn holds_transforms(resource: &Value, zone: &str) -> bool {
    named_ids("ManagedTransform", resource).contains(&zone)
        || !annotation(resource, names::CREATING).is_empty()
}

/// The ManagedTransforms that held the zone at some time up to the change.
pub fn transform_holders<'f>(facts: &'f History, change: &Change) -> Vec<&'f Versions> {
    let held = |life: &&Versions| {
        life.between(Timestamp::MIN, change.at).any(|version| holds_transforms(&version.object, &change.id))
    };
    facts.of_kind("ManagedTransform").filter(held).collect()
}
