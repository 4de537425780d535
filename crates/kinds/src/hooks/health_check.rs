//! Hooks for HealthCheck: its type decides which of two objects has its settings.

use serde_json::{Value, json};

use super::derived::{self, derived_hooks};
use super::load_balancer_pool::record_health;
use super::{hooks, host_header};
use crate::export::{Export, Exported};
use crate::generated::health_check::KIND;
use crate::json::{put, text, without, without_nulls};
use crate::limits::HEALTH_RECHECK;
use crate::table::{Hooks, Parents, SpecError};

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical, preserve, record, export }
    messages { recheck: |check| (check["suspended"] != true).then_some(HEALTH_RECHECK) }
};

const HOST: &str = "/http_config/header/Host";

fn config_name(check: &Value) -> &'static str {
    if check["type"] == "TCP" { "tcp_config" } else { "http_config" }
}

fn default_port(check: &Value) -> u16 {
    if check["type"] == "HTTPS" { 443 } else { 80 }
}

/// Moves the port of a request into the settings for the check's type.
fn move_port(body: &mut Value, check: &Value) {
    let Some(port) = body.as_object_mut().and_then(|members| members.remove("port")) else { return };
    let name = config_name(check);
    if body[name].is_null() {
        body[name] = check[name].clone();
    }
    put(body, &format!("/{name}/port"), port);
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = derived::body(&KIND, spec, parents);
    host_header::wrap(&mut body, HOST);
    body["port"] = spec["port"].as_u64().unwrap_or(default_port(spec).into()).into();
    move_port(&mut body, spec);
    Ok(body)
}

fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut check = without(wire, if wire["type"] == "TCP" { &["http_config"] } else { &[] });
    let port = [&wire["port"], &wire[config_name(wire)]["port"]].into_iter().find_map(Value::as_u64);
    check["port"] = port.filter(|port| *port != 0).unwrap_or(default_port(wire).into()).into();
    let host = host_header::values(&check["http_config"]["header"]);
    put(&mut check, HOST, host);
    if let Some(Value::Object(http)) = check.get_mut("http_config") {
        http.retain(|_, value| *value != "" && *value != json!([]));
    }
    derived::canonical(&KIND, &check)
}

/// Cloudflare requires the name and the address in every update, and may replace `http_config` as a whole.
fn preserve(body: &mut Value, check: &Value) {
    if let Some(changed) = body.get("http_config").cloned() {
        body["http_config"] = without_nulls(check["http_config"].clone());
        crate::json::overlay(&mut body["http_config"], &changed);
    }
    body.pointer_mut("/http_config/header")
        .and_then(Value::as_object_mut)
        .into_iter()
        .for_each(host_header::tidy);
    move_port(body, check);
    for name in ["name", "address"] {
        if body.get(name).is_none() {
            put(body, &format!("/{name}"), check[name].clone());
        }
    }
}

fn record(status: &mut Value, check: &Value, _: &Value) {
    let state = text(check, "status");
    record_health(status, matches!(state, "healthy" | "unhealthy").then(|| state == "healthy"));
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let Some(Exported { mut spec, .. }) = derived::export(wire, export)? else { return Ok(None) };
    host_header::export(&mut spec);
    Ok(Some(without(&spec, if spec["port"] == default_port(wire) { &["port"] } else { &[] }).into()))
}
