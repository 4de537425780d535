//! The models of EmailRoutingAddress and EmailRoutingRule.

use harness::checker::object::{is_ready, key};
use serde_json::{Value, json};

use super::Subject;
use super::model::{Field, Model, same};

pub(super) const ADDRESS: Model = Model {
    kind: "EmailRoutingAddress",
    product: "email-address",
    path: "/routing/addresses",
    key_field: "email",
    keys: &["owner@example.net", "ada@example.net"],
    drift: &["verified=true"],
    explains: |subject, reason| {
        let (namespace, name) = key(subject.object);
        let uses =
            |it: &Value| key(it).0 == namespace && it["spec"]["actions"][0]["addressRef"]["name"] == name;
        reason == "InUse" && subject.world.kubernetes.list(RULE.kind).iter().any(uses)
    },
    ..Model::PLAIN
};

pub(super) const RULE: Model = Model {
    kind: "EmailRoutingRule",
    product: "email-rule",
    path: "/routing/rules",
    key_field: "address",
    keys: &["info@{domain}", "sales@{domain}", "info@shop.{domain}"],
    renames: true,
    is_in_zone: true,
    fields: &[
        Field { spec: "enabled", live: "/enabled", values: "[true, true, false]" },
        Field { spec: "name", live: "/name", values: r#"[null, "Contact"]"# },
    ],
    drift: &["enabled=false", "name=edited", r#"{"actions": [{"type": "drop"}]}"#],
    draw: |draw| {
        let mut actions = vec![json!({ "type": "drop" })];
        if let Some(address) = draw.reference("EmailRoutingAddress") {
            actions.push(json!({ "type": "forward", "addressRef": address }));
            actions.push(json!({ "type": "forward", "value": ["owner@example.net"] }));
        }
        json!({ "actions": [draw.one_of(&actions.into())] })
    },
    matches: |subject, live| same("action", &live["actions"][0], &action(subject)?),
    explains: |subject, reason| match (reason, action(subject)) {
        ("AddressNotVerified", Ok(action)) if action["type"] == "forward" => {
            !subject.live.iter().any(|it| action["value"][0] == it.key && it.json["verified"].is_string())
        }
        // Cloudflare answers for a deleted zone as it does for one that the token may not see.
        ("TerminalError", _) => !subject.live.iter().any(|live| live.id == subject.scope(true)),
        (_, action) => action.is_err_and(|cause| cause == reason),
    },
    ..Model::PLAIN
};

/// The action as Cloudflare has it, or the reason why it is unknown.
fn action(subject: &Subject<'_>) -> Result<Value, String> {
    let action = &subject.object["spec"]["actions"][0];
    let Some(reference) = action.get("addressRef") else { return Ok(action.clone()) };
    // A rule can be disabled while its destination is not Ready.
    let unready = subject
        .referenced(ADDRESS.kind, reference)
        .filter(|_| subject.object["spec"]["enabled"] == false && is_ready(subject.object));
    let address = unready.map_or_else(|| subject.dependency(ADDRESS.kind, reference), Ok)?;
    Ok(json!({ "type": "forward", "value": [address["spec"]["email"]] }))
}
