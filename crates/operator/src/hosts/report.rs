//! Tells the commands what a host check has found: in Events, and in a summary on the Lease.

use std::collections::{BTreeMap, BTreeSet};

use kinds::resource::Meta;
use kinds::{Key, Reason, Resource, names};
use kube::core::ApiResource;
use model::{Event, MemberId};
use routing::publisher::source_kinds;
use routing::types::Watched;
use routing::types::events::resolved_note;
use tokio::time::{Instant, timeout};
use trace::{Checked, HostCheck};

use crate::cache::object::{api_resource, watched_resource};
use crate::limits::HOST_CHECK_REPEAT;
use crate::reconcile::Context;
use crate::reconcile::events::Publisher;
use crate::reconcile::lease::annotate;
use crate::state::State;
use crate::telemetry::error_chain::ErrorChain;

/// Reports the checks of one leader.
pub(super) struct Reporter<'r> {
    context: &'r Context,
    events: &'r Publisher,
    lease: &'r Key,
    /// The findings that have an Event, each with its object as it was then. That may be gone when the finding ends.
    published: BTreeMap<(MemberId, Event), (ApiResource, Resource)>,
    repeated: Instant,
    /// The problems that were logged and still apply.
    logged: BTreeSet<String>,
}

impl<'r> Reporter<'r> {
    pub(super) fn new(context: &'r Context, events: &'r Publisher, lease: &'r Key) -> Self {
        let (published, logged) = Default::default();
        Self { context, events, lease, published, repeated: Instant::now(), logged }
    }

    pub(super) async fn report(&mut self, checked: &Checked, events_expire: bool) {
        let (Some(summary), true) = (&checked.summary, self.context.sender.lease.may_send()) else { return };
        self.log(summary);
        self.publish(checked, events_expire);
        let written = timeout(
            self.context.sender.kubernetes_timeout,
            annotate(&self.context.sender.kubernetes, self.lease, names::HOST_CHECK, summary.to_annotation()),
        )
        .await;
        match written {
            Ok(Ok(())) => {}
            Ok(Err(error)) => {
                tracing::warn!(error = %ErrorChain(&error), "cannot note the host check on the Lease")
            }
            Err(_) => tracing::warn!("cannot note the host check on the Lease: request timed out"),
        }
    }

    fn log(&mut self, summary: &HostCheck) {
        let zones = summary.zones.iter().map(|(name, state)| format!("zone {name} is {state}"));
        let tunnels =
            summary.tunnels.iter().map(|(id, state)| format!("tunnel {id} is {state:?}").to_lowercase());
        let problems = BTreeSet::from_iter(zones.chain(tunnels));
        for problem in problems.difference(&self.logged) {
            tracing::info!(problem, "the host check has found a new state");
        }
        self.logged = problems;
    }

    fn publish(&mut self, checked: &Checked, events_expire: bool) {
        let current = checked.published();
        let standing = BTreeSet::from_iter(current.iter().map(|(id, event)| (id, &event.finding)));
        for ((id, event), (of, object)) in
            self.published.extract_if(.., |finding, _| !current.contains(finding))
        {
            // A newer Event with the same finding replaces it.
            if standing.contains(&(&id, &event.finding)) {
                continue;
            }
            let note = resolved_note(&event.note);
            self.events.publish_as(
                &of,
                &object,
                &Event { normal: true, reason: Reason::WarningResolved, note, ..event },
            );
        }
        if events_expire && self.repeated.elapsed() >= HOST_CHECK_REPEAT {
            self.repeated = Instant::now();
            self.published
                .iter()
                .for_each(|((_, event), (of, object))| self.events.publish_as(of, object, event));
        }
        for finding @ (id, event) in current {
            if !self.published.contains_key(finding)
                && let Some((of, object)) = find(&self.context.shared.lock(), id)
            {
                if !event.normal {
                    let (namespace, name) = (id.key.namespace.as_str(), id.key.name.as_str());
                    tracing::info!(
                        kind = id.kind,
                        namespace,
                        name,
                        note = event.note,
                        "a host differs in Cloudflare"
                    );
                }
                self.events.publish_as(&of, &object, event);
                self.published.insert(finding.clone(), (of, object));
            }
        }
    }
}

/// Returns the type of the object that a finding is about, and what an Event needs of it.
fn find(state: &State, id: &MemberId) -> Option<(ApiResource, Resource)> {
    let route = || Some((Watched::of(id.kind)?, state.routing.as_ref()?.object(id.kind, &id.key)?));
    let source = || Some((source_kinds::kind(id.kind)?, state.cache.sources.get(id.kind, &id.key)?));
    let (of, object) = match kinds::kind(id.kind) {
        Some(kind) => (api_resource(kind), state.cache.get(id.kind, &id.key).found()?.clone()),
        None => route().or_else(source).map(|(of, object)| (watched_resource(of), object))?,
    };
    let Meta { namespace, name, uid, resource_version, .. } = object.metadata;
    let metadata = Meta { namespace, name, uid, resource_version, ..Meta::default() };
    Some((of, Resource { metadata, ..Resource::default() }))
}
