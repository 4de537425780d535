//! Tests what an export says about Page Rules, and where it puts them. `testing/rules` tests what the rules match.

use expect_test::expect;
use sandbox::cloudflare::Token;

use super::*;

/// Adds Page Rules, the first with the highest priority.
fn add(world: &World, zone: &str, rules: &[(&str, &str, Value)]) {
    for ((url, id, value), priority) in rules.iter().rev().zip(1..) {
        let targets = json!([{"target": "url", "constraint": {"operator": "matches", "value": url}}]);
        let status = if url.contains("draft") { "disabled" } else { "active" };
        let actions = json!([{"id": id, "value": value}]);
        let rule = json!({"targets": targets, "actions": actions, "priority": priority, "status": status});
        put(world, "page-rule", zone, rule);
    }
}

fn about_page_rules(summary: &str) -> String {
    Vec::from_iter(summary.split("\n\n").filter(|it| it.contains("Page Rule"))).join("\n")
}

#[test]
fn a_page_rule_without_an_exact_equivalent_is_named() {
    in_world(Options::default(), async |world| {
        let forward = |url: &str| json!({"url": url, "status_code": 301});
        let rules = [
            ("example.com/good", "ssl", json!("full")),
            ("example.com/draft", "ssl", json!("full")),
            ("example.com/a/*", "forwarding_url", forward("https://example.net/$2")),
            ("example.com/b/*/*", "forwarding_url", forward("https://example.net/$2")),
            ("*.example.com/c/*.txt", "forwarding_url", forward("https://example.net/$1/$2")),
            ("example.com/d", "cache_level", json!("simplified")),
            ("example.com/e", "waf", json!("off")),
            ("example.com/f", "forwarding_url", forward("")),
            ("example.com/g|example.com/h", "ssl", json!("full")),
            ("example.com/i", "ssl", json!("full")),
        ];
        add(world, &add_zone(world, "example.com"), &rules);
        let long = Vec::from_iter((0..10).map(|it| format!("example.org/{it}{}", "a".repeat(400))));
        let urls = long.iter().map(String::as_str).chain(["example.org/*"]);
        add(
            world,
            &add_zone(world, "example.org"),
            &Vec::from_iter(urls.map(|it| (it, "ssl", json!("full")))),
        );
        let output = export(world, "").await.unwrap();
        assert!(!output.text().contains("page-rule"), "{}", output.text());
        expect![[r#"
            Page Rules that can be converted to new rules. Pass -o DIR to get these files:
                  1  page-rules/example-com.yaml.proposed
                 10  page-rules/example-org.yaml.proposed
            Page Rules that were not converted:
              example.com/draft in example.com: it is disabled
              example.com/a/* in example.com: $2 is not a wildcard within its host or its path
              example.com/b/*/* in example.com: $2 is ambiguous, because its wildcards can divide a URL in several ways
              *.example.com/c/*.txt in example.com: no single field of a request has the text of both of its wildcards
              example.com/d in example.com: a CacheRule cannot set the cache level simplified
              example.com/e in example.com: kflare knows no exact equivalent of its setting waf
              example.com/f in example.com: its manifest would be invalid: spec.fromValue.targetURL.value: Invalid value: "": spec.fromValue.targetURL.value in body should be at least 1 chars long
              example.com/g|example.com/h in example.com: it is not known which URLs it matches
              example.com/i in example.com: it is not known which of its URLs example.com/g|example.com/h takes first
              example.org/* in example.org: excluding the Page Rules before it takes an expression of more than 4096 characters"#]].assert_eq(&about_page_rules(&output.summary));
    });
}

#[test]
fn a_token_that_cannot_read_page_rules_exports_the_rest() {
    in_world(Options::default(), async |world| {
        add(world, &add_zone(world, "example.com"), &[("example.com/*", "ssl", json!("full"))]);
        let all = export(world, "").await.unwrap();
        let refused = coverage::export_with(world, json!({"/pagerules": null})).await;
        world.cloudflare.add_token(TOKEN, Token::account_owned(ACCOUNT_ID));
        let owned = export(world, "").await.unwrap();
        assert_eq!((refused.text(), owned.text()), (all.text(), all.text()));
        expect![[r#"
            Could not be read:
              Page Rules in example.com: the token needs "Page Rules: Read" on the zone (not authorized)
            Could not be read:
              Page Rules in example.com: an account-owned token cannot read them; use a user's token with "Page Rules: Read""#]].assert_eq(&[refused, owned].map(|it| about_page_rules(&it.summary)).join("\n"));
    });
}

#[test]
fn origin_cache_control_is_proposed_only_for_enterprise() {
    in_world(Options::default(), async |world| {
        let rules = [
            ("*/on", "explicit_cache_control", json!("on")),
            ("*/off", "explicit_cache_control", json!("off")),
        ];
        add(
            world,
            &world.cloudflare.add_zone(ACCOUNT_ID, "example.com", sandbox::cloudflare::Plan::Free),
            &rules,
        );
        add(
            world,
            &world.cloudflare.add_zone(ACCOUNT_ID, "example.org", sandbox::cloudflare::Plan::Enterprise),
            &rules,
        );
        let summary = about_page_rules(&export(world, "").await.unwrap().summary);
        assert_eq!(summary.matches("in example.com: below Enterprise").count(), 2, "{summary}");
        assert!(!summary.contains("in example.org: "), "{summary}");
    });
}
