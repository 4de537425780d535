//! Invariant checkers for simulated runs. They read the change histories and request logs of both simulated APIs and
//! the objects in Kubernetes, and are independent of the `plan` crate.

mod access;
mod access_model;
mod account;
mod backoff;
mod clusters;
mod deletions;
mod gateway_model;
mod idle;
mod ingress;
mod ingress_model;
mod known_limits;
mod leaks;
mod oracle;
mod ownership;
mod paused;
mod products;
mod ready;
mod reasons;
mod rules;
mod settings;
mod status;
mod tenants;
mod traffic;
mod transforms;

#[cfg(test)]
mod exemption_tests;
#[cfg(test)]
mod tests;

use serde_json::Value;

pub(super) use self::gateway_model::OWN;
pub(super) use self::idle::IdleCheck;
pub(super) use self::known_limits::KnownLimits;
pub(super) use self::leaks::SECRET_MARKER;
use self::oracle::Subject;
pub(super) use self::oracle::{
    Draw, INBOX, INPUT_NAME, LIST, MANAGED_TRANSFORM, MODELS, Model, Planned, RULE_MODELS, RuleModel,
    SETTINGS_MODELS, SettingsModel, TRANSFORMS, UNBALANCED, config_map, redirects_manifest, ref_of, secret,
};
use super::generate::{GeneratedWorld, JUMPS};
use super::history::History;
use super::object::{self, text};
use crate::world::{FIRST_CLUSTER, World, violations};

/// Faults after which a watch may tell nothing, until it is opened anew. Those that name no method hit watches, too.
const HANGS_WATCHES: [&str; 3] = ["watch-stale", "fault kubernetes timeout-", "fault kubernetes slow-body"];

/// Every promise that is broken at any time, in words; none when all is well. The world must keep its history.
#[must_use]
pub fn promises(world: &World) -> Vec<String> {
    always_promised(world, &History::of(world))
}

fn always_promised(world: &World, facts: &History) -> Vec<String> {
    assert!(world.options().history, "without its history a world shows nothing");
    let mut broken = leaks::exposed(world);
    if has_several_clusters(world) {
        // The checks below would take the writes of another cluster for writes that no resource asked for.
        broken.extend(clusters::trespasses(world));
        broken.extend(world.clusters().flat_map(|it| leaks::in_history(it, &History::of(it))));
        broken.extend(violations(&world.cloudflare));
        return broken;
    }
    broken.extend(ownership::unmanaged_writes(facts));
    broken.extend(products::unmanaged_writes(world, facts));
    broken.extend(rules::unmanaged_writes(world, facts));
    broken.extend(rules::replacements(&world.cloudflare.log().lines()));
    broken.extend(transforms::unmanaged_writes(world, facts));
    broken.extend(leaks::in_history(world, facts));
    broken.extend(status::regressed(facts));
    broken.extend(status::repeated_events(facts));
    broken.extend(traffic::refused(facts));
    broken.extend(access::opened(world, facts));
    broken.extend(violations(&world.cloudflare));
    broken
}

fn has_several_clusters(world: &World) -> bool {
    world.name != FIRST_CLUSTER || world.clusters().count() > 1
}

/// The protected requests that any write left open, or with several clusters, the writes to what another one holds.
/// [`promises`] includes them.
pub(crate) fn left_open(world: &World) -> Vec<String> {
    match has_several_clusters(world) {
        true => clusters::trespasses(world),
        false => access::opened(world, &History::of(world)),
    }
}

/// Objects that were made twice: an identical one beside another, or more at a place than were ever wanted there. Where
/// commits may be late, an extra one may stand for a while.
#[must_use]
pub fn doubled(world: &World, late_commits: bool) -> Vec<String> {
    let facts = History::of(world);
    let lists = late_commits.then(|| ownership::lists(world));
    let mut broken = ownership::duplicates(&facts, lists.as_deref(), world.clock.now());
    if !has_several_clusters(world) {
        broken.extend(ownership::surplus(&facts, late_commits));
    }
    if !late_commits {
        broken.extend(products::duplicates(world, &facts));
    }
    broken
}

/// The same for a drawn world, of which more is promised over all its time.
pub(super) fn drawn_promises(world: &World, drawn: &GeneratedWorld) -> Vec<String> {
    let facts = History::of(world);
    let mut broken = always_promised(world, &facts);
    let late_commits = drawn.has("fault cf late-commit");
    let lists = late_commits.then(|| ownership::lists(world));
    broken.extend(ownership::duplicates(&facts, lists.as_deref(), world.clock.now()));
    broken.extend(ownership::surplus(&facts, late_commits || clock_was_wrong(drawn)));
    broken.extend(deletions::collateral(world, &facts));
    broken.extend(settings::unmanaged_writes(world, &facts));
    let watches_hang = watches_may_hang(drawn);
    broken.extend(paused::forbidden_writes(&facts, watches_hang));
    broken.extend(status::changed_while_paused(&facts, watches_hang));
    broken.extend(backoff::repeated_writes(world, &facts));
    broken.extend(traffic::vanished(&facts, paused::slack(watches_hang)));
    broken
}

/// What Ingresses were promised and do not have, once all is quiet and was looked at.
pub(super) fn unserved(world: &World, limits: &mut KnownLimits) -> Vec<String> {
    traffic::broken(world, &History::of(world), limits)
}

/// Conditions that nothing explains, once all is quiet.
pub(super) fn unexplained(world: &World, has_looked: bool) -> Vec<String> {
    reasons::unexplained(world, &History::of(world), has_looked)
}

/// True when a resource cannot go because its zone did: it says so, and how to let it go.
pub(super) fn lost_its_zone(world: &World, object: &Value) -> bool {
    reasons::lost_its_zone(world, object)
}

/// True when a resource cannot go because Cloudflare refuses to delete its object, such as a bucket that is not empty.
pub(super) fn is_undeletable(world: &World, object: &Value) -> bool {
    let Some(model) = Model::of_kind(text(object, "/kind")) else { return false };
    let (facts, live) = (&History::new(Vec::new(), Vec::new()), &world.cloudflare.objects());
    model.refusal(&Subject { world, facts, live, kind: model.kind, object }) == Some(object::ready(object).1)
}

/// True when a resource's deletion waits because it would destroy more than its own object.
pub(super) fn is_guarded(world: &World, object: &Value) -> bool {
    object::ready(object).2.contains("deletion-policy: delete")
        && deletions::must_wait(world, &History::of(world), object, true)
}

/// Resources that say Ready and are not.
pub(super) fn lies(world: &World, limits: &mut KnownLimits) -> Vec<String> {
    ready::unexcused_lies(world, &History::of(world), limits)
}

/// What is left at Cloudflare when every resource is gone.
pub(super) fn orphans(world: &World, drawn: &GeneratedWorld, limits: &mut KnownLimits) -> Vec<String> {
    let (facts, clock_was_wrong) = (History::of(world), clock_was_wrong(drawn));
    let mut orphans = ownership::orphans(&facts, world, clock_was_wrong);
    if !clock_was_wrong {
        orphans.extend(products::orphans(world, &facts, limits));
        orphans.extend(rules::orphans(&facts));
        orphans.extend(transforms::orphans(&facts));
    }
    orphans
}

fn watches_may_hang(drawn: &GeneratedWorld) -> bool {
    HANGS_WATCHES.iter().any(|fault| drawn.has(fault))
}

/// With a clock that is wrong by more than the minutes that a mark allows for, a `created_on` tells nothing.
fn clock_was_wrong(drawn: &GeneratedWorld) -> bool {
    JUMPS.iter().any(|jump| drawn.has(jump))
}
