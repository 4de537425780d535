//! Marks the rules that are closed for a login, but have no token check that would show it.
//!
//! The registry lists such a login only until its cluster is forgotten. The mark lasts as long as the tunnel. It is an origin
//! setting, which cloudflared ignores for a rule that answers by itself.

use kinds::cloudflared::{LiveRule, fixed_status};
use serde_json::{Value, json};

const SETTING: &str = "httpHostHeader";
const VALUE: &str = "login-required.kflare.invalid";

/// Whether a rule has the mark. On a rule with a backend, the setting is the user's own.
pub fn is_marked(rule: &Value) -> bool {
    rule["originRequest"][SETTING] == VALUE && is_failure(LiveRule::read(rule).service)
}

/// Whether a rule with this service answers with an error in place of a backend.
pub fn is_failure(service: &str) -> bool {
    matches!(fixed_status(service), Some("500" | "503"))
}

pub fn add(rule: &mut Value) {
    if !rule["originRequest"].is_object() {
        rule["originRequest"] = json!({});
    }
    rule["originRequest"][SETTING] = json!(VALUE);
}

pub fn remove(rule: &mut Value) {
    let Some(rule) = rule.as_object_mut() else { return };
    if let Some(Value::Object(origin)) = rule.get_mut("originRequest") {
        origin.remove(SETTING);
        if origin.is_empty() {
            rule.remove("originRequest");
        }
    }
}
