//! Reads a document of the parent for the statuses of a unit, such as the Zero Trust organization. A failure holds up no
//! write, and is reported once the object is in sync.

use cf_api::request::Method;

use crate::model::request::request;
use crate::model::{
    Hold, Member, Observed, Read, ReadTarget, Snapshot, Step, context, hold_from_parent_read,
    unexpected_response,
};
use crate::shape::reading::is_idle;

/// Returns one read for all members that use the same token.
pub(super) fn reads(snapshot: &Snapshot) -> Vec<Read> {
    let mut reads: Vec<Read> = Vec::new();
    for read in snapshot.members.values().filter_map(|member| of(snapshot, member)) {
        match reads.iter_mut().find(|other| other.cred == read.cred) {
            Some(other) => {
                other.class = other.class.min(read.class);
                other.members.extend(read.members);
            }
            None => reads.push(read),
        }
    }
    reads
}

/// Returns the read that a member still needs.
pub(super) fn of(snapshot: &Snapshot, member: &Member) -> Option<Read> {
    let path = member.kind.parent_read?.path;
    if *member.detail(path) != Observed::Unread || member.object.is_deleting() || is_idle(snapshot, member) {
        return None;
    }
    let context = context::for_apply(member).ok()?;
    let (what, request) = (ReadTarget::Detail(path), request(Method::Get, path, &context, "")?);
    Some(Read {
        cred: context.cred.clone(),
        members: vec![member.id()],
        what,
        request,
        paging: None,
        class: member.class,
    })
}

/// Returns the last step of a member whose object is in sync.
pub(crate) fn finish(member: &Member) -> Result<Step, Hold> {
    let Some(read) = member.kind.parent_read else { return Ok(Step::Done) };
    match member.detail(read.path) {
        Observed::Unread => Ok(Step::Reading),
        _ if read.optional => Ok(Step::Done),
        Observed::Seen(document, _) if document.is_object() => Ok(Step::Done),
        Observed::Failed(fault) => Err(hold_from_parent_read(member, fault, read)),
        Observed::Seen(..) | Observed::Absent(_) => {
            Err(hold_from_parent_read(member, &unexpected_response(), read))
        }
    }
}
