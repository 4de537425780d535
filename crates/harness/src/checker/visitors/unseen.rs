//! Recognises the causes of a wrong verdict that the host check does not read or that count as no outage, and asks for their excuses.

use kinds::Reason;
use kinds::names::routing::RECORD_KIND;
use serde_json::Value;

use super::super::account;
use super::host::{Backend, Request, UNNAMED_PATH};
use super::requests::hosts;
use super::visit::Visit;
use crate::checker::excuses::Excuse;
use crate::checker::history::named_ids;
use crate::checker::object::{is_going, is_paused, key, ready, text};
use crate::edge::End;
use crate::world::World;

/// Whether kflare may miss that this request fails.
pub(super) fn excuses_failure(visit: &Visit<'_>) -> bool {
    let resources = || visit.host.wholes.iter().map(|request| &*request.object);
    if is_unresolved(visit)
        && (Excuse::TwinZone.covers(has_twin_zone(visit))
            || resources().any(may_have_object) && lacks_token(visit)
            || Excuse::PausedBeforeCreate.covers(resources().any(is_paused_before_create)))
    {
        return true;
    }
    match visit.route.outcome() {
        End::NoZone | End::NoRecord | End::NoAddress(_) | End::Delegated(_) => {
            Excuse::UnmanagedRecord.covers(!visit.host.asks_for_record)
                || Excuse::PausedWithoutZone.covers(is_paused_without_zone(visit))
        }
        End::Denied | End::TokenRefused => false,
        _ => {
            Excuse::RefusedRoute.covers(is_refused(visit))
                || Excuse::StandbyPath.covers(is_only_in_standby(visit))
        }
    }
}

/// Whether kflare may call the host of this request down, with this verdict, although it is served.
pub(super) fn excuses_outage(visit: &Visit<'_>, verdict: &str) -> bool {
    let is_for = |reason: Reason| verdict.starts_with(reason.name());
    Excuse::TwinZone.covers(is_for(Reason::ZoneNotActive) && has_twin_zone(visit))
        || is_for(Reason::TunnelDown) && lacks_token(visit)
}

/// Whether kflare may be wrong about who may enter here.
pub(super) fn excuses_entry(visit: &Visit<'_>) -> bool {
    Excuse::RefusedRoute.covers(is_refused(visit)) || Excuse::PrivateHostname.covers(is_only_private(visit))
}

/// Whether kflare may not know who may enter here. Only a standby whose application differs from Cloudflare's may not.
pub(super) fn excuses_unknown_entry(visit: &Visit<'_>) -> bool {
    let differs = |application: &Value| {
        let (status, reason, _) = ready(application);
        application["spec"]["domain"] == visit.name && (status, reason) == ("False", "Standby")
    };
    Excuse::OtherLogin.covers(visit.cluster.kubernetes.list("AccessApplication").iter().any(differs))
}

fn is_unresolved(visit: &Visit<'_>) -> bool {
    visit.is_in_moved_zone()
        || matches!(
            visit.route.outcome(),
            End::NoZone | End::NoRecord | End::NoAddress(_) | End::Delegated(_)
        )
}

/// The sandbox has no registrar, so nothing says which of the two gets the requests.
fn has_twin_zone(visit: &Visit<'_>) -> bool {
    let Some(zone) = &visit.route.zone else { return false };
    visit.cluster.cloudflare.zones().iter().any(|other| {
        other["id"] != zone["id"] && other["name"] == zone["name"] && other["account"] == zone["account"]
    })
}

fn lacks_token(visit: &Visit<'_>) -> bool {
    let reasons = [Reason::SecretNotFound, Reason::TokenKeyMissing, Reason::InvalidToken].map(Reason::name);
    let accounts = visit.cluster.kubernetes.list("CloudflareAccount");
    // An account does not say what is wrong with its token while it is paused, or while its deletion waits.
    let is_silent = |resource: &Value| {
        (is_paused(resource) || is_going(resource)) && account::problem(visit.cluster, resource).is_some()
    };
    Excuse::UnreadHosts.covers(accounts.iter().any(|resource| reasons.contains(&ready(resource).1)))
        || Excuse::PausedAccount.covers(accounts.iter().any(is_silent))
}

/// The host check looks for the record of such a resource only once it has an object.
fn is_paused_before_create(resource: &Value) -> bool {
    is_paused(resource)
        && resource["kind"] != RECORD_KIND
        && resource["spec"]["zoneRef"].is_object()
        && !has_id(resource)
}

/// A paused resource does not say whether its object exists.
fn may_have_object(resource: &Value) -> bool {
    has_id(resource) || is_paused(resource)
}

fn has_id(resource: &Value) -> bool {
    !named_ids(text(resource, "/kind"), resource).is_empty()
}

/// Whether the cluster knows the host only as a private hostname.
fn is_only_private(visit: &Visit<'_>) -> bool {
    let routes = visit.cluster.kubernetes.list("TunnelHostnameRoute");
    visit.request.object.is_null() && routes.iter().any(|route| route["spec"]["hostname"] == visit.name)
}

/// Whether the request ends in a 404 because its route has been told that the host is another namespace's.
fn is_refused(visit: &Visit<'_>) -> bool {
    let route = &visit.request.object;
    matches!(visit.route.outcome(), End::Status(404))
        && !visit.cluster.options().shares_hosts()
        && visit.host.has_other_namespace(&key(route).0)
        && has_refusal(visit.cluster, route)
}

/// Whether a route has been told that a host is another namespace's.
pub fn has_refusal(cluster: &World, route: &Value) -> bool {
    let is_refusal = |event: &Value| {
        event["reason"] == "HostNotAllowed" && event["involvedObject"]["uid"] == route["metadata"]["uid"]
    };
    cluster.kubernetes.list("Event").iter().any(is_refusal)
}

/// Whether the request ends in a 404 in another cluster of the same owner, whose manifests have the host but not this path.
fn is_only_in_standby(visit: &Visit<'_>) -> bool {
    let Some(serving) = visit.serving else { return false };
    if visit.is_local() || !visit.is_at_owner() || !matches!(visit.route.outcome(), End::Status(404)) {
        return false;
    }
    let covers = |own: &Request| {
        let is_of_application = own.backend == Backend::Rule && !own.is_required;
        !is_of_application && (own.path == UNNAMED_PATH || visit.request.path.starts_with(&own.path))
    };
    hosts(serving).get(visit.name).is_some_and(|host| !host.paths.iter().any(covers))
}

/// Whether the request's resource is paused, while no Zone is in Cloudflare, so that no account is known to be in use.
fn is_paused_without_zone(visit: &Visit<'_>) -> bool {
    let zones = visit.cluster.kubernetes.list("Zone");
    is_paused(&visit.request.object)
        && !zones.is_empty()
        && zones.iter().all(|zone| named_ids("Zone", zone).is_empty())
}
