//! The warnings about a TunnelConfiguration that cloudflared accepts, but that may not do what its author expects.

use serde_json::Value;

use crate::cloudflared::{HiddenRule, hidden_rules, host_header_problem, is_beside_connector};
use crate::json::{items, text};
use crate::listing::abridged;

/// Maximum number of hidden rules in a message. The rest become "and N more".
const HIDDEN_RULES_SHOWN: usize = 3;

/// Warns about a service on localhost or a Unix socket. With several connectors, it may be reachable from only some.
/// Also warns about an empty hostname or path, which may be a template's missing value.
pub(super) fn local_or_empty(spec: &Value) -> Option<String> {
    let rules = spec.get("ingress").and_then(Value::as_array).into_iter().flatten().enumerate();
    let services = rules.map(|(index, rule)| (format!("ingress[{index}].service"), text(rule, "service")));
    let last = ("defaultService".to_owned(), text(spec, "defaultService"));
    let Some((field, service)) = services.chain([last]).find(|(_, service)| is_beside_connector(service))
    else {
        let empty = |field| Some((items(spec, "ingress").iter().position(|rule| rule[field] == "")?, field));
        let (index, field) = empty("hostname").or_else(|| empty("path"))?;
        return Some(format!(
            "spec.ingress[{index}].{field} is empty, so the rule matches every {field}; set a {field}, or remove the field"
        ));
    };
    Some(format!(
        "spec.{field} {service} is local to the cloudflared that handles the request; with several connectors, run \
         it next to each one or use a host that all of them can reach"
    ))
}

pub(super) fn of(spec: &Value) -> Option<String> {
    [hidden(spec), local_or_empty(spec), invalid_host_header(spec)]
        .into_iter()
        .flatten()
        .reduce(|one, other| format!("{one}; {other}"))
}

fn invalid_host_header(spec: &Value) -> Option<String> {
    items(spec, "ingress").iter().enumerate().find_map(|(index, rule)| {
        let problem = host_header_problem(text(&rule["originRequest"], "httpHostHeader"))?;
        Some(format!("spec.ingress[{index}].originRequest.httpHostHeader {problem}"))
    })
}

fn hidden(spec: &Value) -> Option<String> {
    let all = hidden_rules(items(spec, "ingress").iter().enumerate());
    let each_rule = all.iter().map(|HiddenRule { rule, earlier }| {
        format!("spec.{rule} never matches, because spec.{earlier} comes first")
    });
    (!all.is_empty()).then(|| {
        format!(
            "{}; move such a rule above the one that hides it, or remove it",
            abridged(each_rule, HIDDEN_RULES_SHOWN, "; ")
        )
    })
}
