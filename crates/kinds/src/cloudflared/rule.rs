//! Reads one rule of a tunnel, without validating it.

use serde_json::Value;

use super::service::{fixed_status, forwards};
use crate::json::{as_text, items, text};

/// A rule in the form in which Cloudflare stores it. An empty field counts as absent, as it does for cloudflared.
#[derive(Clone, Copy, Debug)]
pub struct LiveRule<'a> {
    /// The hostname as it is written, which may be a wildcard.
    pub host: Option<&'a str>,
    /// The path expression.
    pub path: Option<&'a str>,
    /// An origin or one of cloudflared's built-in services.
    pub service: &'a str,
    /// The `originRequest` settings.
    pub origin: Option<&'a Value>,
    /// The whole rule.
    pub json: &'a Value,
}

impl<'a> LiveRule<'a> {
    /// Reads an item of a configuration's `ingress`.
    #[must_use]
    pub fn read(json: &'a Value) -> Self {
        let field = |name| Some(text(json, name)).filter(|value| !value.is_empty());
        let is_set = |origin: &&Value| origin.as_object().is_some_and(|settings| !settings.is_empty());
        Self {
            host: field("hostname"),
            path: field("path"),
            service: text(json, "service"),
            origin: json.get("originRequest").filter(is_set),
            json,
        }
    }

    /// The host and the path expression, if the rule has a host.
    #[must_use]
    pub fn url(&self) -> Option<(String, Option<String>)> {
        Some((self.host?.to_owned(), self.path.map(str::to_owned)))
    }

    /// Whether it has neither a host nor a path, like the last rule of a tunnel.
    #[must_use]
    pub const fn is_last(&self) -> bool {
        self.host.is_none() && self.path.is_none()
    }

    /// Whether its hostname matches this host, or every host of this wildcard.
    #[must_use]
    pub fn covers_host(&self, host: &str) -> bool {
        self.host
            .is_none_or(|name| name == host || name.strip_prefix('*').is_some_and(|end| host.ends_with(end)))
    }

    /// The status with which cloudflared answers by itself, if it does.
    #[must_use]
    pub fn status(&self) -> Option<&'a str> {
        fixed_status(self.service)
    }

    /// Whether it passes requests on.
    #[must_use]
    pub fn forwards(&self) -> bool {
        forwards(self.service)
    }

    /// Whether cloudflared requires an Access token.
    #[must_use]
    pub fn has_check(&self) -> bool {
        self.origin.and_then(RequiredToken::of).is_some()
    }

    /// Whether it passes requests on without a token.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.forwards() && !self.has_check()
    }
}

/// The Access token that cloudflared requires of a rule's requests.
#[derive(Clone, Copy, Debug)]
pub struct RequiredToken<'a>(&'a Value);

impl<'a> RequiredToken<'a> {
    /// Reads the `originRequest` of a rule. Never pass that of the whole tunnel, whose `access` cloudflared ignores.
    #[must_use]
    pub fn of(origin: &'a Value) -> Option<Self> {
        origin.get("access").filter(|access| access["required"] == true).map(Self)
    }

    /// The team that must have issued it.
    #[must_use]
    pub fn team(self) -> &'a str {
        text(self.0, "teamName")
    }

    /// The audiences of which it must have one.
    pub fn audiences(self) -> impl Iterator<Item = &'a str> {
        items(self.0, "audTag").iter().map(as_text)
    }
}
