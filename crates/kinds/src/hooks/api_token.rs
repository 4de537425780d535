//! Hooks for APIToken. Its requests depend on what Cloudflare lists, so `plan::shape::token` builds them.

use serde_json::json;

use super::hooks;
use crate::json::text;
use crate::table::Hooks;

pub(crate) const HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion { canonical: |wire, _| json!({ "name": text(wire, "name") }) }
    // The rest of the name is for kflare.
    messages { title: |token| text(token, "name").split(" [").next().map(str::to_owned) }
};
