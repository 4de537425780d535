//! Hooks for TurnstileWidget: Cloudflare requires a mode, which the spec may leave out.

use serde_json::{Value, json};

use super::derived::{self, derived_hooks};
use super::{hooks, nested};
use crate::generated::turnstile_widget::KIND;
use crate::table::{Hooks, Parents};

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body: |spec, parents| Ok(body(spec, parents)), canonical }
};

fn body(spec: &Value, parents: &Parents<'_>) -> Value {
    let mut body = derived::body(&KIND, spec, parents);
    if body["mode"].is_null() {
        body["mode"] = json!("managed");
    }
    body
}

/// Cloudflare returns the domains in its own order.
fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut widget = derived::canonical(&KIND, wire);
    if let Some(domains) = widget["domains"].as_array_mut() {
        nested::sort(domains);
    }
    widget
}
