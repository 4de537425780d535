//! Authentication and authorisation of requests to the simulated Cloudflare API.
//!
//! Reads the credentials from the headers, finds the API token and checks its permissions. The endpoint handlers
//! restrict results to the accounts and zones in the token's scope.

use std::sync::Arc;

use http::HeaderMap;
use http::header::AUTHORIZATION;
use jiff::Timestamp;

use super::call::{Actor, Call};
use super::envelope::{ACCESS_FORBIDDEN, ApiErrors, PageInfo, Reply};
use super::gateway::{BadHeader, Gateway, bad_header};
use super::products;
use super::route::Row;
use super::state::CLIENT_HEADER;
use super::state::{Credential, World, digest_of};
use super::switches::VerifyInactive;
use super::token::{TokenKind, TokenStatus};
use super::zone::is_younger;

/// The key under which a secret's credential is stored.
pub(super) fn key_of(secret: &str) -> String {
    digest_of(&[b"secret", secret.as_bytes()])
}

/// The bearer token of a request.
fn bearer(headers: &HeaderMap) -> Result<&str, ApiErrors> {
    let Some(value) = headers.get(AUTHORIZATION) else {
        let email = headers.get("x-auth-email").map(|email| email.to_str().unwrap_or(""));
        return Err(match (email, headers.contains_key("x-auth-key")) {
            (None, false) => Gateway::NoCredentials.into(),
            (Some(email), _) if !email.contains('@') => bad_header(BadHeader::Email),
            // There are no global keys in this world, so no key can be right.
            _ => bad_header(BadHeader::Key),
        });
    };
    let token = value.to_str().ok().and_then(|text| text.strip_prefix("Bearer "));
    let is_token = |token: &&str| {
        !token.is_empty() && token.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
    };
    token.filter(is_token).ok_or_else(|| bad_header(BadHeader::Authorization))
}

fn credential<'a>(world: &'a World, headers: &HeaderMap) -> Option<&'a Credential> {
    bearer(headers).ok().and_then(|secret| world.credentials.get(&key_of(secret)))
}

/// The id of the token of a request, for the log; empty when it is unknown. The name of its client follows an `@`.
pub(super) fn who(world: &World, headers: &HeaderMap) -> String {
    let token = credential(world, headers).map_or_else(String::new, |credential| credential.id.to_string());
    match headers.get(CLIENT_HEADER).and_then(|it| it.to_str().ok()) {
        Some(client) => format!("{token}@{client}"),
        None => token,
    }
}

/// Whose rate limit a request counts against, for the log; empty when nobody is known to ask.
pub(super) fn subject(world: &World, headers: &HeaderMap) -> String {
    credential(world, headers).map_or_else(String::new, |credential| actor_of(credential).limit_subject())
}

/// Finds who asks, or refuses like the gateway does. `row` is absent for requests without a route.
pub(super) fn authenticate(
    world: &World,
    now: Timestamp,
    headers: &HeaderMap,
    row: Option<&Row>,
) -> Result<Actor, ApiErrors> {
    let verifies = row.is_some_and(Row::verifies_token);
    if verifies
        && row.is_some_and(|row| row.template.starts_with("/accounts/"))
        && !headers.contains_key(AUTHORIZATION)
    {
        return Err(Gateway::NoAccountToken.into());
    }
    let secret = bearer(headers)?;
    if row.is_some_and(|row| row.template == products::ASSET_UPLOAD) {
        return Ok(products::asset_uploader(world, secret).ok_or(Gateway::UnknownToken)?);
    }
    let unknown = || if verifies { Gateway::InvalidToken } else { Gateway::UnknownToken };
    let credential = world.credentials.get(&key_of(secret)).ok_or_else(unknown)?;
    let tells = verifies && world.switches.verify_inactive == VerifyInactive::TellStatus;
    if !tells && !credential.token.is_usable_at(now) {
        let is_expired = credential.token.status_at(now) == TokenStatus::Expired;
        return Err(if is_expired && !verifies { Gateway::ExpiredToken } else { unknown() }.into());
    }
    // Verifying a token ignores its address filter.
    if !verifies && super::token_calls::denies_every_address(credential) {
        return Err(Gateway::Unauthorized.into());
    }
    let actor = actor_of(credential);
    Ok(match headers.get(CLIENT_HEADER).and_then(|it| it.to_str().ok()).filter(|_| !verifies) {
        Some(client) => Actor { id: format!("{}@{client}", actor.id).into(), ..actor },
        None => actor,
    })
}

pub(super) fn actor_of(credential: &Credential) -> Actor {
    Actor {
        id: credential.id.clone(),
        token: Some(Arc::new(credential.token.clone())),
        since: credential.issued_on,
    }
}

/// Refuses what the token may not do, wherever it would do it.
pub(super) fn authorise(world: &World, now: Timestamp, actor: &Actor, row: &Row) -> Result<(), ApiErrors> {
    // Cloudflare API: short-lived 403/10000 just after a token is created.
    let verifies = row.verifies_token();
    if !verifies && is_younger(actor.since, now, world.switches.lag.access_after_create, actor) {
        return Err(Gateway::NoPermission.into());
    }
    let for_users = matches!(row.template.split('/').nth(1), Some("user"));
    let is_owned = matches!(actor.token.as_deref().map(|token| &token.kind), Some(TokenKind::Account { .. }));
    match row.permission {
        Some(_) if for_users && is_owned => Err(Gateway::Unauthorized.into()),
        Some(_) if is_filtered(row) => Ok(()),
        Some(permission) if row.method != "GET" && row.template.contains("/access/") => {
            actor.require(permission).map_err(|_| ApiErrors::single(403, ACCESS_FORBIDDEN, "auth.forbidden"))
        }
        Some(permission) => actor.require(permission),
        None => Ok(()),
    }
}

/// Whether the route is a list that shows nothing, instead of refusing, without its permission.
fn is_filtered(row: &Row) -> bool {
    let lists = ["/cfd_tunnel", "/access/apps", "/access/groups", "/access/service_tokens"];
    row.method == "GET" && lists.iter().any(|end| row.template.ends_with(end))
}

/// The answer to a filtered list, if the token lacks its permission.
pub(super) fn hidden_list(call: &Call) -> Option<Reply> {
    let row = call.routed.row;
    let info = PageInfo { page: 1, per_page: 20, count: 0, total_count: 0, total_pages: Some(0) };
    (is_filtered(row) && row.permission.is_some_and(|it| !call.actor.grants(it)))
        .then(|| Reply::page("[]".to_owned(), info))
}
