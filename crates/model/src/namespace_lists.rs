//! Reads the lists and selectors of namespaces with which an account or a Zone lets others use it.

use std::collections::BTreeMap;

use kinds::json::{as_items, as_text};
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::Lookup;
use crate::hold::Hold;

/// The account's spec field that selects the namespaces that may use it.
pub(crate) const ALLOWED_NAMESPACES: &str = "allowedNamespaces";

pub(crate) type Labels = BTreeMap<String, String>;

/// Whether a namespace may use an account itself, and not only through another namespace's Zone.
pub fn lists(account: &Resource, namespace: &str, labels: &Lookup<Labels>) -> bool {
    !has_tenants(account) || includes(&account.spec[ALLOWED_NAMESPACES], namespace, labels) == Ok(true)
}

/// An unrestricted account has no tenants to keep apart.
#[must_use]
pub fn has_tenants(account: &Resource) -> bool {
    let selection = &account.spec[ALLOWED_NAMESPACES];
    !selection.is_null() && selection["from"] != "All"
}

/// Evaluates a selection of namespaces, which has `from`, `names` and `selector`.
pub fn includes(selection: &Value, namespace: &str, labels: &Lookup<Labels>) -> Result<bool, Hold> {
    if selection["from"] == "All" || as_items(&selection["names"]).iter().any(|name| name == namespace) {
        return Ok(true);
    }
    let selector = &selection["selector"];
    match labels {
        _ if selector.is_null() => Ok(false),
        Lookup::Found(labels) => Ok(selects(selector, labels)),
        Lookup::Missing => Ok(false),
        Lookup::Unread => Err(Hold::new(Reason::APIError, "the namespace's labels are not loaded yet")),
        Lookup::Unknown(why) => {
            Err(Hold::new(Reason::APIError, format!("cannot read the namespace's labels: {why}")))
        }
    }
}

/// Evaluates a Kubernetes label selector. An empty selector matches everything, and an invalid one nothing.
#[must_use]
pub fn selects(selector: &Value, labels: &Labels) -> bool {
    let mut wanted = selector["matchLabels"].as_object().into_iter().flatten();
    is_valid(selector)
        && wanted.all(|(key, value)| labels.get(key).map(String::as_str) == value.as_str())
        && as_items(&selector["matchExpressions"])
            .iter()
            .all(|expression| matches_expression(expression, labels))
}

fn matches_expression(expression: &Value, labels: &Labels) -> bool {
    let label = labels.get(as_text(&expression["key"]));
    let is_listed =
        label.is_some_and(|label| as_items(&expression["values"]).iter().any(|value| value == label));
    match expression["operator"].as_str() {
        Some("In") => is_listed,
        Some("NotIn") => !is_listed,
        Some("Exists") => label.is_some(),
        _ => label.is_none(),
    }
}

/// Whether a label selector is well-formed. A malformed `NotIn` or `DoesNotExist` would match everything.
#[must_use]
pub fn is_valid(selector: &Value) -> bool {
    let is_word = |word: &str| {
        word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
            && word.trim_matches(['-', '_', '.']) == word
    };
    let is_key = |key: &str| key.splitn(2, '/').all(|part| !part.is_empty() && is_word(part));
    let is_value = |value: &Value| value.as_str().is_some_and(is_word);
    let is_expression = |expression: &Value| {
        let has_values = as_items(&expression["values"]).iter().next().is_some();
        let operators = if has_values { ["In", "NotIn"] } else { ["Exists", "DoesNotExist"] };
        operators.iter().any(|operator| expression["operator"] == *operator)
            && expression["key"].as_str().is_some_and(is_key)
            && as_items(&expression["values"]).iter().all(is_value)
    };
    let mut labels = selector["matchLabels"].as_object().into_iter().flatten();
    labels.all(|(key, value)| is_key(key) && is_value(value))
        && as_items(&selector["matchExpressions"]).iter().all(is_expression)
}
