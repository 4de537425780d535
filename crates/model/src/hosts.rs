//! Admits the hostnames of an object that belongs to the account but acts on zones, such as an Access application. The
//! spec names no Zone, so the Zones are found by their domains.

use std::collections::BTreeMap;

use kinds::Reason;
use kinds::hooks::domain_name::canonical;
use kinds::json::as_items;
use serde_json::Value;

use crate::access::{self, GrantingZone, account_of};
use crate::hold::Hold;
use crate::host_claims::{self, manages};
use crate::host_owners::HostZone;
use crate::member::has_managed;
use crate::parents::account_id;
use crate::{Member, policy};

/// The Zone's spec field that admits other namespaces.
const ZONE_GRANTS: &str = "allowedReferences";

impl HostZone {
    /// Returns `None` for a Zone that has no say. Any namespace can create a Zone resource with any domain.
    #[must_use]
    pub fn of(zone: Member) -> Option<Self> {
        let (account, is_held) = (account_of(&zone).ok()?.to_owned(), zone.recorded_id().is_some());
        let awaited_account = [Reason::AccountNotFound, Reason::AccountNotReady]
            .into_iter()
            .any(|it| zone.object.has_reason(it));
        let is_due = (zone.object.condition().is_none() || awaited_account)
            && zone.related.account.found()?.ready() == Some("True")
            && !zone.object.is_deleting();
        let suffix = format!(".{}", canonical(zone.object.spec[zone.kind.identity.key.first()?].as_str()?));
        (is_held || is_due).then_some(Self {
            is_observed: policy::is_observed(&zone),
            account_resource: zone.related.account.found().cloned(),
            resource: zone.object,
            labels: zone.related.namespace,
            account,
            suffix,
            is_held,
        })
    }

    fn granting<'z>(&'z self, field: &'z str) -> GrantingZone<'z> {
        GrantingZone { resource: &self.resource, account: self.account_resource.as_ref(), field }
    }

    /// Whether the Zone's namespace may use the member's account. Two CloudflareAccounts can have one account ID, and a
    /// Zone on one of them must not open the token of the other.
    fn may_lend_account(&self, member: &Member) -> bool {
        let namespace = &self.resource.metadata.namespace;
        member
            .related
            .account
            .found()
            .is_some_and(|account| crate::namespace_lists::lists(account, namespace, &self.labels))
    }

    fn contains(&self, host: &str) -> bool {
        host.ends_with(&self.suffix) || self.suffix.strip_prefix('.') == Some(host)
    }

    /// Whether a wildcard that is not within the zone may still match some of its names, as `*ample.com` does.
    fn is_reached_by(&self, host: &str) -> bool {
        !self.contains(host) && host.rsplit_once('*').is_some_and(|(_, end)| self.suffix.ends_with(end))
    }
}

/// Fails if the Zones refuse a hostname of `object`, a spec or a Cloudflare object. Otherwise returns a hostname that
/// needs access to the account, usually because it is in none of them.
pub(crate) fn outside_zones(member: &Member, object: &Value) -> Result<Option<String>, Hold> {
    let account = member.related.account.found().and_then(|account| account_id(account));
    let zones = || member.related.host_owners.zones.iter().filter(|zone| Some(&*zone.account) == account);
    let mut outside = None;
    for host in (member.kind.hooks.tenancy.hosts)(object) {
        for reached in zones().filter(|zone| zone.is_reached_by(&host)) {
            admit(member, &host, zones().filter(|zone| zone.suffix == reached.suffix).collect())?;
        }
        if !admit(member, &host, zones().filter(|zone| zone.contains(&host)).collect())? {
            outside = Some(host);
        }
    }
    Ok(outside)
}

/// Fails unless one of these Zones admits the host. Returns whether that replaces access to the account. A new object
/// waits until it is known whether any of them holds a zone.
fn admit(member: &Member, host: &str, mut zones: Vec<&HostZone>) -> Result<bool, Hold> {
    let is_held = zones.iter().any(|zone| zone.is_held);
    zones.retain(|zone| zone.is_held == is_held);
    let are_observed = zones.iter().all(|zone| zone.is_observed);
    zones.retain(|zone| zone.is_observed == are_observed);
    let Some((first, hosts)) = zones.first().zip(member.kind.hosts) else { return Ok(false) };
    if !is_held {
        let message =
            format!("{} {}, which covers {host}, is not Ready yet", hosts.kind, first.resource.key());
        return member.recorded_id().map(|_| false).ok_or(Hold::new(Reason::ZoneNotReady, message));
    }
    let mut is_admitted = false;
    for zone in &zones {
        let granting = zone.granting(hosts.grants);
        if zone.resource.metadata.namespace == member.object.metadata.namespace
            || granting.grants_host(member, host)?
        {
            if zone.may_lend_account(member) {
                return Ok(true);
            }
            is_admitted = true;
        }
        // Sharing lends no account, because the member's may be another than the Zone's.
        is_admitted |= access::is_insider(member, granting.account)?;
    }
    if is_admitted {
        return Ok(false);
    }
    Err(first.granting(hosts.grants).refusal(member, hosts.kind, host))
}

/// Fails unless the member may use every hostname of a spec or a Cloudflare object.
pub(crate) fn ensure_admitted(member: &Member, object: &Value) -> Result<(), Hold> {
    let Some((host, account)) = outside_zones(member, object)?.zip(member.related.account.found()) else {
        return Ok(());
    };
    access::ensure_listed(member, account).map_err(|hold| Hold {
        message: format!("{}, and no Zone in a listed namespace grants it {host}", hold.message),
        ..hold
    })
}

/// Fails for an object without hostnames, which no Zone could refuse, once its namespace has neither the account nor a grant.
pub(crate) fn ensure_still_admitted(member: &Member, live: &Value) -> Result<(), Hold> {
    let Some((hosts, account)) = member.kind.hosts.zip(member.related.account.found()) else { return Ok(()) };
    let has_hosts = |object| !(member.kind.hooks.tenancy.hosts)(object).is_empty();
    let zones =
        member.related.host_owners.zones.iter().filter(|zone| Some(&*zone.account) == account_id(account));
    let mut grants = zones
        .filter(|zone| zone.is_held && zone.may_lend_account(member))
        .flat_map(|zone| as_items(&zone.resource.spec[hosts.grants]));
    let namespace = &member.object.metadata.namespace;
    if has_hosts(live)
        || has_hosts(&member.object.spec)
        || grants.any(|grant| {
            crate::namespace_lists::includes(&grant["namespaces"], namespace, &member.related.namespace)
                == Ok(true)
        })
    {
        return Ok(());
    }
    access::ensure_listed(member, account)
}

/// Returns a Zone of another namespace that a missing reference probably means. Only a Zone that the member's namespace
/// could use counts, because the names of the others are not for it to see.
pub(crate) fn meant_elsewhere<'m>(member: &'m Member, name: &str) -> Option<&'m HostZone> {
    let namespace = &member.object.metadata.namespace;
    let is_usable = |zone: &&HostZone| {
        let mut grants = as_items(&zone.resource.spec[ZONE_GRANTS]).iter();
        access::is_insider(member, zone.account_resource.as_ref()) == Ok(true)
            || grants.any(|grant| {
                crate::namespace_lists::includes(&grant["namespaces"], namespace, &member.related.namespace)
                    == Ok(true)
            })
    };
    let has_name = |zone: &&HostZone| {
        zone.resource.metadata.name == name || zone.suffix.strip_prefix('.') == Some(&canonical(name))
    };
    member.related.host_owners.zones.iter().filter(has_name).find(is_usable)
}

/// Whether the member may use every hostname of its account.
pub(crate) fn may_use_all(member: &Member) -> bool {
    let Some(account) = member.related.account.found() else { return false };
    let mut domains: BTreeMap<&str, Vec<&HostZone>> = BTreeMap::new();
    for zone in
        member.related.host_owners.zones.iter().filter(|zone| Some(&*zone.account) == account_id(account))
    {
        domains.entry(&zone.suffix).or_default().push(zone);
    }
    access::ensure_listed(member, account).is_ok()
        && domains.into_values().all(|zones| admit(member, "*", zones).is_ok())
}

/// Fails unless the member may make `live`, or a new object if that is null, match its spec. A holder that came later does
/// not take away a host that the member already manages.
pub fn ensure_may_take(member: &Member, live: &Value) -> Result<(), Hold> {
    if is_withdrawing(member) {
        if manages(member, live) {
            return Ok(());
        }
        ensure_admitted(member, &member.object.spec)?;
    }
    ensure_admitted(member, if is_own_list(member, live) { &Value::Null } else { live }).map_err(|hold| {
        Hold {
            message: format!("the object in Cloudflare covers more than the spec: {}", hold.message),
            ..hold
        }
    })?;
    if member.kind.hosts.is_some() && !live.is_null() {
        host_claims::ensure_free(member, live)
    } else {
        Ok(())
    }
}

/// Whether a deleted member takes `live` with it. For an object that it has managed, only a Zone's refusal counts, so that
/// the Zone can be deleted first.
pub fn may_delete(member: &Member, live: &Value) -> Result<bool, Hold> {
    // A revoked grant must not leave a tenant's own bucket public.
    if manages(member, live) && member.kind.named_parent().is_some() {
        return Ok(true);
    }
    let admitted = if manages(member, live) {
        outside_zones(member, live).map(drop)
    } else {
        ensure_may_take(member, live)
    };
    match admitted {
        Err(hold) if matches!(hold.reason, Reason::APIError | Reason::ZoneNotReady) => Err(hold),
        admitted => Ok(admitted.is_ok()),
    }
}

/// Whether the member turns off a hostname of its own bucket, which needs no grant.
pub fn is_withdrawing(member: &Member) -> bool {
    let Member { kind, object, .. } = member;
    (kind.hooks.tenancy.withdraws)(&object.spec) && kind.named_parent().is_some() && has_managed(kind, object)
}

/// Whether `live` is a list that the member manages. It may remove any item, also one whose host it no longer has.
pub fn is_own_list(member: &Member, live: &Value) -> bool {
    member.kind.lists_hosts() && manages(member, live)
}
