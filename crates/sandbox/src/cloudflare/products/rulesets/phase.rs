//! The simulated phases of the Rulesets API, with the actions, token permission and rule quota of each.

use crate::cloudflare::plan::Plan;
use crate::cloudflare::token::PermissionGroup;

const fn group(read: &'static str, edit: &'static str, category: &'static str) -> PermissionGroup {
    PermissionGroup { read, edit, is_zone_scoped: true, category }
}

const RULES: &str = "rules_and_configuration";
const WAF: &PermissionGroup = &group("Zone WAF Read", "Zone WAF Edit", "app_security");
const TRANSFORM: &PermissionGroup = &group("Transform Rules Read", "Transform Rules Edit", RULES);
const REDIRECT: &PermissionGroup = &group("Single Redirect Read", "Single Redirect Edit", RULES);
const CACHE: &PermissionGroup = &group("Cache Rules Read", "Cache Rules Edit", "cache_and_performance");
const CONFIG: &PermissionGroup = &group("Config Rules Read", "Config Rules Edit", RULES);
const ORIGIN: &PermissionGroup = &group("Origin Rules Read", "Origin Rules Edit", RULES);
pub(super) const GROUPS: &[&PermissionGroup] = &[WAF, TRANSFORM, REDIRECT, CACHE, CONFIG, ORIGIN];

/// A stage of request processing. A zone has at most one entry point ruleset in each.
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
}

impl Phase {
    pub(super) const ALL: [Self; 10] = [
        Self::Redirect,
        Self::UrlRewrite,
        Self::Config,
        Self::Origin,
        Self::Custom,
        Self::RateLimit,
        Self::Managed,
        Self::RequestHeaders,
        Self::Cache,
        Self::ResponseHeaders,
    ];

    pub(super) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|phase| phase.name() == name)
    }

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Redirect => "http_request_dynamic_redirect",
            Self::UrlRewrite => "http_request_transform",
            Self::Config => "http_config_settings",
            Self::Origin => "http_request_origin",
            Self::Custom => "http_request_firewall_custom",
            Self::RateLimit => "http_ratelimit",
            Self::Managed => "http_request_firewall_managed",
            Self::RequestHeaders => "http_request_late_transform",
            Self::Cache => "http_request_cache_settings",
            Self::ResponseHeaders => "http_response_headers_transform",
        }
    }

    pub(super) const fn actions(self) -> &'static [&'static str] {
        match self {
            Self::Redirect => &["redirect"],
            Self::UrlRewrite | Self::RequestHeaders | Self::ResponseHeaders => &["rewrite"],
            Self::Config => &["set_config"],
            Self::Origin => &["route"],
            Self::Custom => &["block", "challenge", "js_challenge", "managed_challenge", "log", "skip"],
            Self::RateLimit => &["block", "challenge", "js_challenge", "managed_challenge", "log"],
            Self::Managed => &["execute", "skip"],
            Self::Cache => &["set_cache_settings"],
        }
    }

    pub(super) const fn permission(self) -> &'static PermissionGroup {
        match self {
            Self::Redirect => REDIRECT,
            Self::UrlRewrite | Self::RequestHeaders | Self::ResponseHeaders => TRANSFORM,
            Self::Config => CONFIG,
            Self::Origin => ORIGIN,
            Self::Custom | Self::RateLimit | Self::Managed => WAF,
            Self::Cache => CACHE,
        }
    }

    /// The number of rules that Cloudflare's documentation gives for each plan.
    pub(super) const fn quota(self, plan: Plan) -> usize {
        let [free, pro, business, enterprise] = match self {
            Self::Custom => [5, 20, 100, 1000],
            Self::RateLimit => [1, 2, 5, 100],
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
