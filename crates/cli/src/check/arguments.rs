//! Command-line flags and help text of `kflare check`.

use clap::Args;

use crate::flags::cluster::ClusterArguments;
use crate::flags::ingress::IngressArguments;
use crate::flags::scope::ScopeArguments;
use crate::flags::text::trimmed;

/// Arguments of `kflare check`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CheckArguments {
    /// Namespace of the operator
    #[arg(long, env = "NAMESPACE", value_name = "NAME", default_value = "kflare-system", value_parser = trimmed)]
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
Checks the CRDs, that an operator is leader, and each API token with its account ID and the products that resources
use. Then it lists the resources, Ingresses, Gateways and routes that fail. It only reads, so a missing Edit permission
shows once the operator has tried to write. It exits with 1 if a check fails or cannot be made.

Examples:
  kflare check

  # Also check the default tunnel's token, which is in CLOUDFLARE_API_TOKEN
  kflare check --cloudflare-account-id ID --cloudflare-tunnel-name my-cluster";
