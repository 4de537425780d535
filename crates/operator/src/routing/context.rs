//! The context of one routing reconcile: calls into `routing` under the state lock, sends its writes, and publishes its
//! Events, log lines and metrics.

use std::sync::Arc;

use cf_api::budget::Class;
use cf_api::error::TransportFailure;
use kinds::names::routing::{CONFIGURATION_KIND, RECORD_KIND, TUNNEL_KIND};
use model::audit::Action;
use model::resources::zone_kind;
use model::{Act, MemberId, Outcome, Projection, Request, Target, Write};
use routing::reconcile::{Effects, UnitContext};
use routing::source::{RouteSource, unit_of};
use routing::types::{RoutingConfig, Watched};

use crate::cache::object::watched_resource;
use crate::credentials::Tokens;
use crate::reconcile::overlay::Collection;
use crate::reconcile::{self, Context};
use crate::telemetry::metrics::{Operation, RoutingMetrics};
use crate::timings::deadline::ReconcileTimer;

/// The state and clients of one routing reconcile.
pub(crate) struct ReconcileContext<'c> {
    pub(crate) context: &'c Context,
    pub(crate) config: Arc<RoutingConfig>,
    pub(crate) member: MemberId,
    pub(crate) class: Class,
    pub(super) time: ReconcileTimer,
    /// The account ID and API token, once they have been read.
    pub(super) account: String,
    pub(super) tokens: Tokens,
}

impl<'c> ReconcileContext<'c> {
    /// Creates the context for a member. Returns `None` if routing is disabled.
    pub(super) fn begin(context: &'c Context, member: MemberId, class: Class) -> Option<Self> {
        let config = Arc::clone(&context.shared.lock().routing.as_ref()?.settings().config);
        let time = context.timer(unit_of(&member)?, context.reconcile_timeout);
        Some(Self { context, config, member, class, time, account: String::new(), tokens: Tokens::new() })
    }

    /// Runs a step of `routing` under the state lock, then publishes its effects.
    pub(crate) fn plan<T>(&self, step: impl FnOnce(&mut UnitContext<'_>) -> T) -> Option<T> {
        let mut effects = Effects::default();
        let result =
            self.context.shared.lock().routing_step(self.context.old_lease.may_send(), &mut effects, step);
        self.context.shared.notify();
        self.publish(effects);
        result
    }

    fn publish(
        &self,
        Effects { changes, events, may_repeat_events, warnings, served_paths, is_overwritten, .. }: Effects,
    ) {
        let context = self.context;
        context.record(&changes, |kind, key| {
            let route = context.shared.lock().routing.as_ref()?.object(kind, key)?;
            Some((watched_resource(Watched::of(kind)?), route))
        });
        let is_of_records = self.member.kind == Projection::HostRecords.name();
        for change in changes.iter().filter(|change| is_of_records && change.is_confirmed) {
            self.metrics().wrote(record_operation(change.action), &change.object_type);
        }
        for (object, event) in events.iter().filter(|_| context.effects.overlay().is_none()) {
            let Some(RouteSource { route, .. }) = RouteSource::of_member(&self.member) else { break };
            let (namespace, name, reason) =
                (&object.metadata.namespace, &object.metadata.name, event.reason.name());
            tracing::info!(namespace, name, reason, note = event.note, "published {} event", route.kind);
            context.publish(&watched_resource(*route), object, event, may_repeat_events);
        }
        warnings.iter().for_each(|warning| self.warn(warning));
        if let Some(paths) = served_paths {
            self.metrics().synced((context.clock)(), paths);
        }
        if is_overwritten {
            self.metrics().overwritten();
        }
    }

    pub(super) fn warn(&self, message: &str) {
        tracing::warn!(unit = self.member.kind, place = %self.member.key, "{message}");
    }

    /// Sends a write of a unit of this kind.
    pub(super) async fn send(&self, of: Projection, act: &Act) -> Outcome {
        let context = self.context;
        if let Request::Kubernetes(patch) = &act.request {
            let base = match patch.target {
                // A new spec must queue its application, as a user's edit does.
                Target::Kind(kind) if of != Projection::Logins => {
                    context.shared.lock().cache.get(kind, &patch.key).found().cloned()
                }
                _ => None,
            };
            let expected = base.and_then(|base| reconcile::expected(&base, act));
            reconcile::expect_watch_event(context, act, expected);
            let outcome = context
                .act_at(&Collection::default(), act, &self.account, self.class, &self.tokens, &self.time)
                .await;
            reconcile::note(context, act, &outcome, expected);
            return outcome;
        }
        let operation = match (of, act.parts.first().map(|part| &part.write)) {
            (Projection::HostRecords, Some(Write::Create(_))) => Operation::CreateDnsRecord,
            (Projection::HostRecords, Some(Write::Delete(_))) => Operation::DeleteDnsRecord,
            (Projection::HostRecords, _) => Operation::UpdateDnsRecord,
            (Projection::TunnelRules, _) => Operation::UpdateTunnelConfiguration,
            _ => Operation::Tunnel,
        };
        let outcome = context
            .act_at(&self.place(operation), act, &self.account, self.class, &self.tokens, &self.time)
            .await;
        if !matches!(outcome, Outcome::Done(_) | Outcome::NotSent(TransportFailure::Frozen)) {
            self.metrics().failed(operation);
        }
        outcome
    }

    /// The Cloudflare collection that an operation addresses: a kind and a parent ID.
    pub(super) fn place(&self, of: Operation) -> Collection {
        match of {
            Operation::Tunnel => (TUNNEL_KIND, self.account.clone()),
            Operation::ListZones => (zone_kind(), self.account.clone()),
            Operation::GetTunnelConfiguration | Operation::UpdateTunnelConfiguration => {
                (CONFIGURATION_KIND, self.member.key.name.to_string())
            }
            _ => (RECORD_KIND, self.member.key.name.to_string()),
        }
    }

    pub(crate) fn metrics(&self) -> &RoutingMetrics {
        &self.context.shared.metrics.routing
    }
}

const fn record_operation(action: Action) -> Operation {
    match action {
        Action::Create => Operation::CreateDnsRecord,
        Action::Delete => Operation::DeleteDnsRecord,
        _ => Operation::UpdateDnsRecord,
    }
}
