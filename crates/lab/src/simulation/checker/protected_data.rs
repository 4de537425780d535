//! Checks `--protect-data` in both directions: it holds each deletion that a manifest could not undo, and no other. This
//! follows the manual, and uses neither the kind tables nor the planner.

use harness::checker::history::{History, UNDER_WAY, before};
use harness::checker::object::{annotation, is_going, items, label, text};
use harness::world::{Flags, World};
use jiff::{SignedDuration, Timestamp};
use kinds::names::{self, gateway};
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND};
use serde_json::Value;

use super::deletions::{kind_of, owns, says_delete};
use super::products::json;

/// The time between the call that ends the connections of a tunnel and its deletion.
const CLEANUP: SignedDuration = SignedDuration::from_millis(5);

/// Whether a resource's object, in this state and at this time, has something that no manifest brings back.
pub(super) fn has_data(world: &World, resource: &Value, state: &Change, time: Timestamp) -> bool {
    let object = json(state);
    let has = |field: &str| object[field].as_u64().is_some_and(|count| count > 0);
    match text(resource, "/kind") {
        "KVNamespace" => has("keys") || has("expired_keys"),
        "D1Database" => has("tables"),
        "Queue" => has("backlog"),
        "IPList" => resource["spec"]["items"].is_null() && !items(object, "/items").is_empty(),
        "PagesProject" => !object["latest_deployment"].is_null(),
        "Zone" => !object["activated_on"].is_null() || object["status"] == "active",
        "EmailRoutingAddress" => !object["verified"].is_null(),
        "CustomHostname" => object["status"] == "active",
        "TurnstileWidget" => true,
        // The history has no connections.
        "Tunnel" => {
            label(resource, gateway::TUNNEL_LABEL).is_empty()
                && world.cloudflare.was_connected(&state.id, time, time)
        }
        "AccessApplication" => {
            items(object, "/destinations").iter().any(|address| address["type"] == "private")
        }
        "AccessServiceToken" => !object["last_seen_at"].is_null(),
        "AccessIdentityProvider" => object["scim_config"]["enabled"] == true,
        _ => false,
    }
}

/// Whether a resource's deletion may be waiting because of `--protect-data`.
pub(super) fn may_wait(world: &World, facts: &History, resource: &Value) -> bool {
    let is_asked = is_going(resource) && annotation(resource, names::DELETION_POLICY).is_empty();
    // kflare may not have seen a deletion in the dashboard yet.
    let last_state = facts.changes.iter().rfind(|change| owns(resource, change));
    is_asked
        && !world.options().operator.settings.skips_data_protection
        && last_state.is_some_and(|state| has_data(world, resource, state, world.clock.now()))
}

/// The deletions that destroyed a protected object without the deletion policy `delete`.
pub(super) fn destroyed(world: &World, flags: &Flags, facts: &History) -> Vec<String> {
    let is_deletion = |change: &&Change| change.kind == ChangeKind::Delete && change.who != OUT_OF_BAND;
    let mut broken = Vec::new();
    if flags.settings.skips_data_protection {
        return broken;
    }
    for change in facts.changes.iter().filter(is_deletion) {
        let Some(kind) = kind_of(change) else { continue };
        let owners_within = |seconds| {
            let versions =
                facts.of_kind(kind).flat_map(|life| life.between(before(change.at, seconds), change.at));
            let resources = versions.filter(|version| !version.is_last || version.at >= change.at);
            let resources = resources.map(|version| &*version.object);
            Vec::from_iter(resources.filter(|resource| is_going(resource) && owns(resource, change)))
        };
        let Some(owner) = owners_within(1).pop() else { continue };
        let mut states = facts.changes.iter().filter(|state| state.at <= change.at && owns(owner, state));
        let last_state = states.rfind(|state| state.kind != ChangeKind::Delete);
        // The deletion of a tunnel ends its connections first, so those of a moment earlier count.
        let time = change.at - CLEANUP;
        let was_going = text(owner, "/metadata/deletionTimestamp")
            .parse::<Timestamp>()
            .is_ok_and(|since| since < before(time, 1));
        if last_state
            .is_some_and(|state| has_data(world, owner, state, if was_going { time } else { change.at }))
            && !owners_within(UNDER_WAY).into_iter().any(says_delete)
            && !facts.raced(change)
        {
            broken.push(format!(
                "{kind} {} was deleted at {} in spite of --protect-data",
                change.id, change.at
            ));
        }
    }
    broken
}
