//! Stops a Tunnel's cloudflared only once nothing else holds up the deletion. A condition carries that signal, so it
//! survives a restart.

use kinds::{Reason, Resource, names};

use crate::{Hold, Member};

/// Fails while cloudflared runs, because Cloudflare does not delete a tunnel that has connections.
pub(crate) fn ensure_stopped(member: &Member) -> Result<(), Hold> {
    let Some(deployment) = &member.connector else { return Ok(()) };
    let message = format!("waiting for cloudflared to stop: Deployment {deployment}");
    Err(Hold { awaits_connector: true, ..Hold::new(Reason::InUse, message) })
}

/// Whether a Tunnel's deletion waits for nothing but its cloudflared.
pub(crate) fn waits_for_connector(tunnel: &Resource) -> bool {
    tunnel.condition_of(names::AWAITING_CONNECTOR).is_some()
}
