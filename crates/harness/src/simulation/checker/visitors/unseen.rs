//! Recognises the causes of a wrong verdict that the host check does not read or that count as no outage, and asks for their excuses.

use kinds::names::PAUSED;
use kinds::names::routing::APPLICATION_KIND;
use serde_json::Value;

use super::visit::Visit;
use crate::edge::End;
use crate::simulation::excuses::Excuse;
use crate::simulation::history::named_ids;
use crate::simulation::object::{annotation, key};

/// Whether kflare may miss that this request fails.
pub(super) fn excuses_failure(visit: &Visit<'_>) -> bool {
    match visit.route.outcome() {
        End::NoZone | End::NoRecord | End::NoAddress(_) => {
            Excuse::UnmanagedRecord.covers(!visit.host.asks_for_record)
                || Excuse::PausedWithoutZone.covers(is_paused_without_zone(visit))
        }
        End::Denied | End::TokenRefused => Excuse::UnmanagedLogin.covers(is_login_unmanaged(visit)),
        _ => Excuse::RefusedRoute.covers(is_refused(visit)),
    }
}

/// Whether kflare may be wrong about who may enter here.
pub(super) fn excuses_entry(visit: &Visit<'_>) -> bool {
    Excuse::UnmanagedLogin.covers(is_login_unmanaged(visit)) || Excuse::RefusedRoute.covers(is_refused(visit))
}

/// Whether the request ends in a 404 because its route has been told that the host is another namespace's.
fn is_refused(visit: &Visit<'_>) -> bool {
    let route = &visit.request.object;
    let is_refusal = |event: &Value| {
        event["reason"] == "HostNotAllowed" && event["involvedObject"]["uid"] == route["metadata"]["uid"]
    };
    matches!(visit.route.outcome(), End::Status(404))
        && visit.cluster.options().own_hosts
        && visit.host.has_other_namespace(&key(route).0)
        && visit.cluster.kubernetes.list("Event").iter().any(is_refusal)
}

/// Whether the request meets an application, while the cluster has none in Cloudflare.
fn is_login_unmanaged(visit: &Visit<'_>) -> bool {
    let own = visit.cluster.kubernetes.list(APPLICATION_KIND);
    visit.route.login.is_some() && own.iter().all(|resource| named_ids(APPLICATION_KIND, resource).is_empty())
}

/// Whether the request's resource is paused, while no Zone is in Cloudflare, so that no account is known to be in use.
fn is_paused_without_zone(visit: &Visit<'_>) -> bool {
    let zones = visit.cluster.kubernetes.list("Zone");
    annotation(&visit.request.object, PAUSED) == "true"
        && !zones.is_empty()
        && zones.iter().all(|zone| named_ids("Zone", zone).is_empty())
}
