//! Tests that a changed list shows the entries that differ, and none that stays.

use std::collections::BTreeMap;

use expect_test::expect;
use model::FieldDiff;
use serde_json::json;

use super::super::text::fields::Fields;
use super::visitors::Edit::Apply;
use super::visitors::{plan_of, resource, serving};
use super::*;

/// A step from a value to one inside it.
#[derive(Clone, Debug)]
enum Step {
    Member(String),
    Entry,
}

/// Adds the way to each list in a schema.
fn find_lists(schema: &Value, way: &[Step], found: &mut Vec<Vec<Step>>) {
    let below = |step: Step| [way, &[step]].concat();
    if schema["type"] == "array" {
        found.push(way.to_vec());
        find_lists(&schema["items"], &below(Step::Entry), found);
    }
    for (name, member) in schema["properties"].as_object().into_iter().flatten() {
        find_lists(member, &below(Step::Member(name.clone())), found);
    }
    if schema["additionalProperties"].is_object() {
        find_lists(&schema["additionalProperties"], &below(Step::Member("key".to_owned())), found);
    }
}

/// Puts a list at the end of a way, beside things that stay.
fn placed(way: &[Step], list: Value) -> Value {
    way.iter().rev().fold(list, |inner, step| match step {
        Step::Member(name) => json!({ name: inner, "sibling": ["stays"] }),
        Step::Entry => json!([{ "other": "stays" }, inner]),
    })
}

#[test]
fn every_list_of_every_kind_shows_only_the_entries_that_differ() {
    let mut count = 0;
    for crd in kinds::CRDS.iter().map(|crd| serde_json::from_str::<Value>(crd).unwrap()) {
        let kind = kinds::kind(crd["spec"]["names"]["kind"].as_str().unwrap()).unwrap();
        let spec = &crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"];
        let (schema, specs, owners) = (&Value::Null, &Default::default(), &BTreeMap::new());
        let fields = Fields { kind, schema, specs, namespace: "", owners };
        for field in kind.fields {
            let mut ways = Vec::new();
            find_lists(&spec["properties"][field.name], &[], &mut ways);
            for way in ways {
                let shown = |from: Value, to: Value| {
                    let diff =
                        FieldDiff { field: field.name, from: placed(&way, from), to: placed(&way, to) };
                    let text = fields.changed(&diff).join("\n");
                    assert!(!text.contains("stays"), "{} {} {way:?}:\n{text}", kind.name, field.name);
                    text
                };
                let replaced =
                    shown(json!(["stays", "old", "stays too"]), json!(["stays", "stays too", "new"]));
                assert!(replaced.contains("- old") && replaced.contains("+ new"), "{replaced}");
                let moved =
                    shown(json!(["stays", "stays too", "last"]), json!(["last", "stays", "stays too"]));
                assert!(moved.ends_with("~ last moves from position 3 to 1"), "{moved}");
                count += 1;
            }
        }
    }
    assert!(count > 100, "{count}");
}

fn people(names: impl IntoIterator<Item = String>) -> String {
    Vec::from_iter(names.into_iter().map(|name| format!("{{email: {{email: {name}@example.com}}}}")))
        .join(", ")
}

#[test]
fn a_group_and_the_own_policies_of_an_application_show_what_differs() {
    let staff = |last: &str| people((0..23).map(|number| format!("user{number}")).chain([last.to_owned()]));
    let group = |last| resource("AccessGroup", "all", &format!("name: All, include: [{}]", staff(last)));
    let own = |last| format!("{{name: Editors, decision: allow, include: [{}]}}", staff(last));
    let deny = "{name: Blocked, decision: deny, include: [{geo: {countryCode: AQ}}]}";
    let reusable = "{policyRef: {name: staff}}";
    let wiki = |policies: &[&str]| {
        resource(
            "AccessApplication",
            "wiki",
            &format!("domain: wiki.example.com, policies: [{}]", policies.join(", ")),
        )
    };
    let (old, new) = (own("bob"), own("carol"));
    serving(&(group("bob") + &wiki(&[&old, reusable])), false, async |world| {
        let mut shown = String::new();
        for manifests in [group("carol") + &wiki(&[deny, &new, reusable]), wiki(&[reusable, &old])] {
            let findings = plan_of(world, &Apply(manifests)).await;
            shown += &part(&findings, &[Section::Resources]);
            assert!(!markdown::render(&findings, false).contains("user7"));
            // Scripts still get both values.
            assert!(json::render(&findings)["objects"].to_string().contains("user7"));
        }
        expect![[r#"
            ~ AccessGroup default/all changes (a.yaml:2)
                include:
                  - {email: {email: bob@example.com}}
                  + {email: {email: carol@example.com}}
            ~ AccessApplication default/wiki changes (a.yaml:4)
                policies:
                  + name: Blocked  # at position 1
                    decision: deny
                    include: [{geo: {countryCode: AQ}}]
                  ~ {name: Editors, ...}
                      include:
                        - {email: {email: bob@example.com}}
                        + {email: {email: carol@example.com}}
            ~ AccessApplication default/wiki changes (a.yaml:2)
                policies:
                  ~ {name: Editors, ...} moves from position 1 to 2
        "#]]
        .assert_eq(&shown);
    });
}
