//! Queues and their settings. Producers are the Workers that bind a queue. Of the messages only the number is simulated.

use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use, Write};
use super::shape::Shape::{Bool, Integer, TextThat, Word};
use super::{Context, Outcome, is_dns_label, queue_consumers, route, workers};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::plan::Plan;
use crate::cloudflare::query::PageBounds;
use crate::cloudflare::route::{BodyKind, Row};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

const BAD_NAME: Error =
    Error(400, 11003, "Queue name is invalid: use up to 63 lower-case letters, digits and inner hyphens");
const BAD_SETTING: Error = Error(400, 100_128, "Invalid queue settings: {} is not valid");
const BOUND: Error =
    Error(400, 11005, "Cannot delete queue '{}' that is still referenced by a binding in a Worker");
const DAY: i64 = 86_400;
/// The number of messages that no consumer has acknowledged.
const BACKLOG: &str = "backlog";
/// The size that each of those messages is given.
const MESSAGE_BYTES: u64 = 100;

pub(super) const METRICS: Row =
    route(&QUEUES.permission, "GET", "/accounts/{account_id}/queues/{queue_id}/metrics", metrics);

pub(super) const QUEUES: &Collection = &Collection {
    name: "queue",
    permission: PermissionGroup::account("Queues Read", "Queues Edit", "developer_platform"),
    path: "/accounts/{account_id}/queues",
    item: "/accounts/{account_id}/queues/{queue_id}",
    updates: &["PUT", "PATCH"],
    id: "queue_id",
    key: "queue_name",
    created: Some("created_on"),
    modified: Some("modified_on"),
    defaults: r#"{"settings": {"delivery_delay": 0}}"#,
    fields: &[
        Field("/queue_name", Use::Kept, TextThat(is_dns_label), BAD_NAME),
        Field("/jurisdiction", Use::CreateOnly, Word(&["eu", "us", "fedramp"]), BAD_SETTING),
        Field("/settings/delivery_paused", Use::UpdateOnly, Bool, BAD_SETTING),
        Field("/settings/delivery_delay", Use::UpdateOnly, Integer(0, DAY), BAD_SETTING),
        Field("/settings/message_retention_period", Use::UpdateOnly, Integer(60, 14 * DAY), BAD_SETTING),
    ],
    not_found: Error(404, 11000, "Queue not found"),
    exists: Some(Error(409, 11009, "Queue name '{}' is already taken")),
    // The page sizes are not documented, so a larger one is capped and never refused.
    pages: Some(PageBounds { default: 100, min: 1, max: 1000 }),
    select: |query, rows| {
        let is_named =
            |row: &Value| query.pairs().any(|(key, name)| key == "name" && row["queue_name"] == name);
        rows.retain(|row| query.get("name").is_none() || is_named(row));
        Ok(())
    },
    // Wrangler sends its JSON as `text/plain`.
    body: BodyKind::Any,
    listed: |reply| reply.with(Extra::NullMessages),
    contents: &[BACKLOG],
    prepare,
    updated: |world, account, old, new| {
        workers::rename_queue(world, account, old, new);
        queue_consumers::rename_queue(world, account, old, new);
    },
    related: |world, account, json| {
        let producers = producers(world, account, json);
        json["producers_total_count"] = producers.len().into();
        json["producers"] = producers.into();
        let consumer = queue_consumers::with(world, account, "queue_id", &QUEUES.id_of(json));
        json["consumers_total_count"] = consumer.as_slice().len().into();
        json["consumers"] = json!(consumer.as_slice());
    },
    deleting: |world, account, json| {
        let name = QUEUES.key_of(json);
        let is_named = |member| queue_consumers::with(world, account, member, name).is_some();
        let is_consumed = is_named("queue_name") || is_named("dead_letter_queue");
        if is_consumed || !producers(world, account, json).is_empty() {
            return Err(BOUND.about(name));
        }
        Ok(Value::Null)
    },
    example: r#"{"queue_name": "mails", "settings": {"delivery_delay": 5}}"#,
    edit: r#"{"queue_name": "renamed", "settings": {"delivery_delay": 9}}"#,
    ..Collection::PLAIN
};

/// By default, a Free account keeps messages for one day and a paid account for four.
fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    if !matches!(write.body["settings"], Value::Null | Value::Object(_)) && write.method != Some("POST") {
        return Err(BAD_SETTING.about("settings"));
    }
    write.report(json, BACKLOG, &Integer(0, i32::MAX.into()), BAD_SETTING)?;
    let retention = &mut json["settings"]["message_retention_period"];
    if retention.is_null() {
        let is_free =
            world.accounts.get(write.context.scope).is_some_and(|it| it.new_zone_plan == Plan::Free);
        *retention = json!(if is_free { DAY } else { 4 * DAY });
    }
    Ok(())
}

/// The time of the oldest message is 0, which means that it is unknown.
fn metrics(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let count = QUEUES.find(world, context.scope, call.id(1))?.json[BACKLOG].as_u64().unwrap_or_default();
    Ok(Reply::value(&json!({
        "backlog_count": count, "backlog_bytes": count * MESSAGE_BYTES, "oldest_message_timestamp_ms": 0,
    })))
}

fn producers(world: &World, account: &str, queue: &Value) -> Vec<Value> {
    let scripts = workers::binding_to(world, account, "queue_name", QUEUES.key_of(queue));
    scripts.map(|script| json!({ "type": "worker", "script": script })).collect()
}
