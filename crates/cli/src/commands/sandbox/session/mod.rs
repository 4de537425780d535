//! Runs `kflare sandbox`: applies the manifests, serves the simulated APIs and reports progress until Ctrl-C.

use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context, bail};
use harness::edge::{BesideApi, Edge};
use harness::world::{
    ClusterSpec, Connectors, DefaultTunnelFlags, Flags, GatewayApi, Options, SECRET_NAMESPACE, World,
    gateway, values,
};
use kinds::names::ingress::COMMENT_TEMPLATE;
use operator::config::RegistryConfig;
use sandbox::serve::{self, Served};
use serde_json::Value;
use tokio::time::{Instant, MissedTickBehavior};

use super::arguments::ServeArguments;
use super::inventory::Calls;
use super::kubeconfig::KubeconfigFile;
use super::reporter::{Detail, Outcome, Reporter};
use super::row::{self, Row};
use super::setup;
use super::welcome::{self, Welcome};
use crate::manifest::{self, Manifest};
use crate::output::{Progress, terminal};
use crate::process::signals::ShutdownSignals;

/// The polling interval: short enough to appear live, long enough to use almost no CPU.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Consecutive idle polls before the sandbox counts as settled. A single poll can fall between two reconciles.
const IDLE_POLLS: u32 = 3;

/// After this long without a change, the result is reported even though reconciles are still being retried. Otherwise
/// one failing object would hide the result for all others.
const UNCHANGED_MAX: Duration = Duration::from_secs(10);

/// The error for a closed or full standard output.
const WRITE_FAILED: &str = "cannot write to standard output";

/// The listeners and the kubeconfig file. Dropping this closes and removes them.
struct Serving {
    _kubernetes: Served,
    _cloudflare: Served,
    _edge: Served,
    _kubeconfig: KubeconfigFile,
}

/// Runs the sandbox until it is interrupted or, with `--once`, until it settles or times out.
pub(crate) async fn run(arguments: &ServeArguments) -> anyhow::Result<ExitCode> {
    let mut signals = ShutdownSignals::listen().context("cannot listen for signals")?;
    let mut manifests = manifest::read(&arguments.filename, &arguments.manifests)?;
    let is_demo = manifests.is_empty() && !arguments.no_operator;
    if manifests.is_empty() {
        manifests = setup::samples(is_demo)?;
    }
    let mut options = options(arguments.seed);
    let lease = kinds::Key::new(SECRET_NAMESPACE, kinds::names::LEASE);
    let registry = arguments.registry.config(lease);
    options.operator.registry = registry.filter(|it| !it.owner.is_empty());
    if is_demo {
        manifests.extend(configure_demo(&mut options)?);
    }
    let mut world = {
        let progress = Progress::begin("starting the simulated APIs");
        let world = World::starting_at(operator::clock::now(), options)
            .context("cannot set up the simulated cluster")?;
        for note in
            setup::load(&world, &mut manifests, (arguments.plan.into(), !arguments.no_operator), &progress)?
        {
            progress.suspend(|| crate::output::tell(&format!("Note: {}.\n", terminal::harmless(&note))));
        }
        if arguments.no_operator {
            // An operator that is started separately keeps its Lease in this namespace.
            setup::create_namespace(&world, SECRET_NAMESPACE);
        }
        world
    };
    // Only the sandbox's own operator knows the hosts.
    let detail = if arguments.verbose || arguments.no_operator {
        Detail::Everything
    } else if is_demo {
        Detail::Demo
    } else {
        Detail::Summary
    };
    let mut reporter = Reporter::new(arguments.output, detail);
    let serving =
        if arguments.once { None } else { Some(serve(arguments, &world, &manifests, &mut reporter).await?) };
    let _second = match &arguments.second_kubeconfig {
        Some(path) => Some(second_cluster(&mut world, path, arguments.no_operator).await?),
        None => None,
    };
    if !arguments.no_operator {
        world.start();
    }
    let code = follow(arguments, &world, &mut reporter, &mut signals).await?;
    drop(serving);
    Ok(code)
}

/// Returns the settings of `kflare run` without flags: there is no default tunnel, so each IngressClass names a Tunnel.
pub(crate) fn options(seed: u64) -> Options {
    let mut operator = Flags::default();
    values::set_default_timings(&mut operator);
    Options {
        seed,
        operator,
        drift_interval: Some(values::DRIFT_CHECK_INTERVAL),
        empty: true,
        owners: true,
        watch_timeouts: true,
        ingress: Some(COMMENT_TEMPLATE.to_owned()),
        flags: DefaultTunnelFlags::None,
        gateway: GatewayApi::Later,
        connector: true,
        has_public_address: true,
        ..Options::default()
    }
}

/// Gives the demo its settings, and returns the Deployment from which the commands read the same.
fn configure_demo(options: &mut Options) -> anyhow::Result<Vec<Manifest>> {
    options.switches.zone_status_active = true;
    // The samples need more calls than kflare's own limit allows in one burst, both in the operator and in `kflare check`.
    options.operator.rate_limit = Some(0);
    setup::demo_operator(options.operator.registry.get_or_insert_with(demo_registry))
}

fn demo_registry() -> RegistryConfig {
    let lease = kinds::Key::new(SECRET_NAMESPACE, kinds::names::LEASE);
    let (owner, zone) = ("demo".to_owned(), "example.com".to_owned());
    RegistryConfig { owner, zone, name: None, priority: 0, fails_over: false, lease }
}

async fn serve(
    arguments: &ServeArguments,
    world: &World,
    manifests: &[Manifest],
    reporter: &mut Reporter,
) -> anyhow::Result<Serving> {
    let kubernetes = serve::on_loopback(arguments.kubernetes_port, world.kubernetes.service())
        .await
        .context("--kubernetes-port: choose another port, or 0 for any")?;
    let cloudflare =
        serve::on_loopback(arguments.cloudflare_port, BesideApi::new(&world.kubernetes, &world.cloudflare))
            .await
            .context("--cloudflare-port: choose another port, or 0 for any")?;
    let edge = serve::on_loopback(arguments.edge_port, Edge::new(&world.kubernetes, &world.cloudflare))
        .await
        .context("--edge-port: choose another port, or 0 for any")?;
    let kubeconfig = world.kubernetes.kubeconfig(kubernetes.address);
    let kubeconfig = KubeconfigFile::write(&arguments.kubeconfig, &kubeconfig)?;
    let welcome = Welcome {
        kubernetes: kubernetes.address,
        cloudflare: cloudflare.address,
        edge: edge.address,
        // The user's other terminal may be in another directory.
        kubeconfig: std::path::absolute(kubeconfig.path()).unwrap_or_else(|_| kubeconfig.path().to_owned()),
        token: welcome::token_line(manifests),
        program: welcome::program(),
        has_operator: !arguments.no_operator,
    };
    reporter.welcome(&welcome)?;
    Ok(Serving { _kubernetes: kubernetes, _cloudflare: cloudflare, _edge: edge, _kubeconfig: kubeconfig })
}

/// Serves a second cluster, which has only the CRDs, the operator's namespace and a copy of the Secrets in it.
async fn second_cluster(
    world: &mut World,
    path: &Path,
    is_stopped: bool,
) -> anyhow::Result<(Served, KubeconfigFile)> {
    let first = ClusterSpec::named(&world.name);
    let secrets = world.kubernetes.list("Secret").into_iter();
    let is_given = |it: &Value| it["metadata"]["namespace"] == SECRET_NAMESPACE;
    let secrets = Vec::from_iter(secrets.filter(is_given));
    world.enter(&ClusterSpec { is_stopped, ..ClusterSpec::named("second") })?;
    world.kubernetes.install_crds(&gateway::CRDS)?;
    world.restore(secrets)?;
    let served =
        serve::on_loopback(0, world.kubernetes.service()).await.context("cannot serve the second cluster")?;
    let kubeconfig = KubeconfigFile::write(path, &world.kubernetes.kubeconfig(served.address))?;
    world.enter(&first)?;
    Ok((served, kubeconfig))
}

/// The state that is kept from one poll to the next.
struct Watch {
    rows: Vec<Row>,
    version: u64,
    /// The number of Cloudflare writes, since an updated record does not always change a row.
    writes: u64,
    idle_polls: u32,
    /// When the current round of changes began.
    busy_since: Instant,
    changed_at: Instant,
    /// Whether the last poll found a change.
    changed: bool,
    /// Whether the result for the current state has been reported.
    reported: bool,
}

impl Watch {
    fn new() -> Self {
        let now = Instant::now();
        Self {
            rows: Vec::new(),
            version: 0,
            writes: 0,
            idle_polls: 0,
            busy_since: now,
            changed_at: now,
            changed: false,
            reported: false,
        }
    }

    /// Polls both APIs. Rows are rebuilt only after a Kubernetes write, because there may be ten thousand.
    fn poll(&mut self, world: &World) {
        let version = world.kubernetes.resource_version();
        let mut changed = false;
        if version != self.version {
            self.version = version;
            let rows = row::all(world);
            changed = rows != self.rows;
            self.rows = rows;
        }
        let writes = world.cloudflare.log().writes();
        changed |= writes != self.writes;
        self.writes = writes;
        self.changed = changed;
        if changed {
            self.changed_at = Instant::now();
        }
        if changed && self.reported {
            self.busy_since = self.changed_at;
            self.reported = false;
        }
        let is_idle = world.is_quiet() && !self.rows.iter().any(Row::awaits_operation);
        self.idle_polls = if is_idle { self.idle_polls + 1 } else { 0 };
    }

    fn outcome(&self) -> Option<Outcome> {
        if self.idle_polls >= IDLE_POLLS {
            Some(Outcome::Settled)
        } else if self.changed_at.elapsed() >= UNCHANGED_MAX {
            Some(Outcome::Retrying)
        } else {
            None
        }
    }
}

async fn follow(
    arguments: &ServeArguments,
    world: &World,
    reporter: &mut Reporter,
    signals: &mut ShutdownSignals,
) -> anyhow::Result<ExitCode> {
    let mut watch = Watch::new();
    let mut connectors = Connectors::default();
    let mut polls = tokio::time::interval(POLL_INTERVAL);
    polls.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            signal = signals.next() => {
                reporter.remark(&format!("{signal} received: the sandbox has stopped and its state is discarded")).context(WRITE_FAILED)?;
                let unfinished = arguments.once;
                return Ok(if unfinished { ExitCode::FAILURE } else { ExitCode::SUCCESS });
            }
            _ = polls.tick() => {}
        }
        let version = watch.version;
        watch.poll(world);
        // After the poll, so that no write is counted as seen before the connectors have seen it.
        if watch.version != version {
            connectors.follow(world);
        }
        watch.reported &= !reporter.is_resized();
        if !watch.reported && (watch.changed || reporter.is_live()) {
            let calls = Calls::of(&world.cloudflare);
            reporter.progress(&watch.rows, calls, watch.busy_since.elapsed()).context(WRITE_FAILED)?;
        }
        if arguments.once {
            let is_late = watch.busy_since.elapsed() >= arguments.timeout;
            let settled = watch.outcome() == Some(Outcome::Settled);
            if settled && row::retry_pools(&watch.rows, world) {
                watch.idle_polls = 0;
            } else if settled || is_late {
                let outcome = if settled { Outcome::Settled } else { Outcome::Retrying };
                reporter.finished(outcome, &watch.rows, world).context(WRITE_FAILED)?;
                return match verdict(&watch.rows) {
                    Err(_) if reporter.summarizes() && reporter.is_live() => Ok(ExitCode::FAILURE),
                    // A script may have discarded the summary, which has the causes.
                    Err(_) if reporter.summarizes() => bail!("not every object is Ready"),
                    verdict => verdict,
                };
            }
        } else if let Some(outcome) = watch.outcome().filter(|_| !watch.reported && !arguments.no_operator) {
            reporter.finished(outcome, &watch.rows, world).context(WRITE_FAILED)?;
            watch.reported = true;
        }
    }
}

/// Succeeds if every object is Ready; otherwise the error lists those that are not.
fn verdict(rows: &[Row]) -> anyhow::Result<ExitCode> {
    let unready: Vec<String> = rows.iter().filter(|row| !row.is_ready()).map(Row::sentence).collect();
    if unready.is_empty() {
        return Ok(ExitCode::SUCCESS);
    }
    bail!("{} of {} objects are not Ready:\n{}", unready.len(), rows.len(), unready.join("\n"))
}

#[cfg(test)]
mod tests;
