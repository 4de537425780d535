//! Benchmarks a scrape of the metrics, for which the operator follows every host.

use std::time::Duration;

use serde_json::json;

use super::environment::{Environment, Server};
use super::process::{Done, Running};
use super::rows::mib;
use super::table::Row;
use super::{BenchError, ingresses, margin};

/// The name that selects this row.
pub(super) const NAME: &str = "scrape";

const HOSTS: usize = 5_000;
/// The targets for the CPU time of a scrape after a change and without one.
const CHANGED_MAX: Duration = margin::time(290);
const UNCHANGED_MAX: Duration = margin::time(3);
/// The target for what a scrape adds to the resident memory, in KiB.
const GROWTH_MAX: u64 = margin::size(3);
/// The scrapes without a change that are averaged, because CPU time is counted in ticks of 10 ms.
const REPEATS: u32 = 50;
/// Long enough for the reconciles of an edit, and for the operator to follow the hosts again at the next scrape.
const PAUSE: Duration = Duration::from_secs(15);

pub(super) async fn measure() -> Result<Row, BenchError> {
    let place = Environment::new(Server::Sandbox).await?;
    ingresses::add_zones(&place.cloudflare);
    place.apply(ingresses::objects(HOSTS).collect()).await?;
    let mut running = Running::serving(&place, None).await?;
    running.rest(&place, running.since, Done::Ingresses(HOSTS)).await?;

    let mut broken = ingresses::ingress(0, "/");
    broken["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["name"] = json!("gone");
    place.apply(vec![broken]).await?;
    tokio::time::sleep(PAUSE).await;
    running.reset_peak();
    let before = running.usage()?.unwrap_or_default();
    let text = running.scrape().await?;
    let after = running.usage()?.unwrap_or_default();
    let (changed, growth) = (after.cpu.saturating_sub(before.cpu), after.peak.saturating_sub(before.now));

    tokio::time::sleep(PAUSE).await;
    let before = running.cpu()?;
    for _ in 0..REPEATS {
        running.scrape().await?;
    }
    let unchanged = running.cpu()?.saturating_sub(before) / REPEATS;
    running.stop().await?;
    let is_right = text.contains("\nkflare_hosts_down 1\n");
    Ok(Row {
        name: NAME,
        what: format!("a scrape with {HOSTS} hosts"),
        counts: format!("{} more memory, {} in all", mib(growth), mib(after.peak)),
        cost: format!(
            "{} ms CPU after a change, {} ms without one",
            changed.as_millis(),
            unchanged.as_millis()
        ),
        target: format!(
            "the broken host is found; <= {} ms, <= {} ms; <= {} more",
            CHANGED_MAX.as_millis(),
            UNCHANGED_MAX.as_millis(),
            mib(GROWTH_MAX)
        ),
        before: "",
        met: is_right && growth <= GROWTH_MAX,
        in_time: changed <= CHANGED_MAX && unchanged <= UNCHANGED_MAX,
    })
}
