//! Tests that the simulated edge routes a request through the record and tunnel that the operator created for an
//! Ingress.

use std::path::Path;

use super::super::Edge;
use super::facts;
use crate::scenario::{Mode, Runner, Script, simulate};

/// An IngressClass, and an Ingress with one host and one path to a Service.
const WEB: &str =
    "world empty ingress=on\ncf create zone example.com status=active\napply class.yaml\napply web.yaml";

#[test]
fn an_ingress_leads_from_its_host_to_its_service_and_503_while_that_is_gone() {
    let told = simulate(async {
        let script = Script::parse("test", Path::new("../../scenarios/ingress"), WEB).unwrap();
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        runner.run().await.unwrap();
        let world = &mut runner.world;
        let edge = Edge::new(&world.kubernetes, &world.cloudflare);
        let look = || {
            let facts = facts(&edge, "/x", "web.example.com");
            format!("{} {}", facts["status"], facts["message"].as_str().unwrap())
        };
        let mut told = vec![look()];
        world.settle().await;
        told.push(look());
        let tunnel = world.cloudflare.tunnels()[0]["id"].as_str().unwrap().to_owned();
        world.cloudflare.connect_tunnel(&tunnel, 4).unwrap();
        told.push(look());
        world.kubernetes.delete("Service", None, "web").unwrap();
        told.push(look());
        world.settle().await;
        told.push(look());
        told
    });
    expect_test::expect![[r#"
        404 zone example.com has no record or wildcard for web.example.com, so the name does not resolve
        530 the tunnel is inactive: no cloudflared is connected to handle the request
        200 a request would reach Service default/web, port 80
        502 Service default/web does not exist: cloudflared cannot connect
        503 the rule returns the fixed status 503"#]]
    .assert_eq(&told.unwrap().join("\n"));
}
