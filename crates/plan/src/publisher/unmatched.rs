//! Finds the filters of a DNSPublisher that name something that does not exist. A typo there publishes nothing.

use std::collections::BTreeSet;

use kinds::Resource;
use kinds::hooks::domain_name::{canonical, is_below};
use kinds::hooks::external_dns::PREFIXES;
use kinds::spelling::nearest;

use super::endpoints::class_of;
use super::settings::Settings;
use super::sources::{KINDS, Namespaces, Sources};
use crate::dns::zone::Zone;
use crate::routing::source::gateway::objects::GATEWAY;
use crate::routing::source::ingress::INGRESS;

/// A setting without an effect.
pub(super) struct Unmatched {
    pub(super) message: String,
    /// Whether it looks like a typo that hides objects, whose records must then stay.
    pub(super) is_typo: bool,
}

impl From<String> for Unmatched {
    fn from(message: String) -> Self {
        Self { message, is_typo: false }
    }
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
        let meant = nearest(name, existing.iter().filter(|it| !names.contains(it)).map(String::as_str));
        let fix = match meant {
            Some(meant) => {
                format!("no record is deleted until you correct or remove it: did you mean {meant:?}?")
            }
            None => "correct or remove it".to_owned(),
        };
        Unmatched { message: format!("spec.{field}: {what} {name:?}; {fix}"), is_typo: meant.is_some() }
    };
    names.iter().filter(|name| !existing.contains(**name)).map(describe).collect()
}

/// Describes the annotations of external-dns on the publisher itself.
pub(super) fn on_publisher(publisher: &Resource) -> impl Iterator<Item = Unmatched> {
    let keys =
        publisher.metadata.annotations.keys().filter(|key| PREFIXES.iter().any(|it| key.starts_with(it)));
    keys.map(|key| {
        format!("annotation {key} has no effect here; set it on each object, or use the spec").into()
    })
}

/// Describes the filters that match nothing in the cluster.
pub(super) fn in_cluster(settings: &Settings, sources: &Sources, namespaces: &Namespaces) -> Vec<Unmatched> {
    let mut all = Vec::from_iter(settings.null_sources.iter().map(|field| {
        format!("spec.sources.{field}: has no value, so nothing of it is published; write `{field}: {{}}`")
            .into()
    }));
    if sources.is_partial {
        return all;
    }
    let namespaces = BTreeSet::from_iter(namespaces.keys().cloned());
    all.extend(missing("namespaces", "there is no Namespace", &settings.spec.namespaces, &namespaces));
    for (watched, filters) in &settings.sources {
        let kind = KINDS.iter().find(|kind| kind.watched.kind == watched.kind);
        let field =
            |name| format!("sources.{}.{name}", kind.and_then(|it| it.sources_field).unwrap_or_default());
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
            let classes: BTreeSet<_> =
                sources.all(INGRESS.kind).filter_map(|it| class_of(&it).map(str::to_owned)).collect();
            // Before the first Ingress, nothing tells a typo from a class that is yet to be used.
            let names = filters.class_names.iter().filter(|_| !classes.is_empty());
            all.extend(missing(&field("classNames"), "no Ingress has the class", names, &classes));
        }
    }
    all
}

/// Describes the filters that match none of the publisher's zones.
pub(super) fn in_account(settings: &Settings, zones: &[Zone]) -> Vec<String> {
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
