//! Computes the result of a reconcile for each resource: its new status, an Event if its `Ready` condition changed, and
//! when to reconcile it again.
//!
//! Every resource gets a report, however the reconcile ended. An unchanged status is left out of the report so that it
//! is not written again.

use std::borrow::Cow;
use std::time::Duration;

use cf_api::budget::Class;
use cf_api::sanitize::one_line;
use jiff::Timestamp;
use kinds::hooks::put;
use kinds::table::{JsonType, Lifecycle};
use kinds::{Reason, Resource, names};
use serde_json::{Value, json};

use crate::audit::resources::{SYNCED_HASH, synced_hash};
use crate::decide::account;
use crate::decide::difference::{remove, set_fields};
use crate::decide::lifecycle::step;
use crate::decide::stage::steps;
use crate::limits;
use crate::model::create_intent::CreateIntent;
use crate::model::hold::Hold;
use crate::model::policy;
use crate::model::request::reading_context;
use crate::model::snapshot::Observed;
use crate::model::snapshot::{Member, Snapshot};
use crate::model::step::{MemberStep, Step};
use crate::model::unit::MemberId;
use crate::observe::lag;
use crate::observe::read::is_readable;
use crate::ownership::{claim, issued_secret, protection, successor};
use crate::shape::{ruleset, sub_resource, upload};

/// The result of a reconcile for one member.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// The complete new status, or `None` if it is unchanged.
    pub status: Option<Value>,
    /// The Event for a changed condition. Publish it only after the status has been written.
    pub event: Option<Event>,
    /// An Event that does not depend on the status, such as a warning about a token.
    pub notice: Option<Event>,
    /// The reason of the `Ready` condition. `None` if the resource no longer exists or its reconcile is unfinished.
    pub reason: Option<Reason>,
    /// The time of the next reconcile.
    pub next: NextCheck,
    /// Whether Cloudflare rejected the token. If so, other resources that use the token can skip their calls.
    pub token_rejected: bool,
}

/// A Kubernetes Event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// True for a `Normal` Event, false for a `Warning`.
    pub normal: bool,
    /// The condition's reason.
    pub reason: Reason,
    /// The condition's message, truncated to the size limit of an Event.
    pub note: String,
}

/// Specifies when to reconcile a member again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextCheck {
    /// The member is in sync. Reconcile at the next drift check or resync.
    Drift,
    /// The member is in sync, but Cloudflare is still processing the object. Reconcile after this delay, or at the next
    /// drift check if that is sooner.
    Unsettled(Duration),
    /// The member is waiting for a watched object. Reconcile when that changes, with a slow poll as a fallback.
    Wait,
    /// Retrying cannot help until the spec or the environment changes. Reconcile at the next resync.
    Resync,
    /// Reconcile after this delay, using this class of the API call budget.
    After(Duration, Class),
    /// Retry when the rate limit ends, after this delay. It does not count as a failure.
    Throttled(Duration),
    /// Retry with increasing back-off, waiting at least the given delay.
    Fault(Option<Duration>),
    /// Include the member in the unit's next reconcile.
    Now(Class),
    /// Reconcile on the next watch event, or immediately if the cache already has a newer version.
    Event,
    /// Keep the time that is already scheduled, because the member was not due and nothing about it has changed.
    Unchanged,
    /// Do not reconcile again, because the resource no longer exists.
    Forget,
}

/// Returns the report for every member at the end of a reconcile.
#[must_use]
pub fn report(snapshot: &Snapshot, now: Timestamp) -> Vec<(MemberId, Report)> {
    let steps = steps(snapshot, &snapshot.members, now).into_iter();
    let has_moved = snapshot.members.values().any(|member| member.progress.moved);
    let report = |(id, member, step): MemberStep<'_>| {
        let checks_order = has_moved && step == Step::Done;
        let mut report = member_report(snapshot, id, member, step, now);
        if checks_order {
            report.next = NextCheck::Unsettled(limits::ORDER_RECHECK);
        }
        (id.clone(), report)
    };
    steps.map(report).collect()
}

/// Returns the member's report if it needs no write, status update or Event, regardless of the unit's other members.
/// The caller can then drop the member from the snapshot.
#[must_use]
pub fn is_in_sync(snapshot: &Snapshot, id: &MemberId, now: Timestamp) -> Option<Report> {
    let member = snapshot.members.get(id)?;
    let report = member_report(snapshot, id, member, step(snapshot, id, member, now), now);
    let goes_on = matches!(report.next, NextCheck::Now(_) | NextCheck::Event | NextCheck::Forget);
    (report.status.is_none() && report.event.is_none() && !goes_on).then_some(report)
}

/// Returns true if this reconcile has created the member's first object and recorded its ID in the label. The label proves
/// ownership, so the status can be written later.
#[must_use]
pub fn lacks_only_status(member: &Member) -> bool {
    let (kind, progress) = (member.kind, &member.progress);
    let id = member.live.seen().and_then(|live| live.pointer(kind.identity.wire)?.as_str());
    progress.created
        && progress.hold.is_none()
        && member.object.status_str(kind.identity.status).is_none()
        && id.is_some_and(|id| member.label() == Some(id))
        && CreateIntent::of(&member.object).is_none()
        && kind.routes.batch.is_some()
}

fn member_report(snapshot: &Snapshot, id: &MemberId, member: &Member, step: Step, now: Timestamp) -> Report {
    let progress = &member.progress;
    let silent =
        |next| Report { status: None, event: None, notice: None, reason: None, next, token_rejected: false };
    if progress.gone || progress.released {
        return Report { notice: successor::event(member), ..silent(NextCheck::Forget) };
    }
    if progress.stale {
        return silent(NextCheck::Event);
    }
    if progress.deferred {
        return silent(NextCheck::Now(member.class));
    }
    let mut report = match step {
        Step::Done => {
            let mut report = tell(member, None, now);
            if report.next == NextCheck::Drift && lag::may_hide_revert(snapshot, id, member) {
                report.next = NextCheck::Unsettled(limits::READS_MAY_LAG);
            }
            report
        }
        Step::Held(hold) => tell(member, Some(hold), now),
        Step::Ended => silent(NextCheck::Forget),
        Step::Reading if !is_readable(snapshot, member) => {
            let message = "cannot build a required Cloudflare request; please report this bug with the log";
            tell(member, Some(Hold::new(Reason::InternalError, message)), now)
        }
        Step::Reading | Step::Kubernetes(..) | Step::Cloudflare(..) => silent(NextCheck::Now(member.class)),
    };
    if !member.is_due && report.reason.is_some() && report.status.is_none() && progress.hold.is_none() {
        report.next = NextCheck::Unchanged;
    }
    report
}

fn tell(member: &Member, hold: Option<Hold>, now: Timestamp) -> Report {
    let (old, hold) = (&member.object, hold.as_ref());
    let mut status = if old.status.is_object() { old.status.clone() } else { json!({}) };
    record_object(member, hold, &mut status);
    let (reason, event) = match hold.filter(|hold| stays_ready(member, hold)) {
        Some(hold) => (hold.reason, None),
        None => record_conditions(member, hold, &mut status, now),
    };
    // The hash alone does not justify a write to a status that has none, such as one stored by an earlier version.
    let is_applied =
        hold.is_none() && member.kind.lifecycle == Lifecycle::Managed && !policy::is_observed(member);
    if is_applied && (status.get(SYNCED_HASH).is_some() || status != old.status) {
        status[SYNCED_HASH] = json!(synced_hash(member));
    }
    Report {
        event,
        notice: attempt_warning(member, &status)
            .or_else(|| account::token_warning(member, now))
            .or_else(|| successor::event(member)),
        reason: Some(reason),
        token_rejected: hold.is_some_and(|hold| hold.token_rejected),
        next: next(member, hold, now),
        status: (status != old.status).then_some(status),
    }
}

/// Returns the Warning for a misspelled or misplaced protection, when the status first mentions it.
fn attempt_warning(member: &Member, status: &Value) -> Option<Event> {
    let mentions = |status: &Value, note: &str| {
        let mut conditions = status["conditions"].as_array().into_iter().flatten();
        conditions
            .any(|condition| condition["message"].as_str().is_some_and(|message| message.contains(note)))
    };
    let mut notes = policy::attempts(member).map(|attempt| attempt.to_string());
    let note = notes.find(|note| mentions(status, note) && !mentions(&member.object.status, note))?;
    Some(Event { normal: false, reason: Reason::UnknownAnnotation, note })
}

/// Whether a Ready resource keeps its condition despite a hold that says nothing about its object. That is so for a rate
/// limit, and for the first failure of a periodic read, which would otherwise make all its children unready too.
fn stays_ready(member: &Member, hold: &Hold) -> bool {
    let is_unread =
        [&member.live, &member.verified].into_iter().any(|read| matches!(read, Observed::Failed(_)));
    let is_blip = hold.reason == Reason::APIError
        && member.class == Class::Drift
        && is_unread
        && member.kind.is_referenced();
    (hold.reason == Reason::RateLimited || is_blip)
        && member.object.ready() == Some("True")
        && !member.object.is_deleting()
}

/// Writes what the status says about the Cloudflare object and the member's Secrets.
fn record_object(member: &Member, hold: Option<&Hold>, status: &mut Value) {
    if policy::is_observed(member) {
        // The object is recorded as soon as it is found, so that it is not looked up and annotated again.
        if hold.is_none_or(|hold| hold.reason == Reason::DriftDetected) || member.progress.observed.is_some()
        {
            mirror_object(member, status);
        }
        return sub_resource::record_operation(member, status);
    }
    // An upload or an operation must be recorded even if a later step failed, or it would be repeated.
    if hold.is_none() || upload::is_complete(member) || member.progress.operation.is_some() {
        mirror_object(member, status);
        upload::record_receipt(member, status);
    }
    if hold.is_none() {
        record_applied_fields(member, status);
        ruleset::record_priority(member, status);
    }
    sub_resource::record_operation(member, status);
    account::record_token(member, status);
    // Record the protected Secret even if the member has a hold, so that the protection can be removed later.
    if let (Some(secret), Some(protected)) = (member.kind.secret, protection::protected(member))
        && protection::recorded(member).as_ref() != Some(&protected)
    {
        put(status, secret.protected_status, json!(protected.to_string()));
    }
    if let Some((field, secret)) = issued_secret::shown(member) {
        put(status, &format!("/{field}"), json!(secret.name));
    }
}

/// Writes the conditions. Returns their reason, and an Event if they tell something new.
fn record_conditions(
    member: &Member,
    hold: Option<&Hold>,
    status: &mut Value,
    now: Timestamp,
) -> (Reason, Option<Event>) {
    let old = &member.object;
    let remark = (member.kind.hooks.remark)(&old.spec).filter(|_| hold.is_none());
    let (ready, reason, mut message) = match hold {
        None if policy::is_observed(member) => ("True", Reason::InSync, synced(member, remark.as_deref())),
        None => ("True", member.kind.ready, synced(member, remark.as_deref())),
        Some(hold) if hold.reason == Reason::Paused => {
            (old.ready().unwrap_or("Unknown"), hold.reason, hold.message.clone())
        }
        Some(hold) => ("False", member.kind.reported(hold.reason), hold.message.clone()),
    };
    for note in policy::attempts(member).map(|attempt| attempt.to_string()) {
        if !message.contains(&note) {
            message = format!("{message}; {note}");
        }
    }
    let observed = if reason == Reason::Paused { observed_generation(old) } else { old.metadata.generation };
    // The message can include untrusted names and text, so remove terminal control characters.
    let message = shortened(&one_line(&message, limits::MESSAGE_BYTES_MAX), limits::MESSAGE_BYTES_MAX);
    status["observedGeneration"] = json!(observed);
    let condition = |name: &str, state: &str| {
        json!({
            "type": name,
            "status": state,
            "reason": reason.name(),
            "message": message,
            "observedGeneration": observed,
            "lastTransitionTime": transition_time(old, name, state, now),
        })
    };
    let is_stalled = hold.is_some_and(|hold| hold.reason.stalls() && !hold.may_clear);
    let stalled = is_stalled.then(|| condition(names::STALLED, "True"));
    set_conditions(status, condition(names::READY, ready), stalled);
    let is_new_remark = remark.is_some() && old.condition().is_some_and(|old| old["message"] != message);
    let normal = ready == "True" && remark.is_none()
        || matches!(
            reason,
            Reason::Paused | Reason::AwaitingSuccessor | Reason::ReplacingItems | Reason::IPListNotReady
        );
    let event = || Event { normal, reason, note: shortened(&message, limits::NOTE_BYTES_MAX) };
    (reason, (turned(old, ready, reason) || is_new_remark).then(event))
}

fn synced(member: &Member, remark: Option<&str>) -> String {
    let synced = match member.kind.lifecycle {
        Lifecycle::Observed => "the API token is valid and can read the account".to_owned(),
        Lifecycle::Managed if policy::is_observed(member) => {
            format!("{} matches Cloudflare, and is only observed", member.kind.name)
        }
        Lifecycle::Managed => format!("{} is in sync with Cloudflare", member.kind.name),
    };
    remark.map_or_else(|| synced.clone(), |remark| format!("{synced}; {remark}"))
}

fn next(member: &Member, hold: Option<&Hold>, now: Timestamp) -> NextCheck {
    use kinds::reason::Retry;
    let Some(hold) = hold else {
        // A creating annotation that remains is removed once this status is written, or else after it has expired.
        let is_labelled = |id: &str| member.kind.identity.label.is_some() && claim::awaits_status(member, id);
        let awaits_status = member.kind.external_id(&member.object).is_some_and(is_labelled);
        return match CreateIntent::of(&member.object).filter(|_| !policy::is_observed(member)) {
            Some(_) if awaits_status => NextCheck::Now(member.class),
            Some(_) => NextCheck::After(limits::CREATE_INTENT_LIFETIME, Class::Drift),
            None => match member
                .live
                .seen()
                .and_then(member.kind.hooks.recheck)
                .or(account::next_token_check(member, now))
            {
                Some(after) => NextCheck::Unsettled(after),
                None => NextCheck::Drift,
            },
        };
    };
    match (hold.reason.retry(), hold.retry_after) {
        // Waiting for the rate limit is not an error, and Cloudflare has said for how long.
        (_, Some(after)) if hold.reason == Reason::RateLimited => {
            NextCheck::Throttled(after.max(limits::CATCH_UP_DELAY))
        }
        (Retry::Look, _) if policy::is_observed(member) => NextCheck::Unsettled(next_poll_delay(member, now)),
        (Retry::None, _) => NextCheck::Resync,
        (Retry::Wait, Some(after)) => NextCheck::After(after, Class::Retry),
        (Retry::Wait, None) => NextCheck::Wait,
        (Retry::Look, _) => NextCheck::After(next_poll_delay(member, now), Class::Drift),
        (Retry::Rejected, Some(after)) => NextCheck::After(after, Class::Drift),
        (Retry::Rejected, None) => NextCheck::Resync,
        (Retry::Fault, after) => NextCheck::Fault(after),
    }
}

/// Returns the delay before Cloudflare is polled again, which grows with the time that the member has waited.
pub(crate) fn next_poll_delay(member: &Member, now: Timestamp) -> Duration {
    let condition = member.object.condition().filter(|_| member.object.ready() == Some("False"));
    let since = condition.and_then(|condition| condition.get("lastTransitionTime")?.as_str()?.parse().ok());
    let waited = since.map(|since: Timestamp| now.duration_since(since)).unwrap_or_default();
    Duration::try_from(waited).unwrap_or_default().clamp(limits::POLL_INTERVAL_MIN, limits::POLL_INTERVAL_MAX)
}

/// Writes the status fields that mirror the Cloudflare object.
fn mirror_object(member: &Member, status: &mut Value) {
    let Some(live) = member.live.seen() else { return };
    let live = sub_resource::merged(member, live).ok().flatten().unwrap_or(Cow::Borrowed(live));
    let identity = &member.kind.identity;
    if let (Some(external), true) = (live.pointer(identity.wire), identity.spec.is_none()) {
        put(status, identity.status, external.clone());
    }
    let parent = reading_context(member).map(|context| context.parent.to_owned()).unwrap_or_default();
    // The status of an uploaded object describes kflare's last upload. A list may still show an earlier one.
    let is_current = member.kind.content_routes().is_none()
        || member.progress.uploaded
        || !policy::is_observed(member) && upload::is_as_exported(member, &live);
    for field in member.kind.status.iter().filter(|_| is_current) {
        let shown = match field.wire {
            "{parent}" => Some(Value::String(parent.clone())),
            pointer => live.pointer(pointer).and_then(|value| fit(field.json_type, value)),
        };
        match shown {
            Some(value) => put(status, field.status, value),
            None => drop(remove(status, field.status)),
        }
    }
    if member.kind.lifecycle == Lifecycle::Managed {
        let external = live.pointer(identity.wire).and_then(Value::as_str);
        match external.filter(|external| policy::is_still_adopted(member, external)) {
            Some(external) => put(status, policy::ADOPTED_ID, json!(external)),
            None => drop(remove(status, policy::ADOPTED_ID)),
        }
    }
}

/// Records which optional fields the spec sets.
fn record_applied_fields(member: &Member, status: &mut Value) {
    if member.kind.lifecycle == Lifecycle::Managed && member.live.seen().is_some() {
        let set = set_fields(member.kind, &member.object);
        if let Some(members) = status.as_object_mut() {
            if set.is_empty() {
                members.remove("appliedFields");
            } else {
                members.insert("appliedFields".to_owned(), json!(set));
            }
        }
    }
}

/// Converts a Cloudflare value for use in a status: checks its type, limits its length and removes control characters.
fn fit(json_type: JsonType, value: &Value) -> Option<Value> {
    let line = |text: &Value| text.as_str().map(|text| one_line(text, limits::SHOWN_CHARACTERS_MAX));
    match json_type {
        JsonType::Text => line(value).map(Value::from),
        JsonType::Texts => {
            let texts = value.as_array()?.iter().take(limits::SHOWN_TEXTS_MAX);
            texts.map(line).collect::<Option<Vec<_>>>().map(Value::from)
        }
        JsonType::Flag => value.as_bool().map(Value::from),
        JsonType::Number => value.as_i64().map(Value::from),
    }
}

fn observed_generation(resource: &Resource) -> i64 {
    resource.observed_generation().unwrap_or(-1).max(0)
}

fn turned(old: &Resource, ready: &str, reason: Reason) -> bool {
    let Some(condition) = old.condition() else { return true };
    let text = |name: &str| condition.get(name).and_then(Value::as_str);
    text("status") != Some(ready) || text("reason") != Some(reason.name())
}

/// Returns the time since which a condition has had this state.
fn transition_time(old: &Resource, name: &str, state: &str, now: Timestamp) -> Value {
    let mut conditions = old.status["conditions"].as_array().into_iter().flatten();
    let same = conditions.find(|condition| condition["type"] == name && condition["status"] == state);
    same.and_then(|same| same.get("lastTransitionTime").cloned()).unwrap_or_else(|| json!(at_seconds(now)))
}

/// Sets `Ready`, and sets or removes `Stalled`. The conditions of other writers are left unchanged.
fn set_conditions(status: &mut Value, ready: Value, stalled: Option<Value>) {
    let mut list = match status["conditions"].take() {
        Value::Array(list) => list,
        _ => Vec::new(),
    };
    match list.iter_mut().find(|other| other["type"] == names::READY) {
        Some(old) => *old = ready,
        None => list.insert(0, ready),
    }
    match (list.iter().position(|other| other["type"] == names::STALLED), stalled) {
        (Some(old), Some(stalled)) => list[old] = stalled,
        (Some(old), None) => drop(list.remove(old)),
        (None, stalled) => list.extend(stalled),
    }
    status["conditions"] = Value::Array(list);
}

/// Formats a time with whole seconds, like `metav1.Time`. A fraction would be truncated when stored, so the status
/// would differ on every reconcile.
pub(crate) fn at_seconds(now: Timestamp) -> String {
    Timestamp::from_second(now.as_second()).unwrap_or(now).to_string()
}

/// Truncates text to at most `bytes` bytes, at a character boundary.
#[must_use]
pub fn shortened(text: &str, bytes: usize) -> String {
    if text.len() <= bytes {
        return text.to_owned();
    }
    let mut end = bytes - '…'.len_utf8();
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    format!("{}…", &text[..end])
}
