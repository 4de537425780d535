//! Traces the networks and hostnames that enrolled devices reach through a tunnel.

use std::net::IpAddr;

use ipnet::IpNet;
use kinds::hooks::domain_name::is_below;
use model::finding::{Entry, Step};

use crate::end::End;
use crate::facts::{Facts, PrivateRoute};
use crate::link::Link;
use crate::people::People;
use crate::result::{Access, Outcome, Trace};
use crate::services::Backend;
use crate::state::Health;
use crate::tunnel::{backend_link, connector_link, tunnel_link};

impl PrivateRoute {
    /// Of the routes that cover a name, the one with the highest value takes its requests.
    fn specificity(&self) -> usize {
        self.network.map_or(self.address.len(), |network| network.prefix_len().into())
    }
}

impl Facts {
    /// Whether anything names or covers a host.
    #[must_use]
    pub fn knows(&self, host: &str) -> bool {
        self.covering(host).next().is_some() || covers(self, host) || self.site_at(host).is_some()
    }
}

pub(super) fn covers(facts: &Facts, name: &str) -> bool {
    covering(facts, name).next().is_some()
}

/// The routes that cover an address, a network or a hostname.
fn covering<'f>(facts: &'f Facts, name: &str) -> impl Iterator<Item = &'f PrivateRoute> {
    let wanted = name.parse::<IpNet>().or_else(|_| name.parse::<IpAddr>().map(IpNet::from)).ok();
    facts.private.iter().filter(move |route| match (route.network, wanted) {
        (Some(network), Some(wanted)) => network.contains(&wanted),
        (None, None) => is_below(name, &route.address),
        _ => false,
    })
}

/// Returns the way to an address, a network or a hostname in each virtual network that has one.
pub(super) fn traces(facts: &Facts, name: &str) -> Vec<Trace> {
    let all = Vec::from_iter(covering(facts, name));
    let is_hidden = |route: &PrivateRoute| {
        all.iter().any(|other| {
            other.virtual_network == route.virtual_network && other.specificity() > route.specificity()
        })
    };
    all.iter().filter(|route| !is_hidden(route)).map(|route| trace(facts, route)).collect()
}

fn trace(facts: &Facts, route: &PrivateRoute) -> Trace {
    let name = format!("{} for {}", route.id, route.address);
    let health = if route.standby.is_some() { Health::OK } else { route.health.clone() };
    let mut links = vec![Link { name, ..Link::of(Step::Route, &route.id, health) }];
    if let Some(standby) = &route.standby {
        links.push(Link::new(Step::Cluster, "another cluster", standby.health.clone()));
    } else if let Some(tunnel) = &route.tunnel {
        links.extend([tunnel_link(facts, tunnel), connector_link(facts, tunnel)]);
        // cloudflared resolves the name as it does that of a rule's service.
        if let backend @ Backend::Service(..) = facts.backends.resolve_name(&route.address, None, tunnel) {
            links.push(backend_link(facts, &backend));
        }
    }
    let path = match &route.virtual_network {
        Some(network) => format!("in virtual network {network}"),
        None => "for enrolled devices".to_owned(),
    };
    let (access, entry, asked_by) = (Access::Private, Entry::Login, Some(route.id.clone()));
    Trace {
        path,
        access,
        entry,
        people: People::unread("an enrolled device"),
        outcome: Outcome::Leaves,
        links,
        asked_by,
        start: String::new(),
        is_exact: false,
        expression: None,
        end: End::Unknown,
        admission: String::new(),
        login_gap: None,
    }
}
