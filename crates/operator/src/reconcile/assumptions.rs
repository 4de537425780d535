//! Records what a dry run could not read, where the status that it predicts does not show that.
//!
//! The operator retries such a read, or learns the truth from its next write. A dry run does neither.

use std::collections::BTreeSet;

use kinds::Key;
use model::{Lookup, MemberId, Read, ReadFault, ReadResponse, ReadTarget, Snapshot};
use resources::Report;
use resources::shape::inventory::{ObjectList, ensure_permitted};

use crate::credentials::Tokens;
use crate::reconcile::context::Context;
use crate::reconcile::overlay::SimulatedWrites;
use crate::timings::deadline::ReconcileTimer;

impl Context {
    /// In a dry run, records the resources that stay Ready without having been compared with Cloudflare.
    pub(super) fn note_uncompared(&self, reports: &[(MemberId, Report)]) {
        let Some(overlay) = self.effects.overlay() else { return };
        overlay.predicted(|predicted| {
            for (id, report) in reports.iter().filter(|(_, report)| report.reason.is_some()) {
                match &report.unreported {
                    Some(hold) => predicted.uncompared.insert(id.clone(), *hold.clone()),
                    None => predicted.uncompared.remove(id),
                };
            }
        });
    }

    /// Replaces the answer if Cloudflare refuses the caller's own token an object's secret. Only an Edit permission reads the
    /// token of a tunnel, so that refusal says nothing about the operator.
    pub(super) fn assume_issued(
        &self,
        overlay: &SimulatedWrites,
        snapshot: &Snapshot,
        (read, answer): (&Read, ReadResponse),
        tokens: &Tokens,
    ) -> ReadResponse {
        let is_refused = read.what == ReadTarget::Issued
            && matches!(&answer, ReadResponse::Failed(ReadFault::Api(error)) if error.may_lack_permission());
        let caller = self.credentials.caller().zip(tokens.get(&read.cred));
        let member = read.members.first().and_then(|id| snapshot.members.get(id));
        let (true, Some(member)) =
            (is_refused && caller.is_some_and(|(caller, token)| caller.is(token)), member)
        else {
            return answer;
        };
        let stored = member.stored.kept.values().find_map(|secret| secret.found()?.value.as_ref());
        // A forbidden Secret has its own note.
        if member.stored.forbidden_secrets.is_empty() {
            let assumption = format!(
                "a read-only token cannot compare the Secret of a {} with Cloudflare, so the plan assumes that it is current",
                member.kind.name
            );
            overlay.predicted(|predicted| predicted.assumptions.insert(assumption));
        }
        let value = stored.map_or("unknown".into(), |token| String::from_utf8_lossy(token.expose()));
        ReadResponse::One(value.into())
    }

    /// Records a failed read that holds up no resource, or a list that may be empty only for this token.
    pub(super) async fn note_assumption(
        &self,
        overlay: &SimulatedWrites,
        (read, answer): (&Read, &ReadResponse),
        account: &str,
        tokens: &Tokens,
        time: &ReconcileTimer,
    ) {
        let assumption = match (read.what, answer) {
            (ReadTarget::Usage, ReadResponse::Failed(fault)) => {
                format!(
                    "cannot read the quota, so the plan assumes that the new objects fit: {}",
                    text(fault)
                )
            }
            (ReadTarget::Detail(path), ReadResponse::Failed(fault)) => {
                let kind = read.members.first().and_then(|member| kinds::kind(member.kind));
                let parent_read = kind.and_then(|kind| kind.parent_read);
                let Some(optional) = parent_read.filter(|read| read.optional && read.path == path) else {
                    return;
                };
                format!("cannot {}, so the plan may lack a warning: {}", optional.doing, text(fault))
            }
            // The guards test the permission themselves.
            (ReadTarget::Losses, _) => return,
            (_, ReadResponse::Many { items, .. }) if items.is_empty() => {
                let Some((kind, probe)) = permission_probe(read, account) else { return };
                if !overlay.predicted(|predicted| predicted.probed.insert((kind.name, read.cred.clone()))) {
                    return;
                }
                let response = Box::pin(self.sender.read(&probe, account, tokens, time)).await;
                let Err(fault) = ensure_permitted(response) else { return };
                format!(
                    "the token sees no {}, so the plan assumes that there is none, but it may lack {:?}: {}",
                    kind.name,
                    kind.permissions.read.reads,
                    text(&fault)
                )
            }
            _ => return,
        };
        overlay.predicted(|predicted| predicted.assumptions.insert(assumption));
    }
}

/// Lets a dry run go on without the Secrets that its user may not read: the generated ones, and the `forbidden` ones that specs
/// use. The operator may read them.
pub(super) fn assume_secrets(overlay: &SimulatedWrites, snapshot: &mut Snapshot, forbidden: &BTreeSet<Key>) {
    for member in snapshot.members.values_mut() {
        for key in member.assume_secrets(forbidden) {
            if overlay.predicted(|predicted| predicted.unknown_secrets.contains(&key)) {
                continue;
            }
            let assumption =
                format!("may not read Secret {key}, so the plan assumes that it exists and has no new value");
            overlay.predicted(|predicted| predicted.assumptions.insert(assumption));
        }
        for key in &member.stored.forbidden_secrets {
            member.stored.kept.insert(key.clone(), Lookup::Missing);
            let assumption = format!(
                "may not read Secret {key}, so the plan assumes that it is as kflare has left it for its {}",
                member.kind.name
            );
            overlay.predicted(|predicted| predicted.assumptions.insert(assumption));
        }
    }
}

/// If the read is of a list that hides its objects from a token without the permission, returns the read that tests that.
fn permission_probe(read: &Read, account: &str) -> Option<(&'static kinds::Kind, Read)> {
    let filtered = kinds::KINDS.iter().filter(|kind| kind.routes.list_is_filtered);
    let list = filtered
        .flat_map(|kind| ObjectList::all(kind, account, account))
        .find(|list| list.request().is_some_and(|(request, _)| request.path == read.request.path))?;
    let probe =
        Read { what: ReadTarget::Losses, request: list.permission_probe()?, paging: None, ..read.clone() };
    Some((list.kind, probe))
}

fn text(fault: &ReadFault) -> String {
    match fault {
        ReadFault::Api(error) => error.text(),
        ReadFault::Cause(cause) => cause.to_string(),
    }
}
