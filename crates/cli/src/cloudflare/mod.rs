//! Reads Cloudflare for the commands: the token, the lists, and the errors of an unreachable API.

pub(crate) mod calls;
pub(crate) mod first_token;
pub(crate) mod replay;
pub(crate) mod token_form;

use std::collections::BTreeSet;

use anyhow::{anyhow, bail};
use kinds::hooks::domain_name;
use kinds::json::as_text;
use model::{ReadFault, ReadResponse, unexpected_response};
use operator::reader::Reader;
use resources::shape::inventory::{ObjectList, ensure_permitted};
use serde_json::Value;

/// The environment variable with the API token for `--no-cluster`. There is no flag for it, because other users of the
/// machine can read a process's command line.
pub(crate) const TOKEN: &str = kinds::names::TOKEN_VARIABLE;

pub(crate) const NOT_ENABLED: i64 = 10_042;

pub(crate) fn described(fault: &ReadFault) -> String {
    match fault {
        ReadFault::Api(error) => error.text(),
        ReadFault::Cause(cause) => cause.to_string(),
    }
}

/// Whether a hostname is in the zone with this name.
pub(crate) fn is_in_zone(host: &str, zone: &str) -> bool {
    domain_name::is_below(host, &domain_name::parse(zone).unwrap_or_default())
}

/// Returns the ID of the account that has a zone, or else all of the token's zones. Unlike the list of accounts, that of zones
/// works with every sort of token.
pub(crate) async fn account_of(reader: &Reader, zone: Option<&str>) -> anyhow::Result<String> {
    let paging = kinds::kind(model::resources::zone_kind()).and_then(|kind| kind.routes.list);
    let list = async {
        let request =
            zone.iter().fold(first_token::get("/zones", &[])?, |request, name| request.query("name", *name));
        reader.list(&request, paging.ok_or_else(unexpected_response)?).await
    };
    let (what, advice) = match zone {
        Some(name) => (format!("zone {name}"), "correct --zone"),
        None => ("zone".to_owned(), "pass --account-id"),
    };
    let hint = format!("check that {TOKEN} holds an active token with \"Zone: Read\", or {advice}");
    let zones =
        list.await.map_err(|fault| anyhow!("cannot find the account: {}; {hint}", described(&fault)))?;
    let ids = BTreeSet::from_iter(zones.iter().map(|zone| as_text(&zone["account"]["id"]).to_owned()));
    match Vec::from_iter(ids).as_slice() {
        [] => bail!("the token sees no {what}: {hint}"),
        [only] => Ok(only.clone()),
        several => {
            bail!("several accounts have a {what}; pass --account-id with one of {}", several.join(", "))
        }
    }
}

/// Reads all objects of a list.
pub(crate) async fn objects(reader: &Reader, list: &ObjectList) -> Result<Vec<Value>, ReadFault> {
    let (request, paging) = list.request().ok_or_else(unexpected_response)?;
    let response = match paging {
        Some(paging) => {
            reader.list(&request, paging).await.map(|items| ReadResponse::Many { items, one_page: true })
        }
        None => reader.one(&request).await.map(ReadResponse::One),
    };
    let objects = list.objects(response.unwrap_or_else(ReadResponse::Failed))?;
    if objects.is_empty() {
        ensure_not_filtered(reader, list).await?;
    }
    Ok(objects)
}

/// Fails if a list is empty only because the token lacks its permission.
pub(crate) async fn ensure_not_filtered(reader: &Reader, list: &ObjectList) -> Result<(), ReadFault> {
    let Some(probe) = list.permission_probe() else { return Ok(()) };
    ensure_permitted(reader.one(&probe).await.map_or_else(ReadResponse::Failed, ReadResponse::One))
}
