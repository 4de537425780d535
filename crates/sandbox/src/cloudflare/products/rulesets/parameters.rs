//! The parameters of each action outside the cache phases, and the conditions between them.

use std::collections::BTreeSet;

use serde_json::Value;

use super::phase::Phase;
use super::validator::Validator;
use super::{cache, error};
use crate::cloudflare::envelope::NO_CODE;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape::Shape::{
    AnyOf, Expression, Integer, List, Map, NonEmptyText, Object, OneOf, Refused, Text, TextUpTo, True, Where,
    Word,
};
use crate::cloudflare::products::shape::{Field, Shape, count_of, ensure, flag, items, optional, required};
use crate::cloudflare::route::is_hex32;

/// Bytes of a custom response in a WAF custom rule and in a rate limiting rule.
const CUSTOM_RESPONSE_MAX: usize = 2048;
const RATE_LIMIT_RESPONSE_MAX: usize = 30 * 1024;
/// Bytes of the response in a custom error rule.
const ERROR_RESPONSE_MAX: usize = 10 * 1024;
/// Headers that one rule can change.
const HEADERS_MAX: usize = 30;

pub(super) const PORT: Shape = Integer(1, u16::MAX as i64);
pub(super) const TEXTS: Shape = List(&NonEmptyText);

const CONTENT_TYPE: Shape = Word(&["application/json", "text/html", "text/plain", "text/xml"]);
const RESPONSE: Shape = Object(&[
    required("status_code", Integer(400, 499)).code(error::RESPONSE_STATUS),
    required("content_type", CONTENT_TYPE).code(error::RESPONSE_TYPE),
    required("content", NonEmptyText).code(error::RESPONSE_EMPTY),
]);
const BLOCK: Shape = Object(&[optional("response", RESPONSE)]);

const SKIPPED_PHASES: Shape = Word(&["http_ratelimit", "http_request_firewall_managed", "http_request_sbfm"]);
const SKIPPED_PRODUCTS: Shape =
    Word(&["bic", "hot", "rateLimit", "securityLevel", "uaBlock", "waf", "zoneLockdown"]);
const SKIP: Shape = AnyOf(&[
    optional("ruleset", Word(&["current"])).code(error::SKIP_RULESET),
    optional("rulesets", TEXTS).code(NO_CODE),
    optional("rules", Map(&TEXTS)).code(NO_CODE),
    optional("phase", Word(&["current"])).code(error::SKIP_PHASE),
    optional("phases", List(&SKIPPED_PHASES)).code(error::SKIP_PHASE),
    optional("products", List(&SKIPPED_PRODUCTS)).code(error::SKIP_PRODUCT),
]);
/// The parameters of `skip` that exclude each other.
const SKIP_CONFLICTS: [(&str, &str, u32); 4] = [
    ("phase", "phases", error::SKIP_PHASE_AND_PHASES),
    ("phase", "ruleset", error::SKIP_RULESET),
    ("rulesets", "ruleset", error::SKIP_RULESET),
    ("rulesets", "phases", NO_CODE),
];

const NEW_ACTION: Field = optional(
    "action",
    Word(&["block", "challenge", "js_challenge", "managed_challenge", "log", "ddos_dynamic"]),
);
const SENSITIVITY: Field = optional("sensitivity_level", Word(&["default", "medium", "low", "eoff"]));
const CATEGORY_OVERRIDE: Shape =
    Object(&[required("category", NonEmptyText), NEW_ACTION, flag("enabled"), SENSITIVITY]);
const RULE_OVERRIDE: Shape = Object(&[
    required("id", NonEmptyText),
    NEW_ACTION,
    flag("enabled"),
    SENSITIVITY,
    optional("score_threshold", Integer(0, i32::MAX as i64)),
]);
const OVERRIDES: Shape = AnyOf(&[
    NEW_ACTION.code(NO_CODE),
    flag("enabled").code(NO_CODE),
    SENSITIVITY.code(NO_CODE),
    optional("categories", List(&CATEGORY_OVERRIDE)).code(NO_CODE),
    optional("rules", List(&RULE_OVERRIDE)).code(NO_CODE),
]);
const EXECUTE: Shape = Object(&[
    required("id", Shape::TextThat(is_hex32)).code(error::UNKNOWN_RULESET),
    optional("version", Word(&["latest"])).code(error::VERSION_NOT_LATEST),
    optional("matched_data", Object(&[required("public_key", NonEmptyText)])).needs(Plan::Enterprise),
    optional("overrides", OVERRIDES).code(error::EMPTY_OVERRIDE),
]);

const EXPRESSION: Field = optional("expression", Expression);
const PATH: Shape = Where(&Text, |path| {
    ensure(path.as_str().is_some_and(|path| path.starts_with('/')), "a path must begin with /")
});
const URI: Shape = AnyOf(&[
    optional("path", OneOf(&[optional("value", PATH), EXPRESSION])),
    optional("query", OneOf(&[optional("value", Text), EXPRESSION])),
]);
const URL_REWRITE: Shape = Object(&[
    required("uri", URI).code(error::URI),
    optional("headers", Refused("headers cannot be changed in this phase")).code(error::HEADERS),
]);

const HEADER: Shape = Where(
    &Object(&[
        required("operation", Word(&["add", "set", "remove"])),
        optional("value", NonEmptyText),
        EXPRESSION,
    ]),
    |header| {
        let expected = usize::from(header["operation"] != "remove");
        let reason = "add and set need either a value or an expression, and remove takes neither";
        ensure(count_of(header, &["value", "expression"]) == expected, reason)
    },
);
const HEADERS: Shape = Where(&Map(&HEADER), header_names);
const NO_URI: Field = optional("uri", Refused("the URI cannot be changed in this phase")).code(error::URI);
const REQUEST_HEADERS: Shape =
    Object(&[required("headers", Where(&HEADERS, request_headers)).code(error::HEADERS), NO_URI]);
const RESPONSE_HEADERS: Shape = Object(&[required("headers", HEADERS).code(error::HEADERS), NO_URI]);

const REDIRECT_STATUS: Shape = Where(&Integer(301, 308), |status| {
    ensure(matches!(status.as_u64(), Some(301..=303 | 307 | 308)), "it must be 301, 302, 303, 307 or 308")
});
const FROM_VALUE: Shape = Object(&[
    required("target_url", OneOf(&[optional("value", NonEmptyText), EXPRESSION])),
    optional("status_code", REDIRECT_STATUS),
    flag("preserve_query_string"),
]);
const REDIRECT: Shape = OneOf(&[
    optional("from_value", FROM_VALUE),
    optional("from_list", Refused("bulk redirects belong to the account's http_request_redirect phase")),
]);
const BULK_REDIRECT: Shape = Object(&[required(
    "from_list",
    Object(&[required("name", NonEmptyText), required("key", NonEmptyText)]),
)]);

const ROUTE: Shape = AnyOf(&[
    optional("host_header", NonEmptyText).needs(Plan::Enterprise),
    optional(
        "origin",
        AnyOf(&[optional("host", NonEmptyText).needs(Plan::Enterprise), optional("port", PORT)]),
    ),
    optional("sni", Object(&[required("value", NonEmptyText)])).needs(Plan::Enterprise),
]);

const ALGORITHM: Shape =
    Object(&[required("name", Word(&["none", "auto", "default", "gzip", "brotli", "zstd"]))]);
const ALGORITHMS: Shape = Where(&List(&ALGORITHM), |list| {
    let is_fallback = |it: &Value| matches!(it["name"].as_str(), Some("none" | "auto" | "default"));
    ensure(!items(list).iter().rev().skip(1).any(is_fallback), "none, auto and default must be last")
});
const COMPRESS: Shape = Object(&[required("algorithms", ALGORITHMS)]);

const SERVE_ERROR: Shape = Where(
    &Object(&[
        optional("content", TextUpTo(ERROR_RESPONSE_MAX)),
        optional("asset_name", NonEmptyText),
        required("content_type", CONTENT_TYPE),
        optional("status_code", Integer(400, 999)),
    ]),
    |it| ensure(count_of(it, &["content", "asset_name"]) == 1, "it needs either content or an asset_name"),
);

const NAMES: Shape = List(&Object(&[required("name", NonEmptyText)]));
const REPEATABLE: Shape = List(&Object(&[required("name", NonEmptyText), flag("preserve_duplicates")]));
const LOG_FIELDS: Shape = AnyOf(&[
    optional("cookie_fields", NAMES),
    optional("raw_response_fields", REPEATABLE),
    optional("request_fields", NAMES),
    optional("response_fields", REPEATABLE),
    optional("transformed_request_fields", NAMES),
]);

const PACK: Shape = Shape::TextThat(|pack| {
    !pack.is_empty() && pack.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._:/@-".contains(&byte))
});
const SET_CONFIG: Shape = AnyOf(&[
    flag("automatic_https_rewrites"),
    optional("autominify", Object(&[flag("html"), flag("css"), flag("js")])),
    flag("bic"),
    flag("content_converter"),
    optional("disable_apps", Refused("Cloudflare Apps is discontinued")).code(error::DISABLE_APPS),
    optional("disable_pay_per_crawl", True).needs(Plan::Pro),
    optional("disable_rum", True),
    optional("disable_zaraz", True),
    flag("email_obfuscation"),
    flag("fonts"),
    flag("hotlink_protection"),
    flag("mirage"),
    flag("opportunistic_encryption"),
    optional("polish", Word(&["off", "lossless", "lossy", "webp"])),
    flag("redirects_for_ai_training"),
    optional("request_body_buffering", Word(&["none", "standard", "full"])),
    optional("response_body_buffering", Word(&["none", "standard"])),
    flag("rocket_loader"),
    optional("security_level", Word(&["off", "essentially_off", "low", "medium", "high", "under_attack"])),
    flag("server_side_excludes"),
    optional("ssl", Word(&["off", "flexible", "full", "strict", "origin_pull"])),
    optional("sxg", Refused("signed exchanges are discontinued")).code(error::SXG),
    flag("webmcp_enabled"),
    optional("webmcp_packs", List(&PACK)),
]);

fn header_names(headers: &Value) -> Result<(), &'static str> {
    let mut seen = BTreeSet::new();
    for (name, _) in headers.as_object().into_iter().flatten() {
        let is_token = |byte: u8| byte.is_ascii_alphanumeric() || b"!#$%&'*+-.^_`|~".contains(&byte);
        ensure(!name.is_empty() && name.bytes().all(is_token), "a header name is invalid")?;
        ensure(seen.insert(name.to_ascii_lowercase()), "two header names differ only in case")?;
    }
    ensure(seen.len() <= HEADERS_MAX, "it has too many headers")
}

fn request_headers(headers: &Value) -> Result<(), &'static str> {
    headers.as_object().into_iter().flatten().try_for_each(|(name, header)| {
        ensure(header["operation"] != "add", "the operation add is only for response headers")?;
        ensure(!name.eq_ignore_ascii_case("host"), "the Host header cannot be changed")
    })
}

impl Validator<'_> {
    /// Validates the parameters of an action that the phase allows.
    pub(super) fn parameters(&mut self, action: &str, pointer: &str, parameters: &Value) {
        let (shape, code) = match (action, self.target.phase) {
            ("block", _) => (&BLOCK, NO_CODE),
            ("skip", _) => (&SKIP, error::SKIP_EMPTY),
            ("execute", _) => (&EXECUTE, NO_CODE),
            ("rewrite", Phase::UrlRewrite) => (&URL_REWRITE, NO_CODE),
            ("rewrite", Phase::RequestHeaders) => (&REQUEST_HEADERS, NO_CODE),
            ("rewrite", _) => (&RESPONSE_HEADERS, NO_CODE),
            ("redirect", Phase::BulkRedirect) => (&BULK_REDIRECT, error::REDIRECT),
            ("redirect", _) => (&REDIRECT, error::REDIRECT),
            ("route", _) => (&ROUTE, NO_CODE),
            ("compress_response", _) => (&COMPRESS, NO_CODE),
            ("set_config", _) => (&SET_CONFIG, NO_CODE),
            ("serve_error", _) => (&SERVE_ERROR, NO_CODE),
            ("log_custom_field", _) => (&LOG_FIELDS, NO_CODE),
            ("set_cache_control", _) => (&cache::CONTROL, NO_CODE),
            ("set_cache_tags", _) => (&cache::TAGS, NO_CODE),
            ("set_cache_settings", Phase::CacheResponse) => (&cache::RESPONSE_SETTINGS, NO_CODE),
            ("set_cache_settings", _) => (&cache::SETTINGS, NO_CODE),
            _ => (&Object(&[]), NO_CODE),
        };
        if !self.check(shape, code, pointer, parameters) {
            return;
        }
        match action {
            "block" => self.custom_response(&format!("{pointer}/response"), &parameters["response"]),
            "skip" => self.skip(pointer, parameters),
            "execute" => self.deployment(pointer, parameters),
            "set_config" => self.paid_settings(pointer, parameters),
            _ => {}
        }
    }

    /// Every plan can turn these settings off or to their other values.
    fn paid_settings(&mut self, pointer: &str, parameters: &Value) {
        for (name, value) in parameters.as_object().into_iter().flatten() {
            let plan = match name.as_str() {
                "content_converter" | "mirage" | "redirects_for_ai_training" if *value == true => Plan::Pro,
                "polish" if value != "off" => Plan::Pro,
                "security_level" if value == "off" => Plan::Enterprise,
                "ssl" if value == "origin_pull" => Plan::Enterprise,
                _ => Plan::Free,
            };
            if self.plan < plan {
                let message = format!("not entitled to use {name} with the value {value}");
                self.problems.plain(NO_CODE, &format!("{pointer}/{name}"), message);
            }
        }
    }

    fn custom_response(&mut self, pointer: &str, response: &Value) {
        let Some(content) = response["content"].as_str() else { return };
        let (max, plan) = match self.target.phase {
            Phase::RateLimit => (RATE_LIMIT_RESPONSE_MAX, Plan::Free),
            _ => (CUSTOM_RESPONSE_MAX, Plan::Pro),
        };
        if content.len() > max {
            let (pointer, reason) = (format!("{pointer}/content"), format!("it is longer than {max} bytes"));
            self.problems.invalid(error::RESPONSE_TOO_LONG, &pointer, &response["content"], &reason);
        } else if self.plan < plan {
            self.problems.plain(NO_CODE, pointer, "not entitled to use a custom response");
        }
    }

    fn skip(&mut self, pointer: &str, parameters: &Value) {
        for (one, other, code) in SKIP_CONFLICTS {
            if count_of(parameters, &[one, other]) == 2 {
                let reason = format!("it cannot be combined with {one}");
                self.problems.invalid(code, &format!("{pointer}/{other}"), &parameters[other], &reason);
            }
        }
        // A Free zone was seen to refuse these. A paid zone can have custom rulesets, which they may name.
        if self.target.phase == Phase::Custom && self.plan == Plan::Free {
            for (name, code) in [("rulesets", error::SKIP_RULESETS), ("rules", error::SKIP_RULES)] {
                if let Some(value) = parameters.get(name) {
                    self.problems.invalid(
                        code,
                        &format!("{pointer}/{name}"),
                        value,
                        "it cannot be used in this phase",
                    );
                }
            }
        }
        self.skipped_rules(pointer, parameters);
    }
}
