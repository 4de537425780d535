//! Invariant checkers for simulated runs. They read the change histories and request logs of both simulated APIs and
//! the objects in Kubernetes, and are independent of kflare's engines.

mod backoff;
mod deletions;
pub(super) mod failover;
mod foreign_hosts;
mod grants;
mod hosts;
mod idle;
mod ingress;
mod known_limits;
mod leaks;
mod login_writes;
pub(super) mod logins;
mod mail;
mod oracle;
mod ownership;
pub(super) mod paths;
mod paused;
pub mod planned;
mod products;
mod protected_data;
mod published;
mod publisher;
mod ready;
mod reasons;
mod rules;
mod settings;
mod status;
mod tenants;
mod traffic;
mod transforms;

#[cfg(test)]
mod controller_tests;
#[cfg(test)]
mod deletion_tests;
#[cfg(test)]
mod exemption_tests;
#[cfg(test)]
mod login_tests;
#[cfg(test)]
mod routing_tests;
#[cfg(test)]
mod status_tests;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod values_tests;
#[cfg(test)]
mod visitor_tests;

use harness::checker::history::History;
use harness::checker::object::{self, text};
use harness::checker::problems::Problems;
use harness::checker::{clusters, controllers, has_several_clusters, opened};
use harness::world::{World, violations};
use serde_json::Value;

pub(super) use self::foreign_hosts::foreign_uses;
pub(super) use self::grants::unsettled;
pub(super) use self::hosts::taken_records;
pub(super) use self::idle::IdleCheck;
pub(super) use self::known_limits::cannot_be_deleted;
pub(super) use self::leaks::SECRET_MARKER;
use self::oracle::Subject;
pub(super) use self::oracle::{
    Draw, INBOX, INPUT_NAME, LIST, MANAGED_TRANSFORM, MODELS, Model, NO_ANCHOR, Planned, RULE_MODELS,
    RuleModel, SETTINGS_MODELS, SettingsModel, TRANSFORMS, UNBALANCED, config_map, redirects_manifest,
    ref_of, secret,
};
pub(super) use self::publisher::unpublished;
pub(super) use self::traffic::NOT_TAKEN;

/// Every promise that is broken at any time, in words; none when all is well. The world must keep its history.
#[must_use]
pub fn promises(world: &World) -> Vec<String> {
    broken_promises(world).all()
}

/// The same as [`promises`], by verdict.
pub(super) fn broken_promises(world: &World) -> Problems {
    in_every_cluster(world, always_promised)
}

/// Runs the checks of the whole world, and `of_cluster` for each cluster.
fn in_every_cluster(world: &World, of_cluster: fn(&World, &History) -> Problems) -> Problems {
    assert!(world.options().history, "without its history a world shows nothing");
    let mut problems = Problems { safety: leaks::exposed(world), other: violations(&world.cloudflare) };
    problems.safety.extend(grants::ungranted(world));
    problems.safety.extend(mail::broken(world));
    problems.safety.extend(rules::replacements(&world.cloudflare.log().lines()));
    if !has_several_clusters(world) {
        problems.append(of_cluster(world, &History::of(world)));
        return problems;
    }
    problems.safety.extend(clusters::trespasses(world));
    for (cluster, facts) in History::of_each_cluster(world) {
        let Problems { safety, other } = of_cluster(cluster, &facts);
        let named = |all: Vec<String>| {
            all.into_iter().map(|it| format!("in cluster {}: {it}", cluster.name)).collect()
        };
        problems.append(Problems { safety: named(safety), other: named(other) });
    }
    problems
}

fn always_promised(world: &World, facts: &History) -> Problems {
    let mut safety = ownership::unmanaged_writes(facts);
    safety.extend(products::unmanaged_writes(facts));
    safety.extend(rules::unmanaged_writes(facts));
    safety.extend(transforms::unmanaged_writes(facts));
    safety.extend(leaks::in_history(world, facts));
    safety.extend(opened(world, facts));
    let mut other = status::regressed(facts);
    other.extend(status::repeated_events(facts));
    other.extend(traffic::refused(facts));
    Problems { safety, other }
}

/// Objects that kflare created twice. DNS records are judged over the whole run, and other objects as they are now.
#[must_use]
pub fn doubled(world: &World) -> Vec<String> {
    let facts = History::of(world);
    let mut broken = ownership::duplicates(&facts, world.clock.now());
    if !has_several_clusters(world) {
        broken.extend(ownership::surplus(&facts));
    }
    broken.extend(products::duplicates(world, &facts));
    broken
}

/// The part of [`doubled`] that must be checked before everything is deleted.
pub(super) fn duplicate_products(world: &World) -> Problems {
    products::duplicates_by_verdict(world, &History::of(world))
}

/// Like [`promises`], with the checks that rely on how scenarios are generated.
pub(super) fn drawn_promises(world: &World) -> Problems {
    in_every_cluster(world, |world, facts| {
        let Problems { mut safety, mut other } = always_promised(world, facts);
        safety.extend(deletions::collateral(world, facts));
        safety.extend(protected_data::destroyed(world, &world.options().operator, facts));
        safety.extend(settings::unmanaged_writes(facts));
        safety.extend(paused::forbidden_writes(facts));
        safety.extend(traffic::vanished(facts));
        other.extend(ownership::duplicates(facts, world.clock.now()));
        other.extend(ownership::surplus(facts));
        other.extend(status::changed_while_paused(facts));
        other.extend(backoff::repeated_writes(world, facts));
        let mut problems = Problems { safety, other };
        problems.append(login_writes::wrongful(world, facts));
        problems
    })
}

/// The applications of `kflare.dev/login` that came or went when they must not. [`drawn_promises`] includes them.
pub(super) fn wrongful_logins(world: &World) -> Problems {
    let mut problems = Problems::default();
    for (cluster, facts) in History::of_each_cluster(world) {
        problems.append(login_writes::wrongful(cluster, &facts));
    }
    problems
}

/// What Ingresses were promised and do not have, once all is quiet and was looked at.
pub fn unserved(world: &World) -> Problems {
    let facts = History::of(world);
    let mut problems = traffic::broken(world, &facts);
    problems.safety.extend(controllers::at_rest(world));
    problems.other.extend(published::broken(world, &facts));
    problems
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
        && (deletions::must_wait(world, &History::of(world), object, true) || waits_for_data(world, object))
}

/// True when a resource's deletion waits because of `--protect-data`, and that protects something.
pub(super) fn waits_for_data(world: &World, object: &Value) -> bool {
    object::ready(object).2.contains("(--protect-data")
        && protected_data::may_wait(world, &History::of(world), object)
}

/// The deletions that `--protect-data` should have held. [`drawn_promises`] includes them.
pub(super) fn unconfirmed_deletions(world: &World) -> Vec<String> {
    protected_data::destroyed(world, &world.options().operator, &History::of(world))
}

/// Resources that say Ready and are not.
pub(super) fn lies(world: &World) -> Vec<String> {
    ready::lies(world, &History::of(world))
}

/// What is left at Cloudflare when every resource is gone.
pub(super) fn orphans(world: &World) -> Vec<String> {
    let facts = &History::of(world);
    let of_products = products::orphans(world, facts);
    [ownership::orphans(facts, world), of_products, rules::orphans(facts), transforms::orphans(facts)]
        .concat()
}
