//! Relates the rules of a live tunnel configuration to routes and Services.

pub(crate) use kinds::cloudflared::LiveRule;
use model::path::matches_all;

use crate::types::{Exposure, UNAVAILABLE};

/// Compares a live rule with a route's paths.
pub(crate) trait RuleOfPath {
    /// Whether the rule matches the exposure's host and path, either as kflare writes them or as an earlier controller
    /// did. STRRL's ingress controller omitted the path for schemes that it did not know.
    fn is_of(&self, exposure: &Exposure) -> bool;

    /// Whether the rule has exactly the host and path expression that kflare writes for the exposure.
    fn is_by(&self, exposure: &Exposure) -> bool;
}

impl RuleOfPath for LiveRule<'_> {
    fn is_of(&self, exposure: &Exposure) -> bool {
        let own = exposure.expression.as_deref();
        let is_same_path = || match self.path {
            Some(path) => Some(path) == own || exposure.former.iter().any(|former| former == path),
            None => matches_all(own),
        };
        self.host == exposure.host.as_deref() && is_same_path()
    }

    fn is_by(&self, exposure: &Exposure) -> bool {
        self.host == exposure.host.as_deref() && self.path == exposure.expression.as_deref()
    }
}

/// The destination of a rule.
pub(super) enum Target<'a> {
    Namespace(&'a str),
    Name(&'a str),
    Nowhere503,
    Other,
}

pub(super) fn target<'a>(service: &'a str, cluster_domain: &str) -> Target<'a> {
    if service == UNAVAILABLE {
        return Target::Nowhere503;
    }
    let Some((_, rest)) = service.split_once("://") else { return Target::Other };
    let host = rest.split(['/', ':']).next().unwrap_or_default();
    let inside = host.strip_suffix(cluster_domain).and_then(|host| host.strip_suffix(".svc."));
    match inside.and_then(|host| host.rsplit_once('.')) {
        Some((_, namespace)) => Target::Namespace(namespace),
        None => Target::Name(host),
    }
}

/// The namespace of the Service that a rule leads to, if it is in the cluster.
pub(crate) fn namespace_of<'a>(service: &'a str, cluster_domain: &str) -> Option<&'a str> {
    let Target::Namespace(namespace) = target(service, cluster_domain) else { return None };
    Some(namespace)
}

/// The host and path expression that a rule matches.
pub type Url = (String, Option<String>);
