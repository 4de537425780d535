//! Connects the routing index to the cache and the work queue.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use cf_api::token::Secret;
use kinds::Key;
use kinds::names::routing::{
    APPLICATION_KIND, BALANCER_KIND, CONFIGURATION_KIND, CUSTOM_HOSTNAME_KIND, POLICY_KIND, POOL_KIND,
    RECORD_KIND, SETTINGS_KIND, TUNNEL_KIND,
};
use model::dns::host::covers;
use model::resources::{account_kind, zone_kind};
use model::{Lookup, MemberId, UnitKey};
use routing::index::Index;
use routing::index::dependents::Dependent;
use routing::reconcile::{Effects, UnitContext};
use routing::source::unit_of;
use routing::types::{DefaultTunnelAccess, Wakes};
use tokio::time::Instant;

use super::State;
use crate::cache::{Change, ObjectSummary};
use crate::queue::triggers;

impl State {
    /// Runs a routing step and enqueues what it wakes. Returns `None` if routing is disabled.
    pub(crate) fn routing_step<T>(
        &mut self,
        holds_old_lease: bool,
        effects: &mut Effects,
        step: impl FnOnce(&mut UnitContext<'_>) -> T,
    ) -> Option<T> {
        let now = self.age();
        let Self { routing, queue, cache, .. } = self;
        let is_running = &|member: &MemberId| queue.is_running(member);
        let mut wakes = Wakes::new();
        let routes_changed = routing.as_ref()?.objects_changed();
        let result = routing.as_mut()?.update(cache, &mut wakes, |index, wakes| {
            step(&mut UnitContext {
                index,
                resources: cache,
                is_running,
                holds_old_lease,
                now,
                wakes,
                effects,
            })
        });
        wakes.extend(effects.freed_zone.iter().flat_map(|zone| cache.waiting_in_zone(zone)));
        wakes.extend(effects.new_tunnel.iter().flat_map(|name| cache.naming_tunnel(name)));
        if !effects.changes.is_empty() {
            let is_changed = |host: &str| effects.changes.iter().any(|it| covers(Some(&it.object), host));
            wakes.extend(cache.following_rules(is_changed));
            let hosts = effects.changes.iter().map(|change| change.object.as_str()).collect();
            wakes.extend(routing.iter().flat_map(|index| index.deleted_applications(&hosts, cache)));
            for change in effects.changes.iter().take_while(|_| cache.settings.has_tenants) {
                wakes.extend(cache.foreign_logins(&change.object, &change.resource.key.namespace));
            }
        }
        // A route may have given up its host, or shared it.
        if !effects.changes.is_empty()
            || routing.as_ref().is_some_and(|index| index.objects_changed() != routes_changed)
        {
            wakes.extend(cache.refused_a_host());
        }
        let mut resources = BTreeSet::new();
        for member in wakes {
            match unit_of(&member) {
                Some(unit) => queue.add(&unit, member, Class::User, Instant::now()),
                None => resources.insert(member),
            };
        }
        let has_new_offer = routing.as_mut().is_some_and(Index::take_new_offer);
        if has_new_offer {
            resources.extend(cache.waiting_for_a_host(false));
        }
        for member in Vec::from_iter(resources.extract_if(.., |member| self.is_unaffected_deletion(member))) {
            self.queue.add_afterwards(triggers::unit_of(&self.cache, &member), member);
        }
        self.wake_all(resources);
        if has_new_offer {
            self.wake_publishers();
        }
        if effects.freed_zone.is_some() {
            self.wake_offering_records(None);
        }
        if !effects.changes.is_empty() {
            self.resync_publishers();
        }
        Some(result)
    }

    /// Whether a Tunnel or Zone is in the middle of a deletion that no route objects to. Any change of the routes wakes it, and
    /// would make it drop a delete that waits for the budget, and read all of its guards again.
    fn is_unaffected_deletion(&self, member: &MemberId) -> bool {
        [TUNNEL_KIND, zone_kind()].contains(&member.kind)
            && self.queue.is_running(member)
            && self.cache.is_going(member)
            && self.dependents(member).is_empty()
            && self.tenants(member).is_empty()
    }

    /// Updates the routing index outside a reconcile.
    pub fn update_routing_index(&mut self, change: impl FnOnce(&mut Index, &mut Wakes)) {
        self.routing_step(false, &mut Effects::default(), |cx| change(cx.index, cx.wakes));
    }

    /// Recomputes which tunnels routing serves.
    pub(super) fn survey(&mut self) {
        self.routing_step(false, &mut Effects::default(), |cx| cx.index.survey(cx.resources, cx.wakes));
    }

    /// Does the same after a change to a resource, if that can matter.
    pub(super) fn survey_after(&mut self, changed: &MemberId) {
        if changed.kind == TUNNEL_KIND {
            self.routing_step(false, &mut Effects::default(), |cx| {
                cx.index.tunnel_changed(&changed.key, cx.resources, cx.wakes)
            });
        } else if changed.kind == account_kind() {
            self.survey();
        }
    }

    /// Returns the account ID and the token that were given as flags.
    pub(crate) fn flag_credentials(&self) -> Option<(&String, &Secret)> {
        match &self.routing.as_ref()?.settings().config.flags.as_ref()?.access {
            DefaultTunnelAccess::Given { account, token } => Some((account, token)),
            DefaultTunnelAccess::Account(_) | DefaultTunnelAccess::Unsaid => None,
        }
    }

    pub(super) fn routing_token_changed(&mut self, secret: &Key) {
        for account in self.cache.users_of_secret(secret).cloned().collect::<Vec<_>>() {
            self.routing_step(false, &mut Effects::default(), |cx| {
                cx.index.token_changed(&account, cx.resources, cx.wakes)
            });
        }
    }

    /// Enqueues everything in an account whose freeze has ended. Its start enqueues nothing, because that would read every
    /// object while a person needs the rate limit.
    pub(super) fn wake_after_freeze(&mut self, change: &Change) {
        let before = change.before.as_ref().and_then(|seen| seen.frozen_account.as_deref());
        let Some(account) = before.filter(|account| self.cache.frozen_by(account).is_none()) else { return };
        self.wake_all(self.cache.in_account(account).into_iter().collect());
        self.update_routing_index(|index, wakes| index.wake_account(account, wakes));
    }

    /// Enqueues the tunnels and zones that are affected by a resource's claim on a Cloudflare object.
    pub(super) fn wake_routes(&mut self, change: &Change) {
        // The decision of a policy shows only in its own spec.
        let is_edited =
            change.foreign && change.member.kind != account_kind() && change.member.kind != zone_kind();
        let users = self.cache.children(change.member.kind, &change.member.key).take_while(|_| is_edited);
        let applications = users.chain([&change.member]).filter(|it| it.kind == APPLICATION_KIND);
        for application in Vec::from_iter(applications.cloned()) {
            self.routing_step(false, &mut Effects::default(), |cx| {
                cx.index.application_changed(&application, cx.resources, cx.wakes)
            });
        }
        if [POLICY_KIND, account_kind()].contains(&change.member.kind) {
            self.update_routing_index(|index, wakes| index.wake_logins(wakes));
        }
        if change.member.kind == CUSTOM_HOSTNAME_KIND {
            self.routing_step(false, &mut Effects::default(), |cx| {
                cx.index.custom_hostname_changed(&change.member.key, cx.resources, cx.wakes)
            });
        }
        if [BALANCER_KIND, POOL_KIND].contains(&change.member.kind) {
            self.routing_step(false, &mut Effects::default(), |cx| {
                cx.index.refresh_balancers(cx.resources, cx.wakes)
            });
        }
        if change.frees_host() && change.member.kind != RECORD_KIND {
            self.update_routing_index(|index, wakes| index.host_freed(wakes));
        }
        let state = |seen: &ObjectSummary| Some((seen.claim.clone()?, seen.ready_generation));
        let (before, after) = (change.before.as_ref().and_then(state), change.after.as_ref().and_then(state));
        if before == after || self.routing.is_none() {
            return;
        }
        let is_same_claim = before.as_ref().map(|(id, _)| id) == after.as_ref().map(|(id, _)| id);
        let was_ready = is_same_claim && before.as_ref().is_some_and(|(_, ready)| ready.is_some());
        self.update_routing_index(|index, wakes| match (change.member.kind, &after) {
            (CONFIGURATION_KIND, _) if !is_same_claim => index.wake_rules(wakes),
            (SETTINGS_KIND, Some((_, Some(_)))) => index.recheck_https(wakes),
            (RECORD_KIND, _) => {
                before.iter().chain(&after).for_each(|(id, _)| index.record_changed(id, wakes))
            }
            (kind, Some((id, Some(_)))) if kind == zone_kind() && !was_ready => index.zone_appears(id, wakes),
            _ => {}
        });
    }

    pub(crate) fn active_index(&self) -> Option<&Index> {
        self.routing.as_ref().filter(|index| !index.is_passive())
    }

    /// Describes the routes that block a resource's deletion. Child resources are not included.
    #[must_use]
    pub fn dependents(&self, member: &MemberId) -> Vec<Dependent> {
        self.active_index().map_or_else(Vec::new, |index| index.dependents(member))
    }

    /// Describes the routes or connectors that would break if the resource's Cloudflare object were deleted.
    #[must_use]
    pub fn tenants(&self, member: &MemberId) -> Vec<Dependent> {
        self.active_index().map_or_else(Vec::new, |index| index.tenants(member, &self.cache))
    }

    /// Checks whether routes already manage the tunnel configuration that this unit would write. If so, returns a
    /// description of them for the status message.
    #[must_use]
    pub fn rival(&self, unit: &UnitKey) -> Lookup<String> {
        match (unit, self.active_index()) {
            (UnitKey::Children { kind: CONFIGURATION_KIND, parent }, Some(index)) => {
                index.user_of(parent, &self.cache)
            }
            _ => Lookup::Missing,
        }
    }
}
