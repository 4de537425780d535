//! Handles fields that belong to an object but have their own endpoint, such as the items of an IP list or the cron
//! triggers of a Worker.
//!
//! Such a field is read separately and merged into the object, so that it is compared like any other field. Its write
//! may be asynchronous. The operation's ID is then kept in the status and polled. If the ID is lost in a crash, the list
//! is compared and written again. Cloudflare runs one operation per account, so its lists take turns.

use std::borrow::Cow;

use cf_api::error::Class as ErrorClass;
use cf_api::sanitize::one_line;
use jiff::Timestamp;
use kinds::Reason;
use kinds::json::{as_items, put};
use kinds::table::{Field, Operation, OwnCall, OwnRead, WhenUnset};
use model::api_error::hold_from_own_read;
use model::{
    FieldDiff, Hold, Member, MemberCall, Observed, Part, ReadFault, ReadResponse, Snapshot, Step, Write,
    can_be_id, hold_from_fault, is_set, limits, policy, remove, unexpected_response,
};
use serde_json::{Value, json};

use super::need::Need;

/// Returns the separate fields that the member's spec manages, or has dropped and must clear.
pub(super) fn managed(member: &Member) -> impl Iterator<Item = (&'static Field, OwnCall, OwnRead)> {
    let fields = member.kind.fields.iter().filter(|field| match field.unset {
        _ if field.own_call.is_none() => false,
        _ if is_set(&member.object, field.name) || field.is_turned_off(&member.object.spec) => true,
        WhenUnset::Unmanaged { .. } => member.object.applied_fields().contains(field.name),
        unset => unset != WhenUnset::Kept,
    });
    fields.filter_map(|field| Some((field, field.own_call?, field.own_call?.read?)))
}

/// Returns the separate fields that the spec does not manage, but that are read for a warning.
fn watched(member: &Member) -> impl Iterator<Item = (&'static Field, OwnCall, &'static str)> {
    let fields = member.kind.fields.iter();
    let all = fields.filter_map(|field| Some((field, field.own_call?, field.own_call?.read?.warning?)));
    all.filter(|(field, ..)| managed(member).all(|(other, ..)| other.name != field.name))
}

/// Returns the next read of such a field. A dry run needs none, because the field decides no write.
pub(super) fn warning_need(snapshot: &Snapshot, member: &Member, external: &str) -> Option<Need> {
    if snapshot.deletions.simulated.is_some() {
        return None;
    }
    let (_, call, _) = watched(member).find(|(_, call, _)| *member.detail(call.path) == Observed::Unread)?;
    Some(Need::Detail(call.path, external.to_owned(), None))
}

/// Returns the warning of such a field that someone has changed. A failed read gives none.
pub(super) fn remark(member: &Member) -> Option<String> {
    watched(member).find_map(|(field, call, warning)| {
        let value = value_in(member.detail(call.path).seen()?, field)?;
        let initial: Value = serde_json::from_str(call.initial).ok()?;
        (*value != initial).then(|| warning.to_owned())
    })
}

/// Returns the read of the next list that is not known yet.
pub(crate) fn need(member: &Member, external: &str) -> Option<Need> {
    let (_, call, read) =
        managed(member).find(|(_, call, _)| *member.detail(call.path) == Observed::Unread)?;
    Some(Need::Detail(call.path, external.to_owned(), read.paging))
}

/// Returns the object with its separate lists, or `None` if one of them must be read first.
pub(crate) fn merged<'l>(member: &Member, live: &'l Value) -> Result<Option<Cow<'l, Value>>, Hold> {
    let mut live = Cow::Borrowed(live);
    for (field, call, read) in managed(member) {
        let value = match member.detail(call.path) {
            Observed::Unread => return Ok(None),
            Observed::Failed(fault) => return Err(hold_from_own_read(member, fault, field)),
            Observed::Absent(_) => {
                let message =
                    format!("Cloudflare did not find the {}; the object may be new or deleted", field.name);
                return Err(Hold::new(Reason::APIError, message));
            }
            Observed::Seen(result, _) => value_in(result, field),
        };
        let value = value.ok_or_else(|| hold_from_own_read(member, &unexpected_response(), field))?;
        if let Some((count, list)) = read.count.zip(value.as_array()) {
            put(live.to_mut(), count, json!(list.len()));
        }
        put(live.to_mut(), field.wire, value.clone());
    }
    Ok(Some(live))
}

/// Returns the object with all its hostnames, or `None` if they are in items that must be read first.
pub(crate) fn with_hosts<'l>(member: &Member, live: &'l Value) -> Result<Option<Cow<'l, Value>>, Hold> {
    if member.kind.lists_hosts() { merged(member, live) } else { Ok(Some(Cow::Borrowed(live))) }
}

/// Returns the read that [`with_hosts`] waits for.
pub(crate) fn hosts_need(member: &Member, live: &Value) -> Option<Need> {
    need(member, member.kind.id_of(live).filter(|_| member.kind.lists_hosts())?)
}

/// Records that a new object's lists and watched fields have their initial values, which saves reading them.
pub(crate) fn created(member: &mut Member, now: Timestamp) {
    let lists = managed(member).filter(|(field, ..)| field.is_separate_set());
    let initial = |call: OwnCall| Observed::Seen(serde_json::from_str(call.initial).unwrap_or_default(), now);
    let details = Vec::from_iter(lists.map(|(_, call, _)| (call.path, initial(call))));
    member.cloudflare.details.extend(details);
    for (_, call, _) in Vec::from_iter(watched(member)) {
        let initial = initial_detail(member.kind, call.path).unwrap_or_default();
        member.cloudflare.details.insert(call.path, Observed::Seen(initial, now));
    }
}

/// Whether a response stands for an empty list without containing one.
#[must_use]
pub fn means_empty(read: &OwnRead, response: &ReadResponse) -> bool {
    match response {
        ReadResponse::One(result) => {
            read.omits_empty && result.is_object() && result.pointer(read.at).is_none_or(Value::is_null)
        }
        ReadResponse::Failed(ReadFault::Api(error)) => {
            read.empty_code.is_some_and(|code| error.has_code(code))
        }
        _ => false,
    }
}

/// Predicts the response of a separate field's endpoint for a new object.
pub(crate) fn initial_detail(kind: &kinds::Kind, path: &str) -> Option<Value> {
    let mut detail = None;
    for call in kind.fields.iter().filter_map(Field::separate_call).filter(|call| call.path == path) {
        put(detail.get_or_insert_default(), call.read?.at, serde_json::from_str(call.initial).ok()?);
    }
    detail
}

/// For the write of a separate field, returns the path template of its read, and predicts the response afterwards.
pub(crate) fn detail_after(member: &Member, part: &Part) -> Option<(&'static str, Value)> {
    let (Write::Update(_, body), [diff]) = (&part.write, part.why.as_slice()) else { return None };
    let field = member.kind.field(diff.field)?;
    let call = field.separate_call()?;
    if call.entries.is_none() {
        return Some((call.path, body.clone()));
    }
    let before = value_in(member.detail(call.path).seen()?, field)?.as_array()?;
    let others = before.iter().filter(|entry| **entry != diff.from[0]);
    Some((call.path, others.chain(diff.to.get(0)).cloned().collect()))
}

/// Applies the response to the write of a field. It has an operation's ID or the new value; otherwise the field is read.
pub(crate) fn written(member: &mut Member, field: &Field, part: &Part, mut result: Value, now: Timestamp) {
    let Some(call) = field.own_call else { return };
    if call.entries.is_some() {
        result = detail_after(member, part).map(|(_, list)| list).unwrap_or_default();
        // Other entries may still differ.
        if member.detail(call.path).seen() != Some(&result) {
            member.progress.update.fields.remove(field.name);
        }
    }
    if call.read.is_some_and(|read| read.omits_empty) {
        // The response does not show the list, and a read may still show the old one.
        result = detail_after(member, part).map(|(_, list)| list).unwrap_or_default();
    }
    if let Some(id) = result["operation_id"].as_str().filter(|id| call.operation.is_some() && can_be_id(id)) {
        member.progress.update.operation = Some(id.to_owned());
    } else if value_in(&result, field).is_some() {
        member.cloudflare.details.insert(call.path, Observed::Seen(result, now));
    } else {
        member.cloudflare.details.remove(call.path);
    }
}

fn value_in<'r>(result: &'r Value, field: &Field) -> Option<&'r Value> {
    let value = if result.is_array() { result } else { result.pointer(field.own_call?.read?.at)? };
    (!value.is_null() && value.is_array() == field.is_separate_set()).then_some(value)
}

/// Returns the kind's asynchronous write and its field.
fn operation(member: &Member) -> Option<(&'static Field, Operation)> {
    member.kind.fields.iter().find_map(|field| Some((field, field.own_call?.operation?)))
}

/// The state of the operation that the status records.
enum State<'m> {
    Unread(&'m str),
    Unknown(&'m ReadFault),
    Running,
    Completed,
    Failed(&'m str),
    /// The status records no operation, or Cloudflare has forgotten it.
    None,
}

fn state<'m>(member: &'m Member, operation: &Operation) -> State<'m> {
    if member.progress.update.operation.is_some() {
        return State::Running;
    }
    let Some(id) = member.object.status_str(operation.status).filter(|id| can_be_id(id)) else {
        return State::None;
    };
    match member.detail(operation.path) {
        Observed::Unread => State::Unread(id),
        Observed::Absent(_) => State::None,
        Observed::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::Invalid => State::None,
        Observed::Failed(fault) => State::Unknown(fault),
        Observed::Seen(result, _) => match result["status"].as_str() {
            Some("completed") => State::Completed,
            Some("failed") => State::Failed(result["error"].as_str().unwrap_or("no error message")),
            Some("pending" | "running") => State::Running,
            _ => State::None,
        },
    }
}

/// Whether the recorded operation writes the current spec.
fn is_for_current_spec(member: &Member, operation: &Operation) -> bool {
    member.object.status.pointer(operation.generation) == Some(&json!(member.object.metadata.generation))
}

/// Returns the read that an operation needs, which is nothing while it holds the member. Returns `None` if the member
/// can go on to read its object.
pub(crate) fn operation_need(snapshot: &Snapshot, member: &Member) -> Option<Need> {
    let (_, operation) = operation(member)?;
    match state(member, &operation) {
        State::Unread(id) => Some(Need::Detail(operation.path, id.to_owned(), None)),
        _ => await_operation(snapshot, member).is_err().then_some(Need::Nothing),
    }
}

/// Holds the member while an operation runs, and after one for the current spec has failed.
pub(crate) fn await_operation(snapshot: &Snapshot, member: &Member) -> Result<Option<Step>, Hold> {
    let Some((field, operation)) = operation(member) else { return Ok(None) };
    let name = field.name;
    let (reason, message, after) = match state(member, &operation) {
        State::Unread(_) => return Ok(Some(Step::Reading)),
        State::Unknown(fault) => {
            return Err(hold_from_fault(member, fault, &format!("check the update of the {name}")));
        }
        State::Running => {
            (operation.reason, format!("Cloudflare is replacing the {name}"), limits::OPERATION_POLL_INTERVAL)
        }
        State::Failed(error) if is_for_current_spec(member, &operation) => {
            let error = one_line(error, limits::SHOWN_CHARACTERS_MAX);
            let message = format!("Cloudflare could not replace the {name} and kept the old ones: {error}");
            (Reason::TerminalError, message, limits::FAILED_OPERATION_RECHECK)
        }
        // A member that is already waiting for its turn need not read its list again.
        State::None
            if member.object.has_reason(operation.reason) && member.cloudflare.live == Observed::Unread =>
        {
            return await_turn(snapshot, member).map(|()| None);
        }
        State::Failed(_) | State::Completed | State::None => return Ok(None),
    };
    Err(Hold { retry_after: Some(after), ..Hold::new(reason, message) })
}

/// Whether the write of these differences starts an operation.
pub(crate) fn starts_operation(member: &Member, diffs: &[FieldDiff]) -> bool {
    operation(member).is_some_and(|(field, _)| diffs.iter().any(|diff| diff.field == field.name))
}

/// Holds the member while another member's operation runs.
pub(crate) fn await_turn(snapshot: &Snapshot, member: &Member) -> Result<(), Hold> {
    let memory = &snapshot.memory;
    let is_taken = memory.other_kind_operates
        || memory
            .operating
            .as_ref()
            .is_some_and(|other| other.key != member.object.key() && memory.written.contains_key(other));
    let Some((field, operation)) = operation(member).filter(|_| is_taken && !policy::is_observed(member))
    else {
        return Ok(());
    };
    let message =
        format!("waiting until Cloudflare has replaced the {} of another list in the account", field.name);
    Err(Hold { retry_after: Some(limits::OPERATION_POLL_INTERVAL), ..Hold::new(operation.reason, message) })
}

/// Ends a member's turn once its operation is no longer known to run.
pub(crate) fn end_turn(snapshot: &mut Snapshot) {
    let has_ended = |member: &Member| {
        operation(member)
            .is_some_and(|(_, it)| !matches!(state(member, &it), State::Running | State::Unread(_)))
    };
    snapshot.memory.operating.take_if(|id| snapshot.members.get(id).is_some_and(has_ended));
}

/// Whether an operation has written this field for the current spec.
fn was_written(member: &Member, diff: &FieldDiff) -> bool {
    operation(member).is_some_and(|(field, operation)| {
        field.name == diff.field
            && matches!(state(member, &operation), State::Completed)
            && is_for_current_spec(member, &operation)
    })
}

/// Whether a list that was just written has another item in place of each one that it lacks.
pub(crate) fn is_stored_form(member: &Member, diff: &FieldDiff) -> bool {
    was_written(member, diff) && as_items(&diff.from).len() == as_items(&diff.to).len()
}

/// Holds the member if a list still differs after the operation that wrote it. Otherwise it would be written again every
/// few seconds.
pub(crate) fn ensure_applied(member: &Member, diffs: &[FieldDiff]) -> Result<(), Hold> {
    let Some(diff) = diffs.iter().find(|diff| was_written(member, diff)) else { return Ok(()) };
    let message = format!("Cloudflare replaced the {}, but they still differ from the spec", diff.field);
    Err(Hold { retry_after: Some(limits::READS_MAY_LAG), ..Hold::new(Reason::APIError, message) })
}

/// Whether the status or this reconcile has an operation.
pub(crate) fn has_operation(member: &Member) -> bool {
    operation(member).is_some_and(|(_, operation)| !matches!(state(member, &operation), State::None))
}

/// Records an operation that has just started in the status, or removes one that has ended.
pub(crate) fn record_operation(member: &Member, status: &mut Value) {
    let Some((field, operation)) = operation(member) else { return };
    if let Some(id) = &member.progress.update.operation {
        // The entries are kflare's from now on, so they are removed if the spec drops the field before the operation ends.
        if matches!(field.unset, WhenUnset::Unmanaged { .. }) {
            let mut applied = as_items(&status["appliedFields"]).to_vec();
            if !applied.contains(&json!(field.name)) {
                applied.push(json!(field.name));
                put(status, "/appliedFields", applied.into());
            }
        }
        put(status, operation.status, json!(id));
        put(status, operation.generation, json!(member.object.metadata.generation));
    } else if matches!(state(member, &operation), State::Completed | State::Failed(_) | State::None) {
        remove(status, operation.status);
        remove(status, operation.generation);
    }
}

/// Drops each call that would start a second operation.
pub(crate) fn one_operation(mut calls: Vec<MemberCall<'_>>) -> Vec<MemberCall<'_>> {
    let mut is_first = true;
    calls
        .retain(|(_, member, _, call)| !starts_operation(member, &call.why) || std::mem::take(&mut is_first));
    calls
}
