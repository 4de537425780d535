//! Makes a deletion wait while a read shows something that no manifest brings back, or while that read fails.

use cf_api::error::Class as ErrorClass;
use cf_api::request::Request;
use kinds::table::Paging;
use kinds::{Reason, names};
use model::{
    DeleteTask, Hold, Member, NEEDS_PERMISSION, Obstacle, ReadFault, Snapshot, Step, hold_from_fault, listed,
    policy, reading_context,
};

use super::contents::{Doubt, Probe};
use super::doomed::object_to_delete;
use super::lost::Lost;
use crate::ownership::connector;

/// Returns whether the object that the member is about to delete is empty, or `None` if its deletion does not ask.
fn probe(snapshot: &Snapshot, member: &Member) -> Option<Result<(), Doubt>> {
    policy::protected(member)?;
    // kflare stops its own cloudflared first, and then sees whether the tunnel is still connected.
    let is_dry_run = snapshot.deletions.simulated.is_some();
    if member.users.connector.is_some() || is_dry_run && connector::has_own_cloudflared(member) {
        return None;
    }
    let (context, external) = (reading_context(member).ok()?, object_to_delete(member)?);
    Some(Probe { snapshot, member, context: &context, external: &external }.ensure_empty())
}

/// Whether a read has shown that the member's object has nothing to lose.
pub(super) fn is_empty(snapshot: &Snapshot, member: &Member) -> bool {
    matches!(probe(snapshot, member), Some(Ok(())))
}

/// Returns the entries of a list that the spec leaves to another tool, as far as the object counts them.
pub(super) fn unmanaged_entries(member: &Member) -> Option<Lost> {
    member.kind.loss_for(&member.object)?;
    let field = member.kind.contents_field()?;
    let live = member.cloudflare.recorded.seen().or(member.cloudflare.live.seen())?;
    let count = live.pointer(field.own_call?.read?.count?)?.as_u64()?;
    (count > 0).then(|| Lost::part((field.name, format!("added outside kflare ({count})"))))
}

/// Returns the read that [`ensure_empty`] waits for.
pub(super) fn pending(snapshot: &Snapshot, member: &Member) -> Option<(Request, Option<Paging>)> {
    match probe(snapshot, member)? {
        Err(Doubt::Unread(read, paging)) => Some((*read, paging)),
        _ => None,
    }
}

/// Fails unless the object has nothing to lose. Returns a step if that must be read first.
pub(super) fn ensure_empty(task: &DeleteTask<'_>) -> Result<Option<Step>, Hold> {
    let DeleteTask { snapshot, member, now, .. } = *task;
    let (Some(Err(doubt)), Some(loses)) = (probe(snapshot, member), member.kind.loses) else {
        return Ok(None);
    };
    let problem = match doubt {
        Doubt::Unread(..) => return Ok(Some(Step::Reading)),
        Doubt::Failed(fault) if is_repeated_delete(member, &fault) => return Ok(None),
        Doubt::Failed(fault) => refused_read(member, &fault, loses)?,
        Doubt::HasContents => format!("the deletion would destroy {loses}"),
        Doubt::NotQueried => {
            "the deletion waits unless the database is empty, which a plan does not query".to_owned()
        }
    };
    let hold = if member.users.wanted_by.is_empty() { with_advice(member, &problem) } else { wanted(member) };
    Err(connector::after_removal(member, Hold { obstacle: Obstacle::Data, ..hold }, now))
}

/// Whether an earlier delete had passed this check and got no response. Cloudflare refuses to show some deleted objects.
fn is_repeated_delete(member: &Member, fault: &ReadFault) -> bool {
    let is_forbidden = matches!(fault, ReadFault::Api(error) if error.class() == ErrorClass::Forbidden);
    is_forbidden
        && member.object.annotation(names::DELETING).is_some_and(|id| member.external_id() == Some(id))
}

/// Describes a read that Cloudflare refuses. Any other failure becomes the hold, and is retried as usual.
fn refused_read(member: &Member, fault: &ReadFault, loses: &str) -> Result<String, Hold> {
    let doing = format!("check whether the deletion would destroy {loses}");
    let hold = hold_from_fault(member, fault, &doing);
    match fault {
        _ if matches!(hold.reason, Reason::APIError | Reason::RateLimited) => Err(hold),
        ReadFault::Api(error) if error.class() == ErrorClass::Unauthorized => Err(hold),
        ReadFault::Api(error) if error.may_lack_permission() => {
            Ok(format!("cannot {doing}{NEEDS_PERMISSION}{}: {}", member.kind.permissions.read, error.text()))
        }
        _ => Ok(hold.message),
    }
}

fn with_advice(member: &Member, problem: &str) -> Hold {
    let (kind, policy) = (member.kind.name, names::DELETION_POLICY);
    let validity = if member.kind.once().is_some() { ", so the token stays valid" } else { "" };
    let message = format!(
        "{problem} (--protect-data){validity}; annotate the {kind} with {policy}: retain to keep everything in Cloudflare, or \
         with {policy}: delete to delete it anyway; if the deletion was a mistake, choose retain, and then apply the manifest again"
    );
    Hold::new(Reason::InUse, message)
}

/// Returns the hold for an object that a resource which cannot be its successor asks for.
pub(crate) fn wanted(member: &Member) -> Hold {
    let (deletion, adoption) = (names::DELETION_POLICY, names::ADOPTION_POLICY);
    let message = format!(
        "{} asks for the same object, and deleting it {}; to move it, annotate this resource with {deletion}: retain, \
         then that one with {adoption}: adopt; to destroy it, annotate this resource with {deletion}: delete",
        listed(&member.users.wanted_by),
        member.kind.deletion_warning.unwrap_or("breaks whatever uses its ID or token"),
    );
    Hold::new(Reason::InUse, message)
}
