//! Parses and validates the spec of a DNSPublisher.

use std::collections::{BTreeMap, BTreeSet};

use ipnet::IpNet;
use kinds::{Key, Resource};
use model::dns::external_dns::TxtRegistry;
use model::dns::publisher_filters::{Filters, allows_target, type_of};
use model::dns::{host, is_address, is_reserved_name};
use serde::Deserialize;
use serde_json::Value;

use super::source_kinds::{CONFIG_MAPS, KINDS};
use super::targets::Target;
use crate::types::Watched;
use crate::types::domain_filter::{Domain, DomainFilter};

/// The types that can be managed.
pub(super) const TYPES: [&str; 7] = ["A", "AAAA", "CNAME", "MX", "NS", "SRV", "TXT"];

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
pub(super) struct Spec {
    pub(super) account_ref: Value,
    sources: BTreeMap<String, Value>,
    pub(super) registry: TxtRegistry,
    policy: String,
    pub(super) proxied: bool,
    pub(super) domains: Vec<String>,
    pub(super) exclude_domains: Vec<String>,
    #[serde(rename = "zoneIDs")]
    pub(super) zone_ids: BTreeSet<String>,
    pub(super) namespaces: BTreeSet<String>,
    record_types: Vec<String>,
    pub(super) comment: Option<String>,
    pub(super) default_targets: Vec<String>,
    default_targets_from: Option<TargetsFrom>,
    pub(super) force_default_targets: bool,
    target_nets: Vec<String>,
    exclude_target_nets: Vec<String>,
}

/// One value of a ConfigMap.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct KeyRef {
    namespace: String,
    name: String,
    pub(super) key: String,
}

impl KeyRef {
    pub(super) fn object(&self) -> Key {
        Key::new(&self.namespace, &self.name)
    }
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct TargetsFrom {
    config_map_key_ref: KeyRef,
}

/// A valid spec.
#[derive(Debug)]
pub(super) struct PublisherSettings {
    pub(super) spec: Spec,
    pub(super) sources: Vec<(Watched, Filters)>,
    /// The lists of records.
    pub(super) config_maps: Vec<KeyRef>,
    /// The sources that are written without a value.
    pub(super) null_sources: Vec<String>,
    /// The types of record that are managed.
    pub(super) types: Vec<&'static str>,
    /// Whether records are deleted once no object asks for them.
    pub(super) deletes: bool,
    pub(super) domains: DomainFilter,
    excluded: DomainFilter,
    nets: Vec<IpNet>,
    excluded_nets: Vec<IpNet>,
}

/// Fails with the message for a DNSPublisher that has an invalid spec.
pub fn validate(publisher: &Resource) -> Result<(), String> {
    PublisherSettings::of(publisher).map(drop)
}

fn invalid_item(field: &str, item: &str, example: &str) -> String {
    format!("spec.{field}: {item:?} is invalid; write it like {example}")
}

fn parse_domains(field: &str, list: &[String]) -> Result<DomainFilter, String> {
    let parse = |item: &String| {
        Domain::parse(item).ok().flatten().ok_or_else(|| invalid_item(field, item, "example.com"))
    };
    Ok(DomainFilter(list.iter().map(parse).collect::<Result<_, _>>()?))
}

fn parse_nets(field: &str, list: &[String]) -> Result<Vec<IpNet>, String> {
    list.iter().map(|item| item.parse().map_err(|_| invalid_item(field, item, "10.0.0.0/8"))).collect()
}

/// Names a filter that the source with this field does not have.
fn misplaced(filters: &Filters, field: &str) -> Option<&'static str> {
    let has_class = !filters.class_names.is_empty() || filters.ignore_tls;
    if filters.has_gateway_filter() && !field.ends_with("Routes") {
        Some("only routes have filters for Gateways")
    } else if has_class && field != "ingresses" {
        Some("only ingresses have classNames and ignoreTLS")
    } else {
        None
    }
}

fn parse_sources(spec: &Spec) -> Result<Vec<(Watched, Filters)>, String> {
    let known =
        Vec::from_iter(KINDS.iter().filter_map(|kind| kind.sources_field).chain([CONFIG_MAPS])).join(", ");
    if spec.sources.is_empty() {
        return Err(format!("spec.sources: is empty; add at least one of {known}, such as `services: {{}}`"));
    }
    let mut sources = Vec::new();
    for (field, filters) in spec.sources.iter().filter(|(field, _)| *field != CONFIG_MAPS) {
        let Some(kind) = KINDS.iter().find(|kind| kind.sources_field == Some(field)) else {
            return Err(format!("spec.sources.{field}: is not a source; use {known}"));
        };
        let filters =
            Filters::deserialize(filters).map_err(|error| format!("spec.sources.{field}: {error}"))?;
        if let Some(why) = misplaced(&filters, field) {
            return Err(format!("spec.sources.{field}: {why}; remove them"));
        }
        sources.push((kind.watched, filters));
    }
    Ok(sources)
}

fn parse_config_maps(spec: &Spec) -> Result<Vec<KeyRef>, String> {
    let Some(list) = spec.sources.get(CONFIG_MAPS) else { return Ok(Vec::new()) };
    let references =
        Vec::<KeyRef>::deserialize(list).map_err(|error| format!("spec.sources.{CONFIG_MAPS}: {error}"))?;
    let is_excluded = |it: &&KeyRef| !spec.namespaces.is_empty() && !spec.namespaces.contains(&it.namespace);
    match references.iter().find(is_excluded) {
        Some(KeyRef { namespace, .. }) => Err(format!(
            "spec.sources.{CONFIG_MAPS}: spec.namespaces does not list namespace {namespace:?}; add it there"
        )),
        None => Ok(references),
    }
}

impl PublisherSettings {
    pub(super) fn of(publisher: &Resource) -> Result<Self, String> {
        let mut spec = Spec::deserialize(&publisher.spec).map_err(|error| format!("spec: {error}"))?;
        let null_sources =
            spec.sources.extract_if(.., |_, filters| filters.is_null()).map(|(field, _)| field).collect();
        let sources = parse_sources(&spec)?;
        if !spec.default_targets.is_empty() && spec.default_targets_from.is_some() {
            return Err("spec.defaultTargetsFrom: excludes defaultTargets; remove one".to_owned());
        }
        for target in &spec.default_targets {
            if type_of(target) == "CNAME" && host::read(target.trim_end_matches('.')).is_none() {
                return Err(invalid_item("defaultTargets", target, "192.0.2.1 or lb.example.com"));
            }
        }
        let txt_name = spec.registry.name("*.example.com", "A").replace('*', "x");
        if host::read(&txt_name).is_none() {
            return Err(
                "spec.registry: gives no valid DNS name; use letters, digits, dots, - and _, as in `k8s.`"
                    .to_owned(),
            );
        }
        if is_reserved_name(&txt_name) {
            return Err(format!(
                "spec.registry: gives names such as {txt_name}, which kflare reserves; use another prefix or suffix"
            ));
        }
        let mut types = Vec::from(TYPES);
        if spec.record_types.is_empty() {
            types.retain(|kind| is_address(kind));
        } else {
            types.retain(|kind| spec.record_types.iter().any(|listed| listed == kind));
        }
        Ok(Self {
            sources,
            config_maps: parse_config_maps(&spec)?,
            null_sources,
            types,
            deletes: spec.policy == "Sync",
            domains: parse_domains("domains", &spec.domains)?,
            excluded: parse_domains("excludeDomains", &spec.exclude_domains)?,
            nets: parse_nets("targetNets", &spec.target_nets)?,
            excluded_nets: parse_nets("excludeTargetNets", &spec.exclude_target_nets)?,
            spec,
        })
    }

    /// Returns true if the policy asks for deletions. Unlike `deletes`, it stays so while they are held back.
    pub(super) fn is_sync(&self) -> bool {
        self.spec.policy == "Sync"
    }

    pub(super) fn includes(&self, host: &str) -> bool {
        self.domains.includes(host) && (self.excluded.0.is_empty() || !self.excluded.includes(host))
    }

    /// Returns the value of a ConfigMap that has the default targets.
    pub(super) fn default_targets_ref(&self) -> Option<&KeyRef> {
        Some(&self.spec.default_targets_from.as_ref()?.config_map_key_ref)
    }

    pub(super) fn default_targets(&self) -> Vec<Target<'_>> {
        self.spec.default_targets.iter().map(|target| Target::address(target)).collect()
    }

    /// Returns true unless the target is an IP address that the lists of networks leave out.
    pub(super) fn allows_target(&self, target: &str) -> bool {
        allows_target(target, &self.nets, &self.excluded_nets)
    }

    /// Returns true if both would take the same records for their own, and so delete each other's.
    pub(super) fn collides_with(&self, other: &Self) -> bool {
        let (own, theirs) = (&self.spec, &other.spec);
        let has_same_owner =
            own.account_ref == theirs.account_ref && own.registry.owner == theirs.registry.owner;
        let shares_zones = own.zone_ids.is_empty()
            || theirs.zone_ids.is_empty()
            || !own.zone_ids.is_disjoint(&theirs.zone_ids);
        let shares_domains = (own.domains.is_empty() && theirs.domains.is_empty())
            || self.includes_a_domain_of(other)
            || other.includes_a_domain_of(self);
        has_same_owner && shares_zones && shares_domains
    }

    fn includes_a_domain_of(&self, other: &Self) -> bool {
        other.spec.domains.iter().any(|domain| self.includes(&format!("*.{}", domain.trim_matches('.'))))
    }
}
