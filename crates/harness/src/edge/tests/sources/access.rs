//! The facts of Cloudflare's documentation and SDK on Access.

use serde_json::{Value, json};

use super::{Site, policy, staff};

fn everyone(decision: &str) -> Value {
    policy(decision, &json!({ "everyone": {} }))
}

/// A site on which every host leads to the tunnel, with an application for each of these domains.
fn site(domains: &[&str]) -> Site {
    let site = Site::new();
    site.publish("example.org");
    site.publish("*.example.org");
    for domain in domains {
        site.put("access-application", &json!({ "domain": domain, "policies": [staff()] }));
    }
    site
}

/// `access-controls/policies/app-paths`, the tables of wildcards
#[test]
fn a_wildcard_covers_one_label_of_a_host_and_any_part_of_a_path() {
    let cases: [(&str, &[&str], &[&str]); 7] = [
        ("*.example.org", &["a.example.org"], &["example.org", "a.b.example.org"]),
        ("example.org", &["example.org", "example.org/a"], &["a.example.org"]),
        ("example.org/*", &["example.org", "example.org/a"], &["a.example.org"]),
        ("*.qa.example.org", &["a.qa.example.org"], &["qa.example.org", "example.org"]),
        ("*qa.example.org", &["qa.example.org", "newqa.example.org"], &["a.qa.example.org"]),
        ("example.org/a/*", &["example.org/a/b"], &["example.org/a", "example.org"]),
        (
            "example.org/a*/z",
            &["example.org/a/z", "example.org/ab/z", "example.org/ab/c/z"],
            &["example.org/z"],
        ),
    ];
    for (domain, covered, uncovered) in cases {
        let site = site(&[domain]);
        for (urls, entry) in [(covered, "login"), (uncovered, "public")] {
            for url in urls {
                assert_eq!(site.facts(url)["entry"], entry, "{domain} at {url}");
            }
        }
    }
}

/// `access-controls/policies/app-paths`, on inheritance
#[test]
fn the_application_with_the_more_specific_path_decides() {
    let site = site(&["example.org/admin", "example.org/admin/*", "example.org/admin/keys"]);
    for (url, application) in [
        ("example.org/admin", "example.org/admin"),
        ("example.org/admin/users", "example.org/admin/*"),
        ("example.org/admin/keys", "example.org/admin/keys"),
        ("example.org/admin/keys/1", "example.org/admin/keys"),
    ] {
        assert_eq!(site.facts(url)["application"]["name"], application, "{url}");
    }
}

/// `access-controls/policies`, on the order of execution and the rule types
#[test]
fn a_bypass_comes_first_and_then_the_first_policy_that_matches() {
    let narrowed = |list: &str, rule: Value| {
        let mut policy = everyone("allow");
        policy[list] = json!([rule]);
        policy
    };
    for (policies, entry) in [
        (json!([]), "nobody"),
        (json!([everyone("deny"), everyone("bypass")]), "public"),
        (json!([everyone("allow"), everyone("deny")]), "anybody"),
        (json!([staff(), everyone("deny"), everyone("allow")]), "login"),
        (json!([narrowed("require", staff()["include"][0].take())]), "login"),
        (json!([staff(), narrowed("exclude", json!({ "everyone": {} }))]), "login"),
    ] {
        let site = site(&[]);
        site.put("access-application", &json!({ "domain": "example.org", "policies": policies }));
        assert_eq!(site.facts("example.org")["entry"], entry, "{policies}");
    }
}

/// No source limits how deep groups nest.
#[test]
fn a_group_counts_at_any_depth() {
    let site = site(&[]);
    let mut rule = json!({ "everyone": {} });
    for depth in 0..20 {
        let group = site.put("access-group", &json!({ "name": format!("g{depth}"), "include": [rule] }));
        rule = json!({ "group": { "id": group } });
    }
    site.put("access-application", &json!({ "domain": "example.org", "policies": [policy("allow", &rule)] }));
    assert_eq!(site.facts("example.org")["entry"], "anybody");
}

/// The TypeScript SDK, `PublicDestination.Override`
#[test]
fn an_override_opens_the_paths_that_its_pattern_names_and_none_below() {
    let site = site(&[]);
    let overrides = ["/health", "/hooks/*"].map(|path| json!({ "behavior": "public", "path_pattern": path }));
    let destinations =
        json!([{ "uri": "a.example.org", "overrides": overrides }, { "uri": "b.example.org" }]);
    let application =
        json!({ "domain": "a.example.org", "destinations": destinations, "policies": [staff()] });
    site.put("access-application", &application);
    for (url, entry) in [
        ("a.example.org/health", "public"),
        ("a.example.org/health/details", "login"),
        ("a.example.org/hooks/git/push", "public"),
        ("a.example.org", "login"),
        ("b.example.org/health", "login"),
    ] {
        assert_eq!(site.facts(url)["entry"], entry, "{url}");
    }
}

/// `access-controls/access-settings/require-access-protection`
#[test]
fn required_protection_blocks_a_host_without_an_application_unless_its_zone_is_exempt() {
    let site = site(&["staff.example.org"]);
    site.put(
        "access-application",
        &json!({ "domain": "open.example.org", "policies": [everyone("bypass")] }),
    );
    site.record("direct.example.org", "A", "192.0.2.1", false);
    let mut switches = site.edge.cloudflare.switches();
    switches.require_access = true;
    switches.require_access_exempt.insert("example.com".to_owned());
    site.edge.cloudflare.set_switches(switches);
    site.expect(&[
        ("shop.example.org", "403 no-application 1050"),
        ("staff.example.org", "200 reached"),
        ("open.example.org", "200 reached"),
        ("direct.example.org", "404 dns-only"),
        ("app.example.com", "200 reached"),
    ]);
}
