//! Gives each notice its [`Finding`], and turns notices into Events.

use std::collections::BTreeSet;

use cf_api::sanitize::one_line;
use kinds::Reason;
use model::Event;
use model::finding::{Finding, Impact, Scope, Step};
use model::limits::NOTE_BYTES_MAX;

use super::notice::Notice;

/// Whether an Event says where a host is served and whether its standby is ready. The newest one for a host applies.
#[must_use]
pub const fn is_about_standby(reason: Reason) -> bool {
    matches!(reason, Reason::StandbyReady | Reason::StandbyNotReady)
}

/// Returns the note of the Event that ends the Warning with this note.
#[must_use]
pub fn resolved_note(note: &str) -> String {
    one_line(&format!("this no longer applies: {note}"), NOTE_BYTES_MAX)
}

/// Returns the findings of these Events as the commands see them.
pub(crate) fn annotations<'e>(events: impl IntoIterator<Item = &'e Event>) -> BTreeSet<String> {
    events.into_iter().filter_map(|event| event.finding.as_deref()).map(Finding::to_annotation).collect()
}

/// Returns the Event that ends a Warning. Its finding ends all equal ones, so it has none while one of those is `standing`.
pub(crate) fn resolved(warning: &Event, standing: &BTreeSet<String>) -> Event {
    let finding = warning.finding.clone().filter(|finding| !standing.contains(&finding.to_annotation()));
    Event { normal: true, reason: Reason::WarningResolved, note: resolved_note(&warning.note), finding }
}

impl Notice {
    /// What the notice means for the hosts of its route.
    #[must_use]
    pub fn finding(&self) -> Finding {
        let usual = |scope| Finding::new(self.reason(), scope);
        match self {
            Self::OfSource(.., finding) => (**finding).clone(),
            Self::PathConflict { host, .. }
            | Self::PathOverruled { host, .. }
            | Self::DuplicatePath { host, .. }
            | Self::CanaryIgnored { host, .. }
            | Self::HostDefaultConflict { host, .. }
            | Self::NoZone { host }
            | Self::DnsConflict { host, .. }
            | Self::DnsRefused { host, .. }
            | Self::DnsRejected { host, .. }
            | Self::HostClaimed { host, .. }
            | Self::CertificateDepth { host, .. }
            | Self::HostNotAllowed { host, .. }
            | Self::HostAddedTooLate { host, .. }
            | Self::HostFiltered { host }
            | Self::LoginUnasked { host, .. }
            | Self::NotRemoved { host, .. }
            | Self::RemovalWaits { host, .. } => usual(Scope::host(host)),
            // These reasons usually mean an outage, but the host is still served.
            Self::DnsNotChanged { host, .. } | Self::HostElsewhere { host, .. } | Self::MoveWaits(host) => {
                Finding { impact: Impact::Waits, ..usual(Scope::host(host)) }
            }
            // It is served for the other namespace.
            Self::RecordOfOtherNamespace { host, .. } => {
                Finding { impact: Impact::Advice, ..usual(Scope::host(host)) }
            }
            Self::ZoneFull { hosts, .. } => usual(Scope::Hosts(hosts.clone())),
            Self::TagsIgnored(zone) => usual(Scope::Zone(zone.clone())),
            Self::ZoneInactive(zone) => {
                let impact = if zone.is_paused { Impact::Error } else { Impact::ZonePending };
                Finding { impact, ..usual(Scope::Zone(zone.name.clone())) }
            }
            Self::SyncFailed { zone, is_rate_limited, .. } => {
                let impact = if *is_rate_limited { Impact::Waits } else { Impact::Unapplied };
                match zone {
                    Some(zone) => Finding { step: Step::DNS, impact, ..usual(Scope::Zone(zone.clone())) },
                    None => Finding { impact, ..usual(Scope::All) },
                }
            }
            Self::AccountFrozen { zone: Some(zone) } => {
                Finding { step: Step::DNS, ..usual(Scope::Zone(zone.clone())) }
            }
            Self::TunnelDeleted(_) => Finding { impact: Impact::Error, ..usual(Scope::All) },
            Self::TunnelInUse { served, .. } => {
                Finding { elsewhere: served.iter().cloned().collect(), ..usual(Scope::All) }
            }
            Self::NoTunnel(..) => Finding { awaits_reference: true, ..usual(Scope::All) },
            Self::AccountFrozen { zone: None }
            | Self::Misplaced(_)
            | Self::Invalid(_)
            | Self::LookupFailed(_)
            | Self::DefaultConflict { .. }
            | Self::ForeignRules(_)
            | Self::TunnelOfOwner { .. }
            | Self::Kept(_)
            | Self::RulesOverwritten
            | Self::AddressContested { .. }
            | Self::TunnelHeld(_)
            | Self::NotWritten(_)
            | Self::DeletionFrozen(_)
            | Self::StillPublic(_)
            | Self::Released(..)
            | Self::Rival(_)
            | Self::ConnectorUnavailable(_)
            | Self::ConfigurationNotApplied(_)
            | Self::Synced => usual(Scope::All),
        }
    }

    /// Says whether the route only waits for an object that it refers to.
    pub(crate) fn awaiting(mut self, awaits_reference: bool) -> Self {
        if let Self::OfSource(.., finding) = &mut self {
            finding.awaits_reference = awaits_reference;
        }
        self
    }

    /// Returns its Event. Only a Warning and the state of a standby have a finding.
    #[must_use]
    pub fn event(&self) -> Event {
        let (normal, reason) = (self.is_normal(), self.reason());
        let finding = (!normal || is_about_standby(reason)).then(|| Box::new(self.finding()));
        Event { normal, reason, note: one_line(&self.to_string(), NOTE_BYTES_MAX), finding }
    }
}

/// Whether a Warning says that a host answers plain HTTP. That depends on the zone, so a sync of the route does not end it.
#[must_use]
pub fn is_about_plain_http(event: &Event) -> bool {
    event.reason == Reason::TLSIgnored
        && event.finding.as_ref().is_some_and(|finding| finding.step == Step::Zone)
}

/// Whether a Warning says that a host treats a path otherwise than its annotations ask. Its route is in sync all the same, so only an
/// Event of its own ends it.
#[must_use]
pub fn is_advice_for_host(event: &Event) -> bool {
    event.reason == Reason::AnnotationNotEnforced
        && event.finding.as_ref().is_some_and(|finding| matches!(finding.scope, Scope::Hosts(_)))
}
