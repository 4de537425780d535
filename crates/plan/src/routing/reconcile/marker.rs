//! Records on kflare's Lease whether it serves any Gateway.
//!
//! A later process that may not read Gateways could otherwise not tell their rules from leftovers, and would remove them.

use kinds::Key;
use kinds::names::gateway::SERVES_GATEWAYS;

use super::step::{Flow, end, send};
use super::unit::{Unit, UnitContext};
use super::{Answers, ClusterQuery, acts};
use crate::routing::source::gateway::objects::GATEWAY;
use crate::{NextCheck, Outcome};

pub(super) struct Marker;

impl Unit for Marker {
    fn decide(&mut self, seen: &Answers, UnitContext { index, .. }: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let wanted = index.rows(GATEWAY).any(|(_, row)| row.is_prepared).then_some("true");
        let annotations = seen.cluster(ClusterQuery::Lease)?;
        if annotations[SERVES_GATEWAYS].as_str() == wanted {
            return Ok(NextCheck::Resync);
        }
        let lease = Key::new(&index.config.namespace, index.config.lease);
        send(acts::annotate_lease(&seen.member, lease, !annotations.is_null(), (SERVES_GATEWAYS, wanted)))
    }

    fn absorb(&mut self, outcome: Outcome, seen: &Answers, _: &mut UnitContext<'_>) -> Flow<()> {
        match outcome {
            Outcome::Done(_) => end(NextCheck::Resync),
            outcome => Err(seen.failed(&outcome, "annotate the Lease").into()),
        }
    }
}
