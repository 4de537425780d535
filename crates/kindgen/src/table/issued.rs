//! The `[issued]` section of a kind table.

use serde::Deserialize;

/// A Secret that kflare keeps for each resource.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Issued {
    /// The spec field, an object with `name`.
    pub field: String,
    /// The key of the Secret's data.
    pub key: String,
    /// Path template of the read that gives the value.
    pub path: String,
    /// The member of the response that holds the value, if the response is the object.
    pub member: Option<String>,
    /// A second key of the Secret's data, for the object's ID.
    pub id_key: Option<String>,
    /// The status field that records the Secret's name.
    pub status: String,
    /// The reason when a Secret of that name is not ours.
    pub conflict: String,
    /// Set if the value cannot be read again. `path` then rotates it.
    pub once: Option<Once>,
}

/// A secret that only a create or a rotation returns.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Once {
    /// The location of the value for `id_key` in the object.
    pub id: String,
    /// The location of the number that each rotation raises.
    pub version: String,
    /// The location of the previous secret's expiry time in a rotation's request.
    pub overlap: String,
    /// Path template of the POST that extends the object's life.
    pub renew: String,
    /// The location of the object's expiry time.
    pub expires: String,
    /// The location of the object's lifetime.
    pub lifetime: String,
}
