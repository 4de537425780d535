//! Splits writes into batches, and halves a rejected batch until the write that causes the rejection is alone.
//!
//! Cloudflare applies a batch as a whole and does not say which part it rejects. DNSRecords and the records of Ingress
//! hosts both use this.

use cf_api::error::{ApiError, Class};

/// Whether an error may be about one part of a batch, rather than the token, the zone, the rate limit or an outage.
pub(crate) fn may_concern_one_part(error: &ApiError) -> bool {
    matches!(error.class(), Class::Invalid | Class::AlreadyExists | Class::NotFound)
        && !error.doubts_identifier()
}

/// The most writes that may share a batch with a write that was last in a `rejected` batch of that size.
pub(crate) fn limit(most: usize, rejected: Option<usize>) -> usize {
    rejected.map_or(most, |writes| writes / 2).min(most).max(1)
}

/// Removes the first batch from `items`: those that fit in `limit` writes. An item is never split, so the first always
/// counts as fitting.
pub(crate) fn take<T>(items: &mut Vec<T>, limit: usize, writes: impl Fn(&T) -> usize) -> Vec<T> {
    let mut total = 0;
    let fitting = items.iter().take_while(|item| {
        total += writes(item);
        total <= limit
    });
    let count = fitting.count().max(1).min(items.len());
    items.drain(..count).collect()
}
