//! Finds the variables that a tool such as Flux, Helm, envsubst or sed fills in. The export would keep them as they are.

use serde_json::Value;

/// What surrounds the name of a variable: for a shell, Kubernetes, Windows, sed, and a reader of an example.
const DELIMITERS: [(&str, &str); 7] =
    [("$", ""), ("$(", ")"), ("%", "%"), ("__", "__"), ("@", "@"), ("#{", "}"), ("<", ">")];

/// The length of the shortest name. Two characters between percent signs are the escapes of a URL.
const NAME_LENGTH_MIN: usize = 3;

/// Returns true if a text other than a path has a variable.
pub(super) fn is_in(text: &str) -> bool {
    has_variable(text, |character| character.is_ascii_alphanumeric() || "_-.".contains(character))
}

/// Returns true if a rule's path has a variable. A regular expression has a use for each delimiter, so only names in
/// capitals count.
pub(super) fn is_in_path(path: &str) -> bool {
    has_variable(path, |character| {
        character.is_ascii_uppercase() || character.is_ascii_digit() || character == '_'
    })
}

/// Returns true if any text in a value has a variable.
pub(super) fn is_in_value(value: &Value) -> bool {
    match value {
        Value::String(text) => is_in(text),
        Value::Array(items) => items.iter().any(is_in_value),
        Value::Object(members) => members.values().any(is_in_value),
        _ => false,
    }
}

fn has_variable(text: &str, is_of_name: fn(char) -> bool) -> bool {
    let is_variable = |at: usize, (open, close): (&str, &str)| {
        let (before, rest) = (&text[..at], &text[at + open.len()..]);
        // These start an escaped character or a named group of a regular expression.
        if ["\\", "(?P", "(?"].iter().any(|start| before.ends_with(start)) {
            return false;
        }
        if !rest.starts_with(|first: char| first.is_ascii_alphabetic() && is_of_name(first)) {
            return false;
        }
        close.is_empty()
            || rest
                .split_once(close)
                .is_some_and(|(name, _)| name.len() >= NAME_LENGTH_MIN && name.chars().all(is_of_name))
    };
    ["${", "{{", "{%"].iter().any(|start| text.contains(start))
        || DELIMITERS.into_iter().any(|pair| text.match_indices(pair.0).any(|(at, _)| is_variable(at, pair)))
}
