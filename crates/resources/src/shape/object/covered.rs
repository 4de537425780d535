//! Keeps the application of a route's login annotation from overriding another application, which its namespace could not edit.

use kinds::Reason;
use kinds::hooks::access_application::{ForeignAddresses, new_paths, without_addresses};
use kinds::json::text;
use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{ACCESS, LOGIN, PUBLIC, is_login};
use model::limits::POLL_INTERVAL_MIN;
use model::{ApplyTask, Desired, Hold, Member, Observed, Step, hold_from_fault};

pub(super) fn applies(member: &Member) -> bool {
    member.kind.name == APPLICATION_KIND && is_login(&member.object)
}

/// Notes the address of another application that covers the member's host.
pub(super) fn note(member: &mut Member, addresses: &ForeignAddresses) {
    let domain = text(&member.object.spec, "domain");
    member.progress.covered_by = addresses.covering(domain).map(Box::from);
    member.progress.overridden = Some(addresses.overridden(&member.object).into());
}

/// Whether the member asks for a new path, and does not know yet whether another application has that.
pub(super) fn needs_list(member: &Member) -> bool {
    applies(member) && member.progress.overridden.is_none() && !new_paths(&member.object).is_empty()
}

/// Returns the hold for the first new path that another application decides about.
fn path_conflict(member: &Member) -> Option<Hold> {
    let (own, other) = member.progress.overridden.as_deref()?.first()?;
    let message = format!(
        "{own:?} is left to the existing application for {other:?}; delete that one, or remove annotation {LOGIN} or \
         {PUBLIC} from the path's route"
    );
    Some(Hold {
        retry_after: Some(POLL_INTERVAL_MIN),
        may_clear: true,
        ..Hold::new(Reason::HostNotAllowed, message)
    })
}

/// Returns the object without those paths, or `None` if it would have no address.
fn without_overridden(ApplyTask { member, context, .. }: &ApplyTask<'_>) -> Option<Desired> {
    let is_overridden = |uri: &str| member.progress.overridden.iter().flatten().any(|(own, _)| own == uri);
    Desired::of(member.kind, &without_addresses(&member.object.spec, is_overridden)?, &context.parents).ok()
}

/// Returns the object to create in place of the spec's, if another application decides about some of its paths. Its domain
/// identifies it, and so must stay.
pub(super) fn narrowed(task: &ApplyTask<'_>) -> Result<Option<Desired>, Hold> {
    let Some(hold) = path_conflict(task.member) else { return Ok(None) };
    without_overridden(task).filter(|desired| desired.key == task.desired.key).map(Some).ok_or(hold)
}

/// Plans an update without the new paths that another application decides about. The rest of it may take access away.
pub(super) fn update(
    task: &ApplyTask<'_>,
    plan: impl Fn(&ApplyTask<'_>) -> Result<Step, Hold>,
) -> Result<Step, Hold> {
    let member = task.member;
    if needs_list(member) {
        match &member.cloudflare.found {
            Observed::Unread => return Ok(Step::Reading),
            Observed::Failed(fault) => {
                return Err(hold_from_fault(member, fault, "list the other applications"));
            }
            Observed::Seen(..) | Observed::Absent(_) => {}
        }
    }
    let Some(hold) = path_conflict(member) else { return plan(task) };
    let desired = without_overridden(task).ok_or_else(|| hold.clone())?;
    match plan(&ApplyTask { desired: &desired, ..*task })? {
        Step::Done => Err(hold),
        step => Ok(step),
    }
}

/// Fails if a new application would take a host from another.
pub(super) fn ensure_uncovered(member: &Member) -> Result<(), Hold> {
    let Some(address) = &member.progress.covered_by else { return Ok(()) };
    let message = format!(
        "another application already covers the host, as {address:?}; use another host, or replace annotation {LOGIN} with \
         {ACCESS} and that application's name"
    );
    Err(Hold {
        retry_after: Some(POLL_INTERVAL_MIN),
        may_clear: true,
        ..Hold::new(Reason::HostNotAllowed, message)
    })
}

/// Returns the warning for an application that is older than the wildcard above it.
pub(super) fn remark(member: &Member) -> Option<String> {
    let address = member.progress.covered_by.as_ref().filter(|address| address.contains('*'))?;
    Some(format!("this login applies to the host in place of the application for {address:?}"))
}
