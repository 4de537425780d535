//! Converts a Worker's queue consumers, which Cloudflare lists with their queues.

use serde_json::{Value, json};

use crate::export::Export;
use crate::generated::queue;
use crate::json::{items, overlay, text, without, without_nulls};
use crate::table::{Parents, SpecError, invalid};

/// The names of the settings in the spec and in Cloudflare.
const SETTINGS: [(&str, &str); 5] = [
    ("batchSize", "batch_size"),
    ("maxWaitTimeMs", "max_wait_time_ms"),
    ("maxRetries", "max_retries"),
    ("retryDelay", "retry_delay"),
    ("maxConcurrency", "max_concurrency"),
];

/// Responses name the Worker in any of these members.
const WORKER: [&str; 3] = ["script_name", "script", "service"];

pub(super) fn of(spec: &Value, parents: &Parents<'_>) -> Result<Vec<Value>, SpecError> {
    let mut consumers: Vec<Value> = Vec::new();
    for (position, consumer) in items(spec, "queueConsumers").iter().enumerate() {
        let place = format!("queueConsumers[{position}].queueRef");
        // A deletion does not resolve the references.
        let Some(queue) = parents.get(place.as_str()) else { continue };
        let id = json!(queue::KIND.shown_id(queue));
        if consumers.iter().any(|other| other["queue_id"] == id) {
            return Err(invalid(&place, "names the queue of an earlier entry; remove one of them"));
        }
        let dead_letters = parents.get(format!("queueConsumers[{position}].deadLetterQueueRef").as_str());
        consumers.push(without_nulls(json!({
            "queue_id": id,
            "queue_name": queue.spec["name"],
            "type": "worker",
            "script_name": spec["name"],
            "dead_letter_queue": dead_letters.map_or(&consumer["deadLetterQueue"], |it| &it.spec["name"]),
            "settings": Value::from_iter(SETTINGS.map(|(field, wire)| (wire, consumer[field].clone()))),
        })));
    }
    Ok(consumers)
}

/// Returns the consumers of a listed queue that are this Worker.
pub(super) fn entries(queue: Value, worker: &str) -> Vec<Value> {
    let is_own = |consumer: &&Value| {
        WORKER.iter().any(|name| consumer[name] == worker)
            && matches!(text(consumer, "environment"), "" | "production")
    };
    let own = json!({
        "queue_id": queue["queue_id"], "queue_name": queue["queue_name"],
        "type": "worker", "script_name": worker, "settings": {},
    });
    let entry =
        |it| merged(without(it, &["script", "service", "environment", "created_on", "modified_on"]), &own);
    items(&queue, "consumers").iter().filter(is_own).map(entry).collect()
}

/// Adds to each wanted consumer the ID of the existing one, and the settings that the spec omits.
pub(super) fn completed(wanted: &[Value], live: &[Value]) -> Value {
    let existing = |wanted: &Value| live.iter().find(|it| it["queue_id"] == wanted["queue_id"]).cloned();
    wanted.iter().map(|wanted| merged(existing(wanted).unwrap_or_default(), wanted)).collect()
}

/// Merges two consumers, and removes the values that mean the same as no value.
fn merged(mut base: Value, over: &Value) -> Value {
    overlay(&mut base, over);
    let unset = [("/dead_letter_queue", json!("")), ("/settings/max_concurrency", json!(0))];
    for (pointer, unset) in unset {
        base.pointer_mut(pointer).filter(|value| **value == unset).map(Value::take);
    }
    without_nulls(base)
}

/// Returns the spec's list, or `None` if one of the queues is not exported. A partial list would remove its consumer.
pub(super) fn export(wire: &Value, export: &Export<'_>) -> Option<Vec<Value>> {
    let entry = |consumer: &Value| {
        let mut entry =
            Value::from_iter(SETTINGS.map(|(field, wire)| (field, consumer["settings"][wire].clone())));
        entry["queueRef"] = export.reference(queue::KIND.name, text(consumer, "queue_name"))?;
        match export.reference(queue::KIND.name, text(consumer, "dead_letter_queue")) {
            Some(queue) => entry["deadLetterQueueRef"] = queue,
            None => entry["deadLetterQueue"] = consumer["dead_letter_queue"].clone(),
        }
        Some(without_nulls(entry))
    };
    items(wire, "consumers").iter().map(entry).collect()
}
