//! Chooses, for each object that asks for a host, the one cause that the metrics report.

use std::collections::BTreeMap;

use kinds::Reason;
use model::MemberId;

use crate::link::Link;
use crate::result::Affected;

/// The order of an object's causes. The first one that it has is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CauseOrder {
    /// What kflare could not write. Most other causes follow from that.
    Unwritten,
    /// The failure of a resource, which has the reason of its own condition.
    OfResource,
    /// Any other cause that belongs to the object, such as a missing Service.
    Own,
    /// That the object is new says least about what to do.
    NotReconciled,
    /// A cause that a whole zone, tunnel or load balancer shares must not hide an object's own.
    Shared,
    /// A Service that is scaled to zero fires no critical alert, and so must hide no cause that does.
    ScaledToZero,
}

impl CauseOrder {
    /// Places the outage of a link.
    pub(super) fn of(link: &Link, reason: Reason) -> Self {
        let is_of_resource = link.object.as_ref().is_some_and(|object| kinds::kind(object.kind).is_some());
        match reason {
            Reason::NoEndpoints => Self::ScaledToZero,
            _ if is_shared(reason) => Self::Shared,
            _ if is_of_resource => Self::OfResource,
            Reason::NotReconciled => Self::NotReconciled,
            _ => Self::Own,
        }
    }
}

/// Whether a whole zone, tunnel or load balancer shares this cause.
pub(super) const fn is_shared(reason: Reason) -> bool {
    matches!(
        reason,
        Reason::ZoneNotActive | Reason::ConnectorUnavailable | Reason::TunnelDown | Reason::NoHealthyPool
    )
}

/// The objects that have one kind of problem at one host.
pub(super) struct Causes<'h> {
    host: &'h str,
    by_object: BTreeMap<MemberId, (CauseOrder, Affected)>,
}

impl<'h> Causes<'h> {
    pub(super) const fn new(host: &'h str) -> Self {
        Self { host, by_object: BTreeMap::new() }
    }

    /// Adds a cause, unless the object has one already.
    pub(super) fn add(&mut self, object: &MemberId, reason: Reason, message: &str) {
        self.add_in_order(CauseOrder::Own, object, reason, message);
    }

    /// Adds a cause and returns it, unless the object has one that comes no later.
    pub(super) fn add_in_order(
        &mut self,
        order: CauseOrder,
        object: &MemberId,
        reason: Reason,
        message: &str,
    ) -> Option<&mut Affected> {
        if self.by_object.get(object).is_some_and(|(known, _)| *known <= order) {
            return None;
        }
        let (host, message) = (self.host.to_owned(), message.to_owned());
        let affected = Affected { object: object.clone(), host, reason, message, tunnel: None };
        Some(&mut self.by_object.entry(object.clone()).insert_entry((order, affected)).into_mut().1)
    }

    pub(super) fn into_vec(self) -> Vec<Affected> {
        self.by_object.into_values().map(|(_, affected)| affected).collect()
    }
}

#[cfg(test)]
mod tests {
    use kinds::Key;
    use kinds::Reason::{
        BackendUnavailable, NoEndpoints, NotReconciled, RuleSkipped, TunnelDown, ZoneNotReady,
    };
    use model::finding::Step;

    use super::*;
    use crate::state::Health;

    #[test]
    fn an_object_is_reported_with_the_cause_that_says_most() {
        for (kind, found, reported) in [
            ("Ingress", [TunnelDown, BackendUnavailable], BackendUnavailable),
            ("Ingress", [NoEndpoints, TunnelDown], TunnelDown),
            ("Ingress", [NotReconciled, BackendUnavailable], BackendUnavailable),
            ("Ingress", [TunnelDown, NotReconciled], NotReconciled),
            ("Ingress", [RuleSkipped, BackendUnavailable], RuleSkipped),
            ("DNSRecord", [TunnelDown, ZoneNotReady], ZoneNotReady),
        ] {
            let (object, mut causes) =
                (MemberId { kind, key: Key::new("default", "web") }, Causes::new("host"));
            for reason in found {
                let link = Link::of(Step::Route, &object, Health::down(reason, ""));
                causes.add_in_order(CauseOrder::of(&link, reason), &object, reason, "");
            }
            assert_eq!(
                Vec::from_iter(causes.into_vec().iter().map(|cause| cause.reason)),
                [reported],
                "{found:?}"
            );
        }
    }
}
