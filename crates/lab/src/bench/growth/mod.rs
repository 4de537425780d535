//! The benchmark targets for how CPU time and calls grow when a cluster has ten times the objects of one sort.
//!
//! Each workload goes through a first sync, a restart, one edit, the commands and a mass deletion. The rate limits are lifted,
//! because waiting for them costs neither CPU time nor calls.

mod workloads;

use std::fs;
use std::time::Duration;

use kinds::json::text;
use sandbox::cloudflare::Switches;
use serde_json::Value;
use tokio::time::{Instant, sleep};

use self::workloads::{LINEAR, Version, Workload};
use super::counts::Counts;
use super::environment::{Environment, Scratch, Server};
use super::process::Running;
use super::rows::{BETWEEN_EDITS, seconds};
use super::table::Row;
use super::{BenchError, BenchOptions, commands, margin};
use crate::usage;

/// The name that selects all workloads.
pub(super) const NAME: &str = "growth";

/// Each command, with a text that it prints only if it has done its work.
const COMMANDS: [(&str, &str); 4] = [
    ("plan -f all.yaml", "\n"),
    ("plan --delete -f all.yaml", "\n"),
    ("check", " checks "),
    ("status", " host"),
];
const EDIT: &str = "one edit";
/// The calls that the edit may add in the larger cluster. They are pages of lists.
const PAGES_MAX: u64 = 8;
/// CPU time is counted in ticks of 10 ms, so a shorter time than this is no base for a ratio.
const CPU_MIN: Duration = Duration::from_millis(50);
/// Likewise, one call more or less must not decide a ratio.
const CALLS_MIN: u64 = 5;

/// What one phase cost.
struct Cost {
    phase: &'static str,
    cpu: Duration,
    calls: u64,
}

pub(super) async fn measure(order: BenchOptions<'_>, tell: &dyn Fn(String)) -> Result<Vec<Row>, BenchError> {
    let mut rows = Vec::new();
    for workload in workloads::ALL.iter().filter(|workload| order.wants(&[workload.name])) {
        let size = order.growth_size.unwrap_or(workload.size);
        tell(format!("comparing {} {} with {size}", size * 10, workload.what));
        // Side by side, so that both wait for the grace period of their deletions at once.
        let (few, many) = futures::try_join!(phases(workload, size), phases(workload, size * 10))?;
        for ((few, many), known_ratio) in few.iter().zip(&many).zip(workload.cpu_ratios) {
            rows.push(row(workload, size, (few, many), known_ratio));
        }
    }
    Ok(rows)
}

#[expect(clippy::cast_precision_loss, reason = "the counts are small")]
fn row(workload: &Workload, size: usize, (few, many): (&Cost, &Cost), known_ratio: f64) -> Row {
    let cpu = many.cpu.div_duration_f64(few.cpu.max(CPU_MIN));
    let calls = many.calls as f64 / few.calls.max(CALLS_MIN) as f64;
    // A small ratio is mostly that of the fixed costs, which differ between machines.
    let (limit, cpu_limit) = (workload.ratio_max, margin::ratio(known_ratio).max(LINEAR));
    let (target, met) = if few.phase == EDIT {
        (
            format!("<= {cpu_limit:.1} times the CPU, the same calls but for pages"),
            many.calls <= few.calls + PAGES_MAX,
        )
    } else {
        (format!("<= {cpu_limit:.1} times the CPU, <= {limit} times the calls"), calls <= limit)
    };
    Row {
        name: workload.name,
        what: format!("{}: {} {}, compared with {size}", few.phase, size * 10, workload.what),
        counts: format!("{calls:.1} times the calls ({} and {})", many.calls, few.calls),
        cost: format!("{cpu:.1} times the CPU ({} and {})", seconds(many.cpu), seconds(few.cpu)),
        target,
        before: "",
        met,
        in_time: cpu <= cpu_limit,
    }
}

/// One cluster of a workload, and the costs so far.
struct Run {
    place: Environment,
    costs: Vec<Cost>,
    /// The counts and the operator's CPU time at the end of the last phase.
    counts: Counts,
    cpu: Duration,
}

impl Run {
    async fn new() -> Result<Self, BenchError> {
        let mut place = Environment::new(Server::Sandbox).await?;
        place.flags.rate_limit = Some(0);
        place.cloudflare.set_switches(Switches {
            rate_limit: false,
            rate_limit_header_constant: true,
            zone_status_active: true,
            ..place.cloudflare.switches()
        });
        workloads::add_zones(&place.cloudflare);
        Ok(Self { counts: place.counts()?, place, costs: Vec::new(), cpu: Duration::ZERO })
    }

    async fn start(&mut self) -> Result<Running, BenchError> {
        self.cpu = Duration::ZERO;
        Running::serving_with_account(&self.place).await
    }

    fn end_phase(&mut self, phase: &'static str, cpu: Duration) -> Result<(), BenchError> {
        let counts = self.place.counts()?;
        let added = counts - self.counts;
        self.costs.push(Cost { phase, cpu, calls: added.calls() + added.registry });
        self.counts = counts;
        Ok(())
    }

    async fn settle(
        &mut self,
        phase: &'static str,
        running: &mut Running,
        workload: &Workload,
    ) -> Result<(), BenchError> {
        running.rest(&self.place, Instant::now(), workload.done).await?;
        let (before, now) = (self.cpu, running.cpu()?);
        self.cpu = now;
        self.end_phase(phase, now.saturating_sub(before))
    }

    fn commands(&mut self, objects: &[Value]) -> Result<(), BenchError> {
        let scratch = Scratch::new().map_err(BenchError::Scratch)?;
        let documents = Vec::from_iter(objects.iter().map(Value::to_string));
        fs::write(scratch.0.join("all.yaml"), documents.join("\n---\n")).map_err(BenchError::Scratch)?;
        for (command, expected) in COMMANDS {
            let before = usage::children_cpu();
            commands::run(&self.place, &scratch.0, command, expected)
                .map_err(|error| BenchError::Process(format!("cannot run kflare {command}: {error}")))?;
            self.end_phase(command, usage::children_cpu().saturating_sub(before))?;
        }
        Ok(())
    }
}

async fn phases(workload: &Workload, size: usize) -> Result<Vec<Cost>, BenchError> {
    let mut run = Run::new().await?;
    let mut objects = Vec::from_iter((0..size).flat_map(|number| (workload.objects)(number, Version::First)));
    run.place.apply([vec![commands::deployment()], (workload.shared)(), objects.clone()].concat()).await?;
    let mut running = run.start().await?;
    run.settle("first sync", &mut running, workload).await?;
    running.stop().await?;

    objects.retain(|object| text(object, "kind") != "Namespace");
    run.commands(&objects)?;

    let mut running = run.start().await?;
    run.settle("restart", &mut running, workload).await?;
    sleep(BETWEEN_EDITS).await;
    run.place.apply((workload.objects)(size / 2, Version::Edited)).await?;
    sleep(BETWEEN_EDITS).await;
    run.settle(EDIT, &mut running, workload).await?;

    run.place.delete(&objects).await?;
    running.until_gone(&run.place, &objects).await?;
    run.settle("mass deletion", &mut running, workload).await?;
    running.stop().await?;
    Ok(run.costs)
}
