//! Command-line flags and help text of `kflare check`.

use std::path::PathBuf;

use clap::Args;
use clap::builder::BoolishValueParser;

use crate::cluster::installation::OperatorArguments;
use crate::flags::{
    ClusterArguments, ManifestArguments, OperatorFlags, Overrides, OwnershipArguments, trimmed,
};
use crate::output::format::Format;

/// Arguments of `kflare check`.
#[derive(Args, Debug)]
#[command(operator_flags(&["cloudflare_account_id"], EXAMPLES))]
#[command(mut_arg("cloudflare_account_id", |flag| flag.alias("account-id")))]
pub struct CheckArguments {
    /// The flags that were given.
    #[command(flatten)]
    pub overrides: Overrides,

    /// Check only the token in CLOUDFLARE_API_TOKEN
    ///
    /// This is the default if there is no kubeconfig.
    #[arg(long, env = "KFLARE_NO_CLUSTER", value_parser = BoolishValueParser::new())]
    pub no_cluster: bool,

    /// Print the least token permissions that manifests need, and check nothing
    #[arg(long, env = "KFLARE_PERMISSIONS", value_parser = BoolishValueParser::new())]
    pub permissions: bool,

    /// Manifests for --permissions: a file, a directory, or - for standard input
    #[arg(long, short, env = "KFLARE_FILENAME", value_name = "PATH")]
    pub filename: Vec<PathBuf>,

    /// The flags -R and -k.
    #[command(flatten)]
    pub manifests: ManifestArguments,

    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    pub output: Format,

    /// The flags --kubeconfig and --context.
    #[command(flatten)]
    pub cluster: ClusterArguments,

    /// Base URL of the Cloudflare API
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,

    /// The operator to check.
    #[command(flatten)]
    pub operator: OperatorArguments,

    /// The operator's flags for deletion and adoption.
    #[command(flatten)]
    pub ownership: OwnershipArguments,
}

const EXAMPLES: &str = "\
Checks the cluster's version, the CRDs, the operator with its roles, each API token with its account ID and the products
in use, the zones, the ownership registry and cloudflared. Then it groups what fails by its cause. It only reads, so a
missing Edit permission shows once the operator has tried to write.

Exit codes: 0 if nothing fails, also with warnings; 1 if a check fails or the command cannot run.

Examples:
  kflare check

  # Check the token in CLOUDFLARE_API_TOKEN before you install kflare
  kflare check --no-cluster --cloudflare-account-id ID

  # List the permissions to give a new token
  kflare check --permissions -f cloudflare/";
