//! Tests that a record's content from a Secret appears in no plan, status, annotation or Event.

use serde_json::json;

use super::clusters::beside_serving_cluster;
use super::output::{ZONE, record};
use super::*;
use crate::commands::export::tests::{export, export_beside};

/// Each record's type, with two values and an invalid one. All contain one of [`HIDDEN`].
const RECORDS: [(&str, [&str; 3]); 3] = [
    ("A", ["203.0.113.71", "203.0.113.72", "203.0.113.7.3"]),
    ("CNAME", ["Covert-1.example.net.", "covert-2.example.net", "covert 3"]),
    ("SRV", ["1 2 3 covert-1.example.net", "1 2 3 covert-2.example.net", "1 2 covert-3 x"]),
];
const HIDDEN: [&str; 2] = ["203.0.113.7", "overt"];

fn manifests(version: usize, prefix: &str, annotations: &str) -> String {
    let values = Value::from_iter(RECORDS.map(|(kind, values)| (kind, values[version])));
    let metadata = json!({ "name": "values", "labels": { kinds::names::PUBLISH_IN_DNS: "true" } });
    let secret = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": values });
    let mut text = format!("{ZONE}{secret}\n---\n");
    for (kind, _) in RECORDS {
        let name = kind.to_lowercase();
        let spec = format!("type: {kind}, contentFrom: {{secretKeyRef: {{name: values, key: {kind}}}}}");
        text += &record(&name, &spec)
            .replace(
                &format!("metadata: {{name: {name}}}"),
                &format!("metadata: {{name: {prefix}{name}, annotations: {{{annotations}}}}}"),
            )
            .replace("name: srv, type", "name: _sip._tcp, type");
    }
    text
}

#[track_caller]
fn assert_hidden(text: &str) {
    assert!(!HIDDEN.iter().any(|value| text.contains(value)), "{text}");
}

/// Plans and applies manifests, and returns all that was shown or stored.
async fn shown(world: &mut World, manifests: &str) -> String {
    let findings = ask(world, Ask::apply(manifests)).await.unwrap();
    let mut text = text::render(&findings, Style { verbose: true, ..Style::default() });
    text += &json::render(&findings).to_string();
    apply(world, manifests);
    run(world).await;
    for kind in ["DNSRecord", "Event"] {
        text += &json!(world.kubernetes.list(kind)).to_string();
    }
    assert_hidden(&text);
    text
}

#[test]
fn no_output_has_the_value_of_a_secret() {
    in_world(Options::default(), async |world| {
        assert!(shown(world, &manifests(0, "", "")).await.contains("4 resources to create"));
        assert!(shown(world, &manifests(1, "", "")).await.contains("3 resources to change"));
        assert!(json!(world.cloudflare.records_anywhere()).to_string().contains("203.0.113.72"));
        assert!(shown(world, &manifests(2, "", "")).await.contains("InvalidSpec"));
        assert!(
            shown(world, &manifests(0, "", "kflare.dev/management-policy: observe"))
                .await
                .contains("DriftDetected")
        );
        shown(world, &manifests(1, "", "")).await;
        assert!(shown(world, &manifests(1, "second-", "")).await.contains("RecordConflict"));
        let deletion = ask(world, Ask::delete(&manifests(1, "", ""))).await.unwrap();
        assert_hidden(&json::render(&deletion).to_string());
    });
}

#[test]
fn a_request_marks_the_value_as_a_secret_so_that_no_logged_error_quotes_it() {
    in_world(Options::default(), async |world| {
        let findings = ask(world, Ask::apply(&manifests(0, "", ""))).await.unwrap();
        let error = json!({ "message": format!("Target {} is not allowed", RECORDS[0].1[0]) }).to_string();
        let form = findings.acts.iter().find_map(|act| match &act.request {
            model::Request::Cloudflare { call, .. } => call.form.as_ref(),
            model::Request::Kubernetes(_) => None,
        });
        assert_hidden(str::from_utf8(&form.unwrap().erased_from(error.as_bytes())).unwrap());
    });
}

#[test]
fn no_plan_of_a_neighbour_or_of_a_plain_value_shows_the_value_of_a_secret() {
    in_world(Options::default(), async |world| {
        let beside =
            record("a", "type: CNAME, content: other.example.net").replace("{name: a}", "{name: beside}");
        let together = ask(world, Ask::apply(&(manifests(0, "", "") + &beside))).await.unwrap();
        assert_hidden(&json::render(&together).to_string());
        shown(world, &manifests(0, "", "")).await;
        let findings = ask(world, Ask::apply(&beside)).await.unwrap();
        let text = json::render(&findings).to_string();
        assert!(text.contains("beside A a.example.com (hidden)"), "{text}");
        assert_hidden(&text);
        let plain = shown(world, &record("a", "type: A, content: 192.0.2.1")).await;
        assert!(plain.contains(r#"content: (hidden) -> "192.0.2.1""#), "{plain}");
    });
}

#[test]
fn no_plan_shows_a_credential_that_a_rule_sets() {
    let rule = |token: &str| {
        let headers = json!([
            { "name": "Authorization", "operation": "set", "value": token },
            { "name": "X-Team", "operation": "set", "value": "shop-team" },
        ]);
        let spec = json!({
            "zoneRef": { "name": "example-com" }, "type": "requestHeaders", "expression": "true", "headers": headers,
        });
        let metadata = json!({ "name": "origin" });
        let rule = json!({ "apiVersion": kinds::names::API_VERSION, "kind": "TransformRule", "metadata": metadata, "spec": spec });
        format!("{ZONE}{rule}\n")
    };
    in_world(Options::default(), async |world| {
        assert!(shown(world, &rule("Bearer covert-1")).await.contains("shop-team"));
        assert!(shown(world, &rule("Bearer covert-2")).await.contains("(hidden, changed)"));
        assert!(json!(world.cloudflare.objects_of("rule")[0].json).to_string().contains("Bearer covert-2"));
        let deletion = ask(world, Ask::delete(&rule("Bearer covert-2"))).await.unwrap();
        assert_hidden(&json::render(&deletion).to_string());
    });
    in_world(Options::default(), async |world| {
        let zone = world.cloudflare.add_zone(
            harness::world::ACCOUNT_ID,
            "example.com",
            sandbox::cloudflare::Plan::Free,
        );
        let headers = json!({ "Authorization": { "operation": "set", "value": "Bearer covert-3" } });
        let rule = json!({
            "phase": "http_request_late_transform", "action": "rewrite", "expression": "true",
            "action_parameters": { "headers": headers },
        });
        world.cloudflare.put_object("rule", &zone, &rule).unwrap();
        let exported = export(world, "").await.unwrap();
        assert!(
            exported.summary.contains("its header Authorization has a credential"),
            "{}",
            exported.summary
        );
        assert_hidden(&(exported.text() + &exported.summary));
    });
}

#[test]
fn an_export_knows_the_value_of_a_secret_from_the_cluster_or_the_registry() {
    let check = async |world: &mut World, has_registry: bool| {
        let adopted =
            "metadata: {name: example-com, annotations: {kflare.dev/adoption-policy: adopt-or-create}}";
        let plain = record("plain", "type: A, content: 192.0.2.1");
        apply(world, &(manifests(0, "", "").replace("metadata: {name: example-com}", adopted) + &plain));
        run(world).await;
        for has_cluster in [true, false] {
            let exported = export_beside(world, "", has_cluster).await.unwrap();
            let is_known = has_cluster || has_registry;
            assert_eq!(exported.summary.contains("neither a cluster"), !is_known, "{}", exported.summary);
            assert!(exported.text().contains("192.0.2.1"));
            if is_known {
                assert_eq!(
                    exported.summary.matches("takes its content from a Secret").count(),
                    RECORDS.len()
                );
                assert_hidden(&(exported.text() + &exported.summary));
            }
        }
    };
    in_world(Options::default(), async |world| check(world, false).await);
    beside_serving_cluster("", async |world| check(world, true).await);
}
