//! Validates the `service` of a tunnel rule: either an origin URL or one of cloudflared's built-in services.

use std::net::IpAddr;

use super::address::Address;
use super::validation::Cause;

/// Prefix of the built-in service that returns a fixed HTTP status.
const STATUS: &str = "http_status:";
/// Prefixes of Unix socket services. cloudflared accepts any path.
const SOCKETS: [&str; 2] = ["unix:", "unix+tls:"];
/// The two names of cloudflared's built-in test page.
const HELLO_WORLD: [&str; 2] = ["hello_world", "hello-world"];
const SOCKS_PROXY: &str = "socks-proxy";
const BASTION: &str = "bastion";
/// Schemes that cloudflared proxies as HTTP. It forwards all others as raw streams.
const WEB: [&str; 4] = ["http", "https", "ws", "wss"];

/// The category of a service, which determines the settings that are validated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Service {
    /// An HTTP origin. cloudflared reads the `caPool` file when it starts the service.
    Web,
    /// A raw byte stream.
    Stream,
    /// A SOCKS proxy, restricted by `ipRules`.
    Socks,
    /// A fixed HTTP status.
    Status,
}

impl Service {
    /// Parses a rule's service. With `bastion` (`originRequest.bastionMode`), the URL is not validated.
    pub(super) fn parse(text: &str, bastion: bool) -> Result<Self, Cause> {
        if SOCKETS.iter().any(|prefix| text.starts_with(prefix)) || HELLO_WORLD.contains(&text) {
            return Ok(Self::Web);
        }
        if let Some(code) = fixed_status(text) {
            return if is_status(code) { Ok(Self::Status) } else { Err(Cause::Status) };
        }
        if text == SOCKS_PROXY {
            return Ok(Self::Socks);
        }
        if text == BASTION || bastion {
            return Ok(Self::Stream);
        }
        let address = Address::parse(text).map_err(Cause::Address)?;
        if address.scheme.is_empty() || address.hostname().is_empty() {
            return Err(Cause::AddressIncomplete);
        }
        if !address.path.is_empty() {
            return Err(Cause::AddressWithPath);
        }
        Ok(if WEB.contains(&address.scheme.as_str()) { Self::Web } else { Self::Stream })
    }
}

/// Validates a rule's service, assuming that `originRequest.bastionMode` is off.
///
/// # Errors
/// Fails if cloudflared would reject the service.
pub fn check_service(service: &str) -> Result<(), Cause> {
    Service::parse(service, false).map(|_| ())
}

/// Returns the status with which cloudflared answers by itself for this service, if it does.
#[must_use]
pub fn fixed_status(service: &str) -> Option<&str> {
    service.strip_prefix(STATUS)
}

/// Returns the [`fixed_status`] if it is an error.
#[must_use]
pub fn error_status(service: &str) -> Option<&str> {
    fixed_status(service).filter(|status| status.starts_with(['4', '5']))
}

/// Whether a rule with this service passes requests on.
#[must_use]
pub fn forwards(service: &str) -> bool {
    fixed_status(service).is_none()
}

/// Whether the service is local to cloudflared: a Unix socket, `localhost`, or a loopback or unspecified address.
#[must_use]
pub fn is_beside_connector(service: &str) -> bool {
    if SOCKETS.iter().any(|prefix| service.starts_with(prefix)) {
        return true;
    }
    let Ok(address) = Address::parse(service) else { return false };
    let host = String::from_utf8_lossy(address.hostname()).into_owned();
    let address: Option<IpAddr> = host.parse().ok();
    host.eq_ignore_ascii_case("localhost")
        || address.is_some_and(|address| address.is_loopback() || address.is_unspecified())
}

/// A number with or without a sign, as Go's `strconv.Atoi` reads it.
fn is_status(text: &str) -> bool {
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number && text.parse::<i64>().is_ok_and(|code| (100..=999).contains(&code))
}
