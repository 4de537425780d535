//! Gives every benchmark the settings that users have: the defaults of `kflare run`, and an owner ID.
//!
//! The registry has a zone of its own, whose requests are counted apart. It is polled once a minute, so in one count with the
//! others, the calls of a workload would depend on how long it took.

use harness::world::values::{self, DRIFT_CHECK_INTERVAL, OWNER_ID};
use harness::world::{ACCOUNT_ID, ClusterSpec, Flags, Options, World};
use sandbox::cloudflare::{Cloudflare, Plan};

use super::BenchError;

/// The value of `--registry-zone`.
pub(super) const REGISTRY_ZONE: &str = "registry.example";

pub(super) fn flags() -> Flags {
    let mut flags = Flags::default();
    values::set_default_timings(&mut flags);
    let (owner, zone) = (Some(OWNER_ID.to_owned()), Some(REGISTRY_ZONE.to_owned()));
    ClusterSpec { owner, zone, ..ClusterSpec::named("first") }.configure(&mut flags);
    flags
}

pub(super) fn add_registry_zone(cloudflare: &Cloudflare) {
    let id = cloudflare.add_zone(ACCOUNT_ID, REGISTRY_ZONE, Plan::Enterprise);
    cloudflare.activate_zone(&id);
    cloudflare.log().set_apart(&id);
}

/// Returns a world for a benchmark in virtual time.
pub(super) fn world(options: Options) -> Result<World, BenchError> {
    let drift_interval = options.drift_interval.or(Some(DRIFT_CHECK_INTERVAL));
    let world = World::new(Options { operator: flags(), drift_interval, ..options })?;
    add_registry_zone(&world.cloudflare);
    Ok(world)
}

/// Leaves the host check out of what a row counts from now on. It runs every five minutes whatever else happens, and has its own rows.
pub(super) fn stop_host_check(world: &World) {
    world.set_host_check_interval(None);
}
