//! Builds the note about manifests of kinds that kflare does not read.

use kinds::listing::abridged;

use super::Manifest;
use crate::output::terminal;

/// The maximum number of skipped objects that a note lists.
const OTHERS_SHOWN: usize = 5;

/// Names a skipped object as its manifest does. No namespace is added, because its kind may be cluster-scoped.
pub(crate) fn title(manifest: &Manifest) -> String {
    let word = |field: &str| manifest.object[field].as_str().unwrap_or_default();
    match kinds::kind(word("kind")) {
        // Add the API version, so that it is not mistaken for kflare's kind of the same name.
        Some(_) => format!("{} of {}", manifest.title(), terminal::escaped(word("apiVersion"))),
        None => manifest.title(),
    }
}

/// The note that lists skipped objects of unrelated kinds, if there are any.
pub(crate) fn note(others: &[String]) -> Option<String> {
    let shown = abridged(others.iter(), OTHERS_SHOWN, ", ");
    match others.len() {
        0 => None,
        1 => Some(format!("skipped 1 object of an unrelated kind: {shown}")),
        count => Some(format!("skipped {count} objects of unrelated kinds: {shown}")),
    }
}
