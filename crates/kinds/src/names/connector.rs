//! Names of the Kubernetes objects that run cloudflared. The names for the default tunnel exactly match those of
//! STRRL's ingress controller, so that its cloudflared Pods keep running after a migration to kflare.

/// Name of the default tunnel's Deployment and container, and the value of its labels.
pub const DEPLOYMENT: &str = "controlled-cloudflared-connector";
/// Name of the Secret that holds the default tunnel's token.
pub const SECRET: &str = "controlled-cloudflared-token";
/// Key of the token in that Secret.
pub const TOKEN_KEY: &str = "tunnel-token";
/// Name of the Deployment that connects a new default tunnel while [`DEPLOYMENT`] still serves the previous one.
pub const INTERIM_DEPLOYMENT: &str = "controlled-cloudflared-connector-interim";
/// Key of that Deployment's token. It is in [`SECRET`] too, because kflare's role may be limited to that name.
pub const INTERIM_TOKEN_KEY: &str = "interim-tunnel-token";
/// Label that tells that Deployment and its Pods from the usual ones. The value is `true`.
pub const INTERIM_LABEL: &str = "kflare.dev/interim";
/// Label on the default tunnel's objects. The value is the name of the Deployment.
pub const CONNECTOR_LABEL: &str = super::ingress::CONTROLLER;
/// Second label on the default tunnel's Deployment and Pods.
pub const APP_LABEL: &str = "app";
/// Pod annotation with the version of the token Secret that the Pod was started with.
pub const TOKEN_VERSION: &str = "strrl.dev/cloudflare-tunnel-token-secret-version";
/// Deployment annotation with the hash of the customization file.
pub const CUSTOMIZATION_HASH: &str = "strrl.dev/cloudflared-config-hash";
/// The image of a new connector: Cloudflare's own build. The chart's `_cloudflared.tpl` repeats it.
pub const DEFAULT_IMAGE: &str = "cloudflare/cloudflared:2026.12.2";
/// Name of STRRL's ingress controller, as it appears in images, commands and managed fields.
pub const PREDECESSOR: &str = "cloudflare-tunnel-ingress-controller";

/// Suffix appended to a Tunnel's name to name its cloudflared objects.
pub const SUFFIX: &str = "-cloudflared";
/// Name of the container in a Tunnel's cloudflared Pods.
pub const CONTAINER: &str = "cloudflared";

/// Port on which cloudflared serves metrics and readiness.
pub const METRICS_PORT: u16 = 44_483;
/// Readiness path. It returns 200 while cloudflared is connected to Cloudflare.
pub const READY_PATH: &str = "/ready";
/// The environment variable that cloudflared reads its token from.
pub const TOKEN_VARIABLE: &str = "TUNNEL_TOKEN";
/// The environment variable that makes cloudflared match paths as they arrive. The rules that reject `..` need that,
/// because cloudflared would otherwise resolve `..` for matching, and still forward the original path.
pub const RAW_PATHS_VARIABLE: &str = "TUNNEL_DISABLE_PATH_NORMALIZATION";
/// The environment variable with the time that cloudflared gives running requests after SIGTERM.
pub const GRACE_PERIOD_VARIABLE: &str = "TUNNEL_GRACE_PERIOD";
