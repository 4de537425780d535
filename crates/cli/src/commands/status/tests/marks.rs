//! Tests that the commands know of the hosts that a Gateway's marks keep out of DNS.

use super::*;
use crate::commands::plan::tests::planned;
use crate::commands::plan::tests::publishers::PUBLISHER;

#[test]
fn a_host_of_a_marked_gateway_has_no_record() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let publisher =
            PUBLISHER.replace("services: {}", "httpRoutes: {gatewayName: proxy, labelFilter: public}");
        apply(world, &publisher);
        run(world).await;
        apply(world, &publisher.replace("gatewayName: proxy", "gatewayName: other"));
        run(world).await;

        let renamed = route("shop", "proxy").replace("shop.example.com", "inner.example.com");
        let plan = planned(world, &renamed).await.to_string();
        assert!(plan.contains("no DNS record is added for inner.example.com"), "{plan}");

        apply(world, &renamed);
        run(world).await;
        let text = traced(&read(world, world.ways().0).await, "inner.example.com").unwrap();
        assert!(text.contains("no record in this cluster"), "{text}");
    });
}
