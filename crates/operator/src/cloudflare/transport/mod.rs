//! The HTTP transport to Cloudflare. It is a tower service, so that an in-process sandbox can replace the real HTTPS
//! client.
//!
//! The transport adds no credentials, never retries, and follows no redirects.

mod connect;
mod family;

use std::time::Duration;

use bytes::{Bytes, BytesMut};
use cf_api::error::TransportFailure;
use http::{Request, Response, Uri};
use http_body::Body;
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use tower::util::BoxCloneSyncService;
use tower::{BoxError, Service, ServiceExt};

use self::family::OneFamily;
use crate::limits::BODY_MAX;

/// Sends one request, whose URI is relative to the API's base URL, and returns the complete response.
pub type Transport = BoxCloneSyncService<Request<Bytes>, Response<Bytes>, TransportError>;

/// The default base URL of the Cloudflare API.
pub const BASE_URL: &str = "https://api.cloudflare.com/client/v4";

/// The timeout for receiving the response headers.
const RESPONSE_HEADERS_TIMEOUT: Duration = Duration::from_secs(60);
/// The timeout for the whole request, including the response body.
const EXCHANGE: Duration = Duration::from_secs(120);
/// The idle time after which an HTTP/2 connection is pinged. `PING_TIMEOUT` is the timeout for the reply.
const PING_AFTER: Duration = Duration::from_secs(30);
const PING_TIMEOUT: Duration = Duration::from_secs(15);

const _: () =
    assert!(connect::DIAL.as_secs() + connect::HANDSHAKE.as_secs() < RESPONSE_HEADERS_TIMEOUT.as_secs());
const _: () = assert!(PING_AFTER.as_secs() + PING_TIMEOUT.as_secs() < RESPONSE_HEADERS_TIMEOUT.as_secs());
const _: () = assert!(RESPONSE_HEADERS_TIMEOUT.as_secs() < EXCHANGE.as_secs());

/// A request that got no complete response.
#[derive(Debug, thiserror::Error)]
#[error("{cause}")]
pub struct TransportError {
    /// The kind of failure, which indicates whether the request may have taken effect.
    pub cause: TransportFailure,
    /// The HTTP library's error, if any.
    pub source: Option<BoxError>,
}

impl TransportError {
    /// Creates an error without a source.
    #[must_use]
    pub const fn new(cause: TransportFailure) -> Self {
        Self { cause, source: None }
    }
}

/// An error while building a transport.
#[derive(Debug, thiserror::Error)]
pub enum TransportBuildError {
    /// The base URL is not an absolute HTTP URL without a query.
    #[error("the base URL {0:?} is not an absolute http or https URL without a query")]
    BaseUrl(String),
    /// The trust store is empty, as in a container image without a CA bundle.
    #[error(
        "found no trusted CA certificates to verify the Cloudflare API: install the ca-certificates package, or set \
         SSL_CERT_FILE to a PEM bundle or SSL_CERT_DIR to directories of PEM files; if either variable is set, \
         kflare reads only the paths that they name"
    )]
    NoRoots,
    /// TLS cannot be set up for another reason.
    #[error("cannot set up TLS")]
    Tls(#[source] rustls::Error),
    /// The HTTP client cannot be built.
    #[error("cannot set up the HTTP client")]
    Client(#[source] reqwest::Error),
}

/// Builds the production transport. The caller must have installed a process-wide rustls crypto provider.
pub fn https(base_url: &str) -> Result<Transport, TransportBuildError> {
    build(base_url, |client| client)
}

fn build(
    base_url: &str,
    configure: impl FnOnce(reqwest::ClientBuilder) -> reqwest::ClientBuilder,
) -> Result<Transport, TransportBuildError> {
    let base = base_url.trim_end_matches('/').to_owned();
    let parsed: Result<Uri, _> = base.parse();
    let fits = |uri: &Uri| matches!(uri.scheme_str(), Some("http" | "https")) && uri.query().is_none();
    if !parsed.as_ref().is_ok_and(fits) {
        return Err(TransportBuildError::BaseUrl(base_url.to_owned()));
    }
    let client = configure(client_builder()?).build().map_err(TransportBuildError::Client)?;
    Ok(over(client, base))
}

/// Configures an HTTP client with the platform's trust store and the connection timeouts. It follows no redirects.
pub fn client_builder() -> Result<reqwest::ClientBuilder, TransportBuildError> {
    let tls = connect::tls().map_err(|error| match error {
        // The platform verifier has no error variant for an empty trust store.
        rustls::Error::General(text) if text.starts_with("No CA certificates") => {
            TransportBuildError::NoRoots
        }
        other => TransportBuildError::Tls(other),
    })?;
    Ok(bounded(tls))
}

/// Builds a transport that sends every request to one URL, which may have a query. It connects with the address family of
/// a record type, because the server tells the address from which it is asked.
pub fn fixed(url: &Uri, record_type: &str) -> Result<Transport, TransportBuildError> {
    let (scheme, authority) =
        (url.scheme_str().unwrap_or_default(), url.authority().map_or("", |it| it.as_str()));
    let path = url.path_and_query().cloned().map(Uri::from).unwrap_or_default();
    let to_path = move |mut request: Request<Bytes>| {
        request.uri_mut().clone_from(&path);
        request
    };
    let resolver = OneFamily { is_ipv6: record_type == "AAAA" };
    let transport = build(&format!("{scheme}://{authority}"), |client| client.dns_resolver(resolver))?;
    Ok(BoxCloneSyncService::new(transport.map_request(to_path)))
}

fn over(client: reqwest::Client, base: String) -> Transport {
    BoxCloneSyncService::new(tower::service_fn(move |request| {
        exchange(client.clone(), base.clone(), request)
    }))
}

/// Configures the HTTP client's connection timeouts and keep-alive; [`exchange`] applies the request timeouts. The
/// client honours the standard proxy variables by default.
fn bounded(tls: rustls::ClientConfig) -> reqwest::ClientBuilder {
    reqwest::Client::builder()
        .tls_backend_preconfigured(tls)
        .connector_layer(connect::Bounds)
        .http2_keep_alive_interval(PING_AFTER)
        .http2_keep_alive_timeout(PING_TIMEOUT)
        .http2_keep_alive_while_idle(true)
        .redirect(reqwest::redirect::Policy::none())
        .retry(reqwest::retry::never())
}

/// Builds a transport that calls an in-process service, with `base_path` prepended to every path.
pub fn in_process<S, B>(service: S, base_path: &'static str) -> Transport
where
    S: Service<Request<Full<Bytes>>, Response = Response<B>> + Clone + Send + Sync + 'static,
    S::Error: Into<BoxError>,
    S::Future: Send,
    B: Body + Send,
    B::Data: Send,
    B::Error: Into<BoxError>,
{
    let reset = |source: BoxError| TransportError { cause: TransportFailure::Reset, source: Some(source) };
    let answer = move |request: Request<Bytes>| {
        let service = service.clone();
        async move {
            let request = below(base_path, request)?.map(Full::new);
            let response = service.oneshot(request).await.map_err(|error| reset(error.into()))?;
            let (head, body) = response.into_parts();
            let body = Limited::new(body, BODY_MAX).collect().await.map_err(|source| {
                let is_too_large = source.is::<LengthLimitError>();
                let cause =
                    if is_too_large { TransportFailure::BodyTooLarge } else { TransportFailure::Reset };
                TransportError { cause, source: Some(source) }
            })?;
            Ok(Response::from_parts(head, body.to_bytes()))
        }
    };
    BoxCloneSyncService::new(tower::service_fn(answer))
}

fn below(base: &str, request: Request<Bytes>) -> Result<Request<Bytes>, TransportError> {
    let (mut head, body) = request.into_parts();
    let uri = format!("{base}{}", head.uri);
    head.uri = uri.parse().map_err(|error: http::uri::InvalidUri| TransportError {
        cause: TransportFailure::Malformed,
        source: Some(error.into()),
    })?;
    Ok(Request::from_parts(head, body))
}

async fn exchange(
    client: reqwest::Client,
    base: String,
    request: Request<Bytes>,
) -> Result<Response<Bytes>, TransportError> {
    let request = below(&base, request)?;
    let request = reqwest::Request::try_from(request).map_err(failed)?;
    let whole = async {
        let head = tokio::time::timeout(RESPONSE_HEADERS_TIMEOUT, client.execute(request)).await;
        let mut response =
            head.map_err(|_| TransportError::new(TransportFailure::Timeout))?.map_err(failed)?;
        let mut body = BytesMut::new();
        while let Some(chunk) = response.chunk().await.map_err(failed)? {
            if body.len() + chunk.len() > BODY_MAX {
                return Err(TransportError::new(TransportFailure::BodyTooLarge));
            }
            body.extend_from_slice(&chunk);
        }
        let mut answer = Response::new(body.freeze());
        *answer.status_mut() = response.status();
        *answer.headers_mut() = std::mem::take(response.headers_mut());
        Ok(answer)
    };
    let in_time = tokio::time::timeout(EXCHANGE, whole).await;
    in_time.map_err(|_| TransportError::new(TransportFailure::Timeout))?
}

fn failed(error: reqwest::Error) -> TransportError {
    let cause = if error.is_connect() {
        TransportFailure::Connect
    } else if error.is_builder() {
        TransportFailure::Malformed
    } else if error.is_timeout() {
        TransportFailure::Timeout
    } else {
        TransportFailure::Reset
    };
    // Strip the URL, which contains account identifiers. The route is logged separately.
    TransportError { cause, source: Some(error.without_url().into()) }
}

#[cfg(test)]
mod tests;
