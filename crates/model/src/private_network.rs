//! Keeps a namespace from exposing a private network or hostname that it was not granted, and from diverting another's.

use std::collections::BTreeMap;
use std::net::IpAddr;

use ipnet::IpNet;
use kinds::json::{as_items, as_text, items};
use kinds::table::hooks::Reach;
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::access;
use crate::context::{account_of, found_parents};
use crate::hold::Hold;
use crate::snapshot::{Lookup, Member};

fn reach(member: &Member) -> Option<Reach> {
    Some(member.kind.hooks.tenancy.reach?(&member.object.spec, &found_parents(member)))
}

/// Whether a network contains another, or a hostname is another or above it.
fn covers(outer: &str, inner: &str) -> bool {
    match (outer.parse::<IpNet>(), inner.parse::<IpNet>()) {
        (Ok(outer), Ok(inner)) => outer.contains(&inner),
        (Err(_), Err(_)) => {
            inner.strip_suffix(outer).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        }
        _ => false,
    }
}

fn grants<'a>(member: &Member, account: &'a Resource) -> &'a [Value] {
    as_items(&account.spec[member.kind.restricted_to.unwrap_or_default()])
}

/// Returns the grants that decide about an address, each with its network or hostname. They are the narrowest that
/// contain it, so that the owner of a large network cannot enter a part that was given to someone else.
fn deciding<'a>(grants: &'a [Value], reach: &Reach) -> Vec<(&'a str, &'a Value)> {
    let grants =
        grants.iter().filter(|grant| grant["virtualNetwork"].as_str() == reach.virtual_network.as_deref());
    let Some(address) = &reach.address else { return grants.map(|grant| ("", grant)).collect() };
    let ranges = grants.flat_map(|grant| {
        items(grant, "networks")
            .iter()
            .chain(items(grant, "hostnames"))
            .map(move |range| (as_text(range), grant))
    });
    let all = Vec::from_iter(ranges.filter(|(range, _)| covers(range, address)));
    all.iter().copied().filter(|(range, _)| all.iter().all(|(other, _)| covers(other, range))).collect()
}

/// Fails unless the member's namespace may make reachable what its spec names.
pub(super) fn ensure_granted(member: &Member, account: &Resource) -> Result<(), Hold> {
    let grants = grants(member, account);
    let Some(reach) = reach(member).filter(|_| access::has_tenants(account) || !grants.is_empty()) else {
        return Ok(());
    };
    let namespace = &member.object.metadata.namespace;
    for (_, grant) in deciding(grants, &reach) {
        if access::includes(&grant["namespaces"], namespace, &member.namespace)? {
            return Ok(());
        }
    }
    let within = reach.virtual_network.map(|name| format!("the virtual network {name:?}"));
    let message = format!(
        "CloudflareAccount {} does not grant namespace {namespace:?} {}; ask its administrator to add both to spec.{}, where the \
         narrowest grant decides",
        account.key(),
        Vec::from_iter(reach.address.into_iter().chain(within)).join(" in "),
        member.kind.restricted_to.unwrap_or_default()
    );
    Err(Hold::new(Reason::AccountNotAllowed, message))
}

/// The account's field with the grants of networks.
const GRANTS: &str = "networkGrants";

/// Fails unless a namespace may have Cloudflare's proxy send public requests to a private address. In an account with
/// Private Origins, they take the routes of the default virtual network.
pub fn ensure_origin_granted(
    account: &Resource,
    (namespace, labels): (&str, &Lookup<BTreeMap<String, String>>),
    address: &str,
) -> Result<(), Hold> {
    let grants = items(&account.spec, GRANTS);
    let is_restricted = access::has_tenants(account) || !grants.is_empty();
    let Some(network) = address.parse::<IpAddr>().ok().filter(|_| is_restricted).map(IpNet::from) else {
        return Ok(());
    };
    for (_, grant) in deciding(grants, &Reach { virtual_network: None, address: Some(network.to_string()) }) {
        if access::includes(&grant["namespaces"], namespace, labels)? {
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
    deciding.iter().any(|(_, grant)| access::includes(&grant["namespaces"], namespace, labels) == Ok(true))
}

/// Fails if the change from `live`, which is null for a create, to the normalized `wanted` makes a private address public
/// without a grant.
pub fn ensure_may_publish(member: &Member, wanted: &Value, live: &Value) -> Result<(), Hold> {
    let origin = member.kind.hooks.tenancy.private_origin;
    match (origin(wanted).filter(|address| origin(live) != Some(address)), member.account.found()) {
        (Some(address), Some(account)) => {
            ensure_origin_granted(account, (&member.object.metadata.namespace, &member.namespace), address)
        }
        _ => Ok(()),
    }
}

/// Fails unless the member's namespace may have kflare run cloudflared, whose Pods can reach every Service.
pub(super) fn ensure_cloudflared_granted(member: &Member, account: &Resource) -> Result<(), Hold> {
    if !access::has_tenants(account) {
        return Ok(());
    }
    let namespace = &member.object.metadata.namespace;
    for grant in items(&account.spec, GRANTS) {
        if grant["cloudflared"] == true
            && access::includes(&grant["namespaces"], namespace, &member.namespace)?
        {
            return Ok(());
        }
    }
    let message = format!(
        "CloudflareAccount {} does not let namespace {namespace:?} set spec.cloudflared.managed; remove the field, or ask \
         the account's administrator to add an entry with this namespace and `cloudflared: true` to spec.networkGrants",
        account.key()
    );
    Err(Hold::new(Reason::AccountNotAllowed, message))
}

/// Whether [`Member::neighbours`] must be filled in.
#[must_use]
pub fn needs_neighbours(member: &Member) -> bool {
    member.kind.hooks.tenancy.reach.is_some()
        && member.recorded_id().is_none()
        && member.account.found().is_some_and(|account| !grants(member, account).is_empty())
}

/// Fails if a new route is inside or around one of another namespace, unless a grant sets the smaller one aside.
pub fn ensure_nothing_is_diverted(member: &Member) -> Result<(), Hold> {
    let Some((own, account)) = reach(member).zip(member.account.found()) else { return Ok(()) };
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
    let diverted = member.neighbours.iter().filter(is_foreign).find_map(|other| {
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
