//! Stops a Tunnel's cloudflared only once nothing else holds up the deletion. A condition carries that signal, so it
//! survives a restart.

use jiff::Timestamp;
use kinds::{Reason, names};
use model::hold::Detail;
use model::{Hold, Member, Obstacle, limits};

/// Fails while cloudflared runs, because Cloudflare does not delete a tunnel that has connections.
pub(crate) fn ensure_stopped(member: &Member) -> Result<(), Hold> {
    let Some(deployment) = &member.users.connector else { return Ok(()) };
    let message = format!("waiting for cloudflared to stop: Deployment {deployment}");
    Err(Hold {
        detail: Some(Detail::AwaitsConnector),
        obstacle: Obstacle::Temporary,
        ..Hold::new(Reason::InUse, message)
    })
}

/// Adapts the wait of a tunnel that is connected, if the connections may be those of Pods that kflare has just removed.
pub(crate) fn after_removal(member: &Member, hold: Hold, now: Timestamp) -> Hold {
    let stopped = member.object.condition_of(names::AWAITING_CONNECTOR);
    // Without the condition, kflare would start the cloudflared again.
    let hold = Hold { detail: stopped.map(|_| Detail::AwaitsConnector), ..hold };
    let since = match stopped {
        Some(condition) => condition["lastTransitionTime"].as_str().and_then(|time| time.parse().ok()),
        // The deletion of a Namespace removes the Deployment before kflare does.
        None if has_own_cloudflared(member) => member.object.metadata.deletion_timestamp,
        None => None,
    };
    if since.is_none_or(|since: Timestamp| now >= since + limits::CONNECTIONS_LINGER_MAX) {
        return hold;
    }
    Hold {
        message: "waiting for the connections of cloudflared to end".to_owned(),
        retry_after: Some(limits::CONNECTIONS_RECHECK),
        obstacle: Obstacle::Temporary,
        ..hold
    }
}

/// Whether kflare runs a cloudflared for a Tunnel, because its spec asks for one or it serves routes.
pub(crate) fn has_own_cloudflared(member: &Member) -> bool {
    let Member { kind, object, settings, .. } = member;
    let is_wanted = (kind.hooks.tenancy.asks_for_cloudflared)(&object.spec)
        || object.annotation(names::TUNNEL_TAKEN).is_some();
    is_wanted && !settings.lacks_connector
}
