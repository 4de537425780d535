//! Hooks for EmailRoutingAddress: its owner must confirm it, and the rules of every zone may depend on it.

use serde_json::json;

use super::derived::derived_hooks;
use super::hooks;
use crate::generated::email_routing_address::KIND;
use crate::json::text;
use crate::table::Hooks;

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { canonical: |it, _| json!({ "email": text(it, "email").to_lowercase() }) }
    deletion { used_in_zones_by: |_| Some("EmailRoutingRule") }
    messages {
        waits_for: |it, _, _| {
            let advice = "nothing is forwarded to it yet: open the link in the confirmation mail that Cloudflare sent to it";
            it["verified"].is_null().then(|| advice.to_owned())
        },
    }
};
