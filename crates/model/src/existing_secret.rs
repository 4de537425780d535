//! Defines what a reconcile knows about a Secret that kflare writes for a resource.

use std::collections::BTreeMap;

use cf_api::token::Secret;
use kinds::Resource;
use kinds::hash::short_hash;

/// An existing Secret with the name that a member uses for its issued secret. It may belong to another owner.
#[derive(Clone, Debug, PartialEq)]
pub struct ExistingSecret {
    /// The Secret's metadata. Spec and status are null.
    pub secret: Resource,
    /// The UIDs in the Secret's owner references, except its Namespace's.
    pub owners: Vec<String>,
    /// Whether its Namespace is an owner, so that the garbage collector leaves it.
    pub has_namespace_owner: bool,
    /// The value under the key that the kind specifies, if it is a well-formed token.
    pub value: Option<Secret>,
    /// The value under the kind's key for the object's ID.
    pub id: Option<String>,
    /// The [`Self::checksum`] of the value under each key.
    pub checksums: BTreeMap<String, String>,
    /// Whether its data cannot be changed.
    pub is_immutable: bool,
}

impl ExistingSecret {
    /// Returns a hash that shows whether a value was edited. The plain SHA-256 of a token is its S3 secret, which this hash
    /// does not reveal.
    #[must_use]
    pub fn checksum(value: &[u8]) -> String {
        short_hash([value])
    }
}
