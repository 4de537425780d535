//! Generates the page that shows how each kind is held to each promise.

use std::fmt::Write as _;

use super::{File, origin_of_all};
use crate::project::Project;
use crate::promises::{Checklist, PROMISES};

const HEAD: &str = "\
# Promises that hold for every kind

The generator derives a scenario for each promise and kind, and for each field where the promise applies.
[Kind tables](kind-tables.md#promises) says what a table must add, and [Testing](testing.md#promises) how to run them.

| Promise | Rule |
| --- | --- |
";

pub(super) fn files(project: &Project) -> Vec<File> {
    let mut text = format!("<!-- {} -->\n{HEAD}", origin_of_all());
    for promise in PROMISES {
        let _ = writeln!(text, "| `{}` | {} |", promise.name, promise.rule);
    }
    text.push_str("| `kustomize` | Every reference is in kustomize's file. This needs no scenario |\n");
    text.push_str(
        "\n## Checks\n\nA cell has the number of scenarios. It is empty if the promise does not apply. `unset` and `keep` cover nested fields too.\n\
         A rule, and a list whose entries have no `name`, is replaced whole, so `unset` covers it as one value, and `keep` does not apply to a rule.\n\n",
    );
    let names = PROMISES.map(|promise| format!("`{}`", promise.name)).join(" | ");
    let _ = writeln!(text, "| Kind | {names} |\n| --- |{}", " --- |".repeat(PROMISES.len()));
    for list in Checklist::all(project) {
        let counts = PROMISES.map(|promise| {
            match list.checks.iter().filter(|it| it.promise == promise.name).count() {
                0 => String::new(),
                count => format!("{count} "),
            }
        });
        let _ = writeln!(text, "| {} | {}|", list.kind.table.kind, counts.join("| "));
    }
    text.push_str("\n## Exemptions\n\n| Kind | Exempt from | Reason |\n| --- | --- | --- |\n");
    for table in project.kinds.iter().map(|kind| &kind.table) {
        for (check, reason) in &table.promises.exempt {
            let _ = writeln!(text, "| {} | `{check}` | {reason} |", table.kind);
        }
    }
    vec![File { path: "docs/dev/promises.md".to_owned(), text }]
}
