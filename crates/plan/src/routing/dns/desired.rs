//! Merges all routes into the desired DNS state of each host.
//!
//! If several routes list a host, a served route takes precedence over a held one (for example, a paused one),
//! unless the held one is older and serves the host through another tunnel. A route that releases the host, for
//! example because it is being deleted, has the lowest precedence.

use std::collections::{BTreeMap, BTreeSet};

use crate::OwnerKey;
use crate::routing::model::{Exposed, Notice, OptOut, OwnerState, RecordAttributes};

/// The ID and name of a tunnel, as used in DNS records.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TunnelName {
    /// The tunnel ID, which the CNAME points at.
    pub id: String,
    /// The tunnel name, which the ownership TXT record contains.
    pub name: String,
}

/// The desired state of a host's DNS records. Later variants take precedence over earlier ones.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DesiredHost {
    /// Delete the records, because every route that lists the host is being deleted or has DNS management disabled.
    LetGo,
    /// Delete the ownership TXT record and keep the CNAME.
    Retain,
    /// Leave the records unchanged.
    Freeze,
    /// Point the records at a tunnel.
    Serve {
        /// The tunnel to point at.
        tunnel: TunnelName,
        /// The route that allows adopting records that kflare did not create, if any.
        adopter: Option<OwnerKey>,
        /// The comment and tags, each from the oldest route that sets it.
        attributes: RecordAttributes,
    },
}

/// The desired DNS state of all route hosts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesiredHosts {
    /// The desired state by lowercase hostname. A host that is absent is not in use.
    pub hosts: BTreeMap<String, DesiredHost>,
    /// The routes that list each host, oldest first. They receive the Events about that host.
    pub named_by: BTreeMap<String, Vec<OwnerKey>>,
    /// The tunnel of each served host. The oldest route determines it, even while that route is held.
    pub through: BTreeMap<String, TunnelName>,
    /// Warnings for routes that lost a hostname to an older route on another tunnel.
    pub beaten: Vec<(OwnerKey, Notice)>,
    /// The hosts whose records are left unchanged until a new tunnel rule to their Service is reachable.
    pub handed_over: BTreeSet<String>,
    /// Whether every route could be read. If not, unused hosts are not cleaned up.
    pub is_complete: bool,
}

/// Computes the desired state from `all` routes, each paired with its tunnel, and from the hosts of kept rules.
#[must_use]
pub fn desired_hosts(all: &[(&Exposed, &TunnelName)], kept_hosts: &BTreeSet<String>) -> DesiredHosts {
    let mut oldest_first = all.to_vec();
    oldest_first.sort_by(|one, other| one.0.owner.cmp(&other.0.owner));
    let mut desired_hosts = DesiredHosts { is_complete: true, ..DesiredHosts::default() };
    let mut winners: BTreeMap<&String, (&OwnerKey, &TunnelName)> = BTreeMap::new();
    for (exposed, tunnel) in oldest_first {
        let Some(hosts) = &exposed.hosts else {
            desired_hosts.is_complete = false;
            continue;
        };
        for host in hosts {
            // Nearly every host has one owner, and a vector starts with room for four.
            let named_by =
                desired_hosts.named_by.entry(host.clone()).or_insert_with(|| Vec::with_capacity(1));
            named_by.push(exposed.owner.key.clone());
            let desired_host = desired_host(exposed, host, tunnel);
            if keeps_its_hosts(exposed, tunnel) {
                winners.entry(host).or_insert((&exposed.owner.key, tunnel));
            } else if matches!(desired_host, DesiredHost::Serve { .. }) {
                let (winner, through) = winners.entry(host).or_insert((&exposed.owner.key, tunnel));
                desired_hosts.through.insert(host.clone(), (*through).clone());
                // A route on several tunnels does not conflict with itself.
                if *through != tunnel && **winner != exposed.owner.key {
                    let is_held = desired_hosts.hosts.get(host) == Some(&DesiredHost::Freeze);
                    let (kind, host, winner) = (exposed.owner.key.kind, host.clone(), (*winner).clone());
                    let notice = Notice::HostElsewhere { kind, host, winner, tunnel: through.name.clone() };
                    desired_hosts.beaten.push((exposed.owner.key.clone(), notice));
                    if is_held {
                        continue;
                    }
                }
            }
            desired_hosts.add(host, desired_host);
        }
    }
    for host in kept_hosts {
        // `Retain` also keeps the CNAME. Do not override it, because the retain policy is lost once the route is
        // deleted.
        if desired_hosts.hosts.get(host) != Some(&DesiredHost::Retain) {
            desired_hosts.add(host, DesiredHost::Freeze);
        }
    }
    desired_hosts
}

/// Whether the route is held and has records that point at this tunnel. Those records must be left unchanged.
fn keeps_its_hosts(exposed: &Exposed, tunnel: &TunnelName) -> bool {
    exposed.is_held()
        && exposed.was_served_through(&tunnel.id)
        && exposed.options.as_ref().is_none_or(|options| options.manages_dns)
}

fn desired_host(exposed: &Exposed, host: &str, tunnel: &TunnelName) -> DesiredHost {
    match &exposed.standing {
        OwnerState::Held(_) => DesiredHost::Freeze,
        OwnerState::Going if exposed.retains => DesiredHost::Retain,
        OwnerState::Going => DesiredHost::LetGo,
        OwnerState::Served => match &exposed.options {
            Some(options)
                if options.manages_dns && exposed.without_dns.get(host) == Some(&OptOut::Foreign) =>
            {
                DesiredHost::Freeze
            }
            Some(desired_hosts) if desired_hosts.manages_dns && !exposed.without_dns.contains_key(host) => {
                DesiredHost::Serve {
                    tunnel: tunnel.clone(),
                    adopter: (desired_hosts.adopts || exposed.adopted_hosts.contains(host))
                        .then(|| exposed.owner.key.clone()),
                    attributes: desired_hosts.attributes.clone(),
                }
            }
            Some(_) if exposed.retains => DesiredHost::Retain,
            Some(_) => DesiredHost::LetGo,
            None => DesiredHost::Freeze,
        },
    }
}

impl DesiredHosts {
    /// Drops the hosts that cannot be in a zone, so that concurrent reconciles do not each hold the whole account.
    pub(crate) fn within(mut self, zone: &str) -> Self {
        self.hosts.retain(|host, _| host.ends_with(zone));
        self.named_by.retain(|host, _| host.ends_with(zone));
        self.through.retain(|host, _| host.ends_with(zone));
        self
    }

    /// Merges a desired state into a host. If two routes serve it, the older one's tunnel wins, and either may allow
    /// adoption.
    fn add(&mut self, host: &str, desired_host: DesiredHost) {
        let stronger = match (self.hosts.remove(host), desired_host) {
            (
                Some(DesiredHost::Serve { tunnel, adopter, attributes }),
                DesiredHost::Serve { adopter: other, attributes: younger, .. },
            ) => {
                DesiredHost::Serve { tunnel, adopter: adopter.or(other), attributes: attributes.or(younger) }
            }
            (Some(standing), desired_host) => standing.max(desired_host),
            (None, desired_host) => desired_host,
        };
        self.hosts.insert(host.to_owned(), stronger);
    }
}
