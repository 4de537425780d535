//! Lists the hosts whose trace ends at a tunnel that is not this cluster's, such as the old one during a move.

use std::collections::BTreeMap;

use kinds::names::routing::TUNNEL_DOMAIN;
use model::finding::Step;
use trace::{Facts, Host, follow};

/// Returns the hosts by the address of their tunnel.
pub(crate) fn of(facts: &Facts, hosts: &[Host]) -> BTreeMap<String, Vec<String>> {
    let mut tunnels = BTreeMap::<_, Vec<_>>::new();
    let mut ends = BTreeMap::new();
    for host in hosts {
        if let Some(address) = origin(host).and_then(|target| tunnel_address(facts, target, &mut ends)) {
            tunnels.entry(address).or_default().push(host.name.clone());
        }
    }
    tunnels
}

/// Follows a target through the aliases that the cluster declares. `ends` has the result for each alias that was followed before.
fn tunnel_address(
    facts: &Facts,
    target: String,
    ends: &mut BTreeMap<String, Option<String>>,
) -> Option<String> {
    let (mut aliases, mut next) = (Vec::new(), Some(target));
    let end = loop {
        let Some(target) = next else { break None };
        if target.ends_with(TUNNEL_DOMAIN) {
            break Some(target);
        }
        if let Some(known) = ends.get(&target) {
            break known.clone();
        }
        // If the walk returns to this alias, it is in a circle, which has no end.
        ends.insert(target.clone(), None);
        next = if facts.knows(&target) { origin(&follow(facts, &target, None)) } else { None };
        aliases.push(target);
    };
    ends.extend(aliases.into_iter().map(|alias| (alias, end.clone())));
    end
}

/// Returns the target of a host's record, unless that is a tunnel of this cluster.
fn origin(host: &Host) -> Option<String> {
    let mut links = host.paths.iter().flat_map(|trace| &trace.links);
    let link = links.find(|link| matches!(link.step, Step::Tunnel | Step::Origin))?;
    (link.step == Step::Origin).then(|| link.name.clone())
}
