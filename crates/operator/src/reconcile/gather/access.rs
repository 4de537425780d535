//! Resolves the Cloudflare account ID and API token for a resource, from its CloudflareAccount and the Secret that the
//! account references. The routing reconcilers use this to call Cloudflare on behalf of a resource, such as a Tunnel,
//! that they are not reconciling.

use cf_api::budget::Class;
use cf_api::token::Secret;
use kinds::{Key, Kind, Reason};
use model::access::account_of;
use model::context::usable;
use model::{CredId, Hold, Lookup, Member};
use tokio::time::Instant;

use super::{CacheView, token_place};
use crate::cache::Cache;
use crate::credentials::Credentials;

/// The account and API token for Cloudflare requests.
#[derive(Clone, Debug)]
pub struct Access {
    /// The Cloudflare account ID.
    pub account: String,
    /// Identifies the token without revealing it.
    pub cred: CredId,
    /// The API token.
    pub token: Secret,
    /// Describes the token in error messages.
    pub whose: String,
}

/// The account ID for a resource and the location of its API token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccessSource {
    /// The Cloudflare account ID.
    pub account: String,
    /// The Secret and the key within it.
    pub token: (Key, String),
    name: Key,
}

/// Finds the account ID and token location for a CloudflareAccount or one of its descendants. The error is a message
/// for the user.
pub fn place(cache: &Cache, kind: &'static Kind, key: &Key) -> Result<AccessSource, String> {
    let named = || format!("{} {key}", kind.name);
    let object = match cache.get(kind.name, key) {
        Lookup::Found(object) => object,
        Lookup::Missing => return Err(format!("{} does not exist", named())),
        Lookup::Unknown(why) => return Err(format!("cannot read {}: {why}", named())),
        Lookup::Unread => return Err(format!("{} has not been read yet", named())),
    };
    let mut known = CacheView::new(cache);
    let mut member = Member::new(kind, object, Class::User);
    known.fill(&mut member);
    let of_hold = |hold: Hold| format!("{}: {}", named(), hold.message);
    let account = account_of(&member).map_err(of_hold)?.to_owned();
    let name = member.related.account.found().map(|account| account.key()).unwrap_or_default();
    match token_place(&member) {
        Some(token) => Ok(AccessSource { account, token, name }),
        None => Err(format!("CloudflareAccount {name} has no token Secret: set spec.tokenSecretRef")),
    }
}

/// Reads the token from its Secret, with a request that starts no earlier than `asked`. Returns a `Hold` if there is no
/// usable token.
pub async fn access(place: AccessSource, credentials: &Credentials, asked: Instant) -> Result<Access, Hold> {
    let (key, entry) = &place.token;
    let read = credentials.read(key, asked).await;
    let (credential, found) = credentials.token((key, entry), &place.account, &read).await;
    usable(&credential)?;
    let (cred, token) =
        found.ok_or_else(|| Hold::new(Reason::APIError, "the token Secret has not been read yet"))?;
    let holder = if cred == CredId::of_caller() { cred.to_string() } else { format!("Secret {key}") };
    let whose = format!("the token of CloudflareAccount {} in {holder}", place.name);
    Ok(Access { account: place.account, cred, token, whose })
}
