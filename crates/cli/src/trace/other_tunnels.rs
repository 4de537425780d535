//! Lists the hosts whose trace ends at a tunnel that is not this cluster's, such as the old one during a move.

use std::collections::BTreeMap;

use kinds::names::routing::TUNNEL_DOMAIN;
use plan::trace::{Facts, Host, Step, follow};

/// Returns the hosts by the address of their tunnel.
pub(crate) fn of(facts: &Facts, hosts: &[Host]) -> BTreeMap<String, Vec<String>> {
    let mut tunnels = BTreeMap::<_, Vec<_>>::new();
    for host in hosts {
        if let Some(address) = tunnel_address(facts, host) {
            tunnels.entry(address).or_default().push(host.name.clone());
        }
    }
    tunnels
}

/// Follows a host's origin through the aliases that the cluster declares.
fn tunnel_address(facts: &Facts, host: &Host) -> Option<String> {
    let mut aliases = Vec::new();
    let mut target = origin(host)?;
    while !target.ends_with(TUNNEL_DOMAIN) {
        if aliases.contains(&target) || !facts.knows(&target) {
            return None;
        }
        let next = origin(&follow(facts, &target, None))?;
        aliases.push(std::mem::replace(&mut target, next));
    }
    Some(target)
}

/// Returns the target of a host's record, unless that is a tunnel of this cluster.
fn origin(host: &Host) -> Option<String> {
    let mut links = host.paths.iter().flat_map(|trace| &trace.links);
    let link = links.find(|link| matches!(link.step, Step::Tunnel | Step::Origin))?;
    (link.step == Step::Origin).then(|| link.name.clone())
}
