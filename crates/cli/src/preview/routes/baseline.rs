//! Finds the rules, records and Warnings that routes get without the manifests too.

use std::collections::{BTreeMap, BTreeSet};

use model::RouteKey;
use routing::index::preview::Routes;
use routing::types::Notice;
use serde_json::Value;

use super::RoutingPlan;

/// Marks what a plan shows, although its manifests do not cause it.
pub(crate) const ANYWAY: &str = "also without these manifests";

/// What a plan has in common with its baseline.
#[derive(Debug, Default)]
pub(crate) struct Anyway {
    /// The hosts whose rules differ from the baseline's. `None` if there is no baseline.
    other_rules: Option<BTreeSet<String>>,
    /// The hosts whose records get the same writes.
    pub(crate) records: BTreeSet<String>,
    /// The routes that are blocked for the same reasons.
    pub(crate) routes: BTreeSet<RouteKey>,
    /// The hosts that keep a login which no route asks for.
    unasked_logins: BTreeSet<String>,
}

impl Anyway {
    /// Whether a host ends up with the same rules.
    pub(crate) fn has_rules_of(&self, host: &str) -> bool {
        self.other_rules.as_ref().is_some_and(|hosts| !hosts.contains(host))
    }
}

impl RoutingPlan {
    /// The hosts whose login the manifests no longer ask for. kflare keeps it, but a new cluster would not create it.
    pub(crate) fn dropped_logins(&self) -> BTreeSet<String> {
        &unasked_logins(&self.routes) - &self.anyway.unasked_logins
    }

    /// Compares the plan with the `baseline`. The `edited` routes have other manifests than there.
    pub(crate) fn mark_same(&mut self, baseline: &Routes, edited: &BTreeSet<RouteKey>) {
        let (planned, pending) = (rules_by_host(&self.routes), rules_by_host(baseline));
        let other_rules =
            planned.keys().chain(pending.keys()).filter(|host| planned.get(*host) != pending.get(*host));
        self.anyway.other_rules = Some(other_rules.map(|host| (*host).to_owned()).collect());
        let pending = BTreeMap::from_iter(baseline.zones.values().flatten().map(|plan| (&plan.host, plan)));
        let same = self.routes.zones.values().flatten().filter(|plan| pending.get(&plan.host) == Some(plan));
        self.anyway.records = same.map(|plan| plan.host.clone()).collect();
        self.anyway.unasked_logins = unasked_logins(baseline);
        for (route, notices) in &self.routes.notices {
            let known = baseline.notices.get(route).map_or(&[][..], Vec::as_slice);
            let is_known = |notice: &Notice| known.iter().any(|other| other.reason() == notice.reason());
            // A blocker hides what an edit would do.
            if !edited.contains(route) && notices.iter().filter(|notice| notice.blocks_sync()).all(is_known) {
                self.anyway.routes.insert(route.clone());
            }
        }
    }
}

fn unasked_logins(routes: &Routes) -> BTreeSet<String> {
    let host = |notice: &Notice| match notice {
        Notice::LoginUnasked { host, .. } => Some(host.clone()),
        _ => None,
    };
    routes.notices.values().flatten().filter_map(host).collect()
}

/// Returns the desired rules of each host, each with the ID of its tunnel. The catch-all rule has the host `*`.
fn rules_by_host(routes: &Routes) -> BTreeMap<&str, Vec<(&str, Value)>> {
    let mut rules = BTreeMap::<_, Vec<_>>::new();
    for tunnel in &routes.tunnels {
        for rule in &tunnel.rules {
            let host = rule.host.as_deref().unwrap_or("*");
            rules.entry(host).or_default().push((tunnel.tunnel.id.as_str(), rule.to_json()));
        }
    }
    rules
}
