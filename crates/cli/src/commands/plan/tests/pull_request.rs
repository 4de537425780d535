//! Tests what a reviewer relies on: conflicts between records, what a deletion loses, pruning, and the Markdown output.

use expect_test::expect;
use sandbox::fault::{Fault, Target};
use serde_json::json;

use super::output::{ZONE, record};
use super::*;

fn text(findings: &Findings) -> String {
    text::changes(findings, Style::default())
}

fn zone_id(world: &World) -> String {
    world.cloudflare.zones()[0]["id"].as_str().unwrap().to_owned()
}

fn labelled(manifest: &str) -> String {
    manifest.replace("metadata: {", "metadata: {labels: {app: dns}, ")
}

#[test]
fn a_record_that_cannot_share_its_name_is_blocked_as_in_the_operator() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        for (kind, name, content) in [("CNAME", "shop", "a.example.net"), ("NS", "sub", "ns.example.net")] {
            world
                .cloudflare
                .put_record(&zone_id(world), json!({"type": kind, "name": name, "content": content}))
                .unwrap();
        }
        let named = |resource: &str, name, spec| record(name, spec).replacen(name, resource, 1);
        let manifests = [
            record("shop", "type: A, content: 192.0.2.1"),
            named("beside", "shop", "type: TXT, content: x"),
            record("sub", "type: TXT, content: x"),
            named("first", "new", "type: CNAME, content: a.example.net"),
            named("second", "new", "type: AAAA, content: '2001:db8::1'"),
        ];
        let findings = ask(world, Ask::apply(&manifests.concat())).await.unwrap();
        let blocked = findings
            .objects
            .iter()
            .filter(|it| it.blocker.is_some())
            .map(|it| it.member.key.name.to_string());
        let blocked: Vec<String> = blocked.collect();
        assert_eq!((blocked.join(" ").as_str(), findings.counts().create), ("second shop sub", 2));
        assert!(text(&findings).contains(
            "AlreadyExists: Cloudflare does not allow this object beside CNAME shop.example.com a.example.net"
        ));
        apply(world, &manifests.concat());
        run(world).await;
        let failed = world
            .kubernetes
            .list("DNSRecord")
            .into_iter()
            .filter(|it| it["status"]["conditions"][0]["reason"] == "AlreadyExists");
        assert_eq!(failed.map(|it| it["metadata"]["name"].clone()).collect::<Value>(), json!(blocked));
    });
}

#[test]
fn deleting_a_zone_waits_or_lists_what_is_lost_with_it() {
    in_world(Options::default(), async |world| {
        let retained = "kept, annotations: {kflare.dev/deletion-policy: retain}";
        let kept = record("kept", "type: A, content: 192.0.2.2").replacen("kept", retained, 1);
        let manifests = format!("{ZONE}{}{kept}", record("www", "type: A, content: 192.0.2.1"));
        apply(world, &manifests);
        run(world).await;
        let zone = zone_id(world);
        world
            .cloudflare
            .put_record(&zone, json!({"type": "TXT", "name": "@", "content": "v=spf1 -all"}))
            .unwrap();
        world.cloudflare.put_object("rule", &zone, &json!({"description": "Block bots"})).unwrap();
        let routes = Target { path: Some("workers/routes".to_owned()), ..Target::default() };
        world.cloudflare.faults().arm(Fault::Forbidden, routes, 0, u32::MAX);
        let mut guarded = ask(world, Ask::delete(&manifests)).await.unwrap();
        let said = text(&guarded);
        assert!(
            said.contains(
                "InUse: the deletion would also destroy DNSRecord A kept.example.com 192.0.2.2, DNSRecord TXT"
            ),
            "{said}"
        );
        guarded.refuse_data_loss();
        assert!(guarded.refusals.is_empty(), "a record holds no data");
        apply(
            world,
            &ZONE.replacen(
                "metadata: {",
                "metadata: {annotations: {kflare.dev/deletion-policy: delete}, ",
                1,
            ),
        );
        let mut findings = ask(world, Ask::delete(&manifests)).await.unwrap();
        expect![[r#"
            Summary
            - 1 change destroys data: Zone default/example-com
            - 2 hosts are withdrawn: kept.example.com, www.example.com
            - 2 resources to delete: DNSRecord default/www, Zone default/example-com
              1 resource to retain: DNSRecord default/kept

            - Zone default/example-com is deleted (a.yaml:1)
                will delete example.com from Cloudflare
                Deleting it also deletes everything in the zone, including settings, certificates and products that kflare has no kind for.
                Lost with it:
                  - DNSRecord A kept.example.com 192.0.2.2
                  - DNSRecord TXT example.com v=spf1 -all
                  - WAFCustomRule "Block bots"
                Not checked: whether this affects any WorkerRoute (the token may not read them)

            - kept.example.com is withdrawn
            - www.example.com is withdrawn
                Why      no manifest asks for it

            - DNSRecord default/www is deleted (a.yaml:6)
                will delete A www.example.com 192.0.2.1 from Cloudflare
              DNSRecord default/kept is removed (a.yaml:11)
                will be deleted from Kubernetes and retained in Cloudflare

            Plan: 1 change destroys data, 2 hosts are withdrawn, 2 resources to delete, 1 resource to retain, 3 more objects lost. 2 writes to Cloudflare.
        "#]]
        .assert_eq(&text(&findings));
        let plan = json::render(&findings);
        let deletion = &plan["objects"].as_array().unwrap().iter().find(|it| it["kind"] == "Zone").unwrap()["actions"]
            [0];
        assert_eq!(
            (deletion["lost"].as_array().unwrap().len(), &deletion["unread"]),
            (3, &json!(["WorkerRoute"]))
        );
        assert_eq!(exit_code(&findings), ExitCode::from(CHANGES));
        findings.refuse_data_loss();
        assert_eq!(exit_code(&findings), ExitCode::from(CHANGES), "it was confirmed in the cluster");
    });
}

#[test]
fn removing_the_retain_policy_gets_a_note() {
    in_world(Options::default(), async |world| {
        let plain = record("www", "type: A, content: 192.0.2.1");
        let retained = plain.replacen("www", "www, annotations: {kflare.dev/deletion-policy: retain}", 1);
        apply(world, &format!("{ZONE}{retained}"));
        run(world).await;
        assert_eq!(text(&ask(world, Ask::apply(&retained)).await.unwrap()), "No changes.\n");
        let said = text(&ask(world, Ask::apply(&plain)).await.unwrap());
        assert!(said.contains("DNSRecord default/www loses kflare.dev/deletion-policy: retain"), "{said}");
    });
}

#[test]
fn prune_deletes_only_what_matches_and_no_manifest_defines() {
    in_world(Options::default(), async |world| {
        let [stays, removed, unlabelled] =
            ["stays", "removed", "other"].map(|name| record(name, "type: CNAME, content: a.example.net"));
        let remaining = labelled(&format!("{ZONE}{stays}"));
        apply(world, &format!("{remaining}{}{unlabelled}", labelled(&removed)));
        run(world).await;
        // The address may take the name, because the CNAME is deleted.
        let successor = record("removed", "type: A, content: 192.0.2.1").replacen("removed", "successor", 1);
        let manifests = format!("{remaining}{successor}");
        let findings = ask(world, Ask { prune: Some("app=dns"), ..Ask::apply(&manifests) }).await.unwrap();
        expect![[r#"
            - DNSRecord default/removed is deleted (pruned)
                will delete CNAME removed.example.com a.example.net from Cloudflare
            + DNSRecord default/successor is created (a.yaml:11)
                name: removed.example.com
                type: A
                content: "192.0.2.1"
                ttl: 1
                proxied: false

            Plan: 1 resource to delete, 1 resource to create. 1 write to Cloudflare.
        "#]]
        .assert_eq(&text(&findings));
        let plan = json::render(&findings);
        let pruned: Vec<&Value> =
            plan["objects"].as_array().unwrap().iter().filter(|it| it["pruned"] == true).collect();
        assert_eq!((pruned.len(), pruned[0].get("file")), (1, None));
        let typo = ask(world, Ask { prune: Some("app=dsn"), ..Ask::apply(&remaining) }).await.unwrap();
        assert!(typo.is_at_rest() && text(&typo).contains("no object in the cluster matches --selector"));
    });
}

#[test]
fn a_pruned_ingress_loses_its_records_and_an_unchanged_one_is_not_printed() {
    in_world(ingresses::options(), async |world| {
        ingresses::furnish(world);
        let shop = labelled(ingresses::SHOP);
        apply(world, &shop);
        run(world).await;
        assert_eq!(
            text(&ask(world, Ask { prune: Some("app"), ..Ask::apply(&shop) }).await.unwrap()),
            "No changes.\n"
        );
        let (services, _) = shop.rsplit_once("---").unwrap();
        let findings = ask(world, Ask { prune: Some("app"), ..Ask::apply(services) }).await.unwrap();
        assert_eq!(findings.counts().delete, Some(2), "{}", text(&findings));
    });
}

#[test]
fn text_from_users_stays_inside_code_blocks() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let markup = r#"type: TXT, content: "```` </details> @team <img src=x>", comment: "[a](b) `""#;
        let manifests =
            record("a", markup) + "apiVersion: a.b/v1\nkind: X\nmetadata: {name: \"\\n```\\n# @all\"}\n";
        expect![[r####"
            ### kflare plan

            **Plan: 1 resource to create. 1 write to Cloudflare.**

            #### Resources

            `````diff
            + DNSRecord default/a is created (a.yaml:1)
                name: a.example.com
                type: TXT
                content: "\"```` </details> @team <img src=x>\""
                ttl: 1
                comment: "[a](b) `"
            `````

            #### Notes

            ````diff
            Note: skipped 1 object of an unrelated kind: X \u{a}```\u{a}# @all.
            ````
        "####]]
        .assert_eq(&markdown::render(&ask(world, Ask::apply(&manifests)).await.unwrap(), false));
    });
}

#[test]
fn a_long_plan_fits_a_comment_and_keeps_its_deletions() {
    in_world(Options::default(), async |world| {
        apply(world, &format!("{ZONE}{}", labelled(&record("zzz", "type: A, content: 192.0.2.1"))));
        run(world).await;
        let long = format!("type: TXT, content: {}", "x".repeat(2_000));
        let manifests: String = (0..40).map(|number| record(&format!("r{number}"), &long)).collect();
        let findings = ask(world, Ask { prune: Some("app"), ..Ask::apply(&manifests) }).await.unwrap();
        let comment = markdown::render(&findings, false);
        assert!(comment.len() < 65_536 && comment.contains("more lines do not fit"), "{}", comment.len());
        assert!(comment.contains("will delete A zzz.example.com 192.0.2.1"));
    });
}

#[test]
fn an_ingress_of_a_removed_api_version_is_an_error() {
    in_world(Options::default(), async |world| {
        let old = "apiVersion: networking.k8s.io/v1beta1\nkind: Ingress\nmetadata: {name: t}\n";
        let error = ask(world, Ask::apply(old)).await.unwrap_err().to_string();
        assert!(
            error
                .ends_with("Ingress requires apiVersion networking.k8s.io/v1, not networking.k8s.io/v1beta1"),
            "{error}"
        );
    });
}

#[test]
fn url_takes_a_host_and_rejects_what_is_no_url() {
    use clap::Parser;
    let url = |text| match crate::command_line::Cli::try_parse_from(["kflare", "plan", "--url", text])
        .ok()?
        .command
    {
        crate::command_line::Command::Plan(arguments) => arguments.url.first().cloned(),
        _ => None,
    };
    assert_eq!(
        url("shop.example.com/a?b=http://c").as_deref(),
        Some("https://shop.example.com/a?b=http://c")
    );
    assert_eq!(url("HTTP://shop.example.com").as_deref(), Some("http://shop.example.com"));
    assert_eq!(["ftp://example.com", "a b", "/path"].map(url), [None, None, None]);
}
