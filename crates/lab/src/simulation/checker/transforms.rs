//! Checks the ownership invariants of a zone's managed transforms: kflare switches only those that a resource lists,
//! takes over others' settings only by adoption, and resets them when their holder is deleted.

use harness::checker::claimants::{TRANSFORMS, holds_transforms, transform_holders};
use harness::checker::history::{History, UNDER_WAY, Versions, named_ids};
use harness::checker::object::{annotation, items, key};
use jiff::Timestamp;
use kinds::names;
use sandbox::cloudflare::{Change, OUT_OF_BAND};
use serde_json::Value;

use super::oracle::{MANAGED_TRANSFORM, listed};
use super::ownership::was_released;
use super::rules::{asks_for_deletion, by_kflare, recent};

fn enabled(state: Option<&Value>) -> &[Value] {
    state.map_or(&[], |state| items(state, "/enabled"))
}

/// Changes that no holder of the zone asked for.
pub(super) fn unmanaged_writes(facts: &History) -> Vec<String> {
    let is_asked_for = |change: &Change, is_exact: bool| {
        let (before, after) = (enabled(change.before.as_ref()), enabled(change.after.as_ref()));
        let turned_on = after.iter().filter(|id| is_exact && !before.contains(id)).map(|id| (id, true));
        let switched = before.iter().filter(|id| !after.contains(id)).map(|id| (id, false)).chain(turned_on);
        let lists_all = |resource: &Value| {
            switched.clone().all(|(id, is_on)| {
                listed(resource).any(|entry| entry["id"] == *id && entry["enabled"] == is_on)
            })
        };
        let mut holders = transform_holders(facts, change);
        holders.retain(|life| {
            facts.is_named_elsewhere(MANAGED_TRANSFORM, &change.id) || may_take(facts, life, &change.id)
        });
        let mut resources = recent(&holders, change.at, UNDER_WAY).into_iter();
        resources
            .any(|resource| lists_all(resource) || after.is_empty() && asks_for_deletion(facts, resource))
    };
    // A write repeats the transforms that were on when kflare read them, so it can undo a later edit.
    let raced = |change: &Change| is_asked_for(change, false) && facts.raced(change);
    let wrong = by_kflare(facts, TRANSFORMS).filter(|change| !is_asked_for(change, true) && !raced(change));
    wrong
        .map(|change| {
            let [before, after] = [&change.before, &change.after].map(|state| enabled(state.as_ref()));
            format!(
                "no resource asked to switch the transforms from {before:?} to {after:?} at {}",
                change.at
            )
        })
        .collect()
}

/// The last change of a zone's transforms before a time.
fn last_change<'f>(facts: &'f History, zone: &str, before: Timestamp) -> Option<&'f Change> {
    facts
        .changes
        .iter()
        .rfind(|change| change.object == TRANSFORMS && change.id == zone && change.at < before)
}

/// Whether the resource adopts, or no transform that was switched in the dashboard was on when it took the zone.
fn may_take(facts: &History, life: &Versions, zone: &str) -> bool {
    let Some(first) = life.versions.iter().find(|version| holds_transforms(&version.object, zone)) else {
        return false;
    };
    let is_foreign = |change: &Change| change.who == OUT_OF_BAND && change.after.is_some();
    let Some(foreign) = last_change(facts, zone, first.at).filter(|it| is_foreign(it)) else { return true };
    !annotation(&first.object, names::ADOPTION_POLICY).is_empty()
        || facts.could_miss(foreign.at, first.at)
        || life.was_edited(life.began(), first.at)
}

/// Follows the renames of a resource. Its successor has the zone before it is gone, and must reset it in its place.
fn last_holder<'f>(facts: &'f History, life: &'f Versions, zone: &str) -> &'f Versions {
    let successor = facts.of_kind(MANAGED_TRANSFORM).find(|other| {
        let then = life.ended().and_then(|end| other.at(end));
        then.is_some_and(|it| {
            key(it).0 == key(life.last()).0 && named_ids(MANAGED_TRANSFORM, it).contains(&zone)
        })
    });
    successor.map_or(life, |successor| last_holder(facts, successor, zone))
}

/// Resources that are gone, and left on what they had turned on.
pub(super) fn orphans(facts: &History) -> Vec<String> {
    let mut broken = Vec::new();
    for change in by_kflare(facts, TRANSFORMS).filter(|change| change.after.is_some()) {
        let is_later = |other: &&Change| other.object == TRANSFORMS && other.id == change.id;
        let mut later = facts.changes.iter().skip_while(|other| !std::ptr::eq(*other, change)).skip(1);
        let until = later.find(is_later).map_or(Timestamp::MAX, |next| next.at);
        let held_then = |life: &&Versions| {
            life.at(change.at).is_some_and(|resource| holds_transforms(resource, &change.id))
        };
        let left = transform_holders(facts, change)
            .into_iter()
            .filter(held_then)
            .map(|life| last_holder(facts, life, &change.id));
        let left = left.filter(|life| {
            life.ended().is_some_and(|ended| ended < until) && !was_released(facts, life, &change.id)
        });
        broken.extend(left.map(|life| format!("{} is gone, but did not reset the transforms", life.name())));
    }
    broken
}
