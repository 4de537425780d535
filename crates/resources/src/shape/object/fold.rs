//! Applies the response to a Cloudflare read to the snapshot. After a failed read, the object's state is unknown; it is
//! never treated as absent.

use cf_api::error::Class as ErrorClass;
use jiff::Timestamp;
use kinds::hooks::access_application::ForeignAddresses;
use kinds::table::Parents;
use kinds::{Key, Reason, names};
use model::placeholder::STAND_IN;
use model::{
    CreateIntent, Hold, Member, Observed, Read, ReadFault, ReadResponse, ReadTarget, Snapshot, context,
    full_key, lag, loose_key, reading_context, tunnel_names, unexpected_response,
};
use serde_json::Value;

use super::listing::{exists, note_former_objects};
use super::{covered, sub_resource};
use crate::ownership::{issued_secret, registration};
use crate::shape::object::listing::List;
use crate::shape::reading::shared_read_failed;
use crate::shape::switches;

/// Updates the snapshot with the response to a read that started at `began`.
pub(crate) fn fold(snapshot: &mut Snapshot, read: &Read, mut answer: ReadResponse, began: Timestamp) {
    if let (ReadResponse::One(response), [id]) = (&mut answer, read.members.as_slice())
        && let Some(member) = snapshot.members.get(id)
    {
        switches::identify(member, response);
        if read.what != ReadTarget::Issued {
            issued_secret::take(member, response);
        }
    }
    match read.what {
        ReadTarget::List => fold_list(snapshot, read, answer, began),
        ReadTarget::Item => {
            each(snapshot, read, |member| {
                let asked = member.external_id().or(member.object.annotation(names::ADOPT_ID));
                member.cloudflare.live = item_seen(member, asked, &answer, began);
            });
            lag::reserve_unlisted_keys(snapshot, &read.members);
        }
        ReadTarget::Recorded => {
            each(snapshot, read, |member| {
                let asked = member.recorded_id();
                member.cloudflare.recorded = item_seen(member, asked, &answer, began);
            });
        }
        ReadTarget::ToAdopt => each(snapshot, read, |member| {
            member.cloudflare.to_adopt =
                item_seen(member, member.object.annotation(names::ADOPT_ID), &answer, began);
        }),
        ReadTarget::Detail(path) => {
            let placeholder = snapshot.deletions.simulated.as_ref().map(|_| format!("{STAND_IN}~~~"));
            each(snapshot, read, |member| {
                member.cloudflare.details.insert(path, own_detail(member, path, &answer, began));
                tunnel_names::listed(member, path, placeholder.as_deref());
            });
            sub_resource::end_turn(snapshot);
        }
        ReadTarget::Verify => each(snapshot, read, |member| {
            member.cloudflare.verified = match answer.clone() {
                ReadResponse::One(value) => Observed::Seen(value, began),
                ReadResponse::Many { .. } => Observed::Failed(unexpected_response()),
                ReadResponse::Failed(fault) => Observed::Failed(fault),
            };
        }),
        ReadTarget::Issued => each(snapshot, read, |member| {
            member.cloudflare.issued = issued_secret::seen(member, answer.clone(), began)
        }),
        ReadTarget::Lookup => fold_lookup(snapshot, read, &answer, began),
        _ => {}
    }
}

/// Fails for an object that Cloudflare returned only in part. It exists, but cannot be compared.
pub(super) fn ensure_complete(member: &Member, object: &Value) -> Result<(), Hold> {
    let Some(why) = (member.kind.hooks.checks.incomplete)(object) else { return Ok(()) };
    Err(Hold::new(Reason::APIError, format!("{why}; kflare will retry")))
}

fn each(snapshot: &mut Snapshot, read: &Read, mut change: impl FnMut(&mut Member)) {
    for id in &read.members {
        if let Some(member) = snapshot.members.get_mut(id) {
            change(member);
        }
    }
}

fn own_detail(member: &Member, path: &str, answer: &ReadResponse, began: Timestamp) -> Observed<Value> {
    let (kind, external) = (member.kind, member.external_id().unwrap_or_default());
    let read = kind.fields.iter().find_map(|field| field.own_call.filter(|call| call.path == path)?.read);
    match answer {
        _ if read.is_some_and(|read| sub_resource::means_empty(&read, answer)) => {
            Observed::Seen(Value::Array(Vec::new()), began)
        }
        ReadResponse::Many { items, .. } => Observed::Seen(
            items.iter().flat_map(|item| (kind.hooks.conversion.entries)(item, external)).collect(),
            began,
        ),
        ReadResponse::Failed(ReadFault::Api(error))
            if kind.content_routes().is_some_and(|route| error.has_code(route.no_version)) =>
        {
            Observed::Seen(Value::Null, began)
        }
        _ => detail_seen(answer, began),
    }
}

fn detail_seen(answer: &ReadResponse, began: Timestamp) -> Observed<Value> {
    match answer {
        ReadResponse::One(value) => Observed::Seen(value.clone(), began),
        ReadResponse::Many { items, .. } => Observed::Seen(items.iter().collect(), began),
        ReadResponse::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::NotFound => {
            Observed::Absent(began)
        }
        ReadResponse::Failed(fault) => Observed::Failed(fault.clone()),
    }
}

/// Interprets the read of the object with the ID `asked`.
fn item_seen(
    member: &Member,
    asked: Option<&str>,
    answer: &ReadResponse,
    began: Timestamp,
) -> Observed<Value> {
    let is_list = member.kind.routes.read_by_list;
    match answer {
        ReadResponse::Many { items, one_page } if is_list => {
            let is_it = |item: &Value| member.kind.id_of(item) == asked;
            match items.iter().find(is_it) {
                Some(item) => Observed::Seen(item, began),
                None if *one_page => Observed::Absent(began),
                None => Observed::Failed(unexpected_response()),
            }
        }
        ReadResponse::Failed(fault) if is_list => Observed::Failed(fault.clone()),
        ReadResponse::One(value) if value.pointer(member.kind.identity.wire).is_none() => {
            Observed::Failed(unexpected_response())
        }
        ReadResponse::Many { .. } => Observed::Failed(unexpected_response()),
        ReadResponse::One(value) if !exists(member.kind, value) => Observed::Absent(began),
        ReadResponse::One(_) | ReadResponse::Failed(_) => detail_seen(answer, began),
    }
}

/// The [`loose_key`] of each item of a response, and the resources that it was computed with. Members mostly share those, and
/// each of hundreds of new ones would otherwise convert every item.
#[derive(Default)]
struct LooseKeys {
    parents: Option<Vec<(String, Key)>>,
    keys: Vec<String>,
}

impl LooseKeys {
    fn of(&mut self, member: &Member, items: &[Value], parents: &Parents<'_>) -> &[String] {
        let used = Vec::from_iter(parents.iter().map(|(place, parent)| ((*place).to_owned(), parent.key())));
        if self.parents.as_ref() != Some(&used) {
            self.parents = Some(used);
            self.keys = items.iter().map(|item| loose_key(member, item, parents)).collect();
        }
        &self.keys
    }
}

fn fold_lookup(snapshot: &mut Snapshot, read: &Read, answer: &ReadResponse, began: Timestamp) {
    let parsed =
        if let ReadResponse::Many { items, .. } = answer { items.iter().collect() } else { Vec::new() };
    let (mut keys, mut addresses) = (LooseKeys::default(), None);
    each(snapshot, read, |member| {
        member.cloudflare.found = lookup_seen(member, (answer, &parsed), &mut keys, began);
        if let ReadResponse::Many { items, .. } = answer {
            note_former_objects(member, items.iter());
            if covered::applies(member) {
                covered::note(member, addresses.get_or_insert_with(|| ForeignAddresses::of(items.iter())));
            }
        }
    });
}

/// Interprets the response to a lookup. Keeps only the items that match the key, since Cloudflare's filter may return
/// others.
fn lookup_seen(
    member: &Member,
    (answer, items): (&ReadResponse, &[Value]),
    keys: &mut LooseKeys,
    began: Timestamp,
) -> Observed<Vec<Value>> {
    match answer {
        // An upload overwrites an existing object, so only a complete list proves that the name is free.
        ReadResponse::Many { one_page: false, .. } if member.kind.content_routes().is_some() => {
            Observed::Failed(unexpected_response())
        }
        ReadResponse::Many { .. } => {
            let Ok(context) = reading_context(member) else { return Observed::Unread };
            let desired = context::desired(member, &context).ok();
            let intent = CreateIntent::of(&member.object);
            let former = desired.and_then(|desired| CreateIntent::former_key(member, desired));
            let is_wanted = |item: &Value, key: &String| match (desired, &intent) {
                (Some(desired), _) => *key == desired.loose_key || Some(key) == former.as_ref(),
                (None, Some(intent)) => full_key(member, item, &context.parents) == intent.key,
                (None, None) => true,
            };
            let matching: Vec<Value> = items
                .iter()
                .zip(keys.of(member, items, &context.parents))
                .filter(|(item, key)| is_wanted(item, key) && exists(member.kind, item))
                .filter(|(item, _)| registration::is_in_reach(member, &context, item))
                .map(|(item, _)| item.clone())
                .collect();
            if matching.is_empty() { Observed::Absent(began) } else { Observed::Seen(matching, began) }
        }
        ReadResponse::One(_) | ReadResponse::Failed(_) if !member.kind.is_listed() => {
            match item_seen(member, None, answer, began) {
                Observed::Seen(whole, began) => Observed::Seen(vec![whole], began),
                Observed::Absent(began) => Observed::Absent(began),
                Observed::Failed(fault) => Observed::Failed(fault),
                Observed::Unread => Observed::Unread,
            }
        }
        ReadResponse::One(_) => Observed::Failed(unexpected_response()),
        ReadResponse::Failed(fault) => Observed::Failed(fault.clone()),
    }
}

/// Applies the response for the shared list to the snapshot.
pub(crate) fn fold_list(snapshot: &mut Snapshot, read: &Read, answer: ReadResponse, began: Timestamp) {
    let fault = match answer {
        ReadResponse::Many { items, one_page } => {
            return List::of(snapshot, items, one_page, began).show(snapshot);
        }
        ReadResponse::One(_) => unexpected_response(),
        ReadResponse::Failed(fault) => fault,
    };
    shared_read_failed(snapshot, read, &fault, "list the existing objects", |all, member, context| {
        super::read::need(all, member, context) != super::need::Need::Nothing
    });
}
