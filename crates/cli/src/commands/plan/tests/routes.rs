//! Tests which backend a plan finds for a URL, and plans of Ingresses before kflare is installed.

use super::ingresses::{SHOP, furnish, options};
use super::output::code;
use super::*;

async fn service_at(world: &World, manifests: &str, path: &str) -> String {
    let url = format!("https://app.example.com{path}");
    let findings = ask(world, Ask { urls: &[&url], ..Ask::apply(manifests) }).await.unwrap();
    json::render(&findings)["ingresses"]["urls"][0]["service"].to_string()
}

#[test]
fn a_request_reaches_only_the_backend_of_its_path() {
    in_world(options(), async |world| {
        furnish(world);
        for (path, kind, requests, backend) in [
            (
                "/api",
                "Prefix",
                "/api/../admin /api/..%2Fadmin /api/%2e%2e/admin /api/..%5Cadmin /api/..",
                ":400",
            ),
            ("/api", "Prefix", "/api/..a /api/a..", "//api."),
            ("/my%20files", "Prefix", "/my%20files/a", "//api."),
            ("/caf%C3%A9", "Exact", "/caf%c3%a9", "//api."),
            ("/c%2B%2B/[0-9]", "ImplementationSpecific", "/c++/1", "//api."),
            ("/admin/(?!login)", "ImplementationSpecific", "/admin/ /admin/users", ":503"),
            ("/admin/(?!login)", "ImplementationSpecific", "/ /about", "//web."),
            ("/admin|/debug(", "ImplementationSpecific", "/debug", ":503"),
        ] {
            let manifests = SHOP.replace("/api, pathType: Prefix", &format!("'{path}', pathType: {kind}"));
            for request in requests.split(' ') {
                let service = service_at(world, &manifests, request).await;
                assert!(service.contains(backend), "{request} reaches {service}");
            }
        }
    });
}

#[test]
fn a_host_without_an_ingress_has_no_backend() {
    in_world(Options { empty: true, ..Options::default() }, async |world| {
        let findings =
            ask(world, Ask { urls: &["https://www.example.com/"], ..Ask::apply("") }).await.unwrap();
        let text = text::changes(&findings, Style::default());
        assert!(text.contains("no Ingress or HTTPRoute serves this host") && !text.contains("404"), "{text}");
    });
}

#[test]
fn a_plan_of_everything_needs_no_crds_and_names_the_ingresses_that_it_leaves_out() {
    let without_flags = Options { ingress: None, ..options() };
    for (options, expected) in [
        (options(), "/api goes to Service default/api:8080"),
        (without_flags, "(default/app); to include them"),
    ] {
        in_world(options, async |world| {
            furnish(world);
            apply(world, SHOP);
            for crd in world.kubernetes.list("CustomResourceDefinition") {
                let name = crd["metadata"]["name"].as_str().unwrap();
                world.kubernetes.delete("CustomResourceDefinition", None, name).unwrap();
            }
            let findings = ask(world, Ask { all: true, ..Ask::apply("") }).await.unwrap();
            let text = text::changes(&findings, Style::default());
            assert!(text.contains(expected) && !text.contains("No changes"), "{text}");
            assert_eq!(code(&findings), CHANGES);
        });
    }
}

#[test]
fn a_path_that_is_removed_beside_a_paused_ingress_is_not_shown_as_kept() {
    in_world(options(), async |world| {
        furnish(world);
        apply(world, SHOP);
        let paused = SHOP.replace("{name: app}", "{name: old, annotations: {kflare.dev/paused: 'true'}}");
        apply(world, &paused.replace("app.example", "old.example"));
        run(world).await;
        assert!(service_at(world, &SHOP.replace("path: /api", "path: /v2"), "/api").await.contains("//web."));
    });
}
