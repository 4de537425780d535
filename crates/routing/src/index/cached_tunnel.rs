//! What the watch caches say about a Tunnel resource.

use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource, names};
use model::resources::Resources;

use crate::dns::desired::TunnelName;

#[derive(Clone, Debug)]
pub(super) struct CachedTunnel {
    pub(super) account: Option<String>,
    /// The name in its spec.
    pub(super) name: String,
    pub(super) tunnel: Option<TunnelName>,
    pub(super) recorded: Option<String>,
    pub(super) failure: Option<String>,
    pub(super) is_awaited: bool,
    pub(super) is_going: bool,
}

impl CachedTunnel {
    /// Returns `None` for a deleted Tunnel without its finalizer. It cannot wait for routes, so they would be orphaned.
    pub(super) fn read(cache: &dyn Resources, key: &Key) -> Option<Self> {
        let found = cache.get(TUNNEL_KIND, key);
        let object: &Resource =
            found.found().filter(|object| !object.is_deleting() || object.has_finalizer())?;
        let name = object.spec_str("/name").unwrap_or_default().to_owned();
        let tunnel = tunnel_id(object).map(|id| TunnelName { id: id.to_owned(), name: name.clone() });
        let recorded = object.annotation(names::TUNNEL_TAKEN).map(str::to_owned);
        let (account, failure) = match cache.account_id(TUNNEL_KIND, key) {
            Ok(account) => (Some(account), None),
            Err(why) => (None, Some(why)),
        };
        let not_there =
            || format!("{TUNNEL_KIND} {key} has no tunnel in Cloudflare yet; see its Ready condition");
        let failure = failure.or_else(|| tunnel.is_none().then(not_there));
        let (is_awaited, is_going) = (object.condition().is_none(), object.is_deleting());
        Some(Self { account, name, tunnel, recorded, failure, is_awaited, is_going })
    }
}

/// The ID of the Cloudflare tunnel in a Tunnel's status.
pub(super) fn tunnel_id(object: &Resource) -> Option<&str> {
    object.status_str(kinds::kind(TUNNEL_KIND)?.identity.status)
}
