//! Tests `kflare check` against the in-memory Kubernetes and Cloudflare APIs.

use harness::world::{ACCOUNT_ID, Options, SECRET_NAME, SECRET_NAMESPACE, TOKEN, World};
use sandbox::cloudflare::{Permission, Token};
use serde_json::json;

use super::*;
use crate::plan::tests::gateways::{options, route, serve_both};
use crate::plan::tests::{apply, in_world, run};

/// Lets the operator settle, and asserts that these are all failures but that of the missing leader.
async fn fails_with(world: &mut World, expected: &[&str]) -> String {
    run(world).await;
    let writes = || (world.cloudflare.log().writes(), world.kubernetes.log().writes());
    let (before, (client, cloudflare, config)) = (writes(), world.ways());
    let (server, lease) = ("http://sandbox".to_owned(), Key::new(SECRET_NAMESPACE, names::LEASE));
    let report = Check { client, server, cloudflare, config, lease }.run().await.unwrap();
    let text = report.render(false);
    assert_eq!((report.failures(), writes()), (expected.len() + 1, before), "{text}");
    for part in expected.iter().chain(&["no operator renews"]) {
        assert!(text.lines().any(|line| line.starts_with("FAIL") && line.contains(part)), "{part}: {text}");
    }
    assert!(!text.contains(TOKEN));
    text
}

fn grant(world: &World, more: &[Permission]) {
    let permissions = [&[Permission::AccountSettingsEdit, Permission::ZoneEdit], more].concat();
    world.cloudflare.set_token(TOKEN, Token::all(ACCOUNT_ID).with_permissions(permissions));
}

#[test]
fn each_mistake_in_an_account_is_named_once() {
    in_world(Options::default(), async |world| {
        apply(world, include_str!("../../../../scenarios/dns_record/zone.yaml"));
        fails_with(world, &[]).await;
        apply(world, include_str!("../../../../scenarios/dns_record/www.yaml"));
        grant(world, &[Permission::DnsRead]);
        fails_with(world, &["DNS: Edit"]).await;
        grant(world, &[]);
        fails_with(world, &["cannot read DNSRecord in Zone default/", "DNSRecord default/www"]).await;
        let zone = world.cloudflare.zones()[0]["id"].clone();
        for (id, said) in [(zone, "is the zone ID of example.com"), (json!("f".repeat(32)), ACCOUNT_ID)] {
            world
                .kubernetes
                .patch("CloudflareAccount", None, "main", json!({"spec": {"accountID": id}}))
                .unwrap();
            fails_with(world, &[said, "main (blocks 2 more)"]).await;
        }
        let key = json!({"stringData": {"CF_API_TOKEN": "a".repeat(37)}});
        world.kubernetes.patch("Secret", Some(SECRET_NAMESPACE), SECRET_NAME, key).unwrap();
        fails_with(world, &["Global API Key", "main (blocks 2 more): InvalidToken"]).await;
    });
}

#[test]
fn the_default_tunnel_and_its_ingresses_are_checked() {
    in_world(Options { empty: true, ingress: Some(String::new()), ..Options::default() }, async |world| {
        world.cloudflare.activate_zone(&world.cloudflare.add_zone(
            ACCOUNT_ID,
            "example.com",
            Default::default(),
        ));
        apply(world, include_str!("../../../../scenarios/ingress/class.yaml"));
        apply(world, include_str!("../../../../scenarios/ingress/web.yaml"));
        grant(world, &[Permission::TunnelEdit]);
        let text = fails_with(world, &["Default tunnel: cannot read DNSRecord in example.com"]).await;
        assert!(text.contains("Ingress default/web: its last Event was CloudflareSyncFailed"), "{text}");
        grant(world, &[Permission::TunnelEdit, Permission::DnsEdit]);
        fails_with(world, &[]).await;
        world.kubernetes.delete("CustomResourceDefinition", None, "queues.kflare.dev").unwrap();
        assert!(fails_with(world, &[]).await.contains("queues.kflare.dev is missing"));
        world.kubernetes.delete("CustomResourceDefinition", None, "dnsrecords.kflare.dev").unwrap();
        fails_with(world, &["dnsrecords.kflare.dev is missing"]).await;
    });
}

#[test]
fn gateways_are_checked_once_kflare_has_a_class() {
    in_world(options(), async |world| {
        assert!(!fails_with(world, &[]).await.contains("Gateway"));
        serve_both(world, "").await;
        fails_with(world, &[]).await;
        apply(
            world,
            &(route("typo", "edge, sectionName: htp") + &route("far", "edge").replace(".com", ".net")),
        );
        fails_with(
            world,
            &["HTTPRoute default/typo: NoMatchingParent", "HTTPRoute default/far: ZoneNotFound"],
        )
        .await;
        world
            .kubernetes
            .delete("CustomResourceDefinition", None, "referencegrants.gateway.networking.k8s.io")
            .unwrap();
        fails_with(world, &["install its CRDs"]).await;
    });
}
