//! What a part of a plan is about. That decides its place in the output, and how the summary counts it.

use trace::Effect;

use crate::output::Tone;

/// The parts of the output, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::commands::plan) enum Section {
    Failures,
    Summary,
    DataLoss,
    Blocked,
    Hosts,
    People,
    Resources,
    Anyway,
    Notes,
    Details,
}

/// Whether an effect is on a whole host, or on some of its paths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Extent {
    Host,
    Path,
}

/// The topics, the most urgent first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    /// Why the gate fails, or why the plan is incomplete.
    Failure,
    Destroys,
    Blocked,
    /// A route that is not served as it asks. Its other paths, and its 503, are still written.
    RouteError,
    LosesMail,
    Visitors(Effect, Extent),
    /// A path loses cloudflared's check, and nothing says whether an application still covers it.
    MayOpen,
    Unjudged,
    HostChanges,
    Uncompared,
    HostStays,
    Url,
    /// This and the like are for all people at a mail domain.
    DomainLoses,
    Loses,
    DomainGains,
    Gains,
    /// Another line about people.
    Audience,
    Publishes,
    Costs,
    Deleted,
    /// This and the like count the records of a DNSPublisher.
    RecordDeleted,
    Created,
    RecordCreated,
    Changed,
    RecordChanged,
    Adopted,
    Observed,
    Retained,
    Paused,
    Warned,
    /// Another line about a resource.
    Other,
    /// A change that the manifests do not cause.
    Anyway,
    Note,
}

impl Topic {
    pub(super) const fn section(self) -> Section {
        match self {
            Self::Failure => Section::Failures,
            Self::Destroys => Section::DataLoss,
            Self::Blocked | Self::RouteError => Section::Blocked,
            Self::Visitors(..)
            | Self::LosesMail
            | Self::MayOpen
            | Self::Unjudged
            | Self::HostChanges
            | Self::Uncompared
            | Self::HostStays
            | Self::Url => Section::Hosts,
            Self::DomainLoses | Self::Loses | Self::DomainGains | Self::Gains | Self::Audience => {
                Section::People
            }
            Self::Anyway => Section::Anyway,
            Self::Note => Section::Notes,
            _ => Section::Resources,
        }
    }

    /// The signs are those of a diff, which a pull request colours.
    pub(super) const fn sign(self) -> (char, Tone) {
        match self {
            Self::Visitors(Effect::Down | Effect::Public | Effect::NewPublic, _)
            | Self::Failure
            | Self::LosesMail
            | Self::MayOpen
            | Self::Publishes => ('!', Tone::Bad),
            Self::Visitors(Effect::AdmitsMore | Effect::OtherNamespace, _)
            | Self::Blocked
            | Self::RouteError
            | Self::Costs => ('!', Tone::Unsure),
            Self::Visitors(Effect::GetsLogin, _)
            | Self::HostChanges
            | Self::Changed
            | Self::RecordChanged => ('~', Tone::Unsure),
            Self::Visitors(Effect::Withdrawn, _)
            | Self::Destroys
            | Self::Deleted
            | Self::RecordDeleted
            | Self::DomainLoses
            | Self::Loses => ('-', Tone::Bad),
            Self::Visitors(Effect::New, _)
            | Self::Created
            | Self::RecordCreated
            | Self::DomainGains
            | Self::Gains => ('+', Tone::Good),
            Self::Unjudged | Self::Uncompared => ('?', Tone::Unsure),
            Self::Adopted => ('=', Tone::Good),
            Self::Paused => ('|', Tone::Faint),
            _ => (' ', Tone::Faint),
        }
    }

    /// Says how many have the topic, unless the summary leaves it out.
    pub(super) fn counted(self, count: usize) -> Option<String> {
        let (noun, before, of_one, of_many) = match self {
            Self::Visitors(effect, extent) => {
                let noun = if extent == Extent::Host { "host" } else { "path" };
                match effect {
                    Effect::New => (noun, "new ", "", ""),
                    Effect::NewPublic => (noun, "new public ", "", ""),
                    _ => (noun, "", verbs(effect).0, verbs(effect).1),
                }
            }
            Self::Destroys => ("change", "", "destroys data", "destroy data"),
            Self::Blocked => ("resource", "", "is blocked", "are blocked"),
            Self::RouteError => ("route", "", "has an error", "have an error"),
            Self::LosesMail => ("name", "", "gets no more mail", "get no more mail"),
            Self::MayOpen => ("path", "", "may become public", "may become public"),
            Self::Unjudged => ("host", "", "cannot be judged", "cannot be judged"),
            Self::HostChanges => ("host", "", "changes", "change"),
            Self::Uncompared => ("host", "", "is not compared", "are not compared"),
            Self::HostStays => ("host", "", "stays without a manifest", "stay without a manifest"),
            Self::DomainLoses => ("mail domain", "", "loses access", "lose access"),
            Self::DomainGains => ("mail domain", "", "gains access", "gain access"),
            Self::Loses => ("user", "", "loses access", "lose access"),
            Self::Gains => ("user", "", "gains access", "gain access"),
            Self::Publishes => ("change", "", "exposes something private", "expose something private"),
            Self::Costs => ("change", "", "costs money", "cost money"),
            Self::Deleted => ("resource", "", "to delete", "to delete"),
            Self::Created => ("resource", "", "to create", "to create"),
            Self::Changed => ("resource", "", "to change", "to change"),
            Self::RecordDeleted => ("record", "", "to delete", "to delete"),
            Self::RecordCreated => ("record", "", "to create", "to create"),
            Self::RecordChanged => ("record", "", "to change", "to change"),
            Self::Adopted => ("resource", "", "to adopt", "to adopt"),
            Self::Observed => ("resource", "", "to observe", "to observe"),
            Self::Retained => ("resource", "", "to retain", "to retain"),
            Self::Paused => ("resource", "", "is paused", "are paused"),
            Self::Warned => ("route", "", "gets an Event", "get an Event"),
            Self::Anyway => ("change", "", "that is due anyway", "that are due anyway"),
            Self::Failure | Self::Url | Self::Audience | Self::Other | Self::Note => return None,
        };
        let after = if count == 1 { of_one } else { of_many };
        Some(format!("{} {after}", number(count, &format!("{before}{noun}"))).trim_end().to_owned())
    }
}

/// What one host does, and what several do.
pub(super) const fn verbs(effect: Effect) -> (&'static str, &'static str) {
    match effect {
        Effect::Down => ("goes down", "go down"),
        Effect::Public => ("becomes public", "become public"),
        Effect::NewPublic => ("is new and public", "are new and public"),
        Effect::AdmitsMore => ("admits more people", "admit more people"),
        Effect::OtherNamespace => ("reaches another namespace", "reach another namespace"),
        Effect::GetsLogin => ("gets a login", "get a login"),
        Effect::Withdrawn => ("is withdrawn", "are withdrawn"),
        Effect::New => ("is new, behind a login", "are new, behind a login"),
    }
}

pub(super) fn number(count: usize, noun: &str) -> String {
    let end = match (count, noun.ends_with("ch")) {
        (1, _) => "",
        (_, true) => "es",
        (_, false) => "s",
    };
    format!("{count} {noun}{end}")
}
