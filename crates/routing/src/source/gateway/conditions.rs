//! Builds a list of conditions that equals the previous one unless something has changed.

use cf_api::sanitize::one_line;
use jiff::Timestamp;
use kinds::Resource;
use kinds::json::as_items;
use kinds::names::gateway::SYNCED;
use model::limits::NOTE_BYTES_MAX;
use serde_json::{Value, json};

use super::objects::text;

/// The reason and message of a condition that reports a problem.
#[derive(Clone, Debug)]
pub(super) struct Problem(pub(super) &'static str, pub(super) String);

pub(super) struct Conditions<'o> {
    before: &'o [Value],
    generation: i64,
    time: Timestamp,
    list: Vec<Value>,
}

impl<'o> Conditions<'o> {
    /// Starts the conditions of `part`, which is the object's status or an entry of it.
    pub(super) fn new(object: &Resource, part: &'o Value, time: Timestamp) -> Self {
        Self {
            before: as_items(&part["conditions"]),
            generation: object.metadata.generation,
            time,
            list: Vec::new(),
        }
    }

    pub(super) fn set(&mut self, kind: &str, status: &str, reason: &str, message: &str) {
        let same = self.before.iter().find(|one| one["type"] == kind && one["status"] == status);
        self.list.push(json!({
            "type": kind,
            "status": status,
            "reason": reason,
            "message": one_line(message, NOTE_BYTES_MAX),
            "observedGeneration": self.generation,
            "lastTransitionTime": same.map_or_else(|| json!(format!("{:.0}", self.time)), |one| one["lastTransitionTime"].clone()),
        }));
    }

    /// Sets a condition that is true, with its type as the reason, unless there is a problem.
    pub(super) fn check(&mut self, kind: &str, problem: Option<&Problem>) {
        match problem {
            Some(Problem(reason, message)) => self.set(kind, "False", reason, message),
            None => self.set(kind, "True", kind, ""),
        }
    }

    /// Keeps a condition whose value is not known yet, as after a restart. If it is outdated, it becomes pending.
    pub(super) fn keep(&mut self, kind: &str, status: &str, message: &str) {
        match self
            .before
            .iter()
            .find(|one| one["type"] == kind && one["observedGeneration"] == self.generation)
        {
            Some(current) => self.list.push(current.clone()),
            None => self.set(kind, status, "Pending", message),
        }
    }

    /// Adds the conditions of other controllers, whose types have a domain. The previous order is kept.
    pub(super) fn done(mut self) -> Value {
        let is_foreign = |one: &&Value| text(one, "type", "").contains('/') && one["type"] != SYNCED;
        self.list.extend(self.before.iter().filter(is_foreign).cloned());
        self.list.sort_by_key(|new| {
            self.before.iter().position(|old| old["type"] == new["type"]).unwrap_or(usize::MAX)
        });
        self.list.into()
    }
}
