//! Defines the flags of `kflare sandbox` and `kflare sandbox run`.

use std::path::PathBuf;
use std::time::Duration;

use clap::builder::BoolishValueParser;
use clap::{Args, Subcommand, ValueEnum};
use operator::telemetry::log::Level;
use sandbox::cloudflare::Plan;

use super::reporter::Output;
use crate::flags::{ManifestArguments, RegistryArguments, duration};

/// The arguments of `kflare sandbox`.
#[derive(Args, Debug)]
#[command(args_conflicts_with_subcommands = true, after_help = EXAMPLES)]
pub struct SandboxArguments {
    /// The subcommand. Without one, the sandbox is served.
    #[command(subcommand)]
    pub command: Option<SandboxCommand>,
    /// The flags that apply without a subcommand.
    #[command(flatten)]
    pub serve: ServeArguments,
}

/// The flags for serving a sandbox.
#[derive(Args, Debug)]
pub struct ServeArguments {
    /// Manifests to apply: a file, a directory, or - for standard input
    ///
    /// Defaults to the built-in samples. A file may contain several documents. Missing namespaces are created. The
    /// account of each CloudflareAccount, and the token in the Secret that it references, are registered in the
    /// simulated Cloudflare. Manifests therefore work unchanged if those Secrets are among the files.
    #[arg(long = "filename", short = 'f', env = "KFLARE_FILENAME", value_name = "PATH")]
    pub filename: Vec<PathBuf>,

    /// The flags -R and -k.
    #[command(flatten)]
    pub manifests: ManifestArguments,

    /// Exit once everything has settled: 0 if every resource is Ready and no host is down, otherwise 1
    ///
    /// No ports are opened.
    #[arg(long, env = "KFLARE_ONCE", value_parser = BoolishValueParser::new(), conflicts_with = "no_operator")]
    pub once: bool,

    /// Maximum time that --once waits for everything to settle
    #[arg(long, env = "KFLARE_TIMEOUT", value_name = "DURATION", default_value = "5m", value_parser = duration::parse)]
    pub timeout: Duration,

    /// Serve only the simulated APIs, for use with a separate `kflare run`
    #[arg(long, env = "KFLARE_NO_OPERATOR", value_parser = BoolishValueParser::new())]
    pub no_operator: bool,

    /// Port of the simulated Kubernetes API on 127.0.0.1; 0 picks a free port
    #[arg(long, env = "KFLARE_KUBERNETES_PORT", value_name = "PORT", default_value_t = 0)]
    pub kubernetes_port: u16,

    /// Port of the simulated Cloudflare API on 127.0.0.1; 0 picks a free port
    #[arg(long, env = "KFLARE_CLOUDFLARE_PORT", value_name = "PORT", default_value_t = 0)]
    pub cloudflare_port: u16,

    /// Port of the simulated Cloudflare edge on 127.0.0.1; 0 picks a free port
    ///
    /// The edge responds to an HTTP request with the DNS record, tunnel, rule and Service that would handle it.
    #[arg(long, env = "KFLARE_EDGE_PORT", value_name = "PORT", default_value_t = 0)]
    pub edge_port: u16,

    /// Path of the kubeconfig to write
    ///
    /// The file is deleted on exit. An existing file is replaced only if a sandbox wrote it.
    #[arg(
        long,
        env = "KFLARE_KUBECONFIG",
        value_name = "FILE",
        default_value = "./kflare-sandbox.kubeconfig"
    )]
    pub kubeconfig: PathBuf,

    /// Also serve a second, empty cluster on the same Cloudflare, and write its kubeconfig to this file
    #[arg(long, env = "KFLARE_SECOND_KUBECONFIG", value_name = "FILE", conflicts_with = "once")]
    pub second_kubeconfig: Option<PathBuf>,

    /// Random seed for generated IDs and jitter
    #[arg(long, env = "KFLARE_SEED", value_name = "NUMBER", default_value_t = 1)]
    pub seed: u64,

    /// Cloudflare plan of new zones, which sets quotas, batch sizes and rule features
    #[arg(long, env = "KFLARE_PLAN", value_name = "PLAN", default_value = "free")]
    pub plan: PlanName,

    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    pub output: Output,

    /// Print each object and each change, and the state of the simulated Cloudflare
    #[arg(long, short, env = "KFLARE_VERBOSE", value_parser = BoolishValueParser::new())]
    pub verbose: bool,

    /// Level of the operator's log on standard error
    ///
    /// Redirect the log with 2>FILE, because it disturbs the live table.
    #[arg(long, env = "KFLARE_LOG_LEVEL", value_name = "LEVEL", default_value = "off")]
    pub log_level: Level,

    /// The flags of the operator's ownership registry.
    #[command(flatten)]
    pub registry: RegistryArguments,
}

/// The Cloudflare plan of a zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum PlanName {
    /// 200 records per zone, batches of 200
    Free,
    /// 3,500 records per zone, batches of 3,500
    Pro,
    /// 3,500 records per zone, batches of 3,500
    Business,
    /// 1,000,000 records per zone, batches of 3,500
    Enterprise,
}

impl From<PlanName> for Plan {
    fn from(name: PlanName) -> Self {
        match name {
            PlanName::Free => Self::Free,
            PlanName::Pro => Self::Pro,
            PlanName::Business => Self::Business,
            PlanName::Enterprise => Self::Enterprise,
        }
    }
}

/// The subcommands of `kflare sandbox`.
#[derive(Subcommand, Debug)]
pub enum SandboxCommand {
    /// Run scenarios: text files that list steps and their expected results
    Run(ScenarioArguments),
}

/// The arguments of `kflare sandbox run`.
#[derive(Args, Debug)]
#[command(after_help = SCENARIO_EXAMPLES)]
pub struct ScenarioArguments {
    /// Scenario files, or directories that contain them
    #[arg(required = true, value_name = "SCENARIO")]
    pub scenarios: Vec<PathBuf>,

    /// Random seed for generated IDs and jitter
    #[arg(long, env = "KFLARE_SEED", value_name = "NUMBER", default_value_t = 1)]
    pub seed: u64,

    /// Print only the result of each scenario, without its transcript
    #[arg(long, short, env = "KFLARE_QUIET", value_parser = BoolishValueParser::new())]
    pub quiet: bool,
}

const EXAMPLES: &str = "\
The simulated Kubernetes and Cloudflare run inside this process and listen only on 127.0.0.1. Their state is lost on exit.

Examples:
  # run the demo, then explore it with kflare status, kubectl and curl
  kflare sandbox

  # test your own manifests: exits with 0 if every resource is Ready
  kflare sandbox -f manifests/ --once

  # run the operator as a separate process that you can kill and restart
  kflare sandbox --no-operator --cloudflare-port 8787
  kflare run --kubeconfig ./kflare-sandbox.kubeconfig \\
    --namespace kflare-system \\
    --cloudflare-api-url http://127.0.0.1:8787/client/v4

  # try a second cluster of the same owner
  kflare sandbox --owner-id demo --registry-zone example.com \\
    --second-kubeconfig green.kubeconfig

  # print one JSON object per line; `event` is serving, turned, gone,
  # settled or retrying
  kflare sandbox -o json

  # cause drift by deleting a record directly in the simulated Cloudflare
  kflare sandbox --cloudflare-port 8787
  curl -s http://127.0.0.1:8787/_sandbox/state
  curl -s -X DELETE http://127.0.0.1:8787/_sandbox/zones/ZONE/dns_records/RECORD

  # show the record, tunnel, rule and Service that handle a request
  kflare sandbox --edge-port 8080
  curl -H 'Host: app.example.com' http://127.0.0.1:8080/path";

const SCENARIO_EXAMPLES: &str = "\
A scenario is a text file of steps such as apply, settle, cf, fault, crash, patch, delete, advance and expect. Time is
simulated, so hours take milliseconds. The same seed gives the same run. See docs/dev/scenarios.md for the language.

Examples:
  kflare sandbox run scenarios/dns_record/ttl_drift.txt
  kflare sandbox run scenarios --quiet";
