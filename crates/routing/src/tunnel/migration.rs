//! Explains where the desired rules route requests differently from live rules that STRRL's ingress controller
//! wrote for the same manifests. `kflare plan` shows the explanations.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::names::PATH_MATCH;
use model::RouteKey;
use model::limits::NAMES_SHOWN;
use model::path::{PathKind, matches_all};
use serde_json::Value;

use super::live::LiveRule;
use crate::tunnel::rule::{Source, TunnelRule};
use crate::types::{Exposed, Exposure, KnownRules, NOT_FOUND};

/// A change in routing that needs no change to a manifest, with the way to keep the old behaviour.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RoutingChange {
    /// A regular expression is now anchored.
    #[error(
        "path {path:?} of host {host:?} now matches only at the start of the request path; to match anywhere as before, set annotation {PATH_MATCH} to \"anywhere\""
    )]
    Anchored {
        /// The host of the rule.
        host: String,
        /// The live expression.
        path: String,
    },
    /// A prefix that was searched for as a regular expression now has its Kubernetes meaning.
    #[error(
        "path {path:?} of host {host:?} now matches only as its pathType says; to match anywhere as before, use pathType ImplementationSpecific and set annotation {PATH_MATCH} to \"anywhere\""
    )]
    Literal {
        /// The host of the rule.
        host: String,
        /// The live expression.
        path: String,
    },
    /// The percent escapes of a path are now decoded.
    #[error(
        "path {path:?} of host {host:?} now gets its requests, because its percent escapes are decoded; to match a literal \"%\", write \"%25\""
    )]
    Decoded {
        /// The host of the rule.
        host: String,
        /// The decoded path.
        path: String,
    },
    /// The tunnel's last rule no longer serves the hosts of other namespaces.
    #[error(
        "the default backend no longer gets the unmatched paths of other namespaces' hosts ({0}), which now return 404; to serve them, add spec.defaultBackend to their Ingresses"
    )]
    DefaultPerNamespace(String),
}

/// Returns the changes from the `live` to the `wanted` rules of a tunnel, each with the Ingress that it concerns.
/// `edited` has the rules of the manifests that are replaced, whose changes are the user's own.
pub fn routing_changes(
    all: &[Arc<Exposed>],
    live: &[Value],
    wanted: &[TunnelRule],
    edited: &KnownRules,
) -> Vec<(RouteKey, RoutingChange)> {
    let live: Vec<LiveRule<'_>> = live.iter().map(LiveRule::read).collect();
    let services: BTreeMap<_, _> = live.iter().map(|rule| ((rule.host, rule.path), rule.service)).collect();
    let places: BTreeSet<_> =
        wanted.iter().map(|rule| (rule.host.as_deref(), rule.path.as_deref())).collect();
    let mut changes = Vec::new();
    for one in all {
        for exposure in one.served() {
            let host = exposure.host.as_deref();
            let is_replaced = |former: &&String| {
                let place = (host, Some(former.as_str()));
                let rule = || (exposure.host.clone(), Some(String::clone(former)), exposure.service.clone());
                services.get(&place) == Some(&exposure.service.as_str())
                    && !places.contains(&place)
                    && !edited.contains_key(&rule())
            };
            let change =
                exposure.former.iter().find(is_replaced).and_then(|former| of_path(exposure, former));
            changes.extend(change.map(|change| (one.route.key.clone(), change)));
        }
    }
    changes.extend(of_last_rule(&live, wanted));
    changes
}

fn of_path(exposure: &Exposure, former: &str) -> Option<RoutingChange> {
    // STRRL's ingress controller sent every path unchanged, so an anchor is kflare's.
    if former.starts_with('^')
        || exposure.expression.is_none()
        || matches_all(Some(former)) && matches_all(exposure.expression.as_deref())
    {
        return None;
    }
    let (host, path) = (exposure.host.clone().unwrap_or_default(), exposure.path.text.clone());
    Some(match exposure.path.kind {
        _ if former.contains('%') && !path.contains('%') => RoutingChange::Decoded { host, path },
        PathKind::Expression => RoutingChange::Anchored { host, path },
        _ => RoutingChange::Literal { host, path: former.to_owned() },
    })
}

fn of_last_rule(live: &[LiveRule<'_>], wanted: &[TunnelRule]) -> Option<(RouteKey, RoutingChange)> {
    let (before, after) = (live.last().filter(|rule| rule.is_last())?.service, wanted.last()?);
    if before != after.service {
        return None;
    }
    let Source::Last(Some(route)) = &after.source else { return None };
    let mut open: BTreeSet<&str> = live.iter().filter_map(|rule| rule.host).collect();
    let is_closing = |rule: &&LiveRule<'_>| matches_all(rule.path) && rule.service != before;
    for host in live.iter().filter(is_closing).filter_map(|rule| rule.host) {
        open.remove(host);
    }
    let guards = wanted.iter().filter(|rule| rule.source == Source::Guard && rule.service == NOT_FOUND);
    let closed = guards.filter_map(|rule| rule.host.as_deref()).filter(|host| open.contains(host));
    let closed: Vec<&str> = closed.collect();
    let more = if closed.len() > NAMES_SHOWN { " and more" } else { "" };
    let shown = closed.chunks(NAMES_SHOWN).next()?.join(", ");
    Some((route.clone(), RoutingChange::DefaultPerNamespace(format!("{shown}{more}"))))
}
