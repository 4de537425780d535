//! Builds the notes that a plan prints about skipped, repeated and oversized manifests, and about unread kinds.

use super::inventory::Unlisted;
use crate::manifest::{Location, Manifest, apply};
use crate::output::terminal;

/// The maximum number of skipped objects that a note lists.
const OTHERS_SHOWN: usize = 5;

/// Names a skipped object as its manifest does. No namespace is added, because its kind may be cluster-scoped.
pub(super) fn other(manifest: &Manifest) -> String {
    let word = |field: &str| manifest.object[field].as_str().unwrap_or_default();
    match kinds::kind(word("kind")) {
        // Add the API version, so that it is not mistaken for kflare's kind of the same name.
        Some(_) => format!("{} of {}", manifest.title(), terminal::escaped(word("apiVersion"))),
        None => manifest.title(),
    }
}

/// The note that lists skipped objects of unrelated kinds, if there are any.
pub(super) fn skipped_notes(others: &[String]) -> Option<String> {
    let shown = others.iter().take(OTHERS_SHOWN).map(String::as_str).collect::<Vec<_>>().join(", ");
    let more = others.len().saturating_sub(OTHERS_SHOWN);
    match others.len() {
        0 => None,
        1 => Some(format!("skipped 1 object of an unrelated kind: {shown}")),
        count if more == 0 => Some(format!("skipped {count} objects of unrelated kinds: {shown}")),
        count => Some(format!("skipped {count} objects of unrelated kinds: {shown} and {more} more")),
    }
}

/// The note for a resource that several manifests define.
pub(super) fn repeated(title: &str, places: &[Location]) -> Option<String> {
    let (last, others) = places.split_last().filter(|(_, others)| !others.is_empty())?;
    let others: Vec<String> = others.iter().map(Location::short).collect();
    Some(format!(
        "{title} is defined in {} and {}; the last definition is used",
        others.join(", "),
        last.short()
    ))
}

/// The note for a manifest that a plain `kubectl apply` would reject because of its size.
pub(super) fn too_large(manifest: &Manifest) -> Option<String> {
    apply::is_too_large(&manifest.object).then(|| {
        format!(
            "{} is too large for a client-side apply; use `kubectl apply --server-side`",
            manifest.title()
        )
    })
}

/// The note for installed kinds that the user may not list, if there are any.
pub(super) fn forbidden(unlisted: &[Unlisted]) -> Option<String> {
    let names: Vec<&str> = unlisted.iter().filter(|it| it.is_installed).map(|it| it.kind.name).collect();
    (!names.is_empty()).then(|| {
        format!(
            "no permission to list {}, so the plan leaves out those resources, and cannot show a deletion that waits \
             for them; apply deploy/rbac/view.yaml of this version",
            names.join(", ")
        )
    })
}
