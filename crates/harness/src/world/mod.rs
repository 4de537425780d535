//! Runs the operator and the simulated Kubernetes and Cloudflare APIs in one process, for tests, scenarios,
//! `kflare sandbox` and benchmarks. Callers use `World` to start and kill the operator and to advance time.

mod catalog;
mod clusters;
mod connectors;
pub mod credentials;
pub mod fixture;
mod flags;
mod gate;
pub mod gateway;
mod settle;
pub mod values;
pub mod wiring;

use std::cell::Cell;

use jiff::{SignedDuration, Timestamp};
use operator::{Config, Leadership, Operator, Transport};
use routing::types::HostOwnership;
use sandbox::clock::Clock;
use sandbox::cloudflare::Cloudflare;
use sandbox::kubernetes::{ApiServer, Status};
use serde_json::Value;

pub use self::catalog::ResourceType;
pub use self::clusters::{ClusterSpec, FIRST_CLUSTER};
pub use self::connectors::Connectors;
pub use self::fixture::{
    ACCOUNT, ACCOUNT_ID, ACCOUNT_NAME, DefaultTunnelFlags, OWNER, Options, SECRET_NAME, SECRET_NAMESPACE,
    TOKEN, TOKEN_KEY, TUNNEL,
};
pub use self::flags::Flags;
pub use self::gate::{CrashPoint, CrashSide, Gate, Side, Writes};
pub use self::gateway::GatewayApi;
pub use self::settle::Settled;

/// When every world begins, so that no output holds the wall clock.
const EPOCH: Timestamp = Timestamp::constant(1_767_225_600, 0);

/// A simulated Kubernetes API and Cloudflare API, with an operator that can be started and killed.
///
/// # Assumptions
///
/// All tasks run on the runtime in which [`World::new`] was called. With paused time, a run is deterministic: the same
/// steps and seed produce the same requests.
pub struct World {
    /// The Kubernetes side.
    pub kubernetes: ApiServer,
    /// The Cloudflare side.
    pub cloudflare: Cloudflare,
    /// The clock of both.
    pub clock: Clock,
    /// The clock of the machine that the operator runs on, which can go wrong.
    pub node_clock: Clock,
    /// When that clock was set, and by how much.
    pub jumps: Vec<(Timestamp, SignedDuration)>,
    /// The start and the end of each time in which no operator ran.
    pub(crate) stops: Vec<[Timestamp; 2]>,
    /// When the last operator was killed, until the next one starts.
    stopped_at: Option<Timestamp>,
    /// The name of the current cluster.
    pub name: String,
    /// The other clusters on the same Cloudflare.
    others: Vec<World>,
    /// The clusters that were forgotten while they were stopped.
    pub forgotten: Vec<World>,
    /// Lets a checker look at Cloudflare after each write of this cluster's operator.
    pub on_write: gate::WriteHook,
    options: Options,
    replicas: Vec<Replica>,
    /// How many were ever started: each has a name of its own.
    started: u32,
    /// What those wrote that are gone.
    past: Writes,
    /// A write that is to kill whoever makes it, while nobody runs.
    armed: Cell<Option<CrashPoint>>,
    /// In a crash sweep, the write that kills the operator of each new cluster.
    swept: Option<CrashPoint>,
    /// Whether an armed write has killed an operator that has not been started since.
    has_fallen: bool,
    _held: Held,
}

/// No world ends unnoticed in which something did not fit the facts of the real API, or was not even held to them.
struct Held {
    cloudflare: Cloudflare,
    /// Whether it is to be: nowhere else is a debug build for.
    schemas: bool,
}

impl Drop for Held {
    fn drop(&mut self) {
        if std::thread::panicking() {
            return;
        }
        let violations = violations(&self.cloudflare);
        assert!(violations.is_empty(), "{}", violations.join("\n"));
        let is_checked = self.cloudflare.checked().requests > 0;
        let was_asked = self.cloudflare.log().total() > 0;
        assert!(
            is_checked || !was_asked || !self.schemas,
            "no request was held to the facts of Cloudflare's API"
        );
    }
}

/// What did not fit the facts of the real API since the last time, in words.
pub fn violations(cloudflare: &Cloudflare) -> Vec<String> {
    cloudflare
        .take_violations()
        .iter()
        .map(|violation| format!("Cloudflare's API knows no such thing: {violation}"))
        .collect()
}

/// A running operator and the line between it and the two worlds.
struct Replica {
    operator: Operator,
    gate: Gate,
}

impl World {
    /// Two worlds with our CRDs, a Cloudflare account and its token; unless the options say otherwise also the
    /// token's Secret and the CloudflareAccount `main`. No operator yet.
    pub fn new(options: Options) -> Result<Self, Status> {
        Self::starting_at(EPOCH, options)
    }

    /// The same at another time, for a sandbox that people look at.
    pub fn starting_at(epoch: Timestamp, options: Options) -> Result<Self, Status> {
        let clock = Clock::starting_at(epoch);
        let cloudflare = Cloudflare::with_switches(clock.clone(), options.seed, options.switches.clone());
        if options.schemas {
            cloudflare.hold_to_schemas();
        }
        fixture::furnish(&cloudflare);
        let kubernetes = ApiServer::new(clock.clone(), options.seed);
        fixture::set(&kubernetes, &options)?;
        Ok(Self::of_parts(kubernetes, cloudflare, clock, options))
    }

    fn of_parts(kubernetes: ApiServer, cloudflare: Cloudflare, clock: Clock, options: Options) -> Self {
        Self {
            kubernetes,
            _held: Held {
                cloudflare: cloudflare.clone(),
                schemas: options.schemas || cfg!(debug_assertions),
            },
            cloudflare,
            node_clock: Clock::starting_at(clock.now()),
            jumps: Vec::new(),
            stops: Vec::new(),
            stopped_at: None,
            clock,
            name: FIRST_CLUSTER.to_owned(),
            others: Vec::new(),
            forgotten: Vec::new(),
            on_write: gate::WriteHook::default(),
            options,
            replicas: Vec::new(),
            started: 0,
            past: Writes::default(),
            armed: Cell::new(None),
            swept: None,
            has_fallen: false,
        }
    }

    /// What it was made with.
    #[must_use]
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// The drift check interval of operators that are started from now on.
    pub fn set_drift_interval(&mut self, interval: Option<std::time::Duration>) {
        self.options.drift_interval = interval;
    }

    /// Sets `--host-ownership` for the operators that are started from now on.
    pub fn set_host_ownership(&mut self, mode: HostOwnership) {
        self.options.hosts = mode;
    }

    /// Turns the host check of this cluster's operators on or off, without a restart.
    pub fn set_host_check_interval(&self, interval: Option<std::time::Duration>) {
        self.replicas.iter().for_each(|replica| replica.operator.set_host_check_interval(interval));
    }

    /// Sets the clock of the operator's machine.
    pub fn jump(&mut self, by: SignedDuration) {
        self.jumps.push((self.clock.now(), by));
        self.node_clock.jump(by);
    }

    /// Starts as many operators as there are to be and do not run.
    pub fn start(&mut self) {
        self.has_fallen = false;
        self.stops.extend(self.stopped_at.take().map(|stop| [stop, self.clock.now()]));
        while self.replicas.len() < usize::from(self.options.replicas.max(1)) {
            let gate =
                Gate::with_latency(self.options.latency, self.options.machine ^ u64::from(self.started))
                    .with_hook(self.on_write.clone());
            if let Some(point) = self.armed.take() {
                gate.arm(point);
            }
            let client = wiring::client(&self.kubernetes, &gate);
            let transport = wiring::transport_of(&self.name, &self.cloudflare, &gate);
            let config = wiring::config(&self.options, &self.node_clock, self.started);
            self.started += 1;
            self.replicas.push(Replica { operator: Operator::start(client, transport, config), gate });
        }
    }

    /// Kills the operator at once, with everything that it has in flight: of several, the one that leads.
    pub fn crash(&mut self) {
        if let Some(at) = self.leader() {
            self.kill(at);
        }
    }

    fn kill(&mut self, at: usize) {
        let Replica { gate, .. } = self.replicas.remove(at);
        gate.close();
        self.past = self.past.plus(gate.writes());
        self.stopped_at = self.replicas.is_empty().then(|| self.clock.now());
    }

    /// The place of the operator that leads, else of the first.
    fn leader(&self) -> Option<usize> {
        let leads = |replica: &Replica| {
            !matches!(replica.operator.activity().leadership, Some(Leadership::Waiting | Leadership::Lost))
        };
        self.replicas.iter().position(leads).or((!self.replicas.is_empty()).then_some(0))
    }

    /// Whether an operator was started to replace another.
    pub fn has_restarted(&self) -> bool {
        self.started as usize > usize::from(self.options.replicas.max(1))
    }

    /// True while an operator runs.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.replicas.iter().any(|replica| !replica.gate.is_closed())
    }

    /// Kills the operator at its n-th write from now on (1 is the next).
    pub fn crash_at(&self, point: CrashPoint) {
        match self.leader() {
            Some(at) => self.replicas[at].gate.arm(point),
            None => self.armed.set(Some(point)),
        }
    }

    /// Like [`Self::crash_at`], also for every cluster that is created later.
    pub(crate) fn crash_each_at(&mut self, point: CrashPoint) {
        self.swept = Some(point);
        self.crash_at(point);
    }

    /// No write kills the operator any more.
    pub fn disarm(&self) {
        self.armed.set(None);
        self.replicas.iter().for_each(|replica| replica.gate.disarm());
    }

    /// The operator's writes so far, all operators of this world together.
    #[must_use]
    pub fn writes(&self) -> Writes {
        let all = self
            .clusters()
            .flat_map(|it| it.replicas.iter().map(|replica| replica.gate.writes()).chain([it.past]));
        all.fold(Writes::default(), Writes::plus)
    }

    /// The operator, while one runs: of several, the one that leads.
    #[must_use]
    pub fn operator(&self) -> Option<&Operator> {
        self.leader().map(|at| &self.replicas[at].operator)
    }

    /// Ways into both worlds beside the operator's, and how an operator of this world is configured.
    #[must_use]
    pub fn ways(&self) -> (kube::Client, Transport, Config) {
        // A gate of its own: what goes through it is not the operator's doing.
        let gate = Gate::default();
        let client = wiring::client(&self.kubernetes, &gate);
        let transport = wiring::transport(&self.cloudflare, &gate);
        (client, transport, wiring::config(&self.options, &self.clock, 0))
    }

    /// All objects of our kinds, parents before children, with the name of their kind.
    #[must_use]
    pub fn resources(&self) -> Vec<(&'static str, Value)> {
        let of_kind = |kind: &&'static kinds::Kind| {
            let name = kind.name;
            self.kubernetes.list(name).into_iter().map(move |object| (name, object))
        };
        kinds::KINDS.iter().flat_map(of_kind).collect()
    }
}

impl std::fmt::Debug for World {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("World").field("options", &self.options).finish_non_exhaustive()
    }
}
