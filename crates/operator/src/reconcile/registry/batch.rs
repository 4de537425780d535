//! Combines the requests that wait for one registry, so that one read and one write meet all of them.
//!
//! Each exchange with Cloudflare handles all entries. One for each resource would make a mass deletion quadratic.

use std::sync::{Arc, OnceLock, Weak};

use model::registry::{Registry, RegistryRequest};
use tokio::time::Instant;

/// The request of one reconcile.
pub(super) struct Waiter {
    request: RegistryRequest,
    asked: Instant,
    /// The registry after a batch has met the request.
    pub(super) answer: OnceLock<Arc<Registry>>,
}

/// The requests that no batch has taken yet. That of a cancelled reconcile drops out.
#[derive(Default)]
pub(super) struct Waiters(Vec<Weak<Waiter>>);

impl Waiters {
    pub(super) fn join(&mut self, request: RegistryRequest) -> Arc<Waiter> {
        let waiter = Arc::new(Waiter { request, asked: Instant::now(), answer: OnceLock::new() });
        self.0.push(Arc::downgrade(&waiter));
        waiter
    }

    /// Takes all requests. The batch has the sender's too, which is no longer listed if an earlier batch has failed.
    pub(super) fn take(&mut self, sender: &Arc<Waiter>) -> Batch {
        let mut waiters = Vec::from_iter(self.0.drain(..).filter_map(|waiter| waiter.upgrade()));
        waiters.retain(|waiter| !Arc::ptr_eq(waiter, sender));
        waiters.push(Arc::clone(sender));
        let mut request = RegistryRequest::default();
        for waiter in &waiters {
            request.merge(waiter.request.clone());
        }
        Batch { request, waiters }
    }
}

/// Requests that are sent together.
pub(super) struct Batch {
    pub(super) request: RegistryRequest,
    waiters: Vec<Arc<Waiter>>,
}

impl Batch {
    /// Returns true if a read that began at this time is recent enough for every request.
    pub(super) fn accepts_read(&self, began: Instant) -> bool {
        self.waiters.iter().all(|waiter| !waiter.request.is_fresh || began > waiter.asked)
    }

    /// Hands the result to all requests. After a failure each tries by itself, because the cause may be the sender's timeout.
    pub(super) fn answer(self, registry: &Arc<Registry>) {
        if registry.unread.is_none() && registry.unwritten.is_none() {
            for waiter in self.waiters {
                waiter.answer.get_or_init(|| Arc::clone(registry));
            }
        }
    }
}
