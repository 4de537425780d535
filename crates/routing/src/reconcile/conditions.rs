//! Reconciles the Kubernetes side of a GatewayClass, Gateway or HTTPRoute: its finalizer, conditions and Events, and a
//! Gateway's own Tunnel.
//!
//! A route can have several tunnels. It gets the finalizer only once one of them is usable, so that a route that was
//! never served can be deleted without access to Cloudflare.

use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::{Key, Reason, Resource};
use model::dns::tunnel_target;
use model::finding::Scope;
use model::limits::{
    CATCH_UP_DELAY, OWN_TUNNEL_WATCH_DELAY, POLL_INTERVAL_MAX, POLL_INTERVAL_MIN, ROUTES_WITHOUT_DELAY_MAX,
    STATUS_DELAY_MAX,
};
use model::{NextCheck, Outcome};
use serde_json::Value;

use super::status::{Status, back_off, identity_of, source_of};
use super::step::{Flow, end, send};
use super::unit::{Unit, UnitContext};
use super::{Answers, ClusterQuery, ReconcileError, acts, gateway_tunnel};
use crate::index::view::{Destination, RoutingView};
use crate::index::{Index, ManagedTunnel, Routed, TunnelSource};
use crate::source::RouteSource;
use crate::source::gateway::{self, GATEWAYS};
use crate::source::interface::{Progress, Report, Reporter, Results};
use crate::types::{Notice, Role, RouteState, Selection, Severity, is_frozen, is_observed};

/// What the last write was for.
#[derive(Clone, Copy, Default)]
enum LastWrite {
    /// The finalizer or status of the object itself.
    #[default]
    Object,
    /// The Gateway's Tunnel.
    Tunnel,
    /// The record of the Gateway's retained tunnel.
    Lease,
}

pub(super) struct Conditions {
    reporter: Reporter,
    time: Timestamp,
    status: Status,
    last_write: LastWrite,
    /// The error of creating the Gateway's Tunnel. The status is still written, to show it.
    not_created: Option<ReconcileError>,
}

impl Unit for Conditions {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let (from, object) = identity_of(seen, cx)?;
        let (key, is_gateway) = (from.key(object.key()), from.route.role == Role::Parent);
        let invalid_certificates =
            if is_gateway { self.prepare_gateway(&object, seen, cx)? } else { BTreeSet::new() };
        let Some(view) = cx.index.view_of_one(from, &seen.member.key) else { return Ok(NextCheck::Wait) };
        let report = self.assess(from, &object, &view, &invalid_certificates, cx.index);
        let mut next = self.status.wait_for_remains(from, &object, &view, seen, cx)?;
        // Only the finalizer shows that the status of a released Gateway is kflare's, so it goes last.
        let status = report.status.filter(|_| !cx.index.is_preview() && cx.index.memory().rival.is_none());
        let finalizer = self.status.finalizer.filter(|wanted| *wanted || status.is_none());
        if let Some(act) = finalizer
            .and_then(|wanted| acts::finalizer(from, &object, wanted, &cx.index.settings().config.sources))
        {
            self.status.is_released = finalizer == Some(false) && !object.is_deleting();
            return send(act);
        }
        let reported = cx.index.memory_mut().reported.entry(key.clone()).or_default();
        reported.pending_since =
            (status.is_some() && report.is_pending).then(|| reported.pending_since.unwrap_or(cx.now));
        if let Some(status) = status {
            next = self.write(&object, &status, seen, cx)?;
        } else if !invalid_certificates.is_empty() {
            // Secrets are not watched without the resources controller.
            next = NextCheck::After(POLL_INTERVAL_MIN, Class::Drift);
        }
        self.status.publish(&key, &object, &view, cx);
        let since = cx.index.since(&key);
        cx.index.memory_mut().reported.entry(key).or_default().assessed = Some((cx.now, since));
        self.not_created.take().map_or(Ok(next), |error| Err(error.into()))
    }

    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        match (std::mem::take(&mut self.last_write), outcome) {
            (LastWrite::Object, outcome) => self.status.absorb(outcome, seen, cx),
            (LastWrite::Lease, Outcome::Done(_)) => end(NextCheck::Now(Class::User)),
            (LastWrite::Lease, outcome) => Err(seen.failed(&outcome, "annotate the Lease").into()),
            (LastWrite::Tunnel, Outcome::Done(_)) => {
                let reported =
                    cx.index.memory_mut().reported.entry(GATEWAYS.key(seen.member.key.clone())).or_default();
                reported.tunnel_unseen_since = None;
                end(NextCheck::After(CATCH_UP_DELAY, Class::Retry))
            }
            (LastWrite::Tunnel, Outcome::Stale) => {
                // Usually an earlier reconcile created the Tunnel, and its watch event is still to come.
                let reported =
                    cx.index.memory_mut().reported.entry(GATEWAYS.key(seen.member.key.clone())).or_default();
                if cx.now < *reported.tunnel_unseen_since.get_or_insert(cx.now) + OWN_TUNNEL_WATCH_DELAY {
                    return end(NextCheck::After(CATCH_UP_DELAY, Class::Retry));
                }
                self.not_created = Some(ReconcileError::fault(format!(
                    "cannot create Tunnel {}: it already exists, but kflare does not see it; give it labels that match --watch-selector, or rename the Gateway",
                    seen.member.key
                )));
                Ok(())
            }
            (LastWrite::Tunnel, outcome) => {
                self.not_created = Some(seen.failed(&outcome, &format!("create Tunnel {}", seen.member.key)));
                Ok(())
            }
        }
    }
}

impl Conditions {
    pub(super) fn new(reporter: Reporter, time: Timestamp) -> Self {
        Self { reporter, time, status: Status::default(), last_write: LastWrite::Object, not_created: None }
    }

    /// Creates a Gateway's Tunnel if it needs one, and returns its Secrets that hold no certificate.
    fn prepare_gateway(
        &mut self,
        object: &Resource,
        seen: &Answers,
        cx: &UnitContext<'_>,
    ) -> Flow<BTreeSet<Key>> {
        let (index, key) = (&*cx.index, GATEWAYS.key(object.key()));
        if index.is_preview() {
            return Ok(BTreeSet::new());
        }
        // Each change to a route queues its Gateway, which reads all of its routes.
        if let Some((at, since)) = index.memory().reported.get(&key).and_then(|reported| reported.assessed)
            && since == index.since(&key)
            && cx.now < at + CATCH_UP_DELAY
            && index.children(object.key()).count() > ROUTES_WITHOUT_DELAY_MAX
        {
            return end(NextCheck::After(at + CATCH_UP_DELAY - cx.now, Class::Retry));
        }
        if self.not_created.is_none()
            && let Some(act) = gateway_tunnel::create(object, seen, cx)?
        {
            self.last_write = LastWrite::Tunnel;
            return send(act);
        }
        if let Some(act) = gateway_tunnel::record(&object.key(), seen, cx)? {
            self.last_write = LastWrite::Lease;
            return send(act);
        }
        let mut invalid = BTreeSet::new();
        for secret in gateway::certificates(object, index.topology()) {
            if seen.cluster(ClusterQuery::HasCertificate(secret.clone()))? == false {
                invalid.insert(secret);
            }
        }
        Ok(invalid)
    }

    /// Computes the report, and leaves the finalizer and all notices in `self.status`.
    fn assess(
        &mut self,
        from: &RouteSource,
        object: &Resource,
        view: &RoutingView,
        invalid_certificates: &BTreeSet<Key>,
        index: &Index,
    ) -> Report {
        let key = from.key(object.key());
        let since = index.since(&key);
        let all: Vec<_> = view.exposed.iter().map(|one| (one, progress(index, view, one, since))).collect();
        let mut notices: Vec<Notice> = view.apart.iter().map(|(_, notice)| notice.clone()).collect();
        notices.extend(self.not_created.iter().map(ReconcileError::notice));
        notices.extend(all.iter().flat_map(|(_, (_, notices))| notices.clone()));
        notices.extend(view.released.values().flat_map(|hosts| index.not_removed(hosts)));
        let synced = |selection| {
            let source =
                if let Destination::To(source) = index.follow(from, selection) { Some(source) } else { None };
            match all.iter().find(|(one, _)| source.is_some() && one.source == source) {
                Some((_, (progress, _))) => progress.clone(),
                None => first_blocking(&notices).unwrap_or(Progress::Pending),
            }
        };
        let tunnel = |selection| match &self.not_created {
            Some(error) => (None, Progress::Blocked(error.notice())),
            None => match readiness(index, selection) {
                // A GitOps tool may wait for a Gateway before it applies the routes that the tunnel is waiting for.
                (_, Progress::Blocked(Notice::TunnelInUse { .. }))
                    if from.route.role == Role::Parent && index.children(object.key()).next().is_none() =>
                {
                    (None, Progress::Done)
                }
                readiness => readiness,
            },
        };
        let mut report = index.with_inputs(index.row(key.kind, &key.key()).into_iter(), |inputs| {
            let results =
                Results { inputs, time: self.time, invalid_certificates, synced: &synced, tunnel: &tunnel };
            (self.reporter)(object, &results)
        });
        let is_frozen = from.route.role != Role::Class && is_frozen(|key| object.annotation(key));
        report.status.take_if(|_| is_frozen || object.is_deleting());
        notices.append(&mut report.notices);
        // Each tunnel repeats the notices about the manifest.
        let mut texts = BTreeSet::new();
        notices.retain(|notice| texts.insert(notice.to_string()));
        let is_done = !all.is_empty() && all.iter().all(|(_, (progress, _))| *progress == Progress::Done);
        self.status = Status {
            finalizer: finalizer(from, object, view, &report, index),
            settled: (is_done && !notices.iter().any(Notice::blocks_sync)).then_some(since),
            notices,
            ..Status::default()
        };
        report
    }

    /// Sends the status, or returns when to.
    fn write(
        &mut self,
        object: &Resource,
        status: &Value,
        seen: &Answers,
        cx: &mut UnitContext<'_>,
    ) -> Flow<NextCheck> {
        let from = source_of(seen)?;
        let reported = cx.index.memory_mut().reported.entry(from.key(object.key())).or_default();
        if let Some(until) =
            reported.pending_since.map(|since| since + STATUS_DELAY_MAX).filter(|until| cx.now < *until)
        {
            return Ok(NextCheck::After(until - cx.now, Class::Retry));
        }
        let timeless = status.to_string().replace(&format!("{:.0}", self.time), "");
        let digest = BuildHasherDefault::<DefaultHasher>::default().hash_one(timeless).to_string();
        reported.address.take_if(|writes| writes.last + 2 * POLL_INTERVAL_MAX < cx.now);
        if let Some(writes) =
            reported.address.as_mut().filter(|writes| writes.count > 1 && writes.value == digest)
        {
            let text = format!(
                "another controller keeps replacing the status; if that is another kflare installation, give each its own {}",
                from.class_flags
            );
            let notice = Notice::of_source(Severity::Advisory, Reason::FieldConflict, Scope::All, text);
            writes.notice = Some(Box::new(notice.clone()));
            self.status.notices.push(notice);
            if let next @ NextCheck::After(..) = back_off(writes, object, seen, cx.now)? {
                return Ok(next);
            }
        }
        self.status.address = Some((digest, true));
        send(acts::status(from, object, status))
    }
}

/// Whether the object should have the finalizer. `None` leaves that as it is.
fn finalizer(
    from: &RouteSource,
    object: &Resource,
    view: &RoutingView,
    report: &Report,
    index: &Index,
) -> Option<bool> {
    let is_usable = |one: &Routed| match one.source.as_ref().and_then(|source| index.of(source)) {
        // A preview also shows the rules for a tunnel that it cannot read.
        Some(served) if index.is_preview() => {
            index.settings().is_partial
                || index.is_unsaid() && one.source == Some(TunnelSource::Default)
                || !served.was_never_ours()
        }
        served => served.and_then(ManagedTunnel::ours).is_some(),
    };
    let mut staying = view.exposed.iter().filter(|one| one.exposed.standing != RouteState::Going).peekable();
    if index.memory().rival.is_some() {
        return None;
    }
    if report.needs_finalizer || staying.peek().is_some() {
        let may_add = !object.is_deleting() && !is_observed(object);
        return (may_add && (report.needs_finalizer || staying.any(is_usable))).then_some(true);
    }
    // Routes get their hosts and their deletion policy from their Gateway, so it outlasts their records.
    let routes = index.children(object.key()).filter(|(.., row)| row.is_prepared);
    let are_routes_gone =
        || from.route.role != Role::Parent || index.view_of(routes).is_some_and(|view| index.has_left(&view));
    (from.is_prepared(object, &index.settings().config.sources) && index.has_left(view) && are_routes_gone())
        .then_some(false)
}

/// Prefers a problem in Cloudflare to one in the manifest, which the other conditions show.
fn first_blocking(notices: &[Notice]) -> Option<Progress> {
    let blocking = notices.iter().filter(|notice| notice.blocks_sync());
    blocking.min_by_key(|notice| matches!(notice, Notice::OfSource(..))).cloned().map(Progress::Blocked)
}

/// The progress of a route in one tunnel, and its notices.
fn progress(index: &Index, view: &RoutingView, one: &Routed, since: u64) -> (Progress, Vec<Notice>) {
    let served = one.source.as_ref().and_then(|source| index.of(source));
    let hosts = one.exposed.hosts.clone().unwrap_or_default();
    let mut notices = index.notices(view, served, &one.exposed, since);
    notices.extend(index.not_removed(&hosts));
    notices.extend(index.memory().rival.clone().map(Notice::Rival));
    notices.extend(
        served
            .filter(|served| served.ours().is_none() && !served.may_have_got_routes(since))
            .and_then(obstacle),
    );
    let is_written = one.exposed.standing == RouteState::Served
        && !index.awaits_login(&one.exposed)
        && !index.awaits_login_edit(&one.exposed)
        && served
            .is_some_and(|served| served.rules.at >= Some(since) && index.has_records(served, &hosts, since));
    let is_stuck = one.exposed.is_held() && one.is_prepared();
    let progress = match first_blocking(&notices) {
        Some(Progress::Blocked(Notice::OfSource(..))) if !is_written && !is_stuck => Progress::Pending,
        Some(blocked) => blocked,
        None if is_written => Progress::Done,
        None => Progress::Pending,
    };
    (progress, notices)
}

/// The reason why a tunnel has never got its rules.
fn obstacle(served: &ManagedTunnel) -> Option<Notice> {
    served.blocking_notice().or_else(|| served.rules.failure.clone().filter(|_| served.ours().is_none()))
}

/// The address of a tunnel whose rules kflare owns, and whether requests can pass through it.
fn readiness(index: &Index, selection: Selection) -> (Option<String>, Progress) {
    let served = match index.follow(&GATEWAYS, selection) {
        Destination::To(source) => index.of(&source),
        Destination::Nowhere(Some(why)) => return (None, Progress::Blocked(Notice::NotWritten(why))),
        _ => None,
    };
    let Some(served) = served else { return (None, Progress::Pending) };
    let is_available =
        if index.settings().config.connector.is_some() { served.is_connector_available } else { Some(true) };
    let starting = || Notice::ConnectorUnavailable("cloudflared has no available Pod".to_owned());
    let progress = match (obstacle(served), served.ours(), is_available) {
        (Some(notice), ..) => Progress::Blocked(notice),
        (_, Some(tunnel), _) if served.rules.is_deleted => {
            Progress::Blocked(Notice::TunnelDeleted(tunnel.name.clone()))
        }
        (_, Some(_), Some(true)) => Progress::Done,
        (_, Some(_), Some(false)) => Progress::Blocked(served.connector.clone().unwrap_or_else(starting)),
        _ => Progress::Pending,
    };
    (served.ours().map(|tunnel| tunnel_target(&tunnel.id)), progress)
}
