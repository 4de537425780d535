//! Tracks the Tunnels that ask for a connector with `spec.cloudflared.managed`, whether or not they serve routes.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Reason, Resource};
use model::resources::Resources;
use model::{MemberId, Projection};

use super::token::CachedToken;
use crate::types::{Wakes, is_frozen};

/// The reasons that say nothing about a Tunnel's right to its tunnel. cloudflared needs no API token, so it is maintained
/// while a Tunnel has one of them.
const OUTAGES: [Reason; 5] = [
    Reason::AccountNotReady,
    Reason::APIError,
    Reason::InvalidToken,
    Reason::RegistryUnavailable,
    Reason::TerminalError,
];

/// The requests for a connector, by Tunnel.
#[derive(Debug, Default)]
pub(super) struct Requests(BTreeMap<Key, Request>);

#[derive(Debug)]
struct Request {
    /// The ID of the tunnel that the Tunnel claims.
    id: String,
    /// The Tunnel's generation.
    generation: i64,
    /// Whether the Tunnel's own reconcile has confirmed that it manages the tunnel and has the grant.
    is_accepted: bool,
    token: Option<CachedToken>,
    /// Whether the connector has an available Pod. `None` until it has been read.
    is_available: Option<bool>,
}

impl Requests {
    /// Recomputes the requests from the cache, and queues the connectors of those that have changed. The Tunnels that
    /// refer to the default tunnel are left out, because that has its own connector.
    pub(super) fn refresh(
        &mut self,
        default_tunnel: &BTreeSet<Key>,
        cache: &dyn Resources,
        wakes: &mut Wakes,
    ) {
        let mut before = std::mem::take(&mut self.0);
        let mut wake = |id: &str| wakes.push(Projection::Connector.member(Key::new("", id)));
        for MemberId { key, .. } in cache.all(TUNNEL_KIND) {
            let tunnel = cache.get(TUNNEL_KIND, &key);
            let (Some(tunnel), Some(id)) = (tunnel.found(), cache.external_id(TUNNEL_KIND, &key)) else {
                continue;
            };
            if !asks_for_connector(tunnel) || default_tunnel.contains(&key) {
                continue;
            }
            let previous = before.remove(&key);
            let (is_accepted, generation) =
                (is_accepted(tunnel, id, previous.as_ref()), tunnel.metadata.generation);
            let request = match previous {
                Some(old) if old.id == id && old.is_accepted == is_accepted => Request { generation, ..old },
                _ => {
                    wake(id);
                    Request { id: id.to_owned(), generation, is_accepted, token: None, is_available: None }
                }
            };
            self.0.insert(key, request);
        }
        for ended in before.values() {
            wake(&ended.id);
        }
    }

    /// Returns the Tunnel whose request for a connector of the tunnel with this ID is accepted.
    pub(super) fn requester(&self, id: &str) -> Option<&Key> {
        self.0.iter().find(|(_, request)| request.id == id && request.is_accepted).map(|(key, _)| key)
    }

    /// Whether a Tunnel was renamed, and its successor asks for a connector that has no available Pod yet.
    pub(super) fn awaits_successor(&self, id: &str, deleted: &Key) -> bool {
        self.0.iter().any(|(key, request)| {
            key.namespace == deleted.namespace && request.id == id && request.is_available != Some(true)
        })
    }

    /// Stores whether the connector of the tunnel with this ID has an available Pod. Returns its Tunnels if that changed.
    pub(super) fn set_available(&mut self, id: &str, is_available: Option<bool>) -> Vec<Key> {
        let mut changed = Vec::new();
        for (key, request) in &mut self.0 {
            if request.id == id && request.is_accepted && request.is_available != is_available {
                request.is_available = is_available;
                changed.push(key.clone());
            }
        }
        changed
    }

    /// The cached token of a Tunnel's connector.
    pub(super) fn token(&mut self, tunnel: &Key) -> Option<&mut Option<CachedToken>> {
        self.0.get_mut(tunnel).map(|request| &mut request.token)
    }
}

/// Whether a Tunnel asks for a connector. One that is being deleted does not.
pub(super) fn asks_for_connector(tunnel: &Resource) -> bool {
    let asks =
        kinds::kind(TUNNEL_KIND).is_some_and(|kind| (kind.hooks.tenancy.asks_for_cloudflared)(&tunnel.spec));
    asks && !tunnel.is_deleting()
}

/// Whether the request of a Tunnel that claims this ID is accepted, given its `previous` one.
fn is_accepted(tunnel: &Resource, id: &str, previous: Option<&Request>) -> bool {
    // The connector of an observed Tunnel would take a share of the tunnel's requests.
    if is_frozen(|key| tunnel.annotation(key)) {
        return false;
    }
    let generation = tunnel.metadata.generation;
    if OUTAGES.iter().any(|reason| tunnel.has_reason(*reason)) {
        return previous.is_some_and(|old| old.is_accepted && old.id == id && old.generation == generation);
    }
    tunnel.has_reason(Reason::Synced) && tunnel.observed_generation() == Some(generation)
}
