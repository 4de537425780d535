//! Decides which tunnels need a connector, and caches the tokens that the connectors run with.

use std::fmt;

use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Key, Resource};

use super::tunnels::tunnel_id;
use super::{Index, TunnelSource};
use crate::ownership::connector::waits_for_connector;
use crate::routing::model::{Moment, Notice, Resources, Selection, Wakes};
use crate::{Lookup, MemberId};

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

/// Whether a tunnel needs a connector.
#[derive(Debug)]
pub enum ConnectorNeed {
    /// Run a connector for this tunnel.
    Run(TunnelSource),
    /// kflare does not own the tunnel, or has not written its first configuration yet.
    Untaken,
    /// Delete the connector of the Tunnel with this name.
    End(Key),
    /// Change nothing and check again later, for example because the managed tunnels are not known yet.
    Later,
    /// Leave the connector running, because its Tunnel's deletion waits for something else or its routes still use it.
    Keep,
    /// There is no connector to manage.
    None,
}

impl Index {
    /// Whether the tunnel with this ID needs a connector. `labelled` are the Tunnels whose connector objects carry that ID,
    /// and `exists` is whether the connector has a Deployment.
    #[must_use]
    pub fn connector_need(
        &self,
        id: &str,
        labelled: &[Key],
        exists: bool,
        cache: &dyn Resources,
    ) -> ConnectorNeed {
        let is_gone = |key: &&Key| self.leads.is_some() && cache.get(PARAMETERS_KIND, key) == Lookup::Missing;
        if let Some(key) = labelled.iter().find(is_gone).filter(|_| !self.is_only_way_in(id)) {
            return ConnectorNeed::End(key.clone());
        }
        let key = match (self.source_of(id), labelled.first().cloned()) {
            (Some(TunnelSource::Tunnel(key)), _) if !self.needs_connector(key, cache) => key.clone(),
            (Some(source), _) => {
                // cloudflared that starts without a configuration may never load a later one.
                let served = self.of(source).filter(|served| {
                    exists
                        || served.rules.routes.as_ref().is_some_and(|routes| !routes.is_empty())
                        || served.rules.at.is_some()
                });
                let is_owned = served.is_some_and(|served| served.ours().is_some());
                return if is_owned { ConnectorNeed::Run(source.clone()) } else { ConnectorNeed::Untaken };
            }
            (None, Some(_)) if self.leads.is_none() => return ConnectorNeed::Later,
            (None, Some(key)) => key,
            (None, None) => return ConnectorNeed::None,
        };
        let Lookup::Found(object) = cache.get(PARAMETERS_KIND, &key) else { return ConnectorNeed::Keep };
        if tunnel_id(&object) != Some(id) || self.needs_connector(&key, cache) {
            return ConnectorNeed::None;
        }
        if object.annotation(kinds::names::PAUSED) == Some("true") {
            return ConnectorNeed::Later;
        }
        if object.is_deleting() && !waits_for_connector(&object) {
            return ConnectorNeed::Keep;
        }
        ConnectorNeed::End(key)
    }

    /// Whether routes still lead to this tunnel, and only the connector of a Tunnel that is gone can carry their requests.
    fn is_only_way_in(&self, id: &str) -> bool {
        let served = self.source_of(id).and_then(|source| self.of(source));
        served.is_none_or(|it| it.is_connector_available != Some(true))
            && self.view().is_none_or(|view| {
                view.exposed.iter().any(|one| {
                    one.exposed.was_served_through(id)
                        || one.source.is_some() && one.source.as_ref() == self.source_of(id)
                })
            })
    }

    /// Whether a Tunnel needs its connector, which it does if any class references it, whatever the controller.
    /// The connector of a Tunnel that is being deleted is maintained only while routes use it.
    fn needs_connector(&self, key: &Key, cache: &dyn Resources) -> bool {
        let may_name = |one| matches!(one, Selection::Unknown(_)) || one == Selection::Tunnel(key.clone());
        let source = TunnelSource::Tunnel(key.clone());
        let is_going = cache.get(PARAMETERS_KIND, key).found().is_some_and(Resource::is_deleting);
        if !self.topology.selections(true).any(may_name) {
            // The class may be recreated shortly. Keep the connector for as long as hosts may point to the tunnel.
            return !is_going && self.of(&source).is_some_and(|served| served.ours().is_some());
        }
        let view = is_going.then(|| self.view()).flatten();
        view.is_none_or(|view| view.exposed.iter().any(|one| self.may_use(&view, one, &source)))
    }

    /// Stores the warning about a tunnel's connector for its routes, and returns whether it changed.
    pub fn set_connector_notice(&mut self, id: &str, notice: Option<Notice>, wakes: &mut Wakes) -> bool {
        let served = self.source_of(id).cloned().and_then(|source| self.served.get_mut(&source));
        let Some(served) = served.filter(|served| served.connector != notice) else { return false };
        served.connector = notice;
        self.wake_every_owner(wakes);
        true
    }

    /// Stores whether a tunnel's connector has an available Pod, for the status of its Gateways. Queues the tunnel's
    /// resource if its status says otherwise.
    pub fn set_connector_available(
        &mut self,
        id: &str,
        is_available: Option<bool>,
        cache: &dyn Resources,
        wakes: &mut Wakes,
    ) {
        let served = self.source_of(id).cloned().and_then(|source| self.served.get_mut(&source));
        if let Some(served) = served.filter(|served| served.is_connector_available != is_available) {
            served.is_connector_available = is_available;
            self.wake_gateways(wakes);
            let is_outdated = |tunnel: &Resource| {
                is_available.is_some_and(|is_up| is_up != (tunnel.status_str("/status") == Some("healthy")))
            };
            let keys = match self.source_of(id) {
                Some(TunnelSource::Tunnel(key)) => vec![key],
                _ => self.default_tunnel.iter().collect(),
            };
            let outdated = keys
                .into_iter()
                .filter(|key| cache.get(PARAMETERS_KIND, key).found().is_some_and(is_outdated));
            wakes.extend(outdated.map(|key| MemberId { kind: PARAMETERS_KIND, key: key.clone() }));
        }
    }

    /// The cached token of a managed tunnel.
    pub fn token(&mut self, source: &TunnelSource) -> Option<&mut Option<CachedToken>> {
        self.served.get_mut(source).map(|served| &mut served.token)
    }
}
