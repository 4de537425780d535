//! Names and annotation keys used for Ingresses. Existing manifests and DNS records contain them, so they must never
//! change. An annotation that comes from STRRL's ingress controller also has that controller's key, so read it with
//! [`forms`].

pub use super::routing::{
    ADOPT_EXTERNAL_DNS, CONTROLLER, DISABLE_DNS_MANAGEMENT, MARK_PREFIX, TUNNEL_DOMAIN, old_comment,
};
pub use super::{
    ACCESS, ALLOW_DOT_SEGMENTS, ALLOWED_NAMESPACES, CA_POOL, DNS_COMMENT, DNS_TAGS, LOGIN, PATH_MATCH, PUBLIC,
};
use crate::resource::Meta;

/// The `spec.controller` of an IngressClass that the manual uses. It stands for [`CONTROLLER`], and is never stored.
pub const CONTROLLER_ALIAS: &str = "kflare.dev/ingress";
/// Finalizer that stays on an Ingress until its tunnel rules and DNS records are deleted.
pub const FINALIZER: &str = "strrl.dev/cloudflare-tunnel-ingress-controller-controlled";
/// The Lease of STRRL's ingress controller. kflare holds it while writing to that controller's tunnel.
pub const OLD_LEASE: &str = "cloudflare-tunnel-ingress-controller.strrl.dev";
/// The deprecated annotation that selected an Ingress class before `spec.ingressClassName`.
pub const LEGACY_CLASS: &str = "kubernetes.io/ingress.class";

/// URL scheme of the origin. Defaults to `http`.
pub const BACKEND_PROTOCOL: &str = "kflare.dev/backend-protocol";
/// `on` or `off`: whether an https origin's certificate is verified.
pub const PROXY_SSL_VERIFY: &str = "kflare.dev/proxy-ssl-verify";
/// `true` or `false`: the inverse of [`PROXY_SSL_VERIFY`], and valid for every scheme.
pub const NO_TLS_VERIFY: &str = "kflare.dev/no-tls-verify";
/// The `Host` header sent to the origin.
pub const HTTP_HOST_HEADER: &str = "kflare.dev/http-host-header";
/// The hostname that an https origin's certificate must be valid for.
pub const ORIGIN_SERVER_NAME: &str = "kflare.dev/origin-server-name";
/// Timeout for connecting to the origin, as a Go duration in whole seconds.
pub const CONNECT_TIMEOUT: &str = "kflare.dev/connect-timeout";
/// Timeout for the TLS handshake with the origin, as a Go duration in whole seconds.
pub const TLS_TIMEOUT: &str = "kflare.dev/tls-timeout";
/// Interval between TCP keep-alive packets, as a Go duration in whole seconds.
pub const TCP_KEEPALIVE: &str = "kflare.dev/tcp-keepalive";
/// Time after which an idle connection is closed, as a Go duration in whole seconds.
pub const KEEPALIVE_TIMEOUT: &str = "kflare.dev/keepalive-timeout";
/// Maximum number of idle connections to the origin. 0 keeps none.
pub const KEEPALIVE_CONNECTIONS: &str = "kflare.dev/keepalive-connections";
/// If `true`, disables the fallback from IPv6 to IPv4.
pub const NO_HAPPY_EYEBALLS: &str = "kflare.dev/no-happy-eyeballs";
/// If `true`, disables chunked transfer encoding.
pub const DISABLE_CHUNKED_ENCODING: &str = "kflare.dev/disable-chunked-encoding";
/// If `true`, uses HTTP/2 to the origin. Requires an https origin.
pub const HTTP2_ORIGIN: &str = "kflare.dev/http2-origin";

/// The prefix of the annotations of STRRL's ingress controller.
pub const STRRL_PREFIX: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/";

/// The annotations that can also be written with [`STRRL_PREFIX`].
pub const STRRL_ANNOTATIONS: &[&str] = &[
    BACKEND_PROTOCOL,
    PROXY_SSL_VERIFY,
    NO_TLS_VERIFY,
    HTTP_HOST_HEADER,
    ORIGIN_SERVER_NAME,
    DISABLE_DNS_MANAGEMENT,
    CONNECT_TIMEOUT,
    TLS_TIMEOUT,
    TCP_KEEPALIVE,
    KEEPALIVE_TIMEOUT,
    KEEPALIVE_CONNECTIONS,
    NO_HAPPY_EYEBALLS,
    DISABLE_CHUNKED_ENCODING,
    HTTP2_ORIGIN,
];

/// The other annotations that only Ingresses have.
pub const OWN_ANNOTATIONS: &[&str] = &[
    ALLOWED_NAMESPACES,
    PATH_MATCH,
    ALLOW_DOT_SEGMENTS,
    CA_POOL,
    DNS_COMMENT,
    DNS_TAGS,
    ACCESS,
    LOGIN,
    PUBLIC,
    ADOPT_EXTERNAL_DNS,
];

/// The default template for DNS record comments, in Go template syntax.
pub const COMMENT_TEMPLATE: &str = "managed by kflare, tunnel [{{.TunnelName}}]";

/// Returns the `kflare.dev/` form of an annotation of STRRL's ingress controller, and any other key unchanged.
#[must_use]
pub fn canonical(key: &str) -> &str {
    let Some(name) = key.strip_prefix(STRRL_PREFIX) else { return key };
    let has_name = |known: &&str| known.split_once('/').is_some_and(|(_, known)| known == name);
    STRRL_ANNOTATIONS.iter().copied().find(has_name).unwrap_or(key)
}

/// Whether a key is either form of an annotation that only Ingresses have.
#[must_use]
pub fn is_annotation(key: &str) -> bool {
    STRRL_ANNOTATIONS.contains(&canonical(key)) || OWN_ANNOTATIONS.contains(&key)
}

/// Returns the key and value of each form in which an object has the annotation `key`.
pub fn forms<'m>(metadata: &'m Meta, key: &'static str) -> impl Iterator<Item = (&'m str, &'m str)> {
    let all = metadata.annotations.iter().map(|(written, value)| (written.as_str(), value.as_str()));
    all.filter(move |(written, _)| canonical(written) == key)
}

/// Whether an object turns off the management of its DNS records. Two forms that disagree do not.
#[must_use]
pub fn disables_dns(metadata: &Meta) -> bool {
    let values = || forms(metadata, DISABLE_DNS_MANAGEMENT).map(|(_, value)| value);
    values().next().is_some() && values().all(|value| value == "true")
}
