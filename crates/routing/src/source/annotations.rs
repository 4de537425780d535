//! Parses the annotations of a route into its state, origin scheme, origin settings and DNS options.
//!
//! All annotations are validated up front, so an invalid one is reported even if no rule uses it.

use std::collections::BTreeSet;

use kinds::cloudflared::host_header_problem;
use kinds::names::{self, MANAGEMENT_POLICY, PAUSED};
use kinds::resource::Meta;
use kinds::{Reason, Resource, duration};
use model::dns::host::is_dns_name;
use model::finding::Scope;
use model::protective::on_class;
use model::unknown_annotation::{self, UnknownAnnotation};

use super::{RouteSource, access, foreign};
use crate::source::login::MISTAKE;
use crate::types::{
    Exposed, ExposureContext, ExternalTargets, HoldReason, Notice, Options, OriginSettings, RecordAttributes,
    RouteState, Severity, is_frozen, key, protection,
};

/// One second, in nanoseconds.
const SECOND: i64 = 1_000_000_000;

/// The number of tags that Cloudflare allows on a DNS record.
const TAGS_MAX: usize = 20;
/// The length that Cloudflare allows for the name of a tag.
const TAG_NAME_MAX: usize = 32;
/// The number of characters that Cloudflare allows in the value of a tag.
const TAG_VALUE_MAX: usize = 100;

/// An invalid annotation. Values are not trimmed, and all except the backend protocol are case-sensitive.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum AnnotationError {
    /// The value is not one of the two allowed values.
    #[error("invalid value {value:?} for annotation {key}, available values: \"{}\" or \"{}\"", values[0], values[1])]
    Choice {
        /// The annotation key, as the user wrote it.
        key: String,
        /// The invalid value.
        value: String,
        /// The allowed values.
        values: [&'static str; 2],
    },
    /// The value does not have the required form.
    #[error("invalid value {value:?} for annotation {key}, expect {expected}")]
    Form {
        /// The annotation key, as the user wrote it.
        key: String,
        /// The invalid value.
        value: String,
        /// A description of the valid values.
        expected: String,
    },
    /// A CA is set for an origin whose certificate is not verified.
    #[error("annotation {ca} requires annotation {0} \"https\", and neither no-tls-verify \"true\" nor proxy-ssl-verify \"off\"", ca = key::CA_POOL)]
    UnusedCaPool(String),
    /// The CA file is in none of cloudflared's volumes. One missing file makes it reject all rules of the tunnel.
    #[error("annotation {key} names {0:?}, which is not a file that is mounted in cloudflared; correct the path, or add the file to cloudflared's volumes and volumeMounts", key = key::CA_POOL)]
    UnmountedCaPool(String),
    /// Both annotations for TLS verification are set.
    #[error("annotations {0} and {1} are mutually exclusive, remove one")]
    Exclusive(String, String),
    /// HTTP/2 is enabled for an origin that does not use HTTPS.
    #[error("annotation {0} \"true\" requires annotation {1} \"https\"")]
    NeedsHttps(String, String),
    /// The two forms of an annotation have different values.
    #[error(
        "annotations {0} and {1} are the same setting, but have different values; keep only {1}, with the value that you want"
    )]
    Disagreement(String, String),
}

/// Returns a route without hosts, in the state that its metadata puts it in, and the options for its origins.
pub(super) fn begin(
    from: &RouteSource,
    object: &Resource,
    around: &ExposureContext<'_>,
) -> (Exposed, Options) {
    let metadata = &object.metadata;
    let is_deleting = metadata.deletion_timestamp.is_some();
    let options = checked_options(metadata, from.scheme, around);
    let retains = retains(metadata);
    let standing = match &options {
        _ if is_frozen(|key| metadata.raw_annotation(key)) => RouteState::Held(HoldReason::Paused),
        _ if is_deleting && retains.is_ok() => RouteState::Going,
        Err(_) => RouteState::Held(HoldReason::BadAnnotation),
        Ok(_) => RouteState::Served,
    };
    let mistakes = metadata.annotations.iter().filter(|(key, _)| key.starts_with(protection::WARNING));
    let mut notices: Vec<Notice> = mistakes.map(|(_, text)| Notice::Misplaced(text.clone())).collect();
    for (_, text) in metadata.annotations.iter().filter(|(key, _)| key.starts_with(protection::IGNORED)) {
        notices.push(Notice::of_source(
            Severity::Advisory,
            Reason::AnnotationNotEnforced,
            Scope::All,
            text.clone(),
        ));
    }
    if is_deleting && standing == RouteState::Held(HoldReason::Paused) {
        let is_paused = metadata.raw_annotation(PAUSED) == Some("true");
        let key = if is_paused { PAUSED } else { MANAGEMENT_POLICY };
        notices.push(Notice::DeletionFrozen(format!("annotation {key}")));
    }
    if let (Err(error), RouteState::Held(HoldReason::BadAnnotation)) = (&options, &standing) {
        notices.push(Notice::Invalid(error.to_string()));
    }
    if let Some(problem) = value(metadata, key::HTTP_HOST_HEADER).and_then(host_header_problem) {
        let text = format!("annotation {} {problem}", written_key(metadata, key::HTTP_HOST_HEADER));
        notices.push(Notice::of_source(Severity::Blocking, Reason::AnnotationNotEnforced, Scope::All, text));
    }
    let exposed = Exposed {
        hosts: Some(BTreeSet::new()),
        options: options.clone().ok(),
        retains: retains == Ok(true),
        outside: ExternalTargets::Names(Vec::new()),
        notices,
        ..Exposed::unknown(from.identity_of(object), standing)
    };
    // With invalid annotations the origin settings are unknown, but the declared hosts and paths are still needed.
    let options = options.unwrap_or_else(|_| Options { scheme: "http".to_owned(), ..Options::default() });
    (exposed, options)
}

/// Parses the annotations, and holds them against cloudflared's volumes.
pub(super) fn checked_options(
    metadata: &Meta,
    default_scheme: &str,
    around: &ExposureContext<'_>,
) -> Result<Options, AnnotationError> {
    let options = options(metadata, default_scheme)?;
    match (&options.origin.ca_pool, around.connector) {
        (Some(file), Some(connector)) if !connector.may_have_file(file) => {
            Err(AnnotationError::UnmountedCaPool(file.clone()))
        }
        _ => Ok(options),
    }
}

/// Parses and validates the annotations.
fn options(metadata: &Meta, default_scheme: &str) -> Result<Options, AnnotationError> {
    ensure_forms_agree(metadata)?;
    let name = |key| written_key(metadata, key);
    let scheme = scheme(metadata, default_scheme)?;
    let is_https = scheme == "https" || scheme.is_empty();
    let both = [key::PROXY_SSL_VERIFY, key::NO_TLS_VERIFY];
    if both.iter().all(|key| value(metadata, key).is_some()) {
        return Err(AnnotationError::Exclusive(name(key::PROXY_SSL_VERIFY), name(key::NO_TLS_VERIFY)));
    }
    let verify = choice(metadata, key::PROXY_SSL_VERIFY, ["on", "off"])?;
    let ca_pool = ca_pool(metadata)?;
    let no_tls_verify = match (flag(metadata, key::NO_TLS_VERIFY)?, verify) {
        (Some(off), _) => Some(off),
        (None, Some(on)) => is_https.then_some(!on),
        (None, None) => is_https.then_some(ca_pool.is_none()),
    };
    if ca_pool.is_some() && (!is_https || no_tls_verify == Some(true)) {
        return Err(AnnotationError::UnusedCaPool(name(key::BACKEND_PROTOCOL)));
    }
    let http2_origin = flag(metadata, key::HTTP2_ORIGIN)?;
    if http2_origin == Some(true) && !is_https {
        return Err(AnnotationError::NeedsHttps(name(key::HTTP2_ORIGIN), name(key::BACKEND_PROTOCOL)));
    }
    let text = |key| value(metadata, key).map(str::to_owned);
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
        access: None,
    }
    .shared();
    let manages_dns = flag(metadata, key::DISABLE_DNS_MANAGEMENT)? != Some(true);
    let adopts = policy(metadata, names::ADOPTION_POLICY, ["adopt", "adopt-or-create"])?.is_some();
    retains(metadata)?;
    let is_namespace =
        |name: &str| ["", "*"].contains(&name) || is_dns_name(name) && !name.contains(['.', '_']);
    let is_list = |list: &str| list.split(',').map(str::trim).all(is_namespace);
    checked(metadata, key::ALLOWED_NAMESPACES, is_list, "names of namespaces separated by commas, or \"*\"")?;
    matches_anywhere(metadata)?;
    let predecessor = text(names::routing::ADOPT_EXTERNAL_DNS);
    let attributes =
        RecordAttributes { comment: comment(metadata)?, tags: tags(metadata)?, predecessor }.into();
    let allows_dot_segments = policy(metadata, key::ALLOW_DOT_SEGMENTS, ["true", "false"])? == Some(true);
    let is_public = policy(metadata, key::PUBLIC, ["true", "false"])? == Some(true);
    let names_scheme = backend_protocol(metadata).is_some();
    Ok(Options {
        scheme,
        names_scheme,
        origin,
        manages_dns,
        adopts,
        allows_dot_segments,
        is_public,
        attributes,
    })
}

/// Neither form takes precedence, because a wrong guess could delete DNS records or turn off TLS verification.
fn ensure_forms_agree(metadata: &Meta) -> Result<(), AnnotationError> {
    for (written, value) in &metadata.annotations {
        let key = key::canonical(written);
        let agrees =
            |other: &str| other == value || key == key::BACKEND_PROTOCOL && other.eq_ignore_ascii_case(value);
        if !metadata.raw_annotation(key).is_none_or(agrees) {
            return Err(AnnotationError::Disagreement(written.clone(), key.to_owned()));
        }
    }
    Ok(())
}

/// The value of an annotation in either form.
fn value<'m>(metadata: &'m Meta, key: &'static str) -> Option<&'m str> {
    key::forms(metadata, key).next().map(|(_, value)| value)
}

/// The form of a key that an object has, or else the `kflare.dev/` form.
fn written_key(metadata: &Meta, key: &'static str) -> String {
    key::forms(metadata, key).next().map_or(key, |(written, _)| written).to_owned()
}

pub(super) fn matches_anywhere(metadata: &Meta) -> Result<bool, AnnotationError> {
    Ok(policy(metadata, key::PATH_MATCH, ["anywhere", "start"])? == Some(true))
}

fn ca_pool(metadata: &Meta) -> Result<Option<String>, AnnotationError> {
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
fn comment(metadata: &Meta) -> Result<Option<String>, AnnotationError> {
    let is_line = |text: &str| !text.contains(char::is_control);
    checked(metadata, key::DNS_COMMENT, is_line, "a single line of text")?;
    let is_own = |text: &str| !text.contains(key::CONTROLLER);
    let expected = "a text without the controller's name, which marks a record as managed";
    Ok(checked(metadata, key::DNS_COMMENT, is_own, expected)?.map(|text| text.trim().to_owned()))
}

fn tags(metadata: &Meta) -> Result<Option<BTreeSet<String>>, AnnotationError> {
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

fn invalid(metadata: &Meta, key: &'static str, expected: &str) -> AnnotationError {
    let value = value(metadata, key).unwrap_or_default().to_owned();
    AnnotationError::Form { key: written_key(metadata, key), value, expected: expected.to_owned() }
}

fn checked<'m>(
    metadata: &'m Meta,
    key: &'static str,
    is_valid: impl Fn(&str) -> bool,
    expected: &'static str,
) -> Result<Option<&'m str>, AnnotationError> {
    match value(metadata, key) {
        Some(value) if !is_valid(value) => Err(invalid(metadata, key, expected)),
        value => Ok(value),
    }
}

/// Whether the presence or value of an annotation can change a route's rules, records or Events.
pub(super) fn is_relevant(key: &str) -> bool {
    key.starts_with(protection::WARNING)
        || key.starts_with(protection::IGNORED)
        || key == MISTAKE
        || key == super::restriction::ADDED
        || unknown_annotation::has_known_prefix(key, known_with_strrl_prefix())
}

/// Whether an annotation says how cloudflared reaches an origin.
pub(super) fn is_origin_setting(written: &str) -> bool {
    let key = key::canonical(written);
    key == key::CA_POOL || key != key::DISABLE_DNS_MANAGEMENT && key::STRRL_ANNOTATIONS.contains(&key)
}

/// Whether an annotation of a published IngressClass looks like kflare's, but counts only on a route or nowhere.
pub(super) fn is_misplaced_on_class(key: &str) -> bool {
    let is_known = is_origin_setting(key)
        || [names::gateway::PUBLISH_THROUGH, names::gateway::ORIGIN_SERVICE, names::REQUIRE_ACCESS]
            .contains(&key);
    // These have a Warning of their own, and take effect.
    let is_protective =
        [PAUSED, MANAGEMENT_POLICY, names::DELETION_POLICY].contains(&key) || access::is_attempt(key);
    is_relevant(key) && !is_known && !is_protective
}

/// Keeps only the protective annotations and labels that are misplaced on a class, whether it requires Access, and kflare's
/// annotations if it is published.
pub(super) fn keep_protective(kind: &str, class: &mut Meta) {
    let protective: Vec<String> = on_class(kind, class).map(|one| one.key).collect();
    let requires_access = access::is_required(class);
    let is_published = class.annotations.contains_key(names::gateway::PUBLISH_THROUGH);
    class.labels.retain(|key, _| protective.contains(key));
    class.annotations.retain(|key, _| protective.contains(key) || is_published && is_relevant(key));
    class.annotations.remove(names::REQUIRE_ACCESS);
    class.annotations.extend(requires_access.then(|| (names::REQUIRE_ACCESS.to_owned(), "true".to_owned())));
}

/// Warns of the annotations that look like kflare's, but are neither [`known`] nor among the kind's `own`.
pub(super) fn warn_of_unknown(exposed: &mut Exposed, metadata: &Meta, own: &[&'static str]) {
    for (key, unknown) in metadata.annotations.keys().filter_map(|key| Some((key, unknown(key, own)?))) {
        let text = match access::is_attempt(key) {
            true => format!("annotation {key} is unknown here; replace it with {}", access::meant(key)),
            false => unknown.to_string(),
        };
        exposed.notice(Severity::Blocking, Reason::UnknownAnnotation, text);
    }
}

/// Describes a key that looks like kflare's, but is neither [`known`] nor among the kind's `own`.
pub(super) fn unknown(key: &str, own: &[&'static str]) -> Option<UnknownAnnotation> {
    UnknownAnnotation::check(key::canonical(key), known_with_strrl_prefix().chain(own.iter().copied()))
}

/// The annotations that every route can have, in their `kflare.dev/` form.
pub(super) fn known() -> impl Iterator<Item = &'static str> + Clone {
    key::STRRL_ANNOTATIONS.iter().chain(key::OWN_ANNOTATIONS).chain(names::ANNOTATIONS).copied()
}

/// Keys with STRRL's prefix also look like kflare's. The prefix comes first, so that it is never the nearest key.
fn known_with_strrl_prefix() -> impl Iterator<Item = &'static str> + Clone {
    std::iter::once(key::STRRL_PREFIX).chain(known())
}

/// Whether the deletion policy keeps the CNAMEs when the route is deleted. An invalid policy is an error, so that a
/// typo never deletes records.
pub(super) fn retains(metadata: &Meta) -> Result<bool, AnnotationError> {
    Ok(policy(metadata, names::DELETION_POLICY, ["retain", "delete"])? == Some(true))
}

/// Whether the CNAMEs of a route without a finalizer stay. Its deletion cannot wait for the correction of a typo.
pub(crate) fn may_retain(metadata: &Meta) -> bool {
    retains(metadata) != Ok(false)
}

/// Makes an invalid deletion policy count as `retain`, so that a deleted route waits for no correction.
pub(crate) fn retain_if_invalid(metadata: &mut Meta) {
    if metadata.deletion_timestamp.is_some() && retains(metadata).is_err() {
        metadata.annotations.insert(names::DELETION_POLICY.to_owned(), "retain".to_owned());
    }
}

/// The schemes for reaching a Service, as listed in Cloudflare's API documentation for tunnel configurations.
const SCHEMES: [&str; 6] = ["http", "https", "tcp", "ssh", "rdp", "smb"];

/// kflare's annotation, or else that of ingress-nginx if it asks for HTTPS.
fn backend_protocol(metadata: &Meta) -> Option<&str> {
    value(metadata, key::BACKEND_PROTOCOL).or_else(|| foreign::has_https_backend(metadata).then_some("https"))
}

/// The backend protocol in lower case. URL schemes are case-insensitive, so `HTTPS` gets the same settings as `https`.
fn scheme(metadata: &Meta, default: &str) -> Result<String, AnnotationError> {
    let Some(value) = backend_protocol(metadata) else { return Ok(default.to_owned()) };
    let scheme = value.to_ascii_lowercase();
    if !SCHEMES.contains(&scheme.as_str()) {
        // One such rule would make Cloudflare reject the whole configuration.
        return Err(invalid(metadata, key::BACKEND_PROTOCOL, &format!("one of {}", SCHEMES.join(", "))));
    }
    Ok(scheme)
}

/// Parses an annotation with two allowed values, as `true` for the first and `false` for the second.
fn choice(
    metadata: &Meta,
    key: &'static str,
    values: [&'static str; 2],
) -> Result<Option<bool>, AnnotationError> {
    match value(metadata, key) {
        None => Ok(None),
        Some(value) if value == values[0] => Ok(Some(true)),
        Some(value) if value == values[1] => Ok(Some(false)),
        Some(value) => {
            Err(AnnotationError::Choice { key: written_key(metadata, key), value: value.to_owned(), values })
        }
    }
}

fn flag(metadata: &Meta, key: &'static str) -> Result<Option<bool>, AnnotationError> {
    choice(metadata, key, ["true", "false"])
}

/// Parses a `kflare.dev` policy annotation. An empty value is treated as absent.
fn policy(
    metadata: &Meta,
    key: &'static str,
    values: [&'static str; 2],
) -> Result<Option<bool>, AnnotationError> {
    if metadata.raw_annotation(key) == Some("") { Ok(None) } else { choice(metadata, key, values) }
}

fn seconds(metadata: &Meta, key: &'static str) -> Result<Option<u64>, AnnotationError> {
    let Some(value) = value(metadata, key) else { return Ok(None) };
    let nanoseconds = duration::nanoseconds(value)
        .map_err(|_| invalid(metadata, key, "a Go duration string, such as \"30s\""))?;
    let is_whole = nanoseconds > 0 && nanoseconds % SECOND == 0;
    let seconds = u64::try_from(nanoseconds / SECOND).ok().filter(|_| is_whole);
    seconds.map(Some).ok_or_else(|| invalid(metadata, key, "a positive duration in whole seconds"))
}

/// Parses a non-negative decimal integer as Go does. It is limited to `i32`, which always fits Cloudflare's field.
fn count(metadata: &Meta, key: &'static str) -> Result<Option<u64>, AnnotationError> {
    let Some(value) = value(metadata, key) else { return Ok(None) };
    let number = value.parse::<i32>().ok().and_then(|number| u64::try_from(number).ok());
    number.map(Some).ok_or_else(|| invalid(metadata, key, "a non negative integer"))
}
