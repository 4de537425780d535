//! Reconciles the Kubernetes side of one Ingress: its finalizer, the address in its status, and its Events.
//!
//! The finalizer is removed only after reconciles that saw the Ingress's deletion or change of class have confirmed
//! that its rules and records are cleaned up.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use cf_api::sanitize::one_line;
use kinds::{Key, Resource};
use plan::ingress::acts::{address, finalizer};
use plan::ingress::dns::{HostPlan, host_notices};
use plan::ingress::exposure::IngressState;
use plan::ingress::{ExposedIngress, Notice};
use plan::limits::NOTE_BYTES_MAX;
use plan::{Act, Event, Outcome, Reply};

use super::context::{ReconcileContext, ReconcileError};
use crate::cache::Source;
use crate::ingress::Index;
use crate::ingress::index::last_sync::{AccountZones, Reported};
use crate::ingress::index::snapshot::{Routed, RoutingView};
use crate::ingress::index::store::Watched;
use crate::ingress::index::tunnels::{ManagedTunnel, TunnelSource};
use crate::queue::Requeue;

pub(crate) async fn run(work: &ReconcileContext<'_>) -> Result<Requeue, ReconcileError> {
    let key = work.member.key.clone();
    let looked = work.index(|index, _| {
        let object = index.ingress(&key)?;
        Some((object, index.snapshot_of(&key)))
    });
    let Some((object, snapshot)) = looked.flatten() else {
        work.index(|index, _| index.told.remove(&key));
        return Ok(Requeue::Forget);
    };
    let Some(snapshot) = snapshot else { return Ok(Requeue::OnChange) };
    let view = snapshot.view(&work.config);
    let found = work.index(|index, _| IngressReport::of(index, &view, &key, &object)).unwrap_or_default();
    if let Some(act) = &found.act {
        return write(work, act, found.release_notice.as_ref()).await;
    }
    publish_new_notices(work, &object, found);
    Ok(Requeue::Resync)
}

/// The next write to an Ingress, and the Events to publish for it.
#[derive(Default)]
struct IngressReport {
    act: Option<Act>,
    /// An Event to publish right after the write, because later reconciles ignore a released Ingress.
    release_notice: Option<Notice>,
    notices: Vec<Notice>,
    /// The change counter of the Ingress's last change, if its rules and records are in sync with that change.
    settled: Option<u64>,
}

impl IngressReport {
    fn of(index: &Index, view: &RoutingView, key: &Key, object: &Resource) -> Self {
        let mut found = Self::default();
        if let Some(rival) = &index.rival {
            found.notices.extend(view.exposed.iter().map(|_| Notice::Rival(rival.clone())));
            return found;
        }
        let member = plan::model::unit::Projection::IngressObject.member(key.clone());
        let since = index.since(key);
        if let Some(hosts) = view.released.get(key) {
            let is_gone =
                index.is_gone(None, hosts, since) && !index.may_have_unlisted_owner_records(&view.retained);
            found.act = finalizer(&member, object, false).filter(|_| is_gone);
            found.release_notice = (!object.is_deleting()).then_some(Notice::Released);
            found.notices.extend(index.not_removed(hosts));
        }
        found.notices.extend(view.apart.iter().map(|(_, notice)| notice.clone()));
        let Some(Routed { source, exposed: one }) = view.exposed.first() else { return found };
        let served = source.as_ref().and_then(|source| index.of(source));
        found.notices.extend(index.notices(view, served, one, since));
        let hosts = one.hosts.clone().unwrap_or_default();
        found.notices.extend(index.not_removed(&hosts));
        let old = index.previous_tunnel(one, source.as_ref());
        match &one.standing {
            IngressState::Going => {
                let is_gone = |source| index.is_gone(source, &hosts, since);
                let is_gone = is_gone(source.as_ref())
                    && (old.is_none() || is_gone(old))
                    && !(one.retains && index.may_have_unlisted_owner_records(&hosts));
                found.act = finalizer(&member, object, false).filter(|_| is_gone);
            }
            _ if object.is_deleting() => {}
            IngressState::Held(_) => found.act = finalizer(&member, object, true),
            IngressState::Served => {
                let stands = served.filter(|served| served.rules.at >= Some(since));
                let has_records = stands.is_some_and(|served| index.records_in_sync(served, &hosts, since))
                    && index.records.values().all(|seen| seen.frozen.is_disjoint(&hosts));
                // The address records which tunnel the hosts use, even across restarts, so it changes only after the
                // DNS records do.
                let has_moved =
                    old.is_none_or(|old| has_records && !index.is_kept_at(old, &hosts, &found.notices));
                let tunnel = stands.filter(|_| has_moved).and_then(|served| served.tunnel.as_ref());
                let leads = stands.is_some_and(|served| !served.rules.outdone.contains(key));
                found.act =
                    finalizer(&member, object, true).or_else(|| address(&member, object, &tunnel?.id, leads));
                if has_records && !found.notices.iter().any(Notice::blocks_sync) {
                    found.settled = Some(since);
                }
            }
        }
        found
    }
}

impl Index {
    /// Whether the rules and records of these hosts are confirmed removed, or kflare never owned the tunnel. Checks
    /// every tunnel if `source` is `None`.
    fn is_gone(&self, source: Option<&TunnelSource>, hosts: &BTreeSet<String>, since: u64) -> bool {
        let is_gone = |served: &ManagedTunnel| {
            let is_seen = served.rules.at >= Some(since) && self.records_in_sync(served, hosts, since);
            served.was_never_ours() || is_seen && !self.records.values().any(|seen| seen.may_keep(hosts))
        };
        match source {
            Some(source) => self.of(source).is_none_or(is_gone),
            None => self.served.values().all(is_gone),
        }
    }

    /// Whether `notices` show that older Ingresses keep all of these hosts on the tunnel `source`.
    fn is_kept_at(&self, source: &TunnelSource, hosts: &BTreeSet<String>, notices: &[Notice]) -> bool {
        let name = self.of(source).and_then(ManagedTunnel::ours).map(|tunnel| &tunnel.name);
        let kept = notices.iter().filter_map(|notice| match notice {
            Notice::HostElsewhere { host, tunnel, .. } if Some(tunnel) == name => Some(host),
            _ => None,
        });
        let kept: BTreeSet<&String> = kept.collect();
        !kept.is_empty() && hosts.iter().all(|host| kept.contains(host))
    }

    /// Whether an in-flight write may still create ownership TXT records for these hosts. If one appeared after the
    /// Ingress was deleted, the retained CNAME would be cleaned up with it.
    fn may_have_unlisted_owner_records(&self, hosts: &BTreeSet<String>) -> bool {
        let holds = |id| {
            self.zone(id).is_some_and(|(_, facts)| hosts.iter().any(|host| is_below(host, &facts.zone.name)))
        };
        self.records.iter().any(|(id, seen)| (seen.may_inherit_a_write || self.may_land(id)) && holds(id))
    }

    /// Warnings for the hosts whose records Cloudflare refused to delete. They do not block other Ingresses.
    fn not_removed(&self, hosts: &BTreeSet<String>) -> impl Iterator<Item = Notice> {
        let refused = self.records.values().flat_map(|seen| &seen.not_removed);
        refused
            .filter(|(host, _)| hosts.contains(*host))
            .map(|(host, why)| Notice::NotRemoved { host: host.clone(), why: why.clone() })
    }

    /// Whether the records are in sync in every zone that may contain these hosts.
    fn records_in_sync(&self, served: &ManagedTunnel, hosts: &BTreeSet<String>, since: u64) -> bool {
        let zones = served.account.as_ref().and_then(|account| self.zones.get(account));
        let Some(AccountZones { zones, .. }) = zones else { return hosts.is_empty() };
        let since = since.max(served.since);
        let holds = |zone: &str| hosts.iter().any(|host| is_below(host, zone));
        let looked_at = |id: &String| self.records.get(id).is_some_and(|seen| seen.at >= Some(since));
        zones.iter().filter(|facts| holds(&facts.zone.name)).all(|facts| looked_at(&facts.zone.id))
    }

    /// All notices for an Ingress.
    fn notices(
        &self,
        view: &RoutingView,
        served: Option<&ManagedTunnel>,
        one: &ExposedIngress,
        since: u64,
    ) -> Vec<Notice> {
        let served = served.filter(|_| !one.is_held());
        let mut seen = served.map(|served| self.sync_notices(view, served, one, since)).unwrap_or_default();
        // An Ingress that is being deleted gets only the sync errors that block its deletion.
        seen.retain(|notice| one.standing != IngressState::Going || matches!(notice, Notice::NotWritten(_)));
        one.notices.iter().cloned().chain(seen).collect()
    }

    /// The notices for an Ingress from the reconciles of its tunnel and zones.
    fn sync_notices(
        &self,
        view: &RoutingView,
        served: &ManagedTunnel,
        one: &ExposedIngress,
        since: u64,
    ) -> Vec<Notice> {
        if let Some(notice) = served.blocking_notice() {
            return vec![notice];
        }
        let (key, mut notices) = (&one.owner.key, Vec::new());
        notices.extend(served.connector.clone());
        notices.extend(served.rules.notices.get(key).into_iter().flatten().cloned());
        notices.extend(served.rules.failure.clone().filter(|_| served.rules.at < Some(since)));
        let Some(account) = &served.account else { return notices };
        notices.extend(self.unlisted.get(account).cloned());
        let hosts = one.hosts.clone().unwrap_or_default();
        let zones = self.zones_of(account).iter();
        let ours = zones.filter(|facts| hosts.iter().any(|host| is_below(host, &facts.zone.name)));
        for seen in ours.filter_map(|facts| self.records.get(&facts.zone.id)) {
            notices.extend(
                seen.failure.clone().filter(|_| seen.at < Some(since) || !seen.frozen.is_disjoint(&hosts)),
            );
            notices.extend(seen.beaten.get(key).into_iter().flatten().cloned());
        }
        if let Some(desired_hosts) = self.declared(view, account).filter(|_| self.zones.contains_key(account))
        {
            let zones = self.zones_of(account).iter();
            let seen = zones.filter_map(|facts| self.records.get(&facts.zone.id));
            let plans: Vec<HostPlan> = seen.flat_map(|seen| seen.conflicts.iter().cloned()).collect();
            let told = host_notices(&desired_hosts, &self.zone_names(account), &plans);
            notices.extend(told.into_iter().map(|(_, notice)| notice));
        }
        notices
    }
}

/// Whether a host is the zone's apex or a subdomain of it.
pub(crate) fn is_below(host: &str, zone: &str) -> bool {
    host.strip_suffix(zone).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

/// Patches the Ingress and stores the response in the index, without waiting for the watch.
async fn write(
    work: &ReconcileContext<'_>,
    act: &Act,
    release_notice: Option<&Notice>,
) -> Result<Requeue, ReconcileError> {
    match work.send(None, act).await {
        Outcome::Done(Reply::Kubernetes(object)) => {
            if let Some(notice) = release_notice.filter(|_| work.overlay().is_none()) {
                publish(work, &object, notice);
            }
            work.context.shared.lock().update_ingress_index(|index, queue| {
                index.take(Watched::Ingress, *object, Source::Own(None), queue);
            });
            work.context.shared.notify();
            Ok(Requeue::Now(Class::User))
        }
        Outcome::Gone => Ok(Requeue::Forget),
        // The cached copy is stale. The watch event for the newer version queues the Ingress again.
        Outcome::Stale => Ok(Requeue::After(work.pause(STALE), Class::Retry)),
        outcome => Err(work.failed(&outcome, "write the Ingress")),
    }
}

/// The retry delay after a write conflict, in case the watch event is late.
const STALE: std::time::Duration = std::time::Duration::from_secs(1);

/// Publishes the notices that are new. An Ingress unchanged since startup gets no Event for being in sync.
fn publish_new_notices(work: &ReconcileContext<'_>, object: &Resource, found: IngressReport) {
    let text = |notice: &Notice| (notice.reason().name(), note(notice));
    let key = object.key();
    if let Some(overlay) = work.overlay() {
        overlay.predicted(|predicted| predicted.told.insert(key, found.notices));
        return;
    }
    let news = work.index(|index, _| {
        let stood = index.is_unchanged_since_start(&key);
        let told = index.told.entry(key).or_default();
        if told.uid != object.metadata.uid {
            *told = Reported { uid: object.metadata.uid.clone(), ..Reported::default() };
        }
        let is_done = found.settled.is_some() && told.settled != found.settled;
        let is_first = told.settled.is_none();
        let now: BTreeSet<(&'static str, String)> = found.notices.iter().map(text).collect();
        let is_news = |notice: &&Notice| !told.notices.contains(&text(notice));
        let mut news: Vec<Notice> = found.notices.iter().filter(is_news).cloned().collect();
        if is_done && !(stood && is_first) {
            news.push(Notice::Synced);
        }
        told.notices = now;
        told.settled = found.settled;
        news
    });
    for notice in news.unwrap_or_default() {
        publish(work, object, &notice);
    }
}

fn note(notice: &Notice) -> String {
    one_line(&notice.to_string(), NOTE_BYTES_MAX)
}

fn publish(work: &ReconcileContext<'_>, object: &Resource, notice: &Notice) {
    let event = Event { normal: notice.is_normal(), reason: notice.reason(), note: note(notice) };
    tracing::info!(
        namespace = object.metadata.namespace,
        name = object.metadata.name,
        reason = event.reason.name(),
        note = event.note,
        "published Ingress event"
    );
    work.context.publish(&Watched::Ingress.api_resource(), object, &event);
}
