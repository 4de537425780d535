//! Builds the notes that a plan prints about repeated, oversized and risky manifests, and about unread kinds.

use kinds::{Resource, names};
use plan::MemberId;

use super::inventory::Unlisted;
use crate::manifest::{Location, Manifest, apply};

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

/// The note for a manifest that removes the protection from deletion, which is not a change in Cloudflare yet.
pub(super) fn no_longer_retained(member: &MemberId, before: &Resource, after: &Resource) -> Option<String> {
    let is_retained = |it: &Resource| it.annotation(names::DELETION_POLICY) == Some("retain");
    (is_retained(before) && !is_retained(after)).then(|| {
        format!(
            "{member} loses {}: retain, which keeps its object if the resource is deleted",
            names::DELETION_POLICY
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
