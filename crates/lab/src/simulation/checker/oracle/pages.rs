//! The models of PagesProject and PagesDomain.

use harness::checker::account::decoded;
use harness::checker::object::{items, key, ready, text};
use serde_json::{Value, json};

use super::model::{Field, Model, same};
use super::{INPUT_NAME, Subject};

pub(super) const PROJECT: Model = Model {
    kind: "PagesProject",
    product: "pages-project",
    path: "/pages/projects",
    keys: &["site", "manual"],
    is_named: true,
    fields: &[Field {
        spec: "productionBranch",
        live: "/production_branch",
        values: r#"["main", "release"]"#,
    }],
    drift: &[
        "production_branch=hotfix",
        "deployment_configs.production.env_vars=null",
        "deployment_configs.production.env_vars.THEIRS.value=kept",
    ],
    draw: |draw| {
        let [plain, other] = ["KEY", "STAGE"].map(|name| json!({ "name": name, "plainText": "one" }));
        let secret = json!({ "name": "KEY", "secretKeyRef": { "name": INPUT_NAME, "key": "key" } });
        json!({ "production": { "bindings": draw.one_of(&json!([[], [plain], [secret], [other, secret]])) } })
    },
    matches: |subject, live| {
        let live = &live["deployment_configs"]["production"]["env_vars"];
        variables(subject)?.iter().try_for_each(|(name, wanted)| same(name, &live[name], wanted))
    },
    explains: |subject, reason| {
        let (namespace, name) = key(subject.object);
        let is_own = |it: &Value| key(it).0 == namespace && it["spec"]["projectRef"]["name"] == name;
        variables(subject).is_err_and(|cause| cause == reason)
            || reason == "InUse" && subject.world.kubernetes.list("PagesDomain").iter().any(is_own)
    },
    undeletable: |subject, own| {
        subject.live.iter().any(|it| it.json["project"] == own.key).then_some("InUse")
    },
    ..Model::PLAIN
};

pub(super) const DOMAIN: Model = Model {
    kind: "PagesDomain",
    product: "pages-domain",
    path: "/domains",
    keys: &["site.example", "www.site.example"],
    is_named: true,
    // A new domain would lack the certificate.
    conflict: "HostnameConflict",
    drift: &["status=active", "status=deactivated"],
    draw: |draw| {
        let project = draw.resource.spec.get("projectRef").cloned().or_else(|| draw.reference(PROJECT.kind));
        json!({ "projectRef": project.unwrap_or(json!({ "name": PROJECT.product })) })
    },
    matches: |subject, live| same("project", &live["project"], &project(subject)?.into()),
    explains: explains_domain,
    ..Model::PLAIN
};

/// The variables that the spec asks for, or the reason why they are unknown.
fn variables<'s>(subject: &Subject<'s>) -> Result<Vec<(&'s str, Value)>, &'static str> {
    let value = |entry: &Value| {
        let Some(reference) = entry.get("secretKeyRef") else {
            return Ok(json!({ "type": "plain_text", "value": entry["plainText"] }));
        };
        let secret = subject.referenced("Secret", reference).ok_or("BindingSecretNotFound")?;
        let value = secret["data"][text(reference, "/key")].as_str().ok_or("BindingSecretKeyMissing")?;
        Ok(json!({ "type": "secret_text", "value": decoded(value) }))
    };
    let entries = items(subject.object, "/spec/production/bindings").iter();
    let entries = entries.filter(|it| it["plainText"].is_string() || it["secretKeyRef"].is_object());
    entries.map(|entry| value(entry).map(|value| (text(entry, "/name"), value))).collect()
}

/// The name of the domain's project, or the reason to wait for it. A missing Secret does not stop the project from serving.
fn project(subject: &Subject<'_>) -> Result<String, String> {
    let reference = &subject.object["spec"]["projectRef"];
    let lacks_secret = |it: &Value| ready(it).1.starts_with("BindingSecret");
    let serving = subject.referenced(PROJECT.kind, reference).filter(lacks_secret);
    Ok(PROJECT.key(&serving.map_or_else(|| subject.dependency(PROJECT.kind, reference), Ok)?["spec"]))
}

fn explains_domain(subject: &Subject<'_>, reason: &str) -> bool {
    match (reason, project(subject)) {
        ("HostnameConflict" | "NotFound", Ok(name)) => {
            DOMAIN.at_key(subject).is_some_and(|it| it.json["project"] != name)
        }
        // A paused PagesProject stays Ready after its project is deleted.
        ("APIError", Ok(name)) => !subject.exists(PROJECT.product, &name),
        _ => subject
            .dependency(PROJECT.kind, &subject.object["spec"]["projectRef"])
            .is_err_and(|cause| cause == reason),
    }
}
