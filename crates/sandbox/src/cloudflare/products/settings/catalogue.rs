//! Every zone setting of Cloudflare's SDK. Defaults come from recorded responses, and otherwise from the API's schemas.
//!
//! Add-ons are not simulated, so a setting that needs one needs a paid plan here.

use serde_json::{Value, json};

use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape::Shape::{self, Any, Array, Bool, Integer, Object, Text, Where, Word};
use crate::cloudflare::products::shape::{ensure, flag, optional, required};

/// The ID, the default, the values, and the smallest plan that can edit it, if any can.
pub(super) type Setting = (&'static str, fn() -> Value, Shape, Option<Plan>);

pub(super) const ALL: &[Setting] = &[
    ("0rtt", OFF, SWITCH, FREE),
    ("advanced_ddos", ON, SWITCH, None),
    ("aegis", || json!({ "enabled": false }), AEGIS, ENTERPRISE),
    ("always_online", OFF, SWITCH, FREE),
    ("always_use_https", OFF, SWITCH, FREE),
    ("automatic_https_rewrites", ON, SWITCH, FREE),
    ("automatic_platform_optimization", optimization_off, OPTIMIZATION, PRO),
    ("brotli", ON, SWITCH, FREE),
    ("browser_cache_ttl", || json!(14_400), Integer(0, 31_536_000), FREE),
    ("browser_check", ON, SWITCH, FREE),
    ("cache_level", || json!("aggressive"), Word(&["aggressive", "basic", "simplified"]), FREE),
    ("challenge_ttl", || json!(1800), CHALLENGE_TTL, FREE),
    ("china_network_enabled", OFF, SWITCH, ENTERPRISE),
    ("ciphers", || json!([]), Array(&Text), BUSINESS),
    ("cname_flattening", || json!("flatten_at_root"), Word(&["flatten_at_root", "flatten_all"]), PRO),
    ("content_converter", OFF, SWITCH, PRO),
    ("development_mode", OFF, SWITCH, FREE),
    ("early_hints", OFF, SWITCH, FREE),
    ("ech", ON, SWITCH, FREE),
    ("edge_cache_ttl", || json!(7200), EDGE_TTL, FREE),
    ("email_obfuscation", ON, SWITCH, FREE),
    ("fonts", OFF, SWITCH, FREE),
    ("h2_prioritization", OFF, Word(&["on", "off", "custom"]), PRO),
    ("hotlink_protection", OFF, SWITCH, FREE),
    ("http2", ON, SWITCH, PRO),
    ("http3", ON, SWITCH, FREE),
    ("image_resizing", OFF, Word(&["on", "off", "open"]), PRO),
    ("ip_geolocation", ON, SWITCH, FREE),
    ("ipv6", ON, SWITCH, FREE),
    ("max_upload", || json!(100), UPLOAD, FREE),
    ("min_tls_version", || json!("1.0"), Word(&["1.0", "1.1", "1.2", "1.3"]), FREE),
    ("mirage", OFF, SWITCH, PRO),
    ("nel", || json!({ "enabled": true }), Object(&[flag("enabled")]), FREE),
    ("opportunistic_encryption", ON, SWITCH, FREE),
    ("opportunistic_onion", ON, SWITCH, FREE),
    ("orange_to_orange", OFF, SWITCH, ENTERPRISE),
    ("origin_error_page_pass_thru", OFF, SWITCH, ENTERPRISE),
    ("origin_h2_max_streams", || json!(100), Integer(1, 1000), FREE),
    ("origin_max_http_version", || json!("2"), Word(&["1", "2"]), FREE),
    ("polish", OFF, Word(&["off", "lossless", "lossy"]), PRO),
    ("pre_render", OFF, SWITCH, PRO),
    ("prefetch_preload", OFF, SWITCH, ENTERPRISE),
    ("privacy_pass", ON, SWITCH, FREE),
    ("proxy_read_timeout", || json!(100), Integer(1, 6000), ENTERPRISE),
    ("pseudo_ipv4", OFF, Word(&["off", "add_header", "overwrite_header"]), FREE),
    ("redirects_for_ai_training", OFF, SWITCH, PRO),
    ("replace_insecure_js", ON, SWITCH, FREE),
    ("response_buffering", OFF, SWITCH, ENTERPRISE),
    ("rocket_loader", OFF, SWITCH, FREE),
    ("search_for_agents", OFF, SWITCH, PRO),
    ("security_header", hsts_off, Object(&[optional("strict_transport_security", HSTS)]), FREE),
    ("security_level", || json!("medium"), SECURITY_LEVEL, FREE),
    ("server_side_exclude", ON, SWITCH, FREE),
    ("sha1_support", OFF, SWITCH, BUSINESS),
    ("sort_query_string_for_cache", OFF, SWITCH, ENTERPRISE),
    ("speed_brain", ON, SWITCH, FREE),
    ("ssl", || json!("full"), Word(&["off", "flexible", "full", "strict"]), FREE),
    ("ssl_automatic_mode", || json!("auto"), Word(&["auto", "custom"]), FREE),
    ("ssl_recommender", || json!(false), Bool, FREE),
    ("tls_1_2_only", OFF, SWITCH, FREE),
    ("tls_1_3", ON, Word(&["on", "off", "zrt"]), FREE),
    ("tls_client_auth", OFF, SWITCH, FREE),
    ("transformations", OFF, Word(&["on", "off", "open"]), FREE),
    ("transformations_allowed_origins", || json!(""), Text, FREE),
    ("true_client_ip_header", OFF, SWITCH, ENTERPRISE),
    ("waf", OFF, SWITCH, PRO),
    ("webmcp_enabled", OFF, SWITCH, FREE),
    ("webmcp_packs", || json!(""), Text, FREE),
    ("webp", OFF, SWITCH, PRO),
    ("websockets", ON, SWITCH, FREE),
];

const FREE: Option<Plan> = Some(Plan::Free);
const PRO: Option<Plan> = Some(Plan::Pro);
const BUSINESS: Option<Plan> = Some(Plan::Business);
const ENTERPRISE: Option<Plan> = Some(Plan::Enterprise);
const ON: fn() -> Value = || json!("on");
const OFF: fn() -> Value = || json!("off");

const SWITCH: Shape = Word(&["on", "off"]);
const SECURITY_LEVEL: Shape = Word(&["off", "essentially_off", "low", "medium", "high", "under_attack"]);
const AEGIS: Shape = Object(&[flag("enabled"), optional("pool_id", Text)]);
const HSTS: Shape = Object(&[
    flag("enabled"),
    flag("include_subdomains"),
    flag("nosniff"),
    flag("preload"),
    optional("max_age", Integer(0, i64::MAX)),
]);
const OPTIMIZATION: Shape = Object(&[
    required("cache_by_device_type", Bool),
    required("cf", Bool),
    required("enabled", Bool),
    required("hostnames", Array(&Text)),
    required("wordpress", Bool),
    required("wp_plugin", Bool),
]);
const CHALLENGE_TTL: Shape = Where(&Any, |it| {
    among(it, [5, 15, 30, 45, 60, 120, 180, 240, 480, 960, 1440, 10_080, 43_200, 525_600].map(|min| min * 60))
});
const EDGE_TTL: Shape = Where(&Any, |it| {
    let hours = [1, 2, 3, 4, 5, 8, 12, 16, 20, 24, 48, 72, 96, 120, 144, 168].map(|hours| hours * 3600);
    among(it, [30, 60, 300, 1200, 1800].into_iter().chain(hours))
});
const UPLOAD: Shape = Where(&Any, |it| among(it, (100..500).step_by(25).chain((500..=5000).step_by(500))));

fn among(value: &Value, steps: impl IntoIterator<Item = u32>) -> Result<(), &'static str> {
    ensure(steps.into_iter().any(|step| *value == step), "it is not one of the steps")
}

fn hsts_off() -> Value {
    json!({ "strict_transport_security": {
        "enabled": false, "max_age": 0, "include_subdomains": false, "preload": false, "nosniff": false,
    } })
}

fn optimization_off() -> Value {
    json!({
        "enabled": false, "cf": false, "wordpress": false, "wp_plugin": false, "hostnames": [],
        "cache_by_device_type": false,
    })
}
