//! Simulates Cloudflare's edge: responds to an HTTP request with the DNS record, tunnel, rule, ingress controller and
//! Service that would handle it.
//!
//! The status code is the one that Cloudflare or cloudflared would return. The request is never forwarded to a Service,
//! and no state is changed. Rules are matched by the model of cloudflared in the `kinds` crate.
//!
//! The simulation compares kflare's verdicts with these responses, so this module uses neither an engine nor `operator`.
//!
//! Each rule names its source. "Docs" is a page of developers.cloudflare.com, and "cloudflared" a file of that
//! repository. A rule without a source says so. `tests/sources` holds the edge to the facts of these sources.

mod access;
mod addresses;
mod balancer;
mod beside_api;
mod controller;
mod customer;
mod dns;
mod objects;
mod origin;
mod people;
mod plain_http;
mod product;
mod request;
mod response;
mod route;

#[cfg(test)]
mod tests;

use std::convert::Infallible;
use std::future::{Ready, ready};
use std::task::{Context, Poll};

use bytes::Bytes;
use http::{Request, Response};
use http_body_util::{BodyExt, Full};
use kinds::json::text;
use kinds::names::routing::TUNNEL_DOMAIN;
use sandbox::cloudflare::Cloudflare;
use sandbox::fault::ConnectionReset;
use sandbox::kubernetes::ApiServer;
use sandbox::serve::ResponseBody;
use tower::Service;

pub use self::access::Entry;
pub(crate) use self::access::covers;
pub use self::addresses::GivenAddress;
pub(crate) use self::balancer::Choice;
pub use self::beside_api::BesideApi;
pub(crate) use self::controller::Controller;
pub use self::controller::IngressPath;
pub(crate) use self::objects::{Copied, Objects};
pub use self::people::{Admission, Door};
pub use self::request::{BadRequest, EdgeRequest, host_of};
pub use self::route::{End, Route};

/// The simulated edge, as a tower service that `sandbox::serve` can bind to a port.
#[derive(Clone, Debug)]
pub struct Edge {
    kubernetes: ApiServer,
    cloudflare: Cloudflare,
}

impl Edge {
    /// Creates an edge that reads the current state of these APIs for each request.
    #[must_use]
    pub fn new(kubernetes: &ApiServer, cloudflare: &Cloudflare) -> Self {
        Self { kubernetes: kubernetes.clone(), cloudflare: cloudflare.clone() }
    }

    /// Returns who may enter at a URL, or `None` if even those who may get an error.
    #[must_use]
    pub fn visit(&self, host: &str, path: &str) -> Option<Entry> {
        let way = Route::walk(&self.kubernetes, &self.cloudflare, EdgeRequest::new(host, path));
        let is_served = match way.outcome() {
            End::Reached | End::Outside | End::Cloudflared | End::Elsewhere | End::Product(_) => true,
            // Only the proxy reaches a tunnel (docs, `cloudflare-tunnel/routing-to-tunnel/dns`).
            End::DnsOnly => {
                way.record.as_ref().is_some_and(|record| !text(record, "content").ends_with(TUNNEL_DOMAIN))
            }
            _ => false,
        };
        is_served.then(|| way.entry())
    }

    /// Builds the response. The request body is ignored, because it does not affect routing.
    fn answer<B>(&self, request: &Request<B>) -> Response<String> {
        let way = match EdgeRequest::read(request) {
            Ok(asked) => Route::walk(&self.kubernetes, &self.cloudflare, asked),
            Err(unasked) => Route::empty_route(End::Unasked(unasked)),
        };
        let mut response = response::response(&way, request::wants_json(request.headers()));
        plain_http::redirect(&self.cloudflare, &way, request, &mut response);
        response
    }
}

impl<B> Service<Request<B>> for Edge {
    type Response = Response<ResponseBody>;
    type Error = ConnectionReset;
    type Future = Ready<Result<Self::Response, Self::Error>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<B>) -> Self::Future {
        let whole = |text: String| {
            Full::new(Bytes::from(text)).map_err(|never: Infallible| match never {}).boxed_unsync()
        };
        ready(Ok(self.answer(&request).map(whole)))
    }
}
