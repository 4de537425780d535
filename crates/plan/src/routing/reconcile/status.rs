//! Reconciles the Kubernetes side of one Ingress: its finalizer, the address in its status, and its Events.
//!
//! The finalizer is removed only after reconciles that saw the Ingress's deletion or change of class have confirmed
//! that its rules and records are cleaned up.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use cf_api::error::Class as ErrorClass;
use cf_api::sanitize::one_line;
use kinds::Resource;
use serde_json::Value;

use super::{ClusterQuery, Context, Flow, Observed, Step, Unit, end, remains, send};
use crate::limits::{CATCH_UP_DELAY, CONTESTED_RETRY_FIRST, NOTE_BYTES_MAX, POLL_INTERVAL_MAX};
use crate::model::version::Source;
use crate::routing::acts::{address, finalizer};
use crate::routing::exposure::IngressState;
use crate::routing::index::last_sync::{AddressWrites, Reported};
use crate::routing::index::view::{Routed, RoutingView};
use crate::routing::index::{Index, Moment, Watched};
use crate::routing::observation::is_observed;
use crate::routing::{ExposedIngress, Notice};
use crate::{Event, NextCheck, Outcome, OwnerKey, Reply};

/// The desired state of an Ingress, and the notices that apply to it.
#[derive(Default)]
pub(super) struct Status {
    /// Whether it should have the finalizer. `None` leaves that as it is.
    finalizer: Option<bool>,
    /// The ID of a tunnel, and whether the status should have its address.
    address: Option<(String, bool)>,
    /// Whether removing the finalizer releases an Ingress that stays in the cluster.
    is_released: bool,
    notices: Vec<Notice>,
    /// The change counter of the Ingress's last change, if its rules and records are in sync with that change.
    settled: Option<u64>,
}

impl Unit for Status {
    fn decide(&mut self, seen: &Observed, cx: &mut Context<'_>) -> Flow<NextCheck> {
        let (member, key) = (&seen.member, &OwnerKey::ingress(seen.member.key.clone()));
        let Some(object) = cx.index.ingress(&member.key) else {
            cx.index.told.remove(key);
            return Ok(NextCheck::Forget);
        };
        if cx.index.told.get(key).is_none_or(|told| told.uid != object.metadata.uid) {
            cx.index
                .told
                .insert(key.clone(), Reported { uid: object.metadata.uid.clone(), ..Reported::default() });
        }
        let Some(view) = cx.index.view_of_one(&member.key) else { return Ok(NextCheck::Wait) };
        *self = Self::of(cx.index, &view, key, &object);
        let mut next = self.wait_for_remains(&object, &view, seen, cx)?;
        let told = cx.index.told.entry(key.clone()).or_default();
        told.is_ours = if view.exposed.is_empty() { told.is_ours } else { Some(true) };
        if let Some(act) = self.finalizer.and_then(|wanted| finalizer(member, &object, wanted)) {
            self.address = None;
            return send(act);
        }
        // Once a write has lasted this long, the other writer has stopped.
        told.address.take_if(|writes| writes.last + 2 * POLL_INTERVAL_MAX < cx.now);
        if let Some((tunnel, leads)) = &self.address
            && let Some(act) = address(member, &object, tunnel, *leads)
        {
            match told
                .address
                .as_mut()
                .filter(|writes| *leads && writes.tunnel == *tunnel && writes.count > 1)
            {
                Some(writes) => next = back_off(writes, &object, seen, cx.now)?,
                None => return send(act),
            }
            if next == NextCheck::Now(Class::User) {
                return send(act);
            }
        }
        if let Some(notice) = told.address.as_ref().and_then(|writes| writes.notice.clone()) {
            self.notices.push(notice);
        }
        self.publish(&object, cx);
        Ok(next)
    }

    /// Stores the response in the index, without waiting for the watch.
    fn absorb(&mut self, outcome: Outcome, seen: &Observed, cx: &mut Context<'_>) -> Flow<()> {
        let object = match outcome {
            Outcome::Done(Reply::Kubernetes(object)) => *object,
            Outcome::Gone => return end(NextCheck::Forget),
            // The watch event for the newer version queues the Ingress again. The delay is for when it is late.
            Outcome::Stale => return end(NextCheck::After(CATCH_UP_DELAY, Class::Retry)),
            outcome => return Err(seen.failed(&outcome, "write the Ingress").into()),
        };
        let told = cx.index.told.entry(OwnerKey::ingress(seen.member.key.clone())).or_default();
        if let Some((tunnel, leads)) = self.address.take() {
            let before = told.address.take().filter(|writes| writes.tunnel == tunnel);
            let (count, notice) =
                before.map_or((1, None), |before| (before.count.saturating_add(1), before.notice));
            told.address = leads.then_some(AddressWrites { tunnel, count, last: cx.now, notice });
        }
        if self.is_released {
            (told.is_ours, told.address) = (Some(false), None);
            // Later reconciles ignore a released Ingress.
            cx.effects.events.push((object.clone(), event(&Notice::Released)));
        }
        cx.index.take(Watched::Ingress, object, Source::Own(None), cx.wakes);
        end(NextCheck::Now(Class::User))
    }
}

impl Status {
    fn of(index: &Index, view: &RoutingView, key: &OwnerKey, object: &Resource) -> Self {
        let (mut status, since) = (Self::default(), index.since(&object.key()));
        if let Some(rival) = &index.rival {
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
            IngressState::Going => {
                let is_gone = |source| index.is_gone(source, &hosts, since);
                let is_gone = is_gone(source.as_ref())
                    && (old.is_none() || is_gone(old))
                    && !(one.retains && index.may_have_unlisted_owner_records(&hosts));
                let is_locked_out =
                    served.is_some_and(|served| served.account.is_none() || served.rules.is_locked_out);
                status.finalizer = (is_gone || is_locked_out && was_never_served(one)).then_some(false);
            }
            _ if object.is_deleting() || is_observed(object) => {}
            IngressState::Held(_) => status.finalizer = Some(true),
            IngressState::Served => {
                let stands =
                    served.filter(|served| served.rules.at >= Some(since) && !served.rules.is_deleted);
                let has_records = stands.is_some_and(|served| index.records_in_sync(served, &hosts, since))
                    && index.records.values().all(|seen| seen.frozen.is_disjoint(&hosts));
                // The address records which tunnel the hosts use, even across restarts, so it changes only after the
                // DNS records do.
                let has_moved =
                    old.is_none_or(|old| has_records && !index.is_kept_at(old, &hosts, &status.notices));
                status.finalizer = Some(true);
                status.address = stands.filter(|_| has_moved).and_then(|served| {
                    Some((served.tunnel.as_ref()?.id.clone(), !served.rules.outdone.contains(key)))
                });
                status.settled =
                    (has_records && !status.notices.iter().any(Notice::blocks_sync)).then_some(since);
            }
        }
        status
    }

    /// Keeps the finalizer while something that kflare cannot remove may serve the Ingress. Returns when to look again.
    fn wait_for_remains(
        &mut self,
        object: &Resource,
        view: &RoutingView,
        seen: &Observed,
        cx: &mut Context<'_>,
    ) -> Flow<NextCheck> {
        if self.finalizer != Some(false) {
            return Ok(NextCheck::Resync);
        }
        let (why, next) = match remains::find(object, view, seen, cx) {
            Ok(None) => return Ok(NextCheck::Resync),
            Ok(Some(why)) => (why, NextCheck::After(POLL_INTERVAL_MAX, Class::Drift)),
            Err(Step::Done(Err(error))) => {
                // The zone may have been deleted.
                let accounts =
                    cx.index.zones.keys().filter(|_| {
                        matches!(error.class, Some(ErrorClass::Forbidden | ErrorClass::NotFound))
                    });
                accounts.for_each(|account| cx.index.wake_zones(account, cx.wakes));
                (format!("the Ingress may still be served: {}", error.message), error.again)
            }
            Err(step) => return Err(step),
        };
        self.finalizer = None;
        self.notices.push(Notice::StillPublic(why));
        Ok(next)
    }

    /// Publishes the notices that are new. An Ingress unchanged since startup gets no Event for being in sync.
    fn publish(&mut self, object: &Resource, cx: &mut Context<'_>) {
        let (key, notices) = (OwnerKey::ingress(object.key()), std::mem::take(&mut self.notices));
        if let Some(predicted) = &mut cx.index.predicted {
            predicted.told.insert(key, notices);
            return;
        }
        let is_unchanged = cx.index.is_unchanged_since_start(&object.key());
        let told = cx.index.told.entry(key).or_default();
        let is_done = self.settled.is_some()
            && told.settled != self.settled
            && !(is_unchanged && told.settled.is_none());
        let text = |event: &Event| (event.reason.name(), event.note.clone());
        let mut events: Vec<Event> = notices.iter().map(event).collect();
        let current: BTreeSet<_> = events.iter().map(text).collect();
        events.retain(|event| !told.notices.contains(&text(event)));
        events.extend(is_done.then(|| event(&Notice::Synced)));
        (told.notices, told.settled) = (current, self.settled);
        cx.effects.events.extend(events.into_iter().map(|event| (object.clone(), event)));
    }
}

/// Whether an Ingress never got an address. It then need not wait for a cleanup that cannot run, because whatever was
/// written for it is removed as unused once the tunnel can be reached. That would not respect `retain`.
fn was_never_served(exposed: &ExposedIngress) -> bool {
    !exposed.was_served_elsewhere(None) && !exposed.retains
}

/// Returns when to write an address that another writer keeps replacing, and names that writer in a warning.
fn back_off(writes: &mut AddressWrites, object: &Resource, seen: &Observed, now: Moment) -> Flow<NextCheck> {
    if writes.notice.is_none() {
        let entries = seen.cluster(ClusterQuery::ManagedFields)?.as_array().into_iter().flatten();
        let latest = entries
            .filter(|entry| entry["subresource"] == "status")
            .max_by_key(|entry| entry["time"].as_str());
        let manager = latest.and_then(|entry| entry["manager"].as_str()).unwrap_or("unknown").to_owned();
        let shown = ["hostname", "ip"]
            .into_iter()
            .find_map(|field| object.status["loadBalancer"]["ingress"][0].get(field));
        let address = shown.and_then(Value::as_str).unwrap_or_default().to_owned();
        writes.notice = Some(Notice::AddressContested { manager, address });
    }
    let delay =
        CONTESTED_RETRY_FIRST.saturating_mul(2u32.saturating_pow(writes.count - 2)).min(POLL_INTERVAL_MAX);
    let left = (writes.last + delay).saturating_sub(now);
    Ok(if left.is_zero() { NextCheck::Now(Class::User) } else { NextCheck::After(left, Class::Retry) })
}

fn event(notice: &Notice) -> Event {
    Event {
        normal: notice.is_normal(),
        reason: notice.reason(),
        note: one_line(&notice.to_string(), NOTE_BYTES_MAX),
    }
}
