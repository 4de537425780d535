//! Names the sources of routes for the modules that must not depend on one.

// Every source reads the annotations that Ingresses have.
pub(crate) use kinds::names::ingress as key;

pub const ANY_ROUTE: &str = "Ingress or HTTPRoute";

/// Names the kinds of route in a message.
pub const ANY_ROUTES: &str = "HTTPRoutes or Ingresses";

/// Names a class in a message that is about no particular object.
pub const CLASS: &str = "IngressClass or GatewayClass";

pub(crate) const CLASSES: &str = "IngressClasses or GatewayClasses";

/// The flags that select the objects to serve.
#[derive(Clone, Debug, Default)]
pub struct SourceSettings {
    /// The value of the legacy `kubernetes.io/ingress.class` annotation that selects this controller.
    pub ingress_class: String,
    /// The value of `--controller-class`. Test a class with [`Self::is_ingress_controller`].
    pub controller_class: String,
    /// The value of a GatewayClass's `spec.controllerName` that selects this controller. `None` turns Gateway API off.
    pub gateway_controller: Option<String>,
}

impl SourceSettings {
    /// Whether an IngressClass with this `spec.controller` selects this controller. `kflare.dev/ingress` counts only
    /// with the default controller class, so that a second installation does not also serve the first one's classes.
    #[must_use]
    pub fn is_ingress_controller(&self, controller: &str) -> bool {
        controller == self.controller_class
            || controller == key::CONTROLLER_ALIAS && self.controller_class == key::CONTROLLER
    }
}
