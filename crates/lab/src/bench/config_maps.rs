//! The benchmark target for the memory that unrelated ConfigMaps cost the operator.
//!
//! One Worker takes its code from a ConfigMap, which starts the ConfigMap watch. The operator's peak memory is read
//! before the other ConfigMaps exist, after they have arrived as watch events, and after a restart has listed them.

use std::time::Duration;

use operator::limits::CONFIG_MAP_PAGE;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::environment::{Environment, Server};
use super::objects::{WORKER_CODE, resource};
use super::process::{Done, Running};
use super::rows::mib;
use super::table::Row;
use super::{BenchError, margin};

/// The number of unrelated ConfigMaps, and the bytes of data in each.
const CONFIG_MAPS: u64 = 5_000;
const BYTES: usize = 100_000;

/// The memory that they may add, in KiB.
const ADDED_MAX: u64 = margin::size(5);

/// The interval at which the request counts are polled.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

pub(super) async fn measure() -> Result<Row, BenchError> {
    let place = Environment::new(Server::Sandbox).await?;
    let spec = json!({ "name": "worker", "scriptConfigMapRef": { "name": "code", "key": "index.js" } });
    let code = |text: &str| config_map("code", &json!({ "index.js": text }));
    place.apply(vec![code(WORKER_CODE), resource("WorkerScript", "worker", spec)]).await?;
    let mut running = Running::start(&place, None).await?;
    running.rest(&place, running.since, Done::Ready("WorkerScript")).await?;
    let without = running.usage()?;

    add_unrelated(&place).await?;
    // Events arrive in order, so the upload shows that the watch has delivered all of the others.
    let writes = place.counts()?.writes;
    place.apply(vec![code(&format!("{WORKER_CODE}\n"))]).await?;
    running.until(&place, POLL_INTERVAL, |counts| counts.writes > writes).await?;
    running.rest(&place, Instant::now(), Done::Ready("WorkerScript")).await?;
    let watched = running.usage()?;
    running.stop().await?;

    let reads = place.counts()?.kubernetes_reads + CONFIG_MAPS / u64::from(CONFIG_MAP_PAGE);
    let mut running = Running::start(&place, None).await?;
    running.until(&place, POLL_INTERVAL, |counts| counts.kubernetes_reads >= reads).await?;
    running.rest(&place, running.since, Done::Ready("WorkerScript")).await?;
    let listed = running.usage()?;
    running.stop().await?;
    Ok(row(without.zip(watched).zip(listed).map(|((a, b), c)| [a.peak, b.peak, c.peak])))
}

/// Creates the ConfigMaps. Every second one repeats its data in kubectl's last-applied annotation, which is metadata.
async fn add_unrelated(place: &Environment) -> Result<(), BenchError> {
    let data = json!({ "text": "x".repeat(BYTES) });
    for number in 0..CONFIG_MAPS {
        let name = format!("unrelated-{number}");
        if number % 2 == 0 {
            place.apply(vec![config_map(&name, &data)]).await?;
        } else {
            place.apply(vec![config_map(&name, &json!({}))]).await?;
            let patch = json!({ "metadata": { "annotations": null }, "data": data });
            place.patch("ConfigMap", vec![name], &patch).await?;
        }
    }
    Ok(())
}

fn config_map(name: &str, data: &Value) -> Value {
    let metadata = json!({ "name": name, "namespace": "default" });
    json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data })
}

/// Builds the row from the peaks in KiB: without the ConfigMaps, after their events, and after their list.
fn row(peaks: Option<[u64; 3]>) -> Row {
    let added = peaks.map(|[without, watched, listed]| watched.max(listed).saturating_sub(without));
    let cost = peaks.zip(added).map_or_else(
        || "cannot read the memory of the process from /proc".to_owned(),
        |(peaks, added)| {
            let [without, watched, listed] = peaks.map(mib);
            format!(
                "{} added: {without} without them, {watched} watching, {listed} after a restart",
                mib(added)
            )
        },
    );
    Row {
        name: "config-maps",
        what: format!(
            "operator process, {CONFIG_MAPS} unrelated ConfigMaps of {} kB: peak memory",
            BYTES / 1_000
        ),
        counts: String::new(),
        cost,
        target: format!("<= {} added", mib(ADDED_MAX)),
        before: "",
        met: added.is_some_and(|added| added <= ADDED_MAX),
        in_time: true,
    }
}
