//! The models of the rule kinds: for each phase, a few specs and the rules that Cloudflare must hold for them.

use sandbox::cloudflare::ACCOUNT_PHASE;
use serde_json::Value;

/// What the simulation knows about the rules of one phase.
pub(in crate::simulation) struct RuleModel {
    pub(in crate::simulation) kind: &'static str,
    pub(in crate::simulation) phase: &'static str,
    /// The `spec.type` that selects the phase, if the kind has several.
    pub(in crate::simulation) of_type: Option<&'static str>,
    /// How many rules a Free and a Pro zone may have. The phases of one kind share their quota.
    pub(super) quota: [usize; 2],
    pub(in crate::simulation) variants: &'static [Variant],
}

/// The cheapest plan that allows it, a spec, and the rule as Cloudflare returns it. Both are JSON objects without the
/// fields that all rules have.
pub(in crate::simulation) struct Variant(pub(super) &'static str, &'static str, &'static str);

impl Variant {
    pub(in crate::simulation) fn spec(&self) -> Value {
        serde_json::from_str(self.1).unwrap_or_default()
    }

    pub(in crate::simulation) fn rule(&self) -> Value {
        serde_json::from_str(self.2).unwrap_or_default()
    }
}

impl RuleModel {
    pub(in crate::simulation) fn of(resource: &Value) -> Option<&'static Self> {
        let is_it = |model: &&Self| {
            resource["kind"] == model.kind && resource["spec"]["type"].as_str() == model.of_type
        };
        RULE_MODELS.iter().find(is_it)
    }

    pub(in crate::simulation) fn is_in_zone(&self) -> bool {
        self.phase != ACCOUNT_PHASE
    }

    pub(in crate::simulation) fn is_rule_kind(kind: &str) -> bool {
        RULE_MODELS.iter().any(|model| model.kind == kind)
    }
}

/// The phase of ManagedRulesets.
pub(in crate::simulation) const MANAGED_PHASE: &str = "http_request_firewall_managed";

/// The kind that shares it.
pub(in crate::simulation) const EXCEPTION: &str = "ManagedRulesetException";

const PLAIN: RuleModel = RuleModel { kind: "", phase: "", of_type: None, quota: [10, 25], variants: &[] };

/// Every phase that a kind writes to.
pub(in crate::simulation) const RULE_MODELS: &[RuleModel] = &[
    RuleModel {
        kind: "WAFCustomRule",
        phase: "http_request_firewall_custom",
        quota: [5, 20],
        variants: &[
            Variant("free", r#"{"action": "block"}"#, r#"{"action": "block"}"#),
            Variant("free", r#"{"action": "managed_challenge"}"#, r#"{"action": "managed_challenge"}"#),
            Variant(
                "free",
                r#"{"action": "skip", "products": ["waf", "bic"]}"#,
                r#"{"action": "skip", "action_parameters": {"products": ["bic", "waf"]}, "logging": {"enabled": true}}"#,
            ),
            Variant(
                "free",
                r#"{"action": "skip", "ruleset": "current", "logging": {"enabled": false}}"#,
                r#"{"action": "skip", "action_parameters": {"ruleset": "current"}, "logging": {"enabled": false}}"#,
            ),
            Variant(
                "pro",
                r#"{"action": "block", "response": {"statusCode": 418, "contentType": "text/plain", "content": "no"}}"#,
                r#"{"action": "block", "action_parameters":
                    {"response": {"status_code": 418, "content_type": "text/plain", "content": "no"}}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "RateLimitRule",
        phase: "http_ratelimit",
        quota: [1, 2],
        variants: &[
            Variant(
                "free",
                r#"{"action": "block", "ratelimit": {"characteristics": ["cf.colo.id", "ip.src"], "period": 10,
                    "requestsPerPeriod": 20, "mitigationTimeout": 10, "requestsToOrigin": false}}"#,
                r#"{"action": "block", "ratelimit": {"characteristics": ["cf.colo.id", "ip.src"], "period": 10,
                    "requests_per_period": 20, "mitigation_timeout": 10}}"#,
            ),
            Variant(
                "pro",
                r#"{"action": "block", "ratelimit": {"characteristics": ["cf.colo.id", "ip.src"], "period": 60,
                    "requestsPerPeriod": 90, "mitigationTimeout": 60}}"#,
                r#"{"action": "block", "ratelimit": {"characteristics": ["cf.colo.id", "ip.src"], "period": 60,
                    "requests_per_period": 90, "mitigation_timeout": 60}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "ManagedRuleset",
        phase: MANAGED_PHASE,
        variants: &[
            Variant(
                "free",
                r#"{"id": "77454fe2d30c4220b5701f6fdfb893ba"}"#,
                r#"{"action": "execute", "action_parameters": {"id": "77454fe2d30c4220b5701f6fdfb893ba", "version": "latest"}}"#,
            ),
            Variant(
                "free",
                r#"{"id": "77454fe2d30c4220b5701f6fdfb893ba", "overrides": {"enabled": false}}"#,
                r#"{"action": "execute", "action_parameters":
                    {"id": "77454fe2d30c4220b5701f6fdfb893ba", "version": "latest", "overrides": {"enabled": false}}}"#,
            ),
            Variant(
                "pro",
                r#"{"id": "efb7b8c949ac4650a09736fc376e9aee"}"#,
                r#"{"action": "execute", "action_parameters": {"id": "efb7b8c949ac4650a09736fc376e9aee", "version": "latest"}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "TransformRule",
        phase: "http_request_transform",
        of_type: Some("urlRewrite"),
        variants: &[
            Variant(
                "free",
                r#"{"uri": {"path": {"value": "/new"}}}"#,
                r#"{"action": "rewrite", "action_parameters": {"uri": {"path": {"value": "/new"}}}}"#,
            ),
            Variant(
                "free",
                r#"{"uri": {"query": {"value": ""}}}"#,
                r#"{"action": "rewrite", "action_parameters": {"uri": {"query": {"value": ""}}}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "TransformRule",
        phase: "http_request_late_transform",
        of_type: Some("requestHeaders"),
        variants: &[SET_HEADER, REMOVE_HEADER],
        ..PLAIN
    },
    RuleModel {
        kind: "TransformRule",
        phase: "http_response_headers_transform",
        of_type: Some("responseHeaders"),
        variants: &[SET_HEADER, REMOVE_HEADER],
        ..PLAIN
    },
    RuleModel {
        kind: "RedirectRule",
        phase: "http_request_dynamic_redirect",
        variants: &[
            Variant(
                "free",
                r#"{"fromValue": {"targetURL": {"value": "https://example.net/"}}}"#,
                r#"{"action": "redirect", "action_parameters": {"from_value": {"target_url": {"value": "https://example.net/"}}}}"#,
            ),
            Variant(
                "free",
                r#"{"fromValue": {"targetURL": {"expression": "http.host"}, "statusCode": 308, "preserveQueryString": true}}"#,
                r#"{"action": "redirect", "action_parameters": {"from_value":
                    {"target_url": {"expression": "http.host"}, "status_code": 308, "preserve_query_string": true}}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "CacheRule",
        phase: "http_request_cache_settings",
        variants: &[
            Variant(
                "free",
                r#"{"cache": false}"#,
                r#"{"action": "set_cache_settings", "action_parameters": {"cache": false}}"#,
            ),
            Variant(
                "free",
                r#"{"cache": true, "edgeTTL": {"mode": "override_origin", "default": 7200}}"#,
                r#"{"action": "set_cache_settings", "action_parameters":
                    {"cache": true, "edge_ttl": {"mode": "override_origin", "default": 7200}}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "ConfigurationRule",
        phase: "http_config_settings",
        variants: &[
            Variant(
                "free",
                r#"{"ssl": "strict", "automaticHTTPSRewrites": false}"#,
                r#"{"action": "set_config", "action_parameters": {"ssl": "strict", "automatic_https_rewrites": false}}"#,
            ),
            Variant(
                "free",
                r#"{"bic": true}"#,
                r#"{"action": "set_config", "action_parameters": {"bic": true}}"#,
            ),
            Variant(
                "pro",
                r#"{"polish": "lossy"}"#,
                r#"{"action": "set_config", "action_parameters": {"polish": "lossy"}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "OriginRule",
        phase: "http_request_origin",
        variants: &[
            Variant(
                "free",
                r#"{"origin": {"port": 8443}}"#,
                r#"{"action": "route", "action_parameters": {"origin": {"port": 8443}}}"#,
            ),
            Variant(
                "free",
                r#"{"origin": {"port": 8080}}"#,
                r#"{"action": "route", "action_parameters": {"origin": {"port": 8080}}}"#,
            ),
            Variant(
                "enterprise",
                r#"{"origin": {"host": "origin.example.com"}}"#,
                r#"{"action": "route", "action_parameters": {"origin": {"host": "origin.example.com"}}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "CompressionRule",
        phase: "http_response_compression",
        variants: &[
            Variant(
                "free",
                r#"{"algorithms": [{"name": "zstd"}, {"name": "gzip"}]}"#,
                r#"{"action": "compress_response", "action_parameters": {"algorithms": [{"name": "zstd"}, {"name": "gzip"}]}}"#,
            ),
            Variant(
                "free",
                r#"{"algorithms": [{"name": "gzip"}, {"name": "zstd"}]}"#,
                r#"{"action": "compress_response", "action_parameters": {"algorithms": [{"name": "gzip"}, {"name": "zstd"}]}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: EXCEPTION,
        phase: MANAGED_PHASE,
        variants: &[
            Variant(
                "free",
                r#"{"ruleset": "current"}"#,
                r#"{"action": "skip", "action_parameters": {"ruleset": "current"}, "logging": {"enabled": true}}"#,
            ),
            Variant(
                "free",
                r#"{"rulesets": ["77454fe2d30c4220b5701f6fdfb893ba"], "logging": {"enabled": false}}"#,
                r#"{"action": "skip", "action_parameters": {"rulesets": ["77454fe2d30c4220b5701f6fdfb893ba"]}, "logging": {"enabled": false}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "CacheResponseRule",
        phase: "http_response_cache_settings",
        variants: &[
            Variant(
                "free",
                r#"{"action": "set_cache_settings", "stripEtags": true}"#,
                r#"{"action": "set_cache_settings", "action_parameters": {"strip_etags": true}}"#,
            ),
            Variant(
                "free",
                r#"{"action": "set_cache_control", "sMaxage": {"operation": "set", "value": 0}}"#,
                r#"{"action": "set_cache_control", "action_parameters": {"s-maxage": {"operation": "set", "value": 0}}}"#,
            ),
        ],
        ..PLAIN
    },
    RuleModel {
        kind: "CustomErrorRule",
        phase: "http_custom_errors",
        variants: &[Variant(
            "pro",
            r#"{"assetName": "outage", "contentType": "text/html", "statusCode": 503}"#,
            r#"{"action": "serve_error", "action_parameters":
                {"asset_name": "outage", "content_type": "text/html", "status_code": 503}}"#,
        )],
        ..PLAIN
    },
    RuleModel {
        kind: "LogFieldsRule",
        phase: "http_log_custom_fields",
        variants: &[Variant(
            "enterprise",
            r#"{"cookieFields": [{"name": "cart"}]}"#,
            r#"{"action": "log_custom_field", "action_parameters": {"cookie_fields": [{"name": "cart"}]}}"#,
        )],
        ..PLAIN
    },
    RuleModel {
        kind: "BulkRedirectRule",
        phase: ACCOUNT_PHASE,
        quota: [15, 15],
        variants: &[Variant(
            "free",
            r#"{"listName": "rule_urls", "key": "raw.http.request.full_uri"}"#,
            r#"{"action": "redirect", "action_parameters": {"from_list": {"name": "rule_urls", "key": "raw.http.request.full_uri"}}}"#,
        )],
        ..PLAIN
    },
];

const SET_HEADER: Variant = Variant(
    "free",
    r#"{"headers": [{"name": "X-Team", "operation": "set", "value": "a"}]}"#,
    r#"{"action": "rewrite", "action_parameters": {"headers": {"X-Team": {"operation": "set", "value": "a"}}}}"#,
);

const REMOVE_HEADER: Variant = Variant(
    "free",
    r#"{"headers": [{"name": "x-old", "operation": "remove"}, {"name": "x-new", "operation": "set", "expression": "http.host"}]}"#,
    r#"{"action": "rewrite", "action_parameters": {"headers":
        {"x-old": {"operation": "remove"}, "x-new": {"operation": "set", "expression": "http.host"}}}}"#,
);
