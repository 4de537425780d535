//! Parses and validates all kind tables into a [`Project`], with parent kinds sorted before their children. The caller
//! reads the files.

use std::collections::BTreeSet;

use serde::de::DeserializeOwned;

use crate::TableError;
use crate::reasons::{self, Reason};
use crate::table::{Manager, Reference, Sample, Table};
use crate::{check, expand, include};

/// Path of the table that describes the manager instead of a kind.
pub const MANAGER: &str = "kinds/manager.toml";

/// A table's file.
#[derive(Clone, Debug)]
pub struct Source {
    /// Path from the repository's root.
    pub path: String,
    /// Its text.
    pub text: String,
}

/// One kind: its table and where it came from.
#[derive(Debug)]
pub struct Kind {
    /// Path of the table.
    pub path: String,
    /// The file's stem, which names modules and files.
    pub stem: String,
    /// The table.
    pub table: Table,
}

/// All tables.
#[derive(Debug)]
pub struct Project {
    /// What the manager is called and may do.
    pub manager: Manager,
    /// The kinds, parents before children.
    pub kinds: Vec<Kind>,
    /// The reasons that tables may name.
    pub reasons: Vec<Reason>,
}

impl Project {
    /// Parses and checks.
    pub fn load(sources: &[Source]) -> Result<Self, TableError> {
        let manager = manager(sources)?;
        let reasons = sources.iter().find(|source| source.path == reasons::PATH);
        let reasons = reasons.ok_or_else(|| TableError::NoReasons { file: reasons::PATH.to_owned() })?;
        let reasons = reasons::parse(reasons)?;
        let mut kinds = Vec::new();
        let is_kind =
            |path: &str| path != MANAGER && path != reasons::PATH && !path.starts_with(include::HOME);
        let tables = || sources.iter().filter(|source| is_kind(&source.path));
        let parsed = tables().map(|source| include::table(source, sources));
        let parsed = parsed.collect::<Result<Vec<_>, TableError>>()?;
        for source in tables() {
            let stem =
                source.path.rsplit('/').next().unwrap_or_default().trim_end_matches(".toml").to_owned();
            let mut table = include::table(source, sources)?;
            expand::table(&mut table, source, &parsed)?;
            kinds.push(Kind { path: source.path.clone(), stem, table });
        }
        check::kinds(&kinds, &manager, &reasons)?;
        let kinds = parents_first(kinds)?;
        let project = Self { manager, kinds, reasons };
        project.kinds.iter().try_for_each(|kind| check::scenarios(&project, kind))?;
        Ok(project)
    }

    /// The kinds that have a reference to this one, which its deletion waits for.
    pub fn dependents<'p>(&'p self, kind: &'p str) -> impl Iterator<Item = &'p Kind> {
        self.kinds.iter().filter(move |other| {
            other.table.references.iter().any(|reference| reference.kind == kind && reference.blocks_deletion)
        })
    }

    /// The sample that a reference in another sample names, and its kind.
    pub(crate) fn sample_of(&self, reference: &Reference, from: &Sample) -> Option<(&Kind, &Sample)> {
        let name = from.spec.get(&reference.field)?.get("name")?;
        let kind = self.kinds.iter().find(|kind| kind.table.kind == reference.kind)?;
        Some((kind, kind.table.samples.iter().find(|sample| *name == sample.name)?))
    }

    /// The kind that a kind's parent reference names.
    #[must_use]
    pub fn parent(&self, kind: &Kind) -> Option<&Kind> {
        let reference = kind.table.references.iter().find(|reference| reference.parent)?;
        self.kinds.iter().find(|other| other.table.kind == reference.kind)
    }
}

/// Parses the manager's table alone.
pub fn manager(sources: &[Source]) -> Result<Manager, TableError> {
    let source = sources.iter().find(|source| source.path == MANAGER);
    parse(source.ok_or_else(|| TableError::NoManager { file: MANAGER.to_owned() })?)
}

pub(crate) fn parse<T: DeserializeOwned>(source: &Source) -> Result<T, TableError> {
    toml::from_str(&source.text).map_err(|error| {
        let start = error.span().map_or(0, |span| span.start);
        let line = source.text.get(..start).unwrap_or_default().matches('\n').count() + 1;
        TableError::Format { file: source.path.clone(), line, problem: error.message().to_owned() }
    })
}

// A kind is placed once the kinds that it references are; among those that could be next, the first by file name.
fn parents_first(mut rest: Vec<Kind>) -> Result<Vec<Kind>, TableError> {
    rest.sort_by(|a, b| a.path.cmp(&b.path));
    let mut placed: Vec<Kind> = Vec::new();
    let mut names: BTreeSet<String> = BTreeSet::new();
    while !rest.is_empty() {
        let ready = |kind: &Kind| {
            kind.table.hosts.iter().all(|it| names.contains(&it.kind))
                && kind
                    .table
                    .references
                    .iter()
                    .all(|it| names.contains(&it.kind) || !it.parent && it.kind == kind.table.kind)
        };
        let Some(next) = rest.iter().position(ready) else {
            let (file, kind) = (rest[0].path.clone(), rest[0].table.kind.clone());
            return Err(TableError::ParentCycle { file, kind });
        };
        let kind = rest.remove(next);
        names.insert(kind.table.kind.clone());
        placed.push(kind);
    }
    Ok(placed)
}
