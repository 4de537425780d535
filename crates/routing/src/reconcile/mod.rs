//! Decides every step of a routing reconcile: what to read, what to send, and what to report.
//!
//! # Flow
//! The operator calls [`Reconcile::decide`] and performs the [`NextStep`] that it returns. It passes the answer to a read to
//! [`Answers::fold`] and the outcome of a write to [`Reconcile::absorb`], then decides again. [`Reconcile::report`] ends
//! the reconcile. Each call updates the `Index` and collects its [`Effects`], including the units to queue.
//!
//! | Unit | One per | Module | Job |
//! |---|---|---|---|
//! | `Tunnel` | tunnel | `tunnel`, `previous_tunnels` | Finds or creates the default tunnel; releases unused tunnels |
//! | `HostZones` | account | `zones` | Lists the account's zones |
//! | `TunnelRules` | tunnel | `rules`, `takeover` | Replaces the tunnel's list of rules |
//! | `AffectedTunnels` | operator | `index::affected` | Queues the rules of the tunnels that an edit concerns, and reads nothing |
//! | `HostRecords` | zone | `records` | Writes the CNAME and ownership TXT record of each host |
//! | `PeerTunnels` | account | `peer_tunnels` | Queues the zones when a tunnel that may get or lose hosts goes up or down |
//! | `Route` | route | `status` or `conditions`; `progress`, `remains` | Writes the finalizer, the status and Events |
//! | `Logins` | operator | `logins` | Creates, changes and deletes the AccessApplications of `kflare.dev/login` |
//! | `GatewayMarker` | operator | `marker` | Records whether any Gateway is served, the marks of published ones, and the holders of shared hosts |
//!
//! A unit asks [`Answers`] for what it needs. If that has not been read yet, `?` returns the read as the next step, and
//! the unit runs again with the answer.
//!
//! The decisions are built from these steps:
//!
//! ```text
//! select         route + classes                -> whether it is served, and through which tunnel
//! expose         route + Services               -> its hosts, paths and origins
//! assemble       all routes + live rules        -> the tunnel's ordered rule list
//! change         live configuration + rule list -> the configuration to write
//! desired_hosts  all routes                     -> the desired DNS state of each host
//! Handover       hosts being renamed or moved   -> the old rules and records to keep for now
//! plan_zone      live records + desired hosts   -> the DNS writes, each with its proof of ownership
//! ```

pub mod acts;
mod conditions;
mod error;
mod events;
mod gateway_tunnel;
mod logins;
mod marker;
mod observed;
mod peer_tunnels;
mod previous_tunnels;
mod progress;
mod records;
mod registration;
mod remains;
mod rules;
mod status;
mod step;
mod takeover;
mod tunnel;
mod unit;
mod unserved;
mod zones;

use std::time::Duration;

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::Key;
use model::limits::{CREATE_COMPLETES_WITHIN, PREDECESSOR_RECHECK, READS_MAY_LAG};
use model::{Act, MemberId, NextCheck, Outcome, Projection, Request};

pub use self::error::ReconcileError;
pub use self::observed::{
    ALL_TUNNELS_PAGE, Access, Answer, Answers, ClusterQuery, Endpoint, NO_CONFIGURATION, Query, RegistryStage,
};
pub(crate) use self::observed::{PAGE, RECORDS_PAGE};
pub use self::step::{Flow, NextStep};
use self::step::{end, may_land};
use self::unit::Unit;
pub use self::unit::{Effects, UnitContext};
use crate::index::ManagedTunnel;
use crate::source::RouteSource;
use crate::source::interface::StatusForm;
use crate::types::Moment;

/// Returns when to try again, if a unit may not run now.
#[must_use]
pub fn postponement(of: Projection, cx: &UnitContext<'_>) -> Option<NextCheck> {
    match of {
        _ if cx.index.is_passive() => Some(NextCheck::Forget),
        Projection::Tunnel | Projection::GatewayMarker => None,
        // Acquiring the Lease queues the tunnels, which in turn queue this unit.
        _ if !cx.holds_old_lease => Some(NextCheck::Wait),
        // A route still reports that another controller is running.
        Projection::Route(_) => None,
        _ if cx.index.memory().rival.is_some() => Some(NextCheck::After(PREDECESSOR_RECHECK, Class::Retry)),
        _ => None,
    }
}

/// One reconcile of a routing unit, other than a connector.
pub struct Reconcile {
    /// The answers to its reads so far.
    pub observed: Answers,
    began: Moment,
    unit: Option<Box<dyn Unit>>,
    /// The step that beginning or the last write has already determined.
    next: Option<NextStep>,
}

impl Reconcile {
    /// Takes the snapshot for a reconcile.
    pub fn begin(
        of: Projection,
        place: &Key,
        class: Class,
        time: Timestamp,
        cx: &mut UnitContext<'_>,
    ) -> Self {
        fn boxed(unit: impl Unit + 'static) -> Box<dyn Unit> {
            Box::new(unit)
        }
        let unit = match (postponement(of, cx), of) {
            (Some(next), _) => end(next),
            (None, Projection::Tunnel) => Ok(boxed(tunnel::Tunnel::new(place))),
            (None, Projection::GatewayMarker) => Ok(boxed(marker::Marker::new())),
            (None, Projection::Logins) => logins::Logins::begin(cx).map(boxed),
            (None, Projection::Route(_)) => {
                Ok(match RouteSource::of_member(&of.member(place.clone())).map(|from| &from.status) {
                    Some(StatusForm::Conditions(reporter)) => {
                        boxed(conditions::Conditions::new(*reporter, time))
                    }
                    _ => boxed(status::Status::default()),
                })
            }
            (None, Projection::HostZones) => zones::Zones::begin(&place.name, cx).map(boxed),
            (None, Projection::TunnelRules) => rules::Rules::begin(&place.name, class, cx).map(boxed),
            (None, Projection::AffectedTunnels) => {
                cx.index.wake_affected_tunnels(cx.wakes);
                end(NextCheck::Forget)
            }
            (None, Projection::HostRecords) => {
                records::Records::begin(&place.name, class, time, cx).map(boxed)
            }
            (None, Projection::PeerTunnels) => Ok(boxed(peer_tunnels::PeerTunnels::new(&place.name, time))),
            // These have loops of their own.
            (None, Projection::Connector | Projection::Registry) => end(NextCheck::Forget),
        };
        let (unit, next) = unit.map_or_else(|step| (None, Some(step)), |unit| (Some(unit), None));
        Self { observed: Answers::new(of.member(place.clone()), class), began: cx.now, unit, next }
    }

    /// Returns the next step.
    pub fn decide(&mut self, cx: &mut UnitContext<'_>) -> NextStep {
        match (self.next.take(), &mut self.unit) {
            (Some(step), _) => step,
            (None, Some(unit)) => {
                let flow = unit.decide(&self.observed, cx);
                if matches!(flow, Err(NextStep::Send(_))) {
                    self.observed.forget_records();
                }
                flow.map_or_else(|step| step, |next| NextStep::Done(Ok(next)))
            }
            (None, None) => NextStep::Done(Ok(NextCheck::Forget)),
        }
    }

    /// Applies the outcome of the write that `decide` returned.
    pub fn absorb(&mut self, act: Act, outcome: Outcome, cx: &mut UnitContext<'_>) {
        if matches!(act.request, Request::Cloudflare { .. }) && may_land(&outcome) {
            cx.index.memory_mut().unanswered.insert(self.observed.member.clone(), cx.now);
        }
        // The request can hold thousands of rules.
        drop(act);
        self.next = self.unit.as_mut().and_then(|unit| unit.absorb(outcome, &self.observed, cx).err());
    }

    /// Restricts the reconcile to the write that is being sent, so that its unit can run again meanwhile. Returns its new
    /// name in the work queue, or `None` if the unit must wait for the write.
    pub fn detach(&mut self, cx: &mut UnitContext<'_>) -> Option<MemberId> {
        self.unit.as_mut()?.detach(cx)
    }

    /// Stores the result of the reconcile, and returns when to run the next one.
    pub fn report(
        mut self,
        mut done: Result<NextCheck, ReconcileError>,
        cx: &mut UnitContext<'_>,
    ) -> NextCheck {
        if let Some(unit) = &mut self.unit {
            unit.report(&mut done, cx);
        }
        let (member, failure) =
            (&self.observed.member, done.as_ref().err().map(|error| error.message.clone()));
        let next = done.unwrap_or_else(|error| error.again);
        cx.effects.warnings.extend(failure.clone());
        let writes = [Projection::TunnelRules, Projection::HostRecords].map(Projection::name);
        if writes.contains(&member.kind) {
            // Every edit of a route leads here, and these units already wait to take many edits at once.
            cx.index.wake_logins(cx.wakes);
        }
        if let Some(predicted) = &mut cx.index.memory_mut().predicted {
            predicted.errors.remove(member);
            predicted.errors.extend(failure.map(|failure| (member.clone(), failure)));
            return next;
        }
        if writes.contains(&member.kind) { self.after_unanswered(next, cx) } else { next }
    }

    /// Schedules one more reconcile after a write that got no response. Such a write can take effect late and undo the
    /// work of a later reconcile, so the state is checked again once that is no longer possible.
    fn after_unanswered(&self, next: NextCheck, cx: &mut UnitContext<'_>) -> NextCheck {
        const WINDOW: Duration = CREATE_COMPLETES_WITHIN.saturating_add(READS_MAY_LAG);
        let (index, member) = (&mut *cx.index, &self.observed.member);
        // The previous process may have exited with such a write in flight.
        let first = *index.memory_mut().first_reconcile.get_or_insert(self.began);
        let inherited = index.memory().served.values().any(ManagedTunnel::is_inherited).then_some(first);
        let sent = index.memory().unanswered.get(member).copied().max(inherited);
        let until =
            sent.map(|sent| sent + WINDOW).filter(|until| self.began < *until && next != NextCheck::Forget);
        let mut has_ended = until.is_none() && index.memory_mut().unanswered.remove(member).is_some();
        if member.kind == Projection::HostRecords.name()
            && let Some(seen) = index.memory_mut().records.get_mut(member.key.name.as_str())
            && (until.is_none() || first + WINDOW <= self.began)
        {
            has_ended |= std::mem::take(&mut seen.may_inherit_a_write);
        }
        if has_ended {
            index.wake_unreferenced_tunnels(cx.wakes);
            index.wake_routes([], cx.wakes);
        }
        match (next, until.map(|until| until.saturating_sub(cx.now))) {
            (NextCheck::Drift, Some(left)) => NextCheck::After(left, Class::Drift),
            (NextCheck::After(pause, class), Some(left)) => NextCheck::After(pause.min(left), class),
            (next, _) => next,
        }
    }
}
