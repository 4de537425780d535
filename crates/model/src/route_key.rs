//! Identifies the object that a tunnel rule or a host's DNS records exist for.

use std::fmt;

use arcstr::ArcStr;
use kinds::Key;

use crate::unit::MemberId;

/// The kind, namespace and name of an object that declares hosts. Objects of different kinds can share a name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RouteKey {
    /// The object's namespace.
    pub namespace: ArcStr,
    /// The object's name.
    pub name: ArcStr,
    /// The object's kind.
    pub kind: &'static str,
}

impl RouteKey {
    /// The namespace and name.
    #[must_use]
    pub fn key(&self) -> Key {
        Key::new(&self.namespace, &self.name)
    }

    /// The object as the subject of a log line or an Event.
    #[must_use]
    pub fn member(&self) -> MemberId {
        MemberId { kind: self.kind, key: self.key() }
    }
}

/// Shows the namespace and name.
impl fmt::Display for RouteKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.key().fmt(f)
    }
}
