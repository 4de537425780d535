//! Helpers that read fields of Kubernetes and Cloudflare objects in JSON form.

use serde_json::Value;

/// What stands at a JSON pointer.
pub fn path<'o>(object: &'o Value, pointer: &str) -> Option<&'o Value> {
    object.pointer(pointer).filter(|value| !value.is_null())
}

/// The text at a JSON pointer; empty when there is none.
pub fn text<'o>(object: &'o Value, pointer: &str) -> &'o str {
    object.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// The array at a JSON pointer; empty when there is none.
pub fn items<'o>(object: &'o Value, pointer: &str) -> &'o [Value] {
    object.pointer(pointer).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// An annotation; empty when it is not there.
pub fn annotation<'o>(object: &'o Value, key: &str) -> &'o str {
    object["metadata"]["annotations"][key].as_str().unwrap_or_default()
}

/// A label; empty when it is not there.
pub fn label<'o>(object: &'o Value, key: &str) -> &'o str {
    object["metadata"]["labels"][key].as_str().unwrap_or_default()
}

/// True when its deletion was asked for.
pub fn is_going(object: &Value) -> bool {
    path(object, "/metadata/deletionTimestamp").is_some()
}

/// Status, reason and message of the Ready condition; empty without one.
pub fn ready(object: &Value) -> (&str, &str, &str) {
    let conditions = object["status"]["conditions"].as_array().into_iter().flatten();
    let ready = conditions.into_iter().find(|condition| condition["type"] == kinds::names::READY);
    let part = |field| ready.and_then(|ready| ready[field].as_str()).unwrap_or_default();
    (part("status"), part("reason"), part("message"))
}

/// True when an object is Ready.
pub fn is_ready(object: &Value) -> bool {
    ready(object).0 == "True"
}

/// Whether the resources that refer to this one may be Ready. One whose deletion waits keeps serving them.
pub fn serves(object: &Value) -> bool {
    is_ready(object) || is_going(object)
}

/// Its namespace and name.
pub fn key(object: &Value) -> (String, String) {
    (text(object, "/metadata/namespace").to_owned(), text(object, "/metadata/name").to_owned())
}

/// Returns the ID of the tunnel that a DNS record or a private route points at.
pub fn tunnel_target(object: &Value) -> Option<&str> {
    // A tunnel's configuration has this field too.
    let of_route = object["tunnel_id"].as_str().filter(|_| object.get("config").is_none());
    of_route.or_else(|| text(object, "/content").strip_suffix(".cfargotunnel.com"))
}

/// True when it has the annotation that pauses it.
pub fn is_paused(object: &Value) -> bool {
    ["true", "yes"].contains(&annotation(object, kinds::names::PAUSED))
}
