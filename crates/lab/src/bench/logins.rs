//! Compares hosts that have the annotation `kflare.dev/login` with as many whose AccessApplications are written by hand.

use std::time::Duration;

use kinds::names::{ACCESS, LOGIN};
use sandbox::cloudflare::Switches;
use serde_json::{Value, json};

use super::environment::{Environment, Server};
use super::objects::resource;
use super::process::{Done, Running};
use super::rows::seconds;
use super::table::Row;
use super::{BenchError, ingresses};

pub(super) const NAME: &str = "logins";

/// The hosts, each with one Ingress and one application.
const HOSTS: usize = 1_000;
/// The cost of the annotation, in percent of that of applications that are written by hand.
const PERCENT_MAX: u32 = 120;

const ADDRESS: &str = "you@example.com";
const POLICY: &str = "staff";

/// How the hosts get their applications.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Written {
    ByAnnotation,
    ByHand,
}

/// What one process needs until every host is served behind its login.
struct Cost {
    cloudflare: u64,
    kubernetes: u64,
    cpu: Duration,
    /// The tunnel rules that check a token.
    protected: usize,
}

/// Measures with fewer hosts if the run's largest size is smaller.
pub(super) async fn measure(largest_size: usize) -> Result<Row, BenchError> {
    let hosts = HOSTS.min(largest_size);
    let base = first_start(hosts, Written::ByHand).await?;
    let cost = first_start(hosts, Written::ByAnnotation).await?;
    let are_protected = [&base, &cost].iter().all(|run| run.protected == hosts);
    let is_within = |calls: u64, base: u64| calls * 100 <= base * u64::from(PERCENT_MAX);
    Ok(Row {
        name: NAME,
        what: format!("{hosts} new hosts with {LOGIN}, against applications written by hand"),
        counts: format!(
            "{} against {} Cloudflare calls, {} against {} Kubernetes calls{}",
            cost.cloudflare,
            base.cloudflare,
            cost.kubernetes,
            base.kubernetes,
            if are_protected { "" } else { "; some hosts have no token check" }
        ),
        cost: format!("{} against {} of CPU time", seconds(cost.cpu), seconds(base.cpu)),
        target: format!("<= {PERCENT_MAX} % of the calls to each API, and of the CPU time"),
        before: "",
        met: are_protected
            && is_within(cost.cloudflare, base.cloudflare)
            && is_within(cost.kubernetes, base.kubernetes),
        in_time: cost.cpu * 100 <= base.cpu * PERCENT_MAX,
    })
}

/// The objects of one host. Both forms give it the same application.
fn objects(number: usize, written: Written) -> Vec<Value> {
    let (host, mut ingress) = (ingresses::host(number), ingresses::ingress(number, "/"));
    if written == Written::ByAnnotation {
        ingress["metadata"]["annotations"] = json!({ LOGIN: format!("{ADDRESS}, {POLICY}") });
        return vec![ingress];
    }
    ingress["metadata"]["annotations"] = json!({ ACCESS: host });
    let own =
        json!({ "name": "People", "decision": "allow", "include": [{ "email": { "email": ADDRESS } }] });
    let spec = json!({ "domain": host, "policies": [own, { "policyRef": { "name": POLICY } }] });
    vec![resource("AccessApplication", &host, spec), ingress]
}

async fn first_start(hosts: usize, written: Written) -> Result<Cost, BenchError> {
    let mut place = Environment::new(Server::Sandbox).await?;
    // Each application takes a call, so most of the time would be spent waiting for the rate limit.
    place.flags.rate_limit = Some(0);
    place.cloudflare.set_switches(Switches {
        application_quota: hosts,
        rate_limit: false,
        rate_limit_header_constant: true,
        ..place.cloudflare.switches()
    });
    ingresses::add_zones(&place.cloudflare);
    let include = json!([{ "emailDomain": { "domain": "example.com" } }]);
    let policy =
        resource("AccessPolicy", POLICY, json!({ "name": POLICY, "decision": "allow", "include": include }));
    place.apply(vec![policy, ingresses::class(), ingresses::service()]).await?;
    let mut first = Running::serving_with_account(&place).await?;
    first.rest(&place, first.since, Done::Ready("AccessPolicy")).await?;
    first.stop().await?;

    let before = place.counts()?;
    place.apply((0..hosts).flat_map(|number| objects(number, written)).collect()).await?;
    let mut running = Running::serving_with_account(&place).await?;
    running.rest(&place, running.since, Done::Ingresses(hosts)).await?;
    running.rest(&place, running.since, Done::Ready("AccessApplication")).await?;
    let (cpu, counts) = (running.cpu()?, place.counts()? - before);
    running.stop().await?;
    Ok(Cost {
        cloudflare: counts.calls(),
        kubernetes: counts.kubernetes_reads + counts.kubernetes_writes + counts.events,
        cpu,
        protected: token_checks(&place),
    })
}

/// Counts the tunnel rules that forward only requests with a token.
fn token_checks(place: &Environment) -> usize {
    let configurations = place.cloudflare.objects_of("tunnel-configuration");
    let rules = configurations.iter().flat_map(|found| kinds::json::items(&found.json["config"], "ingress"));
    rules.filter(|rule| rule["originRequest"]["access"]["required"] == true).count()
}
