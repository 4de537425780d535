//! Merges all routes into the desired DNS state of each host.
//!
//! If several routes list a host, a served route takes precedence over a held one (for example, a paused one),
//! unless the held one is older and serves the host through another tunnel. A route that releases the host, for
//! example because it is being deleted, has the lowest precedence. If served routes name different tunnels, the host stays
//! on its present one while any of them names that. Otherwise the oldest decides.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use model::RouteKey;

use crate::types::marks::Mark;
use crate::types::{Exposed, Notice, OptOut, RecordAttributes, RouteState};

/// The ID and name of a tunnel, as used in DNS records.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TunnelName {
    /// The tunnel ID, which the CNAME points at.
    pub id: String,
    /// The tunnel name, which the ownership TXT record contains.
    pub name: String,
}

/// The desired state of a host's DNS records. Later variants take precedence over earlier ones.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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
        tunnel: Arc<TunnelName>,
        /// The route that allows adopting records that kflare did not create, if any.
        adopter: Option<RouteKey>,
        /// The comment and tags, each from the oldest route that sets it.
        attributes: Arc<RecordAttributes>,
    },
}

/// The desired DNS state of all route hosts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesiredHosts {
    /// The desired state by lowercase hostname. A host that is absent is not in use.
    pub hosts: BTreeMap<String, DesiredHost>,
    /// The routes that list each host, oldest first. They receive the Events about that host.
    pub named_by: BTreeMap<String, Vec<RouteKey>>,
    /// The tunnel of each served host. The route that determines it may be held.
    pub through: BTreeMap<String, Arc<TunnelName>>,
    /// Warnings for routes that lost a hostname to a route on another tunnel.
    pub beaten: Vec<(RouteKey, Notice)>,
    /// The hosts whose records are left unchanged until a new tunnel rule to their Service is reachable.
    pub handed_over: BTreeSet<String>,
    /// The hosts that only published Gateways ask for, each with those Gateways and the marks that would block them.
    pub(crate) blockable: BTreeMap<String, Vec<(RouteKey, BTreeSet<Mark>)>>,
    /// The hosts that a route adopts, each with the routes that have a login there. That decides whether its records return.
    pub(crate) adopted_logins: BTreeSet<(String, RouteKey)>,
    /// Whether every route could be read. If not, unused hosts are not cleaned up.
    pub is_complete: bool,
}

/// Computes the desired state from `all` routes, each paired with its tunnel, from the hosts of kept rules, and from the ID
/// of the tunnel that some hosts point at.
#[must_use]
pub fn desired_hosts(
    all: &[(&Exposed, &TunnelName)],
    kept_hosts: &BTreeSet<String>,
    present: &BTreeMap<&str, &str>,
) -> DesiredHosts {
    let mut tunnels = BTreeSet::new();
    all.iter()
        .for_each(|(_, tunnel)| _ = tunnels.contains(*tunnel) || tunnels.insert(Arc::new((*tunnel).clone())));
    let mut listed = Vec::new();
    for (exposed, tunnel) in all.iter().filter_map(|(one, its)| Some((*one, tunnels.get(*its)?))) {
        listed.extend(exposed.hosts.iter().flatten().map(|host| (host, exposed, tunnel)));
    }
    listed.sort_by_key(|(host, exposed, _)| (*host, &exposed.route));
    // Maps that are built from sorted lists are quicker to build, and half the size.
    let (mut hosts, mut named_by, mut through, mut beaten) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for oldest_first in listed.chunk_by(|one, other| one.0 == other.0) {
        let Some((host, ..)) = oldest_first.first().copied() else { continue };
        let (mut state, mut winner, mut served) = (None, None, None);
        let stays = |(_, exposed, tunnel): &&(&String, &Exposed, &Arc<TunnelName>)| {
            present.get(host.as_str()).is_some_and(|id| id.eq_ignore_ascii_case(&tunnel.id))
                && !is_lingering(exposed)
        };
        let leaving = oldest_first.iter().filter(|route| !stays(route));
        for (_, exposed, tunnel) in oldest_first.iter().filter(stays).chain(leaving).copied() {
            let (key, desired_host) = (&exposed.route.key, desired_host(exposed, host, tunnel));
            if keeps_its_hosts(exposed, tunnel) {
                winner.get_or_insert((key, tunnel));
            } else if matches!(desired_host, DesiredHost::Serve { .. }) {
                let (winner, through) = *winner.get_or_insert((key, tunnel));
                served = Some(through);
                // A route on several tunnels does not conflict with itself.
                if through != tunnel && winner != key {
                    let (kind, host, winner) = (key.kind, host.clone(), winner.clone());
                    beaten.push((
                        key.clone(),
                        Notice::HostElsewhere { kind, host, winner, tunnel: through.name.clone() },
                    ));
                    if state == Some(DesiredHost::Freeze) {
                        continue;
                    }
                }
            }
            state = Some(desired_host.after(state));
        }
        hosts.extend(state.map(|state| (host.clone(), state)));
        through.extend(served.map(|tunnel| (host.clone(), Arc::clone(tunnel))));
        named_by.push((host.clone(), oldest_first.iter().map(|(_, one, _)| one.route.key.clone()).collect()));
    }
    let mut hosts = BTreeMap::from_iter(hosts);
    for host in kept_hosts {
        // `Retain` also keeps the CNAME. Do not override it, because the retain policy is lost once the route is
        // deleted.
        if matches!(hosts.get(host), None | Some(DesiredHost::LetGo)) {
            hosts.insert(host.clone(), DesiredHost::Freeze);
        }
    }
    DesiredHosts {
        adopted_logins: adopted_logins(all, &hosts),
        hosts,
        named_by: BTreeMap::from_iter(named_by),
        through: BTreeMap::from_iter(through),
        beaten,
        handed_over: BTreeSet::new(),
        blockable: blockable(all),
        is_complete: all.iter().all(|(exposed, _)| exposed.hosts.is_some()),
    }
}

/// Returns [`DesiredHosts::adopted_logins`].
fn adopted_logins(
    all: &[(&Exposed, &TunnelName)],
    hosts: &BTreeMap<String, DesiredHost>,
) -> BTreeSet<(String, RouteKey)> {
    let is_adopted =
        |host: &&str| matches!(hosts.get(*host), Some(DesiredHost::Serve { adopter: Some(_), .. }));
    let mut found = BTreeSet::new();
    for (exposed, _) in all {
        let adopted = exposed.protected_hosts().filter(is_adopted);
        found.extend(adopted.map(|host| (host.to_owned(), exposed.route.key.clone())));
    }
    found
}

/// Returns [`DesiredHosts::blockable`].
fn blockable(all: &[(&Exposed, &TunnelName)]) -> BTreeMap<String, Vec<(RouteKey, BTreeSet<Mark>)>> {
    let (mut hosts, mut unconditional) = (BTreeMap::<String, Vec<_>>::new(), BTreeSet::new());
    if all.iter().all(|(exposed, _)| exposed.mark_rules.is_none()) {
        return hosts;
    }
    for (exposed, _) in all.iter().filter(|(exposed, _)| exposed.standing == RouteState::Served) {
        for host in exposed.hosts.iter().flatten().filter(|host| exposed.wants_record(host)) {
            match &exposed.mark_rules {
                Some(rules) if !rules.blocking.is_empty() && !rules.opted_in.contains(host) => {
                    let gateway = (exposed.route.key.clone(), rules.blocking.clone());
                    hosts.entry(host.clone()).or_default().push(gateway);
                }
                _ => _ = unconditional.insert(host),
            }
        }
    }
    hosts.retain(|host, _| !unconditional.contains(host));
    hosts
}

/// Whether the route is deleted, and served only for its grace period. Its successor must get the host before that ends.
fn is_lingering(exposed: &Exposed) -> bool {
    exposed.route.created == Timestamp::MAX
}

/// Whether the route is held and has records that point at this tunnel. Those records must be left unchanged.
fn keeps_its_hosts(exposed: &Exposed, tunnel: &TunnelName) -> bool {
    exposed.is_held()
        && exposed.was_served_through(&tunnel.id)
        && exposed.options.as_ref().is_none_or(|options| options.manages_dns)
}

fn desired_host(exposed: &Exposed, host: &str, tunnel: &Arc<TunnelName>) -> DesiredHost {
    match &exposed.standing {
        RouteState::Held(_) => DesiredHost::Freeze,
        RouteState::Going if exposed.retains => DesiredHost::Retain,
        RouteState::Going => DesiredHost::LetGo,
        RouteState::Served => match &exposed.options {
            Some(options)
                if options.manages_dns
                    && matches!(exposed.without_dns.get(host), Some(OptOut::Foreign | OptOut::Customer)) =>
            {
                DesiredHost::Freeze
            }
            Some(desired_hosts) if desired_hosts.manages_dns && !exposed.without_dns.contains_key(host) => {
                DesiredHost::Serve {
                    tunnel: tunnel.clone(),
                    adopter: exposed.adopts(host).then(|| exposed.route.key.clone()),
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
    /// Copies the hosts that can be in a zone.
    pub(crate) fn within(&self, zone: &str) -> Self {
        fn part<V: Clone>(all: &BTreeMap<String, V>, zone: &str) -> BTreeMap<String, V> {
            let here = all.iter().filter(|(host, _)| host.ends_with(zone));
            here.map(|(host, value)| (host.clone(), value.clone())).collect()
        }
        Self {
            hosts: part(&self.hosts, zone),
            named_by: part(&self.named_by, zone),
            through: BTreeMap::new(),
            beaten: self.beaten.clone(),
            handed_over: self.handed_over.clone(),
            blockable: part(&self.blockable, zone),
            adopted_logins: self
                .adopted_logins
                .iter()
                .filter(|(host, _)| host.ends_with(zone))
                .cloned()
                .collect(),
            is_complete: self.is_complete,
        }
    }
}

impl DesiredHost {
    /// Merges this state with that of the older routes. If two routes serve the host, the older one's tunnel wins, and
    /// either may allow adoption.
    fn after(self, older: Option<Self>) -> Self {
        match (older, self) {
            (
                Some(Self::Serve { tunnel, adopter, attributes }),
                Self::Serve { adopter: other, attributes: younger, .. },
            ) => {
                Self::Serve { tunnel, adopter: adopter.or(other), attributes: attributes.or(&younger).into() }
            }
            (Some(older), state) => older.max(state),
            (None, state) => state,
        }
    }
}
