//! The names by which `kflare check --visit` reaches and recognizes the sandbox's simulated edge.

/// Precedes the host and the path of a request to the edge.
pub const EDGE_PATH: &str = "/_sandbox/edge/";
/// A request stands for one over HTTPS, unless this header is `http`.
pub const SCHEME_HEADER: &str = "x-forwarded-proto";
/// Ends the `cf-ray` of each simulated answer, where Cloudflare names its data centre.
pub const RAY_SUFFIX: &str = "-SANDBOX";
