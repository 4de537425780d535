//! Publishes Kubernetes Events, one per condition change or drift correction, from a background task so that
//! reconciles do not wait for them.
//!
//! The queue is bounded. An Event that does not fit is dropped and counted in the metrics, which is acceptable because
//! the status condition is the authoritative record.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

use cf_api::sanitize::one_line;
use futures::StreamExt;
use k8s_openapi::api::core::v1::{Event as CoreEvent, ObjectReference};
use k8s_openapi::api::events::v1::Event as EventObject;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{MicroTime, ObjectMeta};
use kinds::{Kind, Resource, names};
use kube::core::ApiResource;
use kube::{Api, Client};
use model::limits::NOTE_BYTES_MAX;
use model::{Event, MemberId, shortened};
use tokio::sync::mpsc;
use tokio::sync::mpsc::error::TrySendError;

use crate::cache::object;
use crate::clock::Clock;
use crate::limits::{EVENT_INSTANCE_MAX, EVENT_NAME_MAX, EVENTS_MAX, MAX_CONCURRENT_EVENT_WRITES};
use crate::reconcile::missing_references::{DelayedWarnings, Subject, is_missing_reference};
use crate::reconcile::send::{is_forbidden, post_params};
use crate::telemetry::error_chain::ErrorChain;
use crate::telemetry::metrics::Metrics;

/// The namespace for Events about cluster-scoped objects, where kubectl expects them.
const CLUSTER_NAMESPACE: &str = "default";
/// The `action` field of every Event.
const ACTION: &str = "Reconcile";
/// Part of the API server's answer to a create in a namespace that is being deleted.
const TERMINATING: &str = "because it is being terminated";

/// Queues Events for the [`Writer`].
#[derive(Clone, Debug)]
pub struct Publisher {
    queue: mpsc::Sender<EventObject>,
    clock_and_metrics: ClockAndMetrics,
    instance: Arc<str>,
    pub(crate) delayed: Arc<DelayedWarnings>,
}

#[derive(Clone)]
struct ClockAndMetrics {
    clock: Clock,
    metrics: Arc<Metrics>,
}

impl std::fmt::Debug for ClockAndMetrics {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("QueuedEvent")
    }
}

/// Writes queued Events to the API server.
pub struct Writer {
    queue: mpsc::Receiver<EventObject>,
    client: Client,
    metrics: Arc<Metrics>,
    timeout: Duration,
}

/// Creates a connected publisher and writer. `instance` is the `reportingInstance` of the Events.
#[must_use]
pub fn channel(
    client: Client,
    clock: Clock,
    metrics: Arc<Metrics>,
    timeout: Duration,
    instance: &str,
) -> (Publisher, Writer) {
    let (sender, receiver) = mpsc::channel(EVENTS_MAX);
    let told = ClockAndMetrics { clock, metrics: Arc::clone(&metrics) };
    let publisher = Publisher {
        queue: sender,
        clock_and_metrics: told,
        instance: instance.into(),
        delayed: Arc::default(),
    };
    (publisher, Writer { queue: receiver, client, metrics, timeout })
}

impl Publisher {
    /// Queues an Event about an object whose status was just written.
    pub fn publish(&self, kind: &Kind, object: &Resource, event: &Event) {
        self.publish_as(&object::api_resource(kind), object, event);
    }

    /// Queues the Event for a change of a resource's condition. The Warning about a missing reference comes later.
    pub(crate) fn publish_condition(&self, kind: &'static Kind, object: &Resource, event: &Event) {
        let is_delayed = !event.normal && is_missing_reference(event.reason);
        if is_delayed {
            self.delayed.add(Subject::Resource(MemberId::new(kind, object.key())), false);
        }
        self.publish(kind, object, &Event { normal: event.normal || is_delayed, ..event.clone() });
    }

    /// Queues an Event whose name depends only on its reason and on `identity`, so that two processes create it once.
    pub(super) fn publish_once(&self, of: &ApiResource, object: &Resource, event: &Event, identity: &str) {
        let ClockAndMetrics { clock, metrics } = &self.clock_and_metrics;
        self.queue(event_object(of, object, event, &identity, MicroTime(clock()), &self.instance), metrics);
    }

    /// Queues an Event about an object of any kind. Every call creates a new Event, even if its content is the same.
    pub fn publish_as(&self, of: &ApiResource, object: &Resource, event: &Event) {
        let ClockAndMetrics { clock, metrics } = &self.clock_and_metrics;
        // The name includes the time, because two Events can occur at the same resource version.
        let now = clock();
        let name = (&object.metadata.resource_version, now, &event.note);
        self.queue(event_object(of, object, event, &name, MicroTime(now), &self.instance), metrics);
    }

    /// Queues an Event about an object of a built-in kind. The Warning about a missing reference comes later.
    pub(crate) fn publish_notice(
        &self,
        of: &ApiResource,
        object: &Resource,
        event: &Event,
        may_repeat: bool,
    ) {
        let Some(subject) = Subject::of_route(&of.kind, object, event) else {
            return self.publish_builtin(of, object, event, may_repeat);
        };
        self.delayed.add(subject, may_repeat);
        let early = Event { normal: true, ..event.clone() };
        if may_repeat {
            self.publish_as(of, object, &early);
        } else {
            self.publish_once(of, object, &early, &event.note);
        }
    }

    /// Queues an Event about an object of a built-in kind. Unless it `may_repeat`, its name is derived from its content
    /// and, for a Normal Event, the resource version, so a restarted process does not create a duplicate.
    pub fn publish_builtin(&self, of: &ApiResource, object: &Resource, event: &Event, may_repeat: bool) {
        if may_repeat {
            return self.publish_as(of, object, event);
        }
        let ClockAndMetrics { clock, metrics } = &self.clock_and_metrics;
        let identity = (event.normal.then_some(&object.metadata.resource_version), &event.note);
        self.queue(event_object(of, object, event, &identity, MicroTime(clock()), &self.instance), metrics);
    }

    fn queue(&self, event: EventObject, metrics: &Metrics) {
        match self.queue.try_send(event) {
            Ok(()) => {}
            Err(TrySendError::Full(_) | TrySendError::Closed(_)) => metrics.event_lost(),
        }
    }
}

impl Writer {
    /// Writes Events until the publisher is dropped.
    pub async fn run(self) {
        let Self { queue, client, metrics, timeout } = self;
        let queued = futures::stream::unfold(queue, |mut queue| async move {
            let event = queue.recv().await?;
            Some((event, queue))
        });
        let write = |event: EventObject| {
            let (client, metrics) = (client.clone(), Arc::clone(&metrics));
            let (name, reason) = (event.metadata.name.clone(), event.reason.clone());
            async move {
                match tokio::time::timeout(timeout, create(client, event)).await {
                    Ok(Ok(())) => metrics.event_written(),
                    // The name is derived from the content, so a conflict means that this Event was already written.
                    Ok(Err(kube::Error::Api(status))) if status.code == 409 => metrics.event_written(),
                    // A namespace that is being deleted accepts no Events, which is expected.
                    Ok(Err(kube::Error::Api(status))) if !status.message.contains(TERMINATING) => {
                        let error = one_line(&status.message, NOTE_BYTES_MAX);
                        tracing::warn!(name, reason, error, "the API server rejected an Event");
                        metrics.event_lost();
                    }
                    Ok(Err(error)) => {
                        tracing::debug!(error = %ErrorChain(&error), "cannot write an Event");
                        metrics.event_lost();
                    }
                    Err(_) => metrics.event_lost(),
                }
            }
        };
        queued.for_each_concurrent(MAX_CONCURRENT_EVENT_WRITES, write).await;
    }
}

/// Creates an Event in `events.k8s.io`, and falls back to the core API group if that is forbidden. The RBAC roles of
/// STRRL's ingress controller allow only the core group.
async fn create(client: Client, mut event: EventObject) -> kube::Result<()> {
    let mut namespace = event.metadata.namespace.clone().unwrap_or_default();
    let mut created = Api::namespaced(client.clone(), &namespace).create(&post_params(), &event).await;
    // What stays in Cloudflare matters most when a whole namespace is deleted.
    let is_going = matches!(&created, Err(kube::Error::Api(status)) if status.message.contains(TERMINATING) || status.code == 404);
    if is_going && event.reason.as_deref() == Some(kinds::Reason::ObjectKept.name()) {
        CLUSTER_NAMESPACE.clone_into(&mut namespace);
        event.metadata.namespace = Some(namespace.clone());
        created = Api::namespaced(client.clone(), &namespace).create(&post_params(), &event).await;
    }
    if !created.as_ref().is_err_and(is_forbidden) {
        return created.map(drop);
    }
    let event = CoreEvent {
        metadata: event.metadata,
        event_time: event.event_time,
        reporting_component: event.reporting_controller,
        reporting_instance: event.reporting_instance,
        action: event.action,
        reason: event.reason,
        involved_object: event.regarding.unwrap_or_default(),
        message: event.note,
        type_: event.type_,
        ..CoreEvent::default()
    };
    Api::namespaced(client, &namespace).create(&post_params(), &event).await.map(drop)
}

/// Builds an Event. `version` is hashed into its name to distinguish otherwise identical Events about one object.
fn event_object(
    of: &ApiResource,
    object: &Resource,
    event: &Event,
    identity: &impl Hash,
    now: MicroTime,
    instance: &str,
) -> EventObject {
    let meta = &object.metadata;
    let namespace = if meta.namespace.is_empty() { CLUSTER_NAMESPACE } else { &meta.namespace };
    let mut hasher = DefaultHasher::new();
    (&meta.uid, identity, event.reason.name()).hash(&mut hasher);
    let finding = event.finding.as_ref().map(|finding| finding.to_annotation());
    if let Some(finding) = &finding {
        finding.hash(&mut hasher);
    }
    let name: String = meta.name.chars().take(EVENT_NAME_MAX).collect();
    // Each part of a name must end with a letter or digit.
    let name = name.trim_end_matches(['.', '-']);
    EventObject {
        metadata: ObjectMeta {
            name: Some(format!("{name}.{:016x}", hasher.finish())),
            namespace: Some(namespace.to_owned()),
            annotations: finding.map(|finding| [(names::FINDING.to_owned(), finding)].into()),
            ..ObjectMeta::default()
        },
        event_time: Some(now),
        reporting_controller: Some(names::EVENT_CONTROLLER.to_owned()),
        reporting_instance: Some(shortened(instance, EVENT_INSTANCE_MAX)),
        action: Some(ACTION.to_owned()),
        reason: Some(event.reason.name().to_owned()),
        regarding: Some(ObjectReference {
            api_version: Some(of.api_version.clone()),
            kind: Some(of.kind.clone()),
            name: Some(meta.name.clone()),
            namespace: (!meta.namespace.is_empty()).then(|| meta.namespace.clone()),
            uid: Some(meta.uid.clone()),
            resource_version: Some(meta.resource_version.clone()),
            ..ObjectReference::default()
        }),
        note: Some(shortened(&one_line(&event.note, NOTE_BYTES_MAX), NOTE_BYTES_MAX)),
        type_: Some(if event.normal { "Normal" } else { "Warning" }.to_owned()),
        ..EventObject::default()
    }
}

#[cfg(test)]
mod tests {
    use kinds::Reason;
    use model::finding::{Finding, Impact, Scope};

    use super::*;

    #[test]
    fn long_texts_are_cut_to_what_the_api_server_accepts() {
        let mut object = Resource::default();
        object.metadata.name = format!("{}-{}", "a".repeat(EVENT_NAME_MAX - 1), "b".repeat(20));
        let event =
            Event { normal: false, reason: Reason::FieldConflict, note: "ü".repeat(600), finding: None };
        let of = object::api_resource(kinds::kind("Zone").unwrap());
        let at = MicroTime(jiff::Timestamp::UNIX_EPOCH);
        let built = event_object(&of, &object, &event, &1, at, &"host".repeat(50));
        assert_eq!(built.note.unwrap(), format!("{}…", "ü".repeat(510)));
        assert_eq!(built.reporting_instance.unwrap().len(), EVENT_INSTANCE_MAX);
        assert!(built.metadata.name.unwrap().contains("aa."), "the cut left a hyphen before the dot");
    }

    #[test]
    fn a_finding_is_stored_in_an_annotation_and_changes_the_name() {
        let of = object::api_resource(kinds::kind("Zone").unwrap());
        let metadata = |finding: &Finding| {
            let event = Event {
                normal: false,
                reason: finding.reason,
                note: "same".to_owned(),
                finding: Some(Box::new(finding.clone())),
            };
            event_object(
                &of,
                &Resource::default(),
                &event,
                &1,
                MicroTime(jiff::Timestamp::UNIX_EPOCH),
                "kflare-0",
            )
            .metadata
        };
        let finding = Finding::new(Reason::CloudflareSyncFailed, Scope::All);
        let stored = metadata(&finding);
        assert_eq!(
            Finding::from_annotation(&stored.annotations.unwrap()[names::FINDING]).as_ref(),
            Some(&finding)
        );
        assert_ne!(stored.name, metadata(&Finding { impact: Impact::Waits, ..finding }).name);
    }

    #[test]
    fn a_second_event_about_an_object_that_was_not_written_in_between_is_another_one() {
        let account = kinds::kind("CloudflareAccount").unwrap();
        let account_named_main = || {
            let mut object = Resource::default();
            object.metadata.name = "main".to_owned();
            object.metadata.uid = "u".to_owned();
            object.metadata.resource_version = "1".to_owned();
            object
        };
        let named = |note: &str, second: i64| {
            let event =
                Event { normal: false, reason: Reason::DriftBehind, note: note.to_owned(), finding: None };
            let at = MicroTime(jiff::Timestamp::from_second(second).unwrap());
            let (of, version) = (object::api_resource(account), ("1", second));
            event_object(&of, &account_named_main(), &event, &version, at, "kflare-0").metadata.name.unwrap()
        };
        assert_eq!(
            named("behind", 1),
            named("behind", 1),
            "one Event keeps its name when it is written again"
        );
        assert_ne!(named("behind", 1), named("behind", 2));
        assert_eq!(named("behind", 1), named("further behind", 1), "the caller decides what tells two apart");
    }
}
