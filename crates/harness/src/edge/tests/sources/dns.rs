//! The facts of Cloudflare's documentation on DNS.

use sandbox::cloudflare::Plan;

use super::super::OTHER;
use super::Site;

/// `dns/manage-dns-records/reference/wildcard-dns-records`
#[test]
fn a_record_of_any_type_hides_a_wildcard_at_and_below_its_name() {
    let site = Site::new();
    site.publish("*.example.org");
    site.record("notes.example.org", "TXT", "\"text\"", false);
    site.expect(&[
        ("shop.example.org", "200 reached"),
        ("eu.cart.shop.example.org", "200 reached"),
        ("example.org", "404 no-record"),
        ("notes.example.org", "404 no-address"),
        ("eu.cart.notes.example.org", "404 no-record"),
    ]);
}

/// `dns/foundation-dns/setup`, on what sets advanced name servers apart
#[test]
fn a_name_that_only_has_records_below_it_hides_no_wildcard() {
    let site = Site::new();
    site.publish("*.example.org");
    site.record("_acme-challenge.shop.example.org", "TXT", "\"text\"", false);
    site.expect(&[("shop.example.org", "200 reached"), ("cart.shop.example.org", "200 reached")]);
}

/// `dns/proxy-status`
#[test]
fn one_proxied_record_at_a_name_or_on_its_chain_is_enough() {
    let site = Site::new();
    site.record("mixed.example.org", "A", "192.0.2.1", false);
    site.record("mixed.example.org", "A", "192.0.2.2", true);
    site.publish("shop.example.org");
    site.record("www.example.org", "CNAME", "shop.example.org", false);
    site.record("across.example.org", "CNAME", "app.example.com", false);
    site.record("direct.example.org", "CNAME", "plain.example.com", false);
    site.expect(&[
        ("mixed.example.org", "404 elsewhere"),
        ("www.example.org", "200 reached"),
        // The tunnel sees the host that the visitor asked for, and has no rule for it.
        ("across.example.org", "404 status"),
        ("direct.example.org", "404 dns-only"),
    ]);
}

/// `dns/cname-flattening` and `cloudflare-1xxx-errors/error-1016`
#[test]
fn a_chain_is_followed_to_its_end_and_a_circle_has_none() {
    let site = Site::new();
    for hop in 0..20 {
        site.record(&format!("h{hop}.example.org"), "CNAME", &format!("h{}.example.org", hop + 1), true);
    }
    site.publish("h20.example.org");
    for (name, target, proxied) in
        [("a", "b", true), ("b", "a", true), ("into", "a", true), ("c", "d", false), ("d", "c", false)]
    {
        site.record(&format!("{name}.example.org"), "CNAME", &format!("{target}.example.org"), proxied);
    }
    site.expect(&[
        ("h0.example.org", "200 reached"),
        ("a.example.org", "530 cname-circle 1016"),
        ("into.example.org", "530 cname-circle 1016"),
        ("c.example.org", "404 cname-circle"),
    ]);
}

/// `fundamentals/manage-domains/pause-cloudflare`
#[test]
fn a_paused_zone_proxies_nothing() {
    let site = Site::new();
    site.publish("shop.example.org");
    site.edge.cloudflare.pause_zone(&site.zone, true);
    site.expect(&[("shop.example.org", "404 dns-only")]);
}

/// `dns/zone-setups/reference/domain-status`
#[test]
fn the_active_zone_of_a_name_answers() {
    let site = Site::new();
    site.publish("shop.example.org");
    let other = site.edge.cloudflare.add_zone(OTHER, "example.org", Plan::Pro);
    site.expect(&[("shop.example.org", "200 reached")]);
    site.edge.cloudflare.move_zone(&site.zone);
    site.edge.cloudflare.activate_zone(&other);
    site.expect(&[("shop.example.org", "404 no-record")]);
}

/// `cloudflare-tunnel/routing-to-tunnel/dns` and `cloudflare-1xxx-errors/error-1033`
#[test]
fn a_tunnel_must_run_in_the_account_of_the_record() {
    Site::new().expect(&[
        ("app.example.com", "200 reached"),
        ("foreign.example.com", "530 foreign-tunnel 1033"),
        ("stopped.example.com", "530 no-connection 1033"),
    ]);
}
