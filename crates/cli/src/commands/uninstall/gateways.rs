//! The last step of an uninstall with Gateways: removes the Lease's note that any are served.

use kinds::Key;
use kinds::names::gateway::SERVES_GATEWAYS;
use model::Projection;
use operator::preview::uninstall::Uninstaller;
use operator::watch::gateways::may_serve_gateways;
use routing::reconcile::acts::annotate_lease;

use super::Uninstall;

impl Uninstall {
    /// A later operator that may not list Gateways would otherwise keep every rule that could be theirs.
    pub(super) async fn forget_gateways(&self, leaving: &Uninstaller) -> anyhow::Result<()> {
        if let Some(routing) = &self.config.routing
            && may_serve_gateways(&self.client, routing).await
        {
            let lease = Key::new(&self.namespace, routing.lease);
            let member = Projection::GatewayMarker.member(lease.clone());
            leaving
                .send(&[annotate_lease(&member, lease, true, (SERVES_GATEWAYS, None))], &Default::default())
                .await?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use harness::world::World;
    use serde_json::json;

    use super::*;
    use crate::commands::plan::tests::gateways::{PER_GATEWAY, denying_gateways, options, serve_both};
    use crate::commands::plan::tests::in_world;
    use crate::commands::uninstall::tests::uninstall;

    /// The numbers of DNS records, Tunnels, and finalizers on the two Gateways and two routes.
    fn left(world: &World) -> [usize; 3] {
        let all = [world.kubernetes.list("Gateway"), world.kubernetes.list("HTTPRoute")].concat();
        assert_eq!(all.iter().filter(|it| it["metadata"]["deletionTimestamp"].is_null()).count(), 4);
        let held = all.iter().filter(|it| !it["metadata"]["finalizers"][0].is_null());
        [world.cloudflare.records_anywhere().len(), world.kubernetes.list("Tunnel").len(), held.count()]
    }

    #[test]
    fn hosts_finalizers_and_own_tunnels_are_removed() {
        for (class, keeps_records, expected) in
            [("", false, [0; 3]), (PER_GATEWAY, false, [0; 3]), (PER_GATEWAY, true, [2, 2, 0])]
        {
            in_world(options(), async |world| {
                serve_both(world, class).await;
                let job = Uninstall { keeps_records, ..uninstall(world) };
                assert_eq!(job.carry_out().await.unwrap(), []);
                assert_eq!(left(world), expected);
                assert!(job.look().await.unwrap().is_empty());
                assert!(!may_serve_gateways(&job.client, job.config.routing.as_ref().unwrap()).await);
            });
        }
    }

    #[test]
    fn a_paused_route_keeps_its_gateway_and_tunnel() {
        in_world(options(), async |world| {
            serve_both(world, PER_GATEWAY).await;
            let pause = json!({ "metadata": { "annotations": { kinds::names::PAUSED: "true" } } });
            world.kubernetes.patch("HTTPRoute", None, "web", pause).unwrap();
            assert_eq!(uninstall(world).carry_out().await.unwrap().len(), 2);
            assert_eq!(left(world), [2, 1, 2]);
        });
    }

    #[test]
    fn nothing_is_released_without_the_right_to_list_or_the_default_tunnel() {
        in_world(options(), async |world| {
            serve_both(world, "").await;
            let mut unnamed = uninstall(world);
            unnamed.config.routing.as_mut().unwrap().flags = None;
            let denied = Uninstall { client: denying_gateways(world), ..uninstall(world) };
            for (job, fix) in [(unnamed, "--cloudflare-tunnel-name"), (denied, "gatewayAPI.enabled")] {
                assert!(job.carry_out().await.unwrap_err().to_string().contains(fix));
            }
            assert_eq!(left(world), [4, 0, 3]);
        });
    }
}
