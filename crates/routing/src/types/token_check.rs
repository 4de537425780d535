//! Who may enter a path, and how its rule checks that.

use std::collections::{BTreeMap, BTreeSet};

use model::RouteKey;
use model::path::Path;
use serde::Serialize;

use super::login::LoginRequest;
use super::notice::Notice;

/// The `originRequest.access` setting of a tunnel rule.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TokenCheck {
    pub(super) required: bool,
    pub(super) team_name: String,
    pub(super) aud_tag: [String; 1],
}

impl TokenCheck {
    pub(crate) const fn audience(&self) -> &String {
        &self.aud_tag[0]
    }
}

/// Requests that Access admits without the token that their route requires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) host: String,
    pub(crate) path: Path,
    pub(crate) notice: Notice,
    /// Replaces `notice` if another route serves the path itself, but nothing below it.
    pub(crate) notice_below: Option<Notice>,
}

/// What the assembly of rules needs to know about a route that is protected, or publishes a protected HTTPRoute.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Access {
    /// The check that a forwarding rule must have, by host. The key `None` stands for all others, and the value `None`
    /// forbids forwarding.
    pub(crate) checks: BTreeMap<Option<String>, Option<TokenCheck>>,
    /// The namespace of the route's application. For an HTTPRoute, that can be its Gateway's.
    pub(crate) namespace: Option<String>,
    /// Whether the application is about to become usable, so that closing a new host would only waste a write.
    pub(crate) is_awaited: bool,
    /// The protected paths of a published Gateway by host, including hosts that it does not publish.
    pub(crate) paths: BTreeMap<String, BTreeSet<Path>>,
    /// The Warnings for the HTTPRoutes of a published Gateway.
    pub(crate) notices: Vec<(RouteKey, Notice)>,
    /// What cloudflared refuses, unless a rule of another route serves it.
    pub(crate) refusals: Vec<Refusal>,
    /// The logins that it asks for, or that the HTTPRoutes of a published Gateway ask for.
    pub(crate) logins: Vec<LoginRequest>,
    /// Whether one of those does not exist yet.
    pub(crate) lacks_login: bool,
}
