//! Describes the changes made for custom resources. Only the fields in a kind's table are shown, so a secret in a
//! request or response, such as a tunnel's, never reaches the log.

use kinds::table::Parents;
use model::audit::fields::bounded;
use model::audit::{Action, Cause, ChangeRecord, Fields, confirmation};
use model::{Act, Member, Outcome, Part, Proof, Request, Snapshot, Write, followed, policy, secret_content};
use serde_json::Value;

use crate::ownership::synced::was_in_sync;
use crate::shape;

/// Returns the changes that `act` made. Call it before [`absorb`](crate::absorb), while the snapshot still holds the
/// old values.
#[must_use]
pub fn changes(snapshot: &Snapshot, act: &Act, outcome: &Outcome) -> Vec<ChangeRecord> {
    let (Request::Cloudflare { .. }, Some(is_confirmed)) = (&act.request, confirmation(outcome)) else {
        return Vec::new();
    };
    let record = |(position, part): (usize, &Part)| {
        let member = snapshot.members.get(&part.member)?;
        let parents = parents(member);
        let canonical = |wire: &Value| {
            let mut canonical = (member.kind.hooks.conversion.canonical)(wire, &parents);
            secret_content::hide_in_record(member, &mut canonical);
            canonical
        };
        let known = |id: &str| last_known(member, id, &parents).map(|wire| canonical(&wire));
        let (id, before, after) = match &part.write {
            Write::Create(body) => {
                let created =
                    outcome.result(position).and_then(|it| (shape::of(member.kind).created)(it, body));
                let id = created.and_then(|object| member.kind.id_of(object)).unwrap_or_default();
                (bounded(id), None, Some(canonical(body)))
            }
            Write::Update(id, _) | Write::Move(id) | Write::Delete(id) | Write::BeforeDelete(id, _) => {
                (bounded(id), known(id), None)
            }
            Write::DeleteEntryPoint(id) => return Some(entry_point_deleted(member, part, id, is_confirmed)),
            Write::Displace(_, record) => return displaced(part, record, is_confirmed),
            _ => return None,
        };
        let all_fields = || all_fields(member, before.as_ref(), after.as_ref());
        let (action, fields) = match &part.write {
            Write::Update(..) | Write::Move(_) => (Action::Update, Fields::of_diffs(&part.why)),
            Write::Create(_) if !part.why.is_empty() => (Action::Create, Fields::of_diffs(&part.why)),
            Write::BeforeDelete(_, doing) => {
                (Action::Update, Fields { names: Vec::new(), text: (*doing).to_owned() })
            }
            _ if after.is_none() => (Action::Delete, all_fields()),
            _ => (Action::Create, all_fields()),
        };
        let (object_type, object) = describe(member, after.as_ref().or(before.as_ref()), &parents);
        let cause = cause(snapshot, member, part);
        let resource = part.member.clone();
        Some(ChangeRecord { resource, action, object_type, object, id, fields, cause, is_confirmed })
    };
    act.parts.iter().enumerate().filter_map(record).collect()
}

fn entry_point_deleted(member: &Member, part: &Part, id: &str, is_confirmed: bool) -> ChangeRecord {
    ChangeRecord {
        resource: part.member.clone(),
        action: Action::Delete,
        object_type: "entry point".to_owned(),
        object: member.kind.phase(&member.object).unwrap_or_default().to_owned(),
        id: bounded(id),
        fields: Fields::default(),
        cause: Cause::Deletion,
        is_confirmed,
    }
}

fn displaced(part: &Part, record: &Value, is_confirmed: bool) -> Option<ChangeRecord> {
    let kind = kinds::kind(kinds::names::routing::RECORD_KIND)?;
    Some(ChangeRecord {
        resource: part.member.clone(),
        action: Action::Delete,
        object_type: "record".to_owned(),
        object: bounded(&kind.title(record)),
        id: bounded(kind.id_of(record)?),
        fields: Fields::default(),
        cause: if matches!(part.proof, Proof::Host(_)) { Cause::Deletion } else { Cause::Adoption },
        is_confirmed,
    })
}

fn cause(snapshot: &Snapshot, member: &Member, part: &Part) -> Cause {
    let object = &member.object;
    let is_newly_adopted = |id: &str| {
        policy::adopted_object(object, id) && object.status_str(member.kind.identity.status) != Some(id)
    };
    match &part.write {
        _ if member.is_in_teardown() => Cause::Deletion,
        Write::Delete(_) if member.kind.traits().is_credential => Cause::Revocation,
        // The only other object that is deleted while its resource exists.
        Write::Delete(_) | Write::BeforeDelete(..) => Cause::Duplicate,
        _ if shape::renewal::is_renewal(part) => Cause::Renewal,
        Write::Update(id, _) if is_newly_adopted(id) => Cause::Adoption,
        // A rule also moves when another rule is given a new priority.
        Write::Move(_) if snapshot.members.values().any(is_newly_edited) => Cause::Spec,
        // kflare may have revoked the previous token itself.
        Write::Create(_) if member.kind.traits().is_credential && was_in_sync(member) => Cause::Renewal,
        _ if was_in_sync(member) => Cause::Drift,
        _ => Cause::Spec,
    }
}

fn is_newly_edited(member: &Member) -> bool {
    let object = &member.object;
    object.observed_generation() != Some(object.metadata.generation) && !policy::is_paused(object)
}

/// Returns every referenced resource that exists, whether or not it is Ready.
fn parents(member: &Member) -> Parents<'_> {
    member
        .related
        .references
        .iter()
        .filter_map(|(field, found)| Some((field.as_ref(), found.found()?.as_ref())))
        .collect()
}

/// Returns the object with this ID as it was read. A delete usually needs no read, so the spec takes its place if it
/// was the last one applied.
fn last_known(member: &Member, id: &str, parents: &Parents<'_>) -> Option<Value> {
    let read = member.cloudflare.live.seen().into_iter().chain(member.cloudflare.recorded.seen());
    let mut read = read.chain(member.cloudflare.found.seen().into_iter().flatten());
    let read = read.find(|wire| member.kind.id_of(wire) == Some(id));
    read.cloned().or_else(|| {
        was_in_sync(member)
            .then(|| (member.kind.hooks.conversion.body)(&*followed::spec(member).ok()?, parents).ok())
            .flatten()
    })
}

fn all_fields(member: &Member, before: Option<&Value>, after: Option<&Value>) -> Fields {
    Fields::of(
        member
            .kind
            .fields_of(&member.object)
            .map(|field| (field.name, at(before, field.wire), at(after, field.wire))),
    )
}

fn at<'v>(object: Option<&'v Value>, pointer: &str) -> &'v Value {
    object.and_then(|object| object.pointer(pointer)).unwrap_or(&Value::Null)
}

/// Returns the object's type and name, from the parts of its key. An object without a name, such as a tunnel's
/// configuration, goes by its parent's, and a rule by its resource's.
fn describe(member: &Member, canonical: Option<&Value>, parents: &Parents<'_>) -> (String, String) {
    let (kind, object) = (member.kind, &member.object);
    let hooks = &kind.hooks;
    let of_spec = || {
        (hooks.conversion.body)(&followed::with_placeholder(&object.spec), parents)
            .ok()
            .map(|body| (hooks.conversion.canonical)(&body, parents))
    };
    let key = canonical
        .cloned()
        .or_else(of_spec)
        .map(|canonical| (hooks.conversion.loose_key)(&canonical))
        .unwrap_or_default();
    let part = |name: &str| key.get(name).map(String::as_str).filter(|part| !part.is_empty());
    let parent = || parents.get(kind.parent()?.field)?.spec_str("/name").filter(|_| kind.has_key());
    let only_part = || {
        key.keys()
            .next()
            .filter(|_| key.len() == 1 && !kind.traits().is_part_of_parent)
            .and_then(|name| part(name))
    };
    let name = part("name").or_else(only_part);
    let name = name.or_else(|| object.status_str("/name")).or_else(|| object.spec_str("/name"));
    (
        bounded(part("type").unwrap_or(kind.name)),
        bounded(name.or_else(parent).unwrap_or(&object.metadata.name)),
    )
}
