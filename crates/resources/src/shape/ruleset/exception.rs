//! What differs for a rule that exempts requests from the managed rulesets after it.

use kinds::Reason;
use kinds::hooks::rule::REF_PREFIX;
use kinds::json::text;
use model::{ApplyTask, Hold, Member, Snapshot};
use serde_json::Value;

/// The location of the billing plan in a Zone's status.
const PLAN: &str = "/cloudflareMetadata/plan";

pub(super) fn is_exception(member: &Member) -> bool {
    member.kind.shape.ruleset().is_some_and(|ruleset| ruleset.exempts)
}

/// Fails if the rule leaves a Free zone unprotected, or would: Cloudflare runs its default ruleset only while the phase
/// has no entry point. An adopted or observed rule was someone else's decision.
pub(super) fn ensure_default_stays(task: &ApplyTask<'_>) -> Result<(), Hold> {
    let mut zones = task.member.related.references.values().filter_map(|zone| zone.found());
    let is_paid = zones.any(|zone| zone.status_str(PLAN).is_some_and(|plan| plan != "free"));
    let is_foreign =
        task.member.cloudflare.live.seen().is_some_and(|rule| !text(rule, "ref").starts_with(REF_PREFIX));
    let is_deployed = || task.snapshot.phase.rules().iter().any(|rule| rule["action"] == "execute");
    if !is_exception(task.member) || is_paid || is_foreign || is_deployed() {
        return Ok(());
    }
    let message = "an exception alone turns off the Free Managed Ruleset for all requests; add a ManagedRuleset with \
                   id 77454fe2d30c4220b5701f6fdfb893ba to the zone, or delete its exceptions";
    Err(Hold::new(Reason::RulesetNotDeployed, message))
}

/// Warns about an exception that comes after every ruleset that it could skip.
pub(super) fn remark(snapshot: &Snapshot, member: &Member) -> Option<String> {
    let own =
        member.cloudflare.live.seen().filter(|rule| is_exception(member) && rule["enabled"] != false)?;
    let (rules, skipped) = (snapshot.phase.rules(), &own["action_parameters"]);
    let is_skipped = |rule: &Value| {
        rule["action_parameters"]["id"].as_str().is_some_and(|id| {
            skipped["ruleset"] == "current"
                || skipped["rules"].get(id).is_some()
                || skipped["rulesets"].as_array().is_some_and(|all| all.iter().any(|it| it == id))
        })
    };
    let is_late = rules.iter().rposition(is_skipped)? < rules.iter().position(|it| it["id"] == own["id"])?;
    let warning = "the exception has no effect, because it comes after its ruleset; lower spec.priority, or set \
                   spec.position.before if the ruleset is unmanaged";
    is_late.then(|| warning.to_owned())
}
