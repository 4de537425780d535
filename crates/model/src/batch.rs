//! Splits writes into batches, and halves a rejected batch until the write that causes the rejection is alone.
//!
//! Cloudflare applies a batch as a whole and does not say which part it rejects. DNSRecords and the records of route
//! hosts both use this. A batch that keeps failing with a server error is split too, into more pieces, because each
//! attempt can take a minute.

use cf_api::error::{ApiError, Class, TransportFailure};
use jiff::Timestamp;

use crate::Member;
use crate::act::{Act, Outcome};
use crate::progress::{FailedBatch, Memory, Split};
use crate::snapshot::Snapshot;
use crate::unit::MemberId;

/// The statuses of a gateway that gave up waiting: the standard one, and Cloudflare's own.
const GATEWAY_TIMEOUTS: [u16; 2] = [504, 524];

/// Whether an error may be about one part of a batch, rather than the token, the zone, the rate limit or an outage.
pub fn may_concern_one_part(error: &ApiError) -> bool {
    matches!(error.class(), Class::Invalid | Class::AlreadyExists | Class::NotFound)
        && !error.doubts_identifier()
}

/// The most writes that may share a batch with a write that was last in a `rejected` batch of that size.
pub fn limit(most: usize, rejected: Option<usize>) -> usize {
    rejected.map_or(most, |writes| writes / 2).min(most).max(1)
}

/// Removes the first batch from `items`: those that fit in `limit` writes. An item is never split, so the first always
/// counts as fitting.
pub fn take<T>(items: &mut Vec<T>, limit: usize, writes: impl Fn(&T) -> usize) -> Vec<T> {
    let mut total = 0;
    let fitting = items.iter().take_while(|item| {
        total += writes(item);
        total <= limit
    });
    let count = fitting.count().max(1).min(items.len());
    items.drain(..count).collect()
}

/// Whether a write failed only after a long wait.
pub(crate) fn has_hung(outcome: &Outcome) -> bool {
    match outcome {
        Outcome::Refused(error) => GATEWAY_TIMEOUTS.contains(&error.status),
        Outcome::Unknown(cause) => matches!(cause, TransportFailure::Timeout | TransportFailure::Cancelled),
        _ => false,
    }
}

/// Records a batch that failed with a server error or without a response. It is split at once if it hung, and otherwise
/// after its second failure.
pub fn record_failure(snapshot: &mut Snapshot, act: &Act, outcome: &Outcome, now: Timestamp) {
    let (size, has_hung) = (act.parts.len(), has_hung(outcome));
    let is_server_error = matches!(outcome, Outcome::Refused(error) if error.status >= 500);
    // A single write that fails at once has nothing to split.
    let should_split = has_hung || (is_server_error && size > 1);
    if !should_split {
        return;
    }
    for part in &act.parts {
        let Some(member) = snapshot.members.get(&part.member) else { continue };
        if member.kind.routes.batch.is_none() {
            continue;
        }
        let split = match current_split(&snapshot.memory, &part.member, member) {
            None if !has_hung => Split::NotYet,
            // A request that hangs takes too long to try it whole again.
            None | Some(Split::NotYet) => Split::IntoParts { size, at: now },
            Some(Split::IntoParts { size, at } | Split::IntoSingles { size, at }) => {
                Split::IntoSingles { size, at }
            }
        };
        let generation = member.object.metadata.generation;
        snapshot.memory.failed_batches.insert(part.member.clone(), FailedBatch { generation, split });
    }
}

/// Returns `None` unless the member's batch has failed since its last edit.
fn current_split(memory: &Memory, id: &MemberId, member: &Member) -> Option<Split> {
    let failed = memory.failed_batches.get(id)?;
    (failed.generation == member.object.metadata.generation).then_some(failed.split)
}

/// The most writes that may share a batch with a member whose batch failed. Two splits isolate any write. The second
/// needs proof that other writes succeed, or an outage would turn every batch into single requests.
pub fn limit_after_failure(memory: &Memory, id: &MemberId, member: &Member) -> usize {
    match current_split(memory, id, member) {
        None | Some(Split::NotYet) => usize::MAX,
        Some(Split::IntoSingles { at, .. }) if memory.succeeded > Some(at) => 1,
        // With the square root, this split and the next take about as many requests.
        Some(Split::IntoParts { size, .. } | Split::IntoSingles { size, .. }) => size.isqrt(),
    }
}
