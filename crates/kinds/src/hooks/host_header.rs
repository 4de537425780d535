//! Converts the `Host` among the headers of a probe or an origin. Cloudflare keeps each header as a list, under a name in
//! any case.

use serde_json::{Map, Value, json};

use crate::json::as_items;

const HOST: &str = "Host";

/// Returns the values of the header, in lowercase.
#[must_use]
pub fn values(headers: &Value) -> Value {
    let mut all = headers.as_object().into_iter().flatten();
    let host = all.find(|(name, _)| name.eq_ignore_ascii_case(HOST));
    let values = host.map_or(&[][..], |(_, values)| as_items(values));
    values.iter().filter_map(Value::as_str).map(str::to_lowercase).collect()
}

/// Puts the text at a location into a list.
pub(super) fn wrap(body: &mut Value, pointer: &str) {
    if let Some(host) = body.pointer_mut(pointer).filter(|host| host.is_string()) {
        *host = json!([host.take()]);
    }
}

/// Leaves only the spelling that kflare has written among these headers, or none if it has cleared the header.
pub(super) fn tidy(headers: &mut Map<String, Value>) {
    if headers.contains_key(HOST) {
        headers
            .retain(|name, values| !name.eq_ignore_ascii_case(HOST) || name == HOST && *values != json!([]));
    }
}

/// Replaces the list in the field `host` of an exported spec with its value.
pub(super) fn export(spec: &mut Value) {
    if let Some(host) = spec.get_mut("host") {
        *host = host[0].clone();
    }
}
