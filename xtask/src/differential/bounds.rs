//! Generates boundary tests from kflare's CRD schemas. For each limit of each field, a sample object is submitted as a
//! dry run with one value inside the limit and one outside. CEL rules are covered by the hand-written sequences.

use std::path::Path;

use anyhow::Context as _;
use serde_json::{Value, json};

use super::pair;
use super::sequence::{Sequence, Step};

/// Longest text that is made to be one too long; longer ones would say nothing new.
const TEXT_MAX: u64 = 20_000;
/// Longest list that is made to be one too long. The real server times out on reporting thousands of invalid items.
const ITEMS_MAX: u64 = 1_000;

/// All sequences, one for each field that has a schema.
pub(crate) fn sequences(root: &Path) -> anyhow::Result<Vec<Sequence>> {
    let (mut all, mut samples) = (Vec::new(), pair::manifests(&root.join("deploy/samples"))?);
    // The kinds that need a paid plan have no sample.
    samples.extend(pair::manifests(&root.join("scenarios/faults"))?);
    for definition in pair::definitions(root)? {
        let names = &definition["spec"]["names"];
        let plural = names["plural"].as_str().unwrap_or_default();
        let sample = samples.iter().find(|sample| sample["kind"] == names["kind"]);
        let sample = sample.with_context(|| format!("deploy/samples has no {}", names["kind"]))?;
        let api = sample["apiVersion"].as_str().unwrap_or_default();
        let scope = if definition["spec"]["scope"] == "Namespaced" { "namespaces/{ns}/" } else { "" };
        let collection = &format!("/apis/{api}/{scope}{plural}");
        let schema = &definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
        for part in ["spec", "status"] {
            let mut walk = Walk { plural, collection, sample, all: &mut all };
            walk.field(&[part.to_owned()], &schema["properties"][part]);
        }
    }
    Ok(all)
}

struct Walk<'a> {
    plural: &'a str,
    collection: &'a str,
    sample: &'a Value,
    all: &'a mut Vec<Sequence>,
}

impl Walk<'_> {
    fn field(&mut self, path: &[String], schema: &Value) {
        let values = values(schema);
        let name = format!("schema of {}: {}", self.plural, path.join("."));
        let requests = values.into_iter().flat_map(|value| self.tries(path, &value)).collect();
        self.all.push(Sequence { name, requests });
        for (field, below) in schema["properties"].as_object().into_iter().flatten() {
            self.field(&[path, std::slice::from_ref(field)].concat(), below);
        }
        if schema["items"].is_object() {
            self.field(&[path, &["0".to_owned()]].concat(), &schema["items"]);
        }
        if schema["additionalProperties"].is_object() {
            self.field(&[path, &["key".to_owned()]].concat(), &schema["additionalProperties"]);
        }
    }

    /// The sample with that value there. A status cannot be created: it is written to an object that is.
    fn tries(&self, path: &[String], value: &Value) -> Vec<Step> {
        let mut object = self.sample.clone();
        object["metadata"] = json!({ "name": "{ns}" });
        let made = object.clone();
        put(&mut object, path, value.clone());
        let collection = self.collection;
        if path.first().is_some_and(|part| part == "status") {
            let status = object["status"].clone();
            // The first of them makes the object; the others are told that it exists.
            return vec![
                step(&format!("POST {collection}"), made),
                Step {
                    media: Some("merge".to_owned()),
                    ..step(
                        &format!("PATCH {collection}/{{ns}}/status?dryRun=All"),
                        json!({ "status": status }),
                    )
                },
            ];
        }
        vec![step(&format!("POST {collection}?dryRun=All&fieldValidation=Strict"), object)]
    }
}

fn step(ask: &str, body: Value) -> Step {
    Step { ask: ask.to_owned(), body: Some(body), ..Step::default() }
}

/// Sets a value, making what is above it.
fn put(object: &mut Value, path: &[String], value: Value) {
    let Some((first, rest)) = path.split_first() else {
        *object = value;
        return;
    };
    if first == "0" {
        if !object.is_array() {
            *object = json!([null]);
        }
        put(&mut object[0], rest, value);
        return;
    }
    if !object.is_object() {
        *object = json!({});
    }
    put(&mut object[first.as_str()], rest, value);
}

/// Values of each type, and around each bound.
fn values(schema: &Value) -> Vec<Value> {
    let mut values =
        vec![json!(null), json!("text"), json!(7), json!(1.5), json!(true), json!([]), json!({})];
    for value in schema["enum"].as_array().into_iter().flatten() {
        values.push(value.clone());
    }
    for (bound, step) in [("minimum", -1), ("maximum", 1)] {
        if let Some(limit) = schema[bound].as_i64() {
            values.extend([json!(limit), json!(limit + step)]);
        }
    }
    if schema["format"] == "int32" {
        values.push(json!(i64::from(i32::MAX) + 1));
    }
    for bound in ["minLength", "maxLength"] {
        if let Some(limit) = schema[bound].as_u64().filter(|limit| *limit < TEXT_MAX) {
            let text = |length: u64| json!(format!("{{fill:{length}}}"));
            values.extend([text(limit.saturating_sub(1)), text(limit), text(limit + 1)]);
        }
    }
    if schema["pattern"].is_string() {
        let texts =
            ["", " ", "a b", "a\nb", "example.com", "example.com.", ".example.com", "ä.example", "a..b", "A"];
        values.extend(texts.iter().map(|text| json!(text)));
        values.extend(
            ["0123456789abcdef0123456789abcdef", "0123456789ABCDEF0123456789abcdef"].map(|text| json!(text)),
        );
    }
    if schema["format"] == "date-time" {
        values.extend(["2026-01-02T03:04:05Z", "2026-01-02", "2026-13-02T03:04:05Z"].map(|text| json!(text)));
    }
    for bound in ["minItems", "maxItems"] {
        if let Some(limit) = schema[bound].as_u64().filter(|limit| *limit <= ITEMS_MAX) {
            let item = |at: u64| {
                if schema["items"]["type"] == "object" { json!({}) } else { json!(format!("i{at}")) }
            };
            let list = |length: u64| Value::Array((0..length).map(item).collect());
            values.extend([list(limit), list(limit + 1)]);
        }
    }
    if schema["type"] == "array" {
        values.extend([json!([null]), json!(["a", "a"]), json!([{}, {}]), json!([1])]);
    }
    if let Some(limit) = schema["maxProperties"].as_u64() {
        let object =
            |size: u64| (0..size).map(|at| (format!("p{at}"), json!("v"))).collect::<serde_json::Map<_, _>>();
        values.extend([Value::Object(object(limit)), Value::Object(object(limit + 1))]);
    }
    if schema["type"] == "object" {
        values.push(json!({ "unknown": 1 }));
    }
    values
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_is_made_too_long_unless_its_limit_is_huge() {
        let is_exceeded = |limit: u64| {
            let lists = values(&json!({ "type": "array", "maxItems": limit }));
            lists.iter().filter_map(Value::as_array).any(|list| list.len() as u64 > limit)
        };
        assert!(is_exceeded(ITEMS_MAX) && !is_exceeded(ITEMS_MAX + 1));
    }

    #[test]
    fn every_definition_has_a_sample_and_its_kind_can_be_asked_for() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let all = sequences(&root).unwrap();
        assert!(!all.is_empty());
        for step in all.iter().flat_map(|sequence| &sequence.requests) {
            step.fill("ns", &[]).unwrap();
        }
    }
}
