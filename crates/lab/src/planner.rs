//! Lets a seed run `kflare plan` on its last edit.

use cli::commands::plan::simulated;
use futures::future::LocalBoxFuture;
use harness::world::World;
use operator::preview::Visitors;

use crate::simulation::Edit;

/// Plans a seed's last edit.
pub fn for_seed<'a>(world: &'a World, edit: &'a Edit) -> LocalBoxFuture<'a, anyhow::Result<Visitors>> {
    Box::pin(simulated::visitors(world.ways(), world.clock.now(), &edit.manifest, edit.is_deletion))
}
