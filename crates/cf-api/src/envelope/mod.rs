//! Parses Cloudflare's JSON response format, the "envelope" with `success`, `errors`, `result` and `result_info`.
//!
//! The parser tolerates the known variations between Cloudflare products, and returns either the result or an
//! [`ApiError`]. It ignores `messages`, which kflare does not need and which may be null, strings or objects.

use crate::error::{ApiError, ApiMessage, InvalidBody};
use crate::items::Items;
use crate::limits::{
    CHAIN_DEPTH_MAX, ERRORS_MAX, EXCERPT_MAX, EXCERPT_SCAN_MAX, MESSAGE_MAX, RATELIMIT_RESET_MAX, RAY_MAX,
    RETRY_AFTER_MAX, TRIM_DEPTH_MAX,
};
use crate::sanitize;
use http::HeaderMap;
use jiff::Timestamp;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::time::Duration;

/// A successful response.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ApiResponse {
    /// The `result` field. Null for responses without a body (204) and for most deletes.
    pub result: Value,
    /// The `result_info` field of list responses.
    pub page: Option<PageInfo>,
    /// The `Ratelimit` header, for the rate limiter.
    pub ratelimit: Option<RateLimit>,
}

/// A successful response that contains a list, or one page of it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ListResponse {
    /// The items of `result`.
    pub items: Items,
    /// The `id` of each item that has one.
    pub ids: Vec<Option<String>>,
    /// `result_info`.
    pub page: Option<PageInfo>,
}

/// The pagination data in `result_info`. Any field may be missing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PageInfo {
    /// The page number, starting at 1.
    pub page: Option<u64>,
    /// The page size that the server applied.
    pub per_page: Option<u64>,
    /// The number of items on this page.
    pub count: Option<u64>,
    /// The number of items in the whole list.
    pub total_count: Option<u64>,
    /// The number of pages. Cloudflare sometimes reports 0 for a list that has items.
    pub total_pages: Option<u64>,
    /// `cursor` or `cursors.after`; never empty.
    pub cursor: Option<String>,
}

/// A parsed `Ratelimit` header. If the header lists several policies, this is the one with the fewest calls remaining.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RateLimit {
    /// The number of calls remaining (`r`).
    pub remaining: u64,
    /// The time until the quota resets (`t`), at most [`RATELIMIT_RESET_MAX`].
    pub reset: Duration,
}

/// Parses a response. `now` is needed if `Retry-After` is a date. To get the rate limit from an error response, use
/// [`RateLimit::from_headers`].
///
/// # Errors
/// [`ApiError`] for every error response, and for a body that should be an envelope but is not.
pub fn parse(status: u16, headers: &HeaderMap, body: &[u8], now: Timestamp) -> Result<ApiResponse, ApiError> {
    parse_only(None, status, headers, body, now)
}

/// Like [`parse`], but keeps only the `needed` fields of the result.
///
/// # Errors
/// The same as [`parse`].
pub fn parse_only(
    needed: Option<&[&str]>,
    status: u16,
    headers: &HeaderMap,
    body: &[u8],
    now: Timestamp,
) -> Result<ApiResponse, ApiError> {
    let result = |result: Option<&RawValue>| match (result, needed) {
        (None, _) => Ok(Value::Null),
        (Some(result), None) => value(result),
        (Some(result), Some(needed)) => trimmed(result, needed, TRIM_DEPTH_MAX),
    };
    let (result, page) = read(status, headers, body, now, result)?;
    Ok(ApiResponse { result, page, ratelimit: RateLimit::from_headers(headers) })
}

/// Parses a response whose result must be a list.
///
/// # Errors
/// The same as [`parse`], plus a transient error if the result is not an array. Null does not count as an empty list.
pub fn parse_list(
    status: u16,
    headers: &HeaderMap,
    body: &[u8],
    now: Timestamp,
) -> Result<ListResponse, ApiError> {
    let ((items, ids), page) = read(status, headers, body, now, items)?;
    Ok(ListResponse { items, ids, page })
}

/// Parses the envelope and, if it reports success, calls `result` to parse the `result` field.
fn read<T>(
    status: u16,
    headers: &HeaderMap,
    body: &[u8],
    now: Timestamp,
    result: impl FnOnce(Option<&RawValue>) -> Result<T, FieldError>,
) -> Result<(T, Option<PageInfo>), ApiError> {
    let success = (200..300).contains(&status);
    let error = |errors, defect| ApiError {
        status,
        errors,
        retry_after: retry_after(headers, now),
        blocked_until: None,
        ray: ray(headers),
        defect,
    };
    let broken = |unfit| {
        let defect = match unfit {
            FieldError::Broken => InvalidBody::BrokenJson { bytes: body.len() },
            FieldError::Wrong(got) => InvalidBody::WrongResult { wanted: "an array", got },
        };
        error(Vec::new(), Some(defect))
    };
    let envelope = match object(body) {
        _ if status == 204 => Envelope::new(),
        Ok(envelope) => envelope,
        Err(defect) => return Err(error(Vec::new(), Some(defect))),
    };
    let part = |name: &str| envelope.get(name).map(|part| value(part)).transpose().map_err(broken);
    let says = part("success")?.as_ref().and_then(Value::as_bool);
    let errors = messages(part("errors")?.as_ref(), CHAIN_DEPTH_MAX);
    if says == Some(false) || !success && !errors.is_empty() {
        return Err(error(errors, None));
    }
    // Without `success`, a result and no errors also count as success. Anything else is not a Cloudflare response.
    let is_told = says.is_some() || status == 204;
    if !success || !is_told && (!envelope.contains_key("result") || !errors.is_empty()) {
        return Err(error(errors, Some(InvalidBody::NotAnEnvelope)));
    }
    let page = part("result_info")?.as_ref().and_then(PageInfo::read);
    Ok((result(envelope.get("result").copied()).map_err(broken)?, page))
}

/// The unparsed fields of the envelope. List items are parsed one at a time, so that thousands of parsed items are
/// never in memory at once.
type Envelope<'b> = BTreeMap<String, &'b RawValue>;

/// The reason a field of the envelope cannot be used.
enum FieldError {
    Broken,
    /// The result has this JSON type instead of an array.
    Wrong(&'static str),
}

fn value(part: &RawValue) -> Result<Value, FieldError> {
    serde_json::from_str(part.get()).map_err(|_| FieldError::Broken)
}

/// Parses a part without the fields that are not `needed`, down to `depth` levels.
fn trimmed(part: &RawValue, needed: &[&str], depth: usize) -> Result<Value, FieldError> {
    let Some(depth) = depth.checked_sub(1) else { return value(part) };
    if let Ok(fields) = serde_json::from_str::<Envelope<'_>>(part.get()) {
        let kept = fields.into_iter().filter(|(name, _)| needed.contains(&name.as_str()));
        kept.map(|(name, field)| Ok((name, trimmed(field, needed, depth)?))).collect()
    } else if let Ok(items) = serde_json::from_str::<Vec<&RawValue>>(part.get()) {
        items.into_iter().map(|item| trimmed(item, needed, depth)).collect()
    } else {
        value(part)
    }
}

/// An item with an ID. Flattening checks its other fields as strictly as [`value`] would, but copies none of them.
#[derive(Deserialize)]
struct Identified {
    id: String,
    #[serde(flatten)]
    _others: IgnoredAny,
}

/// The items of a list, and the `id` of each that has one.
fn items(result: Option<&RawValue>) -> Result<(Items, Vec<Option<String>>), FieldError> {
    let text = result.map_or("null", RawValue::get);
    // R2 wraps its lists in an object.
    let wrapper: Envelope<'_> = serde_json::from_str(text).unwrap_or_default();
    let text = wrapper.get("buckets").or(wrapper.get("domains")).map_or(text, |list| list.get());
    let Ok(list) = serde_json::from_str::<Vec<&RawValue>>(text) else {
        return Err(match text.as_bytes().first() {
            Some(b'[') => FieldError::Broken,
            Some(b'{') => FieldError::Wrong("an object"),
            Some(b'"') => FieldError::Wrong("a string"),
            Some(b't' | b'f') => FieldError::Wrong("a boolean"),
            Some(b'n') => FieldError::Wrong("null"),
            _ => FieldError::Wrong("a number"),
        });
    };
    let (mut items, mut ids) = (Items::default(), Vec::with_capacity(list.len()));
    for item in list {
        ids.push(match serde_json::from_str(item.get()) {
            Ok(Identified { id, .. }) => Some(id),
            Err(_) => value(item)?.get("id").and_then(Value::as_str).map(str::to_owned),
        });
        items.push(item.get());
    }
    Ok((items, ids))
}

impl ApiResponse {
    /// Creates a successful response from a result alone, for dry runs and tests.
    pub fn of(result: Value) -> Self {
        ApiResponse { result, page: None, ratelimit: None }
    }
}

impl PageInfo {
    fn read(info: &Value) -> Option<PageInfo> {
        let info = info.as_object()?;
        let number = |name: &str| match info.get(name) {
            Some(Value::Number(number)) => number.as_u64(),
            Some(Value::String(text)) => text.parse().ok(),
            _ => None,
        };
        let after = info.get("cursors").and_then(|cursors| cursors.get("after"));
        let cursor = info.get("cursor").and_then(Value::as_str).or_else(|| after.and_then(Value::as_str));
        Some(PageInfo {
            page: number("page"),
            per_page: number("per_page"),
            count: number("count"),
            total_count: number("total_count"),
            total_pages: number("total_pages"),
            cursor: cursor.filter(|cursor| !cursor.is_empty()).map(str::to_owned),
        })
    }
}

impl RateLimit {
    /// Parses `Ratelimit` headers such as `"default";r=50;t=30`, which Cloudflare sends with every response, including
    /// errors. Malformed entries are skipped.
    pub fn from_headers(headers: &HeaderMap) -> Option<RateLimit> {
        let values = headers.get_all("ratelimit").iter().filter_map(|value| value.to_str().ok());
        let members = values.flat_map(|value| value.split(','));
        members
            .filter_map(RateLimit::member)
            .min_by_key(|limit| (limit.remaining, std::cmp::Reverse(limit.reset)))
    }

    fn member(member: &str) -> Option<RateLimit> {
        let mut remaining = None;
        let mut reset = None;
        for parameter in member.split(';').skip(1) {
            let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
            match name.trim() {
                "r" => remaining = value.trim().parse().ok(),
                "t" => reset = value.trim().parse().ok(),
                _ => {}
            }
        }
        let reset = Duration::from_secs(reset?).min(RATELIMIT_RESET_MAX);
        Some(RateLimit { remaining: remaining?, reset })
    }
}

/// Parses the body as a JSON object, or reports why it is not one.
fn object(body: &[u8]) -> Result<Envelope<'_>, InvalidBody> {
    let start = body.trim_ascii_start();
    if start.is_empty() {
        return Err(InvalidBody::Empty);
    }
    serde_json::from_slice(body).map_err(|_| match serde_json::from_slice::<Value>(body) {
        Ok(_) => InvalidBody::NotAnEnvelope,
        Err(_) if matches!(start.first(), Some(b'{' | b'[' | b'"')) => {
            InvalidBody::BrokenJson { bytes: body.len() }
        }
        Err(_) => InvalidBody::NotJson { excerpt: excerpt(body) },
    })
}

/// The first characters of a body that isn't JSON, without markup.
fn excerpt(body: &[u8]) -> String {
    let head = String::from_utf8_lossy(body.get(..EXCERPT_SCAN_MAX).unwrap_or(body));
    let head = if head.contains('<') { sanitize::of_html(&head) } else { head.into_owned() };
    sanitize::one_line(&head, EXCERPT_MAX)
}

/// Parses `errors` or an `error_chain`. Besides an array of objects, it accepts strings, a single entry and null.
fn messages(list: Option<&Value>, depth: usize) -> Vec<ApiMessage> {
    if depth == 0 {
        return Vec::new();
    }
    match list {
        None | Some(Value::Null) => Vec::new(),
        Some(Value::Array(entries)) => {
            entries.iter().filter_map(|entry| message(entry, depth)).take(ERRORS_MAX).collect()
        }
        Some(entry) => message(entry, depth).into_iter().collect(),
    }
}

fn message(entry: &Value, depth: usize) -> Option<ApiMessage> {
    if let Some(plain) = entry.as_str() {
        return Some(ApiMessage { message: sanitize::one_line(plain, MESSAGE_MAX), ..ApiMessage::default() });
    }
    let entry = entry.as_object()?;
    let code = match entry.get("code") {
        Some(Value::Number(code)) => code.as_i64(),
        Some(Value::String(code)) => code.parse().ok(),
        _ => None,
    };
    let string =
        |value: Option<&Value>| value.and_then(Value::as_str).map(|s| sanitize::one_line(s, MESSAGE_MAX));
    Some(ApiMessage {
        code: code.filter(|code| *code != 0),
        // Access puts the text of a refusal into `error`.
        message: string(entry.get("message")).or_else(|| string(entry.get("error"))).unwrap_or_default(),
        pointer: string(entry.get("source").and_then(|source| source.get("pointer")))
            .filter(|p| !p.is_empty()),
        chain: messages(entry.get("error_chain"), depth - 1),
    })
}

/// `Retry-After` in seconds, as Cloudflare sends it, or as a date, as proxies may.
fn retry_after(headers: &HeaderMap, now: Timestamp) -> Option<Duration> {
    let value = headers.get(http::header::RETRY_AFTER)?.to_str().ok()?.trim();
    let wait = match value.parse::<u64>() {
        Ok(seconds) => Duration::from_secs(seconds),
        Err(_) => {
            let at = jiff::fmt::rfc2822::parse(value).ok()?.timestamp();
            Duration::try_from(at.duration_since(now)).unwrap_or(Duration::ZERO)
        }
    };
    Some(wait.min(RETRY_AFTER_MAX))
}

fn ray(headers: &HeaderMap) -> Option<String> {
    let ray = headers.get("cf-ray")?.to_str().ok()?;
    let fits = !ray.is_empty()
        && ray.len() <= RAY_MAX
        && ray.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    fits.then(|| ray.to_owned())
}

#[cfg(test)]
mod tests;
