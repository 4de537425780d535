//! Benchmarks of Gateway API: 1,000 HTTPRoutes against as many Ingresses, and the calls for single changes among them.

use std::time::Duration;

use harness::world::gateway::{self, OTHER_CONTROLLER, manifest};
use harness::world::{GatewayApi, Options, World};
use kinds::names::gateway::{CONTROLLER, PUBLISH_THROUGH, SYNCED};
use kinds::names::ingress::COMMENT_TEMPLATE;
use serde_json::{Value, json};

use super::environment::{Environment, Server};
use super::process::{Done, Running};
use super::rows::{mib, seconds};
use super::table::Row;
use super::{BenchError, defaults, ingresses};

/// HTTPRoutes, each with one host and one path.
const ROUTES: usize = 1_000;
/// Their peak memory, in percent of that of as many Ingresses.
const MEMORY_PERCENT_MAX: u64 = 130;
/// The virtual time in which a change has had all of its effects, including any handover.
const EFFECTS: Duration = Duration::from_secs(120);

/// A GatewayClass and a Gateway of the same name.
fn parents(name: &str, controller: &str) -> [Value; 2] {
    let listeners = json!([{ "name": "http", "protocol": "HTTP", "port": 80 }]);
    [
        manifest("GatewayClass", "", name, &json!({ "controllerName": controller })),
        manifest("Gateway", "default", name, &json!({ "gatewayClassName": name, "listeners": listeners })),
    ]
}

/// A route with the defaults that the real CRD would add, because they take memory too.
fn route(number: usize, parent: &str) -> Value {
    let spec = json!({
        "parentRefs": [{ "group": kinds::names::gateway::GROUP, "kind": "Gateway", "name": parent }],
        "hostnames": [ingresses::host(number)],
        "rules": [{
            "matches": [{ "path": { "type": "PathPrefix", "value": "/" } }],
            "backendRefs": [{ "group": "", "kind": "Service", "name": "web", "port": 80, "weight": 1 }],
        }],
    });
    manifest("HTTPRoute", "default", &format!("r{number}"), &spec)
}

fn objects() -> impl Iterator<Item = Value> {
    let shared =
        gateway::CRDS.iter().cloned().chain(parents("native", CONTROLLER)).chain([ingresses::service()]);
    shared.chain((0..ROUTES).map(|number| route(number, "native")))
}

pub(super) fn is_synced(route: &Value) -> bool {
    gateway::conditions(route).flatten().any(|it| it["type"] == SYNCED && it["status"] == "True")
}

/// Starts one process on new Ingresses and another on new routes.
pub(super) async fn against_ingresses() -> Result<Row, BenchError> {
    let (calls_max, base, base_time) =
        first_start(ingresses::objects(ROUTES).collect(), Done::Ingresses(ROUTES)).await?;
    let (calls, peak, time) = first_start(objects().collect(), Done::Routes(ROUTES)).await?;
    Ok(Row {
        name: "routes",
        what: format!("{ROUTES} new HTTPRoutes against {ROUTES} new Ingresses"),
        counts: format!("{calls} against {calls_max} calls"),
        cost: format!(
            "{} against {}, {} against {} of CPU time",
            mib(peak),
            mib(base),
            seconds(time),
            seconds(base_time)
        ),
        target: format!("no more calls; <= {MEMORY_PERCENT_MAX} % of the peak memory"),
        before: "",
        met: calls <= calls_max && peak > 0 && peak * 100 <= base * MEMORY_PERCENT_MAX,
        in_time: true,
    })
}

/// Returns the calls, the peak memory in KiB (0 if unknown) and the time.
pub(super) async fn first_start(objects: Vec<Value>, done: Done) -> Result<(u64, u64, Duration), BenchError> {
    let place = Environment::new(Server::Sandbox).await?;
    ingresses::add_zones(&place.cloudflare);
    // A new account is validated twice if the watch reports the finalizer on its Secret before the response does.
    let mut first = Running::start(&place, None).await?;
    first.rest(&place, first.since, Done::Ready("CloudflareAccount")).await?;
    first.stop().await?;
    let before = place.counts()?;
    place.apply(objects).await?;
    let mut running = Running::serving(&place, None).await?;
    running.rest(&place, running.since, done).await?;
    let took = running.cpu()?;
    let peak = running.usage()?.unwrap_or_default().peak;
    running.stop().await?;
    Ok(((place.counts()? - before).calls(), peak, took))
}

/// Counts the calls for one new route, and for another controller's status update, in virtual time.
pub(super) async fn changes() -> Result<[Row; 2], BenchError> {
    let ingress = Some(COMMENT_TEMPLATE.to_owned());
    let mut world =
        defaults::world(Options { empty: true, ingress, gateway: GatewayApi::Later, ..Options::default() })?;
    ingresses::add_zones(&world.cloudflare);
    let [class, mut published] = parents("other", OTHER_CONTROLLER);
    published["metadata"]["annotations"] = json!({ PUBLISH_THROUGH: "native" });
    for object in objects().chain([class, published, route(ROUTES, "other")]) {
        world.kubernetes.apply(object)?;
    }
    report_as_other(&world, "first")?;
    world.start();
    effects(&mut world).await;

    world.kubernetes.apply(route(ROUTES + 1, "native"))?;
    let [reads, writes, _] = effects(&mut world).await;
    let records = world.cloudflare.records_anywhere();
    let are_all_served =
        records.iter().filter(|(zone, _)| zone != defaults::REGISTRY_ZONE).count() == 2 * (ROUTES + 2);
    let new = Row {
        name: "route-new",
        what: format!("one new HTTPRoute among {ROUTES}"),
        counts: format!("{reads} reads, {writes} writes"),
        cost: if are_all_served { "" } else { "some hosts have no records" }.to_owned(),
        target: "<= 2 reads, 2 writes".to_owned(),
        before: "",
        met: are_all_served && reads <= 2 && writes == 2,
        in_time: true,
    };
    report_as_other(&world, "second")?;
    let [reads, writes, kubernetes] = effects(&mut world).await;
    let status = Row {
        name: "route-status",
        what: "another controller rewords the status of a published Gateway and its route".to_owned(),
        counts: format!("{} calls, {kubernetes} Kubernetes writes", reads + writes),
        target: "0 calls, 0 Kubernetes writes".to_owned(),
        met: are_all_served && reads + writes + kubernetes == 0,
        ..new.clone()
    };
    Ok([new, status])
}

fn report_as_other(world: &World, message: &str) -> Result<(), BenchError> {
    let conditions = json!([{ "type": "Programmed", "status": "True", "message": message }]);
    let status = json!({ "addresses": [{ "value": "10.0.0.20" }], "conditions": conditions });
    world.kubernetes.patch_status("Gateway", None, "other", json!({ "status": status }))?;
    let status = gateway::verdict(&json!({ "name": "other" }), true, message);
    world.kubernetes.patch_status("HTTPRoute", None, &format!("r{ROUTES}"), json!({ "status": status }))?;
    Ok(())
}

/// Returns the reads and writes to Cloudflare and the writes to Kubernetes that follow.
pub(super) async fn effects(world: &mut World) -> [u64; 3] {
    defaults::stop_host_check(world);
    world.cloudflare.log().reset();
    let kubernetes = world.advance(EFFECTS).await.writes.kubernetes;
    let log = world.cloudflare.log();
    [log.total() - log.writes(), log.writes(), kubernetes]
}
