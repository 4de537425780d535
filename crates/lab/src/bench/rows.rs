//! The benchmark targets for DNS records, memory and binary size. Each function compares one measurement with its limit
//! and returns a row of the result table.

use std::time::Duration;

use serde_json::json;
use tokio::time::Instant;

use super::environment::{Environment, Server};
use super::latency::Latency;
use super::process::{Done, Running};
use super::table::Row;
use super::workload::{self, Sample};
use super::{BenchError, margin};
use crate::usage::Usage;

/// Every row: its name for selections.
pub const ROWS: &[&str] = &[
    "idle",
    "create",
    "free-zones",
    "drift",
    "edit",
    "restart",
    "ingress",
    "ingress-idle",
    "ingress-restart",
    "ingress-edit",
    "large-ingress",
    "full-zone",
    "scrape",
    "commands",
    "many-paths",
    "host-check",
    "host-check-large",
    "host-check-zones",
    "host-check-memory",
    "published",
    "unpublished",
    "routes",
    "route-new",
    "route-status",
    "drift-kv",
    "drift-d1",
    "drift-workers",
    "drift-r2",
    "ip-list",
    "redirect-list",
    "unused",
    "drift-settings",
    "drift-r2-domains",
    "drift-pages",
    "drift-email",
    "drift-redirects",
    "export",
    "drift-access",
    "access-new",
    "logins",
    "rules-create",
    "rules-idle",
    "rules-move",
    "rules-shuffle",
    "failover",
    "failover-blip",
    "failover-switch",
    "failover-idle",
    "registry-idle",
    "registry-create",
    "registry-reclaim",
    "guards",
    "guards-crowd",
    "growth",
    "growth-zones",
    "growth-shared-zone",
    "growth-tunnels",
    "growth-logins",
    "growth-rules",
    "growth-workers",
    "growth-not-ready",
    "memory-idle",
    "memory",
    "ingress-memory",
    "config-maps",
    "namespaces",
    "zone-file",
    "binary",
    "curve",
    "scale",
];

/// Small zones, and records in each: the quota of a Free zone.
const ZONES: usize = 50;
const RECORDS_PER_ZONE: usize = 200;
/// Edits that are timed. With 200, the 99th percentile is the third slowest; each costs [`BETWEEN_EDITS`].
const EDITS: usize = 200;
/// The target for the time from an edit to its first request.
const EDIT_LATENCY_MAX: Duration = margin::time(14);
/// The times for 10,000 records: to create them in one zone and in many, and to restart with them.
const CREATE_MAX: Duration = margin::time(26_000);
const FREE_ZONES_MAX: Duration = margin::time(38_000);
const RESTART_MAX: Duration = margin::time(1_600);
/// The calls of that restart.
const RESTART_CALLS_MAX: u64 = margin::calls(5);
/// The writes for the small zones.
const FREE_ZONES_WRITES_MAX: u64 = margin::calls(50);
/// The same on a real server, where their times have no target.
const EDITS_REAL: usize = 10;
/// Between two edits, so that each meets an idle zone: longer than the first hold-off.
pub(super) const BETWEEN_EDITS: Duration = Duration::from_millis(1_300);
/// Between two looks for a request, which must be far shorter than the target.
const EDIT_POLL: Duration = Duration::from_millis(1);
/// Between two looks for what takes longer.
const LOOK: Duration = Duration::from_millis(20);
/// Calls of an idle reconcile: record 1, zone 1, account 2 (its token and itself).
const IDLE_CALLS: u64 = 4;
/// The writes to Kubernetes that are not for a record, such as the notes on the Lease.
const OWN_WRITES: u64 = margin::calls(1);
/// Records of one batch, of one page.
const BATCH: usize = 500;
const PAGE: usize = 5_000;
/// The drift interval of an account alone.
const ACCOUNT_DRIFT: Duration = Duration::from_secs(2);
/// What a sweep of an account reads: its token and itself.
pub(super) const ACCOUNT_READS: u64 = 2;
/// Memory without records and with them, in KiB.
const IDLE_MAX: u64 = margin::size(30);
const RECORDS_MAX: u64 = margin::size(65);
/// The release binary, in bytes. Not a budget to optimise for: it catches accidents, such as debug information left in.
const BINARY_MAX: u64 = margin::size(38) * 1024;

/// One object of each kind is looked at again.
pub(super) async fn idle(server: Server<'_>) -> Result<Row, BenchError> {
    let place = Environment::new(server).await?;
    workload::with_zones(&place, workload::the_zone()).await?;
    place.apply(workload::the_records(1)).await?;
    let mut running = Running::start(&place, None).await?;
    running.rest(&place, running.since, Done::Records(1)).await?;
    // What was read within the hold-off of the pass before would serve this one, too.
    tokio::time::sleep(BETWEEN_EDITS).await;
    let (before, cpu) = (place.counts()?, running.cpu()?);
    for (kind, name) in [("DNSRecord", "r0"), ("Zone", "example-com"), ("CloudflareAccount", "main")] {
        let patch = json!({ "metadata": { "annotations": { kinds::names::RECONCILE_AT: "now" } } });
        place.patch(kind, vec![name.to_owned()], &patch).await?;
    }
    let since = Instant::now();
    running.until(&place, LOOK, |counts| (counts - before).calls() >= IDLE_CALLS - 1).await?;
    let took = running.rest(&place, since, Done::Records(1)).await?;
    let (found, cpu) = (place.counts()? - before, running.cpu()?.saturating_sub(cpu));
    running.stop().await?;
    Ok(Row {
        name: "idle",
        what: "idle reconcile of a record, a zone and an account".to_owned(),
        counts: format!("{} calls, {} writes", found.calls(), found.all_writes()),
        cost: times(took, cpu),
        target: format!("<= {IDLE_CALLS} calls, 0 writes"),
        before: "",
        met: found.calls() <= IDLE_CALLS && found.all_writes() == 0,
        in_time: true,
    })
}

/// What creating the records of one zone may cost: one batch more than it takes at least.
pub(super) fn create(sample: &Sample, is_timed: bool) -> Row {
    let Sample { records, counts, took, .. } = *sample;
    let batches = 1 + u64_of(records.div_ceil(BATCH));
    let (writes, events) =
        (share(counts.kubernetes_writes.saturating_sub(OWN_WRITES), records), share(counts.events, records));
    Row {
        name: "create",
        what: format!("{records} new records, one Enterprise zone"),
        counts: format!(
            "{} calls, {} of them writes; per record: {writes:.2} Kubernetes writes, {events:.2} Events",
            counts.calls(),
            counts.writes
        ),
        cost: sample.times(),
        target: format!(
            "<= {batches} writes; per record: <= 3 Kubernetes writes, <= 1 Event; <= {}",
            seconds(CREATE_MAX)
        ),
        before: "",
        met: counts.writes <= batches && writes <= 3.0 && events <= 1.0,
        in_time: !is_timed || took <= CREATE_MAX,
    }
}

/// Records of many small zones.
pub(super) async fn free_zones() -> Result<Row, BenchError> {
    let place = Environment::new(Server::Sandbox).await?;
    let zones = (0..ZONES).map(|zone| workload::zone(&format!("z{zone}"), &format!("z{zone}.example")));
    workload::with_zones(&place, zones.collect()).await?;
    let records = (0..ZONES * RECORDS_PER_ZONE)
        .map(|number| workload::record(number, &format!("z{}", number / RECORDS_PER_ZONE)));
    let sample = workload::create(&place, records.collect()).await?;
    let Sample { counts, took, .. } = sample;
    Ok(Row {
        name: "free-zones",
        what: format!("{ZONES} Free zones of {RECORDS_PER_ZONE} new records"),
        counts: format!("{} calls, {} of them writes", counts.calls(), counts.writes),
        cost: sample.times(),
        target: format!("<= {FREE_ZONES_WRITES_MAX} writes; <= {}", seconds(FREE_ZONES_MAX)),
        before: "",
        met: counts.writes <= FREE_ZONES_WRITES_MAX,
        in_time: took <= FREE_ZONES_MAX,
    })
}

pub(super) fn drift(sample: &Sample) -> Row {
    let Sample { records, counts, .. } = *sample;
    let pages = u64_of(records.div_ceil(PAGE));
    Row {
        name: "drift",
        what: format!("drift check of {records} records"),
        counts: format!("{} pages, {} writes", counts.pages, counts.all_writes()),
        cost: sample.times(),
        target: format!("{pages} pages, 0 writes"),
        before: "",
        met: counts.pages == pages && counts.all_writes() == 0,
        in_time: true,
    }
}

pub(super) fn restart(sample: &Sample, is_timed: bool) -> Row {
    let Sample { records, counts, took, .. } = *sample;
    Row {
        name: "restart",
        what: format!("restart with {records} Ready records"),
        counts: format!(
            "{} calls, {} writes, Secret read {}x",
            counts.calls(),
            counts.all_writes(),
            counts.secrets
        ),
        cost: sample.times(),
        target: format!(
            "<= {RESTART_CALLS_MAX} calls, 0 writes, each Secret read at most twice; <= {}",
            seconds(RESTART_MAX)
        ),
        before: "",
        met: counts.calls() <= RESTART_CALLS_MAX && counts.all_writes() == 0 && counts.secrets <= 2,
        in_time: !is_timed || took <= RESTART_MAX,
    }
}

/// Single edits, while nothing else is to be done.
pub(super) async fn edit(
    place: &Environment,
    running: &mut Running,
    records: usize,
) -> Result<Row, BenchError> {
    let edits = if place.is_sandbox() { EDITS } else { EDITS_REAL }.min(records);
    let (before, cpu) = (place.counts()?, running.cpu()?);
    let mut times = Vec::new();
    for number in 0..edits {
        tokio::time::sleep(BETWEEN_EDITS).await;
        let calls = place.cloudflare.log().total();
        let name = format!("r{}", number * (records / edits));
        place.patch("DNSRecord", vec![name], &json!({ "spec": { "ttl": 120 } })).await?;
        let since = Instant::now();
        while place.cloudflare.log().total() == calls {
            // It also ends when the process does.
            running.until(place, EDIT_POLL, |_| true).await?;
            tokio::time::sleep(EDIT_POLL).await;
            if since.elapsed() > EDIT_MAX {
                let state = "an edit caused no Cloudflare call".to_owned();
                return Err(BenchError::Restless { seconds: EDIT_MAX.as_secs(), state });
            }
        }
        times.push(since.elapsed());
    }
    running.rest(place, Instant::now(), Done::Records(records)).await?;
    let counts = place.counts()? - before;
    let latency = Latency::of(times);
    let writes = share(counts.kubernetes_writes, edits);
    Ok(Row {
        name: "edit",
        what: format!("one edit among {records} records: time to the first request"),
        counts: format!(
            "per edit: {:.2} calls, {:.2} of them writes, {writes:.2} Kubernetes writes, {:.2} Events",
            share(counts.calls(), edits),
            share(counts.writes, edits),
            share(counts.events, edits),
        ),
        cost: format!("{latency}; {} of CPU time in all", seconds(running.cpu()?.saturating_sub(cpu))),
        target: format!(
            "per edit: 1 write, <= 1 Kubernetes write; p99 <= {} ms",
            EDIT_LATENCY_MAX.as_millis()
        ),
        before: "",
        met: counts.writes == u64_of(edits) && writes <= 1.0,
        in_time: !place.is_sandbox() || latency.p99 <= EDIT_LATENCY_MAX,
    })
}

/// The longest that an edit is waited for.
const EDIT_MAX: Duration = Duration::from_secs(60);

/// The memory of an operator with one account and nothing else.
pub(super) async fn memory_idle(server: Server<'_>) -> Result<Row, BenchError> {
    let place = Environment::new(server).await?;
    let before = place.counts()?;
    let mut running = Running::start(&place, Some(ACCOUNT_DRIFT)).await?;
    running.rest(&place, running.since, Done::Nothing).await?;
    // Its first look writes a status.
    let ready = place.counts()?;
    workload::force_relist(&place, &mut running, "CloudflareAccount", "main", 1).await?;
    let sweeps = ACCOUNT_READS * (1 + workload::SWEEPS);
    running.until(&place, LOOK, |counts| (counts - before).reads >= ACCOUNT_READS + sweeps).await?;
    let usage = running.usage()?;
    let writes = (place.counts()? - ready).all_writes();
    running.stop().await?;
    let what = "operator process, no records: peak memory".to_owned();
    Ok(memory("memory-idle", what, usage, "", writes, IDLE_MAX))
}

/// The memory of an operator with all records, Ready; what one held that created them is told beside it, since whoever
/// sets a limit has to know both. The target is for what a process needs day after day.
pub(super) fn memory_records(created: &Sample, most: Option<Usage>, swept: [&Sample; 2]) -> Row {
    let writes = swept.iter().map(|sample| sample.counts.all_writes()).sum();
    let creating =
        created.usage.map(|usage| format!(", {} while creating them", mib(usage.peak))).unwrap_or_default();
    let what = format!("operator process, {} records: peak memory", created.records);
    memory("memory", what, most, &creating, writes, RECORDS_MAX)
}

pub(super) fn memory(
    name: &'static str,
    what: String,
    usage: Option<Usage>,
    more: &str,
    writes: u64,
    most: u64,
) -> Row {
    let cost = usage.map_or_else(
        || "cannot read the memory of the process from /proc".to_owned(),
        |usage| format!("{}, now {}{more}", mib(usage.peak), mib(usage.now)),
    );
    Row {
        name,
        what,
        counts: format!("several drift checks, {writes} writes"),
        cost,
        target: format!("0 writes; <= {}", mib(most)),
        // How busy the machine is hardly matters to it: from run to run it varies by a tenth. So it may fail the bench.
        before: "",
        met: writes == 0 && usage.is_some_and(|usage| usage.peak <= most),
        in_time: true,
    }
}

/// The size of the kflare binary.
pub(super) fn binary() -> Result<Row, BenchError> {
    let program = crate::product::path().and_then(std::fs::metadata).map_err(BenchError::Binary)?;
    Ok(binary_of(program.len(), !cfg!(debug_assertions)))
}

/// A debug build misses the target whatever its size, because it says nothing about the binary that is shipped.
fn binary_of(bytes: u64, is_release: bool) -> Row {
    Row {
        name: "binary",
        what: if is_release { "binary size" } else { "binary size (debug build)" }.to_owned(),
        counts: String::new(),
        cost: mib(bytes / 1024),
        target: format!("a release build; <= {}", mib(BINARY_MAX / 1024)),
        before: "",
        met: is_release && bytes <= BINARY_MAX,
        in_time: true,
    }
}

pub(super) fn seconds(duration: Duration) -> String {
    format!("{:.2} s", duration.as_secs_f64())
}

pub(super) fn times(took: Duration, cpu: Duration) -> String {
    format!("{}, {} of CPU time", seconds(took), seconds(cpu))
}

pub(super) fn mib(kib: u64) -> String {
    format!("{} MiB", kib.div_ceil(1024))
}

fn u64_of(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}

pub(super) fn share(count: u64, of: usize) -> f64 {
    #[expect(
        clippy::cast_precision_loss,
        reason = "counts of a bench are far below 2^52, so nothing is lost"
    )]
    let share = count as f64 / of.max(1) as f64;
    share
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memory_that_cannot_be_read_misses_its_target() {
        let is_met = |usage| memory("memory", String::new(), usage, "", 0, IDLE_MAX).met;
        let peak = |peak| Some(Usage { peak, ..Usage::default() });
        assert_eq!([peak(IDLE_MAX), peak(IDLE_MAX + 1), None].map(is_met), [true, false, false]);
    }

    #[test]
    fn a_debug_build_misses_the_size_target() {
        assert!(binary_of(BINARY_MAX, true).met);
        assert!(!binary_of(BINARY_MAX + 1, true).met);
        assert!(!binary_of(1, false).met);
    }
}
