//! Derives the desired state of a Cloudflare object from a spec.

use std::collections::BTreeMap;

use kinds::Kind;
use kinds::table::{Parents, SpecError};
use kinds::upload::Upload;
use serde_json::Value;

/// The desired state of a Cloudflare object, derived from the resource's spec.
#[derive(Clone, Debug, PartialEq)]
pub struct Desired {
    /// The body of a create request.
    pub body: Value,
    /// The canonical form of the body, used for comparisons.
    pub canonical: Value,
    /// The rendered key.
    pub key: String,
    /// The parts of the key, used to look up the object.
    pub key_parts: BTreeMap<&'static str, String>,
    /// The rendered part of the key that an adoption must match.
    pub loose_key: String,
    /// Whether Cloudflare rejects a second object with this key.
    pub rejects_duplicates: bool,
    /// The content, for a kind that is uploaded. Deleting the object does not need it.
    pub upload: Option<Box<Upload>>,
    /// Whether a record's content is a placeholder for the value of a Secret that a dry run may not read.
    pub has_assumed_content: bool,
}

impl Desired {
    /// Derives everything except an upload's content from a spec.
    pub fn of(kind: &Kind, spec: &Value, parents: &Parents<'_>) -> Result<Self, SpecError> {
        Self::of_body(kind, (kind.hooks.conversion.body)(spec, parents)?, parents)
    }

    /// The same from the body of a request.
    pub(crate) fn of_body(kind: &Kind, body: Value, parents: &Parents<'_>) -> Result<Self, SpecError> {
        let hooks = &kind.hooks;
        let canonical = (hooks.conversion.canonical)(&body, parents);
        (hooks.checks.refused)(&canonical, parents).map_or(Ok(()), Err)?;
        let key_parts = (hooks.conversion.key)(&canonical);
        let (key, loose_key) =
            (render_key(&key_parts), render_key(&(hooks.conversion.loose_key)(&canonical)));
        let rejects_duplicates = (hooks.adoption.rejects_duplicates)(&canonical);
        Ok(Self {
            body,
            canonical,
            key,
            key_parts,
            loose_key,
            rejects_duplicates,
            upload: None,
            has_assumed_content: false,
        })
    }
}

/// Renders a key for use in annotations, messages and maps: `content=192.0.2.1 name=www.example.com type=A`.
#[must_use]
pub fn render_key(key: &BTreeMap<&'static str, String>) -> String {
    key.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}
