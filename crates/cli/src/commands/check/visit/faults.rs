//! Recognizes the answers that no visitor can get past: Cloudflare's errors about a host, and redirects into a private network.

use routing::publisher::is_public;
use trace::is_public_name;
use url::{Host, Url};

/// The ports at which Cloudflare's proxy accepts plain HTTP, and HTTPS.
const HTTP_PORTS: [u16; 7] = [80, 2052, 2082, 2086, 2095, 8080, 8880];
const HTTPS_PORTS: [u16; 6] = [443, 2053, 2083, 2087, 2096, 8443];

/// Explains a `cf-error-type` that every visitor gets. Other codes, such as 1020 for a block by the WAF or 1015 for a rate limit,
/// may concern only this visitor.
pub(super) fn host_error(code: &str) -> Option<&'static str> {
    Some(match code {
        "1000" | "1002" | "1034" => {
            "the record points at one of Cloudflare's own addresses, or at one that it may not use; give it the origin's address"
        }
        "1001" | "1016" => "the origin does not resolve",
        "1004" | "1018" | "1023" => "Cloudflare does not serve this host; check that its zone is active",
        "1014" => {
            "the record is an alias of a host in another Cloudflare account, which that account must allow"
        }
        "1019" | "1042" => "the Worker calls itself, or another Worker of its zone",
        "1027" => "the account has used up its Workers' requests for today",
        "1033" => "the tunnel has no connection",
        "1035" | "1036" | "1037" | "1040" | "1041" => "a transform rule makes the request invalid",
        "1101" => "the Worker throws an exception",
        "1102" => "the Worker exceeds its limits",
        _ => return None,
    })
}

/// Whether no stranger can follow a redirect from a proxied `host`.
pub(super) fn is_unreachable(target: &Url, host: &str) -> bool {
    let ports: &[u16] = match target.scheme() {
        "http" => &HTTP_PORTS,
        "https" => &HTTPS_PORTS,
        // It may open an app.
        _ => return false,
    };
    match target.host() {
        Some(Host::Ipv4(address)) => !is_public(address.into()),
        Some(Host::Ipv6(address)) => !is_public(address.into()),
        Some(Host::Domain(name)) if name == host => target.port().is_some_and(|port| !ports.contains(&port)),
        Some(Host::Domain(name)) => !is_public_name(name),
        None => true,
    }
}
