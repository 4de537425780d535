//! Writes the status of kflare resources, as a merge patch of the changed fields with the UID and `resourceVersion` as
//! preconditions.
//!
//! The `resources` crate computes the status. The accompanying Event is published only after the write succeeds.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use kinds::Resource;
use model::{Event, MemberId};
use serde_json::{Value, json};

use crate::cache::object;
use crate::limits::MAX_CONCURRENT_STATUS_PATCHES;
use crate::reconcile::events::Publisher;
use crate::reconcile::send::{Sender, WriteError};
use crate::state::Shared;
use crate::timings::Timings;

/// A status to write.
pub struct StatusUpdate<'s> {
    /// The resource to update.
    pub member: MemberId,
    /// The object as last read or written.
    pub base: &'s Resource,
    /// The complete new status.
    pub status: Value,
    /// The Event to publish after the status is written.
    pub event: Option<Event>,
}

/// Writes status updates and publishes their Events.
pub struct StatusWriter {
    /// Sends the patches to Kubernetes.
    pub sender: Arc<Sender>,
    /// The caches, which are updated with each write.
    pub shared: Arc<Shared>,
    /// Queues the Events.
    pub events: Publisher,
    /// Provides the timeout for each status write.
    pub timings: Timings,
}

impl StatusWriter {
    /// Writes all updates and returns the error of each failed write. Each write has its own timeout, so it is
    /// attempted even if the reconcile has timed out.
    pub async fn write(&self, status_updates: Vec<StatusUpdate<'_>>) -> BTreeMap<MemberId, WriteError> {
        let mut failures = BTreeMap::new();
        let mut running = FuturesUnordered::new();
        for status_update in status_updates {
            if running.len() >= MAX_CONCURRENT_STATUS_PATCHES {
                failures.extend(running.next().await.flatten());
            }
            running.push(self.write_in_time(status_update));
        }
        while let Some(failed) = running.next().await {
            failures.extend(failed);
        }
        failures
    }

    async fn write_in_time(&self, status_update: StatusUpdate<'_>) -> Option<(MemberId, WriteError)> {
        let written = tokio::time::timeout(self.timings.status_write, self.write_one(&status_update)).await;
        let failed = match written {
            Ok(Ok(())) => return None,
            Ok(Err(error)) => error,
            Err(_) => WriteError::Unknown(cf_api::error::TransportFailure::Timeout),
        };
        Some((status_update.member, failed))
    }

    async fn write_one(&self, status_update: &StatusUpdate<'_>) -> Result<(), WriteError> {
        let StatusUpdate { member, base, status, event } = status_update;
        let Some(kind) = kinds::kind(member.kind) else { return Ok(()) };
        let Some(change) = object::difference(&base.status, status) else { return Ok(()) };
        let body = json!({
            "metadata": { "uid": base.metadata.uid, "resourceVersion": base.metadata.resource_version },
            "status": change,
        });
        let expected = object::patched(base, &body).map(|object| object::fingerprint(&object));
        self.shared.writes(member, expected);
        let answer = self.sender.patch_status(kind, &member.key, &body).await.inspect_err(|error| {
            if !error.may_have_happened() {
                self.shared.writes(member, None);
            }
        })?;
        self.shared.wrote(kind, &answer, expected);
        if let Some(event) = event {
            tracing::info!(
                kind = member.kind,
                namespace = member.key.namespace.as_str(),
                name = member.key.name.as_str(),
                generation = base.metadata.generation,
                reason = event.reason.name(),
                note = event.note,
                "condition changed"
            );
            self.events.publish_condition(kind, &answer, event);
        }
        Ok(())
    }
}
