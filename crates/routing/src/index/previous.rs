//! Tracks the tunnels that were the default tunnel before `--cloudflare-tunnel-name` changed.
//!
//! Such a tunnel stays managed, like a Tunnel that has lost its class, so its hosts move by the usual handover. It keeps a
//! host's rules for as long as a CNAME points at it, and its cloudflared until it is released.

use std::collections::{BTreeMap, BTreeSet};

use model::dns::host::covering;
use model::dns::zone::zone_of;

use super::tunnel_source::TunnelSource;
use super::view::RoutingView;
use super::{Index, ManagedTunnel};
use crate::dns::desired::TunnelName;
use crate::types::{Exposed, Wakes};

/// The IDs of the tunnels whose tokens are in the Secret of the default tunnel's connector.
#[derive(Clone, Debug, Default)]
pub struct RunningTunnels {
    /// That of the usual Deployment.
    pub usual: Option<String>,
    /// That of the interim Deployment.
    pub interim: Option<String>,
}

/// The Deployment that runs cloudflared for the default tunnel, or for a previous one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectorPlace {
    /// The usual one.
    Usual,
    /// A second one, because the usual one still serves a previous tunnel.
    Interim,
    /// None that may be changed for this tunnel.
    Nowhere,
}

impl Index {
    /// The previous default tunnels that have not been released.
    pub fn previous_defaults(&self) -> impl Iterator<Item = &TunnelName> {
        let previous =
            self.memory.served.iter().filter(|(source, _)| matches!(source, TunnelSource::Previous(_)));
        previous.filter_map(|(_, served)| served.tunnel.as_ref())
    }

    /// Says why each previous tunnel that has no host left still has a cloudflared.
    pub(crate) fn previous_warnings(&self) -> impl Iterator<Item = &String> {
        let previous =
            self.memory.served.iter().filter(|(source, _)| matches!(source, TunnelSource::Previous(_)));
        previous.filter_map(|(_, served)| served.warning.as_ref())
    }

    /// Goes on managing a tunnel that the Lease records for an earlier name.
    pub(crate) fn add_previous(&mut self, tunnel: TunnelName, wakes: &mut Wakes) {
        if self.source_of(&tunnel.id).is_some() {
            return;
        }
        let (id, account) =
            (tunnel.id.clone(), self.of(&TunnelSource::Default).and_then(|served| served.account.clone()));
        let mut served = ManagedTunnel { account, may_be_ours: true, ..ManagedTunnel::default() };
        served.replace(Some(tunnel), Some(&id));
        let source = TunnelSource::Previous(id);
        self.memory.served.insert(source.clone(), served);
        self.wake_tunnel(&source, wakes);
        self.wake_connector(&source, wakes);
    }

    /// Stops managing a previous tunnel, whose cloudflared then connects to the default tunnel.
    pub(crate) fn release_previous(&mut self, source: &TunnelSource, wakes: &mut Wakes) {
        self.memory.served.remove(source);
        self.wake_connector(&TunnelSource::Default, wakes);
        self.wake_rules(wakes);
        self.wake_every_route(wakes);
    }

    /// The previous tunnels that none of the `others` stands for. Two sources would overwrite each other's rules.
    pub(super) fn previous_without_resource(&self, others: &BTreeSet<TunnelSource>) -> Vec<TunnelSource> {
        let has_other = |id: &str| {
            others.iter().filter_map(|source| self.of(source)?.tunnel.as_ref()).any(|tunnel| tunnel.id == id)
        };
        let alone = self.previous_defaults().filter(|tunnel| !has_other(&tunnel.id));
        alone.map(|tunnel| TunnelSource::Previous(tunnel.id.clone())).collect()
    }

    /// Stores the CNAMEs of a zone that point at previous tunnels, each with the tunnel's ID, and queues those tunnels.
    pub(crate) fn note_records_at_previous(
        &mut self,
        zone: &str,
        names: BTreeMap<String, String>,
        wakes: &mut Wakes,
    ) {
        let last = self.memory.records.entry(zone.to_owned()).or_default();
        if last.at_previous.as_ref() == Some(&names) {
            return;
        }
        last.at_previous = Some(names);
        self.watched.changes += 1;
        self.wake_rules(wakes);
    }

    /// Keeps the hosts of routes in the previous tunnels that may still get their requests.
    pub(super) fn keep_hosts_in_previous(&self, view: &mut RoutingView) {
        for (source, served) in &self.memory.served {
            let (TunnelSource::Previous(id), Some(account)) = (source, &served.account) else { continue };
            let hosts = view.balanced.entry(source.clone()).or_default();
            let of_balancers = hosts.clone();
            for route in view.exposed.iter().map(|routed| &routed.exposed) {
                for host in route.hosts.iter().flatten().filter(|host| !of_balancers.contains(*host)) {
                    let points_there = self.points_at(account, route, host, id);
                    if points_there == Some(false) {
                        continue;
                    }
                    hosts.insert(host.clone());
                    if points_there.is_none() || route.wants_record(host) {
                        view.moving_by_themselves.insert(host.clone());
                    }
                }
            }
        }
    }

    /// Whether a host resolves to the previous tunnel with this ID. `None` until its zone has been read.
    fn points_at(&self, account: &str, route: &Exposed, host: &str, id: &str) -> Option<bool> {
        self.memory.zones.get(account)?;
        let zones = self.zone_names(account);
        let Some(zone) = zone_of(host, &zones) else { return Some(false) };
        let names = self.memory.records.get(&zone.id)?.at_previous.as_ref()?;
        let is_there = |name: &str| names.get(name).is_some_and(|tunnel| tunnel == id);
        // A host without a record of its own resolves through a wildcard.
        Some(is_there(host) || !route.wants_record(host) && covering(host).any(|name| is_there(&name)))
    }

    /// Chooses the Deployment for the default tunnel or a previous one.
    #[must_use]
    pub fn connector_place(&self, source: &TunnelSource, running: &RunningTunnels) -> ConnectorPlace {
        let is_previous =
            |id: &Option<String>| self.previous_defaults().any(|tunnel| Some(&tunnel.id) == id.as_ref());
        let has_records = |id: &Option<String>| {
            let mut names = self.memory.records.values().flat_map(|zone| zone.at_previous.iter().flatten());
            names.any(|(_, tunnel)| Some(tunnel) == id.as_ref())
        };
        let has_read_zones = self
            .of(source)
            .and_then(|served| self.memory.zones.get(served.account.as_ref()?))
            .is_some_and(|listed| {
                listed.zones.iter().all(|facts| {
                    self.memory
                        .records
                        .get(&facts.zone.id)
                        .is_some_and(|zone| zone.at_previous.is_some() || zone.failure.is_some())
                })
            });
        match source {
            TunnelSource::Previous(id) if running.usual.as_ref() == Some(id) => ConnectorPlace::Usual,
            TunnelSource::Previous(_) => ConnectorPlace::Nowhere,
            _ if !is_previous(&running.usual) => ConnectorPlace::Usual,
            _ if !is_previous(&running.interim) => ConnectorPlace::Interim,
            // The name has changed twice, and both Deployments run a previous tunnel. The one that has the hosts stays.
            _ if !has_read_zones => ConnectorPlace::Nowhere,
            _ if has_records(&running.interim) && !has_records(&running.usual) => ConnectorPlace::Usual,
            _ => ConnectorPlace::Interim,
        }
    }
}
