//! Checks that the generated kind descriptions and CRDs agree with each other.

use kinds::{CRDS, KINDS, Kind, names};
use serde_json::{Value, json};

fn schema(kind: &Kind) -> Value {
    let crds = CRDS.iter().map(|text| serde_json::from_str::<Value>(text).expect("a CRD is JSON"));
    let mut of_kind = crds.filter(|crd| crd["spec"]["names"]["kind"] == kind.name);
    let crd = of_kind.next().unwrap_or_else(|| panic!("{} has no CRD", kind.name));
    assert_eq!(
        (&crd["spec"]["group"], &crd["spec"]["versions"][0]["name"]),
        (&json!(names::GROUP), &json!(names::VERSION))
    );
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"].clone()
}

/// The schema of the field at a JSON pointer below `spec` or `status`.
fn property<'s>(schema: &'s Value, root: &str, pointer: &str) -> Option<&'s Value> {
    schema.pointer(&format!(
        "/{root}{}",
        pointer
            .replace('/', "/properties/")
            .replace("[].", "/items/properties/")
            .replace('.', "/properties/")
    ))
}

#[test]
fn every_field_of_a_row_is_in_its_schema() {
    for kind in KINDS {
        let schema = schema(kind);
        for field in kind.fields {
            assert!(
                property(&schema, "spec", &format!("/{}", field.name)).is_some(),
                "{}: {}",
                kind.name,
                field.name
            );
            assert!(field.wire.starts_with('/'), "{}: {}", kind.name, field.wire);
        }
        for field in kind.status {
            assert!(property(&schema, "status", field.status).is_some(), "{}: {}", kind.name, field.status);
        }
        for reference in kind.references {
            let name = format!("/{}/name", reference.field);
            assert!(property(&schema, "spec", &name).is_some(), "{}: {name}", kind.name);
        }
        for written in ["/observedGeneration", "/conditions"] {
            assert!(property(&schema, "status", written).is_some(), "{}: {written}", kind.name);
        }
    }
}

#[test]
fn the_id_is_among_what_the_status_shows() {
    for kind in KINDS
        .iter()
        .filter(|kind| kind.identity.spec.is_none() && kind.lifecycle != kinds::table::Lifecycle::Publishing)
    {
        let shown = kind.status.iter().find(|field| field.status == kind.identity.status);
        assert_eq!(shown.map(|field| field.wire), Some(kind.identity.wire), "{}", kind.name);
    }
}

#[test]
fn all_labels_are_ours_and_differ() {
    let mut labels: Vec<_> = KINDS.iter().filter_map(|kind| kind.identity.label).collect();
    assert!(labels.iter().all(|label| label.starts_with("kflare.dev/")));
    labels.sort_unstable();
    assert!(labels.windows(2).all(|pair| pair[0] != pair[1]), "{labels:?}");
}

#[test]
fn a_put_repeats_unknown_members_but_none_that_is_managed_or_read_only() {
    let mut body = json!({ "name": "new" });
    let live = json!({ "name": "old", "region": "china", "later": [1], "sitekey": "0x4", "secret": "0x5" });
    (kinds::kind("TurnstileWidget").unwrap().hooks.conversion.preserve)(&mut body, &live);
    assert_eq!(body, json!({ "name": "new", "later": [1] }));
}

#[test]
fn a_route_with_an_empty_script_has_no_worker() {
    let canonical =
        |route| (kinds::kind("WorkerRoute").unwrap().hooks.conversion.canonical)(&route, &Default::default());
    assert_eq!(canonical(json!({ "pattern": "a/*", "script": "" })), canonical(json!({ "pattern": "a/*" })));
}
