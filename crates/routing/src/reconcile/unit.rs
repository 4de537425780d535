//! Defines the interface of a unit, and the state and checks that all units share.

use cf_api::budget::Class;
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource};
use model::audit::ChangeRecord;
use model::limits::{CATCH_UP_DELAY, PREDECESSOR_RECHECK};
use model::resources::Resources;
use model::{Event, MemberId, NextCheck, Outcome, Projection};

use super::error::ReconcileError;
use super::observed::{Answers, ClusterQuery};
use super::step::{Flow, end};
use crate::index::view::RoutingView;
use crate::index::{Index, Removal, TunnelSource};
use crate::types::{Moment, Wakes};

/// The state that a reconcile decides from, other than its own reads.
pub struct UnitContext<'a> {
    /// The state of routing.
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
    /// The Events for the route being reconciled, each with its object.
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
    /// The name of the default tunnel, if it has just become known or is another tunnel now.
    pub new_tunnel: Option<String>,
}

/// The decisions of one kind of unit.
pub(super) trait Unit: Send {
    /// Returns when to reconcile again, or the step to perform first.
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck>;

    /// Applies the outcome of the last write.
    fn absorb(&mut self, _: Outcome, _: &Answers, _: &mut UnitContext<'_>) -> Flow<()> {
        Ok(())
    }

    /// See `Reconcile::detach`.
    fn detach(&mut self, _: &mut UnitContext<'_>) -> Option<MemberId> {
        None
    }

    /// Stores the result for the reconciles of routes. May replace it.
    fn report(&mut self, _: &mut Result<NextCheck, ReconcileError>, _: &mut UnitContext<'_>) {}
}

impl UnitContext<'_> {
    /// Ends the reconcile while STRRL's ingress controller may still be writing.
    pub(super) fn wait_for_predecessor(&mut self, seen: &Answers) -> Flow<()> {
        if self.index.settings().config.flags.is_none() {
            // Without a default tunnel, STRRL's ingress controller serves other Ingresses and shares no tunnel with kflare.
            return Ok(());
        }
        if self.index.settings().config.observes_only {
            // Observing is meant to run beside the other controller.
            return Ok(());
        }
        if !self.holds_old_lease {
            return end(NextCheck::Fault(None));
        }
        let rival = seen.cluster(ClusterQuery::Predecessor)?.as_str().map(str::to_owned);
        if self.index.memory().rival != rival {
            self.effects.warnings.extend(rival.iter().map(|name| {
                format!("STRRL's ingress controller is still running; routing changes are paused until Deployment {name} is scaled to 0")
            }));
            self.index.memory_mut().rival.clone_from(&rival);
            self.index.wake_routes([], self.wakes);
            self.index.wake_tunnels(self.wakes);
        }
        rival.map_or(Ok(()), |_| end(NextCheck::After(PREDECESSOR_RECHECK, Class::Retry)))
    }

    /// See [`Index::awaits_finalizers`].
    pub(super) fn wait_for_finalizers(&mut self, of: Projection, id: &str, view: &RoutingView) -> Flow<()> {
        let waits = self.index.awaits_finalizers(of.member(Key::new("", id)), view);
        if waits { end(NextCheck::After(CATCH_UP_DELAY, Class::User)) } else { Ok(()) }
    }

    /// Ends the reconcile unless a removal that no route asked for may proceed. `at` is the change counter of the
    /// snapshot.
    pub(super) fn confirm(&mut self, removal: Option<&Removal>, at: u64, seen: &Answers) -> Flow<()> {
        // A preview works only from the objects that it was given, and a delay would not change its result.
        let removal = removal.filter(|_| !self.index.is_preview());
        if removal.is_some() && seen.cluster(ClusterQuery::IsCacheCurrent(at))? != true {
            return end(NextCheck::After(CATCH_UP_DELAY, Class::Retry));
        }
        let Some(delay) = self.index.memory_mut().pending_removals.delay(&seen.member, removal, self.now)
        else {
            return Ok(());
        };
        self.effects.warnings.extend(delay.warning);
        end(NextCheck::After(delay.left, Class::Retry))
    }

    /// Whether this tunnel is no longer managed, or a running reconcile of its Tunnel may be deleting it. That
    /// reconcile may have checked for routes before the current ones appeared. Any later one sees them and waits.
    pub(super) fn may_be_deleting(&self, tunnel: &str) -> bool {
        match self.index.source_of(tunnel) {
            // In a preview, all routes are known from the start.
            _ if self.index.is_preview() => false,
            Some(TunnelSource::Tunnel(key)) => {
                let member = MemberId { kind: TUNNEL_KIND, key: key.clone() };
                self.resources.is_going(&member) && (self.is_running)(&member)
            }
            source => source.is_none(),
        }
    }
}
