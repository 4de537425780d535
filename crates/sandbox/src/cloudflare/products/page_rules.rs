//! Page Rules: a zone's URL patterns, each with a redirect or with settings. Only users' tokens can reach them.

use std::cmp::Reverse;

use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use};
use super::shape::Shape::{self, Any, Integer, List, NonEmptyText, Object, Where, Word};
use super::shape::{ensure, items, optional, required};
use super::{Context, Outcome};
use crate::cloudflare::call::Call;
use crate::cloudflare::query::Query;
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

const INVALID: Error = Error(400, 1004, "Page Rule validation failed: {} is invalid.");
const ACCOUNT_TOKEN: Error = Error(400, 1011, "Page Rules endpoint does not support account owned tokens.");

const CONSTRAINT: Shape = Object(&[
    required("operator", Word(&["matches", "contains", "equals", "not_equal", "not_contain"])),
    required("value", NonEmptyText),
]);
const TARGET: Shape = Object(&[required("target", Word(&["url"])), required("constraint", CONSTRAINT)]);
const ACTION: Shape = Object(&[required("id", NonEmptyText), optional("value", Any)]);
const ACTIONS: Shape = Where(&List(&ACTION), |list| {
    let forwards = items(list).iter().any(|it| it["id"] == "forwarding_url");
    ensure(!forwards || items(list).len() == 1, "a rule either forwards or has settings")
});

pub(super) const RULES: &Collection = &Collection {
    name: "page-rule",
    permission: PermissionGroup::zone("Page Rules Read", "Page Rules Edit", "rules_and_configuration"),
    path: "/zones/{zone_id}/pagerules",
    item: "/zones/{zone_id}/pagerules/{pagerule_id}",
    updates: &["PUT", "PATCH"],
    key: "id",
    created: Some("created_on"),
    modified: Some("modified_on"),
    defaults: r#"{"priority": 1, "status": "disabled"}"#,
    fields: &[
        Field("/targets", Use::Required, List(&TARGET), INVALID),
        Field("/actions", Use::Required, ACTIONS, INVALID),
        Field("/priority", Use::Optional, Integer(i64::MIN, i64::MAX), INVALID),
        Field("/status", Use::Optional, Word(&["active", "disabled"]), INVALID),
    ],
    not_found: Error(404, 1002, "Invalid Page Rule identifier"),
    handler,
    select,
    deleting: |_, _, json| Ok(json!({ "id": json["id"] })),
    example: r#"{"targets": [{"target": "url", "constraint": {"operator": "matches", "value": "www.example.com/a"}}],
        "actions": [{"id": "browser_check", "value": "on"}]}"#,
    edit: r#"{"targets": [{"target": "url", "constraint": {"operator": "matches", "value": "*.example.com/*"}}],
        "actions": [{"id": "cache_level", "value": "bypass"}], "priority": 2, "status": "active"}"#,
    ..Collection::PLAIN
};

fn handler(rules: &Collection, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    call.actor.user().ok_or(ACCOUNT_TOKEN)?;
    rules.serve(world, context, call)
}

fn select(query: &Query, rows: &mut Vec<&Value>) -> Outcome<()> {
    rows.retain(|rule| query.get("status").is_none_or(|status| rule["status"] == status));
    rows.sort_by_key(|rule| Reverse(rule["priority"].as_i64()));
    if query.get("direction") == Some("asc") {
        rows.reverse();
    }
    Ok(())
}
