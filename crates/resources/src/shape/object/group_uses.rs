//! Reads whether an Access group lets its members in or keeps them out, for an edit with an unresolved reference.
//!
//! A policy from the dashboard can exclude the group too, so Cloudflare is asked and not the cluster.

use cf_api::request::Request;
use kinds::hooks::access_narrowing::Effect;
use kinds::names::routing::{APPLICATION_KIND, GROUP_KIND, POLICY_KIND};
use kinds::table::Paging;
use model::{Context, Hold, Member, Snapshot, context, unresolved};

use super::reads::Reads;

fn read(reads: &mut Reads<'_>) -> Effect {
    let member = reads.member;
    if !unresolved::depends_on_uses(member, reads.context) {
        return member.cloudflare.live.seen().map_or(Effect::Admits, Effect::of_policy);
    }
    let objects = [GROUP_KIND, POLICY_KIND, APPLICATION_KIND].map(|kind| reads.list(kind, None));
    Effect::of_group(member.external_id().unwrap_or_default(), &objects.concat())
}

/// Returns the effect that the member's edit is judged by, or `None` if that must be read first.
pub(crate) fn effect(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
) -> Result<Option<Effect>, Hold> {
    let mut reads = Reads::new(snapshot, member, context);
    let effect = read(&mut reads);
    Ok(reads.wait()?.is_none().then_some(effect))
}

/// Returns the reads that [`effect`] waits for.
pub(super) fn pending(snapshot: &Snapshot, member: &Member) -> Vec<(Request, Option<Paging>)> {
    if member.kind.name != GROUP_KIND || member.is_in_teardown() {
        return Vec::new();
    }
    let Ok(context) = context::for_apply(member) else { return Vec::new() };
    let mut reads = Reads::new(snapshot, member, &context);
    read(&mut reads);
    reads.pending
}
