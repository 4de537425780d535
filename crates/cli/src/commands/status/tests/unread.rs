//! Tests that `kflare status` names what it could not read.

use super::*;
use crate::commands::plan::tests::unread::Sweep;

#[test]
fn a_status_names_each_route_that_it_could_not_read() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let status = async |client: kube::Client| {
            let installation = Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), world.ways().2);
            let snapshot = Snapshot::read(&client, "", installation).await?.with_health(&client, "").await?;
            anyhow::Ok(text::render(&report(&snapshot, None)?, false, Page::plain(usize::MAX)))
        };
        let mut sweep = Sweep::default();
        sweep.kubernetes(world, "status", status).await;
        sweep.finish(50);
    });
}
