//! Parses and validates the spec of a DNSPublisher.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use ipnet::IpNet;
use kinds::Resource;
use serde::Deserialize;
use serde_json::Value;

use super::sources::{KINDS, type_of};
use crate::dns::external_dns::TxtRegistry;
use crate::dns::host;
use crate::model::access::selects;
use crate::model::selector;
use crate::routing::model::Watched;
use crate::routing::model::domain_filter::{Domain, DomainFilter};

/// The types that can be managed. The first three are by default.
pub(super) const TYPES: [&str; 7] = ["A", "AAAA", "CNAME", "MX", "NS", "SRV", "TXT"];

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
pub(super) struct Spec {
    pub(super) account_ref: Value,
    sources: BTreeMap<String, Value>,
    pub(super) registry: TxtRegistry,
    policy: String,
    pub(super) proxied: bool,
    domains: Vec<String>,
    exclude_domains: Vec<String>,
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
        (has_gateway && !field.ends_with("Routes"))
            .then_some("only routes have filters for Gateways")
            .or((has_class && field != "ingresses").then_some("only ingresses have classNames and ignoreTLS"))
    }
}

/// A valid spec.
#[derive(Debug)]
pub(super) struct Settings {
    pub(super) spec: Spec,
    pub(super) sources: Vec<(Watched, Filters)>,
    pub(super) types: Vec<&'static str>,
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

fn list<T>(
    field: &str,
    all: &[String],
    parse: impl Fn(&str) -> Option<T>,
    example: &str,
) -> Result<Vec<T>, String> {
    let one = |it: &String| {
        parse(it).ok_or_else(|| format!("spec.{field}: {it:?} is invalid; write it like {example}"))
    };
    all.iter().map(one).collect()
}

impl Settings {
    pub(super) fn of(publisher: &Resource) -> Result<Self, String> {
        let spec = Spec::deserialize(&publisher.spec).map_err(|error| format!("spec: {error}"))?;
        let known = Vec::from_iter(KINDS.iter().map(|it| it.1).filter(|it| !it.is_empty())).join(", ");
        let source = |(field, filters): (&String, &Value)| {
            let of = KINDS.iter().find(|it| it.1 == field && !field.is_empty());
            let (of, ..) = of.ok_or_else(|| format!("spec.sources.{field}: is not a source; use {known}"))?;
            let filters =
                Filters::deserialize(filters).map_err(|error| format!("spec.sources.{field}: {error}"))?;
            filters
                .misplaced(field)
                .map_or(Ok((*of, filters)), |why| Err(format!("spec.sources.{field}: {why}; remove them")))
        };
        let sources = spec.sources.iter().map(source).collect::<Result<Vec<_>, String>>()?;
        if sources.is_empty() {
            return Err(format!(
                "spec.sources: is empty; add at least one of {known}, such as `services: {{}}`"
            ));
        }
        let domains =
            |field, all| list(field, all, |it| Domain::parse(it).ok()?, "example.com").map(DomainFilter);
        let nets = |field, all| list(field, all, |it| it.parse().ok(), "10.0.0.0/8");
        let is_target = |it: &str| {
            (type_of(it) != "CNAME" || host::read(it.trim_end_matches('.')).is_some()).then_some(())
        };
        list("defaultTargets", &spec.default_targets, is_target, "192.0.2.1 or lb.example.com")?;
        if host::read(&spec.registry.name("*.example.com", "A").replace('*', "x")).is_none() {
            return Err(
                "spec.registry: gives no valid DNS name; use letters, digits, dots, - and _, as in `k8s.`"
                    .to_owned(),
            );
        }
        let is_managed = |(at, kind): &(usize, &str)| match spec.record_types.is_empty() {
            true => *at < 3,
            false => spec.record_types.iter().any(|it| it == kind),
        };
        Ok(Self {
            sources,
            types: TYPES.into_iter().enumerate().filter(is_managed).map(|(_, kind)| kind).collect(),
            deletes: spec.policy == "Sync",
            domains: domains("domains", &spec.domains)?,
            excluded: domains("excludeDomains", &spec.exclude_domains)?,
            nets: nets("targetNets", &spec.target_nets)?,
            excluded_nets: nets("excludeTargetNets", &spec.exclude_target_nets)?,
            spec,
        })
    }

    pub(super) fn includes(&self, host: &str) -> bool {
        self.domains.includes(host) && (self.excluded.0.is_empty() || !self.excluded.includes(host))
    }

    pub(super) fn allows_target(&self, target: &str) -> bool {
        let has = |nets: &[IpNet], ip: IpAddr| nets.iter().any(|net| net.contains(&ip));
        target
            .parse()
            .map_or(true, |ip| (self.nets.is_empty() || has(&self.nets, ip)) && !has(&self.excluded_nets, ip))
    }

    /// Whether both would take the same records for their own, and so delete each other's.
    pub(super) fn collides_with(&self, other: &Self) -> bool {
        let (own, theirs) = (&self.spec, &other.spec);
        let reaches = |one: &Self, other: &Self| {
            one.spec.domains.iter().any(|it| other.includes(&format!("*.{}", it.trim_matches('.'))))
        };
        own.account_ref == theirs.account_ref
            && own.registry.owner == theirs.registry.owner
            && (own.zone_ids.is_empty()
                || theirs.zone_ids.is_empty()
                || !own.zone_ids.is_disjoint(&theirs.zone_ids))
            && (own.domains.is_empty() && theirs.domains.is_empty()
                || reaches(self, other)
                || reaches(other, self))
    }
}
