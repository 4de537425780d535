//! Reads and writes the members of JSON values that may have any shape.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

/// Says what is wrong with a text that is not JSON, and how to fix it. It quotes nothing, because the text may be secret.
#[must_use]
pub fn syntax_problem(text: &str, error: &serde_json::Error) -> String {
    if text.trim().is_empty() {
        return "it is empty; write a value".to_owned();
    }
    if error.is_eof() {
        return "it ends too early; close each quote and bracket".to_owned();
    }
    let line_start: usize =
        text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    let (before, rest) =
        text.split_at_checked(line_start + error.column().saturating_sub(1)).unwrap_or_default();
    let character = rest.chars().next().unwrap_or_default();
    let what = match character {
        '}' | ']' if before.trim_end().ends_with(',') => "a bracket after a comma; remove the comma",
        '\'' => "a single quote; use double quotes",
        '/' | '#' => "a comment; remove it",
        _ => crate::spelling::lookalike(character)
            .unwrap_or("something unexpected; check the double quotes, commas and brackets"),
    };
    let column = before.chars().rev().take_while(|character| *character != '\n').count() + 1;
    format!("column {column} has {what}")
}

/// Returns a field unless it is absent or null.
pub(crate) fn present<'v>(object: &'v Value, member: &str) -> Option<&'v Value> {
    object.get(member).filter(|value| !value.is_null())
}

/// Returns a string field, or `""` if it is absent or not a string.
#[must_use]
pub fn text<'v>(object: &'v Value, member: &str) -> &'v str {
    as_text(&object[member])
}

/// Returns a string, or `""` for any other value.
#[must_use]
pub fn as_text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns a list field, or an empty list if it is absent or not a list.
#[must_use]
pub fn items<'v>(object: &'v Value, member: &str) -> &'v [Value] {
    as_items(&object[member])
}

/// Returns the items of a list, or none for any other value.
#[must_use]
pub fn as_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Sets `value` at a JSON pointer, creating intermediate objects as needed.
pub fn put(target: &mut Value, pointer: &str, value: Value) {
    let mut place = target;
    for name in pointer.split('/').skip(1) {
        if !place.is_object() {
            *place = Value::Object(Map::new());
        }
        let Value::Object(members) = place else { return };
        place = members.entry(name).or_insert(Value::Null);
    }
    *place = value;
}

/// Writes `over` into `base`. Objects are merged at every depth, and other values are replaced.
pub(crate) fn overlay(base: &mut Value, over: &Value) {
    match (base, over) {
        (Value::Object(base), Value::Object(over)) => {
            over.iter().for_each(|(name, value)| overlay(base.entry(name).or_insert(Value::Null), value));
        }
        (base, over) => *base = over.clone(),
    }
}

/// Removes the null members of an object and of the objects in it.
pub(crate) fn without_nulls(value: Value) -> Value {
    let Value::Object(members) = value else { return value };
    members.into_iter().filter(|(_, it)| !it.is_null()).map(|(name, it)| (name, without_nulls(it))).collect()
}

/// Copies an object without these members.
#[must_use]
pub fn without(object: &Value, names: &[&str]) -> Value {
    let members =
        object.as_object().into_iter().flatten().filter(|(name, _)| !names.contains(&name.as_str()));
    members.map(|(name, value)| (name.clone(), value.clone())).collect()
}

pub(crate) fn sorted_texts(values: &[Value]) -> BTreeSet<&str> {
    values.iter().filter_map(Value::as_str).collect()
}
