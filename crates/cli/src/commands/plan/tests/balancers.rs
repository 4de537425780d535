//! Tests the plan of a load balancer whose pools are tunnels.

use harness::world::ACCOUNT_ID;
use serde_json::json;

use super::*;

/// A route, and a load balancer for its host with the pools of this cluster and of another.
pub(crate) fn manifests() -> String {
    [
        include_str!("../../../../../../scenarios/ingress/class.yaml"),
        include_str!("../../../../../../scenarios/ingress/web.yaml"),
        include_str!("../../../../../../scenarios/load_balancer/zone.yaml"),
        include_str!("../../../../../../scenarios/load_balancer/pools.yaml"),
        include_str!("../../../../../../scenarios/load_balancer/balancer.yaml"),
    ]
    .join("---\n")
}

/// Runs a test in a world that has the zone, and the connected tunnel of the other cluster.
pub(crate) fn in_balanced_world(test: impl AsyncFnOnce(&mut World)) {
    in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
        let cloudflare = &world.cloudflare;
        cloudflare.activate_zone(&cloudflare.add_zone(ACCOUNT_ID, "example.com", Default::default()));
        let green =
            cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": "green", "config_src": "cloudflare"})).unwrap();
        let rules =
            json!([{"hostname": "web.example.com", "service": "http://web"}, {"service": "http_status:404"}]);
        cloudflare.configure_tunnel(&green, &json!({"ingress": rules})).unwrap();
        cloudflare.connect_tunnel(&green, 4).unwrap();
        cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": "edge", "config_src": "cloudflare"})).unwrap();
        Box::pin(test(world)).await;
    });
}

#[test]
fn a_plan_shows_every_write_and_says_what_it_would_wait_for() {
    in_balanced_world(async |world| {
        let shown = async |world: &World, manifests: &str| {
            text::changes(&ask(world, Ask::apply(manifests)).await.unwrap(), Style::default())
        };
        let text = shown(world, &manifests().replace("tunnelName: green", "tunnelName: gren")).await;
        assert!(text.contains("it waits until the account has a tunnel \"gren\""), "{text}");
        let text = shown(world, &manifests()).await;
        assert!(text.contains("+ LoadBalancer default/") && !text.contains("HostNotServed"), "{text}");
        apply(world, &manifests());
        run(world).await;
        assert!(ask(world, Ask::apply(&manifests())).await.unwrap().is_at_rest());
        let other =
            include_str!("../../../../../../scenarios/load_balancer/balancer.yaml").replace("web", "shop");
        let text = shown(world, &other).await;
        assert!(
            text.contains("HostNotServed") && text.contains("has no rule that serves shop.example.com"),
            "{text}"
        );
    });
}

#[test]
fn a_plan_says_that_a_rule_stays_for_a_load_balancer() {
    in_balanced_world(async |world| {
        let tunnels =
            include_str!("../../../../../../scenarios/ingress/tunnels.yaml").replace("edge", "default");
        apply(world, &format!("{}---\n{tunnels}", manifests()));
        run(world).await;
        let moved =
            include_str!("../../../../../../scenarios/ingress/web.yaml").replace("cloudflare-tunnel", "one");
        let text = text::changes(&ask(world, Ask::apply(&moved)).await.unwrap(), Style::default());
        assert!(text.contains("tunnel \"edge\", because a LoadBalancer sends its requests there"), "{text}");
    });
}
