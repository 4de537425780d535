//! Determines from its class whether kflare serves an Ingress, and through which tunnel.
//!
//! If an IngressClass cannot be read, its Ingresses are neither selected nor released.

use std::collections::BTreeMap;

use kinds::Key;
use kinds::names::{self, ingress as key};

use super::objects::{Ingress, IngressClass};
use crate::model::snapshot::Lookup;

/// IngressClasses by name.
pub type Classes = BTreeMap<String, Lookup<IngressClass>>;

/// The class names configured by command-line flags.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClassNames<'a> {
    /// The value that the legacy `kubernetes.io/ingress.class` annotation must have.
    pub ingress_class: &'a str,
    /// The value that `spec.controller` of an IngressClass must have.
    pub controller_class: &'a str,
}

/// Whether kflare serves an Ingress, and through which tunnel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    /// It is served through the default tunnel.
    Flags,
    /// It is served through the tunnel of this Tunnel resource.
    Tunnel(Key),
    /// It is not served by kflare. If it was before, its rules and records are removed.
    Foreign,
    /// The `spec.parameters` of its IngressClass are not a valid reference to a Tunnel.
    NoTunnel(String),
    /// Its IngressClass could not be read.
    Unknown(String),
}

/// Selects an Ingress by the legacy class annotation or, if that does not match, by its IngressClass.
#[must_use]
pub fn select(ingress: &Ingress, classes: &Classes, flags: ClassNames<'_>) -> Selection {
    if ingress.metadata.annotation(key::LEGACY_CLASS) == Some(flags.ingress_class) {
        return Selection::Flags;
    }
    let Some(name) = &ingress.spec.ingress_class_name else { return Selection::Foreign };
    let class = match classes.get(name) {
        Some(Lookup::Found(class)) => class,
        Some(Lookup::Missing) => return Selection::Foreign,
        Some(Lookup::Unknown(why)) => return Selection::Unknown(format!("IngressClass {name}: {why}")),
        Some(Lookup::Unread) | None => {
            return Selection::Unknown(format!("IngressClass {name} has not been read yet"));
        }
    };
    of_class(name, class, flags.controller_class)
}

/// Returns the selection for all Ingresses of an IngressClass.
#[must_use]
pub fn of_class(name: &str, class: &IngressClass, controller_class: &str) -> Selection {
    if class.spec.controller != controller_class {
        return Selection::Foreign;
    }
    match &class.spec.parameters {
        // Parameters of other API groups are ignored, as they are by STRRL's ingress controller.
        Some(parameters) if parameters.api_group == names::GROUP => {
            if parameters.kind == key::PARAMETERS_KIND
                && !parameters.name.is_empty()
                && !parameters.namespace.is_empty()
            {
                Selection::Tunnel(Key::new(parameters.namespace.clone(), parameters.name.clone()))
            } else {
                Selection::NoTunnel(format!(
                    "spec.parameters of IngressClass {name} must have kind Tunnel, a name and a namespace"
                ))
            }
        }
        _ => Selection::Flags,
    }
}
