//! Words the state of single resources, and the verdicts of `plan::model::verdict`.

use kinds::json::as_text;
use kinds::{Resource, names};
use plan::model::policy::is_paused;
use plan::model::verdict::{Verdict, rate_limit_of, was_written};
use serde_json::Value;

use super::report::{Health, State};
use crate::cluster::snapshot::{Snapshot, is_in_sync};

impl Snapshot {
    /// Returns the unknown state if one of these kinds could not be listed.
    pub(super) fn unknown(&self, kinds: &[&str]) -> Option<Health> {
        let kind = kinds.iter().find(|it| self.unread.contains_key(**it))?;
        Some(State::Unknown.because(format!("cannot read the kind {kind}")))
    }

    /// What a resource means for the hosts that need it. If it waits for another, the message is that of the root cause.
    pub(super) fn health(&self, kind: &'static str, resource: &Resource) -> Health {
        let why = match (self.root_cause(kind, resource), own_health(resource)) {
            (Some((kind, it)), _) => format!("waits for {kind} {}: {}", it.key(), own_health(it).message),
            (None, Health { state: State::Broken, message }) => message,
            (None, own) => return own,
        };
        let Some(kind) = kinds::kind(kind) else { return State::Broken.because(why) };
        judged(Verdict::of_resource(kind, resource), was_written(kind, resource), &why)
    }
}

/// Words the verdict on a host that has a problem.
pub(super) fn judged(verdict: Verdict, was_served: bool, why: &str) -> Health {
    match verdict {
        Verdict::Down => State::Broken.because(why),
        Verdict::ChangesWait if was_served => {
            State::Warning.because(format!("still served as last written; changes wait: {why}"))
        }
        Verdict::ChangesWait | Verdict::Serving => State::Warning.because(why),
    }
}

pub(super) const NOT_RECONCILED: &str = "not reconciled yet; if that lasts, run `kflare check`";

pub(super) fn own_health(resource: &Resource) -> Health {
    let condition = resource.condition().unwrap_or(&Value::Null);
    match resource.ready() {
        _ if is_paused(resource) => State::Warning
            .because(format!("paused, so changes are not applied; remove annotation {}", names::PAUSED)),
        Some("True") if resource.is_deleting() => State::Warning.because("being deleted"),
        Some("True") if let Some(why) = rate_limit_of(resource) => State::Warning.because(why),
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
