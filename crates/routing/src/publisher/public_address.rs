//! Checks the answer of a service that tells the cluster's public address.

use std::net::IpAddr;

use ipnet::IpNet;
use model::dns::publisher_filters::type_of;

/// Cloudflare's published ranges, with those of WARP and of its resolver. Its trace has at times answered with one of them.
const CLOUDFLARE: &str = "1.0.0.0/24 1.1.1.0/24 103.21.244.0/22 103.22.200.0/22 103.31.4.0/22 104.16.0.0/12 \
    108.162.192.0/18 131.0.72.0/22 141.101.64.0/18 162.158.0.0/15 172.64.0.0/13 173.245.48.0/20 188.114.96.0/20 \
    190.93.240.0/20 197.234.240.0/22 198.41.128.0/17 2400:cb00::/32 2405:8100::/32 2405:b500::/32 2606:4700::/32 \
    2803:f800::/32 2a06:98c0::/29 2a09:bac0::/29 2c0f:f248::/32";

fn is_of_cloudflare(address: IpAddr) -> bool {
    CLOUDFLARE.split(' ').any(|range| range.parse::<IpNet>().is_ok_and(|range| range.contains(&address)))
}

/// Reads the answer of a lookup service: an address alone, or in a line `ip=ADDRESS` as in Cloudflare's trace.
/// Fails unless it is a public address for this record type.
pub fn public_address(answer: &str, record_type: &str) -> Result<String, String> {
    let text = answer.lines().find_map(|line| line.strip_prefix("ip=")).unwrap_or(answer).trim();
    let address: IpAddr = text.parse().map_err(|_| "its answer is not an IP address".to_owned())?;
    if !is_public(address) {
        Err(format!("it answers {address}, which is not a public address"))
    } else if is_of_cloudflare(address) {
        Err(format!("it answers {address}, which belongs to Cloudflare"))
    } else if answer.lines().any(|line| matches!(line.trim(), "warp=on" | "warp=plus")) {
        Err(format!("it answers {address}, but the request went through WARP"))
    } else if type_of(text) != record_type {
        Err(format!("it answers {address}, which does not fit type {record_type}"))
    } else {
        Ok(address.to_string())
    }
}

/// Whether the internet routes an address.
#[must_use]
pub fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(v4) => {
            // This network, loopback, multicast and above, and carrier-grade NAT.
            let is_special = matches!(v4.octets(), [0 | 127 | 224.., ..] | [100, 64..128, ..]);
            !(v4.is_private() || v4.is_link_local() || is_special)
        }
        // Only 2000::/3 is routed globally.
        IpAddr::V6(v6) => v6.segments()[0] >> 13 == 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_public_address_of_the_right_family_is_followed() {
        assert_eq!(public_address("203.0.113.7\n", "A").unwrap(), "203.0.113.7");
        assert_eq!(public_address("fl=1\nip=2001:DB8:0::1\nts=2\n", "AAAA").unwrap(), "2001:db8::1");
        for answer in
            ["10.0.0.1", "100.64.0.1", "127.0.0.1", "169.254.0.1", "0.0.0.0", "2001:db8::1", "<html>", ""]
        {
            assert!(public_address(answer, "A").is_err(), "{answer}");
        }
        for answer in ["fd00::1", "fe80::1", "::1", "::ffff:10.0.0.1", "203.0.113.7"] {
            assert!(public_address(answer, "AAAA").is_err(), "{answer}");
        }
    }

    #[test]
    fn an_address_of_cloudflare_or_warp_is_refused() {
        assert!(CLOUDFLARE.split(' ').all(|range| range.parse::<IpNet>().is_ok()));
        for (answer, record_type) in [
            ("fl=1\nip=104.18.0.0\nwarp=off\n", "A"),
            ("104.28.200.1", "A"),
            ("ip=203.0.113.7\nwarp=on\n", "A"),
            ("2606:4700::1", "AAAA"),
            ("2a09:bac1:1::1", "AAAA"),
        ] {
            assert!(public_address(answer, record_type).is_err(), "{answer}");
        }
    }
}
