//! Serves the simulated edge on the port of the simulated Cloudflare API, so that a command which knows only that URL finds it.

use std::error::Error;
use std::pin::Pin;
use std::task::{Context, Poll};

use bytes::Bytes;
use http::header::HOST;
use http::{HeaderValue, Method, Request, Response};
use http_body::Body;
use kinds::names::edge::EDGE_PATH;
use sandbox::cloudflare::Cloudflare;
use sandbox::fault::ConnectionReset;
use sandbox::kubernetes::ApiServer;
use sandbox::serve::ResponseBody;
use tower::Service;

use super::Edge;

/// Passes `GET /_sandbox/edge/HOST/PATH` to the edge, and every other request to the API.
#[derive(Clone, Debug)]
pub struct BesideApi(Edge);

impl BesideApi {
    /// Serves this Cloudflare, whose tunnels lead to the Services of this cluster.
    #[must_use]
    pub fn new(kubernetes: &ApiServer, cloudflare: &Cloudflare) -> Self {
        Self(Edge::new(kubernetes, cloudflare))
    }
}

/// Returns the request as a visitor would send it, if it is one for the edge.
fn for_edge<B>(request: &Request<B>) -> Option<Request<()>> {
    if request.method() != Method::GET {
        return None;
    }
    let rest = request.uri().path_and_query()?.as_str().strip_prefix(EDGE_PATH)?;
    let (host, path) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let mut visit = Request::new(());
    *visit.uri_mut() = format!("/{}", path.strip_prefix('/').unwrap_or(path)).parse().ok()?;
    visit.headers_mut().clone_from(request.headers());
    visit.headers_mut().insert(HOST, HeaderValue::from_str(host).ok()?);
    Some(visit)
}

impl<B> Service<Request<B>> for BesideApi
where
    B: Body<Data = Bytes> + Send + 'static,
    B::Error: Into<Box<dyn Error + Send + Sync>>,
{
    type Response = Response<ResponseBody>;
    type Error = ConnectionReset;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Self::Error>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<B>) -> Self::Future {
        match for_edge(&request) {
            Some(visit) => Box::pin(self.0.call(visit)),
            None => self.0.cloudflare.service().call(request),
        }
    }
}
