//! Defines the operator's configuration.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use kinds::{Key, Kind, names};
use model::ResourceSettings;
use routing::types::RoutingConfig;

use crate::cache::scope::Scope;
use crate::clock::Clock;
use crate::cloudflare::budgets::Budgets;
use crate::cloudflare::transport::Transport;
use crate::credentials::caller::CallerToken;
use crate::credentials::entropy::Entropy;
use crate::leader::LeaderConfig;
use crate::limits::{CONCURRENCY, OUT_OF_SYNC_MAX, PORTION};
use crate::timings::Timings;

/// The operator's configuration.
#[derive(Clone)]
pub struct Config {
    /// Timeouts, backoffs and intervals.
    pub timings: Timings,
    /// The seed for all jitter.
    pub seed: u64,
    /// The source of wall-clock time.
    pub clock: Clock,
    /// The interval at which Cloudflare is checked for changes made outside kflare. `None` disables drift checks.
    pub drift_check_interval: Option<Duration>,
    /// The interval at which each host is compared with Cloudflare. `None` disables that, and the watch of EndpointSlices.
    pub host_check_interval: Option<Duration>,
    /// The Lease on which a host check is noted, also without leader election.
    pub lease: Key,
    /// The default policy for a Cloudflare object when its Kubernetes resource is deleted.
    pub default_deletion: model::policy::Deletion,
    /// The timeout of one reconcile, not counting time spent waiting for request budget.
    pub reconcile_timeout: Duration,
    /// Leader election settings. `None` disables leader election.
    pub leader: Option<LeaderConfig>,
    /// Where the elections run. `None` runs them beside the reconciles, as virtual time requires.
    pub election_thread: Option<ElectionThread>,
    /// The file in which a replacement of the default tunnel's token appears.
    pub token_reload_file: Option<PathBuf>,
    /// For a command, the token that replaces those in Secrets which its caller may not read. The operator has `None`.
    pub caller_token: Option<CallerToken>,
    /// The kinds to reconcile. Empty when only routes are served.
    pub kinds: &'static [&'static Kind],
    /// The maximum number of concurrent reconciles.
    pub concurrency: usize,
    /// The maximum number of concurrent reconciles of one kind.
    pub concurrency_per_kind: usize,
    /// The part of the cluster to reconcile.
    pub scope: Scope,
    /// The flags that apply to every resource.
    pub settings: Arc<ResourceSettings>,
    /// The Cloudflare request budgets.
    pub budgets: Arc<Budgets>,
    /// Limits on how many members of a large unit a reconcile loads at a time.
    pub portions: Portions,
    /// The routing settings. `None` disables routing.
    pub routing: Option<RoutingConfig>,
    /// The settings of the ownership registry. `None` disables it.
    pub registry: Option<RegistryConfig>,
    /// The service that tells the cluster's public address, by record type.
    pub public_address: BTreeMap<&'static str, Transport>,
    /// The source of randomness for the secrets that kflare generates.
    pub entropy: Entropy,
}

impl Config {
    /// Returns the default configuration, with leader election disabled.
    #[must_use]
    pub fn new(clock: Clock) -> Self {
        Self {
            timings: Timings::default(),
            seed: 0,
            clock,
            drift_check_interval: None,
            host_check_interval: None,
            lease: Key::new(names::SECRET_NAMESPACE, names::LEASE),
            default_deletion: model::policy::Deletion::default(),
            reconcile_timeout: Duration::from_secs(300),
            leader: None,
            election_thread: None,
            token_reload_file: None,
            caller_token: None,
            kinds: kinds::KINDS,
            concurrency: CONCURRENCY,
            concurrency_per_kind: usize::MAX,
            scope: Scope::default(),
            settings: Arc::default(),
            budgets: Arc::default(),
            portions: Portions::default(),
            routing: None,
            registry: None,
            public_address: BTreeMap::new(),
            entropy: Entropy::default(),
        }
    }
}

/// A runtime on which no reconcile runs, with a client whose connections live there too.
#[derive(Clone)]
pub struct ElectionThread {
    /// The runtime.
    pub runtime: tokio::runtime::Handle,
    /// The client.
    pub kube: kube::Client,
}

/// Limits on how many members of a large unit are loaded at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Portions {
    /// The number of members in one portion.
    pub size: usize,
    /// Once this many members need work, the remaining portions wait for the next pass.
    pub open: usize,
}

impl Default for Portions {
    fn default() -> Self {
        Self { size: PORTION, open: OUT_OF_SYNC_MAX }
    }
}

/// The flags of the registry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RegistryConfig {
    /// The value of `--owner-id`.
    pub owner: String,
    /// The value of `--registry-zone`.
    pub zone: String,
    /// The value of `--cluster-name`.
    pub name: Option<String>,
    /// The value of `--cluster-priority`.
    pub priority: i32,
    /// The value of `--failover`.
    pub fails_over: bool,
    /// The operator's Lease, which identifies the cluster together with its namespace.
    pub lease: Key,
}
