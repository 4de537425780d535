//! One rule of a tunnel, and where it comes from.

use std::collections::BTreeSet;
use std::fmt;

use model::RouteKey;
use serde_json::{Map, Value, json};

use crate::types::Notice;

/// One ingress rule of a tunnel configuration.
#[derive(Clone, Debug, PartialEq)]
pub struct TunnelRule {
    /// The host. `None` matches every host.
    pub host: Option<String>,
    /// The regular expression that is searched for in the request path. `None` matches every path.
    pub path: Option<String>,
    /// An origin URL or an `http_status:` response.
    pub service: String,
    /// The `originRequest` settings, if any.
    pub origin: Option<Value>,
    /// The reason why the rule is in the list.
    pub source: Source,
    /// Whether it requires an Access token, or is closed because it cannot.
    pub is_protected: bool,
    pub(super) kept: Option<Value>,
}

/// The reason why a rule is in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// This route declares it.
    Declared(RouteKey),
    /// It is a live rule that is kept because this route is held or its replacement is not reachable yet.
    Kept(RouteKey),
    /// It stops unmatched paths of a host from falling through to a wildcard, a hostless rule or the last rule. With
    /// a path, it rejects `..` segments.
    Guard,
    /// It is the catch-all rule, with the route whose default backend it serves, if any.
    Last(Option<RouteKey>),
}

/// The desired rules of a tunnel, and the notices that resulted from assembling them.
#[derive(Clone, Debug, PartialEq)]
pub struct Assembled {
    /// The rules in match order. The last one is the catch-all rule.
    pub rules: Vec<TunnelRule>,
    /// The notices, each with the route that it concerns.
    pub notices: Vec<(RouteKey, Notice)>,
    /// The hosts of rules that are kept for a held route or a handover.
    pub kept_hosts: BTreeSet<String>,
    /// The routes that have nothing to serve.
    pub(crate) empty: BTreeSet<RouteKey>,
}

impl Assembled {
    /// Returns the routes that got no rule at all, because all their rules are skipped, older routes hold all
    /// their hosts and paths, or the tunnel has no room.
    #[must_use]
    pub fn outdone(&self) -> BTreeSet<RouteKey> {
        let standing: BTreeSet<&RouteKey> = self.rules.iter().filter_map(TunnelRule::route).collect();
        let reported = self.notices.iter().map(|(key, _)| key).chain(&self.empty);
        reported.filter(|key| !standing.contains(key)).cloned().collect()
    }
}

impl TunnelRule {
    /// The route that the rule exists for, if any.
    #[must_use]
    pub const fn route(&self) -> Option<&RouteKey> {
        match &self.source {
            Source::Declared(key) | Source::Kept(key) | Source::Last(Some(key)) => Some(key),
            Source::Guard | Source::Last(None) => None,
        }
    }

    /// The rule as JSON for the configuration. A kept rule is returned unchanged, including any unknown fields.
    #[must_use]
    pub fn to_json(&self) -> Value {
        if let Some(kept) = &self.kept {
            return kept.clone();
        }
        let mut rule = Map::new();
        let texts = [("hostname", &self.host), ("path", &self.path)];
        rule.extend(
            texts.iter().filter_map(|(name, text)| Some(((*name).to_owned(), json!(text.as_ref()?)))),
        );
        rule.insert("service".to_owned(), json!(self.service));
        rule.extend(self.origin.iter().map(|origin| ("originRequest".to_owned(), origin.clone())));
        Value::Object(rule)
    }
}

impl fmt::Display for TunnelRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (host, path) = (self.host.as_deref().unwrap_or("*"), self.path.as_deref().unwrap_or(""));
        write!(f, "{host} {path} -> {}", self.service)?;
        if let Some(origin) = &self.origin {
            write!(f, " {origin}")?;
        }
        match &self.source {
            Source::Declared(key) | Source::Last(Some(key)) => write!(f, " ({key})"),
            Source::Kept(key) => write!(f, " (kept for {key})"),
            Source::Guard => write!(f, " (guard)"),
            Source::Last(None) => write!(f, " (last)"),
        }
    }
}
