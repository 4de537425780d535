//! The simulated phases of the Rulesets API, with the actions, token permission and rule quota of each.

use crate::cloudflare::ACCOUNT_PHASE;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::token::PermissionGroup;

const RULES: &str = "rules_and_configuration";
const WAF: &PermissionGroup = &PermissionGroup::zone("Zone WAF Read", "Zone WAF Edit", "app_security");
const TRANSFORM: &PermissionGroup =
    &PermissionGroup::zone("Transform Rules Read", "Transform Rules Edit", RULES);
const REDIRECT: &PermissionGroup =
    &PermissionGroup::zone("Single Redirect Read", "Single Redirect Edit", RULES);
const CACHE: &PermissionGroup =
    &PermissionGroup::zone("Cache Rules Read", "Cache Rules Edit", "cache_and_performance");
const CONFIG: &PermissionGroup = &PermissionGroup::zone("Config Rules Read", "Config Rules Edit", RULES);
const ORIGIN: &PermissionGroup = &PermissionGroup::zone("Origin Rules Read", "Origin Rules Edit", RULES);
const COMPRESSION: &PermissionGroup =
    &PermissionGroup::zone("Response Compression Read", "Response Compression Edit", RULES);
const ERRORS: &PermissionGroup =
    &PermissionGroup::zone("Custom Error Rules Read", "Custom Error Rules Edit", RULES);
const LOGS: &PermissionGroup = &crate::cloudflare::products::logpush::OF_ZONES;
const DDOS: &PermissionGroup = &PermissionGroup::zone(
    "HTTP DDoS Managed Ruleset Read",
    "HTTP DDoS Managed Ruleset Edit",
    "app_security",
);
const SANITIZE: &PermissionGroup = &PermissionGroup::zone("Sanitize Read", "Sanitize Edit", RULES);
const ACCOUNT: &PermissionGroup =
    &PermissionGroup::account("Account Rulesets Read", "Account Rulesets Edit", RULES);
pub(super) const GROUPS: &[&PermissionGroup] =
    &[WAF, TRANSFORM, REDIRECT, CACHE, CONFIG, ORIGIN, COMPRESSION, ERRORS, LOGS, DDOS, SANITIZE, ACCOUNT];

/// A stage of request processing. A zone or account has at most one entry point ruleset in each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    Redirect,
    UrlRewrite,
    Config,
    Origin,
    Custom,
    RateLimit,
    Managed,
    RequestHeaders,
    Cache,
    ResponseHeaders,
    Compression,
    CacheResponse,
    Errors,
    LogFields,
    Ddos,
    Sanitize,
    ManagedResponse,
    BulkRedirect,
}

/// The name, permission and actions of each phase, in the order of [`Phase`].
const PHASES: &[(Phase, &str, &PermissionGroup, &[&str])] = &[
    (Phase::Redirect, "http_request_dynamic_redirect", REDIRECT, &["redirect"]),
    (Phase::UrlRewrite, "http_request_transform", TRANSFORM, &["rewrite"]),
    (Phase::Config, "http_config_settings", CONFIG, &["set_config"]),
    (Phase::Origin, "http_request_origin", ORIGIN, &["route"]),
    (
        Phase::Custom,
        "http_request_firewall_custom",
        WAF,
        &["block", "challenge", "js_challenge", "managed_challenge", "log", "skip", "execute"],
    ),
    (
        Phase::RateLimit,
        "http_ratelimit",
        WAF,
        &["block", "challenge", "js_challenge", "managed_challenge", "log"],
    ),
    (Phase::Managed, "http_request_firewall_managed", WAF, &["execute", "skip"]),
    (Phase::RequestHeaders, "http_request_late_transform", TRANSFORM, &["rewrite"]),
    (Phase::Cache, "http_request_cache_settings", CACHE, &["set_cache_settings"]),
    (Phase::ResponseHeaders, "http_response_headers_transform", TRANSFORM, &["rewrite"]),
    (Phase::Compression, "http_response_compression", COMPRESSION, &["compress_response"]),
    (
        Phase::CacheResponse,
        "http_response_cache_settings",
        CACHE,
        &["set_cache_settings", "set_cache_control", "set_cache_tags"],
    ),
    (Phase::Errors, "http_custom_errors", ERRORS, &["serve_error"]),
    (Phase::LogFields, "http_log_custom_fields", LOGS, &["log_custom_field"]),
    (Phase::Ddos, "ddos_l7", DDOS, &["execute"]),
    (Phase::Sanitize, "http_request_sanitize", SANITIZE, &["execute"]),
    (Phase::ManagedResponse, "http_response_firewall_managed", WAF, &["execute", "skip", "log"]),
    (Phase::BulkRedirect, ACCOUNT_PHASE, ACCOUNT, &["redirect"]),
];

impl Phase {
    pub(super) fn all() -> impl Iterator<Item = Self> {
        PHASES.iter().map(|(phase, ..)| *phase)
    }

    pub(super) fn named(name: &str) -> Option<Self> {
        Self::all().find(|phase| phase.name() == name)
    }

    pub(super) const fn name(self) -> &'static str {
        PHASES[self as usize].1
    }

    pub(super) const fn permission(self) -> &'static PermissionGroup {
        PHASES[self as usize].2
    }

    /// The `kind` of the entry point, which is `root` in an account.
    pub(super) const fn kind(self) -> &'static str {
        if self.permission().is_zone_scoped { "zone" } else { "root" }
    }

    pub(super) const fn actions(self) -> &'static [&'static str] {
        PHASES[self as usize].3
    }

    /// The number of rules that Cloudflare's documentation gives for each plan.
    pub(super) const fn quota(self, plan: Plan) -> usize {
        let [free, pro, business, enterprise] = match self {
            Self::Custom => [5, 20, 100, 1000],
            Self::RateLimit => [1, 2, 5, 100],
            Self::BulkRedirect => [15, 15, 15, 50],
            _ => [10, 25, 50, 300],
        };
        match plan {
            Plan::Free => free,
            Plan::Pro => pro,
            Plan::Business => business,
            Plan::Enterprise => enterprise,
        }
    }

    /// The three phases of transform rules have one quota.
    pub(super) fn shares_quota_with(self, other: Self) -> bool {
        self != other && self.permission() == TRANSFORM && other.permission() == TRANSFORM
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_table_has_the_order_of_the_enum() {
        assert!(super::Phase::all().enumerate().all(|(row, phase)| row == phase as usize));
    }
}
