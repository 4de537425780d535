//! Chooses the Cloudflare reads that are needed before the next decision, and applies their responses to the snapshot.

use std::sync::Arc;

use cf_api::budget::Class;
use jiff::Timestamp;
use model::registry::{Registry, RegistryRequest};
use model::{Member, MemberId, Read, ReadResponse, ReadTarget, Snapshot, Step, reading_context};

use crate::decide::lifecycle;
use crate::observe::quota;
use crate::shape;

/// Returns the reads that the next decision needs, which are independent of each other. Returns an empty list if the
/// snapshot has all required data.
#[must_use]
pub fn reads(snapshot: &Snapshot) -> Vec<Read> {
    let reads = (shape::of_unit(snapshot).reads)(snapshot);
    if reads.is_empty() {
        quota::read(snapshot).into_iter().chain(loss_reads(snapshot)).collect()
    } else {
        reads
    }
}

/// Updates the snapshot with the response to a read that started at `began`.
pub fn fold(snapshot: &mut Snapshot, read: &Read, answer: ReadResponse, began: Timestamp) {
    match read.what {
        ReadTarget::Usage => quota::fold(snapshot, read, &answer, began),
        ReadTarget::Losses => {
            snapshot.deletions.responses.insert((read.cred.clone(), read.request.to_string()), answer);
        }
        _ => (shape::of_unit(snapshot).fold)(snapshot, read, answer, began),
    }
}

/// Updates the snapshot with the registry as it is after a [`Decision::Registry`](crate::Decision::Registry).
pub fn fold_registry(
    snapshot: &mut Snapshot,
    (request, asking): (&RegistryRequest, &[MemberId]),
    registry: &Arc<Registry>,
) {
    for member in snapshot.members.values_mut().filter(|member| member.registry.is_some()) {
        member.registry = Some(Arc::clone(registry));
        member.progress.registry.is_fresh |= request.is_fresh;
    }
    for id in asking {
        snapshot.members.get_mut(id).into_iter().for_each(|member| member.progress.registry.has_asked = true);
    }
}

/// Returns the reads for the members whose deletion or write waits for nothing else.
fn loss_reads(snapshot: &Snapshot) -> Vec<Read> {
    let mut reads: Vec<Read> = Vec::new();
    for (id, member) in &snapshot.members {
        let mut pending = shape::losses(snapshot, member).pending;
        pending.extend(shape::pending_checks(snapshot, member));
        if pending.is_empty()
            || lifecycle::step(snapshot, id, member, snapshot.deletions.began) != Step::Reading
        {
            continue;
        }
        let Ok(context) = reading_context(member) else { continue };
        // Guards can read hundreds of lists, so they leave a part of the budget to edits and new hosts, as retries do.
        // Those of Access read few, and the deletion of a service token takes access away.
        let gives_way =
            member.class == Class::User && waits_for_guards(snapshot, member) && !member.kind.is_of_access();
        let class = if gives_way { Class::Retry } else { member.class };
        for (request, paging) in pending {
            if let Some(same) =
                reads.iter_mut().find(|read| read.request == request && read.cred == *context.cred)
            {
                same.class = same.class.min(class);
            } else {
                let (cred, members) = (context.cred.clone(), vec![id.clone()]);
                reads.push(Read { cred, members, what: ReadTarget::Losses, request, paging, class });
            }
        }
    }
    reads
}

/// Whether a read is made for the guards of a deletion, so that other deletions may share it.
#[must_use]
pub fn is_guard_read(snapshot: &Snapshot, read: &Read) -> bool {
    let mut members = read.members.iter().filter_map(|id| snapshot.members.get(id));
    read.what == ReadTarget::Losses && members.any(|member| waits_for_guards(snapshot, member))
}

/// A user waits for every read of a dry run. The reads for a record or route that leads to a tunnel hand its traffic over.
fn waits_for_guards(snapshot: &Snapshot, member: &Member) -> bool {
    member.is_in_teardown() && snapshot.deletions.simulated.is_none() && member.kind.tunnel_target().is_none()
}
