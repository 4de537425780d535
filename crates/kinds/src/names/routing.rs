//! Names that all sources of routes share. Existing manifests and DNS records contain them, so they must never change.

/// The kind that manages DNS records, in the same zones as the records of Ingress hosts.
pub const RECORD_KIND: &str = "DNSRecord";
/// The kind that publishes hosts without a tunnel.
pub const PUBLISHER_KIND: &str = "DNSPublisher";
/// The kind that manages a tunnel's entire list of rules.
pub const CONFIGURATION_KIND: &str = "TunnelConfiguration";
/// The kind that can make a zone redirect to HTTPS.
pub const SETTINGS_KIND: &str = "ZoneSettings";
/// The kind of a tunnel, which an IngressClass may reference in `spec.parameters`.
pub const TUNNEL_KIND: &str = "Tunnel";
/// The kind that answers for a host in place of its records.
pub const BALANCER_KIND: &str = "LoadBalancer";
/// The kind that holds the origins of a load balancer.
pub const POOL_KIND: &str = "LoadBalancerPool";
/// The kind that probes the origins of a pool.
pub const MONITOR_KIND: &str = "LoadBalancerMonitor";
/// The kind that protects a route.
pub const APPLICATION_KIND: &str = "AccessApplication";
/// The kind that says whom applications admit.
pub const POLICY_KIND: &str = "AccessPolicy";
/// The kind that holds rules for several policies.
pub const GROUP_KIND: &str = "AccessGroup";
/// The kind of a login method.
pub const PROVIDER_KIND: &str = "AccessIdentityProvider";
/// The kind that brings a customer's host into a zone.
pub const CUSTOM_HOSTNAME_KIND: &str = "CustomHostname";
/// The kind that sends some paths of a host to a Worker.
pub const WORKER_ROUTE_KIND: &str = "WorkerRoute";
/// The kind that has an address at `workers.dev`.
pub const WORKER_KIND: &str = "WorkerScript";
/// The field of that kind that turns the address on.
pub const WORKERS_DEV: &str = "workersDev";
/// The kind that has an address at `pages.dev`.
pub const PAGES_KIND: &str = "PagesProject";
/// The kind that has an address at `r2.dev`.
pub const BUCKET_KIND: &str = "R2Bucket";

/// The value of `controller` in an IngressClass and in an ownership TXT record.
pub const CONTROLLER: &str = "strrl.dev/cloudflare-tunnel-ingress-controller";
/// If `true`, kflare does not manage the host's DNS records.
pub const DISABLE_DNS_MANAGEMENT: &str = "kflare.dev/disable-dns-management";
/// The owner ID of an external-dns whose records a route may take over.
pub const ADOPT_EXTERNAL_DNS: &str = "kflare.dev/adopt-external-dns";
/// Prefix added to a hostname to form the name of its ownership TXT record.
pub const MARK_PREFIX: &str = "_ctic_managed.";
/// The domain of tunnel hostnames, which have the form `<tunnel ID>.cfargotunnel.com`.
pub const TUNNEL_DOMAIN: &str = "cfargotunnel.com";

/// The record comment that early versions of STRRL's ingress controller wrote instead of an ownership TXT record.
#[must_use]
pub fn old_comment(tunnel: &str) -> String {
    format!("managed by {CONTROLLER}, tunnel [{tunnel}]")
}
/// The kind that routes attach to.
pub const GATEWAY_KIND: &str = "Gateway";
/// The type of a Service that gets an external address.
pub const LOAD_BALANCER_TYPE: &str = "LoadBalancer";
