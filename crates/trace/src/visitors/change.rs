//! Defines what an edit changes for visitors. Its serialized form is part of the output of `kflare plan -o json`.

use std::sync::Arc;
use std::time::Duration;

use kinds::Key;
use model::MemberId;
use model::finding::Entry;
use serde::Serialize;

/// The message of a change whose login has nothing unusual.
pub const NAMED_USERS: &str = "only the users that its policies name can log in";

/// What happens to a host, the most harmful first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Effect {
    /// Its visitors get an error, although a manifest asks for it.
    Down,
    /// It needs no login any more.
    Public,
    /// It was unreachable, and strangers will get in.
    NewPublic,
    /// It still has a login, but more people pass it.
    AdmitsMore,
    /// Its visitors reach a Service in another namespace than before.
    OtherNamespace,
    /// It was public, and gets a login.
    GetsLogin,
    /// It is no longer served, because no manifest asks for it or one denies everyone.
    Withdrawn,
    /// It was unreachable, and will be served behind a login.
    New,
}

/// What an edit changes for the visitors of a host.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct VisitorChange {
    /// What happens.
    pub effect: Effect,
    /// The hostname.
    pub host: String,
    /// The path, unless all have the same change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// Who may enter now.
    pub entry_before: Entry,
    /// Who may enter afterwards.
    pub entry_after: Entry,
    /// The cause, for people.
    pub message: String,
    /// The host at which the route or the site of a newly public one had a login.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former_host: Option<String>,
    /// The route, record or custom domain that serves it afterwards.
    #[serde(skip)]
    pub server: Option<MemberId>,
    /// The paths that have the change, each with everything below it. One that ends in `*` stands for all that start like it.
    #[serde(skip)]
    pub paths: Vec<String>,
    /// Whether a manifest asks for the host afterwards.
    #[serde(skip)]
    pub is_listed: bool,
    /// Whether it is about the name's mail, and not about its visitors.
    #[serde(skip)]
    pub is_mail: bool,
}

impl VisitorChange {
    /// The change for a name that loses its last MX record.
    pub(super) fn of_mail(name: &str) -> Self {
        Self {
            effect: Effect::Withdrawn,
            host: name.to_owned(),
            path: None,
            entry_before: Entry::Public,
            entry_after: Entry::Public,
            message: "it loses its last mail server (MX), so its mail no longer arrives".to_owned(),
            former_host: None,
            server: None,
            paths: vec!["/".to_owned()],
            is_listed: false,
            is_mail: true,
        }
    }

    /// What tells it from the other changes of a view.
    #[must_use]
    pub fn key(&self) -> (Effect, &str, &[String], bool) {
        (self.effect, &self.host, &self.paths, self.is_mail)
    }
}

/// What is not known about a host after an edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Question {
    /// Whether it is still served.
    Served,
    /// Who may enter.
    Entry,
}

/// A host whose way changes, with a result that is not known.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Unjudged {
    /// What is not known.
    pub question: Question,
    /// The hostname.
    pub host: String,
    /// The cause, for people.
    pub message: String,
}

/// Whether an edit admits a person at fewer hosts or by fewer rules, or at more.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Direction {
    /// At fewer. They may gain other hosts at the same time.
    #[default]
    Removed,
    /// At more.
    Added,
}

/// What an edit changes for a person. Each list has hosts behind a login, with a path if that differs from the rest of its host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PersonChange {
    /// A mail address, or `@` and a domain for the people at it whom no rule names.
    pub address: String,
    /// Whether they are added or removed.
    pub direction: Direction,
    /// They are no longer admitted there.
    pub loses: Vec<Arc<str>>,
    /// They are newly admitted there.
    pub gains: Vec<Arc<str>>,
    /// The same, but it depends on more than their address.
    pub may_gain: Vec<Arc<str>>,
    /// They are still admitted there.
    pub keeps: Vec<Arc<str>>,
    /// The same, but it depends on more than their address, or on something that was not read.
    pub may_keep: Vec<Arc<str>>,
    /// Whether they lose a host that is still served, so that an open session goes on working.
    pub may_have_session: bool,
    /// How long such a session can last, if that is known.
    pub longest_session: Option<Duration>,
}

impl PersonChange {
    /// Whether they lose or gain a host, or may gain one.
    #[must_use]
    pub const fn has_effect(&self) -> bool {
        !(self.loses.is_empty() && self.gains.is_empty() && self.may_gain.is_empty())
    }
}

/// A change of the Service that the visitors of a host reach.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BackendChange {
    /// The controller behind the tunnel passes a path to another Service.
    Replaced {
        /// The hostname.
        host: String,
        /// The path.
        path: String,
        /// Its Service now.
        old: Key,
        /// Its Service afterwards.
        new: Key,
    },
    /// Strangers come to reach a Service that another path keeps behind a login.
    Shared {
        /// The hostname at which they reach it.
        host: String,
        /// The Service.
        service: Key,
        /// The host and path that have the login.
        protected: String,
    },
}

/// What an edit changes for the visitors of all hosts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VisitorsView {
    /// In the order of their effects.
    pub changes: Vec<VisitorChange>,
    /// The hosts that may have a change.
    pub unjudged: Vec<Unjudged>,
    /// Those who are removed, and then those who are added.
    pub people: Vec<PersonChange>,
    /// Each edited policy or group, with the hosts that it protects.
    pub protected: Vec<(MemberId, Vec<String>)>,
    /// The hosts that lose their last manifest, and stay as they are.
    pub retained: Vec<String>,
    /// The changes of Services that need a line of their own.
    pub backends: Vec<BackendChange>,
}
