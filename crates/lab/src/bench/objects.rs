//! The benchmark targets for the API calls of Workers, storage and lists.
//!
//! These rows run the operator inside this process, in virtual time. The rate limit would stretch
//! each of them to minutes of real time.

use std::time::Duration;

use harness::world::{Options, World};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::counts::Counts;
use super::process::is_ready;
use super::rows::ACCOUNT_READS;
use super::table::Row;
use super::{BenchError, defaults};

/// The names of these rows.
pub(super) const ROWS: [&str; 6] =
    ["drift-kv", "drift-d1", "drift-workers", "drift-r2", "ip-list", "redirect-list"];

/// The number of objects of one kind in the account. Cloudflare allows an account this many Workers.
const OBJECTS: u64 = 500;

/// The number of items in the list, which is the most that a Free account may have.
const ITEMS: u64 = 10_000;

/// Cloudflare's largest page of list items.
const ITEMS_PER_PAGE: u64 = 500;

/// The calls that creating the list may take besides reading its items back: lookups, two writes and polls.
const LIST_CREATE_CALLS: u64 = 10;

/// The drift check interval. It is so long that all objects are created well before the first check.
const INTERVAL: Duration = Duration::from_secs(3_600);

/// The time for creating the objects. The rate limit allows 1,500 calls in half of it.
const CREATE_TIME: Duration = Duration::from_secs(1_200);

/// Measures one of [`ROWS`].
pub(super) async fn measure(name: &'static str) -> Result<Row, BenchError> {
    match name {
        "drift-kv" => drift(name, "KVNamespace", 1, |name| json!({ "title": name })).await,
        "drift-d1" => drift(name, "D1Database", 1, |name| json!({ "name": name })).await,
        // One read for the bucket, and one for whether its r2.dev address is public.
        "drift-r2" => drift(name, "R2Bucket", 2 * OBJECTS, |name| json!({ "name": name })).await,
        "drift-workers" => {
            drift(name, "WorkerScript", 1, |name| json!({ "name": name, "script": WORKER_CODE })).await
        }
        "ip-list" => list(name, "IPList", |n| json!({ "ip": format!("10.0.{}.{}", n >> 8, n & 255) })).await,
        _ => list(name, "BulkRedirectList", redirect).await,
    }
}

/// The smallest useful Worker.
pub(super) const WORKER_CODE: &str = "export default { fetch: () => new Response('ok') };";

/// Returns a resource of the account `main`.
pub(super) fn resource(kind: &str, name: &str, mut spec: Value) -> Value {
    spec["accountRef"] = json!({ "name": "main" });
    json!({
        "apiVersion": kinds::names::API_VERSION,
        "kind": kind,
        "metadata": { "name": name, "namespace": "default" },
        "spec": spec,
    })
}

async fn drift(
    name: &'static str,
    kind: &str,
    reads: u64,
    spec: fn(&str) -> Value,
) -> Result<Row, BenchError> {
    let names = (0..OBJECTS).map(|number| format!("object-{number}"));
    let (_, checked) = create_and_check(kind, names.map(|name| resource(kind, &name, spec(&name)))).await?;
    Ok(Row {
        name,
        what: format!("drift check of {OBJECTS} {kind}s in one account"),
        counts: format!("reads: {}, writes: {}", checked.reads, checked.all_writes()),
        cost: String::new(),
        target: format!("reads: {reads}, writes: 0"),
        before: "",
        met: checked.reads == reads && checked.all_writes() == 0,
        in_time: true,
    })
}

fn redirect(number: u64) -> Value {
    json!({
        "sourceURL": format!("www.example.com/blog/2019/07/the-title-of-post-{number:05}.html"),
        "targetURL": format!("https://www.example.com/articles/the-title-of-post-{number:05}"),
    })
}

async fn list(name: &'static str, kind: &str, item: fn(u64) -> Value) -> Result<Row, BenchError> {
    let items: Value = (0..ITEMS).map(item).collect();
    let list = resource(kind, "long", json!({ "name": "long", "items": items }));
    let (created, checked) = create_and_check(kind, [list].into_iter()).await?;
    let pages = ITEMS.div_ceil(ITEMS_PER_PAGE);
    let (calls, reads) = (pages + LIST_CREATE_CALLS, pages + 1);
    Ok(Row {
        name,
        what: format!("one {kind} with {ITEMS} items"),
        counts: format!(
            "create: {} calls, {} of them writes; drift check: {} reads, {} writes",
            created.calls(),
            created.writes,
            checked.reads,
            checked.all_writes()
        ),
        cost: String::new(),
        target: format!("create: <= {calls} calls, 2 writes; drift check: {reads} reads, 0 writes"),
        before: "",
        met: created.calls() <= calls
            && created.writes == 2
            && checked.reads == reads
            && checked.all_writes() == 0,
        in_time: true,
    })
}

/// Returns the requests for creating the resources, and those of one drift check. The account's own reads are excluded.
pub(super) async fn create_and_check(
    kind: &str,
    resources: impl Iterator<Item = Value>,
) -> Result<(Counts, Counts), BenchError> {
    let mut world = defaults::world(Options { drift_interval: Some(INTERVAL), ..Options::default() })?;
    super::ingresses::add_zones(&world.cloudflare);
    let counts = |world: &World| {
        Counts::cloudflare(&world.cloudflare.log().counts()).and_sandbox(&world.kubernetes.log().counts())
    };
    for mut resource in resources {
        // A long list does not fit in the annotation of a client-side apply.
        let items = resource["spec"].get_mut("items").map(|items| std::mem::replace(items, json!([])));
        let stored = world.kubernetes.apply(resource)?;
        if let Some(items) = items {
            let [kind, name] =
                [&stored["kind"], &stored["metadata"]["name"]].map(|it| it.as_str().unwrap_or_default());
            world.kubernetes.patch(kind, Some("default"), name, json!({ "spec": { "items": items } }))?;
        }
    }
    let since = Instant::now();
    world.start();
    world.advance(CREATE_TIME).await;
    if let Some(unready) = world.kubernetes.list(kind).iter().find(|object| !is_ready(object)) {
        let state = format!("a {kind} is not Ready: {}", unready["status"]["conditions"]);
        return Err(BenchError::Restless { seconds: CREATE_TIME.as_secs(), state });
    }
    let created = counts(&world);
    defaults::stop_host_check(&world);
    // By then each object's first check is over, and no second one has begun.
    world.advance((INTERVAL * 3 / 2).saturating_sub(since.elapsed())).await;
    let own = |counts: Counts, checks: u64| Counts {
        reads: counts.reads.saturating_sub(checks * ACCOUNT_READS),
        ..counts
    };
    // In that time the account has a drift check and a token check.
    Ok((own(created, 1), own(counts(&world) - created, 2)))
}
