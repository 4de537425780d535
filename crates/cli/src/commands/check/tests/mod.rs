//! Tests `kflare check` against the in-memory Kubernetes and Cloudflare APIs.

pub(crate) mod job;
mod kept;
mod lists;
mod own_namespace;
mod permissions;
mod unneeded;
mod unread;

use std::time::Duration;

use clap::{Args, FromArgMatches};
use expect_test::expect;
use harness::world::{ACCOUNT_ID, Options, SECRET_NAME, SECRET_NAMESPACE, TOKEN, World};
use kinds::names;
use sandbox::cloudflare::{Permission, Token};
use sandbox::fault::{Fault, Target};
use serde_json::json;

use super::*;
use crate::cluster::installation::OperatorArguments;
use crate::commands::plan::tests::balancers::{self, in_balanced_world};
use crate::commands::plan::tests::clusters::{RENAMED, beside_serving_cluster};
use crate::commands::plan::tests::gateways::{options, route, serve_both};
use crate::commands::plan::tests::settings::deployment;
use crate::commands::plan::tests::{apply, in_world, run};

const UNWRAPPED: Page = Page::plain(usize::MAX);
const DOWN: &str = "Hosts: ";

/// Lets the operator settle, and asserts that these are all failures.
async fn fails_with(world: &mut World, expected: &[&str]) -> String {
    run(world).await;
    now_fails_with(world, expected).await
}

async fn now_fails_with(world: &World, expected: &[&str]) -> String {
    // A running operator renews its Leases meanwhile.
    let writes =
        || (world.cloudflare.log().writes(), (!world.is_running()).then(|| world.kubernetes.log().writes()));
    let before = writes();
    let report = report_of(world).await;
    let wrapped = report.render(Page::plain(100));
    assert!(wrapped.lines().all(|line| terminal::width(line) <= 100), "{wrapped}");
    let text = report.render(UNWRAPPED);
    assert_eq!((report.failures(), writes()), (expected.len(), before), "{text}");
    for part in expected {
        assert!(text.lines().any(|line| line.starts_with("FAIL") && line.contains(part)), "{part}: {text}");
    }
    assert!(!text.contains(TOKEN));
    text
}

async fn report_of(world: &World) -> Report {
    let (client, cloudflare, config) = world.ways();
    let operator = Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), config);
    Check::run(client, "http://sandbox".to_owned(), (cloudflare, true), operator, None).await.unwrap()
}

/// Returns the number of failures, and the output.
pub(crate) async fn checked(world: &World) -> (usize, String) {
    let report = report_of(world).await;
    (report.failures(), report.render(UNWRAPPED))
}

/// The same with the settings of the operator's Deployment.
pub(crate) async fn checked_as_deployed(world: &World) -> (usize, String) {
    let (client, cloudflare, _) = world.ways();
    let operator = Installation::find(&client, "", &flags(""), Secrets::Read).await.unwrap();
    let report = Check::run(client, String::new(), (cloudflare, true), operator, None).await.unwrap();
    (report.failures(), report.render(UNWRAPPED))
}

fn connect(world: &World) {
    for tunnel in world.cloudflare.tunnels() {
        world.cloudflare.connect_tunnel(tunnel["id"].as_str().unwrap(), 4).unwrap();
    }
}

fn flags(line: &str) -> OperatorArguments {
    let command = OperatorArguments::augment_args(clap::Command::new("check")).no_binary_name(true);
    OperatorArguments::from_arg_matches(&command.get_matches_from(line.split_whitespace())).unwrap()
}

fn grant(world: &World, more: &[Permission]) {
    let permissions = [&[Permission::AccountSettingsEdit, Permission::ZoneEdit], more].concat();
    world.cloudflare.set_token(TOKEN, Token::all(ACCOUNT_ID).with_permissions(permissions));
}

#[test]
fn a_renamed_default_tunnel_is_found_by_its_id() {
    beside_serving_cluster(RENAMED, async |world| {
        let text = fails_with(world, &[]).await;
        assert!(text.contains(r#"the default tunnel "edge" was renamed to "production""#), "{text}");
    });
}

#[test]
fn each_mistake_in_an_account_is_named_once() {
    in_world(Options::default(), async |world| {
        apply(world, include_str!("../../../../../../scenarios/dns_record/zone.yaml"));
        assert!(fails_with(world, &[]).await.contains("not active; set its name servers"));
        let www = include_str!("../../../../../../scenarios/dns_record/www.yaml");
        apply(world, www);
        apply(world, &www.replace("www", "api"));
        grant(world, &[Permission::DnsRead]);
        let lacks = "2 DNSRecords (default/api, default/www): the token lacks DNS: Edit on example.com";
        fails_with(world, &[lacks, DOWN]).await;
        grant(world, &[]);
        fails_with(world, &["cannot read DNSRecord in Zone default/", "2 DNSRecords", DOWN]).await;
        let zone = world.cloudflare.zones()[0]["id"].clone();
        for (id, said) in [(zone, "is the zone ID of example.com"), (json!("f".repeat(32)), ACCOUNT_ID)] {
            world
                .kubernetes
                .patch("CloudflareAccount", None, "main", json!({"spec": {"accountID": id}}))
                .unwrap();
            fails_with(world, &[said, "main (blocks 3 more)", DOWN]).await;
        }
        let key = json!({"stringData": {"CF_API_TOKEN": "a".repeat(37)}});
        world.kubernetes.patch("Secret", Some(SECRET_NAMESPACE), SECRET_NAME, key).unwrap();
        fails_with(world, &["Global API Key", "main (blocks 3 more): InvalidToken", DOWN]).await;
    });
}

#[test]
fn the_default_tunnel_and_its_ingresses_are_checked() {
    in_world(
        Options { empty: true, election: true, ingress: Some(String::new()), ..Options::default() },
        async |world| {
            world.cloudflare.activate_zone(&world.cloudflare.add_zone(
                ACCOUNT_ID,
                "example.com",
                Default::default(),
            ));
            apply(world, include_str!("../../../../../../scenarios/ingress/class.yaml"));
            apply(world, include_str!("../../../../../../scenarios/ingress/web.yaml"));
            grant(world, &[Permission::TunnelEdit]);
            let text = fails_with(
                world,
                &[
                    "Default tunnel: cannot read DNSRecord in example.com",
                    "no cloudflared",
                    "Ingress default/web",
                    "down: web.example.com",
                ],
            )
            .await;
            connect(world);
            assert!(
                text.contains("Ingress default/web: CloudflareSyncFailed")
                    && text.contains("it needs DNS: Edit"),
                "{text}"
            );
            grant(world, &[Permission::TunnelEdit, Permission::DnsEdit]);
            world.kubernetes.delete("CustomResourceDefinition", None, "queues.kflare.dev").unwrap();
            world.start();
            world.advance(2 * operator::limits::NEW_LEADER_PERIOD).await;
            now_fails_with(world, &["queues.kflare.dev is missing"]).await;
            world.kubernetes.delete("CustomResourceDefinition", None, "dnsrecords.kflare.dev").unwrap();
            now_fails_with(world, &["dnsrecords.kflare.dev is missing"]).await;
        },
    );
}

#[test]
fn a_cloudflared_that_is_behind_or_alone_gets_a_warning() {
    in_world(Options { connector: true, ..options() }, async |world| {
        serve_both(world, "").await;
        connect(world);
        let text = now_fails_with(world, &[]).await;
        assert!(!text.contains("with one replica") && !text.contains("has not applied"), "{text}");
        let (name, alone) = ("controlled-cloudflared-connector", json!({ "spec": { "replicas": 1 } }));
        world.kubernetes.patch("Deployment", Some(SECRET_NAMESPACE), name, alone).unwrap();
        assert!(now_fails_with(world, &[]).await.contains("with one replica"));
        for tunnel in world.cloudflare.tunnels() {
            world.cloudflare.set_applied_version(tunnel["id"].as_str().unwrap(), None, Some(0)).unwrap();
        }
        world.start();
        world.advance(Duration::from_secs(600)).await;
        let text = now_fails_with(world, &[]).await;
        assert!(text.contains("controlled-cloudflared-connector: cloudflared has not applied"), "{text}");
    });
}

#[test]
fn gateways_are_checked_once_kflare_has_a_class() {
    in_world(options(), async |world| {
        assert!(!fails_with(world, &[]).await.contains("Gateway"));
        serve_both(world, "").await;
        connect(world);
        fails_with(world, &[]).await;
        apply(
            world,
            &(route("typo", "edge, sectionName: htp") + &route("far", "edge").replace(".com", ".net")),
        );
        fails_with(
            world,
            &["HTTPRoute default/typo: NoMatchingParent", "HTTPRoute default/far: ZoneNotFound", DOWN],
        )
        .await;
        world
            .kubernetes
            .delete("CustomResourceDefinition", None, "referencegrants.gateway.networking.k8s.io")
            .unwrap();
        fails_with(world, &["install its CRDs", DOWN]).await;
    });
}

#[test]
fn a_token_alone_gets_a_warning_if_it_is_too_small() {
    in_world(Options::default(), async |world| {
        let zone = world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Default::default());
        grant(world, &[Permission::DnsRead]);
        let (_, api, config) = world.ways();
        for (token, account, failures, said) in [
            (TOKEN, "", 0, "warn  Token: it is not enough for the quick start"),
            (TOKEN, &zone, 1, "is the zone ID"),
            (&"x".repeat(40), "", 1, "rejected the token"),
        ] {
            let (mut report, token) = (Report::default(), Secret::parse(token.as_bytes()).unwrap());
            accounts::alone(&mut report, TokenCheck::new("Token", account, token, &api, &config)).await;
            assert!(
                report.json()["failed"] == failures && report.render(UNWRAPPED).contains(said),
                "{report:#?}"
            );
        }
    });
}

#[test]
fn a_token_alone_says_that_it_is_enough_for_the_quick_start() {
    in_world(Options::default(), async |world| {
        world.cloudflare.activate_zone(&world.cloudflare.add_zone(
            ACCOUNT_ID,
            "example.com",
            Default::default(),
        ));
        let (_, api, config) = world.ways();
        let (mut report, token) = (Report::default(), Secret::parse(TOKEN.as_bytes()).unwrap());
        accounts::alone(&mut report, TokenCheck::new("Token", "", token, &api, &config)).await;
        assert!(report.render(UNWRAPPED).contains("it is enough for Ingresses and a login"), "{report:#?}");
    });
}

#[test]
fn the_settings_come_from_the_deployment() {
    in_world(Options::default(), async |world| {
        let deployment = deployment(&["--watch-namespaces=a,b"]);
        let (client, cloudflare, _) = world.ways();
        let found = async |line| {
            let operator = Installation::find(&client, "", &flags(line), Secrets::Read).await.unwrap();
            assert_eq!(Vec::from_iter(&operator.config.scope.namespaces), ["a", "b"]);
            Check::run(client.clone(), String::new(), (cloudflare.clone(), true), operator, None)
                .await
                .unwrap()
                .render(UNWRAPPED)
        };
        let missing = "FAIL  Default tunnel: Secret default/cloudflare-token does not exist";
        apply(world, &deployment.to_string().replace(SECRET_NAMESPACE, "default"));
        assert!(found("").await.contains(missing));
        apply(world, &deployment.to_string());
        assert!(found("-n default").await.contains(missing));
        let text = found("").await;
        for part in ["Default tunnel: the token is active", "FAIL  Operator", "FAIL  Leader"] {
            assert!(text.contains(part), "{part}: {text}");
        }
        let other =
            Installation::find(&client, "", &flags("--watch-namespaces=c -A"), Secrets::Skip).await.unwrap();
        assert_eq!(Vec::from_iter(&other.config.scope.namespaces), ["c"]);
        let none = Installation::find(&client, "", &flags("-n kube-system"), Secrets::Skip).await.unwrap();
        assert!(none.is_elsewhere && none.summary.contains("--namespace kflare-system"), "{}", none.summary);
    });
}

/// Starts an operator that repeats its Warnings, as `kflare run` does.
fn repeating(world: &World, identity: &str) -> operator::Operator {
    let (client, cloudflare, mut config) = world.ways();
    Arc::make_mut(&mut config.settings).events_expire = true;
    let (namespace, identity) = (SECRET_NAMESPACE.to_owned(), identity.to_owned());
    config.leader = Some(operator::LeaderConfig { namespace, name: names::LEASE, identity });
    operator::Operator::start(client, cloudflare, config)
}

#[test]
fn the_warnings_of_an_earlier_leader_count_until_the_new_one_has_repeated_its_own() {
    in_world(Options { empty: true, ingress: Some(String::new()), ..Options::default() }, async |world| {
        apply(world, include_str!("../../../../../../scenarios/ingress/class.yaml"));
        apply(world, include_str!("../../../../../../scenarios/ingress/web.yaml"));
        let has_warning = async || checked(world).await.1.contains("FAIL  Ingress default/web: ZoneNotFound");
        for identity in ["first", "second"] {
            let operator = repeating(world, identity);
            for seconds in [5, 30, 90] {
                tokio::time::sleep(Duration::from_secs(seconds)).await;
                assert!(has_warning().await, "{identity} {seconds}");
            }
            operator.shutdown().await;
        }
        world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Default::default());
        let _operator = repeating(world, "third");
        tokio::time::sleep(Duration::from_secs(90)).await;
        assert!(!has_warning().await);
    });
}

#[test]
fn a_legacy_annotation_of_another_class_does_not_hide_a_served_ingress() {
    in_world(Options { empty: true, ingress: Some(String::new()), ..Options::default() }, async |world| {
        world.cloudflare.activate_zone(&world.cloudflare.add_zone(
            ACCOUNT_ID,
            "example.com",
            Default::default(),
        ));
        apply(world, include_str!("../../../../../../scenarios/ingress/class.yaml"));
        apply(world, include_str!("../../../../../../scenarios/ingress/web.yaml"));
        apply(
            world,
            "apiVersion: networking.k8s.io/v1\nkind: IngressClass\nmetadata: {name: nginx}\nspec: {controller: k8s.io/ingress-nginx}",
        );
        let legacy = json!({"metadata": {"annotations": {names::ingress::LEGACY_CLASS: "nginx"}}});
        world.kubernetes.patch("Ingress", Some("default"), "web", legacy).unwrap();
        run(world).await;
        connect(world);
        world.kubernetes.delete("Service", Some("default"), "web").unwrap();
        fails_with(world, &["Ingress default/web: BackendUnavailable", DOWN]).await;
    });
}

#[test]
fn a_crashing_pod_is_explained_by_its_last_exit() {
    let exit = json!({"terminated": {"reason": "Error", "message": "starting\nerror: no\n  next: fix\n"}});
    let status = json!({"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": exit});
    let pod = json!({"metadata": {"name": "a"}, "status": {"containerStatuses": [status]}});
    assert_eq!(workloads::pod_problem(&pod).unwrap(), "Pod a: Error: error: no next: fix");
}

#[test]
fn the_printed_permissions_suffice_for_every_sample() {
    let samples = manifest::samples().unwrap();
    let needs = super::permissions::Needs::of(&samples, &flags("")).unwrap().json();
    let names = needs["permissions"].as_array().unwrap().iter().map(|it| it["name"].as_str().unwrap());
    let granted = names.map(|it| it.replace(": Edit", " Edit").replace(": Read", " Read").parse().unwrap());
    let token = Token::all(ACCOUNT_ID).with_permissions(Vec::<Permission>::from_iter(granted));
    in_world(Options::default(), async |world| {
        world.cloudflare.set_token(TOKEN, token);
        let others = samples.iter().filter(|it| it.location.file != "cloudflare_account.yaml");
        others.for_each(|it| apply(world, &it.object.to_string()));
        // Cloudflare fills lists in the background.
        world.start();
        world.advance(Duration::from_mins(5)).await;
        now_fails_with(world, &["Hosts: 3 of"]).await;
        connect(world);
        now_fails_with(world, &["app.example.com; Service (default/app:80): it does not exist"]).await;
    });
}

#[test]
fn the_probe_is_traced_through_the_tunnel_of_each_pool() {
    in_balanced_world(async |world| {
        apply(world, &balancers::manifests());
        connect(world);
        let text = fails_with(world, &[]).await;
        assert_eq!(
            text.matches("the probe for web.example.com/healthz reaches a route").count(),
            2,
            "{text}"
        );
        apply(world, include_str!("../../../../../../scenarios/clusters/login.yaml"));
        let login = json!({"metadata": {"annotations": {names::ACCESS: "web"}}});
        world.kubernetes.patch("Ingress", Some("default"), "web", login).unwrap();
        fails_with(world, &["default/blue: origin blue: the probe for web.example.com/healthz gets 403"])
            .await;
        apply(world, include_str!("../../../../../../scenarios/load_balancer/health.yaml"));
        fails_with(world, &[]).await;
    });
}

#[test]
fn an_outage_of_cloudflare_is_named_at_once() {
    for (fault, said) in [
        (Fault::TooManyRequestsBare, "its rate limit blocks the token until"),
        (Fault::InternalError, "Cloudflare answered 500"),
    ] {
        in_world(Options::default(), async |world| {
            run(world).await;
            world.cloudflare.faults().arm(fault, Target::default(), 0, u32::MAX);
            let began = tokio::time::Instant::now();
            assert!(now_fails_with(world, &[said]).await.contains("ok    Resources"));
            assert!(began.elapsed() < Duration::from_secs(2));
        });
    }
}

#[test]
fn permissions_follow_policies_and_fields() {
    let resource = |kind, name, annotation, spec| {
        format!(
            "---\napiVersion: kflare.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: {name}, annotations: {{{annotation}}}}}\nspec: {{{spec}}}\n"
        )
    };
    let text = [
        resource(
            "Zone",
            "a",
            "kflare.dev/adoption-policy: adopt",
            "accountRef: {name: main}, name: example.com",
        ),
        resource("ZoneSettings", "a", "", "zoneRef: {name: a}, universalSSL: {enabled: true}"),
        resource("Queue", "a", "kflare.dev/management-policy: observe", "accountRef: {name: main}, name: a"),
        resource("Zone", "b", "", "accountRef: {name: other}, name: example.org, plan: pro"),
        resource("DNSRecord", "c", "", "zoneRef: {name: c}, name: c.example.net, type: TXT, content: c"),
        format!("---\n{}", include_str!("../../../../../../scenarios/ingress/web.yaml")),
    ]
    .concat();
    let needs =
        |text: &str| super::permissions::Needs::of(&manifest::parse("a.yaml", text).unwrap(), &flags(""));
    expect![[r#"
        The token of CloudflareAccount main needs:
          PERMISSION                  ON           FOR
          Account Settings: Read      the account  CloudflareAccount
          Queues: Read                the account  Queue
          SSL and Certificates: Edit  example.com  ZoneSettings
          Zone Settings: Edit         example.com  ZoneSettings
          Zone: Read                  example.com  Zone

        This link fills in the token's form. Compare it with the table, and narrow its zones:
        https://dash.cloudflare.com/profile/api-tokens?permissionGroupKeys=%5B%7B%22key%22%3A%22account_settings%22%2C%22type%22%3A%22read%22%7D%2C%7B%22key%22%3A%22queues%22%2C%22type%22%3A%22read%22%7D%2C%7B%22key%22%3A%22ssl_and_certificates%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22zone_settings%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22zone%22%2C%22type%22%3A%22read%22%7D%5D&accountId=*&zoneId=all&name=kflare

        The token of CloudflareAccount other needs:
          PERMISSION              ON           FOR
          Account Settings: Read  the account  CloudflareAccount
          Billing: Edit           the account  Zone
          DNS: Read               example.org  Zone
          Zone: Edit              all zones    Zone

        This link fills in the token's form. Compare it with the table, and narrow its zones:
        https://dash.cloudflare.com/profile/api-tokens?permissionGroupKeys=%5B%7B%22key%22%3A%22account_settings%22%2C%22type%22%3A%22read%22%7D%2C%7B%22key%22%3A%22billing%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22dns%22%2C%22type%22%3A%22read%22%7D%2C%7B%22key%22%3A%22zone%22%2C%22type%22%3A%22edit%22%7D%5D&accountId=*&zoneId=all&name=kflare

        The token of Zone default/c needs:
          PERMISSION              ON                          FOR
          Account Settings: Read  the account                 CloudflareAccount
          DNS: Edit               the zone of Zone default/c  DNSRecord
          Zone: Read              the zone of Zone default/c  Zone

        This link fills in the token's form. Compare it with the table, and narrow its zones:
        https://dash.cloudflare.com/profile/api-tokens?permissionGroupKeys=%5B%7B%22key%22%3A%22account_settings%22%2C%22type%22%3A%22read%22%7D%2C%7B%22key%22%3A%22dns%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22zone%22%2C%22type%22%3A%22read%22%7D%5D&accountId=*&zoneId=all&name=kflare

        The token of the default tunnel needs:
          PERMISSION                                               ON           FOR
          Cloudflare Tunnel: Edit (or Argo Tunnel (Legacy): Edit)  the account  Ingress
          DNS: Edit                                                example.com  Ingress
          Zone: Read                                               example.com  Ingress

        This link fills in the token's form. Compare it with the table, and narrow its zones:
        https://dash.cloudflare.com/profile/api-tokens?permissionGroupKeys=%5B%7B%22key%22%3A%22argotunnel%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22dns%22%2C%22type%22%3A%22edit%22%7D%2C%7B%22key%22%3A%22zone%22%2C%22type%22%3A%22read%22%7D%5D&accountId=*&zoneId=all&name=kflare
    "#]]
    .assert_eq(&needs(&text).unwrap().render(false));
    let class = include_str!("../../../../../../scenarios/ingress/class.yaml");
    let mut both =
        manifest::parse("", &format!("{class}\n{text}").replace("ingressClassName", "unused")).unwrap();
    both[0].object["metadata"]["annotations"] =
        json!({"ingressclass.kubernetes.io/is-default-class": "true"});
    assert!(
        super::permissions::Needs::of(&both, &flags(""))
            .unwrap()
            .render(false)
            .contains("the default tunnel")
    );
    assert!(needs(&text.replace("Queue", "Qeue")).is_err());
}

#[test]
fn a_warning_that_still_applies_outlives_its_event() {
    in_world(Options { empty: true, ingress: Some(String::new()), ..Options::default() }, async |world| {
        apply(world, include_str!("../../../../../../scenarios/ingress/class.yaml"));
        apply(world, include_str!("../../../../../../scenarios/ingress/web.yaml"));
        let (client, cloudflare, mut config) = world.ways();
        Arc::make_mut(&mut config.settings).events_expire = true;
        let _operator = operator::Operator::start(client, cloudflare, config);
        let after_an_hour = async || {
            tokio::time::sleep(Duration::from_hours(1)).await;
            world.kubernetes.list("Event").iter().filter(|it| it["reason"] == "ZoneNotFound").count()
        };
        assert_eq!([after_an_hour().await, after_an_hour().await], [5, 6]);
        world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Default::default());
        assert_eq!(after_an_hour().await, 6);
        connect(world);
        // A problem that ends or returns needs a new Event, although an equal one exists.
        for _ in 0..2 {
            world.kubernetes.delete("Service", Some("default"), "web").unwrap();
            tokio::time::sleep(Duration::from_mins(1)).await;
            now_fails_with(world, &["Ingress default/web: BackendUnavailable", DOWN]).await;
            apply(world, include_str!("../../../../../../scenarios/ingress/web.yaml"));
            tokio::time::sleep(Duration::from_mins(1)).await;
            now_fails_with(world, &[]).await;
        }
    });
}
