//! Lets a kind that brings its own DNS record take over a hostname, by deleting the records in its way just before the
//! create.
//!
//! The create is tried first, so that the records stay if Cloudflare refuses it for another reason.

use cf_api::request::{Method, Request};
use kinds::hooks::domain_name::canonical;
use kinds::json::{as_items, text};
use kinds::names::routing::RECORD_KIND;
use kinds::table::Paging;
use kinds::{Kind, Reason};
use model::dns::zone::Zone;
use model::dns::{self, Action, Holders, Publishers, Writer, ZoneRecords, parse_record};
use model::hold::Detail;
use model::progress::describe_record;
use model::request::fill;
use model::{
    Adoption, ApplyTask, Context, FieldDiff, Hold, Member, Observed, Planned, Proof, ReadTarget, Snapshot,
    Step, Write, hold_from_record_read, host_claims, policy, registry, unexpected_response,
};
use serde_json::Value;

use crate::ownership::{registration, take_back_create_intent};

/// Whether the member asks to replace the records of its hostname.
pub(super) fn is_wanted(member: &Member) -> bool {
    !(member.kind.hooks.tenancy.withdraws)(&member.object.spec)
        && member.kind.brings_record
        && policy::adoption(&member.object) == Ok(Adoption::AdoptOrCreate)
}

/// Returns the kind of DNS records and the ID of the member's zone, if its records must go now. A dry run sees no refusal.
fn zone<'c>(snapshot: &Snapshot, member: &Member, context: &Context<'c>) -> Option<(&'static Kind, &'c str)> {
    let create = &member.progress.create;
    let is_due = create.is_obstructed || snapshot.deletions.simulated.is_some() && is_wanted(member);
    let records = kinds::kind(RECORD_KIND).filter(|_| is_due && create.has_begun() && !create.done)?;
    let zone = records.parent()?;
    Some((records, kinds::kind(zone.kind)?.shown_id(context.parents.get(zone.field)?)?))
}

/// Returns the read of the zone's records, if it is needed.
pub(super) fn read(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
) -> Option<(ReadTarget, Request, Option<Paging>)> {
    let (records, zone) =
        zone(snapshot, member, context).filter(|(_, zone)| !model::placeholder::is_placeholder_id(zone))?;
    let path = records.routes.collection;
    let request = fill(Method::Get, path, [context.account, zone, ""])?;
    (*member.detail(path) == Observed::Unread).then_some((
        ReadTarget::Detail(path),
        request,
        records.routes.list,
    ))
}

/// Plans the deletion of the next record. None is deleted unless all may be.
pub(super) fn step(task: &ApplyTask<'_>) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
    let Some((records, zone_id)) = zone(snapshot, member, context) else { return Ok(None) };
    let listed = match member.detail(records.routes.collection) {
        Observed::Unread => return Ok(read(snapshot, member, context).map(|_| Step::Reading)),
        Observed::Seen(listed, _) => as_items(listed),
        Observed::Failed(fault) => return Err(hold_from_record_read(member, fault, records)),
        Observed::Absent(_) => return Err(hold_from_record_read(member, &unexpected_response(), records)),
    };
    let Some(host) = desired.key_parts.values().next() else { return Ok(None) };
    let zone = Zone { id: zone_id.to_owned(), name: zone_name(records, context) };
    let live =
        Vec::from_iter(listed.iter().filter_map(|item| parse_record(item, &member.related.bound_claims)));
    let zone = ZoneRecords::new(&zone, &live);
    let in_the_way = zone.addresses(host);
    let is_left = |item: &&Value| {
        in_the_way.iter().any(|record| item["id"] == record.id)
            && !member.progress.create.displaced.contains(item)
    };
    let Some(next) = listed.iter().find(is_left) else { return Ok(None) };
    if member.registry.is_some() && !member.progress.registry.is_fresh {
        return Ok(Some(Step::Registry(registry::RegistryRequest::fresh())));
    }

    let request = dns::PermitRequest {
        namespace: host_claims::confined_namespace(member, host),
        take_from: registration::take_from(member),
        ..dns::PermitRequest::new(Writer::CustomDomain, Action::Change, host, "CNAME")
    };
    let publishers = Publishers::new(snapshot.publishers.clone());
    let holders = Holders { zone: &zone, publishers: &publishers, registry: member.registry.as_deref() };
    let permit = match holders.permit(&request, &in_the_way) {
        Ok(permit) => permit,
        Err(refusal) => {
            let message = format!("cannot take over {host}: {}", refusal.message);
            let hold = Hold {
                detail: Some(Detail::Collision),
                ..Hold::new(refusal.reason(Reason::HostnameConflict), message)
            };
            return take_back_create_intent(member).map(Some).ok_or(hold);
        }
    };
    let id = text(next, "id");
    let Some(call) = fill(Method::Delete, records.routes.item, [context.account, zone_id, id]) else {
        return Ok(None);
    };
    let write = Write::Displace(permit, next.clone());
    Ok(Some(Step::call(context, write, call, Vec::new(), Proof::AdoptionPolicy(id.to_owned()))))
}

fn zone_name(records: &Kind, context: &Context<'_>) -> String {
    let zone = records.parent().and_then(|parent| context.parents.get(parent.field));
    canonical(zone.map_or("", |zone| text(&zone.spec, "name")))
}

/// Describes the records that were deleted for a create, or are `planned` to be, for the plan and the log of the create.
pub(super) fn differences(member: &Member, planned: &[Planned]) -> Vec<FieldDiff> {
    let describe =
        |to: String| FieldDiff { field: "deletes the DNS record", from: Value::Null, to: to.into() };
    let planned = planned.iter().filter_map(|planned| match &planned.write {
        Write::Displace(_, record) => Some(describe_record(record)),
        _ => None,
    });
    member.progress.create.displaced_records().chain(planned).map(describe).collect()
}
