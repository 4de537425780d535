//! Reads cloudflared's configuration file into rules in the form of Cloudflare's API, each with all its origin settings.

use std::collections::BTreeMap;
use std::net::Ipv6Addr;

use anyhow::{Context, anyhow, bail, ensure};
use kinds::cloudflared::forwards;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::input::{RENDERED, documents};
use super::placeholder;

const NANOSECONDS_PER_SECOND: i64 = 1_000_000_000;

/// The origin settings that the file has as durations, and the API as seconds.
const DURATIONS: [&str; 4] = ["connectTimeout", "tlsTimeout", "tcpKeepAlive", "keepAliveTimeout"];

/// The origin settings that cloudflared ignores outside a rule.
const ONLY_IN_RULES: [&str; 2] = ["access", "ipRules"];

/// The top-level keys that configure the only origin of a file without rules, each with its origin setting.
const SINGLE_ORIGIN_KEYS: [(&str, &str); 16] = [
    ("bastion", "bastionMode"),
    ("http-host-header", "httpHostHeader"),
    ("http2-origin", "http2Origin"),
    ("match-sni-to-host", "matchSNItoHost"),
    ("no-chunked-encoding", "disableChunkedEncoding"),
    ("no-tls-verify", "noTLSVerify"),
    ("origin-ca-pool", "caPool"),
    ("origin-server-name", "originServerName"),
    ("proxy-address", "proxyAddress"),
    ("proxy-connect-timeout", "connectTimeout"),
    ("proxy-keepalive-connections", "keepAliveConnections"),
    ("proxy-keepalive-timeout", "keepAliveTimeout"),
    ("proxy-no-happy-eyeballs", "noHappyEyeballs"),
    ("proxy-port", "proxyPort"),
    ("proxy-tcp-keepalive", "tcpKeepAlive"),
    ("proxy-tls-timeout", "tlsTimeout"),
];

/// The keys that cloudflared does not know.
type Unknown = BTreeMap<String, IgnoredAny>;

/// The fields are typed as in cloudflared, so that a hostname such as `1.10` or a switch such as `yes` means the same.
#[derive(Deserialize)]
struct File {
    ingress: Option<Vec<FileRule>>,
    #[serde(rename = "originRequest")]
    origin: Option<Origin>,
    #[serde(flatten)]
    others: Map<String, Value>,
}

#[derive(Deserialize)]
struct FileRule {
    hostname: Option<String>,
    path: Option<String>,
    service: Option<String>,
    #[serde(rename = "originRequest")]
    origin: Option<Origin>,
    #[serde(flatten)]
    unknown: Unknown,
}

#[derive(Default, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
struct Origin {
    connect_timeout: Option<String>,
    tls_timeout: Option<String>,
    tcp_keep_alive: Option<String>,
    keep_alive_timeout: Option<String>,
    keep_alive_connections: Option<i64>,
    no_happy_eyeballs: Option<bool>,
    http_host_header: Option<String>,
    origin_server_name: Option<String>,
    #[serde(rename = "matchSNItoHost")]
    match_sni_to_host: Option<bool>,
    ca_pool: Option<String>,
    #[serde(rename = "noTLSVerify")]
    no_tls_verify: Option<bool>,
    disable_chunked_encoding: Option<bool>,
    bastion_mode: Option<bool>,
    proxy_address: Option<String>,
    proxy_port: Option<u64>,
    proxy_type: Option<String>,
    ip_rules: Option<Vec<IpRule>>,
    http2_origin: Option<bool>,
    access: Option<Access>,
    #[serde(flatten, skip_serializing)]
    unknown: Unknown,
}

#[derive(Deserialize, Serialize)]
struct IpRule {
    prefix: Option<String>,
    ports: Option<Vec<i64>>,
    allow: Option<bool>,
    #[serde(flatten, skip_serializing)]
    unknown: Unknown,
}

#[derive(Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
struct Access {
    required: Option<bool>,
    team_name: Option<String>,
    aud_tag: Option<Vec<String>>,
    #[serde(skip_serializing)]
    environment: Option<String>,
    #[serde(flatten, skip_serializing)]
    unknown: Unknown,
}

/// What a configuration file says.
#[derive(Default)]
pub(super) struct Parsed {
    /// The name or ID of its tunnel.
    pub(super) tunnel: Option<String>,
    pub(super) rules: Vec<Value>,
    /// The top-level keys that say nothing about the rules.
    pub(super) other_keys: Vec<String>,
    /// The keys that have no effect in cloudflared either.
    pub(super) ignored_keys: Vec<String>,
    /// The durations that are no whole number of seconds.
    pub(super) rounded_keys: Vec<String>,
}

/// Parses a configuration.
pub(super) fn parse(text: &str) -> anyhow::Result<Parsed> {
    let File { ingress, origin, mut others } = documents(text)?.into_iter().next().context("it is empty")?;
    let mut parsed = Parsed {
        tunnel: others.get("tunnel").and_then(Value::as_str).map(str::to_owned),
        ..Parsed::default()
    };
    let rules = ingress.unwrap_or_default();
    if rules.is_empty() {
        parsed.ignored_keys.extend(origin.map(|_| "originRequest".to_owned()));
        parsed.add_single_origin(&mut others)?;
    } else {
        let mut common = parsed.settings("originRequest", origin.unwrap_or_default())?;
        for name in ONLY_IN_RULES {
            parsed.ignored_keys.extend(common.remove(name).map(|_| format!("originRequest.{name}")));
        }
        for (index, rule) in rules.into_iter().enumerate() {
            parsed.add_rule(&format!("ingress[{index}]"), rule, &common)?;
        }
        for key in single_origin_keys() {
            parsed.ignored_keys.extend(others.remove(key).map(|_| key.to_owned()));
        }
    }
    parsed.other_keys = others.into_iter().map(|(key, _)| key).collect();
    Ok(parsed)
}

impl Parsed {
    /// Adds a rule. A TunnelConfiguration has no settings for the whole tunnel, so each rule gets the `common` ones.
    fn add_rule(&mut self, place: &str, rule: FileRule, common: &Map<String, Value>) -> anyhow::Result<()> {
        self.ignore(place, &rule.unknown);
        let service = rule.service.unwrap_or_default();
        let mut settings = if forwards(&service) { common.clone() } else { Map::new() };
        settings.extend(self.settings(&format!("{place}.originRequest"), rule.origin.unwrap_or_default())?);
        let mut written = Map::new();
        for (field, text) in [("hostname", rule.hostname), ("path", rule.path), ("service", Some(service))] {
            written.extend(text.filter(|text| !text.is_empty()).map(|text| (field.to_owned(), text.into())));
        }
        if !settings.is_empty() {
            written.insert("originRequest".to_owned(), settings.into());
        }
        self.rules.push(written.into());
        Ok(())
    }

    /// Adds the one rule of a file without `ingress`, and removes the keys that it comes from.
    fn add_single_origin(&mut self, keys: &mut Map<String, Value>) -> anyhow::Result<()> {
        for key in single_origin_keys() {
            ensure!(!keys.get(key).is_some_and(placeholder::is_in_value), "{key} has a variable; {RENDERED}");
        }
        let mut take = |key: &str| keys.remove(key).filter(|value| !value.is_null() && *value != false);
        let mut settings = Map::new();
        for (key, setting) in SINGLE_ORIGIN_KEYS {
            let Some(value) = take(key) else { continue };
            ensure!(
                Origin::deserialize(json!({ setting: value })).is_ok(),
                "{key}: the value has the wrong type; write it as for cloudflared's flag --{key}"
            );
            settings.insert(setting.to_owned(), value);
        }
        settings.extend(take("socks5").map(|_| ("proxyType".to_owned(), json!("socks"))));
        // cloudflared takes the first of these.
        let service =
            match (take("hello-world"), settings.get("bastionMode"), take("url"), take("unix-socket")) {
                (Some(_), ..) => "hello_world".to_owned(),
                (_, Some(_), ..) => "bastion".to_owned(),
                (_, _, Some(Value::String(url)), _) => origin_url(&url),
                (_, _, None, Some(Value::String(path))) => format!("unix:{path}"),
                _ => bail!(
                    "it has no rule in `ingress` and no `url`; add what cloudflared gets on its command line"
                ),
            };
        let origin =
            serde_json::from_value(settings.into()).ok().context("a setting of the origin is invalid")?;
        let rule =
            FileRule { hostname: None, path: None, service: Some(service), origin, unknown: Unknown::new() };
        self.add_rule("url", rule, &Map::new())
    }

    /// Returns the settings that are set, in the form of the API.
    fn settings(&mut self, place: &str, origin: Origin) -> anyhow::Result<Map<String, Value>> {
        self.ignore(place, &origin.unknown);
        for (index, rule) in origin.ip_rules.iter().flatten().enumerate() {
            self.ignore(&format!("{place}.ipRules[{index}]"), &rule.unknown);
        }
        if let Some(access) = &origin.access {
            self.ignore(&format!("{place}.access"), &access.unknown);
            ensure!(
                access.environment.as_deref().is_none_or(str::is_empty),
                "{place}.access.environment: a TunnelConfiguration has no such field, and without it the rule would \
                 accept other tokens; keep your own cloudflared for this host"
            );
        }
        let Value::Object(mut settings) = without_nulls(json!(origin)) else { return Ok(Map::new()) };
        for name in DURATIONS {
            let Some(Value::String(text)) = settings.get(name) else { continue };
            ensure!(!placeholder::is_in(text), "{place}.{name} has a variable; {RENDERED}");
            let nanoseconds = kinds::duration::nanoseconds(text)
                .map_err(|_| anyhow!("{place}.{name}: {text:?} is no duration; write it like 30s"))?;
            let rest = nanoseconds % NANOSECONDS_PER_SECOND;
            if rest != 0 {
                self.rounded_keys.push(format!("{place}.{name}"));
            }
            // Rounding down could give 0, which turns a timeout off.
            settings.insert(name.to_owned(), json!(nanoseconds / NANOSECONDS_PER_SECOND + rest.signum()));
        }
        Ok(settings)
    }

    fn ignore(&mut self, place: &str, keys: &Unknown) {
        self.ignored_keys.extend(keys.keys().map(|key| format!("{place}.{key}")));
    }
}

/// The top-level keys that count only in a file without rules.
fn single_origin_keys() -> impl Iterator<Item = &'static str> {
    SINGLE_ORIGIN_KEYS.map(|(key, _)| key).into_iter().chain(["hello-world", "socks5", "unix-socket", "url"])
}

/// Returns the top-level `url` as a rule's service. Unlike that, it may lack a scheme, and its path is dropped.
fn origin_url(url: &str) -> String {
    let (scheme, rest) = url.split_once("://").unwrap_or(("http", url));
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    if host.parse::<Ipv6Addr>().is_ok() {
        format!("{scheme}://[{host}]")
    } else {
        format!("{scheme}://{host}")
    }
}

fn without_nulls(value: Value) -> Value {
    match value {
        Value::Object(members) => {
            let set = members.into_iter().filter(|(_, value)| !value.is_null());
            set.map(|(name, value)| (name, without_nulls(value))).collect()
        }
        Value::Array(items) => items.into_iter().map(without_nulls).collect(),
        other => other,
    }
}
