//! Hooks for ManagedTransform: builds the lists of transforms from the spec, and reduces a zone's lists to the
//! transforms that are on.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::hooks;
use crate::Resource;
use crate::json::{items, text};
use crate::table::{Hooks, Parents, SpecError};

/// The hooks for ManagedTransform. A zone has exactly one set of managed transforms, so duplicates are impossible.
pub static HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion { body, canonical, key, loose_key: key }
    adoption { described }
    deletion { unmanaged }
};

/// The two lists, as (name in the spec, name in Cloudflare).
const LISTS: [(&str, &str); 2] = [
    ("managedRequestHeaders", "managed_request_headers"),
    ("managedResponseHeaders", "managed_response_headers"),
];

/// Always has both lists, because Cloudflare removes the transforms of a list that a request omits.
fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    let entry = |entry: &Value| json!({ "id": text(entry, "id"), "enabled": entry["enabled"] == true });
    let list = |name| items(spec, name).iter().map(entry).collect::<Value>();
    Ok(LISTS.into_iter().map(|(name, wire)| (wire, list(name))).collect())
}

fn canonical(wire: &Value, parents: &Parents<'_>) -> Value {
    let zone = match (text(wire, "id"), parents.get("zoneRef").zip(crate::kind("Zone"))) {
        ("", Some((zone, kind))) => kind.shown_id(zone).unwrap_or_default(),
        (id, _) => id,
    };
    let list =
        |name| enabled(wire, name).into_iter().map(|id| json!({ "id": id, "enabled": true })).collect();
    LISTS.into_iter().map(|(_, name)| (name, list(name))).chain([("id", json!(zone))]).collect()
}

fn enabled<'v>(wire: &'v Value, list: &str) -> BTreeSet<&'v str> {
    items(wire, list).iter().filter(|entry| entry["enabled"] == true).map(|entry| text(entry, "id")).collect()
}

fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    BTreeMap::from([("zone", text(canonical, "id").to_owned())])
}

fn described(wire: &Value) -> Option<String> {
    let on: Vec<&str> = LISTS.into_iter().flat_map(|(_, list)| enabled(wire, list)).collect();
    (!on.is_empty()).then(|| format!("{} turned on", on.join(", ")))
}

fn unmanaged(resource: &Resource, wire: &Value) -> Vec<(&'static str, String)> {
    let unlisted = LISTS.into_iter().flat_map(|(field, list)| {
        let listed = items(&resource.spec, field);
        enabled(wire, list).into_iter().filter(|id| !listed.iter().any(|entry| entry["id"] == *id))
    });
    unlisted.map(|id| ("managed transform", id.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_body_has_both_lists_in_the_order_of_the_spec() {
        let entries = json!([{ "id": "b", "enabled": false }, { "id": "a", "enabled": true }]);
        let sent = body(&json!({ "managedRequestHeaders": entries }), &Parents::new());
        assert_eq!(sent, Ok(json!({ "managed_request_headers": entries, "managed_response_headers": [] })));
    }

    #[test]
    fn only_the_transforms_that_are_on_are_compared() {
        let zone =
            Resource { status: json!({ "cloudflareMetadata": { "zoneID": "z" } }), ..Resource::default() };
        let parents = Parents::from([("zoneRef", &zone)]);
        let live = json!({ "managed_request_headers": [
            { "id": "c", "enabled": true, "has_conflict": false }, { "id": "b", "enabled": false }, 7,
            { "id": "a", "enabled": true },
        ]});
        let expected = json!({
            "id": "z",
            "managed_request_headers": [{ "id": "a", "enabled": true }, { "id": "c", "enabled": true }],
            "managed_response_headers": [],
        });
        assert_eq!(canonical(&live, &parents), expected);
        assert_eq!(canonical(&expected, &Parents::new()), expected);
        assert_eq!(key(&expected)["zone"], "z");
        assert_eq!(described(&live).as_deref(), Some("a, c turned on"));
        assert_eq!(described(&json!({})), None);
    }
}
