//! Tests `kflare check` with a list of records that changes or hangs. The host check reads it with the same code.

use bytes::Bytes;
use http::{Request, Response};
use serde_json::Value;
use tower::ServiceExt;

use super::*;

const HOST: &str = "web.example.com";

async fn check_through(world: &World, cloudflare: Transport) -> Report {
    let (client, _, config) = world.ways();
    let operator = Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), config);
    Check::run(client, String::new(), (cloudflare, true), operator, None).await.unwrap()
}

/// Serves a zone's records in two pages. The host's is alone on the second, until a deletion moves it onto the first.
fn with_deletion_between_pages(inner: Transport) -> Transport {
    Transport::new(tower::service_fn(move |request: Request<Bytes>| {
        let query = request.uri().query().unwrap_or_default();
        let is_whole_zone = request.uri().path().ends_with("/dns_records") && !query.contains("name");
        let is_second = query.split('&').any(|parameter| parameter == "page=2");
        let response = inner.clone().oneshot(request);
        async move {
            let response = response.await?;
            if !is_whole_zone {
                return Ok(response);
            }
            let mut body: Value = serde_json::from_slice(response.body()).unwrap();
            let count = body["result_info"]["total_count"].as_u64().unwrap();
            body["result"].as_array_mut().unwrap().retain(|record| record["name"] != HOST);
            let total = if is_second { count - 1 } else { count };
            body["result_info"] = json!({ "per_page": count - 1, "total_count": total });
            Ok(Response::new(body.to_string().into()))
        }
    }))
}

#[test]
fn a_deletion_between_two_pages_takes_no_host_down() {
    beside_serving_cluster("", async |world| {
        let report = check_through(world, with_deletion_between_pages(world.ways().1)).await;
        let text = report.render(UNWRAPPED);
        let said = "cannot read the records of example.com: Cloudflare answered with an incomplete list";
        assert!(report.failures() == 0 && text.contains(said), "{text}");
    });
}

#[test]
fn a_check_waits_for_one_timeout() {
    for path in [None, Some("dns_records".to_owned())] {
        beside_serving_cluster("crash", async |world| {
            world.cloudflare.faults().arm(
                Fault::TimeoutBeforeCommit,
                Target { path, ..Target::default() },
                0,
                u32::MAX,
            );
            let (_, cloudflare, config) = world.ways();
            let watched = Arc::new(Calls::default()).watch("", cloudflare, ProgressHandle::default());
            let began = tokio::time::Instant::now();
            let text = check_through(world, watched).await.render(UNWRAPPED);
            assert!(text.contains("request timed out") && !text.contains("none of 1 is down"), "{text}");
            assert_eq!(began.elapsed().as_secs() / config.timings.cloudflare_request.as_secs(), 1, "{text}");
        });
    }
}
