//! The phases after a generated scenario with two clusters. Both must stop writing. Then one is torn down, which must not
//! harm the other. Then that is lost, and a cluster with its manifests must get everything back.

use std::collections::{BTreeMap, BTreeSet};

use harness::checker::excuses::Excuse;
use harness::checker::history::{History, named_ids};
use harness::checker::object::{annotation, is_going, is_ready, key, ready, text};
use harness::checker::problems::Problems;
use harness::checker::visitors;
use harness::scenario::forget;
use harness::world::{ClusterSpec, FIRST_CLUSTER, World};
use kinds::names;
use sandbox::cloudflare::OUT_OF_BAND;
use sandbox::kubernetes::Status;
use serde_json::{Value, json};

use super::checker;
use super::generate::SECOND_CLUSTER;
use super::idle::CALM;
use super::phases::{calm, delete_all, hanging_without_cause, heal, look, patch_all};

/// The longest chain of resources that wait for each other: a route, its Worker, its storage, and their zone.
const PARENTS_MAX: usize = 4;

pub(super) async fn run(world: &mut World, seed: u64) -> Result<Problems, Status> {
    let mut both = [FIRST_CLUSTER, SECOND_CLUSTER].map(ClusterSpec::named);
    both.rotate_left(usize::from(seed.is_multiple_of(2)));
    let [leaving, staying] = &both;
    converge(world, &both).await?;
    let mut problems = Problems::default();
    problems.other.extend(written_at_rest(world).await);
    problems.other.extend(Box::pin(visitors::disagreements(world, None)).await);
    // While it is stopped, it cannot repair what the other one breaks.
    world.crash();
    let before = faults(world);
    world.enter(leaving)?;
    let standbys = names_of(world, |resource| ready(resource).1 == "Standby");
    patch_all(world, |_| {
        Some(json!({ "metadata": { "annotations": { names::DELETION_POLICY: "delete" } } }))
    });
    delete_all(world);
    calm(world).await;
    let waiting = &standbys & &names_of(world, is_going);
    // A parent starts to wait only once its children are gone.
    for _ in 0..PARENTS_MAX {
        if !world.resources().iter().any(|(_, it)| waits_for_another_cluster(world, it)) {
            break;
        }
        let retain = json!({ "metadata": { "annotations": { names::DELETION_POLICY: "retain" } } });
        patch_all(world, |it| waits_for_another_cluster(world, it).then(|| retain.clone()));
        calm(world).await;
    }
    problems.other.extend(hanging_without_cause(world));
    world.crash();
    world.enter(staying)?;
    let new = (&faults(world) - &before).into_iter();
    let new = new.filter(|fault| !is_freed_tunnel(world, fault) && !is_overwritten(fault, &waiting));
    let (unnoticed, new): (BTreeSet<_>, BTreeSet<_>) = new.partition(|fault| is_lost_position(world, fault));
    world.start();
    look(world);
    calm(world).await;
    let lasting = if unnoticed.is_empty() { unnoticed } else { &unnoticed & &faults(world) };
    problems
        .other
        .extend(new.union(&lasting).map(|fault| format!("after the teardown of the other cluster: {fault}")));
    world.crash();
    // A parent whose deletion waits is no longer in Git.
    if world.resources().iter().any(|(_, it)| is_going(it)) {
        return Ok(problems);
    }
    problems.append(checker::drawn_promises(world));
    // It may have left the registry already. Otherwise it may name another object for a resource than this cluster does.
    let _ = Box::pin(forget(world, &leaving.name)).await;
    let (held, manifests): (_, Vec<_>) =
        (held(world), world.backup().into_iter().filter_map(as_in_git).collect());
    world.enter(&ClusterSpec { is_stopped: true, ..ClusterSpec::named("rebuilt") })?;
    for manifest in manifests {
        // An edit can lead to an Ingress that could not be created that way.
        let _ = world.restore(vec![manifest]);
    }
    world.start();
    calm(world).await;
    let now = self::held(world);
    for ((kind, id), (namespace, name)) in held.iter().filter(|(object, _)| !now.contains_key(object)) {
        let found = world.kubernetes.get(kind, Some(namespace), name).unwrap_or_default();
        if !waits_for_unready(world, &found) {
            problems
                .other
                .push(format!("the rebuilt {kind} {namespace}/{name} lacks {id}: {:?}", ready(&found)));
        }
    }
    Ok(problems)
}

/// The current cluster's resources that pass a test, as the checkers name them.
fn names_of(world: &World, test: impl Fn(&Value) -> bool) -> BTreeSet<String> {
    let name = |(kind, resource): (&str, Value)| {
        let (namespace, name) = key(&resource);
        format!("{kind} {namespace}/{name}")
    };
    world.resources().into_iter().filter(|(_, resource)| test(resource)).map(name).collect()
}

/// A stopped operator cannot take a tunnel that has become free.
pub(super) fn is_freed_tunnel(world: &World, fault: &str) -> bool {
    Excuse::FreedTunnel.covers(fault == checker::NOT_TAKEN && !world.is_running())
}

/// Nor can it report that a rule is gone which was not its own.
pub(super) fn is_lost_position(world: &World, fault: &str) -> bool {
    Excuse::LostPosition.covers(fault.ends_with(checker::NO_ANCHOR) && !world.is_running())
}

/// A parent that was Ready before the rebuild is reported itself. One that was not may have served only through its status.
pub(super) fn waits_for_unready(world: &World, resource: &Value) -> bool {
    let kind = ready(resource).1.strip_suffix("NotReady");
    let is_blamed = |(other_kind, other): &(&str, Value)| {
        let is_named = ready(resource).2.contains(&key(other).1);
        kind.is_some_and(|kind| other_kind.ends_with(kind)) && is_named && !is_ready(other)
    };
    Excuse::UnreadyParent.covers(world.resources().iter().any(is_blamed))
}

/// A standby whose deletion waits writes its own spec, once the writer has been silent for long enough.
fn is_overwritten(fault: &str, waiting: &BTreeSet<String>) -> bool {
    Excuse::WaitingDeletion
        .covers(waiting.iter().any(|name| fault.starts_with(&format!("{name} is Ready, but its "))))
}

/// Ends the faults of these clusters, and lets them read everything again. The last one is then the current one.
pub(super) async fn converge(world: &mut World, clusters: &[ClusterSpec]) -> Result<(), Status> {
    for prepare in [|world: &mut World| heal(world, true), look] {
        for cluster in clusters {
            world.enter(cluster)?;
            prepare(world);
        }
        calm(world).await;
    }
    Ok(())
}

/// Whether a deletion says that it waits for another cluster, and such a cluster has a resource of the kind that it names.
pub(super) fn waits_for_another_cluster(world: &World, resource: &Value) -> bool {
    let message = ready(resource).2;
    let mut others = world.clusters().filter(|other| other.name != world.name);
    if message.contains("the deletion waits, because") && message.contains("kflare clusters forget") {
        return Excuse::HeldElsewhere.covers(others.any(|other| !other.is_running()));
    }
    let Some((_, held)) = message.split_once("would destroy or break ") else { return false };
    Excuse::HeldElsewhere.covers(others.flat_map(World::resources).any(|(kind, _)| held.starts_with(kind)))
}

pub(super) async fn written_at_rest(world: &mut World) -> Option<String> {
    let since = world.clock.now();
    world.advance(CALM).await;
    let change = History::of(world).changes.into_iter().find(|it| it.at > since && it.who != OUT_OF_BAND)?;
    Some(format!(
        "two clusters at rest changed {:?} from {:?} to {:?}",
        change.object,
        change.before.map(|it| it.to_string()),
        change.after.map(|it| it.to_string())
    ))
}

/// What is not as the current cluster says.
fn faults(world: &World) -> BTreeSet<String> {
    checker::lies(world).into_iter().chain(checker::unserved(world).all()).collect()
}

/// The objects of the resources that are Ready, or that lack only a secret that Cloudflare shows once.
fn held(world: &World) -> BTreeMap<(&'static str, String), (String, String)> {
    let is_held =
        |it: &Value| is_ready(it) || it["kind"] == "AccessServiceToken" && ready(it).2.contains("only once");
    let all = world
        .resources()
        .into_iter()
        .filter(|(_, it)| is_held(it) && annotation(it, names::MANAGEMENT_POLICY) != "observe");
    all.filter_map(|(kind, it)| Some(((kind, (*named_ids(kind, &it).first()?).to_owned()), key(&it))))
        .collect()
}

fn is_state(annotation: &str) -> bool {
    [
        names::ADOPTED,
        names::CREATING,
        names::DELETING,
        names::TUNNEL_TAKEN,
        names::KEPT_HOSTS,
        names::RECONCILE_AT,
    ]
    .contains(&annotation)
}

/// Removes from an object what kflare wrote, and drops an object that it generated.
fn as_in_git(mut object: Value) -> Option<Value> {
    let label = kinds::kind(text(&object, "/kind")).and_then(kinds::Kind::adoption_label);
    // A wrong `adopt-id` or adoption policy has no effect on a resource that has an object, but a new resource would obey it.
    let is_wrong =
        !named_ids(text(&object, "/kind"), &object).contains(&annotation(&object, names::ADOPT_ID));
    let is_invalid = !annotation(&object, names::ADOPTION_POLICY).starts_with("adopt");
    let is_dropped = |key: &str| {
        is_state(key) || is_wrong && key == names::ADOPT_ID || is_invalid && key == names::ADOPTION_POLICY
    };
    // Of two resources for one zone's settings, the older one wins.
    let is_spare = ready(&object).1 == "AlreadyConfigured";
    let metadata = &mut object["metadata"];
    metadata["finalizers"].take();
    metadata["labels"].as_object_mut().into_iter().for_each(|all| all.retain(|key, _| Some(&**key) != label));
    metadata["annotations"].as_object_mut().into_iter().for_each(|all| all.retain(|key, _| !is_dropped(key)));
    (metadata["ownerReferences"].is_null() && !is_spare && object["kind"] != "Lease").then_some(object)
}

#[test]
fn a_waiting_deletion_excuses_only_the_fields_of_its_own_object() {
    let waiting = BTreeSet::from(["Queue default/a".to_owned()]);
    assert!(is_overwritten(
        "Queue default/a is Ready, but its deliveryDelay is 5 in Cloudflare, not 0",
        &waiting
    ));
    assert!(!is_overwritten("Queue default/a is Ready, but queue jobs does not exist", &waiting));
    assert!(!is_overwritten(
        "Queue default/b is Ready, but its deliveryDelay is 5 in Cloudflare, not 0",
        &waiting
    ));
}
