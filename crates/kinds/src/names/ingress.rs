//! Names and annotation keys used for Ingresses. Most exactly match those of STRRL's ingress controller, which kflare
//! replaces. Existing manifests and DNS records contain them, so they must never change.

pub use super::routing::{CONTROLLER, DISABLE_DNS_MANAGEMENT, MARK_PREFIX, TUNNEL_DOMAIN, old_comment};
pub use super::{ACCESS, ALLOW_DOT_SEGMENTS, ALLOWED_NAMESPACES, CA_POOL, DNS_COMMENT, DNS_TAGS, PATH_MATCH};

/// Finalizer that stays on an Ingress until its tunnel rules and DNS records are deleted.
pub const FINALIZER: &str = "strrl.dev/cloudflare-tunnel-ingress-controller-controlled";
/// The Lease of STRRL's ingress controller. kflare holds it while writing to that controller's tunnel.
pub const OLD_LEASE: &str = "cloudflare-tunnel-ingress-controller.strrl.dev";
/// The deprecated annotation that selected an Ingress class before `spec.ingressClassName`.
pub const LEGACY_CLASS: &str = "kubernetes.io/ingress.class";

/// URL scheme of the origin. Defaults to `http`.
pub const BACKEND_PROTOCOL: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol";
/// `on` or `off`: whether an https origin's certificate is verified.
pub const PROXY_SSL_VERIFY: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify";
/// `true` or `false`: the inverse of [`PROXY_SSL_VERIFY`], and valid for every scheme.
pub const NO_TLS_VERIFY: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/no-tls-verify";
/// The `Host` header sent to the origin.
pub const HTTP_HOST_HEADER: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/http-host-header";
/// The hostname that an https origin's certificate must be valid for.
pub const ORIGIN_SERVER_NAME: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/origin-server-name";
/// Timeout for connecting to the origin, as a Go duration in whole seconds.
pub const CONNECT_TIMEOUT: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/connect-timeout";
/// Timeout for the TLS handshake with the origin, as a Go duration in whole seconds.
pub const TLS_TIMEOUT: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/tls-timeout";
/// Interval between TCP keep-alive packets, as a Go duration in whole seconds.
pub const TCP_KEEPALIVE: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/tcp-keepalive";
/// Time after which an idle connection is closed, as a Go duration in whole seconds.
pub const KEEPALIVE_TIMEOUT: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/keepalive-timeout";
/// Maximum number of idle connections to the origin. 0 keeps none.
pub const KEEPALIVE_CONNECTIONS: &str =
    "cloudflare-tunnel-ingress-controller.strrl.dev/keepalive-connections";
/// If `true`, disables the fallback from IPv6 to IPv4.
pub const NO_HAPPY_EYEBALLS: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/no-happy-eyeballs";
/// If `true`, disables chunked transfer encoding.
pub const DISABLE_CHUNKED_ENCODING: &str =
    "cloudflare-tunnel-ingress-controller.strrl.dev/disable-chunked-encoding";
/// If `true`, uses HTTP/2 to the origin. Requires an https origin.
pub const HTTP2_ORIGIN: &str = "cloudflare-tunnel-ingress-controller.strrl.dev/http2-origin";

/// The annotations that only Ingresses have.
pub const ANNOTATIONS: &[&str] = &[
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
    ALLOWED_NAMESPACES,
    PATH_MATCH,
    ALLOW_DOT_SEGMENTS,
    CA_POOL,
    DNS_COMMENT,
    DNS_TAGS,
    ACCESS,
];

/// The default template for DNS record comments, in Go template syntax.
pub const COMMENT_TEMPLATE: &str =
    "managed by cloudflare-tunnel-ingress-controller, tunnel [{{.TunnelName}}]";
