//! Checks `--protect-data` in both directions: it holds each deletion that a manifest could not undo, and no other. This
//! follows the manual, and uses neither the kind tables nor the planner.

use jiff::Timestamp;
use kinds::names::{self, gateway};
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND};
use serde_json::Value;

use super::deletions::{kind_of, owns, says_delete};
use super::products::json;
use crate::simulation::excuses::Excuse;
use crate::simulation::history::{History, UNDER_WAY, Versions, before, named_ids};
use crate::simulation::object::{annotation, is_going, is_ready, items, key, label, text};
use crate::world::{Flags, World};

/// The kinds whose every object has data, a secret or a confirmation.
const IRREPLACEABLE: [&str; 8] = [
    "AccessIdentityProvider",
    "AccessServiceToken",
    "EmailRoutingAddress",
    "KVNamespace",
    "PagesProject",
    "Queue",
    "TurnstileWidget",
    "Zone",
];

/// What `--protect-data` does to a deletion.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Protection {
    Holds,
    LetsGo,
    /// kflare has managed the object's ID, but too briefly to be sure of it, or no longer does.
    Either,
}

/// Whether a resource's deletion may be waiting because of `--protect-data`.
pub(super) fn may_wait(world: &World, facts: &History, resource: &Value) -> bool {
    let is_asked = is_going(resource) && annotation(resource, names::DELETION_POLICY).is_empty();
    // kflare may not have seen a deletion in the dashboard yet.
    let last_state = facts.changes.iter().rfind(|change| owns(resource, change));
    is_asked
        && last_state.is_some_and(|object| {
            let protection =
                protection(&world.options().operator, facts, resource, json(object), world.clock.now());
            protection == Protection::Holds
                || Excuse::BriefUse
                    .covers(protection == Protection::Either || outlived_cloudflared(world, facts, resource))
        })
}

/// Whether a Tunnel was still connected between the removal of kflare's cloudflared and its own deletion. A drift check in that
/// time concludes that someone else has its token.
fn outlived_cloudflared(world: &World, facts: &History, resource: &Value) -> bool {
    let time = |object: &Value, field: &str| text(object, field).parse::<Timestamp>().ok();
    let own = facts.others_of("Deployment").filter(|life| is_owned_by(life.last(), resource));
    let Some(removed) = own.map(|life| life.ended().unwrap_or(Timestamp::MAX)).max() else { return false };
    let was_connected = |tunnel: &Value| {
        named_ids("Tunnel", resource).contains(&text(tunnel, "/id"))
            && (tunnel["status"] == "healthy" || time(tunnel, "/conns_inactive_at") > Some(removed))
    };
    time(resource, "/metadata/deletionTimestamp") > Some(removed)
        && world.cloudflare.tunnels().iter().any(was_connected)
}

fn is_owned_by(object: &Value, owner: &Value) -> bool {
    let mut references = items(object, "/metadata/ownerReferences").iter();
    references.any(|reference| reference["uid"] == owner["metadata"]["uid"])
}

/// The deletions that destroyed a protected object without the deletion policy `delete`.
pub(super) fn destroyed(flags: &Flags, facts: &History) -> Vec<String> {
    let is_deletion = |change: &&Change| change.kind == ChangeKind::Delete && change.who != OUT_OF_BAND;
    let mut broken = Vec::new();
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
        let protection = protection(flags, facts, owner, json(change), change.at);
        if protection != Protection::LetsGo
            && !owners_within(UNDER_WAY).into_iter().any(says_delete)
            && !facts.raced(change)
            && !Excuse::BriefUse.covers(protection == Protection::Either)
        {
            broken.push(format!(
                "{kind} {} was deleted at {} in spite of --protect-data",
                change.id, change.at
            ));
        }
    }
    broken
}

fn protection(
    flags: &Flags,
    facts: &History,
    resource: &Value,
    object: &Value,
    time: Timestamp,
) -> Protection {
    let settings = &flags.settings;
    let holds_if = |is_protected| if is_protected { Protection::Holds } else { Protection::LetsGo };
    if !settings.protects_data {
        return Protection::LetsGo;
    }
    match text(resource, "/kind") {
        "D1Database" => holds_if(object["num_tables"] != 0),
        "Tunnel" if !label(resource, gateway::TUNNEL_LABEL).is_empty() => Protection::LetsGo,
        "Tunnel" if settings.skips_managed_ids => of_tunnel(facts, resource, time),
        "AccessApplication" if only_bypasses(object) => Protection::LetsGo,
        "AccessApplication" if settings.skips_managed_ids && !is_private(object) => {
            of_application(facts, resource, time)
        }
        "Tunnel" | "AccessApplication" => Protection::Holds,
        kind => holds_if(IRREPLACEABLE.contains(&kind)),
    }
}

/// Such an application issues no token, so no origin checks its audience tag.
fn only_bypasses(application: &Value) -> bool {
    let policies = items(application, "/policies");
    !policies.is_empty() && policies.iter().all(|policy| policy["decision"] == "bypass")
}

fn is_private(application: &Value) -> bool {
    items(application, "/destinations").iter().any(|destination| destination["type"] == "private")
}

/// kflare gives a new tunnel's token to the cloudflared that it runs.
fn of_tunnel(facts: &History, tunnel: &Value, time: Timestamp) -> Protection {
    let is_its_cloudflared = |deployment: &Value| is_owned_by(deployment, tunnel);
    of_users(facts, tunnel, facts.others_of("Deployment"), is_its_cloudflared, time)
}

/// kflare writes a new application's audience tag into the rules of the routes that name it.
fn of_application(facts: &History, application: &Value, time: Timestamp) -> Protection {
    let (namespace, name) = key(application);
    let names_it = |route: &Value| key(route).0 == namespace && annotation(route, names::ACCESS) == name;
    let routes = ["Ingress", "HTTPRoute", "Gateway"].into_iter().flat_map(|kind| facts.others_of(kind));
    of_users(facts, application, routes, names_it, time)
}

/// Judges a resource by the objects through which kflare manages its ID.
fn of_users<'f>(
    facts: &History,
    resource: &Value,
    candidates: impl Iterator<Item = &'f Versions>,
    uses_it: impl Fn(&Value) -> bool,
    time: Timestamp,
) -> Protection {
    let Some(life) = facts.lives.get(text(resource, "/metadata/uid")) else { return Protection::Either };
    let going =
        life.versions.iter().find(|version| is_going(&version.object)).map_or(time, |version| version.at);
    let has_used_it = |user: &&Versions| {
        let mut versions =
            user.between(life.began(), time).filter(|version| version.at >= life.began() || !version.is_last);
        versions.any(|version| uses_it(&version.object))
    };
    let users = Vec::from_iter(candidates.filter(has_used_it));
    // kflare remembers one user, and forgets it when that is edited to use another.
    let was_left_after =
        |end| users.iter().any(|user| user.at(end).is_some_and(&uses_it) && !uses_it(user.last()));
    // The use is certain if it has lasted for a while, and ended only with the deletion of one of the two.
    let is_certain = |user: &&Versions| {
        let end = user.ended().unwrap_or(time).min(going);
        let start = before(end, UNDER_WAY);
        let has_lasted =
            user.began() <= start && user.between(start, time).all(|version| uses_it(&version.object));
        has_lasted
            && (end == going || !was_left_after(end))
            && life.at(start).is_some_and(is_ready)
            && is_served(user.last())
    };
    if users.is_empty() {
        Protection::Holds
    } else if users.iter().any(is_certain) {
        Protection::LetsGo
    } else {
        Protection::Either
    }
}

/// Whether an object is a cloudflared, or a route that kflare has taken on.
fn is_served(user: &Value) -> bool {
    user["kind"] == "Deployment" || !items(user, "/status/loadBalancer/ingress").is_empty()
}
