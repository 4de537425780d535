//! Parses and validates the spec of a DNSPublisher.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use ipnet::IpNet;
use kinds::Resource;
use serde::Deserialize;
use serde_json::Value;

use super::sources::KINDS;
use super::targets::{Target, type_of};
use crate::dns::external_dns::TxtRegistry;
use crate::dns::{host, is_address, is_reserved_name};
use crate::model::access::selects;
use crate::model::selector;
use crate::routing::model::Watched;
use crate::routing::model::domain_filter::{Domain, DomainFilter};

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
    pub(super) force_default_targets: bool,
    target_nets: Vec<String>,
    exclude_target_nets: Vec<String>,
}

/// A selector in kubectl's syntax.
#[derive(Debug, Default, Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Selector(Value);

impl TryFrom<String> for Selector {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        selector::parse(&text).map(Self)
    }
}

impl Selector {
    pub(super) fn matches(&self, all: &BTreeMap<String, String>) -> bool {
        selects(&self.0, all)
    }
}

/// The filters of one source.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
pub(super) struct Filters {
    pub(super) label_filter: Selector,
    pub(super) annotation_filter: Selector,
    pub(super) gateway_name: Option<String>,
    pub(super) gateway_namespace: Option<String>,
    pub(super) gateway_label_filter: Selector,
    pub(super) class_names: BTreeSet<String>,
    #[serde(rename = "ignoreTLS")]
    pub(super) ignore_tls: bool,
}

impl Filters {
    /// Names a filter that the source with this field does not have.
    fn misplaced(&self, field: &str) -> Option<&'static str> {
        let has_gateway = self.gateway_name.is_some()
            || self.gateway_namespace.is_some()
            || !self.gateway_label_filter.0.is_null();
        let has_class = !self.class_names.is_empty() || self.ignore_tls;
        if has_gateway && !field.ends_with("Routes") {
            Some("only routes have filters for Gateways")
        } else if has_class && field != "ingresses" {
            Some("only ingresses have classNames and ignoreTLS")
        } else {
            None
        }
    }
}

/// A valid spec.
#[derive(Debug)]
pub(super) struct Settings {
    pub(super) spec: Spec,
    pub(super) sources: Vec<(Watched, Filters)>,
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
    Settings::of(publisher).map(drop)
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

fn parse_sources(spec: &Spec) -> Result<Vec<(Watched, Filters)>, String> {
    let known = Vec::from_iter(KINDS.iter().filter_map(|kind| kind.sources_field)).join(", ");
    if spec.sources.is_empty() {
        return Err(format!("spec.sources: is empty; add at least one of {known}, such as `services: {{}}`"));
    }
    let mut sources = Vec::new();
    for (field, filters) in &spec.sources {
        let Some(kind) = KINDS.iter().find(|kind| kind.sources_field == Some(field)) else {
            return Err(format!("spec.sources.{field}: is not a source; use {known}"));
        };
        let filters =
            Filters::deserialize(filters).map_err(|error| format!("spec.sources.{field}: {error}"))?;
        if let Some(why) = filters.misplaced(field) {
            return Err(format!("spec.sources.{field}: {why}; remove them"));
        }
        sources.push((kind.watched, filters));
    }
    Ok(sources)
}

impl Settings {
    pub(super) fn of(publisher: &Resource) -> Result<Self, String> {
        let mut spec = Spec::deserialize(&publisher.spec).map_err(|error| format!("spec: {error}"))?;
        let null_sources =
            spec.sources.extract_if(.., |_, filters| filters.is_null()).map(|(field, _)| field).collect();
        let sources = parse_sources(&spec)?;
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

    pub(super) fn includes(&self, host: &str) -> bool {
        self.domains.includes(host) && (self.excluded.0.is_empty() || !self.excluded.includes(host))
    }

    pub(super) fn default_targets(&self) -> Vec<Target<'_>> {
        self.spec.default_targets.iter().map(|target| Target::address(target)).collect()
    }

    /// Returns true unless the target is an IP address that the lists of networks leave out.
    pub(super) fn allows_target(&self, target: &str) -> bool {
        let Ok(address) = target.parse::<IpAddr>() else { return true };
        let is_in = |nets: &[IpNet]| nets.iter().any(|net| net.contains(&address));
        (self.nets.is_empty() || is_in(&self.nets)) && !is_in(&self.excluded_nets)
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
