//! The settings of a route's origins and DNS records.

use std::sync::{Arc, LazyLock};

use serde::Serialize;
use serde_json::Value;

use super::token_check::TokenCheck;
use crate::types::RecordAttributes;

/// The `originRequest` settings of a tunnel rule. Unset fields are not sent to Cloudflare.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OriginSettings {
    /// The timeout for connecting to the origin, in seconds.
    pub connect_timeout: Option<u64>,
    /// The timeout for the TLS handshake, in seconds.
    pub tls_timeout: Option<u64>,
    /// The TCP keepalive interval, in seconds.
    pub tcp_keep_alive: Option<u64>,
    /// Disables Happy Eyeballs, which tries IPv4 and IPv6 in parallel.
    pub no_happy_eyeballs: Option<bool>,
    /// The maximum number of idle connections to keep open.
    pub keep_alive_connections: Option<u64>,
    /// The time after which an idle connection is closed, in seconds.
    pub keep_alive_timeout: Option<u64>,
    /// The `Host` header to send to the origin.
    pub http_host_header: Option<String>,
    /// The hostname that the origin's certificate must match.
    pub origin_server_name: Option<String>,
    /// The file in the cloudflared container with the CA certificates for the origin.
    pub ca_pool: Option<String>,
    /// Disables verification of the origin's certificate.
    #[serde(rename = "noTLSVerify")]
    pub no_tls_verify: Option<bool>,
    /// Disables chunked transfer encoding.
    pub disable_chunked_encoding: Option<bool>,
    /// Uses HTTP/2 to connect to the origin.
    #[serde(rename = "http2Origin")]
    pub http2_origin: Option<bool>,
    /// Rejects requests without a token of an Access application.
    pub access: Option<Box<TokenCheck>>,
}

impl OriginSettings {
    /// No settings. Most routes have none, so they share one copy.
    pub(crate) fn none() -> Arc<Self> {
        static NONE: LazyLock<Arc<OriginSettings>> = LazyLock::new(Arc::default);
        Arc::clone(&NONE)
    }

    pub(crate) fn shared(self) -> Arc<Self> {
        if self == Self::default() { Self::none() } else { Arc::new(self) }
    }

    /// The value of a rule's `originRequest` field. Returns `None` if nothing is set, so that the field is omitted.
    #[must_use]
    pub fn to_json(&self) -> Option<Value> {
        if *self == Self::default() {
            return None;
        }
        let mut json = serde_json::to_value(self).ok()?;
        json.as_object_mut()?.retain(|_, value| !value.is_null());
        Some(json)
    }
}

/// The options that a route sets through annotations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The URL scheme for all its origins, in lower case. Empty if each origin has its own.
    pub scheme: String,
    /// Whether an annotation names the scheme, so that it is no guess.
    pub names_scheme: bool,
    /// The settings for all its origins.
    pub origin: Arc<OriginSettings>,
    /// Whether kflare manages the DNS records of its hosts.
    pub manages_dns: bool,
    /// Whether kflare may adopt existing DNS records that it did not create.
    pub adopts: bool,
    /// Whether requests with a `..` segment may reach its paths.
    pub allows_dot_segments: bool,
    /// Whether it is served although it asks another controller to restrict access.
    pub is_public: bool,
    /// The comment and tags for the DNS records of its hosts.
    pub attributes: Arc<RecordAttributes>,
}

/// The way in which a host of a route stays out of DNS.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OptOut {
    /// With an annotation of external-dns. That may only be meant to leave the host to kflare, so an existing record stays.
    Foreign,
    /// With kflare's annotation.
    Own,
    /// A CustomHostname brings its requests. An existing record stays, because visitors may still use it.
    Customer,
}
