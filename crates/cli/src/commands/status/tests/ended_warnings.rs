//! Tests that a Warning ends with its cause, also on an object that gets no Event for being in sync.

use kinds::Reason;

use super::*;

/// Returns the reasons of the Warnings that the commands take to apply to an object.
async fn standing(world: &World, kind: &str, name: &str) -> Vec<Reason> {
    let mut objects = world.kubernetes.list(kind);
    objects.retain(|object| object["metadata"]["name"] == name);
    let object = serde_json::from_value(objects.remove(0)).unwrap();
    let (warnings, _) = read(world, world.ways().0).await.events.standing(&object, &[]);
    warnings.iter().map(|warning| warning.reason).collect()
}

async fn annotate(world: &mut World, kind: &str, name: &str, key: &str, value: Option<&str>) {
    world.kubernetes.patch(kind, None, name, json!({"metadata": {"annotations": {key: value}}})).unwrap();
    world.advance(std::time::Duration::from_secs(60)).await;
}

#[test]
fn a_route_that_was_applied_before_its_application_is_up_once_that_is_ready() {
    for (kind, name, host) in [
        ("HTTPRoute", "shop", "shop.example.com"),
        ("Gateway", "proxy", "shop.example.com"),
        ("HTTPRoute", "web", "web.example.com"),
        ("Ingress", "app", "app.example.com"),
    ] {
        in_world(options(), async |world| {
            serve_both(world, "").await;
            apply(world, &ingress("app", "origin", 80));
            world.start();
            annotate(world, kind, name, names::ACCESS, Some("login")).await;
            assert_eq!(followed(&read(world, world.ways().0).await, host, None).state, State::Broken);

            let account = "accountRef: {name: main}";
            let policy = format!(
                "{account}, name: staff, decision: allow, include: [{{emailDomain: {{domain: example.com}}}}]"
            );
            let application =
                format!("{account}, domain: {host}, policies: [{{policyRef: {{name: staff}}}}]");
            apply(
                world,
                &(resource("AccessPolicy", "staff", &policy)
                    + &resource("AccessApplication", "login", &application)),
            );
            world.advance(std::time::Duration::from_secs(60)).await;
            let traced = followed(&read(world, world.ways().0).await, host, None);
            assert_eq!(traced.state, State::Ok, "{kind} {name}: {traced:#?}");
            for (kind, name) in [(kind, name), ("HTTPRoute", "shop"), ("Gateway", "proxy")] {
                assert_eq!(standing(world, kind, name).await, [], "{kind} {name}");
            }
        });
    }
}

#[test]
fn the_warning_of_a_native_gateway_ends_each_time() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        world.start();
        for _ in 0..2 {
            annotate(world, "Gateway", "edge", names::gateway::ORIGIN_SERVICE, Some("origin")).await;
            assert_eq!(standing(world, "Gateway", "edge").await, [Reason::AnnotationNotEnforced]);
            annotate(world, "Gateway", "edge", names::gateway::ORIGIN_SERVICE, None).await;
            assert_eq!(standing(world, "Gateway", "edge").await, []);
        }
    });
}

#[test]
fn the_warning_of_a_publishers_source_ends_each_time() {
    in_world(Options::default(), async |world| {
        apply(world, &resource("Zone", "site", "accountRef: {name: main}, name: example.com"));
        run(world).await;
        apply(world, include_str!("../../../../../../scenarios/dns_publisher/base.yaml"));
        world.start();
        let proxied = "external-dns.kubernetes.io/cloudflare-proxied";
        for _ in 0..2 {
            annotate(world, "Service", "web", proxied, Some("yes")).await;
            assert_eq!(standing(world, "Service", "web").await, [Reason::TransformFailed]);
            annotate(world, "Service", "web", proxied, None).await;
            assert_eq!(standing(world, "Service", "web").await, []);
        }
    });
}
