//! Collects the warnings about a resource whose reconcile has succeeded.

use std::borrow::Cow;

use kinds::{Reason, names};
use model::dns::{Served, Standby};
use model::finding::{Remark, has_remark};
use model::hold::{Applied, Detail};
use model::{
    Event, FieldDiff, Hold, Member, Snapshot, followed, host_claims, parents, policy, private_network,
};
use serde_json::Value;

use crate::ownership::{freeze, registration, stored_form};
use crate::shape;

/// Returns the warnings for the Ready message of a member that is in sync, apart from these `stored` forms.
pub(crate) fn of(snapshot: &Snapshot, member: &Member, stored: &[FieldDiff]) -> Option<String> {
    let live = member.cloudflare.live.seen().unwrap_or(&Value::Null);
    let spec = followed::spec(member).unwrap_or(Cow::Borrowed(&member.object.spec));
    // kflare would revert the edit that the hook advises, and the routes have a Warning with the fix.
    let is_empty_login = names::is_login(&member.object) && kinds::json::items(&spec, "policies").is_empty();
    let of_kind = || (member.kind.hooks.messages.remark)(&spec, live, &parents::found_parents(member));
    let remark = if is_empty_login { None } else { of_kind() };
    let remark = remark
        .or_else(|| (shape::of(member.kind).remark)(snapshot, member))
        .or_else(|| registration::remark(member));
    let all = [
        member.related.login_warning.clone(),
        remark,
        waits_for(member),
        shape::under_attack::remark(member),
        missing_cloudflared(member),
        // An object that was there before the grants stays.
        private_network::ensure_may_publish(member, live, &Value::Null).err().map(|hold| hold.message),
        host_claims::remark(member),
        member.related.followed_remark.clone(),
        stored_form::remark(stored),
        shared_record(member),
    ];
    all.into_iter().flatten().reduce(|one, other| format!("{one}; {other}"))
}

/// Returns what the warnings of a member that is in sync mean.
pub(crate) fn of_warnings(member: &Member) -> Remark {
    if waits_for(member).as_deref() == Some(names::ZONE_IS_PAUSED) {
        Remark::ZonePaused
    } else if waits_for(member).as_deref() == Some(kinds::hooks::worker_custom_domain::IS_DISABLED) {
        Remark::DomainDisabled
    } else if registration::is_unwritable(member) {
        Remark::RegistryUnwritable
    } else {
        Remark::Advice
    }
}

/// Returns what the state of a standby means. If the member has other warnings, they decide for one that is ready.
pub(crate) fn of_standby(state: &Standby, has_other_warnings: bool) -> Remark {
    match (state.served, state.reason) {
        (Served::Nowhere(_), _) => Remark::TunnelDown,
        (_, Reason::StandbyReady) if has_other_warnings => Remark::Advice,
        (_, Reason::StandbyReady) => Remark::StandbyReady,
        _ => Remark::StandbyNotReady,
    }
}

/// Returns what a hold means, if its reason does not say that.
pub(crate) fn of_hold(member: &Member, hold: &Hold) -> Option<Remark> {
    let is_conflict = [Reason::AlreadyExists, member.kind.identity.conflict].contains(&hold.reason);
    let is_standby = || {
        let states = [Remark::StandbyReady, Remark::StandbyNotReady, Remark::TunnelDown];
        states.into_iter().any(|state| has_remark(&member.object, state))
    };
    if hold.is(Detail::RateLimited) {
        Some(Remark::RateLimited)
    } else if matches!(hold.reason, Reason::Paused | Reason::InvalidSpec) && is_standby() {
        Some(Remark::StandbyNotReady)
    } else if freeze::is_cause_of(member, hold) {
        Some(Remark::Frozen)
    } else if hold.applied == Applied::BeforeEdit {
        Some(Remark::NotApplied)
    } else {
        (is_conflict && hold.is(Detail::Collision)).then_some(Remark::Collision)
    }
}

/// Returns what a person must do before the member's object works.
pub(crate) fn waits_for(member: &Member) -> Option<String> {
    let document = member.kind.parent_read.and_then(|read| member.detail(read.path).seen());
    let parents = parents::found_parents(member);
    (member.kind.hooks.messages.waits_for)(
        member.cloudflare.live.seen()?,
        document.unwrap_or(&Value::Null),
        &parents,
    )
}

fn missing_cloudflared(member: &Member) -> Option<String> {
    let asks = (member.kind.hooks.tenancy.asks_for_cloudflared)(&member.object.spec);
    (asks && member.settings.lacks_connector).then(|| {
        "spec.cloudflared.managed has no effect, because this operator runs no cloudflared; add connector to \
         --controllers, and remove --no-connector"
            .to_owned()
    })
}

/// Returns the warning that another tool has marked an adopted object as its own. Only the whole list shows that, so without
/// one the last warning still applies.
pub(crate) fn shared_record(member: &Member) -> Option<String> {
    if member.progress.listed {
        return member.progress.rivals.get(member.external_id()?).cloned();
    }
    member.object.condition_of(names::RECORD_SHARED)?["message"].as_str().map(str::to_owned)
}

/// Returns the Event for a write that visitors notice only after a further step.
pub(crate) fn follow_up(member: &Member) -> Option<Event> {
    let (progress, live) = (&member.progress, member.cloudflare.live.seen()?);
    let mut written = progress
        .create
        .done
        .then_some(None)
        .into_iter()
        .chain(progress.update.fields.iter().copied().map(Some));
    let note = written.find_map(|field| (member.kind.hooks.messages.follow_up)(field, live))?;
    Some(Event { normal: false, reason: Reason::DeploymentNeeded, note: note.to_owned(), finding: None })
}

/// Returns the Event that lets a person restore the DNS records that a create has replaced.
pub(crate) fn replaced(member: &Member) -> Option<Event> {
    let records = Vec::from_iter(member.progress.create.displaced_records()).join(", ");
    let note = format!("took over the hostname, and deleted the DNS record {records}");
    (!records.is_empty()).then_some(Event {
        normal: true,
        reason: Reason::RecordReplaced,
        note,
        finding: None,
    })
}

/// Returns the Event for a write that went ahead without some of the deletion guards.
pub(crate) fn skipped_checks(member: &Member) -> Option<Event> {
    member.progress.delete.skipped_checks.as_deref().cloned()
}

/// Returns the Event for a deleted resource whose object stays public.
pub(crate) fn still_public(snapshot: &Snapshot, member: &Member) -> Option<Event> {
    let is_kept = member.object.is_deleting()
        && member.recorded_id().is_some()
        && !policy::is_observed(member)
        && policy::retains_object(member, snapshot.deletion_default) == Ok(true);
    let what = (member.kind.hooks.exposure.stays_public)(&member.object.spec).filter(|_| is_kept)?;
    let note = format!(
        "{what}, because the object was retained; remove it in Cloudflare's dashboard, or apply the resource again with {}: \
         adopt and {}: delete, and then delete it",
        names::ADOPTION_POLICY,
        names::DELETION_POLICY
    );
    Some(Event { normal: false, reason: Reason::StillPublic, note, finding: None })
}
