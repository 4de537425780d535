//! Changes the type or the holder of a name's record without a gap: the new DNSRecord deletes the records in its way in the
//! batch that creates its own, and a deleted DNSRecord waits for that.

use std::time::Duration;

use cf_api::request::{Method, Request};
use kinds::hooks::dns_record::coexistence::excludes;
use kinds::hooks::domain_name::canonical;
use kinds::json::text;
use kinds::names::routing::RECORD_KIND;
use kinds::table::Paging;
use kinds::{Reason, Resource, names};
use model::dns::zone::Zone;
use model::dns::{LiveRecord, ZoneRecords, collide, is_address, parse_record};
use model::former_holders::HostRequest;
use model::hold::Detail;
use model::host_proof::HostProof;
use model::registry::RegistryRequest;
use model::request::request;
use model::{
    ApplyTask, Context, DeleteTask, Hold, Member, Planned, Proof, Snapshot, Step, Write, context,
    host_claims, is_guarded, limits, policy,
};
use serde_json::Value;

use super::reads::Reads;

fn record_name(record: &Resource, zone: &Resource) -> Option<String> {
    (kinds::kind(RECORD_KIND)?.hooks.tenancy.host)(&record.spec, zone)
}

/// Returns the full name of a DNSRecord of the type A, AAAA or CNAME.
#[must_use]
pub fn address_name(record: &Resource, zone: &Resource) -> Option<String> {
    is_address(text(&record.spec, "type")).then(|| record_name(record, zone)).flatten()
}

/// Returns who will give the name of a deleted DNSRecord another address in place of its own.
#[must_use]
pub fn host_successor<'r>(member: &Member, requests: &'r [HostRequest]) -> Option<&'r HostRequest> {
    let zone = member.related.references.get(member.kind.parent()?.field)?.found()?;
    let host = address_name(&member.object, zone)?;
    requests.iter().find(|request| request.host == host)
}

/// Holds the deletion of a record that another writer is about to replace, and lets that writer delete it.
pub(super) fn ensure_no_gap(task: &DeleteTask<'_>) -> Result<(), Hold> {
    let DeleteTask { snapshot, id, member, now } = *task;
    let Some((request, since)) = member.users.host_successor.as_deref() else { return Ok(()) };
    let successor = &request.member;
    // The successor may be unable to replace an address that mail needs, and would get the host once that is gone.
    if let Some(why) = &member.progress.dependent
        && is_guarded(member)
    {
        let message = format!(
            "{successor} has not replaced the record, and {why}; to delete it anyway, annotate this resource with {}: delete",
            names::DELETION_POLICY
        );
        let hold = Hold::new(Reason::AwaitingSuccessor, message);
        return Err(Hold {
            retry_after: Some(limits::POLL_INTERVAL_MIN),
            detail: Some(Detail::OffersRecord),
            ..hold
        });
    }
    // A dry run shows the outcome of the exchange.
    if snapshot.deletions.simulated.is_some() {
        return Ok(());
    }
    let waited = Duration::try_from(now.duration_since(*since)).unwrap_or_default();
    // One that is still blocked after the offer has another record in its way, which may stay for good.
    let left =
        if successor.kind == id.kind && successor.key.namespace == id.key.namespace && !request.is_blocked {
            limits::POLL_INTERVAL_MAX
        } else {
            limits::HOST_SUCCESSOR_WAIT.saturating_sub(waited)
        };
    if left.is_zero() || !is_guarded(member) {
        return Ok(());
    }
    let message = format!(
        "the record stays until {successor} has replaced it; if this lasts, correct that one, or apply a correct one before you \
         delete it; to go on without a record, annotate this resource with {}: delete",
        names::DELETION_POLICY
    );
    Err(Hold {
        retry_after: Some(left),
        detail: Some(Detail::OffersRecord),
        ..Hold::new(Reason::AwaitingSuccessor, message)
    })
}

/// Whether a record may be in the way that no lookup shows. A dry run sees no refusal.
pub(super) fn is_obstructed(snapshot: &Snapshot, member: &Member) -> bool {
    let state = &snapshot.deletions;
    member.progress.create.exists.is_some() || state.simulated.is_some() && !state.former_holders.is_empty()
}

/// Whether the member is a new DNSRecord that something may be in the way of, which something else may have given up.
fn applies(snapshot: &Snapshot, member: &Member) -> bool {
    let create = &member.progress.create;
    member.kind.name == RECORD_KIND
        && !snapshot.deletions.former_holders.is_empty()
        && (is_obstructed(snapshot, member)
            || member.cloudflare.found.seen().is_some_and(|found| !found.is_empty()))
        && !(create.has_replaced || create.done || member.object.is_deleting() || policy::is_observed(member))
}

/// Returns the read of the zone's records, if [`deletions`] waits for it.
pub(super) fn pending(snapshot: &Snapshot, member: &Member) -> Vec<(Request, Option<Paging>)> {
    if !applies(snapshot, member) || member.cloudflare.live.seen().is_some() {
        return Vec::new();
    }
    let Ok(context) = context::for_apply(member) else { return Vec::new() };
    let mut reads = Reads::new(snapshot, member, &context);
    reads.list(RECORD_KIND, Some(context.parent));
    reads.pending
}

/// What a new DNSRecord can do about the records in its way.
pub(super) enum Replacement {
    /// Nothing, because there are none or one of them must stay.
    Impossible,
    /// This step comes first.
    After(Step),
    /// These deletions go with its create.
    With(Vec<Planned>),
}

/// Plans the deletion of the records in the way of a create, if their holders have given up all of them.
pub(super) fn deletions(task: &ApplyTask<'_>) -> Result<Replacement, Hold> {
    let ApplyTask { snapshot, member, context, desired, .. } = *task;
    let zone = member.kind.parent().and_then(|parent| context.parents.get(parent.field));
    let (true, Some(zone)) = (applies(snapshot, member), zone) else { return Ok(Replacement::Impossible) };
    let mut reads = Reads::new(snapshot, member, context);
    let listed = reads.list(RECORD_KIND, Some(context.parent));
    if !reads.pending.is_empty() {
        return Ok(Replacement::After(Step::Reading));
    }
    reads.failed.map_or(Ok(()), Err)?;
    let (host, kind) = (record_name(&member.object, zone).unwrap_or_default(), text(&desired.body, "type"));
    let zone = Zone { id: context.parent.to_owned(), name: canonical(text(&zone.spec, "name")) };
    let live = Vec::from_iter(listed.iter().filter_map(|item| parse_record(item, &snapshot.claims)));
    let (records, holders) = (ZoneRecords::new(&zone, &live), &snapshot.deletions.former_holders);

    let mut former = holders.leaving.find(&zone.name, &live);
    former.retain(|former| former.host == host && is_address(kind));
    let namespace = host_claims::confined_namespace(member, &host);
    let is_in_the_way = |record: &&&LiveRecord| match kind {
        _ if record.kind != kind => {
            collide(&record.kind, kind) && excludes(&record.kind, kind, host == zone.name)
        }
        "CNAME" => true,
        _ => record.content.eq_ignore_ascii_case(text(&desired.body, "content")),
    };
    let in_the_way = Vec::from_iter(records.records(&host).iter().filter(is_in_the_way));
    for record in &in_the_way {
        if former.iter().all(|former| former.record.id != record.id) {
            let Some(published) = holders.of_publisher(&records, record, (kind, namespace)) else {
                return Ok(Replacement::Impossible);
            };
            former.push(published);
        }
    }
    if in_the_way.is_empty() {
        return Ok(Replacement::Impossible);
    }
    if member.registry.is_some() && !member.progress.registry.is_fresh {
        return Ok(Replacement::After(Step::Registry(RegistryRequest::fresh())));
    }
    let planned = former.iter().map(|former| {
        let item = listed.iter().find(|item| item["id"] == former.record.id)?;
        deletion(
            member,
            context,
            Write::Displace(former.permit(member.registry.as_deref())?, item.clone()),
            item,
        )
    });
    Ok(planned.collect::<Option<_>>().map_or(Replacement::Impossible, Replacement::With))
}

fn deletion(member: &Member, context: &Context<'_>, write: Write, record: &Value) -> Option<Planned> {
    let id = text(record, "id");
    let call = request(Method::Delete, member.kind.routes.item, context, id)?;
    Some(Planned { write, call, batchable: true, why: Vec::new(), proof: Proof::Host(HostProof::Offered) })
}
