//! Makes an attempt to protect a route take effect.
//!
//! kflare's copy of the route gets the right annotation, so that no other module has to know about the mistake, and
//! the text of its Warning. That copy's annotations are never written to the cluster.

use kinds::resource::Meta;
use kinds::{Resource, names};
use model::policy;
use model::protective::{Attempt, Protection};

/// Starts the keys that hold the Warnings. No real annotation can contain a space.
pub(crate) const WARNING: &str = "warning ";

/// Starts the keys that hold the Warnings about a tenant's annotations that have no effect.
pub(crate) const IGNORED: &str = "ignored ";

/// Applies an attempt on the route's Namespace or class. Only routes that ask for it themselves are compared
/// with Cloudflare, so an attempt to observe pauses.
pub(crate) fn inherit(metadata: &mut Meta, attempt: &Attempt, deletion_guards: bool) {
    if !metadata.annotations.contains_key(attempt.protection.form().0) {
        let protection =
            if attempt.protection == Protection::Retain { Protection::Retain } else { Protection::Pause };
        apply(metadata, attempt, protection, deletion_guards);
    }
}

/// An annotation in the right form wins over the attempt.
pub(crate) fn apply(metadata: &mut Meta, attempt: &Attempt, protection: Protection, deletion_guards: bool) {
    let (key, value) = protection.form();
    if (deletion_guards || protection != Protection::Retain)
        && metadata.annotations.get(key).is_none_or(String::is_empty)
    {
        metadata.annotations.insert(key.to_owned(), value.to_owned());
    }
    warn(metadata, attempt.to_string());
}

pub(crate) fn warn(metadata: &mut Meta, text: String) {
    let number = metadata.annotations.keys().filter(|key| key.starts_with(WARNING)).count();
    metadata.annotations.insert(format!("{WARNING}{number}"), text);
}

/// Whether the annotations of a route keep its rules and records as they are.
pub(crate) fn is_frozen<'a>(annotation: impl Fn(&'static str) -> Option<&'a str>) -> bool {
    annotation(names::PAUSED) == Some("true") || policy::forbids_writes(annotation(names::MANAGEMENT_POLICY))
}

/// Whether a route has a management policy that forbids writes.
pub(crate) fn is_observed(route: &Resource) -> bool {
    policy::forbids_writes(route.annotation(names::MANAGEMENT_POLICY))
}
