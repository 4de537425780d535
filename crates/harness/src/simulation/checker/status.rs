//! Checks status updates and Events: a status never regresses to an older generation, and each change of a condition
//! produces one Event.

use kinds::Reason;
use sandbox::kubernetes::{Author, Version};
use serde_json::Value;

use super::super::object::{ready, text};
use super::{paused, reasons};
use crate::simulation::history::{History, Versions, before as start};

/// Statuses that tell of an older generation than before, or of one that never was.
pub(super) fn regressed(facts: &History) -> Vec<String> {
    let mut broken = Vec::new();
    for life in facts.lives.values() {
        let mut observed = -1;
        for version in life.versions.iter().filter(|version| !version.is_last) {
            let told = version.object["status"]["observedGeneration"].as_i64();
            if version.author == Author::Scene {
                // Who wipes a status makes kflare begin anew.
                observed = told.unwrap_or(-1).min(observed);
                continue;
            }
            let generation = version.object["metadata"]["generation"].as_i64().unwrap_or_default();
            let told = told.unwrap_or(-1);
            if told < observed || told > generation {
                let name = life.name();
                broken.push(format!(
                    "{name} told of generation {told} after {observed}, at generation {generation}"
                ));
            }
            observed = told;
        }
    }
    broken
}

/// Resources whose condition turned while they were paused, for longer than a pass can be under way.
pub(super) fn changed_while_paused(facts: &History) -> Vec<String> {
    let is_paused = |version: &Version| reasons::is_paused(&version.object);
    let mut broken = Vec::new();
    for life in facts.lives.values() {
        for pair in life.versions.windows(2).filter(|pair| pair[1].author == Author::Client) {
            let [before, after] = [ready(&pair[0].object), ready(&pair[1].object)];
            // Who has no condition yet gets one that says Unknown.
            let is_kept = after.0 == before.0 || before.0.is_empty() && after.0 == "Unknown";
            let was_paused = |slack| life.between(start(pair[1].at, slack), pair[1].at).all(is_paused);
            if !(is_kept && after.1 == "Paused") && paused::holds_throughout(facts, pair[1].at, was_paused) {
                let (name, at) = (life.name(), pair[1].at);
                broken.push(format!(
                    "{name} turned from {} to {} {} at {at} while paused",
                    before.0, after.0, after.1
                ));
            }
        }
    }
    broken
}

/// More Events about an object than its condition turned.
pub(super) fn repeated_events(facts: &History) -> Vec<String> {
    let mut broken = Vec::new();
    for (uid, life) in &facts.lives {
        let about = |event: &&Versions| {
            ["/regarding/uid", "/involvedObject/uid"].iter().any(|pointer| text(event.last(), pointer) == uid)
        };
        // These Events do not accompany a change of the condition.
        let others = [
            Reason::ConnectorConflict.name(),
            Reason::ConnectorUnavailable.name(),
            Reason::DeploymentNeeded.name(),
            Reason::DriftCorrected.name(),
            Reason::FieldConflict.name(),
            Reason::HandedOff.name(),
            Reason::RecordReplaced.name(),
            Reason::SecretRotated.name(),
            Reason::StillPublic.name(),
            Reason::TokenDisabled.name(),
            Reason::TokenExpired.name(),
            Reason::TokenExpiresSoon.name(),
        ];
        let of_condition = |event: &&Versions| !others.contains(&text(event.last(), "/reason"));
        let events = facts.events().filter(about).filter(of_condition).count();
        let turns = turns(life);
        if events > turns {
            broken
                .push(format!("{} has {events} Events, and its condition turned {turns} times", life.name()));
        }
    }
    broken
}

/// How often kflare wrote another status or reason than it had written last.
fn turns(life: &Versions) -> usize {
    let condition = |object: &Value| {
        let (status, reason, _) = ready(object);
        (status.to_owned(), reason.to_owned())
    };
    let pairs = life.versions.windows(2);
    let turned = pairs.filter(|pair| {
        pair[1].author == Author::Client && condition(&pair[0].object) != condition(&pair[1].object)
    });
    // A misspelled or misplaced protection, an unusable token, exception or registry, an edited hint, or a wait for a person gets one more Event when the
    // message first mentions it.
    let phrases = [
        "is misspelled or misplaced",
        "does not belong on",
        "shows them only once",
        "it expired at",
        "create a CNAME",
        "retry the validation",
        "confirmation mail that",
        "add this DS record",
        "remove the DS record",
        "the domain does not work yet",
        "the exception has no effect",
        "the ownership registry in zone",
        "has a newer format",
        "counts only at creation",
        "no policy admits anyone",
        "whatever spec.sessionDuration says",
        kinds::hooks::external_dns::WARNING,
    ];
    let count = |version: &Version, phrase: &str| ready(&version.object).2.matches(phrase).count();
    let has_new_misspelling = |pair: &[Version]| {
        let mut notes = ready(&pair[1].object).2.split("; ");
        notes.any(|note| note.ends_with(phrases[0]) && count(&pair[0], note) == 0)
    };
    let warns = |pair: &&[Version]| {
        // A publisher's message is the first of its problems.
        let is_other_problem = pair[0].object["status"]["problems"] != pair[1].object["status"]["problems"];
        is_other_problem
            || has_new_misspelling(pair)
            || phrases.iter().any(|it| count(&pair[0], it) < count(&pair[1], it))
    };
    turned.count() + life.versions.windows(2).filter(warns).count()
}
