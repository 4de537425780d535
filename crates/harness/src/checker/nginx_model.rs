//! A reference model of what kflare does with the annotations of ingress-nginx that the generator draws, written from the
//! manual.

use std::collections::BTreeSet;

use serde_json::Value;

use super::access::{CLOSED, PUBLIC};
use super::ingress_model::{declaring, hosts};
use super::object::annotation;
use crate::checker::history::History;

fn value<'i>(ingress: &'i Value, name: &str) -> &'i str {
    annotation(ingress, &format!("nginx.ingress.kubernetes.io/{name}"))
}

/// Whether an Ingress asks for a share of the requests of another. It gets no rule for a host that a regular route serves.
pub(super) fn is_canary(ingress: &Value) -> bool {
    value(ingress, "canary") == "true"
}

fn restricts_access(ingress: &Value) -> bool {
    !value(ingress, "auth-type").is_empty()
        || !value(ingress, "whitelist-source-range").is_empty()
        || value(ingress, "server-snippet").contains("deny")
}

/// What may stand before a host of an Ingress that relies on ingress-nginx to keep visitors out, or `None` for any other.
/// It is closed, unless the tunnel already served the path. That depends on timing once another manifest has had the host.
pub(super) fn logins(facts: &History, ingress: &Value, host: &str) -> Option<BTreeSet<String>> {
    if !restricts_access(ingress) {
        return None;
    }
    let mut manifests = declaring(facts).flat_map(|life| &life.versions).map(|version| &*version.object);
    let mut logins = BTreeSet::from([CLOSED.to_owned()]);
    if manifests.any(|manifest| !restricts_access(manifest) && hosts(manifest).contains(host)) {
        logins.insert(PUBLIC.to_owned());
    }
    Some(logins)
}
