//! Lets the dry runs of one command share Cloudflare's responses, so that they see the same state and no read is sent twice.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use http::{HeaderValue, Method, Request, Response, StatusCode};
use operator::Transport;
use tower::ServiceExt;
use tower::util::BoxCloneSyncService;

/// The responses so far. Clones share them.
#[derive(Clone, Default)]
pub(crate) struct Replay(Arc<Mutex<Recorded>>);

/// A request's address and headers. Those have the token, and what else selects an object, such as a bucket's jurisdiction.
type Read = (String, Vec<(String, HeaderValue)>);

#[derive(Default)]
struct Recorded {
    responses: BTreeMap<Read, Response<Bytes>>,
    sent: usize,
}

impl Replay {
    /// The number of requests that went to Cloudflare.
    pub(crate) fn sent(&self) -> usize {
        self.lock().sent
    }

    /// Returns a transport that answers a repeated read by itself, unless another try might have another result.
    pub(crate) fn over(&self, cloudflare: Transport) -> Transport {
        let replay = self.clone();
        BoxCloneSyncService::new(tower::service_fn(move |request: Request<Bytes>| {
            let (replay, cloudflare) = (replay.clone(), cloudflare.clone());
            async move {
                let is_read = request.method() == Method::GET;
                let headers = request.headers().iter().map(|(name, value)| (name.to_string(), value.clone()));
                let key = (request.uri().to_string(), headers.collect());
                let known = replay.lock().responses.get(&key).cloned();
                if is_read && let Some(mut response) = known {
                    // It described the rate limit at an earlier time.
                    response.headers_mut().remove("ratelimit");
                    return Ok(response);
                }
                replay.lock().sent += 1;
                let response = cloudflare.oneshot(request).await?;
                let status = response.status();
                if is_read && status != StatusCode::TOO_MANY_REQUESTS && !status.is_server_error() {
                    replay.lock().responses.insert(key, response.clone());
                }
                Ok(response)
            }
        }))
    }

    fn lock(&self) -> MutexGuard<'_, Recorded> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
