//! The benchmark targets for the ownership registry: what it adds at rest and to creating records, and what reclaiming costs.

use std::time::Duration;

use harness::checker::history::is_of_registry;
use harness::checker::object::is_ready;
use harness::world::values::set_default_timings;
use harness::world::{ACCOUNT_ID, ClusterSpec, Flags, Options, World};

use super::counts::Counts;
use super::environment::{Environment, Server};
use super::table::Row;
use super::{BenchError, margin, workload};

/// The names of these rows.
pub(super) const ROWS: [&str; 3] = ["registry-idle", "registry-create", "registry-reclaim"];

const RECORDS: usize = 10_000;
/// The memory that the registry may add to creating them, in KiB.
const MEMORY_MAX: u64 = margin::size(1);
/// The chart's default.
const DRIFT: Duration = Duration::from_hours(1);
/// The time at rest that is counted. It ends before the first renewal.
const MINUTES: u64 = 240;

fn flags(has_owner: bool) -> Flags {
    let mut flags = Flags::default();
    set_default_timings(&mut flags);
    ClusterSpec { owner: has_owner.then(|| "bench".to_owned()), ..ClusterSpec::named("first") }
        .configure(&mut flags);
    flags
}

fn row(at: usize, what: String, counts: String, target: &str, met: bool) -> Row {
    Row {
        name: ROWS[at],
        what,
        counts,
        cost: String::new(),
        target: target.to_owned(),
        before: "",
        met,
        in_time: true,
    }
}

pub(super) async fn create() -> Result<Row, BenchError> {
    let (mut found, mut cost) = ([(0, 0); 2], String::new());
    for (has_owner, found) in [false, true].into_iter().zip(&mut found) {
        let mut place = Environment::new(Server::Sandbox).await?.enterprise();
        place.flags = flags(has_owner);
        workload::with_zones(&place, workload::the_zone()).await?;
        let sample = workload::create(&place, workload::the_records(RECORDS)).await?;
        *found = (sample.counts.writes, sample.usage.unwrap_or_default().peak);
        cost = sample.times();
    }
    let [(writes, peak), (with_owner, peak_with_owner)] = found;
    let more = peak_with_owner.saturating_sub(peak);
    let counts = format!("{with_owner} writes instead of {writes}, {more} KiB more");
    let row = row(
        1,
        format!("{RECORDS} new records with an owner ID"),
        counts,
        &format!("<= 2x writes, <= {} MiB more", MEMORY_MAX / 1024),
        with_owner <= 2 * writes && more <= MEMORY_MAX,
    );
    Ok(Row { cost, ..row })
}

/// Returns a world in which so many records are Ready. It needs virtual time.
async fn world(has_owner: bool, records: usize) -> Result<World, BenchError> {
    let mut world = World::new(Options {
        drift_interval: Some(DRIFT),
        operator: flags(has_owner),
        ..Options::default()
    })?;
    world.cloudflare.set_enterprise(ACCOUNT_ID);
    world.restore([workload::the_zone(), workload::the_records(records)].concat())?;
    world.start();
    world.recover().await;
    Ok(world)
}

/// Counts the calls of a world that is at rest.
async fn at_rest(world: &mut World) -> Counts {
    world.cloudflare.log().reset();
    world.advance(Duration::from_mins(MINUTES)).await;
    Counts::cloudflare(&world.cloudflare.log().counts())
}

pub(super) async fn in_virtual_time() -> Result<[Row; 2], BenchError> {
    let without = at_rest(&mut world(false, RECORDS).await?).await;
    let mut world = world(true, RECORDS).await?;
    let with = at_rest(&mut world).await;
    let lines = world.cloudflare.log().lines();
    let polls = lines.iter().filter(|line| line.path.contains("name.startswith=1.")).count();
    let more = with.reads.saturating_sub(without.reads);
    let idle = row(
        0,
        format!("{MINUTES} minutes at rest with {RECORDS} entries"),
        format!("{more} more reads, {polls} of them of one record, {} writes", with.writes),
        "<= 1 more read a minute, 0 writes",
        // The drift checks have jitter, so the other run may lack one.
        more <= MINUTES + without.reads.div_ceil(MINUTES / 60) && with.writes == 0,
    );

    world.crash();
    let changes = world.cloudflare.history().len();
    world.enter(&ClusterSpec { is_stopped: true, ..ClusterSpec::named("rebuilt") })?;
    world.restore([workload::the_zone(), workload::the_records(RECORDS)].concat())?;
    world.start();
    let writes = world.recover().await.writes.cloudflare;
    let of_objects = world
        .cloudflare
        .history()
        .into_iter()
        .skip(changes)
        .filter(|it| !it.after.as_ref().is_some_and(is_of_registry))
        .count();
    let ready = world.kubernetes.list("DNSRecord").iter().filter(|it| is_ready(it)).count();
    let shown = format!("{ready} Ready, {writes} writes, {of_objects} objects changed");
    Ok([
        idle,
        row(
            2,
            format!("reclaim {RECORDS} records"),
            shown,
            "only the registry is written",
            ready == RECORDS && of_objects == 0,
        ),
    ])
}
