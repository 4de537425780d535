//! Hooks for AccessServiceToken.

use serde_json::Value;

use super::derived::{self, derived_hooks};
use super::hooks;
use crate::Reason;
use crate::generated::access_service_token::KIND;
use crate::json::text;
use crate::table::Hooks;

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        // Applying an export changes nothing, and the token may be meant to expire.
        export: |wire, export| {
            let mut exported = derived::export(wire, export)?;
            exported.iter_mut().for_each(|exported| exported.spec["renew"] = false.into());
            Ok(exported)
        },
    }
    checks {
        failing: |spec, token| Some((Reason::TokenDisabled, disabled(spec, token)?)),
        has_leaked,
    }
};

/// Cloudflare disables a token whose secret it has found in public. It stays disabled after a rotation.
fn has_leaked(token: &Value) -> bool {
    token["enabled"] == false && token["leak_reported_at"].is_string()
}

fn disabled(spec: &Value, token: &Value) -> Option<String> {
    if token["enabled"] != false || spec["enabled"] == false {
        return None;
    }
    if !has_leaked(token) {
        return Some("the token is disabled in Cloudflare, so its clients are locked out; set spec.enabled to true to enable it, or to false to confirm that".to_owned());
    }
    Some(format!(
        "Cloudflare has disabled the token, because its secret has leaked (reported by {} at {}: {}); raise \
         spec.rotation.request unless you have done so since, and set spec.enabled to true",
        text(token, "leak_reporter"),
        text(token, "leak_reported_at"),
        text(token, "leak_report_url")
    ))
}
