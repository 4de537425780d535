//! The phases after a generated scenario. The operator must converge and stop writing. Then all resources are deleted,
//! which must leave no orphans.

use harness::checker::object::{annotation, key, path, ready, text};
use harness::checker::problems::Problems;
use harness::checker::visitors;
use harness::world::{ACCOUNT_ID, SECRET_NAME, Settled, TOKEN, TOKEN_KEY, World};
use jiff::SignedDuration;
use kinds::names::{self, ingress};
use sandbox::cloudflare::{Token, TokenStatus};
use serde_json::{Value, json};

use super::checker::{self, IdleCheck};
use super::generate::{SECOND_TOKEN, THIRD_TOKEN, secret_manifest};
use super::idle::{CALM, idle};

/// No faults, and tokens that work: the world must come to rest, tell the truth, and then write nothing.
pub(super) async fn quiet_phase(world: &mut World, is_repaired: bool) -> Problems {
    heal(world, is_repaired);
    let end = calm(world).await;
    let mut problems = Problems::default();
    problems.other.extend(restless(world, end, ""));
    problems.other.extend(checker::unexplained(world, false));
    look(world);
    let end = calm(world).await;
    problems.other.extend(restless(world, end, " after a look at everything"));
    problems.other.extend(checker::unexplained(world, true));
    problems.other.extend(checker::lies(world));
    problems.append(checker::unserved(world));
    problems.append(checker::duplicate_products(world));
    problems.other.extend(at_rest(world).await);
    problems.other.extend(Box::pin(visitors::disagreements(world, None)).await);
    problems
}

/// Lets time pass, and returns what was written meanwhile without an excuse.
async fn at_rest(world: &mut World) -> Vec<String> {
    // A refusal that no rule knows is tried again a few times. After that, it must be silent too.
    if world.resources().iter().any(|(_, object)| ready(object).1 == "TerminalError") {
        world.advance(operator::limits::REFUSAL_RETRIES.into_iter().sum()).await;
    }
    let (silence, mut problems) = (IdleCheck::begin(world), Vec::new());
    let idle = world.advance(idle(world)).await;
    if idle.writes.total() > 0 && !silence.is_excused() {
        problems.push(format!("at rest {:?} were made", idle.writes));
    }
    problems.extend(silence.broken(world).into_iter().map(|what| format!("at rest {what}")));
    problems
}

/// The same for a scenario about a DNSPublisher.
pub(super) async fn published_phase(world: &mut World) -> Problems {
    heal(world, false);
    calm(world).await;
    look(world);
    let end = calm(world).await;
    let mut problems = Problems::default();
    problems.other.extend(restless(world, end, ""));
    problems.other.extend(checker::unpublished(world));
    let writes = world.advance(idle(world)).await.writes;
    if writes.total() > 0 {
        problems.other.push(format!("at rest {writes:?} were made"));
    }
    problems.other.extend(Box::pin(visitors::disagreements(world, None)).await);
    problems.append(checker::broken_promises(world));
    problems
}

/// The same for a scenario about grants, which ends by deleting everything.
pub(super) async fn granted_phase(world: &mut World) -> Problems {
    heal(world, false);
    calm(world).await;
    look(world);
    let end = calm(world).await;
    let mut problems = Problems::default();
    problems.other.extend(restless(world, end, ""));
    problems.other.extend(checker::lies(world));
    problems.append(checker::unsettled(world));
    problems.other.extend(at_rest(world).await);
    problems.other.extend(Box::pin(visitors::disagreements(world, None)).await);
    let held = json!({ names::PAUSED: null, names::DELETION_POLICY: "delete" });
    patch_all(world, |_| Some(json!({ "metadata": { "annotations": held } })));
    delete_all(world);
    calm(world).await;
    problems.other.extend(hanging(world, |_| false));
    problems.append(checker::unsettled(world));
    problems.append(checker::broken_promises(world));
    problems
}

/// Ends the faults, makes the tokens work and starts the operator.
pub(super) fn heal(world: &mut World, is_repaired: bool) {
    world.disarm();
    world.kubernetes.faults().clear();
    world.cloudflare.faults().clear();
    world.cloudflare.set_token(TOKEN, Token::all(ACCOUNT_ID));
    for token in [SECOND_TOKEN, THIRD_TOKEN] {
        // Worlds that have no such token need none.
        let _ = world.cloudflare.set_token_status(token, TokenStatus::Active);
    }
    correct_slow_clock(world);
    if is_repaired {
        mend(world);
    }
    revive(world);
}

/// A grace period starts by the API server's clock and ends by the operator's, so a slow clock lengthens it.
fn correct_slow_clock(world: &mut World) {
    let lag = -world.jumps.iter().map(|(_, by)| *by).sum::<SignedDuration>();
    if lag.is_positive() && !world.options().operator.settings.rename_grace.is_zero() {
        world.jump(lag);
    }
}

/// Makes the operator read every object, because nothing else shows what others did in Cloudflare.
pub(super) fn look(world: &mut World) {
    patch_all(world, |_| Some(json!({ "metadata": { "annotations": { names::RECONCILE_AT: "quiet" } } })));
    if world.options().ingress.is_some()
        && world.options().drift_interval.is_none_or(|interval| interval > CALM)
    {
        // At the hosts of Ingresses a process looks when it begins, and with each drift check.
        world.crash();
        world.start();
    }
}

/// Comes to rest, if it can; with how that ended, and the time in which it should have changed nothing any more.
pub(super) async fn calm(world: &mut World) -> (Settled, IdleCheck) {
    world.settle().await;
    world.advance(CALM).await;
    let silence = IdleCheck::begin(world);
    (world.settle().await, silence)
}

/// What is wrong with a world that finds no rest. What keeps failing may be tried again for ever, but then that is all that
/// is written.
fn restless(world: &World, (settled, silence): (Settled, IdleCheck), when: &str) -> Vec<String> {
    if settled.quiet {
        return vec![];
    }
    if !silence.is_excused() {
        return vec![format!("the quiet phase does not come to rest{when}")];
    }
    let noise = silence.broken(world).into_iter();
    noise.map(|what| format!("the quiet phase does not come to rest{when}: {what}")).collect()
}

/// Puts right what people left broken in Kubernetes.
pub(super) fn mend(world: &World) {
    // Secrets that no account needs do no harm, and an account that is gone needs no patch.
    let _ = world.kubernetes.apply(secret_manifest(SECRET_NAME, &[(TOKEN_KEY, TOKEN)]));
    let _ = world.kubernetes.apply(secret_manifest("second-token", &[("token", SECOND_TOKEN)]));
    patch_all(world, |object| {
        let is_paused = !annotation(object, names::PAUSED).is_empty();
        is_paused.then(|| json!({ "metadata": { "annotations": { names::PAUSED: null } } }))
    });
    patch_all(world, |object| {
        let is_choosy = path(object, "/spec/allowedNamespaces").is_some();
        is_choosy.then(|| json!({ "spec": { "allowedNamespaces": null } }))
    });
    let held = [names::PAUSED, names::DELETION_POLICY, ingress::PROXY_SSL_VERIFY, ingress::CONNECT_TIMEOUT];
    let held = held.into_iter().chain([ingress::HTTP2_ORIGIN]).map(|key| (key.to_owned(), Value::Null));
    let whole = json!({ "metadata": { "annotations": held.collect::<serde_json::Map<_, _>>() } });
    for one in routing(world) {
        let (namespace, name) = key(&one);
        // One that went with an earlier patch needs none.
        let _ = world.kubernetes.patch(text(&one, "/kind"), Some(&namespace), &name, whole.clone());
    }
}

/// The objects of other kinds on which kflare may put a finalizer.
pub(super) fn routing(world: &World) -> Vec<Value> {
    ["Ingress", "Gateway", "HTTPRoute"].map(|kind| world.kubernetes.list(kind)).concat()
}

pub(super) fn patch_all(world: &World, patch: impl Fn(&Value) -> Option<Value>) {
    for (kind, object) in world.resources() {
        if let Some(patch) = patch(&object) {
            let (namespace, name) = key(&object);
            // An object that went with an earlier patch needs none.
            let _ = world.kubernetes.patch(kind, Some(&namespace), &name, patch);
        }
    }
}

/// Everything is deleted, parents first: nothing may hang and nothing may be left.
pub(super) async fn end_phase(world: &mut World) -> Problems {
    mend(world);
    calm(world).await;
    delete_all(world);
    calm(world).await;
    // An invalid deletion policy blocks the deletion of the resource and of those it depends on. So does a 403, because
    // kflare cannot confirm that the object is deleted; the condition message explains how to release the resource.
    let waits = |object: &Value| ["InvalidDeletionPolicy", "InUse"].contains(&ready(object).1);
    let mut problems = hanging(world, |object| is_stuck(world, object) || waits(object));
    for _ in kinds::KINDS {
        if world.resources().is_empty() {
            break;
        }
        patch_all(world, |object| {
            let is_known = ["", "delete", "retain"].contains(&annotation(object, names::DELETION_POLICY));
            let is_lost = is_stuck(world, object);
            let policy =
                if is_lost { Some("retain") } else { checker::is_guarded(world, object).then_some("delete") };
            let is_due = policy.is_some() || !is_known;
            is_due.then(|| json!({ "metadata": { "annotations": { names::DELETION_POLICY: policy } } }))
        });
        // What hangs keeps its parents, which can only say then what they hang for.
        calm(world).await;
    }
    problems.extend(hanging(world, |_| false));
    problems.extend(protected_secrets(world));
    let unserved = checker::unserved(world);
    problems.extend(unserved.other);
    let left = routing(world).into_iter().filter(|one| !checker::cannot_be_deleted(world, one));
    problems.extend(left.map(|one| format!("{} {} hangs", text(&one, "/kind"), key(&one).1)));
    problems.extend(checker::orphans(world));
    Problems { safety: unserved.safety, other: problems }
}

/// After hosts have moved, kflare must agree with the edge about them, and a prune of everything must finish.
pub(super) async fn moved_phase(world: &mut World) -> Problems {
    let other = Box::pin(visitors::disagreements(world, None)).await;
    let mut problems = Problems { safety: harness::checker::left_open(world), other };
    // A deleted DNSPublisher leaves its records, which would keep their logins.
    for service in world.kubernetes.list("Service") {
        let (namespace, name) = key(&service);
        let _ = world.kubernetes.delete("Service", Some(&namespace), &name);
    }
    calm(world).await;
    delete_all(world);
    calm(world).await;
    // A parent starts to wait only once its children are gone.
    for _ in kinds::KINDS {
        if !world.resources().iter().any(|(_, resource)| checker::waits_for_data(world, resource)) {
            break;
        }
        let confirmation = json!({ "metadata": { "annotations": { names::DELETION_POLICY: "delete" } } });
        patch_all(world, |resource| checker::waits_for_data(world, resource).then(|| confirmation.clone()));
        calm(world).await;
    }
    problems.safety.extend(checker::unconfirmed_deletions(world));
    problems.other.extend(hanging(world, |_| false));
    problems
        .other
        .extend(routing(world).iter().map(|one| format!("{} {} hangs", text(one, "/kind"), key(one).1)));
    problems
}

pub(super) fn delete_all(world: &World) {
    for (kind, object) in world.resources() {
        let (namespace, name) = key(&object);
        // Objects that went with an earlier deletion are no failure.
        let _ = world.kubernetes.delete(kind, Some(&namespace), &name);
    }
    for one in routing(world) {
        let (namespace, name) = key(&one);
        let _ = world.kubernetes.delete(text(&one, "/kind"), Some(&namespace), &name);
    }
}

/// True when only the deletion policy `retain` can let a resource go.
pub(super) fn is_stuck(world: &World, object: &Value) -> bool {
    checker::lost_its_zone(world, object) || checker::is_undeletable(world, object)
}

pub(super) fn hanging(world: &World, is_right: impl Fn(&Value) -> bool) -> Vec<String> {
    let left = world.resources().into_iter().filter(|(_, object)| !is_right(object));
    left.map(|(kind, object)| {
        let (_, reason, message) = ready(&object);
        format!("{kind} {} hangs: {reason} {message}", text(&object, "/metadata/name"))
    })
    .collect()
}

/// The deletions that have not finished, apart from those that only `retain` can end, and the parents that wait for them.
pub(super) fn hanging_without_cause(world: &World) -> Vec<String> {
    let (mut accepted, mut others): (Vec<_>, Vec<_>) = world
        .resources()
        .into_iter()
        .map(|(_, resource)| resource)
        .partition(|resource| is_stuck(world, resource));
    while let Some(child) = accepted.pop() {
        let (namespace, name) = key(&child);
        let title = format!("{} {namespace}/{name}", text(&child, "/kind"));
        accepted.extend(
            others.extract_if(.., |parent| ready(parent).1 == "InUse" && ready(parent).2.contains(&title)),
        );
    }
    hanging(world, |resource| !others.contains(resource))
}

/// Secrets that are still kept from being deleted although no account needs them.
fn protected_secrets(world: &World) -> Vec<String> {
    let is_ours = |finalizer: &Value| finalizer == names::TOKEN_PROTECTION_FINALIZER;
    let secrets = world.kubernetes.list("Secret").into_iter();
    secrets
        .filter(|secret| secret["metadata"]["finalizers"].as_array().into_iter().flatten().any(is_ours))
        .map(|secret| format!("Secret {} is still protected", text(&secret, "/metadata/name")))
        .collect()
}

fn revive(world: &mut World) {
    if !world.is_running() {
        world.crash();
        world.start();
    }
}
