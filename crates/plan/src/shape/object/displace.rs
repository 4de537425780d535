//! Lets a kind that brings its own DNS record take over a hostname, by deleting the records in its way just before the
//! create.
//!
//! The create is tried first, so that the records stay if Cloudflare refuses it for another reason.

use cf_api::request::{Method, Request};
use kinds::Kind;
use kinds::json::{as_items, text};
use kinds::names::routing::{MARK_PREFIX, RECORD_KIND};
use kinds::table::Paging;
use serde_json::Value;

use crate::model::request::fill;
use crate::model::{
    Adoption, ApplyTask, Context, FieldDiff, Hold, Member, Observed, Proof, ReadTarget, Snapshot, Step,
    Write, hold_from_record_read, policy, unexpected_response,
};

/// Whether the member asks to replace the records of its hostname.
pub(super) fn is_wanted(member: &Member) -> bool {
    !(member.kind.hooks.tenancy.withdraws)(&member.object.spec)
        && member.kind.hooks.exposure.brings_record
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
        zone(snapshot, member, context).filter(|(_, zone)| !crate::model::is_placeholder_id(zone))?;
    let path = records.routes.collection;
    let request = fill(Method::Get, path, [context.account, zone, ""])?;
    (*member.detail(path) == Observed::Unread).then_some((
        ReadTarget::Detail(path),
        request,
        records.routes.list,
    ))
}

/// Plans the deletion of the next record. None is deleted if one of them belongs to a DNSRecord, a route or another product.
pub(super) fn step(task: &ApplyTask<'_>) -> Result<Option<Step>, Hold> {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
    let Some((records, zone)) = zone(snapshot, member, context) else { return Ok(None) };
    let found = match member.detail(records.routes.collection) {
        Observed::Unread => return Ok(read(snapshot, member, context).map(|_| Step::Reading)),
        Observed::Seen(found, _) => as_items(found),
        Observed::Failed(fault) => return Err(hold_from_record_read(member, fault, records)),
        Observed::Absent(_) => return Err(hold_from_record_read(member, &unexpected_response(), records)),
    };
    let host = desired.key_parts.values().next().map(String::as_str);
    let is_in_the_way = |it: &&Value| {
        (records.hooks.tenancy.dns_name)(it)
            .is_some_and(|(name, is_address)| is_address && Some(name) == host)
    };
    let is_routed = found.iter().any(|it| text(it, "name").strip_prefix(MARK_PREFIX) == host);
    let is_taken =
        |it: &Value| member.bound_claims.contains_key(text(it, "id")) || it["meta"]["read_only"] == true;
    let mut all = found.iter().filter(is_in_the_way);
    if is_routed || all.clone().any(is_taken) {
        return Ok(None);
    }
    let delete = |record: &Value| {
        let id = records.id_of(record)?;
        let call = fill(Method::Delete, records.routes.item, [context.account, zone, id])?;
        Some(Step::call(
            context,
            Write::Displace(record.clone()),
            call,
            Vec::new(),
            Proof::AdoptionPolicy(id.to_owned()),
        ))
    };
    Ok(all.find(|it| !member.progress.create.displaced.contains(it)).and_then(delete))
}

/// Describes the deleted records for the plan and the log of the create.
pub(super) fn differences(member: &Member) -> Vec<FieldDiff> {
    let describe =
        |to: String| FieldDiff { field: "deletes the DNS record", from: Value::Null, to: to.into() };
    member.progress.create.displaced_records().map(describe).collect()
}
