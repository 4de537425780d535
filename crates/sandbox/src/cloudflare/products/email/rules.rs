//! Email Routing rules. The generic view adds the matched `address`, which is their key.

use serde_json::{Value, json};

use super::addresses::ADDRESSES;
use super::{ADDRESS_MAX, COMMON, INVALID, PAGES, ROUTING, is_address, read_catch_all};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::collection::{Collection, Error, Field, Use, Write};
use crate::cloudflare::products::shape::Shape::{
    self, Array, Bool, Integer, List, Object, Text, TextThat, TextUpTo, Word,
};
use crate::cloudflare::products::shape::{items, optional, required};
use crate::cloudflare::products::{Context, Outcome};
use crate::cloudflare::query::Page;
use crate::cloudflare::state::World;
use crate::cloudflare::switches::TooLarge;
use crate::cloudflare::token::PermissionGroup;

pub(super) const GROUP: PermissionGroup =
    PermissionGroup::zone("Email Routing Rules Read", "Email Routing Rules Edit", "email_and_messaging");

const NOT_VERIFIED: Error = Error(400, 2054, "Destination address is not verified");
/// The status and code are not verified.
const NO_WORKER: Error = Error(404, 2016, "Workers Script Info not found");

/// Cloudflare API docs: characters of a name.
const NAME_MAX: usize = 256;
const MATCHER: Shape = Object(&[
    required("type", Word(&["literal", "all"])),
    optional("field", Word(&["to"])),
    optional("value", Text),
]);
const ACTION: Shape = Object(&[
    required("type", Word(&["drop", "forward", "worker"])),
    optional("value", Array(&TextUpTo(ADDRESS_MAX))),
]);

pub(super) const RULES: &Collection = &Collection {
    name: "email-rule",
    permission: GROUP,
    path: "/zones/{zone_id}/email/routing/rules",
    item: "/zones/{zone_id}/email/routing/rules/{rule_id}",
    key: "address",
    defaults: r#"{"name": "", "enabled": true, "priority": 0, "matchers": [], "actions": [{"type": "drop"}]}"#,
    fields: &[
        Field("/matchers", Use::Required, List(&MATCHER), INVALID),
        Field("/actions", Use::Required, List(&ACTION), INVALID),
        Field("/name", Use::Optional, TextThat(|it| it.chars().count() <= NAME_MAX), INVALID),
        Field("/enabled", Use::Optional, Bool, INVALID),
        Field("/priority", Use::Optional, Integer(0, i32::MAX as i64), INVALID),
        Field("/source", Use::Optional, Word(&["api", "wrangler"]), INVALID),
    ],
    not_found: Error(404, 2020, "Rule not found"),
    exists: Some(Error(409, 2014, "Duplicated Zone rule")),
    hidden: &["/address"],
    handler: serve,
    prepare,
    example: r#"{"matchers": [{"type": "literal", "field": "to", "value": "noreply@example.com"}],
        "actions": [{"type": "drop"}]}"#,
    edit: r#"{"matchers": [{"type": "literal", "field": "to", "value": "old@example.com"}],
        "actions": [{"type": "drop"}], "name": "Old", "enabled": false, "priority": 5}"#,
    ..COMMON
};

fn serve(rules: &Collection, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let id = Some(call.id(1)).filter(|id| !id.is_empty());
    let json = match call.routed.row.method {
        "GET" if id.is_none() => return list(world, context.scope, call),
        "GET" => return rules.serve(world, context, call),
        "DELETE" => rules.delete(world, context, call.id(1))?,
        method => rules.write(world, context, Some(method), id, &call.json()?)?,
    };
    Ok(Reply::value(&rules.read(world, context.scope, &json)))
}

fn list(world: &World, zone: &str, call: &Call) -> Outcome {
    let rules = RULES.table(world).in_scope(zone).map(|it| RULES.read(world, zone, &it.json));
    let mut rows: Vec<Value> = rules.chain([read_catch_all(world, zone)]).collect();
    rows.retain(|row| call.query.get("enabled").is_none_or(|wanted| row["enabled"] == (wanted == "true")));
    rows.sort_by_key(|row| row["priority"].as_i64());
    let (rows, info) = Page::of(&call.query, PAGES, TooLarge::Cap)?.cut(&rows);
    Ok(Reply::page(json!(rows).to_string(), info).without_total_pages())
}

fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let literal = |address: &Value| json!([{ "type": "literal", "field": "to", "value": address }]);
    if write.method.is_none() && write.body["address"] != json["address"] {
        json["matchers"] = literal(&write.body["address"]);
    }
    let value = &json["matchers"][0]["value"];
    let address = value.as_str().unwrap_or_default().to_lowercase();
    let rest = address.strip_suffix(&*world.zones[write.context.scope].name).unwrap_or_default();
    if json["matchers"] != literal(value) || !is_address(&address) || !rest.ends_with(['@', '.']) {
        return Err(INVALID.about("a rule must match one address of the zone"));
    }
    json["address"] = address.into();
    check_action(world, write, json)
}

/// Validates a catch-all rule, and returns it as it is stored.
pub(super) fn catch_all(world: &World, context: &Context<'_>, body: &Value) -> Outcome<Value> {
    let write = Write { context, method: Some("PUT"), before: None, body };
    let mut json = RULES.validated(&write)?;
    if json["matchers"] != json!([{ "type": "all" }]) {
        return Err(INVALID.about("the catch-all rule must match all addresses"));
    }
    json_patch::merge(&mut json, &json!({ "priority": null }));
    check_action(world, &write, &mut json).map(|()| json)
}

fn check_action(world: &World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let is_request = write.context.actor.token.is_some();
    if is_request && json["source"] == "wrangler" && !write.body["owner_worker_tag"].is_string() {
        return Err(INVALID.about("owner_worker_tag is required"));
    }
    let [action] = items(&json["actions"]) else {
        return Err(INVALID.about("only one action per rule is allowed"));
    };
    let account = &world.zones[write.context.scope].account_id;
    match (action["type"].as_str(), items(&action["value"])) {
        (Some("drop"), _) => json["actions"] = json!([{ "type": "drop" }]),
        (Some("worker"), [Value::String(name)]) => {
            world.tables.scripts.get(account, name).ok_or(NO_WORKER)?;
        }
        (_, [Value::String(email)]) => {
            let address = ADDRESSES.by_key(world, account, email);
            // A recorded rule that is disabled forwards to an unknown address.
            if json["enabled"] == true && address.is_none_or(|it| it.json["verified"].is_null()) {
                return Err(NOT_VERIFIED.into());
            }
        }
        _ => return Err(INVALID.about("the action must contain exactly one destination")),
    }
    Ok(())
}

/// Disables the rules of the zone in `context` that forward to this address.
pub(super) fn disable_for(world: &mut World, context: &Context<'_>, email: &Value) {
    let uses = |rule: &Value| rule["enabled"] == true && rule["actions"][0]["value"][0] == *email;
    let users: Vec<_> =
        RULES.table(world).in_scope(context.scope).filter(|it| uses(&it.json)).cloned().collect();
    for mut rule in users {
        rule.json["enabled"] = json!(false);
        RULES.replace(world, context, &RULES.id_of(&rule.json), Some(rule.clone()));
    }
    let mut routing = ROUTING.read(world, context.scope);
    if uses(&routing["catch_all"]) {
        routing["catch_all"]["enabled"] = json!(false);
        ROUTING.store(world, context, &routing);
    }
}
