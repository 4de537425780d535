//! The errors of the Rulesets API. A validation error names its field, and one response lists all of them.

use crate::cloudflare::envelope::{ApiErrors, NO_CODE};
pub(super) use crate::cloudflare::products::shape::{Problems, invalid};

pub(super) const VERSION_NOT_LATEST: u32 = 20055;
pub(super) const ALREADY_DEPLOYED: u32 = 20014;
pub(super) const LOGGING_NOT_ALLOWED: u32 = 20018;
pub(super) const DUPLICATE_REF: u32 = 20023;
pub(super) const RESPONSE_STATUS: u32 = 20048;
pub(super) const RESPONSE_TYPE: u32 = 20050;
pub(super) const RESPONSE_EMPTY: u32 = 20051;
pub(super) const RESPONSE_TOO_LONG: u32 = 20052;
pub(super) const EMPTY_OVERRIDE: u32 = 20063;
pub(super) const RULESET_SENSITIVITY: u32 = 20069;
pub(super) const REDIRECT: u32 = 20083;
pub(super) const HEADERS: u32 = 20087;
pub(super) const URI: u32 = 20089;
pub(super) const EDGE_TTL: u32 = 20107;
pub(super) const BROWSER_TTL: u32 = 20108;
pub(super) const STATUS_CODE_TTL: u32 = 20110;
pub(super) const SKIP_EMPTY: u32 = 20115;
pub(super) const SKIP_RULESET: u32 = 20116;
pub(super) const SKIP_RULESETS: u32 = 20117;
pub(super) const SKIP_RULES: u32 = 20118;
pub(super) const SKIP_PRODUCT: u32 = 20119;
pub(super) const SKIP_PHASE: u32 = 20120;
pub(super) const BLANK_EXPRESSION: u32 = 20125;
pub(super) const BAD_EXPRESSION: u32 = 20127;
pub(super) const RATELIMIT_NOT_ALLOWED: u32 = 20131;
pub(super) const REF_CHANGED: u32 = 20142;
pub(super) const CHARACTERISTICS: u32 = 20155;
pub(super) const MITIGATION_TIMEOUT: u32 = 20156;
pub(super) const PERIOD: u32 = 20157;
pub(super) const REQUESTS: u32 = 20158;
pub(super) const REF_TOO_LONG: u32 = 20166;
pub(super) const DESCRIPTION: u32 = 20208;
pub(super) const ENTRY_POINT_EXISTS: u32 = 20217;
pub(super) const UNKNOWN_RULESET: u32 = 20226;
pub(super) const UNKNOWN_RULE: u32 = 20233;
pub(super) const RULE_TWICE: u32 = 20234;
pub(super) const UNKNOWN_CATEGORY: u32 = 20235;
pub(super) const CATEGORY_TWICE: u32 = 20236;
pub(super) const SKIP_PHASE_AND_PHASES: u32 = 20247;
pub(super) const STRIP_IN_REQUEST: u32 = 20250;
pub(super) const DISABLE_APPS: u32 = 20251;
pub(super) const SXG: u32 = 20259;
pub(super) const VARY: u32 = 20289;
pub(super) const QUOTA: u32 = 50001;
pub(super) const NOT_ENTITLED: u32 = 50002;

pub(in crate::cloudflare::products) fn forbidden() -> ApiErrors {
    ApiErrors::single(403, NO_CODE, "request is not authorized")
}

pub(in crate::cloudflare::products) fn bad_request(message: impl Into<String>) -> ApiErrors {
    ApiErrors::single(400, NO_CODE, message)
}

pub(super) fn no_ruleset(id: &str) -> ApiErrors {
    ApiErrors::single(404, 10001, format!("could not find ruleset {id}"))
}

pub(super) fn no_rule(id: &str) -> ApiErrors {
    ApiErrors::single(404, 10002, format!("could not find rule {id}"))
}

pub(super) fn no_entry_point(phase: &str) -> ApiErrors {
    ApiErrors::single(404, 10003, format!("could not find entrypoint ruleset in the {phase} phase"))
}
