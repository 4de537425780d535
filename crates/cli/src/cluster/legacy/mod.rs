//! Reads facts from the messages of an operator that does not store them in typed form, which is every release up to `63c9fc5b`.
//!
//! No other module reads a message. The phrases here are those of that release, and do not follow a later rewording.
//! The exception is `NEEDS_PERMISSION`: today's operator has no typed form for it either, so that phrase must not change.

#[cfg(test)]
mod tests;

use kinds::json::as_text;
use kinds::table::GrantedOn;
use kinds::{Kind, Reason, Resource, names};
use plan::model::finding::{Finding, Impact, Remark, Scope, Step};
use plan::model::message::NEEDS_PERMISSION;
use plan::routing::model::events::{is_about_standby, resolved_note};

const RATE_LIMITED: &str = "its rate limit blocks the token until";
const SERVED_BY: &str = "\" is served by ";
const ZONE_PAUSED: &str = "the zone is paused, so requests skip Access";
const REGISTRY_UNWRITABLE: &str = "cannot write the ownership registry in zone";

fn quoted<'n>(note: &'n str, start: &str) -> Option<&'n str> {
    note.split_once(start)?.1.split('"').next()
}

fn scope(note: &str) -> Scope {
    let hosts = quoted(note, "host \"").or_else(|| quoted(note, "hosts \""));
    match (hosts, quoted(note, "zone \"")) {
        (None, None) => Scope::All,
        (Some(""), _) => Scope::host(""),
        (Some(hosts), _) => Scope::Hosts(hosts.split_whitespace().map(str::to_owned).collect()),
        (None, Some(zone)) => Scope::Zone(zone.to_owned()),
    }
}

/// Returns the finding of a Warning about a route, or of the state of a standby.
pub(crate) fn finding(reason: Reason, note: &str) -> Finding {
    let mut finding = Finding::new(reason, scope(note));
    if reason == Reason::CloudflareSyncFailed
        && let Some((_, rest)) = note.split_once("records of zone ")
    {
        finding.step = Step::DNS;
        if finding.scope == Scope::All {
            finding.scope = Scope::Zone(rest.split([' ', ':', ';']).next().unwrap_or_default().to_owned());
        }
    }
    let impact = match reason {
        _ if is_about_standby(reason) => return state_of_standby(finding, note),
        _ if finding.impact == Impact::Advice => Impact::Advice,
        _ if note.contains("is still served") || note.contains(RATE_LIMITED) => Impact::Waits,
        Reason::AccessNotReady if !note.contains(" 503") => return Finding::without_login(finding.scope),
        Reason::ZoneNotActive if note.contains("\" is paused,") => Impact::Error,
        _ if finding.impact == Impact::Unapplied && note.contains("no request arrives") => Impact::Error,
        _ => finding.impact,
    };
    Finding { impact, ..finding }
}

fn state_of_standby(finding: Finding, note: &str) -> Finding {
    let place = note.split_once(SERVED_BY).and_then(|(_, rest)| rest.split(';').next());
    match place {
        None | Some("this cluster") => finding,
        Some(place) if place.ends_with(", which is down") => {
            Finding { reason: Reason::TunnelDown, impact: Impact::Error, ..finding }
        }
        Some(_) => Finding { impact: Impact::Elsewhere, ..finding },
    }
}

/// Returns the note by which an Event without a finding ends the Warning with this one.
pub(super) fn note_that_ends(note: &str) -> String {
    resolved_note(note)
}

/// Returns the host whose standby a `WarningResolved` with this note is about, if it is about one.
pub(super) fn ended_standby(note: &str) -> Option<Scope> {
    note.contains(SERVED_BY).then(|| scope(note))
}

/// Adds the condition `Finding` to a copy of a stored resource that lacks it, if its Ready message calls for one.
pub(crate) fn with_finding(kind: &Kind, mut resource: Resource) -> Resource {
    if resource.condition_of(names::FINDING_CONDITION).is_none()
        && let Some((remark, message)) = remark(kind, &resource)
    {
        let mut condition = resource.condition().cloned().unwrap_or_default();
        condition["type"] = names::FINDING_CONDITION.into();
        condition["status"] = "True".into();
        condition["reason"] = remark.name().into();
        condition["message"] = message.into();
        if let Some(conditions) = resource.status["conditions"].as_array_mut() {
            conditions.push(condition);
        }
    }
    resource
}

fn remark<'r>(kind: &Kind, resource: &'r Resource) -> Option<(Remark, &'r str)> {
    let message = as_text(&resource.condition()?["message"]);
    if resource.ready() == Some("True") && !resource.has_reason(Reason::Paused) {
        let (_, warning) = message.split_once("; ")?;
        let phrases = [
            (ZONE_PAUSED, Remark::ZonePaused),
            (REGISTRY_UNWRITABLE, Remark::RegistryUnwritable),
            (RATE_LIMITED, Remark::RateLimited),
        ];
        let found = phrases.into_iter().find(|(phrase, _)| warning.contains(phrase));
        return Some((found.map_or(Remark::Advice, |(_, remark)| remark), warning));
    }
    let is_conflict =
        resource.has_reason(Reason::AlreadyExists) || resource.has_reason(kind.identity.conflict);
    if message.contains(RATE_LIMITED) {
        Some((Remark::RateLimited, message))
    } else {
        (is_conflict && message.starts_with("cannot ")).then_some((Remark::Collision, message))
    }
}

/// Returns the permission that a message names as missing, and where it is granted. It only shortens a command's output.
pub(crate) fn missing_permission(message: &str) -> Option<(&str, GrantedOn)> {
    let (name, rest) = message.split_once(NEEDS_PERMISSION)?.1.strip_prefix('"')?.split_once('"')?;
    let rest = rest.strip_prefix(" or \"").and_then(|alias| Some(alias.split_once('"')?.1)).unwrap_or(rest);
    let mut places = [GrantedOn::Zone, GrantedOn::Account].into_iter();
    Some((name, places.find(|on| rest.starts_with(&format!(" on the {on}")))?))
}
