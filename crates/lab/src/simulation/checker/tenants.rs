//! Evaluates an account's `spec.allowedNamespaces` for the checkers, following their documentation.

use harness::checker::access_model::includes as includes_host;
use harness::checker::history::History;
use harness::checker::object::{items, path, text};
use harness::world::World;
use jiff::Timestamp;
use serde_json::Value;

/// True when the namespace may use the account at that time.
pub(super) fn is_allowed(facts: &History, account: &Value, namespace: &str, at: Timestamp) -> bool {
    path(account, "/spec/allowedNamespaces").is_none_or(|rule| includes(facts, rule, namespace, at))
}

/// True when a Zone is open to the namespace now: it may use the Zone's account, and is no tenant.
pub(super) fn shares_zone(world: &World, facts: &History, zone: &Value, namespace: &str) -> bool {
    let settings = &world.options().operator.settings;
    let account = world.kubernetes.get("CloudflareAccount", None, text(zone, "/spec/accountRef/name"));
    !settings.trusted.is_tenant(namespace)
        && account.is_some_and(|account| is_allowed(facts, &account, namespace, world.clock.now()))
}

/// True when a selection of namespaces has this one at that time.
pub(super) fn includes(facts: &History, rule: &Value, namespace: &str, at: Timestamp) -> bool {
    if namespace.is_empty() || rule["from"] == "All" || list(&rule["names"]).any(|name| name == namespace) {
        return true;
    }
    let Some(selector) = path(rule, "/selector") else { return false };
    let labels = facts.named("Namespace", "", namespace, at).map(|found| &found["metadata"]["labels"]);
    labels.is_some_and(|labels| selects(selector, labels))
}

fn selects(selector: &Value, labels: &Value) -> bool {
    let equal = selector["matchLabels"].as_object().into_iter().flatten();
    let holds = |expression: &Value| {
        let label = labels.get(expression["key"].as_str().unwrap_or_default());
        let is_listed = label.is_some_and(|label| list(&expression["values"]).any(|value| value == label));
        match expression["operator"].as_str() {
            Some("In") => is_listed,
            Some("NotIn") => !is_listed,
            Some("Exists") => label.is_some(),
            _ => label.is_none(),
        }
    };
    equal.into_iter().all(|(key, value)| labels.get(key) == Some(value))
        && list(&selector["matchExpressions"]).all(holds)
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// Whether a namespace may have a host at all. A tenant needs an entry in a Zone.
pub(super) fn is_granted_host(world: &World, namespace: &str, host: &str) -> bool {
    let zones = world.kubernetes.list("Zone");
    let mut grants = zones.iter().flat_map(|zone| items(zone, "/spec/allowedReferences"));
    !world.options().operator.settings.trusted.is_tenant(namespace)
        || grants.any(|grant| {
            items(grant, "/hostnames")
                .iter()
                .filter_map(Value::as_str)
                .any(|granted| includes_host(granted, host))
        })
}
