//! Formats values as the YAML of a manifest: on one line if they are short, and otherwise as a block.

use resources::predict::shown_value;
use serde_json::Value;
use serde_saphyr::FlowSeq;

use crate::output::terminal::{harmless, width};

/// The widest list or object that stays on one line. The rest of the line is for its name and indentation.
pub(super) const INLINE_MAX: usize = 60;

/// Formats a value on one line, in a form that is safe to print.
pub(super) fn inline(value: &Value) -> String {
    let value = shown_value(value);
    let text = match &value {
        Value::Null => "(not set)".to_owned(),
        Value::Object(_) => {
            let members = members(&value).map(|(name, member)| format!("{}: {}", key(name), nested(member)));
            format!("{{{}}}", Vec::from_iter(members).join(", "))
        }
        Value::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(nested)).join(", ")),
        scalar => serialized(scalar).unwrap_or_else(|| scalar.to_string()),
    };
    harmless(&text).into_owned()
}

/// Inside a list or an object, a comma or a bracket needs quotes too.
fn nested(item: &Value) -> String {
    let listed = if item.is_string() { serialized(&FlowSeq([item])) } else { None };
    let text = listed.as_deref().and_then(|text| text.strip_prefix('[')?.strip_suffix(']'));
    text.map_or_else(|| inline(item), str::to_owned)
}

fn serialized(value: &impl serde::Serialize) -> Option<String> {
    let options = serde_saphyr::ser_options! { prefer_block_scalars: false };
    let text = serde_saphyr::to_string_with_options(value, options).ok()?;
    Some(text.trim_end_matches('\n').to_owned())
}

fn key(name: &str) -> String {
    nested(&name.into())
}

/// The members of an object, with its name first.
pub(super) fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    let mut members = Vec::from_iter(object.as_object().into_iter().flatten());
    members.sort_by_key(|(name, _)| *name != "name");
    members.into_iter()
}

/// Formats a field. `sign` takes the place of the dash before each entry of a list, because in a plan a dash is a removal.
pub(super) fn field(name: &str, value: &Value, sign: char) -> Vec<String> {
    let (name, text) = (harmless(name), inline(value));
    if width(&text) <= INLINE_MAX {
        return vec![format!("{name}: {text}")];
    }
    let below: Vec<String> = match value {
        Value::Object(_) => members(value).flat_map(|(name, member)| field(name, member, sign)).collect(),
        Value::Array(items) => items.iter().flat_map(|item| entry(item, sign)).collect(),
        _ => return vec![format!("{name}: {text}")],
    };
    std::iter::once(format!("{name}:")).chain(below.iter().map(|line| format!("  {line}"))).collect()
}

/// Formats an entry of a list, after its sign.
pub(super) fn entry(value: &Value, sign: char) -> Vec<String> {
    let text = inline(value);
    if !value.is_object() || width(&text) <= INLINE_MAX {
        return vec![format!("{sign} {text}")];
    }
    let lines = members(value).flat_map(|(name, member)| field(name, member, sign));
    lines.enumerate().map(|(at, line)| format!("{} {line}", if at == 0 { sign } else { ' ' })).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_line_reads_back_as_its_value() {
        for value in [
            json!("300"),
            json!("a: b # c"),
            json!("two\nlines"),
            json!(["a, b", "[c]", "true", 1, { "everyone": {} }]),
            json!({ "name": "x", "a b": "c, d", "e": ["f}"] }),
        ] {
            let text = inline(&value);
            assert_eq!(serde_saphyr::from_str::<Value>(&text).unwrap(), value, "{text}");
            assert!(!text.contains('\n'), "{text}");
        }
    }
}
