//! The kinds of object that a DNSPublisher can take hosts from.

use crate::source::gateway::objects::{GATEWAY, GRPC_ROUTE, HTTP_ROUTE};
use crate::source::ingress::INGRESS;
use crate::types::{SERVICE, Watched};

pub(super) const DNS_ENDPOINT: Watched = Watched {
    kind: "DNSEndpoint",
    plural: "DNSEndpoints",
    api_version: "externaldns.k8s.io/v1alpha1",
    ..HTTP_ROUTE
};

/// A kind whose objects have hosts or addresses.
pub struct SourceKind {
    /// How it is watched.
    pub watched: Watched,
    /// Its field in a DNSPublisher's `sources`.
    pub sources_field: Option<&'static str>,
    /// Its field in a DNSRecord's `contentFrom`.
    pub reference_field: Option<&'static str>,
}

/// All such kinds.
pub const KINDS: [SourceKind; 6] = [
    SourceKind { watched: HTTP_ROUTE, sources_field: Some("httpRoutes"), reference_field: None },
    SourceKind { watched: GRPC_ROUTE, sources_field: Some("grpcRoutes"), reference_field: None },
    SourceKind { watched: INGRESS, sources_field: Some("ingresses"), reference_field: Some("ingressRef") },
    SourceKind { watched: SERVICE, sources_field: Some("services"), reference_field: Some("serviceRef") },
    SourceKind { watched: DNS_ENDPOINT, sources_field: Some("dnsEndpoints"), reference_field: None },
    SourceKind { watched: GATEWAY, sources_field: None, reference_field: Some("gatewayRef") },
];

/// The field of a DNSPublisher's `sources` that names ConfigMaps.
pub(super) const CONFIG_MAPS: &str = "configMaps";

/// Returns the kind with this name, if it can be a source.
#[must_use]
pub fn kind(name: &str) -> Option<Watched> {
    KINDS.iter().map(|kind| kind.watched).find(|watched| watched.kind == name)
}
