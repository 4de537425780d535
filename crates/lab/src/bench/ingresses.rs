//! Benchmarks with 1,000 Ingresses: API calls for creation, a restart, one changed path and an idle drift check, and
//! memory use with DNSRecords present too. Where available, the figures measured for STRRL's ingress controller in
//! similar setups are printed for comparison.

use std::time::Duration;

use futures::TryFutureExt;
use harness::world::{ACCOUNT_ID, Options};
use kinds::names::ingress as names;
use sandbox::cloudflare::{Cloudflare, Plan};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::counts::Counts;
use super::environment::Environment;
use super::process::{Done, Running};
use super::rows::{BETWEEN_EDITS, memory, seconds, share, times};
use super::table::Row;
use super::workload::{self, Sample};
use super::{BenchError, defaults, margin};

/// The rows.
pub(super) const ROWS: [&str; 5] =
    ["ingress", "ingress-idle", "ingress-restart", "ingress-edit", "ingress-memory"];

/// Ingresses, each with one host and one path.
const INGRESSES: usize = 1_000;
/// Zones that their hosts are in, of a plan that takes all records of a zone in one batch.
const ZONES: u64 = 3;
/// Batches of a zone: what is there at the start, and what came during the first batch.
const BATCHES_PER_ZONE: u64 = 2;
/// Writes of the rules.
const PUTS_MAX: u64 = margin::calls(1);
/// The time until all are served.
const CREATE_MAX: Duration = margin::time(7_500);
/// The memory of an operator with the records and the Ingresses, in KiB.
const MEMORY_MAX: u64 = margin::size(70);
/// The drift interval under which memory is measured: far above what a sweep takes, and short.
const DRIFT: Duration = Duration::from_secs(5);
/// The drift interval of idle passes, and how many are counted: enough that their jitter is less than half a read of each.
const IDLE_INTERVAL: Duration = Duration::from_secs(600);
const IDLE_ROUNDS: u32 = 20;
/// As many as the API lists at once.
const ZONES_PER_PAGE: u64 = 50;
/// Between two looks.
const LOOK: Duration = Duration::from_millis(20);

const RULES: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/configurations";
const LIST: &str = "/zones/{zone_id}/dns_records";

/// What the old controller cost (August 2026, a real API server, Cloudflare in memory, its limit of calls lifted).
const OLD_CREATE: &str = "50 Ingresses in 2 zones: 900 reads, 14,992 writes, 200 Kubernetes writes, 150 Events; 500 at its 4 calls a second: 4.4 days";
const OLD_RESTART: &str = "50 Ingresses: 301 reads, 5,000 writes, 50 Kubernetes writes, 50 Events";
const OLD_EDIT: &str = "one of 50 Ingresses, a no-op edit: 6 reads, 100 writes, 1 Kubernetes write, 1 Event";
const OLD_MEMORY: &str = "50 Ingresses: 48 to 49 MiB; 500 under load: 53 MiB";

pub(super) fn class() -> Value {
    json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": { "name": "tunnel" },
        "spec": { "controller": names::CONTROLLER },
    })
}

pub(super) fn service() -> Value {
    json!({
        "apiVersion": "v1", "kind": "Service", "metadata": { "name": "web", "namespace": "default" },
        "spec": { "clusterIP": "10.0.0.10", "ports": [{ "name": "a", "port": 80 }, { "name": "b", "port": 81 }] },
    })
}

pub(super) fn host(number: usize) -> String {
    format!("h{number}.zone{}.example", u64::try_from(number).unwrap_or_default() % ZONES)
}

pub(super) fn ingress(number: usize, path: &str) -> Value {
    let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
    json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
        "metadata": { "name": format!("i{number}"), "namespace": "default" },
        "spec": { "ingressClassName": "tunnel", "rules": [{
            "host": host(number),
            "http": { "paths": [{ "path": path, "pathType": "Prefix", "backend": backend }] },
        }] },
    })
}

pub(super) fn objects(count: usize) -> impl Iterator<Item = Value> {
    [class(), service()].into_iter().chain((0..count).map(|number| ingress(number, "/")))
}

pub(super) fn add_zones(cloudflare: &Cloudflare) {
    for zone in 0..ZONES {
        let id = cloudflare.add_zone(ACCOUNT_ID, &format!("zone{zone}.example"), Plan::Enterprise);
        cloudflare.activate_zone(&id);
    }
}

/// Measures all rows. `restarted` says what a restart with the records alone costs.
pub(super) async fn measure(place: &Environment, restarted: &Sample) -> Result<Vec<Row>, BenchError> {
    add_zones(&place.cloudflare);
    place.apply(objects(INGRESSES).collect()).await?;
    let (before, puts) = (place.counts()?, asked(place, "PUT", RULES));
    let mut running = Running::serving(place, None).await?;
    let took = running.rest(place, running.since, Done::Ingresses(INGRESSES)).await?;
    let create = create(place.counts()? - before, asked(place, "PUT", RULES) - puts, took, running.cpu()?);
    tokio::time::sleep(BETWEEN_EDITS).await;
    let edit = edit(place, &mut running).await?;
    running.stop().await?;
    let (restart, memory) = again(place, restarted).await?;
    // A runtime of virtual time needs a thread that has no other.
    let idle =
        std::thread::scope(|scope| scope.spawn(|| super::simulated(idle().map_ok(|row| [row]))).join());
    let idle = idle.unwrap_or_else(|panic| std::panic::resume_unwind(panic))?;
    Ok([vec![create, restart, edit, memory], idle].concat())
}

/// Drift checks while nothing changes. Each place has its own, a little early or late, so that one round cannot be told from
/// the next: many are counted, in virtual time.
async fn idle() -> Result<Row, BenchError> {
    let ingress = Some(names::COMMENT_TEMPLATE.to_owned());
    let options = Options { empty: true, ingress, drift_interval: Some(IDLE_INTERVAL), ..Options::default() };
    let mut world = defaults::world(options)?;
    add_zones(&world.cloudflare);
    objects(INGRESSES).try_for_each(|object| world.kubernetes.apply(object).map(drop))?;
    world.start();
    // The first checks still look for the tunnel.
    world.advance(3 * IDLE_INTERVAL).await;
    defaults::stop_host_check(&world);
    world.cloudflare.log().reset();
    let before = world.writes().total();
    world.advance(IDLE_ROUNDS * IDLE_INTERVAL).await;
    let (reads, writes) = (world.cloudflare.log().total(), world.writes().total() - before);
    let rounds = u64::from(IDLE_ROUNDS);
    let (each, reads_max) = ((reads + rounds / 2) / rounds, 1 + ZONES.div_ceil(ZONES_PER_PAGE) + ZONES);
    Ok(Row {
        name: "ingress-idle",
        what: format!("{INGRESSES} Ingresses, {ZONES} zones: drift check with no changes"),
        counts: format!("{each} reads ({reads} in {rounds} checks), {writes} writes"),
        cost: String::new(),
        target: format!("{reads_max} reads: rules, zones, each zone; 0 writes"),
        before: "",
        met: each == reads_max && writes == 0,
        in_time: true,
    })
}

/// So often was Cloudflare asked this.
fn asked(place: &Environment, method: &str, route: &str) -> u64 {
    place.cloudflare.log().counts().get(&(method.to_owned(), route.to_owned())).copied().unwrap_or(0)
}

/// All of them, standing before the operator starts.
fn create(counts: Counts, puts: u64, took: Duration, cpu: Duration) -> Row {
    // One makes the tunnel.
    let batches = counts.writes.saturating_sub(puts + 1);
    let (writes, events) = (share(counts.kubernetes_writes, INGRESSES), share(counts.events, INGRESSES));
    let batches_max = ZONES * BATCHES_PER_ZONE;
    Row {
        name: "ingress",
        what: format!("{INGRESSES} new Ingresses, {ZONES} zones"),
        counts: format!(
            "{puts} rule writes, {batches} record writes; per Ingress: {writes:.2} Kubernetes writes, {events:.2} Events"
        ),
        cost: times(took, cpu),
        target: format!(
            "<= {PUTS_MAX} rule writes, <= {batches_max} record writes; per Ingress: <= 3 Kubernetes writes, <= 1 Event; <= {}",
            seconds(CREATE_MAX)
        ),
        before: OLD_CREATE,
        met: puts <= PUTS_MAX && batches <= batches_max && writes <= 3.0 && events <= 1.0,
        in_time: took <= CREATE_MAX,
    }
}

/// One path among them.
async fn edit(place: &Environment, running: &mut Running) -> Result<Row, BenchError> {
    let (before, cpu) = (place.counts()?, running.cpu()?);
    let since = Instant::now();
    place.apply(vec![ingress(INGRESSES / 2, "/changed")]).await?;
    running.until(place, LOOK, |counts| counts.writes > before.writes).await?;
    let took = running.rest(place, since, Done::Ingresses(INGRESSES)).await?;
    let counts = place.counts()? - before;
    Ok(Row {
        name: "ingress-edit",
        what: format!("one path edited among {INGRESSES} Ingresses"),
        counts: format!(
            "{} read, {} write, {} of them for DNS records; {} Kubernetes writes, {} Events",
            counts.reads, counts.writes, counts.pages, counts.kubernetes_writes, counts.events
        ),
        cost: times(took, running.cpu()?.saturating_sub(cpu)),
        target: "1 read, 1 write, none for DNS records; 0 Kubernetes writes".to_owned(),
        before: OLD_EDIT,
        met: (counts.reads, counts.writes, counts.pages, counts.kubernetes_writes) == (1, 1, 0, 0),
        in_time: true,
    })
}

/// A new operator when all is in order, and what memory it takes through lists that begin anew and a sweep.
async fn again(place: &Environment, restarted: &Sample) -> Result<(Row, Row), BenchError> {
    let before = place.counts()?;
    let lists = asked(place, "GET", LIST);
    // Without drift checks, as in `restarted`: a restart that outlasts the interval would count their reads.
    let mut running = Running::serving(place, None).await?;
    let took = running.rest(place, running.since, Done::Ingresses(INGRESSES)).await?;
    let (counts, lists) = (place.counts()? - before, asked(place, "GET", LIST) - lists);
    let reads = counts.reads.saturating_sub(restarted.counts.reads);
    // The tunnel, its rules and the zones, and a list of each zone: theirs, and that of the records once more.
    let reads_max = 3 + ZONES + restarted.counts.pages;
    let restart = Row {
        name: "ingress-restart",
        what: format!("restart with {INGRESSES} unchanged Ingresses"),
        counts: format!("{reads} reads ({lists} pages of records in all), {} writes", counts.all_writes()),
        cost: times(took, running.cpu()?),
        target: format!("<= {reads_max} reads: tunnel, rules, zones, each zone; 0 writes"),
        before: OLD_RESTART,
        met: reads <= reads_max && counts.all_writes() == 0,
        in_time: true,
    };
    running.stop().await?;
    let mut running = Running::serving(place, Some(DRIFT)).await?;
    running.rest(place, running.since, Done::Ingresses(INGRESSES)).await?;
    let pages = place.counts()?.pages;
    place.expire("Ingress", "i0")?;
    workload::force_relist(place, &mut running, "DNSRecord", "r0", restarted.records).await?;
    let sweep = counts.pages;
    running.until(place, LOOK, |counts| counts.pages >= pages + sweep).await?;
    running.rest(place, Instant::now(), Done::Ingresses(INGRESSES)).await?;
    let usage = running.usage()?;
    let writes = (place.counts()? - before).all_writes();
    running.stop().await?;
    let what =
        format!("operator process, {} records and {INGRESSES} Ingresses: peak memory", restarted.records);
    let memory = Row { before: OLD_MEMORY, ..memory("ingress-memory", what, usage, "", writes, MEMORY_MAX) };
    Ok((restart, memory))
}
