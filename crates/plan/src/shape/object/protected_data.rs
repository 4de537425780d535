//! Makes a deletion wait under `--protect-data`, and says how to end the wait.

use kinds::{Reason, names};
use serde_json::Value;

use crate::model::{Hold, Member, NamedBy, Observed, managed_id, policy};

/// Returns what the deletion would destroy, unless a read has shown that the object is gone or has nothing to lose.
pub(crate) fn loss(member: &Member) -> Option<&'static str> {
    let loses = policy::protected(member)?;
    if member.settings.skips_managed_ids && managed_id::is_managed(member) {
        return None;
    }
    let is_empty = |live: &Value| {
        let contents = member.kind.contents.and_then(|pointer| live.pointer(pointer));
        contents.is_some_and(|count| count == 0) || (member.kind.hooks.deletion.has_nothing_to_lose)(live)
    };
    match &member.live {
        Observed::Absent(_) => None,
        Observed::Seen(live, _) if is_empty(live) => None,
        _ => Some(loses),
    }
}

/// Returns the hold of `--protect-data`, if it has one for the member.
pub(super) fn hold(member: &Member) -> Option<Hold> {
    let loses = loss(member)?;
    let policy = names::DELETION_POLICY;
    let mut message = format!(
        "the deletion would destroy {loses} (--protect-data); annotate the {} with {policy}: retain to keep everything \
         in Cloudflare, or with {policy}: delete to delete it anyway{}",
        member.kind.name,
        how_to_undo(member)
    );
    if managed_id::is_managed(member) {
        message += "; kflare would replace this ID by itself, so --protect-managed-ids=false (chart: protectManagedIDs) \
                    also ends the wait";
    }
    Some(Hold::new(Reason::InUse, message))
}

/// Continues the advice of a waiting deletion. Kubernetes cannot undo one, so applying the manifest again is not enough.
pub(super) fn how_to_undo(member: &Member) -> String {
    let advice = format!(
        "; if the deletion was a mistake, choose retain, and then apply the manifest again with the annotation {}: adopt",
        names::ADOPTION_POLICY
    );
    match &member.named_by {
        NamedBy::Route(route) => format!("{advice}; {route} answers 503 in between"),
        _ => advice,
    }
}
