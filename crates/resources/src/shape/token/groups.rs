//! Finds the permission groups that a spec names. A token has a group by its ID, which stays when Cloudflare renames it.

use kinds::json::{items, text};
use kinds::permission_names::{is_same, is_well_known, misspelling_of};
use model::Member;
use serde_json::Value;

use super::observe::{self, find};
use super::rights::{self, Right, Scope};
use crate::ownership::synced::was_in_sync;

/// Returns the groups that can be given on resources of this scope.
pub(super) fn in_scope(member: &Member, scope: Scope) -> impl Iterator<Item = &Value> {
    observe::groups(member)
        .iter()
        .filter(move |group| items(group, "scopes").iter().any(|it| it == scope.name()))
}

fn named<'m>(member: &'m Member, scope: Scope, name: &str) -> Option<&'m Value> {
    in_scope(member, scope).find(|group| is_same(text(group, "name"), name))
}

/// Returns the group that a right stands for.
pub(super) fn of<'m>(member: &'m Member, right: &Right) -> Option<&'m Value> {
    named(member, right.scope, right.permission.as_deref()?).or_else(|| renamed(member, right))
}

/// Returns the rights in the spec whose names Cloudflare does not list.
fn unknown(member: &Member) -> Vec<Right> {
    let is_unknown = |right: &Right| {
        let name = right.permission.as_deref().unwrap_or_default();
        !observe::groups(member).is_empty() && named(member, right.scope, name).is_none()
    };
    rights::asked(member).into_iter().map(|asked| asked.right).filter(is_unknown).collect()
}

/// Returns the rights that a token has on the target of `right`, and that the spec does not name.
fn unnamed(member: &Member, token: &Value, right: &Right) -> Vec<Right> {
    let asked = rights::asked(member);
    let is_asked = |held: &Right| {
        let name = held.permission.as_deref().unwrap_or_default();
        asked.iter().any(|it| {
            it.right.has_target_of(held)
                && it.right.permission.as_deref().is_some_and(|own| is_same(own, name))
        })
    };
    let held = rights::held(token, observe::zones(member)).into_iter();
    held.filter(|held| held.has_target_of(right) && !is_asked(held)).collect()
}

/// Whether Cloudflare lists no group with this name, in any scope.
fn is_gone(member: &Member, name: &str) -> bool {
    !observe::groups(member).iter().any(|group| is_same(text(group, "name"), name))
}

/// Whether a name in a grant may be meant for the permission that a token has: as a typo, or as its former name.
pub(super) fn may_stand_for(member: &Member, granted: &str, held: &str) -> bool {
    match misspelling_of(granted) {
        Some(meant) => is_same(&meant, held),
        None => !is_well_known(held) && is_gone(member, granted),
    }
}

/// Returns the group that had the name of a right before Cloudflare renamed it.
fn renamed<'m>(member: &'m Member, right: &Right) -> Option<&'m Value> {
    let token = find(member, member.recorded_id()?)?;
    let is_alone = unknown(member).iter().filter(|other| other.has_target_of(right)).count() == 1;
    let unnamed = unnamed(member, token, right);
    let [only] = unnamed.as_slice() else { return None };
    let (asked, held) = (right.permission.as_deref()?, only.permission.as_deref()?);
    // After an edit, the spec may instead have a wrong name in place of a right one.
    let is_evident = was_in_sync(member) || is_well_known(asked) && may_stand_for(member, asked, held);
    if is_alone && is_evident { named(member, right.scope, held) } else { None }
}

/// Returns the warning about a permission that Cloudflare has renamed.
pub(super) fn remark(member: &Member) -> Option<String> {
    unknown(member).iter().find_map(|right| {
        let name = text(renamed(member, right)?, "name");
        Some(format!(
            "Cloudflare has renamed the permission {:?} to {name:?}; have the new name added to the account's spec.{}, and \
             then use it here",
            right.permission.as_deref()?,
            rights::route(member).grants
        ))
    })
}
