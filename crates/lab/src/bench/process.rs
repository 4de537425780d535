//! Runs `kflare run` as a child process for a benchmark: starts it, waits until it is idle, and reads its CPU and
//! memory use.

use std::collections::BTreeSet;
use std::time::Duration;

use harness::world::DefaultTunnelFlags;
use harness::world::values::DRIFT_CHECK_INTERVAL;
use kinds::json::text;
use serde_json::Value;
use tokio::time::Instant;

use super::BenchError;
use super::counts::Counts;
use super::environment::Environment;
use crate::e2e::{Process, ProcessOptions};
use crate::usage::{self, Usage};

/// Between two looks while a process is at work; short against every target.
const LOOK: Duration = Duration::from_millis(5);
/// Between two looks at a process that asks for nothing: each costs it a little.
const QUIET_POLL: Duration = Duration::from_millis(50);
/// For how long nothing may have been asked: many times what an event takes from the API server to the queue.
const QUIET: Duration = Duration::from_millis(400);
/// Longest wait: far above every target, so that a miss is measured and not cut off.
const WAIT_MAX: Duration = Duration::from_secs(600);

/// A running operator; dropping it kills it.
pub(super) struct Running {
    process: Process,
    /// When it was started.
    pub(super) since: Instant,
}

/// What must hold once it is at rest.
#[derive(Clone, Copy, Debug)]
pub(super) enum Done {
    /// So many records are Ready, each in its newest generation.
    Records(usize),
    /// All resources of this kind are Ready.
    Ready(&'static str),
    /// So many Ingresses have an address.
    Ingresses(usize),
    /// So many hosts have a CNAME in Cloudflare.
    Hosts(usize),
    /// So many HTTPRoutes are synced.
    Routes(usize),
    /// Whatever it has to do.
    Nothing,
}

impl Running {
    /// Starts one and waits until it leads.
    pub(super) async fn start(place: &Environment, drift: Option<Duration>) -> Result<Self, BenchError> {
        Self::with(place, drift, None).await
    }

    /// The same with one that serves Ingresses.
    pub(super) async fn serving(place: &Environment, drift: Option<Duration>) -> Result<Self, BenchError> {
        Self::with(place, drift, Some(DefaultTunnelFlags::Token)).await
    }

    /// The same with a default tunnel whose token is that of a CloudflareAccount.
    pub(super) async fn serving_with_account(place: &Environment) -> Result<Self, BenchError> {
        Self::with(place, None, Some(DefaultTunnelFlags::Account)).await
    }

    async fn with(
        place: &Environment,
        drift: Option<Duration>,
        ingress: Option<DefaultTunnelFlags>,
    ) -> Result<Self, BenchError> {
        let since = Instant::now();
        let orders = ProcessOptions {
            gateway: ingress.is_some(),
            kubeconfig: place.kubeconfig(),
            cloudflare: place.cloudflare_url(),
            factor: 1.0,
            drift: drift.or(Some(DRIFT_CHECK_INTERVAL)),
            retain: false,
            ingress,
            connector: false,
            owned: false,
            hosts: Default::default(),
            domains: String::new(),
            operator: place.flags.clone(),
            resources: true,
            log: place.log(),
        };
        Ok(Self { process: Process::start(&orders).await.map_err(BenchError::Process)?, since })
    }

    /// Tells it to end, which it must do in order; the next one need not wait for its Lease.
    pub(super) async fn stop(self) -> Result<(), BenchError> {
        self.process.stop().await.map_err(BenchError::Process)
    }

    /// What it used so far; nothing where the system does not tell. A process that has ended used no little memory: it is
    /// an error.
    pub(super) fn usage(&mut self) -> Result<Option<Usage>, BenchError> {
        let usage = usage::of(self.process.id());
        self.is_alive()?;
        Ok(usage)
    }

    /// Its CPU time so far.
    pub(super) fn cpu(&mut self) -> Result<Duration, BenchError> {
        Ok(self.usage()?.map(|usage| usage.cpu).unwrap_or_default())
    }

    /// Returns its metrics.
    pub(super) async fn scrape(&self) -> Result<String, BenchError> {
        self.process
            .metrics()
            .await
            .map_err(|error| BenchError::Process(format!("cannot scrape it: {error}")))
    }

    /// From now on, its peak is that of what follows.
    pub(super) fn reset_peak(&self) {
        usage::reset_peak(self.process.id());
    }

    fn is_alive(&mut self) -> Result<(), BenchError> {
        match self.process.has_ended() {
            Some(said) => Err(BenchError::Process(said)),
            None => Ok(()),
        }
    }

    /// Waits until it is at rest: it says that nothing is due, for a while nothing was asked, and what is to be done is.
    /// How long it took from a moment to the last request.
    pub(super) async fn rest(
        &mut self,
        place: &Environment,
        since: Instant,
        done: Done,
    ) -> Result<Duration, BenchError> {
        let (mut last, mut moved) = (place.counts()?, Instant::now());
        loop {
            let look = if moved.elapsed() < QUIET { LOOK } else { QUIET_POLL };
            tokio::time::sleep(look).await;
            self.is_alive()?;
            let now = place.counts()?;
            if now != last {
                (last, moved) = (now, Instant::now());
                continue;
            }
            if moved.elapsed() < QUIET {
                continue;
            }
            let says = self.process.activity().await;
            let is_quiet = says.is_some_and(|says| says.is_up && !says.runs && !says.is_due);
            let missing = if is_quiet { done.missing(place).await? } else { None };
            if is_quiet && missing.is_none() {
                return Ok(moved.duration_since(since));
            }
            if since.elapsed() > WAIT_MAX {
                return Err(restless(missing));
            }
        }
    }

    /// Waits until none of the objects exists. Unlike [`Self::rest`], it costs the operator nothing.
    pub(super) async fn until_gone(
        &mut self,
        place: &Environment,
        objects: &[Value],
    ) -> Result<(), BenchError> {
        let since = Instant::now();
        for kind in BTreeSet::from_iter(objects.iter().map(|object| text(object, "kind"))) {
            let is_deleted = |object: &Value| !object["metadata"]["deletionTimestamp"].is_null();
            while let Some(left) = place.list(kind).await?.into_iter().find(is_deleted) {
                self.is_alive()?;
                if since.elapsed() > WAIT_MAX {
                    return Err(restless(Some(format!("a {kind} is not deleted: {}", left["status"]))));
                }
                tokio::time::sleep(QUIET).await;
            }
        }
        Ok(())
    }

    /// Waits until the counts are so; how long that took.
    pub(super) async fn until(
        &mut self,
        place: &Environment,
        look: Duration,
        wanted: impl Fn(Counts) -> bool,
    ) -> Result<Duration, BenchError> {
        let since = Instant::now();
        while !wanted(place.counts()?) {
            self.is_alive()?;
            if since.elapsed() > WAIT_MAX {
                return Err(restless(None));
            }
            tokio::time::sleep(look).await;
        }
        Ok(since.elapsed())
    }
}

fn restless(missing: Option<String>) -> BenchError {
    let state = missing.unwrap_or_else(|| "what was waited for never happened".to_owned());
    BenchError::Restless { seconds: WAIT_MAX.as_secs(), state }
}

impl Done {
    /// What does not hold yet.
    async fn missing(self, place: &Environment) -> Result<Option<String>, BenchError> {
        let (kind, wanted) = match self {
            Self::Records(wanted) => ("DNSRecord", Some(wanted)),
            Self::Ready(kind) => (kind, None),
            Self::Ingresses(wanted) => {
                let objects = place.list("Ingress").await?;
                let with = objects.iter().filter(|object| has_address(object)).count();
                return Ok((with != wanted).then(|| format!("of {wanted} Ingresses {with} have an address")));
            }
            Self::Hosts(wanted) => {
                let records = place.cloudflare.records_anywhere();
                let with = records.iter().filter(|(_, record)| record["type"] == "CNAME").count();
                return Ok((with != wanted).then(|| format!("of {wanted} hosts {with} have a record")));
            }
            Self::Routes(wanted) => {
                let synced =
                    place.list("HTTPRoute").await?.into_iter().filter(super::routes::is_synced).count();
                return Ok((synced != wanted).then(|| format!("of {wanted} HTTPRoutes {synced} are synced")));
            }
            Self::Nothing => return Ok(None),
        };
        let objects = place.list(kind).await?;
        let (there, unready) = (objects.len(), objects.iter().filter(|object| !is_ready(object)).count());
        let is_done = unready == 0 && wanted.is_none_or(|wanted| wanted == there);
        Ok((!is_done).then(|| format!("of {there} {kind}s {unready} are not Ready")))
    }
}

fn has_address(ingress: &Value) -> bool {
    ingress["status"]["loadBalancer"]["ingress"].as_array().is_some_and(|all| !all.is_empty())
}

/// Ready in its newest generation.
pub(super) fn is_ready(object: &Value) -> bool {
    let is_true = |condition: &Value| condition["type"] == "Ready" && condition["status"] == "True";
    let conditions = object["status"]["conditions"].as_array();
    conditions.is_some_and(|all| all.iter().any(is_true))
        && object["status"]["observedGeneration"] == object["metadata"]["generation"]
}

#[cfg(test)]
mod tests {
    use std::process::{Command, Stdio};

    use super::*;

    #[test]
    fn a_process_that_has_ended_used_no_little_memory() {
        let program = std::env::current_exe().unwrap();
        let mut child = Command::new(program).arg("--list").stdout(Stdio::null()).spawn().unwrap();
        child.wait().unwrap();
        let mut running = Running { process: Process::of(child), since: Instant::now() };
        assert!(matches!(running.usage(), Err(BenchError::Process(_))));
    }
}
