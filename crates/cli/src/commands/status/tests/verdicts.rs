//! Tests that `kflare status` and the operator's metrics call the same hosts down, and only those that visitors miss.

use std::collections::BTreeSet;
use std::time::Duration;

use harness::world::{ACCOUNT_ID, DefaultTunnelFlags, Options, TOKEN, World};
use kinds::names;
use routing::types::HostOwnership;
use sandbox::cloudflare::{Plan, Token, TokenStatus};
use sandbox::fault::{Fault, Target};
use serde_json::json;

use super::visitors::nonsense_changes_no_verdict;
use super::*;
use crate::commands::plan::tests::gateways::{options, route, serve_both};
use crate::commands::plan::tests::publishers::{PUBLISHER, service};
use crate::commands::plan::tests::{apply, in_world};
use crate::manifest;

fn in_metrics(world: &World) -> BTreeSet<String> {
    let text = world.operator().unwrap().shared().measured();
    let series = text.lines().filter_map(|line| line.strip_prefix("kflare_host_down{host=\""));
    series.map(|rest| rest.split('"').next().unwrap().to_owned()).collect()
}

async fn in_status(world: &World, state: State) -> BTreeSet<String> {
    let all = report(&read(world, world.ways().0).await, None).unwrap().hosts;
    all.into_iter().filter(|it| it.state == state).map(|it| it.name).collect()
}

/// Makes the operator look at every resource and Ingress as if it had been edited.
fn touch_all(world: &World, mark: &str) {
    let ingresses = world.kubernetes.list("Ingress").into_iter().map(|it| ("Ingress", it));
    for (kind, object) in world.resources().into_iter().chain(ingresses) {
        let (namespace, name) =
            (object["metadata"]["namespace"].as_str(), object["metadata"]["name"].as_str());
        let patch = json!({ "metadata": { "annotations": { names::RECONCILE_AT: mark } } });
        world.kubernetes.patch(kind, namespace, name.unwrap(), patch).unwrap();
    }
}

#[test]
fn a_deleted_route_without_its_login_is_not_called_public() {
    beside_serving_cluster(
        "annotate ingress/web kflare.dev/access=gone\nsettle\ncrash\ndelete ingress/web",
        async |world| {
            let report = report(&read(world, world.ways().0).await, None).unwrap();
            let text = text::render(&report, true, Page::plain(200));
            assert!(text.contains("the route lacks its application") && !text.contains("public"), "{text}");
        },
    );
}

#[test]
fn every_mistake_has_a_series() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_with_mistakes(world).await;
        let skipped = ingress("skipped", "origin", 80).replace("\"/\"", "\"/(\"");
        apply(world, &skipped.replace("Prefix", "ImplementationSpecific"));
        apply(
            world,
            &resource(
                "DNSRecord",
                "r",
                "zoneRef: {name: typo}, name: r.example.com, type: A, content: 192.0.2.1",
            ),
        );
        apply(world, &resource("TunnelRoute", "r", "tunnelRef: {name: typo}, network: 10.0.0.0/8"));
        world.start();
        world.settle().await;
        let (metrics, status) = (in_metrics(world), in_status(world, State::Broken).await);
        assert_eq!((&metrics, metrics.len()), (&status, 12));
        nonsense_changes_no_verdict(world, "mistakes").await;
    });
}

#[test]
fn no_failure_of_the_api_takes_down_a_host_of_any_kind() {
    let failures: [fn(&World); 3] = [
        |world| assert!(world.cloudflare.set_token_status(TOKEN, TokenStatus::Expired)),
        |world| world.cloudflare.faults().arm(Fault::InternalError, Target::default(), 0, u32::MAX),
        |world| world.cloudflare.faults().arm(Fault::TooManyRequestsBare, Target::default(), 0, u32::MAX),
    ];
    let mut options = Options { connector: true, flags: DefaultTunnelFlags::None, ..options() };
    options.switches.zone_status_active = true;
    in_world(options, async |world| {
        let samples = manifest::samples().unwrap();
        let others = samples.iter().filter(|it| it.location.file != "cloudflare_account.yaml");
        others.for_each(|it| apply(world, &it.object.to_string()));
        world.start();
        world.settle().await;
        for tunnel in world.cloudflare.tunnels() {
            world.cloudflare.connect_tunnel(tunnel["id"].as_str().unwrap(), 4).unwrap();
        }
        world.advance(Duration::from_mins(5)).await;
        let before = (in_metrics(world), in_status(world, State::Broken).await);
        let working = in_status(world, State::Ok).await;
        assert!(before.0 == before.1 && working.len() > 3, "{before:?} {working:?}");
        for (number, fail) in failures.into_iter().enumerate() {
            fail(world);
            touch_all(world, &number.to_string());
            world.advance(Duration::from_mins(1)).await;
            assert_eq!((in_metrics(world), in_status(world, State::Broken).await), before, "{number}");
            assert!(!in_status(world, State::Warning).await.is_disjoint(&working), "{number}");
            world.cloudflare.faults().clear();
            world.cloudflare.set_token_status(TOKEN, TokenStatus::Active);
            world.advance(Duration::from_mins(20)).await;
            assert_eq!(in_status(world, State::Ok).await, working, "{number}");
        }
    });
}

#[test]
fn a_change_that_waits_for_the_rate_limit_says_until_when() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_both(world, "").await;
        let adopted = resource("Zone", "it", "accountRef: {name: main}, name: example.com");
        let annotated = format!("{{name: it, annotations: {{{}: adopt}}}}", names::ADOPTION_POLICY);
        apply(world, &adopted.replace("{name: it}", &annotated));
        let source = |address| json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "ip"}, "data": {"ip": address}});
        apply(world, &source("192.0.2.1").to_string());
        let spec =
            "zoneRef: {name: it}, name: home, type: A, contentFrom: {configMapKeyRef: {name: ip, key: ip}}";
        apply(world, &resource("DNSRecord", "home", spec));
        world.start();
        world.settle().await;
        world.cloudflare.faults().arm(Fault::TooManyRequestsBare, Target::default(), 0, 1);
        apply(world, &source("192.0.2.2").to_string());
        world.advance(Duration::from_secs(5)).await;
        apply(world, &ingress("new", "origin", 80));
        world.advance(Duration::from_secs(20)).await;
        let snapshot = read(world, world.ways().0).await;
        for host in ["home.example.com", "new.example.com"] {
            let text = traced(&snapshot, host).unwrap();
            assert!(text.contains("blocks the token until 20") && !text.contains("FAIL"), "{text}");
        }
        let ready = |world: &World| {
            world.kubernetes.get("DNSRecord", None, "home").unwrap()["status"]["conditions"][0].clone()
        };
        assert!(
            ready(world)["status"] == "True" && !ready(world)["message"].to_string().contains("in sync"),
            "{}",
            ready(world)
        );
        assert!(in_metrics(world).is_empty());
        world.advance(Duration::from_mins(6)).await;
        assert_eq!(ready(world)["message"], "DNSRecord is in sync with Cloudflare");
        assert!(
            in_status(world, State::Ok)
                .await
                .is_superset(&["home", "new"].map(|it| format!("{it}.example.com")).into())
        );
    });
}

#[test]
fn no_limit_on_a_list_hides_a_host_without_a_record() {
    in_world(options(), async |world| {
        let zone = world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Plan::Free);
        world.cloudflare.activate_zone(&zone);
        let hosts =
            |prefix: &str, count| Vec::from_iter((0..count).map(|n| format!("{prefix}{n}.example.com")));
        for name in hosts("correct", 70) {
            world
                .cloudflare
                .put_record(&zone, json!({"type": "A", "name": name, "content": "192.0.2.1"}))
                .unwrap();
        }
        let published = [hosts("correct", 70), hosts("published", 130)].concat().join(",");
        apply(
            world,
            &[PUBLISHER, &service("published", &format!("@hostname: '{published}', @target: 192.0.2.1"))]
                .concat(),
        );
        world.start();
        world.settle().await;
        apply(world, include_str!("../../../../../../scenarios/ingress/class.yaml"));
        apply(world, include_str!("../../../../../../scenarios/ingress/web.yaml"));
        let mut many = world.kubernetes.get("Ingress", None, "web").unwrap();
        let rule = |host| json!({"host": host, "http": many["spec"]["rules"][0]["http"]});
        many["spec"]["rules"] = hosts("routed", 90).into_iter().map(rule).collect();
        world.kubernetes.patch("Ingress", None, "web", json!({"spec": many["spec"]})).unwrap();
        world.settle().await;

        let records = world.cloudflare.records_anywhere();
        let mut missing = BTreeSet::from_iter([hosts("published", 130), hosts("routed", 90)].concat());
        missing.retain(|host| records.iter().all(|(_, it)| it["name"] != *host));
        assert_eq!((missing.len(), &in_metrics(world)), (65 + 90, &missing));
        assert_eq!(in_status(world, State::Broken).await, missing);
        let snapshot = read(world, world.ways().0).await;
        for host in ["published99.example.com", "routed89.example.com"] {
            let text = traced(&snapshot, host).unwrap();
            assert!(
                text.contains(
                    "zone \"example.com\" has reached its limit of 200 DNS records, and a host takes two"
                ),
                "{text}"
            );
        }
    });
}

#[test]
fn a_private_address_is_traced_through_its_narrowest_route() {
    in_world(Options::default(), async |world| {
        let manifests = [
            resource(
                "Tunnel",
                "edge",
                "accountRef: {name: main}, name: edge, credentialsSecretRef: {name: edge}",
            ),
            resource("TunnelRoute", "all", "tunnelRef: {name: typo}, network: 10.0.0.0/8"),
            resource("TunnelRoute", "services", "tunnelRef: {name: edge}, network: 10.96.0.0/12"),
            resource("TunnelHostnameRoute", "wiki", "tunnelRef: {name: edge}, hostname: wiki.internal"),
        ];
        apply(world, &manifests.concat());
        world.start();
        world.settle().await;
        let snapshot = read(world, world.ways().0).await;
        let all =
            ["10.96.0.10", "10.1.2.3", "https://wiki.internal/a"].map(|it| traced(&snapshot, it).unwrap());
        expect_test::expect![[r#"
            10.96.0.10 for enrolled devices (private)
            ok    Route      TunnelRoute default/services for 10.96.0.0/12
            ok    Tunnel     default/edge
            FAIL  Connector  cloudflared: the tunnel was inactive at its last check; set the Tunnel's spec.cloudflared.managed, or run cloudflared with the token in its Secret
                  ^ first broken link
            10.1.2.3 for enrolled devices (private)
            FAIL  Route      TunnelRoute default/all for 10.0.0.0/8: TunnelNotFound: Tunnel default/typo does not exist: create it, or correct spec.tunnelRef; the default tunnel needs a Tunnel too, with its name in spec.name and the annotation kflare.dev/adoption-policy: adopt
                  ^ first broken link
            FAIL  Tunnel     default/typo: it does not exist; create it, or correct the reference
            -     Connector  cloudflared
            wiki.internal for enrolled devices (private)
            ok    Route      TunnelHostnameRoute default/wiki for wiki.internal
            ok    Tunnel     default/edge
            FAIL  Connector  cloudflared: the tunnel was inactive at its last check; set the Tunnel's spec.cloudflared.managed, or run cloudflared with the token in its Secret
                  ^ first broken link
        "#]].assert_eq(&all.concat());
        assert!(traced(&snapshot, "192.168.0.1").is_err() && traced(&snapshot, "fd00::1").is_err());
    });
}

#[test]
fn a_new_token_in_the_mounted_secret_needs_no_restart() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_both(world, "").await;
        world.start();
        let file = std::env::temp_dir().join(format!("kflare-token-{}", std::process::id()));
        std::fs::write(&file, TOKEN).unwrap();
        let (shared, timings) = (world.operator().unwrap().shared(), world.ways().2.timings);
        let mut tasks = tokio::task::JoinSet::new();
        tasks.spawn(operator::watch::token_file::watch(file.clone(), shared, timings));
        world.cloudflare.set_token_status(TOKEN, TokenStatus::Expired);
        apply(world, &ingress("new", "origin", 80));
        world.advance(Duration::from_mins(1)).await;
        assert_eq!(Vec::from_iter(in_metrics(world)), ["new.example.com"]);
        let new = "a-second-token-with-the-same-rights-0123";
        world.cloudflare.add_token(new, Token::all(ACCOUNT_ID));
        std::fs::write(&file, format!("{new}\n")).unwrap();
        world.advance(Duration::from_secs(30)).await;
        std::fs::remove_file(file).unwrap();
        assert!(
            in_metrics(world).is_empty() && in_status(world, State::Ok).await.contains("new.example.com")
        );
    });
}

#[test]
fn a_host_is_down_until_its_fix_or_its_first_rule_is_written() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_both(world, "").await;
        apply(world, &ingress("late", "late", 80));
        world.start();
        world.settle().await;
        world.cloudflare.faults().arm(Fault::InternalError, Target::default(), 0, u32::MAX);
        apply(world, "apiVersion: v1\nkind: Service\nmetadata: {name: late}\nspec: {ports: [{port: 80}]}");
        apply(world, &route("new", "edge"));
        world.advance(Duration::from_mins(1)).await;
        assert_eq!(Vec::from_iter(in_metrics(world)), ["late.example.com", "new.example.com"]);
        assert_eq!(in_status(world, State::Broken).await, in_metrics(world));
        world.cloudflare.faults().clear();
        world.advance(Duration::from_mins(6)).await;
        assert!(in_metrics(world).is_empty() && in_status(world, State::Broken).await.is_empty());
    });
}

#[test]
fn a_mistake_takes_down_no_host_that_works_beside_it() {
    in_world(Options { connector: true, hosts: HostOwnership::Namespace, ..options() }, async |world| {
        serve_both(world, "").await;
        let default = "{service: {name: gone, port: {number: 80}}}";
        let both = ingress("whole", "origin", 80)
            .replace("rules: [", &format!("defaultBackend: {default}, rules: [{{host: bare.example.com}}, "));
        let tenant =
            ingress("whole", "origin", 80).replace("name: whole}", "name: whole, namespace: kflare-system}");
        let tunnel =
            resource("Tunnel", "t", "accountRef: {name: main}, name: t, cloudflared: {managed: true}");
        let routes =
            ["a", "b"].map(|name| resource("TunnelRoute", name, "tunnelRef: {name: t}, network: 10.0.0.0/8"));
        apply(world, &[both, tunnel, routes.concat()].concat());
        world.start();
        world.advance(Duration::from_mins(1)).await;
        apply(world, &tenant);
        world.settle().await;
        assert_eq!(Vec::from_iter(in_metrics(world)), ["bare.example.com"]);
        assert_eq!(in_status(world, State::Broken).await, in_metrics(world));
    });
}
