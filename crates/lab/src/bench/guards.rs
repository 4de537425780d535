//! The benchmark targets for the guards of deletions: they share their reads, and no deletion delays a new host by a minute.
//!
//! Each kind whose table or hooks give it a guard gets a row, with copies of its sample. They run in virtual time.

use std::collections::BTreeMap;
use std::time::Duration;

use harness::world::{ACCOUNT_ID, Options, World};
use kinds::json::text;
use kinds::names::ingress::COMMENT_TEMPLATE;
use kinds::table::Lifecycle;
use kinds::{Kind, Reason, Resource};
use sandbox::cloudflare::Plan;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::objects::{WORKER_CODE, resource};
use super::process::is_ready;
use super::table::Row;
use super::{BenchError, defaults, ingresses};

/// The row with some copies of each kind, and the one with hundreds of stores.
pub(super) const ROWS: [&str; 2] = ["guards", "guards-crowd"];

/// The zones that no manifest names, and the Workers that bind nothing. Guards read each of them.
const UNUSED: usize = 25;
/// With one read of each unused zone or Worker, this many deletions would use up the rate limit for minutes.
const COPIES: usize = 30;
const CROWD: usize = 500;
/// The reads of one list. The second is by the reconcile of the kind that it lists, or follows a wait of minutes for the budget.
const READS_MAX: usize = 2;
const DELAY_MAX: Duration = Duration::from_secs(60);
/// The guards begin after the grace period of 30 seconds.
const BEFORE_GUARDS: Duration = Duration::from_secs(25);
const FIRST_HOST_AFTER: Duration = Duration::from_secs(35);
const SECOND_HOST_AFTER: Duration = Duration::from_secs(25);
/// The time in which the budget of calls fills up again.
const REFILL: Duration = Duration::from_secs(150);
const WAIT_MAX: Duration = Duration::from_mins(30);

/// The zone of the samples' hosts.
const SAMPLE_ZONE: &str = "example.com";

/// The fields that tell two objects of a kind apart.
const NAMING_FIELDS: [&str; 6] = ["name", "title", "description", "domain", "email", "hostname"];

/// Returns the kinds whose deletion may read other objects, or the object's contents.
pub(super) fn guarded_kinds() -> impl Iterator<Item = &'static Kind> {
    kinds::KINDS.iter().copied().filter(|kind| {
        let looks_in_zones = kind.hooks.exposure.opens.is_some()
            || (kind.hooks.deletion.used_in_zones_by)(&Value::Null).is_some();
        let has_guard = kind.is_referenced() || !kind.contents.is_empty() || looks_in_zones;
        // A zone has only one rule for each managed ruleset.
        has_guard && kind.lifecycle == Lifecycle::Managed && !kind.traits().is_ordered
    })
}

pub(super) async fn of_kind(kind: &'static Kind, samples: &[Value]) -> Result<Row, BenchError> {
    match measure(ROWS[0], kind, COPIES, samples).await {
        // The rows of the other kinds are still of use.
        Err(error @ BenchError::Restless { .. }) => Ok(Row {
            name: ROWS[0],
            what: format!("delete {COPIES} of the kind {}", kind.name),
            counts: error.to_string(),
            cost: String::new(),
            target: "the operator settles".to_owned(),
            before: "",
            met: false,
            in_time: true,
        }),
        result => result,
    }
}

/// Each store takes one read of its own and one write.
pub(super) async fn crowd(samples: &[Value]) -> Result<Row, BenchError> {
    let kind =
        kinds::kind("KVNamespace").ok_or_else(|| BenchError::Process("no kind KVNamespace".to_owned()))?;
    measure(ROWS[1], kind, CROWD, samples).await
}

async fn measure(
    name: &'static str,
    kind: &Kind,
    count: usize,
    samples: &[Value],
) -> Result<Row, BenchError> {
    let sample = samples.iter().find(|sample| sample["kind"] == kind.name);
    let sample = sample.ok_or_else(|| BenchError::Process(format!("{} has no sample", kind.name)))?;
    let mut world = start(&needed_by(sample, samples)).await?;

    let alone = Copies::create(&mut world, sample, 0..count).await?;
    alone.delete(&world)?;
    world.advance(BEFORE_GUARDS).await;
    world.cloudflare.log().reset();
    let took = BEFORE_GUARDS
        + until(&mut world, "the deletions end or wait", |world| alone.are_decided(world)).await?;
    let (calls, reads) = (world.cloudflare.log().total(), most_reads_of_one_path(&world));

    Copies::create(&mut world, sample, count..2 * count).await?.delete(&world)?;
    world.advance(FIRST_HOST_AFTER).await;
    let public = new_host(&mut world, 1, None).await?;
    world.advance(SECOND_HOST_AFTER).await;
    let with_login = new_host(&mut world, 2, Some("ada@example.com")).await?;
    Ok(Row {
        name,
        what: format!("delete {count} of the kind {}, beside {UNUSED} unused zones and Workers", kind.name),
        counts: format!("{calls} calls in {} s, at most {reads} reads of one list", took.as_secs()),
        cost: format!("a new host takes {} s, and {} s with a login", public.as_secs(), with_login.as_secs()),
        target: format!("<= {READS_MAX} reads of one list; a new host takes < {} s", DELAY_MAX.as_secs()),
        before: "",
        met: reads <= READS_MAX && public.max(with_login) < DELAY_MAX,
        in_time: true,
    })
}

/// Returns the samples that one refers to, directly or not, and the Secrets and ConfigMaps of all.
fn needed_by(sample: &Value, samples: &[Value]) -> Vec<Value> {
    let is_input = |other: &&Value| {
        ["Secret", "ConfigMap"].contains(&text(other, "kind")) && other["metadata"]["namespace"] == "default"
    };
    let (mut needed, mut open) = (Vec::from_iter(samples.iter().filter(is_input).cloned()), vec![sample]);
    while let Some(next) = open.pop() {
        let referrer: Resource = serde_json::from_value(next.clone()).unwrap_or_default();
        for reference in kinds::kind(text(next, "kind")).into_iter().flat_map(|kind| kind.references) {
            // The world has its own account.
            for (_, key) in reference.targets(&referrer).filter(|(_, key)| !key.namespace.is_empty()) {
                let is_target = |other: &&Value| {
                    other["kind"] == reference.kind && other["metadata"]["name"] == *key.name
                };
                if let Some(target) = samples.iter().find(is_target).filter(|target| !needed.contains(target))
                {
                    needed.push(target.clone());
                    open.push(target);
                }
            }
        }
    }
    needed
}

/// Starts an operator that serves one host.
async fn start(needed: &[Value]) -> Result<World, BenchError> {
    let mut world =
        defaults::world(Options { ingress: Some(COMMENT_TEMPLATE.to_owned()), ..Options::default() })?;
    defaults::stop_host_check(&world);
    world.cloudflare.set_enterprise(ACCOUNT_ID);
    ingresses::add_zones(&world.cloudflare);
    if needed.iter().all(|sample| sample["kind"] != "Zone") {
        world.cloudflare.activate_zone(&world.cloudflare.add_zone(ACCOUNT_ID, SAMPLE_ZONE, Plan::Free));
    }
    for number in 0..UNUSED {
        let name = format!("unused-{number}");
        world.cloudflare.activate_zone(&world.cloudflare.add_zone(
            ACCOUNT_ID,
            &format!("{name}.example"),
            Plan::Free,
        ));
        world.kubernetes.apply(resource(
            "WorkerScript",
            &name,
            json!({ "name": name, "script": WORKER_CODE }),
        ))?;
    }
    for mut object in ingresses::objects(1).chain(needed.iter().cloned()) {
        // The default tunnel has the sample's name.
        if object["kind"] == kinds::names::routing::TUNNEL_KIND {
            object["spec"]["name"] = "sample".into();
        }
        world.kubernetes.apply(object)?;
    }
    world.start();
    world.advance(REFILL).await;
    Ok(world)
}

/// Resources of one kind that are created and deleted together.
struct Copies {
    kind: String,
    names: Vec<String>,
}

impl Copies {
    async fn create(
        world: &mut World,
        sample: &Value,
        numbers: std::ops::Range<usize>,
    ) -> Result<Self, BenchError> {
        let mut copies = Self { kind: text(sample, "kind").to_owned(), names: Vec::new() };
        for number in numbers {
            let (mut copy, name) = (sample.clone(), format!("copy-{number}"));
            copy["metadata"]["name"] = name.as_str().into();
            for field in NAMING_FIELDS {
                if let Some(Value::String(value)) = copy["spec"].get_mut(field) {
                    value.insert_str(0, &format!("n{number}"));
                }
            }
            world.kubernetes.apply(copy)?;
            copies.names.push(name);
        }
        until(world, "the copies are Ready", |world| copies.stored(world).all(|copy| is_ready(&copy)))
            .await?;
        world.advance(REFILL).await;
        Ok(copies)
    }

    fn stored(&self, world: &World) -> impl Iterator<Item = Value> {
        self.names.iter().filter_map(|name| world.kubernetes.get(&self.kind, Some("default"), name))
    }

    fn delete(&self, world: &World) -> Result<(), BenchError> {
        for name in &self.names {
            world.kubernetes.delete(&self.kind, Some("default"), name)?;
        }
        Ok(())
    }

    /// Whether each is gone, or waits for a person.
    fn are_decided(&self, world: &World) -> bool {
        let waits = |copy: Value| {
            serde_json::from_value(copy).is_ok_and(|copy: Resource| copy.has_reason(Reason::InUse))
        };
        self.stored(world).all(waits)
    }
}

fn most_reads_of_one_path(world: &World) -> usize {
    let mut counts = BTreeMap::<String, usize>::new();
    for line in world.cloudflare.log().lines().into_iter().filter(|line| !line.is_write()) {
        *counts.entry(line.path).or_default() += 1;
    }
    counts.into_values().max().unwrap_or_default()
}

/// Applies an Ingress, and returns the time until it has its record and a rule that forwards its requests.
async fn new_host(world: &mut World, number: usize, login: Option<&str>) -> Result<Duration, BenchError> {
    let (mut ingress, host) = (ingresses::ingress(number, "/"), ingresses::host(number));
    if let Some(login) = login {
        ingress["metadata"]["annotations"] = json!({ kinds::names::LOGIN: login });
    }
    world.kubernetes.apply(ingress)?;
    let is_served = |world: &World| {
        let configurations = world.cloudflare.objects_of("tunnel-configuration");
        let mut rules =
            configurations.iter().flat_map(|found| kinds::json::items(&found.json["config"], "ingress"));
        rules.any(|rule| rule["hostname"] == *host && text(rule, "service").starts_with("http://"))
            && world.cloudflare.records_anywhere().iter().any(|(_, record)| record["name"] == *host)
    };
    until(world, "the new host is served", is_served).await
}

/// Lets time pass until a condition holds, and returns how long that took.
async fn until(
    world: &mut World,
    what: &str,
    holds: impl Fn(&World) -> bool,
) -> Result<Duration, BenchError> {
    let since = Instant::now();
    while !holds(world) {
        if since.elapsed() > WAIT_MAX {
            return Err(BenchError::Restless {
                seconds: WAIT_MAX.as_secs(),
                state: format!("waited until {what}"),
            });
        }
        world.advance(Duration::from_secs(1)).await;
    }
    Ok(since.elapsed())
}
