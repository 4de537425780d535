//! Resolves hosts through Cloudflare's DNS over HTTPS. A company's own resolver often sends them past Cloudflare.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use bytes::Bytes;
use http::Request;
use http::header::ACCEPT;
use operator::Transport;
use operator::telemetry::error_chain;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use routing::publisher::is_public;
use serde::Deserialize;
use tower::ServiceExt;

/// The server that answers the queries.
pub(super) const URL: &str = "https://cloudflare-dns.com";

/// The response codes NOERROR and NXDOMAIN.
const ANSWERED: u16 = 0;
const NO_SUCH_NAME: u16 = 3;

/// Why a name gives no address to connect to.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Unresolved {
    #[error("the name has no address; check its record, and the name servers at the registrar")]
    NoAddress,
    /// Tenants choose names, so no request may go to this machine's own network.
    #[error("the name has only private addresses, so the request would not pass Cloudflare")]
    Private,
    #[error("Cloudflare's resolver gives no answer: {0}")]
    NoAnswer(String),
}

/// A response in the JSON format of 1.1.1.1.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Response {
    status: u16,
    #[serde(default)]
    answer: Vec<AnswerRecord>,
}

#[derive(Deserialize)]
struct AnswerRecord {
    data: String,
}

#[derive(Clone)]
pub(super) struct Resolver {
    /// Leads to [`URL`].
    pub(super) transport: Transport,
    /// Returns the socket to connect to for a public address. Tests replace it.
    pub(super) socket: Arc<dyn Fn(IpAddr) -> SocketAddr + Send + Sync>,
}

impl Resolver {
    async fn addresses(&self, name: &str) -> Result<Vec<IpAddr>, Unresolved> {
        let mut all = self.query(name, "A").await?;
        if all.is_empty() {
            all = self.query(name, "AAAA").await?;
        }
        usable(all)
    }

    async fn query(&self, name: &str, record_type: &str) -> Result<Vec<IpAddr>, Unresolved> {
        let failed =
            |error: &(dyn std::error::Error + 'static)| Unresolved::NoAnswer(error_chain::root(error));
        let request = Request::get(format!("/dns-query?name={name}&type={record_type}"))
            .header(ACCEPT, "application/dns-json")
            .body(Bytes::new())
            .map_err(|error| failed(&error))?;
        let response = self.transport.clone().oneshot(request).await.map_err(|error| failed(&error))?;
        match serde_json::from_slice(response.body()) {
            // The other records are the CNAMEs on the way.
            Ok(Response { status: ANSWERED | NO_SUCH_NAME, answer }) => {
                Ok(answer.iter().filter_map(|record| record.data.parse().ok()).collect())
            }
            Ok(Response { status, .. }) => Err(Unresolved::NoAnswer(format!("DNS response code {status}"))),
            Err(_) => {
                Err(Unresolved::NoAnswer(format!("HTTP {} without DNS data", response.status().as_u16())))
            }
        }
    }
}

/// Keeps the public addresses.
pub(super) fn usable(mut addresses: Vec<IpAddr>) -> Result<Vec<IpAddr>, Unresolved> {
    if addresses.is_empty() {
        return Err(Unresolved::NoAddress);
    }
    addresses.retain(|address| is_public(*address));
    if addresses.is_empty() { Err(Unresolved::Private) } else { Ok(addresses) }
}

impl Resolve for Resolver {
    fn resolve(&self, name: Name) -> Resolving {
        let resolver = self.clone();
        Box::pin(async move {
            let addresses = resolver.addresses(name.as_str()).await?;
            Ok(Box::new(addresses.into_iter().map(move |address| (resolver.socket)(address))) as Addrs)
        })
    }
}
