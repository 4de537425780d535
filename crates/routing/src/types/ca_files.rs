//! Holds the routes whose `kflare.dev/ca-pool` cloudflared may lack. One missing file makes it reject all rules of a tunnel.

use std::collections::BTreeMap;

use kinds::names::CA_POOL;
use model::trusted::TrustedNamespaces;

use super::exposure::{Exposed, HoldReason, RouteState};
use super::notice::Notice;

/// Why a file may not be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CaProblem {
    /// The ConfigMap or Secret with this description does not provide it.
    Missing(String),
    /// Its volume cannot be read, and neither a live rule nor a trusted namespace uses it.
    Unproven,
}

/// The problems of the files that a tunnel's routes and live rules name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CaFiles(pub(crate) BTreeMap<String, CaProblem>);

impl CaFiles {
    pub(crate) fn is_missing(&self, file: &str) -> bool {
        matches!(self.0.get(file), Some(CaProblem::Missing(_)))
    }

    /// Treats a file that a route may not use like any other invalid annotation.
    pub(crate) fn hold_if_refused(&self, route: &mut Exposed, trusted: &TrustedNamespaces) {
        let Some(file) = ca_file(route) else { return };
        let why = match self.0.get(file) {
            _ if route.standing != RouteState::Served => return,
            Some(CaProblem::Missing(source)) => format!("but {source} does not provide that file; correct the path, or add the key"),
            Some(CaProblem::Unproven) if trusted.is_tenant(&route.route.key.namespace) => {
                "but kflare cannot check that cloudflared has that file; correct the path, or ask an administrator to use it in a \
                 trusted namespace first"
                    .to_owned()
            }
            Some(CaProblem::Unproven) | None => return,
        };
        route.notices.push(Notice::Invalid(format!("annotation {CA_POOL} names {file:?}, {why}")));
        route.standing = RouteState::Held(HoldReason::BadAnnotation);
    }
}

/// The file that a route names.
pub(crate) fn ca_file(route: &Exposed) -> Option<&str> {
    route.options.as_ref()?.origin.ca_pool.as_deref()
}
