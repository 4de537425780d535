//! Tests the headings of a trace, and the verdict of a cluster that waits for a tunnel.

use super::*;
use crate::commands::plan::tests::clusters::{perform, with_options};

async fn headings(world: &World, host: &str) -> Vec<String> {
    let text = traced(&read(world, world.ways().0).await, host).unwrap();
    text.lines().filter(|line| line.starts_with(host)).map(str::to_owned).collect()
}

#[test]
fn the_path_of_a_login_is_shown_once() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let application = "accountRef: {name: main}, domain: app.example.com/admin, \
            policies: [{name: Staff, decision: allow, include: [{emailDomain: {domain: example.com}}]}]";
        let route = ingress("app", "origin", 80).replace("\"/\"", "\"/admin\"").replace("Prefix", "Exact");
        apply(world, &(resource("AccessApplication", "app", application) + &route));
        run(world).await;
        assert_eq!(
            headings(world, "app.example.com").await,
            ["app.example.com/admin (exact) (behind Access)"]
        );
    });
}

#[test]
fn a_host_of_another_controller_is_not_called_public() {
    in_world(options(), async |world| {
        serve_both(world, "").await;
        let class = "apiVersion: networking.k8s.io/v1\nkind: IngressClass\nmetadata: {name: lan}\nspec: {controller: example.com/lan}\n";
        apply(world, &format!("{class}{}", ingress("nas", "origin", 80).replace("cloudflare-tunnel", "lan")));
        run(world).await;
        assert_eq!(headings(world, "nas.example.com").await, ["nas.example.com/ (not published)"]);
    });
}

#[test]
fn a_host_that_another_cluster_serves_through_the_same_tunnel_is_down_only_with_that_tunnel() {
    let steps = r#"apply {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
        apply shop.yaml
        advance 1m
        cluster staging
        apply class.yaml web.yaml
        advance 10m"#;
    let state = async |world: &World| followed(&read(world, world.ways().0).await, "web.example.com", None);
    with_options("host-check=5m", steps, async |runner| {
        let host = state(&runner.world).await;
        assert!(host.state == State::Warning && host.is_standby, "{host:#?}");
        perform(runner, "cf disconnect tunnel edge\nadvance 12m").await;
        assert_eq!(state(&runner.world).await.state, State::Broken);
    });
}
