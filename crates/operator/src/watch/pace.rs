//! Limits how many lists and watches begin at once. With `--watch-namespaces`, there is one of each for every kind in every
//! namespace, and the API server answers a burst of those with 429, also to the renewal of the Lease.

use std::sync::Arc;

use http::Request;
use kube::Client;
use kube::client::Body;
use tokio::sync::Semaphore;

use crate::Config;
use crate::limits::MAX_CONCURRENT_LISTS;

/// Returns the client for watches. A request keeps its turn until `client` returns, which for a watch is at its headers.
#[must_use]
pub(crate) fn paced(client: &Client, config: &Config) -> Client {
    if config.scope.namespaces.len() <= 1 && config.settings.secret_namespaces.len() <= 1 {
        return client.clone();
    }
    limited(client.clone())
}

fn limited(client: Client) -> Client {
    let (namespace, turns) =
        (client.default_namespace().to_owned(), Arc::new(Semaphore::new(MAX_CONCURRENT_LISTS)));
    let service = tower::service_fn(move |request: Request<Body>| {
        let (client, turns) = (client.clone(), Arc::clone(&turns));
        async move {
            let _turn = turns.acquire().await;
            client.send(request).await
        }
    });
    Client::new(service, namespace)
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;
    use std::time::Duration;

    use tokio::time::Instant;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn requests_beyond_the_limit_wait_for_their_turn() {
        let server = tower::service_fn(|_: Request<Body>| async {
            tokio::time::sleep(Duration::from_secs(1)).await;
            Ok::<_, Infallible>(http::Response::new(Body::empty()))
        });
        let (client, began) = (limited(Client::new(server, "default")), Instant::now());
        let requests = (0..3 * MAX_CONCURRENT_LISTS).map(|_| client.send(Request::new(Body::empty())));
        // The responses are kept, as those of watches are.
        let responses = futures::future::join_all(requests).await;
        assert!(responses.iter().all(Result::is_ok));
        assert_eq!(began.elapsed().as_secs(), 3);
    }
}
