//! Registers a tunnel, and refuses the tunnel of another owner.

use cf_api::budget::Class;
use kinds::Reason;
use kinds::names::TAKE_FROM;
use kinds::names::routing::{CONFIGURATION_KIND, TUNNEL_KIND};
use model::NextCheck;
use model::finding::Scope;
use model::limits::POLL_INTERVAL_MAX;
use model::registry::{Cluster, Entry, Expiry, Query, Registry, RegistryRequest, Situation};
use serde_json::Value;

use super::entries;
use crate::index::{ManagedTunnel, TunnelOwnership, TunnelSource};
use crate::reconcile::error::ReconcileError;
use crate::reconcile::observed::{Answers, RegistryStage};
use crate::reconcile::step::{Flow, end};
use crate::reconcile::takeover::Users;
use crate::reconcile::unit::UnitContext;
use crate::types::{Notice, Severity};

/// The kinds whose resources could hold the tunnel too. Routes register it as both.
const TUNNEL_KINDS: [&str; 2] = [CONFIGURATION_KIND, TUNNEL_KIND];

/// The registry as one tunnel's reconcile uses it.
pub(crate) struct TunnelRegistry<'a> {
    pub(super) answers: &'a Answers,
    pub(crate) registry: &'a Registry,
    source: TunnelSource,
    pub(super) tunnel_id: String,
    take_from: Option<String>,
}

impl<'a> TunnelRegistry<'a> {
    /// Returns `None` without a registry.
    pub(crate) fn of(
        source: &TunnelSource,
        tunnel_id: &str,
        answers: &'a Answers,
        cx: &UnitContext<'_>,
    ) -> Flow<Option<Self>> {
        if !cx.index.settings().has_registry {
            return Ok(None);
        }
        let Some(account) = cx.index.of(source).and_then(|served| served.account.as_ref()) else {
            return Ok(None);
        };
        let registry = answers.registry(account, RegistryStage::Cached, RegistryRequest::default())?;
        let take_from = match source {
            TunnelSource::Tunnel(key) => {
                let tunnel = cx.resources.get(TUNNEL_KIND, key);
                tunnel.found().and_then(|tunnel| tunnel.annotation(TAKE_FROM)).map(str::to_owned)
            }
            TunnelSource::Default | TunnelSource::Previous(_) => None,
        };
        Ok(Some(Self {
            answers,
            registry,
            source: source.clone(),
            tunnel_id: tunnel_id.to_owned(),
            take_from,
        }))
    }

    fn query(&self, kind: &str) -> Query<'_> {
        let object = self.registry.object_of_kind(kind, &self.tunnel_id);
        Query { take_from: self.take_from.as_deref(), ..Query::new(object, Expiry::WithRoutes) }
    }

    fn situation(&self) -> Situation<'a> {
        match self.registry.before_change(self.query(CONFIGURATION_KIND)) {
            situation @ Situation::OtherOwner(_) => situation,
            _ => self.registry.before_change(self.query(TUNNEL_KIND)),
        }
    }

    /// Ends the reconcile if another owner holds the tunnel. Returns whose routes have used it before.
    pub(crate) fn ensure_free(&self, live: &[Value], cx: &mut UnitContext<'_>) -> Flow<Users> {
        let situation = self.situation();
        let is_managed = cx.index.of(&self.source).and_then(ManagedTunnel::ours).is_some();
        if !is_managed || matches!(situation, Situation::OtherOwner(_)) {
            // Neither taking a tunnel nor giving it up may rely on the cached registry.
            self.answers.registry(&self.registry.account, RegistryStage::Read, RegistryRequest::fresh())?;
        }
        let is_forgotten = !is_managed && self.watch_other_users(cx);
        // An unused tunnel has only its catch-all rule.
        let has_rules = live.len() > 1;
        match situation {
            Situation::OtherOwner(other) => {
                let notice =
                    Notice::TunnelOfOwner { other: other.to_string(), forget: other.how_to_give_up() };
                cx.index.set_ownership(&self.source, TunnelOwnership::No(notice), cx.wakes);
                end(NextCheck::After(POLL_INTERVAL_MAX, Class::Drift))
            }
            Situation::Unknown(why) | Situation::OutOfTouch(why) if !is_managed && has_rules => {
                Err(ReconcileError::fault(why).into())
            }
            _ => {
                self.yield_to_configuration(cx)?;
                Ok(match self.registry.user_by_routes(self.query(CONFIGURATION_KIND)) {
                    Some(user) if user.id == self.registry.identity.id => Users::ThisCluster,
                    Some(user) => Users::Other(user.how_to_forget()),
                    None if is_forgotten => Users::Forgotten,
                    None => Users::Unknown,
                })
            }
        }
    }

    /// Notes the other clusters whose routes use the tunnel. Returns true once all of them have been forgotten. The registry
    /// alone cannot tell a forgotten cluster from one without an owner ID.
    fn watch_other_users(&self, cx: &mut UnitContext<'_>) -> bool {
        let registry = self.registry;
        let Some(served) = cx.index.memory_mut().served.get_mut(&self.source) else { return false };
        if registry.read_error().is_some() || registry.loss().is_some() {
            return false;
        }
        let mut has_user = false;
        for cluster in registry.others() {
            if registry.has_tunnel(cluster, &self.tunnel_id) {
                served.other_users.insert(cluster.id.clone());
                has_user = true;
            } else {
                served.other_users.remove(&cluster.id);
            }
        }
        !has_user && !served.other_users.is_empty()
    }

    /// Ends the reconcile if a peer's TunnelConfiguration writes the whole list of rules.
    fn yield_to_configuration(&self, cx: &mut UnitContext<'_>) -> Flow<()> {
        let query = self.query(CONFIGURATION_KIND);
        let has_resource =
            |peer: &&Cluster| peer.entries_for(query.object).any(|entry| !entry.is_route && entry.manages());
        let Some(writer) = self.registry.writer(query).filter(has_resource) else { return Ok(()) };
        let text = format!(
            "cannot configure the tunnel: with a {CONFIGURATION_KIND}, {}",
            writer.writes("its rules")
        );
        let notice = Notice::of_source(Severity::Blocking, Reason::Standby, Scope::All, text);
        cx.index.set_ownership(&self.source, TunnelOwnership::No(notice), cx.wakes);
        end(NextCheck::After(POLL_INTERVAL_MAX, Class::Drift))
    }

    /// Returns true if a peer that may be running uses the tunnel too.
    pub(crate) fn is_shared(&self) -> bool {
        self.sharing_peers().next().is_some()
    }

    /// Returns a peer that uses the tunnel too, and has shown that it runs.
    pub(crate) fn sharing_partner(&self) -> Option<&Cluster> {
        self.sharing_peers().find(|peer| self.registry.is_running_partner(peer))
    }

    /// Returns true if a senior peer uses the tunnel, and so decides the order of its rules.
    pub(crate) fn is_junior(&self) -> bool {
        self.sharing_peers().any(|peer| !self.registry.is_silent(peer) && self.registry.is_senior(peer))
    }

    fn sharing_peers(&self) -> impl Iterator<Item = &Cluster> {
        let registry = self.registry;
        registry
            .peers()
            .filter(move |peer| registry.may_be_serving(peer) && registry.has_tunnel(peer, &self.tunnel_id))
    }

    /// Returns the entries for the tunnel itself.
    pub(super) fn entries(&self) -> [Entry; 2] {
        let entry = |kind| {
            entries::entry(self.registry, &self.tunnel_id, self.query(kind).object, self.take_from.as_deref())
        };
        TUNNEL_KINDS.map(entry)
    }
}
