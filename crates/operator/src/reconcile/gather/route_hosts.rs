//! Tells the members that act on hostnames which namespace has each, and with which rules routes serve it.

use std::sync::Arc;

use kinds::hooks::access_application::gives_up_address;
use kinds::json::text;
use kinds::names::is_login;
use kinds::names::routing::APPLICATION_KIND;
use model::host_claims::{NeededHolders, needed_holders};
use model::{Lookup, Member, RouteHosts, Snapshot};
use routing::index::Index;
use routing::index::host_rules::HostRules;
use serde_json::Value;

use crate::state::State;

#[derive(Debug)]
struct OfIndex(HostRules);

impl RouteHosts for OfIndex {
    fn rules(&self, host: &str) -> Vec<Vec<Value>> {
        self.0.of(host)
    }

    fn rules_of_tunnel(&self, id: &str) -> Option<&[Value]> {
        self.0.of_tunnel(id)
    }

    fn relies_on(&self, application: &kinds::Resource) -> bool {
        self.0.relies_on(application)
    }

    fn asks_for(&self, host: &str) -> bool {
        self.0.asks_for(host)
    }

    fn has_served(&self, host: &str) -> bool {
        self.0.has_served(host)
    }
}

fn needs_rules(member: &Member) -> bool {
    // Only a login for paths can give up an address because of its routes.
    let is_for_paths = || is_login(&member.object) && text(&member.object.spec, "domain").contains('/');
    let is_narrowed = || is_for_paths() && gives_up_address(&member.object);
    member.kind.balancing.is_some()
        || member.kind.name == APPLICATION_KIND && (member.object.is_deleting() || is_narrowed())
}

fn listed<T>(value: Option<T>) -> Lookup<T> {
    value.map_or_else(|| Lookup::Unknown("the routes have not been listed yet".to_owned()), Lookup::Found)
}

/// Computes both once for all members, because that reads every route.
pub fn route_hosts(state: &State, snapshot: &mut Snapshot) {
    let members = &mut snapshot.members;
    if let Some(needed) =
        members.values().map(needed_holders).max().filter(|needed| *needed != NeededHolders::None)
    {
        let holders = listed(state.host_holders(needed).map(Arc::new));
        members.values_mut().for_each(|member| member.related.host_owners.holders = holders.clone());
    }
    if members.values().any(needs_rules) {
        let rules = state.routing.as_ref().map_or_else(|| Some(HostRules::default()), Index::host_rules);
        let routes = listed(rules.map(|rules| Arc::new(OfIndex(rules)) as Arc<dyn RouteHosts>));
        for member in members.values_mut().filter(|member| needs_rules(member)) {
            member.related.host_owners.routes = routes.clone();
        }
    }
}
