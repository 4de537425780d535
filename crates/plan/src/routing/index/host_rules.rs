//! Tells a load balancer which rules this cluster's routes ask for, so that it can compare other tunnels with them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::Index;
use super::view::RoutingView;
use crate::dns::host::covers;
use crate::routing::model::RouteState;
use crate::routing::tunnel::rules::{Rule, assemble};

/// The routes of the cluster.
#[derive(Debug, Default)]
pub struct HostRules {
    view: RoutingView,
    cluster_domain: String,
}

impl Index {
    /// Returns `None` until the routes have been listed.
    #[must_use]
    pub fn host_rules(&self) -> Option<HostRules> {
        Some(HostRules { view: self.view()?, cluster_domain: self.config.cluster_domain.clone() })
    }
}

impl HostRules {
    /// Returns the rules of each tunnel that has a route for the host.
    #[must_use]
    pub fn of(&self, host: &str) -> Vec<Vec<Value>> {
        let routes = self.view.exposed.iter();
        let routes = routes.filter(|route| route.exposed.named_hosts().any(|name| covers(Some(name), host)));
        let rules = |tunnel| {
            let mut exposed = self.view.through(tunnel);
            // A route that is held would get no rules, because those in Cloudflare are not given here.
            for held in exposed.iter_mut().filter(|route| matches!(route.standing, RouteState::Held(_))) {
                std::sync::Arc::make_mut(held).standing = RouteState::Served;
            }
            assemble(&exposed, &[], &BTreeMap::new(), &self.cluster_domain).rules.iter().map(shown).collect()
        };
        BTreeSet::from_iter(routes.filter_map(|route| route.source.as_ref())).into_iter().map(rules).collect()
    }
}

/// A rule whose application is not ready answers with an error, and has no check yet.
fn shown(rule: &Rule) -> Value {
    let mut json = rule.to_json();
    if rule.is_protected {
        kinds::json::put(&mut json, "/originRequest/access/required", json!(true));
    }
    json
}
