//! Defines the watched kinds of Gateway API, and reads their fields.

use kinds::Resource;
use kinds::hooks::external_dns::PREFIXES;
use kinds::names::routing::GATEWAY_KIND;
use kinds::table::Scope;
use model::{gitops, selector};
use serde_json::Value;

use crate::source::{annotations, foreign};
use crate::types::{Role, Watched};

/// The kind HTTPRoute.
pub const HTTP_ROUTE: Watched = Watched {
    kind: "HTTPRoute",
    plural: "HTTPRoutes",
    api_version: "gateway.networking.k8s.io/v1",
    scope: Scope::Namespaced,
    role: Role::Route,
    is_optional: true,
    // A published Gateway may select its routes by any label or annotation.
    prune: |route| selector::prune(&mut route.metadata, |key| is_relevant(key) || foreign::is_relevant(key)),
};

/// A route that kflare does not serve. A DNSPublisher can publish its hosts.
pub const GRPC_ROUTE: Watched = Watched { kind: "GRPCRoute", plural: "GRPCRoutes", ..HTTP_ROUTE };

/// The kind Gateway.
pub const GATEWAY: Watched = Watched {
    kind: GATEWAY_KIND,
    plural: "Gateways",
    role: Role::Parent,
    prune: prune_gateway,
    ..HTTP_ROUTE
};

/// The end of the kinds ListenerSet and XListenerSet, which are not watched.
pub(crate) const LISTENER_SET: &str = "ListenerSet";

/// The kind GatewayClass.
pub const GATEWAY_CLASS: Watched = Watched {
    kind: "GatewayClass",
    plural: "GatewayClasses",
    scope: Scope::Cluster,
    role: Role::Class,
    prune: |class| annotations::keep_protective("GatewayClass", &mut class.metadata),
    ..HTTP_ROUTE
};

/// The kind ReferenceGrant, in the version that every release of Gateway API v1 serves.
pub const REFERENCE_GRANT: Watched = Watched {
    kind: "ReferenceGrant",
    plural: "ReferenceGrants",
    api_version: "gateway.networking.k8s.io/v1beta1",
    role: Role::Class,
    prune,
    ..GATEWAY
};

/// Also keeps what a DNSPublisher reads of a Gateway: its labels and its target.
fn prune_gateway(gateway: &mut Resource) {
    let labels = std::mem::take(&mut gateway.metadata.labels);
    let is_target = |key: &str| PREFIXES.iter().any(|prefix| key.strip_prefix(prefix) == Some("target"));
    gitops::prune(&mut gateway.metadata, |key| is_relevant(key) || is_target(key));
    gateway.metadata.labels = labels;
}

fn prune(object: &mut Resource) {
    gitops::prune(&mut object.metadata, is_relevant);
}

fn is_relevant(key: &str) -> bool {
    annotations::is_relevant(key) || super::opt_out::is_relevant(key)
}

/// A string field, or its default in the CRD. Manifests in a preview have not been given their defaults.
pub(super) fn text<'v>(object: &'v Value, field: &str, default: &'v str) -> &'v str {
    object[field].as_str().unwrap_or(default)
}
