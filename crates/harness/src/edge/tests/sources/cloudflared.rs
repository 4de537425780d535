//! The facts of cloudflared's source.

use serde_json::json;

use super::{Site, staff};

fn site() -> Site {
    let site = Site::new();
    site.publish("*.example.org");
    site
}

/// `ingress/middleware/jwtvalidator.go` and `proxy/proxy.go`
#[test]
fn a_token_needs_the_team_and_an_audience_of_the_rule() {
    let site = site();
    let overrides = json!([{ "behavior": "public", "path_pattern": "/health" }]);
    let destinations = json!([{ "uri": "a.example.org", "overrides": overrides }]);
    let application =
        json!({ "domain": "a.example.org", "destinations": destinations, "policies": [staff()] });
    site.put("access-application", &application);
    let audience = site.edge.cloudflare.objects_of("access-application")[0].json["aud"].clone();
    site.put("access-application", &json!({ "domain": "b.example.org", "policies": [staff()] }));
    let access = json!({ "required": true, "teamName": "example", "audTag": ["another", audience] });
    let rule = json!({ "service": "http://web.app.svc", "originRequest": { "access": access } });
    site.configure(&json!({ "ingress": [rule] }));
    site.expect(&[
        ("a.example.org", "200 reached"),
        ("a.example.org/health", "403 token-refused"),
        ("b.example.org", "403 token-refused"),
        ("c.example.org", "403 token-refused"),
    ]);
    let mut switches = site.edge.cloudflare.switches();
    switches.team_name = Some("renamed".to_owned());
    site.edge.cloudflare.set_switches(switches);
    site.expect(&[("a.example.org", "502 other-team"), ("c.example.org", "403 token-refused")]);
}

/// `ingress/ingress.go`
#[test]
fn only_a_rule_can_require_a_token() {
    let site = site();
    let access = json!({ "required": true, "teamName": "example", "audTag": ["a"] });
    let rules = json!([{ "service": "http://web.app.svc" }]);
    site.configure(&json!({ "originRequest": { "access": access }, "ingress": rules }));
    site.expect(&[("a.example.org", "200 reached")]);
}

/// `ingress/ingress.go` and `ingress/rule.go`
#[test]
fn the_first_rule_wins_whose_host_fits_and_whose_expression_occurs_in_the_path() {
    let site = site();
    site.configure(&json!({ "ingress": [
        { "hostname": "a.example.org", "path": "/api", "service": "http_status:201" },
        { "hostname": "*.b.example.org", "service": "http_status:202" },
        { "hostname": "x.b.example.org", "service": "http_status:203" },
        { "service": "http_status:404" },
    ] }));
    site.expect(&[
        ("a.example.org/v1/apis", "201 status"),
        ("a.example.org:8443/api", "201 status"),
        ("a.example.org/?next=/api", "404 status"),
        ("x.b.example.org", "202 status"),
        ("y.x.b.example.org", "202 status"),
        ("b.example.org", "404 status"),
    ]);
}

/// `ingress/ingress.go` and `ingress/origin_service.go`
#[test]
fn a_service_is_dialled_at_the_port_of_its_scheme_unless_cloudflared_is_a_bastion() {
    let site = site();
    for (scheme, port) in
        [("http", 80), ("wss", 443), ("ssh", 22), ("rdp", 3389), ("smb", 445), ("tcp", 7864)]
    {
        site.configure(&json!({ "ingress": [{ "service": format!("{scheme}://web.app.svc") }] }));
        assert_eq!(site.facts("a.example.org")["kubernetes"]["port"], port, "{scheme}");
    }
    let bastion = json!({ "service": "http://gone.app.svc", "originRequest": { "bastionMode": true } });
    site.configure(&json!({ "ingress": [bastion] }));
    site.expect(&[("a.example.org", "200 cloudflared")]);
}

/// `connection/http2.go` and `ingress/origin_service.go`
#[test]
fn an_origin_that_cannot_be_dialled_gives_502_and_a_tunnel_without_rules_503() {
    let site = site();
    let namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": "monitoring" } });
    site.edge.kubernetes.apply(namespace).unwrap();
    for (service, expected) in [
        ("http://grafana.monitoring:3000", "502 no-service"),
        ("http://web.app", "200 reached"),
        // Both may be in public DNS, although the second ends in a namespace.
        ("http://example.net", "200 outside"),
        ("http://gone.app", "200 outside"),
    ] {
        site.configure(&json!({ "ingress": [{ "service": service }] }));
        assert_eq!(site.outcome("a.example.org"), expected, "{service}");
    }
    site.expect(&[("bare.example.com", "503 no-configuration")]);
}
