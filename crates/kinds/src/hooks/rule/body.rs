//! Builds the definition of a rule from its spec.

use serde_json::{Map, Value};

use super::canonical::{is_absent, prune, sort};
use crate::Kind;
use crate::hooks::derived::default;
use crate::json::{present, put, text};
use crate::table::{Form, Member};

/// Returns the whole rule, except for its `ref` and `position`.
pub(crate) fn body(kind: &Kind, spec: &Value) -> Value {
    let mut rule = Value::Object(Map::new());
    if let Some(action) = kind.shape.ruleset().and_then(|ruleset| ruleset.action) {
        put(&mut rule, "/action", action.into());
    }
    for field in kind.fields {
        if let Some(value) = present(spec, field.name).cloned().or_else(|| default(field.unset)) {
            put(&mut rule, field.wire, convert(field.form, &value));
        }
    }
    prune(&mut rule);
    rule
}

/// Returns null for a value that is not sent.
pub(crate) fn convert(form: Form, value: &Value) -> Value {
    match (form, value) {
        (Form::AbsentIf(absent), _) if is_absent(absent, value) => Value::Null,
        (Form::Set { keep_order: false }, Value::Array(items)) => {
            let mut items = items.clone();
            sort(&mut items);
            Value::Array(items)
        }
        (Form::Object(members), _) => object(members, value),
        (Form::List(members), Value::Array(items)) => {
            items.iter().map(|item| object(members, item)).collect()
        }
        (Form::Keyed { key, members }, Value::Array(items)) => {
            items.iter().map(|item| (text(item, key), object(members, item))).collect()
        }
        (Form::Map(form), Value::Object(entries)) => {
            entries.iter().map(|(name, value)| (name, convert(*form, value))).collect()
        }
        _ => value.clone(),
    }
}

fn object(members: &[Member], spec: &Value) -> Value {
    let mut object = Value::Object(Map::new());
    for member in members {
        if let Some(value) = present(spec, member.name) {
            put(&mut object, member.wire, convert(member.form, value));
        }
    }
    object
}
