//! Defines the evidence that allows kflare to change or delete a DNS record of a route's host.

use crate::RouteKey;

/// The evidence that kflare manages a CNAME record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ownership {
    /// This ownership TXT record exists for the same host.
    Record(String),
    /// The CNAME has the comment that early versions of STRRL's ingress controller wrote.
    LegacyComment,
}

/// The tunnel that a managed CNAME points to. In both cases, deleting the CNAME cannot affect another controller's
/// traffic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CnameTarget {
    /// A tunnel that this kflare installation manages.
    Ours(String),
    /// A tunnel that Cloudflare reports as deleted.
    Deleted(String),
}

/// The reason why kflare may change or delete a DNS record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostProof {
    /// A managed CNAME that no active host needs, and that points to a managed or deleted tunnel.
    Unneeded(Ownership, CnameTarget),
    /// A managed record of an active host.
    Owned(Ownership),
    /// An ownership TXT record that names a managed tunnel.
    OwnerRecord,
    /// The record already points to a managed tunnel.
    PointsAtManagedTunnel,
    /// The registry shows that the host moves between the tunnels of two clusters of this owner.
    BetweenClusters,
    /// The record's holder in this cluster gives way to the writer that takes its host.
    Offered,
    /// This route requests adoption of the record.
    Adoption(RouteKey),
}
