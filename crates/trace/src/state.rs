//! The state of one link on the way of a request.

use std::fmt::Display;

use kinds::Reason;
use serde::Serialize;

/// The mark of a link or a host, in ascending order of severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum State {
    /// The cluster has no information, as about a server outside it.
    Unchecked,
    /// It works.
    Ok,
    /// It works, but changes wait or there is advice.
    Warning,
    /// A read failed.
    Unknown,
    /// Visitors get an error, or a resource has failed.
    Broken,
}

impl State {
    /// Adds the cause and its fix.
    pub fn because(self, message: impl Display) -> Health {
        Health { state: self, message: message.to_string(), outage: None }
    }
}

/// A state, with its cause and fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Health {
    /// The mark.
    pub state: State,
    /// The cause and its fix, for people.
    pub message: String,
    /// The reason, if visitors get an error. An application that was never created is broken, but stops no visitor.
    #[serde(skip)]
    pub(crate) outage: Option<Reason>,
}

impl Health {
    /// It works, and there is nothing to say.
    pub const OK: Self = Self { state: State::Ok, message: String::new(), outage: None };

    pub(crate) const UNCHECKED: Self = Self { state: State::Unchecked, message: String::new(), outage: None };

    /// Visitors get an error.
    pub(crate) fn down(reason: Reason, message: impl Display) -> Self {
        Self { outage: Some(reason), ..State::Broken.because(message) }
    }

    /// Returns the first of the most severe.
    #[must_use]
    pub fn or_worse(self, others: impl IntoIterator<Item = Self>) -> Self {
        let severity = |health: &Self| (health.state, health.outage.is_some());
        others
            .into_iter()
            .fold(self, |worst, next| if severity(&next) > severity(&worst) { next } else { worst })
    }

    /// Turns a failure that reaches no visitor into a warning, after `prefix`.
    #[must_use]
    pub fn at_most_warning(self, prefix: &str) -> Self {
        if self.state == State::Broken {
            State::Warning.because(format!("{prefix}{}", self.message))
        } else {
            self
        }
    }
}
