//! Decides whether an object may answer for a hostname in place of its DNS records. Cloudflare reports no conflict for that.

use std::collections::BTreeMap;

use kinds::hooks::domain_name::{canonical, is_below};
use kinds::json::text;
use kinds::names::routing::RECORD_KIND;
use kinds::{Reason, names};
use model::dns::namespaces::Extent;
use model::dns::neighbours::Dependents;
use model::dns::zone::Zone;
use model::dns::{self, Action, Holder, Holders, LiveRecord, Publishers, Writer, ZoneRecords, parse_record};
use model::registry::Situation;
use model::resources::zone_kind;
use model::{Adoption, ApplyTask, Hold, Member, holder, host_claims, policy};
use serde_json::Value;

use crate::ownership::registration;
use crate::shape::object::reads::Reads;

/// What is known about a host that a load balancer asks for.
pub(super) struct HostFacts {
    /// All records of the zone.
    records: Vec<Value>,
    /// Whether a route of this cluster has the host.
    has_route: bool,
}

pub(super) fn read(reads: &mut Reads<'_>, host: &str) -> HostFacts {
    let records = reads.list(RECORD_KIND, Some(reads.context.parent));
    let has_route = reads.own_rules(host).iter().flatten().any(|rule| rule["hostname"] == host);
    HostFacts { records, has_route }
}

/// Fails unless the member may have this host. If an object serves it already, the records that it overrides need no adoption.
pub(super) fn ensure_may_override(
    task: &ApplyTask<'_>,
    host: &str,
    facts: &HostFacts,
    is_served: bool,
) -> Result<(), Hold> {
    let ApplyTask { snapshot, member, context, .. } = *task;
    let live = Vec::from_iter(
        facts.records.iter().filter_map(|item| parse_record(item, &member.related.bound_claims)),
    );
    let parent = member.kind.parent().and_then(|parent| context.parents.get(parent.field));
    let name = canonical(parent.map_or("", |zone| text(&zone.spec, "name")));
    let zone = Zone { id: context.parent.to_owned(), name };
    let zone = ZoneRecords::new(&zone, &live);
    let (records, publishers) = (zone.addresses(host), Publishers::new(snapshot.publishers.clone()));
    let request = dns::PermitRequest {
        namespace: host_claims::confined_namespace(member, host),
        take_from: registration::take_from(member),
        ..dns::PermitRequest::new(Writer::LoadBalancer, Action::Serve, host, "CNAME")
    };
    let registry = member.registry.as_deref();
    let other_namespace = if member.settings.has_tenants {
        host_claims::refusal(member, host, Extent::Name)?.map(|refusal| refusal.message)
    } else {
        foreign_record(member, &records)
    };
    let mut holders = Vec::from_iter(other_namespace.map(Holder::OtherNamespace));
    holders.extend(Holders { zone: &zone, publishers: &publishers, registry }.find(&request, &records));
    let refuse = |reason, why: &str| Hold {
        may_clear: true,
        ..Hold::new(reason, format!("{host} is not free: {why}"))
    };
    if let Err(refusal) = dns::permit(&request, &holders) {
        return Err(refuse(refusal.reason(Reason::HostnameConflict), &refusal.message));
    }
    if is_served {
        return Ok(());
    }
    let mut routed = zone.routed_hosts().map(|(routed, _)| routed).filter(|routed| *routed != host);
    if let Some(routed) =
        host.strip_prefix("*.").and_then(|domain| routed.find(|it| *it != domain && is_below(it, domain)))
    {
        let why = format!(
            "the record of the route {routed} would win over the wildcard; use a load balancer for each host"
        );
        return Err(refuse(Reason::HostnameConflict, &why));
    }
    let is_managed = holders.iter().any(|holder| match holder {
        Holder::Record => true,
        Holder::Route => facts.has_route,
        Holder::RecordEntry(situation) | Holder::HostEntry(situation) => *situation != Situation::Nobody,
        _ => false,
    });
    match records.first().filter(|_| !is_managed && publishers.txts(&zone, host).is_empty()) {
        Some(record) if policy::adoption(&member.object)? == Adoption::Never => {
            let why = format!(
                "it has a record of type {} that kflare does not manage; to override that, annotate the resource with {}: adopt-or-create",
                record.kind,
                names::ADOPTION_POLICY
            );
            Err(refuse(Reason::HostnameConflict, &why))
        }
        _ => Ok(()),
    }
}

/// Says why the host of a load balancer cannot go to a tunnel, once the zone's records have been read.
pub(super) fn objection_to_tunnel(reads: &mut Reads<'_>, balancer: &Value) -> Option<String> {
    let kind = reads.member.kind;
    let zone = reads.context.parents.get(kind.parent().filter(|parent| parent.kind == zone_kind())?.field)?;
    let (host, name) = ((kind.hooks.tenancy.host)(balancer, zone)?, canonical(text(&zone.spec, "name")));
    let records = reads.list(RECORD_KIND, Some(reads.context.parent));
    let live = Vec::from_iter(records.iter().filter_map(|item| parse_record(item, &BTreeMap::new())));
    Some(format!("{host} is not free: {}", Dependents::of(&name, &live).objection(&host)?))
}

/// Says which DNSRecord of another namespace the member would override. That is refused even while hosts are shared.
fn foreign_record(member: &Member, records: &[&LiveRecord]) -> Option<String> {
    let mut managers =
        records.iter().filter_map(|record| holder(member.related.bound_claims.get(&record.id)?));
    let other = managers.find(|manager| manager.key.namespace != *member.object.metadata.namespace)?;
    Some(format!("{other} has this name; put both into one namespace"))
}
