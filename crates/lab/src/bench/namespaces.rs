//! Measures the start of an operator with `--watch-namespaces`, which lists and watches each kind in each namespace.

use std::time::Duration;

use serde_json::json;

use super::environment::{Environment, Server};
use super::process::{Done, Running};
use super::rows;
use super::table::Row;
use super::{BenchError, margin};

pub(super) const NAME: &str = "namespaces";

const NAMESPACES: usize = 20;

/// The memory that they may take, in KiB. Nearly all of it is the buffers of their connections.
const MEMORY_MAX: u64 = margin::size(71);

/// The start has ended once this time passes with fewer requests than one kind needs.
const QUIET: Duration = Duration::from_secs(3);

/// Only a real API server answers a burst with 429.
pub(super) async fn measure(server: Server<'_>) -> Result<Row, BenchError> {
    let mut place = Environment::new(server).await?;
    let teams = Vec::from_iter((1..NAMESPACES).map(|number| format!("team-{number}")));
    let manifest = |name| json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
    place.apply(teams.iter().map(manifest).collect()).await?;
    place.flags.watched = teams.into_iter().chain([kinds::names::SECRET_NAMESPACE.to_owned()]).collect();
    let mut running = Running::serving(&place, None).await?;
    running.rest(&place, running.since, Done::Ready("CloudflareAccount")).await?;
    // The account is Ready before the other kinds have been listed. Afterwards, only the Lease causes requests.
    let mut before = 0;
    let took = loop {
        let (all, took) = (requests(&running.scrape().await?, ""), running.since.elapsed());
        if all - std::mem::replace(&mut before, all) < NAMESPACES as u64 {
            break took.saturating_sub(QUIET);
        }
        tokio::time::sleep(QUIET).await;
    };
    let (usage, metrics) = (running.usage()?, running.scrape().await?);
    running.stop().await?;
    let (all, refused) = (requests(&metrics, ""), requests(&metrics, "code=\"429\""));
    let what = format!("first start with {NAMESPACES} watched namespaces: peak memory");
    let row = rows::memory(NAME, what, usage, &format!("; {:.1} s", took.as_secs_f64()), 0, MEMORY_MAX);
    Ok(Row {
        counts: format!("{all} Kubernetes requests, {refused} answered with 429"),
        target: format!("no 429; <= {}", rows::mib(MEMORY_MAX)),
        met: row.met && all > 0 && refused == 0,
        ..row
    })
}

/// Sums the requests to Kubernetes whose labels contain this text.
fn requests(metrics: &str, label: &str) -> u64 {
    let series = metrics
        .lines()
        .filter(|line| line.starts_with("rest_client_requests_total{") && line.contains(label));
    series.filter_map(|line| line.rsplit_once(' ')?.1.parse::<u64>().ok()).sum()
}
