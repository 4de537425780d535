//! Tests that a record's content from a Secret appears in no plan, status, annotation or Event.

use serde_json::json;

use super::output::{ZONE, record};
use super::*;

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
        assert!(shown(world, &manifests(0, "", "")).await.contains("4 to create"));
        assert!(shown(world, &manifests(1, "", "")).await.contains("3 to change"));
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
            plan::model::Request::Cloudflare { call, .. } => call.form.as_ref(),
            plan::model::Request::Kubernetes(_) => None,
        });
        assert_hidden(str::from_utf8(&form.unwrap().erased_from(error.as_bytes())).unwrap());
    });
}
