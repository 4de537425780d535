//! `cargo xtask codegen`: writes the files that kindgen generates or, with `--check`, lists those that are out of date.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, bail};
use kindgen::project::Kind;
use kindgen::table::Permission;
use kindgen::{File, Project, tree};

/// The manual's table of contents.
const SUMMARY: &str = "docs/SUMMARY.md";

type Rows = fn(&Kind) -> String;

/// The generated tables of hand-written pages: the page, the table's header, and a kind's rows.
const TABLES: [(&str, &str, Rows); 3] = [
    (
        "docs/reference/token-permissions.md",
        "| Kind | Permission | Scope | Needed to |\n| --- | --- | --- | --- |\n",
        permission_rows,
    ),
    ("docs/rules.md", "| Kind | Phase |\n| --- | --- |\n", phase_row),
    (
        "docs/reference/terraform-types.md",
        "| Terraform type | Only in version 4 | Kind |\n| --- | --- | --- |\n",
        terraform_row,
    ),
];

/// Everything that is generated.
pub(crate) fn files(root: &Path) -> Result<Vec<File>> {
    let sources = tree::sources(root).context("could not read kinds/*.toml")?;
    let project = Project::load(&sources)?;
    let mut files = kindgen::generate(&project);
    let read = |path| fs::read_to_string(root.join(path)).with_context(|| format!("could not read {path}"));
    files.push(File { path: SUMMARY.to_owned(), text: with_kind_pages(&read(SUMMARY)?, &project)? });
    let mut kinds: Vec<&Kind> = project.kinds.iter().collect();
    kinds.sort_by_key(|kind| &kind.stem);
    for (path, header, rows) in TABLES {
        let page = read(path)?;
        let (head, rest) = page.split_once(header).with_context(|| format!("{path} lacks {header}"))?;
        let rest = rest.split_inclusive('\n').skip_while(|line| line.starts_with('|')).collect::<String>();
        let rows: String = kinds.iter().copied().map(rows).collect();
        files.push(File { path: path.to_owned(), text: format!("{head}{header}{rows}{rest}") });
    }
    Ok(files)
}

/// A link to the kind's page, for a page in docs/.
fn link(kind: &Kind) -> String {
    link_into("reference/", kind)
}

fn link_into(folder: &str, kind: &Kind) -> String {
    format!("[{}]({folder}{}.md)", kind.table.kind, kind.stem.replace('_', "-"))
}

fn permission_rows(kind: &Kind) -> String {
    let row = |it: &Permission| format!("| {} | {} | {:?} | {} |\n", kind.table.kind, it.name, it.on, it.why);
    kind.table.permissions.iter().map(row).collect()
}

fn phase_row(kind: &Kind) -> String {
    let Some(ruleset) = &kind.table.routes.ruleset else { return String::new() };
    let phases = ruleset.phase.iter().chain(ruleset.phases.iter().map(|(_, phase)| phase));
    let by = ruleset.phase_field.as_ref().map(|field| format!("By `{field}`: ")).unwrap_or_default();
    format!("| {} | {by}`{}` |\n", link(kind), phases.cloned().collect::<Vec<_>>().join("`, `"))
}

fn terraform_row(kind: &Kind) -> String {
    let table = &kind.table;
    if table.terraform.is_empty() {
        return String::new();
    }
    let cell =
        |types: &[String]| Vec::from_iter(types.iter().map(|it| format!("`cloudflare_{it}`"))).join(", ");
    format!("| {} | {} | {} |\n", cell(&table.terraform), cell(&table.terraform_v4), link_into("", kind))
}

/// Lists the kinds' pages in alphabetical order at the start of the reference. The other lines are hand-written.
fn with_kind_pages(summary: &str, project: &Project) -> Result<String> {
    const HEADING: &str = "# Reference\n\n";
    let (head, rest) =
        summary.split_once(HEADING).with_context(|| format!("{SUMMARY} has no heading Reference"))?;
    let mut entries: Vec<String> = project.kinds.iter().map(|kind| format!("- {}\n", link(kind))).collect();
    entries.sort_by_key(|entry| entry.replace(']', " ").to_lowercase());
    let others: String =
        rest.split_inclusive('\n').filter(|line| !entries.iter().any(|entry| entry == line)).collect();
    Ok(format!("{head}{HEADING}{}{others}", entries.concat()))
}

/// Writes what differs and removes what no table makes any more.
pub(crate) fn write(root: &Path) -> Result<()> {
    let files = files(root)?;
    for path in tree::stale(root, &files)? {
        let target = root.join(&path);
        let Some(file) = files.iter().find(|file| file.path == path) else {
            fs::remove_file(&target).with_context(|| format!("could not remove {path}"))?;
            println!("removed {path}");
            continue;
        };
        if let Some(home) = target.parent() {
            fs::create_dir_all(home).with_context(|| format!("could not make the directory of {path}"))?;
        }
        fs::write(&target, &file.text).with_context(|| format!("could not write {path}"))?;
        println!("wrote {path}");
    }
    Ok(())
}

/// Fails with the names of stale files.
pub(crate) fn check(root: &Path) -> Result<()> {
    let stale = tree::stale(root, &files(root)?)?;
    if !stale.is_empty() {
        bail!("stale; run `cargo xtask codegen` and commit:\n  {}", stale.join("\n  "));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use kinds::{CRDS, KINDS, Reason, kind, names};

    use super::*;

    fn project() -> Project {
        Project::load(&tree::sources(&crate::root()).expect("kinds/ can be read"))
            .expect("the tables are in order")
    }

    #[test]
    fn the_tables_and_the_names_agree() {
        let manager = project().manager;
        assert_eq!((manager.group.as_str(), manager.version.as_str()), (names::GROUP, names::VERSION));
        let names_of = |resource: &str| {
            let about =
                |rule: &&kindgen::table::AccessRule| rule.resources.iter().any(|name| name == resource);
            let rules = manager.namespaced_rules.iter().filter(about);
            rules.flat_map(|rule| rule.names.clone()).collect::<Vec<_>>()
        };
        assert_eq!(names_of("leases"), [names::LEASE, names::ingress::OLD_LEASE]);
        assert_eq!(names_of("namespaces"), [manager.namespace.as_str()]);
    }

    #[test]
    fn the_list_of_reasons_is_read_as_rust_reads_it() {
        let read: Vec<_> =
            project().reasons.into_iter().map(|reason| (reason.name, reason.retry, reason.doc)).collect();
        let list = Reason::ALL.iter();
        let list = list.map(|reason| {
            (reason.name().to_owned(), format!("{:?}", reason.retry()), reason.doc().trim().to_owned())
        });
        assert_eq!(read, list.collect::<Vec<_>>());
    }

    #[test]
    fn the_summary_gets_each_kind_once_and_keeps_its_other_lines() {
        let summary = "# Guides\n\n# Reference\n\n- [Flags](flags.md)\n- [Zone](reference/zone.md)\n";
        let once = with_kind_pages(summary, &project()).expect("it has the heading");
        assert!(once.starts_with("# Guides\n\n# Reference\n\n- ["), "{once}");
        assert!(once.ends_with(".md)\n- [Flags](flags.md)\n"), "{once}");
        assert_eq!(once.matches("- [Zone](reference/zone.md)\n").count(), 1, "{once}");
        assert!(once.contains("- [KVNamespace](reference/kv-namespace.md)\n"), "{once}");
        assert_eq!(with_kind_pages(&once, &project()).expect("it has the heading"), once);
    }

    #[test]
    fn pages_link_to_reasons_that_there_are() {
        for file in files(&crate::root()).expect("the tables are in order") {
            for name in file.text.split("](reasons.md#").skip(1).filter_map(|rest| rest.split(')').next()) {
                assert!(
                    Reason::ALL.iter().any(|reason| reason.name().to_lowercase() == name),
                    "{}: {name}",
                    file.path
                );
            }
        }
    }

    #[test]
    fn rows_stand_parents_first_with_their_definitions() {
        for (index, (row, crd)) in KINDS.iter().zip(CRDS).enumerate() {
            assert!(crd.contains(&format!("\"kind\":\"{}\"", row.name)), "{}", row.name);
            assert!(crd.contains(&format!("\"name\":\"{}.{}\"", row.plural, names::GROUP)), "{}", row.name);
            for reference in row.references {
                let before = KINDS[..=index].iter().any(|other| other.name == reference.kind);
                assert!(before, "{} stands before its {}", row.name, reference.kind);
            }
            assert!(kind(row.name).is_some());
        }
        assert_eq!(KINDS.len(), CRDS.len());
    }
}
