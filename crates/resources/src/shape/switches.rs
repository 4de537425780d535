//! Plans writes to a singleton that consists of switches, such as a zone's managed transforms.
//!
//! Each field is a list of `{id, enabled}`. A resource manages the switches that it lists, and the others keep their
//! state. `singleton` decides which resource manages the document.

use std::borrow::Cow;

use kinds::json::put;
use kinds::table::{Shape, Singleton};
use kinds::{Kind, Reason};
use model::{Desired, Hold, Member, reading_context};
use serde_json::{Value, json};

/// Returns true if the kind's document consists of switches.
pub(crate) const fn is_switches(kind: &Kind) -> bool {
    matches!(kind.shape, Shape::Singleton(Singleton::Switches))
}

fn list<'v>(document: &'v Value, wire: &str) -> &'v [Value] {
    document.pointer(wire).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

fn has(list: &[Value], switch: &Value) -> bool {
    list.iter().any(|other| other["id"] == switch["id"])
}

fn is_on(switch: &&Value) -> bool {
    switch["enabled"] == true
}

/// Adds the parent's ID to a response, since the document has none of its own. A response without any of the lists gets
/// none, and so counts as a failed read.
pub(crate) fn identify(member: &Member, response: &mut Value) {
    let kind = member.kind;
    if is_switches(kind)
        && kind.fields.iter().any(|field| response.pointer(field.wire).is_some_and(Value::is_array))
        && let Ok(context) = reading_context(member)
    {
        put(response, kind.identity.wire, json!(context.parent));
    }
}

/// Returns true if any switch is on.
pub(crate) fn is_any_on(kind: &Kind, live: &Value) -> bool {
    kind.fields.iter().flat_map(|field| list(live, field.wire)).any(|switch| is_on(&switch))
}

/// Returns the part of an object that is compared with the spec, which for switches are those that it lists. Fails if
/// Cloudflare does not offer one of them.
pub(crate) fn compared<'v>(kind: &Kind, desired: &Desired, live: &'v Value) -> Result<Cow<'v, Value>, Hold> {
    if !is_switches(kind) {
        return Ok(Cow::Borrowed(live));
    }
    let mut compared = json!({});
    for field in kind.fields {
        let (listed, offered) = (list(&desired.body, field.wire), list(live, field.wire));
        if let Some(unknown) = listed.iter().find(|switch| !has(offered, switch)) {
            let offered: Vec<&str> = offered.iter().filter_map(|switch| switch["id"].as_str()).collect();
            let message = format!(
                "spec.{} lists {}, which Cloudflare does not offer there on this zone's plan; use one of: {}",
                field.name,
                unknown["id"],
                offered.join(", ")
            );
            return Err(Hold::new(Reason::TerminalError, message));
        }
        put(
            &mut compared,
            field.wire,
            offered.iter().filter(|switch| has(listed, switch)).cloned().collect(),
        );
    }
    Ok(Cow::Owned(compared))
}

/// Builds the body of a write. Cloudflare may turn off all switches of a list that the body omits, so every list is
/// sent, with the switches that are on.
pub(crate) fn body(kind: &Kind, desired: &Desired, live: Option<&Value>) -> Value {
    let mut body = json!({});
    for field in kind.fields {
        let listed = list(&desired.body, field.wire);
        let others = live.into_iter().flat_map(|live| list(live, field.wire)).filter(is_on);
        let others = others
            .filter(|switch| !has(listed, switch))
            .map(|switch| json!({"id": switch["id"], "enabled": true}));
        put(&mut body, field.wire, listed.iter().cloned().chain(others).collect());
    }
    body
}
