//! Gateway API as a source of routes.
//!
//! A *native* Gateway has a class of kflare, and each of its HTTPRoutes is served by itself. A *published* Gateway belongs to
//! another controller, and counts as one route with the hosts of all its HTTPRoutes.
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
mod declared_paths;
mod effect;
mod filter;
mod grant;
mod native;
pub mod objects;
pub(crate) mod opt_out;
pub mod preview;
mod publish;
pub(crate) mod publishers;
mod route_annotations;
pub(crate) mod route_filters;
mod rules;
mod status;
pub mod unserved;

use kinds::names::gateway::CONTROLLER;

pub use self::class::{adopt_retained, tunnel_manifest};
pub(crate) use self::class::{is_of_any_installation, restored_tunnel};
pub(crate) use self::effect::{Effect, effect, selects_namespaces};
use self::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE, REFERENCE_GRANT};
pub(crate) use self::publish::published_hosts;
pub(crate) use self::status::certificates;
use super::interface::StatusForm;
use super::{RouteSource, misspelled};

pub(crate) const ROUTES: RouteSource = RouteSource {
    watched: &[HTTP_ROUTE, REFERENCE_GRANT],
    route: HTTP_ROUTE,
    unit: "HTTPRouteObject",
    finalizer: |settings| settings.gateway_controller.as_deref().unwrap_or(CONTROLLER),
    class: GATEWAY_CLASS,
    class_fields: "spec.parentRefs, the Gateway's listeners and its GatewayClass",
    class_flags: "--gateway-controller-name",
    scheme: "",
    needs_share: false,
    explain_unserved: unserved::explain,
    is_published: |_, _| false,
    login_advice: unserved::login_advice,
    correct: misspelled::correct,
    references: native::references,
    select: native::select,
    tunnels: |_, _| Vec::new(),
    inherit: native::inherit,
    expose: native::expose,
    declared_paths: declared_paths::read,
    address: |_| None,
    status: StatusForm::Conditions(status::of_route),
};

pub(crate) const GATEWAYS: RouteSource = RouteSource {
    watched: &[GATEWAY],
    route: GATEWAY,
    unit: "GatewayObject",
    class_fields: "its publish-through annotation and the GatewayClass",
    references: publish::references,
    select: publish::select,
    login_advice: |_, _| None,
    expose: publish::expose,
    status: StatusForm::Conditions(status::of_gateway),
    ..ROUTES
};

/// A class declares no hosts, but has a status.
pub(crate) const CLASSES: RouteSource = RouteSource {
    watched: &[GATEWAY_CLASS],
    route: GATEWAY_CLASS,
    unit: "GatewayClassObject",
    correct: |_, _| {},
    login_advice: |_, _| None,
    select: |_, _| Vec::new(),
    tunnels: class::tunnels,
    status: StatusForm::Conditions(status::of_class),
    ..ROUTES
};
