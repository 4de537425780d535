//! Tests the warnings about what a cluster has, but does not need: an unused tunnel, and a grant to all namespaces.

use super::*;
use crate::commands::plan::tests::clusters::{perform, with_options, with_runner};

const UNUSED: &str = "warn  Tunnel default/spare: it is down, but nothing in this cluster uses it; unless something else does, you can delete it";

fn resource(kind: &str, spec: &str) -> String {
    format!("apiVersion: kflare.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: spare}}\nspec: {{{spec}}}\n")
}

#[test]
fn a_tunnel_that_is_down_fails_the_check_only_while_something_uses_it() {
    for (kind, spec, is_use) in [
        (
            "TunnelConfiguration",
            "tunnelRef: {name: spare}, ingress: [{hostname: a.example.com, service: 'http://192.0.2.1'}]",
            true,
        ),
        ("TunnelRoute", "tunnelRef: {name: spare}, network: 10.0.0.0/24", true),
        ("TunnelHostnameRoute", "tunnelRef: {name: spare}, hostname: wiki.internal", true),
        (
            "NotificationPolicy",
            "accountRef: {name: main}, name: Down, alertType: tunnel_health_event, emails: [ops@example.com], tunnels: [{tunnelRef: {name: spare}}]",
            false,
        ),
    ] {
        with_runner("", async |runner| {
            apply(&runner.world, &resource("Tunnel", "accountRef: {name: main}, name: spare"));
            perform(runner, "settle\ncf connect tunnel spare\ncf disconnect tunnel spare\nadvance 10m").await;
            let (failures, text) = checked(&runner.world).await;
            assert!(failures == 0 && text.contains(UNUSED), "{text}");
            apply(&runner.world, &resource(kind, spec));
            perform(runner, "advance 1m").await;
            let (_, text) = checked(&runner.world).await;
            let has_failed =
                text.contains("FAIL  Tunnel default/spare: it is down, so no request gets through");
            assert_eq!((has_failed, text.contains(UNUSED)), (is_use, !is_use), "{kind}: {text}");
        });
    }
}

#[test]
fn a_resource_for_the_default_tunnel_shares_its_use() {
    with_runner("", async |runner| {
        let adopted = "spare, annotations: {kflare.dev/adoption-policy: adopt}}";
        apply(
            &runner.world,
            &resource("Tunnel", "accountRef: {name: main}, name: edge").replace("spare}", adopted),
        );
        perform(runner, "settle\ncf disconnect tunnel edge").await;
        let (_, text) = checked(&runner.world).await;
        assert!(text.contains("Tunnel default/spare: it is down, so no request gets through"), "{text}");
        perform(runner, "delete ingress/web\nadvance 10m").await;
        let (failures, text) = checked(&runner.world).await;
        assert!(failures == 0 && text.contains("warn  Default tunnel: it is down, but nothing"), "{text}");
    });
}

#[test]
fn with_tenants_a_zone_that_allows_all_namespaces_gets_a_warning() {
    for (options, namespaces, is_open) in [
        ("trusted=default", "from: All", true),
        ("trusted=default", "selector: {}", true),
        ("trusted=default", "selector: {matchLabels: {team: a}}", false),
        ("trusted=default", "names: [team]", false),
        ("", "from: All", false),
    ] {
        with_options(options, "", async |runner| {
            let entry =
                format!("{{hostnames: [example.com, '*.example.com'], namespaces: {{{namespaces}}}}}");
            let spec = format!("accountRef: {{name: main}}, name: example.com, allowedReferences: [{entry}]");
            apply(&runner.world, &resource("Zone", &spec));
            let (_, text) = checked(&runner.world).await;
            let warning =
                "warn  Tenants: Zone default/spare lets every namespace use example.com, *.example.com";
            assert_eq!(text.contains(warning), is_open, "{options} {namespaces}: {text}");
        });
    }
}
