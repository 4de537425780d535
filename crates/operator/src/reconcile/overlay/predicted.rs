//! Collects what a dry run learns besides its planned writes.

use std::collections::{BTreeMap, BTreeSet};

use model::audit::ChangeRecord;
use model::{Hold, MemberId};

use super::SimulatedWrites;
use crate::credentials::Tokens;

/// The details collected from the reconciles of a dry run.
#[derive(Debug, Default)]
pub(crate) struct PredictedState {
    /// The API tokens that the planned writes would use.
    pub(crate) tokens: Tokens,
    /// Error messages of optional reads that failed. The preview continued without their results.
    pub(crate) unread: BTreeSet<String>,
    /// The resources that stay Ready although their last reconcile could not compare them, each with the cause.
    pub(crate) uncompared: BTreeMap<MemberId, Hold>,
    /// Says what the dry run has assumed, because Cloudflare did not show it.
    pub(crate) assumptions: BTreeSet<String>,
    /// The Secrets whose values the manifests do not show. The command says what is assumed about them.
    pub(crate) unknown_secrets: BTreeSet<kinds::Key>,
    /// The kinds and tokens for which the dry run has tested whether an empty list hides objects.
    pub(crate) probed: BTreeSet<(&'static str, model::CredId)>,
    /// The rule resources that Cloudflare should have validated, but could not.
    pub(crate) unvalidated: BTreeSet<MemberId>,
    /// The deleted resources whose objects stay for another cluster, each with the Event's note.
    pub(crate) kept: BTreeMap<MemberId, String>,
    /// The changes that DNSPublishers would make, each with its publisher.
    pub(crate) published: Vec<(MemberId, ChangeRecord)>,
}

impl SimulatedWrites {
    /// Runs a closure that reads or updates the predicted state.
    pub(crate) fn predicted<T>(&self, draw: impl FnOnce(&mut PredictedState) -> T) -> T {
        draw(&mut self.lock().predicted)
    }
}
