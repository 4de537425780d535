//! Judges single resources by their conditions.

use kinds::json::as_text;
use kinds::{Resource, names};
use plan::model::policy::is_paused;
use serde_json::Value;

use super::report::{Health, State};
use crate::cluster::snapshot::{Snapshot, is_in_sync};

impl Snapshot {
    /// Returns the unknown state if one of these kinds could not be listed.
    pub(super) fn unknown(&self, kinds: &[&str]) -> Option<Health> {
        let kind = kinds.iter().find(|it| self.unread.contains_key(**it))?;
        Some(State::Unknown.because(format!("cannot read the kind {kind}")))
    }

    /// The health of a resource. If it waits for another, the message is that of the root cause.
    pub(super) fn health(&self, kind: &'static str, resource: &Resource) -> Health {
        match self.root_cause(kind, resource) {
            Some((kind, it)) => {
                State::Broken.because(format!("waits for {kind} {}: {}", it.key(), own_health(it).message))
            }
            None => own_health(resource),
        }
    }
}

pub(super) const NOT_RECONCILED: &str = "not reconciled yet; if that lasts, run `kflare check`";

pub(super) fn own_health(resource: &Resource) -> Health {
    let condition = resource.condition().unwrap_or(&Value::Null);
    match resource.ready() {
        _ if is_paused(resource) => State::Warning
            .because(format!("paused, so changes are not applied; remove annotation {}", names::PAUSED)),
        Some("True") if resource.is_deleting() => State::Warning.because("being deleted"),
        _ if is_in_sync(resource) => {
            plan::report::warning(resource).map_or(Health::OK, |it| State::Warning.because(it))
        }
        Some("True") => State::Warning.because(format!("the last change is {NOT_RECONCILED}")),
        None => State::Broken.because(NOT_RECONCILED),
        Some(_) => failure(condition),
    }
}

pub(super) fn failure(condition: &Value) -> Health {
    State::Broken.because(format!("{}: {}", as_text(&condition["reason"]), as_text(&condition["message"])))
}
