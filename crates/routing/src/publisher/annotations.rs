//! Reads the annotations of external-dns, and finds those that are misspelled or have no effect.

use std::collections::BTreeSet;

use kinds::hooks::external_dns::PREFIXES;
use kinds::json::{items, text};
use kinds::names::gateway::ROUTE_ANNOTATION_FILTER;
use kinds::{Resource, duration, names};
use model::unknown_annotation::UnknownAnnotation;
use model::{protective, selector};

use super::settings::PublisherSettings;
use super::source::RecordSet;
use super::source_kinds::DNS_ENDPOINT;
use crate::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use crate::source::gateway::opt_out;
use crate::source::ingress::INGRESS;
use crate::types::SERVICE;

/// The annotations, without their prefix, that set something on each record. A DNSEndpoint has them in `providerSpecific`.
pub(super) const ATTRIBUTES: [&str; 3] =
    ["cloudflare-proxied", "cloudflare-record-comment", "cloudflare-tags"];

/// The other annotations that every kind but DNSEndpoint has.
const COMMON: [&str; 3] = ["controller", "hostname", "ttl"];

const NANOSECONDS_PER_SECOND: i64 = 1_000_000_000;

/// Returns the value of an annotation of external-dns, with either prefix.
pub(super) fn get<'r>(object: &'r Resource, name: &str) -> Option<&'r str> {
    let value =
        PREFIXES.iter().find_map(|prefix| object.metadata.annotations.get(&format!("{prefix}{name}")))?;
    Some(value)
}

/// Splits a value that is a list.
pub(super) fn split(list: Option<&str>) -> impl Iterator<Item = &str> {
    list.unwrap_or_default().split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn without_prefix(key: &str) -> Option<&str> {
    PREFIXES.iter().find_map(|prefix| key.strip_prefix(prefix))
}

/// Returns true unless the object names another controller.
pub(super) fn is_for_external_dns(object: &Resource) -> bool {
    get(object, "controller").is_none_or(|controller| controller == "dns-controller")
}

/// Returns the object's `target` annotation, or else these addresses.
pub(super) fn targets(object: &Resource, addresses: Vec<&str>) -> BTreeSet<String> {
    let annotated = Vec::from_iter(split(get(object, "target")));
    let targets = if annotated.is_empty() { addresses } else { annotated };
    targets.into_iter().map(str::to_owned).collect()
}

/// Which of an object's hosts are published.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum HostnameSource {
    /// Those in its spec and those in its `hostname` annotation.
    Both,
    Annotation,
    Spec,
}

impl HostnameSource {
    /// Fails with a message if the annotation has an unknown value.
    pub(super) fn of(kind: &str, object: &Resource) -> Result<Self, String> {
        let value = Self::annotation(kind).and_then(|name| get(object, name));
        match value.map(str::to_ascii_lowercase).as_deref() {
            None => Ok(Self::Both),
            Some("annotation-only") => Ok(Self::Annotation),
            Some("defined-hosts-only") => Ok(Self::Spec),
            Some(other) => Err(format!(
                "the hostname source {other:?} is unknown; use annotation-only or defined-hosts-only"
            )),
        }
    }

    fn annotation(kind: &str) -> Option<&'static str> {
        if kind == SERVICE.kind {
            None
        } else if kind == INGRESS.kind {
            Some("ingress-hostname-source")
        } else {
            Some("gateway-hostname-source")
        }
    }
}

/// Returns a record set without a name or targets, given the values of [`ATTRIBUTES`] and the TTL.
pub(super) fn attributes<'v>(
    value_of: impl Fn(&str) -> Option<&'v str>,
    ttl: Option<&str>,
    settings: &PublisherSettings,
) -> Result<RecordSet, String> {
    let [proxied, comment, tags] = ATTRIBUTES.map(value_of);
    let proxied = match proxied {
        None => settings.spec.proxied,
        Some("1" | "t" | "T" | "true" | "True" | "TRUE") => true,
        Some("0" | "f" | "F" | "false" | "False" | "FALSE") => false,
        Some(other) => return Err(format!("cloudflare-proxied is {other:?}; use \"true\" or \"false\"")),
    };
    Ok(RecordSet {
        proxied,
        // Zero stands for no TTL.
        ttl: ttl.map(seconds).transpose()?.filter(|seconds| *seconds > 0),
        comment: comment.map(str::to_owned).or_else(|| settings.spec.comment.clone()),
        tags: tags.map(|list| split(Some(list)).map(str::to_owned).collect()),
        ..RecordSet::default()
    })
}

fn seconds(ttl: &str) -> Result<u64, String> {
    let of_duration = || u64::try_from(duration::nanoseconds(ttl).ok()? / NANOSECONDS_PER_SECOND).ok();
    let seconds = ttl.parse().ok().or_else(of_duration);
    seconds.ok_or_else(|| format!("ttl is {ttl:?}; use seconds or a duration, such as 300 or 5m"))
}

/// Returns the annotation's name if its prefix is one typo away from that of external-dns. A prefix that differs more
/// may be another instance's, such as `internal-dns.kubernetes.io/`.
fn after_misspelled_prefix(key: &str) -> Option<&str> {
    let (prefix, name) = key.split_at(key.find('/')? + 1);
    let is_near =
        |known: &&str| known.len().abs_diff(prefix.len()) <= 1 && strsim::osa_distance(prefix, known) == 1;
    PREFIXES.iter().any(is_near).then_some(name)
}

/// Returns true if an annotation has a prefix of external-dns, or a misspelling of one.
pub(super) fn is_of_external_dns(key: &str) -> bool {
    without_prefix(key).or_else(|| after_misspelled_prefix(key)).is_some()
}

/// The annotations of external-dns, without their prefix, that decide which records an object has.
fn deciding() -> impl Iterator<Item = &'static str> {
    COMMON.into_iter().chain(ATTRIBUTES).chain(["target"])
}

/// Describes an annotation that is one typo away from a known one. Ignoring it could delete a record or expose an origin.
pub(super) fn misspelling(kind: &str, object: &Resource) -> Option<String> {
    // The others would have no effect on a Gateway even if they were spelled correctly.
    let relevant = || deciding().filter(|name| kind != GATEWAY.kind || is_read(kind, name));
    object.metadata.annotations.keys().find_map(|key| {
        let meant = if let Some(name) = without_prefix(key) {
            relevant().find(|known| strsim::osa_distance(name, known) == 1)?.to_owned()
        } else if let Some(name) = after_misspelled_prefix(key) {
            let name = relevant().find(|known| *known == name && get(object, known).is_none())?;
            format!("{}{name}", PREFIXES[0])
        } else if kind != GATEWAY.kind && key.starts_with(names::GROUP) {
            [names::ACCESS, names::LOGIN]
                .into_iter()
                .find(|known| strsim::osa_distance(key, known) == 1)?
                .to_owned()
        } else {
            return None;
        };
        Some(format!("annotation {key} is unknown; did you mean {meant}?"))
    })
}

/// Describes each annotation with kflare's prefix that kflare does not know.
pub(super) fn unknown(object: &Resource) -> impl Iterator<Item = String> {
    let lists = [
        names::ANNOTATIONS,
        names::ingress::STRRL_ANNOTATIONS,
        names::ingress::OWN_ANNOTATIONS,
        names::gateway::ANNOTATIONS,
        // kflare sets these on the Service of its cloudflared.
        &[names::APPLIED_HASH, names::TOKEN_HASH],
    ];
    object.metadata.annotations.keys().filter_map(move |key| {
        let name = key.strip_prefix(names::GROUP)?.strip_prefix('/')?;
        let unknown = UnknownAnnotation::check(key, lists.into_iter().flatten().copied())?;
        if deciding().any(|known| known == name) {
            return Some(format!(
                "annotation {key} is unknown and has no effect (did you mean {}{name}?)",
                PREFIXES[0]
            ));
        }
        // A misspelled pause does have an effect.
        let attempt = protective::attempts(&object.metadata).find(|attempt| attempt.key == *key);
        Some(attempt.map_or_else(|| unknown.to_string(), |attempt| attempt.to_string()))
    })
}

/// The annotations of external-dns, without their prefix, by which a DNSPublisher or a Gateway selects objects.
#[derive(Default)]
pub(super) struct FilteredAnnotations(BTreeSet<String>);

impl FilteredAnnotations {
    /// Reads the filters as they are written, because they apply again once an invalid spec is corrected.
    pub(super) fn of(publishers: &[Resource], gateways: impl Iterator<Item = Resource>) -> Self {
        let of_sources = publishers.iter().filter_map(|it| it.spec["sources"].as_object()).flatten();
        let mut filters = Vec::from_iter(of_sources.map(|(_, it)| text(it, "annotationFilter").to_owned()));
        filters.extend(gateways.filter_map(|it| Some(it.annotation(ROUTE_ANNOTATION_FILTER)?.to_owned())));
        let mut names = BTreeSet::new();
        for selector in filters.iter().filter_map(|filter| selector::parse(filter).ok()) {
            let keys =
                items(&selector, "matchExpressions").iter().map(|requirement| text(requirement, "key"));
            names.extend(keys.filter_map(without_prefix).map(str::to_owned));
        }
        Self(names)
    }
}

/// Returns the keys of the annotations that nothing in kflare reads on this kind, so that removing them does no harm.
pub(super) fn without_effect<'r>(
    kind: &str,
    object: &'r Resource,
    filtered: &FilteredAnnotations,
) -> Vec<&'r String> {
    let has_no_effect = |key: &&String| match without_prefix(key) {
        Some(_) if kind == HTTP_ROUTE.kind && opt_out::is_relevant(key) => false,
        Some(name) => !is_read(kind, name) && !filtered.0.contains(name),
        None => *key == names::DELETION_POLICY && kind != GATEWAY.kind,
    };
    object.metadata.annotations.keys().filter(has_no_effect).collect()
}

fn is_read(kind: &str, name: &str) -> bool {
    if kind == DNS_ENDPOINT.kind {
        return false;
    }
    if kind == GATEWAY.kind {
        return matches!(name, "controller" | "target");
    }
    match name {
        // The target of a route belongs on its Gateway.
        "target" => kind == INGRESS.kind || kind == SERVICE.kind,
        _ => {
            COMMON.contains(&name)
                || ATTRIBUTES.contains(&name)
                || HostnameSource::annotation(kind) == Some(name)
        }
    }
}
