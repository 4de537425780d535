//! Serialises JSON values as YAML or JSON. Their keys are sorted, as the tools of Kubernetes write them.

use serde::Serialize;
use serde_json::{Value, json};

pub(crate) fn document(value: &impl Serialize) -> String {
    // A folded description would change in every line after an edit.
    let options = serde_saphyr::ser_options! { compact_list_indent: true, folded_wrap_chars: usize::MAX };
    serde_saphyr::to_string_with_options(value, options).expect("JSON values have a form in YAML")
}

/// Writes the members of an object in the order given, for manifests that people read. Other members follow.
pub(crate) fn ordered(value: &Value, order: &[&str]) -> String {
    let mut members = Vec::from_iter(value.as_object().into_iter().flatten());
    members.sort_by_key(|(name, _)| order.iter().position(|known| known == name).unwrap_or(order.len()));
    members.into_iter().map(|(name, value)| document(&json!({ name: value }))).collect()
}

/// JSON with a final newline. It is on one line, because reviewers read the YAML of the same CRD.
pub(crate) fn json(value: &Value) -> String {
    format!("{value}\n")
}
