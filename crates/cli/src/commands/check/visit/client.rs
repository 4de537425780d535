//! Sends a stranger's request: a `GET` without a query, cookie or token, of whose response only the head is used.

use std::error::Error;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use bytes::Bytes;
use http::header::USER_AGENT;
use http::{HeaderMap, Request};
use hyper_util::client::proxy::matcher::Matcher;
use kinds::names::edge::{EDGE_PATH, RAY_SUFFIX, SCHEME_HEADER};
use operator::Transport;
use operator::cloudflare::transport::{self, TransportBuildError};
use operator::telemetry::error_chain;
use rustls::{AlertDescription, CertificateError};
use tokio::sync::Mutex;
use tokio::time::Instant;
use tower::ServiceExt;
use url::Url;

use super::resolver::{self, Resolver, Unresolved};
use crate::cloudflare::calls::is_cloudflare;

/// Cloudflare's Browser Integrity Check blocks the default user agents of some libraries.
const AGENT: &str = concat!("kflare/", env!("CARGO_PKG_VERSION"));

/// The time between the starts of two requests, so that the visits do not look like an attack.
const PAUSE: Duration = Duration::from_millis(200);

/// The time for one request. cloudflared answers 502 once it has tried to connect for 30 seconds.
pub(super) const TIMEOUT: Duration = Duration::from_secs(40);

/// The head of a response.
pub(super) struct Head {
    pub(super) status: u16,
    pub(super) headers: HeaderMap,
    /// Whether it has the `cf-ray` of the edge that was asked.
    pub(super) is_from_edge: bool,
}

/// Why a request got no response.
#[derive(Debug)]
pub(super) enum Failure {
    Unresolved(Unresolved),
    HandshakeRefused,
    CertificateExpired,
    CertificateOfOtherHost,
    UnknownIssuer,
    /// Any other cause, in words.
    Unreachable(String),
}

/// Where the requests go.
enum Edge {
    Cloudflare {
        direct: reqwest::Client,
        /// For the hosts that `proxies` selects. The proxy resolves those, and the system resolves the proxy.
        proxied: reqwest::Client,
        proxies: Box<Matcher>,
    },
    /// The transport leads to the root of the server that has the API.
    Sandbox(Transport),
}

pub(in crate::commands::check) struct Client {
    edge: Edge,
    /// When the next request may start.
    next_start: Mutex<Option<Instant>>,
}

impl Client {
    /// Asks the real edge only if the API is the real one, so that a trial in the sandbox reaches no real host.
    pub(in crate::commands::check) fn for_api(url: &str) -> anyhow::Result<Self> {
        if !is_cloudflare(url) {
            let server = Url::parse(url).context("invalid --cloudflare-api-url")?.origin();
            return Ok(Self::of_sandbox(transport::https(&server.ascii_serialization())?));
        }
        // With the port 0, the client takes that of the URL.
        let socket = Arc::new(|address| SocketAddr::new(address, 0));
        let resolver = Resolver { transport: transport::https(resolver::URL)?, socket };
        Ok(Self::of_cloudflare(transport::client_builder, resolver, Matcher::from_env())?)
    }

    pub(in crate::commands::check) fn of_sandbox(transport: Transport) -> Self {
        Self { edge: Edge::Sandbox(transport), next_start: Mutex::default() }
    }

    pub(super) fn of_cloudflare(
        builder: impl Fn() -> Result<reqwest::ClientBuilder, TransportBuildError>,
        resolver: Resolver,
        proxies: Matcher,
    ) -> Result<Self, TransportBuildError> {
        // Each host is asked once or twice, and thousands of idle connections would use up the open files.
        let build = |builder: reqwest::ClientBuilder| {
            builder.pool_max_idle_per_host(0).build().map_err(TransportBuildError::Client)
        };
        let (direct, proxied) = (build(builder()?.no_proxy().dns_resolver(resolver))?, build(builder()?)?);
        let edge = Edge::Cloudflare { direct, proxied, proxies: Box::new(proxies) };
        Ok(Self { edge, next_start: Mutex::default() })
    }

    pub(in crate::commands::check) const fn is_for_sandbox(&self) -> bool {
        matches!(self.edge, Edge::Sandbox(_))
    }

    /// Requests a URL when its turn has come.
    pub(super) async fn get(&self, url: &Url) -> Result<Head, Failure> {
        let mut next_start = self.next_start.lock().await;
        if let Some(start) = *next_start {
            tokio::time::sleep_until(start).await;
        }
        *next_start = Some(Instant::now() + PAUSE);
        drop(next_start);
        let late = || Failure::Unreachable(format!("no answer within {} seconds", TIMEOUT.as_secs()));
        tokio::time::timeout(TIMEOUT, self.send(url)).await.map_err(|_| late())?
    }

    async fn send(&self, url: &Url) -> Result<Head, Failure> {
        let (status, headers) = match &self.edge {
            Edge::Cloudflare { direct, proxied, proxies } => {
                let has_proxy = url.as_str().parse().is_ok_and(|uri| proxies.intercept(&uri).is_some());
                let request = if has_proxy { proxied } else { direct }.get(url.clone());
                let sent = request.header(USER_AGENT, AGENT).send().await;
                let response = sent.map_err(|error| failure(&error))?;
                (response.status(), response.headers().clone())
            }
            Edge::Sandbox(transport) => {
                let path = format!("{EDGE_PATH}{}{}", url.host_str().unwrap_or_default(), url.path());
                let mut request = Request::get(path).header(USER_AGENT, AGENT);
                if url.scheme() == "http" {
                    request = request.header(SCHEME_HEADER, "http");
                }
                let request = request.body(Bytes::new());
                let sent = transport.clone().oneshot(request.map_err(|error| unreachable(&error))?).await;
                let (head, _) = sent.map_err(|error| unreachable(&error))?.into_parts();
                (head.status, head.headers)
            }
        };
        // A proxy for the real API answers with a real ray, which says nothing about the host.
        let is_from_edge = headers
            .get("cf-ray")
            .is_some_and(|ray| ray.as_bytes().ends_with(RAY_SUFFIX.as_bytes()) == self.is_for_sandbox());
        Ok(Head { status: status.as_u16(), headers, is_from_edge })
    }
}

fn unreachable(error: &(dyn Error + 'static)) -> Failure {
    Failure::Unreachable(error_chain::root(error))
}

/// Finds the resolver's or the TLS library's error among the causes.
fn failure(error: &(dyn Error + 'static)) -> Failure {
    let mut next = Some(error);
    while let Some(cause) = next {
        if let Some(unresolved) = cause.downcast_ref::<Unresolved>() {
            return Failure::Unresolved(unresolved.clone());
        }
        if let Some(failure) = cause.downcast_ref().and_then(tls_failure) {
            return failure;
        }
        // The source of an I/O error skips the error that it wraps.
        next = match cause.downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref) {
            Some(wrapped) => Some(wrapped),
            None => cause.source(),
        };
    }
    unreachable(error)
}

fn tls_failure(error: &rustls::Error) -> Option<Failure> {
    use CertificateError::{Expired, ExpiredContext, NotValidForName, NotValidForNameContext, UnknownIssuer};
    match error {
        rustls::Error::AlertReceived(
            AlertDescription::HandshakeFailure | AlertDescription::UnrecognisedName,
        ) => Some(Failure::HandshakeRefused),
        rustls::Error::InvalidCertificate(Expired | ExpiredContext { .. }) => {
            Some(Failure::CertificateExpired)
        }
        rustls::Error::InvalidCertificate(NotValidForName | NotValidForNameContext { .. }) => {
            Some(Failure::CertificateOfOtherHost)
        }
        rustls::Error::InvalidCertificate(UnknownIssuer) => Some(Failure::UnknownIssuer),
        _ => None,
    }
}
