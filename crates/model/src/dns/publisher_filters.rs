//! Parses the filters of one source of a DNSPublisher. A published Gateway follows them too.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use ipnet::IpNet;
use kinds::hooks::external_dns::PREFIXES;
use kinds::json::items;
use kinds::names::{DELETION_POLICY, FILTERS_APPLIED};
use kinds::{Key, Resource};
use serde::Deserialize;
use serde_json::Value;

use crate::namespace_lists::selects;
use crate::selector;

/// A selector in kubectl's syntax.
#[derive(Debug, Default, PartialEq, Deserialize)]
#[serde(try_from = "String")]
struct Selector(Value);

impl TryFrom<String> for Selector {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        selector::parse(&text).map(Self)
    }
}

/// The filters of one source.
#[derive(Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
pub struct Filters {
    label_filter: Selector,
    annotation_filter: Selector,
    pub gateway_name: Option<String>,
    pub gateway_namespace: Option<String>,
    gateway_label_filter: Selector,
    pub class_names: BTreeSet<String>,
    #[serde(rename = "ignoreTLS")]
    pub ignore_tls: bool,
}

impl Filters {
    /// Whether an object has the labels and annotations that the filters ask for.
    pub fn selects(&self, object: &Resource) -> bool {
        self.selects_labels(object) && self.selects_annotations(object)
    }

    pub fn selects_labels(&self, object: &Resource) -> bool {
        selects(&self.label_filter.0, &object.metadata.labels)
    }

    pub fn selects_annotations(&self, object: &Resource) -> bool {
        selects(&self.annotation_filter.0, &annotations_with_new_prefix(object))
    }

    pub fn selects_gateway_labels(&self, gateway: &Resource) -> bool {
        selects(&self.gateway_label_filter.0, &gateway.metadata.labels)
    }

    /// Whether objects are selected by this annotation.
    pub fn reads_annotation(&self, key: &str) -> bool {
        items(&self.annotation_filter.0, "matchExpressions")
            .iter()
            .any(|requirement| requirement["key"] == key)
    }

    /// Whether a Gateway has the name and namespace that the filters ask for.
    pub fn names_gateway(&self, gateway: &Key) -> bool {
        self.gateway_name.as_ref().is_none_or(|name| *name == *gateway.name)
            && self.gateway_namespace.as_ref().is_none_or(|namespace| *namespace == *gateway.namespace)
    }

    /// Whether the filters include the routes of a Gateway.
    pub fn selects_gateway(&self, gateway: &Resource) -> bool {
        self.names_gateway(&gateway.key()) && self.selects_gateway_labels(gateway)
    }

    /// Whether any filter is about Gateways.
    pub fn has_gateway_filter(&self) -> bool {
        self.gateway_name.is_some()
            || self.gateway_namespace.is_some()
            || !self.gateway_label_filter.0.is_null()
    }
}

/// Returns true if a filter of this publisher that matches nothing is no typo, and so may delete records: the filters of this
/// generation have been applied before, or the user has confirmed them.
pub fn are_filters_confirmed(publisher: &Resource) -> bool {
    let is_current = |condition: &Value| {
        condition["status"] == "True" && condition["observedGeneration"] == publisher.metadata.generation
    };
    publisher.annotation(DELETION_POLICY) == Some("delete")
        || publisher.condition_of(FILTERS_APPLIED).is_some_and(is_current)
}

/// Returns true unless a target is an IP address outside `nets`, or inside `excluded`.
pub fn allows_target(target: &str, nets: &[IpNet], excluded: &[IpNet]) -> bool {
    let Ok(address) = target.parse::<IpAddr>() else { return true };
    let is_in = |nets: &[IpNet]| nets.iter().any(|net| net.contains(&address));
    (nets.is_empty() || is_in(nets)) && !is_in(excluded)
}

/// Returns the annotations, with a copy of each that has the old prefix under the new one, so that a filter finds both.
fn annotations_with_new_prefix(object: &Resource) -> BTreeMap<String, String> {
    let [new, old] = PREFIXES;
    let mut annotations = object.metadata.annotations.clone();
    for (key, value) in &object.metadata.annotations {
        if let Some(name) = key.strip_prefix(old) {
            annotations.entry(format!("{new}{name}")).or_insert_with(|| value.clone());
        }
    }
    annotations
}

/// The type of the record that points at an IP address or a hostname.
pub fn type_of(target: &str) -> &'static str {
    match target.parse() {
        Ok(IpAddr::V4(_)) => "A",
        Ok(IpAddr::V6(_)) => "AAAA",
        Err(_) => "CNAME",
    }
}
