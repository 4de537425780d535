//! Stops a Tunnel's cloudflared only once nothing else holds up the deletion. The Ready condition carries that signal, so
//! it survives a restart.

use kinds::{Reason, Resource};

use crate::{Hold, Member};

const WAITING: &str = "waiting for cloudflared to stop: ";

/// Fails while cloudflared runs, because Cloudflare does not delete a tunnel that has connections.
pub(crate) fn ensure_stopped(member: &Member) -> Result<(), Hold> {
    let hold = |deployment| Hold::new(Reason::InUse, format!("{WAITING}Deployment {deployment}"));
    member.connector.as_ref().map(hold).map_or(Ok(()), Err)
}

/// Whether a Tunnel's deletion waits for nothing but its cloudflared.
pub(crate) fn waits_for_connector(tunnel: &Resource) -> bool {
    tunnel.condition().and_then(|it| it["message"].as_str()).is_some_and(|it| it.starts_with(WAITING))
}
