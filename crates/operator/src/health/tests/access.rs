//! Tests of authentication and authorization against a mock API server.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use futures::future::join_all;
use http::{Request, Response};
use http_body_util::BodyExt;
use kube::Client;
use kube::client::Body;
use serde_json::{Value, json};
use tokio::time::{Instant, advance, sleep, timeout};
use tower::ServiceExt;

use super::{Log, METRICS, metrics};
use crate::health::authorized;
use crate::limits::metrics_endpoint::{
    ALLOWED_TTL, DENIED_TTL, FAILURE_LOG_INTERVAL, MAX_CONCURRENT_REVIEWS, REVIEW_SPACING, REVIEW_TIMEOUT,
};

const READER: &str = "Bearer secret-of-prometheus";
const STRANGER: &str = "Bearer secret-of-stranger";

/// An API server that accepts the token `secret-of-NAME` as the user `NAME`.
#[derive(Default)]
struct ApiServer {
    /// The user who may get `/metrics`.
    reader: &'static str,
    /// A resource whose requests fail with this status, and an error that quotes the request.
    failing: Option<(&'static str, u16)>,
    latency: Duration,
    /// The specs of all reviews so far.
    reviews: Vec<Value>,
}

impl ApiServer {
    fn answer(&mut self, path: &str, mut review: Value) -> Response<Body> {
        let spec = review["spec"].clone();
        self.reviews.push(spec.clone());
        let respond = |code: u16, body: &Value| {
            Response::builder().status(code).body(Body::from(body.to_string().into_bytes())).unwrap()
        };
        if let Some((_, code)) = self.failing.filter(|(resource, _)| path.ends_with(resource)) {
            let message = format!("refused {spec}");
            return respond(
                code,
                &json!({"kind": "Status", "status": "Failure", "code": code, "message": message}),
            );
        }
        review["status"] = match path {
            "/apis/authentication.k8s.io/v1/tokenreviews" => {
                match spec["token"].as_str().unwrap().strip_prefix("secret-of-") {
                    Some(name) => json!({
                        "authenticated": true,
                        "user": {"username": name, "uid": "7", "groups": ["team"], "extra": {"scope": ["a"]}},
                    }),
                    None => json!({"user": {}, "error": "invalid bearer token"}),
                }
            }
            "/apis/authorization.k8s.io/v1/subjectaccessreviews" => {
                json!({"allowed": spec["user"] == self.reader})
            }
            other => panic!("unexpected request for {other}"),
        };
        respond(201, &review)
    }
}

struct Endpoint {
    server: Arc<Mutex<ApiServer>>,
    router: Router,
}

impl Endpoint {
    fn new() -> Self {
        let server = Arc::new(Mutex::new(ApiServer { reader: "prometheus", ..ApiServer::default() }));
        let shared = Arc::clone(&server);
        let service = tower::service_fn(move |request: Request<Body>| {
            let server = Arc::clone(&shared);
            async move {
                let (head, body) = request.into_parts();
                let review = serde_json::from_slice(&body.collect().await.unwrap().to_bytes()).unwrap();
                let response = server.lock().unwrap().answer(head.uri.path(), review);
                let latency = server.lock().unwrap().latency;
                sleep(latency).await;
                Ok::<_, kube::Error>(response)
            }
        });
        Self { server, router: authorized(metrics(), Client::new(service, "default")) }
    }

    /// Returns the status of a scrape with this `Authorization` header. Only a 200 may contain the metrics.
    async fn scrape(&self, authorization: &str) -> u16 {
        let mut request = Request::get("/metrics");
        if !authorization.is_empty() {
            request = request.header("authorization", authorization.as_bytes());
        }
        let response = self.router.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
        let status = response.status().as_u16();
        assert_eq!(response.headers().contains_key("www-authenticate"), status == 401);
        let body = response.into_body().collect().await.unwrap().to_bytes();
        assert_eq!(body == METRICS, status == 200, "{status}: {body:?}");
        status
    }

    fn reviews(&self) -> usize {
        self.server.lock().unwrap().reviews.len()
    }
}

#[tokio::test(start_paused = true)]
async fn only_a_user_who_may_get_metrics_is_served() {
    let endpoint = Endpoint::new();
    for header in ["", "Bearer", "Bearer  ", "Basic secret-of-prometheus", "secret-of-prometheus", "Bearer é"]
    {
        assert_eq!(endpoint.scrape(header).await, 401, "{header:?}");
    }
    assert_eq!(endpoint.reviews(), 0);
    assert_eq!(endpoint.scrape("bearer secret-of-prometheus").await, 200);
    assert_eq!(
        endpoint.server.lock().unwrap().reviews,
        [
            json!({"token": "secret-of-prometheus"}),
            json!({
                "user": "prometheus", "uid": "7", "groups": ["team"], "extra": {"scope": ["a"]},
                "nonResourceAttributes": {"verb": "get", "path": "/metrics"},
            }),
        ]
    );
    assert_eq!(endpoint.scrape("Bearer expired").await, 401);
    assert_eq!(endpoint.scrape(STRANGER).await, 403);
}

#[tokio::test(start_paused = true)]
async fn a_changed_permission_applies_when_the_cached_verdict_expires() {
    let endpoint = Endpoint::new();
    let both = async || (endpoint.scrape(READER).await, endpoint.scrape(STRANGER).await);
    assert_eq!(both().await, (200, 403));
    endpoint.server.lock().unwrap().reader = "stranger";
    assert_eq!((both().await, endpoint.reviews()), ((200, 403), 4));
    advance(DENIED_TTL).await;
    assert_eq!(both().await, (200, 200));
    advance(ALLOWED_TTL - DENIED_TTL).await;
    assert_eq!(both().await, (403, 200));
}

#[tokio::test(start_paused = true)]
async fn a_failed_review_is_a_500_and_the_log_names_the_fix_but_not_the_token() {
    for (failing, next) in [
        (("tokenreviews", 403), "ServiceAccount to create tokenreviews.authentication.k8s.io"),
        (("subjectaccessreviews", 403), "ServiceAccount to create subjectaccessreviews.authorization.k8s.io"),
        (("tokenreviews", 503), "check that the API server is reachable"),
    ] {
        let (log, _guard) = Log::capture();
        let endpoint = Endpoint::new();
        endpoint.server.lock().unwrap().failing = Some(failing);
        assert_eq!((endpoint.scrape(READER).await, endpoint.scrape(READER).await), (500, 500));
        assert_eq!(log.text().matches(next).count(), 1, "{}", log.text());
        advance(FAILURE_LOG_INTERVAL).await;
        assert_eq!(endpoint.scrape(READER).await, 500);
        assert_eq!(log.text().matches(next).count(), 2, "{}", log.text());
        assert!(!log.text().contains("secret-of"), "{}", log.text());
        assert!(!log.text().contains("Status {"), "the raw response is logged: {}", log.text());
        endpoint.server.lock().unwrap().failing = None;
        assert_eq!(endpoint.scrape(READER).await, 200, "a failure is not cached");
    }
}

#[tokio::test(start_paused = true)]
async fn a_hanging_api_server_gets_few_reviews_and_cached_tokens_still_work() {
    let endpoint = Endpoint::new();
    assert_eq!(endpoint.scrape(READER).await, 200);
    endpoint.server.lock().unwrap().latency = Duration::from_secs(3_600);
    let (began, before) = (Instant::now(), endpoint.reviews());
    let headers: Vec<_> = (0..50).map(|number| format!("Bearer {number}")).collect();
    let meanwhile = async {
        sleep(REVIEW_TIMEOUT / 2).await;
        assert_eq!(endpoint.scrape(READER).await, 200);
        assert_eq!(began.elapsed(), REVIEW_TIMEOUT / 2);
        assert_eq!(endpoint.reviews() - before, MAX_CONCURRENT_REVIEWS);
    };
    let (statuses, ()) =
        tokio::join!(join_all(headers.iter().map(|header| endpoint.scrape(header))), meanwhile);
    assert_eq!((statuses, began.elapsed()), (vec![500; 50], REVIEW_TIMEOUT));
}

#[tokio::test(start_paused = true)]
async fn reviews_are_spaced_out_even_if_clients_disconnect() {
    let endpoint = Endpoint::new();
    endpoint.server.lock().unwrap().latency = REVIEW_SPACING;
    // This does not divide the spacing, or every client would disconnect just as its review is about to be sent.
    let patience = Duration::from_millis(7);
    for number in 0..100 {
        let _ = timeout(patience, endpoint.scrape(&format!("Bearer {number}"))).await;
    }
    let most = usize::try_from(100 * patience.as_millis() / REVIEW_SPACING.as_millis()).unwrap() + 1;
    assert!((most / 2..=most).contains(&endpoint.reviews()), "{}", endpoint.reviews());
}

#[tokio::test(start_paused = true)]
async fn simultaneous_requests_with_one_token_share_a_review() {
    let endpoint = Endpoint::new();
    assert_eq!(join_all((0..50).map(|_| endpoint.scrape(READER))).await, [200; 50]);
    assert_eq!(endpoint.reviews(), 2);
}
