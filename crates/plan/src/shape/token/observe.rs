//! Reads the tokens of a unit's members, and the permission groups and zones that they name. Applies the outcomes of writes.

use std::collections::BTreeSet;

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request as Call};
use cf_api::token::Secret;
use jiff::Timestamp;
use kinds::hooks::domain_name;
use kinds::json::{as_items, text};
use kinds::table::Paging;
use kinds::{Kind, Reason};
use serde_json::{Value, json};

use super::name::Tag;
use super::rights::{self, Scope};
use super::secret;
use crate::model::request::request;
use crate::model::{
    Act, Event, Hold, Member, Observed, OneTimeSecret, Outcome, Part, Read, ReadFault, ReadResponse,
    ReadTarget, Reply, Snapshot, Write, call_of, context, hold_from_fault, hold_from_parent_read,
    hold_from_rejected_write, is_id_of, lag, reading_context, unexpected_response,
};
use crate::ownership::issued_secret;
use crate::shape::inventory::ObjectList;
use crate::shape::object::rejection;

/// Stands for the list of zones among a member's details.
const ZONES: &str = "zones";

/// Returns the tokens of the member and of the resources that it has replaced.
pub(super) fn tokens(member: &Member) -> &[Value] {
    member.found.seen().map_or(&[], Vec::as_slice)
}

pub(super) fn find<'m>(member: &'m Member, id: &str) -> Option<&'m Value> {
    tokens(member).iter().find(|token| token["id"] == id)
}

/// Returns the zones that the spec or a token names.
pub(super) fn zones(member: &Member) -> &[Value] {
    member.detail(ZONES).seen().map_or(&[], as_items)
}

pub(super) fn has_read_zones(member: &Member) -> bool {
    member.detail(ZONES).seen().is_some()
}

pub(super) fn groups(member: &Member) -> &[Value] {
    member.detail(rights::route(member).groups).seen().map_or(&[], as_items)
}

fn zone_kind(member: &Member) -> Option<&'static Kind> {
    kinds::kind(member.kind.references.iter().find(|it| it.field.starts_with(ZONES))?.kind)
}

/// Whether kflare may have made a token for the member. It adds the finalizer first.
pub(super) fn has_begun(member: &Member) -> bool {
    member.object.has_finalizer() || member.recorded_id().is_some()
}

/// Returns the ID of the token that the member should have, if the list lacks it. A list with several pages can miss one.
fn unlisted(member: &Member) -> Option<String> {
    let id = secret::stored(member).map(|it| it.receipt.id).or(member.recorded_id().map(str::to_owned))?;
    (find(member, &id).is_none() && is_id_of(member.kind, &id)).then_some(id)
}

/// Returns the next read for a member. One that is refused from the start costs no call.
pub(super) fn need(member: &Member) -> Option<(ReadTarget, Call, Option<Paging>)> {
    let (context, routes) = (reading_context(member).ok()?, &member.kind.routes);
    let is_granted =
        || rights::ensure_granted(member, Some(Timestamp::UNIX_EPOCH), Timestamp::UNIX_EPOCH).is_ok();
    let applies = !member.object.is_deleting() && context::for_apply(member).is_ok() && is_granted();
    if member.progress.is_settled() || !applies && !has_begun(member) {
        return None;
    }
    let get = |path, id: &str| request(Method::Get, path, &context, id);
    if member.found == Observed::Unread {
        return Some((ReadTarget::Lookup, get(routes.collection, "")?, routes.list));
    }
    member.found.seen()?;
    if let Some(id) = unlisted(member).filter(|_| member.recorded == Observed::Unread) {
        return Some((ReadTarget::Recorded, get(routes.item, &id)?, None));
    }
    let groups = rights::route(member).groups;
    if applies && *member.detail(groups) == Observed::Unread {
        return Some((ReadTarget::Detail(groups), get(groups, "")?, Some(Paging::Single)));
    }
    let has_zones = applies && !member.object.spec[ZONES].is_null() || !zone_ids(member).is_empty();
    let list = ObjectList::all(zone_kind(member)?, context.account, context.account).pop()?;
    let (call, paging) = list.request().filter(|_| has_zones && *member.detail(ZONES) == Observed::Unread)?;
    Some((ReadTarget::Detail(ZONES), call, paging))
}

fn zone_ids(member: &Member) -> BTreeSet<&str> {
    let resources = tokens(member).iter().flat_map(rights::allowed).map(|(resource, ..)| Scope::of(resource));
    resources.filter(|(scope, _)| *scope == Scope::Zone).map(|(_, id)| id).collect()
}

/// Returns each read once for all members that need it.
pub(super) fn reads(snapshot: &Snapshot) -> Vec<Read> {
    let mut reads: Vec<Read> = Vec::new();
    for (id, member) in &snapshot.members {
        let Some(((what, request, paging), context)) = need(member).zip(reading_context(member).ok()) else {
            continue;
        };
        let (cred, members, class) = (context.cred.clone(), vec![id.clone()], member.class);
        match reads.iter_mut().find(|other| other.request == request && other.cred == cred) {
            Some(other) => {
                other.class = other.class.min(class);
                other.members.extend(members);
            }
            None => reads.push(Read { cred, members, what, request, paging, class }),
        }
    }
    reads
}

pub(super) fn fold(snapshot: &mut Snapshot, read: &Read, answer: ReadResponse, began: Timestamp) {
    let items = match answer {
        ReadResponse::Many { items, .. } => Ok(Vec::from_iter(items.iter())),
        ReadResponse::One(token) if read.what == ReadTarget::Recorded && token["id"].is_string() => {
            Ok(vec![token])
        }
        ReadResponse::One(_) => Err(unexpected_response()),
        ReadResponse::Failed(fault) => Err(fault),
    };
    for id in &read.members {
        let Some(member) = snapshot.members.get_mut(id) else { continue };
        let own = Tag::new(member, 0);
        let related = |all: &[Value]| {
            Vec::from_iter(
                all.iter().filter(|it| Tag::of(it).is_some_and(|tag| tag.is_related(&own))).cloned(),
            )
        };
        match (read.what, &items) {
            (ReadTarget::Detail(path), Ok(all)) => {
                let kept = relevant(member, path, all);
                member.details.insert(path, Observed::Seen(kept, began));
            }
            (ReadTarget::Detail(path), Err(fault)) => {
                drop(member.details.insert(path, Observed::Failed(fault.clone())))
            }
            (ReadTarget::Recorded, Ok(one)) => {
                related(one).into_iter().for_each(|token| replace(member, "", Some(token)));
                member.recorded = Observed::Seen(one.first().cloned().unwrap_or_default(), began);
            }
            (ReadTarget::Recorded, Err(ReadFault::Api(error))) if error.class() == ErrorClass::NotFound => {
                member.recorded = Observed::Absent(began);
            }
            (ReadTarget::Recorded, Err(fault)) => member.recorded = Observed::Failed(fault.clone()),
            (_, Ok(all)) => member.found = Observed::Seen(related(all), began),
            (_, Err(fault)) => member.found = Observed::Failed(fault.clone()),
        }
        let unstored = snapshot.memory.unstored.get(id).map(|it| it.id.clone());
        let current = unstored.or_else(|| Some(secret::stored(member)?.receipt.id));
        let current =
            current.and_then(|id| find(member, &id)).filter(|it| super::name::serial(member, it).is_some());
        member.live = current.map_or(Observed::Unread, |token| Observed::Seen(token.clone(), began));
    }
}

/// Keeps the zones that a member names, or the names of all permission groups, for which a typo gets a suggestion.
fn relevant(member: &Member, path: &str, all: &[Value]) -> Value {
    if path != ZONES {
        return all.iter().map(|it| json!([it["id"], it["name"], it["scopes"]])).collect();
    }
    let (ids, asked) = (zone_ids(member), rights::asked(member));
    let is_named = |zone: &Value| {
        ids.contains(text(zone, "id"))
            || asked.iter().any(|(_, it)| it.target.as_deref() == zone["name"].as_str())
    };
    // Cloudflare lists an international zone in Unicode.
    let short =
        |zone: &Value| json!({ "id": zone["id"], "name": domain_name::canonical(text(zone, "name")) });
    all.iter().map(short).filter(is_named).collect()
}

/// Fails if a read has failed, or if the member's token may exist although it is not among its [`tokens`].
pub(super) fn ensure_complete(snapshot: &Snapshot, member: &Member) -> Result<(), Hold> {
    match (&member.found, &member.recorded) {
        (Observed::Failed(fault), _) | (_, Observed::Failed(fault)) => {
            Err(hold_from_fault(member, fault, "read the account's tokens"))
        }
        (_, Observed::Absent(began)) if !member.progress.create.done => {
            lag::recently_written(snapshot, &member.id(), *began)
        }
        (_, Observed::Seen(token, _)) if Tag::of(token).is_none() => Err(Hold {
            retry_after: Some(crate::limits::POLL_INTERVAL_MAX),
            ..Hold::new(
                Reason::AdoptionMismatch,
                format!(
                    "the name of token {} does not show that kflare made it, so it is neither changed nor revoked; if \
                     it was renamed, delete it in the dashboard",
                    text(token, "id")
                ),
            )
        }),
        _ => Ok(()),
    }
}

/// Fails if the permission groups or the zones could not be read.
pub(super) fn ensure_names_are_known(member: &Member) -> Result<(), Hold> {
    if let Observed::Failed(fault) = member.detail(rights::route(member).groups) {
        return Err(hold_from_fault(member, fault, "list the permission groups"));
    }
    let (Observed::Failed(fault), Some(zones)) = (member.detail(ZONES), zone_kind(member)) else {
        return Ok(());
    };
    let (doing, permission) = ("list the account's zones", zones.permissions.read);
    let read = kinds::table::ParentRead { path: ZONES, doing, permission, optional: false };
    Err(hold_from_parent_read(member, fault, read))
}

fn replace(member: &mut Member, id: &str, token: Option<Value>) {
    if let Observed::Seen(all, _) = &mut member.found {
        all.retain(|it| it["id"] != id);
        all.extend(token);
    }
}

pub(super) fn absorb(snapshot: &mut Snapshot, act: &Act, outcome: Outcome, now: Timestamp) {
    let Some((part, member)) =
        act.parts.first().and_then(|it| Some((it, snapshot.members.get_mut(&it.member)?)))
    else {
        return;
    };
    match (&part.write, outcome) {
        (Write::Create(_), Outcome::Done(Reply::Cloudflare(token))) => {
            let new = created(member, part, token, now);
            snapshot.memory.unstored.extend(new.map(|new| (part.member.clone(), new)));
            snapshot.memory.written.insert(part.member.clone(), now);
        }
        (Write::Update(id, _), Outcome::Done(Reply::Cloudflare(mut token))) if token["id"] == *id => {
            issued_secret::take(member, &mut token);
            member.progress.update.fields.extend(part.why.iter().map(|diff| diff.field));
            member.live = Observed::Seen(token.clone(), now);
            replace(member, id, Some(token));
        }
        (Write::Delete(id), Outcome::Done(_)) => revoked(member, id),
        (Write::Delete(id) | Write::Update(id, _), Outcome::Refused(error))
            if error.class() == ErrorClass::NotFound =>
        {
            revoked(member, id);
        }
        (write, outcome) => {
            member.progress.secret.revocation_failed |= matches!(write, Write::Delete(_));
            let Outcome::Refused(error) = outcome else {
                return rejection::unanswered(snapshot, part, &outcome, now);
            };
            member.progress.rejected = call_of(write).filter(|_| !error.may_have_happened());
            member.progress.hold = Some(hold_from_rejected_write(member, part, &error, None));
        }
    }
}

fn revoked(member: &mut Member, id: &str) {
    replace(member, id, None);
    if unlisted(member).as_deref() == Some(id) {
        // There is nothing to look for any more.
        member.recorded = Observed::Absent(Timestamp::UNIX_EPOCH);
        member.live = Observed::Unread;
    }
}

/// Takes the value out of a new token, so that the snapshot never holds it as plain text.
fn created(member: &mut Member, part: &Part, mut token: Value, now: Timestamp) -> Option<OneTimeSecret> {
    let value = issued_secret::take(member, &mut token);
    let value = value.and_then(|value| Secret::parse(value.as_str()?.as_bytes()).ok());
    member.progress.create.done = true;
    let Some((id, value)) = token["id"].as_str().map(str::to_owned).zip(value) else {
        member.progress.hold = Some(Hold::new(Reason::APIError, "Cloudflare's response contains no token"));
        return None;
    };
    if let Some(diff) = part.why.iter().find(|diff| diff.field == super::apply::REPLACED) {
        let [from, to] = [&diff.from, &diff.to].map(kinds::json::as_text);
        let note =
            format!("the Secret has a new token, and the {from} one {to}; restart the Pods that read it");
        member.progress.secret.event =
            Some(Box::new(Event { normal: true, reason: Reason::SecretRotated, note }));
    }
    member.live = Observed::Seen(token.clone(), now);
    replace(member, &id, Some(token));
    Some(OneTimeSecret { id, value, version: None, request: Some(super::apply::requested(member)) })
}

pub(super) fn predict(_: &Snapshot, part: &Part, call: &Call, new_id: &str) -> Value {
    let mut token = call.body.clone().unwrap_or_default();
    token["id"] = match &part.write {
        Write::Update(id, _) | Write::Delete(id) => id.as_str().into(),
        _ => new_id.into(),
    };
    token["value"] = new_id.into();
    token
}
