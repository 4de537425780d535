//! Clients and settings that the tests of several commands share.

use harness::world::World;
use kube::Client;
use kube::client::Body;
use serde_json::json;
use tower::{BoxError, ServiceExt};

/// Returns a client that gets 403 for these paths.
pub(crate) fn denying(world: &World, is_denied: fn(&str) -> bool) -> Client {
    let inner = world.ways().0;
    let service = tower::service_fn(move |request: http::Request<Body>| {
        let inner = inner.clone();
        async move {
            if !is_denied(request.uri().path()) {
                return inner.send(request).await.map_err(BoxError::from);
            }
            let status =
                json!({ "status": "Failure", "reason": "Forbidden", "code": 403, "message": "denied" });
            Ok(http::Response::builder().status(403).body(Body::from(status.to_string().into_bytes()))?)
        }
    });
    Client::new(service.boxed(), "default")
}

/// The configuration of an operator that watches the whole cluster.
pub(crate) fn unscoped() -> operator::Config {
    operator::Config::new(std::sync::Arc::new(operator::clock::now))
}
