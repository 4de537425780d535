//! Builds the notes about manifests that kflare does not need.

use kinds::listing::abridged;

use super::{Manifest, ValidationError, encrypted};
use crate::output::terminal;

/// The maximum number of skipped objects that a note lists.
const OTHERS_SHOWN: usize = 5;

/// The maximum length of the reason why a skipped object is invalid.
const COMPLAINT_SHOWN: usize = 300;

/// Names a skipped object as its manifest does. No namespace is added, because its kind may be cluster-scoped.
pub(crate) fn title(manifest: &Manifest) -> String {
    let word = |field: &str| manifest.object[field].as_str().unwrap_or_default();
    match kinds::kind(word("kind")) {
        _ if encrypted::hides_kind(&manifest.object) => format!("a Secret at {}", manifest.location.short()),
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

/// The note that lists the encrypted objects which kflare does not need, if there are any.
pub(crate) fn encrypted_note(titles: &[String]) -> Option<String> {
    let shown = abridged(titles.iter(), OTHERS_SHOWN, ", ");
    match titles.len() {
        0 => None,
        1 => Some(format!("did not read 1 object that SOPS has encrypted: {shown}")),
        count => Some(format!("did not read {count} objects that SOPS has encrypted: {shown}")),
    }
}

/// The note for an object that the API server would reject, and that kflare does not need.
pub(crate) fn rejected_note(manifest: &Manifest, error: &ValidationError) -> String {
    let complaint = terminal::escaped(error.complaints().next().unwrap_or_default());
    let complaint = terminal::cut(&complaint, COMPLAINT_SHOWN);
    format!("{}: skipped an invalid object that kflare does not need: {complaint}", manifest.location.short())
}

/// Says why the values of a Secret that this manifest defines are unknown.
pub(crate) fn secret_origin(manifest: &Manifest) -> String {
    if manifest.object["kind"] == "Secret" {
        "is encrypted with SOPS".to_owned()
    } else {
        format!("comes from {}", manifest.title())
    }
}
