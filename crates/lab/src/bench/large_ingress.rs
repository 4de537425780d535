//! The benchmark targets for one Ingress with many hosts, and for hosts that keep arriving for a full zone.

use std::time::Duration;

use harness::world::{ACCOUNT_ID, Options};
use kinds::names::ingress::COMMENT_TEMPLATE;
use sandbox::cloudflare::{Cloudflare, Plan};
use serde_json::{Value, json};

use super::environment::{Environment, Server};
use super::process::{Done, Running};
use super::rows::seconds;
use super::table::Row;
use super::{BenchError, defaults, ingresses, margin};

/// The names that select the rows.
pub(super) const ONE_INGRESS: &str = "large-ingress";
pub(super) const FULL_ZONE: &str = "full-zone";

const ZONE: &str = "large.example";
/// The numbers of hosts that are compared.
const HOSTS: [usize; 2] = [200, 2_000];
/// How many times the CPU time ten times the hosts may take.
const RATIO_MAX: f64 = margin::ratio(9.4);
/// The hosts that fill a Free zone, with two records each.
const FITTING: usize = 100;
/// The hosts that arrive after those, how many at a time, and how often.
const ARRIVING: (usize, usize, Duration) = (800, 5, Duration::from_millis(1_250));
const REFUSED_MAX: u64 = margin::calls(3);

fn ingress(number: usize, hosts: std::ops::Range<usize>) -> Value {
    let mut ingress = ingresses::ingress(number, "/");
    let rule = |host| {
        let mut rule = ingress["spec"]["rules"][0].clone();
        rule["host"] = format!("h{host}.{ZONE}").into();
        rule
    };
    ingress["spec"]["rules"] = hosts.map(rule).collect();
    ingress
}

fn add_zone(cloudflare: &Cloudflare, plan: Plan) {
    cloudflare.activate_zone(&cloudflare.add_zone(ACCOUNT_ID, ZONE, plan));
}

/// Compares the CPU time for an Ingress with that for one of ten times its size.
pub(super) async fn one_ingress(plan: Plan, zone: &str) -> Result<Row, BenchError> {
    let mut times = Vec::new();
    for hosts in HOSTS {
        let place = Environment::new(Server::Sandbox).await?;
        add_zone(&place.cloudflare, plan);
        place.apply(ingresses::objects(0).chain([ingress(0, 0..1)]).collect()).await?;
        let mut running = Running::serving(&place, None).await?;
        running.rest(&place, running.since, Done::Ingresses(1)).await?;
        let before = running.cpu()?;
        // An apply would copy the spec into an annotation, for which it is too large.
        place
            .patch("Ingress", vec!["i0".to_owned()], &json!({ "spec": ingress(0, 0..hosts)["spec"] }))
            .await?;
        running.rest(&place, running.since, Done::Ingresses(1)).await?;
        times.push(running.cpu()? - before);
        running.stop().await?;
    }
    let ratio = times[1].div_duration_f64(times[0]);
    Ok(Row {
        name: ONE_INGRESS,
        what: format!("{} hosts in one Ingress, compared with {}, in {zone}", HOSTS[1], HOSTS[0]),
        counts: String::new(),
        cost: format!("{ratio:.1} times the CPU ({} and {})", seconds(times[1]), seconds(times[0])),
        target: format!("<= {RATIO_MAX:.1} times"),
        before: "",
        met: true,
        in_time: ratio <= RATIO_MAX,
    })
}

/// Counts the batches that a full zone refuses, in virtual time.
pub(super) async fn full_zone() -> Result<Row, BenchError> {
    let mut world = defaults::world(Options {
        empty: true,
        ingress: Some(COMMENT_TEMPLATE.to_owned()),
        ..Options::default()
    })?;
    add_zone(&world.cloudflare, Plan::Free);
    ingresses::objects(0)
        .chain([ingress(0, 0..FITTING)])
        .try_for_each(|it| world.kubernetes.apply(it).map(drop))?;
    world.start();
    world.settle().await;
    world.cloudflare.log().reset();
    let (count, at_once, pause) = ARRIVING;
    for first in (FITTING..FITTING + count).step_by(at_once) {
        world.kubernetes.apply(ingress(first, first..first + at_once))?;
        world.advance(pause).await;
    }
    world.settle().await;
    let route = ("POST".to_owned(), "/zones/{zone_id}/dns_records/batch".to_owned());
    let refused = world.cloudflare.log().counts().get(&route).copied().unwrap_or_default();
    Ok(Row {
        name: FULL_ZONE,
        what: format!("{count} hosts arrive for a full zone, {at_once} at a time"),
        counts: format!("{refused} refused batches"),
        cost: String::new(),
        target: format!("1 to {REFUSED_MAX} refused batches"),
        before: "",
        met: (1..=REFUSED_MAX).contains(&refused),
        in_time: true,
    })
}
