//! Tests plans that protect a route or make it public.

use serde_json::json;

use super::gateways::{options, route, serve_both};
use super::*;

const APPLICATION: &str = "---\napiVersion: kflare.dev/v1alpha1\nkind: AccessApplication\nmetadata: {name: all}\n\
                           spec: {accountRef: {name: main}, domain: '*.example.com'}\n";

fn protected(name: &str, parent: &str) -> String {
    route(name, parent).replace("metadata: {", "metadata: {annotations: {kflare.dev/access: all}, ")
}

/// Returns the JSON of a plan that traces a URL through the current state.
pub(crate) async fn traced_by_plan(world: &World, url: &str) -> Value {
    json::render(&ask(world, Ask { urls: &[url], ..Ask::apply("") }).await.unwrap())["ingresses"]["urls"][0]
        .clone()
}

#[test]
fn the_plan_says_what_is_protected_closed_or_becomes_public() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let manifests = protected("web", "edge") + &protected("shop", "proxy") + APPLICATION;
        let plan = json::render(&ask(world, Ask::apply(&manifests)).await.unwrap())["ingresses"].clone();
        assert_eq!([&plan["becomesPublic"], &plan["told"]], [&json!([]); 2]);
        assert_eq!(plan["tunnels"][0]["rules"][1]["rule"]["originRequest"]["access"]["required"], true);
        apply(world, &manifests);
        run(world).await;

        let renamed = route("web", "edge").replace("web.example", "new.example");
        let public = ask(world, Ask::apply(&(renamed + &route("shop", "proxy")))).await.unwrap();
        let text = text::changes(&public, Style::default());
        // The application for all hosts still covers both.
        assert!(text.contains("cloudflared stops checking it at new.example.com/\n"), "{text}");
        assert!(
            text.contains("shop.example.com changes\n    Admits   nobody\n    Login    cloudflared stops"),
            "{text}"
        );

        let elsewhere = APPLICATION.replace('*', "other");
        let closed = json::render(&ask(world, Ask::apply(&elsewhere)).await.unwrap())["ingresses"].clone();
        assert_eq!(closed["tunnels"][0]["rules"][1]["rule"]["service"], "http_status:503");
        assert_eq!(closed["told"][0]["notices"][0]["reason"], "AccessNotReady");
        assert_eq!(closed["becomesPublic"], json!([]));
    });
}

#[test]
fn a_plan_that_makes_a_route_public_waits_for_the_login_as_the_operator_does() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let labelled = |manifest: &str| manifest.replace("metadata: {", "metadata: {labels: {app: web}, ");
        let application = labelled(&APPLICATION.replace('*', "web"));
        apply(world, &(labelled(&protected("web", "edge")) + &application));
        run(world).await;

        let public = labelled(&route("web", "edge"));
        let pruning = Ask { prune: Some("app=web"), ..Ask::apply(&public) };
        let held = ask(world, pruning).await.unwrap();
        let text = text::changes(&held, Style::default());
        assert!(held.is_blocked() && text.contains("would be left without a login"), "{text}");

        let confirmed = "metadata: {annotations: {kflare.dev/deletion-policy: delete}, ";
        apply(world, &application.replace("metadata: {", confirmed));
        let opened = ask(world, pruning).await.unwrap();
        let text = text::changes(&opened, Style::default());
        assert!(!opened.is_blocked() && text.contains("web.example.com becomes public"), "{text}");
    });
}

#[test]
fn a_plan_agrees_that_a_login_is_deleted_with_its_route() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let manifests = protected("web", "edge") + &APPLICATION.replace('*', "web");
        apply(world, &manifests);
        run(world).await;
        assert!(ask(world, Ask::apply(&manifests)).await.unwrap().is_at_rest());
        let deleted = ask(world, Ask::delete(&manifests)).await.unwrap();
        let text = text::changes(&deleted, Style::default());
        assert!(!deleted.is_blocked() && text.contains("will delete web.example.com"), "{text}");
    });
}
