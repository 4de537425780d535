//! The checks that every scenario gets: no write opens a protected route or touches what another cluster holds, and kflare's
//! verdict on each host is what a visitor gets.
//!
//! They read the histories and request logs of both simulated APIs, and share no decision with kflare. The crate `lab` has the
//! checkers that only seeds and sweeps need.

pub mod access;
pub mod access_model;
pub mod account;
pub mod claimants;
pub mod class_model;
pub mod clusters;
pub mod controllers;
pub mod disturbances;
pub mod end_state;
pub mod excuses;
pub mod gateway_model;
pub mod history;
pub mod ingress_model;
pub mod login_model;
mod nginx_model;
pub mod object;
pub mod problems;
pub mod visitors;

use self::history::History;
use crate::world::{FIRST_CLUSTER, World};

/// The requests that a write let through to a protected route, or to an Ingress behind a controller that is not published.
pub fn opened(world: &World, facts: &History) -> Vec<String> {
    [access::opened(world, facts), controllers::written(facts)].concat()
}

pub fn has_several_clusters(world: &World) -> bool {
    world.name != FIRST_CLUSTER || world.clusters().count() > 1
}

/// The protected requests that any write left open, and the writes to what another cluster holds.
pub fn left_open(world: &World) -> Vec<String> {
    if !has_several_clusters(world) {
        return opened(world, &History::of(world));
    }
    let of_clusters =
        History::of_each_cluster(world).into_iter().flat_map(|(cluster, facts)| opened(cluster, &facts));
    of_clusters.chain(clusters::trespasses(world)).collect()
}
