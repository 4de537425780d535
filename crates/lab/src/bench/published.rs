//! Benchmarks of another controller's Ingresses: published ones against those of kflare's class, and the cost of unpublished ones.

use kinds::names::PUBLIC;
use kinds::names::gateway::{ORIGIN_SERVICE, PUBLISH_THROUGH};
use serde_json::{Value, json};

use super::process::Done;
use super::routes::first_start;
use super::rows::{mib, seconds};
use super::table::Row;
use super::{BenchError, ingresses};

/// Ingresses that are served, each with one host and one path.
const SERVED: usize = 1_000;
/// Ingresses of a class that is not published.
const UNPUBLISHED: usize = 5_000;
/// The cost of published Ingresses, in percent of that of as many with kflare's class.
const PERCENT_MAX: u32 = 120;

fn class(name: &str, annotations: &Value) -> Value {
    json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass",
        "metadata": { "name": name, "annotations": annotations }, "spec": { "controller": format!("example.com/{name}") },
    })
}

fn ingress(number: usize, class: &str, annotations: &Value) -> Value {
    let mut ingress = ingresses::ingress(number, "/");
    ingress["spec"]["ingressClassName"] = class.into();
    ingress["metadata"]["annotations"] = annotations.clone();
    ingress
}

fn published() -> impl Iterator<Item = Value> {
    let service = json!({
        "apiVersion": "v1", "kind": "Service", "metadata": { "name": "proxy", "namespace": "default" },
        "spec": { "clusterIP": "10.0.0.2", "ports": [{ "port": 443 }] },
    });
    let class = class("proxy", &json!({ PUBLISH_THROUGH: "tunnel", ORIGIN_SERVICE: "default/proxy" }));
    let asking = (0..SERVED).map(|number| ingress(number, "proxy", &json!({ PUBLIC: "true" })));
    ingresses::objects(0).chain([service, class]).chain(asking)
}

/// Starts one process for each way of serving the same hosts.
pub(super) async fn measure() -> Result<[Row; 2], BenchError> {
    let (own_calls, _, own_time) =
        first_start(ingresses::objects(SERVED).collect(), Done::Ingresses(SERVED)).await?;
    let (calls, _, time) = first_start(published().collect(), Done::Hosts(SERVED)).await?;
    let published = Row {
        name: "published",
        what: format!("{SERVED} new Ingresses of a published class against {SERVED} of kflare's"),
        counts: format!("{calls} against {own_calls} calls"),
        cost: format!("{} against {} of CPU time", seconds(time), seconds(own_time)),
        target: format!("<= {PERCENT_MAX} % of the calls and the CPU time"),
        before: "",
        met: calls * 100 <= own_calls * u64::from(PERCENT_MAX),
        in_time: time * 100 <= own_time * PERCENT_MAX,
    };
    let others = (SERVED..SERVED + UNPUBLISHED).map(|number| ingress(number, "inside", &json!({})));
    let all = ingresses::objects(SERVED).chain([class("inside", &json!({}))]).chain(others);
    let (calls, peak, time) = first_start(all.collect(), Done::Ingresses(SERVED)).await?;
    let unpublished = Row {
        name: "unpublished",
        what: format!("{SERVED} new Ingresses beside {UNPUBLISHED} of a class that is not published"),
        counts: format!("{calls} calls"),
        cost: format!("{}, {} of CPU time", mib(peak), seconds(time)),
        target: format!("<= {own_calls} calls, as without them"),
        before: "",
        met: calls <= own_calls,
        in_time: true,
    };
    Ok([published, unpublished])
}
