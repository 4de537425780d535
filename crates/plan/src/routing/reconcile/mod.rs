//! Decides every step of an Ingress reconcile: what to read, what to send, and what to report.
//!
//! # Flow
//! The operator calls [`Reconcile::decide`] and performs the [`NextStep`] that it returns. It passes the answer to a read to
//! [`Answers::fold`] and the outcome of a write to [`Reconcile::absorb`], then decides again. [`Reconcile::report`] ends
//! the reconcile. Each call updates the [`Index`] and collects its [`Effects`], including the units to queue.
//!
//! | Unit | One per | Module | Job |
//! |---|---|---|---|
//! | `Tunnel` | tunnel | `tunnel` | Finds or creates the default tunnel; releases unused Tunnels |
//! | `HostZones` | account | `zones` | Lists the account's zones |
//! | `TunnelRules` | tunnel | `rules`, `takeover` | Replaces the tunnel's list of rules |
//! | `HostRecords` | zone | `records`, `batches` | Writes the CNAME and ownership TXT record of each host |
//! | `Owner` | owner | `status` or `conditions`; `progress`, `remains` | Writes the finalizer, the status and Events |
//! | `GatewayMarker` | operator | `marker` | Records whether any Gateway is served |
//!
//! A unit asks [`Answers`] for what it needs. If that has not been read yet, `?` returns the read as the next step, and
//! the unit runs again with the answer.

mod batches;
mod conditions;
mod error;
mod marker;
mod observed;
mod progress;
mod records;
mod registration;
mod remains;
mod rules;
mod status;
mod takeover;
mod tunnel;
mod zones;

use std::time::Duration;

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Key, Resource};

pub use self::error::ReconcileError;
pub use self::observed::{
    Access, Answer, Answers, ClusterQuery, Endpoint, NO_CONFIGURATION, Query, RegistryStage,
};
use super::index::tunnels::ManagedTunnel;
use super::index::view::RoutingView;
use super::index::{Index, Moment, Resources, TunnelSource, Wakes};
use super::mass_removal::Removal;
use super::source::{RouteSource, StatusForm};
use crate::audit::ChangeRecord;
use crate::limits::{CATCH_UP_DELAY, CREATE_COMPLETES_WITHIN, PREDECESSOR_RECHECK, READS_MAY_LAG};
use crate::model::unit::Projection;
use crate::{Act, Event, MemberId, NextCheck, Outcome, Request};

/// The next step of a reconcile.
#[derive(Debug)]
pub enum NextStep {
    /// Read this.
    Read(Query),
    /// Send this write.
    Send(Box<Act>),
    /// The reconcile has ended.
    Done(Result<NextCheck, ReconcileError>),
}

impl<E: Into<ReconcileError>> From<E> for NextStep {
    fn from(error: E) -> Self {
        Self::Done(Err(error.into()))
    }
}

/// A value, or the step that must be performed instead of going on.
pub type Flow<T> = Result<T, NextStep>;

/// Ends the reconcile from within a function that returns a value.
const fn end<T>(next: NextCheck) -> Flow<T> {
    Err(NextStep::Done(Ok(next)))
}

fn send<T>(act: Act) -> Flow<T> {
    Err(NextStep::Send(Box::new(act)))
}

/// The state that a reconcile decides from, other than its own reads.
pub struct UnitContext<'a> {
    /// The state of the Ingress controller.
    pub index: &'a mut Index,
    /// The cached resources.
    pub resources: &'a dyn Resources,
    /// Whether a resource is being reconciled right now.
    pub is_running: &'a dyn Fn(&MemberId) -> bool,
    /// Whether this process holds the Lease of STRRL's ingress controller, or does not need it.
    pub holds_old_lease: bool,
    /// The current time.
    pub now: Moment,
    /// The units and resources to queue.
    pub wakes: &'a mut Wakes,
    /// The output for the operator to publish.
    pub effects: &'a mut Effects,
}

/// The output of a reconcile, other than its writes.
#[derive(Debug, Default)]
pub struct Effects {
    /// The entries for the change log.
    pub changes: Vec<ChangeRecord>,
    /// The Events for the owner being reconciled, each with its object.
    pub events: Vec<(Resource, Event)>,
    /// Whether they are news even if equal Events exist, as when a problem ends or returns.
    pub may_repeat_events: bool,
    /// The warnings to log.
    pub warnings: Vec<String>,
    /// The number of paths being served, once a tunnel's rules are in sync.
    pub served_paths: Option<usize>,
    /// Whether another writer has replaced a tunnel's rules once more.
    pub is_overwritten: bool,
    /// The ID of a zone in which kflare has deleted records, so that DNSRecords may get their names.
    pub freed_zone: Option<String>,
}

/// The decisions of one kind of unit.
trait Unit: Send {
    /// Returns when to reconcile again, or the step to perform first.
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck>;

    /// Applies the outcome of the last write.
    fn absorb(&mut self, _: Outcome, _: &Answers, _: &mut UnitContext<'_>) -> Flow<()> {
        Ok(())
    }

    /// See [`Reconcile::detach`].
    fn detach(&mut self, _: &mut UnitContext<'_>) -> Option<MemberId> {
        None
    }

    /// Stores the result for the reconciles of Ingresses. May replace it.
    fn report(&mut self, _: &mut Result<NextCheck, ReconcileError>, _: &mut UnitContext<'_>) {}
}

/// One reconcile of a unit of the Ingress controller, other than a connector.
pub struct Reconcile {
    /// The answers to its reads so far.
    pub observed: Answers,
    began: Moment,
    unit: Option<Box<dyn Unit>>,
    /// The step that beginning or the last write has already determined.
    next: Option<NextStep>,
}

impl Reconcile {
    /// Takes the snapshot for a reconcile. Returns `None` for a connector that may run, which has its own steps.
    pub fn begin(
        of: Projection,
        place: &Key,
        class: Class,
        time: Timestamp,
        cx: &mut UnitContext<'_>,
    ) -> Option<Self> {
        fn boxed(unit: impl Unit + 'static) -> Box<dyn Unit> {
            Box::new(unit)
        }
        let unit = match of {
            _ if cx.index.is_passive() => end(NextCheck::Forget),
            Projection::Tunnel => Ok(boxed(tunnel::Tunnel::new(place))),
            Projection::GatewayMarker => Ok(boxed(marker::Marker)),
            // Acquiring the Lease queues the tunnels, which in turn queue this unit.
            _ if !cx.holds_old_lease => end(NextCheck::Wait),
            Projection::Owner(_) => {
                Ok(match RouteSource::of_member(&of.member(place.clone())).map(|from| &from.status) {
                    Some(StatusForm::Conditions(reporter)) => {
                        boxed(conditions::Conditions::new(*reporter, time))
                    }
                    _ => boxed(status::Status::default()),
                })
            }
            _ if cx.index.rival.is_some() => end(NextCheck::After(PREDECESSOR_RECHECK, Class::Retry)),
            Projection::HostZones => zones::Zones::begin(&place.name, cx).map(boxed),
            Projection::TunnelRules => rules::Rules::begin(&place.name, class, cx).map(boxed),
            Projection::HostRecords => records::Records::begin(&place.name, class, cx).map(boxed),
            Projection::Connector => return None,
            Projection::Registry => end(NextCheck::Forget),
        };
        let (unit, next) = unit.map_or_else(|step| (None, Some(step)), |unit| (Some(unit), None));
        Some(Self { observed: Answers::new(of.member(place.clone()), class), began: cx.now, unit, next })
    }

    /// Returns the next step.
    pub fn decide(&mut self, cx: &mut UnitContext<'_>) -> NextStep {
        match (self.next.take(), &mut self.unit) {
            (Some(step), _) => step,
            (None, Some(unit)) => {
                unit.decide(&self.observed, cx).map_or_else(|step| step, |next| NextStep::Done(Ok(next)))
            }
            (None, None) => NextStep::Done(Ok(NextCheck::Forget)),
        }
    }

    /// Applies the outcome of the write that `decide` returned.
    pub fn absorb(&mut self, act: Act, outcome: Outcome, cx: &mut UnitContext<'_>) {
        if matches!(act.request, Request::Cloudflare { .. }) && may_land(&outcome) {
            cx.index.unanswered.insert(self.observed.member.clone(), cx.now);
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
        if let Some(predicted) = &mut cx.index.predicted {
            predicted.errors.remove(member);
            predicted.errors.extend(failure.map(|failure| (member.clone(), failure)));
            return next;
        }
        let writes = [Projection::TunnelRules, Projection::HostRecords].map(Projection::name);
        if writes.contains(&member.kind) { self.after_unanswered(next, cx) } else { next }
    }

    /// Schedules one more reconcile after a write that got no response. Such a write can take effect late and undo the
    /// work of a later reconcile, so the state is checked again once that is no longer possible.
    fn after_unanswered(&self, next: NextCheck, cx: &mut UnitContext<'_>) -> NextCheck {
        const WINDOW: Duration = CREATE_COMPLETES_WITHIN.saturating_add(READS_MAY_LAG);
        let (index, member) = (&mut *cx.index, &self.observed.member);
        // The previous process may have exited with such a write in flight.
        let first = *index.first_reconcile.get_or_insert(self.began);
        let inherited = index.served.values().any(ManagedTunnel::is_inherited).then_some(first);
        let sent = index.unanswered.get(member).copied().max(inherited);
        let until =
            sent.map(|sent| sent + WINDOW).filter(|until| self.began < *until && next != NextCheck::Forget);
        let mut has_ended = until.is_none() && index.unanswered.remove(member).is_some();
        if member.kind == Projection::HostRecords.name()
            && let Some(seen) = index.records.get_mut(member.key.name.as_str())
            && (until.is_none() || first + WINDOW <= self.began)
        {
            has_ended |= std::mem::take(&mut seen.may_inherit_a_write);
        }
        if has_ended {
            index.wake_unreferenced_tunnels(cx.wakes);
            index.wake_owners([], cx.wakes);
        }
        match (next, until.map(|until| until.saturating_sub(cx.now))) {
            (NextCheck::Drift, Some(left)) => NextCheck::After(left, Class::Drift),
            (NextCheck::After(pause, class), Some(left)) => NextCheck::After(pause.min(left), class),
            (next, _) => next,
        }
    }
}

impl UnitContext<'_> {
    /// Ends the reconcile while STRRL's ingress controller may still be writing.
    fn wait_for_predecessor(&mut self, seen: &Answers) -> Flow<()> {
        if self.index.config.flags.is_none() {
            // Without a default tunnel, STRRL's ingress controller serves other Ingresses and shares no tunnel with kflare.
            return Ok(());
        }
        if self.index.config.observes_only {
            // Observing is meant to run beside the other controller.
            return Ok(());
        }
        if !self.holds_old_lease {
            return end(NextCheck::Fault(None));
        }
        let rival = seen.cluster(ClusterQuery::Predecessor)?.as_str().map(str::to_owned);
        if self.index.rival != rival {
            self.effects.warnings.extend(rival.iter().map(|name| {
                format!("STRRL's ingress controller is still running; routing changes are paused until Deployment {name} is scaled to 0")
            }));
            self.index.rival.clone_from(&rival);
            self.index.wake_owners([], self.wakes);
            self.index.wake_tunnels(self.wakes);
        }
        rival.map_or(Ok(()), |_| end(NextCheck::After(PREDECESSOR_RECHECK, Class::Retry)))
    }

    /// See [`Index::awaits_finalizers`].
    fn wait_for_finalizers(&mut self, of: Projection, id: &str, view: &RoutingView) -> Flow<()> {
        let waits = self.index.awaits_finalizers(of.member(Key::new("", id)), view);
        if waits { end(NextCheck::After(CATCH_UP_DELAY, Class::User)) } else { Ok(()) }
    }

    /// Ends the reconcile unless a removal that no Ingress asked for may proceed. `at` is the change counter of the
    /// snapshot.
    fn confirm(&mut self, removal: Option<&Removal>, at: u64, seen: &Answers) -> Flow<()> {
        // A preview works only from the objects that it was given, and a delay would not change its result.
        let removal = removal.filter(|_| !self.index.is_preview());
        if removal.is_some() && seen.cluster(ClusterQuery::IsCacheCurrent(at))? != true {
            return end(NextCheck::After(CATCH_UP_DELAY, Class::Retry));
        }
        let Some(delay) = self.index.pending_removals.delay(&seen.member, removal, self.now) else {
            return Ok(());
        };
        self.effects.warnings.extend(delay.warning);
        end(NextCheck::After(delay.left, Class::Retry))
    }

    /// Whether this tunnel is no longer managed, or a running reconcile of its Tunnel may be deleting it. That
    /// reconcile may have checked for Ingresses before the current ones appeared. Any later one sees them and waits.
    fn may_be_deleting(&self, tunnel: &str) -> bool {
        match self.index.source_of(tunnel) {
            // In a preview, all Ingresses are known from the start.
            _ if self.index.is_preview() => false,
            Some(TunnelSource::Tunnel(key)) => {
                let member = MemberId { kind: PARAMETERS_KIND, key: key.clone() };
                self.resources.is_going(&member) && (self.is_running)(&member)
            }
            source => source.is_none(),
        }
    }
}

/// Whether a write that did not report success may still take effect.
fn may_land(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::Unknown(_))
        || matches!(outcome, Outcome::Refused(error) if error.may_have_happened())
}
