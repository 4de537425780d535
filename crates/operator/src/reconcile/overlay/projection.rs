//! Simulates reads and writes in a dry run for projections, the units that are derived from routes (such as tunnel
//! rules and DNS records).
//!
//! A projection has no kflare resource that identifies its parent in Cloudflare, so callers pass the collection
//! explicitly.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::error::Class;
use jiff::Timestamp;
use kinds::Kind;
use kinds::names::ADOPTION_POLICY;
use model::placeholder::placeholder_id;
use model::{
    Act, MemberId, Outcome, Part, Patch, Projection, Read, ReadFault, ReadResponse, Reply, Request, Source,
    Target, UnitKey, Verb, Write,
};
use resources::predict;
use routing::source::unit_of;
use routing::types::Watched;
use serde_json::Value;

use super::{Collection, Inner, SimulatedWrites, wire};
use crate::state::Shared;

impl SimulatedWrites {
    /// Answers a read from the overlay or from a cached response. Returns `None` if it must be sent to Cloudflare.
    pub(crate) fn cached_response(&self, place: &Collection, read: &Read) -> Option<ReadResponse> {
        self.answer_at(place, read).or_else(|| self.recorded_response(place, read, true))
    }

    /// Returns a cached response, with or without the simulated writes.
    pub(crate) fn recorded_response(
        &self,
        place: &Collection,
        read: &Read,
        has_writes: bool,
    ) -> Option<ReadResponse> {
        let known = self.lock().answers.get(&(place.clone(), read.request.uri())).cloned()?;
        Some(if has_writes { self.corrected_at(place, read, known) } else { known })
    }

    /// Returns why cached reads have failed, if a later try might succeed.
    pub(crate) fn interruptions(&self) -> Vec<String> {
        let interruption = |answer: &ReadResponse| match answer {
            ReadResponse::Failed(ReadFault::Api(error)) => {
                [Class::RateLimited, Class::Transient].contains(&error.class()).then(|| error.text())
            }
            ReadResponse::Failed(ReadFault::Cause(cause)) => Some(cause.to_string()),
            ReadResponse::One(_) | ReadResponse::Many { .. } => None,
        };
        self.lock().answers.values().filter_map(interruption).collect()
    }

    /// Caches a response from Cloudflare and returns it with the simulated writes applied.
    pub(crate) fn record_response(
        &self,
        place: &Collection,
        read: &Read,
        answer: ReadResponse,
    ) -> ReadResponse {
        self.lock().answers.insert((place.clone(), read.request.uri()), answer.clone());
        self.corrected_at(place, read, answer)
    }

    /// Simulates an act on a collection and returns the predicted outcome.
    pub(crate) fn act_at(&self, place: &Collection, act: &Act, shared: &Shared) -> Outcome {
        if let Request::Kubernetes(patch) = &act.request {
            return self.patch(act, patch, shared);
        }
        let mut inner = self.lock();
        inner.note(act);
        let before = inner.before(place, act);
        let mut results: Vec<Value> =
            act.parts.iter().map(|part| inner.write_at(place, act, part, &before)).collect();
        match (results.len(), results.pop()) {
            (1, Some(one)) => Outcome::Done(Reply::Cloudflare(one)),
            (_, last) => {
                results.extend(last);
                Outcome::Done(Reply::Batch(results))
            }
        }
    }

    pub(super) fn patch(&self, act: &Act, patch: &Patch, shared: &Shared) -> Outcome {
        if let Target::Kind(kind) = patch.target
            && act.parts.iter().any(|part| part.member.kind == Projection::Logins.name())
        {
            return kinds::kind(kind).map_or(Outcome::Gone, |kind| write_resource(kind, patch, shared));
        }
        let state = shared.lock();
        let base = match patch.target {
            Target::Kind(kind) | Target::KindStatus(kind) => {
                state.cache.get(kind, &patch.key).found().cloned()
            }
            Target::Route(kind) | Target::RouteStatus(kind) => {
                state.routing.as_ref().and_then(|known| known.object(kind, &patch.key))
            }
            Target::Secret => None,
            // The annotation is internal bookkeeping, so plans do not show it.
            Target::Lease => {
                let lease = predict::patched(&kinds::Resource::default(), &patch.body);
                return lease
                    .map_or(Outcome::Gone, |lease| Outcome::Done(Reply::Kubernetes(Box::new(lease))));
            }
        };
        drop(state);
        let Some(base) = base else { return Outcome::Gone };
        if !matches!(patch.target, Target::KindStatus(_) | Target::RouteStatus(_)) {
            self.lock().note(act);
        }
        match predict::patched(&base, &patch.body) {
            Ok(object) if object.is_deleting() && object.metadata.finalizers.is_empty() => {
                if let Some(of) = Watched::of(patch.target.name()) {
                    shared.lock().update_routing_index(|known, wakes| {
                        known.take_deletion(of, &patch.key, None, wakes)
                    });
                }
                Outcome::Gone
            }
            Ok(object) => Outcome::Done(Reply::Kubernetes(Box::new(object))),
            Err(error) => Outcome::KubernetesFailed(error.to_string()),
        }
    }
}

/// Creates, edits or deletes a resource in the cache, as its watch event would. A plan shows the writes that follow from that.
fn write_resource(kind: &'static Kind, patch: &Patch, shared: &Shared) -> Outcome {
    let mut state = shared.lock();
    let base = state.cache.get(kind.name, &patch.key).found().cloned().unwrap_or_default();
    let Ok(mut resource) = predict::patched(&base, &patch.body) else { return Outcome::Stale };
    if patch.verb == Verb::Create {
        resource.metadata.uid = placeholder_id(&MemberId::new(kind, patch.key.clone()));
        // Without the cluster, every resource is assumed to own its object.
        if state.routing.as_ref().is_some_and(|index| index.settings().is_partial) {
            resource.metadata.annotations.insert(ADOPTION_POLICY.to_owned(), "adopt-or-create".to_owned());
        }
    }
    resource.metadata.generation += i64::from(resource.spec != base.spec);
    if patch.verb == Verb::Delete {
        resource.metadata.deletion_timestamp = Some(Timestamp::UNIX_EPOCH);
    }
    state.take(kind, &resource, if patch.verb == Verb::Create { Source::List } else { Source::Own(None) });
    if patch.verb != Verb::Delete {
        return Outcome::Done(Reply::Kubernetes(Box::new(resource)));
    }
    if !resource.has_finalizer() {
        state.take_deletion(kind, &patch.key, None);
    }
    Outcome::Gone
}

impl Inner {
    fn note(&mut self, act: &Act) {
        let unit = act
            .parts
            .first()
            .map(|part| unit_of(&part.member).unwrap_or_else(|| UnitKey::Object(part.member.clone())));
        self.acts.extend(unit.map(|unit| (unit, act.clone())));
    }

    /// Returns the current state of the objects that an act updates, by ID.
    fn before(&self, place: &Collection, act: &Act) -> BTreeMap<String, Value> {
        let changed = act.parts.iter().filter_map(|part| match &part.write {
            Write::Update(id, _) => Some(id.as_str()),
            _ => None,
        });
        let changed: BTreeSet<&str> = changed.collect();
        if changed.is_empty() {
            return BTreeMap::new();
        }
        let mut before = BTreeMap::new();
        let mut take = |object: Value| {
            if let Some(id) = object.pointer(wire(place.0)).and_then(Value::as_str)
                && changed.contains(id)
            {
                before.insert(id.to_owned(), object);
            }
        };
        for (_, answer) in self.answers.iter().filter(|((at, _), _)| at == place) {
            match answer {
                ReadResponse::One(object) => take(object.clone()),
                ReadResponse::Many { items, .. } => items.iter().for_each(&mut take),
                ReadResponse::Failed(_) => {}
            }
        }
        self.objects.get(place).into_iter().flatten().filter_map(|(_, object)| object.clone()).for_each(take);
        before
    }

    fn write_at(
        &mut self,
        place: &Collection,
        act: &Act,
        part: &Part,
        before: &BTreeMap<String, Value>,
    ) -> Value {
        let objects = self.objects.entry(place.clone()).or_default();
        let (id, body) = match (&part.write, &act.request) {
            (Write::Create(body), _) => (new_id(place.0, objects.len()), body),
            (Write::Update(id, Value::Null), Request::Cloudflare { call, .. }) => {
                (id.clone(), call.body.as_ref().unwrap_or_default())
            }
            (Write::Update(id, body), _) => (id.clone(), body),
            (Write::Delete(id), _) => {
                objects.insert(id.clone(), None);
                return Value::Null;
            }
            _ => return Value::Null,
        };
        let mut object = before.get(&id).cloned().unwrap_or_else(|| Value::Object(Default::default()));
        if let (Value::Object(object), Value::Object(body)) = (&mut object, body) {
            object.extend(body.clone());
            object.insert(wire(place.0).trim_start_matches('/').to_owned(), Value::String(id.clone()));
        }
        objects.insert(id, Some(object.clone()));
        object
    }
}

/// Returns a placeholder ID for an object that has no Kubernetes resource. It uses the empty namespace, so it cannot
/// collide with the placeholder of a namespaced resource.
pub(crate) fn new_id(kind: &'static str, number: usize) -> String {
    placeholder_id(&MemberId { kind, key: kinds::Key::new("", number.to_string()) })
}
