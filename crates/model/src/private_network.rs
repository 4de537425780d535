//! Keeps a namespace from exposing a private network or hostname that it was not granted, and from diverting another's.

use std::collections::BTreeMap;
use std::net::IpAddr;

use ipnet::IpNet;
use kinds::json::items;
use kinds::table::hooks::Reach;
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::access::account_of;
use crate::hold::Hold;
use crate::network_grants::{GRANTS, covers, deciding, grants, reach};
use crate::{Lookup, Member};

/// Fails unless a namespace may have Cloudflare's proxy send public requests to a private address. In an account with
/// Private Origins, they take the routes of the default virtual network.
pub fn ensure_origin_granted(
    account: &Resource,
    (namespace, labels): (&str, &Lookup<BTreeMap<String, String>>),
    address: &str,
) -> Result<(), Hold> {
    let grants = items(&account.spec, GRANTS);
    let is_restricted = crate::namespace_lists::has_tenants(account) || !grants.is_empty();
    let Some(network) = address.parse::<IpAddr>().ok().filter(|_| is_restricted).map(IpNet::from) else {
        return Ok(());
    };
    for (_, grant) in deciding(grants, &Reach { virtual_network: None, address: Some(network.to_string()) }) {
        if crate::namespace_lists::includes(&grant["namespaces"], namespace, labels)? {
            return Ok(());
        }
    }
    let message = format!(
        "the proxy can make the private address {address} public, and CloudflareAccount {} does not grant that address to \
         namespace {namespace:?}; turn the proxy off, or ask the account's administrator to add both to spec.{GRANTS}",
        account.key()
    );
    Err(Hold::new(Reason::AccountNotAllowed, message))
}

/// Returns an account's grants of networks and hostnames.
pub fn network_grants(account: &Resource) -> &[Value] {
    items(&account.spec, GRANTS)
}

/// Whether these grants give a namespace a hostname or an IP address in the default virtual network.
pub fn is_target_granted(
    grants: &[Value],
    (namespace, labels): (&str, &Lookup<BTreeMap<String, String>>),
    target: &str,
) -> bool {
    let address = target
        .parse::<IpAddr>()
        .map_or_else(|_| target.to_owned(), |address| IpNet::from(address).to_string());
    let deciding = deciding(grants, &Reach { virtual_network: None, address: Some(address) });
    deciding.iter().any(|(_, grant)| {
        crate::namespace_lists::includes(&grant["namespaces"], namespace, labels) == Ok(true)
    })
}

/// Fails if the change from `live`, which is null for a create, to the normalized `wanted` makes a private address public
/// without a grant.
pub fn ensure_may_publish(member: &Member, wanted: &Value, live: &Value) -> Result<(), Hold> {
    let origin = member.kind.hooks.tenancy.private_origin;
    match (origin(wanted).filter(|address| origin(live) != Some(address)), member.related.account.found()) {
        (Some(address), Some(account)) => ensure_origin_granted(
            account,
            (&member.object.metadata.namespace, &member.related.namespace),
            address,
        ),
        _ => Ok(()),
    }
}

/// Whether [`Member::neighbours`] must be filled in.
#[must_use]
pub fn needs_neighbours(member: &Member) -> bool {
    member.kind.hooks.tenancy.reach.is_some()
        && member.recorded_id().is_none()
        && member.related.account.found().is_some_and(|account| !grants(member, account).is_empty())
}

/// Fails if a new route is inside or around one of another namespace, unless a grant sets the smaller one aside.
pub fn ensure_nothing_is_diverted(member: &Member) -> Result<(), Hold> {
    let Some((own, account)) = reach(member).zip(member.related.account.found()) else { return Ok(()) };
    let Some(address) = &own.address else { return Ok(()) };
    let diverts = |inner: &Reach, outer: &str| {
        inner.address.as_deref().is_some_and(|it| covers(outer, it))
            && deciding(grants(member, account), inner).iter().all(|(range, _)| covers(range, outer))
    };
    let is_foreign = |other: &&Member| {
        other.object.metadata.namespace != member.object.metadata.namespace
            && other.external_id().is_some()
            && account_of(other).is_ok_and(|its| account_of(member) == Ok(its))
    };
    let diverted = member.related.neighbours.iter().filter(is_foreign).find_map(|other| {
        let theirs = reach(other).filter(|it| it.virtual_network == own.virtual_network)?;
        let named = theirs.address.clone()?;
        (diverts(&own, &named) || diverts(&theirs, address)).then(|| (other.id(), named))
    });
    let Some((other, theirs)) = diverted else { return Ok(()) };
    let message = format!(
        "{other} routes {theirs}, which overlaps {address}, so the smaller route would divert traffic from the larger; use \
         other addresses, or ask the account's administrator to grant the smaller part to one namespace alone"
    );
    Err(Hold::new(member.kind.identity.conflict, message))
}
