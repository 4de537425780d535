//! Finds the hosts that this cluster's LoadBalancers answer for, for the writers of records.

use std::collections::BTreeMap;

use kinds::Key;
use kinds::hooks::domain_name::canonical;
use kinds::json::text;
use kinds::names::routing::BALANCER_KIND;

use crate::model::resources::Resources;

/// The LoadBalancer of each host.
#[derive(Clone, Debug, Default)]
pub(crate) struct Balancers(BTreeMap<String, Key>);

impl Balancers {
    /// For a writer that no load balancer keeps out.
    pub(crate) const NONE: &Self = &Self(BTreeMap::new());

    /// Returns those that are enabled in Cloudflare. One that was refused holds no host.
    pub(crate) fn of(resources: &dyn Resources) -> Self {
        let entry = |key: Key| {
            let lookup = resources.get(BALANCER_KIND, &key);
            let balancer = lookup.found().filter(|it| it.status["cloudflareMetadata"]["enabled"] == true)?;
            Some((canonical(text(&balancer.spec, "name")), key))
        };
        Self(resources.all(BALANCER_KIND).into_iter().filter_map(|id| entry(id.key)).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn get(&self, host: &str) -> Option<&Key> {
        self.0.get(host)
    }
}
