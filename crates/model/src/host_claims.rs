//! Translates a resource into the terms of `dns::namespaces`: the host that it holds, and the hosts that it claims.

use std::collections::BTreeSet;

use jiff::Timestamp;
use kinds::hooks::custom_hostname::is_active;
use kinds::hooks::domain_name::canonical;
use kinds::json::text;
use kinds::names::routing::{CUSTOM_HOSTNAME_KIND, PUBLISHER_KIND, RECORD_KIND, TUNNEL_KIND};
use kinds::{Kind, Reason, Resource, names};
use serde_json::Value;

use crate::dns::AllowedNamespaces;
use crate::dns::namespaces::{
    Extent, HostClaim, HostHolder, HostRefusal, PagesPart, Rank, Target, spoken_for,
};
use crate::hold::Hold;
use crate::member::has_managed;
use crate::registry::Entry;
use crate::{Lookup, Member, policy};

/// Returns `None` for a kind whose objects hold no host.
fn rank(kind: &Kind) -> Option<Rank> {
    match kind.name {
        _ if !kind.takes_host => None,
        _ if kind.overrides_records => Some(Rank::Balancer),
        RECORD_KIND => Some(Rank::Record),
        // The objects that it publishes hold its hosts.
        PUBLISHER_KIND => None,
        _ => Some(Rank::CustomDomain),
    }
}

/// Whether it is a custom domain that needs a record from elsewhere in the cluster.
fn is_pages_domain(kind: &Kind) -> bool {
    rank(kind) == Some(Rank::CustomDomain) && !kind.brings_record && kind.name != CUSTOM_HOSTNAME_KIND
}

/// Returns where a DNSRecord leads, if that is a tunnel or another name.
fn record_target(kind: &Kind, record: &Resource) -> Option<Target> {
    let mut references = kind.references.iter().filter(|reference| reference.kind == TUNNEL_KIND);
    if let Some((_, tunnel)) = references.find_map(|reference| reference.targets(record).next()) {
        return Some(Target::Tunnel(tunnel));
    }
    let content = record.spec_str("/content").or(record.status_str("/content")).unwrap_or_default();
    (record.spec["type"] == "CNAME").then(|| Target::of_alias(canonical(content)))
}

/// Returns the host that a resource holds. One that is being deleted holds none, so that its host can move.
#[must_use]
pub fn held_host(kind: &'static Kind, resource: &Resource) -> Option<(String, HostHolder)> {
    let rank = rank(kind)?;
    let is_observed = policy::forbids_writes(resource.annotation(names::MANAGEMENT_POLICY));
    let has_object = match rank {
        Rank::Balancer => resource.status["cloudflareMetadata"]["enabled"] == true,
        // Any namespace can create a pending one for any host.
        _ if kind.name == CUSTOM_HOSTNAME_KIND => {
            is_active(text(&resource.status["cloudflareMetadata"], "hostnameStatus"))
                && has_managed(kind, resource)
        }
        _ => resource.status_str(kind.identity.status).is_some() && has_managed(kind, resource),
    };
    if !has_object || resource.is_deleting() {
        return None;
    }
    let (host, target) = match rank {
        Rank::Balancer => (canonical(text(&resource.spec, "name")), None),
        Rank::Record => (
            (kind.hooks.exposure.serves)(resource, &Resource::default()).pop()?,
            record_target(kind, resource),
        ),
        _ => (
            (kind.hooks.exposure.serves)(resource, &Resource::default()).pop()?,
            is_pages_domain(kind).then_some(Target::Pages),
        ),
    };
    let holder = HostHolder {
        rank,
        is_secondary: is_observed,
        created: resource.metadata.creation_timestamp.unwrap_or(Timestamp::MAX),
        key: resource.key(),
        kind: kind.name,
        allowed: AllowedNamespaces::of(resource).unwrap_or_default(),
        targets: Vec::from_iter(target),
    };
    (rank != Rank::Record || !host.starts_with('*')).then_some((host, holder))
}

/// The holders that a member's guard has to know.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NeededHolders {
    /// It claims no host.
    None,
    /// The other resources, which are known without reading every route.
    Resources,
    /// Also the routes and the published objects.
    All,
}

/// Returns the holders that belong in the member's snapshot.
#[must_use]
pub fn needed_holders(member: &Member) -> NeededHolders {
    let (kind, is_tenant) =
        (member.kind, member.settings.trusted.is_tenant(&member.object.metadata.namespace));
    match rank(kind) {
        _ if !member.settings.has_tenants => NeededHolders::None,
        Some(Rank::Record) if !is_tenant => NeededHolders::Resources,
        Some(_) => NeededHolders::All,
        None if kind.hosts.is_some() || kind.balancing.is_some() => NeededHolders::All,
        None if is_tenant && kind.parent().is_some_and(|parent| parent.grants.is_some()) => {
            NeededHolders::All
        }
        None => NeededHolders::None,
    }
}

/// Returns the hosts of a spec or a Cloudflare object that need the consent of their holders.
fn claimed_hosts(member: &Member, object: &Value) -> Vec<(String, Extent)> {
    let Member { kind, object: resource, .. } = member;
    if kind.hosts.is_some() {
        return (kind.hooks.tenancy.hosts)(object).into_iter().map(|host| (host, Extent::Pattern)).collect();
    }
    let zone = kind.parent().and_then(|parent| member.related.references.get(parent.field)?.found());
    let Some(host) = zone.and_then(|zone| (kind.hooks.tenancy.host)(object, zone)) else {
        return Vec::new();
    };
    match (rank(kind), member.settings.trusted.is_tenant(&resource.metadata.namespace)) {
        (Some(Rank::Record), false) if gets_requests(member) => vec![(host, Extent::Record)],
        (Some(Rank::Record), true) => affected_by_record(&host, text(object, "type")),
        // A route that names a customer's host ahead of time must not keep the customer out.
        (_, false) if kind.name == CUSTOM_HOSTNAME_KIND => vec![(host, Extent::Record)],
        (Some(Rank::Balancer | Rank::CustomDomain), _) => vec![(host, Extent::Name)],
        (None, true) if gets_requests(member) => vec![(host, Extent::Suffix)],
        _ => Vec::new(),
    }
}

fn gets_requests(member: &Member) -> bool {
    let zone = member.kind.parent().and_then(|parent| member.related.references.get(parent.field)?.found());
    zone.is_some_and(|zone| !(member.kind.hooks.exposure.serves)(&member.object, zone).is_empty())
}

/// Returns the hosts whose answers a record changes. A wildcard answers for the underscore names of the host above it.
fn affected_by_record(name: &str, record_type: &str) -> Vec<(String, Extent)> {
    let own = spoken_for(name).unwrap_or(name);
    let mut hosts = vec![(own.to_owned(), Extent::Name)];
    match record_type {
        "NS" => hosts.push((format!("*.{name}"), Extent::Suffix)),
        "CNAME" | "TXT" => {
            hosts.extend(name.strip_prefix("*.").map(|above| (above.to_owned(), Extent::Name)))
        }
        _ => {}
    }
    hosts
}

/// Asks whether the member's namespace may claim a host.
pub fn refusal(member: &Member, host: &str, extent: Extent) -> Result<Option<HostRefusal>, Hold> {
    let holders = match &member.related.host_owners.holders {
        Lookup::Found(holders) => holders,
        Lookup::Missing | Lookup::Unread => return Ok(None),
        Lookup::Unknown(why) => {
            return Err(Hold::new(
                Reason::APIError,
                format!("cannot check which namespace has {host}: {why}"),
            ));
        }
    };
    let pages = match rank(member.kind) {
        Some(Rank::Record) if record_target(member.kind, &member.object) == Some(Target::Pages) => {
            Some(PagesPart::Record)
        }
        _ if is_pages_domain(member.kind) => Some(PagesPart::Domain),
        _ => None,
    };
    let namespace = &member.object.metadata.namespace;
    // An underscore name only speaks for its host.
    let has_own_name = match rank(member.kind) {
        Some(Rank::Record) => gets_requests(member),
        rank => rank.is_some(),
    };
    Ok(holders.refusal(&HostClaim { namespace, host, extent, has_own_name, pages }))
}

/// Returns the member's namespace, if it must keep off a host that a DNSPublisher's TXT record gives to another.
pub fn confined_namespace<'m>(member: &'m Member, host: &str) -> Option<&'m str> {
    let namespace = member.object.metadata.namespace.as_str();
    let is_shared = member
        .related
        .host_owners
        .holders
        .found()
        .is_some_and(|holders| holders.is_shared_with(host, namespace));
    (member.settings.has_tenants && !is_shared).then_some(namespace)
}

/// Whether the member's status shows that it has managed this object.
pub(super) fn manages(member: &Member, live: &Value) -> bool {
    member.kind.id_of(live) == member.recorded_id() && has_managed(member.kind, &member.object)
}

/// Whether the registry has an object for the member's kind and namespace, as it does after a rebuild.
fn is_registered(member: &Member, live: &Value) -> bool {
    let (Some(registry), Some(id)) = (member.registry.as_deref(), member.kind.id_of(live)) else {
        return false;
    };
    let object = registry.object(member.kind, &member.kind.partition(&member.object), id);
    registry.reclaimable(&Entry { object, ..registry.entry(member.kind, &member.object.key()) }).is_some()
}

/// Fails if making `live` match the spec would be a new claim on another namespace's host. `live` is null for a create.
pub fn ensure_free(member: &Member, live: &Value) -> Result<(), Hold> {
    let kind = member.kind;
    // A load balancer is checked when it is enabled or renamed, together with the records that it overrides.
    let is_exempt = kind.hosts.is_none() && (kind.overrides_records || policy::is_observed(member));
    if is_exempt || needed_holders(member) == NeededHolders::None {
        return Ok(());
    }
    let (mut added, present) = (claimed_hosts(member, &member.object.spec), claimed_hosts(member, live));
    if manages(member, live) || is_registered(member, live) {
        let present = BTreeSet::from_iter(present.iter().map(|(host, _)| host));
        added.retain(|(host, _)| !present.contains(host));
    } else {
        added.extend(present);
    }
    for (host, extent) in added {
        if let Some(refusal) = refusal(member, &host, extent)? {
            return Err(hold(kind, refusal));
        }
    }
    Ok(())
}

/// Where the holder's record is in the way, the reason is the same as within one namespace.
fn hold(kind: &Kind, HostRefusal { rank: holder, message }: HostRefusal) -> Hold {
    let is_in_the_way = match holder {
        Rank::Balancer => false,
        Rank::Record | Rank::CustomDomain => kind.takes_host,
        Rank::PublishedAddress | Rank::Route | Rank::Published => kind.brings_record && kind.hosts.is_none(),
    };
    if is_in_the_way {
        Hold { may_clear: true, ..Hold::new(kind.identity.conflict, message) }
    } else {
        Hold::new(Reason::HostNotAllowed, message)
    }
}

/// Returns the warning for an object that is live at a host which its namespace could not claim now.
pub fn remark(member: &Member) -> Option<String> {
    let spec = &member.object.spec;
    if needed_holders(member) == NeededHolders::None
        || policy::is_observed(member)
        || (member.kind.hooks.tenancy.withdraws)(spec)
    {
        return None;
    }
    let mut hosts = claimed_hosts(member, spec).into_iter();
    let refusal = hosts.find_map(|(host, extent)| refusal(member, &host, extent).ok().flatten())?;
    Some(format!("it stays in effect, but would be refused if it were new, because {}", refusal.message))
}
