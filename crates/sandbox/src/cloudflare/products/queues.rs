//! Queues and their settings. Producers are the Workers that bind a queue. Consumers and messages are not simulated.

use std::ops::RangeInclusive;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, is_dns_label, one_of, route, workers};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Coded, Reply};
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::switches::TooLarge;
use crate::cloudflare::token::PermissionGroup;

const GROUP: &PermissionGroup = &PermissionGroup {
    read: "Queues Read",
    edit: "Queues Edit",
    is_zone_scoped: false,
    category: "developer_platform",
};
const QUEUES: &str = "/accounts/{account_id}/queues";
const QUEUE: &str = "/accounts/{account_id}/queues/{queue_id}";
/// The list's page sizes are not documented, so a larger one is capped and never refused.
const PAGES: PageBounds = PageBounds { default: 100, min: 1, max: 1000 };
/// Seconds that a message can be delayed: up to a day.
const DELAY: RangeInclusive<u64> = 0..=86_400;
/// Seconds that a message can be kept: a minute to 14 days.
const RETENTION: RangeInclusive<u64> = 60..=1_209_600;
/// The settings of a new queue, which keeps messages for four days.
const DEFAULTS: Settings = Settings { delay: 0, is_paused: false, retention: 345_600 };
const JURISDICTIONS: [&str; 3] = ["eu", "us", "fedramp"];

pub(super) const PRODUCT: Product = Product {
    name: Queue::PRODUCT,
    is_zone_scoped: false,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", QUEUES, list),
        route(GROUP, "POST", QUEUES, |world, context, call| {
            // The API ignores `settings` in a create request.
            Ok(Reply::value(&create(world, context, &call.json()?, DEFAULTS)?.json()))
        }),
        route(GROUP, "GET", QUEUE, get),
        route(GROUP, "PUT", QUEUE, |world, context, call| {
            update(world, context, call.id(1), &call.json()?, DEFAULTS)?;
            get(world, context, call)
        }),
        route(GROUP, "PATCH", QUEUE, |world, context, call| {
            let current = find(world, context, call.id(1))?.settings;
            update(world, context, call.id(1), &call.json()?, current)?;
            get(world, context, call)
        }),
        route(GROUP, "DELETE", QUEUE, |world, context, call| {
            delete(world, context, call.id(1)).map(|()| Reply::value(&Value::Null))
        }),
    ],
    objects,
    put: |world, context, json| Ok(create(world, context, json, DEFAULTS.merged(&json["settings"])?)?.id),
    set: |world, context, object| update(world, context, &object.id, &object.json, DEFAULTS),
    delete: |world, context, object| delete(world, context, &object.id),
    advance: None,
};

#[derive(Debug, thiserror::Error)]
enum QueueError {
    #[error("Queue not found")]
    NotFound,
    #[error("Queue name is invalid: use up to 63 lower-case letters, digits and inner hyphens")]
    Name,
    #[error("Cannot delete queue '{0}' that is still referenced by a binding in a Worker")]
    Bound(String),
    #[error("Queue name '{0}' is already taken")]
    Exists(String),
    #[error("Invalid queue settings: {0} is not valid")]
    Setting(&'static str),
}

impl Coded for QueueError {
    fn code(&self) -> u32 {
        match self {
            Self::NotFound => 11000,
            Self::Name => 11003,
            Self::Bound(_) => 11005,
            Self::Exists(_) => 11009,
            Self::Setting(_) => 100_128,
        }
    }

    fn status(&self) -> u16 {
        match self {
            Self::NotFound => 404,
            Self::Exists(_) => 409,
            _ => 400,
        }
    }
}

#[derive(Clone, Copy)]
struct Settings {
    delay: u64,
    is_paused: bool,
    retention: u64,
}

impl Settings {
    /// These settings, overridden by those that a request has.
    fn merged(self, given: &Value) -> Result<Self, QueueError> {
        if !given.is_null() && !given.is_object() {
            return Err(QueueError::Setting("settings"));
        }
        let seconds = |name: &'static str, range: RangeInclusive<u64>, current| match &given[name] {
            Value::Null => Ok(current),
            value => value.as_u64().filter(|value| range.contains(value)).ok_or(QueueError::Setting(name)),
        };
        let is_paused = match &given["delivery_paused"] {
            Value::Null => self.is_paused,
            value => value.as_bool().ok_or(QueueError::Setting("delivery_paused"))?,
        };
        Ok(Self {
            delay: seconds("delivery_delay", DELAY, self.delay)?,
            is_paused,
            retention: seconds("message_retention_period", RETENTION, self.retention)?,
        })
    }
}

#[derive(Clone)]
pub(super) struct Queue {
    id: String,
    pub(super) name: String,
    jurisdiction: Option<&'static str>,
    settings: Settings,
    created: Timestamp,
    modified: Timestamp,
}

impl Object for Queue {
    const PRODUCT: &'static str = "queue";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.queues
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.queues
    }

    fn id(&self) -> &str {
        &self.id
    }

    fn key(&self) -> String {
        self.name.clone()
    }

    fn json(&self) -> Value {
        let mut json = json!({
            "queue_id": self.id,
            "queue_name": self.name,
            "created_on": stamp(self.created),
            "modified_on": stamp(self.modified),
            "settings": {
                "delivery_delay": self.settings.delay,
                "delivery_paused": self.settings.is_paused,
                "message_retention_period": self.settings.retention,
            },
        });
        if let Some(jurisdiction) = self.jurisdiction {
            json["jurisdiction"] = jurisdiction.into();
        }
        json
    }
}

/// Adds what a read reports about the Workers that use a queue.
fn with_producers(world: &World, account: &str, mut json: Value) -> Value {
    let name = json["queue_name"].as_str().unwrap_or_default();
    let producers = workers::binding_to(world, account, "queue_name", name);
    let producers: Vec<Value> =
        producers.map(|script| json!({ "type": "worker", "script": script })).collect();
    json["producers_total_count"] = producers.len().into();
    json["producers"] = producers.into();
    json["consumers_total_count"] = 0.into();
    json["consumers"] = json!([]);
    json
}

fn objects(world: &World) -> Vec<CloudObject> {
    let mut objects = table::objects::<Queue>(world);
    for object in &mut objects {
        object.json = with_producers(world, &object.scope, object.json.take());
    }
    objects
}

fn find<'a>(world: &'a World, context: &Context<'_>, id: &str) -> Result<&'a Queue, QueueError> {
    world.tables.queues.get(context.scope, id).ok_or(QueueError::NotFound)
}

fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let page = Page::of(&call.query, PAGES, TooLarge::Cap)?;
    let names: Vec<&str> =
        call.query.pairs().filter(|(key, _)| *key == "name").map(|(_, name)| name).collect();
    let mut rows: Vec<&Queue> = world.tables.queues.in_scope(context.scope).collect();
    rows.retain(|queue| names.is_empty() || names.contains(&queue.name.as_str()));
    let (rows, info) = page.cut(&rows);
    let rows: Value = rows.iter().map(|queue| with_producers(world, context.scope, queue.json())).collect();
    Ok(Reply::page(rows.to_string(), info))
}

fn get(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    Ok(Reply::value(&with_producers(world, context.scope, find(world, context, call.id(1))?.json())))
}

/// The name in a request, if no queue other than `own_id` has it.
fn free_name(world: &World, context: &Context<'_>, own_id: &str, body: &Value) -> Result<String, QueueError> {
    let name = body["queue_name"].as_str().filter(|name| is_dns_label(name)).ok_or(QueueError::Name)?;
    if world.tables.queues.in_scope(context.scope).any(|other| other.name == name && other.id != own_id) {
        return Err(QueueError::Exists(name.to_owned()));
    }
    Ok(name.to_owned())
}

fn create(world: &mut World, context: &Context<'_>, body: &Value, settings: Settings) -> Outcome<Queue> {
    let name = free_name(world, context, "", body)?;
    let jurisdiction = one_of(&body["jurisdiction"], &JURISDICTIONS, QueueError::Setting("jurisdiction"))?;
    let id = world.ids.next();
    let queue = Queue { id, name, jurisdiction, settings, created: context.now, modified: context.now };
    table::store(world, context, queue.clone());
    Ok(queue)
}

/// `base` supplies the settings that the request leaves out.
fn update(world: &mut World, context: &Context<'_>, id: &str, body: &Value, base: Settings) -> Outcome<()> {
    let queue = find(world, context, id)?.clone();
    let name = match body["queue_name"] {
        Value::Null => queue.name.clone(),
        _ => free_name(world, context, id, body)?,
    };
    let settings = base.merged(&body["settings"])?;
    workers::rename_queue(world, context.scope, &queue.name, &name);
    table::store(world, context, Queue { name, settings, modified: context.now, ..queue });
    Ok(())
}

fn delete(world: &mut World, context: &Context<'_>, id: &str) -> Outcome<()> {
    let name = &find(world, context, id)?.name;
    if workers::binding_to(world, context.scope, "queue_name", name).next().is_some() {
        return Err(QueueError::Bound(name.clone()).into());
    }
    table::remove::<Queue>(world, context, id);
    Ok(())
}
