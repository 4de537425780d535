//! Tests the traces of hosts that reach a tunnel through an alias.

use super::*;

#[test]
fn a_host_is_traced_through_its_alias_and_no_advice_publishes_the_others() {
    in_world(Options::default(), async |world| {
        let rules = "[{hostname: '*.apps.example.com', service: 'http_status:204'}]";
        let record = |name: &str, target: &str| {
            let spec = format!("zoneRef: {{name: it}}, name: {name}, type: CNAME, proxied: true, {target}");
            resource("DNSRecord", name, &spec)
        };
        let manifests = [
            resource("Zone", "it", "accountRef: {name: main}, name: example.com"),
            resource("Tunnel", "home", "accountRef: {name: main}, name: home"),
            resource("TunnelConfiguration", "home", &format!("tunnelRef: {{name: home}}, ingress: {rules}")),
            record("external", "tunnelRef: {name: home}"),
            record("echo.apps", "content: external.example.com"),
        ];
        apply(world, &manifests.concat());
        run(world).await;
        let snapshot = read(world, world.ways().0).await;
        for (host, text) in [
            ("echo.apps.example.com", "TunnelConfiguration default/home"),
            ("external.example.com", "an alias for other hosts"),
            ("*.apps.example.com", "only the hosts with a record of their own"),
        ] {
            let trace = traced(&snapshot, host).unwrap();
            assert!(trace.contains(text) && !trace.contains("create a DNSRecord"), "{trace}");
        }
    });
}
