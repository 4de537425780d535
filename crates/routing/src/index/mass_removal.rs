//! Guards against mass deletion of tunnel rules and DNS records caused by an incomplete view of the cluster.
//!
//! A rule or record is also deleted when no route lists its host, but an incomplete list of routes looks the same.
//! Such a removal is always confirmed by an uncached list. A large one is confirmed again after a delay.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use model::MemberId;
use model::limits::{
    DERIVED_DELETES_MIN, DERIVED_DELETES_SHARE, MASS_REMOVAL_CONFIRM_DELAY, NEW_GATEWAY_DELAY,
};

use super::view::RoutingView;
use crate::types::{ANY_ROUTES, Moment};

/// Whether deleting `derived` of the `standing` existing items must first be confirmed by a second full list.
pub(crate) const fn needs_relist(standing: usize, derived: usize) -> bool {
    derived >= DERIVED_DELETES_MIN && derived.saturating_mul(DERIVED_DELETES_SHARE) > standing
}

/// The removal of the rules or records of hosts that no route lists.
#[derive(Clone, Debug)]
pub(crate) struct Removal {
    hosts: BTreeSet<String>,
    /// How long it waits, if at all.
    delay: Option<Duration>,
}

impl Removal {
    /// Returns `None` if there are no hosts. A removal after a class was deleted is large, since it may be recreated.
    /// The hosts of detached routes need no confirmation.
    pub(crate) fn of(mut hosts: BTreeSet<String>, standing: usize, view: &RoutingView) -> Option<Self> {
        let inferred = hosts.difference(&view.withdrawn).count();
        let is_class_gone = inferred > 0 && view.is_class_gone || !hosts.is_disjoint(&view.without_class);
        let is_large = is_class_gone || needs_relist(standing, inferred);
        hosts.retain(|host| !view.withdrawn.contains(host) || view.awaited.contains(host));
        let delay = is_large
            .then_some(MASS_REMOVAL_CONFIRM_DELAY)
            .or((!hosts.is_disjoint(&view.awaited)).then_some(NEW_GATEWAY_DELAY));
        (!hosts.is_empty()).then_some(Self { hosts, delay })
    }
}

/// The large removals that await confirmation: when each unit first planned its removal, and the hosts in it.
#[derive(Debug, Default)]
pub(crate) struct PendingRemovals(BTreeMap<MemberId, (Moment, BTreeSet<String>)>);

/// The time that a large removal must still wait.
#[derive(Debug)]
pub(crate) struct Delay {
    pub(crate) left: Duration,
    /// The warning to log when the wait begins.
    pub(crate) warning: Option<String>,
}

impl PendingRemovals {
    /// Notes the removal that a unit plans now. Returns `None` if it may proceed. A different removal waits anew.
    pub(crate) fn delay(&mut self, unit: &MemberId, removal: Option<&Removal>, now: Moment) -> Option<Delay> {
        let before = self.0.remove(unit);
        let (hosts, delay) = (&removal?.hosts, removal?.delay?);
        let since = before.filter(|(_, known)| known == hosts).map(|(since, _)| since);
        let left = (since.unwrap_or(now) + delay).checked_sub(now).filter(|left| !left.is_zero())?;
        self.0.insert(unit.clone(), (since.unwrap_or(now), hosts.clone()));
        let warning =
            || format!("delaying a large removal of {} hosts to list {ANY_ROUTES} again", hosts.len());
        Some(Delay { left, warning: (since.is_none() && delay == MASS_REMOVAL_CONFIRM_DELAY).then(warning) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ten_and_more_than_half_are_read_again() {
        let cases =
            [(9, 9), (10, 10), (19, 10), (20, 10), (21, 10), (100, 50), (100, 51), (0, 0), (5, usize::MAX)];
        let expected = [false, true, true, false, false, false, true, false, true];
        assert_eq!(cases.map(|(standing, derived)| needs_relist(standing, derived)), expected);
    }

    #[test]
    fn a_large_removal_waits_once_and_again_if_its_hosts_change() {
        let (mut pending, unit) =
            (PendingRemovals::default(), MemberId { kind: "unit", key: kinds::Key::default() });
        let mut delay = |hosts: usize, at: u64| {
            let removal = Removal::of(
                (0..hosts).map(|host| host.to_string()).collect(),
                hosts,
                &RoutingView::default(),
            );
            let delay = pending.delay(&unit, removal.as_ref(), Duration::from_secs(at))?;
            Some((delay.left.as_secs(), delay.warning.is_some()))
        };
        let delays =
            [(9, 0), (10, 0), (10, 20), (11, 30), (11, 90), (11, 91)].map(|(hosts, at)| delay(hosts, at));
        assert_eq!(
            delays,
            [None, Some((60, true)), Some((40, false)), Some((60, true)), None, Some((60, true))]
        );
    }
}
