//! Hooks for CloudflareAccount. An account is identified by the ID in its spec, and is only ever read.

use std::collections::BTreeMap;

use ipnet::IpNet;
use serde_json::{Value, json};

use super::hooks;
use crate::json;
use crate::table::{self, Hooks, Parents, SpecError};

/// The hooks for CloudflareAccount.
pub static HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion { body, canonical, key, loose_key: key }
    messages { remark: |spec, _, _| remark(spec) }
};

/// The length of every Cloudflare account ID.
const ID_DIGITS: usize = 32;

// This body is never sent. It exists so that the key derived from the spec equals the account's key.
fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    let id = json::text(spec, "accountID");
    if id.len() != ID_DIGITS || !id.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')) {
        let problem = format!(
            "must be {ID_DIGITS} lowercase hexadecimal digits; copy it from the account's overview page in the dashboard"
        );
        return Err(table::invalid("accountID", problem));
    }
    Ok(json!({ "id": id }))
}

fn canonical(wire: &Value, _parents: &Parents<'_>) -> Value {
    json!({ "id": json::text(wire, "id"), "name": json::text(wire, "name") })
}

fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    BTreeMap::from([("id", json::text(canonical, "id").to_owned())])
}

fn remark(spec: &Value) -> Option<String> {
    misspelled_grant(spec)
        .into_iter()
        .chain(invalid_network(spec))
        .reduce(|one, other| format!("{one}; {other}"))
}

/// Warns of a granted network that has the form of one, but that no route can be in.
fn invalid_network(spec: &Value) -> Option<String> {
    json::items(spec, "networkGrants").iter().enumerate().find_map(|(index, grant)| {
        let mut networks = json::items(grant, "networks").iter().map(json::as_text);
        let invalid = networks.find(|network| network.parse::<IpNet>().is_err())?;
        Some(format!(
            "spec.networkGrants[{index}].networks: {invalid:?} is no network, so it grants nothing; write it like 10.1.0.0/16"
        ))
    })
}

/// Warns of a granted permission that no token can ever match.
fn misspelled_grant(spec: &Value) -> Option<String> {
    for (index, grant) in json::items(spec, "tokenGrants").iter().enumerate() {
        for field in ["permissions", "accountPermissions"] {
            for name in json::items(grant, field).iter().map(json::as_text) {
                if let Some(meant) = crate::permission_names::misspelling_of(name) {
                    return Some(format!(
                        "spec.tokenGrants[{index}].{field}: {name:?} is no permission that kflare knows; did you mean {meant:?}?"
                    ));
                }
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_account_that_a_spec_names_is_the_one_with_that_id() {
        let parents = Parents::new();
        let id = "0123456789abcdef0123456789abcdef";
        let wanted = (HOOKS.conversion.body)(&json!({ "accountID": id }), &parents)
            .map(|body| (HOOKS.conversion.canonical)(&body, &parents));
        let read =
            (HOOKS.conversion.canonical)(&json!({ "id": id, "name": "Main", "settings": {} }), &parents);
        assert_eq!(wanted.map(|wanted| (HOOKS.conversion.key)(&wanted)), Ok((HOOKS.conversion.key)(&read)));
        assert_eq!(read, json!({ "id": id, "name": "Main" }));
    }

    #[test]
    fn a_wrong_type_in_any_member_is_survived() {
        let parents = Parents::new();
        for hostile in [json!(null), json!(5), json!([]), json!({ "id": 5, "name": [], "accountID": {} })] {
            let form = (HOOKS.conversion.canonical)(&hostile, &parents);
            assert_eq!((HOOKS.conversion.canonical)(&form, &parents), form);
            let _ = (
                (HOOKS.conversion.body)(&hostile, &parents),
                (HOOKS.conversion.key)(&hostile),
                (HOOKS.checks.refused)(&form, &parents),
            );
        }
    }
}
