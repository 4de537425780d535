//! Defines [`Event`], and formats the parts of Events and condition messages.

use cf_api::sanitize::one_line;
use jiff::Timestamp;
use kinds::listing::abridged;
use kinds::{Kind, Reason};

use crate::finding::Finding;
use crate::limits;

/// A Kubernetes Event.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Event {
    /// True for a `Normal` Event, false for a `Warning`.
    pub normal: bool,
    /// The condition's reason.
    pub reason: Reason,
    /// The condition's message, truncated to the size limit of an Event.
    pub note: String,
    /// What it means, if it is a Warning about a route or a published object, the state of a standby, or the end of either.
    pub finding: Option<Box<Finding>>,
}

impl Event {
    /// A Warning whose text may be untrusted.
    pub fn warning(reason: Reason, text: &str) -> Self {
        let note = shortened(&one_line(text, limits::NOTE_BYTES_MAX), limits::NOTE_BYTES_MAX);
        Self { normal: false, reason, note, finding: None }
    }
}

/// Formats a time with whole seconds, like `metav1.Time`. A fraction would be truncated when stored, so the status
/// would differ on every reconcile.
pub fn at_seconds(now: Timestamp) -> String {
    Timestamp::from_second(now.as_second()).unwrap_or(now).to_string()
}

/// Truncates text to at most `bytes` bytes, at a character boundary.
#[must_use]
pub fn shortened(text: &str, bytes: usize) -> String {
    if text.len() <= bytes {
        return text.to_owned();
    }
    let end = text.floor_char_boundary(bytes - '…'.len_utf8());
    format!("{}…", &text[..end])
}

/// Joins names for a message, shortening a long list with "and N more".
#[must_use]
pub fn listed(names: &[String]) -> String {
    abridged(names.iter(), limits::NAMES_SHOWN, ", ")
}

/// Ends a message about an object that was not found, if its kind's list is also empty for a token without the permission.
pub fn hidden_without_permission(kind: &Kind) -> String {
    if kind.routes.list_is_filtered {
        format!("; a token also sees none without {}", kind.permissions.read)
    } else {
        String::new()
    }
}

/// Precedes the permission in the message of a refused request.
pub const NEEDS_PERMISSION: &str = ", which needs the permission ";
