//! Whether the cluster has the Gateway API.

/// Whether the kinds of Gateway API can be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GatewayApi {
    /// That is not known yet, so nothing is reconciled.
    Unknown,
    /// They cannot, and no Gateway is served.
    Off,
    /// They cannot, or Gateway API was turned off, but Gateways may be served. Rules that no other route accounts for are kept.
    Hidden,
    /// They have been listed.
    On,
}
