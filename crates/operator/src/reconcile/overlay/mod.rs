//! The dry-run overlay: an in-memory record of the writes that `kflare plan` simulates.
//!
//! `resources::predict` computes the result of each planned write (act), and the overlay stores it. Later reads are answered
//! from the overlay or adjusted by it, so they show Cloudflare and Kubernetes as if the writes had been applied. The
//! overlay has no API client and cannot send requests.

mod destinations;
mod neighbours;
mod phases;
mod predicted;
mod projection;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use cf_api::error::{ApiError, ApiMessage};
use cf_api::token::Secret;
use json_patch::merge;
use k8s_openapi::ByteString;
use kinds::table::IdFormat;
use kinds::{Key, Resource, names};
use model::placeholder::is_placeholder_id;
use model::{
    Act, Member, MemberId, Outcome, Patch, Read, ReadFault, ReadResponse, ReadTarget, Reply, Request,
    Snapshot, Target, UnitKey, Verb, Write,
};
use resources::ownership::issued_secret::namespace_owner;
use resources::predict::{self, KNOWN_AFTER_APPLY};
use serde_json::{Value, json};

use self::destinations::Destinations;
use self::neighbours::Neighbours;
pub use self::phases::PhaseOrder;
pub(crate) use self::predicted::PredictedState;
use crate::cache::object;
use crate::reconcile::send::WriteError;
use crate::reconcile::status::StatusUpdate;
use crate::state::Shared;

/// The HTTP status and error code that Cloudflare returns for a DNS record that does not exist.
const NOT_FOUND: (u16, i64) = (404, 81_044);

/// The HTTP status and error code for a tunnel that has never had a configuration.
const NO_DOCUMENT: (u16, i64) = (404, 1055);

/// The HTTP status and error code for a malformed ID.
const NO_ROUTE: (u16, i64) = (400, 7003);

/// Identifies a collection of Cloudflare objects by their kind and the ID of their parent.
pub(crate) type Collection = (&'static str, String);

/// The writes simulated so far. Clones share the same state.
#[derive(Clone, Debug, Default)]
pub struct SimulatedWrites {
    inner: Arc<Mutex<Inner>>,
    /// Whether Cloudflare validates each new or changed rule before its write is simulated.
    validates_rules: bool,
}

#[derive(Debug, Default)]
struct Inner {
    /// Written objects by collection and ID. `None` means that the object was deleted.
    objects: BTreeMap<Collection, BTreeMap<String, Option<Value>>>,
    /// The created objects whose ID is their name instead of a placeholder.
    named: BTreeSet<(Collection, String)>,
    /// Written separate fields, by member and path template.
    documents: BTreeMap<(MemberId, &'static str), Value>,
    /// Written entry points and the order of their rules. JSON null means that the entry point was deleted.
    phases: BTreeMap<UnitKey, (Value, PhaseOrder)>,
    secrets: BTreeMap<Key, Resource>,
    /// Written Secrets that kflare manages for a resource, such as a tunnel token. `None` means deleted.
    kept: BTreeMap<Key, Option<WrittenSecret>>,
    /// Cached Cloudflare responses for the units derived from routes, so that a preview sends each read once.
    answers: BTreeMap<(Collection, String), ReadResponse>,
    acts: Vec<(UnitKey, Act)>,
    /// The number of entries in `acts` that belong to finished rounds.
    settled: usize,
    predicted: PredictedState,
    neighbours: Neighbours,
    destinations: Destinations,
}

/// The simulated content of a Secret that kflare manages for a resource.
#[derive(Clone, Debug)]
struct WrittenSecret {
    /// The Secret object, without the secret value.
    whole: Value,
    value: Secret,
}

impl SimulatedWrites {
    /// Answers a read from the overlay if it concerns a written object, or a parent that does not exist yet. Returns
    /// `None` if the read must be sent to Cloudflare.
    #[must_use]
    pub fn answer(&self, snapshot: &Snapshot, read: &Read) -> Option<ReadResponse> {
        self.written_entry_point(&snapshot.unit)
            .or_else(|| self.answer_at(&collection_of(snapshot, read)?, read))
    }

    pub(crate) fn answer_at(&self, place: &Collection, read: &Read) -> Option<ReadResponse> {
        let inner = self.lock();
        let is_new = inner.has_new_parent(place);
        match read.what {
            ReadTarget::Verify => None,
            ReadTarget::Losses => inner.written_settings(read).or_else(|| inner.written_rules(read)),
            // The token of an object that does not exist yet is unknown, so return a placeholder.
            ReadTarget::Issued => read
                .request
                .path
                .split('/')
                .find(|part| is_placeholder_id(part))
                .map(|id| ReadResponse::One(Value::String(id.replace('~', "-")))),
            ReadTarget::EntryPoint => is_new.then(absent),
            ReadTarget::Detail(path) => {
                let is_new = || read.request.path.split('/').any(|part| inner.is_made(place, part));
                let written = inner.documents.get(&(read.members.first()?.clone(), path)).cloned();
                let initial = || resources::shape::initial_detail(kinds::kind(place.0)?, path);
                written.or_else(|| is_new().then(|| initial().unwrap_or_default())).map(ReadResponse::One)
            }
            // Each parent has exactly one, stored under the parent's ID.
            ReadTarget::Item | ReadTarget::Recorded | ReadTarget::ToAdopt | ReadTarget::Lookup
                if kinds::kind(place.0).is_some_and(|kind| kind.traits().is_part_of_parent) =>
            {
                match inner.objects.get(place).and_then(|objects| objects.get(&place.1)) {
                    Some(Some(object)) => Some(ReadResponse::One(object.clone())),
                    Some(None) => Some(not_configured()),
                    None => is_new.then(not_configured),
                }
            }
            ReadTarget::Item | ReadTarget::Recorded | ReadTarget::ToAdopt | ReadTarget::Lookup
                if read.paging.is_none() =>
            {
                let id = read.request.path.rsplit('/').next().unwrap_or_default();
                match inner.objects.get(place).and_then(|objects| objects.get(id)) {
                    Some(Some(object)) => Some(ReadResponse::One(object.clone())),
                    Some(None) => Some(gone(place.0, id)),
                    None if is_placeholder_id(id) => Some(absent()),
                    // The object may be about to move to the new parent.
                    None if kinds::kind(place.0)?.routes.parent_in_body.is_some() => None,
                    // A user-supplied ID under a parent that does not exist yet.
                    None => is_new.then(|| {
                        if model::can_be_id(id) || !is_placeholder_id(&place.1) {
                            absent()
                        } else {
                            unroutable()
                        }
                    }),
                }
            }
            // The quota usage of a parent that does not exist yet is unknown.
            ReadTarget::Usage => is_new.then(|| ReadResponse::One(json!({}))),
            ReadTarget::List
            | ReadTarget::Lookup
            | ReadTarget::Item
            | ReadTarget::Recorded
            | ReadTarget::ToAdopt => is_new.then(|| {
                let items = inner.made(place).cloned().collect();
                ReadResponse::Many { items, one_page: true }
            }),
        }
    }

    /// Applies the simulated writes to a list or quota usage response from Cloudflare.
    #[must_use]
    pub fn corrected(&self, snapshot: &Snapshot, read: &Read, answer: ReadResponse) -> ReadResponse {
        let Some(place) = collection_of(snapshot, read) else { return answer };
        if let (ReadTarget::List, ReadResponse::Many { items, .. }) = (read.what, &answer) {
            self.lock().neighbours.lists.insert(place.clone(), items.clone());
        }
        self.lock().destinations.note_response(&place, &answer);
        self.corrected_at(&place, read, answer)
    }

    fn corrected_at(&self, place: &Collection, read: &Read, answer: ReadResponse) -> ReadResponse {
        let inner = self.lock();
        let (items, one_page) = match &answer {
            _ if matches!(read.what, ReadTarget::Detail(_) | ReadTarget::Losses) => return answer,
            ReadResponse::Many { items, one_page } => (items, one_page),
            ReadResponse::One(usage) if read.what == ReadTarget::Usage => {
                return ReadResponse::One(inner.counted(place, usage));
            }
            ReadResponse::One(_) | ReadResponse::Failed(_) => return answer,
        };
        let Some(written) = inner.objects.get(place) else { return answer };
        let (wire, shows_deleted) = (wire(place.0), shows_deleted(place.0, read));
        let now = |item: &Value| {
            let id = item.pointer(wire).and_then(Value::as_str).unwrap_or_default();
            match written.get(id) {
                Some(_) if inner.is_made(place, id) => None,
                Some(None) => with_tombstone(place.0, item.clone()).filter(|_| shows_deleted),
                Some(now) => now.clone(),
                None => Some(item.clone()),
            }
        };
        // Created objects are appended even if they do not match the list's filter. This is harmless, because callers
        // compare the key themselves.
        let rejected = inner.rejected_so_far(place, read);
        let made = inner.made(place).filter(|object| {
            !rejected.contains(object.pointer(wire).and_then(Value::as_str).unwrap_or_default())
        });
        let items = items.iter().filter_map(|item| now(&item)).chain(made.cloned()).collect();
        ReadResponse::Many { items, one_page: *one_page }
    }

    /// Simulates an act, records its effect in the overlay, and returns the predicted outcome.
    pub fn act(&self, snapshot: &Snapshot, act: &Act, shared: &Shared) -> Outcome {
        if let (Request::Kubernetes(patch), [part]) = (&act.request, act.parts.as_slice())
            && part.write == Write::HandOver
        {
            // The successor is in the cache, but need not be in the snapshot.
            return self.patch(act, patch, shared);
        }
        let outcome = predict::predict(act, snapshot);
        let mut inner = self.lock();
        if let Some(error) = inner.destination_error(snapshot, act, &outcome) {
            return Outcome::Refused(error);
        }
        inner.note_losses(snapshot, act);
        inner.note_settings(snapshot, act);
        inner.acts.push((snapshot.unit.clone(), model::secret_content::shown_act(snapshot, act)));
        match (&act.request, &outcome) {
            (Request::Kubernetes(patch), Outcome::Done(Reply::Kubernetes(object))) => match patch.target {
                Target::Secret => inner.write_secret(snapshot, act, patch, object),
                Target::Kind(name) if object.is_deleting() && object.metadata.finalizers.is_empty() => {
                    if let Some(kind) = kinds::kind(name) {
                        shared.lock().take_deletion(kind, &patch.key, None);
                    }
                }
                Target::Kind(_)
                | Target::KindStatus(_)
                | Target::Route(_)
                | Target::RouteStatus(_)
                | Target::Lease => {}
            },
            (_, Outcome::Done(Reply::Cloudflare(result)))
                if matches!(snapshot.unit, UnitKey::Phase { .. }) =>
            {
                inner.write_entry_point(snapshot, result);
            }
            (Request::Cloudflare { .. }, Outcome::Done(Reply::Cloudflare(result))) => {
                for part in &act.parts {
                    match snapshot
                        .members
                        .get(&part.member)
                        .and_then(|it| resources::shape::detail_after(it, part))
                    {
                        Some((path, detail)) => {
                            drop(inner.documents.insert((part.member.clone(), path), detail))
                        }
                        None => inner.write(snapshot, part, result),
                    }
                }
            }
            (Request::Cloudflare { .. }, Outcome::Done(Reply::Batch(results))) => {
                for (part, result) in act.parts.iter().zip(results) {
                    inner.write(snapshot, part, result);
                }
            }
            _ => {}
        }
        outcome
    }

    /// Applies status updates to the caches only, so that resources that refer to these objects see the new status.
    pub fn write_statuses(
        &self,
        status_updates: Vec<StatusUpdate<'_>>,
        shared: &Shared,
    ) -> BTreeMap<MemberId, WriteError> {
        let mut failed = BTreeMap::new();
        for StatusUpdate { member, base, status, .. } in status_updates {
            let change = json!({ "status": object::difference(&base.status, &status) });
            match (kinds::kind(member.kind), predict::patched(base, &change)) {
                (Some(kind), Ok(object)) => {
                    shared.wrote(kind, &object, Some(object::fingerprint(&object)));
                }
                (None, _) => {}
                (_, Err(error)) => drop(failed.insert(member, WriteError::Failed(error.to_string()))),
            }
        }
        failed
    }

    /// Returns the metadata of a Secret after a simulated patch.
    #[must_use]
    pub fn secret(&self, key: &Key) -> Option<Resource> {
        self.lock().secrets.get(key).cloned()
    }

    /// Returns a Secret written for a resource, including its value, or JSON null if it was deleted.
    #[must_use]
    pub fn kept(&self, key: &Key) -> Option<Value> {
        let inner = self.lock();
        let Some(WrittenSecret { whole, value }) = inner.kept.get(key)? else { return Some(Value::Null) };
        let mut whole = whole.clone();
        for entry in whole["data"].as_object_mut().into_iter().flat_map(|data| data.values_mut()) {
            *entry = json!(ByteString(value.expose().to_vec()));
        }
        for (key, text) in whole["stringData"].take().as_object().into_iter().flatten() {
            whole["data"][key] = json!(ByteString(text.as_str().unwrap_or_default().into()));
        }
        Some(whole)
    }

    /// Ends a round of concurrent reconciles. Sorts the round's acts by unit, so that their order does not depend on
    /// which reconcile finished first.
    pub fn end_round(&self) {
        let mut inner = self.lock();
        let settled = inner.settled;
        inner.acts[settled..].sort_by(|(a, _), (b, _)| a.cmp(b));
        inner.settled = inner.acts.len();
    }

    /// Returns all acts so far, in an order in which they could be sent.
    #[must_use]
    pub fn acts(&self) -> Vec<Act> {
        self.lock().acts.iter().map(|(_, act)| act.clone()).collect()
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Inner {
    /// Returns true if an object exists only because of a simulated create.
    fn is_made(&self, place: &Collection, id: &str) -> bool {
        is_placeholder_id(id)
            || !self.named.is_empty() && self.named.contains(&(place.clone(), id.to_owned()))
    }

    /// Returns true if a collection's parent exists only because of a simulated create.
    fn has_new_parent(&self, (kind, parent): &Collection) -> bool {
        match kinds::kind(kind).and_then(kinds::Kind::named_parent).zip(parent.split_once('/')) {
            Some((above, (name, scope))) => self.is_made(&(above.name, scope.to_owned()), name),
            None => is_placeholder_id(parent),
        }
    }

    /// Returns the objects that exist only because of simulated creates.
    fn made(&self, place: &Collection) -> impl Iterator<Item = &Value> {
        let written = self.objects.get(place).into_iter().flatten();
        written.filter(|(id, _)| self.is_made(place, id)).filter_map(|(_, object)| object.as_ref())
    }

    /// Adjusts a parent's quota usage for the simulated creates and deletes.
    fn counted(&self, place: &Collection, usage: &Value) -> Value {
        let held =
            kinds::kind(place.0).and_then(|kind| kind.routes.batch?.usage).map_or("", |usage| usage.held);
        let written = self.objects.get(place).into_iter().flatten();
        let gone = written.filter(|(id, object)| object.is_none() && !is_placeholder_id(id)).count();
        let mut usage = usage.clone();
        if let Some(count) = usage.pointer_mut(held)
            && let Some(before) = count.as_u64()
        {
            *count = (before + self.made(place).count() as u64).saturating_sub(gone as u64).into();
        }
        usage
    }

    /// Records a write to a Secret. The value is stored only for a Secret that kflare manages for a resource. For any
    /// other Secret, only the metadata is read again.
    fn write_secret(&mut self, snapshot: &Snapshot, act: &Act, patch: &Patch, object: &Resource) {
        let member = act.parts.first().and_then(|part| snapshot.members.get(&part.member));
        match (patch.verb, &patch.value, member) {
            (Verb::Delete, ..) => drop(self.kept.insert(patch.key.clone(), None)),
            (_, Some(value), Some(member)) => {
                let (kind, resource) = (member.kind.name, &member.object.metadata);
                let owner = json!({"apiVersion": names::API_VERSION, "kind": kind, "name": resource.name, "uid": resource.uid});
                let whole = json!({
                    "metadata": {
                        "namespace": patch.key.namespace,
                        "name": patch.key.name,
                        "uid": object.metadata.uid,
                        "annotations": object.metadata.annotations,
                        "ownerReferences": Vec::from_iter([owner].into_iter().chain(namespace_owner(member))),
                    },
                    "data": patch.body["data"],
                    "stringData": patch.body["stringData"],
                });
                self.kept.insert(patch.key.clone(), Some(WrittenSecret { whole, value: value.clone() }));
            }
            _ => drop(self.secrets.insert(patch.key.clone(), Resource::clone(object))),
        }
    }

    fn write(&mut self, snapshot: &Snapshot, part: &model::act::Part, result: &Value) {
        let Some(member) = snapshot.members.get(&part.member) else { return };
        let Some(id) = result.pointer(member.kind.identity.wire).and_then(Value::as_str) else { return };
        if matches!(part.write, Write::Displace(..)) && member.kind.brings_record {
            // The record is not in the member's own collection.
            return;
        }
        if matches!(part.write, Write::Create(_)) && member.kind.identity.format == IdFormat::Name {
            self.named.insert((place(member), id.to_owned()));
        }
        if matches!(part.write, Write::Create(_)) {
            self.note_create(member, id, result);
        }
        self.destinations.note(&place(member), result);
        let known = self.objects.entry(place(member)).or_default().entry(id.to_owned()).or_default();
        match (&part.write, known) {
            (Write::Delete(_) | Write::Displace(..), known) => *known = None,
            // The acts of one stage are predicted independently, so merge only this act's change into the stored
            // object.
            (Write::Update(..), Some(known)) => {
                let change =
                    object::difference(member.cloudflare.live.seen().unwrap_or(&Value::Null), result);
                change.iter().for_each(|change| merge(known, change));
            }
            (_, known) => *known = Some(result.clone()),
        }
    }
}

fn place(member: &Member) -> Collection {
    let parent = member.kind.parent().and_then(|reference| {
        let parent = member.related.references.get(reference.field)?.found()?;
        kinds::kind(reference.kind)?.shown_id(parent)
    });
    let scope = match member.named_parent() {
        Some((kind, named)) => {
            let account = || kinds::kind(kind.parent()?.kind)?.shown_id(member.related.account.found()?);
            format!("/{}{}", account().unwrap_or_default(), kind.partition(named))
        }
        None => member.kind.partition(&member.object),
    };
    (member.kind.collection_name(), format!("{}{scope}", parent.unwrap_or_default()))
}

fn collection_of(snapshot: &Snapshot, read: &Read) -> Option<Collection> {
    Some(place(snapshot.members.get(read.members.first()?)?))
}

/// Returns the JSON pointer to the ID in a Cloudflare object of this kind.
fn wire(kind: &str) -> &'static str {
    kinds::kind(kind).map_or("", |kind| kind.identity.wire)
}

/// Returns true if a list request includes deleted objects.
fn shows_deleted(kind: &str, read: &Read) -> bool {
    let without = kinds::kind(kind).map_or(&[][..], |kind| kind.routes.filter);
    !without.iter().any(|(name, _)| read.request.query.iter().any(|(asked, _)| asked == name))
}

/// Sets the deletion field on an object. Returns `None` if Cloudflare does not return deleted objects of this kind.
fn with_tombstone(kind: &str, mut object: Value) -> Option<Value> {
    let tombstone = kinds::kind(kind)?.routes.tombstone?;
    merge(&mut object, &json!({ tombstone.trim_start_matches('/'): KNOWN_AFTER_APPLY }));
    Some(object)
}

fn gone(kind: &str, id: &str) -> ReadResponse {
    let object = json!({ wire(kind).trim_start_matches('/'): id });
    with_tombstone(kind, object).map_or_else(absent, ReadResponse::One)
}

/// Returns the error response for a singleton that has not been configured.
fn not_configured() -> ReadResponse {
    failed(NO_DOCUMENT, "no configuration exists yet")
}

fn absent() -> ReadResponse {
    failed(NOT_FOUND, "the object does not exist yet, or an earlier step of this plan deletes it")
}

fn unroutable() -> ReadResponse {
    failed(NO_ROUTE, "not a valid Cloudflare ID")
}

fn failed((status, code): (u16, i64), text: &str) -> ReadResponse {
    ReadResponse::Failed(ReadFault::Api(ApiError::new(status, vec![ApiMessage::new(code, text)])))
}
