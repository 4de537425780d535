//! Adds the CustomHostnames, each with the origin that gets its requests.

use std::collections::BTreeMap;

use kinds::{Key, Reason};
use model::resources::zone_kind;

use super::directory::Resources;
use crate::custom_hostname::Customer;
use crate::facts::{Facts, push};
use crate::resource::Details;
use crate::state::Health;

/// Also counts each origin as an alias, which needs no rule of its own.
pub(super) fn add(facts: &mut Facts, all: &Resources<'_>) {
    // Several namespaces can have a Zone for one domain, but only one of them its ZoneSettings.
    let domain = |zone: &Key| match all.named(zone_kind(), zone).map(|zone| &zone.details) {
        Some(Details::Zone { name, .. }) => Some(name),
        _ => None,
    };
    let mut fallbacks = BTreeMap::new();
    for resource in all.iter() {
        if let Details::FallbackOrigin { zone, origin } = &resource.details {
            fallbacks.extend(domain(zone).map(|domain| (domain, origin)));
            if !origin.is_empty() {
                facts.aliases.insert(origin.clone());
            }
        }
    }
    for resource in all.iter() {
        let Details::CustomHostname(hostname) = &resource.details else { continue };
        let mut hostname = (**hostname).clone();
        let mut health = hostname.validation.take().unwrap_or_else(|| all.health(resource));
        let fallback = domain(&hostname.zone).and_then(|domain| fallbacks.get(&domain));
        match (&hostname.origin, fallback) {
            (Some(custom), _) => {
                facts.aliases.insert(custom.clone());
            }
            (None, Some(origin)) if origin.is_empty() => {
                let why = "its zone has no fallback origin; set spec.fallbackOrigin of the ZoneSettings";
                health = Health::down(Reason::HostNotServed, why);
            }
            (None, Some(origin)) => hostname.origin = Some((*origin).clone()),
            (None, None) => {}
        }
        let named = facts.host_mut(&hostname.host);
        push(&mut named.customers, Customer { id: resource.id.clone(), health, hostname });
    }
}
