//! A parsed and authenticated Cloudflare API request ([`Call`]), and its dispatch to the endpoint's handler.
//!
//! Handlers read only this type, never the raw HTTP request.

use std::sync::Arc;

use bytes::Bytes;
use jiff::Timestamp;
use serde_json::Value;

use super::envelope::{ApiErrors, Reply};
use super::gateway::Gateway;
use super::products;
use super::query::Query;
use super::route::{Endpoint, Routed};
use super::state::{OUT_OF_BAND, World};
use super::token::{Permission, Scope, Token, TokenKind};

/// The request headers that handlers can read. Credentials are not among them.
pub(super) const PRODUCT_HEADERS: [&str; 3] = ["cf-r2-jurisdiction", "cf-r2-storage-class", "user-agent"];

/// Who asks.
#[derive(Clone, Debug)]
pub(super) struct Actor {
    /// The token's id, or [`OUT_OF_BAND`].
    pub(super) id: Arc<str>,
    /// Absent for changes behind the API's back, which may do everything.
    pub(super) token: Option<Arc<Token>>,
    /// When the token was made: new tokens are refused for a while where the switches say so.
    pub(super) since: Timestamp,
}

impl Actor {
    pub(super) fn out_of_band() -> Self {
        Self { id: OUT_OF_BAND.into(), token: None, since: Timestamp::MIN }
    }

    pub(super) fn grants(&self, permission: Permission) -> bool {
        self.token.as_ref().is_none_or(|token| token.grants(permission))
    }

    pub(super) fn sees_zone(&self, account_id: &str, zone_id: &str) -> bool {
        self.sees_account(account_id) && self.token.as_ref().is_none_or(|token| token.zones.holds(zone_id))
    }

    pub(super) fn sees_account(&self, account_id: &str) -> bool {
        self.token.as_ref().is_none_or(|token| token.reaches_account(account_id))
    }

    /// A token that is for single zones cannot make new ones.
    pub(super) fn may_add_zones(&self, account_id: &str) -> bool {
        self.sees_account(account_id) && self.token.as_ref().is_none_or(|token| token.zones == Scope::All)
    }

    /// The user whose token it is; none for account-owned tokens.
    pub(super) fn user(&self) -> Option<&str> {
        match self.token.as_deref().map(|token| &token.kind) {
            Some(TokenKind::User { user }) => Some(user),
            _ => None,
        }
    }

    /// Whose rate limit it is: a user's tokens share one, an account-owned token has its own.
    pub(super) fn limit_subject(&self) -> String {
        self.user().map_or_else(|| format!("token {}", self.id), |user| format!("user {user}"))
    }

    pub(super) fn require(&self, permission: Permission) -> Result<(), ApiErrors> {
        if self.grants(permission) { Ok(()) } else { Err(Gateway::NoPermission.into()) }
    }
}

/// A request that was routed and authenticated.
#[derive(Clone, Debug)]
pub(super) struct Call {
    pub(super) actor: Actor,
    pub(super) routed: Routed,
    pub(super) query: Query,
    /// The value of `Content-Type`, empty without one.
    pub(super) content_type: String,
    /// The headers in [`PRODUCT_HEADERS`] that the request has.
    pub(super) headers: Vec<(&'static str, String)>,
    pub(super) body: Bytes,
}

impl Call {
    /// The id at this place of the route; rows and their handlers agree on the number.
    pub(super) fn id(&self, place: usize) -> &str {
        self.routed.ids.get(place).map_or("", String::as_str)
    }

    /// The value of one of [`PRODUCT_HEADERS`].
    pub(super) fn header(&self, name: &str) -> Option<&str> {
        self.headers.iter().find(|(header, _)| *header == name).map(|(_, value)| value.as_str())
    }

    pub(super) fn json(&self) -> Result<Value, ApiErrors> {
        if self.body.is_empty() {
            return Ok(Value::Null);
        }
        serde_json::from_slice(&self.body).map_err(|_| Gateway::MalformedJson.into())
    }

    /// The collection that the request is about: `zones/…/dns_records` for a record, a batch or the list.
    pub(super) fn collection(&self) -> String {
        let mut ids = self.routed.ids.iter();
        let mut path: Vec<&str> = Vec::new();
        let mut last = "";
        for word in self.routed.row.template.split('/').skip(1) {
            last = word;
            if path.last() == Some(&"rulesets") {
                // Rules are written by ruleset ID and read by phase, so a zone's rulesets are one collection.
                return path.join("/");
            }
            path.push(if word.starts_with('{') { ids.next().map_or("", String::as_str) } else { word });
        }
        if last.starts_with('{') || matches!(last, "batch" | "import") {
            path.pop();
        }
        path.join("/")
    }

    /// True for a read of a whole collection (or of a thing that there is one of).
    pub(super) fn is_list(&self) -> bool {
        !self.is_write() && !self.routed.row.template.ends_with('}')
    }

    pub(super) fn is_write(&self) -> bool {
        crate::request_log::is_write(self.routed.row.method, self.routed.row.template)
    }
}

/// Carries out one call.
pub(super) fn perform(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    match call.routed.row.endpoint {
        Endpoint::Product(handler) => products::perform(world, now, call, handler),
        Endpoint::Core(handler) => handler(world, now, call),
    }
}
