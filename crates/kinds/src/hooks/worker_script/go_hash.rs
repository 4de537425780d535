//! Computes the `appliedHash` that the Go kflare stores after an upload, so that its Workers are not uploaded again.

use std::fmt::Write as _;

use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::json::{items, present, text};
use crate::table::Source;
use crate::upload::{File, Inputs};

/// Returns the hash, or `None` if the spec uses something that the Go kflare cannot upload.
pub(super) fn of(spec: &Value, files: &[File], metadata: &Value, inputs: &Inputs) -> Option<String> {
    let newer =
        ["observability", "logpush", "migrations", "mainModule"].iter().find_map(|name| present(spec, name));
    let ([script], None) = (files, newer) else { return None };
    let flags = items(spec, "compatibilityFlags").iter().filter_map(Value::as_str);
    let mut lines = format!(
        "script={}\nformat={}\ncompatibilityDate={}\ncompatibilityFlags=[{}]\n",
        quote(&script.bytes),
        quote(text(spec, "format")),
        quote(text(spec, "compatibilityDate")),
        flags.map(quote).collect::<Vec<_>>().join(" "),
    );
    for binding in items(spec, "bindings") {
        let sent = items(metadata, "bindings").iter().find(|sent| sent["name"] == binding["name"])?;
        let (kind, value) = match text(sent, "type") {
            _ if binding.get("raw").is_some() => return None,
            "plain_text" => ("plainText", text(sent, "text").to_owned()),
            "kv_namespace" => ("kvNamespace", text(sent, "namespace_id").to_owned()),
            "r2_bucket" if sent.get("jurisdiction").is_none() => {
                ("r2Bucket", text(sent, "bucket_name").to_owned())
            }
            "secret_text" => {
                let selector = &binding["secretKeyRef"];
                let secret = inputs.get(&(Source::Secret, text(selector, "name").to_owned()))?;
                (
                    "secretText",
                    format!(
                        "{}/{}/{}",
                        secret.metadata.uid,
                        secret.metadata.resource_version,
                        text(selector, "key")
                    ),
                )
            }
            _ => return None,
        };
        let name = quote(text(binding, "name"));
        let _ = writeln!(lines, "binding={name} type={} value={}", quote(kind), quote(value));
    }
    Some(hex::encode(Sha256::digest(lines)))
}

/// Quotes text as Go's `strconv.Quote` does.
fn quote(text: impl AsRef<[u8]>) -> String {
    let mut quoted = String::from('"');
    for chunk in text.as_ref().utf8_chunks() {
        for character in chunk.valid().chars() {
            let code = u32::from(character);
            let _ = match character {
                '"' | '\\' => write!(quoted, "\\{character}"),
                '\x07'..='\r' => write!(quoted, "\\{}", char::from(b"abtnvfr"[code as usize - 7])),
                ' '..='~' => write!(quoted, "{character}"),
                '\0'..='\x7f' => write!(quoted, "\\x{code:02x}"),
                _ if crate::cloudflared::is_printable(character) => write!(quoted, "{character}"),
                '\u{80}'..='\u{ffff}' => write!(quoted, "\\u{code:04x}"),
                _ => write!(quoted, "\\U{code:08x}"),
            };
        }
        for byte in chunk.invalid() {
            let _ = write!(quoted, "\\x{byte:02x}");
        }
    }
    quoted + "\""
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_quoted_as_in_go() {
        let text = "a\"\\\x07\x08\t\n\x0b\x0c\r\0\x1b\x7f' é\u{301}\u{a0}\u{ad}\u{2028}\u{feff}😀\u{e0001}";
        let expected = "\"a\\\"\\\\\\a\\b\\t\\n\\v\\f\\r\\x00\\x1b\\x7f' é\u{301}\\u00a0\\u00ad\\u2028\\ufeff😀\\U000e0001\"";
        assert_eq!(quote(text), expected);
        assert_eq!(quote(b"\xff\xc3a"), r#""\xff\xc3a""#);
    }
}
