//! Checks what an account grants to a tenant: the networks of its private routes, and the origins of its cloudflared.

use ipnet::IpNet;
use kinds::json::{as_items, as_text, items};
use kinds::table::hooks::Reach;
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::Member;
use crate::hold::Hold;
use crate::namespace_lists::{has_tenants, includes};
use crate::parents::found_parents;

pub(crate) fn reach(member: &Member) -> Option<Reach> {
    Some(member.kind.hooks.tenancy.reach?(&member.object.spec, &found_parents(member)))
}

/// Whether a network contains another, or a hostname is another or above it.
pub(crate) fn covers(outer: &str, inner: &str) -> bool {
    match (outer.parse::<IpNet>(), inner.parse::<IpNet>()) {
        (Ok(outer), Ok(inner)) => outer.contains(&inner),
        (Err(_), Err(_)) => {
            inner.strip_suffix(outer).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        }
        _ => false,
    }
}

pub(crate) fn grants<'a>(member: &Member, account: &'a Resource) -> &'a [Value] {
    as_items(&account.spec[member.kind.restricted_to.unwrap_or_default()])
}

/// Returns the grants that decide about an address, each with its network or hostname. They are the narrowest that
/// contain it, so that the owner of a large network cannot enter a part that was given to someone else.
pub(crate) fn deciding<'a>(grants: &'a [Value], reach: &Reach) -> Vec<(&'a str, &'a Value)> {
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
pub(crate) fn ensure_granted(member: &Member, account: &Resource) -> Result<(), Hold> {
    let grants = grants(member, account);
    let Some(reach) = reach(member).filter(|_| has_tenants(account) || !grants.is_empty()) else {
        return Ok(());
    };
    let namespace = &member.object.metadata.namespace;
    for (_, grant) in deciding(grants, &reach) {
        if includes(&grant["namespaces"], namespace, &member.related.namespace)? {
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
pub(crate) const GRANTS: &str = "networkGrants";

/// Fails unless the member's namespace may have kflare run cloudflared, whose Pods can reach every Service.
pub(crate) fn ensure_cloudflared_granted(member: &Member, account: &Resource) -> Result<(), Hold> {
    if !has_tenants(account) {
        return Ok(());
    }
    let namespace = &member.object.metadata.namespace;
    for grant in items(&account.spec, GRANTS) {
        if grant["cloudflared"] == true
            && includes(&grant["namespaces"], namespace, &member.related.namespace)?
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
