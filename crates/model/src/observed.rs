//! The results of reading Kubernetes and Cloudflare. A failed read has a variant of its own, so that it is never taken for "absent".

use cf_api::error::{ApiError, TransportFailure};
use jiff::Timestamp;

/// The result of looking up a Kubernetes object. An object that could not be read is never treated as missing.
#[derive(Clone, Debug, PartialEq, Default)]
pub enum Lookup<T> {
    /// The object exists.
    Found(T),
    /// The API server, or a synced cache, reports that the object does not exist.
    Missing,
    /// The object has not been looked up yet.
    #[default]
    Unread,
    /// The lookup failed with this error message.
    Unknown(String),
}

impl<T> Lookup<T> {
    /// Returns the value if it was found.
    pub const fn found(&self) -> Option<&T> {
        match self {
            Self::Found(value) => Some(value),
            _ => None,
        }
    }

    /// Applies `change` to a found value and leaves the other variants unchanged.
    pub fn map<U>(self, change: impl FnOnce(T) -> U) -> Lookup<U> {
        match self {
            Self::Found(value) => Lookup::Found(change(value)),
            Self::Missing => Lookup::Missing,
            Self::Unread => Lookup::Unread,
            Self::Unknown(why) => Lookup::Unknown(why),
        }
    }
}

/// The observed state of a Cloudflare object. An object that could not be read is never treated as absent.
#[derive(Clone, Debug, PartialEq, Default)]
pub enum Observed<T> {
    /// The object has not been read yet.
    #[default]
    Unread,
    /// The value from a read that started at this time, or from a write response received at this time.
    Seen(T, Timestamp),
    /// A read that started at this time confirmed that the object does not exist.
    Absent(Timestamp),
    /// The read failed.
    Failed(ReadFault),
}

impl<T> Observed<T> {
    /// Returns the value if it was observed.
    pub const fn seen(&self) -> Option<&T> {
        match self {
            Self::Seen(value, _) => Some(value),
            _ => None,
        }
    }
}

/// The reason why a read failed.
#[derive(Clone, Debug, PartialEq)]
pub enum ReadFault {
    /// Cloudflare responded with an error.
    Api(ApiError),
    /// No response arrived.
    Cause(TransportFailure),
}
