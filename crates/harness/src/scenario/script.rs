//! The syntax tree of a scenario. `parse` builds it and `run` executes it.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use routing::types::HostOwnership;
use sandbox::fault::Fault;
use serde_json::Value;

use crate::world::{ClusterSpec, CrashPoint, DefaultTunnelFlags, Flags, GatewayApi, ResourceType, Side};

/// A parsed scenario.
#[derive(Clone, Debug)]
pub struct Script {
    /// How it is called in messages: the file's name.
    pub name: String,
    /// Where the files that it applies lie.
    pub folder: PathBuf,
    /// What the world is like at the start.
    pub setup: Setup,
    /// The line that says so, with its number; none when the world is the usual one.
    pub world: Option<(usize, String)>,
    /// Why it cannot be run beside a real API server, in real time.
    pub only_virtual: Option<String>,
    /// Why a crash at any of its writes may change its end.
    pub unswept: Option<String>,
    /// What happens.
    pub steps: Vec<Step>,
}

impl Script {
    /// True when it says itself when the operator dies or is started.
    #[must_use]
    pub fn has_crash_commands(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.command, Command::Crash(_) | Command::Start))
    }
}

/// One command of a scenario, with its source line.
#[derive(Clone, Debug)]
pub struct Step {
    /// Counted from 1.
    pub line: usize,
    /// The line without its comment.
    pub text: String,
    /// What it says.
    pub command: Command,
}

/// The initial state of a scenario, from its `world` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    /// Without the token Secret and the CloudflareAccount `main`.
    pub empty: bool,
    /// No operator runs before `start`.
    pub stopped: bool,
    /// How long each request of the operator, and each answer, may be on its way.
    pub latency: Duration,
    /// The operator's drift check interval.
    pub drift: Option<Duration>,
    /// What happens without a `deletion-policy` annotation: retain (true) or delete.
    pub retain: bool,
    /// The operator elects a leader, so it writes a Lease.
    pub election: bool,
    /// Operators that run beside each other, of which one leads.
    pub replicas: u8,
    /// Ingresses are served, through tunnel `edge` if flags say so.
    pub ingress: Option<DefaultTunnelFlags>,
    /// Whether Gateway API is served too.
    pub gateway: GatewayApi,
    /// cloudflared is run for that tunnel.
    pub connector: bool,
    /// It belongs to a Deployment.
    pub owned: bool,
    /// kflare expects cloudflared's Pods to start, which they never do in the sandbox.
    pub pending: bool,
    /// The value of `--host-ownership`.
    pub hosts: HostOwnership,
    /// The value of `--domain-filter`.
    pub domains: String,
    /// The operator's other flags.
    pub operator: Flags,
    /// kflare's own kinds are kept as their objects say.
    pub resources: bool,
    /// The scenario is run again with a crash at each write; off where it orders its own.
    pub sweep: bool,
    /// Switches of the Cloudflare side, by name.
    pub switches: BTreeMap<String, String>,
}

impl Default for Setup {
    fn default() -> Self {
        Self {
            empty: false,
            stopped: false,
            latency: Duration::ZERO,
            drift: None,
            retain: false,
            election: false,
            replicas: 1,
            ingress: None,
            gateway: GatewayApi::Off,
            connector: false,
            owned: false,
            pending: false,
            hosts: HostOwnership::default(),
            domains: String::new(),
            operator: Flags::default(),
            resources: true,
            sweep: true,
            switches: BTreeMap::new(),
        }
    }
}

/// Identifies a Kubernetes object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectName {
    /// Its resource.
    pub resource: &'static ResourceType,
    /// Empty for cluster-wide objects.
    pub namespace: String,
    /// Its name.
    pub name: String,
}

/// Selects DNS records by name, and optionally by type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordName {
    /// Full, perhaps with a final dot, or below the only zone; `@` is that zone itself.
    pub name: String,
    /// Absent: any type.
    pub kind: Option<String>,
}

/// The annotation or label that the `point` command sets to a record's ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IdField {
    /// An annotation with this key.
    Annotation(String),
    /// A label with this key.
    Label(String),
}

/// A command of the scenario language.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Creates or replaces the objects of these files.
    Apply(Vec<String>),
    /// Creates or replaces this object.
    ApplyInline(Value),
    /// Asks for an object's deletion.
    Delete(ObjectName),
    /// Runs until no work is due; perhaps with so many writes to Cloudflare.
    Settle {
        /// Writes that must reach Cloudflare.
        writes: Option<u64>,
    },
    /// Changes Cloudflare behind kflare's back.
    Cloudflare(CloudflareEdit),
    /// Arms a fault.
    Fault(FaultSpec),
    /// Disarms all faults.
    FaultClear,
    /// Kills the operator: now, or at its n-th write from now on.
    Crash(Option<CrashPoint>),
    /// Starts an operator.
    Start,
    /// Makes a cluster the current one, and creates it if it is new.
    Cluster(ClusterSpec),
    /// Deletes a cluster's records from the ownership registry.
    Forget(String),
    /// A merge patch of an object.
    Patch(ObjectName, Value),
    /// A merge patch of an object's status.
    PatchStatus(ObjectName, Value),
    /// Sets an annotation or a label to the ID of a record in Cloudflare.
    Point(ObjectName, IdField, RecordName),
    /// Sets an annotation or a label to the ID of the Cloudflare object with this product and key.
    PointAtObject(ObjectName, IdField, &'static str, String),
    /// Sets or, without a value, removes an annotation.
    Annotate(ObjectName, String, Option<String>),
    /// Drops these fields from an object's spec, as a rollback of its CRD does.
    Rollback(ObjectName, Vec<String>),
    /// Remembers all objects in Cloudflare.
    Snapshot,
    /// Lets time pass.
    Advance(Duration),
    /// Sets the clock of the operator's machine by hand.
    Jump {
        /// How far.
        by: Duration,
        /// Back instead of forward.
        back: bool,
    },
    /// Forgets the events of the Kubernetes API, as a compaction does.
    Compact,
    /// Prints what the operator would do for an object now, and for what hangs together with it.
    Plan(ObjectName),
    /// Checks something.
    Expect(Expectation),
}

/// A change made directly in Cloudflare, without kflare.
#[derive(Clone, Debug, PartialEq)]
pub enum CloudflareEdit {
    /// A record of somebody else.
    CreateRecord(RecordName, BTreeMap<String, Value>),
    /// Fields of all records of a name and type.
    SetRecord(RecordName, BTreeMap<String, Value>),
    /// Deletes all records of a name and type.
    DeleteRecord(RecordName),
    /// A zone of somebody else.
    CreateZone(String, BTreeMap<String, Value>),
    /// `status` or `plan` of a zone.
    SetZone(String, BTreeMap<String, Value>),
    /// Deletes a zone.
    DeleteZone(String),
    /// Makes an API token with this secret, or changes what it may do: all, but for the given `permissions`, `zone` or
    /// `owner`.
    IssueToken(String, BTreeMap<String, Value>),
    /// The status of a token: active, disabled, expired; absent for the first token.
    TokenStatus(Option<String>, String),
    /// Makes a token expire this long from now; the secret is absent for the first token.
    TokenExpiry(Option<String>, Duration),
    /// The only permissions of the first token.
    TokenPermissions(Vec<String>),
    /// A tunnel.
    Tunnel(TunnelEdit),
    /// An object of any other product.
    Object(ObjectSelector, ObjectEdit),
    /// Sets a switch, by name and value.
    Switch(String, String),
}

/// Selects Cloudflare objects of one product.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectSelector {
    /// The sandbox's name for the product.
    pub product: &'static str,
    /// The name, title or pattern. Absent: any.
    pub key: Option<String>,
    /// The ID of the account. Absent: any.
    pub account: Option<String>,
    /// The name of the zone. Absent: any.
    pub zone: Option<String>,
}

/// A direct change to a Cloudflare object of any product.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ObjectEdit {
    /// Creates it with these fields.
    Create(Value),
    /// Applies a merge patch.
    Set(Value),
    /// Deletes it.
    Delete,
}

/// A direct change to the Cloudflare tunnels with a given name. Deleted tunnels are ignored.
#[derive(Clone, Debug, PartialEq)]
pub enum TunnelEdit {
    /// A tunnel of somebody else: `config_src`, `tunnel_secret`, `config`, `account`.
    Create(String, BTreeMap<String, Value>),
    /// `name`, `tunnel_secret`, `config`, or how many `connections` its connectors have and at which `config_version` they stay.
    Set(String, BTreeMap<String, Value>),
    /// Deletes it, connections or not.
    Delete(String),
    /// A connector begins to run, with four connections unless `connections` says otherwise.
    Connect(String, BTreeMap<String, Value>),
    /// All its connectors end.
    Disconnect(String),
}

/// A fault to inject, and the requests that it applies to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultSpec {
    /// Whose requests.
    pub side: Side,
    /// What goes wrong.
    pub fault: Fault,
    /// How many requests are hit.
    pub times: u32,
    /// Only requests with this method.
    pub method: Option<String>,
    /// Only paths with this in them.
    pub path: Option<String>,
    /// Matching requests that pass before.
    pub after: u32,
}

/// The condition that an `expect` command checks.
#[derive(Clone, Debug, PartialEq)]
pub enum Expectation {
    /// A condition of an object, or of the first parent of a route that kflare reports on.
    Condition {
        /// Which.
        object: ObjectName,
        /// The condition's type.
        name: String,
        /// `True`, `False` or `Unknown`.
        status: String,
        /// The reason, if it matters.
        reason: Option<String>,
        /// A part of the message.
        message: Option<String>,
    },
    /// The object does not exist, or (false) exists.
    Gone(ObjectName, bool),
    /// The service token in a Secret is `current`, `previous` or `refused`.
    Credentials(ObjectName, String),
    /// A field by JSON pointer has this value; none: it is absent.
    Field(ObjectName, String, Option<Value>),
    /// Records in Cloudflare: how many, each with these fields.
    Record {
        /// Which.
        record: RecordName,
        /// How many; absent: at least one.
        count: Option<usize>,
        /// What each holds.
        fields: BTreeMap<String, Value>,
    },
    /// Zones in Cloudflare of this name.
    Zone {
        /// Its name.
        name: String,
        /// How many; absent: at least one.
        count: Option<usize>,
        /// What each holds.
        fields: BTreeMap<String, Value>,
    },
    /// Tunnels in Cloudflare of this name that are not deleted.
    Tunnel {
        /// Its name.
        name: String,
        /// How many; absent: at least one.
        count: Option<usize>,
        /// What each holds; `configuration.config` is what it is configured with.
        fields: BTreeMap<String, Value>,
    },
    /// Cloudflare objects of any product.
    Objects {
        /// Which objects.
        selector: ObjectSelector,
        /// How many; absent: at least one.
        count: Option<usize>,
        /// The values that each contains, by dotted path.
        fields: BTreeMap<String, Value>,
    },
    /// The rules of a tunnel in Cloudflare, in order.
    Rules {
        /// The tunnel's name.
        tunnel: String,
        /// Each as `HOST[PATH]=SERVICE`, `*` for every host, with `+SETTING=VALUE` for each of the origin's settings.
        rules: Vec<String>,
    },
    /// The service to which cloudflared sends a request.
    Url {
        /// The tunnel's name.
        tunnel: String,
        /// The request.
        url: String,
        /// The service of the first rule that matches.
        service: String,
        /// The AccessApplication whose tokens that rule must require.
        application: Option<ObjectName>,
        /// The rule must require no token.
        is_public: bool,
    },
    /// What the simulated edge answers to a request.
    Visit {
        /// The request's host.
        host: String,
        /// Its path, as the visitor sends it.
        path: String,
        /// The values of `status`, `end`, `entry`, `ingress` and `service` that matter.
        fields: BTreeMap<String, String>,
    },
    /// The rules of a phase's entry point, in order.
    Order {
        /// The phase.
        phase: String,
        /// The name of the zone. Absent: the only one.
        zone: Option<String>,
        /// The key of each rule.
        rules: Vec<String>,
    },
    /// Requests of the operator during the last `settle` or `advance`.
    Calls {
        /// The method.
        method: String,
        /// The route with placeholders.
        route: String,
        /// How many.
        count: u64,
    },
    /// Writes during the last `settle` or `advance`.
    Writes(Side, u64),
    /// Events with this reason about an object.
    Events(ObjectName, String, usize),
    /// Cloudflare's objects are those of the last `snapshot`, or (false) they differ.
    Snapshot(bool),
    /// Cloudflare's objects have the IDs of those at the last `snapshot`, so none was deleted or created.
    SnapshotIds,
    /// The requests of the last `settle` or `advance` had empty values only at these JSON pointers.
    EmptyValues(Vec<String>),
    /// No object carries a finalizer of kflare.
    NoFinalizers,
    /// The operator's Lease remembers this many kept objects.
    Kept(usize),
}
