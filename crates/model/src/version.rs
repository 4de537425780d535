//! Decides which of two versions of a Kubernetes object a watch cache keeps.

use kinds::resource::Meta;

/// The origin of an object version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// A page of a list. Accepted even with a lower resourceVersion, because versions restart after an etcd restore,
    /// unless the cached version arrived after the list began.
    List,
    /// A watch event.
    Watch,
    /// The response to a write by kflare, with the fingerprint expected if there was no concurrent write.
    Own(Option<u64>),
}

/// Returns true if `object` should replace the cached copy, whose resourceVersion is `known`.
///
/// Versions of one object can be compared as integers (KEP-5504, and always on etcd). Non-integer versions are only
/// compared for equality. `learned` and `list_began` are the values of the cache's change counter when the cached copy
/// was stored and when the list began.
pub fn is_newer(object: &Meta, known: &str, learned: u64, source: Source, list_began: u64) -> bool {
    let version = &object.resource_version;
    if version == known {
        // The API server does not store the write that removes the last finalizer (`deleteDuringUpdate`), so its
        // response has the old version. Accept it, or the cleanup would be repeated until the watch reports the
        // deletion.
        let is_removed = object.deletion_timestamp.is_some() && object.finalizers.is_empty();
        return is_removed && matches!(source, Source::Own(_));
    }
    match (version.parse::<u64>(), known.parse::<u64>()) {
        (Ok(version), Ok(earlier)) => version > earlier || source == Source::List && learned <= list_began,
        _ => true,
    }
}
