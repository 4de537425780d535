//! Plants a fault next to each outcome that a checker accepts, and tests that the checker still detects it.

use harness::checker::excuses::{self, Excuse, assert_refused};
use harness::checker::history::History;
use harness::world::World;
use harness::world::gateway::{OTHER_CONTROLLER, manifest, verdict};
use sandbox::cloudflare::{ChangeKind, ObjectKind};
use serde_json::{Value, json};

use super::tests::after;
use super::{backoff, deletions, known_limits, ownership, paused, ready, reasons, traffic};

const SCENARIOS: &str = "../../scenarios";

pub(super) fn resource(kind: &str, name: &str, spec: &Value) -> String {
    let object = json!({ "apiVersion": kinds::names::API_VERSION, "kind": kind, "metadata": { "name": name }, "spec": spec });
    format!("apply {object}\n")
}

pub(super) fn in_account(kind: &str, name: &str, mut spec: Value) -> String {
    spec["accountRef"] = json!({ "name": "main" });
    resource(kind, name, &spec)
}

pub(super) fn zone() -> String {
    in_account("Zone", "it", json!({ "name": "example.com" }))
}

pub(super) fn failing(resource: &str, reason: &str, message: &str) -> String {
    let ready = json!({ "type": "Ready", "status": "False", "reason": reason, "message": message, "lastTransitionTime": "2026-01-01T00:00:00Z" });
    format!("patch {resource} status {}\n", json!({ "conditions": [ready] }))
}

/// What a check finds if the last instant's changes count as kflare's.
fn found(script: &str, check: impl FnOnce(&World, &History) -> Vec<String>) -> String {
    after(script, |runner| {
        let (world, mut facts) = (&runner.world, History::of(&runner.world));
        let last = facts.changes.iter_mut().filter(|it| it.at == world.clock.now());
        last.for_each(|it| it.who = "token".to_owned());
        check(world, &facts).join("\n")
    })
}

fn unexplained(script: &str) -> String {
    after(script, |it| reasons::unexplained(&it.world, &History::of(&it.world), true).join("\n"))
}

#[test]
fn a_load_balancer_may_miss_a_pool_only_if_cloudflare_lacks_it() {
    let origins = json!([{ "name": "a", "address": "origin.example.net" }]);
    let pool = json!({ "name": "it", "checkRegions": ["WEU"], "origins": origins });
    let entry = json!({ "poolRef": { "name": "it" } });
    let balancer = json!({ "zoneRef": { "name": "it" }, "name": "a.example.com", "defaultPools": [entry], "fallbackPool": entry });
    let script = format!(
        "{}{}settle\ncrash\n{}{}",
        zone(),
        in_account("LoadBalancerPool", "it", pool),
        resource("LoadBalancer", "it", &balancer),
        failing("loadbalancer/it", "HostNotServed", "the account has no pool")
    );
    let is_wrong = |script: &str| unexplained(script).contains("stays False HostNotServed");
    assert!(is_wrong(&script) && !is_wrong(&format!("{script}cf delete load-balancer-pool it")));
}

#[test]
fn a_restart_excuses_no_field_or_secret_that_the_status_recorded() {
    let secret = |value| format!("apply {}\n", super::secret("default", value));
    let binding = json!({ "name": "KEY", "secretKeyRef": { "name": super::INPUT_NAME, "key": "key" } });
    let project =
        json!({ "name": "site", "productionBranch": "main", "production": { "bindings": [binding] } });
    let record =
        json!({ "zoneRef": { "name": "it" }, "name": "a", "type": "TXT", "content": "a", "comment": "mine" });
    let script = [
        zone()
            + &secret(0)
            + &in_account("PagesProject", "it", project)
            + &resource("DNSRecord", "it", &record),
        r#"settle
        crash
        start
        advance 2m
        patch pagesproject/it {"spec": {"productionBranch": "other"}}
        patch dnsrecord/it {"spec": {"ttl": 300}}
        advance 2m
        crash
        "#
        .to_owned()
            + &secret(1),
    ];
    after(&script.concat(), |runner| {
        let (world, facts) = (&runner.world, &History::of(&runner.world));
        assert!(ready::lies(world, facts).concat().contains("secret_text"));
        let (record, lie) = (&world.kubernetes.list("DNSRecord")[0], "although the spec dropped it");
        assert!(!known_limits::missed_a_revert(world, facts, record, lie));
    });
    assert_refused(&[Excuse::MissedRevert]);
}

#[test]
fn a_deletion_may_not_wait_for_an_object_that_is_unused_or_gone() {
    let provider = in_account("AccessIdentityProvider", "it", json!({ "name": "pin", "type": "onetimepin" }));
    let token = |name| in_account("AccessServiceToken", name, json!({ "name": "ci" }));
    let monitor = in_account("LoadBalancerMonitor", "it", json!({ "description": "shop", "type": "https" }));
    let waits =
        |it| format!("delete {it}\n{}", failing(it, "InUse", "set kflare.dev/deletion-policy: delete"));
    let script = format!(
        "{provider}{monitor}{}settle\ncrash\n{}cf delete access-service-token ci\n{}{}{}",
        token("it"),
        token("rival"),
        waits("accessidentityprovider/it"),
        waits("accessservicetoken/it"),
        waits("loadbalancermonitor/it")
    );
    let problems = unexplained(&script);
    for kind in ["AccessIdentityProvider", "AccessServiceToken", "LoadBalancerMonitor"] {
        assert!(problems.contains(&format!("{kind} default/it stays False InUse")), "{problems}");
    }
}

#[test]
fn a_deletion_beside_a_lasting_rival_is_detected() {
    let kv = |name| in_account("KVNamespace", name, json!({ "title": "cache" }));
    let script = format!(
        "{}settle\ncf set kv cache keys=1\ncrash\n{}delete kvnamespace/it\nadvance 20m\ncf delete kv cache",
        kv("it"),
        kv("rival")
    );
    assert!(found(&script, deletions::collateral).contains("rival"));
}

#[test]
fn a_deletion_beside_a_rival_that_may_use_the_object_is_detected() {
    let project = json!({ "name": "site", "productionBranch": "main" });
    let provider = json!({ "name": "pin", "type": "onetimepin" });
    for (kind, spec, object, data) in [
        ("PagesProject", project, "pages-project site", "deployments=1"),
        ("Queue", json!({ "name": "jobs" }), "queue jobs", "backlog=1"),
        ("AccessIdentityProvider", provider, "access-identity-provider pin", "scim_config.enabled=true"),
    ] {
        let (first, rival) = (in_account(kind, "it", spec.clone()), in_account(kind, "rival", spec));
        let deletion = format!("delete {}/it\nadvance 20m\ncf delete {object}", kind.to_lowercase());
        for (fill, is_found) in [(format!("cf set {object} {data}\n"), true), (String::new(), false)] {
            let script = format!("{first}settle\ncrash\n{fill}{rival}{deletion}");
            assert_eq!(found(&script, deletions::collateral).contains("rival"), is_found, "{kind}");
        }
    }
}

#[test]
fn a_tunnel_and_a_record_that_are_in_order_explain_no_failure() {
    let rules = json!({ "tunnelRef": { "name": "it" }, "ingress": [{ "hostname": "a.example.com", "service": "http://a" }] });
    let script = [
        zone() + &srv_record() + &in_account("Tunnel", "it", json!({ "name": "edge" })),
        resource("TunnelConfiguration", "it", &rules),
        "settle\ncrash\ndelete tunnel/it\n".to_owned(),
        failing("tunnelconfiguration/it", "TerminalError", "Tunnel not found"),
        failing("dnsrecord/it", "AlreadyExists", ""),
    ];
    let problems = unexplained(&script.concat());
    for kind in ["TunnelConfiguration", "DNSRecord"] {
        assert!(problems.contains(&format!("{kind} default/it stays False")), "{problems}");
    }
}

#[test]
fn a_list_is_refused_only_beside_the_zone_of_another_namespace() {
    let items = json!([{ "sourceURL": "example.com/a", "targetURL": "https://example.org/" }]);
    let list = in_account("BulkRedirectList", "it", json!({ "name": "moved", "items": items }));
    let refused = failing("bulkredirectlist/it", "ZoneReferenceNotAllowed", "");
    let script = format!("{}{list}advance 2m\ncrash\n{refused}", zone());
    assert!(unexplained(&script).contains("default/it stays False ZoneReferenceNotAllowed"));
}

#[test]
fn a_namespace_that_is_kept_out_may_empty_its_list_and_nothing_else() {
    let items = json!([{ "sourceURL": "example.com/a", "targetURL": "https://example.org/" }]);
    let list = in_account("BulkRedirectList", "it", json!({ "name": "moved", "items": items }));
    let written = |wanted: &Value, edit: &str| {
        let script = format!(
            r#"{list}advance 2m
            crash
            patch cloudflareaccount/main {{"spec": {{"allowedNamespaces": {{"names": ["other"]}}}}}}
            patch bulkredirectlist/it {{"spec": {{"items": {wanted}}}}}
            advance 20m
            cf set list moved {edit}"#
        );
        excused(&script, |_, facts| paused::forbidden_writes(facts))
    };
    assert_eq!(written(&json!([]), "items=[]"), "{EmptiedList}");
    assert!(written(&json!([]), "description=mine").contains("kept out"));
    assert!(written(&items, "items=[]").contains("kept out"));
    assert_refused(&[Excuse::EmptiedList]);
}

#[test]
fn an_adopt_id_explains_no_conflict_with_the_object_that_it_names() {
    let bucket = in_account("R2Bucket", "it", json!({ "name": "assets" }));
    let problems = |id: &str| {
        unexplained(&format!(
            "world stopped\ncf create r2 assets\n{bucket}annotate r2bucket/it kflare.dev/adopt-id={id}\n\
             annotate r2bucket/it kflare.dev/adoption-policy=adopt-or-create\n{}",
            failing("r2bucket/it", "AlreadyExists", "")
        ))
    };
    assert!(problems("assets").contains("stays False AlreadyExists"));
    assert!(!problems("other").contains("stays False AlreadyExists"));
}

#[test]
fn a_dashboard_edit_excuses_no_orphan_that_its_resource_had_recognised() {
    let script = format!(
        "{}advance 2m\ncrash\ncf set kv cache title=other\nadvance 1m",
        in_account("KVNamespace", "it", json!({ "title": "cache" }))
    );
    assert!(excused(&script, super::products::orphans).contains("orphan"));
    assert_refused(&[Excuse::DashboardEdit]);
}

fn bucket_with_domain() -> String {
    let domain = json!({ "zoneRef": { "name": "it" }, "bucketRef": { "name": "it" }, "domain": "files.example.com", "enabled": true });
    zone()
        + &in_account("R2Bucket", "it", json!({ "name": "assets" }))
        + &resource("R2CustomDomain", "it", &domain)
}

#[test]
fn a_domain_is_not_switched_off_through_an_account_that_keeps_its_namespace_out() {
    let script = bucket_with_domain()
        + r#"settle
        crash
        patch cloudflareaccount/main {"spec": {"allowedNamespaces": {"names": ["other"]}}}
        advance 20m
        cf set r2-domain files.example.com enabled=false"#;
    assert!(found(&script, |_, facts| paused::forbidden_writes(facts)).contains("kept out"));
}

#[test]
fn the_zone_answers_for_a_domain_that_goes_with_it() {
    let script = bucket_with_domain()
        + "settle\ncrash\ncf create r2-domain a.example.com\ndelete zone/it\nadvance 20m\ncf delete zone example.com";
    assert!(found(&script, deletions::collateral).contains("(\"r2-domain\") a.example.com"));
}

#[test]
fn a_reason_that_blames_a_usable_resource_or_an_absent_condition_is_detected() {
    let policy = json!({ "name": "staff", "decision": "allow", "include": [{ "everyone": {} }] });
    let blamed = [
        ("r2customdomain", "R2BucketNotReady", "R2Bucket default/it"),
        ("r2customdomain", "AccountNotAllowed", ""),
        ("r2customdomain", "TokenKeyMissing", ""),
        ("accessapplication", "APIError", "policy not found"),
        ("accesspolicy", "UpdateBlocked", "the adopted object has exclude, which"),
    ];
    let spec = json!({ "domain": "a.example.com", "policies": [{ "policyRef": { "name": "it" } }] });
    let application = in_account("AccessApplication", "it", spec);
    for (kind, reason, message) in blamed {
        let script = format!(
            "{}{}{application}advance 2m\ncrash\ndelete r2bucket/it\n{}",
            bucket_with_domain(),
            in_account("AccessPolicy", "it", policy.clone()),
            failing(&format!("{kind}/it"), reason, message)
        );
        assert!(unexplained(&script).contains(&format!("stays False {reason}")), "{reason}");
    }
    assert_refused(&[Excuse::BlockedAdoption]);
}

#[test]
fn an_application_may_not_stay_because_its_own_zone_went_with_it() {
    let application = in_account("AccessApplication", "it", json!({ "domain": "a.example.com" }));
    let script = format!("{}{application}advance 2m\n", zone());
    let deleted = format!("{script}delete zone/it\ndelete accessapplication/it\nadvance 5m");
    let facts = after(&deleted, |runner| History::of(&runner.world));
    let orphans = after(&script, |kept| super::products::orphans(&kept.world, &facts));
    assert!(orphans.concat().contains("Cloudflare: access-application "), "{orphans:?}");
    assert_refused(&[Excuse::Unreachable]);
}

#[test]
fn a_route_keeps_only_its_own_host_out_of_dns() {
    let accepted = verdict(&json!({ "name": "external" }), true, "");
    let class = manifest("GatewayClass", "", "other", &json!({ "controllerName": OTHER_CONTROLLER }));
    let listener = json!({ "name": "http", "protocol": "HTTP", "port": 80 });
    let spec = json!({ "spec": { "gatewayClassName": "other", "listeners": [listener] } });
    let script = format!(
        r#"world ingress=on gateway=on
        cf create zone example.com status=active
        apply {SCENARIOS}/gateway/base.yaml {SCENARIOS}/gateway/published.yaml
        apply {class}
        patch gateway/external {spec}
        annotate httproute/wiki {}=true
        patch gateway/external status {{"addresses": [{{"value": "192.0.2.1"}}]}}
        patch httproute/app status {accepted}
        patch httproute/wiki status {accepted}
        advance 2m
        crash
        cf delete record app CNAME"#,
        kinds::names::ingress::DISABLE_DNS_MANAGEMENT
    );
    let problems = unserved(&script);
    assert!(problems.contains("app.example.com") && !problems.contains("wiki"), "{problems}");
}

#[test]
fn a_restart_excuses_no_unmarked_record_at_another_host() {
    let spec = json!({ "zoneRef": { "name": "it" }, "name": "h0", "type": "A", "contentFrom": { "serviceRef": { "name": "gone" } } });
    let problems = |restart: &str, host: &str| {
        let record = resource("DNSRecord", "it", &spec);
        let script =
            format!("{}{record}advance 2m\n{restart}cf create record {host} A content=192.0.2.1", zone());
        excused(&script, |world, _| super::unpublished(world))
    };
    assert_eq!(problems("crash\nstart\n", "h0"), "{LostSource}");
    assert!(problems("", "h0").contains("lacks a TXT record"));
    assert!(problems("crash\nstart\n", "h1").contains("lacks a TXT record"));
    assert_refused(&[Excuse::LostSource]);
}

fn served_ingress() -> String {
    let files = format!("{SCENARIOS}/ingress/class.yaml {SCENARIOS}/ingress/web.yaml");
    format!("world ingress=on\ncf create zone example.com status=active\napply {files}\nadvance 2m\n")
}

fn unserved(script: &str) -> String {
    found(script, |world, facts| traffic::broken(world, facts).all())
}

#[test]
fn a_host_may_not_have_two_records_in_one_zone() {
    let surplus = after(&served_ingress(), |runner| {
        let mut facts = History::of(&runner.world);
        let mut creates = facts
            .changes
            .iter()
            .filter(|it| (it.object, it.kind) == (ObjectKind::DnsRecord, ChangeKind::Create));
        let mut twin = creates.find(|it| super::products::json(it)["type"] == "CNAME").unwrap().clone();
        twin.id = "twin".to_owned();
        facts.changes.push(twin);
        ownership::surplus(&facts).join("\n")
    });
    assert!(surplus.contains("2 records stood at web.example.com"), "{surplus}");
}

#[test]
fn an_ownership_record_may_not_stay_beside_the_cname_of_a_resource() {
    let record =
        json!({ "zoneRef": { "name": "it" }, "name": "web", "type": "CNAME", "content": "example.net" });
    let claim = "point dnsrecord/it label kflare.dev/record-id web.example.com CNAME";
    let problems =
        unserved(&format!("{}crash\n{}{claim}", served_ingress(), resource("DNSRecord", "it", &record)));
    assert!(problems.contains("TXT _ctic_managed.web.example.com stands for nobody"), "{problems}");
}

#[test]
fn an_ingress_may_not_hang_if_its_tunnel_is_allowed() {
    let script = format!(
        r#"world ingress=classes
        apply {{"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {{"name": "cloudflare-tunnel"}}, "spec": {{"controller": "strrl.dev/cloudflare-tunnel-ingress-controller", "parameters": {{"apiGroup": "kflare.dev", "kind": "Tunnel", "name": "edge", "namespace": "default", "scope": "Namespace"}}}}}}
        {}apply {SCENARIOS}/ingress/web.yaml
        advance 2m
        crash
        delete ingress/web
        delete tunnel/edge"#,
        in_account("Tunnel", "edge", json!({ "name": "edge" }))
    );
    assert!(unserved(&script).contains("Ingress web is not let go"));
    assert_refused(&[Excuse::NoToken]);
}

#[test]
fn only_an_ingress_of_another_class_may_outlast_its_deletion() {
    let is_excused = |class: &str| {
        let edit = json!({ "spec": { "ingressClassName": class } });
        let script = format!(
            "{}crash\nstart\nadvance 2m\ncrash\ncf delete tunnel edge\npatch ingress/web {edit}\ndelete ingress/web",
            served_ingress()
        );
        after(&script, |it| {
            known_limits::cannot_be_deleted(&it.world, &it.world.kubernetes.list("Ingress")[0])
        })
    };
    assert!(is_excused("other") && !is_excused("cloudflare-tunnel"));
}

#[test]
fn a_create_that_counts_twice_may_not_repeat_in_a_loop() {
    let twins = zone() + &in_account("Zone", "twin", json!({ "name": "example.com" }));
    let domain =
        bucket_with_domain() + "annotate r2customdomain/it kflare.dev/adoption-policy=adopt-or-create\n";
    let records = zone()
        + &srv_record()
        + &srv_record().replace(r#"{"name":"it"},"spec""#, r#"{"name":"twin"},"spec""#);
    for (script, path) in [(twins, "/zones"), (domain, "/domains/custom"), (records, "/dns_records")] {
        let problems = after(&format!("{script}advance 5m"), |runner| {
            let (facts, lines) = (History::of(&runner.world), runner.world.cloudflare.log().lines());
            let create =
                lines.iter().find(|line| line.method == "POST" && line.path.ends_with(path)).unwrap();
            let sent = |times| {
                backoff::too_frequent(&vec![create.clone(); times], &[], |line| {
                    backoff::senders(&facts, line)
                })
            };
            [sent(6).len(), sent(7).len()]
        });
        assert_eq!(problems, [0, 1], "{path}");
    }
}

/// The excuses that a check needs, or its problems.
fn excused(script: &str, check: impl FnOnce(&World, &History) -> Vec<String>) -> String {
    let (problems, excuses) = excuses::counted(|| found(script, check));
    if problems.is_empty() { format!("{excuses:?}") } else { problems }
}

fn srv_record() -> String {
    let data = json!({ "priority": 1, "weight": 1, "port": 1, "target": "a.example.com" });
    let record = json!({ "zoneRef": { "name": "it" }, "name": "_a._tcp", "type": "SRV", "data": data });
    resource("DNSRecord", "it", &record)
}

#[test]
fn a_hand_edit_excuses_an_orphan_only_until_kflare_has_repaired_it() {
    let orphans = |then: &str| {
        let unlabel = r#"patch dnsrecord/it {"metadata": {"labels": null}}"#;
        let script = format!("{}{}advance 2m\n{then}\n{unlabel}\nadvance 2m", zone(), srv_record());
        excused(&script, |world, facts| {
            let mut orphans = ownership::orphans(facts, world);
            orphans.retain(|it| it.contains("SRV"));
            orphans
        })
    };
    assert_eq!(orphans("crash"), "{HandEdit}");
    assert!(orphans("settle").contains("an orphan"));
    assert_refused(&[Excuse::HandEdit]);
}

#[test]
fn a_fault_excuses_a_dropped_secret_only_if_it_was_set_just_before() {
    let worker = json!({ "name": "api", "scriptConfigMapRef": { "name": "worker", "key": "index.js" } });
    let dropped = |pause: &str| {
        let script = format!(
            "apply {}\n{}advance 2m\ncf set worker api secrets.THEIRS=a\nadvance {pause}\nfault cf 500 1\n\
             annotate workerscript/it kflare.dev/reconcile-at=1\nadvance 10s\ncf set worker api bindings=[]",
            super::config_map("default", 0),
            in_account("WorkerScript", "it", worker.clone())
        );
        excused(&script, |_, facts| super::products::unmanaged_writes(facts))
    };
    assert_eq!(dropped("1s"), "{Race}");
    assert!(dropped("5m").contains("dropped the foreign secret THEIRS"));
    assert_refused(&[Excuse::Race]);
}

#[test]
fn a_deleted_tunnel_excuses_only_the_records_that_it_had() {
    let is_excused = |steps: &str| {
        after(&(served_ingress() + steps), |runner| {
            let (_, record) = runner.world.cloudflare.records_anywhere().remove(0);
            known_limits::tunnel_was_replaced(&History::of(&runner.world), "edge", &record)
        })
    };
    assert!(is_excused("crash\ncf delete tunnel edge"));
    assert!(!is_excused("crash\ncf create tunnel other\ncf delete tunnel other"));
    assert_refused(&[Excuse::ReplacedTunnel]);
}
