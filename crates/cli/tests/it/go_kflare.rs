//! Holds the CRDs against the fields of the Go kflare, which must be able to read every resource again after a rollback.

use serde_json::Value;

use crate::repository;

/// The fields whose schema also admits what earlier releases stored. `upgrade/first_release` checks what is written there.
const UNTYPED: [&str; 2] = ["status.protectedTokenSecret.name", "status.protectedTokenSecret.namespace"];

fn schema(plural: &str) -> Value {
    let path = repository::root().join(format!("crates/kinds/src/generated/crds/{plural}.json"));
    let crd: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"].clone()
}

/// Returns the type of the field at a path such as `spec.items[].ip`.
fn type_at<'s>(schema: &'s Value, path: &str) -> Option<&'s str> {
    let field = path.split('.').fold(schema, |parent, name| match name.strip_suffix("[]") {
        Some(list) => &parent["properties"][list]["items"],
        None => &parent["properties"][name],
    });
    if field["format"] == "date-time" { Some("time") } else { field["type"].as_str() }
}

#[test]
fn every_field_of_the_go_kflare_has_the_same_type() {
    let (mut plural, mut current, mut differing) = ("", Value::Null, Vec::new());
    for line in include_str!("go_kflare_fields.txt").lines().skip(1) {
        match line.trim().split_once(' ') {
            None => (plural, current) = (line, schema(line)),
            Some((path, wanted)) if type_at(&current, path) != Some(wanted) => differing.push((plural, path)),
            Some(_) => {}
        }
    }
    assert_eq!(differing, UNTYPED.map(|path| ("cloudflareaccounts", path)));
}
