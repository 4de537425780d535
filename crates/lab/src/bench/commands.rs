//! The benchmark target for how the CPU time of `plan`, `status` and `check` grows with the number of Ingresses.

use std::path::Path;
use std::process::Command;
use std::time::Duration;
use std::{fs, io};

use harness::world::SECRET_NAMESPACE;
use harness::world::values::OWNER_ID;
use kinds::names::API_VERSION;
use serde_json::{Value, json};

use super::defaults::REGISTRY_ZONE;
use super::environment::{Environment, Scratch, Server};
use super::process::{Done, Running};
use super::rows::seconds;
use super::table::Row;
use super::{BenchError, ingresses, margin};
use crate::usage;

/// The name that selects these rows.
pub(super) const NAME: &str = "commands";

/// The numbers of Ingresses that are compared, each with the runs that are averaged. CPU time is counted in ticks of
/// 10 ms, which is too coarse for one short run.
const SIZES: [(usize, u32); 2] = [(200, 5), (2_000, 1)];
/// How many times the CPU time ten times the Ingresses may take.
const RATIO_MAX: f64 = margin::ratio(9.5);
/// Each command, with a text that it prints only if it has done its work.
const COMMANDS: [(&str, &str); 6] = [
    ("plan -f same.yaml", "No changes."),
    ("plan -f edited.yaml", "/edited"),
    ("plan --all", "No changes."),
    ("plan --all -o json", "https://h0."),
    ("status", "hosts broken"),
    ("check", "Hosts: "),
];

pub(super) async fn measure() -> Result<Vec<Row>, BenchError> {
    let (few, many) = (cpu_times(SIZES[0]).await?, cpu_times(SIZES[1]).await?);
    let row = |((command, _), (few, many)): (&(&str, &str), (Duration, Duration))| {
        let ratio = many.div_duration_f64(few);
        Row {
            name: NAME,
            what: format!("kflare {command} with {} Ingresses, compared with {}", SIZES[1].0, SIZES[0].0),
            counts: String::new(),
            cost: format!("{ratio:.1} times the CPU ({} and {})", seconds(many), seconds(few)),
            target: format!("<= {RATIO_MAX:.1} times"),
            before: "",
            met: true,
            in_time: ratio <= RATIO_MAX,
        }
    };
    Ok(COMMANDS.iter().zip(few.into_iter().zip(many)).map(row).collect())
}

/// Serves the Ingresses, and returns the CPU time of each command. No cloudflared runs, so every host is reported as down.
async fn cpu_times((count, runs): (usize, u32)) -> Result<Vec<Duration>, BenchError> {
    let place = Environment::new(Server::Sandbox).await?;
    ingresses::add_zones(&place.cloudflare);
    place.apply(objects(count, "/")).await?;
    let mut running = Running::serving(&place, None).await?;
    running.rest(&place, running.since, Done::Ingresses(count)).await?;
    let scratch = Scratch::new().map_err(BenchError::Scratch)?;
    for (name, path) in [("same.yaml", "/"), ("edited.yaml", "/edited")] {
        let documents = Vec::from_iter(objects(count, path).iter().skip(1).map(Value::to_string));
        fs::write(scratch.0.join(name), documents.join("\n---\n")).map_err(BenchError::Scratch)?;
    }
    let mut times = Vec::new();
    for (command, expected) in COMMANDS {
        let before = usage::children_cpu();
        (0..runs)
            .try_for_each(|_| run(&place, &scratch.0, command, expected))
            .map_err(|error| BenchError::Process(format!("cannot run kflare {command}: {error}")))?;
        times.push(usage::children_cpu().saturating_sub(before) / runs);
    }
    running.stop().await?;
    Ok(times)
}

/// The class names a Tunnel, because the [`deployment`] has no default tunnel.
pub(super) fn objects(count: usize, path: &str) -> Vec<Value> {
    let tunnel = json!({
        "apiVersion": API_VERSION, "kind": "Tunnel", "metadata": { "name": "public", "namespace": "default" },
        "spec": { "name": "public", "accountRef": { "name": "main" } },
    });
    let mut class = ingresses::class();
    class["spec"]["parameters"] = json!({
        "apiGroup": kinds::names::GROUP, "kind": "Tunnel", "name": "public",
        "namespace": "default", "scope": "Namespace",
    });
    let with_service = |number| {
        let (mut ingress, mut service) = (ingresses::ingress(number, path), ingresses::service());
        service["metadata"]["name"] = json!(format!("s{number}"));
        ingress["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["name"] =
            json!(format!("s{number}"));
        [ingress, service]
    };
    [deployment(), tunnel, class].into_iter().chain((0..count).flat_map(with_service)).collect()
}

/// The Deployment from which the commands learn the operator's settings. Waiting for the rate limit would only take time.
pub(super) fn deployment() -> Value {
    let labels =
        json!({ "app.kubernetes.io/part-of": "kflare", "app.kubernetes.io/component": "controller" });
    let variables =
        [("OWNER_ID", OWNER_ID), ("REGISTRY_ZONE", REGISTRY_ZONE), ("CLOUDFLARE_RATE_LIMIT", "0")];
    let env = variables.map(|(name, value)| json!({ "name": name, "value": value }));
    let pod = json!({ "containers": [{ "name": "kflare", "image": "kflare", "env": env }] });
    json!({
        "apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": { "name": "kflare", "namespace": SECRET_NAMESPACE, "labels": labels },
        "spec": { "selector": { "matchLabels": labels }, "template": { "metadata": { "labels": labels }, "spec": pod } },
    })
}

/// Runs one command. The runtime's other threads serve it meanwhile.
pub(super) fn run(place: &Environment, directory: &Path, command: &str, expected: &str) -> io::Result<()> {
    let output = Command::new(crate::product::path()?)
        .args(command.split(' '))
        .current_dir(directory)
        .env_clear()
        .env("KUBECONFIG", place.kubeconfig())
        .env("CLOUDFLARE_API_URL", place.cloudflare_url())
        .env("NAMESPACE", SECRET_NAMESPACE)
        .output()?;
    let [printed, errors] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    if printed.contains(expected) {
        return Ok(());
    }
    let last = printed.lines().last().unwrap_or_default();
    Err(io::Error::other(format!("it did not print {expected:?}, but ended with: {last}\n{errors}")))
}
