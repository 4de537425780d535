//! What differs for a rule that exempts requests from the managed rulesets after it.

use kinds::Reason;

use crate::model::step::ApplyTask;
use crate::{Hold, Member};

/// The location of the billing plan in a Zone's status.
const PLAN: &str = "/cloudflareMetadata/plan";

pub(super) fn is_exception(member: &Member) -> bool {
    member.kind.shape.ruleset().is_some_and(|ruleset| ruleset.exempts)
}

/// Fails if creating the rule would leave a Free zone unprotected: Cloudflare runs its default ruleset only while the
/// phase has no entry point.
pub(super) fn ensure_default_stays(task: &ApplyTask<'_>) -> Result<(), Hold> {
    let mut zones = task.member.references.values().filter_map(|zone| zone.found());
    let is_paid = zones.any(|zone| zone.status_str(PLAN).is_some_and(|plan| plan != "free"));
    if !is_exception(task.member) || is_paid || !task.snapshot.phase.rules().is_empty() {
        return Ok(());
    }
    let message = "an exception alone would turn off the Free Managed Ruleset for all requests; add a ManagedRuleset \
                   with id 77454fe2d30c4220b5701f6fdfb893ba to the zone";
    Err(Hold::new(Reason::RulesetNotDeployed, message))
}
