//! Extracts the host and path from a request to the simulated edge, normalized for DNS lookup and rule matching.
//!
//! A port is no part of the host (cloudflared, `ingress/ingress.go`). The path stays as it was received: Cloudflare's URL
//! normalization (docs, `rules/normalization/how-it-works`) is not simulated. What counts as a bad request is the sandbox's
//! own choice.

use std::net::IpAddr;

use http::header::{ACCEPT, HOST};
use http::{HeaderMap, Method, Request};

/// The maximum length of a DNS name.
const HOST_MAX: usize = 253;

/// The host and path of a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EdgeRequest {
    /// The host in lower case, without a port or trailing dot.
    pub(super) host: String,
    /// Whether the original host contained upper-case letters.
    pub(super) had_capitals: bool,
    /// The path as received, without the query.
    pub(super) path: String,
    pub(super) has_query: bool,
}

/// The reason a request cannot be routed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadRequest {
    /// The Host header is missing.
    #[error("the request has no Host header")]
    NoHost,
    /// The Host header is repeated.
    #[error("the request has more than one Host header")]
    ManyHosts,
    /// The Host header is invalid.
    #[error(
        "the Host header is not a valid hostname: use at most 253 letters, digits, `-`, `_` and dots, and an \
         optional port"
    )]
    NotAHost,
    /// The Host header names the sandbox.
    #[error(
        "this is the sandbox's edge; set the Host header to the host to test, for example \
         curl -H 'Host: app.example.com'"
    )]
    Itself,
    /// The method is CONNECT.
    #[error("CONNECT is not supported, because the edge is not a forward proxy; request an http URL")]
    Connect,
    /// The request target is not a path.
    #[error("the path does not begin with a slash")]
    NotAPath,
}

impl BadRequest {
    pub(super) const fn status(self) -> u16 {
        match self {
            Self::Itself => 404,
            Self::Connect => 405,
            Self::NoHost | Self::ManyHosts | Self::NotAHost | Self::NotAPath => 400,
        }
    }
}

impl EdgeRequest {
    /// A request for a host that is in lower case already.
    pub fn new(host: &str, path: &str) -> Self {
        Self { host: host.to_owned(), had_capitals: false, path: path.to_owned(), has_query: false }
    }

    pub(super) fn read<B>(request: &Request<B>) -> Result<Self, BadRequest> {
        if request.method() == Method::CONNECT {
            return Err(BadRequest::Connect);
        }
        // RFC 9112, section 3.2.2: a host in the request target overrides the Host header.
        let written = match request.uri().authority() {
            Some(authority) => authority.as_str(),
            None => host_header(request.headers())?,
        };
        let host = host_of(written)?;
        let path = request.uri().path();
        if !path.starts_with('/') {
            return Err(BadRequest::NotAPath);
        }
        let had_capitals = written.bytes().any(|byte| byte.is_ascii_uppercase());
        Ok(Self { host, had_capitals, path: path.to_owned(), has_query: request.uri().query().is_some() })
    }
}

fn host_header(headers: &HeaderMap) -> Result<&str, BadRequest> {
    let mut hosts = headers.get_all(HOST).iter();
    let host = hosts.next().ok_or(BadRequest::NoHost)?;
    if hosts.next().is_some() {
        return Err(BadRequest::ManyHosts);
    }
    host.to_str().map_err(|_| BadRequest::NotAHost)
}

/// Returns the host of a Host header in lower case, without a port or trailing dot.
pub fn host_of(written: &str) -> Result<String, BadRequest> {
    let host = match written.rsplit_once(':') {
        Some((host, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => host,
        _ => written,
    };
    let bare = host.strip_prefix('[').and_then(|inner| inner.strip_suffix(']')).unwrap_or(host);
    if bare.parse::<IpAddr>().is_ok() || host.eq_ignore_ascii_case("localhost") {
        return Err(BadRequest::Itself);
    }
    let host = host.strip_suffix('.').unwrap_or(host).to_ascii_lowercase();
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    let is_label = |label: &str| !label.is_empty() && label.bytes().all(plain);
    if host.len() <= HOST_MAX && host.split('.').all(is_label) { Ok(host) } else { Err(BadRequest::NotAHost) }
}

/// Whether the Accept header asks for JSON.
pub(super) fn wants_json(headers: &HeaderMap) -> bool {
    let texts = headers.get_all(ACCEPT).iter().filter_map(|value| value.to_str().ok());
    let mut types =
        texts.flat_map(|text| text.split(',')).map(|word| word.split(';').next().unwrap_or(word).trim());
    types.any(|word| word.eq_ignore_ascii_case("application/json"))
}
