//! Keeps kflare from writing while STRRL's ingress controller, which it replaces, may write to the same tunnel.
//!
//! With leader election, kflare also acquires that controller's Lease. In either case it checks its namespace for a
//! Deployment that runs the controller.

use std::sync::Arc;

use tokio::sync::watch;

use crate::leader::{Candidate, Leadership, Lease};
use crate::state::Shared;

/// Waits until this process leads kflare's own election, then competes for the Lease of STRRL's ingress controller.
pub async fn compete_for_lease(
    own: Lease,
    told: watch::Sender<Leadership>,
    candidate: impl Fn(LeadershipSender) -> Candidate,
) {
    own.won().await;
    loop {
        // After losing the Lease, compete again. Routing reconciles write nothing in the meantime.
        let (one, mut verdict) = watch::channel(Leadership::Waiting);
        let forward = async {
            while verdict.changed().await.is_ok() {
                told.send_replace(*verdict.borrow_and_update());
            }
        };
        tokio::join!(candidate(one).run(), forward);
    }
}

/// Queues the waiting reconciles whenever the Lease is acquired. It is a task of its own, because it can wait for the state's lock.
pub async fn resume_with_lease(mut leadership: watch::Receiver<Leadership>, shared: Arc<Shared>) {
    let leads = |state: &Leadership| matches!(state, Leadership::Leading(_));
    while leadership.wait_for(leads).await.is_ok() {
        shared.lock().update_routing_index(|index, wakes| index.wake_tunnels(wakes));
        shared.notify();
        if leadership.wait_for(|state| !leads(state)).await.is_err() {
            return;
        }
    }
}

/// Publishes the state of a leader election.
pub type LeadershipSender = watch::Sender<Leadership>;
