//! Translates Kubernetes objects into the record sets that they ask for, by the rules of external-dns.
//!
//! Where external-dns would fall back to a default or to nothing, and so change or delete a record, the record is kept.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use jiff::Timestamp;
use kinds::hooks::domain_name::canonical;
use kinds::hooks::external_dns::{HERITAGE, PREFIXES, TYPES};
use kinds::json::{as_items, as_text};
use kinds::names::ingress::LEGACY_CLASS;
use kinds::names::routing::MARK_PREFIX;
use kinds::{Key, Reason, Resource, duration, names};
use serde_json::Value;

use super::gateways;
use super::settings::{Filters, Settings};
use super::sources::{DNS_ENDPOINT, Sources, addresses, annotation, type_of};
use crate::dns::AllowedNamespaces;
use crate::model::published::Problem;
use crate::model::{OwnerKey, policy};
use crate::registry::is_reserved;

use crate::dns::host;
use crate::routing::model::{SERVICE, is_observed};
use crate::routing::source::gateway::objects::GATEWAY;
use crate::routing::source::ingress::INGRESS;

/// The annotations, without their prefix, that set something on each record. A DNSEndpoint has them in `providerSpecific`.
const ATTRIBUTES: [&str; 3] = ["cloudflare-proxied", "cloudflare-record-comment", "cloudflare-tags"];

/// The other annotations that every kind but DNSEndpoint has.
const COMMON: [&str; 3] = ["controller", "hostname", "ttl"];

/// Nanoseconds in a second.
const SECOND: i64 = 1_000_000_000;

/// The labels of each Namespace.
pub(super) type Namespaces = BTreeMap<String, BTreeMap<String, String>>;

/// The records of one name and type.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RecordSet {
    /// The name, in lower case.
    pub host: String,
    /// The type.
    pub kind: &'static str,
    /// One record for each, with the priority in front if the type has one.
    pub targets: BTreeSet<String>,
    /// Whether the records are proxied.
    pub proxied: bool,
    pub(super) ttl: Option<u64>,
    pub(super) comment: Option<String>,
    pub(super) tags: Option<BTreeSet<String>>,
}

/// What one object asks for.
#[derive(Clone, Debug)]
pub struct Source {
    /// The object.
    pub key: OwnerKey,
    /// The records that it asks for.
    pub sets: Vec<RecordSet>,
    /// The hosts whose records stay as they are, each with the cause.
    pub kept: BTreeMap<String, String>,
    /// Why all records that were made for it stay, whichever hosts it names now. Empty if it is paused.
    pub(super) frozen: Option<String>,
    pub(super) created: Timestamp,
    pub(super) is_observed: bool,
    /// The value of `kflare.dev/allowed-namespaces`.
    pub(super) grants: AllowedNamespaces,
    pub(super) problems: Vec<Problem>,
}

/// What a translation reads besides the object.
pub(super) struct Inputs<'a> {
    settings: &'a Settings,
    pub(super) gateways: BTreeMap<Key, Resource>,
    pub(super) namespaces: &'a Namespaces,
}

/// Returns what the objects of a DNSPublisher ask for. Nothing if its spec is invalid.
#[must_use]
pub fn sources_of(publisher: &Resource, sources: &Sources, namespaces: &Namespaces) -> Vec<Source> {
    Settings::of(publisher).map(|settings| translate(&settings, sources, namespaces)).unwrap_or_default()
}

pub(super) fn translate(settings: &Settings, sources: &Sources, namespaces: &Namespaces) -> Vec<Source> {
    let inputs = Inputs {
        settings,
        gateways: sources.all(GATEWAY.kind).map(|it| (it.key(), it)).collect(),
        namespaces,
    };
    let mut all = Vec::new();
    for (of, filters) in &settings.sources {
        let selected = sources.all(of.kind).filter(|it| is_selected(of.kind, it, filters, settings));
        all.extend(selected.map(|it| Source::of(of.kind, &it, filters, &inputs)));
    }
    all.sort_by(|one, other| (one.created, &one.key).cmp(&(other.created, &other.key)));
    all
}

pub(super) fn is_for_external_dns(object: &Resource) -> bool {
    annotation(object, "controller").is_none_or(|it| it == "dns-controller")
}

fn is_selected(kind: &str, object: &Resource, filters: &Filters, settings: &Settings) -> bool {
    let (metadata, namespaces) = (&object.metadata, &settings.spec.namespaces);
    let class = object.spec["ingressClassName"]
        .as_str()
        .filter(|it| !it.is_empty())
        .or(object.annotation(LEGACY_CLASS));
    // A filter that names an annotation with the new prefix also finds it with the old one.
    let renamed = metadata.annotations.iter().filter_map(|(key, value)| {
        Some((format!("{}{}", PREFIXES[0], key.strip_prefix(PREFIXES[1])?), value.clone()))
    });
    let annotations = || renamed.chain(metadata.annotations.clone()).collect();
    (namespaces.is_empty() || namespaces.contains(&metadata.namespace))
        && filters.label_filter.matches(&metadata.labels)
        && filters.annotation_filter.matches(&annotations())
        && (filters.class_names.is_empty() || class.is_some_and(|it| filters.class_names.contains(it)))
        && (kind == DNS_ENDPOINT.kind || is_for_external_dns(object))
}

fn split(list: Option<&str>) -> impl Iterator<Item = &str> {
    list.unwrap_or_default().split(',').map(str::trim).filter(|it| !it.is_empty())
}

/// The object's `target` annotation, or else these addresses.
pub(super) fn targets(object: &Resource, addresses: Vec<&str>) -> BTreeSet<String> {
    let given = Vec::from_iter(split(annotation(object, "target")));
    if given.is_empty() { addresses } else { given }.into_iter().map(str::to_owned).collect()
}

/// A target in the form in which it is compared. `None` if Cloudflare would reject it.
pub(super) fn normalized(kind: &str, target: &str) -> Option<String> {
    let (numbers, name) = match kind {
        "TXT" => return Some(target.to_owned()).filter(|it| !it.is_empty() && !it.contains(HERITAGE)),
        "A" | "AAAA" => {
            return Some(target.parse::<IpAddr>().ok()?.to_string()).filter(|it| type_of(it) == kind);
        }
        _ => target.trim().rsplit_once(' ').unwrap_or(("", target.trim())),
    };
    let numbers: Vec<u16> = numbers.split_whitespace().map(|it| it.parse().ok()).collect::<Option<_>>()?;
    let count = if kind == "SRV" { 3 } else { usize::from(kind == "MX") };
    let name = if name == "." && count > 0 { name.to_owned() } else { host::read(&canonical(name))? };
    // No top-level domain is a number, so this is a mistyped address.
    let is_address = name.rsplit('.').next().is_some_and(|it| it.parse::<u64>().is_ok());
    (numbers.len() == count && !is_address)
        .then(|| numbers.iter().map(|it| format!("{it} ")).chain([name]).collect())
}

impl Source {
    fn of(kind: &'static str, object: &Resource, filters: &Filters, inputs: &Inputs<'_>) -> Self {
        let Key { namespace, name } = object.key();
        let mut source = Self {
            key: OwnerKey { namespace, name, kind },
            sets: Vec::new(),
            kept: BTreeMap::new(),
            frozen: None,
            created: object.metadata.creation_timestamp.unwrap_or(Timestamp::MAX),
            is_observed: is_observed(object),
            grants: AllowedNamespaces::of(object).unwrap_or_default(),
            problems: Vec::new(),
        };
        match kind == DNS_ENDPOINT.kind {
            true => as_items(&object.spec["endpoints"])
                .iter()
                .for_each(|it| source.add_entry(it, inputs.settings)),
            false => source.add_hosts(object, filters, inputs),
        }
        if let Some(why) = misspelling(object) {
            source.warn(
                "",
                Reason::TransformFailed,
                format!("its records are left as they are, because {why}"),
            );
            source.freeze("");
        } else if source.hosts().next().is_some() {
            source.check_annotations(object);
        }
        if policy::is_paused(object)
            || source.is_observed && object.annotation(names::MANAGEMENT_POLICY) != Some(policy::OBSERVE)
        {
            source.freeze("");
        }
        source.sets.shrink_to_fit();
        source
    }

    pub(super) fn hosts(&self) -> impl Iterator<Item = &String> {
        self.sets.iter().map(|it| &it.host).chain(self.kept.keys())
    }

    pub(super) fn problem(&self, host: &str, reason: Reason, message: String) -> Problem {
        let message = if host.is_empty() { message } else { format!("host {host:?}: {message}") };
        Problem { object: Some(self.key.member()), host: host.to_owned(), reason, message }
    }

    pub(super) fn warn(&mut self, host: &str, reason: Reason, message: String) {
        self.problems.push(self.problem(host, reason, message));
    }

    /// Leaves all records of the object as they are.
    pub(super) fn freeze(&mut self, why: &str) {
        self.kept.extend(self.sets.drain(..).map(|it| (it.host, why.to_owned())));
        self.frozen = Some(why.to_owned());
    }

    fn refuse(&mut self, host: &str, why: &str) {
        self.kept.insert(host.to_owned(), String::new());
        self.warn(host, Reason::TransformFailed, format!("its records are left as they are, because {why}"));
    }

    fn add_hosts(&mut self, object: &Resource, filters: &Filters, inputs: &Inputs<'_>) {
        let (kind, spec) = (self.key.kind, &object.spec);
        let secured = as_items(&spec["tls"])
            .iter()
            .filter(|_| !filters.ignore_tls)
            .flat_map(|it| as_items(&it["hosts"]));
        let defined = as_items(&spec["rules"])
            .iter()
            .map(|it| &it["host"])
            .chain(secured)
            .chain(as_items(&spec["hostnames"]));
        let choice = annotation(
            object,
            if kind == INGRESS.kind { "ingress-hostname-source" } else { "gateway-hostname-source" },
        );
        let choice = choice.filter(|_| kind != SERVICE.kind).map(str::to_ascii_lowercase);
        let is = |value| choice.as_deref() == Some(value);
        let defined = defined.map(as_text).filter(|it| !it.is_empty() && !is("annotation-only"));
        let annotated = split(annotation(object, "hostname")).filter(|_| !is("defined-hosts-only"));
        let mut names = Vec::from_iter(defined.chain(annotated).map(canonical));
        let mut found = gateways::Attached::default();
        if kind == INGRESS.kind || kind == SERVICE.kind {
            let is_balanced = kind == INGRESS.kind || spec["type"] == "LoadBalancer";
            let own = addresses(object).into_iter().filter(|_| is_balanced || spec["type"] == "ExternalName");
            let own = own.chain(spec["externalName"].as_str().filter(|_| spec["externalIPs"].is_null()));
            let targets = targets(object, own.collect());
            if !is_balanced && targets.is_empty() || annotation(object, "internal-hostname").is_some() {
                found.unresolved = Some(
                    "only the load balancer of a Service is published; set its type or annotation target"
                        .to_owned(),
                );
            }
            found.hosts.extend(names.iter().map(|name| (name.clone(), targets.clone())));
        } else {
            names.extend((names.is_empty() && choice.is_none()).then(String::new));
            found = gateways::attach(kind, object, &names, filters, inputs);
        }
        let ttl = annotation(object, "ttl");
        let attributes =
            attributes(|name| annotation(object, name), ttl, inputs.settings).and_then(|it| match &choice {
                Some(other) if !is("annotation-only") && !is("defined-hosts-only") => Err(format!(
                    "the hostname source {other:?} is unknown; use annotation-only or defined-hosts-only"
                )),
                _ => Ok(it),
            });
        for (host, targets) in &found.hosts {
            self.add(
                host,
                targets.iter().map(|it| (type_of(it), &**it)).collect(),
                &attributes,
                inputs.settings,
            );
        }
        if let Some(why) = found.unresolved {
            names.retain(|it| {
                inputs.settings.includes(it) && found.hosts.get(it).is_none_or(BTreeSet::is_empty)
            });
            self.kept.extend(names.into_iter().filter(|it| !it.is_empty()).map(|name| (name, why.clone())));
            self.frozen = Some(why);
        }
    }

    /// Adds one entry of a DNSEndpoint.
    fn add_entry(&mut self, entry: &Value, settings: &Settings) {
        let host = canonical(as_text(&entry["dnsName"]));
        let properties = as_items(&entry["providerSpecific"]);
        let name_of = |it: &Value| {
            let name = as_text(&it["name"]).replace("cloudflare/", "cloudflare-");
            name.rsplit('/').next().unwrap_or_default().to_owned()
        };
        let rank = |it: &&Value| {
            ["cloudflare/", PREFIXES[0], ""]
                .iter()
                .position(|prefix| as_text(&it["name"]).starts_with(prefix))
        };
        let property = |name: &str| {
            properties
                .iter()
                .filter(|it| name_of(it) == name)
                .min_by_key(rank)
                .map(|it| as_text(&it["value"]))
        };
        let ttl = entry["recordTTL"].as_u64().filter(|it| *it > 0).map(|it| it.to_string());
        if !settings.includes(&host) {
            return;
        }
        let unknown = properties
            .iter()
            .filter(|it| !ATTRIBUTES.contains(&&*name_of(it)))
            .map(|it| as_text(&it["name"]));
        for name in unknown.chain((!as_text(&entry["setIdentifier"]).is_empty()).then_some("setIdentifier")) {
            self.warn(
                &host,
                Reason::AnnotationNotEnforced,
                format!("{name:?} has no effect in kflare; remove it"),
            );
        }
        let (given, defaults) = (as_items(&entry["targets"]), &settings.spec.default_targets);
        let targets = match settings.types.iter().find(|it| entry["recordType"] == **it) {
            _ if given.is_empty() => defaults.iter().map(|it| (type_of(it), &**it)).collect(),
            Some(kind) => given.iter().map(|it| (*kind, as_text(it))).collect(),
            None if !TYPES
                .iter()
                .chain(&["caa"])
                .any(|it| entry["recordType"] == it.to_ascii_uppercase()) =>
            {
                return self.refuse(
                    &host,
                    &format!("recordType {} is unknown; use one such as CNAME", entry["recordType"]),
                );
            }
            None => {
                let message = format!(
                    "type {} is not published; add it to spec.recordTypes of the DNSPublisher",
                    entry["recordType"]
                );
                return self.warn(&host, Reason::AnnotationNotEnforced, message);
            }
        };
        self.add(&host, targets, &attributes(property, ttl.as_deref(), settings), settings);
    }

    /// Adds the record sets of one host. Each target comes with its type.
    fn add<'t>(
        &mut self,
        host: &str,
        mut targets: Vec<(&'static str, &'t str)>,
        attributes: &Result<RecordSet, String>,
        settings: &'t Settings,
    ) {
        // A malformed name may be a typo for one that has records.
        if host::read(host).is_none() {
            self.frozen = Some(format!("the host {host:?} is invalid; correct it"));
        }
        if !settings.includes(host) {
            return;
        }
        if host::read(host).is_none() || is_reserved(host) || host.starts_with(MARK_PREFIX) {
            let message = "it is invalid or reserved; use a name such as app.example.com";
            return self.warn(host, Reason::TransformFailed, message.to_owned());
        }
        if settings.spec.registry.is_ambiguous(host) {
            return self.refuse(host, "its TXT record would be that of a wildcard; use another name");
        }
        let attributes = match attributes {
            Err(why) => return self.refuse(host, why),
            _ if targets.is_empty() => {
                return drop(self.kept.insert(host.to_owned(), "it has no address or target".to_owned()));
            }
            Ok(attributes) => attributes,
        };
        if settings.spec.force_default_targets {
            targets = settings.spec.default_targets.iter().map(|it| (type_of(it), &**it)).collect();
        }
        let mut by_type: BTreeMap<&'static str, BTreeSet<String>> = BTreeMap::new();
        for (kind, target) in
            targets.into_iter().filter(|it| settings.types.contains(&it.0) && settings.allows_target(it.1))
        {
            match normalized(kind, target) {
                Some(target) => by_type.entry(kind).or_default().insert(target),
                None => {
                    return self
                        .refuse(host, &format!("{target:?} is no valid target for type {kind}; correct it"));
                }
            };
        }
        for (kind, targets) in by_type {
            let proxied = attributes.proxied && ["A", "AAAA", "CNAME"].contains(&kind);
            let ttl = attributes.ttl.filter(|_| !proxied);
            self.sets.push(RecordSet {
                host: host.to_owned(),
                kind,
                targets,
                proxied,
                ttl,
                ..attributes.clone()
            });
        }
    }

    /// Warns of each annotation that has no effect on this kind.
    fn check_annotations(&mut self, object: &Resource) {
        let kind = self.key.kind;
        let is_read = |name: &str| match name {
            _ if kind == DNS_ENDPOINT.kind => false,
            "target" => kind == INGRESS.kind || kind == SERVICE.kind,
            "ingress-hostname-source" => kind == INGRESS.kind,
            "gateway-hostname-source" => kind != INGRESS.kind && kind != SERVICE.kind,
            _ => COMMON.contains(&name) || ATTRIBUTES.contains(&name),
        };
        for key in object.metadata.annotations.keys() {
            let is_unread = PREFIXES.iter().filter_map(|it| key.strip_prefix(it)).any(|name| !is_read(name));
            if is_unread || key == names::DELETION_POLICY {
                let message = format!(
                    "annotation {key} has no effect on the records of a DNSPublisher for this {kind}; remove it, unless another controller reads it"
                );
                self.warn("", Reason::AnnotationNotEnforced, message);
            }
        }
        if object.annotation(names::ACCESS).is_some() {
            let message = format!(
                "it is not published, because only a tunnel enforces annotation {}; remove that, or use a class of kflare",
                names::ACCESS
            );
            self.warn("", Reason::AnnotationNotEnforced, message);
            self.freeze("");
        }
    }
}

/// Describes an annotation that is one typo away from a known one. Ignoring it could delete a record or expose an origin.
fn misspelling(object: &Resource) -> Option<String> {
    object.metadata.annotations.keys().find_map(|key| {
        let name = PREFIXES.iter().find_map(|it| key.strip_prefix(it))?;
        let meant = COMMON
            .iter()
            .chain(&ATTRIBUTES)
            .chain(&["target"])
            .find(|it| strsim::osa_distance(name, it) == 1)?;
        Some(format!("annotation {key} is unknown; did you mean {meant}?"))
    })
}

/// Returns a set without a name or targets, given the values of [`ATTRIBUTES`] and the TTL.
fn attributes<'v>(
    value: impl Fn(&str) -> Option<&'v str>,
    ttl: Option<&str>,
    settings: &Settings,
) -> Result<RecordSet, String> {
    let [proxied, comment, tags] = ATTRIBUTES.map(value);
    let proxied = match proxied {
        None => settings.spec.proxied,
        Some("1" | "t" | "T" | "true" | "True" | "TRUE") => true,
        Some("0" | "f" | "F" | "false" | "False" | "FALSE") => false,
        Some(other) => return Err(format!("cloudflare-proxied is {other:?}; use \"true\" or \"false\"")),
    };
    let seconds = |text: &str| {
        let seconds =
            text.parse().ok().or_else(|| u64::try_from(duration::nanoseconds(text).ok()? / SECOND).ok());
        seconds.ok_or_else(|| format!("ttl is {text:?}; use seconds or a duration, such as 300 or 5m"))
    };
    Ok(RecordSet {
        proxied,
        ttl: ttl.map(seconds).transpose()?.filter(|it| *it > 0),
        comment: comment.map(str::to_owned).or_else(|| settings.spec.comment.clone()),
        tags: tags.map(|_| split(tags).map(str::to_owned).collect()),
        ..RecordSet::default()
    })
}
