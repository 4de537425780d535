//! Counts a command's requests to Cloudflare and detects an unreachable API. If no request gets a response from the
//! Cloudflare API, `kflare plan` fails with one error instead of showing every resource as blocked. Once a request has timed
//! out, the later ones fail at once.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use cf_api::envelope;
use cf_api::error::{Class, TransportFailure};
use http::header::CONTENT_TYPE;
use http::{Request, Response};
use hyper_util::client::proxy::matcher::Matcher;
use jiff::Timestamp;
use operator::Transport;
use operator::cloudflare::transport::{BASE_URL, TransportError};
use serde_json::Value;
use tokio::time::Instant;
use tower::ServiceExt;
use tower::util::BoxCloneSyncService;

use crate::flags::cloudflare_url;
use crate::output::progress::ProgressHandle;

/// The advice for a shell that still has the variables of a sandbox.
const UNSET: &str = "To use your Cloudflare account, unset it";

/// Cloudflare's error codes for an unknown API path.
const NO_ROUTE: [u64; 2] = [7000, 7001];

/// A request that ends without a response after this long has timed out. It is the transport's shortest timeout, that of a
/// TLS handshake. The error does not tell, because the transport reports that one as a failure to connect.
const SHORTEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Counts the requests to Cloudflare and their outcomes.
#[derive(Debug, Default)]
pub(crate) struct Calls {
    inner: Mutex<Inner>,
}

#[derive(Debug, Default)]
struct Inner {
    /// The base URL of the requests.
    url: String,
    patience: Patience,
    sent: usize,
    answered: usize,
    /// Responses in the format of the Cloudflare API, excluding "no such path" errors.
    recognised: usize,
    /// Responses that refuse the token.
    refused: usize,
    /// The error of the last request that got no response.
    failure: Option<String>,
    /// A description of the last response that was not recognised.
    unrecognised: Option<String>,
}

/// Whether further requests are sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Patience {
    #[default]
    UntilTimeout,
    /// A request has timed out, so no more are sent.
    Exhausted,
    Unlimited,
}

/// A request that has no response yet. It notices a timeout when it is dropped, because a caller with a shorter timeout
/// than the transport's only drops the request.
struct Pending {
    calls: Arc<Calls>,
    began: Instant,
    is_answered: bool,
}

impl Drop for Pending {
    fn drop(&mut self) {
        if self.is_answered || self.began.elapsed() < SHORTEST_TIMEOUT {
            return;
        }
        let mut inner = self.calls.lock();
        inner.failure.get_or_insert_with(|| TransportFailure::Timeout.to_string());
        if inner.patience == Patience::UntilTimeout {
            inner.patience = Patience::Exhausted;
        }
    }
}

/// No request reached the Cloudflare API.
#[derive(Debug, thiserror::Error)]
pub(crate) enum CloudflareUnreachable {
    /// No request got a response.
    #[error("cannot reach Cloudflare at {url}{}: {cause}", if *.by_proxy { " through the proxy in HTTPS_PROXY" } else { "" })]
    NoResponse {
        url: String,
        /// Whether the environment configures a proxy for this URL.
        by_proxy: bool,
        cause: String,
    },
    /// The responses came from something other than the Cloudflare API.
    #[error("the server at {url} does not look like the Cloudflare API: {answer}")]
    NotCloudflare { url: String, answer: String },
}

impl CloudflareUnreachable {
    /// A hint on how to fix the error.
    pub(crate) fn next(&self) -> String {
        match self {
            Self::NoResponse { cause, .. } if cause.contains("UnknownIssuer") => {
                "to trust a private CA, list its directory after the system's, as in \
                 SSL_CERT_DIR=/etc/ssl/certs:/path/to/ca"
                    .to_owned()
            }
            Self::NoResponse { url, .. } if !is_cloudflare(url) => format!(
                "check that the server of CLOUDFLARE_API_URL (or --cloudflare-api-url) runs, and the proxy settings \
                 (HTTPS_PROXY, NO_PROXY). {UNSET}"
            ),
            Self::NoResponse { .. } => {
                "check the network connection and the proxy settings (HTTPS_PROXY, NO_PROXY). For a sandbox, set \
                 CLOUDFLARE_API_URL to the address that it prints"
                    .to_owned()
            }
            Self::NotCloudflare { url, .. } if is_cloudflare(url) => {
                "check whether a proxy intercepts the requests (HTTPS_PROXY, NO_PROXY). If not, try again later".to_owned()
            }
            Self::NotCloudflare { .. } => format!(
                "check --cloudflare-api-url (or CLOUDFLARE_API_URL). The default is {BASE_URL}. A sandbox prints \
                 its URL, which ends in /client/v4, when it starts"
            ),
        }
    }
}

impl Calls {
    /// Builds the transport for `--cloudflare-api-url`. Its requests are counted and shown in the progress line.
    pub(crate) fn transport(
        self: &Arc<Self>,
        url: &str,
        handle: ProgressHandle,
    ) -> anyhow::Result<Transport> {
        Ok(self.watch(url, cloudflare_url::transport(url)?, handle))
    }

    /// The same for a transport that exists.
    pub(crate) fn watch(
        self: &Arc<Self>,
        url: &str,
        transport: Transport,
        handle: ProgressHandle,
    ) -> Transport {
        url.clone_into(&mut self.lock().url);
        let calls = Arc::clone(self);
        BoxCloneSyncService::new(tower::service_fn(move |request: Request<Bytes>| {
            let (calls, transport, handle) = (Arc::clone(&calls), transport.clone(), handle.clone());
            async move {
                if calls.lock().patience == Patience::Exhausted {
                    return Err(TransportError::new(TransportFailure::Timeout));
                }
                let sent = calls.sent();
                handle.set_message(|| {
                    format!("reading Cloudflare: {sent} {}", if sent == 1 { "request" } else { "requests" })
                });
                let mut pending = Pending { calls, began: Instant::now(), is_answered: false };
                let outcome = transport.oneshot(request).await;
                pending.is_answered = outcome.is_ok();
                pending.calls.ended(&outcome);
                outcome
            }
        }))
    }

    /// Sends requests also after a timeout, for a command that must clean up what it has created.
    pub(crate) fn keep_trying(&self) {
        self.lock().patience = Patience::Unlimited;
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn sent(&self) -> usize {
        let mut inner = self.lock();
        inner.sent += 1;
        inner.sent
    }

    fn ended(&self, outcome: &Result<Response<Bytes>, TransportError>) {
        let mut inner = self.lock();
        match outcome {
            Ok(answer) => {
                inner.answered += 1;
                inner.refused += usize::from(refuses_token(answer));
                match unrecognised(answer) {
                    Some(unrecognised) => inner.unrecognised = Some(unrecognised),
                    None => inner.recognised += 1,
                }
            }
            Err(error) => inner.failure = Some(why(error)),
        }
    }

    /// Fails if requests were sent and none got a response from the Cloudflare API.
    pub(crate) fn check(&self) -> Result<(), CloudflareUnreachable> {
        let inner = self.lock();
        let url = || inner.url.clone();
        match (&inner.failure, &inner.unrecognised) {
            (Some(cause), _) if inner.answered == 0 => {
                let by_proxy = url().parse().is_ok_and(|url| Matcher::from_env().intercept(&url).is_some());
                Err(CloudflareUnreachable::NoResponse { url: url(), by_proxy, cause: cause.clone() })
            }
            (_, Some(answer)) if inner.recognised == 0 => {
                Err(CloudflareUnreachable::NotCloudflare { url: url(), answer: answer.clone() })
            }
            _ => Ok(()),
        }
    }

    /// Whether a request was refused because of its token, or none reached the API.
    pub(crate) fn was_turned_away(&self) -> bool {
        let is_refused = self.lock().refused > 0;
        is_refused || self.check().is_err()
    }

    /// Says where the requests went, if that was not Cloudflare. Messages call any server at that URL "Cloudflare".
    pub(crate) fn other_server(&self) -> Option<String> {
        let inner = self.lock();
        if inner.sent == 0 || is_cloudflare(&inner.url) {
            return None;
        }
        Some(format!(
            "the requests went to {}, because CLOUDFLARE_API_URL (or --cloudflare-api-url) is set. {UNSET}",
            inner.url
        ))
    }
}

pub(crate) fn is_cloudflare(url: &str) -> bool {
    url.trim_end_matches('/') == BASE_URL
}

fn refuses_token(answer: &Response<Bytes>) -> bool {
    if !answer.status().is_client_error() {
        return false;
    }
    // The time only matters for a rate limit.
    let parsed =
        envelope::parse(answer.status().as_u16(), answer.headers(), answer.body(), Timestamp::UNIX_EPOCH);
    parsed.is_err_and(|error| matches!(error.class(), Class::Unauthorized | Class::Forbidden))
}

/// Describes a response that is not in Cloudflare's format or that reports an unknown path. `None` for any other.
fn unrecognised(answer: &Response<Bytes>) -> Option<String> {
    let body: Option<Value> = serde_json::from_slice(answer.body()).ok();
    let Some(body) = body.filter(|body| body["success"].is_boolean()) else {
        let media_type = answer.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        let what = media_type.map_or_else(String::new, |media_type| format!(" of type {media_type}"));
        return Some(format!("HTTP {} with an unexpected body{what}", answer.status().as_u16()));
    };
    let is_no_route = |error: &&Value| error["code"].as_u64().is_some_and(|code| NO_ROUTE.contains(&code));
    let error = body["errors"].as_array()?.iter().find(is_no_route)?;
    Some(format!("unknown API path ({})", error["message"].as_str().unwrap_or_default()))
}

/// The root cause of the HTTP client's error, or else the kind of failure.
fn why(error: &TransportError) -> String {
    match &error.source {
        Some(source) => operator::telemetry::error_chain::root(source.as_ref()),
        None => error.cause.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const URL: &str = "https://api.example/client/v4";

    fn transport(
        answers: impl Fn() -> Result<Response<Bytes>, TransportError> + Clone + Send + Sync + 'static,
    ) -> Transport {
        BoxCloneSyncService::new(tower::service_fn(move |_| {
            let answer = answers();
            async move { answer }
        }))
    }

    /// Sends one request and returns the result of the check.
    async fn after(calls: &Arc<Calls>, transport: Transport) -> Result<(), CloudflareUnreachable> {
        let watched = calls.watch(URL, transport, ProgressHandle::default());
        let _ = watched.oneshot(Request::new(Bytes::new())).await;
        calls.check()
    }

    #[test]
    fn where_nobody_answers_that_is_said_with_its_cause_and_what_to_do() {
        harness::scenario::simulate(async {
            let calls = Arc::new(Calls::default());
            let dns = || {
                let source = "failed to lookup address information: Name or service not known".into();
                Err(TransportError { cause: TransportFailure::Connect, source: Some(source) })
            };
            let error = after(&calls, transport(dns)).await.unwrap_err();
            assert_eq!(
                error.to_string(),
                "cannot reach Cloudflare at https://api.example/client/v4: failed to lookup address information: \
                 Name or service not known"
            );
            assert!(error.next().contains("HTTPS_PROXY") && error.next().contains(UNSET), "{}", error.next());
            let silent = after(&calls, transport(|| Err(TransportError::new(TransportFailure::Timeout)))).await.unwrap_err();
            assert!(silent.to_string().ends_with(": request timed out"), "{silent}");
            assert!(after(&calls, answer(200, r#"{"success": true}"#)).await.is_ok(), "one was answered");
        })
        .unwrap();
    }

    /// A transport that always returns the same response.
    fn answer(code: u16, body: &'static str) -> Transport {
        transport(move || {
            let answer = Response::builder().status(code).header(CONTENT_TYPE, "text/html");
            Ok(answer.body(Bytes::from_static(body.as_bytes())).unwrap())
        })
    }

    #[test]
    fn what_is_not_cloudflare_is_said_once_with_what_is_probably_wrong() {
        harness::scenario::simulate(async {
            let calls = Arc::new(Calls::default());
            let page = after(&calls, answer(404, "<html>")).await.unwrap_err();
            assert_eq!(
                page.to_string(),
                "the server at https://api.example/client/v4 does not look like the Cloudflare API: HTTP 404 with \
                 an unexpected body of type text/html"
            );
            assert!(page.next().contains("--cloudflare-api-url") && page.next().contains(BASE_URL), "{}", page.next());
            let ours = CloudflareUnreachable::NotCloudflare { url: BASE_URL.to_owned(), answer: String::new() }.next();
            assert!(!ours.contains("--cloudflare-api-url"), "{ours}");
            let path = r#"{"success": false, "errors": [{"code": 7000, "message": "No route for that URI"}]}"#;
            let path = after(&calls, answer(400, path)).await.unwrap_err().to_string();
            assert!(path.ends_with("unknown API path (No route for that URI)"), "{path}");
            let refused = r#"{"success": false, "errors": [{"code": 1000, "message": "Invalid API Token"}]}"#;
            assert!(after(&calls, answer(401, refused)).await.is_ok(), "Cloudflare answers");
        })
        .unwrap();
    }

    #[test]
    fn a_plan_that_needs_no_call_needs_no_answer() {
        assert!(Calls::default().check().is_ok());
    }

    /// A transport that fails each request after a wait.
    fn failing_after(wait: Duration, cause: TransportFailure) -> Transport {
        BoxCloneSyncService::new(tower::service_fn(move |_| async move {
            tokio::time::sleep(wait).await;
            Err(TransportError::new(cause))
        }))
    }

    #[test]
    fn after_a_timeout_of_any_sort_no_request_is_sent() {
        const CALLER_TIMEOUT: Duration = Duration::from_secs(120);
        for (seconds, cause, keeps_trying, sent) in [
            (60, TransportFailure::Timeout, false, 1),
            // A TLS handshake.
            (10, TransportFailure::Connect, false, 1),
            // The caller gives up first.
            (600, TransportFailure::Reset, false, 1),
            (1, TransportFailure::Reset, false, 3),
            (60, TransportFailure::Timeout, true, 3),
        ] {
            harness::scenario::simulate(async {
                let calls = Arc::new(Calls::default());
                if keeps_trying {
                    calls.keep_trying();
                }
                for _ in 0..3 {
                    let request = after(&calls, failing_after(Duration::from_secs(seconds), cause));
                    drop(tokio::time::timeout(CALLER_TIMEOUT, request).await);
                }
                assert_eq!(calls.lock().sent, sent, "{cause:?} after {seconds} s");
                assert!(calls.check().is_err(), "{cause:?} after {seconds} s");
            })
            .unwrap();
        }
    }
}
