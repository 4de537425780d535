//! Checks the objects that have the parent's name before a toggle is turned on, because Cloudflare may then overwrite them.

use cf_api::request::Method;
use kinds::Reason;
use kinds::hooks::domain_name;
use kinds::table::Paging;
use model::request::request;
use model::{
    Context, Hold, Member, Observed, Read, ReadTarget, hold_from_parent_read, policy, unexpected_response,
};
use serde_json::Value;

use crate::shape::object::read::LOOKUP_PAGE;

fn is_turning_on(member: &Member, field: &str) -> bool {
    let live = || member.cloudflare.live.seen()?.pointer(member.kind.field(field)?.wire);
    member.kind.settings().toggles.iter().any(|(toggle, _)| *toggle == field)
        && member.object.spec[field] == true
        && live() != Some(&Value::Bool(true))
        && !policy::is_observed(member)
}

/// Returns the read that the check still needs.
pub(super) fn read(member: &Member, context: &Context<'_>) -> Option<Read> {
    let path =
        member.kind.parent_read.map(|it| it.path).filter(|path| *member.detail(path) == Observed::Unread)?;
    member
        .kind
        .fields
        .iter()
        .find(|it| is_turning_on(member, it.name) && !super::is_unread(member, it.wire))?;
    let name = domain_name::parse(context.parents.get(member.kind.parent()?.field)?.spec_str("/name")?)
        .unwrap_or_default();
    Some(Read {
        cred: context.cred.clone(),
        members: vec![member.id()],
        what: ReadTarget::Detail(path),
        request: request(Method::Get, path, context, "")?.query("name", &name),
        paging: Some(Paging::Pages(LOOKUP_PAGE)),
        class: member.class,
    })
}

/// Fails if the write of this field would, or might, destroy something.
pub(super) fn ensure_safe(member: &Member, field: &str) -> Result<(), Hold> {
    let Some(read) = member.kind.parent_read.filter(|_| is_turning_on(member, field)) else { return Ok(()) };
    match member.detail(read.path) {
        Observed::Seen(objects, _) => (member.kind.hooks.checks.unsafe_to_turn_on)(objects)
            .map_or(Ok(()), |why| Err(Hold::new(Reason::UpdateBlocked, why))),
        Observed::Failed(fault) => Err(hold_from_parent_read(member, fault, read)),
        Observed::Unread | Observed::Absent(_) => {
            Err(hold_from_parent_read(member, &unexpected_response(), read))
        }
    }
}
