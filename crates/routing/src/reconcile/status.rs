//! Reconciles the Kubernetes side of one Ingress: its finalizer, the address in its status, and its Events.
//!
//! The finalizer is removed only after reconciles that saw the Ingress's deletion or change of class have confirmed
//! that its rules and records are cleaned up.

use cf_api::budget::Class;
use cf_api::error::Class as ErrorClass;
use kinds::Resource;
use model::limits::{CATCH_UP_DELAY, CONTESTED_RETRY_FIRST, POLL_INTERVAL_MAX};
use model::{NextCheck, Outcome, Reply, RouteKey, Source, gitops};

use super::acts::{address, finalizer};
use super::events::regarding;
use super::step::{Flow, NextStep, end, send};
use super::unit::{Unit, UnitContext};
use super::{Answers, ClusterQuery, remains};
use crate::index::last_sync::{AddressWrites, Reported};
use crate::index::view::RoutingView;
use crate::index::{Index, Routed};
use crate::source::RouteSource;
use crate::types::{Exposed, Moment, Notice, RouteState, is_observed};

/// The desired state of an Ingress, and the notices that apply to it.
#[derive(Default)]
pub(super) struct Status {
    /// Whether it should have the finalizer. `None` leaves that as it is.
    pub(super) finalizer: Option<bool>,
    /// The ID of a tunnel, and whether the status should have its address.
    pub(super) address: Option<(String, bool)>,
    /// Whether removing the finalizer releases an Ingress that stays in the cluster.
    pub(super) is_released: bool,
    pub(super) notices: Vec<Notice>,
    /// The Warning to publish once the finalizer is removed, if rules stay for another cluster.
    pub(super) kept: Option<Notice>,
    /// The change counter of the Ingress's last change, if its rules and records are in sync with that change.
    pub(super) settled: Option<u64>,
}

impl Unit for Status {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let (member, (from, object)) = (&seen.member, identity_of(seen, cx)?);
        let key = &from.key(member.key.clone());
        let Some(view) = cx.index.view_of_one(from, &member.key) else { return Ok(NextCheck::Wait) };
        *self = Self::of(cx.index, &view, key, &object);
        let mut next = self.wait_for_remains(from, &object, &view, seen, cx)?;
        let finalizer = self
            .finalizer
            .and_then(|wanted| finalizer(from, &object, wanted, &cx.index.settings().config.sources));
        let reported = cx.index.memory_mut().reported.entry(key.clone()).or_default();
        reported.is_ours = if view.exposed.is_empty() { reported.is_ours } else { Some(true) };
        if let Some(act) = finalizer {
            self.address = None;
            return send(act);
        }
        // Once a write has lasted this long, the other writer has stopped.
        reported.address.take_if(|writes| writes.last + 2 * POLL_INTERVAL_MAX < cx.now);
        if let Some((tunnel, leads)) = &self.address
            && let Some(act) = address(from, &object, tunnel, *leads)
        {
            let contested = reported.address.as_mut().filter(|writes| *leads && writes.count > 1);
            match contested.filter(|writes| writes.value == *tunnel) {
                Some(writes) => next = back_off(writes, &object, seen, cx.now)?,
                None => return send(act),
            }
            if next == NextCheck::Now(Class::User) {
                return send(act);
            }
        }
        if let Some(notice) = reported.address.as_ref().and_then(|writes| writes.notice.clone()) {
            self.notices.push(*notice);
        }
        self.publish(key, &object, &view, cx);
        Ok(next)
    }

    /// Stores the response in the index, without waiting for the watch.
    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let from = source_of(seen)?;
        let object = match outcome {
            Outcome::Done(Reply::Kubernetes(object)) => *object,
            Outcome::Gone => return end(NextCheck::Forget),
            // The watch event for the newer version queues the Ingress again. The delay is for when it is late.
            Outcome::Stale => return end(NextCheck::After(CATCH_UP_DELAY, Class::Retry)),
            outcome => return Err(seen.failed(&outcome, &format!("write the {}", from.route.kind)).into()),
        };
        let reported = cx.index.memory_mut().reported.entry(from.key(seen.member.key.clone())).or_default();
        if let Some((tunnel, leads)) = self.address.take() {
            let before = reported.address.take().filter(|writes| writes.value == tunnel);
            let (count, notice) =
                before.map_or((1, None), |before| (before.count.saturating_add(1), before.notice));
            reported.address = leads.then_some(AddressWrites { value: tunnel, count, last: cx.now, notice });
        }
        if object.is_deleting() {
            // Without its finalizer, the route may be gone before the next reconcile.
            cx.effects
                .events
                .extend(reported.queued.drain(..).map(|notice| (regarding(&object), notice.event())));
        }
        cx.effects.events.extend(self.kept.take().map(|notice| (regarding(&object), notice.event())));
        if self.is_released {
            (reported.is_ours, reported.address) = (Some(false), None);
            // Later reconciles ignore a released Ingress.
            let notice = Notice::Released(from.route.kind, from.class_fields);
            cx.effects.events.push((regarding(&object), notice.event()));
        }
        cx.index.take(from.route, object, Source::Own(None), cx.wakes);
        end(NextCheck::Now(Class::User))
    }
}

impl Status {
    fn of(index: &Index, view: &RoutingView, key: &RouteKey, object: &Resource) -> Self {
        let (mut status, since) = (Self::default(), index.since(key));
        if let Some(rival) = &index.memory().rival {
            status.notices.extend(view.exposed.iter().map(|_| Notice::Rival(rival.clone())));
            return status;
        }
        if let Some(hosts) = view.released.get(key) {
            let is_gone =
                index.is_gone(None, hosts, since) && !index.may_have_unlisted_owner_records(&view.retained);
            (status.finalizer, status.is_released) = (is_gone.then_some(false), !object.is_deleting());
            status.notices.extend(index.not_removed(hosts));
        }
        status.notices.extend(view.apart.iter().map(|(_, notice)| notice.clone()));
        let Some(Routed { source, exposed: one }) = view.exposed.first() else { return status };
        let (served, hosts) =
            (source.as_ref().and_then(|source| index.of(source)), one.hosts.clone().unwrap_or_default());
        status.notices.extend(index.notices(view, served, one, since));
        status.notices.extend(index.not_removed(&hosts));
        let old = index.previous_tunnel(one, source.as_ref());
        match &one.standing {
            RouteState::Going => {
                let is_gone = |source| index.is_gone(source, &hosts, since);
                let is_gone = is_gone(source.as_ref())
                    && (old.is_none() || is_gone(old))
                    && !(one.retains && index.may_have_unlisted_owner_records(&hosts));
                let is_locked_out =
                    served.is_some_and(|served| served.account.is_none() || served.rules.is_locked_out);
                status.finalizer = (is_gone || is_locked_out && was_never_served(one)).then_some(false);
            }
            _ if object.is_deleting() || is_observed(object) => {}
            RouteState::Held(_) => status.finalizer = (!one.is_published).then_some(true),
            RouteState::Served => {
                let stands = served.filter(|served| {
                    served.rules.at >= Some(since) && !served.rules.is_deleted && !index.awaits_login(one)
                });
                let has_records = stands.is_some_and(|served| index.has_records(served, &hosts, since));
                // The address records which tunnel the hosts use, even across restarts, so it changes only after the
                // DNS records do.
                let has_moved =
                    old.is_none_or(|old| has_records && !index.is_kept_at(old, &hosts, &status.notices));
                status.finalizer = Some(true);
                // Argo CD prunes the old Ingress of a rename only once the new one has an address.
                let is_renamed = gitops::is_from_argo(&object.metadata)
                    && status.notices.iter().any(
                        |it| matches!(it, Notice::PathConflict { winner, .. } if winner.namespace == key.namespace),
                    );
                status.address = stands.filter(|_| has_moved).and_then(|served| {
                    Some((
                        served.tunnel.as_ref()?.id.clone(),
                        is_renamed || !served.rules.outdone.contains(key),
                    ))
                });
                if one.is_published {
                    status.leave_to_controller(one, object, index);
                }
                let is_written = has_records && !index.awaits_login_edit(one);
                status.settled =
                    (is_written && !status.notices.iter().any(Notice::blocks_sync)).then_some(since);
            }
        }
        status
    }

    /// Writes nothing to a published Ingress. One that has moved from kflare's class loses the address and then the finalizer, as
    /// soon as it would otherwise get its new address.
    fn leave_to_controller(&mut self, route: &Exposed, object: &Resource, index: &Index) {
        let has_moved = self.address.take().is_some();
        self.finalizer = None;
        let has_finalizer = |from: &&RouteSource| from.is_prepared(object, &index.settings().config.sources);
        let Some(from) =
            RouteSource::of(route.route.key.kind).filter(|from| has_moved && has_finalizer(from))
        else {
            return;
        };
        match route.address.as_ref().and_then(|address| address.split_once('.')) {
            Some((tunnel, _)) if address(from, object, tunnel, false).is_some() => {
                self.address = Some((tunnel.to_owned(), false));
            }
            _ => self.finalizer = Some(false),
        }
    }

    /// Keeps the finalizer while something that kflare cannot remove may serve the Ingress. Returns when to look again.
    pub(super) fn wait_for_remains(
        &mut self,
        from: &RouteSource,
        object: &Resource,
        view: &RoutingView,
        seen: &Answers,
        cx: &mut UnitContext<'_>,
    ) -> Flow<NextCheck> {
        if self.finalizer != Some(false) {
            return Ok(NextCheck::Resync);
        }
        let (why, next) = match remains::find(from, object, view, seen, cx) {
            Ok(None) => {
                self.kept =
                    cx.index.left_rules(&view.hosts()).and_then(|why| why.warning()).map(Notice::Kept);
                return Ok(NextCheck::Resync);
            }
            Ok(Some(why)) => (why, NextCheck::After(POLL_INTERVAL_MAX, Class::Drift)),
            Err(NextStep::Done(Err(error))) => {
                // The zone may have been deleted.
                let accounts =
                    cx.index.memory().zones.keys().filter(|_| {
                        matches!(error.class, Some(ErrorClass::Forbidden | ErrorClass::NotFound))
                    });
                accounts.for_each(|account| cx.index.wake_zones(account, cx.wakes));
                (format!("the {} may still be served: {}", from.route.kind, error.message), error.again)
            }
            Err(step) => return Err(step),
        };
        self.finalizer = None;
        self.notices.push(Notice::StillPublic(why));
        Ok(next)
    }
}

/// Whether an Ingress never got an address. It then need not wait for a cleanup that cannot run, because whatever was
/// written for it is removed as unused once the tunnel can be reached. That would not respect `retain`.
fn was_never_served(exposed: &Exposed) -> bool {
    !exposed.was_served_elsewhere(None) && !exposed.retains
}

/// Returns when to write an address that another writer keeps replacing, and names that writer in a warning.
pub(super) fn back_off(
    writes: &mut AddressWrites,
    object: &Resource,
    seen: &Answers,
    now: Moment,
) -> Flow<NextCheck> {
    if writes.notice.is_none() {
        let entries = seen.cluster(ClusterQuery::ManagedFields)?.as_array().into_iter().flatten();
        let latest = entries
            .filter(|entry| entry["subresource"] == "status")
            .max_by_key(|entry| entry["time"].as_str());
        let manager = latest.and_then(|entry| entry["manager"].as_str()).unwrap_or("unknown").to_owned();
        let from = source_of(seen)?;
        let address = (from.address)(object).unwrap_or_default().to_owned();
        writes.notice =
            Some(Box::new(Notice::AddressContested { manager, address, flags: from.class_flags }));
    }
    let delay =
        CONTESTED_RETRY_FIRST.saturating_mul(2u32.saturating_pow(writes.count - 2)).min(POLL_INTERVAL_MAX);
    let left = (writes.last + delay).saturating_sub(now);
    Ok(if left.is_zero() { NextCheck::Now(Class::User) } else { NextCheck::After(left, Class::Retry) })
}

/// Returns the route that is being reconciled. Ends the reconcile if it is gone, or in its grace period.
pub(super) fn identity_of(
    seen: &Answers,
    cx: &mut UnitContext<'_>,
) -> Flow<(&'static RouteSource, Resource)> {
    let from = source_of(seen)?;
    let key = from.key(seen.member.key.clone());
    let Some(object) = cx.index.object(key.kind, &seen.member.key).filter(|_| cx.index.watches(from.route))
    else {
        cx.index.memory_mut().reported.remove(&key);
        return end(NextCheck::Forget);
    };
    if cx.index.memory().reported.get(&key).is_none_or(|reported| reported.uid != object.metadata.uid) {
        cx.index
            .memory_mut()
            .reported
            .insert(key, Box::new(Reported { uid: object.metadata.uid.clone(), ..Reported::default() }));
    }
    match cx.index.grace_left(from, &object, cx.now, cx.wakes) {
        Some(left) => end(NextCheck::After(left, Class::Retry)),
        None => Ok((from, object)),
    }
}

pub(super) fn source_of(seen: &Answers) -> Flow<&'static RouteSource> {
    RouteSource::of_member(&seen.member).map_or(end(NextCheck::Forget), Ok)
}
