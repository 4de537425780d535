//! Tests the traces of hosts behind a load balancer.

use super::*;
use crate::commands::plan::tests::balancers::{in_balanced_world, manifests};

#[test]
fn a_trace_follows_the_pool_of_this_cluster_and_shows_the_health_of_the_others() {
    in_balanced_world(async |world| {
        apply(world, &manifests());
        let trace = async |world: &mut World| {
            run(world).await;
            traced(&read(world, world.ways().0).await, "web.example.com/").unwrap()
        };
        expect![[r#"
            web.example.com/ (public)
            ok    Zone       example.com
            ok    Balancer   default/web
            warn  Pool       default/blue (this cluster): unhealthy; `kflare check` traces the probe
            ok    Pool       default/green: healthy
            -     Tunnel     edge (default tunnel)
            -     Connector  cloudflared: not found in namespace kflare-system
            ok    Route      Ingress default/web
            -     Service    default/web:80: the sandbox runs no Pods
        "#]]
        .assert_eq(&trace(world).await);

        world.kubernetes.delete("Service", Some("default"), "web").unwrap();
        let text = trace(world).await;
        assert!(text.contains("another pool serves instead") && !text.contains("FAIL"), "{text}");

        world.cloudflare.set_object("load-balancer-pool", "green", &json!({"healthy": false})).unwrap();
        let text = trace(world).await;
        assert!(text.contains("FAIL  Balancer   default/web: every pool is drained or unhealthy"), "{text}");

        world
            .kubernetes
            .patch("LoadBalancer", Some("default"), "web", json!({"spec": {"enabled": false}}))
            .unwrap();
        let text = trace(world).await;
        assert!(
            text.contains("CNAME to the tunnel") && text.contains("the DNS records answer instead"),
            "{text}"
        );
    });
}
