//! Collects the details that `kflare plan` shows for Ingresses: tunnel configurations, per-host DNS plans, notices and
//! errors. The planned writes alone do not explain why a tunnel rule exists or a DNS record is kept.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use plan::ingress::Notice;
use plan::ingress::desired::TunnelName;
use plan::ingress::dns::HostPlan;
use plan::{Lookup, MemberId};
use serde_json::Value;

use super::Overlay;
use crate::credentials::Tokens;

/// The details collected from the reconciles of a dry run.
#[derive(Debug, Default)]
pub(crate) struct PredictedState {
    /// Each tunnel's configuration before any write, by tunnel ID.
    pub(crate) configurations: BTreeMap<String, Lookup<Value>>,
    /// The Tunnel resources that no IngressClass refers to any more, each with the Cloudflare tunnel it released.
    pub(crate) left: BTreeMap<Key, TunnelName>,
    /// The DNS plan for each host, by zone name and hostname.
    pub(crate) hosts: BTreeMap<String, BTreeMap<String, HostPlan>>,
    /// The notices for each Ingress.
    pub(crate) told: BTreeMap<Key, Vec<Notice>>,
    /// The errors that stopped a reconcile.
    pub(crate) reconcile_errors: BTreeMap<MemberId, String>,
    /// The API tokens that the planned writes would use.
    pub(crate) tokens: Tokens,
    /// Error messages of optional reads that failed. The preview continued without their results.
    pub(crate) unread: BTreeSet<String>,
    /// The rule resources that Cloudflare should have validated, but could not.
    pub(crate) unvalidated: BTreeSet<MemberId>,
}

impl Overlay {
    /// Runs a closure that reads or updates the predicted state.
    pub(crate) fn predicted<T>(&self, draw: impl FnOnce(&mut PredictedState) -> T) -> T {
        draw(&mut self.lock().predicted)
    }
}

impl PredictedState {
    /// Records host plans for a zone. A later plan for a host assumes that the earlier writes were applied, so the
    /// writes of both are kept.
    pub(crate) fn hosts(&mut self, zone: &str, plans: &[HostPlan]) {
        let known = self.hosts.entry(zone.to_owned()).or_default();
        for plan in plans {
            let writes = known.remove(&plan.host).map(|before| before.writes).unwrap_or_default();
            let writes = writes.into_iter().chain(plan.writes.iter().cloned()).collect();
            known.insert(plan.host.clone(), HostPlan { writes, ..plan.clone() });
        }
    }
}
