//! Benchmarks a `kflare run` process in real time: API calls and writes, duration and memory.
//!
//! The output compares each measurement with its target, and shows how each workload scales with the number of records.
//! Benchmarks are not part of the test suite, because their timings depend on machine load.

mod access;
mod commands;
mod config_maps;
mod counts;
mod defaults;
mod environment;
mod export;
mod failover;
mod growth;
mod guards;
mod host_check;
mod ingresses;
mod large_ingress;
mod latency;
mod logins;
mod many_paths;
mod margin;
mod namespaces;
mod objects;
mod process;
mod published;
mod registry;
mod routes;
mod rows;
mod rules;
mod scale;
mod scrape;
mod settings;
mod table;
mod workload;
mod zone_file;

use futures::TryFutureExt;
use sandbox::cloudflare::Plan;
use sandbox::kubernetes::Status;
use sandbox::serve::ServeError;

use self::environment::Environment;
pub use self::environment::Server;
use self::process::{Done, Running};
pub use self::rows::ROWS;
use self::table::Row;
pub use self::table::Table;
use self::workload::Workload;

/// An error that prevented a benchmark from finishing.
#[derive(Debug, thiserror::Error)]
pub enum BenchError {
    /// A row that does not exist.
    #[error("unknown row {name:?}; expected one of: {known}")]
    UnknownRow {
        /// The word.
        name: String,
        /// All rows.
        known: String,
    },
    /// The world could not be made.
    #[error("the sandbox rejected a benchmark object")]
    Scene(#[from] Status),
    /// No runtime.
    #[error("cannot start a runtime")]
    Runtime(#[source] std::io::Error),
    /// The worlds cannot be served.
    #[error("cannot serve the sandbox")]
    Serve(#[from] ServeError),
    /// The process that is measured does not run, or no more.
    #[error("{0}")]
    Process(String),
    /// No folder for its kubeconfig.
    #[error("cannot write a kubeconfig for `kflare run`")]
    Scratch(#[source] std::io::Error),
    /// The program cannot be looked at.
    #[error("cannot read the size of the kflare binary")]
    Binary(#[source] std::io::Error),
    /// A real API server cannot be used.
    #[error("cannot use the API server")]
    Cluster(#[source] anyhow::Error),
    /// A real API server refuses something.
    #[error("the API server returned an error: {0}")]
    Refused(String),
    /// The requests to a real API server cannot be counted.
    #[error("cannot read the API server's audit log")]
    Audit(#[source] std::io::Error),
    /// Something never came to rest.
    #[error("the operator did not settle within {seconds} s: {state}")]
    Restless {
        /// How long we waited.
        seconds: u64,
        /// What is not in order.
        state: String,
    },
}

/// Worker threads of the worlds: what the targets are stated for.
const THREADS: usize = 2;

/// Selects the benchmarks to run, their sizes and the API server.
#[derive(Clone, Copy, Debug)]
pub struct BenchOptions<'o> {
    /// The API server.
    pub server: Server<'o>,
    /// Rows; all when none is named.
    pub rows: &'o [String],
    /// Numbers of records of the curve. The targets are measured with the largest.
    pub sizes: &'o [usize],
    /// The smaller size of the growth workloads, in place of their own.
    pub growth_size: Option<usize>,
    /// The sample manifests, of which the rows of the guards delete copies.
    pub samples: &'o [serde_json::Value],
}

/// Measures. Takes minutes, and tells what it is at.
pub fn run(order: BenchOptions<'_>, tell: &dyn Fn(String)) -> Result<Table, BenchError> {
    for name in order.rows {
        if !ROWS.contains(&name.as_str()) {
            return Err(BenchError::UnknownRow { name: name.clone(), known: ROWS.join(", ") });
        }
    }
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(THREADS)
        .enable_all()
        .build()
        .map_err(BenchError::Runtime)?;
    let mut table = Table::default();
    let is_sandbox = matches!(order.server, Server::Sandbox);
    for name in objects::ROWS.into_iter().filter(|name| is_sandbox && order.wants(&[name])) {
        tell(format!("counting the calls of {name}"));
        table.rows.extend(simulated(objects::measure(name).map_ok(|row| [row]))?);
    }
    if is_sandbox && order.wants(&rules::ROWS) {
        tell("counting the calls of the rules in one phase".to_owned());
        table.rows.extend(simulated(rules::measure())?);
    }
    if is_sandbox && order.wants(&["route-new", "route-status"]) {
        tell("counting the calls of single changes among HTTPRoutes".to_owned());
        table.rows.extend(simulated(routes::changes())?);
    }
    if is_sandbox && order.wants(&access::ROWS) {
        tell("counting the calls of Access applications and policies".to_owned());
        table.rows.extend(simulated(access::measure())?);
    }
    for name in settings::ROWS.into_iter().filter(|name| is_sandbox && order.wants(&[name])) {
        tell(format!("counting the calls of {name}"));
        table.rows.extend(simulated(settings::measure(name).map_ok(|row| [row]))?);
    }
    if is_sandbox && order.wants(&failover::ROWS) {
        tell("measuring failover".to_owned());
        table.rows.extend(simulated(failover::in_virtual_time())?);
    }
    if is_sandbox && order.wants(&registry::ROWS) {
        tell("measuring the ownership registry".to_owned());
        table.rows.extend(simulated(registry::in_virtual_time())?);
        table.rows.push(runtime.block_on(registry::create())?);
    }
    for name in host_check::COUNTED.into_iter().filter(|name| is_sandbox && order.wants(&[name])) {
        tell(format!("counting the calls of {name}"));
        table.rows.extend(simulated(host_check::count(name).map_ok(|row| [row]))?);
    }
    if is_sandbox && order.wants(&["export"]) {
        tell("counting the calls of an export".to_owned());
        table.rows.push(runtime.block_on(export::measure())?);
    }
    if is_sandbox && order.wants(&[large_ingress::FULL_ZONE]) {
        tell("adding hosts to a full zone".to_owned());
        table.rows.extend(simulated(large_ingress::full_zone().map_ok(|row| [row]))?);
    }
    if is_sandbox {
        table.rows.extend(deletions(order, tell)?);
    }
    runtime.block_on(measured(table, order, tell))
}

/// Measures what mass deletions cost, and what they mean for a new host.
fn deletions(order: BenchOptions<'_>, tell: &dyn Fn(String)) -> Result<Vec<Row>, BenchError> {
    let ([each_kind, crowd], mut rows) = (guards::ROWS, Vec::new());
    if order.wants(&[each_kind]) {
        for kind in guards::guarded_kinds() {
            tell(format!("deleting copies of the sample {}", kind.name));
            rows.extend(simulated(guards::of_kind(kind, order.samples).map_ok(|row| [row]))?);
        }
    }
    if order.wants(&[crowd]) {
        tell("deleting hundreds of stores".to_owned());
        rows.extend(simulated(guards::crowd(order.samples).map_ok(|row| [row]))?);
    }
    Ok(rows)
}

/// Measures rows in virtual time, and adds the CPU time of them all. The sandbox runs in the same process, so it is included.
fn simulated(
    measure: impl Future<Output = Result<impl IntoIterator<Item = Row>, BenchError>>,
) -> Result<Vec<Row>, BenchError> {
    let cpu = || crate::usage::of(std::process::id()).unwrap_or_default().cpu;
    let before = cpu();
    let rows = harness::scenario::simulate(measure).map_err(BenchError::Runtime)??;
    let time = format!("{} of CPU time with the sandbox", rows::seconds(cpu().saturating_sub(before)));
    let with_time = |row: Row| {
        let cost = if row.cost.is_empty() { time.clone() } else { format!("{}; {time}", row.cost) };
        Row { cost, ..row }
    };
    Ok(rows.into_iter().map(with_time).collect())
}

impl BenchOptions<'_> {
    fn wants(&self, names: &[&str]) -> bool {
        let selects = |row: &String, name: &&str| row == name || row == growth::NAME && name.starts_with(row);
        self.rows.is_empty() || self.rows.iter().any(|row| names.iter().any(|name| selects(row, name)))
    }

    /// The numbers of records that are worth while: without a curve, the largest alone.
    fn sizes(&self) -> Vec<usize> {
        let mut sizes = self.sizes.to_vec();
        sizes.sort_unstable();
        sizes.dedup();
        if !self.wants(&["curve"]) {
            sizes.drain(..sizes.len().saturating_sub(1));
        }
        sizes
    }
}

/// Compares other sorts of routes with Ingresses of kflare's class.
async fn against_ingresses(order: BenchOptions<'_>, tell: &dyn Fn(String)) -> Result<Vec<Row>, BenchError> {
    let mut rows = Vec::new();
    if order.wants(&["routes"]) {
        tell("comparing HTTPRoutes with Ingresses".to_owned());
        rows.push(routes::against_ingresses().await?);
    }
    if order.wants(&["published", "unpublished"]) {
        tell("comparing the Ingresses of another controller with kflare's".to_owned());
        rows.extend(published::measure().await?);
    }
    Ok(rows)
}

async fn measured(
    mut table: Table,
    order: BenchOptions<'_>,
    tell: &dyn Fn(String),
) -> Result<Table, BenchError> {
    let is_sandbox = matches!(order.server, Server::Sandbox);
    if order.wants(&["idle"]) {
        tell("reconciling one unchanged object of each kind".to_owned());
        table.rows.push(rows::idle(order.server).await?);
    }
    if is_sandbox && order.wants(&["free-zones"]) {
        tell("creating 200 records in each of 50 zones".to_owned());
        table.rows.push(rows::free_zones().await?);
    }
    if order.wants(&["memory-idle"]) {
        tell("measuring idle memory with one account".to_owned());
        table.rows.push(rows::memory_idle(order.server).await?);
    }
    if is_sandbox && order.wants(&["config-maps"]) {
        tell("measuring memory with unrelated ConfigMaps".to_owned());
        table.rows.push(config_maps::measure().await?);
    }
    if is_sandbox {
        table.rows.extend(against_ingresses(order, tell).await?);
    }
    if is_sandbox && order.wants(&[large_ingress::ONE_INGRESS]) {
        tell("serving one Ingress with many hosts".to_owned());
        table.rows.push(large_ingress::one_ingress(Plan::Enterprise, "an Enterprise zone").await?);
        table.rows.push(large_ingress::one_ingress(Plan::Free, "a zone that fills up").await?);
    }
    if is_sandbox {
        many_hosts(&mut table, order, tell).await?;
        table.rows.extend(growth::measure(order, tell).await?);
    }
    if is_sandbox && order.wants(&["zone-file"]) {
        tell("converting a large zone file".to_owned());
        let row = zone_file::measure().await;
        table
            .rows
            .push(row.map_err(|error| BenchError::Process(format!("cannot run kflare export: {error}")))?);
    }
    if is_sandbox && order.wants(&["binary"]) {
        table.rows.push(rows::binary()?);
    }
    let place = Environment::new(order.server).await?.enterprise();
    table.server = place.name().await;
    let of_records = ["curve", "create", "drift", "edit", "restart", "memory"];
    if order.wants(&of_records) || is_sandbox && order.wants(&ingresses::ROWS) {
        workload::with_zones(&place, workload::the_zone()).await?;
        let sizes = order.sizes();
        for (index, records) in sizes.iter().enumerate() {
            let is_largest = index + 1 == sizes.len();
            table.take(one_size(&place, *records, is_largest, order, tell).await?);
        }
    }
    if !is_sandbox && order.wants(&[namespaces::NAME]) {
        tell("starting with many watched namespaces".to_owned());
        table.rows.push(namespaces::measure(order.server).await?);
    }
    // Last, because removing its records from a real API server takes minutes.
    if order.rows.iter().any(|row| row == scale::NAME) {
        table.rows.extend(scale::measure(order.server, tell).await?);
    }
    let place_of = |name: &str| ROWS.iter().position(|known| *known == name);
    table.rows.retain(|row| order.wants(&[row.name]));
    table.rows.sort_by_key(|row| place_of(row.name));
    table.curve.sort_by_key(|sample| Workload::ALL.iter().position(|work| *work == sample.work));
    if !order.wants(&["curve"]) {
        table.curve.clear();
    }
    Ok(table)
}

/// Measures what following thousands of hosts or paths costs.
async fn many_hosts(
    table: &mut Table,
    order: BenchOptions<'_>,
    tell: &dyn Fn(String),
) -> Result<(), BenchError> {
    if order.wants(&[scrape::NAME]) {
        tell("scraping the metrics of many hosts".to_owned());
        table.rows.push(scrape::measure().await?);
    }
    if order.wants(&[commands::NAME]) {
        tell("running plan, status and check with many Ingresses".to_owned());
        table.rows.extend(commands::measure().await?);
    }
    if order.wants(&[many_paths::NAME]) {
        tell("running plan, check and the host check with many paths of one host".to_owned());
        table.rows.extend(many_paths::measure().await?);
    }
    if order.wants(&[logins::NAME]) {
        tell("comparing the login annotation with applications written by hand".to_owned());
        table.rows.push(logins::measure(order.sizes.iter().copied().max().unwrap_or(usize::MAX)).await?);
    }
    if order.wants(&[host_check::MEMORY]) {
        tell("measuring the memory of the host check".to_owned());
        table.rows.push(host_check::memory().await?);
    }
    Ok(())
}

impl Table {
    fn take(&mut self, other: Self) {
        self.rows.extend(other.rows);
        self.curve.extend(other.curve);
    }
}

/// Every kind of work on so many records; with the largest number, what has a target, too.
async fn one_size(
    place: &Environment,
    records: usize,
    is_largest: bool,
    order: BenchOptions<'_>,
    tell: &dyn Fn(String),
) -> Result<Table, BenchError> {
    let mut table = Table::default();
    let is_timed = place.is_sandbox();
    tell(format!("creating {records} records"));
    let created = workload::create(place, workload::the_records(records)).await?;
    tell(format!("{records} records: restart and drift check"));
    let again = is_largest && order.wants(&["memory"]);
    let restarted = workload::restart(place, records).await?;
    let (swept, most) = workload::sweep(place, &restarted, again).await?;
    if is_largest {
        let memory = rows::memory_records(&created, most, [&restarted, &swept]);
        let (create, restart) = (rows::create(&created, is_timed), rows::restart(&restarted, is_timed));
        table.rows.extend([create, rows::drift(&swept), restart, memory]);
    }
    if is_largest && place.is_sandbox() && order.wants(&ingresses::ROWS) {
        tell(format!("{records} records: adding Ingresses"));
        table.rows.extend(ingresses::measure(place, &restarted).await?);
    }
    table.curve.extend([created, restarted, swept]);
    if !order.wants(&["curve", "edit"]) {
        return Ok(table);
    }
    let mut running = Running::start(place, None).await?;
    running.rest(place, running.since, Done::Records(records)).await?;
    if is_largest && order.wants(&["edit"]) {
        tell(format!("{records} records: timing single edits"));
        table.rows.push(rows::edit(place, &mut running, records).await?);
    }
    if order.wants(&["curve"]) {
        tell(format!("editing and deleting {records} records"));
        table.curve.extend(workload::edit_and_delete(place, &mut running, records).await?);
    }
    running.stop().await?;
    Ok(table)
}
