//! Records the requests of a run, and writes those of a plan in the same form, so that the two can be compared.

use std::sync::{Arc, Mutex};

use bytes::Bytes;
use http::Request;
use model::act::GENERATED;
use model::{Act, HIDDEN, Request as Asked, Verb};
use operator::{Operator, Transport};
use serde_json::Value;
use tower::ServiceExt;
use tower::util::BoxCloneSyncService;

use super::same::RUN;
use super::*;

type Sent = Arc<Mutex<Vec<String>>>;

/// What a new operator sends from here on until it is at rest: writes to Cloudflare and of objects.
pub(super) async fn carried_out(world: &World) -> Vec<String> {
    let sent = Sent::default();
    let (log, service) = (Arc::clone(&sent), world.kubernetes.service());
    let (open, opened) = tokio::sync::watch::channel(false);
    let kubernetes = tower::service_fn(move |request: Request<kube::client::Body>| {
        let (log, service, mut opened) = (Arc::clone(&log), service.clone(), opened.clone());
        async move {
            opened.wait_for(|opened| *opened).await?;
            let (head, body) = request.into_parts();
            let body = body.collect_bytes().await?;
            let path = head.uri.path();
            // Plans do not show writes to kflare's Lease, Events or statuses.
            let is_told = ["/status", "/leases", "/events"].iter().any(|part| path.contains(part));
            if head.method != http::Method::GET && !is_told {
                log.lock().unwrap().push(write(head.method.as_str(), path, &body));
            }
            let request = Request::from_parts(head, kube::client::Body::from(body));
            service.oneshot(request).await.map_err(tower::BoxError::from)
        }
    });
    let (_, inner, config) = world.ways();
    // Plans do not show leader election or drift checks.
    let config = Config { leader: None, drift_check_interval: None, ..config };
    let log = Arc::clone(&sent);
    let cloudflare: Transport =
        BoxCloneSyncService::new(tower::service_fn(move |request: Request<Bytes>| {
            if request.method() != http::Method::GET {
                let body = as_planned(request.body());
                log.lock().unwrap().push(format!("{} {} {body}", request.method(), request.uri()));
            }
            inner.clone().oneshot(request)
        }));
    let operator = Operator::start(kube::Client::new(kubernetes, "default"), cloudflare, config);
    // A plan predicts an operator that has led for a while. For its first minute, the operator does not treat a missing
    // object as deleted.
    while operator.shared().lock().since.take().is_none() {
        tokio::task::yield_now().await;
    }
    open.send_replace(true);
    tokio::time::sleep(RUN).await;
    drop(operator);
    let sent = sent.lock().unwrap();
    sent.clone()
}

/// The JSON body of a request to Cloudflare, or the first part of an upload, with placeholders for its secrets.
fn as_planned(body: &[u8]) -> Value {
    let text = String::from_utf8_lossy(body);
    let json = text.split("\r\n").find_map(|line| serde_json::from_str(line).ok());
    let mut body: Value = json.unwrap_or_default();
    if let Some(secret) = body.get_mut("tunnel_secret") {
        *secret = GENERATED.into();
    }
    if let Some(secret) = body.pointer_mut("/config/client_secret") {
        *secret = HIDDEN.into();
    }
    let variables =
        body.pointer_mut("/deployment_configs/production/env_vars").and_then(Value::as_object_mut);
    for (_, variable) in variables.into_iter().flatten().filter(|(_, it)| it["type"] == "secret_text") {
        variable["value"] = HIDDEN.into();
    }
    let bindings = body.get_mut("bindings").and_then(Value::as_array_mut).into_iter().flatten();
    for binding in bindings.filter(|binding| binding["type"] == "secret_text") {
        binding["text"] = HIDDEN.into();
    }
    hide_simulated_secrets(&mut body);
    body
}

/// Hides the values that come from the Secrets of a simulated world, in whichever field a kind sends them.
fn hide_simulated_secrets(value: &mut Value) {
    match value {
        Value::String(text) if text.contains("ThatNoOutputMayEverShow") => *value = HIDDEN.into(),
        Value::Object(members) => members.values_mut().for_each(hide_simulated_secrets),
        _ => {}
    }
}

/// A write without the versions, times and secrets that only the API server, the clock and Cloudflare know.
fn write(method: &str, path: &str, body: &[u8]) -> String {
    let mut body: Value = serde_json::from_slice(body).unwrap_or_default();
    let name = body["metadata"]["name"].as_str().filter(|_| method == "POST").map(str::to_owned);
    let (above, last) = path.rsplit_once('/').unwrap_or_default();
    let plural = above.rsplit('/').next().unwrap_or_default();
    let (plural, name) = name.map_or((plural, last.to_owned()), |name| (last, name));
    mask_expiry(&mut body, plural);
    for value in body["data"].as_object_mut().into_iter().flat_map(|data| data.values_mut()) {
        *value = HIDDEN.into();
    }
    format!("{method} {plural} {name} {body}")
}

fn mask_expiry(body: &mut Value, plural: &str) {
    let Some(metadata) = body["metadata"].as_object_mut() else { return };
    metadata.remove("resourceVersion");
    if plural == "secrets" {
        metadata.remove("uid");
    }
    let mark = metadata.get_mut("annotations").and_then(|all| all.get_mut(kinds::names::CREATING));
    if let Some(mark) = mark
        && let Some(text) = mark.as_str()
    {
        // The fingerprint may cover IDs that a plan does not know. The request that it hashes is compared itself.
        let text = text.split(" until ").next().unwrap_or_default();
        *mark = text.split(" image=").next().unwrap_or_default().into();
    }
}

/// An act as the recorder would write it.
pub(super) fn line(act: &Act) -> String {
    match &act.request {
        Asked::Cloudflare { call, .. } => {
            format!("{} {} {}", call.method, call.uri(), call.body.clone().unwrap_or_default())
        }
        Asked::Kubernetes(asked) => {
            let plural = match asked.target {
                model::act::Target::Kind(name) | model::act::Target::KindStatus(name) => {
                    kinds::kind(name).map_or("", |kind| kind.plural)
                }
                model::act::Target::Secret => "secrets",
                model::act::Target::Lease => "leases",
                model::act::Target::Route(kind) | model::act::Target::RouteStatus(kind) => {
                    &routing::types::watched::Watched::of(kind).unwrap().plural.to_lowercase()
                }
            };
            let path = if asked.verb == Verb::Create {
                format!("/{plural}")
            } else {
                format!("/{plural}/{}", asked.key.name)
            };
            write(asked.verb.method(), &path, asked.body.to_string().as_bytes())
        }
    }
}

/// Splits a batch into single requests, because the grouping depends on timing.
pub(super) fn single(line: &str) -> Vec<String> {
    let batch = line.split_once("/batch ").and_then(|(path, body)| {
        let body: Value = serde_json::from_str(body).ok()?;
        Some((path.strip_prefix("POST ")?.to_owned(), body))
    });
    let Some((path, body)) = batch else { return vec![line.to_owned()] };
    let part = |method: &str, mut part: Value| match part.as_object_mut().and_then(|part| part.remove("id")) {
        Some(id) if method == "DELETE" => format!("{method} {path}/{} null", id.as_str().unwrap_or_default()),
        Some(id) => format!("{method} {path}/{} {part}", id.as_str().unwrap_or_default()),
        None => format!("{method} {path} {part}"),
    };
    let parts = [("posts", "POST"), ("patches", "PATCH"), ("puts", "PUT"), ("deletes", "DELETE")];
    let all = parts.iter().flat_map(|(name, method)| {
        body[*name].as_array().into_iter().flatten().map(|entry| part(method, entry.clone()))
    });
    all.collect()
}

/// Drops each list of tunnel rules that the next one only takes whole hosts from. A plan does not show a handover.
pub(super) fn drop_handovers(sent: &mut Vec<String>) {
    let rules = |line: &String| {
        let (tunnel, body) = line.split_once("/configurations ")?;
        let body: Value = serde_json::from_str(body).ok()?;
        Some((tunnel.to_owned(), body["config"]["ingress"].as_array()?.clone()))
    };
    for at in (0..sent.len()).rev() {
        let Some((tunnel, first)) = rules(&sent[at]) else { continue };
        let Some((_, next)) = sent[at + 1..].iter().filter_map(rules).find(|(other, _)| *other == tunnel)
        else {
            continue;
        };
        let stays = |rule: &&Value| next.iter().any(|other| other["hostname"] == rule["hostname"]);
        if first.len() > next.len() && first.iter().filter(stays).eq(&next) {
            sent.remove(at);
        }
    }
}

#[test]
fn a_repeated_or_different_list_of_rules_is_no_handover() {
    let left = |first: &[&str]| {
        let put = |hosts: &[&str]| {
            let rules: Value = hosts.iter().map(|host| serde_json::json!({ "hostname": host })).collect();
            format!(r#"PUT /t/configurations {{"config": {{"ingress": {rules}}}}}"#)
        };
        let mut sent = vec![put(first), put(&["new"])];
        drop_handovers(&mut sent);
        sent.len()
    };
    assert_eq!([left(&["new", "old"]), left(&["new"]), left(&["old"]), left(&["new", "new"])], [1, 2, 2, 2]);
}
