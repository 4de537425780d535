//! Tests what an export of an account contains, what it skips, and how it fails.

use std::fs;

use expect_test::{expect, expect_file};
use sandbox::cloudflare::{Permission, Token};
use sandbox::fault::{Fault, Target};

use super::*;
use crate::export::object::PageRules;

/// Two zones. The first uses one of two tunnels, and a Worker that uses one of two KV namespaces.
fn furnish(world: &World) -> String {
    let (zone, other) = (add_zone(world, "example.com"), add_zone(world, "example.org"));
    let tunnels = ["edge", "spare"].map(|name| json!({"name": name, "config_src": "cloudflare"}));
    let [tunnel, _] = tunnels.map(|tunnel| world.cloudflare.put_tunnel(ACCOUNT_ID, &tunnel).unwrap());
    let ingress =
        json!([{"hostname": "app.example.com", "service": "http://app:80"}, {"service": "http_status:404"}]);
    world.cloudflare.configure_tunnel(&tunnel, &json!({"ingress": ingress})).unwrap();
    let cname = json!({"type": "CNAME", "name": "app", "content": format!("{tunnel}.cfargotunnel.com"), "proxied": true});
    world.cloudflare.put_record(&zone, cname).unwrap();
    add_record(world, &other, "A", "www", "192.0.2.1");
    let [kv, _] = ["Sessions", "unused"].map(|title| put(world, "kv", ACCOUNT_ID, json!({"title": title})));
    let bindings = json!([{"name": "KV", "type": "kv_namespace", "namespace_id": kv}]);
    put(
        world,
        "worker",
        ACCOUNT_ID,
        json!({"name": "api", "bindings": bindings, "secrets": {"KEY": "hunter2"}}),
    );
    put(world, "worker-route", &zone, json!({"pattern": "example.com/api/*", "script": "api"}));
    put(world, "rule", &zone, json!({"description": "Block bots", "expression": "cf.client.bot"}));
    zone
}

#[test]
fn a_zone_is_exported_with_what_it_uses() {
    in_world(Options::default(), async |world| {
        furnish(world);
        let output = export(world, "--zone Example.com. -n dns -o out").await.unwrap();
        let files = files::layout(&output.documents)
            .into_iter()
            .map(|(path, text)| format!("# {path}\n{}", text.concat()));
        expect_file!["zone.golden"].assert_eq(&files.collect::<String>());
        expect![[r#"
            Exported 9 resources:
                  1  CloudflareAccount
                  1  KVNamespace
                  1  Tunnel
                  1  TunnelConfiguration
                  1  WorkerScript
                  1  Zone
                  1  DNSRecord
                  1  WAFCustomRule
                  1  WorkerRoute

            Left out by --zone:
              KVNamespace unused
              Tunnel spare
              Zone example.org

            Not covered by kflare, and not read:
              In zones: certificates, Snippets, Waiting Rooms, Spectrum, Argo Smart Routing, which you can add to a ZoneSettings, the headers of probes other than Host
              In the account: Zero Trust other than Access, Pages deployments, Vectorize, internal zones, members
              API tokens, which kflare cannot adopt: write an APIToken for each, move its consumers, and then delete the old token
              In Workers, though uploads keep them: keys, unknown bindings, settings without a field, consumers if one queue is not exported
              The locks and notifications of buckets, all stored data, and any other product that has no kind

            The CloudflareAccount needs a token in this Secret, unless you have created it already:
              kubectl -n kflare-system create secret generic cloudflare-token --from-literal=CF_API_TOKEN="${CLOUDFLARE_API_TOKEN:?}"

            An export has no secret values. Create these Secrets with the current ones. kflare sends those that it cannot check, for a Worker with its next upload:
              kubectl -n dns create secret generic api-secrets --from-literal=KEY="${SECRET_KEY:?}"

            Note: the CloudflareAccount admits only the namespace dns; if you already have one, pass --account-ref.

            Next, check what applying would do: kflare plan -k out
        "#]].assert_eq(&output.summary);
    });
}

#[test]
fn kinds_bring_only_their_parents() {
    in_world(Options::default(), async |world| {
        furnish(world);
        let output = export(world, "--kinds cfrecord,WorkerRoutes --account-ref main").await.unwrap();
        let names = [
            "Zone/example-com",
            "DNSRecord/example-com-app-cname",
            "WorkerRoute/example-com-api",
            "Zone/example-org",
            "DNSRecord/example-org-www-a",
        ];
        assert_eq!(output.names(), names);
        assert_eq!(output.objects()[0]["spec"]["accountRef"]["name"], "main");
        assert!(output.objects()[1]["spec"]["content"].as_str().unwrap().ends_with(".cfargotunnel.com"));
        assert_eq!(output.objects()[2]["spec"]["workerName"], "api");
    });
}

#[test]
fn a_custom_domain_is_exported_in_place_of_its_record() {
    in_world(Options::default(), async |world| {
        let zone = furnish(world);
        put(world, "worker-domain", &zone, json!({"hostname": "api.example.com", "service": "api"}));
        for (flags, worker) in
            [("", "/workerScriptRef/name"), ("--kinds DNSRecord,WorkerCustomDomain", "/workerName")]
        {
            let output = export(world, flags).await.unwrap();
            let mut found = output.objects();
            found.retain(|it| it["kind"] == "WorkerCustomDomain" || it["spec"]["type"] == "AAAA");
            assert_eq!((found.len(), found[0]["spec"].pointer(worker)), (1, Some(&json!("api"))));
            assert!(output.summary.contains("AAAA api.example.com"), "{}", output.summary);
        }
    });
}

#[test]
fn a_new_object_renames_no_other() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        for content in ["192.0.2.9", "192.0.2.1"] {
            add_record(world, &zone, "A", "www", content);
            tokio::time::sleep(std::time::Duration::from_secs(1)).await;
        }
        let objects = export(world, "--kinds dnsrecord").await.unwrap().objects();
        let named: Vec<_> =
            objects[2..].iter().map(|it| json!([it["metadata"]["name"], it["spec"]["content"]])).collect();
        assert_eq!(
            json!(named),
            json!([["example-com-www-a", "192.0.2.9"], ["example-com-www-a-192-0-2-1", "192.0.2.1"]])
        );
    });
}

#[test]
fn what_others_own_or_no_spec_can_describe_is_skipped_and_listed() {
    in_world(Options::default(), async |world| {
        let zone = furnish(world);
        let heritage = "\"heritage=external-dns,external-dns/owner=default\"";
        for (host, mark) in [
            ("new", "a-new"),
            ("old", "old"),
            ("pre", "txt.pre"),
            ("both", "edns-a-both"),
            ("@", "cname-gone"),
        ] {
            add_record(world, &zone, "A", host, "192.0.2.1");
            add_record(world, &zone, "TXT", mark, heritage);
        }
        let mark = model::dns::owner_record::name("app.example.com", "example.com", false);
        add_record(
            world,
            &zone,
            "TXT",
            &mark,
            &model::dns::owner_record::content(&mark, "app.example.com", "edge"),
        );
        world.cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": "by-file"})).unwrap();
        put(world, "list", ACCOUNT_ID, json!({"name": "hosts", "kind": "hostname"}));
        let exception = json!({"phase": "http_request_firewall_managed", "action": "skip", "action_parameters": {"ruleset": "current"}});
        put(world, "rule", &zone, exception);
        let setting = json!({"ssl": "full", "mirage": true});
        put(
            world,
            "rule",
            &zone,
            json!({"phase": "http_config_settings", "action": "set_config", "action_parameters": setting}),
        );
        let output = export(world, "").await.unwrap();
        assert!(output.names().contains(&"DNSRecord/example-com-a".to_owned()));
        let skipped = output.summary.split("\n\n").find(|part| part.starts_with("Skipped")).unwrap();
        let mut lines: Vec<&str> = skipped.lines().skip(1).map(str::trim).collect();
        lines.sort_unstable();
        expect![[r#"
            DNSRecord A both.example.com 192.0.2.1: external-dns manages it
            DNSRecord A new.example.com 192.0.2.1: external-dns manages it
            DNSRecord A old.example.com 192.0.2.1: external-dns manages it
            DNSRecord A pre.example.com 192.0.2.1: external-dns manages it
            DNSRecord CNAME app.example.com 460e144f-eb89-4b15-8ea4-f5a10f520ae5.cfargotunnel.com: an Ingress controller manages it
            DNSRecord TXT _ctic_managed.app.example.com {"controller":"strrl.dev/cloudflare-tunnel-ingress-controller","tunnel":"edge"}: an Ingress controller manages it
            DNSRecord TXT a-new.example.com heritage=external-dns,external-dns/owner=default: external-dns manages it
            DNSRecord TXT cname-gone.example.com heritage=external-dns,external-dns/owner=default: external-dns manages it
            DNSRecord TXT edns-a-both.example.com heritage=external-dns,external-dns/owner=default: external-dns manages it
            DNSRecord TXT old.example.com heritage=external-dns,external-dns/owner=default: external-dns manages it
            DNSRecord TXT txt.pre.example.com heritage=external-dns,external-dns/owner=default: external-dns manages it
            IPList hosts: it is of a type that IPList does not cover
            Tunnel by-file: the tunnel is configured locally (config_src is local): its connectors read a file and ignore the settings in Cloudflare; migrate it in the dashboard, or create a new tunnel
            Tunnel edge: an Ingress controller manages it
            TunnelConfiguration edge: its Tunnel is not exported"#]].assert_eq(&lines.join("\n"));
    });
}

#[test]
fn a_worker_without_code_and_an_account_without_r2_do_not_end_the_export() {
    in_world(Options::default(), async |world| {
        furnish(world);
        let (arguments, (_, transport, config)) = (arguments("--kinds workerscript,r2bucket"), world.ways());
        let transport = tower::service_fn(move |request: http::Request<bytes::Bytes>| {
            let transport = transport.clone();
            async move {
                let disabled = r#"{"success":false,"errors":[{"code":10042,"message":"Please enable R2"}]}"#;
                let (status, body) = match request.uri().path() {
                    path if path.ends_with("/r2/buckets") => (403, disabled),
                    path if path.contains("/api/content") => (204, ""),
                    _ => return tower::ServiceExt::oneshot(transport, request).await,
                };
                Ok(http::Response::builder().status(status).body(body.into()).unwrap())
            }
        });
        let token = Secret::parse(TOKEN.as_bytes()).unwrap();
        let reader = Reader::new(operator::Transport::new(transport), token, &config);
        let inventory = read::account(&reader, ACCOUNT_ID, &arguments, &ProgressHandle::default()).await;
        let summary = Output::of(inventory.unwrap(), &arguments).summary;
        assert!(summary.contains("WorkerScript api: it has no code"), "{summary}");
        assert!(summary.contains("Cloudflare refused the read: Please enable R2"), "{summary}");
        assert!(!summary.contains("the token needs"), "{summary}");
    });
}

#[test]
fn text_that_kustomize_cannot_read_is_skipped() {
    let file = "a A 192.0.2.1\nb A 192.0.2.1 ; x\u{85}y\n";
    let output =
        Output::of(crate::export::zone_file::read("a", file, Some("example.com")).unwrap(), &arguments(""));
    assert_eq!(output.names(), ["DNSRecord/example-com-a-a"]);
    assert!(output.summary.contains("(line 2): it contains the character U+0085"), "{}", output.summary);
}

#[test]
fn a_read_only_record_is_skipped() {
    let mut inventory =
        crate::export::zone_file::read("a", "a A 192.0.2.1\nb AAAA 100::\n", Some("example.com")).unwrap();
    inventory.objects[3].wire["meta"] = json!({"read_only": true, "origin_worker_id": "1"});
    crate::export::foreign::mark(&mut inventory);
    let output = Output::of(inventory, &arguments(""));
    assert_eq!(output.names(), ["DNSRecord/example-com-a-a"]);
    assert!(
        output.summary.contains("AAAA b.example.com 100:: (line 2): it is read-only"),
        "{}",
        output.summary
    );
}

#[test]
fn a_product_that_the_token_may_not_read_is_listed_with_the_permission() {
    in_world(Options::default(), async |world| {
        furnish(world);
        let permissions = [Permission::ZoneRead, Permission::DnsRead].into();
        world.cloudflare.set_token(TOKEN, Token { permissions, ..Token::all(ACCOUNT_ID) });
        let output = export(world, "--kinds dnsrecord,cacherule,kvnamespace,compressionrule,turnstilewidget")
            .await
            .unwrap();
        assert_eq!(output.names().len(), 5);
        expect![[r#"
            Could not be read:
              CacheRule in example.com, example.org: the token needs "Cache Rules: Read" on the zone (request is not authorized)
              CloudflareAccount: the token needs "Account Settings: Read" on the account (Authentication error (10000))
              CompressionRule in example.com, example.org: the token needs "Response Compression: Read" on the zone (request is not authorized)
              KVNamespace: the token needs "Workers KV Storage: Read" on the account (Authentication error (10000))
              TurnstileWidget: the token needs "Turnstile Sites: Read" on the account (Authentication error (10000))"#]].assert_eq(output.summary.split("\n\n").nth(1).unwrap());
    });
}

#[test]
fn a_brief_failure_is_retried_and_a_lasting_one_ends_the_export() {
    in_world(Options::default(), async |world| {
        furnish(world);
        let whole = export(world, "").await.unwrap().text();
        let records = || Target { path: Some("dns_records".to_owned()), ..Target::default() };
        for fault in [Fault::TooManyRequests, Fault::BadGateway, Fault::ResetBeforeCommit] {
            world.cloudflare.faults().arm(fault, records(), 0, 2);
            assert_eq!(export(world, "").await.unwrap().text(), whole, "{fault:?}");
        }
        let error = async |flags| export(world, flags).await.err().unwrap().to_string();
        assert!(error("--zone example.net").await.ends_with("the token sees only example.com, example.org"));
        world.cloudflare.faults().arm(Fault::Unauthorized, records(), 0, 1);
        assert!(error("").await.starts_with("Cloudflare rejected the token"));
        world.cloudflare.faults().arm(Fault::TimeoutBeforeCommit, records(), 0, 1);
        assert!(error("").await.ends_with("request timed out; try again"));
        world.cloudflare.faults().arm(Fault::InternalError, records(), 0, u32::MAX);
        assert!(error("").await.starts_with("cannot read the dnsrecords, so nothing was written"));
        world.cloudflare.remove_token(TOKEN);
        assert!(error("").await.starts_with("Cloudflare rejected the token"), "{}", error("").await);
    });
}

#[test]
fn many_zones_take_one_list_per_product_within_the_rate_limit() {
    in_world(Options::default(), async |world| {
        // Their lists are more than the rate limit allows in five minutes.
        const ZONES: u64 = 20;
        for number in 0..ZONES {
            add_record(world, &add_zone(world, &format!("example-{number}.com")), "A", "www", "192.0.2.1");
        }
        assert!(world.cloudflare.switches().rate_limit);
        assert_eq!(export(world, "").await.unwrap().documents.len() as u64, 1 + 2 * ZONES);
        let lines = world.cloudflare.log().lines();
        let of_zones: Vec<&str> =
            lines.iter().map(|line| line.path.as_str()).filter(|path| path.contains("/zones/")).collect();
        let distinct = std::collections::BTreeSet::from_iter(&of_zones).len();
        let kinds = resources::shape::inventory::children(kinds::kind("Zone").unwrap());
        let kinds = kinds.filter(|kind| kind.routes.item.starts_with("/zones/"));
        let lists =
            kinds.flat_map(|kind| resources::shape::inventory::ObjectList::all(kind, ACCOUNT_ID, "z"));
        let lists = std::collections::BTreeSet::from_iter(lists.map(|it| it.request().unwrap().0.uri()));
        let settings = kinds::KINDS.iter().map(|kind| kind.settings().endpoints.len().saturating_sub(1));
        let lists = (lists.len() + settings.sum::<usize>()) as u64;
        assert_eq!((of_zones.len(), distinct as u64), (distinct, (lists + 3) * ZONES));
        assert!(
            lines.len() as u64 > cf_api::limits::RATE_LIMIT && lines.iter().all(|line| line.status != 429)
        );
    });
}

#[test]
fn files_are_overwritten_only_with_force() {
    let documents = |zone, text| {
        Output::of(crate::export::zone_file::read("a", text, Some(zone)).unwrap(), &arguments("")).documents
    };
    let directory = std::env::temp_dir().join(format!("kflare-export-{}", std::process::id()));
    let content = || fs::read_to_string(directory.join("zones/example-com/dnsrecords.yaml")).unwrap();
    files::write(&directory, &documents("example.com", "a A 192.0.2.1"), &PageRules::default(), false)
        .unwrap();
    fs::remove_file(directory.join(files::KUSTOMIZATION)).unwrap();
    let second = documents("example.com", "a A 192.0.2.2");
    let refused = files::write(&directory, &second, &PageRules::default(), false).unwrap_err().to_string();
    assert!(refused.ends_with("dnsrecords.yaml: pass --force, or another directory"), "{refused}");
    assert!(content().contains("192.0.2.1") && !directory.join(files::KUSTOMIZATION).exists());
    assert_eq!(files::write(&directory, &second, &PageRules::default(), true).unwrap(), "");
    assert!(content().contains("192.0.2.2"));
    let kustomization = directory.join(files::KUSTOMIZATION);
    fs::write(&kustomization, "# mine\nresources:\n- zones/example-com/dnsrecords.yaml\nlabels: []\n")
        .unwrap();
    assert_eq!(
        files::write(&directory, &documents("example.org", "a A 192.0.2.3"), &PageRules::default(), true)
            .unwrap(),
        ""
    );
    assert_eq!(
        fs::read_to_string(&kustomization).unwrap(),
        "# mine\nresources:\n- zones/example-org/dnsrecords.yaml\n- zones/example-com/dnsrecords.yaml\nlabels: []\n"
    );
    fs::write(&kustomization, "resources: []\n").unwrap();
    assert_eq!(
        files::write(&directory, &documents("example.com", "b A 192.0.2.3"), &PageRules::default(), true)
            .unwrap(),
        "Warning: add zones/example-com/dnsrecords.yaml to the resources in kustomization.yaml.\n\
         Warning: the overwritten files no longer define DNSRecord example-com-a-a. Pruning would delete those.\n"
    );
    fs::remove_dir_all(&directory).unwrap();
}

#[test]
fn the_tunnel_of_an_ingress_controller_is_skipped_whatever_is_exported() {
    in_world(Options::default(), async |world| {
        let zone = add_zone(world, "example.com");
        for name in ["marked", "commented", "free", "renamed"] {
            let id =
                world.cloudflare.put_tunnel(ACCOUNT_ID, &json!({"name": name, "config_src": "cloudflare"}));
            let rule =
                json!({"hostname": format!("{name}.example.com"), "service": "http://a.b.svc.cluster.local"});
            let rules = json!({"ingress": [rule, {"service": "http_status:404"}]});
            let id = id.unwrap();
            world.cloudflare.configure_tunnel(&id, &rules).unwrap();
            add_record(
                world,
                &zone,
                "CNAME",
                &format!("to-{name}.example.com"),
                &model::dns::tunnel_target(&id),
            );
        }
        let mark = "_ctic_managed.to-renamed.example.com";
        add_record(
            world,
            &zone,
            "TXT",
            mark,
            &model::dns::owner_record::content(mark, "to-renamed.example.com", "old"),
        );
        let mark = "_ctic_managed.marked.example.com";
        add_record(
            world,
            &zone,
            "TXT",
            mark,
            &model::dns::owner_record::content(mark, "marked.example.com", "marked"),
        );
        let comment = "managed by strrl.dev/cloudflare-tunnel-ingress-controller, tunnel [commented]";
        let record =
            json!({"type": "CNAME", "name": "commented", "content": "example.net", "comment": comment});
        world.cloudflare.put_record(&zone, record).unwrap();
        let tunnels = async || export(world, "--kinds tunnelconfiguration").await.unwrap();
        let output = tunnels().await;
        assert_eq!(output.names()[1..], ["Tunnel/free", "TunnelConfiguration/free"]);
        assert!(output.summary.contains("admits all namespaces"), "{}", output.summary);
        world.cloudflare.set_token(TOKEN, Token::all(ACCOUNT_ID).with_permissions([Permission::TunnelRead]));
        assert!(tunnels().await.summary.contains("Tunnel marked: an Ingress controller may own it"));
    });
}
