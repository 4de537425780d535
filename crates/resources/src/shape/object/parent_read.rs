//! Reads a document of the parent for the statuses of a unit, such as the Zero Trust organization. A failure holds up no
//! write, and is reported once the object is in sync. The account's tunnels are read in the same way, but before any write.

use cf_api::request::Method;
use model::request::request;
use model::{
    Hold, Member, Observed, Read, ReadTarget, Snapshot, Step, context, hold_from_other_read,
    hold_from_parent_read, tunnel_names, unexpected_response,
};

use crate::shape::inventory::ObjectList;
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
    let tunnels = tunnel_names::listed_kind(member);
    let path =
        tunnels.map(|kind| kind.routes.collection).or(member.kind.parent_read.map(|read| read.path))?;
    if *member.detail(path) != Observed::Unread || member.is_in_teardown() || is_idle(snapshot, member) {
        return None;
    }
    let context = context::for_apply(member).ok()?;
    let (request, paging) = match tunnels {
        Some(kind) => ObjectList::all(kind, context.account, context.account).pop()?.request()?,
        None => (request(Method::Get, path, &context, "")?, None),
    };
    let (cred, what) = (context.cred.clone(), ReadTarget::Detail(path));
    Some(Read { cred, members: vec![member.id()], what, request, paging, class: member.class })
}

/// Whether the tunnels that the spec names are known. Fails if one is missing.
pub(super) fn has_tunnels(member: &Member) -> Result<bool, Hold> {
    let Some(kind) = tunnel_names::listed_kind(member) else { return Ok(true) };
    match member.detail(kind.routes.collection) {
        Observed::Unread => Ok(false),
        Observed::Seen(..) => tunnel_names::ensure_found(member).map(|()| true),
        Observed::Failed(fault) => Err(hold_from_other_read(member, fault, kind)),
        Observed::Absent(_) => Err(hold_from_other_read(member, &unexpected_response(), kind)),
    }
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
