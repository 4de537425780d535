//! Lets the dry runs of one plan share Cloudflare's responses, so that they see the same state and no read is sent twice.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use http::header::AUTHORIZATION;
use http::{HeaderValue, Method, Request, Response, StatusCode};
use operator::Transport;
use tower::ServiceExt;
use tower::util::BoxCloneSyncService;

/// The responses so far. Clones share them.
#[derive(Clone, Default)]
pub(super) struct Replay(Arc<Mutex<Recorded>>);

#[derive(Default)]
struct Recorded {
    /// By address and token.
    responses: BTreeMap<(String, Option<HeaderValue>), (StatusCode, Bytes)>,
    sent: usize,
}

impl Replay {
    /// The number of requests that went to Cloudflare.
    pub(super) fn sent(&self) -> usize {
        self.lock().sent
    }

    /// Returns a transport that answers a repeated read by itself, unless another try might have another result.
    pub(super) fn over(&self, cloudflare: Transport) -> Transport {
        let replay = self.clone();
        BoxCloneSyncService::new(tower::service_fn(move |request: Request<Bytes>| {
            let (replay, cloudflare) = (replay.clone(), cloudflare.clone());
            async move {
                let is_read = request.method() == Method::GET;
                let key = (request.uri().to_string(), request.headers().get(AUTHORIZATION).cloned());
                let known = replay.lock().responses.get(&key).cloned();
                if is_read && let Some((status, body)) = known {
                    // The headers described the rate limit at an earlier time.
                    let mut response = Response::new(body);
                    *response.status_mut() = status;
                    return Ok(response);
                }
                replay.lock().sent += 1;
                let response = cloudflare.oneshot(request).await?;
                let status = response.status();
                if is_read && status != StatusCode::TOO_MANY_REQUESTS && !status.is_server_error() {
                    replay.lock().responses.insert(key, (status, response.body().clone()));
                }
                Ok(response)
            }
        }))
    }

    fn lock(&self) -> MutexGuard<'_, Recorded> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
