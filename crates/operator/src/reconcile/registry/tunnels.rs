//! Polls the tunnels between which the objects of resources can move, and queues those resources when one goes up or down.
//!
//! It costs one call for all resources of an account, and runs only while one of them points at a peer's tunnel.

use std::collections::BTreeMap;
use std::time::Duration;

use model::failover::{self, Connection};
use model::registry::Registry;
use tokio::time::Instant;

use super::client::Client;
use super::sources;
use crate::reconcile::Context;
use crate::timings::deadline::ReconcileTimer;

/// The last poll of one account.
#[derive(Default)]
pub(super) struct TunnelPoll {
    at: Option<Instant>,
    connections: BTreeMap<u64, Connection>,
}

impl TunnelPoll {
    /// Polls if that is due. Returns the time until the next poll, if there is one.
    pub(super) async fn run(
        &mut self,
        context: &Context,
        registry: &Registry,
        time: &ReconcileTimer,
    ) -> Option<Duration> {
        if registry.is_simulated || !failover::has_standby_resources(registry) {
            return None;
        }
        let interval = context.shared.lock().queue.timings().pause(failover::poll_interval(registry));
        if let Some(left) =
            self.at.and_then(|at| interval.checked_sub(at.elapsed())).filter(|left| !left.is_zero())
        {
            return Some(left);
        }
        self.at = Some(Instant::now());
        let tokens = sources::tokens(&context.shared.lock(), &registry.account);
        for source in &tokens {
            let Ok((cred, token)) = &sources::token(context, source).await else { continue };
            let client = Client { cloudflare: &context.sender.cloudflare, token, cred, time };
            // A token without the permission gets an empty list.
            let Some(listed) =
                client.tunnels(&registry.account).await.ok().filter(|listed| !listed.is_empty())
            else {
                continue;
            };
            let connections = failover::connections(registry, listed.iter(), (context.clock)());
            if std::mem::replace(&mut self.connections, connections) != self.connections {
                let mut state = context.shared.lock();
                let woken = state.cache.pointing_at_tunnels().collect();
                state.wake_all(woken);
                drop(state);
                context.shared.notify();
            }
            break;
        }
        Some(interval)
    }
}
