//! The phases after a scenario about the annotation `kflare.dev/login`. The logins must admit their people and nobody else,
//! and must go with their routes.

use harness::checker::object::{key, text};
use harness::checker::problems::Problems;
use harness::checker::visitors::{Demand, misjudged_people};
use harness::world::World;

use super::checker::{self, logins};
use super::generate::LoginSort;
use super::phases::{calm, mend};

/// Judges the logins of a cluster that has come to rest.
pub(super) async fn judged(world: &World, sort: LoginSort) -> Problems {
    let mut problems = logins::excessive(world);
    // The routes of that sort have many other reasons not to work.
    if sort != LoginSort::Unruly {
        // Routes of that sort compete for paths, which only the model of paths can follow.
        if sort != LoginSort::Paths {
            problems.other.extend(logins::locked_out(world));
        }
        problems.append(misjudged_people(world, Demand::Certainty).await);
    }
    problems
}

/// Deletes the Ingresses and HTTPRoutes of the current cluster.
pub(super) fn delete_routes(world: &World) {
    for route in ["Ingress", "HTTPRoute"].map(|kind| world.kubernetes.list(kind)).concat() {
        let (namespace, name) = key(&route);
        // One whose deletion has just finished needs none.
        let _ = world.kubernetes.delete(text(&route, "/kind"), Some(&namespace), &name);
    }
}

/// Deletes only the routes, which must take their logins along.
pub(super) async fn pruned(world: &mut World) -> Problems {
    mend(world);
    delete_routes(world);
    calm(world).await;
    let routes = ["Ingress", "HTTPRoute"].map(|kind| world.kubernetes.list(kind)).concat();
    if routes.iter().any(|route| checker::cannot_be_deleted(world, route)) {
        return Problems::default();
    }
    Problems { safety: Vec::new(), other: logins::left_behind(world) }
}
