//! Defines [`Access`], the label of a path or a host.

use model::finding::Entry;
use serde::Serialize;

/// Whether a request must pass Access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Access {
    /// None must.
    Public,
    /// Some paths, hostnames or visitors need no login, anybody can log in, or another address serves the same without one.
    Partial,
    /// Strangers are kept out.
    Protected,
    /// Only enrolled devices reach it.
    Private,
    /// A fact is missing.
    Unknown,
}

impl Access {
    /// Its value in JSON and in the metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Public => "public",
            Self::Partial => "partial",
            Self::Protected => "protected",
            Self::Private => "private",
            Self::Unknown => "unknown",
        }
    }

    /// The label of a path with this entry, unless some visitors bypass its login.
    pub(super) const fn of(entry: Entry) -> Self {
        match entry {
            Entry::Public => Self::Public,
            Entry::Anybody => Self::Partial,
            Entry::Unknown => Self::Unknown,
            Entry::Login | Entry::Nobody => Self::Protected,
        }
    }
}
