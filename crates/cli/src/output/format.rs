//! Serializes command output as JSON or YAML, for `-o json` and `-o yaml`.

use anyhow::Context;
use serde_json::Value;

/// The separator that starts each document in a YAML stream.
const DOCUMENT: &str = "---\n";

/// The output format of a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Format {
    /// Human-readable text
    Text,
    /// One JSON document
    Json,
}

/// Formats a value as indented JSON.
pub fn json(value: &Value) -> String {
    format!("{value:#}\n")
}

/// Formats a value as a YAML document.
pub fn yaml(value: &Value) -> anyhow::Result<String> {
    serde_saphyr::to_string(value)
        .context("cannot format the output as YAML: use -o json, and please report this")
}

/// Formats a value as the next document of a YAML stream, with a leading separator.
pub(crate) fn next_yaml(value: &Value) -> anyhow::Result<String> {
    Ok(format!("{DOCUMENT}{}", yaml(value)?))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn yaml_says_what_json_says() {
        let value = json!({
            "version": 1, "none": null, "empty": [], "no members": {}, "text": "(known after apply)",
            "list": [{"a": "yes", "b": "1", "c": "null", "d": true}, "a: b", "- x", "# y", "two\nlines", " led", "\u{1b}[2J"],
        });
        let text = yaml(&value).unwrap();
        let back: Value = serde_saphyr::from_str(&text).unwrap();
        assert_eq!(back, value, "{text}");
        assert!(!text.contains('\u{1b}'), "{text}");
        let stream = next_yaml(&value).unwrap() + &next_yaml(&json!({"b": 2})).unwrap();
        let back: Vec<Value> = serde_saphyr::from_multiple(&stream).unwrap();
        assert_eq!(back, [value, json!({"b": 2})]);
    }
}
