//! The models of the kinds that connect Cloudflare to other systems: notifications, Logpush and Hyperdrive.

use std::collections::BTreeMap;

use harness::checker::history::named_ids;
use harness::checker::object::{is_going, items, key, path, text};
use serde_json::{Value, json};

use super::model::{Draw, Field, Model, same, same_set};
use super::references::{explains, granted, ids_of, same_if_set, secret_value};
use super::worker::is_bound;
use super::{INPUT_NAME, Subject};

const COMMON: Model = Model { renames: true, explains, ..Model::PLAIN };

const ENABLED: Field = Field { spec: "enabled", live: "/enabled", values: "[null, true, false]" };

pub(super) const WEBHOOK: Model = Model {
    kind: "NotificationWebhook",
    product: "notification-webhook",
    path: "/destinations/webhooks",
    keys: &["On-call", "on-call", "Chat"],
    drift: &["url=https://hooks.example.net/theirs", "name=renamed"],
    draw: |draw| {
        draw.one_of(&json!([
            { "urlSecretRef": input("url"), "secretRef": input("key") },
            { "urlSecretRef": input("url") },
            { "urlSecretRef": input("slack") },
        ]))
    },
    matches: webhook_matches,
    explains: |subject, reason| match reason {
        "TerminalError" => has_other_url(subject) || has_changed_secrets(subject),
        "InUse" if is_going(subject.object) && is_notified(subject) => true,
        _ => explains(subject, reason),
    },
    ..COMMON
};

pub(super) const POLICY: Model = Model {
    kind: "NotificationPolicy",
    product: "notification-policy",
    path: "/alerting/v3/policies",
    keys: &["Outage", "outage", "Recovery"],
    fields: &[
        // The type is a part of the key, and a model's key has only one field.
        Field { spec: "alertType", live: "/alert_type", values: r#"["health_check_status_notification"]"# },
        Field { spec: "description", live: "/description", values: r#"[null, "Call Ada"]"# },
        Field { spec: "alertInterval", live: "/alert_interval", values: r#"[null, "30m"]"# },
        ENABLED,
    ],
    created_with: r#" alert_type=health_check_status_notification {"filters": {"status": ["Healthy"]}}"#,
    drift: &[
        r#"{"mechanisms": {"email": [{"id": "theirs@example.net"}]}}"#,
        r#"{"filters": {"status": ["Healthy"]}}"#,
        "enabled=false",
        "name=renamed",
    ],
    draw: draw_policy,
    matches: policy_matches,
    ..COMMON
};

/// Only the jobs of an account are modelled, because a model has one kind of parent.
pub(super) const LOGPUSH_JOB: Model = Model {
    kind: "LogpushJob",
    product: "logpush-job",
    path: "/logpush/jobs",
    keys: &["audit", "Audit", "archive"],
    fields: &[
        Field { spec: "dataset", live: "/dataset", values: r#"["audit_logs"]"# },
        Field {
            spec: "filter",
            live: "/filter",
            values: r#"[null, "{\"where\":{\"key\":\"ActionResult\",\"operator\":\"eq\",\"value\":false}}"]"#,
        },
        Field { spec: "maxUploadBytes", live: "/max_upload_bytes", values: "[null, 5000000]" },
        Field { spec: "maxUploadRecords", live: "/max_upload_records", values: "[null, 1000]" },
        Field {
            spec: "maxUploadIntervalSeconds",
            live: "/max_upload_interval_seconds",
            values: "[null, 60]",
        },
        ENABLED,
    ],
    created_with: " account={account}",
    drift: &[
        "destination_conf=https://logs.example.net/theirs",
        r#"{"output_options": {"field_names": ["ID"]}}"#,
        "enabled=false",
        "error_message=refused",
        "name=renamed",
    ],
    draw: |draw| {
        let options = json!([
            { "fieldNames": ["When", "ActorEmail"] },
            { "fieldNames": ["ActorEmail", "When"], "outputType": "csv", "timestampFormat": "rfc3339" },
            { "fieldNames": ["When"], "sampleRate": 0.5, "escapeLog4Shell": true, "recordDelimiter": "," },
        ]);
        json!({ "destinationSecretRef": input("url"), "outputOptions": draw.one_of(&options) })
    },
    matches: |subject, live| {
        granted(subject)?;
        same("destination", &live["destination_conf"], &secret_value(subject, "destinationSecretRef")?)?;
        same_if_set(subject, live, OUTPUT_OPTIONS)
    },
    explains: |subject, reason| match reason {
        "DestinationRejected" => LOGPUSH_JOB
            .own(subject)
            .is_some_and(|job| job.json["enabled"] == true && job.json["error_message"].is_string()),
        _ => explains(subject, reason),
    },
    ..COMMON
};

const OUTPUT_OPTIONS: &[(&str, &str)] = &[
    ("/outputOptions/fieldNames", "/output_options/field_names"),
    ("/outputOptions/outputType", "/output_options/output_type"),
    ("/outputOptions/timestampFormat", "/output_options/timestamp_format"),
    ("/outputOptions/sampleRate", "/output_options/sample_rate"),
    ("/outputOptions/escapeLog4Shell", "/output_options/CVE-2021-44228"),
    ("/outputOptions/recordDelimiter", "/output_options/record_delimiter"),
];

pub(super) const HYPERDRIVE: Model = Model {
    kind: "Hyperdrive",
    product: "hyperdrive",
    path: "/hyperdrive/configs",
    keys: &["shop", "Shop", "orders"],
    fields: &[
        Field { spec: "scheme", live: "/origin/scheme", values: r#"["postgres", "mysql"]"# },
        Field { spec: "database", live: "/origin/database", values: r#"["shop", "orders"]"# },
        Field { spec: "user", live: "/origin/user", values: r#"["reader", "writer"]"# },
        Field { spec: "originConnectionLimit", live: "/origin_connection_limit", values: "[null, 10]" },
    ],
    drift: &["origin.user=theirs", "origin.database=theirs", "caching.disabled=true", "name=renamed"],
    draw: |draw| {
        let mut spec = draw.one_of(&json!([
            { "host": "db.example.net" },
            { "host": "db.example.net", "port": 6432, "cachingDisabled": true },
            { "host": "db.example.com", "accessClientID": "db.access", "accessClientSecretRef": input("url") },
            { "serviceID": "0123456789abcdef0123456789abcdef", "maxAge": 30, "staleWhileRevalidate": 5 },
        ]));
        spec["passwordSecretRef"] = input("key");
        spec
    },
    matches: hyperdrive_matches,
    explains: |subject, reason| reason == "InUse" && is_bound(subject) || explains(subject, reason),
    ..COMMON
};

const CACHING: &[(&str, &str)] = &[
    ("/cachingDisabled", "/caching/disabled"),
    ("/maxAge", "/caching/max_age"),
    ("/staleWhileRevalidate", "/caching/stale_while_revalidate"),
];

/// The lists of a policy that add IDs to a filter, and that filter.
const FILTERS: [(&str, &str); 3] =
    [("tunnels", "tunnel_id"), ("healthChecks", "health_check_id"), ("pools", "pool_id")];

/// A key of the Secret that the drawn resources of a namespace share.
fn input(key: &str) -> Value {
    json!({ "name": INPUT_NAME, "key": key })
}

fn webhook_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    granted(subject)?;
    let (url, secret) = (secret_value(subject, "urlSecretRef")?, secret_value(subject, "secretRef")?);
    same("URL", &url_of(live), &url)?;
    if secret.is_null() || live["type"] == "slack" || has_assumed_secret(subject, live) {
        Ok(())
    } else {
        same("secret", &live["secret"], &secret)
    }
}

/// Whether the resource may have taken an unknown secret for its own. No read returns one, so that is all it can do when it
/// first records a webhook. A later value is never assumed.
fn has_assumed_secret(subject: &Subject<'_>, live: &Value) -> bool {
    let is_edited = subject.facts.changes.iter().any(|change| {
        let [old, new] =
            [&change.before, &change.after].map(|side| side.as_ref().map(|side| &side["secret"]));
        live["id"] == change.id && old.is_some() && old != new
    });
    let receipt = |resource: &Value| text(resource, "/status/appliedSecrets/fixed").to_owned();
    let is_other = |resource: &Value| {
        receipt(resource).starts_with(text(live, "/id")) && receipt(resource) != receipt(subject.object)
    };
    let life = subject.facts.lives.get(text(subject.object, "/metadata/uid"));
    !is_edited
        && life.is_some_and(|life| {
            !life.versions.iter().any(|version| is_other(&version.object)) || life.was_edited_since(is_other)
        })
}

/// Whether the resource, or one that it took over from, has had other secrets than it has now.
fn has_changed_secrets(subject: &Subject<'_>) -> bool {
    let versions = subject.world.kubernetes.history_of(|kind| kind == "Secret" || kind == subject.kind);
    let mut near =
        versions.iter().map(|version| &version.object).filter(|other| key(other).0 == key(subject.object).0);
    let input = subject.referenced("Secret", &json!({ "name": INPUT_NAME })).unwrap_or_default();
    near.any(|other| match other["spec"]["urlSecretRef"] {
        Value::Null => key(other) == key(&input) && other["data"] != input["data"],
        _ => ["urlSecretRef", "secretRef"]
            .iter()
            .any(|field| other["spec"][field] != subject.object["spec"][field]),
    })
}

/// Cloudflare moves the end of a Slack URL into the secret.
fn url_of(webhook: &Value) -> Value {
    if webhook["type"] == "slack" {
        format!("{}/{}", text(webhook, "/url"), text(webhook, "/secret")).into()
    } else {
        webhook["url"].clone()
    }
}

/// Whether the resource's webhook has another URL than its Secret. Cloudflare does not change it.
fn has_other_url(subject: &Subject<'_>) -> bool {
    let ids = named_ids(subject.kind, subject.object);
    let mut own = subject.live.iter().filter(|live| ids.contains(&live.id.as_str()));
    secret_value(subject, "urlSecretRef").is_ok_and(|url| own.any(|live| url_of(&live.json) != url))
}

/// Whether a policy in Cloudflare notifies the resource's webhook.
fn is_notified(subject: &Subject<'_>) -> bool {
    let ids = named_ids(subject.kind, subject.object);
    let mut notified = subject.live.iter().flat_map(|live| items(&live.json, "/mechanisms/webhooks"));
    notified.any(|webhook| ids.iter().any(|id| webhook["id"] == *id))
}

fn draw_policy(draw: &mut Draw<'_>) -> Value {
    let mut spec = json!({
        "emails": draw.one_of(&json!([["ops@example.com"], ["ops@example.com", "ada@example.com"]])),
        "filters": { "status": draw.one_of(&json!([["Unhealthy"], ["Unhealthy", "Healthy"]])) },
    });
    for (list, field, kind) in [
        ("webhooks", "webhookRef", WEBHOOK.kind),
        ("healthChecks", "healthCheckRef", "HealthCheck"),
        ("pools", "poolRef", "LoadBalancerPool"),
    ] {
        if let Some(target) = draw.reference(kind).filter(|_| draw.random.chance(55)) {
            spec[list] = json!([{ field: target }]);
        }
    }
    spec
}

fn policy_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    granted(subject)?;
    let spec = &subject.object["spec"];
    let held =
        |way: &str| Vec::from_iter(items(&live["mechanisms"][way], "").iter().map(|it| it["id"].clone()));
    same_set("emails", &held("email"), items(spec, "/emails"))?;
    if spec["webhooks"].is_null() {
        subject.may_keep("webhooks", live, "/mechanisms/webhooks")?;
    } else {
        same_set("webhooks", &held("webhooks"), &ids_of(subject, "webhooks")?)?;
    }
    let named = spec["filters"].as_object().into_iter().flatten();
    let mut wanted: BTreeMap<&str, Vec<Value>> =
        named.map(|(name, values)| (name.as_str(), items(values, "").to_vec())).collect();
    for (list, name) in FILTERS {
        if !spec[list].is_null() {
            wanted.entry(name).or_default().extend(ids_of(subject, list)?);
        } else if !wanted.contains_key(name) {
            subject.may_keep(list, live, &format!("/filters/{name}"))?;
        }
    }
    wanted.into_iter().try_for_each(|(name, values)| {
        same_set(&format!("filter {name}"), items(&live["filters"][name], ""), &values)
    })
}

fn hyperdrive_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let spec = &subject.object["spec"];
    // A database behind a tunnel or a VPC service has no port.
    let is_public = spec["accessClientID"].is_null() && spec["serviceID"].is_null();
    let usual = json!(is_public.then_some(if spec["scheme"] == "mysql" { 3306 } else { 5432 }));
    for (member, wanted) in [
        ("host", &spec["host"]),
        ("port", path(spec, "/port").unwrap_or(&usual)),
        ("service_id", &spec["serviceID"]),
        ("access_client_id", &spec["accessClientID"]),
        ("password", &secret_value(subject, "passwordSecretRef")?),
        ("access_client_secret", &secret_value(subject, "accessClientSecretRef")?),
    ] {
        same(member, &live["origin"][member], wanted)?;
    }
    same_if_set(subject, live, CACHING)
}
