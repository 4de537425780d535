//! Tests the notes about writes that Cloudflare may refuse, and about specs that are probably not what was meant.

use super::*;

fn object(kind: &str, name: &str, spec: &str) -> String {
    format!(
        "apiVersion: kflare.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n---\n"
    )
}

fn zone() -> String {
    object("Zone", "it", "accountRef: {name: main}, name: example.com")
}

#[test]
fn a_plan_notes_private_addresses_other_domains_and_closed_applications() {
    in_world(Options::default(), async |world| {
        let record =
            |name, spec| object("DNSRecord", name, &format!("zoneRef: {{name: it}}, type: A, {spec}"));
        let manifests = zone()
            + &record("lan", "name: lan, content: 10.0.0.5, proxied: true")
            + &record("nas", "name: nas, content: 192.168.0.5, proxied: true")
            + &record("direct", "name: direct, content: 10.0.0.5")
            + &record("other", "name: app.example.org, content: 192.0.2.1, proxied: true")
            + &object("AccessApplication", "app", "accountRef: {name: main}, domain: app.example.com");
        let findings = ask(world, Ask::apply(&manifests)).await.unwrap();
        expect_test::expect![[r#"
            Note: AccessApplication default/app: no policy admits anyone, so every request is denied; add an AccessPolicy with the decision allow to spec.policies.
            Note: DNSRecord default/other: spec.name is not in the zone example.com, so the record is named app.example.org.example.com; recreate the DNSRecord with the Zone of that domain in spec.zoneRef, or with the full name in spec.name if it is right.
            Note: DNSRecord default/lan, DNSRecord default/nas: Cloudflare refuses to proxy a private address unless the account has Private Origins, which makes that address public; set spec.proxied to false, or use a public address or spec.tunnelRef.
        "#]].assert_eq(&part(&findings, &[Section::Notes]));
    });
}

#[test]
fn a_plan_notes_a_current_failure_unless_the_spec_changes() {
    in_world(Options::default(), async |world| {
        let rule = |action: &str| {
            let spec = format!("zoneRef: {{name: it}}, address: info@example.com, actions: [{{{action}}}]");
            object("EmailRoutingRule", "info", &spec)
        };
        apply(world, &(zone() + &rule("type: forward, value: [ada@example.net]")));
        run(world).await;
        let findings = ask(world, Ask { all: true, ..Ask::apply("") }).await.unwrap();
        expect_test::expect![[r#"
            Note: EmailRoutingRule default/info: currently fails with AddressNotVerified, and may fail again: cannot create the object; open the link in the destination's confirmation mail, which Cloudflare sends when an EmailRoutingAddress is created; kflare will retry: Destination address is not verified (2054).
        "#]].assert_eq(&part(&findings, &[Section::Notes]));
        assert_eq!(part(&ask(world, Ask::apply(&rule("type: drop"))).await.unwrap(), &[Section::Notes]), "");
    });
}
