//! Lists the kinds of resource that a trace reads. A plan that changes only others follows no host.

use kinds::Kind;
use kinds::names::routing::{
    APPLICATION_KIND, BALANCER_KIND, CONFIGURATION_KIND, CUSTOM_HOSTNAME_KIND, GROUP_KIND, POLICY_KIND,
    POOL_KIND, PROVIDER_KIND, PUBLISHER_KIND, RECORD_KIND, TUNNEL_KIND,
};
use model::resources::zone_kind;

use crate::facts::{is_attachment, is_site};

const NAMED: [&str; 11] = [
    APPLICATION_KIND,
    BALANCER_KIND,
    CONFIGURATION_KIND,
    CUSTOM_HOSTNAME_KIND,
    GROUP_KIND,
    TUNNEL_KIND,
    POLICY_KIND,
    POOL_KIND,
    PROVIDER_KIND,
    PUBLISHER_KIND,
    RECORD_KIND,
];

/// Whether a trace reads more of a kind than the health of its resources.
#[must_use]
pub fn is_read(kind: &Kind) -> bool {
    let is_private_route = kind.hooks.tenancy.reach.is_some()
        && kind.references.iter().any(|reference| reference.kind == TUNNEL_KIND);
    NAMED.contains(&kind.name)
        || kind.name == zone_kind()
        || is_private_route
        || is_attachment(kind)
        || is_site(kind)
}

#[cfg(test)]
mod tests {
    use kinds::{Key, Resource};
    use serde_json::json;

    use super::*;
    use crate::resource::{Details, ResourceFacts};

    #[test]
    fn the_list_has_the_kinds_of_which_the_trace_has_details() {
        // It has each field without which some kind has no details.
        let spec = json!({
            "type": "A", "name": "a.example.com", "hostname": "a.example.com", "domain": "a.example.com", "network": "10.0.0.0/8",
            "pattern": "a.example.com/*", "tunnelRef": { "name": "edge" },
        });
        let resource = Resource { spec, ..Resource::default() };
        for kind in kinds::KINDS {
            let details = ResourceFacts::of(kind, &Key::default(), &resource).map(|facts| facts.details);
            // A publisher's hosts reach the trace apart from its resource.
            let has_details =
                details.is_some_and(|details| details != Details::Other) || kind.name == PUBLISHER_KIND;
            assert_eq!(is_read(kind), has_details, "{}", kind.name);
        }
    }
}
