//! Validates `[scenarios]`: the stock scenarios must be derivable from it and from the kind's last sample.

use super::spec_path;
use crate::TableError;
use crate::project::{Kind, Project};
use crate::table::{Field, Grouping, Lifecycle, Update};

/// Checks one kind, once all tables are known to be valid otherwise.
pub(crate) fn scenarios(project: &Project, kind: &Kind) -> Result<(), TableError> {
    let table = &kind.table;
    let Some(scenarios) = &table.scenarios else { return Ok(()) };
    let wrong = |problem: &str| {
        Err(TableError::BadValue {
            file: kind.path.clone(),
            place: "scenarios".to_owned(),
            problem: problem.to_owned(),
        })
    };
    let is_ordinary = table.lifecycle == Lifecycle::Managed
        && table.grouping != Grouping::ParentDocument
        && table.identity.claims
        && project.parent(kind).is_some();
    let Some(sample) = table.samples.last().filter(|_| is_ordinary) else {
        return wrong(
            "stock scenarios need a managed kind with a parent, claims and a sample; remove the section",
        );
    };
    let lacks_objects = sample.requires.is_some() && scenarios.setup.is_empty();
    if lacks_objects || !table.identity.key.iter().all(|name| sample.spec.contains_key(name)) {
        return wrong(
            "they use the last sample, which must set the key fields; apply what it `requires` in `setup`",
        );
    }
    let mut references =
        table.references.iter().filter(|reference| sample.spec.contains_key(&reference.field));
    if let Some(reference) = references.find(|reference| project.sample_of(reference, sample).is_none()) {
        return wrong(&format!(
            "{} of the last sample must name a sample of {}",
            reference.field, reference.kind
        ));
    }
    if scenarios.edit.is_empty() && table.routes.update == Update::Never {
        return Ok(());
    }
    scenarios.edit.keys().try_for_each(|name| spec_path(kind, "scenarios.edit", &format!("/{name}")))?;
    let edited: Vec<&Field> =
        table.spec.iter().filter(|field| scenarios.edit.contains_key(&field.name)).collect();
    let changes = |field: &&Field| field.value_in(&sample.spec).as_ref() != scenarios.edit.get(&field.name);
    if !edited.iter().any(changes) || edited.iter().any(|field| field.immutable) {
        return wrong("`edit` must change a mutable field of the last sample");
    }
    let is_wired = edited.iter().all(|field| field.wire.is_some());
    let is_set = edited.iter().all(|field| field.value_in(&sample.spec).is_some());
    if scenarios.after.is_none() && !is_wired || scenarios.before.is_none() && !(is_wired && is_set) {
        return wrong(
            "add `before` and `after`: the fields of Cloudflare's object before and after the edit",
        );
    }
    Ok(())
}
