//! `kflare run`: starts the operator against a cluster.
//!
//! This module checks the cluster, configures leader election, serves the metrics and health endpoints, and shuts down
//! gracefully on a signal. Reconciliation itself is in the `operator` crate.

mod config;
mod preflight;

use std::process::ExitCode;
use std::sync::{Arc, OnceLock};

use anyhow::{Context, anyhow};
use operator::config::ElectionThread;
use operator::telemetry::log;
use operator::{Operator, health};
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::JoinSet;

use self::config::config;
use crate::flags::metrics::listen;
use crate::flags::{LogFormat, MetricsEndpoint, RunArguments, cloudflare_url};
use crate::output::terminal;
use crate::process::environment;
use crate::process::signals::ShutdownSignals;
use crate::{cluster, failure};

/// The number of tokio worker threads, whatever the size of the machine. One can be busy with a reconcile of thousands
/// of objects while the other does the rest. More would not help: the two APIs are the bottleneck,
/// and the allocator holds free memory for each thread.
const WORKERS: usize = 2;

/// The exit code after a second signal. Shells use the same code for SIGINT.
const INTERRUPTED: u8 = 130;

/// Runs the operator until it receives a signal or loses the Lease.
/// Fails if the operator cannot start or loses the Lease.
pub fn execute(arguments: &RunArguments) -> anyhow::Result<ExitCode> {
    crate::process::allocator::prefer_less_memory();
    let time = arguments.zap_time_encoding.as_deref().map(log::Time::of_zap).unwrap_or_default();
    log::begin_with(arguments.log_level, arguments.log_format.into(), time);
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(WORKERS).enable_all().build();
    let runtime = runtime.context("cannot start the runtime")?;
    // Both workers can be busy or wait for the state's lock, so the Lease and the probes have a thread of their own.
    let control = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
    let control = control.context("cannot start the runtime")?;
    let outcome = runtime.block_on(run(arguments, control.handle()));
    // A pending lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    control.shutdown_background();
    match outcome {
        // With JSON logs, the fatal error must be JSON too, so that log collectors can parse it.
        Err(error) if arguments.log_format == LogFormat::Json && tracing::enabled!(tracing::Level::ERROR) => {
            tracing::error!(next = failure::next(&error), "{}", failure::full_message(&error));
            Ok(ExitCode::FAILURE)
        }
        outcome => outcome,
    }
}

async fn run(arguments: &RunArguments, control: &Handle) -> anyhow::Result<ExitCode> {
    let mut ends = ShutdownSignals::listen().context("cannot listen for signals")?;
    for notice in arguments.switches.notices() {
        tracing::warn!("{notice}");
    }
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let cloudflare = cloudflare_url::transport(&arguments.cloudflare_api_url)?;
    let metrics = MetricsEndpoint::open(&arguments.metrics).await?;
    let address = arguments.health_probe_bind_address.clone();
    let probes =
        control.spawn(async move { listen(&address, "--health-probe-bind-address").await }).await??;
    let (kubeconfig, context) = (arguments.kubeconfig.as_deref(), arguments.context.as_deref());
    let (client, server) = cluster::connect(kubeconfig, context).await?;
    let namespace = lease_namespace(arguments, client.default_namespace(), environment::is_in_pod());
    let mut config = config(arguments, &namespace)?;
    config.election_thread = Some(election_thread(arguments, control).await?);
    tracing::info!(server = %terminal::harmless(&server), "running preflight checks");
    // The probes answer during the checks, so that a Pod that waits for its CRDs is not restarted.
    let (end, ended) = watch::channel(false);
    let (mut endpoints, started) = (JoinSet::new(), Arc::new(OnceLock::new()));
    if let Some(listener) = probes {
        let serving = health::serve(listener, health::probes(Arc::clone(&started)), until(&ended));
        endpoints.spawn_on(log_failure(serving), control);
    }
    tokio::select! {
        looked = preflight::check(&client, &server, &namespace, &config) => looked?,
        signal = ends.next() => {
            tracing::info!(signal, "stopped during preflight checks");
            return Ok(ExitCode::SUCCESS);
        }
    }
    tracing::info!(
        version = env!("CARGO_PKG_VERSION"),
        commit = option_env!("KFLARE_BUILD_COMMIT"),
        server = %terminal::harmless(&server),
        cloudflare = %terminal::harmless(&arguments.cloudflare_api_url),
        lease = config.leader.as_ref().map(|leader| format!("{}/{}", leader.namespace, leader.name)),
        observe_only = config.settings.observes_only.then_some(true),
        namespaces = Some(arguments.scope.watch_namespaces.join(",")).filter(|names| !names.is_empty()),
        selector = (!config.scope.selector.is_null()).then(|| config.scope.selector.to_string()),
        "starting"
    );
    let operator = Operator::start(client.clone(), cloudflare, config);
    started.get_or_init(|| operator.shared());
    if let Some(metrics) = metrics {
        endpoints.spawn(log_failure(metrics.serve(operator.shared(), client.clone(), until(&ended))));
    }
    tokio::select! {
        () = operator.lost() => Err(anyhow!(
            "lost the leader election Lease: another replica took it, or it was not renewed in time; exiting so \
             that two replicas never write at once; restart kflare to rejoin the election"
        )),
        signal = ends.next() => {
            tracing::info!(signal, "shutting down gracefully; a second signal stops kflare immediately");
            let code = shut_down(operator, &mut ends).await;
            // Keep answering probes until shutdown completes, so that a slow drain does not look like a hang.
            end.send_replace(true);
            Ok(code)
        }
    }
}

async fn election_thread(arguments: &RunArguments, control: &Handle) -> anyhow::Result<ElectionThread> {
    let (kubeconfig, context) = (arguments.kubeconfig.clone(), arguments.context.clone());
    let connecting =
        control.spawn(async move { cluster::connect(kubeconfig.as_deref(), context.as_deref()).await });
    Ok(ElectionThread { runtime: control.clone(), kube: connecting.await??.0 })
}

/// Returns the namespace of the Lease: `--namespace`, or else that of the Pod or the kubeconfig context.
///
/// Warns in the last case, because two kubeconfigs with different namespaces would elect two leaders.
fn lease_namespace(arguments: &RunArguments, default: &str, is_in_pod: bool) -> String {
    if let Some(namespace) = arguments.namespace.clone().filter(|namespace| !namespace.is_empty()) {
        return namespace;
    }
    if !is_in_pod {
        tracing::warn!(
            namespace = %terminal::harmless(default),
            "--namespace is not set, so the Lease is in the namespace of the kubeconfig context; a replica that \
             uses another namespace would write at the same time; give all replicas the same one, for example \
             --namespace kflare-system"
        );
    }
    default.to_owned()
}

async fn shut_down(operator: Operator, ends: &mut ShutdownSignals) -> ExitCode {
    tokio::select! {
        () = operator.shutdown() => {
            tracing::info!("shutdown complete");
            ExitCode::SUCCESS
        }
        signal = ends.next() => {
            tracing::warn!(signal, "stopped immediately");
            ExitCode::from(INTERRUPTED)
        }
    }
}

/// Returns a future that completes when the endpoints should stop.
fn until(ended: &watch::Receiver<bool>) -> impl Future<Output = ()> + Send + 'static {
    let mut ended = ended.clone();
    async move {
        // The sender is dropped only when the process exits.
        let _ = ended.wait_for(|ended| *ended).await;
    }
}

async fn log_failure(serving: impl Future<Output = std::io::Result<()>>) {
    if let Err(error) = serving.await {
        tracing::error!(%error, "a metrics or health endpoint stopped serving");
    }
}

#[cfg(test)]
mod tests {
    mod defaults;

    use std::sync::atomic::{AtomicBool, Ordering};

    use clap::Parser;

    use super::*;
    use crate::command_line::{Cli, Command};

    /// A log writer that records whether a warning was logged.
    #[derive(Clone, Default)]
    struct Warned(Arc<AtomicBool>);

    impl std::io::Write for Warned {
        fn write(&mut self, line: &[u8]) -> std::io::Result<usize> {
            let is_warning = String::from_utf8_lossy(line).contains("WARN");
            self.0.fetch_or(is_warning, Ordering::Relaxed);
            Ok(line.len())
        }

        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }

    fn namespace_of(line: &str, is_in_pod: bool) -> (String, bool) {
        let Command::Run(arguments) = Cli::try_parse_from(line.split(' ')).unwrap().command else {
            panic!("{line}")
        };
        let warned = Warned::default();
        let lines = warned.clone();
        let logger = log::to(log::Level::Info, log::Format::Text, move || lines.clone());
        let namespace =
            tracing::dispatcher::with_default(&logger, || lease_namespace(&arguments, "default", is_in_pod));
        (namespace, warned.0.load(Ordering::Relaxed))
    }

    #[test]
    fn pauses_can_be_made_shorter_and_neither_longer_nor_nothing() {
        for factor in ["1", "0.001"] {
            assert!(Cli::try_parse_from(["kflare", "run", "--timings-factor", factor]).is_ok());
        }
        for factor in ["0", "1.5", "-1", "NaN", "fast"] {
            let line = ["kflare", "run", &format!("--timings-factor={factor}")];
            assert!(Cli::try_parse_from(line).is_err(), "{factor}");
        }
    }

    #[test]
    fn a_namespace_that_nobody_named_is_warned_of_outside_of_a_pod() {
        assert_eq!(namespace_of("kflare run", false), ("default".to_owned(), true));
        assert_eq!(namespace_of("kflare run", true), ("default".to_owned(), false));
        assert_eq!(namespace_of("kflare run --namespace apps", false), ("apps".to_owned(), false));
    }
}
