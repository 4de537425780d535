//! The consumer of a queue: a Worker, or a client that pulls over HTTP. A queue has at most one.

use serde_json::{Value, json};

use super::collection::Error;
use super::queues::QUEUES;
use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, one_of, route, workers};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::route::{BodyKind, Row};
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::switches::TooLarge;

const CONSUMERS: &str = "/accounts/{account_id}/queues/{queue_id}/consumers";
const CONSUMER: &str = "/accounts/{account_id}/queues/{queue_id}/consumers/{consumer_id}";
const INVALID: Error = Error(400, 10026, "Could not parse request body: {} is not valid");
const EXISTS: Error = Error(400, 11004, "Queue '{}' already has a consumer");
const NOT_FOUND: Error = Error(404, 11006, "Consumer not found");
const PAGES: PageBounds = PageBounds { default: 100, min: 1, max: 100 };
/// Cloudflare docs: each setting with its range and its defaults for a Worker and for HTTP.
const SETTINGS: [(&str, u64, u64, [Option<u64>; 2]); 6] = [
    ("batch_size", 1, 100, [Some(10), Some(10)]),
    ("max_retries", 0, 100, [Some(3), Some(3)]),
    ("retry_delay", 0, 86_400, [Some(0), Some(0)]),
    ("max_wait_time_ms", 0, 60_000, [Some(5000), None]),
    ("max_concurrency", 1, 250, [None, None]),
    ("visibility_timeout_ms", 0, 43_200_000, [None, Some(30_000)]),
];

pub(super) const PRODUCT: Product = Product {
    name: Consumer::PRODUCT,
    key: "queue_name",
    is_zone_scoped: false,
    permissions: &[],
    routes: &[
        row("GET", CONSUMERS),
        row("POST", CONSUMERS),
        row("GET", CONSUMER),
        row("PUT", CONSUMER),
        row("DELETE", CONSUMER),
    ],
    objects: table::objects::<Consumer>,
    put: |world, context, json| {
        let queue = QUEUES.by_key(world, context.scope, QUEUES.key_of(json)).ok_or(QUEUES.not_found)?;
        let queue = queue.json.clone();
        Ok(create(world, context, &queue, json)?.id().to_owned())
    },
    set: |world, context, object| {
        let old = world.tables.consumers.get(context.scope, &object.id).ok_or(NOT_FOUND)?.0.clone();
        write(world, context, &old, &object.json).map(drop)
    },
    delete: |world, context, object| {
        Ok(table::remove::<Consumer>(world, context, &object.id).map(drop).ok_or(NOT_FOUND)?)
    },
    advance: None,
    collection: None,
};

/// Wrangler sends its JSON as `text/plain`.
const fn row(method: &'static str, template: &'static str) -> Row {
    Row { body: BodyKind::Any, ..route(&QUEUES.permission, method, template, serve) }
}

/// What a read returns. It names the Worker in `script`, although a write names it in `script_name`.
#[derive(Clone)]
pub(super) struct Consumer(pub(super) Value);

impl Object for Consumer {
    const PRODUCT: &'static str = "queue-consumer";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.consumers
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.consumers
    }

    fn id(&self) -> &str {
        self.0["consumer_id"].as_str().unwrap_or_default()
    }

    fn key(&self) -> String {
        QUEUES.key_of(&self.0).to_owned()
    }

    fn json(&self) -> Value {
        self.0.clone()
    }
}

/// A consumer of the account whose `member` is `value`.
pub(super) fn with<'a>(world: &'a World, account: &str, member: &str, value: &str) -> Option<&'a Value> {
    world.tables.consumers.in_scope(account).map(|consumer| &consumer.0).find(|it| it[member] == value)
}

pub(super) fn rename_queue(world: &mut World, account: &str, old: &str, new: &str) {
    for Consumer(json) in world.tables.consumers.in_scope_mut(account) {
        for member in ["queue_name", "dead_letter_queue"] {
            if json[member] == old {
                json[member] = new.into();
            }
        }
    }
}

fn serve(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let queue = QUEUES.table(world).get(context.scope, call.id(1)).ok_or(QUEUES.not_found)?.json.clone();
    let current = with(world, context.scope, "queue_id", call.id(1)).cloned();
    let addressed = current.as_ref().filter(|it| it["consumer_id"] == call.id(2)).ok_or(NOT_FOUND);
    let Consumer(mut written) = match call.routed.row.method {
        "GET" if call.is_list() => {
            let (rows, info) = Page::of(&call.query, PAGES, TooLarge::Cap)?.cut(current.as_slice());
            return Ok(Reply::page(json!(rows).to_string(), info).with(Extra::NullMessages));
        }
        "GET" => return Ok(Reply::value(addressed?)),
        "POST" => create(world, context, &queue, &call.json()?)?,
        "PUT" => write(world, context, addressed?, &call.json()?)?,
        _ => {
            addressed?;
            table::remove::<Consumer>(world, context, call.id(2));
            return Ok(Reply::value(&Value::Null));
        }
    };
    if let Some(script) = written.get("script").cloned() {
        written["script_name"] = script;
    }
    Ok(Reply::value(&written))
}

fn create(world: &mut World, context: &Context<'_>, queue: &Value, body: &Value) -> Outcome<Consumer> {
    if with(world, context.scope, "queue_id", &QUEUES.id_of(queue)).is_some() {
        return Err(EXISTS.about(QUEUES.key_of(queue)));
    }
    let mut identity = queue.clone();
    identity["consumer_id"] = world.ids.next().into();
    identity["created_on"] = stamp(context.now).into();
    write(world, context, &identity, body)
}

/// Replaces everything but the members that identify the consumer.
fn write(world: &mut World, context: &Context<'_>, identity: &Value, body: &Value) -> Outcome<Consumer> {
    let kind = one_of(&body["type"], &["worker", "http_pull"], INVALID.about("type"))?.unwrap_or("worker");
    let mut json = json!({ "type": kind });
    for member in ["consumer_id", "created_on", "queue_id", "queue_name"] {
        json[member] = identity[member].clone();
    }
    for (name, min, max, defaults) in SETTINGS {
        let value = match &body["settings"][name] {
            Value::Null => defaults[usize::from(kind != "worker")],
            given => Some(
                given.as_u64().filter(|it| (min..=max).contains(it)).ok_or_else(|| INVALID.about(name))?,
            ),
        };
        if let Some(value) = value {
            json["settings"][name] = value.into();
        }
    }
    if kind == "worker" {
        let is_edit = context.actor.token.is_none();
        let script = body["script_name"].as_str().or(body["script"].as_str().filter(|_| is_edit));
        let script = script.ok_or_else(|| INVALID.about("script_name"))?;
        workers::check_consumer(world, context, script, is_edit)?;
        json["script"] = script.into();
    }
    if let Some(name) = body["dead_letter_queue"].as_str().filter(|name| !name.is_empty()) {
        // Cloudflare docs: a missing dead letter queue is created.
        if QUEUES.by_key(world, context.scope, name).is_none() {
            QUEUES.write(world, context, Some("POST"), None, &json!({ "queue_name": name }))?;
        }
        json["dead_letter_queue"] = name.into();
    }
    Ok(Consumer(table::store(world, context, Consumer(json))))
}
