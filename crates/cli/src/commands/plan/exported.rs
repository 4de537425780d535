//! Handles manifests that were exported with `kubectl get -o yaml`. Reports a stale `uid` or `resourceVersion`, which
//! would make `kubectl apply` fail.

use crate::manifest::{Manifest, ValidationError};

/// The error for a manifest whose `uid` differs from that of the object in the cluster.
pub(super) fn uid_mismatch(manifest: &Manifest, live: &str) -> Option<ValidationError> {
    let uid = metadata(manifest, "uid").filter(|uid| *uid != live)?;
    let complaint = format!(
        "metadata.uid {uid} does not match {live} in the cluster, because the object was deleted and recreated; \
         kubectl apply would reject it, so remove metadata.uid from the file"
    );
    Some(ValidationError::of_field(manifest, &["metadata", "uid"], &complaint))
}

/// The note for a manifest whose `resourceVersion` differs from that of the object in the cluster.
pub(super) fn outdated(manifest: &Manifest, live: &str) -> Option<String> {
    metadata(manifest, "resourceVersion").filter(|version| *version != live)?;
    let location = manifest.location_of(["metadata", "resourceVersion"].into_iter());
    Some(format!(
        "{}: {} has changed since it was exported, so kubectl apply would fail with a conflict; remove \
         metadata.resourceVersion from the file",
        location.short(),
        manifest.title()
    ))
}

fn metadata<'m>(manifest: &'m Manifest, field: &str) -> Option<&'m str> {
    manifest.object["metadata"][field].as_str().filter(|value| !value.is_empty())
}
