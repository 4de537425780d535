//! What tells one route from another, and which of two is older.

use jiff::Timestamp;
use model::RouteKey;

/// Identifies a route. Sorts in the order in which routes win a conflict: oldest first, and canaries last.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RouteIdentity {
    /// Whether the route is annotated as a canary.
    pub is_canary: bool,
    /// The creation time of the route.
    pub created: Timestamp,
    /// The kind, namespace and name.
    pub key: RouteKey,
}
