//! Reads the tokens of a unit's members, and the permission groups and zones that they name.

use std::collections::BTreeSet;

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request as Call};
use jiff::Timestamp;
use kinds::hooks::domain_name;
use kinds::json::{as_items, text};
use kinds::permission_names::is_well_known;
use kinds::table::{Paging, ParentRead};
use kinds::{Kind, Reason};
use model::limits::POLL_INTERVAL_MAX;
use model::request::request;
use model::{
    Hold, Member, Observed, Read, ReadFault, ReadResponse, ReadTarget, Snapshot, context, hold_from_fault,
    hold_from_parent_read, is_id_of, lag, reading_context, unexpected_response,
};
use serde_json::{Value, json};

use super::name::{self, Tag};
use super::rights::{self, Scope};
use super::{grants, secret};
use crate::shape::inventory::ObjectList;

/// The field of the spec that lists zones, and the key of the listed zones among a member's details.
const ZONES: &str = "zones";

/// Returns the tokens of the member and of the resources that it has replaced.
pub(super) fn tokens(member: &Member) -> &[Value] {
    member.cloudflare.found.seen().map_or(&[], Vec::as_slice)
}

pub(super) fn find<'m>(member: &'m Member, id: &str) -> Option<&'m Value> {
    tokens(member).iter().find(|token| token["id"] == id)
}

/// Returns the `id` and `name` of the zones that the spec or a token names.
pub(super) fn zones(member: &Member) -> &[Value] {
    member.detail(ZONES).seen().map_or(&[], as_items)
}

pub(super) fn has_read_zones(member: &Member) -> bool {
    member.detail(ZONES).seen().is_some()
}

/// Returns the `id`, `name` and `scopes` of all permission groups.
pub(super) fn groups(member: &Member) -> &[Value] {
    member.detail(rights::route(member).groups).seen().map_or(&[], as_items)
}

pub(super) fn zone_kind(member: &Member) -> Option<&'static Kind> {
    let reference = member.kind.references.iter().find(|reference| reference.field.starts_with(ZONES))?;
    kinds::kind(reference.kind)
}

/// Returns true if kflare may have created a token for the member. It adds the finalizer first.
pub(super) fn may_have_token(member: &Member) -> bool {
    member.object.has_finalizer() || member.recorded_id().is_some()
}

/// Returns the ID of the token that the member should have, if the list lacks it. A list with several pages can miss one.
pub(super) fn unlisted(member: &Member) -> Option<String> {
    let id = match secret::stored(member) {
        Some(stored) => stored.receipt.id,
        None => member.recorded_id()?.to_owned(),
    };
    (find(member, &id).is_none() && is_id_of(member.kind, &id)).then_some(id)
}

/// Returns true if the member may be given a token. Its lifetime is checked later, because reads do not know the time.
fn may_get_token(member: &Member) -> bool {
    let any_time = Timestamp::UNIX_EPOCH;
    !member.object.is_deleting()
        && context::for_apply(member).is_ok()
        && grants::ensure_granted(member, Some(any_time), any_time).is_ok()
}

/// Returns the next read for a member: its tokens, then the one that the list missed, the permission groups and the zones.
pub(super) fn next_read(member: &Member) -> Option<Read> {
    let context = reading_context(member).ok()?;
    let may_get_token = may_get_token(member);
    // A resource that is refused from the start costs no call.
    if member.progress.is_settled() || (!may_get_token && !may_have_token(member)) {
        return None;
    }
    let read = |what, request: Call, paging| {
        Some(Read {
            cred: context.cred.clone(),
            members: vec![member.id()],
            what,
            request,
            paging,
            class: member.class,
        })
    };
    let get = |path, id: &str| request(Method::Get, path, &context, id);
    let routes = &member.kind.routes;
    match member.cloudflare.found {
        Observed::Unread => {
            // A token can expire during its overlap, and must still be deleted.
            let all = get(routes.collection, "")?.query("include_expired", "true");
            return read(ReadTarget::Lookup, all, routes.list);
        }
        Observed::Seen(..) => {}
        Observed::Absent(_) | Observed::Failed(_) => return None,
    }
    if member.cloudflare.recorded == Observed::Unread
        && let Some(id) = unlisted(member)
    {
        return read(ReadTarget::Recorded, get(routes.item, &id)?, None);
    }
    let groups = rights::route(member).groups;
    // Only the list of groups shows whether an unfamiliar name has replaced one that is granted.
    let has_unfamiliar_name = || {
        let mut held = tokens(member).iter().flat_map(|token| rights::held(token, &[]));
        !member.object.is_deleting()
            && held.any(|right| right.permission.is_some_and(|name| !is_well_known(&name)))
    };
    if *member.detail(groups) == Observed::Unread && (may_get_token || has_unfamiliar_name()) {
        return read(ReadTarget::Detail(groups), get(groups, "")?, Some(Paging::Single));
    }
    let asks_for_zones = may_get_token && !member.object.spec[ZONES].is_null();
    if (asks_for_zones || !zone_ids(member).is_empty()) && *member.detail(ZONES) == Observed::Unread {
        let list = ObjectList::all(zone_kind(member)?, context.account, context.account).pop()?;
        let (call, paging) = list.request()?;
        return read(ReadTarget::Detail(ZONES), call, paging);
    }
    None
}

/// Returns the IDs of the zones on which the member's tokens have rights.
fn zone_ids(member: &Member) -> BTreeSet<&str> {
    let mut ids = BTreeSet::new();
    for permission in tokens(member).iter().flat_map(rights::permissions) {
        if let (Scope::Zone, id) = Scope::of(permission.resource) {
            ids.insert(id);
        }
    }
    ids
}

/// Returns each read once for all members that need it.
pub(super) fn reads(snapshot: &Snapshot) -> Vec<Read> {
    let mut reads: Vec<Read> = Vec::new();
    for read in snapshot.members.values().filter_map(next_read) {
        match reads.iter_mut().find(|other| other.request == read.request && other.cred == read.cred) {
            Some(same) => {
                same.class = same.class.min(read.class);
                same.members.extend(read.members);
            }
            None => reads.push(read),
        }
    }
    reads
}

pub(super) fn fold(snapshot: &mut Snapshot, read: &Read, response: ReadResponse, began: Timestamp) {
    let items = match response {
        ReadResponse::Many { items, .. } => Ok(Vec::from_iter(items.iter())),
        ReadResponse::One(token) if read.what == ReadTarget::Recorded && token["id"].is_string() => {
            Ok(vec![token])
        }
        ReadResponse::One(_) => Err(unexpected_response()),
        ReadResponse::Failed(fault) => Err(fault),
    };
    for id in &read.members {
        let Some(member) = snapshot.members.get_mut(id) else { continue };
        match &items {
            Ok(items) => fold_items(member, read.what, items, began),
            Err(fault) => fold_fault(member, read.what, fault, began),
        }
        // The status shows the token that the Secret has, or is about to get.
        let current_id = match snapshot.memory.unstored.get(id) {
            Some(new) => Some(new.id.clone()),
            None => secret::stored(member).map(|stored| stored.receipt.id),
        };
        member.cloudflare.live = match current_id.and_then(|id| find(member, &id)) {
            Some(token) if name::serial(member, token).is_some() => Observed::Seen(token.clone(), began),
            _ => Observed::Unread,
        };
    }
}

fn fold_items(member: &mut Member, what: ReadTarget, items: &[Value], began: Timestamp) {
    match what {
        ReadTarget::Detail(ZONES) => {
            let zones = named_zones(member, items);
            member.cloudflare.details.insert(ZONES, Observed::Seen(zones, began));
        }
        ReadTarget::Detail(path) => {
            // All groups are kept, so that a typo gets a suggestion.
            let short = |group: &Value| json!({ "id": group["id"], "name": group["name"], "scopes": group["scopes"] });
            member.cloudflare.details.insert(path, Observed::Seen(items.iter().map(short).collect(), began));
        }
        ReadTarget::Recorded => {
            let related = related_tokens(member, items);
            if let Observed::Seen(tokens, _) = &mut member.cloudflare.found {
                tokens.extend(related);
            }
            member.cloudflare.recorded = Observed::Seen(items.first().cloned().unwrap_or_default(), began);
        }
        _ => member.cloudflare.found = Observed::Seen(related_tokens(member, items), began),
    }
}

fn fold_fault(member: &mut Member, what: ReadTarget, fault: &ReadFault, began: Timestamp) {
    // Cloudflare may answer for a deleted token as for an unknown path. The ID is well-formed, and the list lacks it too.
    let is_not_found = matches!(fault, ReadFault::Api(error) if error.class() == ErrorClass::NotFound || error.doubts_identifier());
    match what {
        ReadTarget::Detail(path) => {
            member.cloudflare.details.insert(path, Observed::Failed(fault.clone()));
        }
        ReadTarget::Recorded if is_not_found => member.cloudflare.recorded = Observed::Absent(began),
        ReadTarget::Recorded => member.cloudflare.recorded = Observed::Failed(fault.clone()),
        _ => member.cloudflare.found = Observed::Failed(fault.clone()),
    }
}

fn related_tokens(member: &Member, tokens: &[Value]) -> Vec<Value> {
    let own = Tag::new(member, 0);
    tokens.iter().filter(|token| Tag::of(token).is_some_and(|tag| tag.is_related(&own))).cloned().collect()
}

/// Returns the zones that the member's spec or tokens name.
fn named_zones(member: &Member, zones: &[Value]) -> Value {
    let (ids, asked) = (zone_ids(member), rights::asked(member));
    let mut named = Vec::new();
    for zone in zones {
        // Cloudflare lists an international zone in Unicode.
        let name = domain_name::canonical(text(zone, "name"));
        if ids.contains(text(zone, "id"))
            || asked.iter().any(|asked| asked.right.target.as_ref() == Some(&name))
        {
            named.push(json!({ "id": zone["id"], "name": name }));
        }
    }
    named.into()
}

/// Fails if a read has failed, or if the member's token may exist although it is not among its [`tokens`].
pub(super) fn ensure_complete(snapshot: &Snapshot, member: &Member) -> Result<(), Hold> {
    match (&member.cloudflare.found, &member.cloudflare.recorded) {
        (Observed::Failed(fault), _) | (_, Observed::Failed(fault)) => {
            Err(hold_from_fault(member, fault, "read the account's tokens"))
        }
        (_, Observed::Absent(began)) if !member.progress.create.done => {
            lag::recently_written(snapshot, &member.id(), *began)
        }
        (_, Observed::Seen(token, _)) if Tag::of(token).is_none() => {
            let message = format!(
                "the name of token {} does not show that kflare made it, so it is neither changed nor revoked; if it was \
                 renamed, delete it in the dashboard",
                text(token, "id")
            );
            Err(Hold { retry_after: Some(POLL_INTERVAL_MAX), ..Hold::new(Reason::AdoptionMismatch, message) })
        }
        _ => Ok(()),
    }
}

/// Fails if the permission groups or the zones could not be read.
pub(super) fn ensure_names_are_known(member: &Member) -> Result<(), Hold> {
    if let Observed::Failed(fault) = member.detail(rights::route(member).groups) {
        return Err(hold_from_fault(member, fault, "list the permission groups"));
    }
    if let Observed::Failed(fault) = member.detail(ZONES)
        && let Some(kind) = zone_kind(member)
    {
        let (doing, permission) = ("list the account's zones", kind.permissions.read);
        let read = ParentRead { path: ZONES, doing, permission, optional: false };
        return Err(hold_from_parent_read(member, fault, read));
    }
    Ok(())
}
