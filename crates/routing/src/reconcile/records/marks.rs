//! Gives no new record to the hosts of a marked Gateway.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::Reason;
use kinds::names::gateway::DNS_PUBLISHER;
use kinds::names::routing::DISABLE_DNS_MANAGEMENT;
use model::dns::ZoneRecords;
use model::finding::Scope;
use model::registry::{Registry, RegistryRequest};
use model::{RouteKey, listed};

use super::{Answers, Flow, ReconcileError, Records, UnitContext};
use crate::dns::desired::DesiredHost;
use crate::index::Index;
use crate::reconcile::{ClusterQuery, RegistryStage};
use crate::types::marks::Mark;
use crate::types::{Exposed, Notice, RouteState, Severity};

/// Why the hosts of a Gateway get no new record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Blocked {
    Marked(Mark),
    /// The marks of the owner's other clusters are unknown, for this reason.
    Unknown(String),
}

impl Records {
    /// The published Gateways with a host in this zone.
    fn published_gateways(&self) -> impl Iterator<Item = &Arc<Exposed>> {
        self.view.exposed.iter().map(|routed| &routed.exposed).filter(|exposed| {
            exposed.mark_rules.is_some()
                && exposed.standing != RouteState::Going
                && exposed.hosts.iter().flatten().any(|host| self.is_here(host))
        })
    }

    /// Returns the hosts that a mark can block, and that no tunnel serves yet. A record may always be repaired or moved.
    fn new_hosts(&self) -> Vec<String> {
        let mut hosts =
            Vec::from_iter(self.desired.blockable.keys().filter(|host| self.is_here(host)).cloned());
        if hosts.is_empty() {
            return hosts;
        }
        let zone = ZoneRecords::new(&self.facts.zone, self.live.as_deref().unwrap_or_default());
        hosts.retain(|host| {
            matches!(self.desired.hosts.get(host), Some(DesiredHost::Serve { .. }))
                && zone.route_txts(host).is_empty()
                && zone.addresses(host).iter().all(|record| record.tunnel().is_none())
        });
        hosts
    }

    /// Updates the marks of the zone's Gateways, and freezes the new hosts that they block.
    pub(super) fn apply_marks(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let gateways = Vec::from_iter(self.published_gateways().cloned());
        let new_hosts = self.new_hosts();
        let registers = cx.index.settings().has_registry && !cx.index.is_preview();
        if gateways.is_empty() || cx.index.settings().is_partial || (new_hosts.is_empty() && !registers) {
            return Ok(());
        }
        if !cx.index.memory().marks.is_loaded() {
            cx.index
                .memory_mut()
                .marks
                .load(seen.cluster(ClusterQuery::Lease)?)
                .map_err(ReconcileError::fault)?;
        }
        let registry = if cx.index.settings().has_registry {
            Some(seen.registry(&self.account, RegistryStage::Cached, RegistryRequest::default())?)
        } else {
            None
        };
        for gateway in &gateways {
            cx.index.update_marks(gateway, registry, cx.wakes);
        }
        // An earlier read is good enough, because marks rarely change.
        let unknown = registry.filter(|registry| registry.read_at.is_none()).and_then(Registry::read_error);
        for host in new_hosts {
            let blocked = |(gateway, blocking): &(RouteKey, BTreeSet<Mark>)| {
                let mark = cx.index.memory().marks.of(&gateway.key()).intersection(blocking).min().copied();
                let why = mark.map(Blocked::Marked).or_else(|| unknown.clone().map(Blocked::Unknown))?;
                Some((gateway.clone(), why))
            };
            let asking = self.desired.blockable.get(&host).into_iter().flatten();
            let Some(causes) = asking.map(blocked).collect::<Option<Vec<_>>>() else { continue };
            for cause in causes {
                self.blocked.entry(cause).or_default().push(host.clone());
            }
            self.desired.hosts.insert(host, DesiredHost::Freeze);
        }
        Ok(())
    }

    /// Returns the objects for the marks of the zone's Gateways in the registry.
    pub(super) fn mark_objects(&self, index: &Index, registry: &Registry) -> Vec<u64> {
        let mut objects = Vec::new();
        for gateway in self.published_gateways().map(|gateway| gateway.route.key.key()) {
            let marks = index.memory().marks.of(&gateway);
            objects.extend(marks.iter().map(|mark| registry.gateway_mark(&gateway, mark.name())));
        }
        objects
    }

    /// Stores the hosts that a mark blocks. That may last for good, so no handover waits for their records.
    pub(super) fn store_marked_hosts(&self, cx: &mut UnitContext<'_>) {
        let marked = self.blocked.iter().filter(|((_, why), _)| matches!(why, Blocked::Marked(_)));
        let hosts = BTreeSet::from_iter(marked.flat_map(|(_, hosts)| hosts).cloned());
        let last = self.last(cx.index);
        let is_news = last.at.is_none() || last.marked != hosts;
        last.marked = hosts;
        if is_news && cx.index.memory().marks.is_loaded() && !cx.index.memory().marks.is_empty() {
            cx.index.wake_marker(cx.wakes);
        }
    }

    /// Returns the Warning for each Gateway that has blocked hosts.
    pub(super) fn blocked_notices(&self) -> impl Iterator<Item = (RouteKey, Notice)> {
        self.blocked.iter().map(|((gateway, why), hosts)| {
            let overrides = format!(
                "set {DISABLE_DNS_MANAGEMENT} to \"false\" on a route to publish its hosts, or set {DNS_PUBLISHER} to \"\" on the \
                 Gateway to publish all"
            );
            let why = match why {
                Blocked::Marked(Mark::LeftOut | Mark::Unmatched) => format!(
                    "a DNSPublisher has left out hosts of this Gateway, and none selects it now; restore the DNSPublisher, {overrides}"
                ),
                Blocked::Marked(Mark::NoTarget) => format!(
                    "no DNSPublisher has a target for this Gateway; check its annotation controller and the publisher's networks and \
                     record types, {overrides}"
                ),
                Blocked::Unknown(why) => format!("another cluster may have kept this Gateway's hosts out of DNS: {why}"),
            };
            let text = format!("no DNS record is added for {}, because {why}", listed(hosts));
            (gateway.clone(), Notice::of_source(Severity::Advisory, Reason::RouteNotPublished, Scope::All, text))
        })
    }
}
