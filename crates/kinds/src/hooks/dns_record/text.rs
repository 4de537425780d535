//! Parses, quotes and normalizes TXT values. Cloudflare splits a long value into `"first 255 bytes" "rest"`, and users
//! may write either form, so both must compare equal. Also used for quoted values in CAA, NAPTR, URI and HTTPS records.

/// Maximum length of one TXT string in bytes (RFC 1035, 3.3).
const STRING_BYTES_MAX: usize = 255;
/// Maximum size of a record in wire format, including length octets (Cloudflare error 9015).
pub(super) const WIRE_BYTES_MAX: usize = 4096;

/// An invalid TXT value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum TextError {
    /// The value is empty.
    #[error("is empty; write the record's text")]
    Empty,
    /// The value starts with a quote but is not a valid sequence of quoted strings.
    #[error(
        "starts with a quote but is not a list of quoted strings; put every string in quotes and a backslash before \
         each quote or backslash inside them"
    )]
    Quotes,
    /// The value has a control character outside quotes, usually the final newline of a YAML block scalar.
    #[error(
        "contains a line break or another control character; write the text on one line (YAML: `>-`), or in quotes \
         with the character as \\010"
    )]
    Control,
    /// The value exceeds the maximum record size.
    #[error(
        "is {0} bytes in DNS wire format, but the limit is {WIRE_BYTES_MAX} (Cloudflare: 9015); shorten it"
    )]
    TooLong(usize),
}

/// Normalizes a value to plain text, without splits, quotes or escapes. To keep this idempotent, text that would parse
/// as quoted, or that is not UTF-8, keeps one pair of quotes and its escapes.
pub(super) fn canonical(content: &str) -> String {
    let Some(strings) = strings(content) else { return content.to_owned() };
    let bytes = strings.concat();
    match String::from_utf8(bytes) {
        Ok(plain) if self::strings(&plain).is_none() => plain,
        Ok(ambiguous) => quoted(ambiguous.as_bytes(), usize::MAX),
        Err(error) => quoted(error.as_bytes(), usize::MAX),
    }
}

/// Returns the value to send, which is always quoted. Cloudflare preserves quoted input, but does not document how it
/// escapes or splits unquoted input, and its dashboard warns about it. Separate quoted strings stay separate, because
/// some consumers treat them as a list.
pub(super) fn outgoing(written: &str) -> Result<String, TextError> {
    if written.is_empty() {
        return Err(TextError::Empty);
    }
    let strings = match strings(written) {
        Some(strings) => strings,
        None if written.trim_ascii_start().starts_with('"') => return Err(TextError::Quotes),
        None if written.contains(char::is_control) => return Err(TextError::Control),
        None => vec![written.as_bytes().to_vec()],
    };
    within_wire_limit(&strings)?;
    let quoted: Vec<String> = strings.iter().map(|string| quoted(string, STRING_BYTES_MAX)).collect();
    Ok(quoted.join(" "))
}

/// Returns the value for a spec: plain text, unless it needs quotes or its strings may be a list, as in DNS-SD. Strings
/// are joined if only their length split them, or if a version tag shows SPF, DKIM or the like, whose readers join them.
pub(super) fn exported(content: &str) -> String {
    let (plain, strings) = (canonical(content), strings(content).unwrap_or_default());
    if !plain.starts_with("v=") && strings.iter().rev().skip(1).any(|it| it.len() < STRING_BYTES_MAX) {
        return Vec::from_iter(strings.iter().map(|it| quoted(it, usize::MAX))).join(" ");
    }
    if outgoing(&plain).is_ok() { plain } else { quoted(plain.as_bytes(), usize::MAX) }
}

fn within_wire_limit(strings: &[impl AsRef<[u8]>]) -> Result<(), TextError> {
    let wire = |bytes: usize| bytes + bytes.div_ceil(STRING_BYTES_MAX).max(1);
    let total = strings.iter().map(|string| wire(string.as_ref().len())).sum();
    if total > WIRE_BYTES_MAX { Err(TextError::TooLong(total)) } else { Ok(()) }
}

/// Parses a sequence of quoted strings with zone file escapes (RFC 1035, 5.1: `\X` is X, `\DDD` is the byte with that
/// number). Returns `None` for any other input.
fn strings(text: &str) -> Option<Vec<Vec<u8>>> {
    let mut rest = text.trim_ascii().as_bytes();
    let mut strings = Vec::new();
    while !rest.is_empty() {
        let (string, after) = string(rest)?;
        strings.push(string);
        rest = after.trim_ascii_start();
    }
    (!strings.is_empty()).then_some(strings)
}

/// Unescapes the content of a quoted string. Returns `None` if an escape is invalid.
pub(super) fn unescaped(inside: &str) -> Option<Vec<u8>> {
    match string(format!("\"{inside}\"").as_bytes())? {
        (bytes, []) => Some(bytes),
        _ => None,
    }
}

// One quoted string at the front, and what comes after it.
fn string(text: &[u8]) -> Option<(Vec<u8>, &[u8])> {
    let mut rest = text.strip_prefix(b"\"")?;
    let mut bytes = Vec::new();
    loop {
        rest = match rest {
            [b'"', after @ ..] => return Some((bytes, after)),
            [b'\\', digit, ..] if digit.is_ascii_digit() => {
                let (digits, after) = rest[1..].split_first_chunk::<3>()?;
                bytes.push(str::from_utf8(digits).ok()?.parse().ok()?);
                after
            }
            [b'\\', byte, after @ ..] => {
                bytes.push(*byte);
                after
            }
            [] | [b'\\'] => return None,
            [byte, after @ ..] => {
                bytes.push(*byte);
                after
            }
        };
    }
}

/// The quoted form, in strings of at most `most` bytes that never split a character.
pub(super) fn quoted(bytes: &[u8], most: usize) -> String {
    let mut strings = String::from('"');
    let mut held = 0;
    let mut put = |size: usize, write: &dyn Fn(&mut String)| {
        if held + size > most {
            strings.push_str("\" \"");
            held = 0;
        }
        held += size;
        write(&mut strings);
    };
    for chunk in bytes.utf8_chunks() {
        for character in chunk.valid().chars() {
            put(character.len_utf8(), &|strings| match character {
                '"' | '\\' => strings.extend(['\\', character]),
                _ if character.is_ascii_control() => push_number(strings, character as u32),
                _ => strings.push(character),
            });
        }
        for byte in chunk.invalid() {
            put(1, &|strings| push_number(strings, u32::from(*byte)));
        }
    }
    strings.push('"');
    strings
}

fn push_number(strings: &mut String, byte: u32) {
    strings.push_str(&format!("\\{byte:03}"));
}

#[cfg(test)]
mod tests {
    use super::*;

    /// As Cloudflare stores a text that came without quotes.
    fn stored(plain: &str) -> String {
        quoted(plain.as_bytes(), STRING_BYTES_MAX)
    }

    #[test]
    fn a_value_is_the_same_however_it_is_split() {
        for bytes in [1, 254, 255, 256, 510, 511, 2048] {
            let plain = "A".repeat(bytes);
            assert_eq!(outgoing(&plain), Ok(stored(&plain)), "{bytes}");
            assert_eq!(canonical(&stored(&plain)), plain, "{bytes}");
            let (front, back) = plain.split_at(bytes / 3);
            assert_eq!(canonical(&format!("\"{front}\" \"{back}\"")), plain, "{bytes}, the user's own split");
            assert_eq!(canonical(&format!(" \"{front}\"\n\"{back}\"\n")), plain, "{bytes}, on two lines");
        }
        assert_eq!(stored(&"A".repeat(256)), format!("\"{}\" \"A\"", "A".repeat(255)));
    }

    #[test]
    fn a_character_across_byte_255_is_neither_torn_nor_lost() {
        for before in [253, 254, 255] {
            let plain = format!("{}é{}", "A".repeat(before), "B".repeat(10));
            let sent = outgoing(&plain);
            assert!(
                sent.as_deref().is_ok_and(|sent| sent.starts_with('"')),
                "we split it ourselves: {sent:?}"
            );
            assert_eq!(sent.map(|sent| canonical(&sent)), Ok(plain.clone()));
            let torn = format!("\"{}\\195\" \"\\169{}\"", "A".repeat(before), "B".repeat(10));
            assert_eq!(canonical(&torn), plain, "split between the two bytes of the character");
        }
    }

    #[test]
    fn escapes_are_undone_once() {
        for (content, expected) in [
            (r#""say \"hi\"""#, r#"say "hi""#),
            (r#""a\\b""#, r"a\b"),
            (r#""\065\066""#, "AB"),
            (r#""\;""#, ";"),
            (r#""""#, ""),
            (r#""a""b""#, "ab"),
            (r"a\b", r"a\b"),
            (r#"say "hi""#, r#"say "hi""#),
            (r#""open"#, r#""open"#),
            (r#""a" b"#, r#""a" b"#),
            (r#""\999""#, r#""\999""#),
            (r#""a\"#, r#""a\"#),
            (r#""\"quoted\"""#, r#""\"quoted\"""#),
            (r#""\255""#, r#""\255""#),
            (r#""\128\"\010é""#, r#""\128\"\010é""#),
        ] {
            assert_eq!(canonical(content), expected, "{content}");
            assert_eq!(canonical(expected), expected, "{content}: idempotent");
        }
    }

    #[test]
    fn content_is_sent_in_quotes() {
        for (written, expected) in [
            ("v=spf1 -all", r#""v=spf1 -all""#),
            ("grüße", r#""grüße""#),
            (r#"say "hi""#, r#""say \"hi\"""#),
            (r"a\b", r#""a\\b""#),
            (" outer ", r#"" outer ""#),
            (r#""one"  "two""#, r#""one" "two""#),
            ("\"one\"\n\"two\"\n", r#""one" "two""#),
            (r#""a\010b""#, r#""a\010b""#),
            (r#""""#, r#""""#),
        ] {
            assert_eq!(outgoing(written).as_deref(), Ok(expected), "{written:?}");
            assert_eq!(canonical(expected), canonical(written), "{written:?}");
        }
        let long = format!("\"{}\"", "A".repeat(256));
        assert_eq!(
            outgoing(&long),
            Ok(stored(&"A".repeat(256))),
            "an over-long string is split, not refused"
        );
    }

    #[test]
    fn what_can_never_be_a_value_says_why() {
        assert_eq!(outgoing(""), Err(TextError::Empty));
        for written in [r#""open"#, r#""a" b"#, r#"  "a" b"#] {
            assert_eq!(outgoing(written), Err(TextError::Quotes), "{written}");
        }
        for written in ["a\n", "a\tb", "a\u{7f}"] {
            assert_eq!(outgoing(written), Err(TextError::Control), "{written:?}");
        }
        // 4,080 bytes are 16 full strings, each with its length octet.
        assert!(outgoing(&"A".repeat(4080)).is_ok());
        assert_eq!(outgoing(&"A".repeat(4081)), Err(TextError::TooLong(4098)));
    }
}
