//! Writes the change log: one line for each change in Cloudflare, plus an Event and a metric for a drift correction.
//! `resources::audit` computes the records.

use kinds::{Key, Resource};
use kube::core::ApiResource;
use model::audit::ChangeRecord;

use super::status::StatusWriter;
use crate::limits::DRIFT_EVENTS_MAX;
use crate::telemetry::escape::harmless;

impl StatusWriter {
    /// Records the changes that one request made. `find` returns the Kubernetes object that a change was made for.
    pub(crate) fn record(
        &self,
        changes: &[ChangeRecord],
        find: impl Fn(&'static str, &Key) -> Option<(ApiResource, Resource)>,
    ) {
        let mut events = 0;
        for change in changes {
            log(change);
            let Some(event) = change.drift_event() else { continue };
            self.shared.metrics.drift_corrected(change.resource.kind);
            if events < DRIFT_EVENTS_MAX
                && let Some((of, object)) = find(change.resource.kind, &change.resource.key)
            {
                self.events.publish_as(&of, &object, &event);
                events += 1;
            }
        }
    }
}

// Text from Cloudflare is escaped before the line is encoded. The logger's own escaping comes afterwards, and would make
// a JSON line invalid.
fn log(change: &ChangeRecord) {
    tracing::info!(
        action = change.action.name(),
        object_type = &*harmless(&change.object_type),
        object = &*harmless(&change.object),
        id = &*harmless(&change.id),
        changes = &*harmless(&change.fields.text),
        cause = change.cause.name(),
        outcome = if change.is_confirmed { "applied" } else { "unknown" },
        kind = change.resource.kind,
        namespace = change.resource.key.namespace.as_str(),
        name = change.resource.key.name.as_str(),
        "Cloudflare change"
    );
}
