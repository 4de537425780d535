//! Keeps apart the rules of installations that share a zone. `--instance-id` is part of each ref.
//!
//! Cloudflare does not allow a ref to change, so a resource can outlive the ID with which its rule was created:
//!
//! | `--instance-id` | The ref in the status | The resource |
//! | --- | --- | --- |
//! | Unset | Has an ID | Keeps that ID. The ref without one may be another cluster's |
//! | Set | Has another ID, or none | Waits while that rule exists. Another cluster may use it, and a second rule would leave it unmanaged |

use kinds::hooks::rule::{self, instance_of};
use kinds::json::text;
use kinds::{Reason, names};
use model::{Hold, Member, Snapshot, limits};

/// JSON pointer to the status field that records the ref.
const RECORDED_REF: &str = "/cloudflareMetadata/ref";

/// Returns the ref in the status with its instance ID, unless the rule was not created for a resource of this name.
fn recorded(member: &Member) -> Option<(&str, &str)> {
    let reference = member.object.status_str(RECORDED_REF)?;
    Some((reference, instance_of(reference, member.kind.name, &member.object.key())?))
}

fn instance(member: &Member) -> &str {
    match member.settings.instance_id.as_str() {
        "" => recorded(member).map_or("", |(_, instance)| instance),
        instance => instance,
    }
}

/// Returns the refs that identify the member's rule. A new rule gets the first.
pub(super) fn refs(member: &Member) -> [String; 2] {
    rule::refs(instance(member), member.kind.name, &member.object.key())
}

/// Fails if the rule in the status still exists, but has the ref of another instance.
pub(super) fn ensure_none_left(snapshot: &Snapshot, member: &Member) -> Result<(), Hold> {
    let own = instance(member);
    let Some((reference, former)) = recorded(member).filter(|(_, former)| *former != own) else {
        return Ok(());
    };
    let Some(rule) = snapshot.phase.rules().iter().find(|rule| rule["ref"] == reference) else {
        return Ok(());
    };
    let former =
        if former.is_empty() { "no instance ID".to_owned() } else { format!("the instance ID {former:?}") };
    let next = if member.object.is_deleting() { "" } else { ", delete it and create it again" };
    let message = format!(
        "the rule {} was created with {former}, but --instance-id is {own:?}; restore the flag, or delete that rule in \
         Cloudflare; if another cluster uses the rule, annotate this resource with {}: retain{next}",
        text(rule, "id"),
        names::DELETION_POLICY
    );
    Err(Hold { retry_after: Some(limits::POLL_INTERVAL_MAX), ..Hold::new(Reason::AdoptionMismatch, message) })
}

/// Warns that `--instance-id` was dropped. A resource without a status would take the rule of a cluster that has no ID.
pub(super) fn remark(member: &Member) -> Option<String> {
    let kept = instance(member);
    (kept != member.settings.instance_id).then(|| {
        format!(
            "the rule was created with the instance ID {kept:?}; set --instance-id (chart: instanceID) to it again, or \
             new resources can overwrite the rules of another cluster"
        )
    })
}
