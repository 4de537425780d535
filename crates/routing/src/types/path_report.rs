//! Defines what became of each path of a route, for the commands that show it.

use std::fmt;

use super::backend::Unavailable;

/// The result of resolving one path of a route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PathOutcome {
    /// The path is routed to this URL.
    Leads(String),
    /// The path returns 503.
    Unavailable(Unavailable),
    /// The path returns 500.
    Failed(String),
    /// The path returns 500, because cloudflared cannot do what its rule asks for, as this text says.
    Dropped(String),
    /// The path is invalid and reaches no backend.
    Refused(String),
    /// The Service lookup failed, so the existing rule is kept.
    Unknown(String),
}

/// One path of a route and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathReport {
    /// The host as written in the manifest.
    pub host: String,
    /// The path as written in the manifest.
    pub path: String,
    /// The result of resolving the path.
    pub outcome: PathOutcome,
}

impl fmt::Display for PathOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Leads(url) => write!(f, "-> {url}"),
            Self::Unavailable(why) => write!(f, "503: {why}"),
            Self::Failed(why) => write!(f, "500: {why}"),
            Self::Dropped(_) => write!(f, "500: the rule is dropped"),
            Self::Refused(why) => write!(f, "skipped: {why}"),
            Self::Unknown(why) => write!(f, "unknown, existing rules are kept: {why}"),
        }
    }
}
