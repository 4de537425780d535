//! Agrees with the owner's other clusters on the namespace that holds each shared host of a zone.

use model::registry::{Registry, RegistryRequest};

use super::{Answers, Flow, Placements, Records, UnitContext};
use crate::dns::LiveRecords;
use crate::index::Index;
use crate::reconcile::RegistryStage;

impl Records {
    /// Gives each shared host to the namespace that the registry lists, if that has a route for it here.
    pub(super) fn follow_holders(&self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        if !cx.index.needs_served_hosts(&self.view) || !cx.index.settings().has_registry {
            return Ok(());
        }
        cx.index.load_holders(&self.view, seen)?;
        let registry = seen.registry(&self.account, RegistryStage::Cached, RegistryRequest::default())?;
        for (name, host) in self.view.shared_hosts.iter().filter(|(name, _)| self.is_here(name)) {
            if let Some(namespace) = registry.listed_holder(name, &host.namespaces) {
                cx.index.follow_holder(name, namespace, cx.wakes);
            }
        }
        Ok(())
    }

    /// Gives each shared host that the registry does not list to the one namespace for which a peer serves it. That peer has
    /// no rival for the host yet, and so no reason to list its holder.
    pub(super) fn follow_serving_peers(
        &self,
        placements: &Placements,
        seen: &Answers,
        cx: &mut UnitContext<'_>,
    ) -> Flow<()> {
        for (name, host) in &self.view.shared_hosts {
            let Some(namespace) = placements.sole_namespaces.get(name) else { continue };
            let registry = seen.registry(&self.account, RegistryStage::Cached, RegistryRequest::default())?;
            if host.namespaces.contains(namespace) && registry.listed_holder(name, &host.namespaces).is_none()
            {
                cx.index.follow_holder(name, namespace, cx.wakes);
            }
        }
        Ok(())
    }

    /// Returns the objects for the holders of the zone's shared hosts in the registry. Only the cluster that serves a host may be
    /// the first to list one, because a standby may have got another tenant's route before that of the holder.
    pub(super) fn holder_objects(
        &self,
        index: &Index,
        registry: &Registry,
        live: &LiveRecords<'_>,
    ) -> Vec<u64> {
        let serves = |host: &str| match live.zone.addresses(host).iter().find_map(|record| record.tunnel()) {
            Some(id) => self.tunnels.iter().any(|tunnel| tunnel.id.eq_ignore_ascii_case(&id)),
            // As behind a load balancer, where the writer decides.
            None => registry.senior().is_none_or(|senior| senior.id == registry.identity.id),
        };
        let mut objects = Vec::new();
        for (host, namespace) in
            index.memory().holders.routes.stored.iter().filter(|(host, _)| self.is_here(host))
        {
            let [shared, holder] = registry.host_holder(host, namespace);
            if registry.is_listed_by_owner(holder) || (!registry.is_listed_by_sibling(shared) && serves(host))
            {
                objects.extend([shared, holder]);
            }
        }
        objects
    }
}
