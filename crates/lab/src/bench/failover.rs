//! The benchmark targets for two clusters with a tunnel each: how soon hosts move, and what the pair costs at rest. All are
//! measured in virtual time, with the chart's defaults.

use std::time::Duration;

use harness::checker::history::is_of_registry;
use harness::scenario::{Mode, Runner, Script};
use kinds::json::{items, text};
use sandbox::cloudflare::{Change, ChangeKind, ObjectKind};
use serde_json::json;

use super::BenchError;
use super::table::Row;

/// The names of these rows.
pub(super) const ROWS: [&str; 4] = ["failover", "failover-blip", "failover-switch", "failover-idle"];

const MANY_HOSTS: usize = 1_000;
const FAILOVER_MAX: Duration = Duration::from_mins(3);
const HANDOVER_MAX: Duration = Duration::from_mins(1);
const MINUTES_AT_REST: u64 = 60;

/// The seconds at which the serving tunnel goes down, relative to the polls. The slowest case counts.
const OFFSETS: [u64; 3] = [0, 10, 20];

/// What takes the hosts from `main` on purpose, and whether its backend goes first.
const SWITCHES: [(&str, bool); 5] = [
    ("cluster green priority=2\ncrash\nstart", false),
    ("delete ingress/*", false),
    ("delete ingress/*\nadvance 10s\ndelete service/web", true),
    ("delete service/web\ndelete ingress/*", true),
    ("delete service/web", true),
];

/// Runs a pair with so many hosts until `main` serves them and `green` stands by, and then runs `steps`. Returns
/// the changes in Cloudflare since the steps began, each with its time since then.
async fn run(hosts: usize, offset: u64, steps: &str) -> Result<Vec<(Duration, Change)>, BenchError> {
    let path = json!({ "path": "/", "pathType": "Prefix", "backend": { "service": { "name": "web", "port": { "number": 80 } } } });
    let ingresses = (0..hosts).map(|number| {
        let rule = json!({ "host": format!("h{number}.example.com"), "http": { "paths": [path] } });
        let spec = json!({ "ingressClassName": "tunnel", "rules": [rule] });
        json!({ "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": { "name": format!("h{number}") }, "spec": spec })
    });
    let class = json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": { "name": "tunnel" },
        "spec": { "controller": "strrl.dev/cloudflare-tunnel-ingress-controller" },
    });
    let service = json!({
        "apiVersion": "v1", "kind": "Service", "metadata": { "name": "web" },
        "spec": { "clusterIP": "10.0.0.10", "ports": [{ "port": 80 }] },
    });
    let apply: String =
        [class, service].into_iter().chain(ingresses).map(|it| format!("apply {it}\n")).collect();
    let setup = format!(
        "world owner=prod registry=example.com priority=1 drift=1h grace=30s ingress=on\n\
         cf create zone example.com status=active plan=pro\n{apply}advance 5m\ncf connect tunnel edge\n\
         cluster green tunnel=green priority=0 failover=on\n{apply}advance 5m\ncf connect tunnel green\n\
         cluster main\nadvance {}s\n",
        600 + offset
    );
    let failed =
        |error: &dyn std::fmt::Display| BenchError::Runtime(std::io::Error::other(error.to_string()));
    // A record of its own marks the start of the steps in the history.
    let text = format!("{setup}cf create record start.example.com TXT content=now\n{steps}");
    let script =
        Script::parse("failover", std::path::Path::new(""), &text).map_err(|error| failed(&error))?;
    let mut runner =
        Runner::new(script, Mode { history: true, ..Mode::default() }).map_err(|error| failed(&error))?;
    runner.run().await.map_err(|error| failed(&error))?;
    let is_start =
        |change: &Change| change.after.as_ref().is_some_and(|it| it["name"] == "start.example.com");
    let mut changes = runner.world.cloudflare.history().into_iter().skip_while(|change| !is_start(change));
    let start = changes.next().map(|change| change.at).unwrap_or_default();
    Ok(changes.map(|change| (change.at.duration_since(start).unsigned_abs(), change)).collect())
}

fn is_cname(change: &Change) -> bool {
    change.before.as_ref().is_some_and(|record| record["type"] == "CNAME")
}

/// Returns when the last host moved, if each moved exactly once.
fn moved(changes: &[(Duration, Change)], hosts: usize) -> Option<Duration> {
    let moves = Vec::from_iter(changes.iter().filter(|(_, change)| is_cname(change)));
    let are_updates = moves.iter().all(|(_, change)| change.kind == ChangeKind::Update);
    moves.last().map(|(at, _)| *at).filter(|_| are_updates && moves.len() == hosts)
}

/// Returns true if a tunnel stopped forwarding a host before the last CNAME had moved.
fn has_gap(changes: &[(Duration, Change)], hosts: usize) -> bool {
    let before_moves = changes
        .iter()
        .take(changes.iter().rposition(|(_, change)| is_cname(change)).unwrap_or(changes.len()));
    before_moves.filter(|(_, change)| change.object == ObjectKind::TunnelConfiguration).any(|(_, change)| {
        let rules = change.after.iter().flat_map(|it| items(&it["config"], "ingress"));
        rules.filter(|rule| text(rule, "service").contains("://")).count() < hosts
    })
}

fn row(at: usize, what: String, counts: String, target: &str, met: bool) -> Row {
    Row {
        name: ROWS[at],
        what,
        counts,
        cost: String::new(),
        target: target.to_owned(),
        before: "",
        met,
        in_time: true,
    }
}

fn seconds(time: Duration) -> String {
    if time == Duration::MAX { "never".to_owned() } else { format!("{:.0} s", time.as_secs_f64()) }
}

pub(super) async fn in_virtual_time() -> Result<Vec<Row>, BenchError> {
    let mut rows = Vec::new();
    for hosts in [1, MANY_HOSTS] {
        let mut slowest = Duration::ZERO;
        for offset in OFFSETS {
            let changes = run(hosts, offset, "crash\ncf disconnect tunnel edge\nadvance 10m").await?;
            slowest = slowest.max(moved(&changes, hosts).unwrap_or(Duration::MAX));
        }
        let counts = format!("moved after {}", seconds(slowest));
        rows.push(row(
            0,
            format!("tunnel down, hosts: {hosts}"),
            counts,
            "<= 3 min",
            slowest <= FAILOVER_MAX,
        ));
    }

    let changes =
        run(1, 0, "cf disconnect tunnel edge\nadvance 59s\ncf connect tunnel edge\nadvance 10m").await?;
    let moves = changes.iter().filter(|(_, change)| is_cname(change)).count();
    rows.push(row(1, "tunnel down for 59 s".to_owned(), format!("{moves} moves"), "no move", moves == 0));

    let (hosts, mut gaps, mut slowest) = (3, 0, Duration::ZERO);
    for (steps, loses_backend) in SWITCHES {
        let changes = run(hosts, 0, &format!("{steps}\nadvance 10m")).await?;
        let moved = moved(&changes, hosts);
        gaps += usize::from(moved.is_none() || has_gap(&changes, hosts));
        slowest = slowest.max(moved.filter(|_| loses_backend).unwrap_or_default());
    }
    let counts = format!("{gaps} with a gap, moved {} after the backend", seconds(slowest));
    let (what, met) =
        (format!("{} switches and teardowns", SWITCHES.len()), gaps == 0 && slowest <= HANDOVER_MAX);
    rows.push(row(2, what, counts, "no gap, <= 1 min", met));

    let changes = run(1, 0, &format!("advance {MINUTES_AT_REST}m")).await?;
    let others =
        changes.iter().filter(|(_, change)| !change.after.as_ref().is_some_and(is_of_registry)).count();
    let counts = format!("{} writes to the registry, {others} others", changes.len() - others);
    let met = others == 0 && changes.len() as u64 <= 2 * MINUTES_AT_REST / 5;
    rows.push(row(
        3,
        format!("a pair at rest for {MINUTES_AT_REST} minutes"),
        counts,
        "<= 1 write each in 5 min",
        met,
    ));
    Ok(rows)
}
