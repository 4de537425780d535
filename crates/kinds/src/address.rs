//! Tells private IP addresses from public ones.

use std::net::IpAddr;

/// Whether only a private network can reach an address.
#[must_use]
pub fn is_private(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(it) => {
            // 100.64.0.0/10 is the shared address space (RFC 6598), which VPNs and some clusters use.
            let is_shared = matches!(it.octets(), [100, 64..=127, ..]);
            it.is_private() || it.is_loopback() || it.is_link_local() || it.is_unspecified() || is_shared
        }
        IpAddr::V6(it) => {
            it.is_unique_local() || it.is_loopback() || it.is_unicast_link_local() || it.is_unspecified()
        }
    }
}

/// Whether a text is a private address.
#[must_use]
pub fn is_private_text(text: &str) -> bool {
    text.parse().is_ok_and(is_private)
}
