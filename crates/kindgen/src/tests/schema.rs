//! Tests the generated CRD schemas: they are structural, fields that CEL rules read have size limits, and validation
//! messages name the field and the fix.

use std::collections::BTreeSet;

use regex::Regex;
use serde_json::{Map, Value, json};

use super::{FILES, REAL, toy};
use crate::{File, Project, generate};

/// The CRDs of all projects at hand, by name.
fn crds(files: &[File]) -> Vec<(String, Value)> {
    let is_crd = |path: &str| path.starts_with("crates/kinds/") && path.ends_with(".json");
    let files = files.iter().filter(|file| is_crd(&file.path));
    files.map(|file| (file.path.clone(), serde_json::from_str(&file.text).expect("JSON"))).collect()
}

fn schema(plural: &str) -> Value {
    static CRDS: std::sync::LazyLock<Vec<(String, Value)>> = std::sync::LazyLock::new(|| crds(&FILES));
    let (_, crd) = CRDS.iter().find(|(path, _)| path.ends_with(&format!("/{plural}.json"))).expect("a kind");
    crd.pointer("/spec/versions/0/schema/openAPIV3Schema").expect("a schema").clone()
}

/// Calls `look` on every node below a schema, with its path.
fn walk(path: &str, node: &Value, look: &mut dyn FnMut(&str, &Map<String, Value>)) {
    let node = node.as_object().unwrap_or_else(|| panic!("{path} is no schema"));
    look(path, node);
    for (name, inner) in node.get("properties").and_then(Value::as_object).into_iter().flatten() {
        walk(&format!("{path}.{name}"), inner, look);
    }
    for word in ["items", "additionalProperties"] {
        if let Some(inner) = node.get(word) {
            walk(&format!("{path}[]"), inner, look);
        }
    }
}

fn every_node(look: &mut dyn FnMut(&str, &Map<String, Value>)) {
    let toy = Project::load(&toy()).expect("the toy is in order");
    for (name, crd) in crds(&FILES).into_iter().chain(crds(&generate(&toy))) {
        walk(&name, &crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"], look);
    }
}

#[test]
fn schemas_are_structural() {
    const KNOWN: &[&str] = &[
        "type",
        "description",
        "default",
        "enum",
        "format",
        "pattern",
        "minimum",
        "maximum",
        "minLength",
        "maxLength",
        "minItems",
        "maxItems",
        "minProperties",
        "maxProperties",
        "required",
        "properties",
        "items",
        "additionalProperties",
        "nullable",
        "x-kubernetes-list-type",
        "x-kubernetes-list-map-keys",
        "x-kubernetes-preserve-unknown-fields",
        "x-kubernetes-validations",
    ];
    every_node(&mut |path, node| {
        for word in node.keys() {
            assert!(KNOWN.contains(&word.as_str()), "{path}: {word} is not structural, or nobody needs it");
        }
        let has = |word: &str| node.contains_key(word);
        match node.get("type").and_then(Value::as_str) {
            Some("object") => {
                assert!(!(has("properties") && has("additionalProperties")), "{path}: both kinds of members");
                let properties = node.get("properties").and_then(Value::as_object);
                for name in node.get("required").and_then(Value::as_array).into_iter().flatten() {
                    let name = name.as_str().expect("a name");
                    assert!(properties.is_some_and(|known| known.contains_key(name)), "{path}: no {name}");
                }
            }
            Some("array") => {
                assert!(has("items") && has("x-kubernetes-list-type"), "{path}: items or list type")
            }
            Some("string" | "integer" | "number" | "boolean") => {
                assert!(!has("properties") && !has("items"), "{path}")
            }
            None if has("x-kubernetes-preserve-unknown-fields") => {}
            other => panic!("{path}: type {other:?}"),
        }
        if node.get("x-kubernetes-list-type") == Some(&json!("map")) {
            let keys = node["x-kubernetes-list-map-keys"].as_array().expect("a map has keys");
            let required = node["items"]["required"].as_array().expect("keys are required");
            assert!(keys.iter().all(|key| required.contains(key)), "{path}: a key that may be missing");
        }
    });
}

// The API server estimates the cost of a rule from the bounds of what it looks at and refuses a CRD that could be
// too dear.
#[test]
fn whatever_users_write_is_bounded() {
    // Only Cloudflare limits these values. They are integers, or no rule reads them.
    const UNBOUNDED: [&str; 16] = [
        "cloudflareaccounts.json.spec.accountID",
        "dnsrecords.json.spec.comment",
        "dnsrecords.json.spec.tags",
        "dnsrecords.json.spec.tags[]",
        "cacherules.json.spec.browserTTL.default",
        "cacherules.json.spec.cacheReserve.minimumFileSize",
        "cacherules.json.spec.edgeTTL.default",
        "cacherules.json.spec.edgeTTL.statusCodeTTL[].value",
        "managedrulesets.json.spec.overrides.rules[].scoreThreshold",
        "ratelimitrules.json.spec.ratelimit.mitigationTimeout",
        "ratelimitrules.json.spec.ratelimit.period",
        "ratelimitrules.json.spec.ratelimit.scorePerPeriod",
        "d1databases.json.spec.name",
        "workerscripts.json.spec.script",
        "workerscripts.json.spec.bindings[].plainText",
        "workerscripts.json.spec.bindings[].json",
    ];
    every_node(&mut |path, node| {
        if !path.contains(".spec.") || UNBOUNDED.iter().any(|field| path.ends_with(field)) {
            return;
        }
        if !path.starts_with("crates/") || path.contains("redwidgets") || path.contains("shelves") {
            return;
        }
        let has = |word: &str| node.contains_key(word);
        match node["type"].as_str() {
            Some("string") => assert!(has("maxLength") || has("enum"), "{path}: maxLength"),
            Some("array") => assert!(has("maxItems"), "{path}: maxItems"),
            Some("integer") => {
                assert!(has("minimum") && has("maximum") || has("enum"), "{path}: minimum and maximum")
            }
            Some("object") if !has("properties") => assert!(has("maxProperties"), "{path}: maxProperties"),
            _ => {}
        }
    });
}

#[test]
fn defaults_are_values_of_their_fields() {
    every_node(&mut |path, node| {
        let Some(default) = node.get("default") else { return };
        match node["type"].as_str() {
            Some("string") => assert!(default.is_string(), "{path}"),
            Some("integer") => assert!(default.is_i64(), "{path}"),
            Some("number") => assert!(default.is_number(), "{path}"),
            Some("boolean") => assert!(default.is_boolean(), "{path}"),
            _ => assert_eq!(default, &json!({ "observedGeneration": -1 }), "{path}"),
        }
        if let Some(values) = node.get("enum").and_then(Value::as_array) {
            assert!(values.contains(default), "{path}");
        }
    });
}

#[test]
fn every_rule_names_its_field_in_a_message_that_fits() {
    every_node(&mut |path, node| {
        for rule in node.get("x-kubernetes-validations").and_then(Value::as_array).into_iter().flatten() {
            let message = rule["message"].as_str().expect("a message");
            let named = message.split([':', ' ', ',']).next().unwrap_or_default();
            let here = path.trim_end_matches("[]").rsplit('.').next().unwrap_or_default();
            let inside = node.get("properties").and_then(Value::as_object);
            let names_it = named == here || inside.is_some_and(|inside| inside.contains_key(named));
            assert!(names_it, "{path}: {message:?} begins with no field of it");
            // The API server's limit of a message.
            assert!(message.len() <= 2048 && !message.contains('\n'), "{path}: {message:?}");
            assert!(message.contains([';', ':']), "{path}: {message:?} says no fix");
            let rule = rule["rule"].as_str().expect("a rule");
            let (open, close) = (rule.matches(['(', '[']).count(), rule.matches([')', ']']).count());
            assert_eq!(open, close, "{path}: {rule}");
        }
    });
}

#[test]
fn everything_is_described() {
    every_node(&mut |path, node| {
        let plain = path.ends_with("[]") || path.ends_with(".metadata");
        assert!(plain || node.get("description").is_some_and(|text| text != ""), "{path}");
    });
}

#[test]
fn yaml_and_json_say_the_same() {
    for (path, json) in crds(&FILES) {
        let name = path.rsplit('/').next().unwrap_or_default().replace(".json", ".yaml");
        let yaml = FILES.iter().find(|file| file.path == format!("deploy/crds/{name}")).expect("the YAML");
        let read: Value = serde_saphyr::from_str(&yaml.text).expect("our YAML parses");
        assert_eq!(read, json, "{name}");
    }
}

#[test]
fn names_labels_and_columns() {
    let mut names = BTreeSet::new();
    for (path, crd) in crds(&FILES) {
        let spec = &crd["spec"];
        let all = [&spec["names"]["plural"], &spec["names"]["singular"], &spec["names"]["shortNames"][0]];
        for name in all {
            assert!(names.insert(name.as_str().expect("a name").to_owned()), "{path}: {name} twice");
        }
        let columns = spec["versions"][0]["additionalPrinterColumns"].as_array().expect("columns");
        let heads: Vec<_> = columns.iter().filter_map(|column| column["name"].as_str()).collect();
        assert_eq!(heads[heads.len() - 4..], ["Ready", "Reason", "Age", "Message"], "{path}");
        assert!(columns[columns.len() - 1]["priority"].is_null(), "{path}: the message is shown by default");
        for column in columns {
            let field = column["jsonPath"].as_str().expect("a path");
            let is_id = field.ends_with("ID") || field.ends_with(".id");
            assert!(!is_id || column["priority"] == 1, "{path}: {field} needs wide = true");
        }
        assert_eq!(spec["names"]["categories"], json!(["cloudflare", "kflare"]), "{path}");
        assert_eq!(spec["versions"][0]["subresources"], json!({ "status": {} }), "{path}");
    }
}

#[test]
fn bounds_of_a_record() {
    let spec = &schema("dnsrecords")["properties"]["spec"]["properties"];
    let bounds = |field: &str| (spec[field]["minimum"].clone(), spec[field]["maximum"].clone());
    assert_eq!(bounds("ttl"), (json!(1), json!(86_400)));
    assert_eq!(bounds("priority"), (json!(0), json!(65_535)));
    assert_eq!(spec["data"]["x-kubernetes-preserve-unknown-fields"], json!(true));
}

#[test]
fn names_of_zones() {
    let spec = &schema("zones")["properties"]["spec"]["properties"];
    let rules = spec["name"]["x-kubernetes-validations"].as_array().expect("rules");
    let pattern = rules.iter().find_map(|rule| rule["rule"].as_str()?.strip_prefix("self.matches('"));
    let pattern = pattern.and_then(|rest| rest.strip_suffix("')")).expect("a pattern").replace(r"\\", r"\");
    let pattern = Regex::new(&pattern).expect("RE2");
    for name in
        ["example.com", "müller.example", "xn--mller-kva.example", "a.b.co", "Example.COM.", "1a.xn--p1ai"]
    {
        assert!(pattern.is_match(name), "{name}");
    }
    for name in [
        "example",
        "exa mple.com",
        "-a.com",
        "a-.com",
        "a..com",
        ".com",
        "a_b.com",
        "10.0.0.1",
        "*.example.com",
    ] {
        assert!(!pattern.is_match(name), "{name}");
    }
}

#[test]
fn an_immutable_field_cannot_be_changed_added_or_removed() {
    let has_rule = |schema: &Value, rule: &str| {
        schema["x-kubernetes-validations"].as_array().into_iter().flatten().any(|it| it["rule"] == rule)
    };
    for table in REAL.kinds.iter().map(|kind| &kind.table) {
        let spec = &schema(&table.plural)["properties"]["spec"];
        for field in table.spec.iter().filter(|field| field.immutable) {
            let name = &field.name;
            assert!(has_rule(&spec["properties"][name], "self == oldSelf"), "{}: {name}", table.kind);
            let is_always_set = field.required || field.default.is_some();
            let stays = format!("has(self.{name}) == has(oldSelf.{name})");
            assert!(is_always_set || has_rule(spec, &stays), "{}: {name}", table.kind);
        }
    }
}
