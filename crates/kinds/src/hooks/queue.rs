//! Hooks for Queue: a shorter retention period deletes messages.

use serde_json::Value;

use super::derived::derived_hooks;
use super::hooks;
use crate::generated::queue::KIND;
use crate::table::Hooks;

/// The hooks for Queue.
pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    messages { expires }
};

fn expires(field: &str, from: &Value, to: &Value) -> Vec<String> {
    match (field, from.as_u64(), to.as_u64()) {
        ("messageRetentionPeriod", Some(before), Some(after)) if after < before => {
            vec![format!("every message in the queue once it is {after} seconds old")]
        }
        _ => Vec::new(),
    }
}
