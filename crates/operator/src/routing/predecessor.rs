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
    shared: Arc<Shared>,
    candidate: impl Fn(LeadershipSender) -> Candidate,
) {
    own.won().await;
    loop {
        // After losing the Lease, compete again. Routing reconciles write nothing in the meantime.
        let (one, mut verdict) = watch::channel(Leadership::Waiting);
        let forward = async {
            while verdict.changed().await.is_ok() {
                let now = *verdict.borrow_and_update();
                let led = matches!(told.send_replace(now), Leadership::Leading(_));
                if !led && matches!(now, Leadership::Leading(_)) {
                    begin(&shared);
                }
            }
        };
        tokio::join!(candidate(one).run(), forward);
    }
}

/// Queues the reconciles that were waiting for the Lease.
fn begin(shared: &Shared) {
    shared.lock().update_routing_index(|index, wakes| index.wake_tunnels(wakes));
    shared.notify();
}

/// Publishes the state of a leader election.
pub type LeadershipSender = watch::Sender<Leadership>;
