//! Checks that no other resource has reserved a member's object.

use kinds::table::Shape;

use crate::model::{Context, Hold, Member, Snapshot};
use crate::ownership::claim::ensure_no_conflict;
use crate::shape::singleton;

/// Fails if another resource manages the member's document, or claims its name. That claim also holds while its object is
/// missing, or the member could take the name over.
pub(crate) fn ensure_may_manage(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
) -> Result<(), Hold> {
    if matches!(member.kind.shape, Shape::Singleton(_) | Shape::Settings(_)) {
        return singleton::ensure_may_manage(snapshot, member, context);
    }
    let Some(name) = member.kind.name_id(&member.object) else { return Ok(()) };
    ensure_no_conflict(snapshot, &member.id(), name)
}
