//! Formats a manifest as YAML that kubectl, kustomize and Flux read back unchanged.

use serde::{Serialize, Serializer};
use serde_json::Value;
use serde_saphyr::{DoubleQuoted, LitStr};

use crate::manifest::{self, scalar};
use crate::output::terminal::is_terminal_control;

/// The annotation that turns off Flux's variable substitution, which replaces `${NAME}` and shortens `$$` to `$`.
const SUBSTITUTE: &str = "kustomize.toolkit.fluxcd.io/substitute";

/// Formats one document, with its separator.
pub(super) fn document(object: &Value) -> Result<String, String> {
    let (json, object) = (object.to_string(), &mut object.clone());
    if json.contains("${") || json.contains("$$") {
        object["metadata"]["annotations"][SUBSTITUTE] = "disabled".into();
    }
    // kustomize converts to JSON and reads that as YAML, so it rejects or changes these even if they are escaped.
    let is_unreadable = |c: &char| matches!(c, '\u{7f}'..='\u{9f}' | '\u{fffe}' | '\u{ffff}');
    if let Some(c) = json.chars().find(is_unreadable) {
        return Err(format!("it contains the character U+{:04X}, which kustomize cannot read", u32::from(c)));
    }
    let is_same =
        |text: &String| manifest::parse("", text).is_ok_and(|it| it.len() == 1 && it[0].object == *object);
    let text = |has_blocks| {
        let options = serde_saphyr::ser_options! { prefer_block_scalars: false };
        let text =
            serde_saphyr::to_string_with_options(&Styled { value: object, has_blocks }, options).ok()?;
        Some(format!("---\n{text}")).filter(is_same)
    };
    text(true)
        .or_else(|| text(false))
        .ok_or_else(|| "kubectl would read one of its values differently".to_owned())
}

/// Whether text has no characters that are invisible or that YAML treats specially, besides line breaks and tabs.
pub(super) fn is_printable(text: &str) -> bool {
    text.chars().all(|c| {
        matches!(c, '\n' | '\r' | '\t')
            || !is_terminal_control(c) && !matches!(c, '\u{feff}' | '\u{fffe}' | '\u{ffff}')
    })
}

/// A value whose strings are quoted wherever any YAML version could read them as something else.
struct Styled<'v> {
    value: &'v Value,
    /// Whether text of several lines is written as a block.
    has_blocks: bool,
}

impl Serialize for Styled<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let styled = |value| Styled { value, has_blocks: self.has_blocks };
        match self.value {
            Value::String(text) if self.has_blocks && is_block(text) => LitStr(text).serialize(serializer),
            Value::String(text) => Text(text).serialize(serializer),
            Value::Array(items) => serializer.collect_seq(items.iter().map(styled)),
            Value::Object(members) => {
                serializer.collect_map(members.iter().map(|(key, it)| (Text(key), styled(it))))
            }
            other => other.serialize(serializer),
        }
    }
}

fn is_block(text: &str) -> bool {
    text.contains('\n')
        && is_printable(text)
        && !text.contains('\r')
        && !text.starts_with(char::is_whitespace)
}

struct Text<'t>(&'t str);

impl Serialize for Text<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // A leading digit could start a number or a date, which kustomize rewrites.
        let is_plain = self.0.starts_with(|c: char| c.is_ascii_alphabetic() || "_/(".contains(c))
            && self.0.chars().all(|c| matches!(c, ' '..='~'))
            && scalar::resolve(self.0).is_some_and(|value| value.is_string());
        if is_plain { serializer.serialize_str(self.0) } else { DoubleQuoted(self.0).serialize(serializer) }
    }
}
