//! Tests the simulated edge with EndpointSlices, the origins of load balancers, and Workers.

use serde_json::{Value, json};

use super::{ACCOUNT, Edge, edge, facts};

fn end(edge: &Edge, host: &str, path: &str) -> String {
    let facts = facts(edge, path, host);
    format!("{} {}", facts["status"], facts["end"].as_str().unwrap())
}

fn zone(edge: &Edge) -> String {
    edge.cloudflare.objects_of("zone").pop().unwrap().id
}

#[test]
fn a_service_with_slices_needs_a_ready_endpoint_for_the_port() {
    let edge = edge();
    for (port, is_ready, expected) in
        [("web", false, "502 no-endpoints"), ("tls", true, "502 no-endpoints"), ("web", true, "200 reached")]
    {
        let slice = json!({
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
            "metadata": { "name": "web-1", "namespace": "app", "labels": { "kubernetes.io/service-name": "web" } },
            "ports": [{ "name": port, "port": 8080 }],
            "endpoints": [{ "addresses": ["192.0.2.1"], "conditions": { "ready": is_ready } }],
        });
        edge.kubernetes.apply(slice).unwrap();
        assert_eq!(end(&edge, "app.example.com", "/"), expected);
        assert_eq!(end(&edge, "app.example.com", "/api"), "200 reached");
    }
}

#[test]
fn a_load_balancer_needs_a_healthy_origin_and_sends_its_host() {
    let edge = edge();
    let cloudflare = &edge.cloudflare;
    let tunnel = facts(&edge, "/", "app.example.com")["record"]["content"].take();
    let monitor = cloudflare.put_object("load-balancer-monitor", ACCOUNT, &json!({ "description": "web" }));
    let pool = json!({ "name": "web", "monitor": monitor.unwrap(), "origins": [{ "name": "a", "address": tunnel }] });
    let pool = cloudflare.put_object("load-balancer-pool", ACCOUNT, &pool).unwrap();
    let balancer =
        json!({ "name": "lb.example.com", "default_pools": [pool], "fallback_pool": pool, "proxied": true });
    cloudflare.put_object("load-balancer", &zone(&edge), &balancer).unwrap();
    let after = |patch: Value| {
        cloudflare.set_object("load-balancer-pool", "web", &patch).unwrap();
        end(&edge, "lb.example.com", "/")
    };
    assert_eq!(after(json!({})), "404 status");
    let origin = json!({ "name": "a", "address": tunnel, "header": { "Host": ["app.example.com"] } });
    assert_eq!(after(json!({ "origins": [origin] })), "200 reached");
    assert_eq!(after(json!({ "healthy": false })), "503 unhealthy");
    assert_eq!(
        after(json!({ "origins": [{ "name": "a", "address": "app.example.com" }] })),
        "404 unsupported"
    );
    assert_eq!(after(json!({ "enabled": false })), "530 no-pool");
}

#[test]
fn a_request_leaves_for_a_worker_route_or_a_custom_domain() {
    let edge = edge();
    let (cloudflare, zone) = (&edge.cloudflare, zone(&edge));
    let put = |product, scope: &str, object: Value| cloudflare.put_object(product, scope, &object).unwrap();
    let key = sandbox::cloudflare::key_field;
    put("worker", ACCOUNT, json!({ key("worker"): "hello" }));
    put("worker-route", &zone, json!({ "pattern": "*.example.com/api*", "script": "hello" }));
    put("worker-route", &zone, json!({ "pattern": "app.example.com/api/own*" }));
    put("worker-domain", &zone, json!({ "hostname": "hello.example.com", "service": "hello" }));
    put("r2", ACCOUNT, json!({ "name": "media" }));
    put("r2-domain", &zone, json!({ "domain": "media.example.com" }));
    for (host, path, expected) in [
        ("app.example.com", "/api/x", "200 product"),
        ("app.example.com", "/api/own", "200 reached"),
        ("app.example.com", "/", "200 reached"),
        ("plain.example.com", "/api", "404 dns-only"),
        ("hello.example.com", "/", "200 product"),
        ("media.example.com", "/", "200 product"),
    ] {
        assert_eq!(end(&edge, host, path), expected, "{host}{path}");
    }
}
