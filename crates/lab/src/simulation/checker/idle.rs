//! Checks that the operator makes no writes once it has converged. Retries and error reports for resources that keep
//! failing are exempt.

use std::collections::BTreeSet;

use harness::checker::disturbances::Disturbances;
use harness::checker::excuses::Excuse;
use harness::checker::history::named_ids;
use harness::checker::object::{annotation, is_going, ready, text};
use harness::world::World;
use jiff::Timestamp;
use kinds::names;
use sandbox::cloudflare::{Change, OUT_OF_BAND};
use sandbox::kubernetes::{Author, Version};
use sandbox::request_log::Line;
use serde_json::Value;

use super::oracle::{Model, QUOTA_MESSAGE, SettingsModel};

/// A time in which nothing may be written, from its beginning.
#[derive(Debug)]
pub(in crate::simulation) struct IdleCheck {
    since: Timestamp,
    excused: Excused,
}

/// Objects that fail for good or are refused: it is tried from time to time whether that is still so.
#[derive(Clone, Debug, Default)]
pub(super) struct Excused {
    /// Their uids.
    pub(super) uids: BTreeSet<String>,
    /// What those name at Cloudflare whose delete is refused.
    pub(super) refused: BTreeSet<String>,
    /// One of them cannot be made, or made again, before something else is there: Cloudflare takes a DS only beside its NS.
    pub(super) awaits: bool,
    /// Parts of the paths at which a write is retried until the Worker, storage or zone that it names exists, or until its
    /// phase has room.
    pub(super) retried: BTreeSet<&'static str>,
    /// A creating annotation expires by the operator's clock, so a wrong one can delay its removal.
    pub(super) has_wrong_clock: bool,
}

/// What was written in that time.
#[derive(Debug, Default)]
pub(super) struct Written {
    /// Everything in Kubernetes, older versions included.
    pub(super) versions: Vec<Version>,
    pub(super) changes: Vec<Change>,
    /// The requests to Cloudflare.
    pub(super) requests: Vec<Line>,
}

impl IdleCheck {
    /// Begins now.
    pub(in crate::simulation) fn begin(world: &World) -> Self {
        let since = world.clock.now();
        let is_creating = world.resources().iter().any(|(_, it)| !annotation(it, names::CREATING).is_empty());
        let has_wrong_clock =
            is_creating && Disturbances::of(world).clock_was_wrong(Timestamp::UNIX_EPOCH, since);
        let mut excused = Excused { has_wrong_clock, ..Excused::default() };
        excused.add(world);
        Self { since, excused }
    }

    /// True when something may be written at all.
    pub(in crate::simulation) fn is_excused(&self) -> bool {
        !self.excused.uids.is_empty() || self.excused.has_wrong_clock
    }

    /// What was written and should not have been.
    pub(in crate::simulation) fn broken(&self, world: &World) -> Vec<String> {
        let mut excused = self.excused.clone();
        excused.add(world);
        let written = Written {
            versions: world.kubernetes.history_of(|kind| kind != "Lease"),
            changes: world.cloudflare.history(),
            requests: world.cloudflare.log().lines(),
        };
        noise(&written, self.since, &excused)
    }
}

impl Excused {
    /// Adds the resources that are currently failing. kflare retries them, and updates an annotation before and after
    /// each attempt.
    pub(super) fn add(&mut self, world: &World) {
        for (kind, object) in world.resources() {
            let (_, reason, message) = ready(&object);
            let lacks_room = reason == "TerminalError" && message.contains(QUOTA_MESSAGE);
            let is_refused = is_going(&object) && ["TerminalError", "APIError"].contains(&reason)
                || super::is_undeletable(world, &object);
            // The route that is in the way may be on any tunnel of the account.
            self.retried
                .extend((reason == "RouteConflict" && kind.starts_with("Tunnel")).then_some("/routes"));
            let is_retried = ["APIError", "WorkerNotFound", "ApplicationRejected", "AddressNotVerified"].contains(&reason)
                // No read shows which other bucket or project has a hostname.
                || ["R2CustomDomain", "PagesDomain"].contains(&kind) && reason == "HostnameConflict"
                || kind.starts_with("Tunnel") && reason == "RouteConflict"
                // The reason is that of the deletion that waits.
                || is_going(&object) && message.contains("the last edit is not applied");
            // The other settings are still checked for drift, and each check retries the refused one.
            let settings = SettingsModel::of_kind(kind)
                .filter(|_| ["TerminalError", "AddressNotVerified"].contains(&reason));
            self.retried.extend(settings.map(|model| model.path));
            if settings.is_some() || is_refused || lacks_room || is_retried {
                self.uids.insert(text(&object, "/metadata/uid").to_owned());
            }
            self.awaits |= reason == "APIError" && text(&object, "/spec/type") == "DS";
            self.retried.extend(Model::of_kind(kind).filter(|_| is_retried).map(|model| model.path));
            self.retried.extend(lacks_room.then_some("/rulesets"));
            if is_refused {
                self.refused.extend(named_ids(kind, &object).into_iter().map(str::to_owned));
            }
        }
    }

    /// True for what says that something failed, and nothing else.
    fn allows(&self, version: &Version, before: Option<&Version>) -> bool {
        let object = &version.object;
        if version.kind == "Event" {
            return Excuse::Retry.covers(self.uids.contains(text(object, "/regarding/uid")));
        }
        let is_note = before.is_some_and(|before| without_notes(object) == without_notes(&before.object));
        let is_creating = |it: &Version| !annotation(&it.object, names::CREATING).is_empty();
        let ends_create = before.is_some_and(is_creating) && !is_creating(version);
        is_note
            && (Excuse::Retry.covers(self.uids.contains(text(object, "/metadata/uid")))
                || Excuse::WrongClock.covers(self.has_wrong_clock && ends_create))
    }

    /// Returns true for a rejected retry of a delete, or of a create that depends on another object. Retrying is the
    /// only way to find out whether Cloudflare still rejects it, and a rejected request changes nothing.
    fn is_refused(&self, line: &Line) -> bool {
        let last = line.path.rsplit('/').next().unwrap_or_default();
        let is_expected = match line.method.as_str() {
            "DELETE" => self.refused.contains(last),
            "POST" if last == "dns_records" => self.awaits,
            _ => self.retried.iter().any(|part| line.path.contains(part)),
        };
        Excuse::Retry.covers(line.status >= 400 && is_expected)
    }
}

/// What was written since then beyond what is excused.
pub(super) fn noise(written: &Written, since: Timestamp, excused: &Excused) -> Vec<String> {
    let mut broken = Vec::new();
    for (at, version) in written.versions.iter().enumerate() {
        if version.at <= since || version.author == Author::Scene {
            continue;
        }
        let uid = |version: &Version| text(&version.object, "/metadata/uid").to_owned();
        let before = written.versions[..at].iter().rev().find(|before| uid(before) == uid(version));
        if !excused.allows(version, before) {
            let name = text(&version.object, "/metadata/name");
            let about = text(&version.object, "/regarding/name");
            broken.push(format!("{} {name} {about} is written at {}", version.kind, version.at));
        }
    }
    let changes = written.changes.iter().filter(|change| change.at > since && change.who != OUT_OF_BAND);
    broken.extend(changes.map(|change| format!("{} changes at Cloudflare at {}", change.id, change.at)));
    let is_write = |line: &&Line| line.at > since && line.is_write();
    let sent = written.requests.iter().filter(is_write).filter(|line| !excused.is_refused(line));
    broken.extend(
        sent.map(|line| format!("{} {} is sent at {}: {}", line.method, line.path, line.at, line.status)),
    );
    broken
}

/// An object without its status, the marks of what is under way, and what every write changes.
fn without_notes(object: &Value) -> Value {
    let mut object = object.clone();
    if let Some(whole) = object.as_object_mut() {
        whole.remove("status");
    }
    if let Some(metadata) = object["metadata"].as_object_mut() {
        for field in ["resourceVersion", "managedFields"] {
            metadata.remove(field);
        }
        if let Some(annotations) = metadata.get_mut("annotations").and_then(Value::as_object_mut) {
            annotations.remove(names::DELETING);
            annotations.remove(names::CREATING);
        }
        metadata.retain(|name, value| {
            name != "annotations" || value.as_object().is_some_and(|all| !all.is_empty())
        });
    }
    object
}
