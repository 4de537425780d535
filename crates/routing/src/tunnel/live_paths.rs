//! Says for which namespace a tunnel serves each path, for `--host-ownership=routes`.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::dot_segments;
use super::live::{LiveRule, RuleOfPath, namespace_of};
use super::rule::{Source, TunnelRule};
use crate::types::{Exposed, Exposure, NOT_FOUND};

/// A path that a tunnel serves for a namespace.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LivePath {
    pub(crate) host: String,
    pub(crate) namespace: String,
    pub(crate) expression: Option<String>,
}

impl LivePath {
    pub(crate) fn new(host: &str, namespace: &str, expression: Option<&str>) -> Self {
        Self {
            host: host.to_owned(),
            namespace: namespace.to_owned(),
            expression: expression.map(str::to_owned),
        }
    }
}

/// Attributes the rules that this process has found in a tunnel to `all` routes.
pub(crate) fn of_live_rules<'e>(
    live: &[Value],
    all: impl Iterator<Item = &'e Exposed>,
    cluster_domain: &str,
) -> BTreeSet<LivePath> {
    let mut declared: BTreeMap<&str, Vec<(&Exposed, &Exposure)>> = BTreeMap::new();
    for route in all {
        for path in route.named() {
            declared.entry(path.host.as_deref().unwrap_or_default()).or_default().push((route, path));
        }
    }
    let mut found = BTreeSet::new();
    for rule in live.iter().map(LiveRule::read) {
        let Some(host) = rule.host else { continue };
        if rule.service == NOT_FOUND || dot_segments::is_guard(&rule) {
            continue;
        }
        let namespace = namespace_of(rule.service, cluster_domain);
        found.extend(namespace.map(|namespace| LivePath::new(host, namespace, rule.path)));
        // An ExternalName Service or a fixed status names no namespace, and an earlier controller may have written another expression.
        let may_be_its = |(route, path): &&(&Exposed, &Exposure)| {
            let is_its_backend = path.service == rule.service
                || namespace.is_none_or(|name| route.route.key.namespace == name);
            rule.is_of(path) && is_its_backend
        };
        let candidates = declared.get(host).into_iter().flatten().filter(may_be_its);
        if let Some((route, path)) =
            candidates.min_by_key(|(route, path)| (path.service != rule.service, &route.route))
        {
            found.insert(LivePath::new(host, &route.route.key.namespace, path.expression.as_deref()));
        }
    }
    found
}

/// Returns the path of a rule that is in sync.
pub(crate) fn of_rule(rule: &TunnelRule, cluster_domain: &str) -> Option<LivePath> {
    let namespace = match &rule.source {
        // The route of a kept rule may only stand for those of another cluster.
        Source::Kept(route) => namespace_of(&rule.service, cluster_domain).unwrap_or(&route.namespace),
        Source::Declared(route) => &route.namespace,
        Source::Guard | Source::Last(_) => return None,
    };
    Some(LivePath::new(rule.host.as_deref()?, namespace, rule.path.as_deref()))
}
