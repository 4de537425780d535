//! Reads the rules of a live tunnel configuration.

use serde_json::Value;

use crate::routing::model::{Exposure, UNAVAILABLE, matches_all};

/// A rule of the live configuration.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LiveRule<'a> {
    pub(crate) host: Option<&'a str>,
    pub(crate) path: Option<&'a str>,
    pub(crate) service: &'a str,
    pub(crate) origin: Option<&'a Value>,
    pub(crate) json: &'a Value,
}

impl<'a> LiveRule<'a> {
    pub(crate) fn read(json: &'a Value) -> Self {
        let text = |name| json.get(name).and_then(Value::as_str).filter(|text| !text.is_empty());
        let is_set = |origin: &&Value| origin.as_object().is_some_and(|settings| !settings.is_empty());
        Self {
            host: text("hostname"),
            path: text("path"),
            service: text("service").unwrap_or_default(),
            origin: json.get("originRequest").filter(is_set),
            json,
        }
    }

    pub(crate) fn url(&self) -> Option<Url> {
        Some((self.host?.to_owned(), self.path.map(str::to_owned)))
    }

    /// Whether cloudflared requires an Access token.
    pub(crate) fn has_check(&self) -> bool {
        self.json["originRequest"]["access"]["required"] == true
    }

    pub(crate) const fn is_last(&self) -> bool {
        self.host.is_none() && self.path.is_none()
    }

    /// Whether the rule matches the exposure's host and path, either as kflare writes them or as an earlier controller
    /// did. STRRL's ingress controller omitted the path for schemes that it did not know.
    pub(crate) fn is_of(&self, exposure: &Exposure) -> bool {
        let own = exposure.expression.as_deref();
        let is_same_path = || match self.path {
            Some(path) => Some(path) == own || exposure.former.iter().any(|former| former == path),
            None => matches_all(own),
        };
        self.host == exposure.host.as_deref() && is_same_path()
    }

    /// Whether the rule has exactly the host and path expression that kflare writes for the exposure.
    pub(crate) fn is_by(&self, exposure: &Exposure) -> bool {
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
