//! Warns of the annotations on a published Gateway's routes that kflare reads only on the Gateway, or not at all.

use std::collections::BTreeMap;

use kinds::json::items;
use kinds::names::{self, gateway};
use kinds::{Reason, Resource};
use model::finding::Scope;
use model::listed;

use super::{filter, publish};
use crate::source::interface::Inputs;
use crate::source::{annotations, restriction};
use crate::types::notice::Severity::Advisory;
use crate::types::{Notice, key as keys, protection};

/// The annotations that work on the route of a published Gateway. Any edit of a route causes a reconcile.
const READ_ON_ROUTES: [&str; 6] = [
    keys::DISABLE_DNS_MANAGEMENT,
    names::ACCESS,
    names::LOGIN,
    names::PUBLIC,
    names::ALLOWED_NAMESPACES,
    names::RECONCILE_AT,
];

/// The annotations of all kinds that also work on a Gateway.
const POLICIES: [&str; 5] = [
    names::PAUSED,
    names::MANAGEMENT_POLICY,
    names::ADOPTION_POLICY,
    names::TAKE_FROM,
    names::DELETION_POLICY,
];

/// Returns one Warning for each such annotation, which names its routes.
pub(super) fn without_effect(gateway: &Resource, inputs: &Inputs<'_>) -> Vec<Notice> {
    let [_, selector] = filter::of(gateway).unwrap_or_default();
    let is_filtered_by = |key: &str| {
        items(&selector, "matchExpressions").iter().any(|requirement| requirement["key"] == key)
            || inputs.topology.publishers.read_annotation(key)
    };
    let mut routes_by_warning: BTreeMap<(String, Reason), Vec<String>> = BTreeMap::new();
    for route in inputs.children.of(gateway.key()) {
        let mut warnings = Vec::new();
        for (key, value) in &route.metadata.annotations {
            if annotations::is_relevant(key) && !is_filtered_by(key) {
                warnings.extend(warning(gateway, key, value));
            }
        }
        if warnings.is_empty() || publish::hosts(&route, gateway, inputs.topology).is_empty() {
            continue;
        }
        for warning in warnings {
            routes_by_warning.entry(warning).or_default().push(route.key().to_string());
        }
    }
    let notice = |((text, reason), routes): ((String, Reason), Vec<String>)| {
        Notice::of_source(Advisory, reason, Scope::All, format!("HTTPRoute {}: {text}", listed(&routes)))
    };
    routes_by_warning.into_iter().map(notice).collect()
}

fn warning(gateway: &Resource, written: &str, value: &str) -> Option<(String, Reason)> {
    if written == restriction::ADDED {
        return None;
    }
    if written.starts_with(protection::WARNING) {
        return Some((value.to_owned(), Reason::UnknownAnnotation));
    }
    if written.starts_with(protection::IGNORED) {
        return Some((value.to_owned(), Reason::AnnotationNotEnforced));
    }
    let mut known = annotations::known().chain(gateway::ANNOTATIONS.iter().copied());
    let Some(key) = known.find(|key| *key == keys::canonical(written)) else {
        let unknown = annotations::unknown(written, gateway::ANNOTATIONS)?;
        return Some((unknown.to_string(), Reason::UnknownAnnotation));
    };
    if READ_ON_ROUTES.contains(&key) || keys::forms(&gateway.metadata, key).any(|(_, own)| own == value) {
        return None;
    }
    let text = if works_on_gateway(key) {
        format!(
            "annotation {written} has no effect on the route of a published Gateway; set it on Gateway {}, where it applies to \
             all hosts",
            gateway.key()
        )
    } else {
        format!("annotation {written} has no effect on a published Gateway or its routes")
    };
    Some((text, Reason::AnnotationNotEnforced))
}

fn works_on_gateway(key: &str) -> bool {
    POLICIES.contains(&key)
        || gateway::ANNOTATIONS.contains(&key)
        || (keys::is_annotation(key) && key != names::PATH_MATCH)
}
