//! Keeps serving a deleted route or Gateway for `--rename-grace-period`, because Argo CD prunes it before it applies the
//! successor.
//!
//! A finalizer keeps most of them in the cluster. The route of a published Gateway has none, so its last copy stays in memory.
//! The period keeps the rules and records that are live, and brings none back.
//! A host that only leaves its route loses its rules at once, and keeps its records for the same period.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use kinds::json::items;
use kinds::names::gateway::PUBLISH_THROUGH;
use kinds::{Key, Resource};
use model::RouteKey;
use model::limits::ROUTE_OFFER_PERIOD;

use super::last_sync::{Grace, UnnamedHost};
use super::{Index, Memory};
use crate::source::RouteSource;
use crate::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use crate::source::gateway::{GATEWAYS, ROUTES};
use crate::types::{Moment, Role, RouteState, Wakes, Watched};

impl Index {
    fn is_in_grace(&self, from: &RouteSource, object: &Resource) -> bool {
        // An HTTPRoute that has only inherited the deletion of its Gateway has had the Gateway's grace period.
        object.is_deleting()
            && !self.settings.rename_grace.is_zero()
            && from.route.role != Role::Class
            && from.is_prepared(object, &self.settings.config.sources)
            && self.is_deleted(&from.key(object.key()))
            && self.uid_past_grace(&from.key(object.key())) != Some(&object.metadata.uid)
    }

    /// The UID of the route with this key, if its grace period is over.
    pub(super) fn uid_past_grace(&self, route: &RouteKey) -> Option<&String> {
        let reported = self.memory.reported.get(route)?;
        (reported.grace == Grace::Over).then_some(&reported.uid)
    }

    /// Returns a deleted route as it is served in its grace period: as the youngest, so that a successor takes precedence.
    pub(super) fn lingering(&self, from: &RouteSource, object: &Resource) -> Option<Resource> {
        let mut object = self.is_in_grace(from, object).then(|| object.clone())?;
        (object.metadata.deletion_timestamp, object.metadata.creation_timestamp) =
            (None, Some(Timestamp::MAX));
        Some(object)
    }

    /// Returns the routes that are served only until a grace period ends: their own, or that of all their Gateways.
    pub fn lingering_routes(&self) -> impl Iterator<Item = RouteKey> {
        let is_deleted = |gateway: &Key| self.row(GATEWAY.kind, gateway).map(|row| row.is_deleting);
        let lingering = self.routes().filter(move |(from, key, row)| {
            let mut gateways = row.parents.iter().filter_map(is_deleted).peekable();
            row.is_deleting && self.is_in_grace(from, &row.object())
                || from.route.kind == HTTP_ROUTE.kind && self.memory.last_copies.contains_key(key)
                || gateways.peek().is_some() && gateways.all(|is_deleted| is_deleted)
        });
        lingering.map(|(from, key, _)| from.key(key.clone()))
    }

    /// Whether a route or one of its Gateways is being deleted.
    pub(crate) fn is_deleted_with_parents(&self, route: &RouteKey) -> bool {
        let is_deleting = |gateway: &Key| self.row(GATEWAY.kind, gateway).is_some_and(|row| row.is_deleting);
        self.row(route.kind, &route.key())
            .is_none_or(|row| row.is_deleting || row.parents.iter().any(is_deleting))
    }

    /// Copies a cached object to the topology. The routes of a Gateway see its deletion only after its grace period.
    pub(super) fn share(&mut self, of: Watched, key: &Key) {
        let Some(object) = self.object(of.kind, key) else { return };
        let lingering = if of.kind == GATEWAY.kind { self.lingering(&GATEWAYS, &object) } else { None };
        self.watched.topology.objects.insert((of.kind, key.clone()), lingering.unwrap_or(object));
    }

    /// Returns when to look at a deleted route again while it is still served, and queues its removal once that is over.
    pub(crate) fn grace_left(
        &mut self,
        from: &RouteSource,
        object: &Resource,
        now: Moment,
        wakes: &mut Wakes,
    ) -> Option<Duration> {
        let key = object.key();
        if from.route.kind == HTTP_ROUTE.kind && self.memory.last_copies.contains_key(&key) {
            return self.last_copy_left(&key, now, wakes);
        }
        if !self.is_in_grace(from, object) {
            return None;
        }
        let offer_period = ROUTE_OFFER_PERIOD.min(self.settings.rename_grace / 3);
        let grace = &mut self.memory.reported.get_mut(&from.key(key.clone()))?.grace;
        let until = match *grace {
            Grace::Until(until) | Grace::Offering(until) => until,
            Grace::NotBegun | Grace::Over => now + self.settings.rename_grace,
        };
        if now + offer_period < until {
            *grace = Grace::Until(until);
            return Some((until - now).saturating_sub(offer_period));
        }
        if now < until {
            self.memory.has_new_offer |= *grace != Grace::Offering(until);
            *grace = Grace::Offering(until);
            return Some(until - now);
        }
        *grace = Grace::Over;
        // Its finalizer must wait for reconciles that begin after this.
        let count = self.watched.changes + 1;
        self.store_mut(from.route).rows.get_mut(&key)?.changed = count;
        if from.route.is_shared() {
            self.share(from.route, &key);
        }
        self.changed(from.route.role, from.route.kind, &key, wakes);
        None
    }

    /// Takes the hosts of a zone that no route names, each with the ID of its tunnel, and returns those whose records stay for
    /// now. They are offered to other writers if an uncached list has confirmed that no route names them.
    pub(crate) fn keep_unnamed_hosts(
        &mut self,
        zone: &str,
        hosts: BTreeMap<String, String>,
        is_confirmed: bool,
        now: Moment,
    ) -> BTreeSet<String> {
        let (grace, mut staying) = (self.settings.rename_grace, BTreeSet::new());
        if grace.is_zero() || self.is_preview() {
            return staying;
        }
        let Memory { records, past_grace, has_new_offer, .. } = &mut self.memory;
        past_grace.retain(|_, ended| now < *ended + grace);
        let unnamed = &mut records.entry(zone.to_owned()).or_default().unnamed;
        unnamed.retain(|host, _| hosts.contains_key(host));
        for (host, tunnel) in hosts {
            let until = past_grace.remove(&host).unwrap_or(now + grace);
            let entry =
                unnamed.entry(host.clone()).or_insert(UnnamedHost { until, tunnel, is_offered: false });
            let was_offered = std::mem::replace(&mut entry.is_offered, is_confirmed && now < entry.until);
            *has_new_offer |= entry.is_offered && !was_offered;
            if now < entry.until {
                staying.insert(host);
            }
        }
        staying
    }

    /// Returns true once after a route has begun to offer its hosts.
    pub fn take_new_offer(&mut self) -> bool {
        std::mem::take(&mut self.memory.has_new_offer)
    }

    /// The hosts that have left their routes, or that only routes at the end of their grace period ask for, each with the ID of its tunnel.
    #[must_use]
    pub fn offered_hosts(&self) -> BTreeMap<String, String> {
        let is_offering = |key| {
            self.memory.reported.get(key).is_some_and(|reported| matches!(reported.grace, Grace::Offering(_)))
        };
        let unnamed = self.memory.records.values().flat_map(|zone| &zone.unnamed);
        let unnamed = unnamed.filter(|(_, host)| host.is_offered);
        let mut offered =
            BTreeMap::from_iter(unnamed.map(|(name, host)| (name.clone(), host.tunnel.clone())));
        if offered.is_empty()
            && !self.memory.reported.values().any(|reported| matches!(reported.grace, Grace::Offering(_)))
        {
            return offered;
        }
        let (view, mut kept) = (self.view().unwrap_or_default(), Vec::new());
        for routed in view.exposed.iter().filter(|routed| routed.exposed.standing != RouteState::Going) {
            let (route, tunnel) =
                (&routed.exposed, routed.source.as_ref().and_then(|source| self.of(source)?.ours()));
            let gives_up =
                route.standing == RouteState::Served && !route.retains && is_offering(&route.route.key);
            for host in route.hosts.iter().flatten() {
                match tunnel {
                    Some(tunnel) if gives_up && route.wants_record(host) => {
                        offered.insert(host.clone(), tunnel.id.clone());
                    }
                    _ => kept.push(host),
                }
            }
        }
        for host in kept {
            offered.remove(host);
        }
        offered
    }

    /// Keeps the cached copy of a published Gateway's route that was deleted. Returns false if the deletion applies at once.
    pub(super) fn keep_last_copy(
        &mut self,
        of: Watched,
        key: &Key,
        uid: Option<&str>,
        wakes: &mut Wakes,
    ) -> bool {
        if of.kind != HTTP_ROUTE.kind || self.settings.rename_grace.is_zero() {
            return false;
        }
        let is_published = |parent: &Key| {
            self.watched
                .topology
                .get(GATEWAY, parent.clone())
                .is_some_and(|gateway| gateway.annotation(PUBLISH_THROUGH).is_some())
        };
        let Some(row) = self.row(of.kind, key) else { return false };
        let stays = !row.is_prepared
            && !row.is_deleting
            && row.parents.iter().any(is_published)
            && uid.is_none_or(|uid| row.object().metadata.uid == uid);
        if stays {
            self.memory.last_copies.entry(key.clone()).or_default();
            wakes.push(ROUTES.member(key));
        }
        stays
    }

    fn last_copy_left(&mut self, key: &Key, now: Moment, wakes: &mut Wakes) -> Option<Duration> {
        let until = *self.memory.last_copies.get_mut(key)?.get_or_insert(now + self.settings.rename_grace);
        if until <= now {
            let route = self.object(HTTP_ROUTE.kind, key).unwrap_or_default();
            let hosts = items(&route.spec, "hostnames").iter().filter_map(|host| host.as_str());
            self.memory.past_grace.extend(hosts.map(|host| (host.to_ascii_lowercase(), now)));
            self.remove(HTTP_ROUTE, key, None, wakes);
        }
        Some(until.saturating_sub(now))
    }
}
