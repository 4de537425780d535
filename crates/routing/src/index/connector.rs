//! Decides which tunnels need a connector, and caches the tokens that the connectors run with.

use kinds::names::routing::{CONFIGURATION_KIND, TUNNEL_KIND};
use kinds::{Key, Resource};
use model::conditions::waits_for_connector;
use model::registry::Registry;
use model::resources::Resources;
use model::rollback::has_lost_fields;
use model::{Lookup, MemberId};

use super::Index;
use super::cached_tunnel::tunnel_id;
use super::requested::asks_for_connector;
use super::token::CachedToken;
use super::tunnel_source::TunnelSource;
use crate::types::{Notice, Selection, Wakes};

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
    /// Leave the connector as it is, because its Tunnel is not Ready, its Tunnel's deletion waits for something else, or
    /// its routes still use it.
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
        let is_gone =
            |key: &&Key| self.watched.leads.is_some() && cache.get(TUNNEL_KIND, key) == Lookup::Missing;
        if let Some(key) = labelled.iter().find(is_gone)
            && !self.is_only_way_in(id)
            && !self.memory.requests.awaits_successor(id, key)
        {
            return ConnectorNeed::End(key.clone());
        }
        let need = self.need_without_request(id, labelled.first(), exists, cache);
        let Some(key) = self.memory.requests.requester(id) else { return need };
        let served = self.source_of(id).and_then(|source| self.of(source));
        // A cloudflared in a tunnel that lacks its routes would take requests that it cannot answer.
        let may_serve_routes = served.is_some_and(|served| !served.was_never_ours() || served.lacks_routes());
        match need {
            ConnectorNeed::Run(_) => need,
            // The Pods' settings depend on whether the tunnel will serve routes.
            ConnectorNeed::Untaken if may_serve_routes => ConnectorNeed::Later,
            _ => ConnectorNeed::Run(TunnelSource::Tunnel(key.clone())),
        }
    }

    /// What the tunnel needs if no Tunnel has an accepted request for its connector.
    fn need_without_request(
        &self,
        id: &str,
        labelled: Option<&Key>,
        exists: bool,
        cache: &dyn Resources,
    ) -> ConnectorNeed {
        let key = match (self.source_of(id), labelled) {
            (Some(TunnelSource::Tunnel(key)), _) if !self.needs_connector(key, cache) => key,
            // Without a class, only an annotation says that the tunnel serves routes. A tenant can write that annotation,
            // so it keeps a connector but never starts one.
            (Some(TunnelSource::Tunnel(key)), _) if !exists && !self.may_be_named(key) => {
                return ConnectorNeed::None;
            }
            (Some(source), _) => {
                // cloudflared that starts without a configuration may never load a later one.
                let served = self.of(source).filter(|served| {
                    exists
                        || served.rules.routed.as_ref().is_some_and(|routed| !routed.is_empty())
                        || served.rules.at.is_some()
                        || served.rules.version > 0
                });
                let is_owned = served.is_some_and(|served| served.ours().is_some());
                return if is_owned { ConnectorNeed::Run(source.clone()) } else { ConnectorNeed::Untaken };
            }
            (None, Some(_)) if self.watched.leads.is_none() => return ConnectorNeed::Later,
            (None, Some(key)) => key,
            (None, None) => return ConnectorNeed::None,
        };
        let Lookup::Found(object) = cache.get(TUNNEL_KIND, key) else { return ConnectorNeed::Keep };
        if tunnel_id(&object) != Some(id) || self.needs_connector(key, cache) {
            return ConnectorNeed::None;
        }
        if object.annotation(kinds::names::PAUSED) == Some("true") {
            return ConnectorNeed::Later;
        }
        let is_deletion_held = object.is_deleting() && !waits_for_connector(&object);
        if is_deletion_held
            || asks_for_connector(&object)
            || has_lost_fields(&object) && !object.is_deleting()
        {
            return ConnectorNeed::Keep;
        }
        ConnectorNeed::End(key.clone())
    }

    /// Whether a connector would only take requests from a peer that serves the tunnel, without being able to answer them.
    /// `None` until the tunnel's rules have been assembled.
    #[must_use]
    pub fn is_connector_spare(&self, id: &str, registry: &Registry, cache: &dyn Resources) -> Option<bool> {
        if !registry.is_served_by_peer(id) || !cache.claims(CONFIGURATION_KIND, &[id]).is_empty() {
            return Some(false);
        }
        let private_routes = kinds::KINDS.iter().filter(|kind| kind.hooks.tenancy.reach.is_some());
        let is_this_tunnel =
            |(kind, key): &(&str, Key)| *kind == TUNNEL_KIND && cache.external_id(kind, key) == Some(id);
        if private_routes
            .flat_map(|kind| cache.all(kind.name))
            .any(|route| cache.references(&route).iter().any(is_this_tunnel))
        {
            return Some(false);
        }
        match self.source_of(id).and_then(|source| self.of(source)).filter(|served| served.ours().is_some()) {
            Some(served) => served.rules.has_backend.map(|has_backend| !has_backend),
            // No route of this cluster uses the tunnel.
            None => Some(true),
        }
    }

    /// Whether a class of any controller references the Tunnel, or may do so.
    fn may_be_named(&self, key: &Key) -> bool {
        let may_name = |one| matches!(one, Selection::Unknown(_)) || one == Selection::Tunnel(key.clone());
        self.watched.topology.selections(true).any(may_name)
    }

    /// Whether kflare writes the rules of the tunnel with this ID for routes.
    #[must_use]
    pub fn serves_routes(&self, id: &str) -> bool {
        self.memory.served.values().any(|served| served.ours().is_some_and(|tunnel| tunnel.id == id))
    }

    /// The version of the configuration that routes or a TunnelConfiguration have given the tunnel with this ID. It is
    /// missing if kflare does not write the tunnel's configuration.
    #[must_use]
    pub fn configuration_version(&self, id: &str, cache: &dyn Resources) -> Lookup<i64> {
        if let Some(served) = self.source_of(id).and_then(|source| self.of(source))
            && served.ours().is_some()
        {
            return if served.rules.at.is_some() {
                Lookup::Found(served.rules.version)
            } else {
                Lookup::Unread
            };
        }
        let claims = cache.claims(CONFIGURATION_KIND, &[id]).into_values().flatten();
        let versions = claims.filter(|claim| claim.recorded).filter_map(|claim| {
            cache.get(CONFIGURATION_KIND, &claim.member.key).found()?.status["version"].as_i64()
        });
        versions.max().map_or(Lookup::Missing, Lookup::Found)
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
        let source = TunnelSource::Tunnel(key.clone());
        let is_going = cache.get(TUNNEL_KIND, key).found().is_some_and(Resource::is_deleting);
        if !self.may_be_named(key) {
            // The class may be recreated shortly. Keep the connector for as long as hosts may point to the tunnel.
            return !is_going && self.of(&source).is_some_and(|served| served.ours().is_some());
        }
        let view = is_going.then(|| self.view()).flatten();
        view.is_none_or(|view| view.exposed.iter().any(|one| self.may_use(&view, one, &source)))
    }

    /// Stores the warning about a tunnel's connector for its routes.
    pub fn set_connector_notice(&mut self, id: &str, notice: Option<Notice>, wakes: &mut Wakes) {
        let served = self.source_of(id).cloned().and_then(|source| self.memory.served.get_mut(&source));
        let Some(served) = served.filter(|served| served.connector != notice) else { return };
        served.connector = notice;
        self.wake_every_route(wakes);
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
        let mut changed = self.memory.requests.set_available(id, is_available);
        let served = self.source_of(id).cloned().and_then(|source| self.memory.served.get_mut(&source));
        if let Some(served) = served.filter(|served| served.is_connector_available != is_available) {
            served.is_connector_available = is_available;
            self.wake_gateways(wakes);
            match self.source_of(id) {
                Some(TunnelSource::Tunnel(key)) => changed.push(key.clone()),
                _ => changed.extend(self.watched.default_tunnel.iter().cloned()),
            }
        }
        let is_outdated = |tunnel: &Resource| {
            is_available.is_some_and(|is_up| is_up != (tunnel.status_str("/status") == Some("healthy")))
        };
        let outdated =
            changed.into_iter().filter(|key| cache.get(TUNNEL_KIND, key).found().is_some_and(is_outdated));
        wakes.extend(outdated.map(|key| MemberId { kind: TUNNEL_KIND, key }));
    }

    /// The cached token of a tunnel that serves routes or asks for a connector.
    pub fn token(&mut self, source: &TunnelSource) -> Option<&mut Option<CachedToken>> {
        match (self.memory.served.get_mut(source), source) {
            (Some(served), _) => Some(&mut served.token),
            (None, TunnelSource::Tunnel(key)) => self.memory.requests.token(key),
            (None, TunnelSource::Default | TunnelSource::Previous(_)) => None,
        }
    }
}
