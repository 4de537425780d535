//! Defines the flags of `kflare run` and validates their values.
//!
//! The flags of the Go kflare keep their names, so its manifests keep working. Rarely used flags set `hide_short_help`,
//! which leaves them out of `-h` but not out of `--help`.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use clap::builder::BoolishValueParser;
use operator::telemetry::log::Level;

use super::connector::ConnectorArguments;
use super::controllers::Controller;
use super::metrics::MetricsArguments;
use crate::flags::deletion_policy::DeletionPolicy;
use crate::flags::duration;
use crate::flags::ingress::IngressArguments;
use crate::flags::log_format::LogFormat;
use crate::flags::ownership::OwnershipArguments;
use crate::flags::scope::{ScopeArguments, namespace};
use crate::flags::text::trimmed;

const LOGGING: &str = "Logging";

/// The flags of `kflare run`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct RunArguments {
    /// Path to the kubeconfig
    ///
    /// Defaults to KUBECONFIG, then ~/.kube/config, then the Pod's service account.
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,

    /// Kubeconfig context to use
    ///
    /// Defaults to the current context.
    #[arg(long, env = "KFLARE_CONTEXT", value_name = "NAME", value_parser = trimmed)]
    pub context: Option<String>,

    /// Namespace of the leader election Lease
    ///
    /// The default is the Pod's namespace or, outside a cluster, the
    /// namespace of the kubeconfig context. Use the same namespace for all replicas in a cluster. Replicas with
    /// different namespaces each become leader and write at the same time.
    #[arg(long, env = "NAMESPACE", value_name = "NAME", value_parser = namespace)]
    pub namespace: Option<String>,

    /// Controllers to run, comma-separated
    ///
    /// Without `resources`, kflare serves only Ingresses and Gateways, and needs neither its CRDs nor permissions for them (see
    /// deploy/ingress). It then cannot see DNSRecords, so it treats a DNSRecord's record for an Ingress host as
    /// unmanaged.
    #[arg(
        long,
        env = "CONTROLLERS",
        value_name = "NAMES",
        value_enum,
        value_delimiter = ',',
        default_value = "resources,ingress,connector,gateway"
    )]
    pub controllers: Vec<Controller>,

    /// The flag of STRRL's ingress controller. It is refused if true, because kflare would remove its Gateways' hosts
    #[arg(long, hide = true, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub enable_gateway_api: bool,

    /// Base URL of the Cloudflare API
    ///
    /// Change it to use a proxy or a sandbox. HTTPS_PROXY and NO_PROXY also apply.
    #[arg(long, hide_short_help = true, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,

    /// Time between drift checks
    ///
    /// A drift check finds changes made in Cloudflare outside kflare. The interval varies randomly by up to 10%. 0
    /// turns the checks off. Drift is then found at the resource's next reconcile, within ten hours.
    #[arg(long, env = "DRIFT_CHECK_INTERVAL", value_name = "DURATION", default_value = "1h", value_parser = duration::parse)]
    pub drift_check_interval: Duration,

    /// Time between host checks
    ///
    /// A host check compares each host's zone, record, login, tunnel and rule with Cloudflare, and reports the differences in
    /// metrics and Events. It repairs nothing. The flag also makes kflare watch EndpointSlices, to report Pods that are not
    /// ready. 0 turns both off.
    #[arg(long, env = "HOST_CHECK_INTERVAL", value_name = "DURATION", default_value = "5m", value_parser = duration::parse)]
    pub host_check_interval: Duration,

    /// Default deletion policy
    ///
    /// Decides what happens in Cloudflare when a resource without the kflare.dev/deletion-policy annotation is deleted.
    #[arg(long, env = "DEFAULT_DELETION_POLICY", value_name = "POLICY", default_value = "delete")]
    pub default_deletion_policy: DeletionPolicy,

    /// The flags for deletion guards and adoption.
    #[command(flatten)]
    pub ownership: OwnershipArguments,

    /// Time limit for one reconcile
    ///
    /// Time spent waiting for the Cloudflare rate limit does not count. 0 means no limit.
    #[arg(long, hide_short_help = true, env = "RECONCILE_TIMEOUT", value_name = "DURATION", default_value = "5m", value_parser = duration::parse)]
    pub reconcile_timeout: Duration,

    /// Maximum number of concurrent reconciles of one kind
    ///
    /// One reconcile can cover many resources, such as all DNSRecords of a zone. By default, eight reconciles of any
    /// kinds run at once.
    #[arg(long, hide_short_help = true, env = "MAX_CONCURRENT_RECONCILES", value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..))]
    pub max_concurrent_reconciles: Option<u16>,

    /// Time that a deleted resource's Cloudflare object waits for a successor
    ///
    /// If a resource with another name and the same spec is created in this time, it takes over the object. A successor
    /// that already exists needs no wait. A deleted Ingress or HTTPRoute is served for this long too. 0 deletes at once.
    #[arg(long, hide_short_help = true, env = "RENAME_GRACE_PERIOD", value_name = "DURATION", default_value = "30s", value_parser = duration::parse)]
    pub rename_grace_period: Duration,

    /// Time between checks of each CloudflareAccount's token, or 0 to disable them
    #[arg(long, hide_short_help = true, env = "TOKEN_CHECK_INTERVAL", value_name = "DURATION", default_value = "1h", value_parser = duration::parse)]
    pub token_check_interval: Duration,

    /// How long before a token expires each check warns, or 0 for no warning
    #[arg(long, hide_short_help = true, env = "TOKEN_EXPIRY_WARNING", value_name = "DURATION", default_value = "336h", value_parser = duration::parse)]
    pub token_expiry_warning: Duration,

    /// Maximum number of Cloudflare API calls per token in five minutes, or 0 for no limit
    ///
    /// Cloudflare allows 1200 for all tools of a user together. A CloudflareAccount's spec.rateLimit overrides the flag.
    #[arg(
        long,
        hide_short_help = true,
        env = "CLOUDFLARE_RATE_LIMIT",
        value_name = "CALLS",
        default_value = "900"
    )]
    pub cloudflare_rate_limit: u64,

    /// File whose content replaces --cloudflare-api-token whenever it changes
    ///
    /// Mount the token's Secret there, and a new token needs no restart. The chart does that.
    #[arg(long, hide_short_help = true, env = "TOKEN_RELOAD_FILE", value_name = "FILE")]
    pub token_reload_file: Option<PathBuf>,

    /// URL that answers with the cluster's public IPv4 address, for DNSRecords with contentFrom.publicIP
    ///
    /// For example https://api.cloudflare.com/cdn-cgi/trace. kflare requests it once a minute, and only while such a record exists.
    #[arg(long, hide_short_help = true, env = "PUBLIC_IPV4_URL", value_name = "URL", value_parser = trimmed)]
    pub public_ipv4_url: Option<String>,

    /// The same for IPv6. The same URL can serve both
    #[arg(long, hide_short_help = true, env = "PUBLIC_IPV6_URL", value_name = "URL", value_parser = trimmed)]
    pub public_ipv6_url: Option<String>,

    /// Factor that shortens the operator's delays, for tests. Delays that decide who manages an object are not shortened
    #[arg(long, hide = true, value_name = "FACTOR", default_value = "1", value_parser = factor)]
    pub timings_factor: f64,

    /// The flags of the metrics endpoint.
    #[command(flatten)]
    pub metrics: MetricsArguments,

    /// Address that serves /healthz and /readyz, or 0 to disable them
    #[arg(
        long,
        hide_short_help = true,
        env = "HEALTH_PROBE_BIND_ADDRESS",
        value_name = "ADDRESS",
        default_value = ":8081"
    )]
    pub health_probe_bind_address: String,

    /// Log level
    ///
    /// One of error, warn, info, debug and trace, or a zap verbosity: 0 is info, 1 and 2 are debug, and higher is
    /// trace.
    #[arg(long, short = 'v', alias = "zap-log-level", env = "LOG_LEVEL", value_name = "LEVEL", default_value = "info", default_value_if("zap_devel", "true", "debug"), help_heading = LOGGING)]
    pub log_level: Level,

    /// Log format
    ///
    /// `console` is an alias for `text`.
    #[arg(long, alias = "zap-encoder", env = "LOG_FORMAT", value_name = "FORMAT", default_value = "json", default_value_if("zap_devel", "true", "text"), help_heading = LOGGING)]
    pub log_format: LogFormat,

    /// Log as text at the debug level, unless other flags say otherwise
    #[arg(long, hide = true, env = "ZAP_DEVEL", value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub zap_devel: bool,

    /// Format of timestamps in the log: epoch, millis or nanos for numbers, otherwise RFC 3339
    #[arg(long, hide = true, env = "ZAP_TIME_ENCODING", value_name = "FORMAT")]
    pub zap_time_encoding: Option<String>,

    /// The flags that limit what the operator reads and changes.
    #[command(flatten)]
    pub scope: ScopeArguments,

    /// The Ingress flags.
    #[command(flatten)]
    pub ingress: IngressArguments,
    /// The cloudflared flags.
    #[command(flatten)]
    pub connector: ConnectorArguments,

    /// Flags of the Go kflare that have no effect.
    #[command(flatten)]
    pub switches: IgnoredFlags,
}

/// Flags of the Go kflare that have no effect. They are hidden from help, but accepted so that its manifests work.
///
/// As in Go, the boolean flags take an optional value: `--leader-elect` or `--leader-elect=false`.
#[derive(Args, Debug)]
pub struct IgnoredFlags {
    /// Ignored: leader election is always on
    #[arg(long, hide = true, env = "LEADER_ELECT", value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub leader_elect: bool,

    /// Ignored: the metrics and health endpoints use HTTP/1.1
    #[arg(long, hide = true, env = "ENABLE_HTTP2", value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub enable_http2: bool,

    /// Ignored: errors are logged with their causes
    #[arg(long, hide = true, env = "ZAP_STACKTRACE_LEVEL", value_name = "LEVEL")]
    pub zap_stacktrace_level: Option<String>,
}

impl IgnoredFlags {
    /// Returns a warning for each ignored flag that is set and whose effect the user may expect.
    #[must_use]
    pub fn notices(&self) -> Vec<&'static str> {
        let notices = [
            (self.enable_http2, "--enable-http2 is ignored: the endpoints use HTTP/1.1"),
            (
                self.zap_stacktrace_level.is_some(),
                "--zap-stacktrace-level is ignored: errors are logged with their causes",
            ),
        ];
        notices.into_iter().filter(|(is_set, _)| *is_set).map(|(_, notice)| notice).collect()
    }
}

/// Parses a duration greater than zero. A zero timeout would cancel every reconcile, and a zero interval would spin.
pub(crate) fn positive(text: &str) -> Result<Duration, String> {
    let duration = duration::parse(text).map_err(|error| error.to_string())?;
    if duration.is_zero() {
        Err("the duration must be greater than zero, for example 5m".to_owned())
    } else {
        Ok(duration)
    }
}

/// Parses `--timings-factor`, which must be in the range (0, 1].
fn factor(text: &str) -> Result<f64, String> {
    let fits = |factor: &f64| *factor > 0.0 && *factor <= 1.0;
    text.parse().ok().filter(fits).ok_or_else(|| "the factor must be greater than 0 and at most 1".to_owned())
}

const EXAMPLES: &str = "\
Examples:
  # in a Pod, as the chart in deploy/charts/kflare runs it
  kflare run

  # on your machine, against the cluster of your current context
  kflare run --log-format text --namespace kflare-system";
