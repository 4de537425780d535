//! Routes the I/O of a reconcile: writes are either sent to Cloudflare and Kubernetes or, in a dry run, recorded in an
//! in-memory overlay. The rest of the reconcile is the same in both modes.

use std::collections::BTreeMap;

use cf_api::budget::Class;
use cf_api::error::TransportFailure;
use kinds::{Key, Resource};
use kube::core::ApiResource;
use model::audit::ChangeRecord;
use model::resources::account_kind;
use model::{Act, Event, Member, MemberId, Outcome, Read, ReadResponse, Snapshot};
use resources::audit;

use crate::cache::object;
use crate::credentials::Tokens;
use crate::limits::SNAPSHOT_WAIT_MAX;
use crate::reconcile::Context;
use crate::reconcile::overlay::{Collection, SimulatedWrites};
use crate::reconcile::send::WriteError;
use crate::reconcile::status::{StatusUpdate, StatusWriter};
use crate::timings::deadline::ReconcileTimer;

/// Whether acts and status updates are sent or simulated.
pub enum Effects {
    /// Writes are sent to the APIs.
    Sent(Box<StatusWriter>),
    /// Dry run: writes are recorded in the overlay, and only reads are sent.
    DryRun(SimulatedWrites),
}

impl Effects {
    /// Returns the overlay if this is a dry run.
    pub(crate) const fn overlay(&self) -> Option<&SimulatedWrites> {
        match self {
            Self::Sent(_) => None,
            Self::DryRun(overlay) => Some(overlay),
        }
    }
}

impl Context {
    /// Performs a read on a collection for a unit derived from routes. In a dry run, the response includes the
    /// simulated writes.
    pub(crate) async fn read_at(
        &self,
        place: &Collection,
        read: &Read,
        account: &str,
        tokens: &Tokens,
        time: &ReconcileTimer,
    ) -> ReadResponse {
        let Some(overlay) = self.effects.overlay() else {
            return self.read_live(read, account, tokens, time).await;
        };
        match overlay.cached_response(place, read) {
            Some(answer) => answer,
            None => {
                let answer = self.sender.read(read, account, tokens, time).await;
                self.note_assumption(overlay, (read, &answer), account, tokens, time).await;
                overlay.record_response(place, read, answer)
            }
        }
    }

    /// Sends an act on a collection for a unit derived from routes, or simulates it in a dry run. `account` is the ID
    /// of the Cloudflare account that it writes to.
    pub(crate) async fn act_at(
        &self,
        place: &Collection,
        act: &Act,
        account: &str,
        class: Class,
        tokens: &Tokens,
        time: &ReconcileTimer,
    ) -> Outcome {
        match &self.effects {
            Effects::Sent(_) => {
                // Any route queues these units again, so dropping outdated writes could starve them.
                let veto = || self.shared.lock().cache.frozen_by(account).map(|_| TransportFailure::Frozen);
                self.sender.act(act, class, tokens, time, &veto).await
            }
            Effects::DryRun(overlay) => overlay.act_at(place, act, &self.shared),
        }
    }

    /// Performs a read. In a dry run, the response includes the simulated writes.
    pub(crate) async fn read(
        &self,
        snapshot: &Snapshot,
        read: &Read,
        account: &str,
        tokens: &Tokens,
        time: &ReconcileTimer,
    ) -> ReadResponse {
        match &self.effects {
            Effects::Sent(_) => self.read_live(read, account, tokens, time).await,
            Effects::DryRun(overlay) => match overlay.answer(snapshot, read) {
                Some(answer) => answer,
                None => {
                    let answer = self.sender.read(read, account, tokens, time).await;
                    self.note_assumption(overlay, (read, &answer), account, tokens, time).await;
                    let answer = self.assume_issued(overlay, snapshot, (read, answer), tokens);
                    overlay.corrected(snapshot, read, answer)
                }
            },
        }
    }

    async fn read_live(
        &self,
        read: &Read,
        account: &str,
        tokens: &Tokens,
        time: &ReconcileTimer,
    ) -> ReadResponse {
        let response = self.sender.read(read, account, tokens, time).await;
        if read.request.route.ends_with("/dns_records")
            && let ReadResponse::Many { items, .. } = &response
        {
            let own_zone = self.registrar.as_ref().map(|registrar| registrar.zone(self, account));
            let warning = model::registry::ignored_warning(items, own_zone.as_deref());
            self.shared.lock().note_ignored_registry(account, read.request.uri(), warning);
            self.shared.notify();
        }
        response
    }

    /// Sends an act and records its changes, or simulates it in a dry run.
    pub(crate) async fn act(
        &self,
        snapshot: &Snapshot,
        act: &Act,
        class: Class,
        tokens: &Tokens,
        time: &ReconcileTimer,
    ) -> Outcome {
        match &self.effects {
            Effects::Sent(status) => {
                let veto = || act.parts.iter().find_map(|part| self.veto(snapshot, &part.member, time));
                let outcome = self.sender.act(act, class, tokens, time, &veto).await;
                status.record(&audit::changes(snapshot, act, &outcome), |kind, key| {
                    let member = snapshot.members.get(&MemberId { kind, key: key.clone() })?;
                    Some((object::api_resource(member.kind), member.object.clone()))
                });
                outcome
            }
            Effects::DryRun(overlay) => {
                let validation = overlay.validation(snapshot, act, &self.shared.lock().cache);
                if let Some(validation) = validation {
                    match self.sender.act(&validation, class, tokens, time, &|| None).await {
                        Outcome::Done(_) => {}
                        Outcome::Refused(error) if overlay.explains(snapshot, act, &error) => {}
                        failed => return failed,
                    }
                }
                overlay.predicted(|predicted| predicted.tokens.extend(tokens.clone()));
                overlay.act(snapshot, act, &self.shared)
            }
        }
    }

    /// Returns the reason not to send a member's write, if something has changed since the snapshot.
    fn veto(&self, snapshot: &Snapshot, id: &MemberId, time: &ReconcileTimer) -> Option<TransportFailure> {
        // Writes that follow a successful create are always sent, so that the status records the new object.
        let member = snapshot.members.get(id).filter(|member| !member.progress.create.done)?;
        // A write that was planned during the freeze, such as a renewal, is one that goes on.
        if member.related.frozen_by.is_none() && self.shared.lock().cache.frozen_for(member).is_some() {
            return Some(TransportFailure::Frozen);
        }
        let is_in_the_way =
            || member.class > Class::Urgent && self.shared.lock().queue.has_urgent(&snapshot.unit);
        if !time.waited().is_zero() && is_in_the_way() {
            return Some(TransportFailure::Yielded);
        }
        let is_outdated = time.waited() > SNAPSHOT_WAIT_MAX && self.has_changed(id, member);
        is_outdated.then_some(TransportFailure::BudgetExhausted)
    }

    /// Whether a member has been queued again or its account has been edited since the snapshot. The account's own
    /// reconcile, which would queue the member, may be waiting for the same budget.
    fn has_changed(&self, id: &MemberId, member: &Member) -> bool {
        let state = self.shared.lock();
        let is_edited = |account: &Resource| {
            let now = state.cache.get(account_kind(), &account.key());
            now.found().is_none_or(|now| now.spec != account.spec)
        };
        state.queue.is_due(id) || member.related.account.found().is_some_and(|account| is_edited(account))
    }

    /// Records the changes that a request made for routes. Does nothing in a dry run.
    pub(crate) fn record(
        &self,
        changes: &[ChangeRecord],
        find: impl Fn(&'static str, &Key) -> Option<(ApiResource, Resource)>,
    ) {
        match &self.effects {
            Effects::Sent(status) => status.record(changes, find),
            Effects::DryRun(_) => {}
        }
    }

    /// Publishes an Event about an object of a built-in kind, such as an Ingress. Does nothing in a dry run.
    pub(crate) fn publish(&self, of: &ApiResource, object: &Resource, event: &Event, may_repeat: bool) {
        if let Effects::Sent(status) = &self.effects {
            status.events.publish_notice(of, object, event, may_repeat);
        }
    }

    /// Logs and publishes an Event about a member that is not tied to its status. A dry run publishes nothing.
    pub(crate) fn notify(&self, member: &Member, event: &Event) {
        if let Some(overlay) = self.effects.overlay().filter(|_| event.reason == kinds::Reason::ObjectKept) {
            overlay.predicted(|predicted| {
                predicted.kept.insert(MemberId::new(member.kind, member.object.key()), event.note.clone())
            });
        }
        let Effects::Sent(status) = &self.effects else { return };
        let (kind, Key { namespace, name }) = (member.kind.name, member.object.key());
        tracing::info!(
            kind,
            namespace = namespace.as_str(),
            name = name.as_str(),
            reason = event.reason.name(),
            note = event.note,
            "published Event"
        );
        status.events.publish(member.kind, &member.object, event);
    }

    /// Writes status updates, or simulates them in a dry run. Returns the error of each failed write.
    pub(crate) async fn write_statuses(
        &self,
        status_updates: Vec<StatusUpdate<'_>>,
    ) -> BTreeMap<MemberId, WriteError> {
        match &self.effects {
            Effects::Sent(status) => status.write(status_updates).await,
            Effects::DryRun(overlay) => overlay.write_statuses(status_updates, &self.shared),
        }
    }
}
