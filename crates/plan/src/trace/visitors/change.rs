//! Defines what an edit changes for visitors. Its serialized form is part of the output of `kflare plan -o json`.

use serde::Serialize;

use crate::model::MemberId;
use crate::model::finding::Entry;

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

/// What an edit changes for the visitors of all hosts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VisitorsView {
    /// In the order of their effects.
    pub changes: Vec<VisitorChange>,
    /// The hosts that may have a change.
    pub unjudged: Vec<Unjudged>,
    /// Each edited policy or group, with the hosts that it protects.
    pub protected: Vec<(MemberId, Vec<String>)>,
}
