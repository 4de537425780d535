//! Tells the members that act on hostnames which of those belong to the routes of a namespace, and with which rules.

use std::sync::Arc;

use plan::model::{Lookup, Member, RouteHosts, Snapshot};
use plan::routing::index::host_rules::HostRules;
use plan::routing::index::{ForeignHosts, Index};
use serde_json::Value;

use crate::state::State;

#[derive(Debug)]
struct OfIndex(ForeignHosts, HostRules);

impl RouteHosts for OfIndex {
    fn refusal(&self, namespace: &str, host: &str) -> Option<String> {
        self.0.refusal(namespace, host)
    }

    fn rules(&self, host: &str) -> Vec<Vec<Value>> {
        self.1.of(host)
    }
}

fn needs_rules(member: &Member) -> bool {
    member.kind.hooks.exposure.misroutes.is_some()
}

/// Computes the owners once for all members, because that reads every route.
pub fn route_hosts(state: &State, snapshot: &mut Snapshot) {
    let mut members =
        snapshot.members.values_mut().filter(|it| it.kind.hosts.is_some() || needs_rules(it)).peekable();
    let Some(first) = members.peek() else { return };
    let index = state.routing.as_ref().filter(|_| needs_rules(first));
    let rules = index.map_or_else(|| Some(HostRules::default()), Index::host_rules);
    let routes: Lookup<Arc<dyn RouteHosts>> = match state.foreign_hosts().zip(rules) {
        Some((hosts, rules)) => Lookup::Found(Arc::new(OfIndex(hosts, rules))),
        None => Lookup::Unknown("the routes have not been listed yet".to_owned()),
    };
    members.for_each(|member| member.host_owners.routes = routes.clone());
}
