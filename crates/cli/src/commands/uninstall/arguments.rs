//! Command-line flags and help text of `kflare uninstall`.

use clap::Args;
use clap::builder::BoolishValueParser;

use crate::flags::{
    ClusterArguments, DeletionPolicy, IngressArguments, OperatorFlags, Overrides, ScopeArguments, trimmed,
};

/// Arguments of `kflare uninstall`.
#[derive(Args, Debug)]
#[command(operator_flags(&[], EXAMPLES))]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent command-line flag")]
pub struct UninstallArguments {
    /// The flags that were given.
    #[command(flatten)]
    pub overrides: Overrides,

    /// Do not ask for confirmation
    #[arg(long, env = "KFLARE_YES", value_parser = BoolishValueParser::new())]
    pub yes: bool,

    /// Remove only kflare's finalizers, and keep everything in Cloudflare
    ///
    /// Custom resources, token Secrets, Ingresses, Gateways and routes can then be deleted without an operator. This needs no API token.
    #[arg(long, env = "KFLARE_KEEP_CLOUDFLARE", value_parser = BoolishValueParser::new())]
    pub keep_cloudflare: bool,

    /// Keep the CNAME records of Ingresses and routes
    ///
    /// This has the same effect as the annotation kflare.dev/deletion-policy: retain on each of them. The Tunnels of
    /// Gateways and the logins of kflare.dev/login are kept too.
    #[arg(long, env = "KFLARE_KEEP_RECORDS", value_parser = BoolishValueParser::new())]
    pub keep_records: bool,

    /// Default deletion policy of the operator, for the Tunnels that it created for Gateways
    #[arg(long, hide_short_help = true, value_name = "POLICY", default_value = "delete")]
    pub default_deletion_policy: DeletionPolicy,

    /// Remove only what belongs to the default tunnel
    ///
    /// Tunnel resources, their Ingresses and their cloudflared are left alone, and no access to custom resources is needed. Use it
    /// for an operator that serves only Ingresses.
    #[arg(long, env = "KFLARE_DEFAULT_TUNNEL_ONLY", value_parser = BoolishValueParser::new())]
    pub default_tunnel_only: bool,

    /// Succeed if no Ingress, Gateway or route has kflare's finalizer and no cloudflared exists
    ///
    /// Without this flag, the command fails if it cannot find or read a tunnel, even then.
    #[arg(long, env = "KFLARE_ALLOW_UNUSED", value_parser = BoolishValueParser::new())]
    pub allow_unused: bool,

    /// Namespace of the operator
    ///
    /// It contains the Lease and the default tunnel's cloudflared. If it has the operator's Deployment, that supplies the
    /// settings that you do not give as flags.
    #[arg(long, short, value_name = "NAME", default_value = "kflare-system", value_parser = trimmed)]
    pub namespace: String,

    /// The flags --kubeconfig and --context.
    #[command(flatten)]
    pub cluster: ClusterArguments,

    /// Base URL of the Cloudflare API
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,

    /// The scope of the operator, as for `kflare run`.
    #[command(flatten)]
    pub scope: ScopeArguments,

    /// The Ingress flags, shared with `kflare run`.
    #[command(flatten)]
    pub ingress: IngressArguments,
}

const EXAMPLES: &str = "\
Removes what kflare created for Ingresses and Gateways on the default tunnel and on every Tunnel that a class uses:
first the tunnel rules and DNS records, then the finalizers, then cloudflared and its Secrets, then the logins and
Tunnels that it created for routes and Gateways. It removes only objects that kflare provably manages.
The default tunnel, other tunnels, the hosts of paused objects and unmanaged DNS records are kept. With --owner-id, so
is whatever another cluster holds, and this cluster's records are removed from the ownership registry.

Stop the operator first: the command fails while an operator holds the Lease. If it is interrupted, run it again.
It does not delete your custom resources. Delete those with kubectl while the operator is running.

Examples:
  # Stop the operator, review what would be removed, and confirm
  kubectl -n kflare-system scale deployment kflare --replicas 0
  kflare uninstall

  # Skip the confirmation, for example in a script
  kflare uninstall --yes

  # Release a namespace that is stuck after helm uninstall
  kflare uninstall --keep-cloudflare";
