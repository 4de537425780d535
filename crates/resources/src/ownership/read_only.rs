//! Keeps an observed resource from writing to Cloudflare.
//!
//! It follows the normal lifecycle, as if its adoption policy were `adopt`, until that would send a write. The write is
//! then reported as drift instead.

use std::collections::BTreeSet;

use kinds::{Reason, names};
use model::{Hold, Member, Step, hidden_without_permission, policy};

/// Replaces the writes of an observed member with a hold. It names fields but no values, which may be confidential.
pub(crate) fn guard(member: &Member, step: &mut Step) {
    let Step::Cloudflare(_, planned) = &*step else { return };
    if !policy::is_observed(member) {
        return;
    }
    let fields: BTreeSet<&str> =
        planned.iter().flat_map(|planned| &planned.why).map(|diff| diff.field).collect();
    let fields = Vec::from_iter(fields).join(", ");
    let is_incomparable =
        member.kind.traits().has_opaque_content && member.kind.uploaded_at(&member.object).is_none();
    let note =
        if is_incomparable { " (code that was uploaded outside kflare cannot be compared)" } else { "" };
    let message = format!("Cloudflare differs from the spec in {fields}{note}; {}", unchanged(member));
    *step = Step::Held(Hold::new(Reason::DriftDetected, message));
}

/// Builds the hold for an observed member whose object does not exist.
pub(crate) fn not_found(member: &Member, key: &str) -> Hold {
    let (kind, hidden) = (member.kind.name, hidden_without_permission(member.kind));
    let message = format!("no {kind} in Cloudflare matches {key}{hidden}; {}", unchanged(member));
    Hold::new(Reason::NotFound, message)
}

fn unchanged(member: &Member) -> String {
    match member.settings.observes_only {
        true => "nothing is written because of --observe-only".to_owned(),
        false => format!("nothing is written until you remove annotation {}", names::MANAGEMENT_POLICY),
    }
}
