//! Defines a tunnel's token as the index caches it.

use std::fmt;

use crate::types::Moment;

/// The token that cloudflared runs with. Its `Debug` output omits the value.
#[derive(Clone)]
pub struct TunnelToken(pub String);

impl fmt::Debug for TunnelToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TunnelToken")
    }
}

/// A tunnel's token if Cloudflare has returned one, and when it was last requested.
pub type CachedToken = (Option<TunnelToken>, Moment);
