//! Validates a DNS record's `settings` and converts them from the spec's camelCase to the API's snake_case. All
//! settings default to false, and most records have none.

use serde_json::{Map, Value};

use super::RecordType;
use crate::json;
use crate::table::{SpecError, invalid};

/// Each setting's name in the spec and in the API.
pub(super) const SETTINGS: [(&str, &str); 3] =
    [("ipv4Only", "ipv4_only"), ("ipv6Only", "ipv6_only"), ("flattenCname", "flatten_cname")];

/// The enabled settings, or `None` if there are none.
pub(super) fn canonical(wire: &Value) -> Option<Map<String, Value>> {
    let mut settings = wire.get("settings")?.as_object()?.clone();
    settings.retain(|_, value| !matches!(value, Value::Null | Value::Bool(false)));
    (!settings.is_empty()).then_some(settings)
}

/// The settings to send: those that the spec sets and the type supports. False values are included, so that they are
/// turned off whether Cloudflare replaces or merges the settings.
pub(super) fn outgoing(
    spec: &Value,
    record_type: RecordType,
    proxied: bool,
) -> Result<Option<Map<String, Value>>, SpecError> {
    let Some(written) = json::present(spec, "settings") else { return Ok(None) };
    let mut settings = Map::new();
    for (name, wire) in SETTINGS {
        let Some(value) = json::present(written, name) else { continue };
        let on = value
            .as_bool()
            .ok_or_else(|| invalid(&format!("settings.{name}"), "must be true or false, without quotes"))?;
        settings.insert(wire.to_owned(), on.into());
    }
    let is_on = |wire: &str| settings.get(wire) == Some(&Value::Bool(true));
    let problem = if is_on("ipv4_only") && is_on("ipv6_only") {
        Some(("ipv4Only", "cannot be combined with ipv6Only; set one of them to false"))
    } else if is_on("ipv4_only") && !proxied {
        Some(("ipv4Only", "needs a proxied record; set proxied to true or remove it (Cloudflare: 9041)"))
    } else if is_on("ipv6_only") && !proxied {
        Some(("ipv6Only", "needs a proxied record; set proxied to true or remove it (Cloudflare: 9041)"))
    } else if is_on("flatten_cname") && record_type != RecordType::Cname {
        Some(("flattenCname", "is only valid for CNAME records; remove it (Cloudflare: 9041)"))
    } else if is_on("flatten_cname") && proxied {
        Some(("flattenCname", "is not valid for a proxied record; remove it (Cloudflare: 9041)"))
    } else {
        None
    };
    match problem {
        Some((name, problem)) => Err(invalid(&format!("settings.{name}"), problem)),
        None => {
            settings.retain(|wire, _| wire != "flatten_cname" || record_type == RecordType::Cname);
            Ok(record_type.can_be_proxied().then_some(settings))
        }
    }
}
