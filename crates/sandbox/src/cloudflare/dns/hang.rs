//! Finds the DNS writes that hang because they include the record named by the `hang_record` switch.

use std::time::Duration;

use serde_json::Value;

use super::super::call::Call;
use super::super::state::World;
use super::super::switches::InnerWildcard;
use super::name;

/// How long such a write hangs: a common timeout of gateways.
pub(in crate::cloudflare) const DURATION: Duration = Duration::from_secs(60);

/// Whether the call creates, changes or deletes the record, alone or in a batch.
pub(in crate::cloudflare) fn affects(world: &World, call: &Call) -> bool {
    let Some(hanging) = &world.switches.hang_record else { return false };
    let Some(zone) = world.zones.get(call.id(0)) else { return false };
    let stored = |name: &str| name::in_zone(name, &zone.name, InnerWildcard::Literal).ok();
    let Some(hanging) = stored(hanging) else { return false };
    let has_id = |id: &str| zone.records.get(id).is_some_and(|record| record.fields.name == hanging);
    let has_name = |body: &Value| body["name"].as_str().and_then(stored).is_some_and(|name| name == hanging);
    let body = call.json().unwrap_or_default();
    match call.routed.row.action() {
        ("POST", "dns_records") => has_name(&body),
        ("PUT" | "PATCH" | "DELETE", "{record_id}") => has_id(call.id(1)) || has_name(&body),
        ("POST", "batch") => {
            let arrays = body.as_object().into_iter().flat_map(|batch| batch.values());
            let mut operations = arrays.filter_map(Value::as_array).flatten();
            operations.any(|operation| has_name(operation) || operation["id"].as_str().is_some_and(has_id))
        }
        _ => false,
    }
}
