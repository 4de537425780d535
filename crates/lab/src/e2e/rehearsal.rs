//! Finds scenarios that would be flaky in end-to-end runs, without a real API server.
//!
//! Each scenario runs in virtual time, with its pauses scaled as in a real-time run and with random latencies. A
//! scenario that depends on machine speed then fails reproducibly, with a seed. Differences between a real API server
//! and the sandbox are not covered.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use harness::random::Random;
use harness::scenario::{self, Environment, Mode, NeedsSandbox, ObjectName, Runner, Script};
use harness::world::{CrashPoint, Options, Settled, World, Writes};
use jiff::Timestamp;
use operator::{Config, Leadership, Transport};
use sandbox::cloudflare::Cloudflare;
use serde_json::Value;
use tokio::time::{Instant, sleep};

use super::ages::{Ages, SECOND};
use super::cluster::LOOK;
use super::environment::PATIENCE;
use super::process::{Activity, LEADS_MAX};
use super::run::last_calls;
use super::settle::Observed;
use crate::simulation::in_order;

/// Runs in all, spread over the scenarios, so that more scenarios do not slow `cargo test` down.
const RUNS_BUDGET: u64 = 16;
/// Set to a number, it lifts the budget: each scenario is rehearsed that many times. `.ci/full tests` sets 3.
const REHEARSALS: &str = "REHEARSALS";

/// The longest way of a request, in milliseconds: on an idle machine, on one with four servers, and on one that has more
/// to do than it can.
const LATENCIES: [u64; 3] = [2, 10, 30];

/// A world in memory that is waited for as a real one is.
struct Rehearsal {
    world: World,
    random: RefCell<Random>,
    counted: Writes,
    ages: Ages,
}

impl Rehearsal {
    /// What a request of the scenario takes, there or back.
    async fn way(&self) {
        let way = self.random.borrow_mut().up_to(self.world.options().latency);
        sleep(way).await;
    }

    async fn request<T>(&self, request: impl Future<Output = T>) -> T {
        self.way().await;
        let answer = request.await;
        self.way().await;
        answer
    }
}

impl Observed for Rehearsal {
    fn is_running(&self) -> bool {
        self.world.operator().is_some()
    }

    async fn sleep(&mut self, time: Duration) -> Result<bool, String> {
        Ok(self.world.advance(time).await.crashed)
    }

    async fn find_leader(&self) -> Option<Activity> {
        self.way().await;
        let says = self.world.operator()?.activity();
        let is_up = says.synced && says.leadership != Some(Leadership::Waiting);
        is_up.then(|| Activity {
            is_up,
            runs: says.ready + says.running + says.held > 0,
            is_due: !says.is_quiet(),
        })
    }

    fn written(&mut self) -> Writes {
        let now = self.world.writes();
        now.since(std::mem::replace(&mut self.counted, now))
    }
}

impl Environment for Rehearsal {
    fn cloudflare(&self) -> &Cloudflare {
        &self.world.cloudflare
    }

    async fn apply(&self, object: Value) -> Result<(), String> {
        self.ages.apply(&self.world.clock, self.request(self.world.apply(object))).await
    }

    async fn delete(&self, object: &ObjectName) -> Result<(), String> {
        self.request(self.world.delete(object)).await
    }

    async fn patch(&self, object: &ObjectName, patch: Value) -> Result<(), String> {
        self.request(self.world.patch(object, patch)).await
    }

    async fn patch_status(&self, object: &ObjectName, patch: Value) -> Result<(), String> {
        self.request(self.world.patch_status(object, patch)).await
    }

    async fn find(&self, object: &ObjectName) -> Result<Option<Value>, String> {
        self.request(self.world.find(object)).await
    }

    async fn list(&self, kind: &str) -> Result<Vec<Value>, String> {
        self.request(self.world.list(kind)).await
    }

    fn unreal(&mut self, what: NeedsSandbox<'_>) -> Result<(), String> {
        self.world.unreal(what)
    }

    async fn start(&mut self) -> Result<(), String> {
        self.world.start();
        let began = Instant::now();
        while self.find_leader().await.is_none() {
            assert!(began.elapsed() < LEADS_MAX, "no operator leads");
            sleep(LOOK).await;
        }
        Ok(())
    }

    async fn crash(&mut self) -> Result<(), String> {
        self.way().await;
        self.world.crash();
        Ok(())
    }

    fn crash_at(&mut self, point: CrashPoint) -> Result<(), String> {
        self.world.crash_at(point);
        Ok(())
    }

    async fn settle(&mut self) -> Result<Settled, String> {
        self.rest().await
    }

    async fn advance(&mut self, by: Duration) -> Result<Settled, String> {
        self.ages.pause(by);
        self.pass(by.mul_f64(self.world.options().factor)).await
    }

    async fn recover(&mut self) -> Result<Settled, String> {
        self.settle().await
    }

    fn writes(&mut self) -> Writes {
        self.world.writes()
    }

    fn ways(&self) -> (kube::Client, Transport, Config) {
        self.world.ways()
    }

    fn now(&self) -> Timestamp {
        self.world.clock.now()
    }

    fn patience(&self) -> Duration {
        PATIENCE
    }
}

async fn rehearse(script: &Script, seed: u64) -> Result<(), String> {
    // A plan only reads, and no expectation depends on its text.
    let mode = Mode { planner: Some(|_, _, _| Box::pin(async { Ok(String::new()) })), ..Mode::default() };
    let mut random = Random::new(!seed);
    let latency = Duration::from_millis(LATENCIES[usize::try_from(seed).unwrap() % LATENCIES.len()]);
    let options = scenario::options(script, mode).unwrap().scaled(script.factor());
    let world = World::new(Options { latency, machine: seed, election: true, ..options }).unwrap();
    // Ages are whole seconds, and a real run begins anywhere in one.
    sleep(random.up_to(SECOND)).await;
    let mut rehearsal =
        Rehearsal { world, random: RefCell::new(random), counted: Writes::default(), ages: Ages::default() };
    if !script.setup.stopped {
        rehearsal.start().await?;
    }
    let mut runner = Runner::within(rehearsal, script.clone(), mode);
    let done = runner.run().await;
    let calls = last_calls(runner.world.cloudflare());
    done.map_err(|failure| format!("seed {seed}, {latency:?}: {failure}\n{calls}"))
}

#[test]
fn no_scenario_for_real_servers_hangs_on_the_speed_of_the_machine() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    let folders = root.read_dir().unwrap().filter_map(|folder| folder.unwrap().path().read_dir().ok());
    let files = folders.flatten().map(|file| file.unwrap().path());
    let files = files.filter(|file| file.extension().is_some_and(|extension| extension == "txt"));
    let files: BTreeSet<_> = files.collect();
    let mut scripts: Vec<Script> = files.iter().map(|file| Script::read(file).unwrap()).collect();
    scripts.retain(|script| script.only_virtual.is_none());
    assert!(!scripts.is_empty());
    let rehearsals: Option<u64> = std::env::var(REHEARSALS).ok().map(|count| count.parse().unwrap());
    let runs = rehearsals.map_or(RUNS_BUDGET, |each| each * scripts.len() as u64);
    let seeds = rehearsals.unwrap_or(LATENCIES.len() as u64);
    let run = |number: u64| {
        let script = &scripts[usize::try_from(number * scripts.len() as u64 / runs).unwrap()];
        scenario::simulate(rehearse(script, number % seeds)).unwrap()
    };
    let mut failures = Vec::new();
    let Ok(()) = in_order(runs, run, |_, outcome| {
        failures.extend(outcome.err());
        Ok::<(), std::convert::Infallible>(())
    });
    assert!(failures.is_empty(), "{} rehearsals fail:\n{}", failures.len(), failures.join("\n"));
}
