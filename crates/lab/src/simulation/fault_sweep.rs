//! The fault sweep: reruns a scenario with each fault injected at each of the operator's Cloudflare and Kubernetes
//! requests. The final state must match that of a run without faults, and the operator must then make no further
//! writes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use harness::checker::end_state::EndState;
use harness::scenario::{Mode, RunError, Runner, Script, simulate};
use harness::world::{Side, World};
use jiff::Timestamp;
use sandbox::cloudflare::STALE_FOR;
use sandbox::fault::{Fault, Faults, Target};
use sandbox::request_log::{Line, RequestLog};

use super::checker;
use super::idle::{CALM, idle};

/// The method of a read.
const GET: &str = "GET";
/// How the sandbox calls the method of a watch.
const WATCH: &str = "WATCH";
/// The route of all watches, whose moments no log tells apart.
pub const WATCHES: &str = "watches";

/// A fault, and the request at which it is injected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InjectedFault {
    /// Whose request.
    pub side: Side,
    /// What goes wrong.
    pub fault: Fault,
    /// The request's method; `WATCH` for a watch, its events included.
    pub method: String,
    /// How many requests with this method pass before.
    pub after: u32,
}

impl std::fmt::Display for InjectedFault {
    /// As a line of a scenario.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { side, fault, method, after } = self;
        let side = if *side == Side::Cloudflare { "cf" } else { "kubernetes" };
        write!(f, "fault {side} {fault} {method} after {after}")
    }
}

/// A combination that the sweep exercised: API, method, route and fault.
pub type Covered = (Side, String, String, Fault);

/// The result of a fault sweep.
#[derive(Clone, Debug, Default)]
pub struct FaultSweep {
    /// Every fault that hit a request, by side, method and route.
    pub met: BTreeSet<Covered>,
    /// Runs.
    pub runs: u64,
    /// What is wrong, one text for each run that did not come out right.
    pub failures: Vec<String>,
}

impl FaultSweep {
    /// Adds what another sweep found.
    pub fn extend(&mut self, other: Self) {
        self.met.extend(other.met);
        self.runs += other.runs;
        self.failures.extend(other.failures);
    }
}

/// The faults to inject into one scenario, and its final state without faults. The runs can execute in parallel.
#[derive(Debug)]
pub struct FaultPlan {
    script: Script,
    fair: EndState,
    /// Every gust but those of watches, with the route that it hits.
    pub injected_faults: Vec<(InjectedFault, String)>,
}

/// Runs a scenario in fair weather, and says what can go wrong in it.
pub fn fault_plan(path: &Path) -> Result<FaultPlan, RunError> {
    let script = Script::read(path)?;
    let (fair, injected_faults) = simulate(async {
        let mut runner = start(&script)?;
        runner.run().await?;
        let world = &mut runner.world;
        let mut injected_faults = injected_faults(Side::Cloudflare, world.cloudflare.log());
        injected_faults.extend(kubernetes_faults(world));
        calm(world).await;
        Ok::<_, RunError>((EndState::of(world), injected_faults))
    })
    .map_err(RunError::Runtime)??;
    Ok(FaultPlan { script, fair, injected_faults })
}

/// Those of Kubernetes, with every beginning and every event of a watch.
fn kubernetes_faults(world: &World) -> Vec<(InjectedFault, String)> {
    let mut injected_faults = injected_faults(Side::Kubernetes, world.kubernetes.log());
    for after in 0..world.kubernetes.faults().asked(WATCH) {
        injected_faults.extend(faults(Side::Kubernetes, WATCH).map(|fault| {
            let injected = InjectedFault { side: Side::Kubernetes, fault, method: WATCH.to_owned(), after };
            (injected, WATCHES.to_owned())
        }));
    }
    injected_faults
}

/// Every fault at every request of the log but watches. A read may be stale where the same was read before.
fn injected_faults(side: Side, log: &RequestLog) -> Vec<(InjectedFault, String)> {
    let mut counts: BTreeMap<String, u32> = BTreeMap::new();
    let mut read: BTreeMap<String, Timestamp> = BTreeMap::new();
    let mut injected_faults = Vec::new();
    for Line { at, method, route, path, .. } in log.lines().into_iter().filter(|line| line.method != WATCH) {
        let seen = counts.entry(method.clone()).or_default();
        let after = *seen;
        *seen += 1;
        let last = if method == GET { read.insert(path, at) } else { None };
        let is_known = |last: Timestamp| side == Side::Kubernetes || last >= at - STALE_FOR;
        let can_be = |fault: &Fault| *fault != Fault::StaleRead || last.is_some_and(is_known);
        let injected = |fault| (InjectedFault { side, fault, method: method.clone(), after }, route.clone());
        injected_faults.extend(faults(side, &method).filter(can_be).map(injected));
    }
    injected_faults
}

/// The faults that mean something to requests with this method.
pub fn faults(side: Side, method: &str) -> impl Iterator<Item = Fault> {
    let is_known = move |fault: &Fault| side == Side::Kubernetes || !fault.is_of_kubernetes();
    Fault::ALL.into_iter().filter(is_known).filter(move |fault| fault.meets(method))
}

impl FaultPlan {
    /// Runs the scenario with one of its gusts.
    pub fn run(&self, injected: &InjectedFault, route: &str) -> Result<FaultSweep, RunError> {
        let run = async {
            let mut runner = start(&self.script)?;
            let target = Target { method: Some(injected.method.clone()), ..Target::default() };
            faults_of(&runner.world, injected.side).arm(injected.fault, target, injected.after, 1);
            runner.run().await?;
            let world = &mut runner.world;
            let has_hit = faults_of(world, injected.side).hits(injected.fault) > 0;
            world.kubernetes.faults().clear();
            world.cloudflare.faults().clear();
            Ok::<_, RunError>((has_hit, self.problems(world).await))
        };
        let (has_hit, problems) = simulate(run).map_err(RunError::Runtime)??;
        let mut found = FaultSweep { runs: 1, ..FaultSweep::default() };
        if has_hit {
            found.met.insert((injected.side, injected.method.clone(), route.to_owned(), injected.fault));
        }
        if !problems.is_empty() {
            found.failures.push(format!(
                "{}, with `{injected}` ({route}) at its beginning:\n  {}",
                self.script.name,
                problems.join("\n  ")
            ));
        }
        Ok(found)
    }

    /// What differs from fair weather, is broken, or does not rest.
    async fn problems(&self, world: &mut World) -> Vec<String> {
        calm(world).await;
        let mut problems: Vec<String> = self.fair.difference(&EndState::of(world)).into_iter().collect();
        problems.extend(checker::promises(world));
        problems.extend(checker::doubled(world));
        let idle = world.advance(idle(world)).await;
        if idle.writes.total() > 0 {
            problems.push(format!("at rest {:?} were made", idle.writes));
        }
        problems
    }
}

fn start(script: &Script) -> Result<Runner, RunError> {
    Runner::new(
        script.clone(),
        Mode { lenient: true, history: true, watch_timeouts: true, ..Mode::default() },
    )
}

async fn calm(world: &mut World) {
    world.settle().await;
    world.advance(CALM).await;
    world.settle().await;
}

fn faults_of(world: &World, side: Side) -> &Faults {
    match side {
        Side::Kubernetes => world.kubernetes.faults(),
        Side::Cloudflare => world.cloudflare.faults(),
    }
}
