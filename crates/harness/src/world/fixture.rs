//! The options of a simulated environment, and the objects that exist in Kubernetes and Cloudflare when it starts.

use std::sync::LazyLock;
use std::time::Duration;

pub use kinds::names::{SECRET_NAME, SECRET_NAMESPACE};
use operator::Portions;
use routing::types::HostOwnership;
use sandbox::cloudflare::{Cloudflare, Switches, Token};
use sandbox::kubernetes::{ApiServer, SharedCrds, Status};
use serde_json::{Value, json};

use super::gateway::{self, GatewayApi};

/// The Cloudflare account, the one that the samples name.
pub const ACCOUNT_ID: &str = "0123456789abcdef0123456789abcdef";
/// How Cloudflare calls it.
pub const ACCOUNT_NAME: &str = "Sandbox";
/// The API token. It is of the form of real ones, and no output may ever show it.
pub const TOKEN: &str = "sandboxTokenThatNoOutputMayEverShow00000";
/// The key in the Secret.
pub const TOKEN_KEY: &str = "CF_API_TOKEN";

/// The tunnel that Ingresses go through.
pub const TUNNEL: &str = "edge";

/// The CloudflareAccount of the samples.
pub const ACCOUNT: &str = "main";

/// The Deployment of the operator itself, as the flags of owned connectors name it.
pub const OWNER: &str = "kflare";

/// How the operator's flags configure the default tunnel, which serves Ingresses whose class names no Tunnel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DefaultTunnelFlags {
    /// Nothing: there are only those that classes name.
    None,
    /// A token and an account's ID.
    #[default]
    Token,
    /// The CloudflareAccount [`ACCOUNT`].
    Account,
}

/// Options for creating a simulated environment.
#[derive(Clone, Debug)]
pub struct Options {
    /// Decides every ID, name and jitter.
    pub seed: u64,
    /// Without the token Secret and the CloudflareAccount `main`.
    pub empty: bool,
    /// How Cloudflare behaves where its documentation is silent.
    pub switches: Switches,
    /// The operator's drift check interval.
    pub drift_interval: Option<Duration>,
    /// Objects without a `deletion-policy` stay in Cloudflare.
    pub retain: bool,
    /// The operator elects a leader, and so writes a Lease.
    pub election: bool,
    /// Operators that run beside each other; more than one need an election.
    pub replicas: u8,
    /// Ingresses are served, with comments on records from this template.
    pub ingress: Option<String>,
    /// Whether Gateway API is served too.
    pub gateway: GatewayApi,
    /// What the flags say of tunnel [`TUNNEL`].
    pub flags: DefaultTunnelFlags,
    /// cloudflared is run for that tunnel, as the flags have it by default.
    pub connector: bool,
    /// Its objects belong to the Deployment [`OWNER`].
    pub owned: bool,
    /// kflare expects cloudflared's Pods to start, which they never do in the sandbox.
    pub pending: bool,
    /// A lookup of the cluster's public address answers with one that is reserved for documentation.
    pub has_public_address: bool,
    /// The value of `--host-ownership`.
    pub hosts: HostOwnership,
    /// The value of `--domain-filter`.
    pub domains: String,
    /// The operator's other flags.
    pub operator: super::Flags,
    /// The operator keeps kflare's own kinds; without, it serves Ingresses alone.
    pub resources: bool,
    /// Kubernetes keeps every version of every object.
    pub history: bool,
    /// Kubernetes says in `managedFields` who set a field, and CRDs have descriptions. Only kubectl shows either.
    pub owners: bool,
    /// Watches time out and get a bookmark every minute, as on a real API server. Tests are faster without.
    pub watch_timeouts: bool,
    /// How passes of the operator take in the members of a large unit.
    pub portions: Portions,
    /// Whatever goes to Cloudflare and back is held against the facts of the real API. It costs time that only tests have.
    pub schemas: bool,
    /// The operator's pauses are so many times as long as in production.
    pub factor: f64,
    /// Each request of the operator, and each answer, is on its way for up to so long.
    pub latency: Duration,
    /// Decides those times, and varies the operator's jitter, while IDs and names stay those of the seed.
    pub machine: u64,
}

impl Options {
    /// The same for an operator whose pauses are scaled.
    pub fn scaled(mut self, factor: f64) -> Self {
        // What the operator grants to new zones and tokens is scaled, and so is what they take.
        let spread = &mut self.switches.lag.access_after_create;
        *spread = spread.mul_f64(factor);
        self.switches.route_after_upload = self.switches.route_after_upload.mul_f64(factor);
        // That a zone's first seconds are over would be written to its status during whichever step runs then.
        self.switches.zone_status_initializing = false;
        Self { factor, ..self }
    }
}

impl Options {
    /// Whether any namespace may add paths to any host.
    pub fn shares_hosts(&self) -> bool {
        self.hosts == HostOwnership::Shared
    }

    /// Whether each host belongs to one namespace.
    pub fn has_host_owners(&self) -> bool {
        self.hosts == HostOwnership::Namespace
    }
}

impl Default for Options {
    fn default() -> Self {
        Self {
            seed: 1,
            empty: false,
            switches: Switches::default(),
            drift_interval: None,
            retain: false,
            election: false,
            replicas: 1,
            ingress: None,
            gateway: GatewayApi::Off,
            flags: DefaultTunnelFlags::default(),
            connector: false,
            owned: false,
            pending: false,
            has_public_address: false,
            hosts: HostOwnership::default(),
            domains: String::new(),
            operator: super::Flags::default(),
            resources: true,
            history: false,
            owners: false,
            watch_timeouts: false,
            portions: Portions::default(),
            schemas: cfg!(debug_assertions),
            factor: 1.0,
            latency: Duration::ZERO,
            machine: 0,
        }
    }
}

/// The CRDs without descriptions, which only kubectl shows. They are most of a CRD.
static BARE_CRDS: LazyLock<SharedCrds> = LazyLock::new(|| SharedCrds::new(crds().map(without_descriptions)));

fn crds() -> impl Iterator<Item = Value> {
    kinds::CRDS.iter().filter_map(|crd| serde_json::from_str(crd).ok())
}

fn without_descriptions(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(without_descriptions).collect(),
        Value::Object(members) => {
            let kept =
                members.into_iter().filter(|(name, value)| name != "description" || !value.is_string());
            kept.map(|(name, value)| (name, without_descriptions(value))).collect()
        }
        other => other,
    }
}

pub(super) fn set(kubernetes: &ApiServer, options: &Options) -> Result<(), Status> {
    if !options.watch_timeouts {
        kubernetes.keep_watches_open();
    }
    if options.owners {
        kubernetes.install_crds(&crds().collect::<Vec<_>>())?;
    } else {
        kubernetes.forget_owners();
        BARE_CRDS.install_in(kubernetes)?;
    }
    if options.gateway == GatewayApi::On {
        kubernetes.install_crds(&gateway::CRDS)?;
    }
    if options.history {
        kubernetes.keep_history();
    }
    objects(options).into_iter().try_for_each(|object| kubernetes.apply(object).map(drop))
}

/// The account and the token that every Cloudflare here begins with.
pub fn furnish(cloudflare: &Cloudflare) {
    cloudflare.add_account(ACCOUNT_ID, ACCOUNT_NAME);
    cloudflare.add_token(TOKEN, Token::all(ACCOUNT_ID));
}

/// What stands in Kubernetes.
pub fn objects(options: &Options) -> Vec<Value> {
    let mut objects = vec![namespace()];
    if !options.empty {
        objects.extend([secret(), account()]);
    }
    objects
}

fn namespace() -> Value {
    json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": SECRET_NAMESPACE } })
}

fn secret() -> Value {
    json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": { "name": SECRET_NAME, "namespace": SECRET_NAMESPACE },
        "stringData": { TOKEN_KEY: TOKEN },
    })
}

fn account() -> Value {
    json!({
        "apiVersion": kinds::names::API_VERSION,
        "kind": "CloudflareAccount",
        "metadata": { "name": "main" },
        "spec": {
            "accountID": ACCOUNT_ID,
            "tokenSecretRef": { "name": SECRET_NAME, "namespace": SECRET_NAMESPACE },
        },
    })
}
