//! The retry policies that a reason can have.

use serde::Serialize;

/// The retry policy of a reason: when the resource is reconciled again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Retry {
    /// No retry is needed. Only drift checks and the periodic resync reconcile the resource again.
    None,
    /// Waiting for another Kubernetes object. Reconciled when that object changes, and once a minute as a fallback.
    Wait,
    /// Waiting for a change in Cloudflare, which cannot be watched. Polled after a minute and then at growing
    /// intervals, and reconciled immediately when another resource makes the awaited change.
    Look,
    /// The object matches its spec, but Cloudflare has not activated it. Polled soon and then at growing intervals, together
    /// with the other objects of its list.
    Activation,
    /// Retrying cannot help until the spec, the credentials or the state in Cloudflare change. Only the periodic resync
    /// retries it.
    Rejected,
    /// A transient failure, retried with increasing backoff.
    Fault,
}
