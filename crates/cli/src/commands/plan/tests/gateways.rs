//! Tests plans of native and published Gateways. The tests of other commands share the manifests.

use expect_test::expect;
use harness::world::GatewayApi;
use serde_json::json;

use super::ingresses::{SHOP, furnish, shows};
use super::*;

/// The parameters of a class that gives each Gateway a Tunnel.
pub(crate) const PER_GATEWAY: &str =
    ", parametersRef: {group: kflare.dev, kind: CloudflareAccount, name: main}";

const SERVICE: &str =
    "---\napiVersion: v1\nkind: Service\nmetadata: {name: origin}\nspec: {ports: [{port: 80}]}\n";

pub(crate) fn options() -> Options {
    Options { ingress: Some(String::new()), gateway: GatewayApi::On, ..Options::default() }
}

pub(crate) fn denying_gateways(world: &World) -> kube::Client {
    crate::tests::denying(world, |path| path.contains("gateway.networking.k8s.io/v1/"))
}

fn object(kind: &str, name: &str, spec: &str) -> String {
    format!(
        "---\napiVersion: gateway.networking.k8s.io/v1\nkind: {kind}\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n"
    )
}

fn class(parameters: &str) -> String {
    object("GatewayClass", "cloudflare-tunnel", &format!("controllerName: kflare.dev/gateway{parameters}"))
}

pub(super) fn gateway(name: &str, class: &str) -> String {
    object(
        "Gateway",
        name,
        &format!("gatewayClassName: {class}, listeners: [{{name: http, port: 80, protocol: HTTP}}]"),
    )
}

pub(crate) fn route(name: &str, parent: &str) -> String {
    let rules = "[{backendRefs: [{name: origin, port: 80}]}]";
    object(
        "HTTPRoute",
        name,
        &format!("parentRefs: [{{name: {parent}}}], hostnames: [{name}.example.com], rules: {rules}"),
    )
}

/// Serves the route `web` of the native Gateway `edge`, and the route `shop` of the published Gateway `proxy`.
pub(crate) async fn serve_both(world: &mut World, parameters: &str) {
    furnish(world);
    let proxy = "proxy, annotations: {kflare.dev/publish-through: cloudflare-tunnel, kflare.dev/origin-service: origin}";
    let gateways = gateway("edge", "cloudflare-tunnel") + &gateway(proxy, "envoy");
    apply(
        world,
        &(class(parameters) + SERVICE + &gateways + &route("web", "edge") + &route("shop", "proxy")),
    );
    let conditions = json!([{ "type": "Accepted", "status": "True" }]);
    let parent = json!({ "parentRef": { "name": "proxy" }, "controllerName": "example.com/envoy", "conditions": conditions });
    let routes = operator::cache::object::watched_resource(routing::source::gateway::objects::HTTP_ROUTE);
    let routes = kube::Api::<kube::api::DynamicObject>::namespaced_with(world.ways().0, "default", &routes);
    let patch = kube::api::Patch::Merge(json!({ "status": { "parents": [parent] } }));
    routes.patch_status("shop", &Default::default(), &patch).await.unwrap();
    run(world).await;
    assert_eq!(world.cloudflare.records_anywhere().len(), 4);
}

#[test]
fn new_routes_show_their_hosts_and_warnings() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let all = ask(world, Ask { all: true, urls: &["https://shop.example.com"], ..Ask::apply("") })
            .await
            .unwrap();
        assert!(all.is_at_rest());
        assert_eq!(json::render(&all)["ingresses"]["urls"][0]["rule"], 1);
        let routes = [
            route("native", "edge").replace("/v1\n", "/v1beta1\n"),
            route("published", "proxy"),
            route("refused", "edge, port: 81"),
            route("orphan", "egde"),
            route("web", "edge").replace("backendRefs", "matches: [{method: GET}], backendRefs"),
        ];
        shows(
            &ask(world, Ask::apply(&routes.concat())).await.unwrap(),
            &expect![[r#"
                Summary
                ! 2 routes have an error: HTTPRoute default/refused, HTTPRoute default/web
                ! 2 new public hosts: native.example.com, published.example.com
                ~ 1 host changes: web.example.com

                ! HTTPRoute default/refused has an error (a.yaml:12)
                    NotAccepted: no listener of Gateway default/edge has the sectionName and port in
                      spec.parentRefs; remove them, or use one of http (port 80)
                ! HTTPRoute default/web has an error (a.yaml:22)
                    RuleSkipped: spec.rules[0].matches[0].method: cloudflared cannot match more than the host and
                      path, so the rule is not served; remove it, or use another controller's Gateway and publish
                      that with annotation kflare.dev/publish-through

                ! native.example.com is new and public
                    Why      no AccessApplication covers it
                    Goes to  Service default/origin:80, through the tunnel edge
                    DNS      a new CNAME in example.com
                ! published.example.com is new and public
                    Why      no AccessApplication covers it
                    Goes to  Service default/origin:80, through the tunnel edge
                    DNS      a new CNAME in example.com
                ~ web.example.com changes, and stays public
                    Goes to  a fixed answer with status 500, in place of Service default/origin:80

                Note: HTTPRoute default/orphan references Gateway default/egde, which was not found.
                Note: assuming that the controller of Gateway default/proxy accepts HTTPRoute default/published.

                Plan: 2 routes have an error, 2 new public hosts, 1 host changes. 2 writes to Cloudflare.
            "#]],
        );
    });
}

#[test]
fn a_change_names_the_owners_that_depend_on_it() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        apply(world, &route("far", "edge").replace("origin,", "origin, namespace: kflare-system,"));
        for (manifest, expected) in [
            (class(""), "cloudflare-tunnel edge far proxy shop web"),
            (gateway("edge", "cloudflare-tunnel"), "edge far web"),
            (route("shop", "edge"), "proxy shop"),
            (SERVICE.to_owned(), "proxy shop web"),
            (object("ReferenceGrant", "all, namespace: kflare-system", ""), "far"),
        ] {
            let named = ask(world, Ask::apply(&manifest)).await.unwrap().served.unwrap().named;
            assert_eq!(Vec::from_iter(named.into_keys().map(|it| it.name)).join(" "), expected);
        }
    });
}

#[test]
fn the_tunnel_of_a_gateway_is_created_and_deleted_with_it() {
    in_world(options(), async |world| {
        serve_both(world, PER_GATEWAY).await;
        let new = gateway("team", "cloudflare-tunnel") + &route("team", "team");
        shows(
            &ask(world, Ask::apply(&new)).await.unwrap(),
            &expect![[r#"
                ! team.example.com is new and public
                    Why      no AccessApplication covers it
                    Goes to  Service default/origin:80, through the new tunnel default.team
                    DNS      a new CNAME in example.com

                + Tunnel default/team is created (a.yaml:2)
                    name: default.team
                    will write its credentials to Secret default/team-tunnel-token

                Plan: 1 new public host, 1 resource to create. 3 writes to Cloudflare.
            "#]],
        );
        shows(
            &ask(world, Ask::delete(&gateway("edge", "cloudflare-tunnel"))).await.unwrap(),
            &expect![[r#"
                ~ web.example.com changes
                    DNS      its CNAME record in example.com is deleted

                - Tunnel default/edge is deleted (a.yaml:2)
                    will delete default.edge from Cloudflare
                    will delete Secret default/edge-tunnel-token, which it no longer needs

                Plan: 1 host changes, 1 resource to delete. 4 writes to Cloudflare.
            "#]],
        );
    });
}

#[test]
fn without_a_cluster_the_class_of_the_chart_is_assumed() {
    in_world(options(), async |world| {
        furnish(world);
        let manifests = gateway("edge", "cloudflare-tunnel") + SERVICE + &route("web", "edge");
        let found = ask(world, Ask { no_cluster: true, ..Ask::apply(&manifests) }).await.unwrap();
        assert_eq!(json::render(&found)["ingresses"]["tunnels"][0]["rules"][0]["kind"], "HTTPRoute");
    });
}

#[test]
fn a_forbidden_list_matters_only_if_gateways_are_served() {
    in_world(options(), async |world| {
        let unrelated = route("other", "proxy");
        let found = ask_as(denying_gateways(world), world, Ask::apply(&unrelated)).await.unwrap();
        assert!(found.is_at_rest() && found.notes[0].contains("is left out, because"), "{found:?}");
        serve_both(world, "").await;
        assert!(ask_as(denying_gateways(world), world, Ask::apply(&unrelated)).await.unwrap().is_blocked());
        let found = ask_as(denying_gateways(world), world, Ask::apply(SHOP)).await.unwrap();
        assert_eq!(json::render(&found)["ingresses"]["tunnels"][0]["removed"], json!([]));
        assert_eq!((found.counts().delete, found.is_blocked()), (Some(0), false));
    });
}

#[test]
fn a_plan_notes_that_a_tunnel_gets_or_loses_its_cloudflared() {
    in_world(options(), async |world| {
        let tunnel = |managed: bool| {
            let spec = json!({ "accountRef": { "name": "main" }, "name": "office", "cloudflared": { "managed": managed } });
            let metadata = json!({ "name": "office", "namespace": "default" });
            json!({ "apiVersion": "kflare.dev/v1alpha1", "kind": "Tunnel", "metadata": metadata, "spec": spec }).to_string()
        };
        let notes = async |world: &World, managed| {
            ask(world, Ask::apply(&tunnel(managed))).await.unwrap().notes.concat()
        };
        assert!(notes(world, true).await.contains("gets a cloudflared"));
        apply(world, &tunnel(true));
        run(world).await;
        assert!(!notes(world, true).await.contains("cloudflared"));
        assert!(notes(world, false).await.contains("deletes its cloudflared"));
    });
}

#[test]
fn the_plan_of_a_publisher_shows_the_records_of_a_gateway_that_follows_it() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let publisher = publishers::PUBLISHER.replace("services", "httpRoutes");
        let annotations = "annotations: {kflare.dev/publish-through: cloudflare-tunnel, kflare.dev/origin-service: origin, \
                           kflare.dev/dns-publisher: edge}";
        apply(world, &(gateway(&format!("proxy, {annotations}"), "envoy") + &publisher));
        run(world).await;
        let narrowed = publisher.replace("httpRoutes: {}", "httpRoutes: {labelFilter: public=true}");
        let findings = ask(world, Ask::apply(&narrowed)).await.unwrap();
        let text = text::render(&findings, Style::default());
        assert!(findings.counts().delete == Some(0) && text.contains("matches no HTTPRoute"), "{text}");

        let confirmed =
            narrowed.replace("{name: edge", "{name: edge, annotations: {kflare.dev/deletion-policy: delete}");
        let findings = ask(world, Ask::apply(&confirmed)).await.unwrap();
        let text = text::render(&findings, Style::default());
        assert!(findings.counts().delete > Some(0) && text.contains("shop.example.com"), "{text}");
    });
}

#[test]
fn a_recreated_gateway_adopts_its_retained_tunnel() {
    in_world(options(), async |world| {
        serve_both(world, PER_GATEWAY).await;
        let retain = json!({ "metadata": { "annotations": { "kflare.dev/deletion-policy": "retain" } } });
        let tunnels = operator::cache::object::api(
            &world.ways().0,
            kinds::kind("Tunnel").unwrap(),
            &Key::new("default", "edge"),
        );
        tunnels.patch("edge", &Default::default(), &kube::api::Patch::Merge(retain)).await.unwrap();
        world.kubernetes.delete("Gateway", Some("default"), "edge").unwrap();
        world.start();
        world.advance(std::time::Duration::from_mins(10)).await;
        world.crash();
        assert!(world.kubernetes.get("Tunnel", Some("default"), "edge").is_none());
        let planned = planned(world, &gateway("edge", "cloudflare-tunnel")).await.to_string();
        assert!(planned.contains(r#""adopt""#) && !planned.contains("AlreadyExists"), "{planned}");
    });
}
