//! Hooks for EmailRouting: protects another provider's mail records, reports broken ones, and exports only a zone that receives mail.

use serde_json::{Value, json};

use super::email_routing_rule::actions;
use super::hooks;
use super::nested::ensure_only;
use super::settings::{self, settings_hooks};
use crate::export::{Export, Exported};
use crate::generated::email_routing::KIND;
use crate::json::text;
use crate::table::{Hooks, Parents, SpecError};
use crate::{Reason, Resource};

pub(crate) static HOOKS: Hooks = hooks! {
    settings_hooks!(KIND);
    conversion { body, canonical, export }
    checks { unsafe_to_turn_on, incompatible }
    exposure { waits }
    messages { waits_for }
};

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    ensure_only(spec, "", &KIND.fields.iter().map(|field| field.name).chain(["zoneRef"]))?;
    ensure_only(&spec["catchAll"], "catchAll.", &["enabled", "name", "actions"].into_iter())?;
    let mut body = settings::body(&KIND, spec, parents);
    if let Some(place) = body.pointer_mut("/catch_all/actions") {
        *place = actions(&spec["catchAll"], "catchAll.", parents);
    }
    Ok(body)
}

fn incompatible(response: &Value) -> Option<String> {
    let why =
        "Wrangler manages the catch-all; remove it from the Worker's configuration, or remove spec.catchAll";
    (response["source"] == "wrangler").then(|| why.to_owned())
}

/// Addresses are compared regardless of case.
fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut canonical = settings::canonical(&KIND, wire);
    if let Some(Value::String(target)) = canonical.pointer_mut("/catch_all/actions/0/value/0") {
        target.make_ascii_lowercase();
    }
    if let Some(action) = canonical.pointer_mut("/catch_all/actions/0").filter(|it| it["type"] == "drop") {
        *action = json!({ "type": "drop" });
    }
    canonical
}

/// The SPF record that Cloudflare writes over any other when routing is turned on.
pub(super) const SPF: &str = "v=spf1 include:_spf.mx.cloudflare.net ~all";

/// Without a catch-all, mail for an address without a rule bounces, so that its sender finds out.
fn waits(wanted: &Value, live: &Value, rule: &Resource) -> Option<String> {
    let drops = |it: &Value| {
        it["enabled"] == true
            && it["catch_all"]["enabled"] == true
            && it["catch_all"]["actions"][0]["type"] == "drop"
    };
    let delivers = rule.spec["enabled"] != false && rule.spec["actions"][0]["type"] != "drop";
    let has_other_rule = rule.has_reason(Reason::AlreadyExists) || rule.has_reason(Reason::NameConflict);
    (delivers && !has_other_rule && drops(wanted) && !drops(live))
        .then(|| format!("spec.catchAll would drop the mail for {}", rule.spec["address"]))
}

fn unsafe_to_turn_on(apex_records: &Value) -> Option<String> {
    let contents = |of_type: &'static str| {
        let records = apex_records.as_array().into_iter().flatten().filter(move |it| it["type"] == of_type);
        records.map(|it| text(it, "content").trim_matches('"').to_ascii_lowercase())
    };
    if let Some(server) = contents("MX").find(|it| !it.trim_end_matches('.').ends_with(".mx.cloudflare.net"))
    {
        return Some(format!(
            "an MX record sends the zone's mail to {server:?}, and kflare never touches it; to move the mail to \
             Cloudflare, remove the MX records of the apex yourself"
        ));
    }
    // The record is not quoted, because its content may come from a Secret.
    contents("TXT").any(|content| content.starts_with("v=spf1") && content != SPF).then(|| {
        format!(
            "turning routing on would replace the SPF record of the apex; change that record to {SPF:?}, and add your \
             other senders to it again once this resource is Ready"
        )
    })
}

fn waits_for(wire: &Value, _: &Value, _: &Parents<'_>) -> Option<String> {
    (wire["enabled"] == true && text(wire, "status").starts_with("misconfigured")).then(|| {
        "mail may not arrive, because the zone's MX or SPF records are missing or conflict; repair them under Email \
         Routing in Cloudflare's dashboard"
            .to_owned()
    })
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let rule = &wire["catch_all"];
    if wire["enabled"] != true && rule["enabled"] == true {
        return Err(
            "Email Routing is off, so its catch-all has no effect; turn it on to export both".to_owned()
        );
    }
    let defaults = match incompatible(rule) {
        Some(_) => json!({ "catch_all": export.canonical(wire)["catch_all"] }),
        // An enabled catch-all needs its actions in the spec, even if they are the initial ones.
        None if rule["enabled"] == true => json!({ "catch_all": {} }),
        None => Value::Null,
    };
    Ok(settings::export(wire, export, &defaults).filter(|_| wire["enabled"] == true))
}
