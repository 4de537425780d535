//! Writes and reads back the parts of a route's Events that the commands depend on.
//!
//! An Event has no field for its host, and does not say when it stops applying, so its note carries both.

use cf_api::sanitize::one_line;
use kinds::Reason;
use kinds::hooks::domain_name::is_below;

use crate::Event;
use crate::limits::NOTE_BYTES_MAX;

/// Names a zone's records in the message of a failed request.
pub(crate) const RECORDS_OF_ZONE: &str = "records of zone";

/// Whether a failure is that of a zone's DNS records, rather than of a tunnel's rules.
#[must_use]
pub fn is_about_records(note: &str) -> bool {
    note.contains(RECORDS_OF_ZONE)
}

fn quoted<'n>(note: &'n str, start: &str) -> Option<&'n str> {
    note.split_once(start)?.1.split('"').next()
}

/// Returns the host that a note is about, if it names one. Several are separated by spaces.
#[must_use]
pub fn host_of(note: &str) -> Option<&str> {
    quoted(note, "host \"").or_else(|| quoted(note, "hosts \""))
}

/// Returns the hosts that a note names.
pub fn hosts_of(note: &str) -> impl Iterator<Item = &str> {
    host_of(note).unwrap_or_default().split_whitespace()
}

/// Whether a note is about this host, about its zone, or about no particular host.
#[must_use]
pub fn concerns(note: &str, host: &str) -> bool {
    match (host_of(note), quoted(note, "zone \"")) {
        (Some(named), _) => named.is_empty() || hosts_of(note).any(|it| it == host),
        (None, Some(zone)) => is_below(host, zone),
        (None, None) => true,
    }
}

/// Whether an Event says where a host is served and whether its standby is ready. The newest one for a host applies.
#[must_use]
pub const fn is_about_standby(reason: Reason) -> bool {
    matches!(reason, Reason::StandbyReady | Reason::StandbyNotReady)
}

/// Begins the text of such an Event, after its host.
pub(crate) const SERVED_BY: &str = "is served by";

/// Whether a note is that of such an Event, or ends one.
#[must_use]
pub fn is_state_of_standby(note: &str) -> bool {
    note.contains(&format!("\" {SERVED_BY} "))
}

/// Returns the Event that ends the Warning with this note.
#[must_use]
pub fn resolved(note: &str) -> Event {
    let note = one_line(&format!("this no longer applies: {note}"), NOTE_BYTES_MAX);
    Event { normal: true, reason: Reason::WarningResolved, note }
}

/// A Warning replaces an older one with the same subject, which then needs no Event to end it.
pub(crate) fn subject(warning: &Event) -> (Reason, Option<&str>) {
    (warning.reason, host_of(&warning.note))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::routing::model::notice::Notice;

    #[test]
    fn a_notice_concerns_only_the_host_or_zone_that_it_names() {
        let (kind, host, why) = ("Ingress", || "a.example.com".to_owned(), || "no".to_owned());
        for notice in [
            Notice::NoZone { host: host() },
            Notice::DnsConflict { kind, host: host(), why: why() },
            Notice::DnsRefused { host: host(), why: why() },
            Notice::DnsRejected { host: host(), why: why() },
            Notice::DnsNotChanged { host: host(), why: why() },
            Notice::ZoneFull {
                hosts: vec!["c.example.net".into(), host()],
                zone: "example.net".into(),
                limit: 200,
            },
            Notice::HostClaimed { kind, host: host() },
            Notice::CertificateDepth { host: host(), zone: "example.net".to_owned() },
            Notice::NotRemoved { host: host(), why: why() },
            Notice::MoveWaits(host()),
            Notice::TagsIgnored("example.com".to_owned()),
        ] {
            let note = notice.to_string();
            assert!(concerns(&note, &host()) && !concerns(&note, "b.example.net"), "{note}");
        }
        assert!(concerns(&Notice::RulesOverwritten.to_string(), &host()));
    }
}
