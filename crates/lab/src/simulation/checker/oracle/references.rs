//! What the models of load balancing, notifications, Logpush and Hyperdrive share: references, Secrets and grants.

use harness::checker::account::decoded;
use harness::checker::excuses::Excuse;
use harness::checker::history::named_ids;
use harness::checker::object::{is_going, is_ready, items, key, path, text};
use serde_json::{Value, json};

use super::Subject;
use super::model::same;

/// The fields with which these kinds reference a resource, and that resource's kind.
const REFERENCES: [(&str, &str); 5] = [
    ("monitorRef", "LoadBalancerMonitor"),
    ("poolRef", "LoadBalancerPool"),
    ("healthCheckRef", "HealthCheck"),
    ("webhookRef", "NotificationWebhook"),
    ("tunnelRef", "Tunnel"),
];

/// The fields that name a key of a Secret.
const SECRETS: [&str; 5] =
    ["urlSecretRef", "secretRef", "destinationSecretRef", "passwordSecretRef", "accessClientSecretRef"];

/// The kinds for administrators, and the list in which a restricted account must have their namespace.
const GRANTS: [(&str, &str); 5] = [
    ("LoadBalancerMonitor", "/spec/loadBalancerNamespaces"),
    ("LoadBalancerPool", "/spec/loadBalancerNamespaces"),
    ("NotificationPolicy", "/spec/notificationNamespaces"),
    ("NotificationWebhook", "/spec/notificationNamespaces"),
    ("LogpushJob", "/spec/logpushNamespaces"),
];

/// The places of a spec that can hold a reference: the spec itself, its members and their items.
fn entries(resource: &Value) -> impl Iterator<Item = &Value> {
    let members = resource["spec"].as_object().into_iter().flat_map(|spec| spec.values());
    members.flat_map(|member| items(member, "").iter().chain([member])).chain([&resource["spec"]])
}

/// The ID that an entry of a spec stands for, or the reason why it is unknown. It is null if the entry names nothing.
pub(super) fn id_of(subject: &Subject<'_>, entry: &Value) -> Result<Value, String> {
    if let Some(name) = entry["tunnelName"].as_str() {
        let tunnel = subject.live.iter().find(|it| it.product == "tunnel" && it.key == name);
        return Ok(json!(tunnel.ok_or("TunnelNotFound")?.id));
    }
    match REFERENCES.iter().find(|(field, _)| entry[field].is_object()) {
        Some((field, kind)) => {
            // A load balancer or a pool can be disabled while what it refers to is not Ready.
            let is_withdrawn = ["LoadBalancer", "LoadBalancerPool"].contains(&subject.kind)
                && subject.object["spec"]["enabled"] == false
                && is_ready(subject.object);
            let target =
                match (subject.dependency(kind, &entry[field]), subject.referenced(kind, &entry[field])) {
                    (Err(_), Some(target)) if Excuse::Disabled.covers(is_withdrawn) => target,
                    (usable, _) => usable?,
                };
            Ok(named_ids(kind, &target).pop().into())
        }
        None => Ok(entry["id"].clone()),
    }
}

/// The IDs of a list in the spec, in its order.
pub(super) fn ids_of(subject: &Subject<'_>, list: &str) -> Result<Vec<Value>, String> {
    items(&subject.object["spec"][list], "").iter().map(|entry| id_of(subject, entry)).collect()
}

/// The value that a field of the spec takes from a Secret, or the reason why it is unknown.
pub(super) fn secret_value(subject: &Subject<'_>, field: &str) -> Result<Value, String> {
    let Some(reference) = subject.object["spec"].get(field) else { return Ok(Value::Null) };
    let secret = subject.referenced("Secret", reference).ok_or("ValueSecretNotFound")?;
    Ok(decoded(secret["data"][text(reference, "/key")].as_str().ok_or("ValueSecretKeyMissing")?).into())
}

/// Fails if the kind is for administrators, and the account does not grant it to the resource's namespace.
pub(super) fn granted(subject: &Subject<'_>) -> Result<(), String> {
    let account = subject.account_object().unwrap_or_default();
    let namespace = &subject.object["metadata"]["namespace"];
    let is_withheld = path(&account, "/spec/allowedNamespaces").is_some()
        && GRANTS
            .iter()
            .any(|(kind, list)| *kind == subject.kind && !items(&account, list).contains(namespace));
    if is_withheld { Err("AccountNotAllowed".to_owned()) } else { Ok(()) }
}

/// Compares the fields that the spec sets. Each pair has a JSON pointer into the spec, and one into the object.
pub(super) fn same_if_set(subject: &Subject<'_>, live: &Value, pairs: &[(&str, &str)]) -> Result<(), String> {
    pairs.iter().try_for_each(|(spec, place)| match path(&subject.object["spec"], spec) {
        Some(wanted) => same(&spec[1..], &json!(live.pointer(place)), wanted),
        None => Ok(()),
    })
}

/// Whether a grant, a Secret or a reference, from the resource or to it, justifies a reason.
pub(super) fn explains(subject: &Subject<'_>, reason: &str) -> bool {
    let is_gone = |id: &Value| id.is_string() && subject.live.iter().all(|it| *id != it.id);
    match reason {
        "InUse" => is_going(subject.object) && is_referenced(subject),
        // Cloudflare answers for a deleted zone as it does for one that the token may not see. A paused resource stays
        // Ready after its object is deleted.
        "TerminalError" => {
            subject.object["spec"]["zoneRef"].is_object() && is_gone(&subject.scope(true).into())
                || entries(subject.object).any(|entry| id_of(subject, entry).is_ok_and(|id| is_gone(&id)))
        }
        _ => {
            let ids = entries(subject.object).map(|entry| id_of(subject, entry));
            let values = ids.chain(SECRETS.map(|field| secret_value(subject, field)));
            values.filter_map(Result::err).chain(granted(subject).err()).any(|cause| cause == reason)
        }
    }
}

fn is_referenced(subject: &Subject<'_>) -> bool {
    let (namespace, name) = key(subject.object);
    let names_it = |entry: &Value| {
        REFERENCES.iter().any(|(field, kind)| *kind == subject.kind && entry[field]["name"] == name)
    };
    subject
        .world
        .resources()
        .iter()
        .any(|(_, other)| key(other).0 == namespace && entries(other).any(names_it))
}
