//! Reads whether a route of a published Gateway asks to stay out of DNS.

use kinds::Resource;
use kinds::hooks::external_dns::PREFIXES;
use kinds::names::routing::DISABLE_DNS_MANAGEMENT;

use crate::types::OptOut;
use crate::types::sources::key::forms;

/// Whether a key may belong to an [`OptOut::Foreign`].
pub(crate) fn is_relevant(key: &str) -> bool {
    matches!(name(key), Some("controller" | "exclude" | "gateway-hostname-source"))
}

fn name(key: &str) -> Option<&str> {
    PREFIXES.iter().find_map(|prefix| key.strip_prefix(prefix))
}

/// Returns how a route opts out, and with which annotation. A mistyped value of kflare's removes no record, and adds none.
pub(super) fn of(route: &Resource) -> Option<(OptOut, &str)> {
    let own = forms(&route.metadata, DISABLE_DNS_MANAGEMENT).find(|(_, value)| *value != "false");
    let own = own.map(|(key, value)| (if value == "true" { OptOut::Own } else { OptOut::Foreign }, key));
    let is_foreign = |(key, value): &(&String, &String)| match name(key) {
        Some("controller") => *value != "dns-controller",
        Some("exclude") => *value != "false",
        Some("gateway-hostname-source") => *value == "annotation-only",
        _ => false,
    };
    let says_no = forms(&route.metadata, DISABLE_DNS_MANAGEMENT).next().is_some();
    let foreign = route.metadata.annotations.iter().find(is_foreign).filter(|_| !says_no);
    own.or(foreign.map(|(key, _)| (OptOut::Foreign, key.as_str())))
}

/// Whether a route asks for a record with kflare's own annotation.
pub(super) fn opts_in(route: &Resource) -> bool {
    of(route).is_none() && forms(&route.metadata, DISABLE_DNS_MANAGEMENT).next().is_some()
}
