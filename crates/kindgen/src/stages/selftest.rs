//! Generates the specs that `kflare selftest` applies, from the samples and `[selftest]`.

use serde_json::{Value, json};

use super::{File, origin_of_all};
use crate::project::Project;
use crate::table::Table;

pub(super) fn files(project: &Project) -> Vec<File> {
    let line = |table: &Table| Some(format!(",\n  {:?}: {}", table.kind, case(table)?));
    let lines: String = project.kinds.iter().filter_map(|kind| line(&kind.table)).collect();
    let text = format!("{{\n  \"//\": {:?}{lines}\n}}\n", origin_of_all());
    vec![File { path: "crates/cli/src/commands/selftest/cases.json".to_owned(), text }]
}

fn case(table: &Table) -> Option<Value> {
    let test = table.selftest.as_ref()?;
    let sample = table.samples.iter().rfind(|it| test.sample.as_ref().is_none_or(|name| *name == it.name))?;
    let mut spec = json!(sample.spec);
    let mut edit = json!(test.edit.as_ref().or(table.scenarios.as_ref().map(|it| &it.edit)));
    for reference in table.references.iter().filter(|it| sample.spec.contains_key(&it.field)) {
        spec[&reference.field] = json!({ "name": "{name}" });
    }
    if table.is_rule() {
        spec.as_object_mut()?.remove("priority");
        spec["description"] = json!("{name}");
        spec["enabled"] = json!(false);
        // The rule would match no real request even if Cloudflare enabled it.
        if sample.spec.contains_key("expression") {
            spec["expression"] = json!(r#"http.request.uri.path eq "/{name}""#);
            edit["expression"] = json!(r#"http.request.uri.path eq "/{name}/edited""#);
        }
    }
    spec.as_object_mut()?.retain(|name, _| !test.without.contains(name));
    spec.as_object_mut()?.extend(test.spec.clone());
    Some(json!({ "billed": test.billed, "edit": edit, "needs": test.needs, "spec": spec }))
}
