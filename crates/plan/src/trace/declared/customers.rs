//! Adds the CustomHostnames, each with the origin that gets its requests.

use std::collections::BTreeMap;

use super::directory::Resources;
use crate::trace::customer::Customer;
use crate::trace::facts::{Facts, push};
use crate::trace::resource::Details;

/// Also counts each origin as an alias, which needs no rule of its own.
pub(super) fn add(facts: &mut Facts, all: &Resources<'_>) {
    let mut fallbacks = BTreeMap::new();
    for resource in all.iter() {
        if let Details::FallbackOrigin { zone, origin } = &resource.details {
            fallbacks.insert(zone, origin);
            facts.aliases.insert(origin.clone());
        }
    }
    for resource in all.iter() {
        let Details::CustomHostname(hostname) = &resource.details else { continue };
        let mut hostname = (**hostname).clone();
        hostname.origin = hostname.origin.or_else(|| fallbacks.get(&hostname.zone).copied().cloned());
        facts.aliases.extend(hostname.origin.clone());
        let health = hostname.validation.take().unwrap_or_else(|| all.health(resource));
        let named = facts.host_mut(&hostname.host);
        push(&mut named.customers, Customer { id: resource.id.clone(), health, hostname });
    }
}
