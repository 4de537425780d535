//! Tests the change log: runs scenario commands and shows, after each one, the changes that the operator logged.

use std::fmt::Write as _;

use expect_test::{Expect, expect};
use harness::scenario::{Mode, Runner, Script, simulate};
use operator::limits::DRIFT_EVENTS_MAX;
use operator::telemetry::escape::harmless;
use operator::telemetry::log::{Format, Level};
use serde_json::{Value, json};

use crate::hostile::logged;
use crate::repository::root;

/// Runs a scenario with the manifests of a folder below `scenarios`. Returns the lines of the JSON log and the metrics.
fn run(folder: &str, text: &str) -> (Vec<Value>, String) {
    let script = Script::parse("changes", &root().join("scenarios").join(folder), text).unwrap();
    let (metrics, log) = logged(Level::Info, Format::Json, || {
        simulate(async {
            let mut runner = Runner::new(script.clone(), Mode::default()).unwrap();
            for step in &script.steps {
                tracing::info!(target: "harness", step = &*harmless(&step.text));
                runner.step(step).await.unwrap();
            }
            runner.world.operator().unwrap().metrics().text()
        })
    });
    (log.lines().map(|line| serde_json::from_str(line).unwrap()).collect(), metrics.unwrap())
}

/// Compares the logged changes, grouped under the command that led to them. Returns the metrics.
#[track_caller]
fn check(folder: &str, text: &str, expected: &Expect) -> String {
    let (lines, metrics) = run(folder, text);
    let (mut shown, mut command) = (String::new(), None);
    for line in &lines {
        let field = |name: &str| line[name].as_str().unwrap_or_default();
        if ["apply", "patch", "delete", "cf"].contains(&field("step").split(' ').next().unwrap()) {
            command = Some(field("step").chars().take(60).collect::<String>());
        }
        if field("message") == "Cloudflare change" {
            shown.extend(command.take().map(|command| format!("> {}\n", command.trim_end())));
            assert_eq!(
                field("id").is_empty(),
                field("outcome") == "unknown" && field("action") == "create",
                "{line}"
            );
            let what = ["cause", "outcome", "action", "object_type", "object", "kind"].map(field).join(" ");
            writeln!(shown, "{what} {}/{} | {}", field("namespace"), field("name"), field("changes"))
                .unwrap();
        }
    }
    expected.assert_eq(&shown);
    metrics
}

#[test]
fn each_change_of_a_record_is_logged_with_its_cause() {
    let metrics = check(
        "dns_record",
        r#"
world drift=10m
apply zone.yaml www.yaml
settle
patch dnsrecord/www {"spec": {"ttl": 300, "content": "192.0.2.20"}}
settle
cf set record www ttl=120
advance 11m
cf delete record www
advance 11m
expect events dnsrecord/www DriftCorrected=2
delete dnsrecord/www
settle
cf create record www A content=192.0.2.10 ttl=600
apply www_adopt.yaml
settle
"#,
        &expect![[r#"
            > apply zone.yaml www.yaml
            spec applied create Zone example.com Zone default/example-com | name: null -> "example.com"; type: null -> "full"
            spec applied create A www.example.com DNSRecord default/www | name: null -> "www.example.com"; type: null -> "A"; content: null -> "192.0.2.10"; ttl: null -> 1; proxied: null -> false
            > patch dnsrecord/www {"spec": {"ttl": 300, "content": "192.0.
            spec applied update A www.example.com DNSRecord default/www | content: "192.0.2.10" -> "192.0.2.20"; ttl: 1 -> 300
            > cf set record www ttl=120
            drift applied update A www.example.com DNSRecord default/www | ttl: 120 -> 300
            > cf delete record www
            drift applied create A www.example.com DNSRecord default/www | name: null -> "www.example.com"; type: null -> "A"; content: null -> "192.0.2.20"; ttl: null -> 300; proxied: null -> false
            > delete dnsrecord/www
            deletion applied delete A www.example.com DNSRecord default/www | name: "www.example.com" -> null; type: "A" -> null; content: "192.0.2.20" -> null; ttl: 300 -> null; proxied: false -> null
            > apply www_adopt.yaml
            adoption applied update A www.example.com DNSRecord default/www | ttl: 600 -> 1
        "#]],
    );
    assert!(metrics.contains("kflare_drift_corrections_total{kind=\"DNSRecord\"} 2\n"), "{metrics}");
}

#[test]
fn a_lost_response_is_logged_as_unknown_and_a_rejected_write_is_not_logged() {
    check(
        "dns_record",
        r#"
world drift=10m
apply zone.yaml
settle
fault timeout-after-commit POST
apply www.yaml
advance 10m
cf set record www ttl=120
fault timeout-before-commit PATCH
advance 20m
expect events dnsrecord/www DriftCorrected=1
fault 403 100 PATCH
patch dnsrecord/www {"spec": {"ttl": 300}}
settle
expect dnsrecord/www Ready=False TerminalError
"#,
        &expect![[r#"
            > apply zone.yaml
            spec applied create Zone example.com Zone default/example-com | name: null -> "example.com"; type: null -> "full"
            > apply www.yaml
            spec unknown create A www.example.com DNSRecord default/www | name: null -> "www.example.com"; type: null -> "A"; content: null -> "192.0.2.10"; ttl: null -> 1; proxied: null -> false
            > cf set record www ttl=120
            drift unknown update A www.example.com DNSRecord default/www | ttl: 120 -> 1
            drift applied update A www.example.com DNSRecord default/www | ttl: 120 -> 1
        "#]],
    );
}

#[test]
fn following_a_recreated_tunnel_is_not_drift_but_undoing_an_edited_target_is() {
    check(
        "dns_record",
        "
world drift=10m
apply zone.yaml
settle
apply tunnel.yaml tunnel_ref.yaml
settle
cf set record app content=11111111-1111-4111-8111-111111111111.cfargotunnel.com
advance 11m
cf delete tunnel edge
advance 11m
delete dnsrecord/app
delete tunnel/edge
settle
",
        &expect![[r#"
            > apply zone.yaml
            spec applied create Zone example.com Zone default/example-com | name: null -> "example.com"; type: null -> "full"
            > apply tunnel.yaml tunnel_ref.yaml
            spec applied create Tunnel edge Tunnel default/edge | name: null -> "edge"
            spec applied create CNAME app.example.com DNSRecord default/app | name: null -> "app.example.com"; type: null -> "CNAME"; content: null -> "84acc16a-f38f-49d2-8deb-004751e48c2d.cfargotunnel.com"; ttl: null -> 1; proxied: null -> true
            > cf set record app content=11111111-1111-4111-8111-1111111111
            drift applied update CNAME app.example.com DNSRecord default/app | content: "11111111-1111-4111-8111-111111111111.cfargotunnel.com" -> "84acc16a-f38f-49d2-8deb-004751e48c2d.cfargotunnel.com"
            > cf delete tunnel edge
            drift applied create Tunnel edge Tunnel default/edge | name: null -> "edge"
            spec applied update CNAME app.example.com DNSRecord default/app | content: "84acc16a-f38f-49d2-8deb-004751e48c2d.cfargotunnel.com" -> "9df764a9-2c87-48b0-863e-7b6430418e7a.cfargotunnel.com"
            > delete tunnel/edge
            deletion applied delete CNAME app.example.com DNSRecord default/app | name: "app.example.com" -> null; type: "CNAME" -> null; content: "9df764a9-2c87-48b0-863e-7b6430418e7a.cfargotunnel.com" -> null; ttl: 1 -> null; proxied: true -> null
            deletion applied update Tunnel edge Tunnel default/edge | disconnect its connectors
            deletion applied delete Tunnel edge Tunnel default/edge | name: "edge" -> null
        "#]],
    );
}

#[test]
fn a_tunnel_configuration_shows_the_rules_that_changed() {
    check(
        "tunnel_configuration",
        r#"
apply edge.yaml
settle
patch tunnelconfiguration/edge {"spec": {"defaultService": "http_status:503"}}
settle
delete tunnelconfiguration/edge
settle
"#,
        &expect![[r#"
            > apply edge.yaml
            spec applied create Tunnel edge Tunnel default/edge | name: null -> "edge"
            spec applied create TunnelConfiguration edge TunnelConfiguration default/edge | ingress[0]: null -> {"hostname":"app.example.com","originRequest":{"connectTimeout":5,"noTLSVerify":true},"path":"^/api","service":"https://api.apps.svc:8443"}; ingress[1]: null -> {"hostname":"app.example.com","service":"http://app.apps.svc:80"}; ingress[2]: null -> {"service":"http_status:404"}
            > patch tunnelconfiguration/edge {"spec": {"defaultService": "
            spec applied update TunnelConfiguration edge TunnelConfiguration default/edge | ingress[2]: {"service":"http_status:404"} -> {"service":"http_status:503"}
            > delete tunnelconfiguration/edge
            deletion applied delete TunnelConfiguration edge TunnelConfiguration default/edge | ingress[0]: {"hostname":"app.example.com","originRequest":{"connectTimeout":5,"noTLSVerify":true},"path":"^/api","service":"https://api.apps.svc:8443"} -> null; ingress[1]: {"hostname":"app.example.com","service":"http://app.apps.svc:80"} -> null; ingress[2]: {"service":"http_status:503"} -> null
        "#]],
    );
}

#[test]
fn the_rules_and_records_of_an_ingress_are_logged_by_host() {
    let metrics = check(
        "ingress",
        r#"
world empty ingress=on drift=10m
cf create zone example.com status=active
apply class.yaml web.yaml
settle
patch service/web {"spec": {"ports": [{"name": "http", "port": 8080}]}}
advance 2m
cf delete record web.example.com
cf delete record _ctic_managed.web.example.com
advance 11m
cf set tunnel edge config="{\"ingress\":[{\"hostname\":\"x.example.com\",\"service\":\"http://me:secret@x\"},{\"service\":\"http_status:404\"}]}"
advance 11m
expect events ingress/web DriftCorrected=3
crash
cf set record web.example.com CNAME proxied=false
start
advance 2m
delete ingress/web
advance 2m
cf create record web.example.com A content=192.0.2.9
apply web.yaml
annotate ingress/web kflare.dev/adoption-policy=adopt
advance 2m
cf delete tunnel edge
advance 11m
"#,
        &expect![[r#"
            > apply class.yaml web.yaml
            spec applied create Tunnel edge Ingress / | name: null -> "edge"
            spec applied create TunnelRule web.example.com Ingress default/web | rules[0]: null -> {"hostname":"web.example.com","path":"/","service":"http://web.default.svc.cluster.local:80"}
            spec applied create CNAME web.example.com Ingress default/web | name: null -> "web.example.com"; type: null -> "CNAME"; content: null -> "adf21c03-41a4-4fca-8200-c2668f4b0412.cfargotunnel.com"; ttl: null -> 1; proxied: null -> true; comment: null -> "managed by kflare, tunnel [edge]"
            spec applied create TXT _ctic_managed.web.example.com Ingress default/web | name: null -> "_ctic_managed.web.example.com"; type: null -> "TXT"; content: null -> "{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}"; ttl: null -> 1; proxied: null -> false; comment: null -> "managed by kflare, tunnel [edge]"
            > patch service/web {"spec": {"ports": [{"name": "http", "port
            spec applied update TunnelRule web.example.com Ingress default/web | rules[0]: {"hostname":"web.example.com","path":"/","service":"http://web.default.svc.cluster.local:80"} -> {"hostname":"web.example.com","path":"/","service":"http://web.default.svc.cluster.local:8080"}
            > cf delete record _ctic_managed.web.example.com
            drift applied create CNAME web.example.com Ingress default/web | name: null -> "web.example.com"; type: null -> "CNAME"; content: null -> "adf21c03-41a4-4fca-8200-c2668f4b0412.cfargotunnel.com"; ttl: null -> 1; proxied: null -> true; comment: null -> "managed by kflare, tunnel [edge]"
            drift applied create TXT _ctic_managed.web.example.com Ingress default/web | name: null -> "_ctic_managed.web.example.com"; type: null -> "TXT"; content: null -> "{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}"; ttl: null -> 1; proxied: null -> false; comment: null -> "managed by kflare, tunnel [edge]"
            > cf set tunnel edge config="{\"ingress\":[{\"hostname\":\"x.e
            drift applied create TunnelRule web.example.com Ingress default/web | rules[0]: null -> {"hostname":"web.example.com","path":"/","service":"http://web.default.svc.cluster.local:8080"}
            drift applied delete TunnelRule x.example.com Ingress / | rules[0]: {"hostname":"x.example.com","service":"http://(hidden)@x"} -> null
            > cf set record web.example.com CNAME proxied=false
            drift applied update CNAME web.example.com Ingress default/web | proxied: false -> true
            > delete ingress/web
            deletion applied delete TunnelRule web.example.com Ingress default/web | rules[0]: {"hostname":"web.example.com","path":"/","service":"http://web.default.svc.cluster.local:8080"} -> null
            deletion applied delete CNAME web.example.com Ingress default/web | name: "web.example.com" -> null; type: "CNAME" -> null; content: "adf21c03-41a4-4fca-8200-c2668f4b0412.cfargotunnel.com" -> null; ttl: 1 -> null; proxied: true -> null; comment: "managed by kflare, tunnel [edge]" -> null
            deletion applied delete TXT _ctic_managed.web.example.com Ingress default/web | name: "_ctic_managed.web.example.com" -> null; type: "TXT" -> null; content: "{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}" -> null; ttl: 1 -> null; proxied: false -> null; comment: "managed by kflare, tunnel [edge]" -> null
            > apply web.yaml
            spec applied create TunnelRule web.example.com Ingress default/web | rules[0]: null -> {"hostname":"web.example.com","path":"/","service":"http://web.default.svc.cluster.local:80"}
            adoption applied delete A web.example.com Ingress default/web | name: "web.example.com" -> null; type: "A" -> null; content: "192.0.2.9" -> null; ttl: 1 -> null; proxied: false -> null
            adoption applied create CNAME web.example.com Ingress default/web | name: null -> "web.example.com"; type: null -> "CNAME"; content: null -> "adf21c03-41a4-4fca-8200-c2668f4b0412.cfargotunnel.com"; ttl: null -> 1; proxied: null -> true; comment: null -> "managed by kflare, tunnel [edge]"
            adoption applied create TXT _ctic_managed.web.example.com Ingress default/web | name: null -> "_ctic_managed.web.example.com"; type: null -> "TXT"; content: null -> "{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}"; ttl: null -> 1; proxied: null -> false; comment: null -> "managed by kflare, tunnel [edge]"
            > cf delete tunnel edge
            drift applied create Tunnel edge Ingress / | name: null -> "edge"
            spec applied create TunnelRule web.example.com Ingress default/web | rules[0]: null -> {"hostname":"web.example.com","path":"/","service":"http://web.default.svc.cluster.local:80"}
            spec applied update CNAME web.example.com Ingress default/web | content: "adf21c03-41a4-4fca-8200-c2668f4b0412.cfargotunnel.com" -> "b8c9c02b-928a-4cf3-8a5a-f40226257959.cfargotunnel.com"
        "#]],
    );
    assert!(metrics.contains("kflare_drift_corrections_total{kind=\"Ingress\"} 2\n"), "{metrics}");
}

#[test]
fn text_from_cloudflare_leaves_the_line_valid_json() {
    let script = "apply zone.yaml\nsettle\ncf create record www A content=192.0.2.10 comment=a\u{202e}b\n\
        apply www_adopt.yaml\nsettle\npatch dnsrecord/www {\"spec\": {\"comment\": \"c\"}}\nsettle";
    let (lines, _) = run("dns_record", script);
    assert!(lines.iter().any(|line| line["changes"] == r#"comment: "a\u{202e}b" -> "c""#), "{lines:?}");
}

#[test]
fn every_member_of_a_batch_is_logged_with_its_own_id_and_events_are_limited() {
    let names: Vec<String> = (0..DRIFT_EVENTS_MAX + 20).map(|number| format!("r{number}")).collect();
    let mut script = "world drift=10m\napply zone.yaml\nsettle\ncrash\n".to_owned();
    for name in &names {
        let spec = json!({ "type": "A", "name": name, "content": "192.0.2.1" });
        writeln!(script, "apply {}", crate::cases::record(name, &spec)).unwrap();
    }
    script.push_str("start\nsettle writes=1\n");
    names.iter().for_each(|name| writeln!(script, "cf set record {name} ttl=120").unwrap());
    script.push_str("advance 11m\nexpect writes 1\n");
    let mut sorted = names.clone();
    sorted.sort();
    writeln!(script, "expect events dnsrecord/{} DriftCorrected=1", sorted[DRIFT_EVENTS_MAX - 1]).unwrap();
    writeln!(script, "expect events dnsrecord/{} DriftCorrected=0", sorted[DRIFT_EVENTS_MAX]).unwrap();
    let (lines, metrics) = run("dns_record", &script);
    for name in &names {
        let object = format!("{name}.example.com");
        let its: Vec<&Value> =
            lines.iter().filter(|line| line["object"] == object && line["name"] == *name).collect();
        let [created, restored] = its[..] else { panic!("{its:?}") };
        assert_eq!((&created["id"], &restored["cause"]), (&restored["id"], &json!("drift")));
    }
    assert!(
        metrics.contains(&format!("corrections_total{{kind=\"DNSRecord\"}} {}\n", names.len())),
        "{metrics}"
    );
}

#[test]
fn what_is_kept_without_an_ingress_is_named_once() {
    let unwatched = include_str!("../../../../scenarios/ingress/namespace_not_watched.txt");
    let orphaned = "apply web.yaml\nsettle\ncrash\ncf delete record _ctic_managed.web\ndelete ingress/web\nstart\n\
                    advance 5m\nexpect cf record web CNAME count=1";
    let (lines, _) = run("ingress", &format!("{unwatched}{orphaned}"));
    let count = |text| lines.iter().filter(|line| line["message"].to_string().contains(text)).count();
    assert_eq!(
        count("shop.example.com, which stay public, because namespace shop"),
        2,
        "once for each start"
    );
    assert_eq!(count("CNAME web.example.com points at the tunnel"), 1);
}
