//! The benchmark target for how the CPU time of `plan`, `check` and the host check grows with the paths of one host.

use std::fs;
use std::time::Duration;

use serde_json::Value;

use super::environment::{Environment, Scratch, Server};
use super::process::{Done, Running};
use super::rows::seconds;
use super::table::Row;
use super::{BenchError, commands, ingresses, margin};
use crate::usage;

/// The name that selects these rows.
pub(super) const NAME: &str = "many-paths";

/// The numbers of paths that are compared, each with the runs that are averaged. CPU time is counted in ticks of 10 ms,
/// which is too coarse for one short run.
const SIZES: [(usize, u32); 2] = [(250, 16), (2_000, 2)];
/// How many times the CPU time eight times the paths may take.
const RATIO_MAX: f64 = margin::ratio(16.0);
const PATHS_PER_INGRESS: usize = 50;
/// Each command, with a text that it prints only if it has done its work.
const COMMANDS: [(&str, &str); 2] = [("plan -f edited.yaml", "/edited"), ("check", "Hosts: ")];
/// Short, so that the idle time between two host checks adds little.
const INTERVAL: Duration = Duration::from_secs(1);
/// Between two looks at the number of host checks.
const LOOK: Duration = Duration::from_millis(10);

pub(super) async fn measure() -> Result<Vec<Row>, BenchError> {
    let (few, many) = (cpu_times(SIZES[0]).await?, cpu_times(SIZES[1]).await?);
    let row = |((what, few), (_, many)): ((String, Duration), (String, Duration))| {
        let ratio = many.div_duration_f64(few);
        Row {
            name: NAME,
            what: format!("{what} with {} paths of one host, compared with {}", SIZES[1].0, SIZES[0].0),
            counts: String::new(),
            cost: format!("{ratio:.1} times the CPU ({} and {})", seconds(many), seconds(few)),
            target: format!("<= {RATIO_MAX:.1} times"),
            before: "",
            met: true,
            in_time: ratio <= RATIO_MAX,
        }
    };
    Ok(few.into_iter().zip(many).map(row).collect())
}

/// An Ingress with its share of the host's paths.
fn ingress(number: usize) -> Value {
    let mut ingress = ingresses::ingress(number, "/");
    let rule = &mut ingress["spec"]["rules"][0];
    let path = |index| {
        let mut path = rule["http"]["paths"][0].clone();
        path["path"] = format!("/i{number}/p{index}").into();
        path
    };
    let paths = (0..PATHS_PER_INGRESS).map(path).collect();
    rule["http"]["paths"] = paths;
    rule["host"] = ingresses::host(0).into();
    ingress
}

/// Serves the paths, and returns the CPU time of each command and of a host check.
async fn cpu_times((paths, runs): (usize, u32)) -> Result<Vec<(String, Duration)>, BenchError> {
    let mut place = Environment::new(Server::Sandbox).await?;
    // The rate limit would lengthen the interval.
    place.flags.rate_limit = Some(0);
    ingresses::add_zones(&place.cloudflare);
    let count = paths / PATHS_PER_INGRESS;
    let mut objects = commands::objects(0, "/");
    objects.push(ingresses::service());
    objects.extend((0..count).map(ingress));
    place.apply(objects).await?;
    let mut running = Running::serving(&place, None).await?;
    running.rest(&place, running.since, Done::Ingresses(count)).await?;
    for tunnel in place.cloudflare.tunnels() {
        let connected = place.cloudflare.connect_tunnel(kinds::json::text(&tunnel, "id"), 4);
        connected.map_err(|error| BenchError::Process(format!("cannot connect the tunnel: {error}")))?;
    }
    let mut times = of_commands(&place, runs)?;
    running.stop().await?;
    place.flags.host_check_interval = Some(INTERVAL);
    times.push(("a host check".to_owned(), of_host_check(&place, runs).await?));
    Ok(times)
}

fn of_commands(place: &Environment, runs: u32) -> Result<Vec<(String, Duration)>, BenchError> {
    let scratch = Scratch::new().map_err(BenchError::Scratch)?;
    let mut edited = ingress(0);
    edited["spec"]["rules"][0]["http"]["paths"][0]["path"] = "/edited".into();
    fs::write(scratch.0.join("edited.yaml"), edited.to_string()).map_err(BenchError::Scratch)?;
    let mut times = Vec::new();
    for (command, expected) in COMMANDS {
        let before = usage::children_cpu();
        (0..runs)
            .try_for_each(|_| commands::run(place, &scratch.0, command, expected))
            .map_err(|error| BenchError::Process(format!("cannot run kflare {command}: {error}")))?;
        times.push((format!("kflare {command}"), usage::children_cpu().saturating_sub(before) / runs));
    }
    Ok(times)
}

/// Starts an operator, and returns the CPU time from the start of one host check to that of the next.
async fn of_host_check(place: &Environment, runs: u32) -> Result<Duration, BenchError> {
    // A check lists the records of the host's zone once. So does the first reconcile, which must not be measured.
    const WARM_UP_LISTS: u64 = 3;
    let warm = place.counts()?.pages + WARM_UP_LISTS;
    let mut running = Running::serving(place, None).await?;
    running.until(place, LOOK, |counts| counts.pages >= warm).await?;
    let (before, last) = (running.cpu()?, place.counts()?.pages + u64::from(runs));
    running.until(place, LOOK, |counts| counts.pages >= last).await?;
    let used = running.cpu()?.saturating_sub(before);
    running.stop().await?;
    Ok(used / runs)
}
