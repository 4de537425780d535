//! The flags that configure the Ingress controller and the default tunnel.
//!
//! They have the same names as in STRRL's ingress controller, so its manifests keep working.

use std::convert::Infallible;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use clap::Args;
use kinds::names::{FINALIZER, TOKEN_PROTECTION_FINALIZER, gateway, ingress as names};
use model::dns::host::is_dns_name;
use model::namespace_lists;
use model::trusted::TrustedNamespaces;
use routing::connector::ConnectorConfig;
use routing::types::comment::Template;
use routing::types::domain_filter::{Domain, DomainFilter};
use routing::types::sources::SourceSettings;
use routing::types::{DefaultTunnel, DefaultTunnelAccess, HostOwnership, RoutingConfig};

use crate::flags::text::trimmed;

const INGRESS: &str = "Ingress";

/// The Ingress flags. A token, an account and a tunnel name together define the default tunnel, which serves Ingresses
/// whose IngressClass names no Tunnel.
#[derive(Args, Debug)]
#[command(next_help_heading = INGRESS)]
pub struct IngressArguments {
    /// API token for the default tunnel
    ///
    /// It needs the permissions Zone Read, DNS Edit and Cloudflare Tunnel Edit, which the dashboard may list as
    /// Argo Tunnel (Legacy). Prefer setting the environment variable
    /// from a Secret, because other users can see the arguments of a process.
    #[arg(long, env = "CLOUDFLARE_API_TOKEN", value_name = "TOKEN", hide_env_values = true, value_parser = trimmed)]
    pub cloudflare_api_token: Option<String>,

    /// Cloudflare account ID
    ///
    /// The account that contains the default tunnel.
    #[arg(long, env = "CLOUDFLARE_ACCOUNT_ID", value_name = "ID", value_parser = trimmed)]
    pub cloudflare_account_id: Option<String>,

    /// CloudflareAccount for the default tunnel
    ///
    /// Supplies the token and the account ID, instead of --cloudflare-api-token and --cloudflare-account-id. A new
    /// token in its Secret takes effect without a restart.
    #[arg(long, hide_short_help = true, env = "CLOUDFLARE_ACCOUNT", value_name = "NAME", value_parser = trimmed)]
    pub cloudflare_account: Option<String>,

    /// Name of the default tunnel
    ///
    /// The default tunnel serves Ingresses and Gateways whose class has no parameters. It is created if it does not exist.
    #[arg(long, env = "CLOUDFLARE_TUNNEL_NAME", value_name = "NAME", value_parser = trimmed)]
    pub cloudflare_tunnel_name: Option<String>,

    /// Value of the kubernetes.io/ingress.class annotation that selects kflare
    #[arg(
        long,
        hide_short_help = true,
        env = "INGRESS_CLASS",
        value_name = "NAME",
        default_value = "cloudflare-tunnel",
        value_parser = trimmed
    )]
    pub ingress_class: String,

    /// Value of an IngressClass's spec.controller that selects kflare
    ///
    /// With the default value, kflare.dev/ingress selects kflare too.
    #[arg(long, hide_short_help = true, env = "CONTROLLER_CLASS", value_name = "NAME", default_value = names::CONTROLLER, value_parser = trimmed)]
    pub controller_class: String,

    /// Value of a GatewayClass's spec.controllerName that selects kflare
    ///
    /// It is also the finalizer on Gateways and HTTPRoutes, so do not change it while they exist. A second installation
    /// needs its own, such as kflare.dev/team-b.
    #[arg(long, hide_short_help = true, env = "GATEWAY_CONTROLLER_NAME", value_name = "NAME", default_value = gateway::CONTROLLER, value_parser = gateway_controller)]
    pub gateway_controller_name: String,

    /// DNS domain of the cluster's Services
    #[arg(
        long,
        hide_short_help = true,
        env = "CLUSTER_DOMAIN",
        value_name = "DOMAIN",
        default_value = "cluster.local",
        value_parser = cluster_domain
    )]
    pub cluster_domain: String,

    /// Comment for the DNS records of Ingresses and routes
    ///
    /// A Go template that can use .TunnelName, .TunnelId and .Hostname. Leave it empty for no comment.
    #[arg(long, hide_short_help = true, env = "DNS_COMMENT_TEMPLATE", value_name = "TEMPLATE", default_value = names::COMMENT_TEMPLATE)]
    pub dns_comment_template: String,

    /// Replace a tunnel's existing rules, even if kflare did not create them
    #[arg(long, hide_short_help = true, env = "ADOPT_TUNNEL_CONFIGURATION")]
    pub adopt_tunnel_configuration: bool,

    /// Which namespaces may use a host
    ///
    /// With "routes", an Ingress gets no new path on a host that a route of another namespace holds. With "namespace", a host
    /// belongs to the namespace of its load balancer, DNSRecord, custom domain or oldest route. In both, the holder can admit
    /// others with the annotation kflare.dev/allowed-namespaces. With "shared", any namespace may add paths to any host.
    #[arg(long, hide_short_help = true, env = "HOST_OWNERSHIP", value_name = "MODE", default_value = "routes", value_parser = ["shared", "routes", "namespace"])]
    pub host_ownership: String,

    /// Treat all other namespaces as tenants, comma-separated
    ///
    /// A tenant gets only its own Services and free hosts: it adopts no DNS record with a route, and its ExternalName
    /// Services need a grant. The operator's namespace is always trusted. Turns on --host-ownership=namespace.
    #[arg(long, hide_short_help = true, env = "TRUSTED_NAMESPACES", value_name = "NAMES", value_delimiter = ',', value_parser = super::scope::namespace)]
    pub trusted_namespaces: Vec<String>,

    /// Serve only hosts in these domains
    ///
    /// Repeat the flag or separate domains with commas. A domain includes its subdomains; with a leading dot, it
    /// includes only them. Other hosts get no rule and no DNS record, and other zones are not read.
    #[arg(long, hide_short_help = true, env = "DOMAIN_FILTER", value_name = "DOMAIN", value_delimiter = ',', value_parser = Domain::parse)]
    pub domain_filter: Vec<Option<Domain>>,
}

impl IngressArguments {
    /// Builds the Ingress configuration for a dry run. `namespace` is the namespace of `kflare run`.
    ///
    /// `is_asked_for` means that the user asked to plan Ingresses. If the flags then name no default tunnel, a
    /// placeholder is used, so that only its rules are shown.
    /// Fails like [`Self::config`], but only if `is_asked_for` and a tunnel name are set. Otherwise incomplete flags are
    /// ignored, because `kflare export` and other tools use the same environment variables.
    pub fn dry_run_config(&self, namespace: &str, is_asked_for: bool) -> anyhow::Result<RoutingConfig> {
        let flags = match self.flags() {
            Err(_) if !is_asked_for || self.cloudflare_tunnel_name.is_none() => None,
            flags => flags?,
        };
        let unsaid = || DefaultTunnel { name: String::new(), access: DefaultTunnelAccess::Unsaid };
        Ok(self.with(flags.or_else(|| is_asked_for.then(unsaid)), namespace, None))
    }

    /// Builds the Ingress configuration for the operator, including the default tunnel if the flags name one.
    /// Fails if the flags of the default tunnel are incomplete or conflict, or if the token is malformed.
    pub fn config(
        &self,
        namespace: &str,
        connector: Option<ConnectorConfig>,
    ) -> anyhow::Result<RoutingConfig> {
        Ok(self.with(self.flags()?, namespace, connector))
    }

    /// Fails if every Service's address would be invalid. Commands that only inspect an operator do not call this, so that
    /// they still work while that operator cannot start.
    pub(crate) fn check_cluster_domain(&self) -> anyhow::Result<()> {
        if !is_dns_name(&self.cluster_domain) {
            bail!(
                "--cluster-domain: {:?} is not a DNS name; write it like cluster.local",
                self.cluster_domain
            );
        }
        Ok(())
    }

    /// Whether each host belongs to one namespace.
    pub(crate) fn has_host_owners(&self) -> bool {
        self.host_ownership == "namespace" || self.trusted_namespaces.iter().any(|name| !name.is_empty())
    }

    /// Returns the trusted namespaces, given the operator's.
    pub(crate) fn trusted(&self, namespace: &str) -> TrustedNamespaces {
        TrustedNamespaces::new(self.trusted_namespaces.iter().map(String::as_str), namespace)
    }

    /// Removes the flags of the default tunnel, and returns its name.
    pub(crate) fn take_default_tunnel(&mut self) -> String {
        (self.cloudflare_api_token, self.cloudflare_account_id, self.cloudflare_account) = (None, None, None);
        self.cloudflare_tunnel_name.take().unwrap_or_default()
    }

    fn with(
        &self,
        flags: Option<DefaultTunnel>,
        namespace: &str,
        connector: Option<ConnectorConfig>,
    ) -> RoutingConfig {
        let comments = Template::read(&self.dns_comment_template).unwrap_or_else(|error| {
            tracing::warn!("--dns-comment-template: {error}");
            None
        });
        RoutingConfig {
            sources: SourceSettings {
                ingress_class: self.ingress_class.clone(),
                controller_class: self.controller_class.clone(),
                gateway_controller: Some(self.gateway_controller_name.clone()),
            },
            flags,
            namespace: namespace.to_owned(),
            lease: kinds::names::LEASE,
            observes_only: false,
            cluster_domain: self.cluster_domain.clone(),
            comments,
            adopts_configuration: self.adopt_tunnel_configuration,
            domains: DomainFilter(self.domain_filter.iter().flatten().cloned().collect()),
            host_ownership: if self.has_host_owners() {
                HostOwnership::Namespace
            } else if self.host_ownership == "shared" {
                HostOwnership::Shared
            } else {
                HostOwnership::Routes
            },
            trusted: self.trusted(namespace),
            connector,
        }
    }

    /// Returns the default tunnel, or `None` if the flags name none.
    fn flags(&self) -> anyhow::Result<Option<DefaultTunnel>> {
        let set = |flag: &Option<String>| flag.clone().filter(|value| !value.is_empty());
        let token = set(&self.cloudflare_api_token);
        let (account, tunnel) = (set(&self.cloudflare_account_id), set(&self.cloudflare_tunnel_name));
        let access = match (set(&self.cloudflare_account), token, account) {
            (Some(_), Some(_), Some(_)) => bail!(
                "{SUPPLIED} --cloudflare-api-token (CLOUDFLARE_API_TOKEN) and --cloudflare-account-id (CLOUDFLARE_ACCOUNT_ID)"
            ),
            (Some(_), Some(_), None) => bail!("{SUPPLIED} --cloudflare-api-token (CLOUDFLARE_API_TOKEN)"),
            (Some(_), None, Some(_)) => bail!("{SUPPLIED} --cloudflare-account-id (CLOUDFLARE_ACCOUNT_ID)"),
            (Some(name), None, None) => Some(DefaultTunnelAccess::Account(name)),
            (None, _, None) if tunnel.is_none() => return Ok(None),
            (None, Some(token), Some(account)) => {
                let token = Secret::parse(token.as_bytes()).context("--cloudflare-api-token")?;
                Some(DefaultTunnelAccess::Given { account, token })
            }
            (None, None, _) => bail!("{TOGETHER}: set --cloudflare-api-token (CLOUDFLARE_API_TOKEN)"),
            (None, Some(_), None) => {
                bail!("{TOGETHER}: set --cloudflare-account-id (CLOUDFLARE_ACCOUNT_ID)")
            }
        };
        match (access, tunnel) {
            (Some(access), Some(name)) => Ok(Some(DefaultTunnel { name, access })),
            _ => bail!("{TOGETHER}: set --cloudflare-tunnel-name (CLOUDFLARE_TUNNEL_NAME)"),
        }
    }
}

/// Reads `--cluster-domain`. Resolvers' files and other charts often write it with a final dot.
fn cluster_domain(text: &str) -> Result<String, Infallible> {
    let text = text.trim();
    Ok(text.strip_suffix('.').unwrap_or(text).to_ascii_lowercase())
}

/// Parses `--gateway-controller-name`, which must be a valid finalizer. Those have the syntax of a label's key.
fn gateway_controller(text: &str) -> Result<String, String> {
    let (name, prefix) = (text.trim(), gateway::CONTROLLER_PREFIX);
    if [FINALIZER, TOKEN_PROTECTION_FINALIZER].contains(&name) {
        return Err(format!("kflare uses this name as another finalizer; choose one such as {prefix}team-b"));
    }
    let is_qualified = namespace_lists::is_valid(&serde_json::json!({ "matchLabels": { name: "" } }));
    (is_qualified && name.starts_with(prefix)).then(|| name.to_owned()).ok_or_else(|| {
        format!("write {prefix} and at most 63 letters, digits, '-', '_' or '.', such as {prefix}team-b")
    })
}

/// The start of the error message for an incomplete set of default tunnel flags.
const TOGETHER: &str = "the default tunnel needs a token, an account ID and a name";

/// The start of the error message for credentials beside an account resource.
const SUPPLIED: &str =
    "--cloudflare-account (CLOUDFLARE_ACCOUNT) already supplies the token and the account ID: unset";
