//! Ingresses and IngressClasses as a source of routes.

mod builder;
mod class;
mod controller;
mod declared_paths;
mod objects;
mod paths;
mod published;
mod status;
mod unserved;

use kinds::Resource;
use kinds::names::ingress::{FINALIZER, LEGACY_CLASS};
use kinds::table::Scope;
use model::gitops;

pub use self::builder::expose;
pub use self::class::select;
pub(crate) use self::controller::{ClassName, Comparison, Controller, ControllerPath, HostRule, Outline};
pub(crate) use self::published::{PublishedClass, mistyped_request};
use super::interface::StatusForm;
use super::{RouteSource, annotations, foreign, misspelled};
use crate::types::{Role, Selection, Watched};

/// The kind Ingress.
pub const INGRESS: Watched = Watched {
    kind: "Ingress",
    plural: "Ingresses",
    api_version: "networking.k8s.io/v1",
    scope: Scope::Namespaced,
    role: Role::Route,
    is_optional: false,
    prune,
};

/// The kind IngressClass.
pub const INGRESS_CLASS: Watched = Watched {
    kind: "IngressClass",
    plural: "IngressClasses",
    api_version: INGRESS.api_version,
    scope: Scope::Cluster,
    role: Role::Class,
    is_optional: false,
    prune: class::prune,
};

pub const SOURCE: RouteSource = RouteSource {
    watched: &[INGRESS, INGRESS_CLASS],
    route: INGRESS,
    class: INGRESS_CLASS,
    unit: "IngressObject",
    finalizer: |_| FINALIZER,
    class_fields: "spec.ingressClassName and the IngressClass",
    class_flags: "--controller-class and --ingress-class",
    scheme: "http",
    correct: misspelled::correct,
    references: objects::references,
    select: |ingress, topology| {
        let own = || select(ingress, &topology.objects, &topology.settings);
        vec![PublishedClass::publishing(ingress, topology).map_or_else(own, PublishedClass::selection).into()]
    },
    tunnels: |topology, any_controller| {
        let settings = (!any_controller).then_some(&topology.settings);
        topology.all(INGRESS_CLASS).map(|one| class::select_class(one, settings)).collect()
    },
    inherit: |_, _| {},
    expose: |ingress, assignment, inputs| {
        // An Ingress that was deleted with kflare's finalizer is not published, even in its grace period.
        let is_released = matches!(assignment.selection, Selection::Foreign | Selection::ClassMissing);
        let published = if is_released { None } else { PublishedClass::of(ingress, inputs.topology) };
        let exposed = match published {
            Some(class) => builder::expose_published(ingress, class, inputs.around),
            None => expose(ingress, inputs.around),
        };
        exposed.protected(&ingress.metadata, class::requirement(ingress, published, inputs.topology), inputs)
    },
    is_published: |ingress, topology| PublishedClass::publishing(ingress, topology).is_some(),
    login_advice: unserved::login_advice,
    declared_paths: declared_paths::read,
    address: status::address,
    needs_share: true,
    explain_unserved: unserved::explain,
    status: StatusForm::Address(status::with_address),
};

/// Keeps only the annotations whose presence or value can change the rules, records or Events of an Ingress.
fn prune(ingress: &mut Resource) {
    let is_relevant =
        |key: &str| key == LEGACY_CLASS || annotations::is_relevant(key) || foreign::is_relevant(key);
    gitops::prune(&mut ingress.metadata, is_relevant);
}
