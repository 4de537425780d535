//! Coordinates the rule and record reconciles during a *handover*: a host is renamed or moves to another tunnel, and
//! its old route must keep working until the new one does.
//!
//! `tunnel::handover` decides which rules and records to keep. This module supplies its inputs, limits how long
//! unused rules are kept, and queues the old tunnel once the new route is in place.

use std::collections::BTreeSet;
use std::time::Duration;

use kinds::Key;
use model::Projection;
use model::dns::zone::zone_of;
use model::limits::HANDOVER_MAX;

use super::Index;
use super::tunnel_source::TunnelSource;
use super::tunnels::ManagedTunnel;
use super::view::RoutingView;
use crate::dns::desired::DesiredHosts;
use crate::tunnel::handover::{Handover, PendingHost, RetainedRules, Tunnels, has_rule, is_at_rest};
use crate::tunnel::rule::TunnelRule;
use crate::types::{Exposed, Moment, Wakes};

impl Index {
    fn handover<'v>(&self, view: &'v RoutingView, account: &str, declared: &DesiredHosts) -> Handover<'v> {
        let all = view.exposed.iter().filter_map(|one| {
            let tunnel = self.of(one.source.as_ref()?).and_then(ManagedTunnel::ours);
            Some((&*one.exposed, tunnel))
        });
        let all: Vec<_> = all.collect();
        if is_at_rest(&all, &self.routed_rules(account)) {
            return Handover::default();
        }
        Handover::new(
            &all,
            declared,
            view.released.values().flatten().chain(&view.withdrawn).cloned().collect(),
            self.has_arrived(account),
        )
    }

    /// The tunnels that kflare owns in an account, with their routes if those have been read.
    pub(crate) fn routed_rules<'k>(&'k self, account: &'k str) -> Tunnels<'k> {
        let of = |served: &'k ManagedTunnel| Some((served.ours()?.id.as_str(), served.rules.routed.as_ref()));
        self.within(account).filter_map(|(_, served)| of(served)).collect()
    }

    /// Returns a predicate over a host and a tunnel ID: the host has a rule in that tunnel, and its records point there
    /// as far as kflare can change them.
    fn has_arrived<'k>(&'k self, account: &'k str) -> impl Fn(&str, &str) -> bool {
        let (routed, zones, ours) =
            (self.routed_rules(account), self.zone_names(account), self.tunnels(account));
        move |host, tunnel| {
            let Some(zone) = zone_of(host, &zones) else { return self.memory.zones.contains_key(account) };
            has_rule(&routed, Some(tunnel), host)
                && self.memory.records.get(&zone.id).is_some_and(|seen| seen.has_led(host, tunnel, &ours))
        }
    }

    /// The hosts whose records must not change until a handover completes, or until their first rule is written.
    pub(crate) fn frozen(
        &self,
        view: &RoutingView,
        account: &str,
        declared: &DesiredHosts,
    ) -> BTreeSet<String> {
        let mut frozen = self.handover(view, account, declared).frozen(&self.routed_rules(account), declared);
        frozen.extend(self.within(account).flat_map(|(_, served)| unguarded(served, declared)));
        frozen
    }

    /// The rules that a tunnel must keep until a handover completes.
    fn staying(&self, view: &RoutingView, served: &ManagedTunnel) -> RetainedRules {
        let (Some(tunnel), Some(account), Some(routed)) =
            (served.ours(), &served.account, &served.rules.routed)
        else {
            return RetainedRules::new();
        };
        let declared = self.declared(view, account).unwrap_or_default();
        self.handover(view, account, &declared).staying(&tunnel.id, routed)
    }

    /// The retained rules that must be kept even if the tunnel has no room for all of `staying`.
    pub(crate) fn required_rules(
        &self,
        view: &RoutingView,
        source: &TunnelSource,
        staying: &RetainedRules,
    ) -> Option<RetainedRules> {
        let served = self.of(source)?;
        let (tunnel, account) = (served.ours()?, served.account.as_ref()?);
        let declared = self.declared(view, account).unwrap_or_default();
        Some(self.handover(view, account, &declared).required_rules(
            &tunnel.id,
            staying,
            &self.routed_rules(account),
        ))
    }

    /// Returns the rules that a tunnel keeps for handovers, and the time until the next one expires. A rule that no
    /// route declares expires after `HANDOVER_MAX`.
    pub(crate) fn stay(
        &mut self,
        view: &RoutingView,
        source: &TunnelSource,
        now: Moment,
    ) -> (RetainedRules, Option<Duration>) {
        let mut staying = self.of(source).map(|served| self.staying(view, served)).unwrap_or_default();
        let Some(served) = self.memory.served.get_mut(source) else { return (staying, None) };
        let since = &mut served.rules.unwanted_since;
        since.retain(|url, _| staying.get(url).is_some_and(|stay| !stay.is_wanted));
        staying.retain(|url, stay| {
            stay.is_wanted || now < *since.entry(url.clone()).or_insert(now) + HANDOVER_MAX
        });
        let end = since.values().map(|since| *since + HANDOVER_MAX).filter(|end| now < *end).min();
        served.rules.awaited = staying.values().map(|stay| stay.until.clone()).collect();
        served.may_hold |= !staying.is_empty();
        (staying, end.map(|end| end - now))
    }

    /// The owned tunnel, other than `source`, that the route's status address still points to.
    pub(crate) fn previous_tunnel(
        &self,
        exposed: &Exposed,
        source: Option<&TunnelSource>,
    ) -> Option<&TunnelSource> {
        let went = |served: &ManagedTunnel| {
            served.ours().is_some_and(|tunnel| exposed.was_served_through(&tunnel.id))
        };
        self.memory
            .served
            .iter()
            .find(|(old, served)| Some(*old) != source && went(served))
            .map(|(old, _)| old)
    }

    /// Whether a write to this zone got no response and may still take effect.
    pub(crate) fn may_land(&self, zone: &str) -> bool {
        self.memory.unanswered.contains_key(&Projection::HostRecords.member(Key::new("", zone)))
            || self.memory.records.get(zone).is_some_and(|seen| !seen.detached.is_empty())
    }

    /// Whether a record may point to this tunnel even though its zone counts as in sync.
    pub(crate) fn may_have_stray_records(&self, served: &ManagedTunnel) -> bool {
        let Some(tunnel) = served.ours() else { return false };
        self.memory.records.iter().any(|(zone, seen)| {
            seen.postponed.iter().any(|departure| departure.from == tunnel.id)
                || seen.unnamed.values().any(|host| host.tunnel == tunnel.id)
                || self.may_land(zone) && seen.tunnels.contains(&tunnel.id)
                || seen.may_inherit_a_write && served.is_inherited()
        })
    }

    /// Whether a tunnel that no route uses still has rules or records waiting to be removed or moved.
    pub(crate) fn is_handing_over(&self, view: &RoutingView, served: &ManagedTunnel) -> bool {
        let rules = &served.rules;
        let is_being_cleared =
            rules.failure.is_none() && rules.routed.as_ref().is_some_and(|routed| !routed.is_empty());
        let stays = !rules.kept_hosts.is_empty() || !self.staying(view, served).is_empty();
        served.ours().is_some() && (is_being_cleared || stays || self.may_have_stray_records(served))
    }

    /// Whether a zone has a postponed CNAME change that can now proceed.
    pub(crate) fn may_depart(&self, account: &str, zone: &str) -> bool {
        let mut postponed = self.memory.records.get(zone).into_iter().flat_map(|seen| &seen.postponed);
        let routed = self.routed_rules(account);
        postponed.any(|departure| !departure.may_cut_traffic(&routed))
    }

    /// Queues the tunnels that retain rules for a host whose handover has completed.
    pub(crate) fn wake_handed_over(&self, wakes: &mut Wakes) {
        // A failing tunnel is already requeued with backoff.
        let waits =
            |served: &ManagedTunnel| !served.rules.awaited.is_empty() && served.rules.failure.is_none();
        for (source, served) in self.memory.served.iter().filter(|(_, served)| waits(served)) {
            let Some(account) = &served.account else { continue };
            let has_arrived = self.has_arrived(account);
            let is_there =
                |one: &PendingHost| one.tunnel.as_ref().is_some_and(|tunnel| has_arrived(&one.host, tunnel));
            if served.rules.awaited.iter().any(is_there) {
                self.wake_rules_of(source, wakes);
            }
        }
    }
}

/// The hosts that have no rule in a tunnel yet, while a rule without a host would send their requests to another namespace.
fn unguarded(served: &ManagedTunnel, declared: &DesiredHosts) -> Vec<String> {
    let rules = served.rules.synced.as_deref().unwrap_or_default();
    let catchers = rules.iter().filter(|rule| rule.host.is_none()).filter_map(TunnelRule::route);
    let catchers: BTreeSet<&str> = catchers.map(|route| route.namespace.as_str()).collect();
    if catchers.is_empty() {
        return Vec::new();
    }
    let written: BTreeSet<&String> = rules.iter().filter_map(|rule| rule.host.as_ref()).collect();
    let new = declared
        .through
        .iter()
        .filter(|(host, tunnel)| served.ours() == Some(&***tunnel) && !written.contains(host));
    let is_caught = |host: &&String| {
        let named_by = declared.named_by.get(*host).map_or(&[][..], Vec::as_slice);
        catchers.iter().any(|catcher| named_by.iter().all(|key| key.namespace != **catcher))
    };
    new.map(|(host, _)| host).filter(is_caught).cloned().collect()
}
