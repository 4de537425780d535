//! Finds the Zones that a tenant may use although nobody has named its namespace.

use kinds::Resource;
use kinds::json::{as_items, as_text};
use model::message::listed;
use serde_json::Value;

/// Returns the warning for a Zone that allows all namespaces. It applies only in a cluster with tenants.
pub(crate) fn warning(zone: &Resource) -> Option<String> {
    let open = as_items(&zone.spec["allowedReferences"]).iter().filter(|entry| is_all(&entry["namespaces"]));
    let hosts = open.flat_map(|entry| as_items(&entry["hostnames"])).map(|host| as_text(host).to_owned());
    let hosts = Vec::from_iter(hosts);
    if hosts.is_empty() {
        return None;
    }
    Some(format!(
        "Zone {} lets every namespace use {}, so a tenant can create records that get their mail or certificates; name the \
         namespaces in its spec.allowedReferences. A namespace that is no tenant and may use the account needs no entry",
        zone.key(),
        listed(&hosts)
    ))
}

/// A selector without a requirement selects every namespace too.
fn is_all(namespaces: &Value) -> bool {
    let selector = &namespaces["selector"];
    let has_labels = selector["matchLabels"].as_object().is_some_and(|labels| !labels.is_empty());
    let is_empty = selector.is_object() && !has_labels && as_items(&selector["matchExpressions"]).is_empty();
    namespaces["from"] == "All" || is_empty
}
