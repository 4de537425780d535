//! Says which rules this cluster's routes ask for. A load balancer compares other tunnels with them, and the deletion of a
//! login checks that they stay closed.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use kinds::{Key, Resource};
use model::dns::host::covers;
use serde_json::{Value, json};

use super::Index;
use super::tunnel_source::TunnelSource;
use super::view::RoutingView;
use crate::tunnel::rule::TunnelRule;
use crate::tunnel::rules::assemble;
use crate::types::RouteState;
use crate::types::login_paths::is_within;

/// The routes of the cluster.
#[derive(Debug, Default)]
pub struct HostRules {
    view: RoutingView,
    cluster_domain: String,
    /// The applications of logins that a route relies on without asking for them.
    relied_on: BTreeSet<Key>,
    /// Those whose spec may lack an address that the routes need.
    too_narrow: BTreeSet<Key>,
    named_hosts: Arc<BTreeSet<String>>,
    /// The tunnels whose rules kflare writes, or may write, by ID. After a start, the default tunnel has none yet. Each has its
    /// rules once a deletion has asked for them.
    tunnels: BTreeMap<Option<String>, (TunnelSource, OnceLock<Vec<Value>>)>,
}

impl Index {
    /// Returns `None` until the routes have been listed.
    #[must_use]
    pub fn host_rules(&self) -> Option<HostRules> {
        let mut tunnels = BTreeMap::new();
        for (source, served) in self.memory.served.iter().filter(|(_, served)| !served.was_never_ours()) {
            let id = served.tunnel.as_ref().map(|tunnel| tunnel.id.clone());
            if id.is_some() || *source == TunnelSource::Default {
                tunnels.insert(id, (source.clone(), OnceLock::new()));
            }
        }
        let view = self.view()?;
        let (mut relied_on, mut too_narrow) = (BTreeSet::new(), BTreeSet::new());
        let logins = self.login_routes(&view);
        for (key, _, created) in self.created_applications() {
            let Some(routes) = logins.get(key) else { continue };
            let is_covered = |address: &String| created.addresses.iter().any(|own| is_within(address, own));
            relied_on.extend(routes.rely_on_login().then(|| key.clone()));
            if !routes.paths.is_some_and(|paths| paths.wanted.login.iter().all(is_covered)) {
                too_narrow.insert(key.clone());
            }
        }
        Some(HostRules {
            view,
            relied_on,
            too_narrow,
            named_hosts: Arc::clone(&self.memory.named_hosts),
            cluster_domain: self.settings.config.cluster_domain.clone(),
            tunnels,
        })
    }
}

impl HostRules {
    /// Returns the rules of each tunnel that has a route for the host.
    #[must_use]
    pub fn of(&self, host: &str) -> Vec<Vec<Value>> {
        let routes = self.view.exposed.iter();
        let routes = routes.filter(|route| route.exposed.named_hosts().any(|name| covers(Some(name), host)));
        let tunnels = BTreeSet::from_iter(routes.filter_map(|route| route.source.as_ref()));
        tunnels.into_iter().map(|tunnel| self.rules(tunnel)).collect()
    }

    /// Returns the rules of the tunnel with this ID, if kflare may write them.
    #[must_use]
    pub fn of_tunnel(&self, id: &str) -> Option<&[Value]> {
        let (tunnel, rules) = self.tunnels.get(&Some(id.to_owned())).or_else(|| self.tunnels.get(&None))?;
        Some(rules.get_or_init(|| self.rules(tunnel)))
    }

    /// Whether the deletion or the edit of a login's application would open a path that has not said that it is public.
    #[must_use]
    pub fn relies_on(&self, application: &Resource) -> bool {
        let affected = if application.is_deleting() { &self.relied_on } else { &self.too_narrow };
        affected.contains(&application.key())
    }

    /// Whether a route that is not being deleted names the host.
    #[must_use]
    pub fn asks_for(&self, host: &str) -> bool {
        let mut staying =
            self.view.exposed.iter().filter(|route| route.exposed.standing != RouteState::Going);
        staying.any(|route| route.exposed.named_hosts().any(|name| covers(Some(name), host)))
    }

    /// Whether a route has named the host since the operator started.
    #[must_use]
    pub fn has_served(&self, host: &str) -> bool {
        self.named_hosts.contains(host)
    }

    fn rules(&self, tunnel: &TunnelSource) -> Vec<Value> {
        let mut exposed = self.view.through(tunnel);
        // A route that is held would get no rules, because those in Cloudflare are not given here.
        for held in exposed.iter_mut().filter(|route| matches!(route.standing, RouteState::Held(_))) {
            Arc::make_mut(held).standing = RouteState::Served;
        }
        assemble(&exposed, &[], &BTreeMap::new(), &self.cluster_domain).rules.iter().map(shown).collect()
    }
}

/// A rule whose application is not ready answers with an error, and has no check yet.
fn shown(rule: &TunnelRule) -> Value {
    let mut json = rule.to_json();
    if rule.is_protected {
        kinds::json::put(&mut json, "/originRequest/access/required", json!(true));
    }
    json
}
