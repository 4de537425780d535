//! The model of R2CustomDomain, and the rules of an R2Bucket.

use harness::checker::object::{is_ready, items, key};
use serde_json::{Value, json};

use super::Subject;
use super::model::{Draw, Field, Model, same};
use super::storage::R2_BUCKET;

pub(super) const R2_CUSTOM_DOMAIN: Model = Model {
    kind: "R2CustomDomain",
    product: "r2-domain",
    path: "/domains/custom",
    key_field: "domain",
    keys: &["files.{domain}", "a-name-that-is-longer-than-the-value-of-a-label-can-be.files.{domain}"],
    is_named: true,
    is_in_zone: true,
    conflict: "HostnameConflict",
    fields: &[
        Field { spec: "enabled", live: "/enabled", values: "[true, true, false]" },
        Field { spec: "minTLS", live: "/minTLS", values: r#"[null, "1.2"]"# },
    ],
    drift: &["enabled=false", "enabled=true", r#"{"minTLS": "1.3"}"#],
    draw: |draw| {
        let bucket = draw.resource.spec.get("bucketRef").cloned().or_else(|| draw.reference("R2Bucket"));
        json!({ "bucketRef": bucket.unwrap_or(json!({ "name": "it" })) })
    },
    matches: |subject, live| same("bucket", &live["bucket"], &bucket(subject).into()),
    explains,
    ..Model::PLAIN
};

/// The key of the domain's bucket.
fn bucket(subject: &Subject<'_>) -> String {
    R2_BUCKET.key(&resource(subject).unwrap_or_default()["spec"])
}

fn resource(subject: &Subject<'_>) -> Option<Value> {
    subject.referenced("R2Bucket", &subject.object["spec"]["bucketRef"])
}

fn explains(subject: &Subject<'_>, reason: &str) -> bool {
    match reason {
        "HostnameConflict" | "NotFound" => {
            R2_CUSTOM_DOMAIN.at_key(subject).is_some_and(|it| it.json["bucket"] != bucket(subject))
        }
        "ZoneReferenceNotAllowed" => {
            subject.zone_object().is_none_or(|own| !is_ready(&own))
                && subject.world.kubernetes.list("Zone").iter().any(|zone| !subject.may_use(zone))
        }
        // A paused R2Bucket or Zone stays Ready after its object is deleted.
        "APIError" => !subject.exists("r2", &bucket(subject)),
        "TerminalError" => !subject.live.iter().any(|live| live.id == subject.scope(true)),
        // The bucket may use another account than the Zone.
        "AccountNotAllowed" => resource(subject).is_some_and(|it| {
            Subject { kind: R2_BUCKET.kind, object: &it, ..*subject }.is_namespace_denied()
        }),
        _ => subject
            .dependency("R2Bucket", &subject.object["spec"]["bucketRef"])
            .is_err_and(|cause| cause == reason),
    }
}

pub(super) fn has_domains(bucket: &Subject<'_>) -> bool {
    let (namespace, name) = key(bucket.object);
    let domains = bucket.world.kubernetes.list(R2_CUSTOM_DOMAIN.kind);
    domains.iter().any(|it| key(it).0 == namespace && it["spec"]["bucketRef"]["name"] == name)
}

pub(super) fn draw_rules(draw: &mut Draw<'_>) -> Value {
    let [get, put] =
        ["GET", "PUT"].map(|method| json!({ "allowed": { "origins": ["*"], "methods": [method] } }));
    let expiry = json!({ "id": "logs", "enabled": true, "conditions": { "prefix": "logs/" },
        "deleteObjectsTransition": { "condition": { "type": "Age", "maxAge": 86_400 } } });
    json!({
        "cors": draw.one_of(&json!([null, null, [], [get, put], [put, get]])),
        "lifecycle": draw.one_of(&json!([null, null, [], [expiry]])),
    })
}

pub(super) fn has_rules(bucket: &Subject<'_>, live: &Value) -> Result<(), String> {
    ["/cors", "/lifecycle"].into_iter().try_for_each(|list| {
        let own = items(live, list).iter().filter(|rule| rule["id"] != "Default Multipart Abort Rule");
        bucket.object["spec"]
            .pointer(list)
            .map_or(Ok(()), |wanted| same(list, &own.cloned().collect(), wanted))
    })
}
