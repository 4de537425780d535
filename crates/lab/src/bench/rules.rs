//! The benchmark targets for the API calls of the rules in one phase. Like those in `objects`, they run in virtual time.

use std::time::Duration;

use harness::random::Random;
use harness::world::{ACCOUNT_ID, Options, World};
use kinds::names;
use sandbox::cloudflare::Plan;
use sandbox::request_log::Line;
use serde_json::{Value, json};

use super::counts::Counts;
use super::process::is_ready;
use super::table::Row;
use super::workload::zone;
use super::{BenchError, defaults};

/// The names of these rows. They are measured one after the other in the same zone.
pub(super) const ROWS: [&str; 4] = ["rules-create", "rules-idle", "rules-move", "rules-shuffle"];

/// Half of the custom rules that an Enterprise zone allows.
const RULES: usize = 500;

/// Each has its own Zone for the one Cloudflare zone.
const NAMESPACES: usize = 20;

/// Cloudflare's rate limit, as calls in a window.
const RATE_LIMIT: (usize, Duration) = (1_200, Duration::from_secs(300));

/// The drift check interval. It is so long that no check falls into the time of another row.
const INTERVAL: Duration = Duration::from_secs(7_200);

/// The time for each row that writes. The rate limit allows more than a write per rule in a third of it.
const WRITE_TIME: Duration = Duration::from_secs(600);

const KIND: &str = "WAFCustomRule";

/// What kflare sent during one row.
struct Cost {
    /// Requests for rulesets. Those of the Zones and the account are not counted.
    reads: usize,
    writes: usize,
    /// The writes that address an existing rule. No row changes a rule's content, so each is a move.
    moves: usize,
    kubernetes_writes: u64,
    /// The most calls of any type within one window of the rate limit.
    peak: usize,
}

/// Measures all of [`ROWS`].
pub(super) async fn measure() -> Result<[Row; 4], BenchError> {
    let mut world = enterprise_world()?;
    let mut random = Random::new(1);
    let mut order = shuffled(&mut random, (0..RULES).collect());
    apply(&world, &order)?;
    world.start();
    let created = run(&mut world, WRITE_TIME, &order).await?;
    // By then the first drift check is over, and the second has not begun.
    let idle = run(&mut world, (INTERVAL * 3 / 2).saturating_sub(WRITE_TIME), &order).await?;
    order.rotate_right(1);
    world.kubernetes.apply(rule(order[0], -1))?;
    let moved = run(&mut world, WRITE_TIME, &order).await?;
    let new_order = shuffled(&mut random, order.clone());
    apply(&world, &new_order)?;
    let reordered = run(&mut world, WRITE_TIME, &new_order).await?;
    let (fewest, limit) = (fewest_moves(&order, &new_order), RATE_LIMIT.0);
    Ok([
        row(
            ROWS[0],
            format!("{RULES} new rules from {NAMESPACES} namespaces"),
            &created,
            format!("<= {RULES} writes, 0 moves, <= {limit} calls in five minutes"),
            created.writes <= RULES && created.moves == 0 && created.peak <= limit,
        ),
        row(
            ROWS[1],
            format!("drift check of {RULES} rules"),
            &idle,
            "1 read, 0 writes".to_owned(),
            idle.reads == 1 && idle.writes == 0 && idle.kubernetes_writes == 0,
        ),
        row(
            ROWS[2],
            format!("one priority changed among {RULES} rules"),
            &moved,
            "1 move".to_owned(),
            (moved.writes, moved.moves) == (1, 1),
        ),
        row(
            ROWS[3],
            format!("all {RULES} priorities shuffled"),
            &reordered,
            format!("{fewest} moves, the minimum"),
            (reordered.writes, reordered.moves) == (fewest, fewest),
        ),
    ])
}

fn row(name: &'static str, what: String, cost: &Cost, target: String, met: bool) -> Row {
    let Cost { reads, writes, moves, kubernetes_writes, peak } = cost;
    let counts = format!(
        "reads: {reads}, writes: {writes}, of them moves: {moves}; Kubernetes writes: {kubernetes_writes}; most calls \
         in five minutes: {peak}"
    );
    Row { name, what, counts, cost: String::new(), target, before: "", met, in_time: true }
}

/// A world without an operator, in which every namespace adopts the same Enterprise zone.
fn enterprise_world() -> Result<World, BenchError> {
    let world = defaults::world(Options { drift_interval: Some(INTERVAL), ..Options::default() })?;
    world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Plan::Enterprise);
    for name in (0..NAMESPACES).map(namespace) {
        world
            .kubernetes
            .apply(json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } }))?;
        let mut zone = zone("shared", "example.com");
        zone["metadata"]["namespace"] = name.into();
        zone["metadata"]["annotations"] = json!({ names::ADOPTION_POLICY: "adopt" });
        world.kubernetes.apply(zone)?;
    }
    Ok(world)
}

fn namespace(number: usize) -> String {
    format!("team-{}", number % NAMESPACES)
}

fn expression(number: usize) -> String {
    format!("http.request.uri.path eq \"/{number}\"")
}

fn rule(number: usize, priority: i32) -> Value {
    json!({
        "apiVersion": names::API_VERSION,
        "kind": KIND,
        "metadata": { "name": format!("rule-{number}"), "namespace": namespace(number) },
        "spec": {
            "zoneRef": { "name": "shared" },
            "action": "block",
            "expression": expression(number),
            "priority": priority,
        },
    })
}

/// Gives the rules with these numbers ascending priorities.
fn apply(world: &World, order: &[usize]) -> Result<(), BenchError> {
    for (number, priority) in order.iter().zip(0..) {
        world.kubernetes.apply(rule(*number, priority))?;
    }
    Ok(())
}

fn shuffled(random: &mut Random, mut numbers: Vec<usize>) -> Vec<usize> {
    for last in (1..numbers.len()).rev() {
        numbers.swap(last, random.below(last + 1));
    }
    numbers
}

/// Lets the time pass, after which every rule must be Ready and Cloudflare must have them in this order.
async fn run(world: &mut World, time: Duration, order: &[usize]) -> Result<Cost, BenchError> {
    let kubernetes = |world: &World| Counts::default().and_sandbox(&world.kubernetes.log().counts());
    let (earlier, before) = (world.cloudflare.log().lines().len(), kubernetes(world));
    world.advance(time).await;
    let entry_points = world.cloudflare.objects_of("ruleset");
    let live = entry_points.iter().filter_map(|entry_point| entry_point.json["rules"].as_array()).flatten();
    let is_ordered =
        live.map(|rule| rule["expression"].clone()).eq(order.iter().map(|n| json!(expression(*n))));
    if !is_ordered || !world.kubernetes.list(KIND).iter().all(is_ready) {
        let state = "the rules are not all Ready and in order".to_owned();
        return Err(BenchError::Restless { seconds: time.as_secs(), state });
    }
    let lines = world.cloudflare.log().lines().split_off(earlier);
    let count = |is_counted: fn(&str) -> bool| {
        lines.iter().filter(|line| line.route.contains("/rulesets") && is_counted(&line.method)).count()
    };
    let in_window = |(at, first): (usize, &Line)| {
        lines[at..].partition_point(|line| line.at.duration_since(first.at).unsigned_abs() < RATE_LIMIT.1)
    };
    Ok(Cost {
        reads: count(|method| method == "GET"),
        writes: count(|method| method != "GET"),
        moves: count(|method| method == "PATCH"),
        kubernetes_writes: (kubernetes(world) - before).all_writes(),
        peak: lines.iter().enumerate().map(in_window).max().unwrap_or(0),
    })
}

/// The rules that are not moved keep their relative order, so at most the longest increasing run of them can stay.
fn fewest_moves(from: &[usize], to: &[usize]) -> usize {
    let ranks: Vec<_> = from.iter().map(|rule| to.iter().position(|other| other == rule)).collect();
    let mut runs: Vec<usize> = Vec::new();
    for rank in &ranks {
        let earlier = ranks.iter().zip(&runs).filter(|(other, _)| *other < rank);
        runs.push(1 + earlier.map(|(_, run)| *run).max().unwrap_or(0));
    }
    from.len() - runs.into_iter().max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_minimum_leaves_the_longest_increasing_run_in_place() {
        let moves = |to: [usize; 5]| super::fewest_moves(&[0, 1, 2, 3, 4], &to);
        let orders = [[0, 1, 2, 3, 4], [4, 0, 1, 2, 3], [1, 0, 3, 2, 4], [4, 3, 2, 1, 0]];
        assert_eq!(orders.map(moves), [0, 1, 2, 4]);
    }
}
