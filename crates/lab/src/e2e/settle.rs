//! Waits until an end-to-end run has settled: the operator reports no pending work, and there has been no activity for
//! a while. `world::settle` is the equivalent for virtual time.

use std::time::Duration;

use harness::scenario::Environment;
use harness::world::{Gate, Settled, Writes};
use tokio::time::Instant;

use super::environment::RealEnvironment;
use super::process::Activity;
use super::replica::Replica;

/// Between two looks.
const LOOK: Duration = Duration::from_millis(50);

/// For how long nothing may have moved: many times what an event takes from the API server to the queue.
const QUIET: Duration = Duration::from_millis(400);

/// When something that still has work counts as restless: above what a budget takes that Cloudflare throttled twice, whose
/// pauses are Cloudflare's and not scaled.
const SETTLE_MAX: Duration = Duration::from_secs(75);

/// How long what runs at the end of a pause may take to end; longer runs are part of what is looked at.
const END_OF_RUN: Duration = Duration::from_secs(1);

/// The shortest pause: within less, an edit does not reach the operator.
const PAUSE_MIN: Duration = Duration::from_millis(100);

/// How far both sides have come.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Checkpoint {
    calls: u64,
    versions: Vec<String>,
}

impl Checkpoint {
    async fn of(setting: &(impl Environment + ?Sized)) -> Self {
        let mut versions = Vec::new();
        // One after another, the lists would take longer than the pause between two polls of the operator.
        for listed in futures::future::join_all(kinds::KINDS.iter().map(|kind| setting.list(kind.name))).await
        {
            // A kind whose definition was deleted has no versions.
            let objects = listed.unwrap_or_default();
            versions.extend(objects.iter().map(|object| object["metadata"]["resourceVersion"].to_string()));
        }
        Self { calls: setting.cloudflare().log().total(), versions }
    }
}

/// What is looked at from outside while time passes by itself.
pub(super) trait Observed: Environment {
    /// True while an operator runs.
    fn is_running(&self) -> bool;

    /// Sleeps, unless an armed write kills the operator meanwhile. An operator that ends by itself is a failure.
    async fn sleep(&mut self, time: Duration) -> Result<bool, String>;

    /// The writes since the last command that let time pass: nobody waits for edits.
    fn written(&mut self) -> Writes;

    /// What the operator that leads says of itself.
    async fn find_leader(&self) -> Option<Activity>;

    /// Waits until nothing is due, or an armed write has killed the operator.
    async fn rest(&mut self) -> Result<Settled, String> {
        let began = Instant::now();
        let (mut quiet_since, mut last, mut quiet, mut crashed) = (Instant::now(), None, false, false);
        while self.is_running() && !quiet && began.elapsed() < SETTLE_MAX {
            crashed |= self.sleep(LOOK).await?;
            let is_idle = self.find_leader().await.is_some_and(|says| !says.runs && !says.is_due);
            let mark = if is_idle { Some(Checkpoint::of(self).await) } else { None };
            if mark.is_none() || mark != last {
                quiet_since = Instant::now();
            }
            quiet = mark.is_some() && quiet_since.elapsed() >= QUIET;
            last = mark;
        }
        let quiet = quiet || !self.is_running();
        Ok(Settled { writes: self.written(), quiet, crashed })
    }

    /// Lets so much real time pass, and lets what runs at its end come to its end.
    async fn pass(&mut self, time: Duration) -> Result<Settled, String> {
        let crashed = self.sleep(time.max(PAUSE_MIN)).await?;
        let end = Instant::now();
        while !crashed && end.elapsed() < END_OF_RUN && self.find_leader().await.is_some_and(|says| says.runs)
        {
            if self.sleep(LOOK).await? {
                return Ok(Settled { writes: self.written(), quiet: false, crashed: true });
            }
        }
        Ok(Settled { writes: self.written(), quiet: false, crashed })
    }
}

impl Observed for RealEnvironment {
    fn is_running(&self) -> bool {
        self.replicas.iter().any(Replica::runs)
    }

    async fn sleep(&mut self, time: Duration) -> Result<bool, String> {
        let gates: Vec<Gate> = self.replicas.iter().map(Replica::gate).collect();
        let fell = tokio::select! {
            biased;
            at = any_crashed(&gates) => Some(at),
            () = tokio::time::sleep(time) => None,
        };
        if let Some(at) = fell {
            self.replicas[at].kill();
        }
        match self.has_ended() {
            Some(said) => Err(said),
            None => Ok(fell.is_some()),
        }
    }

    fn written(&mut self) -> Writes {
        let now = self.writes();
        now.since(std::mem::replace(&mut self.counted, now))
    }

    async fn find_leader(&self) -> Option<Activity> {
        for (at, replica) in self.replicas.iter().enumerate() {
            if let Some(says) = replica.activity().await.filter(|says| says.is_up) {
                self.leader.set(at);
                return Some(says);
            }
        }
        None
    }
}

/// Which gate an armed write closes first.
async fn any_crashed(gates: &[Gate]) -> usize {
    futures::future::select_all(gates.iter().map(|gate| Box::pin(gate.fallen()))).await.1
}
