//! Records on kflare's Lease whether it serves any Gateway, the marks of published Gateways, and the holders of shared hosts.
//!
//! A later process that may not read Gateways could otherwise not tell their rules from leftovers, and would remove them.

use cf_api::budget::Class;
use kinds::Key;
use kinds::names::HOST_HOLDERS;
use kinds::names::gateway::{GATEWAY_MARKS, SERVES_GATEWAYS};
use model::{NextCheck, Outcome};

use super::step::{Flow, end, send};
use super::unit::{Unit, UnitContext};
use super::{Answers, ClusterQuery, ReconcileError, acts};
use crate::index::Index;
use crate::index::view::RoutingView;
use crate::source::gateway::objects::GATEWAY;
use crate::source::gateway::published_hosts;

pub(super) struct Marker {
    /// When to reconcile again once the write has succeeded.
    after_write: NextCheck,
}

impl Marker {
    pub(super) const fn new() -> Self {
        Self { after_write: NextCheck::Resync }
    }
}

impl Index {
    /// Reads the holders of shared hosts from the Lease, the first time. A preview needs them only if its `view` has such a host.
    pub(super) fn load_holders(&mut self, view: &RoutingView, seen: &Answers) -> Flow<()> {
        if self.memory().holders.routes.is_loaded || (self.is_preview() && view.shared_hosts.is_empty()) {
            return Ok(());
        }
        Ok(self
            .memory_mut()
            .holders
            .routes
            .load(seen.cluster(ClusterQuery::Lease)?)
            .map_err(ReconcileError::fault)?)
    }
}

/// Brings the marks in memory up to date, and returns when they next change by themselves.
fn update_marks(UnitContext { index, wakes, now, .. }: &mut UnitContext<'_>) -> NextCheck {
    if !index.watches(GATEWAY) || !index.is_synced() {
        return NextCheck::Resync;
    }
    if !index.memory().marks.is_empty() || !index.topology().publishers.0.is_empty() {
        let gateways = index.with_inputs(std::iter::empty(), |inputs| {
            Vec::from_iter(
                inputs.topology.all(GATEWAY).filter_map(|gateway| published_hosts(gateway, inputs)),
            )
        });
        for gateway in &gateways {
            index.update_marks(gateway, None, wakes);
            index.note_marked_hosts(gateway);
        }
    }
    let due = index.forget_deleted_gateways(*now);
    due.map_or(NextCheck::Resync, |due| NextCheck::After(due.saturating_sub(*now), Class::Drift))
}

impl Unit for Marker {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let annotations = seen.cluster(ClusterQuery::Lease)?;
        cx.index.memory_mut().marks.load(annotations).map_err(ReconcileError::fault)?;
        let next = update_marks(cx);
        let index = &*cx.index;
        let marks = index.memory().marks.annotation();
        let serves = index.rows(GATEWAY).any(|(_, row)| row.is_prepared).then_some("true");
        let holders = index.memory().holders.routes.annotation();
        let mut wanted = Vec::new();
        if index.watches(GATEWAY) {
            wanted.extend([(SERVES_GATEWAYS, serves), (GATEWAY_MARKS, marks.as_deref())]);
        }
        if index.memory().holders.routes.is_loaded {
            wanted.push((HOST_HOLDERS, holders.as_deref()));
        }
        let mut outdated = wanted.into_iter().filter(|(key, value)| annotations[*key].as_str() != *value);
        let Some(annotation) = outdated.next() else { return Ok(next) };
        self.after_write = if outdated.next().is_some() { NextCheck::Now(seen.class) } else { next };
        let lease = Key::new(&index.settings().config.namespace, index.settings().config.lease);
        send(acts::annotate_lease(&seen.member, lease, !annotations.is_null(), annotation))
    }

    fn absorb(&mut self, outcome: Outcome, seen: &Answers, _: &mut UnitContext<'_>) -> Flow<()> {
        match outcome {
            Outcome::Done(_) => end(self.after_write),
            outcome => Err(seen.failed(&outcome, "annotate the Lease").into()),
        }
    }
}
