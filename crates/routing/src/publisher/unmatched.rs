//! Finds the filters of a DNSPublisher that match nothing. A typo there publishes nothing.

use std::collections::BTreeSet;
use std::net::IpAddr;

use ipnet::IpNet;
use kinds::Resource;
use kinds::hooks::domain_name::{canonical, is_below};
use kinds::hooks::external_dns::PREFIXES;
use kinds::json::items;
use kinds::spelling::nearest;
use model::dns::zone::Zone;

use super::endpoints::class_of;
use super::settings::PublisherSettings;
use super::source::Source;
use super::source_kinds::KINDS;
use super::sources::{Namespaces, Sources};
use crate::source::gateway::objects::GATEWAY;
use crate::source::ingress::INGRESS;
use crate::types::Watched;

/// The fields that filter the addresses of objects.
pub(super) const NETWORK_FIELDS: [&str; 2] = ["targetNets", "excludeTargetNets"];

/// A filter that matches nothing.
#[derive(Clone)]
pub(super) struct Unmatched {
    /// Its path below the spec.
    pub(super) field: String,
    pub(super) message: String,
}

impl Unmatched {
    fn new(field: &str, text: &str) -> Self {
        Self { field: field.to_owned(), message: format!("spec.{field}: {text}") }
    }
}

fn source_field(watched: Watched) -> &'static str {
    let kind = KINDS.iter().find(|kind| kind.watched.kind == watched.kind);
    kind.and_then(|kind| kind.sources_field).unwrap_or_default()
}

/// Describes each of these names that is not among the `existing` ones. `what` ends with the place of the name.
fn missing<'n>(
    field: &str,
    what: &str,
    names: impl IntoIterator<Item = &'n String>,
    existing: &BTreeSet<String>,
) -> Vec<Unmatched> {
    let names = Vec::from_iter(names);
    let describe = |name: &&String| {
        let candidates = existing.iter().filter(|other| !names.contains(other));
        let meant = nearest(name, candidates.map(String::as_str));
        let hint = meant.map(|meant| format!(" (did you mean {meant:?}?)")).unwrap_or_default();
        Unmatched::new(field, &format!("{what} {name:?}{hint}; correct or remove it"))
    };
    names.iter().filter(|name| !existing.contains(**name)).map(describe).collect()
}

/// Describes the annotations of external-dns on the publisher itself, and its sources without a value.
pub(super) fn on_publisher(publisher: &Resource, settings: &PublisherSettings) -> Vec<String> {
    let mut all = Vec::from_iter(settings.null_sources.iter().map(|field| {
        format!("spec.sources.{field}: has no value, so nothing of it is published; write `{field}: {{}}`")
    }));
    for key in publisher.metadata.annotations.keys() {
        if PREFIXES.iter().any(|prefix| key.starts_with(prefix)) {
            all.push(format!("annotation {key} has no effect here; set it on each object, or use the spec"));
        }
    }
    all
}

/// Describes the filters that name something that the cluster does not have.
pub(super) fn in_cluster(
    settings: &PublisherSettings,
    sources: &Sources,
    namespaces: &Namespaces,
) -> Vec<Unmatched> {
    if sources.is_partial {
        return Vec::new();
    }
    let namespaces = BTreeSet::from_iter(namespaces.keys().cloned());
    let mut all = missing("namespaces", "there is no Namespace", &settings.spec.namespaces, &namespaces);
    for (watched, filters) in &settings.sources {
        let field = |name| format!("sources.{}.{name}", source_field(*watched));
        all.extend(missing(
            &field("gatewayNamespace"),
            "there is no Namespace",
            &filters.gateway_namespace,
            &namespaces,
        ));
        if filters.gateway_name.is_some() {
            let gateways = sources.all(GATEWAY.kind).map(|gateway| gateway.metadata.name).collect();
            all.extend(missing(
                &field("gatewayName"),
                "there is no Gateway",
                &filters.gateway_name,
                &gateways,
            ));
        }
        if !filters.class_names.is_empty() {
            let classes: BTreeSet<_> = sources
                .all(INGRESS.kind)
                .filter_map(|ingress| class_of(&ingress).map(str::to_owned))
                .collect();
            // Before the first Ingress, nothing tells a typo from a class that is yet to be used.
            if sources.all(INGRESS.kind).next().is_some() {
                let names = &filters.class_names;
                all.extend(missing(&field("classNames"), "no Ingress has the class", names, &classes));
            }
        }
    }
    all
}

/// Describes the filters that match none of the objects that they apply to. That is normal until the first object is labelled,
/// so it is worth a warning only if records depend on it.
pub(super) fn among_objects(settings: &PublisherSettings, sources: &Sources) -> Vec<Unmatched> {
    let mut all = Vec::new();
    let mut check = |field: &str, kinds: &[Watched], matches: &dyn Fn(&Resource) -> bool| {
        let mut objects = kinds.iter().flat_map(|watched| sources.all(watched.kind)).peekable();
        if objects.peek().is_some() && !objects.any(|object| matches(&object)) {
            let what = if let [only] = kinds { only.kind } else { "object" };
            all.push(Unmatched::new(field, &format!("matches no {what}; correct or remove it")));
        }
    };
    let namespaces = &settings.spec.namespaces;
    if !namespaces.is_empty() {
        let kinds = Vec::from_iter(settings.sources.iter().map(|(watched, _)| *watched));
        check("namespaces", &kinds, &|object| namespaces.contains(&object.metadata.namespace));
    }
    for (watched, filters) in &settings.sources {
        let field = |name| format!("sources.{}.{name}", source_field(*watched));
        check(&field("labelFilter"), &[*watched], &|object| filters.selects_labels(object));
        check(&field("annotationFilter"), &[*watched], &|object| filters.selects_annotations(object));
        check(&field("gatewayLabelFilter"), &[GATEWAY], &|gateway| filters.selects_gateway_labels(gateway));
        if let Some(namespace) = &filters.gateway_namespace {
            check(&field("gatewayNamespace"), &[GATEWAY], &|gateway| {
                gateway.metadata.namespace == *namespace
            });
        }
    }
    all
}

/// Describes the networks that have none of the addresses of these objects, or exclude all of them.
pub(super) fn among_addresses(publisher: &Resource, objects: &[Source]) -> Vec<Unmatched> {
    let targets = objects.iter().flat_map(|object| &object.sets).flat_map(|set| &set.targets);
    let addresses = BTreeSet::from_iter(targets.filter_map(|target| target.parse::<IpAddr>().ok()));
    if addresses.is_empty() {
        return Vec::new();
    }
    let [included, excluded] = NETWORK_FIELDS.map(|field| {
        let nets = items(&publisher.spec, field).iter();
        Vec::from_iter(nets.filter_map(|net| net.as_str()?.parse::<IpNet>().ok()))
    });
    let mut all = Vec::new();
    for net in included.iter().filter(|net| !addresses.iter().any(|address| net.contains(address))) {
        let text = format!("no object has an address in {net}; correct or remove it");
        all.push(Unmatched::new(NETWORK_FIELDS[0], &text));
    }
    let is_in = |nets: &[IpNet], address: &IpAddr| nets.iter().any(|net| net.contains(address));
    let mut left =
        addresses.iter().filter(|address| included.is_empty() || is_in(&included, address)).peekable();
    if left.peek().is_some() && left.all(|address| is_in(&excluded, address)) {
        all.push(Unmatched::new(NETWORK_FIELDS[1], "excludes every address; correct or remove it"));
    }
    all
}

/// Describes the filters that match none of the publisher's zones.
pub(super) fn in_account(settings: &PublisherSettings, zones: &[Zone]) -> Vec<String> {
    let (spec, mut all) = (&settings.spec, Vec::new());
    for id in spec.zone_ids.iter().filter(|id| zones.iter().all(|zone| zone.id != **id)) {
        all.push(format!("spec.zoneIDs: {id:?} is none of the publisher's zones; correct or remove it"));
    }
    for (field, domains) in [("domains", &spec.domains), ("excludeDomains", &spec.exclude_domains)] {
        for domain in domains {
            let name = canonical(domain.trim_matches('.'));
            if !zones.iter().any(|zone| is_below(&name, &zone.name) || is_below(&zone.name, &name)) {
                all.push(format!(
                    "spec.{field}: {domain:?} is in none of the publisher's zones; correct or remove it"
                ));
            }
        }
    }
    all
}
