//! Generates each kind's steps for `testing/kube-apiserver/run`, from `[scenarios]` and `[[invalid]]`.

use serde_json::json;

use super::{File, origin_of_all};
use crate::project::Project;
use crate::promises::stock::states;

pub(super) fn files(project: &Project) -> Vec<File> {
    let (mut referenced, mut paths) = (Vec::new(), Vec::new());
    let (mut edits, mut invalid) = (String::new(), String::new());
    for kind in &project.kinds {
        let (table, singular) = (&kind.table, &kind.table.singular);
        referenced.extend(project.dependents(&table.kind).next().map(|_| table.plural.as_str()));
        let Some(sample) = table.samples.last() else { continue };
        if sample.paid {
            // Without its Zone, the resource causes no request to Cloudflare.
            let mut manifest = json!({
                "apiVersion": format!("{}/{}", project.manager.group, project.manager.version),
                "kind": table.kind, "metadata": { "name": sample.name }, "spec": sample.spec,
            });
            manifest["spec"]["zoneRef"]["name"] = json!("missing");
            invalid += &format!("    quietly create -f - <<<{}\n", quoted(&manifest.to_string()));
        }
        for case in &table.invalid {
            let name = case.sample.as_ref().unwrap_or(&sample.name);
            let patch = quoted(&format!(r#"{{"spec":{}}}"#, case.patch));
            invalid += &format!("    rejects {singular}/{name} {patch} {}\n", quoted(&case.message));
        }
        invalid.extend(sample.paid.then(|| format!("    quietly delete {singular}/{}\n", sample.name)));
        let Some(stock) = &table.scenarios else { continue };
        let (name, product) = (&sample.name, &stock.product);
        let patch = quoted(&json!({ "spec": stock.edit }).to_string());
        let after = quoted(&states(kind, stock, sample).1.to_string());
        if !stock.edit.is_empty() {
            edits += &format!("    edit_until {singular}/{name} {patch} product_has {product} {after}\n");
        }
        paths.extend(table.routes.collection.rsplit('}').next().map(|path| format!(r#"'{path}[^"]*'"#)));
    }
    let (origin, referenced, paths) = (origin_of_all(), referenced.join(","), paths.join(" "));
    let text = format!(
        "# {origin}\n# shellcheck shell=bash disable=SC2034\n\nREFERENCED_KINDS={referenced}\n\
         STOCK_PATHS=({paths})\n\nstock_edits() {{\n{edits}}}\n\ninvalid_edits() {{\n{invalid}}}\n"
    );
    vec![File { path: "testing/kube-apiserver/kinds.bash".to_owned(), text }]
}

fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}
