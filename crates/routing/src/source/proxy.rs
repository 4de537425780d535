//! Connects the hosts of a published Gateway or IngressClass to the proxy of its controller.

use std::sync::Arc;

use kinds::Key;

use crate::types::{BackendPort, ExposureContext, Origin, OriginSettings, Resolved, Unavailable, resolve};

/// Replaces the `*` of a host in the TLS server name. `matchSNItoHost` would reuse one host's connection for others.
const WILDCARD_LABEL: &str = "wildcard";

/// Finds the port of a proxy's Service by its number, or else by its name.
pub(super) fn origin(
    service: &Key,
    (number, name): (i64, &str),
    around: &ExposureContext<'_>,
) -> Result<Origin, String> {
    let find = |name: &str| {
        let port = BackendPort { name: name.to_owned(), number };
        resolve(service.clone(), &port, around.services, around.cluster_domain, around.may_reach)
    };
    let found = match find("") {
        Resolved::Unavailable(Unavailable::NoPort { .. }) => find(name),
        found => found,
    };
    match found {
        Resolved::Reached(origin) => Ok(origin),
        Resolved::Unavailable(why) => Err(why.to_string()),
        Resolved::Unknown(why) => Err(why),
    }
}

/// Returns the settings with which a host reaches the proxy at `url`. A proxy chooses its certificate by the server name.
pub(super) fn settings_for(host: &str, url: &str, mut settings: Arc<OriginSettings>) -> Arc<OriginSettings> {
    if url.starts_with("https:") && settings.origin_server_name.is_none() {
        Arc::make_mut(&mut settings).origin_server_name = Some(host.replace('*', WILDCARD_LABEL));
    }
    settings
}
