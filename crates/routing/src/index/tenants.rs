//! Applies `--trusted-namespaces` to routes: a tenant adopts no record, and its ExternalName Services need a grant.

use std::sync::Arc;

use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::routing::ADOPT_EXTERNAL_DNS;
use kinds::names::{ADOPTION_POLICY, TAKE_FROM};
use kinds::resource::Meta;
use model::Lookup;
use model::private_network::{is_target_granted, network_grants};
use model::resources::{Resources, account_kind};

use super::Index;
use super::view::RoutingView;
use crate::types::protection::IGNORED;
use crate::types::{Permission, Wakes};

/// The annotations with which a route replaces records that are not its own.
const ADOPTING: [&str; 4] = [ADOPTION_POLICY, ADOPT_HOSTS, ADOPT_EXTERNAL_DNS, TAKE_FROM];

impl Index {
    /// Replaces those annotations in kflare's copy of a tenant's route with their Warnings, so that no other module sees them.
    pub(super) fn ignore_adoption(&self, route: &mut Meta) {
        if !self.settings.config.trusted.is_tenant(&route.namespace) {
            return;
        }
        for key in ADOPTING {
            if route.annotations.remove(key).is_some_and(|value| !value.is_empty()) {
                let text = format!(
                    "annotation {key} has no effect, because namespace {} is not in --trusted-namespaces; remove it, and ask an \
                     administrator to delete any record that is in the way",
                    route.namespace
                );
                route.annotations.insert(format!("{IGNORED}{key}"), text);
            }
        }
    }

    /// Reads the accounts' grants again, and queues all routes if they have changed.
    pub(super) fn refresh_network_grants(&mut self, cache: &dyn Resources, wakes: &mut Wakes) {
        if !self.settings.config.trusted.is_set() {
            return;
        }
        let mut grants = Vec::new();
        for id in cache.all(account_kind()) {
            grants.extend(cache.get(id.kind, &id.key).found().into_iter().flat_map(network_grants).cloned());
        }
        if grants != self.watched.topology.network_grants {
            self.watched.topology.network_grants = grants;
            self.changed_everywhere(wakes);
        }
    }

    /// Says whether the ExternalName Services of a namespace may lead to a name.
    pub(super) fn may_reach(&self, namespace: &str, name: &str) -> Permission {
        if !self.settings.config.trusted.is_tenant(namespace) {
            return Permission::NotNeeded;
        }
        let labels =
            self.watched.topology.namespaces.get(namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
        if is_target_granted(&self.watched.topology.network_grants, (namespace, &labels), name) {
            Permission::Granted
        } else {
            Permission::Missing
        }
    }

    /// Keeps a tenant from inheriting the live rule of another namespace, by naming the same host and origin.
    pub(super) fn mark_foreign_rules(&self, view: &mut RoutingView) {
        for one in view.exposed.iter_mut().filter(|one| one.exposed.ungranted().next().is_some()) {
            let Some(synced) =
                one.source.as_ref().and_then(|source| self.of(source)?.rules.synced.as_deref())
            else {
                continue;
            };
            let route = Arc::make_mut(&mut one.exposed);
            for (url, ungranted) in
                route.restrictions.iter_mut().flat_map(|restrictions| &mut restrictions.ungranted)
            {
                let mut users = synced
                    .iter()
                    .filter(|rule| rule.service == *url)
                    .filter_map(|rule| rule.route())
                    .peekable();
                ungranted.is_foreign =
                    users.peek().is_some() && users.all(|user| user.namespace != route.route.key.namespace);
            }
        }
    }
}
