//! Traces the networks and hostnames that enrolled devices reach through a tunnel.

use std::net::IpAddr;

use ipnet::IpNet;
use kinds::hooks::domain_name::is_below;
use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Kind, Resource};
use plan::routing::index::TunnelSource;

use super::hosts::Hosts;
use super::origin;
use super::report::{Access, Step, Trace};
use crate::cluster::targets;

/// A TunnelRoute or a TunnelHostnameRoute.
pub(super) struct PrivateRoute<'s> {
    /// Its network or hostname.
    pub(super) address: String,
    pub(super) kind: &'static Kind,
    pub(super) resource: &'s Resource,
}

impl PrivateRoute<'_> {
    fn covers(&self, name: &str) -> bool {
        let wanted = name.parse::<IpNet>().or_else(|_| name.parse::<IpAddr>().map(IpNet::from));
        match (self.address.parse::<IpNet>(), wanted) {
            (Ok(network), Ok(wanted)) => network.contains(&wanted),
            (Err(_), Err(_)) => is_below(name, &self.address),
            _ => false,
        }
    }

    /// Of the routes that cover a name, the one with the highest value takes its requests.
    fn specificity(&self) -> usize {
        self.address.parse::<IpNet>().map_or(self.address.len(), |network| network.prefix_len().into())
    }

    fn virtual_network(&self) -> Option<&str> {
        self.resource.spec_str("/virtualNetworkRef/name")
    }
}

/// Returns the way to an address, a network or a hostname in each virtual network that has one.
pub(super) fn traces(hosts: &Hosts<'_>, name: &str) -> Vec<Trace> {
    let all = Vec::from_iter(hosts.private.iter().filter(|it| it.covers(name)));
    let is_hidden = |route: &PrivateRoute<'_>| {
        all.iter().any(|it| {
            it.virtual_network() == route.virtual_network() && it.specificity() > route.specificity()
        })
    };
    all.iter().filter(|it| !is_hidden(it)).map(|it| trace(hosts, it)).collect()
}

fn trace(hosts: &Hosts<'_>, route: &PrivateRoute<'_>) -> Trace {
    let (snapshot, PrivateRoute { address, kind, resource }) = (hosts.snapshot, route);
    let name = format!("{} {} for {address}", kind.name, resource.key());
    let mut links = vec![Step::Route.link(name, snapshot.health(kind.name, resource))];
    for tunnel in targets(kind.name, resource, PARAMETERS_KIND).into_iter().map(TunnelSource::Tunnel) {
        links.extend([origin::tunnel(snapshot, &tunnel), origin::connector(snapshot, &tunnel)]);
    }
    let path = route
        .virtual_network()
        .map_or("for enrolled devices".to_owned(), |it| format!("in virtual network {it}"));
    Trace { path, access: Access::Private, links }
}
