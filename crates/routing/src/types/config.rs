//! Defines the routing configuration.

use cf_api::token::Secret;
use model::trusted::TrustedNamespaces;

use super::comment::Template;
use super::domain_filter::DomainFilter;
use super::sources::SourceSettings;
use crate::connector::ConnectorConfig;

/// The routing configuration.
#[derive(Clone, Debug)]
pub struct RoutingConfig {
    /// The flags that select the objects to serve.
    pub sources: SourceSettings,
    /// The default tunnel, for routes whose class references no Tunnel. If `None`, they are left to another
    /// controller.
    pub flags: Option<DefaultTunnel>,
    /// The namespace of the Lease and of the default tunnel's connector.
    pub namespace: String,
    /// The name of kflare's Lease.
    pub lease: &'static str,
    /// Whether every route is only observed. Only dry runs then reconcile.
    pub observes_only: bool,
    /// The cluster's DNS domain, used in Service addresses.
    pub cluster_domain: String,
    /// The template for DNS record comments. If `None`, no comments are written.
    pub comments: Option<Template>,
    /// Whether to replace a tunnel's rules even if kflare did not create them.
    pub adopts_configuration: bool,
    /// The domains whose hosts are served.
    pub domains: DomainFilter,
    /// Which namespaces may use a host.
    pub host_ownership: HostOwnership,
    /// The namespaces that are no tenants.
    pub trusted: TrustedNamespaces,
    /// Settings for cloudflared. If `None`, kflare does not run it.
    pub connector: Option<ConnectorConfig>,
}

/// The default tunnel, named by `--cloudflare-tunnel-name`.
#[derive(Clone, Debug)]
pub struct DefaultTunnel {
    /// The tunnel's name in Cloudflare.
    pub name: String,
    /// The account and API token to use.
    pub access: DefaultTunnelAccess,
}

/// The source of the account ID and API token for the default tunnel.
#[derive(Clone, Debug)]
pub enum DefaultTunnelAccess {
    /// Both are given as flags.
    Given {
        /// The account's ID.
        account: String,
        /// The API token.
        token: Secret,
    },
    /// Both come from the CloudflareAccount with this name, on every reconcile.
    Account(String),
    /// No credentials were given, so a preview shows only the desired rules.
    Unsaid,
}

/// Which namespaces may use a host.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum HostOwnership {
    /// Every namespace may add paths to every host.
    Shared,
    /// An Ingress gets no new path on a host that a route of another namespace holds.
    #[default]
    Routes,
    /// A host belongs to one namespace, as `dns::namespaces` decides.
    Namespace,
}
