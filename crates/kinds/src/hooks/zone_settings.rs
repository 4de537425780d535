//! Hooks for ZoneSettings: DNSSEC is in sync while it waits for the registrar, and some defaults depend on the plan.

use serde_json::{Value, json};

use super::hooks;
use super::settings::{self, settings_hooks};
use crate::export::{Export, Exported};
use crate::generated::zone_settings::KIND;
use crate::json::text;
use crate::table::hooks::Change;
use crate::table::{Hooks, Parents};

pub(crate) static HOOKS: Hooks =
    hooks! { settings_hooks!(KIND); conversion { canonical, export } messages { waits_for, bills } };

fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut canonical = settings::canonical(&KIND, wire);
    match text(&wire["dnssec"], "status") {
        "pending" | "error" => canonical["dnssec"]["status"] = json!("active"),
        "pending-disabled" => canonical["dnssec"]["status"] = json!("disabled"),
        _ => {}
    }
    if wire["fallback_origin"]["status"] == "pending_deletion" {
        canonical["fallback_origin"]["origin"] = json!("");
    }
    // Cloudflare takes this number, but returns it as a string.
    if let Ok(seconds) = text(wire, "proxy_read_timeout").parse::<u32>() {
        canonical["proxy_read_timeout"] = json!(seconds);
    }
    canonical
}

fn waits_for(wire: &Value, _: &Value, _: &Parents<'_>) -> Option<String> {
    [awaited_registrar(wire), awaited_origin(&wire["fallback_origin"])]
        .into_iter()
        .flatten()
        .reduce(|one, other| format!("{one}; {other}"))
}

fn awaited_origin(fallback: &Value) -> Option<String> {
    let (origin, status) = (text(fallback, "origin"), text(fallback, "status"));
    match status {
        "" | "active" | "pending_deletion" => None,
        "initializing" => Some("Cloudflare is still setting up the fallback origin".to_owned()),
        _ => Some(format!(
            "the fallback origin is not active yet; it needs a proxied record for {origin:?}, from a route or a DNSRecord"
        )),
    }
}

fn awaited_registrar(wire: &Value) -> Option<String> {
    let record = text(&wire["dnssec"], "ds");
    match text(&wire["dnssec"], "status") {
        "pending" => Some(format!(
            "to finish turning on DNSSEC, add this DS record at the domain's registrar: {record}"
        )),
        "error" => Some(format!(
            "Cloudflare reports a DNSSEC error; check that the registrar has this DS record: {record}"
        )),
        "pending-disabled" => {
            Some("to finish turning off DNSSEC, remove the DS record at the domain's registrar".to_owned())
        }
        _ => None,
    }
}

fn bills(_: &Value, change: Change<'_>) -> Option<String> {
    let (field, _, to) = change?;
    (field == "argoSmartRouting" && *to == true)
        .then(|| "Argo Smart Routing charges a monthly fee, and for each GB of the zone's traffic".to_owned())
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut defaults = match export.parent.status_str("/cloudflareMetadata/plan") {
        Some("enterprise") => {
            json!({ "replace_insecure_js": false, "speed_brain": false, "origin_max_http_version": "1", "origin_h2_max_streams": 1 })
        }
        Some("pro" | "business") => json!({ "replace_insecure_js": false, "speed_brain": false }),
        _ => json!({}),
    };
    // Development mode ends by itself, and a manifest would keep turning it on.
    defaults["development_mode"] = wire["development_mode"].clone();
    // Under Attack mode is an emergency measure, which a manifest would keep on.
    if wire["security_level"] == "under_attack" {
        defaults["security_level"] = wire["security_level"].clone();
    }
    // In the automatic mode Cloudflare raises `ssl` by itself, and a manifest would lower it again.
    if wire["ssl_automatic_mode"] == "auto" {
        defaults["ssl"] = wire["ssl"].clone();
    }
    Ok(settings::export(wire, export, &defaults))
}
