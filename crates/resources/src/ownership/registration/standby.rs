//! Keeps a resource from changing an object that a peer writes, and from creating one that a peer is about to create.

use std::collections::BTreeSet;
use std::time::Duration;

use jiff::Timestamp;
use kinds::retry::Retry;
use kinds::{Reason, names};
use model::hold::Detail;
use model::limits::PEER_CREATES_WITHIN;
use model::registry::{Cluster, Registry, RegistryRequest, Relation, Situation};
use model::{ApplyTask, Hold, Member, Planned, Proof, Step, Write, listed};

use super::lookup;

/// Returns the peer that writes the member's object, by the registry as it was last read.
pub(crate) fn writer(member: &Member) -> Option<&Cluster> {
    let registry = member.registry.as_deref()?;
    registry.peers().next()?;
    registry.writer(lookup::query(registry, member, member.external_id()?))
}

/// Returns the calls of a step that change an object which a peer may hold.
pub(super) fn changes<'s>(member: &Member, step: &'s Result<Step, Hold>) -> Vec<&'s Planned> {
    // Each cluster has its own tokens, and the duplicate of its own create is no other's either.
    let is_own = member.kind.traits().is_credential || member.progress.create.done;
    let is_change = |call: &&Planned| match call.write {
        // Creating a part of a parent, such as a tunnel's configuration, overwrites what is there.
        Write::Create(_) => member.kind.traits().is_part_of_parent,
        _ => !matches!(call.proof, Proof::LateDuplicate(_) | Proof::Failover(_)),
    };
    match step {
        Ok(Step::Cloudflare(_, calls)) if !is_own => calls.iter().filter(is_change).collect(),
        _ => Vec::new(),
    }
}

/// Describes the data that these calls destroy, at once or over time.
pub(super) fn losses(member: &Member, calls: &[&Planned]) -> Vec<String> {
    let mut losses = Vec::new();
    for call in calls {
        for diff in &call.why {
            losses.extend((member.kind.hooks.messages.expires)(diff.field, &diff.from, &diff.to));
        }
        if let Write::Update(_, body) = &call.write {
            let destroyed = (member.kind.upload_hooks().destroys)(body).into_iter();
            losses.extend(destroyed.map(|(what, name)| format!("{what} {name}")));
        }
    }
    losses
}

/// Returns the hold that replaces these calls, if this cluster may not send them. It names fields but no values, which may
/// be confidential.
pub(super) fn hold(
    registry: &Registry,
    member: &Member,
    situation: &Situation<'_>,
    calls: &[&Planned],
) -> Option<Hold> {
    if calls.is_empty() {
        return None;
    }
    let fields = BTreeSet::from_iter(calls.iter().flat_map(|call| &call.why).map(|diff| diff.field));
    let difference = match Vec::from_iter(fields).join(", ") {
        fields if fields.is_empty() => "Cloudflare differs from the spec".to_owned(),
        fields => format!("Cloudflare differs from the spec in {fields}"),
    };
    match situation {
        Situation::Standby(writer) => {
            let losses = losses(member, calls);
            let detail = if !losses.is_empty() {
                format!(", and the change would delete {}", listed(&losses))
            } else if registry.relation(writer) == Relation::Unconfirmed {
                ", and the other cluster has up to five minutes to show that it still runs".to_owned()
            } else {
                String::new()
            };
            Some(Hold::new(
                Reason::Standby,
                format!("{difference}{detail}; {}", writer.writes("this object")),
            ))
        }
        Situation::OutOfTouch(why) => {
            let message = format!(
                "{why}; {difference}, but another cluster may write this object, so the change waits"
            );
            Some(Hold::new(Reason::RegistryUnavailable, message))
        }
        _ => None,
    }
}

/// Replaces the move of a rule that a peer writes. Moves are planned for a whole phase, after each member's own step.
pub(crate) fn guard_move(member: &Member, step: &mut Step) {
    let (Some(registry), Some(id), Step::Cloudflare(_, calls)) =
        (member.registry.as_deref(), member.external_id(), &*step)
    else {
        return;
    };
    let moves = Vec::from_iter(calls.iter().filter(|call| matches!(call.write, Write::Move(_))));
    if moves.is_empty() || member.progress.create.done {
        return;
    }
    if registry.has_peers() && !member.progress.registry.is_fresh {
        *step = Step::Registry(RegistryRequest::fresh());
    } else if let Some(hold) =
        hold(registry, member, &registry.before_change(lookup::query(registry, member, id)), &moves)
    {
        *step = Step::Held(hold);
    }
}

/// Fails while a senior partner has time to create the member's object. Where Cloudflare allows two objects with one key, the
/// same commit would otherwise create one in each cluster.
pub(crate) fn await_senior(task: &ApplyTask<'_>) -> Result<(), Hold> {
    let ApplyTask { member, desired, now, .. } = *task;
    let Some(registry) = member.registry.as_deref().filter(|_| !desired.rejects_duplicates) else {
        return Ok(());
    };
    let seniors = Vec::from_iter(
        registry.peers().filter(|it| registry.is_running_partner(it) && registry.is_senior(it)),
    );
    let Some(senior) = seniors.iter().max_by_key(|peer| peer.seniority()) else { return Ok(()) };
    let wait = PEER_CREATES_WITHIN * u32::try_from(seniors.len()).unwrap_or(1);
    let message = format!(
        "cluster {} gets {} seconds to create this object first, so that it is not created twice",
        senior.name,
        wait.as_secs()
    );
    await_peer(registry, member, wait, now, message)
}

/// Fails while a partner has time to register the object that the member collides with, which it may have just created.
pub(super) fn await_registration(registry: &Registry, member: &Member, now: Timestamp) -> Result<(), Hold> {
    let Some(partner) = registry.peers().find(|peer| registry.is_running_partner(peer)) else {
        return Ok(());
    };
    let message =
        format!("the object exists, and cluster {} gets time to register it as its own", partner.name);
    // This wait may follow the one for a create, with which it shares the condition.
    await_peer(registry, member, 2 * PEER_CREATES_WITHIN, now, message)
}

/// Fails until the condition `AwaitingPeer` is `wait` old. A spec that has already failed in another way does not wait again.
fn await_peer(
    registry: &Registry,
    member: &Member,
    wait: Duration,
    now: Timestamp,
    message: String,
) -> Result<(), Hold> {
    let resource = &member.object;
    let has_failed = resource.observed_generation() == Some(resource.metadata.generation)
        && Reason::ALL.iter().any(|it| matches!(it.retry(), Retry::Rejected) && resource.has_reason(*it));
    let condition = resource.condition_of(names::AWAITING_PEER);
    let since = condition.and_then(|it| it["lastTransitionTime"].as_str()?.parse().ok()).unwrap_or(now);
    let left = wait.saturating_sub(now.duration_since(since).unsigned_abs());
    if left.is_zero() || has_failed || registry.is_simulated {
        return Ok(());
    }
    Err(Hold {
        retry_after: Some(left),
        detail: Some(Detail::AwaitsPeer),
        ..Hold::new(Reason::Standby, message)
    })
}
