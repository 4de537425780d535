//! Parses a label selector in kubectl's syntax, such as `team=a,tier in (web,api),!legacy`.

use kinds::resource::Meta;
use serde_json::{Value, json};

use crate::limits::SELECTED_VALUE_MAX;

/// Shortens the annotations that no selector can match by value, unless they `are_read` otherwise.
pub fn prune(metadata: &mut Meta, are_read: impl Fn(&str) -> bool) {
    let long =
        metadata.annotations.iter_mut().filter(|(key, it)| it.len() > SELECTED_VALUE_MAX && !are_read(key));
    long.for_each(|(_, value)| *value = "…".to_owned());
}

/// Returns the selector in the form of the Kubernetes API. An empty text gives null, which matches everything.
/// Fails if a requirement is malformed.
pub fn parse(text: &str) -> Result<Value, String> {
    if text.trim().is_empty() {
        return Ok(Value::Null);
    }
    let mut is_in_list = false;
    let ends_requirement = |c: char| {
        is_in_list = c == '(' || is_in_list && c != ')';
        c == ',' && !is_in_list
    };
    let checked = |text: &str| {
        let is_valid = |expression: &Value| {
            crate::namespace_lists::is_valid(&json!({ "matchExpressions": [expression] }))
        };
        requirement(text.trim()).filter(is_valid).ok_or_else(|| {
            format!("{text:?} is not a label requirement; write one such as team=a, team!=a, team in (a,b), team or !team")
        })
    };
    let expressions: Result<Value, String> = text.split(ends_requirement).map(checked).collect();
    Ok(json!({ "matchExpressions": expressions? }))
}

fn requirement(text: &str) -> Option<Value> {
    let (key, operator, values) = if let Some((head, list)) = text.split_once('(') {
        let (key, word) = head.trim_end().rsplit_once(char::is_whitespace)?;
        let (_, operator) = [("in", "In"), ("notin", "NotIn")].into_iter().find(|(name, _)| *name == word)?;
        (key, operator, list.strip_suffix(')')?.split(',').collect())
    } else if let Some((key, value)) = text.split_once("!=") {
        (key, "NotIn", vec![value])
    } else if let Some((key, value)) = text.split_once("==").or_else(|| text.split_once('=')) {
        (key, "In", vec![value])
    } else if let Some(key) = text.strip_prefix('!') {
        (key, "DoesNotExist", Vec::new())
    } else {
        (text, "Exists", Vec::new())
    };
    let values: Vec<&str> = values.into_iter().map(str::trim).collect();
    Some(json!({ "key": key.trim(), "operator": operator, "values": values }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::namespace_lists::selects;

    #[test]
    fn selectors_match_as_in_kubectl() {
        let labels =
            [("example.com/team", "a"), ("tier", "web")].map(|(key, value)| (key.into(), value.into()));
        let matches = |text| selects(&parse(text).unwrap(), &labels.clone().into());
        for text in
            ["", "tier=web", "tier == web", "shard!=1", "tier in (api, web),example.com/team", "!shard"]
        {
            assert!(matches(text), "{text}");
        }
        for text in ["tier=api", "tier=", "tier notin(web)", "tier=web,shard", "!tier"] {
            assert!(!matches(text), "{text}");
        }
    }

    #[test]
    fn a_malformed_selector_is_refused() {
        for text in
            ["tier=web,", "=web", "tier in (web", "tier is (web)", "tier web", "tier=a=b", "a>1", "tier: web"]
        {
            assert!(parse(text).unwrap_err().contains("team=a"), "{text}");
        }
    }
}
