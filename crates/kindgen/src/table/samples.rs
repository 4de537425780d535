//! The samples of a kind table, and what the generated tests change in them.

use serde::Deserialize;
use serde_json::{Map, Value};

/// A manifest that works.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sample {
    /// `metadata.name`.
    pub name: String,
    /// The token Secret and its namespace come before it.
    #[serde(default)]
    pub secret: bool,
    /// It needs a paid plan, so it is only on the reference page.
    #[serde(default)]
    pub paid: bool,
    /// YAML of other objects that it needs, such as a ConfigMap.
    pub requires: Option<String>,
    /// The spec.
    pub spec: Map<String, Value>,
}

/// The facts for the stock scenarios that do not follow from the rest of the table.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenarios {
    /// The sandbox's name for the kind's objects.
    pub product: String,
    /// Commands that create what the edit needs.
    #[serde(default)]
    pub setup: Vec<String>,
    /// A merge patch for the spec of the last sample. A kind that is never updated has none.
    #[serde(default)]
    pub edit: Map<String, Value>,
    /// Fields of Cloudflare's object before the edit. By default, the sample's values of the edited fields.
    pub before: Option<Map<String, Value>>,
    /// The same fields after the edit. By default, the values of the edit.
    pub after: Option<Map<String, Value>>,
}

/// The changes that make a sample harmless in a production account.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Selftest {
    /// The sample's name, if it is not the last one.
    pub sample: Option<String>,
    /// The kind whose test object this one uses, other than its parent.
    pub needs: Option<String>,
    /// Whether the object belongs to a paid product, so that it is created only on request.
    #[serde(default)]
    pub billed: bool,
    /// Fields that replace the sample's.
    #[serde(default)]
    pub spec: Map<String, Value>,
    /// The sample's fields to leave out.
    #[serde(default)]
    pub without: Vec<String>,
    /// The fields to edit, instead of those of [`Scenarios::edit`].
    pub edit: Option<Map<String, Value>>,
}

/// An edit of a sample that the API server must reject.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Invalid {
    /// The sample's name, if it is not the last one.
    pub sample: Option<String>,
    /// A merge patch for the spec. It is JSON because TOML has no null.
    pub patch: String,
    /// A part of the error message.
    pub message: String,
}
