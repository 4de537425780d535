//! Chooses the reads for plain objects. Resources with the same parent share one list request when that is cheaper than
//! reading their objects one by one.

use cf_api::budget::Class;
use cf_api::request::{Method, Request};
use kinds::names;
use kinds::table::{Lifecycle, Paging};
use model::request::request;
use model::{
    Adoption, Context, CreateIntent, Desired, Intent, Member, Observed, Read, ReadTarget, Snapshot, UnitKey,
    access, context, followed, hosts, is_id_of, limits, loose_key, policy, reading_context,
};
use serde_json::Value;

use super::adoption::replaces_own;
use super::listing::{filtered, of_parent};
use super::need::{Need, needs_no_lookup};
use super::rename::is_renaming;
use super::{delete, displace, entries, expiry, identical, losses, neighbours, parent_read, sub_resource};
use crate::ownership::registration::{Pointer, lists_all_parents};
use crate::ownership::{claim, ensure_no_conflict, issued_secret};
use crate::shape::reading::{id_to_refresh, is_idle};
use crate::shape::{singleton, upload};

pub(crate) fn reads(snapshot: &Snapshot) -> Vec<Read> {
    let mut single = Vec::new();
    for (id, member) in &snapshot.members {
        let Ok(context) = reading_context(member) else { continue };
        let Some((what, request, paging)) = single_request(snapshot, member, &context) else { continue };
        let members = vec![id.clone()];
        single.push(Read { cred: context.cred.clone(), members, what, request, paging, class: member.class });
    }
    if single.is_empty() {
        return parent_read::reads(snapshot);
    }
    shared_list(snapshot, &single).map_or_else(|| share_lookups(single), |list| vec![list])
}

/// Merges identical lookups. Where the API cannot filter by key, each would read the whole list.
fn share_lookups(single: Vec<Read>) -> Vec<Read> {
    let mut merged: Vec<Read> = Vec::with_capacity(single.len());
    for read in single {
        let is_whole =
            read.what == ReadTarget::Lookup && read.paging.is_some() && read.request.query.is_empty();
        let is_same = |other: &&mut Read| {
            (other.what, &other.cred, &other.request) == (read.what, &read.cred, &read.request)
        };
        match is_whole.then(|| merged.iter_mut().find(is_same)).flatten() {
            Some(other) => {
                other.class = other.class.min(read.class);
                other.members.extend(read.members);
            }
            None => merged.push(read),
        }
    }
    merged
}

/// Builds the read that a member needs if no shared list is used.
fn single_request(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
) -> Option<(ReadTarget, Request, Option<Paging>)> {
    let routes = &member.kind.routes;
    let item = |what, external: &str| match routes.list.filter(|_| routes.read_by_list) {
        Some(paging) => Some((what, request(Method::Get, routes.collection, context, "")?, Some(paging))),
        None => Some((what, request(Method::Get, routes.item, context, external)?, None)),
    };
    if let Some(read) = displace::read(snapshot, member, context).filter(|_| !is_idle(snapshot, member)) {
        return Some(read);
    }
    Some(match need(snapshot, member, context) {
        Need::Nothing => return None,
        Need::Item(external) => item(ReadTarget::Item, &external)?,
        Need::Recorded(external) => item(ReadTarget::Recorded, &external)?,
        Need::ToAdopt(external) => item(ReadTarget::ToAdopt, &external)?,
        // A singleton has one object per parent, so it is read directly instead of listed.
        Need::Lookup if member.kind.traits().is_part_of_parent => item(ReadTarget::Lookup, context.parent)?,
        Need::Lookup => match routes.list {
            None => {
                item(ReadTarget::Lookup, context::desired(member, context).ok()?.key_parts.values().next()?)?
            }
            Some(Paging::Pages(size)) if !routes.lookup.is_empty() => (
                ReadTarget::Lookup,
                lookup_request(member, context)?,
                Some(Paging::Pages(size.min(LOOKUP_PAGE))),
            ),
            paging => (ReadTarget::Lookup, lookup_request(member, context)?, paging),
        },
        Need::Detail(path, id, paging) => {
            (ReadTarget::Detail(path), request(Method::Get, path, context, &id)?, paging)
        }
        Need::Nested(path, [outer, inner]) => (
            ReadTarget::Detail(path),
            Request::new(Method::Get, path, &[context.parent, &outer, &inner]).ok()?,
            None,
        ),
        Need::Build(path, id) => {
            let request = Request::new(Method::Get, path, &[context.parent, &id, "latest"]).ok()?;
            (ReadTarget::Detail(path), request.query("include", "modules,sourcemaps"), None)
        }
        Need::Issued(external) => {
            let path = member.kind.issued?.path;
            (ReadTarget::Issued, request(Method::Get, path, context, &external)?, None)
        }
        // Only the sender knows the token's type, and substitutes the account route for an account-owned token.
        Need::Verify => {
            (ReadTarget::Verify, Request::new(Method::Get, member.kind.secret?.verify, &[]).ok()?, None)
        }
    })
}

/// Returns true if a request can be built for the next read that the member needs.
pub(crate) fn is_readable(snapshot: &Snapshot, member: &Member) -> bool {
    let Ok(context) = reading_context(member) else { return false };
    single_request(snapshot, member, &context).is_some()
        || parent_read::of(snapshot, member).is_some()
        || !losses::losses(snapshot, member).pending.is_empty()
        || !super::pending_checks(snapshot, member).is_empty()
}

/// The page size of a lookup, such as for the records with one name and type. Every list endpoint allows 50.
pub(crate) const LOOKUP_PAGE: u32 = 50;

/// Returns one list request that replaces the individual reads, if the unit can be listed and listing is cheaper.
fn shared_list(snapshot: &Snapshot, single: &[Read]) -> Option<Read> {
    let UnitKey::Children { .. } = snapshot.unit else { return None };
    let single: Vec<&Read> = single.iter().filter(|read| is_served_by_list(snapshot, read)).collect();
    if !matches!(snapshot.listing, Observed::Unread) || single.is_empty() {
        return None;
    }
    let kind = snapshot.members.values().next()?.kind;
    let paging = kind.routes.list.filter(|_| kind.is_listed())?;
    let pages = paging.requests(snapshot.memory.listed.unwrap_or(0));
    let cheaper_one_by_one = single.len() < pages && single.len() <= limits::LOOKUPS_MAX;
    if cheaper_one_by_one && !snapshot.members.values().any(neighbours::needs_list) {
        return None;
    }
    let reader = single.iter().find(|read| !snapshot.refused.contains(&read.cred))?;
    let member = snapshot.members.get(reader.members.first()?)?;
    let context = reading_context(member).ok()?;
    let all = request(Method::Get, kind.routes.collection, &context, "")?;
    let request =
        if lists_all_parents(member) { filtered(all, kind) } else { of_parent(all, kind, context.parent) };
    Some(Read {
        cred: reader.cred.clone(),
        members: snapshot.members.keys().cloned().collect(),
        what: ReadTarget::List,
        request,
        paging: Some(paging),
        class: single.iter().map(|read| read.class).min().unwrap_or(Class::Drift),
    })
}

/// Returns true if the shared list can make a read unnecessary.
fn is_served_by_list(snapshot: &Snapshot, read: &Read) -> bool {
    let mut members = read.members.iter().filter_map(|id| snapshot.members.get(id));
    match read.what {
        ReadTarget::Detail(_) | ReadTarget::ToAdopt | ReadTarget::Issued => false,
        // If the parent was deleted outside kflare, its list fails, but a read shows that the object is gone too.
        ReadTarget::Item => {
            !members.any(|it| it.needs_own_read() || it.object.is_deleting() && it.named_parent().is_some())
        }
        _ => true,
    }
}

pub(crate) fn need(snapshot: &Snapshot, member: &Member, context: &Context<'_>) -> Need {
    if let (Some(external), Observed::Unread) = (id_to_refresh(member), &member.cloudflare.live) {
        return Need::Item(external.to_owned());
    }
    if is_idle(snapshot, member) {
        return Need::Nothing;
    }
    if member.is_in_teardown() {
        return deletion_need(snapshot, member);
    }
    // Nothing is created or adopted while a deletion waits.
    if member.object.is_deleting() && matches!(member.cloudflare.live, Observed::Absent(_)) {
        return Need::Nothing;
    }
    if singleton::ensure_may_manage(snapshot, member, context).is_err() {
        return Need::Nothing;
    }
    if member.kind.secret.is_some() && context::desired(member, context).is_err() {
        return Need::Nothing;
    }
    if member.kind.secret.is_some() && matches!(member.cloudflare.verified, Observed::Unread) {
        return Need::Verify;
    }
    // Nothing can be uploaded without the content, so reading the object would be wasted.
    if !member.kind.inputs.is_empty() && context::desired(member, context).is_err() {
        return Need::Nothing;
    }
    if let Some(need) = sub_resource::operation_need(snapshot, member) {
        return need;
    }
    if let Some(external) = singleton::named_id(member, context) {
        if claim::ensure_valid_id(member, external).is_err() {
            return Need::Nothing;
        }
        match &member.cloudflare.live {
            Observed::Unread => return Need::Item(external.to_owned()),
            Observed::Seen(..)
                if matches!(member.cloudflare.found, Observed::Unread)
                    && (watches_for_duplicate(member, context)
                        || followed::follows_address(member)
                        || super::covered::needs_list(member)) =>
            {
                return Need::Lookup;
            }
            Observed::Seen(..) if issued_secret::should_fetch(snapshot, member, external) => {
                return Need::Issued(external.to_owned());
            }
            Observed::Seen(live, _)
                if member.cloudflare.found == Observed::Unread && is_renaming(member, context, live) =>
            {
                return lookup_if_unread(member);
            }
            Observed::Seen(live, _) => {
                return detail_need(snapshot, member, context, live, external).unwrap_or(Need::Nothing);
            }
            Observed::Failed(_) => return Need::Nothing,
            Observed::Absent(_) if member.kind.lifecycle == Lifecycle::Observed => return Need::Nothing,
            Observed::Absent(_) => {}
        }
    }
    acquisition_need(snapshot, member, context)
}

/// Returns the next read for a member that has no object yet.
fn acquisition_need(snapshot: &Snapshot, member: &Member, context: &Context<'_>) -> Need {
    // The object was created in this reconcile.
    if member.cloudflare.live.seen().is_some() && member.progress.create.has_begun() {
        return Need::Nothing;
    }
    let Ok(desired) = context::desired(member, context) else { return Need::Nothing };
    let adopted =
        member.object.annotation(names::ADOPT_ID).filter(|external| is_id_of(member.kind, external));
    let adopted = adopted.filter(|_| !member.kind.traits().is_part_of_parent);
    if let (Some(external), Observed::Unread) = (adopted, &member.cloudflare.live) {
        return Need::Item(external.to_owned());
    }
    if let (Some(external), Observed::Unread) =
        (adopted.filter(|id| replaces_own(member, id)), &member.cloudflare.to_adopt)
    {
        return Need::ToAdopt(external.to_owned());
    }
    if let Some(need) = hosts_to_adopt(member, context, desired) {
        return need;
    }
    if let Some(need) = identical::need(snapshot, member, context, desired) {
        return need;
    }
    if needs_no_lookup(member, desired) || is_named(member) {
        Need::Nothing
    } else {
        lookup_if_unread(member)
    }
}

/// Returns the read of the items of a list that the member asks to adopt or observe. Its name is unique.
fn hosts_to_adopt(member: &Member, context: &Context<'_>, desired: &Desired) -> Option<Need> {
    if !member.kind.lists_hosts()
        || !policy::is_observed(member) && policy::adoption(&member.object) == Ok(Adoption::Never)
    {
        return None;
    }
    let named = member.cloudflare.to_adopt.seen().or(member.cloudflare.live.seen());
    let mut all = named.into_iter().chain(member.cloudflare.found.seen().into_iter().flatten());
    sub_resource::hosts_need(
        member,
        all.find(|it| loose_key(member, it, &context.parents) == desired.loose_key)?,
    )
}

/// Returns the next read from another endpoint of the object, once the member is known to own it.
fn detail_need(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
    live: &Value,
    external: &str,
) -> Option<Need> {
    let desired = context::desired(member, context).ok()?;
    let checks = &member.kind.hooks.checks;
    let second_look = member.kind.second_read.filter(|path| *member.detail(path) == Observed::Unread);
    let need = second_look
        .filter(|_| (checks.unusable)(live).is_some())
        .map(|path| Need::Detail(path, external.to_owned(), None))
        .or_else(|| upload::need(member, desired, live, external))
        .or_else(|| sub_resource::need(member, external))
        .or_else(|| expiry::need(member, live, external))
        .or_else(|| sub_resource::warning_need(snapshot, member, external))?;
    let identity = &member.kind.identity;
    let needs_no_label = identity.label.is_none() || policy::is_observed(member) || member.kind.lists_hosts();
    let is_owned = live.pointer(identity.wire).and_then(Value::as_str) == Some(external)
        && (needs_no_label || member.label() == Some(external))
        && ensure_no_conflict(snapshot, &member.id(), external).is_ok()
        && claim::ensure_owned(member, context, desired, live, external).is_ok()
        && !upload::is_replaced(member, live);
    is_owned.then_some(need)
}

/// Returns true if the object to adopt is specified by ID and that ID has been read. Other objects with the same key
/// are then irrelevant, unless an earlier create by kflare may have produced one.
pub(crate) fn is_named(member: &Member) -> bool {
    member.object.annotation(names::ADOPT_ID).is_some()
        && CreateIntent::of(&member.object).is_none()
        && matches!(member.cloudflare.live, Observed::Seen(..) | Observed::Failed(_))
}

fn lookup_if_unread(member: &Member) -> Need {
    if matches!(member.cloudflare.found, Observed::Unread) { Need::Lookup } else { Need::Nothing }
}

/// Returns true if a member that owns its object still has the annotation of a create that may have produced a
/// duplicate.
fn watches_for_duplicate(member: &Member, context: &Context<'_>) -> bool {
    let Some(intent) =
        CreateIntent::of(&member.object).filter(|_| member.progress.create.intent == Intent::Unwritten)
    else {
        return false;
    };
    context::desired(member, context).is_ok_and(|desired| !intent.is_harmless(desired))
}

fn deletion_need(snapshot: &Snapshot, member: &Member) -> Need {
    let nothing = !member.object.has_finalizer()
        || !member.users.dependents.is_empty()
        || !member.users.tenants.is_empty()
        || member.kind.lifecycle == Lifecycle::Observed;
    if nothing {
        return Need::Nothing;
    }
    let is_shared_zone = access::depends_on_object(member) && !member.progress.delete.done;
    let to_verify = claim::id_to_verify(member).or(member.external_id().filter(|_| is_shared_zone));
    let to_verify = to_verify.or_else(|| losses::guarded_for_others(snapshot, member));
    let to_verify = to_verify.or_else(|| Pointer::has_peer_tunnel(member).then(|| member.external_id())?);
    if let (Some(external), Observed::Unread) = (to_verify, &member.cloudflare.live)
        && is_id_of(member.kind, external)
    {
        return Need::Item(external.to_owned());
    }
    if let Some(external) = delete::status_id_to_read(member) {
        return Need::Recorded(external.to_owned());
    }
    let doomed =
        member.cloudflare.live.seen().and_then(|_| crate::shape::object::doomed::object_to_delete(member));
    let unproven =
        member.cloudflare.live.seen().filter(|live| doomed.is_some() && !hosts::is_own_list(member, live));
    if let Some(need) = unproven.and_then(|live| sub_resource::hosts_need(member, live)) {
        return need;
    }
    if let Some(need) = doomed.and_then(|external| entries::need(member, &external)) {
        return need;
    }
    let searches = CreateIntent::of(&member.object).is_some()
        || member.progress.delete.hidden.is_some()
        || neighbours::needs_list(member) && !member.progress.listed;
    if searches { lookup_if_unread(member) } else { Need::Nothing }
}

fn lookup_request(member: &Member, context: &Context<'_>) -> Option<Request> {
    let routes = &member.kind.routes;
    let names: Vec<&'static str> =
        routes.lookup.iter().filter_map(|(_, pointer)| pointer.strip_prefix('/')).collect();
    // If the spec of a resource that is being deleted yields no key, use the key from its creating annotation.
    let of_intent = CreateIntent::of(&member.object).and_then(|intent| intent.parts(&names));
    let wanted = context::desired(member, context).ok().map(|desired| &desired.key_parts);
    let parts = match wanted {
        Some(parts) => parts,
        None => &of_intent?,
    };
    let mut call = request(Method::Get, routes.collection, context, "")?;
    call = filtered(call, member.kind);
    for (parameter, pointer) in routes.lookup {
        let value = match pointer.strip_prefix('/') {
            Some(name) => parts.get(name)?.clone(),
            None if lists_all_parents(member) => continue,
            None => context.parent.to_owned(),
        };
        call = call.query(*parameter, value);
    }
    Some(call)
}

/// Whether the member is likely to create an object next.
#[must_use]
pub fn is_about_to_create(member: &Member) -> bool {
    let object = &member.object;
    let is_idle = member.progress.is_settled() || policy::is_paused(object) || object.is_deleting();
    if is_idle || member.kind.lifecycle == Lifecycle::Observed || member.progress.create.has_begun() {
        return false;
    }
    let is_known = member.kind.external_id(object).is_some() || object.annotation(names::ADOPT_ID).is_some();
    if member.cloudflare.live.seen().is_some()
        || (is_known && !matches!(member.cloudflare.live, Observed::Absent(_)))
    {
        return false;
    }
    let Ok(context) = reading_context(member) else { return false };
    let Ok(desired) = context::desired(member, &context) else { return false };
    match member.cloudflare.found {
        Observed::Absent(_) => true,
        Observed::Unread => needs_no_lookup(member, desired),
        Observed::Seen(..) | Observed::Failed(_) => false,
    }
}
