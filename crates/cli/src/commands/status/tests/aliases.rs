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

#[test]
fn the_hosts_that_still_use_another_tunnel_are_listed() {
    in_world(Options::default(), async |world| {
        let old = "6ff42ae2-765d-4adf-8112-31c55c1551ef.cfargotunnel.com";
        let rules = "[{hostname: '*.example.com', service: 'http://behind.example.com'}]";
        let record = |name: &str, target: &str| {
            let spec = format!("zoneRef: {{name: it}}, name: {name}, type: CNAME, proxied: true, {target}");
            resource("DNSRecord", name, &spec)
        };
        let manifests = [
            resource("Zone", "it", "accountRef: {name: main}, name: example.com"),
            resource("Tunnel", "home", "accountRef: {name: main}, name: home"),
            resource("TunnelConfiguration", "home", &format!("tunnelRef: {{name: home}}, ingress: {rules}")),
            record("switched", "tunnelRef: {name: home}"),
            record("moved", "content: switched.example.com"),
            record("forgotten", &format!("content: {old}")),
            record("behind", "content: forgotten.example.com"),
            record("outside", "content: example.net"),
            record("ping", "content: pong.example.com"),
            record("pong", "content: ping.example.com"),
        ];
        apply(world, &manifests.concat());
        run(world).await;
        let mut snapshot = read(world, world.ways().0).await;
        let all = report(&snapshot, None).unwrap();
        assert_eq!(
            json!(all)["otherTunnels"],
            json!({ old: ["behind.example.com", "forgotten.example.com"] })
        );
        let text = text::render(&all, false, Page::plain(usize::MAX));
        assert!(text.contains(&format!("{old}: behind.example.com, forgotten.example.com\n")), "{text}");
        assert!(traced(&snapshot, "behind.example.com").unwrap().contains(old));

        snapshot = read(world, denying(world, |path| path.ends_with("/tunnels"))).await;
        assert!(report(&snapshot, None).unwrap().other_tunnels.is_empty());
    });
}
