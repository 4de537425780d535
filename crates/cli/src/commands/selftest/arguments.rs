//! Command-line flags and help text of `kflare selftest`.

use std::path::PathBuf;

use clap::Args;
use clap::builder::BoolishValueParser;
use kinds::Kind;

use crate::export::arguments::kind;
use crate::flags::{trimmed, zone};
use crate::output::format::Format;

/// Arguments of `kflare selftest`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct SelftestArguments {
    /// ID of the Cloudflare account, if the token sees the zone in several
    ///
    /// The API token comes from CLOUDFLARE_API_TOKEN.
    #[arg(long, env = "CLOUDFLARE_ACCOUNT_ID", value_name = "ID", value_parser = trimmed)]
    pub account_id: Option<String>,

    /// An active zone of the account, for the test's DNS record, route and rules
    #[arg(long, env = "KFLARE_ZONE", value_name = "NAME", value_parser = zone)]
    pub zone: String,

    /// Test only these kinds and those that they need, such as DNSRecord,RedirectRule
    #[arg(long, env = "KFLARE_KINDS", value_name = "KINDS", value_delimiter = ',', value_parser = kind)]
    pub kinds: Vec<&'static Kind>,

    /// Also create objects that Cloudflare may bill, such as load balancers. Without --kinds, test only those
    #[arg(long, env = "KFLARE_BILLED", value_parser = BoolishValueParser::new())]
    pub billed: bool,

    /// Do not ask for confirmation
    #[arg(long, env = "KFLARE_YES", value_parser = BoolishValueParser::new())]
    pub yes: bool,

    /// Instead of testing, delete the objects that earlier runs left behind
    #[arg(long, env = "KFLARE_CLEANUP", value_parser = BoolishValueParser::new(), conflicts_with = "report")]
    pub cleanup: bool,

    /// Write the failing requests and responses to this file, redacted for a public bug report
    #[arg(long, env = "KFLARE_REPORT", value_name = "FILE")]
    pub report: Option<PathBuf>,

    /// Output format
    #[arg(long, short = 'o', env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    pub output: Format,

    /// Base URL of the Cloudflare API
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,
}

const EXAMPLES: &str = "\
Runs the operator against your account, without a cluster. It creates, edits and deletes one object of each kind, under
a random kflare-selftest- name, and writes to nothing else. It lists these objects and asks first.

It exits with 0 if at least one object passed and no kind failed. It exits with 1 after a failure or an interruption,
or if an object may be left behind.

Examples:
  kflare selftest --zone example.com --report selftest.json

  # Delete what a killed run left behind
  kflare selftest --zone example.com --cleanup";
