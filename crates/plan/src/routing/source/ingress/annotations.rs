//! Parses the annotations of an Ingress into its origin scheme, origin settings and DNS options.
//!
//! All annotations are validated up front, so an invalid one is reported even if no rule uses it.

use std::collections::BTreeSet;

use kinds::duration;
use kinds::names::{self, ingress as key};
use serde::Serialize;
use serde_json::Value;

use super::objects::Metadata;
use super::{foreign, protection};
use crate::routing::dns::record::RecordAttributes;
use crate::routing::host::is_dns_name;
use crate::routing::path::{Matching, Syntax};
use crate::unknown_annotation::{self, UnknownAnnotation};

/// One second, in nanoseconds.
const SECOND: i64 = 1_000_000_000;

/// The number of tags that Cloudflare allows on a DNS record.
const TAGS_MAX: usize = 20;
/// The length that Cloudflare allows for the name of a tag.
const TAG_NAME_MAX: usize = 32;
/// The number of characters that Cloudflare allows in the value of a tag.
const TAG_VALUE_MAX: usize = 100;

/// The `originRequest` settings of a tunnel rule. Unset fields are not sent to Cloudflare.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OriginSettings {
    /// The timeout for connecting to the origin, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub connect_timeout: Option<u64>,
    /// The timeout for the TLS handshake, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tls_timeout: Option<u64>,
    /// The TCP keepalive interval, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tcp_keep_alive: Option<u64>,
    /// Disables Happy Eyeballs, which tries IPv4 and IPv6 in parallel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no_happy_eyeballs: Option<bool>,
    /// The maximum number of idle connections to keep open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep_alive_connections: Option<u64>,
    /// The time after which an idle connection is closed, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep_alive_timeout: Option<u64>,
    /// The `Host` header to send to the origin.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub http_host_header: Option<String>,
    /// The hostname that the origin's certificate must match.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub origin_server_name: Option<String>,
    /// The file in the cloudflared container with the CA certificates for the origin.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ca_pool: Option<String>,
    /// Disables verification of the origin's certificate.
    #[serde(rename = "noTLSVerify", skip_serializing_if = "Option::is_none")]
    pub no_tls_verify: Option<bool>,
    /// Disables chunked transfer encoding.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disable_chunked_encoding: Option<bool>,
    /// Uses HTTP/2 to connect to the origin.
    #[serde(rename = "http2Origin", skip_serializing_if = "Option::is_none")]
    pub http2_origin: Option<bool>,
}

impl OriginSettings {
    /// The value of a rule's `originRequest` field. Returns `None` if nothing is set, so that the field is omitted.
    #[must_use]
    pub fn to_json(&self) -> Option<Value> {
        (*self != Self::default()).then(|| serde_json::to_value(self).unwrap_or_default())
    }
}

/// The options that an Ingress sets through annotations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IngressOptions {
    /// The URL scheme for all its origins, in lower case.
    pub scheme: String,
    /// The settings for all its origins.
    pub origin: OriginSettings,
    /// Whether kflare manages the DNS records of its hosts.
    pub manages_dns: bool,
    /// Whether kflare may adopt existing DNS records that it did not create.
    pub adopts: bool,
    /// Whether requests with a `..` segment may reach its paths.
    pub allows_dot_segments: bool,
    /// The comment and tags for the DNS records of its hosts.
    pub attributes: RecordAttributes,
}

/// An invalid annotation. Values are not trimmed, and all except the backend protocol are case-sensitive.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AnnotationError {
    /// The value is not one of the two allowed values.
    #[error("invalid value {value:?} for annotation {key}, available values: \"{}\" or \"{}\"", values[0], values[1])]
    Choice {
        /// The annotation key.
        key: &'static str,
        /// The invalid value.
        value: String,
        /// The allowed values.
        values: [&'static str; 2],
    },
    /// The value is not a Go duration.
    #[error("invalid value {value:?} for annotation {key}, expect a Go duration string, such as \"30s\"")]
    Duration {
        /// The annotation key.
        key: &'static str,
        /// The invalid value.
        value: String,
    },
    /// The duration is not a positive whole number of seconds, which Cloudflare requires.
    #[error("invalid value {value:?} for annotation {key}, expect a positive duration in whole seconds")]
    Seconds {
        /// The annotation key.
        key: &'static str,
        /// The invalid value.
        value: String,
    },
    /// The value is not a non-negative 32-bit integer.
    #[error("invalid value {value:?} for annotation {key}, expect a non negative integer")]
    Count {
        /// The annotation key.
        key: &'static str,
        /// The invalid value.
        value: String,
    },
    /// The value does not have the required form.
    #[error("invalid value {value:?} for annotation {key}, expect {expected}")]
    Form {
        /// The annotation key.
        key: &'static str,
        /// The invalid value.
        value: String,
        /// A description of the valid values.
        expected: &'static str,
    },
    /// A CA is set for an origin whose certificate is not verified.
    #[error(
        "annotation {} requires annotation {} \"https\", and neither no-tls-verify \"true\" nor proxy-ssl-verify \"off\"",
        key::CA_POOL,
        key::BACKEND_PROTOCOL
    )]
    UnusedCaPool,
    /// The CA file is in none of cloudflared's volumes. One missing file makes it reject all rules of the tunnel.
    #[error("annotation {key} names {0:?}, which is not a file that is mounted in cloudflared; correct the path, or add the file to cloudflared's volumes and volumeMounts", key = key::CA_POOL)]
    UnmountedCaPool(String),
    /// Both annotations for TLS verification are set.
    #[error(
        "annotations {} and {} are mutually exclusive, remove one",
        key::PROXY_SSL_VERIFY,
        key::NO_TLS_VERIFY
    )]
    Exclusive,
    /// HTTP/2 is enabled for an origin that does not use HTTPS.
    #[error(
        "annotation {} \"true\" requires annotation {} \"https\"",
        key::HTTP2_ORIGIN,
        key::BACKEND_PROTOCOL
    )]
    NeedsHttps,
    /// The scheme is not supported. One such rule would make Cloudflare reject the whole configuration.
    #[error(
        "invalid value {value:?} for annotation {}, expect one of {}",
        key::BACKEND_PROTOCOL,
        SCHEMES.join(", ")
    )]
    Scheme {
        /// The invalid value.
        value: String,
    },
}

impl IngressOptions {
    /// The options of an Ingress without annotations.
    pub(crate) fn plain() -> Self {
        let origin = OriginSettings::default();
        let attributes = RecordAttributes::default();
        Self {
            scheme: "http".to_owned(),
            origin,
            manages_dns: true,
            adopts: false,
            allows_dot_segments: false,
            attributes,
        }
    }

    /// Parses and validates the annotations.
    pub fn of(metadata: &Metadata) -> Result<Self, AnnotationError> {
        let scheme = scheme(metadata)?;
        let is_https = scheme == "https";
        let both = [key::PROXY_SSL_VERIFY, key::NO_TLS_VERIFY];
        if both.iter().all(|key| metadata.annotation(key).is_some()) {
            return Err(AnnotationError::Exclusive);
        }
        let verify = choice(metadata, key::PROXY_SSL_VERIFY, ["on", "off"])?;
        let ca_pool = ca_pool(metadata)?;
        let no_tls_verify = match (flag(metadata, key::NO_TLS_VERIFY)?, verify) {
            (Some(off), _) => Some(off),
            (None, Some(on)) => is_https.then_some(!on),
            (None, None) => is_https.then_some(ca_pool.is_none()),
        };
        if ca_pool.is_some() && (!is_https || no_tls_verify == Some(true)) {
            return Err(AnnotationError::UnusedCaPool);
        }
        let http2_origin = flag(metadata, key::HTTP2_ORIGIN)?;
        if http2_origin == Some(true) && !is_https {
            return Err(AnnotationError::NeedsHttps);
        }
        let text = |key| metadata.annotation(key).map(str::to_owned);
        let origin = OriginSettings {
            connect_timeout: seconds(metadata, key::CONNECT_TIMEOUT)?,
            tls_timeout: seconds(metadata, key::TLS_TIMEOUT)?,
            tcp_keep_alive: seconds(metadata, key::TCP_KEEPALIVE)?,
            no_happy_eyeballs: flag(metadata, key::NO_HAPPY_EYEBALLS)?,
            keep_alive_connections: count(metadata, key::KEEPALIVE_CONNECTIONS)?,
            keep_alive_timeout: seconds(metadata, key::KEEPALIVE_TIMEOUT)?,
            http_host_header: text(key::HTTP_HOST_HEADER),
            origin_server_name: text(key::ORIGIN_SERVER_NAME).filter(|_| is_https),
            ca_pool,
            no_tls_verify,
            disable_chunked_encoding: flag(metadata, key::DISABLE_CHUNKED_ENCODING)?,
            http2_origin,
        };
        let manages_dns = flag(metadata, key::DISABLE_DNS_MANAGEMENT)? != Some(true);
        let adopts = policy(metadata, names::ADOPTION_POLICY, ["adopt", "adopt-or-create"])?.is_some();
        retains(metadata)?;
        let is_namespace =
            |name: &str| ["", "*"].contains(&name) || is_dns_name(name) && !name.contains(['.', '_']);
        let is_list = |list: &str| list.split(',').map(str::trim).all(is_namespace);
        checked(
            metadata,
            key::ALLOWED_NAMESPACES,
            is_list,
            "names of namespaces separated by commas, or \"*\"",
        )?;
        matches_anywhere(metadata)?;
        let attributes = RecordAttributes { comment: comment(metadata)?, tags: tags(metadata)? };
        let allows_dot_segments = policy(metadata, key::ALLOW_DOT_SEGMENTS, ["true", "false"])? == Some(true);
        Ok(Self { scheme, origin, manages_dns, adopts, allows_dot_segments, attributes })
    }
}

/// The syntax of the Ingress's paths. It does not depend on other annotations being valid, because the live rules of
/// an invalid Ingress must still be recognized.
pub(crate) fn path_syntax(metadata: &Metadata) -> Syntax {
    let uses_regex = foreign::uses_regex(metadata);
    let matching = match matches_anywhere(metadata) {
        Ok(true) => Matching::Anywhere,
        _ if uses_regex => Matching::StartIgnoringCase,
        _ => Matching::Start,
    };
    Syntax { prefix_is_expression: uses_regex, matching }
}

fn matches_anywhere(metadata: &Metadata) -> Result<bool, AnnotationError> {
    Ok(policy(metadata, key::PATH_MATCH, ["anywhere", "start"])? == Some(true))
}

fn ca_pool(metadata: &Metadata) -> Result<Option<String>, AnnotationError> {
    let is_valid = |path: &str| path.is_empty() || path.starts_with('/') && !path.contains(char::is_control);
    let path = checked(
        metadata,
        key::CA_POOL,
        is_valid,
        "the absolute path of a file in the cloudflared container",
    )?;
    Ok(path.filter(|path| !path.is_empty()).map(str::to_owned))
}

/// The comment that early versions of STRRL's ingress controller wrote proves ownership, so users may not set it.
fn comment(metadata: &Metadata) -> Result<Option<String>, AnnotationError> {
    let is_line = |text: &str| !text.contains(char::is_control);
    checked(metadata, key::DNS_COMMENT, is_line, "a single line of text")?;
    let is_own = |text: &str| !text.contains(key::CONTROLLER);
    let expected = "a text without the controller's name, which marks a record as owned";
    Ok(checked(metadata, key::DNS_COMMENT, is_own, expected)?.map(|text| text.trim().to_owned()))
}

fn tags(metadata: &Metadata) -> Result<Option<BTreeSet<String>>, AnnotationError> {
    let split = |text: &str| -> BTreeSet<String> {
        text.split(',').map(str::trim).filter(|tag| !tag.is_empty()).map(str::to_owned).collect()
    };
    let is_tag = |tag: &String| {
        let (name, value) = tag.split_once(':').unwrap_or((tag, ""));
        (1..=TAG_NAME_MAX).contains(&name.len())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
            && value.chars().count() <= TAG_VALUE_MAX
            && !value.contains(char::is_control)
    };
    let is_valid = |text: &str| {
        let tags = split(text);
        tags.len() <= TAGS_MAX && tags.iter().all(is_tag)
    };
    let expected = "at most 20 name:value pairs separated by commas, with names of at most 32 letters, digits, \
                    \"-\" or \"_\" and values of at most 100 characters";
    Ok(checked(metadata, key::DNS_TAGS, is_valid, expected)?.map(split))
}

fn checked<'m>(
    metadata: &'m Metadata,
    key: &'static str,
    is_valid: impl Fn(&str) -> bool,
    expected: &'static str,
) -> Result<Option<&'m str>, AnnotationError> {
    match metadata.annotation(key) {
        Some(value) if !is_valid(value) => {
            Err(AnnotationError::Form { key, value: value.to_owned(), expected })
        }
        value => Ok(value),
    }
}

/// Whether the presence or value of an annotation can change the rules, records or Events of an Ingress.
#[must_use]
pub fn is_relevant_annotation(key: &str) -> bool {
    key == key::LEGACY_CLASS
        || key.starts_with(protection::WARNING)
        || unknown_annotation::has_known_prefix(key, known())
        || foreign::is_relevant(key)
}

/// The annotations of an Ingress that look like kflare's but do not exist.
pub(crate) fn unknown(metadata: &Metadata) -> impl Iterator<Item = UnknownAnnotation> {
    metadata.annotations.keys().filter_map(|key| UnknownAnnotation::check(key, known()))
}

fn known() -> impl Iterator<Item = &'static str> + Clone {
    key::ANNOTATIONS.iter().chain(names::ANNOTATIONS).copied()
}

/// Whether the deletion policy keeps the CNAMEs when the Ingress is deleted. An invalid policy is an error, so that a
/// typo never deletes records.
pub(crate) fn retains(metadata: &Metadata) -> Result<bool, AnnotationError> {
    Ok(policy(metadata, names::DELETION_POLICY, ["retain", "delete"])? == Some(true))
}

/// The schemes for reaching a Service, as listed in Cloudflare's API documentation for tunnel configurations.
const SCHEMES: [&str; 6] = ["http", "https", "tcp", "ssh", "rdp", "smb"];

/// The backend protocol in lower case. URL schemes are case-insensitive, so `HTTPS` gets the same settings as `https`.
fn scheme(metadata: &Metadata) -> Result<String, AnnotationError> {
    let Some(value) = metadata.annotation(key::BACKEND_PROTOCOL) else { return Ok("http".to_owned()) };
    let scheme = value.to_ascii_lowercase();
    if !SCHEMES.contains(&scheme.as_str()) {
        return Err(AnnotationError::Scheme { value: value.to_owned() });
    }
    Ok(scheme)
}

/// Parses an annotation with two allowed values, as `true` for the first and `false` for the second.
fn choice(
    metadata: &Metadata,
    key: &'static str,
    values: [&'static str; 2],
) -> Result<Option<bool>, AnnotationError> {
    match metadata.annotation(key) {
        None => Ok(None),
        Some(value) if value == values[0] => Ok(Some(true)),
        Some(value) if value == values[1] => Ok(Some(false)),
        Some(value) => Err(AnnotationError::Choice { key, value: value.to_owned(), values }),
    }
}

fn flag(metadata: &Metadata, key: &'static str) -> Result<Option<bool>, AnnotationError> {
    choice(metadata, key, ["true", "false"])
}

/// Parses a `kflare.dev` policy annotation. An empty value is treated as absent.
fn policy(
    metadata: &Metadata,
    key: &'static str,
    values: [&'static str; 2],
) -> Result<Option<bool>, AnnotationError> {
    if metadata.annotation(key) == Some("") { Ok(None) } else { choice(metadata, key, values) }
}

fn seconds(metadata: &Metadata, key: &'static str) -> Result<Option<u64>, AnnotationError> {
    let Some(value) = metadata.annotation(key) else { return Ok(None) };
    let nanoseconds = duration::nanoseconds(value)
        .map_err(|_| AnnotationError::Duration { key, value: value.to_owned() })?;
    let is_whole = nanoseconds > 0 && nanoseconds % SECOND == 0;
    let seconds = u64::try_from(nanoseconds / SECOND).ok().filter(|_| is_whole);
    seconds.map(Some).ok_or_else(|| AnnotationError::Seconds { key, value: value.to_owned() })
}

/// Parses a non-negative decimal integer as Go does. It is limited to `i32`, which always fits Cloudflare's field.
fn count(metadata: &Metadata, key: &'static str) -> Result<Option<u64>, AnnotationError> {
    let Some(value) = metadata.annotation(key) else { return Ok(None) };
    let number = value.parse::<i32>().ok().and_then(|number| u64::try_from(number).ok());
    number.map(Some).ok_or_else(|| AnnotationError::Count { key, value: value.to_owned() })
}
