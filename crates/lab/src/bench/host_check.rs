//! Benchmarks the host check: its calls and its delay in virtual time, and its memory in a process.

use std::time::Duration;

use cf_api::limits::{OWN_LIMIT, RATE_WINDOW};
use harness::world::{ACCOUNT_ID, Options, TUNNEL, World};
use kinds::json::text;
use kinds::names::ingress::COMMENT_TEMPLATE;
use sandbox::cloudflare::{Cloudflare, Plan};
use serde_json::{Value, json};

use super::environment::{Environment, Server};
use super::objects::resource;
use super::process::{Done, Running};
use super::rows::mib;
use super::table::Row;
use super::{BenchError, defaults, ingresses, margin};

const SMALL: &str = "host-check";
const LARGE: &str = "host-check-large";
const SHARE: &str = "host-check-zones";
/// The rows that run in virtual time.
pub(super) const COUNTED: [&str; 3] = [SMALL, LARGE, SHARE];
pub(super) const MEMORY: &str = "host-check-memory";

/// The chart's interval.
const INTERVAL: Duration = Duration::from_secs(300);
/// Long enough for the early checks after a start.
const WARM_UP: Duration = Duration::from_secs(20 * 60);
/// The checks that are averaged.
const ROUNDS: u32 = 4;
/// The target for the time from an edit in the dashboard to the gauge.
const DELAY_MAX: Duration = Duration::from_secs(6 * 60);
/// Between two looks at the gauge.
const LOOK: Duration = Duration::from_secs(10);
const HOSTS_LARGE: usize = 10_000;
/// So many that a check every five minutes would take more than its share.
const ZONES: usize = 200;
/// The target for the memory, in KiB.
const GROWTH_MAX: u64 = margin::size(3);
/// The interval under which memory is measured, and the time for several checks.
const SHORT_INTERVAL: Duration = Duration::from_secs(5);
const SEVERAL_CHECKS: Duration = Duration::from_secs(40);

/// Ingresses with one host each, and a login for the first.
fn objects(cloudflare: &Cloudflare, hosts: usize, zones: usize) -> Vec<Value> {
    let host = |number: usize| format!("h{number}.zone{}.example", number % zones);
    for zone in 0..zones {
        cloudflare.activate_zone(&cloudflare.add_zone(
            ACCOUNT_ID,
            &format!("zone{zone}.example"),
            Plan::Enterprise,
        ));
    }
    let ingresses = (0..hosts).map(|number| {
        let mut ingress = ingresses::ingress(number, "/");
        ingress["spec"]["rules"][0]["host"] = host(number).into();
        ingress
    });
    let policy = json!({ "name": "staff", "decision": "allow", "include": [{ "emailDomain": { "domain": "example.com" } }] });
    let login = resource("AccessApplication", "login", json!({ "domain": host(0), "policies": [policy] }));
    ingresses::objects(0).chain(ingresses).chain([login]).collect()
}

fn connect(cloudflare: &Cloudflare) {
    for tunnel in cloudflare.tunnels().iter().filter(|tunnel| tunnel["name"] == TUNNEL) {
        let _ = cloudflare.connect_tunnel(text(tunnel, "id"), 4);
    }
}

async fn checking(hosts: usize, zones: usize) -> Result<World, BenchError> {
    let mut world =
        defaults::world(Options { ingress: Some(COMMENT_TEMPLATE.to_owned()), ..Options::default() })?;
    for object in objects(&world.cloudflare, hosts, zones) {
        world.kubernetes.apply(object)?;
    }
    world.start();
    world.advance(WARM_UP * 3).await;
    connect(&world.cloudflare);
    world.set_host_check_interval(Some(INTERVAL));
    world.advance(WARM_UP).await;
    world.cloudflare.log().reset();
    Ok(world)
}

async fn calls(name: &'static str, hosts: usize, calls_max: u64) -> Result<Row, BenchError> {
    let mut world = checking(hosts, 1).await?;
    world.kubernetes.log().reset();
    let writes = world.advance(INTERVAL * ROUNDS).await.writes;
    let calls = world.cloudflare.log().total();
    let [calls, kubernetes] =
        [calls, world.kubernetes.log().writes()].map(|count| count.div_ceil(ROUNDS.into()));
    // The worst time for an edit is just after a check.
    let last = world.cloudflare.log().total();
    while world.cloudflare.log().total() == last {
        world.advance(LOOK).await;
    }
    let records = world.cloudflare.records_anywhere();
    let (domain, record) =
        records.iter().find(|(_, record)| record["type"] == "CNAME").cloned().unwrap_or_default();
    let zone = world.cloudflare.zones().into_iter().find(|zone| zone["name"] == domain).unwrap_or_default();
    world.cloudflare.remove_record(text(&zone, "id"), text(&record, "id"));
    let mut delay = Duration::ZERO;
    let is_down = |world: &World| {
        world.operator().is_some_and(|one| one.shared().measured().contains("\nkflare_hosts_down 1\n"))
    };
    while !is_down(&world) && delay <= DELAY_MAX {
        world.advance(LOOK).await;
        delay += LOOK;
    }
    Ok(Row {
        name,
        what: format!("a host check of {hosts} hosts, with one zone, tunnel and login"),
        counts: format!("calls: {calls}, Kubernetes writes: {kubernetes}"),
        cost: format!("a deleted record shows after {} s", delay.as_secs()),
        target: format!("calls: {calls_max}, Kubernetes writes: 1; <= {} s", DELAY_MAX.as_secs()),
        before: "",
        met: calls <= calls_max && kubernetes == 1 && writes.cloudflare == 0 && delay <= DELAY_MAX,
        in_time: true,
    })
}

async fn share() -> Result<Row, BenchError> {
    const WINDOWS: u32 = 72;
    let mut world = checking(ZONES, ZONES).await?;
    world.advance(RATE_WINDOW * WINDOWS).await;
    let calls = world.cloudflare.log().total() / u64::from(WINDOWS);
    Ok(Row {
        name: SHARE,
        what: format!("host checks of {ZONES} zones"),
        counts: format!("{calls} calls in five minutes, on average"),
        cost: String::new(),
        target: format!("<= {}", OWN_LIMIT / 10),
        before: "",
        met: (1..=OWN_LIMIT / 10).contains(&calls),
        in_time: true,
    })
}

/// Measures one of [`COUNTED`].
pub(super) async fn count(name: &'static str) -> Result<Row, BenchError> {
    match name {
        SMALL => calls(name, 1_000, 6).await,
        LARGE => calls(name, HOSTS_LARGE, 9).await,
        _ => share().await,
    }
}

/// Compares the peak memory of two restarted operators, from their start to a scrape after several checks.
pub(super) async fn memory() -> Result<Row, BenchError> {
    let mut place = Environment::new(Server::Sandbox).await?;
    place.flags.rate_limit = Some(0);
    place.apply(objects(&place.cloudflare, HOSTS_LARGE, 1)).await?;
    let mut usages = Vec::new();
    let mut is_checked = false;
    for interval in [None, None, Some(SHORT_INTERVAL)] {
        place.flags.host_check_interval = interval;
        let mut running = Running::serving(&place, None).await?;
        running.rest(&place, running.since, Done::Ingresses(HOSTS_LARGE)).await?;
        connect(&place.cloudflare);
        let reads = place.counts()?.pages;
        tokio::time::sleep(if interval.is_some() { SEVERAL_CHECKS } else { Duration::ZERO }).await;
        is_checked = running.scrape().await?.contains("\nkflare_host_check_unread 0\n")
            && place.counts()?.pages > reads;
        usages.push(running.usage()?.unwrap_or_default());
        running.stop().await?;
    }
    let (without, with) = (usages[1], usages[2]);
    let growth = with.peak.saturating_sub(without.peak);
    Ok(Row {
        name: MEMORY,
        what: format!("memory of the host check with {HOSTS_LARGE} hosts"),
        counts: format!(
            "{} more at the peak: {} instead of {}",
            mib(growth),
            mib(with.peak),
            mib(without.peak)
        ),
        cost: String::new(),
        target: format!("<= {} more", mib(GROWTH_MAX)),
        before: "",
        met: is_checked && growth <= GROWTH_MAX,
        in_time: true,
    })
}
