//! Benchmarks of a large first start: peak memory, and how reads and CPU time grow. They take about ten
//! minutes on a real API server, so they run only when `scale` is named.

use std::time::Duration;

use super::environment::{Environment, Server};
use super::process::{Done, Running};
use super::rows::{mib, seconds};
use super::table::Row;
use super::{BenchError, ingresses, margin, workload};

/// The name that selects these rows.
pub(super) const NAME: &str = "scale";

/// Each number of new DNSRecords, with its target for peak memory in KiB.
const RECORDS: [(usize, u64); 2] = [(2_000, margin::size(49)), (20_000, margin::size(101))];
/// The same for Ingresses.
const INGRESSES: (usize, u64) = (5_000, margin::size(77));
/// How many Ingresses are then added one by one. The median counts, because a drift check may fall into one.
const EDITS: usize = 5;
/// The target for the CPU time of each. It includes reading the whole tunnel and zone, and writing all rules.
const EDIT_MAX: Duration = margin::time(320);
/// The target for an operator that has only an account, in KiB.
const IDLE: u64 = margin::size(29);
/// How many times the CPU time ten times the records may take.
const RATIO_MAX: f64 = margin::ratio(10.8);
/// The target for the Cloudflare reads of each number of records.
const READS_MAX: u64 = margin::calls(13);

/// Measures all rows.
pub(super) async fn measure(server: Server<'_>, tell: &dyn Fn(String)) -> Result<Vec<Row>, BenchError> {
    let place = Environment::new(server).await?;
    let mut idle = Running::start(&place, None).await?;
    let mut rows =
        vec![peak(&place, &mut idle, Done::Nothing, "idle, with all kinds installed", IDLE).await?];
    idle.stop().await?;

    let (count, target) = INGRESSES;
    tell(format!("serving {count} Ingresses"));
    ingresses::add_zones(&place.cloudflare);
    place.apply(ingresses::objects(count).collect()).await?;
    let mut serving = Running::serving(&place, None).await?;
    rows.push(
        peak(&place, &mut serving, Done::Ingresses(count), &format!("{count} new Ingresses"), target).await?,
    );
    let mut times = Vec::new();
    for number in count..count + EDITS {
        let before = serving.cpu()?;
        place.apply(vec![ingresses::ingress(number, "/")]).await?;
        serving.rest(&place, tokio::time::Instant::now(), Done::Ingresses(number + 1)).await?;
        times.push(serving.cpu()? - before);
    }
    times.sort();
    let median = times[EDITS / 2];
    let (cost, target) =
        (format!("{} ms CPU", median.as_millis()), format!("<= {} ms", EDIT_MAX.as_millis()));
    rows.push(timed("one more Ingress", cost, target, median <= EDIT_MAX));
    serving.stop().await?;

    let mut times = Vec::new();
    for (count, target) in RECORDS {
        tell(format!("creating {count} records"));
        let place = Environment::new(server).await?.enterprise();
        workload::with_zones(&place, workload::the_zone()).await?;
        place.apply(workload::the_records(count)).await?;
        let (before, mut running) = (place.counts()?, Running::start(&place, None).await?);
        let mut row =
            peak(&place, &mut running, Done::Records(count), &format!("{count} new records"), target).await?;
        let counts = place.counts()? - before;
        row.counts = format!("{} reads, {} writes", counts.reads, counts.writes);
        row.target += &format!("; <= {READS_MAX} reads");
        row.met &= counts.reads <= READS_MAX;
        rows.push(row);
        times.push(running.cpu()?);
        running.stop().await?;
    }
    if let [few, many] = times[..] {
        let ratio = many.div_duration_f64(few);
        let (cost, target) = (format!("{ratio:.1} times"), format!("<= {RATIO_MAX:.1} times"));
        rows.push(timed("CPU time for ten times the records", cost, target, ratio <= RATIO_MAX));
    }
    Ok(rows)
}

fn timed(what: &str, cost: String, target: String, in_time: bool) -> Row {
    Row {
        name: NAME,
        what: what.to_owned(),
        counts: String::new(),
        cost,
        target,
        before: "",
        met: true,
        in_time,
    }
}

/// Waits until the operator is done, and compares its peak memory with a target in KiB.
async fn peak(
    place: &Environment,
    running: &mut Running,
    done: Done,
    what: &str,
    target: u64,
) -> Result<Row, BenchError> {
    let took = seconds(running.rest(place, running.since, done).await?);
    let peak = running.usage()?.map(|usage| usage.peak);
    Ok(Row {
        name: NAME,
        what: format!("{what}: peak memory"),
        counts: format!("{} calls", place.counts()?.calls()),
        cost: format!(
            "{}, {took}, {} CPU",
            peak.map_or_else(|| "unknown".to_owned(), mib),
            seconds(running.cpu()?)
        ),
        target: format!("<= {}", mib(target)),
        before: "",
        met: peak.is_some_and(|peak| peak <= target),
        in_time: true,
    })
}
