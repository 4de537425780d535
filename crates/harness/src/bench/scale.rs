//! Benchmarks of a large first start: peak memory, and the time until Cloudflare has every record. They take about ten
//! minutes on a real API server, so they run only when `scale` is named.

use std::time::Duration;

use super::environment::{Environment, Server};
use super::process::{Done, Running};
use super::rows::{mib, seconds};
use super::table::Row;
use super::{BenchError, ingresses, workload};

/// The name that selects these rows.
pub(super) const NAME: &str = "scale";

/// Each number of new DNSRecords, with its target for peak memory in MiB.
const RECORDS: [(usize, u64); 2] = [(2_000, 40), (20_000, 120)];
/// The same for Ingresses.
const INGRESSES: (usize, u64) = (5_000, 70);
/// The target for an operator that has only an account, in MiB.
const IDLE: u64 = 24;
/// How many times longer ten times the records may take.
const RATIO_MAX: f64 = 15.0;
/// The interval between two checks of Cloudflare's request count.
const POLL: Duration = Duration::from_millis(50);

/// Measures all rows.
pub(super) async fn measure(server: Server<'_>, tell: &dyn Fn(String)) -> Result<Vec<Row>, BenchError> {
    let place = Environment::new(server).await?;
    let idle = Running::start(&place, None).await?;
    let mut rows =
        vec![finish(&place, idle, Done::Nothing, "idle, with all kinds installed".to_owned(), IDLE).await?];

    let (count, target) = INGRESSES;
    tell(format!("serving {count} Ingresses"));
    ingresses::add_zones(&place.cloudflare);
    place.apply(ingresses::objects(count).collect()).await?;
    let serving = Running::serving(&place, None).await?;
    rows.push(
        finish(&place, serving, Done::Ingresses(count), format!("{count} new Ingresses"), target).await?,
    );

    let mut times = Vec::new();
    for (count, target) in RECORDS {
        tell(format!("creating {count} records"));
        let place = Environment::new(server).await?.enterprise();
        workload::with_zones(&place, workload::the_zone()).await?;
        place.apply(workload::the_records(count)).await?;
        let mut running = Running::start(&place, None).await?;
        times.push(until_all_exist(&place, &mut running, count).await?);
        rows.push(
            finish(&place, running, Done::Records(count), format!("{count} new records"), target).await?,
        );
    }
    if let [few, many] = times[..] {
        let ratio = many.div_duration_f64(few);
        rows.push(Row {
            name: NAME,
            what: "time until Cloudflare has all records, ten times as many".to_owned(),
            counts: String::new(),
            cost: format!("{ratio:.1} times: {} and {}", seconds(many), seconds(few)),
            target: format!("<= {RATIO_MAX} times"),
            before: "",
            met: true,
            in_time: ratio <= RATIO_MAX,
        });
    }
    Ok(rows)
}

/// Returns the time from the operator's start until Cloudflare has this many records.
async fn until_all_exist(
    place: &Environment,
    running: &mut Running,
    count: usize,
) -> Result<Duration, BenchError> {
    loop {
        let (writes, elapsed) = (place.counts()?.writes, running.since.elapsed());
        if place.cloudflare.records_anywhere().len() >= count {
            return Ok(elapsed);
        }
        running.until(place, POLL, |counts| counts.writes > writes).await?;
    }
}

/// Waits until the operator is done, stops it, and compares its peak memory with a target in MiB.
async fn finish(
    place: &Environment,
    mut running: Running,
    done: Done,
    what: String,
    target: u64,
) -> Result<Row, BenchError> {
    let took = running.rest(place, running.since, done).await?;
    let peak = running.usage()?.map(|usage| usage.peak);
    running.stop().await?;
    Ok(Row {
        name: NAME,
        what: format!("{what}: peak memory"),
        counts: format!("{} calls", place.counts()?.calls()),
        cost: format!("{}, {}", peak.map_or_else(|| "unknown".to_owned(), mib), seconds(took)),
        target: format!("<= {target} MiB"),
        before: "",
        met: peak.is_some_and(|peak| peak <= target * 1024),
        in_time: true,
    })
}
