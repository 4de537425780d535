//! Hooks for Zone. A zone is identified by its normalized domain name. The kind table, not these hooks, adds the
//! account ID to the create request and defines the separate call that changes the plan.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Value, json};

use super::{domain_name, hooks};
use crate::export::{Export, Exported};
use crate::json;
use crate::table::hooks::Change;
use crate::table::{Hooks, Parents, SpecError, invalid};

/// The hooks for Zone. Cloudflare rejects a second zone with the same name in any account (error 1061).
pub static HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion { body, canonical, key, loose_key: key, is_pending, export }
    checks { unusable }
    messages { waits_for, recheck, bills }
};

fn bills(spec: &Value, change: Change<'_>) -> Option<String> {
    let plan = spec["plan"].as_str().filter(|plan| !plan.ends_with("free"))?;
    change.is_none_or(|(field, ..)| field == "plan").then(|| format!("the plan {plan} has a monthly fee"))
}

/// The type of a new zone whose spec names none.
const TYPE_DEFAULT: &str = "full";

// The body includes the plan only if the spec sets one, at the path where Cloudflare's zone object has it.
fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    let name =
        domain_name::parse(json::text(spec, "name")).map_err(|error| invalid("name", error.to_string()))?;
    let mut body = json!({ "name": name, "type": zone_type(spec) });
    if let Some(plan) = spec.get("plan").and_then(Value::as_str) {
        body["plan"] = json!({ "legacy_id": plan });
    }
    Ok(body)
}

// Cloudflare lists some zones in Unicode and some in punycode.
fn canonical(wire: &Value, _parents: &Parents<'_>) -> Value {
    let text_or_null = |pointer| wire.pointer(pointer).filter(|value| value.is_string()).cloned();
    json!({
        "name": domain_name::canonical(json::text(wire, "name")),
        "type": zone_type(wire),
        "plan": { "legacy_id": text_or_null("/plan/legacy_id") },
        "account": { "id": text_or_null("/account/id") },
    })
}

/// The plan is left out. With it in the spec, kflare would buy it again after a downgrade in the dashboard.
fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let zone = export.canonical(wire);
    let mut spec = json!({ "name": zone["name"] });
    if zone["type"] != TYPE_DEFAULT {
        spec["type"] = zone["type"].clone();
    }
    Ok(Some(spec.into()))
}

fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    BTreeMap::from([("name", json::text(canonical, "name").to_owned())])
}

/// A paid plan starts when the zone becomes active, and a downgrade at the end of the billing period.
fn is_pending(field: &str, wanted: &Value, wire: &Value) -> bool {
    field == "plan" && wire.pointer("/plan_pending/legacy_id") == Some(wanted)
}

/// A zone is unusable if its domain has moved to other name servers or the zone is being removed.
fn unusable(wire: &Value) -> Option<String> {
    let status = json::text(wire, "status");
    matches!(status, "moved" | "deleted" | "deactivated").then(|| {
        format!("the zone is {status} in Cloudflare; point the domain to Cloudflare's name servers at the registrar")
    })
}

/// It is no status field, because the operator cannot run with a CRD that lacks one.
fn waits_for(wire: &Value, _: &Value, _: &Parents<'_>) -> Option<String> {
    (wire["paused"] == true).then(|| crate::names::ZONE_IS_PAUSED.to_owned())
}

/// Requeue delay for a new zone, which finishes initializing within moments.
const INITIALIZING_RECHECK: Duration = Duration::from_secs(5);
/// Longest requeue delay for a pending zone. Cloudflare checks its name servers every few hours, and users who have just
/// set them should not have to wait for the next resync to see the result.
const PENDING_RECHECK: Duration = Duration::from_secs(600);

fn recheck(wire: &Value) -> Option<Duration> {
    match json::text(wire, "status") {
        "initializing" => Some(INITIALIZING_RECHECK),
        "pending" => Some(PENDING_RECHECK),
        _ => None,
    }
}

fn zone_type(zone: &Value) -> &str {
    match json::text(zone, "type") {
        "" => TYPE_DEFAULT,
        named => named,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_zone_that_is_not_active_yet_is_looked_at_again() {
        assert_eq!((HOOKS.messages.recheck)(&json!({"status": "initializing"})), Some(INITIALIZING_RECHECK));
        assert_eq!((HOOKS.messages.recheck)(&json!({"status": "pending"})), Some(PENDING_RECHECK));
        assert_eq!((HOOKS.messages.recheck)(&json!({"status": "active"})), None);
    }

    #[test]
    fn a_moved_zone_cannot_serve_and_a_pending_one_can() {
        assert!((HOOKS.checks.unusable)(&json!({"name": "example.com", "status": "moved"})).is_some());
        assert_eq!((HOOKS.checks.unusable)(&json!({"name": "example.com", "status": "pending"})), None);
        assert_eq!((HOOKS.checks.unusable)(&json!({"status": 7})), None);
    }

    fn canonical(wire: &Value) -> Value {
        (HOOKS.conversion.canonical)(wire, &Parents::new())
    }

    fn body(spec: &Value) -> Result<Value, SpecError> {
        (HOOKS.conversion.body)(spec, &Parents::new())
    }

    #[test]
    fn a_zone_is_found_by_its_unicode_and_by_its_punycode_name() {
        for (written, listed) in [
            ("müller.example", "xn--mller-kva.example"),
            ("xn--mller-kva.example", "müller.example"),
            ("MÜLLER.example.", "Müller.example"),
            ("Example.COM.", "example.com"),
        ] {
            let wanted = body(&json!({ "name": written })).map(|body| canonical(&body));
            let found = canonical(&json!({ "name": listed, "type": "full", "status": "active" }));
            assert_eq!(wanted.as_ref(), Ok(&found), "{written}");
            let key = (HOOKS.conversion.key)(&found);
            assert!(
                key.get("name").is_some_and(|name| name.is_ascii()),
                "look-ups use the ASCII form: {key:?}"
            );
            assert_eq!(canonical(&found), found, "{written}: idempotent");
        }
    }

    #[test]
    fn the_body_holds_what_the_spec_decides() {
        assert_eq!(
            body(&json!({ "name": "Example.com", "accountRef": { "name": "main" } })),
            Ok(json!({ "name": "example.com", "type": "full" })),
        );
        assert_eq!(
            body(&json!({ "name": "example.com", "type": "partial", "plan": "pro" })),
            Ok(json!({ "name": "example.com", "type": "partial", "plan": { "legacy_id": "pro" } })),
        );
        for name in [json!("a..example"), json!("xn--zzzzzz99.example"), json!(""), json!(null), json!(5)] {
            assert_eq!(
                body(&json!({ "name": name })).map_err(|invalid| invalid.field),
                Err("name".to_owned()),
                "{name}"
            );
        }
    }

    #[test]
    fn zones_of_one_name_are_told_apart_by_their_account() {
        let zone = |account: &str| canonical(&json!({ "name": "example.com", "account": { "id": account } }));
        assert_ne!(zone("acc-1"), zone("acc-2"));
        assert_eq!((HOOKS.conversion.key)(&zone("acc-1")), (HOOKS.conversion.key)(&zone("acc-2")));
        assert_eq!(zone("acc-1")["account"]["id"], "acc-1");
    }

    #[test]
    fn a_wrong_type_in_any_member_is_survived() {
        let whole = json!({ "name": "example.com", "type": "full", "plan": { "legacy_id": "pro" }, "account": { "id": "a" } });
        for hostile in
            [json!(null), json!(1e308), json!("\u{0}…ü"), json!([[]]), json!({ "id": {}, "legacy_id": [] })]
        {
            for member in ["name", "type", "plan", "account"] {
                let mut zone = whole.clone();
                zone[member] = hostile.clone();
                let form = canonical(&zone);
                assert_eq!(canonical(&form), form, "{zone}");
                let _ = (
                    body(&zone),
                    (HOOKS.conversion.key)(&zone),
                    (HOOKS.checks.refused)(&form, &Parents::new()),
                );
            }
            assert_eq!(canonical(&canonical(&hostile)), canonical(&hostile));
        }
    }
}
