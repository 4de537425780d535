//! Rewrites parts of an OpenAPI 3.0 or 3.1 document as the valid 3.1 that `oas3` requires. A keyword with a value of
//! the wrong type, such as `required: true` on a property, is dropped, and so is any keyword that tables do not use.

use serde_json::{Map, Value, json};

const TYPES: [&str; 7] = ["array", "boolean", "integer", "null", "number", "object", "string"];

/// Repairs a parameter, request body or response.
pub(super) fn holder(value: &Value) -> Value {
    let mut repaired = json!({ "content": {} });
    for (key, inner) in members(value) {
        repaired[key] = match key.as_str() {
            "name" | "in" => inner.clone(),
            "schema" => schema(inner),
            "content" => members(inner).map(|(name, media)| (name.clone(), media_type(media))).collect(),
            _ => continue,
        };
    }
    repaired
}

fn media_type(media: &Value) -> Value {
    let mut repaired = schema(&media["schema"]);
    if let Some(example) = media.get("example") {
        repaired = json!({ "allOf": [repaired], "example": example });
    }
    json!({ "schema": repaired })
}

/// Repairs a schema and the schemas within it.
pub(super) fn schema(value: &Value) -> Value {
    let kept = members(value).filter_map(|(key, inner)| Some((key.clone(), keyword(key, inner)?)));
    let mut repaired: Map<String, Value> = kept.collect();
    // In 3.0 an exclusive bound is a flag beside the bound.
    for (flag, bound) in [("exclusiveMinimum", "minimum"), ("exclusiveMaximum", "maximum")] {
        if value[flag] == true
            && let Some(bound) = repaired.remove(bound)
        {
            repaired.insert(flag.to_owned(), bound);
        }
    }
    // `oas3` ignores the keywords beside a `$ref`.
    if let Some(reference) = value["$ref"].as_str()
        && let Some(parts) = repaired.entry("allOf").or_insert(json!([])).as_array_mut()
    {
        parts.insert(0, json!({ "$ref": reference }));
    }
    Value::Object(repaired)
}

fn keyword(key: &str, value: &Value) -> Option<Value> {
    let is_type = |name: &Value| name.as_str().is_some_and(|name| TYPES.contains(&name));
    let is_valid = match key {
        "properties" => {
            return Some(members(value).map(|(name, inner)| (name.clone(), schema(inner))).collect());
        }
        "items" | "additionalProperties" => return value.is_object().then(|| schema(value)),
        "allOf" | "anyOf" | "oneOf" => return Some(value.as_array()?.iter().map(schema).collect()),
        "type" => is_type(value) || value.as_array().is_some_and(|names| names.iter().all(is_type)),
        "required" => value.as_array().is_some_and(|names| names.iter().all(Value::is_string)),
        "enum" | "examples" => value.is_array(),
        "description" | "format" | "pattern" => value.is_string(),
        "minimum" | "maximum" | "exclusiveMinimum" | "exclusiveMaximum" => value.is_number(),
        "minLength" | "maxLength" | "minItems" | "maxItems" | "maxProperties" => value.is_u64(),
        "deprecated" | "readOnly" | "writeOnly" | "uniqueItems" => value.is_boolean(),
        "const" | "default" | "example" => !value.is_null(),
        _ => false,
    };
    is_valid.then(|| value.clone())
}

fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}
