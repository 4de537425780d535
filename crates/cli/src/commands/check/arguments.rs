//! Command-line flags and help text of `kflare check`.

use std::ffi::OsStr;
use std::path::PathBuf;

use clap::builder::{BoolishValueParser, TypedValueParser};
use clap::error::ErrorKind;
use clap::{Arg, Args, Command};
use kinds::hooks::domain_name;

use crate::cluster::installation::OperatorArguments;
use crate::flags::{
    ClusterArguments, ManifestArguments, OperatorFlags, Overrides, OwnershipArguments, trimmed,
};
use crate::output::format::Format;

/// Arguments of `kflare check`.
#[derive(Args, Debug)]
#[command(operator_flags(&["cloudflare_account_id"], EXAMPLES))]
#[command(mut_arg("cloudflare_account_id", |flag| flag.alias("account-id")))]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent command-line flag")]
pub struct CheckArguments {
    /// The flags that were given.
    #[command(flatten)]
    pub overrides: Overrides,

    /// Also request each host as a stranger would
    ///
    /// Sends a GET over HTTPS to each host that has a proxied record, and fails for an error or a missing login. If
    /// CLOUDFLARE_API_URL is not Cloudflare's, the requests go to the sandbox at that URL.
    #[arg(long, env = "KFLARE_VISIT", value_parser = BoolishValueParser::new())]
    pub visit: bool,

    /// With --visit, request only these hosts (separated by spaces or commas)
    #[arg(value_name = "HOST", value_delimiter = ',', value_parser = HostParser)]
    pub hosts: Vec<String>,

    /// Check only the token in CLOUDFLARE_API_TOKEN
    ///
    /// This is the default if there is no kubeconfig.
    #[arg(long, env = "KFLARE_NO_CLUSTER", value_parser = BoolishValueParser::new())]
    pub no_cluster: bool,

    /// Print the least token permissions that manifests need, and check nothing
    #[arg(long, env = "KFLARE_PERMISSIONS", value_parser = BoolishValueParser::new())]
    pub permissions: bool,

    /// With --permissions, print those of a token that can only plan the manifests
    #[arg(long, env = "KFLARE_READ_ONLY", value_parser = BoolishValueParser::new(), requires = "permissions")]
    pub read_only: bool,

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

/// Reads a hostname, also as the URL of its root.
#[derive(Clone)]
struct HostParser;

impl TypedValueParser for HostParser {
    type Value = String;

    /// Unlike clap's own error, this one does not repeat the value, because a pasted URL can contain a password or token.
    fn parse_ref(&self, command: &Command, _: Option<&Arg>, value: &OsStr) -> Result<String, clap::Error> {
        let text = value.to_string_lossy();
        let text = text.trim();
        let host = text.split_once("://").map_or(text, |(_, rest)| rest).trim_end_matches('/');
        match domain_name::parse(host) {
            Ok(host) if !host.contains(['/', ':', '@', '?', '#']) => Ok(host),
            _ => {
                let message = "HOST must be a hostname such as shop.example.com, without a port or a path\n";
                Err(clap::Error::raw(ErrorKind::ValueValidation, message).with_cmd(command))
            }
        }
    }
}

const EXAMPLES: &str = "\
Checks the cluster's version, the CRDs, the operator with its roles, each API token with its account ID and the products
in use, the zones, the ownership registry and cloudflared. Then it groups what fails by its cause. It only reads, so a
missing Edit permission shows once the operator has tried to write.

Exit codes: 0 if nothing fails, also with warnings; 1 if a check fails or the command cannot run.

Examples:
  kflare check

  # Confirm a host with a real request
  kflare check --visit shop.example.com

  # Check the token in CLOUDFLARE_API_TOKEN before you install kflare
  kflare check --no-cluster --cloudflare-account-id ID

  # List the permissions to give a new token
  kflare check --permissions -f cloudflare/";
