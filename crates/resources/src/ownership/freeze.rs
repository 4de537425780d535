//! Makes the writes and deletions in a frozen account wait.
//!
//! A member reads and compares as usual, and is held with the reason `Paused` only when it would write. So a freeze costs
//! nothing for what is in sync, and the statuses show what waits. A held member keeps its claim, its finalizer and the value
//! of `Ready`. Its shape's `despite_hold` still renews a token, and its Secrets are still written.
//!
//! The operator also refuses the writes that were planned before the freeze, and those for routes and DNSPublishers.

use kinds::table::Lifecycle;
use kinds::{Reason, names};
use model::{Hold, Member, Step, Write, policy};

/// Returns the hold for the writes of a member, if they wait for a freeze.
pub(crate) fn hold(member: &Member) -> Option<Hold> {
    let account = match member.kind.lifecycle {
        // An account writes nothing, but its deletion would end the freeze.
        Lifecycle::Observed if member.object.is_deleting() && policy::is_frozen_account(&member.object) => {
            &member.object.metadata.name
        }
        Lifecycle::Observed => return None,
        // It writes nothing anyway, and goes on reporting its differences.
        _ if policy::is_observed(member) => return None,
        _ => member.related.frozen_by.as_ref()?.name.as_str(),
    };
    let what = if member.object.is_deleting() { "the deletion waits" } else { "changes wait" };
    let message = format!(
        "{what} while CloudflareAccount {account} is frozen by annotation {}",
        names::MANAGEMENT_POLICY
    );
    Some(Hold::new(Reason::Paused, message))
}

/// Replaces a write to Cloudflare with a hold, and likewise the patch that prepares a create or an adoption.
pub(crate) fn guard(member: &Member, step: &mut Step) {
    if matches!(step, Step::Cloudflare(..) | Step::Kubernetes(Write::Prepare | Write::Claim, _))
        && let Some(hold) = hold(member)
    {
        *step = Step::Held(hold);
    }
}

/// Whether a hold comes from a freeze, and not from the member's own pause.
pub(crate) fn is_cause_of(member: &Member, hold: &Hold) -> bool {
    hold.reason == Reason::Paused && !policy::is_paused(&member.object)
}
