//! Errors of Cloudflare API calls: error responses ([`ApiError`]) and calls that got no response ([`TransportFailure`]).
//!
//! [`ApiError::class`] classifies a response by HTTP status and Cloudflare error code, and [`ApiError::text`] formats
//! it for users. The caller decides whether and when to retry. For codes whose meaning differs between Cloudflare
//! products, use [`ApiError::has_code`].

use crate::limits::{MESSAGE_MAX, PAGES_MAX, TEXT_MAX};
use crate::sanitize;
use jiff::Timestamp;
use std::fmt::Write as _;
use std::time::Duration;

/// Precedes the time in the text of an error that blocks the token.
pub const RATE_LIMITED_UNTIL: &str = "its rate limit blocks the token until";

/// An unsuccessful response: an error from Cloudflare, or a body that is not in Cloudflare's response format (the JSON
/// "envelope").
#[derive(Clone, Debug, Default, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.text())]
pub struct ApiError {
    /// The HTTP status.
    pub status: u16,
    /// The entries of `errors[]`, in response order. Empty if there were none or the body could not be parsed.
    pub errors: Vec<ApiMessage>,
    /// `Retry-After`, at most [`crate::limits::RETRY_AFTER_MAX`].
    pub retry_after: Option<Duration>,
    /// When the rate limit lets the token be used again, if this error blocks it.
    pub blocked_until: Option<Box<Timestamp>>,
    /// The `cf-ray` header, which identifies the request for Cloudflare support.
    pub ray: Option<String>,
    /// Set if the body was not a valid envelope.
    pub defect: Option<InvalidBody>,
}

/// One entry of `errors[]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ApiMessage {
    /// Cloudflare's error code. `None` if it was missing or 0, as in some older products.
    pub code: Option<i64>,
    /// Cloudflare's message: one line without control characters, at most [`MESSAGE_MAX`] characters.
    pub message: String,
    /// A JSON pointer into the request body. The rulesets, zones, accounts and billing APIs return one.
    pub pointer: Option<String>,
    /// The nested causes from `error_chain`, such as 9021 within 1004, or 6111 within 6003.
    pub chain: Vec<ApiMessage>,
}

/// The reason a response body is not a valid envelope. It never quotes a JSON body, because a truncated response may
/// contain a secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InvalidBody {
    /// The body is empty although one is required.
    Empty,
    /// The body starts like JSON but is truncated or malformed.
    BrokenJson {
        /// The length of the received body.
        bytes: usize,
    },
    /// The body is JSON, but not an object with `success` or `result`.
    NotAnEnvelope,
    /// The body is HTML, plain text or binary, typically from a proxy or Cloudflare's edge.
    NotJson {
        /// The start of the body with markup removed. May be empty.
        excerpt: String,
    },
    /// The response reports success, but its `result` has the wrong JSON type for this call.
    WrongResult {
        /// The expected JSON type.
        wanted: &'static str,
        /// The received JSON type.
        got: &'static str,
    },
    /// Each page is valid, but together they may lack an item.
    IncompleteList,
    /// The list has more than [`PAGES_MAX`] pages.
    EndlessList,
}

/// The category of an [`ApiError`], which determines how the caller handles it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Class {
    /// Cloudflare reports that the object does not exist: a 404 with a valid envelope, or a code such as 81044 with any status.
    NotFound,
    /// Another object already has the same name, hostname or content.
    AlreadyExists,
    /// The credentials are missing, malformed, unknown or expired.
    Unauthorized,
    /// The credentials lack a permission.
    Forbidden,
    /// The rate limit was exceeded.
    RateLimited,
    /// The request will fail until the input or the Cloudflare plan changes. Covers every other 4xx.
    Invalid,
    /// A retry may succeed: 5xx, 408, 425, a body that is not an envelope, or a failure without an error message.
    Transient,
}

/// The reason a call got no usable response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, thiserror::Error)]
pub enum TransportFailure {
    /// No complete response arrived within the request timeout.
    #[error("Cloudflare did not answer: request timed out")]
    Timeout,
    /// Name resolution, the TCP connection or the TLS handshake failed. Nothing was sent.
    #[error("cannot connect to Cloudflare")]
    Connect,
    /// The connection was lost while sending or receiving.
    #[error("the connection to Cloudflare was lost")]
    Reset,
    /// The response exceeded the size limit.
    #[error("the response from Cloudflare was too large")]
    BodyTooLarge,
    /// The reconcile timed out while waiting for the response. The message is the same as in the Go kflare.
    #[error("reconciliation timeout")]
    Cancelled,
    /// Not sent: the reconcile had already timed out.
    #[error("reconciliation timeout")]
    OutOfTime,
    /// Not sent: the client-side rate limiter would not have allowed the call in time.
    #[error("client-side rate limit for the Cloudflare API reached")]
    BudgetExhausted,
    /// Not sent: it waited for the rate limit, and an urgent edit waits for the same reconcile.
    #[error("an urgent edit goes first")]
    Yielded,
    /// Not sent: this process is no longer the leader, so it must not write.
    #[error("no longer the leader")]
    NotLeader,
    /// Not sent: a CloudflareAccount asks that all writes to its account wait.
    #[error("the account is frozen")]
    Frozen,
    /// Not sent: there is no usable API token.
    #[error("no usable API token")]
    NoCredentials,
    /// Not sent: the request could not be converted to a valid HTTP request.
    #[error("the request could not be built")]
    Malformed,
}

impl TransportFailure {
    /// Returns true if the call may have taken effect, or still may. In that case, check whether the object exists
    /// before creating it again.
    pub fn may_have_happened(&self) -> bool {
        match self {
            TransportFailure::Timeout
            | TransportFailure::Reset
            | TransportFailure::BodyTooLarge
            | TransportFailure::Cancelled => true,
            TransportFailure::Connect
            | TransportFailure::OutOfTime
            | TransportFailure::BudgetExhausted
            | TransportFailure::NotLeader
            | TransportFailure::Yielded
            | TransportFailure::Frozen
            | TransportFailure::NoCredentials
            | TransportFailure::Malformed => false,
        }
    }
}

/// The DNS record, the Worker's custom domain or the Turnstile widget does not exist. No other product uses these codes.
const NOT_FOUND: &[i64] = &[81044, 100_114, 10407];

/// Authentication and authorisation errors, regardless of status: depending on the product, 10000 comes with 400, 401
/// or 403.
const FORBIDDEN: &[i64] = &[9109, AUTHENTICATION];

/// "Authentication error", returned both for a missing permission and for an unknown token.
const AUTHENTICATION: i64 = 10000;

/// Missing or malformed credentials. These come with status 400, and the 61xx codes are nested within 6003.
const UNAUTHORIZED: &[i64] = &[6102, 6103, 6111, 9106];

/// Rate limiting reported with a status other than 429.
const RATE_LIMITED: &[i64] = &[971, 10429];

/// "No route": the request had a malformed ID. Even with status 404, this does not prove that the object is absent.
const NO_ROUTE: &[i64] = &[7000, 7001, 7003];

/// The zone's plan lacks the feature, or has no room for another custom hostname. The status is 403 or 401, but neither another
/// token nor a retry helps.
const PLAN: &[i64] = &[1015, 1135, 1405];

/// The zone has not turned on Cloudflare for SaaS. Even a read then gets 403, or 401 for the fallback origin.
const NO_SAAS: &[i64] = &[1404, 1456];

/// The zone has as many DNS records (81045), or as many rules in a phase (50001), as its plan allows.
const FULL: &[i64] = &[81045, 50001];

/// "Invalid zone identifier". With any other message, 9109 is a permission error.
const UNKNOWN_ZONE: &[i64] = &[9109, 1001];

/// The code, with HTTP 403, for an account that has not enabled Zero Trust.
const NO_ZERO_TRUST: i64 = 9_999;

/// Codes that mean "already exists", each with the statuses for which it has that meaning. An empty list matches any
/// status, because no other product uses the code. Other products reuse each other's codes, so theirs are in the kind
/// tables.
const EXISTS: &[(i64, &[u16])] = &[
    (1013, &[409]),
    (1014, &[400, 409]),
    (1061, &[400, 409]),
    (81053, &[]),
    (81054, &[]),
    (81055, &[]),
    (81056, &[]),
    (81057, &[]),
    (81058, &[]),
    (81062, &[]),
];

/// Statuses that mean an invalid request even if a proxy returned them rather than Cloudflare.
const PLAIN_INVALID: &[u16] = &[413, 414, 415, 431];

impl ApiError {
    /// Creates an error from a status and error messages alone, for dry runs and tests.
    pub fn new(status: u16, errors: Vec<ApiMessage>) -> Self {
        ApiError { status, errors, ..ApiError::default() }
    }

    /// Classifies the error. Error codes take precedence over the status, which varies between products. A 404 without
    /// a valid envelope may come from a proxy, so it is never [`Class::NotFound`].
    pub fn class(&self) -> Class {
        let any = |codes: &[i64]| codes.iter().any(|code| self.has_code(*code));
        if any(NOT_FOUND) {
            return Class::NotFound;
        }
        if EXISTS
            .iter()
            .any(|(code, at)| (at.is_empty() || at.contains(&self.status)) && self.has_code(*code))
        {
            return Class::AlreadyExists;
        }
        if any(RATE_LIMITED) {
            return Class::RateLimited;
        }
        if self.status >= 500 || self.misses_new_policy() {
            return Class::Transient;
        }
        match self.status {
            // Cloudflare's firewall answers with an HTML page, whatever the token.
            401 | 403 if self.defect.is_some() => return Class::Transient,
            401 | 403 if any(PLAN) || any(NO_SAAS) => return Class::Invalid,
            401 => return Class::Unauthorized,
            403 => return Class::Forbidden,
            429 => return Class::RateLimited,
            408 | 425 => return Class::Transient,
            _ => {}
        }
        if self.defect.is_some() {
            return if PLAIN_INVALID.contains(&self.status) { Class::Invalid } else { Class::Transient };
        }
        if any(UNAUTHORIZED) {
            Class::Unauthorized
        } else if any(FORBIDDEN) {
            Class::Forbidden
        } else if any(NO_ROUTE) {
            Class::Invalid
        } else if self.status == 404 {
            Class::NotFound
        } else if self.errors.is_empty() && !(400..500).contains(&self.status) {
            Class::Transient
        } else {
            Class::Invalid
        }
    }

    /// For some seconds after a policy is created or deleted, Access answers "policy ID not found", without a code of its own.
    fn misses_new_policy(&self) -> bool {
        let says_so = |error: &ApiMessage| {
            let mut words = error.message.rsplit(' ');
            [words.next(), words.next(), words.nth(1)] == ["found", "not", "policy"].map(Some)
        };
        self.status == 400 && self.errors.iter().any(says_so)
    }

    /// Returns true if Cloudflare rejected an ID as invalid (9109, 1001 in older products, or 7003). Cloudflare
    /// responds the same way for a deleted zone and for one that the token cannot access.
    pub fn doubts_identifier(&self) -> bool {
        let named = |error: &ApiMessage| {
            error.code.is_some_and(|code| UNKNOWN_ZONE.contains(&code))
                && error.message.contains("identifier")
        };
        self.errors.iter().any(named) || NO_ROUTE.iter().any(|code| self.has_code(*code))
    }

    /// Returns true for the rate limit that blocks every call of the token. A product's own limit, such as one list
    /// operation at a time, comes with a code of that product.
    pub fn blocks_token(&self) -> bool {
        let is_general = |error: &ApiMessage| {
            error.code.is_none_or(|code| code == AUTHENTICATION)
                || RATE_LIMITED.iter().any(|code| error.has_code(*code))
                || error.message.contains("requests per 300 seconds")
        };
        self.class() == Class::RateLimited && (self.errors.is_empty() || self.errors.iter().any(is_general))
    }

    /// Returns true if the parent already has as many objects as its plan allows.
    pub fn exceeds_quota(&self) -> bool {
        FULL.iter().any(|code| self.has_code(*code))
    }

    /// Returns true if the token may lack a permission: the error is [`Class::Forbidden`], or has code 10000 with any
    /// status. An expired or revoked token can get a 403 too, but its message tells.
    pub fn may_lack_permission(&self) -> bool {
        let is_invalid = self.errors.iter().any(|error| error.message.starts_with("Invalid access token"));
        !is_invalid && (self.class() == Class::Forbidden || self.has_code(AUTHENTICATION))
    }

    /// Returns true if the account has not enabled Zero Trust. It then has no Access objects, whatever the token may read.
    pub fn lacks_zero_trust(&self) -> bool {
        self.status == 403 && self.has_code(NO_ZERO_TRUST)
    }

    /// Returns true if Zero Trust or Cloudflare for SaaS was never turned on, so that there are no objects to list.
    pub fn lacks_product(&self) -> bool {
        self.lacks_zero_trust()
            || matches!(self.status, 401 | 403) && NO_SAAS.iter().any(|code| self.has_code(*code))
    }

    /// Returns true if a write may have taken effect despite this error. For example, a gateway's 502 or a truncated
    /// response does not show whether Cloudflare processed the request.
    pub fn may_have_happened(&self) -> bool {
        self.class() == Class::Transient && !matches!(self.status, 408 | 425) && !self.misses_new_policy()
    }

    /// Returns all error codes, including nested ones, in response order.
    pub fn codes(&self) -> Vec<i64> {
        fn collect(messages: &[ApiMessage], codes: &mut Vec<i64>) {
            for message in messages {
                codes.extend(message.code);
                collect(&message.chain, codes);
            }
        }
        let mut codes = Vec::new();
        collect(&self.errors, &mut codes);
        codes
    }

    /// Returns true if any error, including nested ones, has this code.
    pub fn has_code(&self, code: i64) -> bool {
        self.errors.iter().any(|message| message.has_code(code))
    }

    /// Formats the error for a condition message, with each code in parentheses:
    /// `DNS Validation Error (1004): TTL must be … (9021)`. The result is one line of at most [`TEXT_MAX`] characters,
    /// without control characters. A failure of Cloudflare itself says so, since its own text could be anyone's.
    pub fn text(&self) -> String {
        let status = self.status;
        let text = match &self.blocked_until {
            Some(end) => format!("Cloudflare answered HTTP {status}, and {RATE_LIMITED_UNTIL} {end}"),
            None if self.errors.is_empty() => format!("Cloudflare answered {}", self.text_without_errors()),
            None if status >= 500 || status == 429 => {
                format!("Cloudflare answered {status}: {}", self.text_of_errors())
            }
            None => self.text_of_errors(),
        };
        // Error chains can be wide as well as deep. Enforce the length limit even if that cuts off the last code.
        sanitize::one_line(&text, TEXT_MAX)
    }

    fn text_of_errors(&self) -> String {
        let mut text = String::new();
        let mut seen: Vec<String> = Vec::new();
        for (at, message) in self.errors.iter().enumerate() {
            let part = message.text(MESSAGE_MAX);
            if seen.contains(&part) {
                continue;
            }
            let left = self.errors.len() - at;
            if !text.is_empty() && text.chars().count() + part.chars().count() + 2 > TEXT_MAX - MORE_ROOM {
                let _ = write!(text, "; and {left} more");
                break;
            }
            if !text.is_empty() {
                text.push_str("; ");
            }
            text.push_str(&part);
            seen.push(part);
        }
        text
    }

    fn text_without_errors(&self) -> String {
        let status = self.status;
        match &self.defect {
            None => format!("HTTP {status} without an error message"),
            Some(InvalidBody::Empty) => format!("HTTP {status} with an empty body"),
            Some(InvalidBody::BrokenJson { bytes }) => {
                format!("HTTP {status} with truncated or malformed JSON of {bytes} bytes")
            }
            Some(InvalidBody::NotAnEnvelope) => {
                format!("HTTP {status} with JSON that is not a Cloudflare API response")
            }
            Some(InvalidBody::NotJson { excerpt }) if excerpt.is_empty() => {
                format!("HTTP {status} with a body that is not JSON")
            }
            Some(InvalidBody::NotJson { excerpt }) => {
                format!("HTTP {status} with a body that is not JSON: {excerpt}")
            }
            Some(InvalidBody::WrongResult { wanted, got }) => {
                format!("HTTP {status} whose result is {got} instead of {wanted}")
            }
            Some(InvalidBody::IncompleteList) => {
                "with an incomplete list: it has fewer items than announced, or changed between two pages"
                    .to_owned()
            }
            Some(InvalidBody::EndlessList) => format!("with a list of more than {PAGES_MAX} pages"),
        }
    }
}

/// Characters kept free for "; and 16 more" at the end of [`ApiError::text`].
const MORE_ROOM: usize = 20;

impl ApiMessage {
    /// Creates a message with a code. The text is sanitised and truncated.
    pub fn new(code: i64, message: &str) -> Self {
        let code = (code != 0).then_some(code);
        ApiMessage { code, message: sanitize::one_line(message, MESSAGE_MAX), ..ApiMessage::default() }
    }

    fn has_code(&self, code: i64) -> bool {
        self.code == Some(code) || self.chain.iter().any(|inner| inner.has_code(code))
    }

    /// Formats the message as `pointer: message (code): chain` in about `room` characters. The outer message is
    /// truncated first, because the innermost one names the cause.
    fn text(&self, room: usize) -> String {
        let inner_room = room * 2 / 3 / self.chain.len().max(1);
        let inner: Vec<String> = self.chain.iter().map(|inner| inner.text(inner_room)).collect();
        let own_room = if inner.is_empty() { room } else { room / 3 };
        let mut whole = String::new();
        if let Some(pointer) = &self.pointer {
            let _ = write!(whole, "{}: ", sanitize::one_line(pointer, own_room / 3));
        }
        match sanitize::one_line(&self.message, own_room.saturating_sub(whole.chars().count())) {
            message if message.is_empty() => whole.push_str("no message"),
            message => whole.push_str(&message),
        }
        if let Some(code) = self.code {
            let _ = write!(whole, " ({code})");
        }
        if !inner.is_empty() {
            let _ = write!(whole, ": {}", inner.join(", "));
        }
        whole
    }
}

#[cfg(test)]
mod tests;
