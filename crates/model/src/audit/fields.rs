//! Formats the old and new values of changed fields as one line of bounded length, without credentials.

use std::collections::BTreeSet;

use kinds::hooks::header_credentials;
use kinds::json::as_items;
use kinds::listing::abridged;
use serde_json::Value;

use super::lists::ListDifference;
use crate::limits::{CHANGE_VALUE_BYTES_MAX, CHANGED_VALUES_MAX};
use crate::{FieldDiff, HIDDEN, shortened};

/// The changed fields of one object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fields {
    /// The names of the fields.
    pub names: Vec<String>,
    /// The values, such as `ttl: 120 -> 1; proxied: false -> true`. A missing value is shown as `null`.
    pub text: String,
}

impl Fields {
    /// Formats `(field, old, new)` triples, and omits those whose value is unchanged or empty on both sides.
    pub fn of<'v>(values: impl IntoIterator<Item = (&'v str, &'v Value, &'v Value)>) -> Self {
        let (mut names, mut changes) = (Vec::new(), Vec::new());
        for (name, from, to) in values {
            if from == to || is_empty(from) && is_empty(to) {
                continue;
            }
            names.push(name.to_owned());
            if has_objects(from) || has_objects(to) || share_an_entry(from, to) {
                changes.extend(changed_entries(name, as_items(from), as_items(to)));
            } else {
                changes.push((name.to_owned(), from, to));
            }
        }
        let line = |(name, from, to): &(String, &Value, &Value)| {
            let (mut from, mut to) = ((*from).clone(), (*to).clone());
            header_credentials::hide_in_change(name, &mut from, &mut to);
            format!("{name}: {} -> {}", shown(&from), shown(&to))
        };
        Self { names, text: abridged(changes.iter().map(line), CHANGED_VALUES_MAX, "; ") }
    }

    pub fn of_diffs(diffs: &[FieldDiff]) -> Self {
        Self::of(diffs.iter().map(|diff| (diff.field, &diff.from, &diff.to)))
    }
}

fn is_empty(value: &Value) -> bool {
    value.is_null() || value.as_str() == Some("") || value.as_array().is_some_and(Vec::is_empty)
}

fn has_objects(value: &Value) -> bool {
    as_items(value).iter().any(Value::is_object)
}

fn share_an_entry(from: &Value, to: &Value) -> bool {
    !ListDifference::of(as_items(from), as_items(to)).common.is_empty()
}

/// Returns the entries that only one of two lists has, by position. Showing whole lists would cut off the one rule that
/// changed among hundreds. If only the order differs, returns the entries that moved.
fn changed_entries<'v>(
    name: &str,
    from: &'v [Value],
    to: &'v [Value],
) -> Vec<(String, &'v Value, &'v Value)> {
    let ListDifference { removed, added, .. } = ListDifference::of(from, to);
    let is_reordered = removed.is_empty() && added.is_empty();
    let entry = |list: &'v [Value], position: usize, differing: &BTreeSet<usize>| match list.get(position) {
        Some(entry) if is_reordered || differing.contains(&position) => entry,
        _ => &Value::Null,
    };
    (0..from.len().max(to.len()))
        .map(|position| (position, entry(from, position, &removed), entry(to, position, &added)))
        .filter(|(_, from, to)| from != to)
        .map(|(position, from, to)| (format!("{name}[{position}]"), from, to))
        .collect()
}

fn shown(value: &Value) -> String {
    bounded(&without_credentials(&value.to_string()))
}

/// Truncates text that comes from a user or from Cloudflare.
pub fn bounded(text: &str) -> String {
    shortened(text, CHANGE_VALUE_BYTES_MAX)
}

/// Hides the user name and password of every URL in JSON text. A tunnel rule's origin can contain them.
fn without_credentials(text: &str) -> String {
    let mut pieces = text.split("://");
    let mut safe = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let authority = &piece[..piece.find(['/', '"', ' ']).unwrap_or(piece.len())];
        safe.push_str("://");
        match authority.rfind('@') {
            Some(at) => safe.extend([HIDDEN, &piece[at..]]),
            None => safe.push_str(piece),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn text(from: &Value, to: &Value) -> String {
        Fields::of([("f", from, to)]).text
    }

    #[test]
    fn a_long_list_shows_only_the_entries_that_changed() {
        let rules: Vec<Value> = (0..500).map(|n| json!({ "n": n })).collect();
        let changed = |edit: fn(&mut Vec<Value>)| {
            let mut edited = rules.clone();
            edit(&mut edited);
            text(&json!(rules), &json!(edited))
        };
        assert_eq!(changed(|list| list[400] = json!({ "n": -1 })), r#"f[400]: {"n":400} -> {"n":-1}"#);
        assert_eq!(changed(|list| drop(list.remove(3))), r#"f[3]: {"n":3} -> null"#);
        assert_eq!(changed(|list| list.swap(0, 1)), r#"f[0]: {"n":0} -> {"n":1}; f[1]: {"n":1} -> {"n":0}"#);
        assert_eq!(text(&json!(["a", "b"]), &json!(["a", "c"])), r#"f[1]: "b" -> "c""#);
        assert!(changed(Vec::clear).ends_with(&format!("; and {} more", 500 - CHANGED_VALUES_MAX)));
    }

    #[test]
    fn a_long_value_is_truncated() {
        let line = text(&Value::Null, &json!("é".repeat(5_000)));
        assert!(line.len() <= "f: null -> ".len() + CHANGE_VALUE_BYTES_MAX && line.ends_with('…'), "{line}");
    }

    #[test]
    fn credentials_in_a_url_are_hidden() {
        assert_eq!(
            text(&json!("https://user:p@ss@origin:8443/a@b"), &json!("https://origin mail@example.com")),
            r#"f: "https://(hidden)@origin:8443/a@b" -> "https://origin mail@example.com""#
        );
    }
}
