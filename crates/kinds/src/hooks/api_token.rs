//! Hooks for APIToken. Its requests depend on what Cloudflare lists, so `resources::shape::token` builds them.

use serde_json::{Value, json};

use super::hooks;
use crate::address::is_private_text;
use crate::json::{as_text, items, text};
use crate::table::Hooks;

pub(crate) const HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion { canonical: |wire, _| json!({ "name": text(wire, "name") }) }
    // The rest of the name is for kflare.
    messages {
        title: |token| text(token, "name").split(" [").next().map(str::to_owned),
        remark: |spec, _, _| private_address(spec),
    }
};

fn private_address(spec: &Value) -> Option<String> {
    let is_private = |network: &&str| {
        is_private_text(network.split('/').next().unwrap_or_default()) && !network.ends_with("/0")
    };
    let network = items(spec, "allowedIPs").iter().map(as_text).find(is_private)?;
    Some(format!(
        "spec.allowedIPs: {network} is private, but Cloudflare sees the public address of a request; list the address \
         through which the cluster reaches the internet"
    ))
}
