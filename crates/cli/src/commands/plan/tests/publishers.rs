//! Tests the plans for the objects that a DNSPublisher publishes or a DNSRecord follows.

use expect_test::expect;

use super::*;

pub(crate) const PUBLISHER: &str = "---\napiVersion: kflare.dev/v1alpha1\nkind: DNSPublisher\nmetadata: {name: edge}\n\
    spec: {accountRef: {name: main}, sources: {services: {}}, registry: {ownerID: prod}, policy: Sync}\n";

pub(crate) fn service(name: &str, annotations: &str) -> String {
    let annotations = annotations.replace('@', "external-dns.kubernetes.io/");
    format!(
        "---\napiVersion: v1\nkind: Service\nmetadata: {{name: {name}, labels: {{app: a}}, annotations: {{{annotations}}}}}\n\
         spec: {{type: LoadBalancer, ports: [{{port: 80}}]}}\n"
    )
}

#[test]
fn a_plan_shows_the_records_that_a_service_changes() {
    in_world(Options::default(), async |world| {
        apply(
            world,
            "apiVersion: kflare.dev/v1alpha1\nkind: Zone\nmetadata: {name: it}\nspec: {accountRef: {name: main}, name: example.com}",
        );
        let web = |target| service("web", &format!("@hostname: web.example.com, @target: {target}"));
        apply(
            world,
            &[
                PUBLISHER,
                &web("192.0.2.1"),
                &service("old", "@hostname: old.example.com, @target: 192.0.2.9"),
            ]
            .concat(),
        );
        run(world).await;
        let manifests = [
            web("192.0.2.2"),
            service(
                "new",
                "@hostname: new.example.com, @target: lb.example.net, @cloudflare-proxied: 'true'",
            ),
            service("pending", "@hostname: pending.example.com"),
            service("typo", "@hostname: typo.example.org, @target: 192.0.2.3"),
        ];
        let findings =
            ask(world, Ask { prune: Some("app=a"), ..Ask::apply(&manifests.concat()) }).await.unwrap();
        expect![[r#"
            ! new.example.com is new and public
                Why      no AccessApplication covers it
            - old.example.com is withdrawn
                Why      no manifest asks for it

            ~ DNSPublisher edge changes
                - A old.example.com: 192.0.2.9
                ~ A web.example.com: content: "192.0.2.1" -> "192.0.2.2"
                + CNAME new.example.com: lb.example.net, proxied

            Note: DNSPublisher edge leaves pending.example.com of Service default/pending as it is, because it has no address or target.
            Note: Service default/typo: host "typo.example.org": it is in no zone that the token can access; correct it, or leave it out with spec.domains of the DNSPublisher.

            Plan: 1 new public host, 1 host is withdrawn, 1 record to delete, 1 record to create, 1 record to change. 1 write to Cloudflare.
        "#]].assert_eq(&text::changes(&findings, Style::default()));
        let findings = ask(world, Ask::delete(&web("192.0.2.1"))).await.unwrap();
        let publisher = json::render(&findings)["objects"]
            .as_array()
            .unwrap()
            .iter()
            .find(|it| it["name"] == "edge")
            .cloned();
        assert_eq!(publisher.unwrap()["actions"][0]["action"], "delete-record");
        assert!(ask(world, Ask::apply(&web("192.0.2.1"))).await.unwrap().is_at_rest());
    });
}
