//! Tells the members that act on hostnames which of those belong to the routes of a namespace.

use std::sync::Arc;

use plan::model::{Lookup, RouteHosts, Snapshot};
use plan::routing::index::ForeignHosts;

use crate::state::State;

#[derive(Debug)]
struct OfIndex(ForeignHosts);

impl RouteHosts for OfIndex {
    fn refusal(&self, namespace: &str, host: &str) -> Option<String> {
        self.0.refusal(namespace, host)
    }
}

/// Computes the owners once for all members, because that reads every route.
pub fn route_hosts(state: &State, snapshot: &mut Snapshot) {
    let mut members = snapshot.members.values_mut().filter(|member| member.kind.hosts.is_some()).peekable();
    if members.peek().is_none() {
        return;
    }
    let routes: Lookup<Arc<dyn RouteHosts>> = match state.foreign_hosts() {
        Some(hosts) => Lookup::Found(Arc::new(OfIndex(hosts))),
        None => Lookup::Unknown("the routes have not been listed yet".to_owned()),
    };
    members.for_each(|member| member.host_owners.routes = routes.clone());
}
