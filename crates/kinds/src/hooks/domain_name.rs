//! Normalizes domain names to the form that Cloudflare stores: lowercase ASCII (punycode) without a trailing dot. Also
//! checks DNS length limits and resolves a record name relative to its zone.

/// Maximum number of octets in a label (RFC 1035, 2.3.4).
pub const LABEL_OCTETS_MAX: usize = 63;
/// Maximum number of characters in a name without its trailing dot: 255 octets on the wire (RFC 1035, 2.3.4) minus the
/// first length octet and the root.
pub const NAME_CHARACTERS_MAX: usize = 253;
/// Longest label that is converted with IDNA: 63 characters of up to 4 UTF-8 bytes each. A longer label can never be
/// valid and is only lowercased, which keeps hostile input cheap.
const LABEL_INPUT_BYTES_MAX: usize = 4 * LABEL_OCTETS_MAX;
/// Maximum number of input characters quoted in an error message.
const QUOTED_CHARACTERS_MAX: usize = 80;
/// The characters that IDNA reads as dots between labels (UTS #46, 2.3).
const DOTS: [char; 4] = ['.', '\u{3002}', '\u{FF0E}', '\u{FF61}'];
/// The record name for the zone apex, as in zone files.
const APEX: &str = "@";

/// An error from parsing a domain name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NameError {
    /// The name is empty, starts with a dot, or has two dots in a row.
    #[error("{0:?} has an empty label; remove the extra dot")]
    EmptyLabel(String),
    /// A label is too long.
    #[error(
        "the label {0:?} has more than {LABEL_OCTETS_MAX} characters (in punycode, if it is international); shorten it"
    )]
    LabelTooLong(String),
    /// The full name is too long.
    #[error("{0:?} has more than {NAME_CHARACTERS_MAX} characters together with its zone; shorten it")]
    TooLong(String),
    /// A label is not a valid internationalized name or not valid punycode.
    #[error(
        "the label {0:?} is not a valid international domain name (IDNA); check its spelling or its punycode"
    )]
    NotIdna(String),
    /// The name contains whitespace or a control character.
    #[error("{0:?} contains whitespace or a control character; remove it")]
    Space(String),
    /// An absolute name is outside the zone.
    #[error(
        "{name:?} is outside the zone {zone:?}; reference the Zone it belongs to, or remove the trailing dot to make it relative to {zone:?}"
    )]
    OutsideZone {
        /// The name as the user wrote it.
        name: String,
        /// The zone's name.
        zone: String,
    },
}

/// Normalizes a name for comparison. Never fails: a label that is not valid IDNA is only lowercased. Idempotent.
#[must_use]
pub fn canonical(name: &str) -> String {
    let labels: Vec<String> =
        labels(name).map(|label| ascii_label(label).unwrap_or_else(|_| label.to_ascii_lowercase())).collect();
    labels.join(".").trim_end_matches('.').to_owned()
}

/// Normalizes the host of a URL. Returns `None` if a URL parser could see another host in it, such as before a `#`.
pub(super) fn url_host(name: &str) -> Option<String> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"*-._".contains(&byte);
    Some(canonical(name)).filter(|host| host.bytes().all(is_plain))
}

/// Validates and normalizes a name.
///
/// # Errors
/// Returns the first problem that makes the name invalid.
pub fn parse(name: &str) -> Result<String, NameError> {
    let labels: Vec<String> = labels(name).map(ascii_label).collect::<Result<_, _>>()?;
    let joined = labels.join(".");
    let ascii = joined.strip_suffix('.').unwrap_or(&joined);
    for label in ascii.split('.') {
        if label.is_empty() {
            return Err(NameError::EmptyLabel(quoted(name)));
        }
        if label.len() > LABEL_OCTETS_MAX {
            return Err(NameError::LabelTooLong(quoted(label)));
        }
        if label.contains(|c: char| c.is_whitespace() || c.is_control()) {
            return Err(NameError::Space(quoted(name)));
        }
    }
    if ascii.len() > NAME_CHARACTERS_MAX {
        return Err(NameError::TooLong(quoted(ascii)));
    }
    Ok(ascii.to_owned())
}

/// Resolves a record name against a normalized zone name, as Cloudflare does. `@` is the zone apex. A name that ends in
/// the zone or in a dot is absolute. Any other name is relative, so `app.example.net` becomes
/// `app.example.net.example.com`.
///
/// # Errors
/// Fails if the full name is invalid or outside the zone.
pub fn in_zone(name: &str, zone: &str) -> Result<String, NameError> {
    if name == APEX {
        return Ok(zone.to_owned());
    }
    let inside = |full: &str| is_below(full, zone);
    if name.is_empty() {
        return Err(NameError::EmptyLabel(quoted(name)));
    }
    if name.ends_with(DOTS) {
        let absolute = canonical(name);
        return if inside(&absolute) {
            parse(name)
        } else {
            Err(NameError::OutsideZone { name: quoted(name), zone: zone.to_owned() })
        };
    }
    if inside(&canonical(name)) { parse(name) } else { parse(&format!("{name}.{zone}")) }
}

/// Whether a normalized hostname is the apex of a zone, or a subdomain of it.
#[must_use]
pub fn is_below(host: &str, zone: &str) -> bool {
    host.strip_suffix(zone).is_some_and(|rest| !zone.is_empty() && (rest.is_empty() || rest.ends_with('.')))
}

// Labels are converted one at a time. IDNA checks text direction across a whole name, which would reject `_dmarc` or
// `*` in a Hebrew zone although Cloudflare serves them.
fn labels(name: &str) -> impl Iterator<Item = &str> {
    name.split(DOTS)
}

fn ascii_label(label: &str) -> Result<String, NameError> {
    if label.len() > LABEL_INPUT_BYTES_MAX {
        return Err(NameError::LabelTooLong(quoted(label)));
    }
    idna::domain_to_ascii(label).map_err(|_| NameError::NotIdna(quoted(label)))
}

fn quoted(text: &str) -> String {
    text.chars().take(QUOTED_CHARACTERS_MAX).collect()
}

/// Whether a text matches a pattern of Access, in which each part may have one `*` that does not cross a separator.
#[must_use]
pub fn matches_pattern(pattern: &str, text: &str, separator: char) -> bool {
    let (patterns, parts) = (pattern.split(separator), text.split(separator));
    let matches = |(pattern, part): (&str, &str)| match pattern.split_once('*') {
        Some((start, end)) => part.strip_prefix(start).is_some_and(|rest| rest.ends_with(end)),
        None => pattern == part,
    };
    patterns.clone().count() == parts.clone().count() && patterns.zip(parts).all(matches)
}

#[cfg(test)]
mod tests {
    use super::*;

    const ZONE: &str = "example.com";

    #[test]
    fn case_and_final_dots_do_not_count() {
        for (written, expected) in [
            ("WWW.Example.COM.", "www.example.com"),
            ("www.example.com", "www.example.com"),
            ("*.Example.com", "*.example.com"),
            ("_DMARC.example.com", "_dmarc.example.com"),
            (".", ""),
            ("a..", "a"),
        ] {
            assert_eq!(canonical(written), expected, "{written}");
        }
    }

    #[test]
    fn unicode_and_punycode_are_one_name() {
        for written in
            ["bücher.müller.example", "BÜCHER.Müller.example.", "xn--bcher-kva.XN--mller-kva.example"]
        {
            assert_eq!(canonical(written), "xn--bcher-kva.xn--mller-kva.example", "{written}");
            assert_eq!(parse(written).as_deref(), Ok("xn--bcher-kva.xn--mller-kva.example"), "{written}");
        }
        assert_eq!(canonical("例え。テスト"), "xn--r8jz45g.xn--zckzah", "the ideographic full stop is a dot");
    }

    #[test]
    fn service_labels_and_wildcards_live_below_a_right_to_left_zone() {
        for name in ["_dmarc.xn--5dbqzzl.example", "*.עברית.example", "1.עברית.example"] {
            assert!(parse(name).is_ok(), "{name}: {:?}", parse(name));
        }
    }

    #[test]
    fn names_lie_in_their_zone() {
        for (written, expected) in [
            ("@", ZONE),
            ("www", "www.example.com"),
            ("WWW.Example.COM.", "www.example.com"),
            ("www.example.com", "www.example.com"),
            ("example.com", ZONE),
            ("EXAMPLE.com.", ZONE),
            ("*", "*.example.com"),
            ("_imap._tcp", "_imap._tcp.example.com"),
            ("notexample.com", "notexample.com.example.com"),
            ("app.example.net", "app.example.net.example.com"),
            ("bücher", "xn--bcher-kva.example.com"),
        ] {
            assert_eq!(in_zone(written, ZONE).as_deref(), Ok(expected), "{written}");
        }
        for written in ["app.example.net.", "com.", ".", "@.", "notexample.com."] {
            assert!(matches!(in_zone(written, ZONE), Err(NameError::OutsideZone { .. })), "{written}");
        }
        assert_eq!(
            in_zone("bücher.Müller.example", "xn--mller-kva.example").as_deref(),
            Ok("xn--bcher-kva.xn--mller-kva.example")
        );
    }

    #[test]
    fn what_can_never_be_a_name_says_why() {
        let label = "a".repeat(LABEL_OCTETS_MAX);
        assert!(in_zone(&label, ZONE).is_ok());
        assert!(matches!(in_zone(&format!("{label}a"), ZONE), Err(NameError::LabelTooLong(_))));
        assert!(matches!(in_zone(&"ü".repeat(LABEL_OCTETS_MAX), ZONE), Err(NameError::LabelTooLong(_))));
        assert!(matches!(in_zone(&"ü".repeat(1_000_000), ZONE), Err(NameError::LabelTooLong(_))));
        for name in ["", "a..b", ".a", "..", "a..example.com"] {
            let error = in_zone(name, ZONE);
            assert!(
                matches!(error, Err(NameError::EmptyLabel(_) | NameError::OutsideZone { .. })),
                "{name}: {error:?}"
            );
        }
        for name in ["xn--a", "xn--zzzzzz99", "\u{200B}\u{FFFD}"] {
            assert!(
                matches!(in_zone(name, ZONE), Err(NameError::NotIdna(_))),
                "{name}: {:?}",
                in_zone(name, ZONE)
            );
        }
        for name in ["a b", "a\tb", "a\n"] {
            assert!(matches!(in_zone(name, ZONE), Err(NameError::Space(_))), "{name}");
        }
    }

    #[test]
    fn a_full_name_has_at_most_253_characters() {
        let longest = format!("{0}.{0}.{0}.{1}", "a".repeat(LABEL_OCTETS_MAX), "b".repeat(49));
        assert_eq!(in_zone(&longest, ZONE).map(|name| name.len()), Ok(NAME_CHARACTERS_MAX));
        assert!(matches!(in_zone(&format!("{longest}b"), ZONE), Err(NameError::TooLong(_))));
    }
}
