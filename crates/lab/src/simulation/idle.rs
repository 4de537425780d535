//! Defines how long a simulation waits for convergence, and how long it then checks that the operator makes no writes.

use std::time::Duration;

use harness::world::World;

/// Virtual time after which every pending retry has run. A rejected token is retried within 11 minutes, a create with a
/// lost response is looked up after 4.5 minutes, and backoff is at most 5 minutes.
pub(super) const CALM: Duration = Duration::from_secs(16 * 60);

/// Virtual time in which a converged world must write nothing.
const IDLE: Duration = Duration::from_secs(3_600);

/// The same where an election runs: its Lease is renewed every two seconds, which took most of the time of all seeds. A whole
/// hour of it is the scenario `dns_record/idle_hour.txt`. The small seeds about protected routes use it too.
const IDLE_ELECTION: Duration = Duration::from_secs(600);

/// How long a converged world is watched.
pub(super) fn idle(world: &World) -> Duration {
    if world.options().election || world.options().operator.has_few_kinds { IDLE_ELECTION } else { IDLE }
}
