//! Collects what the reconciles of a preview find out.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use serde_json::Value;

use crate::model::{Lookup, MemberId, OwnerKey};
use crate::routing::dns::HostPlan;
use crate::routing::dns::desired::TunnelName;
use crate::routing::model::notice::Notice;
use crate::routing::tunnel::opened::Protected;
use crate::routing::tunnel::rules::live_rules;

/// The details that the reconciles of a preview collect. The planned writes alone do not explain why a tunnel rule exists
/// or a DNS record is kept.
#[derive(Debug, Default)]
pub(crate) struct Predicted {
    /// Each tunnel's configuration before any write, by tunnel ID.
    pub(crate) configurations: BTreeMap<String, Lookup<Value>>,
    /// The Tunnel resources that no class refers to any more, each with the Cloudflare tunnel it released.
    pub(crate) left: BTreeMap<Key, TunnelName>,
    /// The tunnels that kflare's DNS records point to and that were found to be deleted.
    pub(crate) deleted_tunnels: BTreeSet<String>,
    /// The DNS plan for each host, by zone name and hostname.
    pub(super) hosts: BTreeMap<String, BTreeMap<String, HostPlan>>,
    /// The notices for each route.
    pub(crate) notices: BTreeMap<OwnerKey, Vec<Notice>>,
    /// The protected rules of the routes as they are without the manifests.
    pub(crate) protected: BTreeSet<Protected>,
    /// The errors that stopped a reconcile.
    pub(crate) errors: BTreeMap<MemberId, String>,
}

impl Predicted {
    /// Records host plans for a zone. A later plan for a host assumes that the earlier writes were applied, so the
    /// writes of both are kept.
    pub(crate) fn add_hosts(&mut self, zone: &str, plans: &[HostPlan]) {
        let known = self.hosts.entry(zone.to_owned()).or_default();
        for plan in plans {
            let writes = known.remove(&plan.host).map(|before| before.writes).unwrap_or_default();
            let writes = writes.into_iter().chain(plan.writes.iter().cloned()).collect();
            known.insert(plan.host.clone(), HostPlan { writes, ..plan.clone() });
        }
    }

    /// Whether any live rule has a host that matches.
    pub(crate) fn has_live_host(&self, matches: impl Fn(&str) -> bool) -> bool {
        let rules = self.configurations.values().filter_map(Lookup::found).flat_map(live_rules);
        rules.filter_map(|rule| rule["hostname"].as_str()).any(matches)
    }
}
