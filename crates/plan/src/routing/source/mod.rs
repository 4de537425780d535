//! Lists the sources of routes. The rest of `routing` reaches a source only through its [`RouteSource`].

pub mod ingress;
mod interface;

pub use self::interface::*;

/// All sources.
pub const SOURCES: &[&RouteSource] = &[&ingress::SOURCE];

/// The source that a rule or a change is attributed to if its owner is unknown.
pub(crate) const DEFAULT_SOURCE: &RouteSource = &ingress::SOURCE;

/// The flags that select the objects to serve.
#[derive(Clone, Debug)]
pub struct SourceSettings {
    /// The value of the legacy `kubernetes.io/ingress.class` annotation that selects this controller.
    pub ingress_class: String,
    /// The value of an IngressClass's `spec.controller` that selects this controller.
    pub controller_class: String,
}
