//! Serves the operator's HTTP endpoints: `/healthz`, `/readyz` and `/metrics`.
//!
//! The handlers only read in-process state. For `--metrics-secure`, [`serve_https`] adds TLS, and [`authorized`] has the
//! Kubernetes API server check each client's token.

mod access;
mod certificate;
mod https;

use std::net::{Ipv6Addr, SocketAddr};
use std::sync::{Arc, OnceLock};

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use axum::routing::get;
use prometheus_client::encoding::prometheus_text::CONTENT_TYPE as METRICS_TYPE;
use tokio::net::TcpListener;

pub use self::access::authorized;
pub use self::certificate::{Certificate, CertificateError};
pub use self::https::serve_https;
use crate::state::Shared;

/// The path of the metrics, which is also the non-resource URL that RBAC rules name.
const METRICS_PATH: &str = "/metrics";

/// The address that turns an endpoint off.
const OFF: &str = "0";

/// An error while opening the listener for an endpoint.
#[derive(Debug, thiserror::Error)]
pub enum ListenError {
    /// The address cannot be parsed.
    #[error("{0:?} is not a valid address: use :8080 or 127.0.0.1:8080, or 0 to disable the endpoint")]
    Address(String),
    /// The port is in use, or the process may not bind it.
    #[error("cannot listen on {address}")]
    Bind {
        /// The address that could not be bound.
        address: SocketAddr,
        /// The operating system's error.
        source: std::io::Error,
    },
}

/// Binds the address given in a flag. Returns `None` for `0`, which disables the endpoint.
pub async fn listen(address: &str) -> Result<Option<TcpListener>, ListenError> {
    if address == OFF {
        return Ok(None);
    }
    let wrong = || ListenError::Address(address.to_owned());
    let address = match address.strip_prefix(':') {
        // `:PORT` is Go's notation for all addresses, which is `[::]` on a dual-stack host.
        Some(port) => SocketAddr::from((Ipv6Addr::UNSPECIFIED, port.parse().map_err(|_| wrong())?)),
        None => address.parse().map_err(|_| wrong())?,
    };
    match TcpListener::bind(address).await {
        Ok(listener) => Ok(Some(listener)),
        // Fall back to IPv4 on a host without IPv6.
        Err(_) if address.ip() == Ipv6Addr::UNSPECIFIED => {
            let address = SocketAddr::from(([0, 0, 0, 0], address.port()));
            let listener = TcpListener::bind(address).await;
            listener.map(Some).map_err(|source| ListenError::Bind { address, source })
        }
        Err(source) => Err(ListenError::Bind { address, source }),
    }
}

/// Returns the router for `/healthz` and `/readyz`. Neither waits for the state's lock. Serve it on a thread that runs no
/// task that does.
/// Until the operator has started, it is alive but not ready.
pub fn probes(shared: Arc<OnceLock<Arc<Shared>>>) -> Router {
    Router::new().route("/healthz", get(alive)).route("/readyz", get(ready)).with_state(shared)
}

async fn alive(State(started): State<Arc<OnceLock<Arc<Shared>>>>) -> (StatusCode, &'static str) {
    let Some(shared) = started.get() else { return (StatusCode::OK, "ok") };
    let problem = if shared.watchdog().is_stuck() {
        "reconciling has stopped: one task has blocked all others for minutes, which is a bug"
    } else if !shared.is_alive() {
        "reconciling has stopped: the leader election Lease was lost, or this is a bug"
    } else {
        return (StatusCode::OK, "ok");
    };
    (StatusCode::INTERNAL_SERVER_ERROR, problem)
}

async fn ready(State(started): State<Arc<OnceLock<Arc<Shared>>>>) -> (StatusCode, &'static str) {
    let Some(shared) = started.get() else {
        return (StatusCode::SERVICE_UNAVAILABLE, "the preflight checks have not passed; the log says why");
    };
    // A replica that is waiting for the Lease also counts as ready. Otherwise a rolling update would never finish.
    if shared.is_ready() {
        (StatusCode::OK, "ok")
    } else {
        (StatusCode::SERVICE_UNAVAILABLE, "some kinds have not been listed yet")
    }
}

/// Returns the router for `/metrics`.
pub fn metrics(shared: Arc<Shared>) -> Router {
    let text = |State(shared): State<Arc<Shared>>| async move {
        ([(CONTENT_TYPE, METRICS_TYPE)], shared.measured())
    };
    Router::new().route(METRICS_PATH, get(text)).with_state(shared)
}

/// Serves `router` until the `end` future completes.
///
/// # Errors
/// The I/O error if accepting connections fails permanently.
pub async fn serve(
    listener: TcpListener,
    router: Router,
    end: impl Future<Output = ()> + Send + 'static,
) -> std::io::Result<()> {
    axum::serve(listener, router).with_graceful_shutdown(end).await
}

#[cfg(test)]
mod tests;
