//! Runs a scenario line by line in a fresh environment, advances time and records the transcript. Edits are delegated
//! to `perform`, and checks to `expect`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use futures::future::LocalBoxFuture;
use jiff::Timestamp;
use kinds::names::ingress::COMMENT_TEMPLATE;

use operator::{Config, Portions, Transport};
use sandbox::kubernetes::Status;

use super::environment::{Environment, resources};
use super::error::{Failure, ScriptError};
use super::script::{Command, ObjectName, Script, Step};
use super::transcript::{self, Transcript};
use super::{expect, perform, switches};
use crate::checker;
use crate::checker::visitors::{self, Expects, Reporter};
use crate::world::{CrashPoint, Options, Settled, World, Writes, violations};

/// Renders the text of `kflare plan` for one object. It is passed in because the command lives in the `cli` crate.
pub type Planner = for<'a> fn(
    (kube::Client, Transport, Config),
    Timestamp,
    &'a ObjectName,
) -> LocalBoxFuture<'a, anyhow::Result<String>>;

/// Options for running a scenario.
#[derive(Clone, Copy, Debug)]
pub struct Mode {
    /// Decides IDs and jitter.
    pub seed: u64,
    /// Kill the operator at this write, and start it again at once.
    pub crash: Option<CrashPoint>,
    /// Expectations are not checked, and steps that cannot be done are passed over: for runs that the script was
    /// not written for.
    pub lenient: bool,
    /// Kubernetes keeps every version of every object, for checkers that look back.
    pub history: bool,
    /// Watches time out, as on a real API server.
    pub watch_timeouts: bool,
    /// How passes of the operator take in the members of a large unit.
    pub portions: Portions,
    /// Runs `plan` steps. Without one they fail, unless the run is lenient.
    pub planner: Option<Planner>,
    /// A second source of verdicts on hosts, which [`run_file`] compares with the edge as it does the operator's.
    pub reporter: Option<Reporter>,
}

impl Default for Mode {
    fn default() -> Self {
        Self {
            seed: 1,
            crash: None,
            lenient: false,
            history: false,
            watch_timeouts: false,
            portions: Portions::default(),
            planner: None,
            reporter: None,
        }
    }
}

/// The result of a scenario that ran to completion.
#[derive(Debug)]
pub struct Finished {
    /// What was done and what came of it, sorted and without wall-clock time.
    pub transcript: String,
    /// The operator's writes.
    pub writes: Writes,
}

/// Requests and writes of the operator during the last command that let time pass.
#[derive(Clone, Debug, Default)]
pub(super) struct Window {
    pub(super) writes: Writes,
    pub(super) calls: BTreeMap<(String, String), u64>,
    pub(super) empty_values: BTreeSet<String>,
}

/// A running scenario.
#[derive(Debug)]
pub struct Runner<S = World> {
    /// Where it happens.
    pub world: S,
    pub(super) script: Script,
    mode: Mode,
    pub(super) window: Window,
    /// Requests to Cloudflare up to the end of the last command that let time pass. Whatever comes after it belongs to the
    /// next: where time is real, it passes all the time.
    counted: BTreeMap<(String, String), u64>,
    /// Cloudflare's objects at the last `snapshot`.
    pub(super) snapshot: Option<expect::Snapshot>,
    transcript: Transcript,
}

/// Runs `future` alone in virtual time: nothing sleeps for real, and the order of everything is fixed.
pub fn simulate<T>(future: impl Future<Output = T>) -> std::io::Result<T> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build()?;
    Ok(runtime.block_on(future))
}

/// Reads and runs a scenario, as `kflare sandbox run FILE` does.
pub fn run_file(path: &Path, mode: Mode) -> Result<Finished, RunError> {
    let script = Script::read(path)?;
    let is_checked = script.setup.ingress.is_some() || script.setup.operator.registry.is_some();
    simulate(async {
        let mut runner = Runner::new(script, Mode { history: mode.history || is_checked, ..mode })?;
        let mut open = Box::pin(visitors::run_watched(&mut runner, Expects::Anything)).await?.all();
        open.extend(if is_checked { checker::left_open(&runner.world) } else { Vec::new() });
        if !open.is_empty() {
            return Err(RunError::Open(open.join("\n")));
        }
        // The comparison lets time pass, which is no part of the scenario.
        let writes = runner.world.writes();
        let wrong = Box::pin(visitors::disagreements(&mut runner.world, mode.reporter)).await;
        if !wrong.is_empty() {
            return Err(RunError::Verdict(wrong.join("\n")));
        }
        Ok(Finished { writes, ..runner.finish() })
    })
    .map_err(RunError::Runtime)?
}

/// The world that a script wants.
pub fn options(script: &Script, mode: Mode) -> Result<Options, Box<Failure>> {
    let setup = &script.setup;
    let switches = switches::initial(setup).map_err(|message| {
        let (line, text) = script.world.clone().unwrap_or_default();
        Box::new(Failure { file: script.name.clone(), line, text, message })
    })?;
    Ok(Options {
        seed: mode.seed,
        empty: setup.empty,
        switches,
        drift_interval: setup.drift,
        retain: setup.retain,
        election: setup.election || setup.replicas > 1,
        replicas: setup.replicas,
        ingress: setup.ingress.map(|_| COMMENT_TEMPLATE.to_owned()),
        gateway: setup.gateway,
        flags: setup.ingress.unwrap_or_default(),
        connector: setup.connector,
        owned: setup.owned,
        pending: setup.pending,
        hosts: setup.hosts,
        domains: setup.domains.clone(),
        operator: setup.operator.clone(),
        resources: setup.resources,
        history: mode.history,
        // Each request draws its latency, so the transcript of such a world depends on the renewals of watches.
        watch_timeouts: mode.watch_timeouts || !setup.latency.is_zero(),
        portions: mode.portions,
        schemas: true,
        latency: setup.latency,
        ..Options::default()
    })
}

/// An error that stopped a scenario.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    /// The file is no scenario.
    #[error(transparent)]
    Script(#[from] ScriptError),
    /// A step failed.
    #[error(transparent)]
    Step(#[from] Box<Failure>),
    /// The world could not be made: our own CRDs are refused.
    #[error("the sandbox rejected the scenario's initial objects")]
    Scene(#[from] Status),
    /// A write interrupted a host, left a protected route open, or harmed another cluster.
    #[error("{0}")]
    Open(String),
    /// kflare's verdict on a host is not what a visitor gets.
    #[error("{0}")]
    Verdict(String),
    /// No runtime.
    #[error("cannot start the async runtime")]
    Runtime(#[source] std::io::Error),
}

impl Runner {
    /// A world as the script wants it, with an operator that has just started.
    pub fn new(script: Script, mode: Mode) -> Result<Self, RunError> {
        let mut world = World::new(options(&script, mode)?)?;
        if !script.setup.stopped {
            world.start();
        }
        if let Some(point) = mode.crash {
            world.crash_each_at(point);
        }
        Ok(Self::within(world, script, mode))
    }
}

impl<S: Environment> Runner<S> {
    /// In a setting that is as the script wants it, with an operator that has just started.
    pub fn within(world: S, script: Script, mode: Mode) -> Self {
        let mut transcript = Transcript::default();
        if let Some((_, line)) = &script.world {
            transcript.command(line);
        }
        let (window, counted) = Default::default();
        Self { world, script, mode, window, counted, snapshot: None, transcript }
    }

    /// Runs all steps; ends at the first that fails.
    pub async fn run(&mut self) -> Result<(), Box<Failure>> {
        for step in self.steps() {
            self.step(&step).await?;
        }
        Ok(())
    }

    /// The steps of the script.
    pub fn steps(&self) -> Vec<Step> {
        self.script.steps.clone()
    }

    /// Runs one step.
    pub async fn step(&mut self, step: &Step) -> Result<(), Box<Failure>> {
        self.transcript.command(&step.text);
        let done = self.perform(&step.command).await;
        let failure = |message| {
            let (file, text) = (self.script.name.clone(), step.text.clone());
            Box::new(Failure { file, line: step.line, text, message })
        };
        let violations = violations(self.world.cloudflare());
        match done {
            _ if !violations.is_empty() => Err(failure(violations.join("\n"))),
            Err(message) if !self.mode.lenient => Err(failure(message)),
            _ => Ok(()),
        }
    }

    /// The transcript and the counts.
    #[must_use]
    pub fn finish(mut self) -> Finished {
        Finished { transcript: self.transcript.into_text(), writes: self.world.writes() }
    }

    async fn perform(&mut self, command: &Command) -> Result<(), String> {
        match command {
            Command::Settle { writes } => self.settle(*writes).await,
            Command::Advance(by) => {
                let mut settled = self.world.advance(*by).await?;
                self.revive(&mut settled).await?;
                self.passed(settled).await
            }
            Command::Expect(_) | Command::Plan(_) if self.mode.lenient => Ok(()),
            Command::Plan(object) => {
                let planner = self.mode.planner.ok_or("this run has no planner for `plan` steps")?;
                let plan = planner(self.world.ways(), self.world.now(), object).await;
                let plan = plan.map_err(|error| error.to_string())?;
                self.transcript.plan(&plan);
                // Its reads are not the operator's.
                self.counted = self.world.cloudflare().log().counts();
                Ok(())
            }
            Command::Snapshot => {
                self.snapshot = Some(expect::Snapshot::of(self.world.cloudflare()));
                Ok(())
            }
            Command::Expect(expectation) => expect::check(self, expectation).await,
            command => perform::at_once(self, command).await,
        }
    }

    async fn settle(&mut self, expected: Option<u64>) -> Result<(), String> {
        let mut settled = self.world.settle().await?;
        self.revive(&mut settled).await?;
        self.passed(settled).await?;
        let writes = settled.writes.cloudflare;
        match expected {
            Some(expected) if expected != writes => {
                Err(format!("expected {expected} writes to Cloudflare, found {writes}"))
            }
            _ if !settled.quiet && !settled.crashed => {
                let resources = resources(&self.world).await?;
                Err(format!("the operator did not settle: {}", transcript::unready(&resources)))
            }
            _ => Ok(()),
        }
    }

    /// In a crash sweep: starts the operator that an armed write killed, and gives it the time that it takes to
    /// know what became of what its predecessor had in flight.
    async fn revive(&mut self, settled: &mut Settled) -> Result<(), String> {
        if settled.crashed && self.mode.crash.is_some() {
            self.world.start().await?;
            *settled = self.world.recover().await?;
        }
        Ok(())
    }

    async fn passed(&mut self, settled: Settled) -> Result<(), String> {
        let now = self.world.cloudflare().log().counts();
        let mut calls = now.clone();
        for (route, count) in std::mem::replace(&mut self.counted, now) {
            if let Some(now) = calls.get_mut(&route) {
                *now -= count;
            }
        }
        calls.retain(|_, count| *count > 0);
        self.transcript.passed(&resources(&self.world).await?, settled, &calls);
        let empty_values = self.world.cloudflare().log().take_empty_values();
        self.window = Window { writes: settled.writes, calls, empty_values };
        Ok(())
    }
}
