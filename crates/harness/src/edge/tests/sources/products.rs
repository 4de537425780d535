//! The facts of Cloudflare's documentation on load balancers, Workers, Pages and R2.

use sandbox::cloudflare::key_field;
use serde_json::{Value, json};

use super::Site;

/// Adds a pool with one origin, and returns its ID.
fn pool(site: &Site, name: &str, origin: &Value) -> String {
    let monitor = site.put("load-balancer-monitor", &json!({ "description": name }));
    site.put("load-balancer-pool", &json!({ "name": name, "monitor": monitor, "origins": [origin] }))
}

fn balance(site: &Site, name: &str, pools: &[&String], fallback: &str) {
    let balancer =
        json!({ "name": name, "default_pools": pools, "fallback_pool": fallback, "proxied": true });
    site.put("load-balancer", &balancer);
}

/// `load-balancing/load-balancers/dns-records`
#[test]
fn a_load_balancer_wins_unless_a_record_is_more_specific_or_it_is_disabled() {
    let site = Site::new();
    let pool = pool(&site, "far", &json!({ "name": "far", "address": "192.0.2.1" }));
    for name in ["a.example.org", "b.example.org", "*.example.org"] {
        site.publish(name);
    }
    balance(&site, "a.example.org", &[&pool], &pool);
    balance(&site, "*.example.org", &[&pool], &pool);
    site.expect(&[
        ("a.example.org", "404 elsewhere"),
        ("b.example.org", "200 reached"),
        ("c.example.org", "404 elsewhere"),
    ]);
    site.edge.cloudflare.set_object("load-balancer", "a.example.org", &json!({ "enabled": false })).unwrap();
    site.expect(&[("a.example.org", "200 reached")]);
}

/// `load-balancing/understand-basics/health-details`
#[test]
fn the_fallback_pool_comes_last_whatever_its_health_unless_it_is_disabled() {
    let site = Site::new();
    let [first, second, fallback] = ["first", "second", "fallback"]
        .map(|name| pool(&site, name, &json!({ "name": name, "address": format!("{name}.example.net") })));
    balance(&site, "a.example.org", &[&first, &second], &fallback);
    let edit =
        |name, patch: Value| site.edge.cloudflare.set_object("load-balancer-pool", name, &patch).unwrap();
    for (unhealthy, chosen) in [("fallback", "first"), ("first", "second"), ("second", "fallback")] {
        edit(unhealthy, json!({ "healthy": false }));
        assert_eq!(site.facts("a.example.org")["record"]["content"], format!("{chosen}.example.net"));
    }
    edit("fallback", json!({ "enabled": false }));
    site.expect(&[("a.example.org", "530 no-pool 1016")]);
}

/// `load-balancing/additional-options/override-http-host-headers`
#[test]
fn an_origin_can_replace_the_host() {
    let site = Site::new();
    let address = format!("{}.cfargotunnel.com", site.tunnel);
    let pool = pool(
        &site,
        "own",
        &json!({ "name": "a", "address": address, "header": { "Host": ["b.example.org"] } }),
    );
    balance(&site, "a.example.org", &[&pool], &pool);
    let rule = json!({ "hostname": "b.example.org", "service": "http://web.app.svc" });
    site.configure(&json!({ "ingress": [rule, { "service": "http_status:404" }] }));
    site.expect(&[("a.example.org", "200 reached")]);
}

fn with_workers(names: &[&str]) -> Site {
    let site = Site::new();
    site.publish("example.org");
    site.publish("*.example.org");
    for name in names {
        site.put("worker", &json!({ key_field("worker"): name }));
    }
    site
}

/// `workers/configuration/routing/routes`, on matching
#[test]
fn a_pattern_matches_the_scheme_host_path_and_query() {
    let cases: [(&str, &[&str], &[&str]); 6] = [
        ("example.org", &["example.org"], &["example.org/a", "example.org/?a=b"]),
        ("*example.org/", &["example.org", "a.example.org"], &["example.org/a"]),
        ("*.example.org/*", &["a.example.org/b"], &["example.org"]),
        ("example.org/a*", &["example.org/a", "example.org/ab/c", "example.org/a?b=c"], &["example.org/A"]),
        ("https://example.org/*", &["example.org"], &["a.example.org"]),
        ("http://example.org/*", &[], &["example.org"]),
    ];
    for (pattern, matched, unmatched) in cases {
        let site = with_workers(&["hello"]);
        site.put("worker-route", &json!({ "pattern": pattern, "script": "hello" }));
        for (urls, expected) in [(matched, "200 product"), (unmatched, "200 reached")] {
            for url in urls {
                assert_eq!(site.outcome(url), expected, "{pattern} at {url}");
            }
        }
    }
}

/// `workers/configuration/routing/routes`, on precedence
#[test]
fn the_most_specific_route_wins_and_runs_before_a_custom_domain() {
    let site = with_workers(&["wide", "host", "path", "domain"]);
    site.put("worker-domain", &json!({ "hostname": "b.example.org", "service": "domain" }));
    for (pattern, script) in [
        ("*.example.org/*", Some("wide")),
        ("a.example.org/*", Some("host")),
        ("a.example.org/docs/*", Some("path")),
        ("b.example.org/own", None),
    ] {
        site.put("worker-route", &json!({ "pattern": pattern, "script": script }));
    }
    for (url, worker) in [
        ("a.example.org", "host"),
        ("a.example.org/docs/a", "path"),
        ("b.example.org", "wide"),
        ("b.example.org/own", "domain"),
        ("b.example.org/own?a=b", "wide"),
    ] {
        let message = site.facts(url)["message"].to_string();
        assert!(message.contains(&format!("the Worker {worker},")), "{url}: {message}");
    }
}

/// `r2/buckets/public-buckets`
#[test]
fn a_disabled_domain_does_not_lead_to_its_bucket() {
    let site = Site::new();
    site.put("r2", &json!({ "name": "media" }));
    site.put("r2-domain", &json!({ "domain": "media.example.org" }));
    site.expect(&[("media.example.org", "200 product")]);
    site.edge.cloudflare.set_object("r2-domain", "media.example.org", &json!({ "enabled": false })).unwrap();
    assert_ne!(site.facts("media.example.org")["end"], "product");
}

/// `pages/configuration/custom-domains`
#[test]
fn a_pages_project_needs_both_its_domain_and_a_record() {
    let site = Site::new();
    site.put("pages-project", &json!({ "name": "docs" }));
    for name in ["a.example.org", "b.example.org"] {
        site.put("pages-domain", &json!({ "name": name, "project": "docs" }));
    }
    for name in ["a.example.org", "c.example.org"] {
        site.record(name, "CNAME", "docs.pages.dev", true);
    }
    site.expect(&[
        ("a.example.org", "200 product"),
        ("b.example.org", "404 no-record"),
        ("c.example.org", "404 elsewhere"),
    ]);
}
