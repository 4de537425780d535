//! Checks the ownership invariants of rules and entry points: kflare writes only the rules of its resources, one at a
//! time, and leaves neither a rule nor an empty managed entry point behind.

use std::collections::{BTreeMap, BTreeSet};

use harness::checker::claimants::TRANSFORMS;
use harness::checker::history::{History, UNDER_WAY, Versions, before, named_ids};
use harness::checker::object::{annotation, is_going, key};
use harness::scenario::resource_ref;
use jiff::Timestamp;
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::request_log::Line;
use serde_json::Value;

use super::oracle::{MANAGED_PHASE, RuleModel};
use super::ownership::was_released;
use super::products::{is_cascade, json};

/// The changes of rules in the history. A move is an update.
const RULE: ObjectKind = ObjectKind::Product("rule");
const ENTRY_POINT: ObjectKind = ObjectKind::Product("ruleset");

/// Whether this module or `transforms` checks the object, instead of the checks that go by claimed IDs.
pub(super) fn covers(object: ObjectKind) -> bool {
    [RULE, ENTRY_POINT, TRANSFORMS].contains(&object)
}

/// The changes that kflare made to such objects, apart from their deletion with a zone.
pub(super) fn by_kflare(facts: &History, object: ObjectKind) -> impl Iterator<Item = &Change> {
    let changes =
        facts.changes.iter().filter(move |change| change.object == object && change.who != OUT_OF_BAND);
    changes.filter(|change| !is_cascade(facts, change))
}

/// The resources that ever had the ref of the rule that changed, in either spelling of their kind, or that
/// asked to adopt it.
pub(super) fn owners<'f>(facts: &'f History, change: &Change) -> Vec<&'f Versions> {
    let has_ref = |life: &&Versions| {
        let (namespace, name) = key(life.last());
        let spellings = [life.kind.clone(), life.kind.to_lowercase()];
        spellings.iter().any(|kind| json(change)["ref"] == resource_ref(kind, &namespace, &name))
            || life.versions.iter().any(|version| annotation(&version.object, names::ADOPT_ID) == change.id)
    };
    facts.lives.values().filter(|life| RuleModel::is_rule_kind(&life.kind)).filter(has_ref).collect()
}

/// The versions of these resources in the last seconds before a write.
pub(super) fn recent<'f>(lives: &[&'f Versions], at: Timestamp, seconds: i64) -> Vec<&'f Value> {
    let versions = lives.iter().flat_map(|life| life.between(before(at, seconds), at));
    versions.filter(|version| !version.is_last).map(|version| &*version.object).collect()
}

/// Whether a resource is being deleted, and its policy is to delete its object.
pub(super) fn asks_for_deletion(facts: &History, resource: &Value) -> bool {
    // For a rule, the annotation counts only with the label that names the adopted rule.
    let is_adopted = annotation(resource, names::ADOPTED) == "true"
        && (RuleModel::of(resource).is_none() || resource["metadata"]["labels"][names::RULE_ID].is_string());
    let is_default = !facts.keeps_by_default && !is_adopted;
    let policy = annotation(resource, names::DELETION_POLICY);
    is_going(resource) && (policy == "delete" || policy.is_empty() && is_default)
}

/// Writes to rules and entry points that no resource asked for.
pub(super) fn unmanaged_writes(facts: &History) -> Vec<String> {
    let is_removal = |change: &&Change| {
        change.kind == ChangeKind::Delete
            && [MANAGED_PHASE, sandbox::cloudflare::ACCOUNT_PHASE]
                .iter()
                .any(|phase| json(change)["phase"] == *phase)
    };
    let (removals, others): (Vec<_>, Vec<_>) = by_kflare(facts, ENTRY_POINT).partition(is_removal);
    let mut wrong: Vec<&Change> =
        others.into_iter().filter(|change| change.kind != ChangeKind::Create).collect();
    // The API cannot delete an entry point on the condition that it is still empty.
    let lost_the_race = |change: &Change| {
        let is_with = |removal: &&Change| removal.at == change.at && removal.zone_id == change.zone_id;
        change.kind == ChangeKind::Delete
            && removals.iter().any(is_with)
            && facts.made(&change.id).is_some_and(|made| facts.could_miss(made, change.at))
    };
    let is_asked_for = |change: &Change| {
        let mut resources = recent(&owners(facts, change), change.at, UNDER_WAY).into_iter();
        resources.any(|resource| change.kind != ChangeKind::Delete || asks_for_deletion(facts, resource))
    };
    wrong.extend(by_kflare(facts, RULE).filter(|change| !is_asked_for(change) && !lost_the_race(change)));
    let shown = |change: &Change| {
        format!("no resource asked for a write ({:?}, {}): {}", change.kind, change.at, json(change))
    };
    wrong.into_iter().map(shown).collect()
}

/// Requests that replace a ruleset, which would drop the rules that others added since it was read.
pub(super) fn replacements(requests: &[Line]) -> Vec<String> {
    let replacing = requests.iter().filter(|line| line.method == "PUT" && line.route.contains("/rulesets"));
    replacing.map(|line| format!("an entry point is replaced at {}: {}", line.at, line.path)).collect()
}

/// Rules that outlived a resource which should have deleted them. This uses the history, because most runs end with
/// the deletion of the zone.
pub(super) fn orphans(facts: &History) -> Vec<String> {
    let mut broken = Vec::new();
    for made in
        facts.changes.iter().filter(|change| change.object == RULE && change.kind == ChangeKind::Create)
    {
        let is_deletion = |change: &&Change| change.id == made.id && change.kind == ChangeKind::Delete;
        let deleted = facts.changes.iter().find(is_deletion).map_or(Timestamp::MAX, |change| change.at);
        let owners = owners(facts, made);
        // A create may take effect after its resource is gone.
        let span = |life: &Versions| (life.began(), life.ended().unwrap_or(Timestamp::MAX));
        let maker = owners.iter().filter(|life| life.began() <= made.at).map(|life| span(life)).max();
        let maker = maker.filter(|_| made.who != OUT_OF_BAND);
        let knew_it = |life: &Versions| {
            maker == Some(span(life))
                || life
                    .versions
                    .iter()
                    .any(|version| named_ids(&life.kind, &version.object).contains(&&*made.id))
        };
        let left =
            owners.iter().filter(|life| life.ended().is_some_and(|ended| ended < deleted) && knew_it(life));
        let left = left.filter(|life| !was_released(facts, life, &made.id));
        broken.extend(left.map(|life| format!("{} is gone, but left its rule {}", life.name(), made.id)));
    }
    broken.extend(
        emptied(facts).map(|change| format!("kflare left the managed entry point empty at {}", change.at)),
    );
    broken
}

/// The deletions by kflare that left a zone without managed rules, because its entry point stayed.
fn emptied(facts: &History) -> impl Iterator<Item = &Change> {
    let mut zones: BTreeMap<&str, (BTreeSet<&str>, Option<&Change>)> = BTreeMap::new();
    let changes = facts.changes.iter().filter(|change| json(change)["phase"] == MANAGED_PHASE);
    for change in changes.filter(|change| !is_cascade(facts, change)) {
        let (rules, emptying) = zones.entry(&change.zone_id).or_default();
        match change.kind {
            ChangeKind::Create if change.object == RULE => drop(rules.insert(&change.id)),
            ChangeKind::Delete => drop(rules.remove(change.id.as_str())),
            _ => {}
        }
        *emptying =
            (change.object == RULE && rules.is_empty() && change.who != OUT_OF_BAND).then_some(change);
    }
    zones.into_values().filter_map(|(_, emptying)| emptying)
}
