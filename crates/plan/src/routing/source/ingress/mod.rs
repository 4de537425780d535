//! Ingresses and IngressClasses as a source of routes.

mod annotations;
mod builder;
mod class;
mod foreign;
pub mod migration;
mod objects;
mod paths;
mod protection;
mod status;

use kinds::names::ingress::FINALIZER;
use kinds::table::Scope;

use super::{Role, RouteSource, Watched};

/// The kind Ingress.
pub const INGRESS: Watched = Watched {
    kind: "Ingress",
    plural: "Ingresses",
    api_version: "networking.k8s.io/v1",
    scope: Scope::Namespaced,
    role: Role::Owner,
    prune: annotations::prune,
};

/// The kind IngressClass.
pub const INGRESS_CLASS: Watched = Watched {
    kind: "IngressClass",
    plural: "IngressClasses",
    api_version: INGRESS.api_version,
    scope: Scope::Cluster,
    role: Role::Class,
    prune: class::prune,
};

pub(crate) const SOURCE: RouteSource = RouteSource {
    watched: &[INGRESS, INGRESS_CLASS],
    owner: INGRESS,
    class: INGRESS_CLASS,
    unit: "IngressObject",
    finalizer: FINALIZER,
    class_fields: "spec.ingressClassName and the IngressClass",
    class_flags: "--controller-class and --ingress-class",
    correct: protection::correct,
    references: objects::references,
    select: class::select,
    select_class: class::select_class,
    expose: builder::expose,
    address: status::address,
    status: status::with_address,
};
