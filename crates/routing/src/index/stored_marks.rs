//! Defines how the marks of published Gateways are stored on kflare's Lease.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use kinds::names::gateway::GATEWAY_MARKS;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::types::Moment;
use crate::types::marks::Mark;

/// What the Lease says about one Gateway.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Marked {
    pub(super) marks: BTreeSet<Mark>,
    /// Some of the hosts that it has had. A new Gateway with one of them is its successor.
    pub(super) hosts: BTreeSet<String>,
    /// The Gateways that are not new: those that were published when it was marked, and the successors so far.
    pub(super) others: BTreeSet<String>,
    /// Some of the hosts that the marks keep from getting a record, for `kflare status`.
    pub(super) blocked: BTreeSet<String>,
}

/// Returns the hosts that have no record because of a mark, given the annotation of the Lease.
#[must_use]
pub fn blocked_hosts(annotation: &str) -> BTreeSet<String> {
    let all: BTreeMap<String, Marked> = serde_json::from_str(annotation).unwrap_or_default();
    all.into_values().flat_map(|marked| marked.blocked).collect()
}

/// The marks of all Gateways.
#[derive(Debug, Default)]
pub struct GatewayMarks {
    /// By `namespace/name`. `None` until the Lease has been read.
    pub(super) marked: Option<BTreeMap<String, Marked>>,
    /// When each marked Gateway was found to be deleted.
    pub(super) deleted_at: BTreeMap<String, Moment>,
}

impl GatewayMarks {
    pub(crate) const fn is_loaded(&self) -> bool {
        self.marked.is_some()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.marked.as_ref().is_some_and(BTreeMap::is_empty)
    }

    /// Reads the annotations of the Lease, the first time. After that, the marks in memory are the newer ones.
    pub(crate) fn load(&mut self, annotations: &Value) -> Result<(), String> {
        if self.marked.is_none() {
            let text = annotations[GATEWAY_MARKS].as_str().unwrap_or("{}");
            let marked = serde_json::from_str(text).map_err(|error| {
                format!(
                    "annotation {GATEWAY_MARKS} of kflare's Lease is malformed: {error}; correct or remove it"
                )
            })?;
            self.marked = Some(marked);
        }
        Ok(())
    }

    /// The hosts that have no record because of a mark.
    pub fn blocked_hosts(&self) -> BTreeSet<String> {
        self.marked.iter().flatten().flat_map(|(_, marked)| marked.blocked.iter().cloned()).collect()
    }

    /// The value for the Lease.
    pub(crate) fn annotation(&self) -> Option<String> {
        if self.is_empty() { None } else { serde_json::to_string(self.marked.as_ref()?).ok() }
    }

    pub(crate) fn of(&self, gateway: &Key) -> BTreeSet<Mark> {
        let marked = self.marked.as_ref().and_then(|marked| marked.get(&gateway.to_string()));
        marked.map(|marked| marked.marks.clone()).unwrap_or_default()
    }
}
