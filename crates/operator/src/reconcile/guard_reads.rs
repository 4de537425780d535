//! Lets the deletions of all units share the reads of their guards, so that ten Tunnels list a zone's records once.
//!
//! # Guarantees
//! - A reconcile gets only a recent response whose read began after each of its deletions was asked for. A failure is shared
//!   as a failure.
//! - A unit gets no response twice, so a deletion that looks again sees what has changed since its last look.
//! - It gets none that may miss a write of this process. If such a write ends before the delete is planned, the reconcile
//!   repeats that read.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use cf_api::budget::Class;
use cf_api::token::Fingerprint;
use model::{Act, Read, ReadResponse, UnitKey, Write};
use tokio::time::Instant;

use super::Reconcile;
use crate::limits::{GUARD_READ_REUSE, LIST_AGE_MAX};
use crate::timings::deadline::ReconcileTimer;

/// The last response to one request. It is locked while that request is being made.
type Slot = tokio::sync::Mutex<Option<Stored>>;

struct Stored {
    response: ReadResponse,
    began: Instant,
    ended: Instant,
    /// The number of this process's writes when the read began.
    writes: u64,
    /// The units that have had it.
    users: BTreeSet<UnitKey>,
}

/// The latest reads of guards, by token and request.
#[derive(Default)]
pub struct GuardReads(Mutex<BTreeMap<(Fingerprint, String), Arc<Slot>>>);

impl GuardReads {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<(Fingerprint, String), Arc<Slot>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Frees the responses that are too old.
    pub(crate) fn sweep(&self) {
        let now = Instant::now();
        let is_recent = |slot: &Slot| {
            slot.try_lock()
                .is_ok_and(|stored| stored.as_ref().is_some_and(|stored| now - stored.ended < LIST_AGE_MAX))
        };
        self.lock().retain(|_, slot| Arc::strong_count(slot) > 1 || is_recent(slot));
    }
}

/// Waits until no other reconcile makes the request. Returns `None` if this one should not wait for a slower class.
async fn turn<'s>(
    slot: &'s Slot,
    class: Class,
    time: &ReconcileTimer,
) -> Option<tokio::sync::MutexGuard<'s, Option<Stored>>> {
    if class < Class::Retry {
        return slot.try_lock().ok();
    }
    let mut lock = pin!(slot.lock());
    loop {
        tokio::select! {
            biased;
            stored = &mut lock => return Some(stored),
            // The other reconcile may be waiting for the budget, and its own timeout ends any other wait.
            raised = time.wait_for_budget(class, Instant::now() + GUARD_READ_REUSE) => {
                if raised < class {
                    return None;
                }
            }
        }
    }
}

impl Reconcile<'_> {
    /// Returns the response to a guard's read, and the number of this process's writes when that began.
    pub(super) async fn guard_read(&self, read: &Read) -> (ReadResponse, u64) {
        let (context, cloudflare) = (self.context, &self.context.sender.cloudflare);
        let slot = self.tokens.get(&read.cred).map(|token| {
            let key = (token.fingerprint(), format!("{} {:?}", read.request, read.paging));
            Arc::clone(context.guard_reads.lock().entry(key).or_default())
        });
        let mut turn = match &slot {
            Some(slot) => turn(slot, read.class, &self.time).await,
            None => None,
        };
        if let Some(Some(stored)) = turn.as_deref_mut()
            && stored.ended.elapsed() < LIST_AGE_MAX.min(self.time.elapsed() + GUARD_READ_REUSE)
            && !cloudflare.may_have_changed(&read.request, stored.writes)
            && self.asked.is_some_and(|asked| asked < stored.began)
            && stored.users.insert(self.slice.unit.clone())
        {
            return (stored.response.clone(), stored.writes);
        }
        let (account, began, writes) = (self.account_of(read), Instant::now(), cloudflare.writes());
        let response = context.read(&self.snapshot, read, &account, &self.tokens, &self.time).await;
        // The timeout of this reconcile says nothing to the others.
        if let Some(mut stored) = turn
            && !self.time.is_over()
        {
            let users = BTreeSet::from([self.slice.unit.clone()]);
            *stored =
                Some(Stored { response: response.clone(), began, ended: Instant::now(), writes, users });
        }
        (response, writes)
    }

    /// Before a stage that deletes, drops the guards' responses that a write has outdated. Returns whether there were any.
    pub(super) fn drop_outdated_guard_reads(&mut self, acts: &[Act]) -> bool {
        let mut parts = acts.iter().flat_map(|act| &act.parts);
        if !parts.any(|part| matches!(part.write, Write::Delete(_) | Write::BeforeDelete(..))) {
            return false;
        }
        let (cloudflare, responses) =
            (&self.context.sender.cloudflare, &mut self.snapshot.deletions.responses);
        let is_outdated =
            |(read, writes): &mut (Read, u64)| cloudflare.may_have_changed(&read.request, *writes);
        let outdated = Vec::from_iter(self.guard_reads.extract_if(.., is_outdated));
        if outdated.is_empty() {
            // The deletions begin now, and their own writes are no reason to read again.
            self.guard_reads.clear();
            return false;
        }
        for (read, _) in outdated {
            responses.remove(&(read.cred, read.request.to_string()));
        }
        true
    }
}
