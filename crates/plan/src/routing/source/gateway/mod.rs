//! Gateway API as a source of routes.
//!
//! A *native* Gateway has a class of kflare, and each of its HTTPRoutes is an owner. A *published* Gateway belongs to
//! another controller, and is itself the owner of its routes' hosts.
//!
//! ```text
//! class    GatewayClass, Gateway -> the tunnel
//! attach   HTTPRoute + Gateway   -> listeners and hosts
//! rules    HTTPRoute + Services  -> paths and backends, and what cloudflared cannot do
//! native   all three             -> the exposures of a route
//! publish  Gateway + HTTPRoutes  -> the exposures of a published Gateway
//! access   Gateway + HTTPRoutes  -> the application of each published host
//! status   the results           -> conditions
//! effect   a watch event         -> what to reconcile
//! ```

mod access;
mod attach;
mod class;
mod conditions;
mod effect;
mod grant;
mod native;
pub mod preview;
mod publish;
mod rules;
mod status;

use kinds::Resource;
use kinds::names::gateway::CONTROLLER;
use kinds::table::Scope;
use serde_json::Value;

pub(crate) use self::class::restored_tunnel;
pub use self::class::tunnel_manifest;
pub(crate) use self::effect::{Effect, effect, selects_namespaces};
pub(crate) use self::status::certificates;
use super::{Role, RouteSource, StatusForm, Watched, annotations, misspelled};
use crate::model::gitops;

/// The kind HTTPRoute.
pub const HTTP_ROUTE: Watched = Watched {
    kind: "HTTPRoute",
    plural: "HTTPRoutes",
    api_version: "gateway.networking.k8s.io/v1",
    scope: Scope::Namespaced,
    role: Role::Owner,
    is_optional: true,
    prune,
};

/// The kind Gateway.
pub const GATEWAY: Watched =
    Watched { kind: "Gateway", plural: "Gateways", role: Role::Parent, ..HTTP_ROUTE };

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
    ..HTTP_ROUTE
};

pub(crate) const ROUTES: RouteSource = RouteSource {
    watched: &[HTTP_ROUTE, REFERENCE_GRANT],
    owner: HTTP_ROUTE,
    unit: "HTTPRouteObject",
    finalizer: |settings| settings.gateway_controller.as_deref().unwrap_or(CONTROLLER),
    class: GATEWAY_CLASS,
    class_fields: "spec.parentRefs, the Gateway's listeners and its GatewayClass",
    class_flags: "--gateway-controller-name",
    scheme: "",
    correct: misspelled::correct,
    references: native::references,
    select: native::select,
    tunnels: |_, _| Vec::new(),
    inherit: native::inherit,
    expose: native::expose,
    address: |_| None,
    status: StatusForm::Conditions(status::of_route),
};

pub(crate) const GATEWAYS: RouteSource = RouteSource {
    watched: &[GATEWAY],
    owner: GATEWAY,
    unit: "GatewayObject",
    class_fields: "its publish-through annotation and the GatewayClass",
    references: publish::references,
    select: publish::select,
    expose: publish::expose,
    status: StatusForm::Conditions(status::of_gateway),
    ..ROUTES
};

/// A class declares no hosts, but has a status.
pub(crate) const CLASSES: RouteSource = RouteSource {
    watched: &[GATEWAY_CLASS],
    owner: GATEWAY_CLASS,
    unit: "GatewayClassObject",
    correct: |_, _| {},
    select: |_, _| Vec::new(),
    tunnels: class::tunnels,
    status: StatusForm::Conditions(status::of_class),
    ..ROUTES
};

fn prune(object: &mut Resource) {
    gitops::prune(&mut object.metadata, annotations::is_relevant);
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// A string field, or its default in the CRD. Manifests in a preview have not been given their defaults.
fn text<'v>(object: &'v Value, field: &str, default: &'v str) -> &'v str {
    object[field].as_str().unwrap_or(default)
}
