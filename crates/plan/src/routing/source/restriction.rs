//! Closes a route that relies on another controller to keep visitors out.

use kinds::names::ingress::{ACCESS, PUBLIC};
use kinds::resource::Meta;

use super::foreign;
use crate::model::finding::Scope;
use crate::routing::model::{Exposed, warning};

/// The key under which kflare's copy of a route notes that it has got a restriction while this process runs. No real annotation
/// can contain a space.
pub(in crate::routing) const ADDED: &str = "added restriction";

/// The annotations with which a route keeps visitors out, unless it says that anyone may enter.
pub(in crate::routing) fn keys(route: &Meta) -> Vec<&str> {
    if route.raw_annotation(PUBLIC) == Some("true") { Vec::new() } else { foreign::restrictions(route) }
}

/// Makes the paths of a restricted route return 503. Those that are live stay, unless the restriction was [`ADDED`].
pub(super) fn withhold(exposed: &mut Exposed, route: &Meta) {
    let Some(key) = keys(route).first().copied() else { return };
    let text = format!(
        "requests return 503, because kflare cannot enforce annotation {key}; set annotation {ACCESS} to the name of an \
         AccessApplication, or {PUBLIC} to \"true\" if anyone may reach the Service"
    );
    exposed.withheld.push((None, Some(warning(Scope::All, text))));
    exposed.has_added_restriction = route.annotations.contains_key(ADDED);
}
