//! Turns a schema into the type and constraints of a table's field, and makes up values for samples.

use serde_json::{Value, json};

use super::toml::Toml;
use crate::kind::openapi::{JsonType, Shape};

// Kubernetes estimates the cost of validation from bounds, so a field gets these if the document has none.
const LENGTH_GUESS: i64 = 1024;
const ITEMS_GUESS: i64 = 100;
const INTEGER_GUESS: i64 = i32::MAX as i64;

/// The table's name for the type, or `None` if a table cannot express it.
pub(super) fn type_name(shape: &Shape) -> Option<&'static str> {
    let item = shape.item.as_deref().and_then(type_name);
    Some(match shape.type_? {
        JsonType::String => "string",
        JsonType::Integer | JsonType::Number => "integer",
        JsonType::Boolean => "boolean",
        JsonType::Array => item.map(|_| "list")?,
        JsonType::Object if members(shape).next().is_some() => "object",
        JsonType::Object if item.is_some() => "map",
        JsonType::Object => "free",
        JsonType::Null => return None,
    })
}

fn members(shape: &Shape) -> impl Iterator<Item = (&String, &Shape)> {
    shape.properties.iter().filter(|(_, shape)| !shape.read_only && type_name(shape).is_some())
}

/// Writes `doc`.
pub(super) fn doc(toml: &mut Toml, shape: &Shape, name: &str) {
    match shape.description.as_deref().filter(|text| text.contains(char::is_alphanumeric)) {
        Some(description) => toml.prose("doc", description),
        None => toml.guess("doc", format!("The {}.", name.trim_matches('/').replace(['_', '/'], " "))),
    }
}

/// Writes the constraints of a value.
pub(super) fn constraints(toml: &mut Toml, shape: &Shape) {
    let at_least = |toml: &mut Toml, key: &str| {
        if let Some(min) = shape.min.filter(|min| *min > 0) {
            toml.set(key, min);
        }
    };
    let bound = |toml: &mut Toml, key: &str, given: Option<i64>, guess: i64| match given {
        Some(bound) => toml.set(key, bound),
        None => toml.guess(key, guess),
    };
    let values: Vec<&str> = shape.values.iter().filter_map(Value::as_str).collect();
    match type_name(shape) {
        Some("string") if !values.is_empty() => toml.set("enum", values),
        Some("string") => {
            at_least(toml, "min_length");
            bound(toml, "max_length", shape.max, LENGTH_GUESS);
            match shape.pattern.as_deref() {
                Some(pattern) if regex::Regex::new(pattern).is_ok() => toml.set("pattern", pattern),
                Some(pattern) => toml.undecided(&format!("rewrite this pattern for RE2: {pattern}")),
                None => {}
            }
        }
        Some("integer") => {
            if shape
                .example
                .iter()
                .chain(&shape.default)
                .any(|value| value.as_f64().is_some_and(|n| n.fract() != 0.0))
            {
                toml.undecided(
                    "the API takes fractions, but a table has only integers; convert them in a hook.",
                );
            }
            if !shape.values.is_empty() {
                toml.undecided(&format!(
                    "add a rule that allows only {}.",
                    Value::from(shape.values.clone())
                ));
            }
            bound(toml, "min", shape.min, 0);
            bound(toml, "max", shape.max, INTEGER_GUESS);
        }
        Some("list") => {
            let is_set = shape.unique && shape.item.as_deref().and_then(type_name) == Some("string");
            toml.set("list", if is_set { "set" } else { "ordered" });
            at_least(toml, "min_items");
            bound(toml, "max_items", shape.max, ITEMS_GUESS);
        }
        Some("map" | "free") => bound(toml, "max_properties", shape.max, ITEMS_GUESS),
        _ => {}
    }
}

/// Writes the sections below a field: its item, or its fields. These keep the API's names, since they are sent as is.
pub(super) fn children(toml: &mut Toml, section: &str, shape: &Shape) {
    match (type_name(shape), shape.item.as_deref()) {
        (Some("list" | "map"), Some(item)) => {
            let section = format!("{section}.item");
            toml.section(&format!("[{section}]"));
            toml.set("type", type_name(item));
            constraints(toml, item);
            children(toml, &section, item);
        }
        (Some("object"), _) => {
            let section = format!("{section}.fields");
            for (name, member) in members(shape) {
                toml.section(&format!("[[{section}]]"));
                toml.set("name", name.as_str());
                toml.set("type", type_name(member));
                doc(toml, member, name);
                if shape.required.contains(name) {
                    toml.set("required", true);
                }
                constraints(toml, member);
                children(toml, &section, member);
            }
        }
        _ => {}
    }
}

/// Whether a value has the type and constraints that the table gives the field. Examples and defaults often do not.
pub(super) fn allows(shape: &Shape, value: &Value) -> bool {
    let is_within =
        |size: i64| shape.min.is_none_or(|min| min <= size) && shape.max.is_none_or(|max| size <= max);
    let has_length = |length: usize| i64::try_from(length).is_ok_and(is_within);
    let item_allows = |value: &Value| shape.item.as_deref().is_some_and(|item| allows(item, value));
    let fits = match (type_name(shape), value) {
        (Some("string"), Value::String(text)) => {
            let pattern = shape.pattern.as_deref().and_then(|pattern| regex::Regex::new(pattern).ok());
            has_length(text.chars().count()) && pattern.is_none_or(|pattern| pattern.is_match(text))
        }
        (Some("integer"), _) => value.as_i64().is_some_and(is_within),
        (Some("list"), Value::Array(items)) => has_length(items.len()) && items.iter().all(item_allows),
        (Some("map"), Value::Object(values)) => values.values().all(item_allows),
        (Some("object"), Value::Object(given)) => {
            let is_member =
                |(name, value)| members(shape).any(|(known, it)| known == name && allows(it, value));
            let is_given =
                |(name, _): (&String, _)| given.contains_key(name) || !shape.required.contains(name);
            given.iter().all(is_member) && members(shape).all(is_given)
        }
        (Some("boolean"), Value::Bool(_)) | (Some("free"), Value::Object(_)) => true,
        _ => false,
    };
    fits && (shape.values.is_empty() || shape.values.contains(value))
}

/// Values of the field, the document's own first.
pub(super) fn samples(shape: &Shape) -> Vec<Value> {
    let made_up = match type_name(shape) {
        Some("string") => vec![json!("example"), json!("changed")],
        Some("integer") => vec![json!(shape.min.unwrap_or(1)), json!(shape.max.unwrap_or(2))],
        Some("boolean") => vec![json!(false), json!(true)],
        Some("list") => shape.item.iter().flat_map(|item| samples(item)).map(|item| json!([item])).collect(),
        Some("object") => {
            let required = members(shape).filter(|(name, _)| shape.required.contains(*name));
            vec![
                required
                    .filter_map(|(name, it)| Some((name.clone(), samples(it).into_iter().next()?)))
                    .collect(),
            ]
        }
        _ => vec![json!({})],
    };
    let given = shape.example.iter().chain(&shape.default).chain(&shape.values).cloned();
    given.chain(made_up).filter(|value| allows(shape, value)).collect()
}
