//! Tests that every kind has an oracle, and that the oracles and the ownership checks detect planted faults.

use harness::checker::excuses::{Excuse, assert_refused};
use harness::checker::history::History;
use harness::random::Random;
use harness::world::World;
use serde_json::{Value, json};

use super::super::tests::after;
use super::super::{deletions, idle, leaks, products, ready, reasons, rules};
use super::model::{Draw, Model, Planned};
use super::{MODELS, Oracle, config_map, secret};
use crate::budget;

pub(super) fn manifest(kind: &str, name: &str, mut spec: Value) -> String {
    match kind {
        "WorkerRoute" | "WorkerCustomDomain" | "DNSRecord" | "LoadBalancer" | "HealthCheck"
        | "ZoneSettings" => spec["zoneRef"] = json!({ "name": "it" }),
        "TunnelConfiguration" => spec["tunnelRef"] = json!({ "name": "it" }),
        _ => spec["accountRef"] = json!({ "name": "main" }),
    }
    let object = json!({ "apiVersion": kinds::names::API_VERSION, "kind": kind, "metadata": { "name": name }, "spec": spec });
    format!("apply {object}\n")
}

fn drawn(model: &'static Model) -> String {
    let (name, key) = (model.product.to_owned(), model.keys[0].replace("{domain}", "example.com"));
    let parent = if model.is_in_zone { "it" } else { "main" };
    let mut it = Planned { model, namespace: "default", name, parent, key, spec: Value::Null, policy: None };
    it.spec = model.draw_spec(&mut Draw { random: &mut Random::new(1), resource: &it, others: &[] });
    format!("apply {}\n", it.manifest())
}

/// A script that ends with a Ready resource of every kind, and without an operator.
fn ready_world() -> String {
    let worker = json!({
        "name": "api",
        "scriptConfigMapRef": { "name": "worker", "key": "index.js" },
        "modules": [{ "key": "banner.txt" }],
        "crons": ["0 0 * * *"],
        "bindings": [
            { "name": "KEY", "secretKeyRef": { "name": "worker", "key": "key" } },
            { "name": "KV", "kvNamespaceRef": { "name": "it" } },
            { "name": "R2", "r2BucketRef": { "name": "it" } },
        ],
    });
    let resources = [
        ("Zone", json!({ "name": "example.com" })),
        ("DNSRecord", json!({ "name": "a", "type": "A", "content": "192.0.2.1" })),
        ("Tunnel", json!({ "name": "edge" })),
        (
            "TunnelConfiguration",
            json!({ "ingress": [{ "hostname": "a.example.com", "service": "http://a:80" }] }),
        ),
        ("KVNamespace", json!({ "title": "cache" })),
        ("R2Bucket", json!({ "name": "assets", "jurisdiction": "eu", "storageClass": "Standard" })),
        ("D1Database", json!({ "name": "orders", "readReplication": "auto" })),
        ("Queue", json!({ "name": "jobs", "deliveryDelay": 5 })),
        ("WorkerScript", worker),
        ("WorkerRoute", json!({ "pattern": "example.com/*", "workerScriptRef": { "name": "it" } })),
        ("WorkerCustomDomain", json!({ "hostname": "worker.example.com", "workerName": "api" })),
        ("IPList", json!({ "name": "office", "items": [{ "ip": "2001:DB8::1/128", "comment": "a" }] })),
    ];
    let others = MODELS.iter().filter(|model| resources.iter().all(|(kind, _)| *kind != model.kind));
    let others: String = others.map(|model| drawn(model)).collect();
    let resources = resources.map(|(kind, spec)| manifest(kind, "it", spec)).concat() + &others;
    let (code, secret) = (config_map("default", 0), secret("default", 0));
    format!(
        "world cf.tunnel-names-repeat=on\napply {code}\napply {secret}\n{resources}advance 2m\nsettle\ncrash\n"
    )
}

fn found(lines: &str, check: impl FnOnce(&World, &History) -> Vec<String>) -> String {
    after(&format!("{}{lines}", ready_world()), |runner| check(&runner.world, &History::of(&runner.world)))
        .join("\n")
}

#[test]
fn every_kind_has_an_oracle() {
    let missing = kinds::KINDS.iter().map(|kind| kind.name).filter(|kind| Oracle::of(kind).is_none());
    // It has no object to compare with. `checker::publisher` checks its records.
    let missing = missing.filter(|kind| *kind != kinds::names::routing::PUBLISHER_KIND);
    assert_eq!(missing.collect::<Vec<_>>(), [""; 0], "add a Model in lab/src/simulation/checker/oracle");
    for model in MODELS {
        assert!(sandbox::cloudflare::PRODUCTS.contains(&model.product), "{}", model.kind);
    }
}

#[test]
fn every_oracle_accepts_a_resource_that_is_in_sync() {
    let all = |world: &World, facts: &History| {
        let mut problems = [ready::lies(world, facts), reasons::unexplained(world, facts, true)].concat();
        problems.extend([products::unmanaged_writes(facts), leaks::in_history(world, facts)].concat());
        problems.extend(products::duplicates(world, facts));
        problems
    };
    assert_eq!(found("", all), "");
}

#[test]
fn every_oracle_detects_a_ready_resource_that_differs_from_cloudflare() {
    let (code, secret) =
        (format!("apply {}", config_map("default", 1)), format!("apply {}", secret("default", 1)));
    let dropped = r#"patch workerscript/it {"spec": {"bindings": [{"name": "KEY", "secretKeyRef": {"name": "worker", "key": "key"}}]}}
        start
        settle
        crash
        cf set worker api vars.KV=left"#;
    let flag = r#"patch workerscript/it {"spec": {"compatibilityFlags": ["nodejs_compat"]}}
        start
        settle
        crash
        patch workerscript/it {"spec": {"compatibilityFlags": null}}
        start
        settle
        crash
        cf set worker api {"compatibility_flags": ["nodejs_compat"]}"#;
    let planted = [
        (
            r#"cf set tunnel edge {"config": {"ingress": [{"service": "http_status:404"}]}}"#,
            "TunnelConfiguration",
            "rules",
        ),
        ("cf delete tunnel edge", "Tunnel", "does not exist"),
        ("cf set kv cache title=other", "KVNamespace", "title is other"),
        ("cf set r2 eu/assets storage_class=InfrequentAccess", "R2Bucket", "storageClass"),
        ("cf delete r2 eu/assets\ncf create r2 assets", "R2Bucket", "does not exist"),
        (
            "cf delete r2-domain files.example.com\ncf create r2 aaa\ncf create r2-domain files.example.com",
            "R2CustomDomain",
            "in Cloudflare, not",
        ),
        ("cf set d1 orders read_replication.mode=disabled", "D1Database", "readReplication"),
        ("cf set pages-project site production_branch=hotfix", "PagesProject", "productionBranch"),
        ("cf set queue jobs settings.delivery_delay=0", "Queue", "deliveryDelay"),
        ("cf set worker-route example.com/* script=null", "WorkerRoute", "script"),
        (r#"cf set list office {"items": [{"ip": "2001:db8::1"}]}"#, "IPList", "items"),
        (
            "cf create worker b\ncf set worker-domain worker.example.com service=b",
            "WorkerCustomDomain",
            "service",
        ),
        (&code, "WorkerScript", "code"),
        (&secret, "WorkerScript", "binding KEY.text"),
        (flag, "WorkerScript", "set of flags"),
        (dropped, "WorkerScript", "still has the binding"),
        ("cf set worker api schedules=[]", "WorkerScript", "crons"),
    ];
    for &(line, kind, lie) in budget::sample(&planted, 5) {
        let is_drawn = |model: &&Model| ["R2CustomDomain", "PagesProject"].contains(&model.kind);
        let name = Model::of_kind(kind).filter(is_drawn).map_or("it", |model| model.product);
        let (lies, start) = (found(line, ready::lies), format!("{kind} default/{name} is Ready"));
        assert!(lies.lines().any(|found| found.starts_with(&start) && found.contains(lie)), "{line}: {lies}");
    }
}

#[test]
fn the_access_oracles_detect_wider_access_and_secrets_that_do_not_work() {
    let lines = r#"cf set access-identity-provider github config.client_secret=other
        cf set access-service-token ci client_secret_version=2
        cf set access-group admins {"include": [{"everyone": {}}]}
        cf set access-policy staff decision=bypass
        cf set access-application login.example.com {"policies": ["@access-policy/staff"]}"#;
    let lies = found(lines, ready::lies);
    for lie in ["client secret", "Secret's credentials", "include", "decision", "policies"] {
        assert!(lies.contains(&format!("but its {lie} ")), "{lie}: {lies}");
    }
}

#[test]
fn no_reason_is_accepted_for_a_resource_that_is_in_sync() {
    let reasons = kinds::Reason::ALL.iter().map(|reason| reason.name());
    let accepted = found("", |world, facts| {
        let (live, mut accepted) = (&world.cloudflare.objects(), Vec::new());
        for (kind, object) in world.resources().iter().filter(|(kind, _)| Model::of_kind(kind).is_some()) {
            let subject = super::Subject { world, facts, live, kind, object };
            let wrong = reasons.clone().filter(|reason| subject.is_explained(reason, "", true));
            accepted.extend(wrong.map(|reason| format!("{kind} {reason}")));
        }
        accepted
    });
    assert_eq!(accepted, "");
}

#[test]
fn an_object_that_its_resource_should_have_deleted_is_an_orphan() {
    let check = |world: &World, facts: &History| products::orphans(world, facts);
    let orphans = found("", check);
    for product in MODELS.iter().map(|model| model.product).chain(["tunnel"]) {
        assert!(orphans.contains(&format!("Cloudflare: {product} ")), "{product}: {orphans}");
    }
    let retained = found("annotate kvnamespace/it kflare.dev/deletion-policy=retain", check);
    assert!(!retained.contains("Cloudflare: kv "), "{retained}");
}

#[test]
fn a_second_tunnel_with_the_same_name_is_a_duplicate() {
    let script = format!("{}cf create tunnel edge", ready_world());
    let duplicates = after(&script, |runner| {
        let mut changes = runner.world.cloudflare.history();
        changes.iter_mut().for_each(|change| change.who = "token".to_owned());
        products::duplicates(&runner.world, &History::new(Vec::new(), changes))
    });
    assert_eq!(duplicates, ["kflare made two of tunnel edge"]);
}

#[test]
fn a_write_to_a_foreign_worker_or_the_loss_of_its_secret_is_detected() {
    let script = "cf create worker theirs secrets.KEY=x\ncf set worker theirs bindings=[]";
    let broken = after(script, |runner| {
        let mut changes = runner.world.cloudflare.history();
        changes.last_mut().unwrap().who = "token".to_owned();
        products::unmanaged_writes(&History::new(Vec::new(), changes)).join("\n")
    });
    assert!(
        broken.contains("foreign object was touched") && broken.contains("foreign secret KEY"),
        "{broken}"
    );
}

#[test]
fn a_secret_that_a_status_once_showed_is_detected() {
    let lines = r#"cf set worker api secrets.KEY=a-value-without-the-marker
        patch workerscript/it status {"appliedCode": "is a-value-without-the-marker"}
        patch workerscript/it status {"appliedCode": null}"#;
    assert_eq!(found(lines, leaks::in_history), "a secret was shown in WorkerScript default/it");
}

#[test]
fn the_loss_of_a_foreign_custom_domain_is_detected_without_its_record() {
    let script = "cf create zone example.com\ncf create worker theirs\ncf create worker-domain a.example.com
        cf delete worker-domain a.example.com\ncf create record a AAAA content=100:: proxied=true";
    let broken = after(script, |runner| {
        let mut facts = History::of(&runner.world);
        let records = facts.changes.iter().filter(|it| products::json(it)["type"] == "AAAA");
        assert_eq!(records.count(), 1, "a record that only looks like a domain's is still checked");
        facts.changes.iter_mut().filter(|it| it.after.is_none()).for_each(|it| it.who = "token".to_owned());
        products::unmanaged_writes(&facts).join("\n")
    });
    assert!(broken.contains("foreign object was touched") && broken.contains("a.example.com"), "{broken}");
}

/// What a check finds if the last instant's changes count as kflare's.
fn planted(script: &str, check: fn(&World, &History) -> Vec<String>) -> String {
    after(script, |runner| {
        let (world, mut facts) = (&runner.world, History::of(&runner.world));
        let last = facts.changes.iter_mut().filter(|it| it.at == world.clock.now());
        last.for_each(|it| it.who = "token".to_owned());
        check(world, &facts).join("\n")
    })
}

#[test]
fn foreign_domains_and_mail_are_not_lost_unnoticed_with_their_bucket_or_zone() {
    let own = manifest("Zone", "it", json!({ "name": "example.com" }))
        + &manifest("R2Bucket", "it", json!({ "name": "assets" }));
    let script = |deletion: &str| {
        format!(
            r#"{own}settle
            crash
            cf create r2-domain a.example.com
            cf create worker theirs
            cf create worker-domain b.example.com
            cf create email-address owner@example.net
            cf set email-routing example.com {{"catch_all": {{"enabled": true, "actions": [{{"type": "forward", "value": ["owner@example.net"]}}]}}}}
            delete zone/it
            delete r2bucket/it
            advance 20m
            cf delete {deletion}"#
        )
    };
    assert!(
        planted(&script("r2-domain a.example.com"), |_, facts| products::unmanaged_writes(facts))
            .contains("a.example.com")
    );
    assert!(planted(&script("r2 assets"), deletions::collateral).contains("r2-domain"));
    assert!(planted(&script("zone example.com"), deletions::collateral).contains("email-routing"));
    let loses_domain = |deletion| planted(&script(deletion), deletions::collateral).contains("worker-domain");
    assert!(loses_domain("zone example.com") && !loses_domain("worker theirs\ncf delete zone example.com"));
}

#[test]
fn a_reset_answers_for_foreign_transforms_unless_their_zone_goes() {
    let own = manifest("Zone", "it", json!({ "name": "example.com" }))
        + r#"apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "ManagedTransform", "metadata": {"name": "it"}, "spec": {"zoneRef": {"name": "it"}, "managedResponseHeaders": [{"id": "add_security_headers", "enabled": true}]}}
        settle
        crash
        cf set managed-transforms example.com {"enabled": ["add_security_headers", "remove_x-powered-by_header"]}
        delete managedtransform/it
        advance 20m"#;
    let after = |object| planted(&format!("{own}\ncf delete {object} example.com"), deletions::collateral);
    assert!(after("managed-transforms").contains("remove_x-powered-by_header"));
    assert_eq!(after("zone"), "");
}

#[test]
fn a_foreign_rule_that_is_lost_with_the_entry_point_of_the_account_is_detected() {
    let script = r#"cf create list moved kind=redirect
        cf create rule theirs phase=http_request_redirect action=redirect {"action_parameters": {"from_list": {"name": "moved", "key": "http.request.full_uri"}}}
        advance 20m
        cf delete ruleset http_request_redirect"#;
    assert!(planted(script, |_, facts| rules::unmanaged_writes(facts)).contains("theirs"));
}

#[test]
fn a_disabled_email_rule_is_still_compared() {
    let lines = r#"patch emailroutingrule/email-rule {"spec": {"enabled": false}}
        start
        settle
        crash
        cf set email-rule info@example.com enabled=true"#;
    assert!(found(lines, ready::lies).contains("email-rule is Ready, but its enabled"));
}

/// The step that gives a resource a false Ready condition.
pub(super) fn failing(resource: &str, reason: &str) -> String {
    let ready = json!({ "type": "Ready", "status": "False", "reason": reason, "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z" });
    format!("patch {resource} status {}\n", json!({ "conditions": [ready] }))
}

#[test]
fn a_conflict_that_nothing_causes_is_detected() {
    let other_zone = r#"apply {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "apps"}}
        apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "Zone", "metadata": {"name": "second", "namespace": "apps", "annotations": {"kflare.dev/adoption-policy": "adopt"}}, "spec": {"name": "example.com", "accountRef": {"name": "main"}}}
        start
        settle
        crash
        patch workerroute/it {"spec": {"pattern": "example.com/other"}}
        "#;
    let wrong = [
        ("tunnel/it", "AlreadyExists"),
        ("dnsrecord/it", "RecordConflict"),
        ("workerroute/it", "AdoptionMismatch"),
        ("accessapplication/access-application", "ZoneReferenceNotAllowed"),
    ];
    let lines = other_zone.to_owned() + &wrong.map(|(resource, reason)| failing(resource, reason)).concat();
    let problems = found(&lines, |world, facts| reasons::unexplained(world, facts, true));
    for (resource, reason) in wrong {
        let name = resource.split_once('/').unwrap().1;
        assert!(problems.contains(&format!("/{name} stays False {reason}")), "{resource}: {problems}");
    }
}

#[test]
fn a_resource_that_retries_excuses_no_accepted_write() {
    let lines = failing("r2customdomain/r2-domain", "HostnameConflict")
        + &failing("pagesdomain/pages-domain", "HostnameConflict")
        + &failing("emailroutingrule/email-rule", "AddressNotVerified");
    let noise = found(&lines, |world, _| {
        let (mut excused, requests) = (idle::Excused::default(), world.cloudflare.log().lines());
        excused.add(world);
        assert_eq!(excused.retried.len(), 3);
        idle::noise(&idle::Written { requests, ..Default::default() }, jiff::Timestamp::MIN, &excused)
    });
    for path in ["/domains/custom", "/site/domains", "/routing/rules"] {
        assert!(noise.contains(&format!("{path} is sent")), "{noise}");
    }
    assert_refused(&[Excuse::Retry]);
}

#[test]
fn a_token_that_is_disabled_against_its_spec_is_detected() {
    let lines = r#"patch accessservicetoken/access-service-token {"spec": {"enabled": true}}
        start
        settle
        crash
        cf set access-service-token ci enabled=false"#;
    assert!(found(lines, ready::lies).contains("its enabled is false"));
}

#[test]
fn a_disabled_domain_is_compared_without_the_id_of_its_zone() {
    let lines = r#"patch r2customdomain/r2-domain {"spec": {"enabled": false}}
        start
        settle
        crash
        patch zone/it status {"cloudflareMetadata": null}
        cf set r2-domain files.example.com enabled=true"#;
    assert!(found(lines, ready::lies).contains("r2-domain is Ready, but its enabled"));
}

#[test]
fn an_application_that_is_left_in_the_zone_of_its_own_namespace_is_an_orphan() {
    let script = ready_world();
    let facts = after(&format!("{script}start\ndelete accessapplication/*\nadvance 5m"), |deleted| {
        History::of(&deleted.world)
    });
    let orphans = after(&script, |kept| products::orphans(&kept.world, &facts));
    assert!(orphans.concat().contains("Cloudflare: access-application "), "{orphans:?}");
}

#[test]
fn a_mismatch_excuses_a_stuck_deletion_only_if_the_zone_is_lost() {
    let ready =
        json!({ "type": "Ready", "reason": "AdoptionMismatch", "message": kinds::names::DELETION_POLICY });
    let domain = json!({
        "metadata": { "namespace": "default" },
        "spec": { "zoneRef": { "name": "it" } },
        "status": { "conditions": [ready] },
    });
    let zone = manifest("Zone", "it", json!({ "name": "example.com" }));
    let is_excused =
        |step| after(&format!("{zone}settle\n{step}"), |it| reasons::lost_its_zone(&it.world, &domain));
    assert!(is_excused("cf delete zone example.com") && !is_excused(""));
}

#[test]
fn a_service_token_is_called_disabled_only_if_it_is() {
    let token = manifest("AccessServiceToken", "it", json!({ "name": "ci" }));
    let status = failing("accessservicetoken/it", "TokenDisabled");
    for (is_enabled, count) in [(true, 1), (false, 0)] {
        let script =
            format!("{token}settle\ncrash\ncf set access-service-token ci enabled={is_enabled}\n{status}");
        let found =
            after(&script, |runner| reasons::unexplained(&runner.world, &History::of(&runner.world), true));
        assert_eq!(found.len(), count, "{found:?}");
    }
}

#[test]
fn an_omitted_field_may_keep_a_value_only_if_kflare_has_not_written_it() {
    let lies = |steps: &str| {
        let list = manifest("IPList", "it", json!({ "name": "office" }));
        let drop = r#"crash
            patch iplist/it {"spec": {"description": null}}"#;
        after(&format!("{list}advance 2m\n{steps}\nadvance 2m\n{drop}"), |runner| {
            let (world, kind) = (&runner.world, "IPList");
            let (facts, live, object) =
                (&History::of(world), &world.cloudflare.objects(), &world.kubernetes.list(kind)[0]);
            Model::of_kind(kind).unwrap().mismatch(&super::Subject { world, facts, live, kind, object })
        })
    };
    assert_eq!(lies("cf set list office description=theirs"), None);
    assert!(
        lies(r#"patch iplist/it {"spec": {"description": "mine"}}"#).unwrap().contains("is still \"mine\"")
    );
    assert_refused(&[Excuse::OmittedField]);
}

#[test]
fn a_write_to_a_foreign_zone_is_found() {
    let script = "cf create zone example.com\nadvance 1m\n".to_owned()
        + &manifest("Zone", "it", json!({ "name": "example.com" }))
        + "advance 5m\ncrash\ncf set zone example.com paused=true";
    let found = planted(&script, |_, facts| super::super::ownership::unmanaged_writes(facts));
    assert!(found.contains("a foreign object was touched"), "{found}");
}
