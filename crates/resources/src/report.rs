//! Computes the result of a reconcile for each resource: its new status, an Event if its `Ready` condition changed, and
//! when to reconcile it again.
//!
//! Every resource gets a report, however the reconcile ended. An unchanged status is left out of the report so that it
//! is not written again.

use cf_api::budget::Class;
use cf_api::sanitize::one_line;
use jiff::Timestamp;
use kinds::json::{as_items, put};
use kinds::table::Lifecycle;
use kinds::{Reason, Resource, names};
use model::conditions::{finding_condition, set_condition, set_conditions, transition_time};
use model::finding::{self, Remark};
use model::hold::Detail;
use model::member::SYNCED_HASH;
use model::{
    Deletion, End, Event, Hold, Member, MemberId, MemberStep, NextCheck, Observed, Snapshot, Step, followed,
    gitops, lag, limits, policy, secret_content, shortened,
};
use serde_json::{Value, json};

use crate::decide::lifecycle::step;
use crate::decide::stage::steps;
use crate::decide::{account, held_deletion};
use crate::next_check::next;
use crate::ownership::synced::{synced_hash, was_in_sync};
use crate::ownership::{issued_secret, keeping, protection, registration, stored_form, successor};
use crate::{remarks, shape};

/// Separates the message of a Ready resource from its warnings.
const BEFORE_WARNING: &str = "; ";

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
    /// Whether the writer that takes the resource's name may delete its record.
    pub offers_record: bool,
    /// The hold of a resource that stays Ready in spite of it. Such a resource may well differ from its object.
    pub unreported: Option<Box<Hold>>,
}

/// Returns the report for every member at the end of a reconcile.
#[must_use]
pub fn report(snapshot: &Snapshot, now: Timestamp) -> Vec<(MemberId, Report)> {
    let steps = steps(snapshot, &snapshot.members, now).into_iter();
    let recheck = (shape::of_unit(snapshot).recheck)(snapshot);
    let report = |(id, member, step): MemberStep<'_>| {
        let recheck = recheck.filter(|_| step == Step::Done);
        let mut report = member_report(snapshot, id, member, step, now);
        report.next = recheck.map_or(report.next, NextCheck::Unsettled);
        report.notice = report.notice.or_else(|| remarks::skipped_checks(member));
        (id.clone(), report)
    };
    steps.map(report).collect()
}

/// Returns the member's report if it needs no write, status update or Event, regardless of the unit's other members.
/// The caller can then drop the member from the snapshot.
#[must_use]
pub fn is_in_sync(snapshot: &Snapshot, id: &MemberId, now: Timestamp) -> Option<Report> {
    let member = snapshot.members.get(id)?;
    let step = step(snapshot, id, member, now);
    if held_deletion::is_waiting(member, &step) {
        // It may still get an update or a renewal.
        return None;
    }
    let report = member_report(snapshot, id, member, step, now);
    let goes_on = matches!(report.next, NextCheck::Now(_) | NextCheck::Event | NextCheck::Forget);
    (report.status.is_none() && report.event.is_none() && !goes_on).then_some(report)
}

fn member_report(snapshot: &Snapshot, id: &MemberId, member: &Member, step: Step, now: Timestamp) -> Report {
    let progress = &member.progress;
    let silent = |next| Report {
        status: None,
        event: None,
        notice: None,
        reason: None,
        next,
        token_rejected: false,
        offers_record: false,
        unreported: None,
    };
    if progress.end == Some(End::Gone) {
        return Report {
            notice: successor::event(member)
                .or_else(|| registration::event(member))
                .or_else(|| keeping::event(member))
                .or_else(|| remarks::still_public(snapshot, member)),
            ..silent(NextCheck::Forget)
        };
    }
    if progress.end == Some(End::Stale) {
        return silent(NextCheck::Event);
    }
    if progress.deferred {
        return silent(NextCheck::Now(member.class));
    }
    let mut report = match step {
        Step::Done => {
            let mut report = final_report(snapshot, member, None, now);
            let may_hide_revert = || lag::may_hide_revert(snapshot, id, member);
            report.next = match report.next {
                NextCheck::Drift if may_hide_revert() => NextCheck::Unsettled(limits::READS_MAY_LAG),
                NextCheck::Pending(max) if may_hide_revert() => {
                    NextCheck::Pending(max.min(limits::READS_MAY_LAG))
                }
                next => next,
            };
            report
        }
        Step::Held(hold) => final_report(snapshot, member, Some(hold), now),
        Step::Ended => silent(NextCheck::Forget),
        Step::Reading if !(shape::of(member.kind).is_readable)(snapshot, member) => {
            let message = "cannot build a required Cloudflare request; please report this bug with the log";
            final_report(snapshot, member, Some(Hold::new(Reason::InternalError, message)), now)
        }
        Step::Reading
        | Step::ReadingLease
        | Step::Registry(_)
        | Step::Kubernetes(..)
        | Step::Cloudflare(..) => silent(NextCheck::Now(member.class)),
    };
    if !member.is_due && report.reason.is_some() && report.status.is_none() && progress.hold.is_none() {
        report.next = NextCheck::Unchanged;
    }
    report
}

fn final_report(snapshot: &Snapshot, member: &Member, hold: Option<Hold>, now: Timestamp) -> Report {
    let hide = |text| secret_content::hide_in_text(member, text);
    // The two differ if a deletion waits. The status then records the update, and the condition reports the wait.
    let failure = hold.map(|hold| Hold { message: hide(hold.message), ..hold });
    let hold = held_deletion::reported(member, failure.as_ref());
    let (old, hold) = (&member.object, hold.as_ref());
    let mut status = if old.status.is_object() { old.status.clone() } else { json!({}) };
    record_object(member, failure.as_ref(), &mut status);
    shape::record_last_seen(snapshot, member, &mut status);
    let mut stored = if hold.is_none() { shape::stored_forms(member) } else { Vec::new() };
    let suffix = stored_form::suffix(&stored);
    secret_content::hide_in_diffs(member, &mut stored);
    let remark = hold.is_none().then(|| remarks::of(snapshot, member, &stored)).flatten().map(hide);
    let standby = hold.is_none().then(|| shape::failover::state(snapshot, member)).flatten();
    let has_others = remark.is_some() || policy::attempts(member).next().is_some();
    let meaning = standby.as_ref().map(|state| remarks::of_standby(state, has_others));
    let remarks = standby.iter().map(|state| state.text.clone()).chain(remark);
    let remark = remarks.reduce(|one, other| format!("{one}{BEFORE_WARNING}{other}"));
    let unreported = hold.filter(|hold| stays_ready(member, hold));
    let (reason, event) = match unreported {
        Some(hold) => (hold.reason, record_wait(member, hold, &mut status, now)),
        None => record_conditions(
            member,
            hold,
            (remark.as_deref(), meaning, snapshot.deletion_default),
            &mut status,
            now,
        ),
    };
    shape::record_filters(member, &mut status, |state| {
        transition_time(old, names::FILTERS_APPLIED, state, now)
    });
    // The hash alone does not justify a write to a status that has none, such as one stored by an earlier version.
    let is_applied = failure.as_ref().is_none_or(|hold| hold.reason.awaits_activation())
        && member.kind.lifecycle == Lifecycle::Managed
        && !policy::is_observed(member);
    let is_outdated = || !was_in_sync(member) || stored_form::recorded(member) != suffix;
    if is_applied && (status != old.status || status.get(SYNCED_HASH).is_some() && is_outdated()) {
        status[SYNCED_HASH] = json!(synced_hash(member) + &suffix);
    }
    let has_deadline = as_items(&status["conditions"]).iter().any(|it| it["type"] == names::AWAITING_PRUNE);
    Report {
        event,
        notice: attempt_warning(member, &status)
            .or_else(|| member.progress.secret.event.as_deref().cloned())
            .or_else(|| shape::failover::event(member))
            .or_else(|| account::token_warning(member, now))
            .or_else(|| successor::event(member))
            .or_else(|| remarks::replaced(member))
            .or_else(|| registration::left_beside(snapshot, member))
            .or_else(|| remarks::follow_up(member)),
        reason: Some(reason),
        token_rejected: failure.as_ref().is_some_and(|hold| hold.is(Detail::TokenRejected)),
        offers_record: hold.is_some_and(|hold| hold.is(Detail::OffersRecord)),
        unreported: unreported.cloned().map(Box::new),
        next: match next(member, hold, now) {
            NextCheck::Resync | NextCheck::Refused if has_deadline => {
                NextCheck::After(limits::AWAITING_PRUNE_MAX, Class::Drift)
            }
            NextCheck::Drift if let Some(state) = &standby => {
                NextCheck::Unsettled(shape::failover::recheck(member, state))
            }
            next => next,
        },
        status: (status != old.status).then_some(status),
    }
}

/// Returns the Warning for a misspelled or misplaced protection, when the status first mentions it.
fn attempt_warning(member: &Member, status: &Value) -> Option<Event> {
    let mentions = |status: &Value, note: &str| {
        let mut conditions = as_items(&status["conditions"]).iter();
        conditions
            .any(|condition| condition["message"].as_str().is_some_and(|message| message.contains(note)))
    };
    let mut notes = policy::attempts(member).map(|attempt| attempt.to_string());
    let note = notes.find(|note| mentions(status, note) && !mentions(&member.object.status, note))?;
    Some(Event { normal: false, reason: Reason::UnknownAnnotation, note, finding: None })
}

/// Whether a Ready resource keeps its condition despite a hold that says nothing about its object. That is so for a rate
/// limit, and for the first failure of a periodic read, which would otherwise make all its children unready too.
fn stays_ready(member: &Member, hold: &Hold) -> bool {
    let is_unread = [&member.cloudflare.live, &member.cloudflare.verified]
        .into_iter()
        .any(|read| matches!(read, Observed::Failed(_)));
    let is_blip = hold.reason == Reason::APIError
        && member.class == Class::Drift
        && is_unread
        && member.kind.is_referenced();
    (hold.reason == Reason::RateLimited || is_blip)
        && member.object.ready() == Some("True")
        && !member.object.is_deleting()
}

/// Says in the message of a condition that stays `True` that a change waits for the rate limit. Returns an Event if that is new.
fn record_wait(member: &Member, hold: &Hold, status: &mut Value, now: Timestamp) -> Option<Event> {
    if member.class == Class::Drift || hold.retry_after.is_none_or(|it| it <= limits::SILENT_WAIT_MAX) {
        return None;
    }
    let message = one_line(&format!("changes wait{BEFORE_WARNING}{}", hold.message), limits::NOTE_BYTES_MAX);
    let conditions = status["conditions"].as_array_mut()?;
    let ready = conditions.iter_mut().find(|condition| condition["type"] == names::READY)?;
    let is_new = std::mem::replace(&mut ready["message"], json!(message)) != message;
    let remark = remarks::of_hold(member, hold).unwrap_or(Remark::Advice);
    let finding = finding_condition(&member.object, remark, &hold.message, now);
    set_condition(conditions, names::FINDING_CONDITION, Some(finding));
    is_new.then(|| Event::warning(hold.reason, &message))
}

/// Writes what the status says about the Cloudflare object and the member's Secrets.
fn record_object(member: &Member, hold: Option<&Hold>, status: &mut Value) {
    shape::record_object(member, hold, status);
    shape::record_publication(member, status);
    followed::record(member, hold, status);
    if policy::is_observed(member) {
        return;
    }
    account::record_token(member, status);
    // Record the protected Secret even if the member has a hold, so that the protection can be removed later.
    if let (Some(secret), Some(protected)) = (member.kind.secret, protection::protected(member)) {
        put(
            status,
            secret.protected_status,
            json!({ "name": protected.name, "namespace": protected.namespace }),
        );
    }
    if let Some((field, secret)) = issued_secret::shown(member) {
        put(status, &format!("/{field}"), json!(secret.name));
    }
}

/// Writes the conditions. Returns their reason, and an Event if they tell something new.
fn record_conditions(
    member: &Member,
    hold: Option<&Hold>,
    (remark, standby, deletion): (Option<&str>, Option<Remark>, Deletion),
    status: &mut Value,
    now: Timestamp,
) -> (Reason, Option<Event>) {
    let old = &member.object;
    let (ready, reason, mut message) = match hold {
        None if policy::is_observed(member) => ("True", Reason::InSync, synced(member, remark)),
        None => ("True", member.kind.ready, synced(member, remark)),
        Some(hold) if hold.reason == Reason::Paused => {
            (old.ready().unwrap_or("Unknown"), hold.reason, hold.message.clone())
        }
        Some(hold) => {
            ("False", hold.reason, gitops::advise(&old.metadata, hold.reason, hold.message.clone()))
        }
    };
    let mut warnings = Vec::from_iter(remark.map(str::to_owned));
    for note in policy::attempts(member).map(|attempt| attempt.to_string()) {
        if !message.contains(&note) {
            message = format!("{message}{BEFORE_WARNING}{note}");
            warnings.push(note);
        }
    }
    let last_observed = old.observed_generation().unwrap_or_default().max(0);
    let observed = if reason == Reason::Paused { last_observed } else { old.metadata.generation };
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
    let others = other_conditions(member, hold, (&warnings, standby), now, |name| condition(name, "True"));
    set_conditions(status, condition(names::READY, ready), others);
    if hold.is_some() {
        keeping::note_wait(member, deletion, status, now);
    }
    let old_message = old.condition().and_then(|old| old["message"].as_str());
    let is_new_remark = remark
        .zip(old_message)
        .is_some_and(|(remark, old)| old != message && remark.split("; ").any(|it| !old.contains(it)));
    let normal = ready == "True" && (remark.is_none() || standby == Some(Remark::StandbyReady))
        || hold.is_some_and(|hold| hold.is(Detail::AwaitsPeer))
        || matches!(
            reason,
            Reason::Paused
                | Reason::AwaitingSuccessor
                | Reason::ReplacingItems
                | Reason::IPListNotReady
                | Reason::PendingValidation
        );
    let event = || Event { normal, reason, note: shortened(&message, limits::NOTE_BYTES_MAX), finding: None };
    let has_changed = old.ready() != Some(ready) || !old.has_reason(reason);
    (reason, (has_changed || is_new_remark).then(event))
}

/// Returns each of kflare's conditions besides `Ready`, with its value if it applies. `like_ready` builds one that has the
/// reason and the message of `Ready`.
fn other_conditions(
    member: &Member,
    hold: Option<&Hold>,
    (warnings, standby): (&[String], Option<Remark>),
    now: Timestamp,
    like_ready: impl Fn(&str) -> Value,
) -> [(&'static str, Option<Value>); 8] {
    let is_stalled = hold.is_some_and(|hold| hold.reason.stalls() && !hold.may_clear);
    let awaits_prune =
        hold.is_some_and(|hold| hold.may_clear) && gitops::may_await_prune(&member.object, now);
    let awaits_connector = hold.is_some_and(|hold| hold.is(Detail::AwaitsConnector));
    let warning = if hold.is_none() { remarks::shared_record(member) } else { None };
    let shared = warning.map(|warning| {
        let mut condition = like_ready(names::RECORD_SHARED);
        condition["reason"] = Reason::RecordShared.name().into();
        condition["message"] = one_line(&warning, limits::MESSAGE_BYTES_MAX).into();
        condition
    });
    let peers = registration::has_peers(member).then(|| {
        let mut condition = like_ready(names::HAS_PEERS);
        condition["reason"] = names::HAS_PEERS.into();
        condition["message"] =
            "another cluster has the same owner ID; run `kflare clusters` to list them".into();
        condition
    });
    let finding = match hold {
        Some(hold) => remarks::of_hold(member, hold).map(|remark| (remark, hold.message.clone())),
        None if warnings.is_empty() => None,
        None => {
            Some((standby.unwrap_or_else(|| remarks::of_warnings(member)), warnings.join(BEFORE_WARNING)))
        }
    };
    let finding = finding.map(|(remark, message)| finding_condition(&member.object, remark, &message, now));
    let when = |applies: bool, name| (name, applies.then(|| like_ready(name)));
    [
        when(is_stalled, names::STALLED),
        when(awaits_prune, names::AWAITING_PRUNE),
        when(awaits_connector, names::AWAITING_CONNECTOR),
        when(hold.is_some_and(|hold| hold.is(Detail::AwaitsPeer)), names::AWAITING_PEER),
        (names::RECORD_SHARED, shared),
        (names::HAS_PEERS, peers),
        (names::UNDER_ATTACK, shape::under_attack::condition(member, now)),
        (names::FINDING_CONDITION, finding),
    ]
}

fn synced(member: &Member, remark: Option<&str>) -> String {
    let synced = match member.kind.lifecycle {
        Lifecycle::Observed if policy::is_frozen_account(&member.object) => {
            "the API token is valid and can read the account, which is frozen".to_owned()
        }
        Lifecycle::Observed => "the API token is valid and can read the account".to_owned(),
        _ if policy::is_observed(member) => {
            format!("{} matches Cloudflare, and is only observed", member.kind.name)
        }
        _ => format!("{} is in sync with Cloudflare", member.kind.name),
    };
    remark.map_or_else(|| synced.clone(), |remark| format!("{synced}{BEFORE_WARNING}{remark}"))
}

/// Returns the warning in the condition of a Ready resource, such as that no policy of an application admits anyone.
#[must_use]
pub fn warning(resource: &Resource) -> Option<&str> {
    let is_synced = resource.ready() == Some("True") && !resource.has_reason(Reason::Paused);
    let (remark, message) = finding::of_resource(resource)?;
    (is_synced && remark != Remark::StandbyReady).then_some(message)
}
