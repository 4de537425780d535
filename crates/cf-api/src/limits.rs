//! The rate limits and size limits that this crate uses, each with its rationale.
//!
//! Network limits (timeouts, body sizes, concurrent requests) are defined in the crate that sends the requests.

use std::time::Duration;

/// The number of requests that Cloudflare allows a user or an account-owned token per [`RATE_WINDOW`], according to its
/// published API rate limits.
pub const RATE_LIMIT: u64 = 1_200;

/// The window of [`RATE_LIMIT`]. Cloudflare also rejects all calls for this long once the limit is exceeded.
pub const RATE_WINDOW: Duration = Duration::from_secs(300);

/// The part of [`RATE_LIMIT`] that kflare uses at most. The rest is reserved for the dashboard and the user's other
/// tools, which share the limit and are also locked out for five minutes if it is exceeded.
pub const OWN_LIMIT: u64 = 1_140;

/// The burst size of a token's budget. It is large enough for the initial lists of many zones, and small enough that a
/// burst plus one window's refill stays within [`OWN_LIMIT`].
pub const BUDGET_CAPACITY: u64 = 300;

/// The refill rate of a budget in calls per ten seconds: 2.8 per second, as an integer so that sums are exact.
pub const BUDGET_CALLS_PER_10S: u64 = 28;

/// The number of requests per second that Cloudflare allows from one IP address, across all tokens.
pub const ADDRESS_LIMIT: u64 = 200;

/// The burst size of this process across all tokens: enough for the initial lists of as many zones.
pub const ADDRESS_BURST: u64 = 100;

/// The sustained requests per second of this process, across all tokens. Together with the burst, this is 90% of
/// [`ADDRESS_LIMIT`]; the rest is reserved for other clients behind the same address. One token's budget never needs
/// this rate. It matters only when dozens of accounts are checked for drift at once.
pub const ADDRESS_CALLS_PER_SECOND: u64 = 80;

/// The initial budget when the process starts or a 429 block ends. An earlier process may have used [`OWN_LIMIT`] in
/// the same window, and the sum of both still stays within [`RATE_LIMIT`]. In a crash loop, only the `Ratelimit` header
/// accounts for the calls of earlier processes.
pub const BUDGET_START: u64 = RATE_LIMIT - OWN_LIMIT;

/// The calls that ordinary changes must leave in the budget. An edit of Access then gets these at once, and all of the refill.
pub const USER_LEAVES: u64 = 5;

/// The calls that retries must leave in the budget, so that a user's edit during an outage is still sent immediately.
pub const RETRY_LEAVES: u64 = 60;

/// The calls that drift checks must leave in the budget for edits and retries. At half the capacity, checking thousands
/// of objects never delays an edit, and a burst of edits pauses the checks instead of queuing behind them.
pub const DRIFT_LEAVES: u64 = 150;

/// The calls that user changes must leave unused of those that `Ratelimit` reports as remaining. This allows for
/// in-flight calls by the user's other programs, which the last response could not count.
pub const REMOTE_USER_LEAVES: u64 = 5;

/// The calls that retries must leave unused of those that `Ratelimit` reports as remaining. Smaller than
/// [`RETRY_LEAVES`], because the header may describe a short window with a small quota.
pub const REMOTE_RETRY_LEAVES: u64 = 20;

/// The calls that drift checks must leave unused of those that `Ratelimit` reports as remaining (see
/// [`REMOTE_RETRY_LEAVES`]).
pub const REMOTE_DRIFT_LEAVES: u64 = 40;

/// The calls per ten seconds that drift checks can rely on: half of [`BUDGET_CALLS_PER_10S`]. The other half is for
/// changes, so that the reported drift interval is also met under load.
pub const DRIFT_CALLS_PER_10S: u64 = BUDGET_CALLS_PER_10S / 2;

/// The time for which calls are blocked after a 429 without `Retry-After`. Cloudflare blocks for five minutes.
pub const RETRY_AFTER_DEFAULT: Duration = RATE_WINDOW;

/// The cap on `Retry-After`, so that a bad header cannot stop the operator for a day.
pub const RETRY_AFTER_MAX: Duration = Duration::from_secs(3_600);

/// The cap on the reset time (`t`) of a `Ratelimit` header, for the same reason as [`RETRY_AFTER_MAX`].
pub const RATELIMIT_RESET_MAX: Duration = RETRY_AFTER_MAX;

/// The maximum number of pages in one list. This covers 10,000 zones at 50 per page, or a million records (the largest
/// Enterprise quota) at 5,000 per page, and uses at most a sixth of the rate limit.
pub const PAGES_MAX: u32 = 200;

/// Cloudflare's documented maximum number of operations in one DNS batch for a zone on the Free plan.
pub const BATCH_MAX_FREE: usize = 200;

/// Cloudflare's documented maximum number of operations in one DNS batch for a zone on any other plan.
pub const BATCH_MAX_PAID: usize = 3_500;

/// The maximum length of a path argument in bytes. The longest name in a Cloudflare path is a KV key of 512 bytes.
pub const PATH_ARG_MAX: usize = 512;

/// The maximum number of errors kept from one response. Validation errors can list every invalid field.
pub const ERRORS_MAX: usize = 16;

/// The maximum depth of `error_chain` that is kept, as a guard against hostile nesting. Known responses have two levels
/// (9021 within 1004).
pub const CHAIN_DEPTH_MAX: usize = 4;

/// The maximum number of characters kept of one error message. Errors about an expression quote the whole expression.
pub const MESSAGE_MAX: usize = 500;

/// The maximum number of characters in a formatted error. A condition message allows 32,768 and an Event 1,024.
pub const TEXT_MAX: usize = 900;

/// The maximum number of characters of an unexpected body that an error message quotes.
pub const EXCERPT_MAX: usize = 200;

/// The number of bytes of an unexpected body that are scanned for the excerpt. An HTML head may contain a long style
/// sheet.
pub const EXCERPT_SCAN_MAX: usize = 16_384;

/// The maximum length of a `cf-ray` header in bytes. Current ones have 20.
pub const RAY_MAX: usize = 64;

/// The minimum length in bytes for a token to be redacted from a response that echoes it. Cloudflare's tokens have at
/// least 40 bytes, and a short one could match an ordinary word in any response.
pub const ERASED_MIN: usize = 20;

/// The minimum length in bytes for a Worker's secret to be removed from an error message. A shorter one would match
/// parts of ordinary words, and the gaps would reveal it.
pub const FORM_SECRET_ERASED_MIN: usize = 4;

/// The maximum length of a token in bytes, so that a file pasted by mistake is not sent as a header. Current tokens
/// have 40 to 53.
pub const TOKEN_MAX: usize = 1_024;

const _: () = assert!(BUDGET_CAPACITY * 10 + RATE_WINDOW.as_secs() * BUDGET_CALLS_PER_10S <= OWN_LIMIT * 10);
const _: () = assert!((ADDRESS_BURST + ADDRESS_CALLS_PER_SECOND) * 10 <= ADDRESS_LIMIT * 9);
const _: () = assert!(BUDGET_START <= BUDGET_CAPACITY && OWN_LIMIT + BUDGET_START <= RATE_LIMIT);
const _: () = assert!(RETRY_LEAVES < DRIFT_LEAVES && DRIFT_LEAVES < BUDGET_CAPACITY);
const _: () = assert!(REMOTE_USER_LEAVES < REMOTE_RETRY_LEAVES && REMOTE_RETRY_LEAVES < REMOTE_DRIFT_LEAVES);
const _: () = assert!(RETRY_AFTER_DEFAULT.as_secs() <= RETRY_AFTER_MAX.as_secs());
const _: () = assert!(MESSAGE_MAX < TEXT_MAX && EXCERPT_MAX < MESSAGE_MAX);

/// The levels of a result from which unneeded fields are dropped. A batch's records are on the third, and the limit keeps a
/// deeply nested response from overflowing the stack.
pub const TRIM_DEPTH_MAX: usize = 3;

/// The length from which a part of a secret URL is removed from a message. Shorter ones are words such as `logs`.
pub const URL_KEY_MIN: usize = 8;

/// The longest word of letters that is taken for no key. S3's `SignatureDoesNotMatch` has 21.
pub const PLAIN_WORD_MAX: usize = 21;
