//! Keeps a registry's `Registration` on the Lease, which outlasts both the process and the cluster's records.

use std::time::Duration;

use kinds::Key;
use model::registry::{Registration, Registry};
use tokio::time::timeout;

use crate::reconcile::lease::{annotate, annotation};
use crate::telemetry::error_chain::ErrorChain;

/// Access to the Lease.
#[derive(Clone, Copy)]
pub(super) struct LeaseClient<'c> {
    pub(super) kubernetes: &'c kube::Client,
    pub(super) lease: &'c Key,
    pub(super) timeout: Duration,
}

/// The annotation as this process has last read or written it.
#[derive(Default)]
pub(super) struct Stored {
    key: String,
    value: Registration,
}

/// A role without access to the Lease must not stop the registry.
fn is_forbidden(error: &kube::Error) -> bool {
    matches!(error, kube::Error::Api(status) if status.code == 403)
}

impl Stored {
    /// Gives the registry what the Lease says, unless that has been done.
    pub(super) async fn load(
        &mut self,
        client: LeaseClient<'_>,
        registry: &mut Registry,
    ) -> Result<(), String> {
        let key = registry.registration_key();
        if self.key == key {
            return Ok(());
        }
        let text = match timeout(client.timeout, annotation(client.kubernetes, client.lease, &key)).await {
            Ok(Ok(text)) => text,
            Ok(Err(error)) if is_forbidden(&error) => None,
            Ok(Err(error)) => {
                return Err(format!("cannot read Lease {}: {}", client.lease, ErrorChain(&error)));
            }
            Err(_) => return Err(format!("cannot read Lease {} in time", client.lease)),
        };
        *self = Self { key, value: Registration::parse(text.as_deref()) };
        registry.registration = self.value;
        Ok(())
    }

    /// Writes the Lease if that is due. After a failure, the next poll of the registry tries again.
    pub(super) async fn save(&mut self, client: LeaseClient<'_>, registry: &Registry) {
        if !registry.must_store_registration(&self.value) {
            return;
        }
        let write = annotate(client.kubernetes, client.lease, &self.key, registry.registration.render());
        match timeout(client.timeout, Box::pin(write)).await {
            Ok(Ok(())) => self.value = registry.registration,
            Ok(Err(error)) if is_forbidden(&error) => self.value = registry.registration,
            Ok(Err(error)) => {
                tracing::warn!(error = %ErrorChain(&error), "cannot note the registration on the Lease")
            }
            Err(_) => tracing::warn!("cannot note the registration on the Lease in time"),
        }
    }
}
