//! Tests of `kflare selftest` against the in-memory Cloudflare API, in virtual time.

mod account;
mod allowed_writes;

use std::future::pending;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use cf_api::error::TransportFailure;
use clap::Parser;
use expect_test::expect;
use harness::random::Random;
use harness::world::{ACCOUNT_ID, Options, TOKEN, World};
use http::{Method, Request, Response};
use operator::Transport;
use operator::cloudflare::transport::TransportError;
use sandbox::cloudflare::{CloudObject, Permission, Plan, Token};
use serde_json::{Value, json};
use tower::ServiceExt;

use super::*;
use crate::command_line::{Cli, Command};
use crate::commands::export::tests::fill::Filler;
use crate::commands::plan::tests::in_world;

const NAME: &str = "kflare-selftest-0000abcd";
const ZONE: &str = "acme-corp.org";

fn in_zone(test: impl AsyncFnOnce(&World, &str)) {
    in_world(Options::default(), async |world| {
        let zone = world.cloudflare.add_zone(ACCOUNT_ID, ZONE, Plan::Free);
        world.cloudflare.activate_zone(&zone);
        Box::pin(test(world, &zone)).await;
    });
}

async fn open(world: &World, transport: Transport, flags: &str) -> anyhow::Result<Account> {
    let line = format!("kflare selftest --zone {ZONE} {flags}");
    let Command::Selftest(arguments) = Cli::try_parse_from(line.split_whitespace())?.command else {
        panic!("{line}")
    };
    Account::open(
        Guard::new(transport, Secret::parse(TOKEN.as_bytes())?),
        &world.ways().2,
        &arguments,
        0xabcd,
    )
    .await
}

async fn until(world: &World, account: &Account, stop: impl Future<Output = ()>) -> Outcome {
    Box::pin(steps::run(account, world.ways().2, stop, &|_| {})).await.unwrap()
}

/// Runs the test, which must leave Cloudflare as it was.
async fn selftest(world: &World, transport: Transport, flags: &str) -> Outcome {
    let before = contents(world);
    let outcome = until(world, &open(world, transport, flags).await.unwrap(), pending()).await;
    let after = contents(world);
    let changed =
        Vec::from_iter(before.iter().chain(&after).filter(|it| before.contains(it) != after.contains(it)));
    assert!(changed.is_empty(), "{}{changed:?}", outcome.text(false));
    outcome
}

/// Every write of a rule gives its entry point a new version.
fn contents(world: &World) -> Vec<CloudObject> {
    let mut objects = world.cloudflare.objects();
    for ruleset in objects.iter_mut().filter(|it| it.product == "ruleset") {
        (ruleset.json["version"], ruleset.json["last_updated"]) = Default::default();
    }
    objects
}

/// Returns a transport on which `fault` handles the writes. It gets their number, starting at 1.
fn faulty<F>(
    world: &World,
    fault: impl Fn(usize, Request<Bytes>, Transport) -> F + Clone + Send + Sync + 'static,
) -> Transport
where
    F: Future<Output = Result<Response<Bytes>, TransportError>> + Send + 'static,
{
    let (inner, writes) = (world.ways().1, Arc::new(AtomicUsize::new(1)));
    Transport::new(tower::service_fn(move |request: Request<Bytes>| match *request.method() {
        Method::GET => futures::FutureExt::left_future(inner.clone().oneshot(request)),
        _ => futures::FutureExt::right_future(fault(
            writes.fetch_add(1, Ordering::Relaxed),
            request,
            inner.clone(),
        )),
    }))
}

fn problems(outcome: &Outcome) -> String {
    let line = |it: &outcome::Row| {
        Some(format!("{} {}, {}: {}\n", it.kind, it.result, it.reason?, it.message.as_ref()?))
    };
    outcome.kinds.iter().filter_map(line).chain(outcome.error.clone()).collect()
}

#[test]
fn every_kind_passes_and_foreign_objects_stay_as_they_are() {
    in_zone(async |world, _| {
        Filler { world, random: Random::new(1) }.fill();
        let outcome = selftest(world, world.ways().1, "--zone example.com").await;
        expect_test::expect_file!["../every_kind.txt"].assert_eq(&outcome.text(false));
        // A DNSPublisher makes the same requests as a DNSRecord.
        assert!(outcome.has_passed() && outcome.kinds.len() == kinds::KINDS.len() - 1);
    });
}

#[test]
fn one_run_tests_every_kind_and_creates_only_what_it_has_listed() {
    in_world(Options::default(), async |world| {
        let zone = world.cloudflare.add_zone(ACCOUNT_ID, ZONE, Plan::Enterprise);
        world.cloudflare.activate_zone(&zone);
        world
            .cloudflare
            .put_record(&zone, json!({"type": "A", "name": "www", "content": "192.0.2.1"}))
            .unwrap();
        for flags in ["", "--billed"] {
            let account = open(world, world.ways().1, flags).await.unwrap();
            let (list, outcome) = (announcement(&account), until(world, &account, pending()).await);
            assert!(outcome.has_passed(), "{}", outcome.text(false));
            let writes = account.guard.since(0).into_iter().filter(guard::Exchange::has_written);
            let creates = Vec::from_iter(writes.filter(|write| write.request.method() == Method::POST));
            assert!(!creates.is_empty());
            for create in creates {
                let (path, body) = (create.request.uri().path(), create.body());
                let is_listed = |kind: &&kinds::Kind| {
                    let name = case::name_of(kind, body["rules"].get(0).unwrap_or(&body)).unwrap_or(NAME);
                    let name = name.trim_end_matches(&format!(".{ZONE}"));
                    let root = kind
                        .routes
                        .collection
                        .split("/{ruleset}")
                        .next()
                        .unwrap()
                        .split_once('}')
                        .map_or("-", |(_, rest)| rest);
                    path.contains(root)
                        && list.lines().any(|line| line.contains(kind.name) && line.contains(name))
                };
                assert!(
                    !path.contains("webhooks") && kinds::KINDS.iter().any(is_listed),
                    "{path} {body}\n{list}"
                );
            }
        }
    });
}

#[test]
fn a_long_run_is_paced_below_the_rate_limit() {
    in_zone(async |world, _| {
        let account = open(world, world.ways().1, "").await.unwrap();
        for _ in 0..1_300 {
            account.guard.send(Request::get("/zones").body(Bytes::new()).unwrap()).await.unwrap().unwrap();
        }
        let times = Vec::from_iter(world.cloudflare.log().lines().iter().map(|line| line.at.as_second()));
        assert!(times.len() > 1_300 && times.windows(802).all(|calls| calls[801] - calls[0] >= 300));
    });
}

#[test]
fn a_refused_api_version_is_reported_and_fails_nothing() {
    in_zone(async |world, _| {
        for (is_refused, expected) in [(false, "confirmed"), (true, "refuted")] {
            let mut switches = world.cloudflare.switches();
            switches.api_version_refused = is_refused;
            world.cloudflare.set_switches(switches);
            let outcome = selftest(world, world.ways().1, "--kinds KVNamespace").await;
            let version =
                outcome.assumptions.iter().find(|assumption| assumption.statement.contains("API version"));
            assert_eq!((outcome.has_passed(), version.unwrap().result), (true, expected));
        }
    });
}

#[test]
fn billed_objects_are_created_only_on_request() {
    in_zone(async |world, _| {
        let outcome = selftest(world, world.ways().1, "--kinds LoadBalancer,HealthCheck").await;
        assert!(
            problems(&outcome).contains("LoadBalancer skipped, billed")
                && world.cloudflare.log().writes() == 0
        );
        let outcome = selftest(world, world.ways().1, "--billed").await;
        let kinds =
            Vec::from_iter(outcome.kinds.iter().filter(|it| it.steps.contains(&"delete")).map(|it| it.kind));
        assert_eq!(
            kinds,
            ["HealthCheck", "LoadBalancer", "LoadBalancerMonitor", "LoadBalancerPool"],
            "{}",
            outcome.text(false)
        );
        let mut tested = outcome
            .assumptions
            .iter()
            .filter(|assumption| case::is_billed(kinds::kind(assumption.kind).unwrap()));
        assert!(outcome.has_passed() && tested.all(|it| it.result == "confirmed"), "{}", outcome.text(false));
        let mut switches = world.cloudflare.switches();
        switches.not_entitled.load_balancing = true;
        world.cloudflare.set_switches(switches);
        let outcome = selftest(world, world.ways().1, "--billed").await;
        assert!(
            outcome.has_passed() && problems(&outcome).contains("LoadBalancerPool skipped, plan"),
            "{}",
            outcome.text(false)
        );
    });
}

#[test]
fn the_version_of_a_connector_is_tested_on_a_connected_tunnel_of_the_account() {
    in_zone(async |world, _| {
        let result = async || {
            let outcome = selftest(world, world.ways().1, "--kinds Tunnel").await;
            outcome.assumptions.last().unwrap().result
        };
        assert_eq!(result().await, "untested");
        let tunnel = json!({ "name": "web", "config_src": "cloudflare" });
        let id = world.cloudflare.put_tunnel(ACCOUNT_ID, &tunnel).unwrap();
        world
            .cloudflare
            .configure_tunnel(&id, &json!({ "ingress": [{ "service": "http_status:404" }] }))
            .unwrap();
        world.cloudflare.connect_tunnel(&id, 4).unwrap();
        assert_eq!(result().await, "confirmed");
        world.cloudflare.set_applied_version(&id, None, Some(0)).unwrap();
        assert_eq!(result().await, "refuted");
    });
}

#[test]
fn lagging_reads_and_a_lost_response_are_no_failure() {
    in_zone(async |world, _| {
        let mut switches = world.cloudflare.switches();
        switches.lag.list_after_create = Duration::from_secs(3);
        // The zone is new too.
        tokio::time::sleep(switches.lag.list_after_create).await;
        world.cloudflare.set_switches(switches);
        let transport = faulty(world, |number, request, inner| async move {
            let response = inner.oneshot(request).await;
            if number == 1 { Err(TransportError::new(TransportFailure::Reset)) } else { response }
        });
        assert_eq!(
            problems(&selftest(world, transport, "--kinds KVNamespace,DNSRecord,CacheRule").await),
            ""
        );
    });
}

#[test]
fn each_ignored_write_fails_the_test() {
    in_zone(async |world, _| {
        let mut found = String::new();
        for ignored in 1..=5 {
            let transport = faulty(world, move |number, request, inner| async move {
                if number != ignored {
                    return inner.oneshot(request).await;
                }
                let mut result: Value = serde_json::from_slice(request.body()).unwrap_or_default();
                let id = request.uri().path().split("/namespaces/").nth(1);
                result["id"] = json!(id.unwrap_or(ACCOUNT_ID));
                Ok(Response::new(json!({ "success": true, "result": result }).to_string().into()))
            });
            let outcome = selftest(world, transport, "--kinds KVNamespace").await;
            assert!(!outcome.has_passed(), "{ignored}");
            found += &problems(&outcome);
        }
        expect![[r#"
            KVNamespace failed, create: Cloudflare accepted a POST, but the operator had to send it again
            KVNamespace failed, edit: Cloudflare has "kflare-selftest-0000abcd" for title, but the spec has "kflare-selftest-0000abcd-edited"
            KVNamespace failed, drift: a change outside kflare was not stored, or the operator did not revert it
            KVNamespace failed, export: Cloudflare has "kflare-selftest-0000abcd" for title, but the spec has "kflare-selftest-0000abcd-edited"
            KVNamespace failed, delete: the object still exists
        "#]].assert_eq(&found);
    });
}

#[test]
fn a_changed_value_fails_the_test() {
    in_zone(async |world, _| {
        let transport = faulty(world, |_, request, inner| {
            let changes = [(":600", ":900"), ("new Response", "new Headers "), (":false", ":true ")];
            let is_rule = request.uri().path().contains("rulesets");
            inner.oneshot(request.map(|body| {
                let changes = if is_rule { &changes[2..] } else { &changes[..2] };
                changes
                    .iter()
                    .fold(String::from_utf8_lossy(&body).into_owned(), |it, (a, b)| it.replace(a, b))
                    .into()
            }))
        });
        let outcome = selftest(world, transport, "--kinds DNSRecord,WorkerRoute,WAFCustomRule").await;
        expect![[r#"
            DNSRecord failed, edit: Cloudflare accepted ttl but did not apply it: it is still 900 instead of 600; change it in the dashboard, or put the old value back into the spec
            WAFCustomRule failed, create: Cloudflare accepted enabled but did not apply it: it is still true instead of false; change it in the dashboard, or put the old value back into the spec
            WorkerRoute skipped, dependency: WorkerScript did not pass
            WorkerScript failed, create: Cloudflare has "export default { fetch: (request, env) => new Headers (env.GREETING) };" for script, but the spec has "export default { fetch: (request, env) => new Response(env.GREETING) };"
        "#]].assert_eq(&problems(&outcome));
        assert!(!outcome.has_passed());
    });
}

#[test]
fn skipped_kinds_are_no_failure_but_no_success_either() {
    in_zone(async |world, _| {
        let mut switches = world.cloudflare.switches();
        (switches.zero_trust_disabled, switches.list_quota) = (true, Some(0));
        world.cloudflare.set_switches(switches);
        let outcome =
            selftest(world, world.ways().1, "--kinds AccessApplication,IPList,CustomErrorRule,CacheRule")
                .await;
        expect![[r#"
            AccessApplication skipped, dependency: AccessPolicy did not pass
            AccessPolicy skipped, plan: access.api.error.not_enabled: Access is not enabled (9999)
            CustomErrorRule skipped, plan: /rules/0/action: not entitled to use the serve_error action (50002)
            IPList skipped, plan: the account has reached its maximum number of lists (10019)
        "#]]
        .assert_eq(&problems(&outcome));
        assert!(outcome.has_passed());
        let permissions = [Permission::AccountSettingsRead, Permission::ZoneRead, Permission::DnsRead];
        world.cloudflare.set_token(TOKEN, Token::all(ACCOUNT_ID).with_permissions(permissions));
        let outcome = selftest(world, world.ways().1, "--kinds DNSRecord,Tunnel,ZoneSettings").await;
        expect![[r#"
            DNSRecord skipped, permission: the token needs "DNS: Edit" on the zone
            Tunnel skipped, permission: the token needs "Cloudflare Tunnel: Edit" or "Argo Tunnel (Legacy): Edit" on the account
            ZoneSettings skipped, permission: the token needs "Zone Settings: Read" on the zone
            no object was tested: see why the kinds were skipped"#]]
        .assert_eq(&problems(&outcome));
        assert!(!outcome.has_passed());
        world.cloudflare.remove_token(TOKEN);
        assert!(open(world, world.ways().1, "").await.is_err());
    });
}

#[test]
fn an_interruption_cleans_up_even_a_create_whose_response_is_lost() {
    in_zone(async |world, _| {
        let (before, stop) = (contents(world), Arc::new(Notify::new()));
        let stopper = Arc::clone(&stop);
        let transport = faulty(world, move |_, request, inner| {
            let stop = Arc::clone(&stopper);
            async move {
                if !request.uri().path().ends_with("/rulesets") {
                    return inner.oneshot(request).await;
                }
                stop.notify_one();
                tokio::time::sleep(Duration::from_secs(10)).await;
                inner.oneshot(request).await.and(Err(TransportError::new(TransportFailure::Reset)))
            }
        });
        let account = open(world, transport, "--kinds BulkRedirectRule").await.unwrap();
        let outcome = until(world, &account, stop.notified()).await;
        assert_eq!((problems(&outcome).as_str(), outcome.left.len()), ("the test was interrupted", 0));
        assert_eq!(contents(world), before);
    });
}

#[test]
fn cleanup_deletes_what_a_run_left_but_no_similar_name() {
    in_zone(async |world, zone| {
        for name in ["kflare-selftest-notes", "kflare-selftest-0000abcd0", "kflare-selftest-0000abcd.dev"] {
            world
                .cloudflare
                .put_record(zone, json!({"type": "A", "name": name, "content": "192.0.2.1"}))
                .unwrap();
        }
        let before = contents(world);
        let transport = faulty(world, |_, request, inner| async move {
            match *request.method() {
                Method::DELETE => Err(TransportError::new(TransportFailure::Connect)),
                _ => inner.oneshot(request).await,
            }
        });
        let account = open(world, transport, "--kinds DNSRecord,CacheRule,R2Bucket").await.unwrap();
        assert_eq!(until(world, &account, pending()).await.left.len(), 3);
        let account = open(world, world.ways().1, "--cleanup").await.unwrap();
        let mut outcome = account.leftovers().await;
        account.clean(&mut outcome).await;
        expect![[r#"
            Deleted:
              R2Bucket             kflare-selftest-0000abcd
              CacheRule            kflare-selftest-0000abcd
              DNSRecord            kflare-selftest-0000abcd.acme-corp.org
            No test object is left.
        "#]]
        .assert_eq(&outcome.text(false));
        assert_eq!(contents(world), before);
    });
}

#[test]
fn the_call_limit_leaves_enough_to_clean_up() {
    in_zone(async |world, _| {
        let (before, account) =
            (contents(world), open(world, world.ways().1, "--kinds CacheRule").await.unwrap());
        let call = account.guard.since(0).remove(0);
        account.guard.lock().exchanges.resize(guard::CALLS_MAX - guard::CLEANUP_CALLS - 9, call);
        let outcome = until(world, &account, pending()).await;
        assert!(world.cloudflare.log().writes() > 0 && outcome.calls <= guard::CALLS_MAX);
        assert_eq!((outcome.error, contents(world)), (Some(guard::exhausted()), before));
    });
}

#[test]
fn the_report_shows_the_failure_and_nothing_private() {
    in_zone(async |world, zone| {
        world
            .cloudflare
            .put_record(zone, json!({"type": "A", "name": "payroll", "content": "203.0.113.9"}))
            .unwrap();
        let transport = faulty(world, |_, request, inner| async move {
            if [Method::POST, Method::DELETE].contains(request.method()) {
                return inner.oneshot(request).await;
            }
            let message = format!(
                "invalid ttl: 'payroll' (www.{ZONE}, 203.0.113.9, 2001:db8::9) of jo@other.example, {TOKEN}"
            );
            let body = json!({"success": false, "errors": [{"code": 1004, "message": message}]});
            Ok(Response::builder().status(400).body(body.to_string().into()).unwrap())
        });
        let account = open(world, transport, "--kinds DNSRecord,Tunnel,AccessServiceToken,TurnstileWidget")
            .await
            .unwrap();
        let outcome = until(world, &account, pending()).await;
        assert!(!outcome.json().to_string().contains(TOKEN));
        let report = report::render(&outcome, &account.target);
        let text = report.to_string();
        for private in [TOKEN, ACCOUNT_ID, zone, "acme", "payroll", "203.0", "db8", "other.example", "jo@"] {
            assert!(!text.contains(private), "{private}: {text}");
        }
        // Every ID and secret is longer than any word.
        let kinds = report["kinds"].to_string();
        assert_eq!(kinds.split(|it: char| !it.is_alphanumeric() && it != '-').find(|it| it.len() > 20), None);
        let failed = report["kinds"][2]["exchanges"].as_array().unwrap().last().unwrap();
        expect![[r#"
            {
              "body": {
                "ttl": 600
              },
              "codes": [
                1004
              ],
              "error": "invalid ttl: '*' (*, *, *) of *, [token] (1004)",
              "objects": [],
              "request": "PATCH /zones/*/dns_records/*",
              "status": 400,
              "step": "edit"
            }
        "#]]
        .assert_eq(&format::json(failed));
    });
}
