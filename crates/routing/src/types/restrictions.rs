//! Defines what a route may have only if its tunnel's live rules have it already.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use model::RouteKey;

/// The parts of a route that would reach beyond its namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Restrictions {
    /// The targets of a tenant's ExternalName Services that no grant covers, by origin URL.
    pub(crate) ungranted: BTreeMap<String, Ungranted>,
    /// The hosts of other namespaces' load balancers that its wildcards or hostless rules would catch.
    pub(crate) shielded_hosts: BTreeSet<String>,
    /// Whether it is a tenant's. Its hostless rules then never keep such a host, because they did not hold it first.
    pub(crate) is_tenant: bool,
    /// The hosts whose live rules get no requests, because another namespace's record leads elsewhere, each with the Warning.
    pub idle_hosts: BTreeMap<String, String>,
}

/// An ExternalName Service whose namespace has no grant for its target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ungranted {
    /// The Service.
    pub service: Key,
    /// Its `externalName`.
    pub target: String,
    /// Whether the live rules that lead there are another namespace's.
    pub(crate) is_foreign: bool,
}

impl std::fmt::Display for Ungranted {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { service, target, .. } = self;
        write!(
            f,
            "Service {service} is of type ExternalName, and the tenant namespace {} has no grant for {target}; use a Service \
             with Pods, or ask an administrator to grant the namespace this hostname in spec.networkGrants of the CloudflareAccount",
            service.namespace
        )
    }
}

/// An Ingress that keeps paths on another namespace's host only because they are live.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unshared {
    /// The route that holds the host.
    pub holder: RouteKey,
    /// The host.
    pub host: String,
    /// The Ingress.
    pub guest: RouteKey,
}
