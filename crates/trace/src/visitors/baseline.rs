//! Separates what new manifests change for visitors from what kflare would do without them, such as correcting drift.

use std::collections::{BTreeMap, BTreeSet};

use super::change::{Effect, VisitorChange, VisitorsView};
use super::visit::Moment;

/// Returns the changes that the manifests cause, and those that happen either way.
///
/// - `planned` leads from Cloudflare's present state to the state with the manifests.
/// - `pending` leads from the present state to the baseline, which is the state that the cluster's own manifests ask for.
/// - `relative` leads from the baseline to the state with the manifests. It also has the changes that need no write, as when a
///   manifest makes an edit in the dashboard permanent.
#[must_use]
pub fn split_by_cause(
    present: Moment<'_>,
    planned: VisitorsView,
    pending: &VisitorsView,
    mut relative: VisitorsView,
) -> (VisitorsView, VisitorsView) {
    // The baseline assumes that each create succeeds, but nobody loses a host that was never served.
    let mut is_unserved = BTreeMap::new();
    relative.changes.retain(|change| {
        let is_loss = [Effect::Down, Effect::Withdrawn].contains(&change.effect) && !change.is_mail;
        !is_loss
            || !*is_unserved
                .entry(change.host.clone())
                .or_insert_with(|| present.has_yet_to_serve(&change.host))
    });
    let pending_changes = BTreeSet::from_iter(pending.changes.iter().map(VisitorChange::key));
    let relative_changes = BTreeSet::from_iter(relative.changes.iter().map(VisitorChange::key));
    let (mut own, mut anyway) = (VisitorsView::default(), VisitorsView::default());
    for change in planned.changes {
        match (relative_changes.contains(&change.key()), pending_changes.contains(&change.key())) {
            (true, _) => {}
            (false, true) => anyway.changes.push(change),
            (false, false) => own.changes.push(change),
        }
    }
    own.changes.extend(relative.changes);
    own.changes.sort();
    let is_new = |host: &_| pending.unjudged.binary_search(host).is_err();
    let unjudged = BTreeSet::from_iter(planned.unjudged.into_iter().chain(relative.unjudged));
    (own.unjudged, anyway.unjudged) = unjudged.into_iter().partition(is_new);
    let named = BTreeSet::from_iter(relative.people.iter().map(|person| person.address.as_str()));
    anyway.people =
        planned.people.into_iter().filter(|person| !named.contains(person.address.as_str())).collect();
    (anyway.protected, own.protected) = planned
        .protected
        .into_iter()
        .partition(|(policy, _)| !relative.protected.iter().any(|(edited, _)| edited == policy));
    (own.people, own.retained, own.backends) = (relative.people, relative.retained, relative.backends);
    (own, anyway)
}
