//! Checks status updates and Events: a status never regresses to an older generation, and each change of a condition
//! produces one Event.

use std::collections::BTreeSet;

use harness::checker::history::{History, UNDER_WAY, Versions, before as start};
use harness::checker::object::{is_paused, ready, text};
use kinds::Reason;
use sandbox::kubernetes::{Author, Version};
use serde_json::Value;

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
    let paused = |version: &Version| is_paused(&version.object);
    let mut broken = Vec::new();
    for life in facts.lives.values() {
        for pair in life.versions.windows(2).filter(|pair| pair[1].author == Author::Client) {
            let [before, after] = [ready(&pair[0].object), ready(&pair[1].object)];
            // Who has no condition yet gets one that says Unknown.
            let is_kept = after.0 == before.0 || before.0.is_empty() && after.0 == "Unknown";
            let was_paused = life.between(start(pair[1].at, UNDER_WAY), pair[1].at).all(paused);
            if !(is_kept && after.1 == "Paused") && was_paused {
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
            Reason::ConfigurationNotApplied.name(),
            Reason::ConnectorConflict.name(),
            Reason::ConnectorUnavailable.name(),
            Reason::DeploymentNeeded.name(),
            Reason::DriftBehind.name(),
            Reason::DriftCorrected.name(),
            Reason::FieldConflict.name(),
            Reason::GuardSkipped.name(),
            Reason::HandedOff.name(),
            Reason::HostDiffers.name(),
            Reason::HostMoved.name(),
            Reason::ObjectKept.name(),
            Reason::RecordReplaced.name(),
            Reason::SecretRotated.name(),
            Reason::StillPublic.name(),
            Reason::TokenDisabled.name(),
            Reason::TokenExpired.name(),
            Reason::TokenExpiresSoon.name(),
            Reason::WarningResolved.name(),
        ];
        let of_condition = |event: &&Versions| !others.contains(&text(event.last(), "/reason"));
        let events = facts.events().filter(about).filter(of_condition);
        let events =
            Vec::from_iter(events.map(|event| (text(event.last(), "/reason"), text(event.last(), "/type"))));
        let reasons = Vec::from_iter(events.iter().map(|(reason, _)| *reason));
        // The Warning about a missing reference follows its Normal Event, so the pair counts once.
        let pairs = BTreeSet::from_iter(&reasons)
            .into_iter()
            .filter(|reason| is_missing_reference(reason))
            .map(|reason| {
                let count = |type_| events.iter().filter(|event| **event == (*reason, type_)).count();
                count("Normal").min(count("Warning"))
            });
        let (name, count, turns) = (life.name(), reasons.len() - pairs.sum::<usize>(), turns(life));
        if count > turns {
            broken.push(format!(
                "{name} has {count} Events, and its condition turned {turns} times: {reasons:?}"
            ));
        }
    }
    broken
}

fn is_missing_reference(reason: &str) -> bool {
    ["NotFound", "NotReady", "KeyMissing", "SourceUnavailable"].iter().any(|end| reason.ends_with(end))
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
    // A warning gets one more Event when the message first has it. Only these do so while the resource is not Ready.
    let phrases =
        ["is misspelled or misplaced", "does not belong on", "shows them only once", "it expired at"];
    let warns = |pair: &&[Version]| {
        let ((_, _, before), (status, _, after)) = (ready(&pair[0].object), ready(&pair[1].object));
        let is_warning = |(at, note): (usize, &str)| {
            status == "True" && at > 0 || phrases.iter().any(|it| note.contains(it))
        };
        // A publisher's message is the first of its problems.
        pair[0].object["status"]["problems"] != pair[1].object["status"]["problems"]
            || after.split("; ").enumerate().any(|it| is_warning(it) && !before.contains(it.1))
    };
    turned.count() + life.versions.windows(2).filter(warns).count()
}
