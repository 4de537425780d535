//! Decides whether kflare replaces an object's ID by itself, so that `--protect-data` need not wait for it.
//!
//! A route is often deleted before its application or its Tunnel. The annotation [`names::USED_BY`] therefore records the
//! use on the resource, where it survives the route and a restart.

use cf_api::budget::Class;
use kinds::hooks::access_application::has_private_destinations;
use kinds::names;
use kinds::names::routing::{APPLICATION_KIND, PARAMETERS_KIND};

use super::policy;
use super::snapshot::{Member, NamedBy, Snapshot};

/// Whether the ID is one that kflare writes to its own cloudflared, records and rules.
pub(crate) fn is_managed(member: &Member) -> bool {
    let Member { kind, object, settings, .. } = member;
    let was_used = object.annotation(names::USED_BY).is_some();
    match kind.name {
        PARAMETERS_KIND => {
            let serves_routes = object.annotation(names::TUNNEL_TAKEN).is_some();
            let asks_for_cloudflared = (kind.hooks.tenancy.asks_for_cloudflared)(&object.spec);
            !settings.lacks_connector && (asks_for_cloudflared || serves_routes || was_used)
        }
        APPLICATION_KIND => {
            let is_named = match member.named_by {
                NamedBy::Route(_) | NamedBy::DeletedRoute(_) => true,
                NamedBy::EditedRoute => false,
                NamedBy::NoRoute => was_used,
            };
            // The dashboard can add a private destination that the spec lacks.
            let mut forms = member.live.seen().into_iter().chain([&object.spec]);
            is_named && !forms.any(has_private_destinations)
        }
        _ => false,
    }
}

/// A write of [`names::USED_BY`].
pub(crate) enum Update<'m> {
    Set(&'m str),
    Remove,
}

/// Returns the write that the member's annotation needs, if any.
pub(crate) fn update<'m>(snapshot: &Snapshot, member: &'m Member) -> Option<Update<'m>> {
    // Without `--protect-data`, nothing reads the annotation. In a plan, it would count as a change that no manifest has.
    let is_needed = member.settings.protects_data && snapshot.deletions.simulated.is_none();
    if !is_needed || member.label().is_none() || policy::is_observed(member) {
        return None;
    }
    let recorded = member.object.annotation(names::USED_BY);
    match &member.named_by {
        NamedBy::Route(route) | NamedBy::DeletedRoute(route) if recorded != Some(route) => {
            Some(Update::Set(route))
        }
        NamedBy::EditedRoute if recorded.is_some() => Some(Update::Remove),
        _ if recorded == Some(names::FORMER_ROUTES) && is_still_connected(member) => Some(Update::Remove),
        _ => None,
    }
}

/// Whether a periodic check finds a tunnel connected, which means that it has a cloudflared again. Other reconciles do not
/// count, because one follows each removal of kflare's own.
fn is_still_connected(tunnel: &Member) -> bool {
    tunnel.class == Class::Drift
        && !tunnel.object.is_deleting()
        && tunnel.live.seen().is_some_and(|live| live["status"] == "healthy")
}
