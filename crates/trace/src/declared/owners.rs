//! Keeps the failing objects of one namespace from changing the verdict on another namespace's host.

use model::MemberId;

use crate::facts::Facts;
use crate::rule::Unserved;

/// Whether only other namespaces than the object's serve a host.
pub(super) fn is_held_by_others(facts: &Facts, host: &str, object: &MemberId) -> bool {
    let mut all = facts.covering(host).flat_map(|(_, named)| named.holders()).peekable();
    all.peek().is_some() && all.all(|holder| holder.key.namespace != object.key.namespace)
}

/// Leaves only a warning for each object that names, but does not serve, a host of other namespaces.
pub(super) fn excuse_strangers(facts: &mut Facts) {
    let mut strangers = Vec::new();
    for (host, named) in &facts.hosts {
        for (position, Unserved { link, .. }) in named.unserved.iter().enumerate() {
            if link.object.as_ref().is_some_and(|object| is_held_by_others(facts, host, object)) {
                strangers.push((host.clone(), position));
            }
        }
    }
    for (host, position) in strangers {
        if let Some(Unserved { link, .. }) =
            facts.hosts.get_mut(&host).and_then(|named| named.unserved.get_mut(position))
        {
            link.health = link.health.clone().at_most_warning("");
        }
    }
}
