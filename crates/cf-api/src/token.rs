//! Validates a Cloudflare API token and wraps it in a type that cannot be printed or serialised.
//!
//! The caller reads the token, from a Kubernetes Secret or the environment.

use crate::dns::TokenKind;
use crate::limits::{ERASED_MIN, TOKEN_MAX};
use http::HeaderValue;
use std::fmt;

/// Replaces a token that is echoed in a response. It is safe inside a JSON string.
const ERASED: &[u8] = b"[token]";

/// A validated API token. To keep it out of logs and status, it has no `Display` or `Serialize`, and `Debug` hides it.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret {
    header: HeaderValue,
    kind: TokenKind,
    fingerprint: Fingerprint,
}

/// A stable hash of a token, used as the map key for per-token state such as rate limit budgets. The hash is not
/// cryptographic. It is never printed, because it could confirm a guessed token, and must not be used to identify a
/// token for authorisation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Fingerprint(u64);

/// The reason a value is not a valid API token. No variant contains any part of the value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum TokenError {
    /// The value is empty or only white space.
    #[error("the token is empty")]
    Empty,
    /// The value starts with `Bearer`, which kflare adds itself.
    #[error("the token starts with \"Bearer\": store only the token")]
    Bearer,
    /// The value contains quotes.
    #[error("the token contains quotes: store it without them")]
    Quoted,
    /// The value contains a space, tab or line break.
    #[error("the token contains white space")]
    InnerWhitespace,
    /// The value contains a control character.
    #[error("the token contains a control character")]
    Control,
    /// The value contains a character that tokens never have, or has no letter or digit: `<token>`, `...`.
    #[error("the token has invalid characters or no letters or digits: check that it is not a placeholder")]
    Foreign,
    /// The value contains non-ASCII bytes.
    #[error("the token contains non-ASCII characters")]
    NotAscii,
    /// The value starts with a byte order mark, or is UTF-16. Neither is visible in an editor.
    #[error("the token was saved as UTF-16 or with a byte order mark: save it as UTF-8 without one")]
    Encoding,
    /// The value is longer than [`TOKEN_MAX`] bytes.
    #[error("the token is too long")]
    TooLong,
    /// The value has the format of a Global API Key, which Cloudflare does not accept as a bearer token.
    #[error(
        "this is a Global API Key, but kflare needs an API token: create one under My Profile > API Tokens"
    )]
    GlobalKey,
}

impl Secret {
    /// Parses a token. Surrounding white space is trimmed. Any other invalid content is rejected here, before the token
    /// is used in a call.
    ///
    /// # Errors
    /// [`TokenError`], which never contains the token.
    pub fn parse(raw: &[u8]) -> Result<Secret, TokenError> {
        // The last two are UTF-16 without a mark.
        if let [0xef, 0xbb, 0xbf, ..]
        | [0xff, 0xfe, ..]
        | [0xfe, 0xff, ..]
        | [1..=0xff, 0, 1..=0xff, 0, ..]
        | [0, 1..=0xff, 0, 1..=0xff, ..] = raw
        {
            return Err(TokenError::Encoding);
        }
        let text = std::str::from_utf8(raw).map_err(|_| TokenError::NotAscii)?.trim();
        check(text)?;
        let mut header = HeaderValue::from_str(&format!("Bearer {text}")).map_err(|_| TokenError::Control)?;
        header.set_sensitive(true);
        Ok(Secret { header, kind: TokenKind::of(text), fingerprint: Fingerprint(fnv1a(text.as_bytes())) })
    }

    /// Returns true if the token equals `text`, which must not be a secret itself.
    pub fn is(&self, text: &str) -> bool {
        self.header.as_bytes().strip_prefix(b"Bearer ") == Some(text.as_bytes())
    }

    /// Returns the `Authorization` header value. It is marked sensitive, so that HTTP libraries neither print nor index
    /// it.
    pub fn header_value(&self) -> HeaderValue {
        self.header.clone()
    }

    /// Returns `body` with the token redacted, or `None` if the body does not contain it. Proxies and misconfigured
    /// servers may echo request headers, and error responses are shown to users.
    pub fn erased_from(&self, body: &[u8]) -> Option<Vec<u8>> {
        let token =
            self.header.as_bytes().strip_prefix(b"Bearer ").filter(|text| text.len() >= ERASED_MIN)?;
        let mut rest = body;
        let mut erased = Vec::new();
        while let Some(at) = rest.windows(token.len()).position(|window| window == token) {
            erased.extend_from_slice(&rest[..at]);
            erased.extend_from_slice(ERASED);
            rest = &rest[at + token.len()..];
        }
        (rest.len() < body.len()).then(|| [&erased, rest].concat())
    }

    /// Returns the raw token, for the one request that has to contain it.
    pub fn expose(&self) -> &[u8] {
        self.header.as_bytes().strip_prefix(b"Bearer ").unwrap_or_default()
    }

    /// Returns whether a user or an account owns the token, based on its prefix.
    pub fn kind(&self) -> TokenKind {
        self.kind
    }

    /// Returns the map key for state that belongs to this token.
    pub fn fingerprint(&self) -> Fingerprint {
        self.fingerprint
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(…)")
    }
}

impl fmt::Debug for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Fingerprint(…)")
    }
}

fn check(text: &str) -> Result<(), TokenError> {
    let first = text.split_whitespace().next().unwrap_or_default();
    if text.is_empty() {
        return Err(TokenError::Empty);
    }
    if text.chars().any(|c| matches!(c, '"' | '\'' | '`')) {
        return Err(TokenError::Quoted);
    }
    if first.trim_end_matches(':').eq_ignore_ascii_case("bearer") {
        return Err(TokenError::Bearer);
    }
    if text.chars().any(char::is_whitespace) {
        return Err(TokenError::InnerWhitespace);
    }
    if text.chars().any(char::is_control) {
        return Err(TokenError::Control);
    }
    if !text.is_ascii() {
        return Err(TokenError::NotAscii);
    }
    // The characters that RFC 6750, section 2.1, allows after `Bearer`. Cloudflare's tokens use a subset.
    let is_fit = |c: u8| c.is_ascii_alphanumeric() || b"-._~+/=".contains(&c);
    if !text.bytes().all(is_fit) || !text.bytes().any(|c| c.is_ascii_alphanumeric()) {
        return Err(TokenError::Foreign);
    }
    if text.len() > TOKEN_MAX {
        return Err(TokenError::TooLong);
    }
    // A key without the prefix is hexadecimal. One of 40 digits could also be a token.
    let is_old_key = matches!(text.len(), 37..=39 | 41..=45) && text.bytes().all(|c| c.is_ascii_hexdigit());
    if is_old_key || text.starts_with("cfk_") {
        return Err(TokenError::GlobalKey);
    }
    Ok(())
}

/// FNV-1a, 64 bits: the same in every process and version, which the standard hasher doesn't promise.
fn fnv1a(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3))
}

#[cfg(test)]
mod tests {
    use super::{Secret, TokenError, fnv1a};
    use crate::dns::TokenKind;
    use crate::limits::TOKEN_MAX;

    const TOKEN: &str = "abcDEF-123_token";

    #[test]
    fn white_space_around_a_token_is_dropped() {
        let plain = Secret::parse(TOKEN.as_bytes()).unwrap();
        for raw in ["abcDEF-123_token\n", " abcDEF-123_token", "\r\nabcDEF-123_token\t\r\n"] {
            let secret = Secret::parse(raw.as_bytes()).unwrap();
            assert_eq!(secret, plain);
            assert_eq!(secret.header_value().to_str().unwrap(), "Bearer abcDEF-123_token");
        }
    }

    #[test]
    fn what_is_no_token_has_its_reason() {
        let long = "a".repeat(TOKEN_MAX + 1);
        let table: [(&[u8], TokenError); 26] = [
            (b"0123456789abcdef0123456789abcdef01234\n", TokenError::GlobalKey),
            (b"cfk_abc", TokenError::GlobalKey),
            (b"", TokenError::Empty),
            (b" \n", TokenError::Empty),
            (b"Bearer abc", TokenError::Bearer),
            (b"bearer\tabc", TokenError::Bearer),
            (b"Bearer: abc", TokenError::Bearer),
            (b"Bearer ", TokenError::Bearer),
            (b"\"abc\"", TokenError::Quoted),
            (b"'abc'", TokenError::Quoted),
            (b"\"Bearer abc\"", TokenError::Quoted),
            (b"abc\"", TokenError::Quoted),
            (b"abc def", TokenError::InnerWhitespace),
            (b"abc\ndef", TokenError::InnerWhitespace),
            (b"abc\0def", TokenError::Control),
            (b"abc\x7f", TokenError::Control),
            (b"...", TokenError::Foreign),
            (b"<token>", TokenError::Foreign),
            (b"$CF_API_TOKEN", TokenError::Foreign),
            (b"{{token}}", TokenError::Foreign),
            (b"----", TokenError::Foreign),
            ("\u{feff}abc".as_bytes(), TokenError::Encoding),
            (b"\xff\xfea\0b\0", TokenError::Encoding),
            (b"a\0b\0", TokenError::Encoding),
            (b"ab\xff", TokenError::NotAscii),
            (long.as_bytes(), TokenError::TooLong),
        ];
        for (raw, wanted) in table {
            assert_eq!(Secret::parse(raw).unwrap_err(), wanted, "{raw:?}");
        }
    }

    #[test]
    fn what_may_be_a_token_is_one() {
        for raw in ["cfat_abc-DEF_0", "a.b.c", "YWJj+/==", "a~b", "0123456789abcdef0123456789abcdef01234567"]
        {
            assert!(Secret::parse(raw.as_bytes()).is_ok(), "{raw}");
        }
    }

    #[test]
    fn a_token_that_is_echoed_is_erased() {
        let secret = Secret::parse(b"abcdefghijklmnopqrstuvwxyz0123456789ABCD").expect("a token");
        let echo = b"{\"Authorization\":\"Bearer abcdefghijklmnopqrstuvwxyz0123456789ABCD\"} \
            abcdefghijklmnopqrstuvwxyz0123456789ABCD";
        let erased = secret.erased_from(echo).expect("it was in there");
        assert_eq!(erased, b"{\"Authorization\":\"Bearer [token]\"} [token]");
        assert_eq!(secret.erased_from(b"{}"), None);
        assert_eq!(secret.erased_from(b""), None);
        // A short word used as a test token could appear in any response.
        let short = Secret::parse(b"result").expect("no token of Cloudflare's, but one to us");
        assert_eq!(short.erased_from(b"{\"result\":null}"), None);
    }

    #[test]
    fn a_token_cannot_be_printed() {
        let secret = Secret::parse(TOKEN.as_bytes()).unwrap();
        assert_eq!(format!("{secret:?}"), "Secret(…)");
        assert_eq!(format!("{:?}", secret.fingerprint()), "Fingerprint(…)");
        assert!(secret.header_value().is_sensitive());
        assert_eq!(format!("{:?}", secret.header_value()), "Sensitive");
        let error = Secret::parse(b"Bearer abcDEF").unwrap_err();
        assert!(!format!("{error} {error:?}").contains("abcDEF"));
    }

    #[test]
    fn a_token_is_known_by_a_text_that_is_no_secret() {
        let secret = Secret::parse(TOKEN.as_bytes()).unwrap();
        assert!(secret.is(TOKEN));
        assert!(!secret.is("") && !secret.is(&TOKEN[1..]) && !secret.is(&format!("Bearer {TOKEN}")));
    }

    #[test]
    fn the_prefix_tells_who_owns_a_token() {
        assert_eq!(Secret::parse(b" cfat_x").unwrap().kind(), TokenKind::Account);
        assert_eq!(Secret::parse(b"cfut_x").unwrap().kind(), TokenKind::User);
    }

    #[test]
    fn fingerprints_are_stable_and_differ() {
        // The test vectors of the FNV authors.
        assert_eq!(fnv1a(b""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(fnv1a(b"a"), 0xaf63_dc4c_8601_ec8c);
        assert_eq!(fnv1a(b"foobar"), 0x8594_4171_f739_67e8);
        let of = |raw: &[u8]| Secret::parse(raw).unwrap().fingerprint();
        assert_eq!(of(b"abc\n"), of(b"abc"));
        assert_ne!(of(b"abc"), of(b"abd"));
    }
}
