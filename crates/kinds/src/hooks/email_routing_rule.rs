//! Hooks for EmailRoutingRule. A rule is known by the one address that it matches.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::derived::{self, derived_hooks};
use super::{domain_name, hooks, nested};
use crate::Resource;
use crate::export::{Export, Exported};
use crate::generated::email_routing_rule::KIND;
use crate::json::{items, text};
use crate::table::{Hooks, Parents, SpecError, invalid};

/// For each action with a destination: its type, its reference, the target's kind, and the target's spec field to send.
const DESTINATIONS: [[&str; 4]; 2] = [
    ["forward", "addressRef", "EmailRoutingAddress", "email"],
    ["worker", "workerScriptRef", "WorkerScript", "name"],
];

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical: |rule, _| canonical(rule), key, loose_key: key, export }
    checks {
        unsafe_to_adopt: |_, rule| {
            is_catch_all(rule).then(|| "it is the catch-all; use spec.catchAll of an EmailRouting".to_owned())
        },
        incompatible,
    }
    adoption {
        described: |rule| Some(format!("{:?} with the actions {}", address(rule), rule["actions"])),
        ignores: |rule| is_catch_all(rule) && (rule["enabled"] == false || rule["actions"][0]["type"] == "drop"),
    }
    deletion {
        binds,
        setting_of: |rule| is_catch_all(rule).then_some("EmailRouting"),
    }
    tenancy { host: |it, _| domain(it), withdraws: |spec| spec["enabled"] == false }
    messages { title: |rule| is_catch_all(rule).then(|| "catch-all".to_owned()), waits_for }
};

/// The recipient in a spec or a rule.
fn address(object: &Value) -> &str {
    object["address"].as_str().unwrap_or_else(|| text(&object["matchers"][0], "value"))
}

fn domain(object: &Value) -> Option<String> {
    domain_name::parse(address(object).rsplit_once('@')?.1).ok()
}

/// Cloudflare accepts a rule for a domain whose mail it does not receive.
fn waits_for(rule: &Value, routing: &Value, _: &Parents<'_>) -> Option<String> {
    let domain = domain(rule).filter(|_| rule["enabled"] != false && routing.is_object())?;
    let mut all = items(routing, "subdomains").iter().chain([routing]);
    if all.any(|it| domain_name::canonical(text(it, "name")) == domain && it["enabled"] != false) {
        return None;
    }
    let step = match domain_name::canonical(text(routing, "name")) == domain {
        true => "create an EmailRouting for the zone",
        false => {
            "add the subdomain in the settings of Email Routing in Cloudflare's dashboard, which creates its MX records"
        }
    };
    Some(format!("the rule receives no mail yet, because Email Routing is off for {domain}: {step}"))
}

fn is_catch_all(rule: &Value) -> bool {
    items(rule, "matchers").iter().any(|it| it["type"] == "all")
}

fn key(rule: &Value) -> BTreeMap<&'static str, String> {
    [("address", address(rule).to_owned())].into()
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let zone = parents.get("zoneRef").map(|zone| domain_name::canonical(text(&zone.spec, "name")));
    let host = format!(".{}", domain(spec).unwrap_or_default());
    if let Some(zone) = zone.filter(|zone| !host.ends_with(&format!(".{zone}"))) {
        let problem = format!("{:?} is outside the zone; use an address such as info@{zone}", address(spec));
        return Err(invalid("address", problem));
    }
    let mut body = nested::body(&KIND, spec, parents)?;
    body["matchers"] = json!([{ "type": "literal", "field": "to", "value": address(spec) }]);
    body["actions"] = actions(spec, "", parents);
    Ok(body)
}

/// Builds the actions of the part of a spec at `prefix`, a path with its final dot.
pub(super) fn actions(spec: &Value, prefix: &str, parents: &Parents<'_>) -> Value {
    let action = |(at, given): (usize, &Value)| {
        let referenced = DESTINATIONS.iter().find_map(|[_, reference, _, field]| {
            Some(json!([parents.get(format!("{prefix}actions[{at}].{reference}").as_str())?.spec[field]]))
        });
        action(given, referenced.unwrap_or_else(|| items(given, "value").into()))
    };
    items(spec, "actions").iter().enumerate().map(action).collect()
}

fn binds(rule: &Value, kind: &str, destination: &Resource, _id: &str) -> bool {
    let Some([.., field]) = DESTINATIONS.into_iter().find(|it| it[2] == kind) else { return false };
    let name = text(&destination.spec, field).to_lowercase().into();
    rule["enabled"] != false
        && items(&canonical(rule), "actions").iter().any(|it| items(it, "value").contains(&name))
}

fn action(of: &Value, value: Value) -> Value {
    if of["type"] == "drop" {
        json!({ "type": "drop" })
    } else {
        json!({ "type": of["type"], "value": value })
    }
}

/// Addresses are compared in lower case.
fn canonical(rule: &Value) -> Value {
    let lower = |it: &Value| it.as_str().map(str::to_lowercase);
    let matchers =
        items(rule, "matchers").iter().map(|it| json!({ "type": it["type"], "value": lower(&it["value"]) }));
    let actions =
        items(rule, "actions").iter().map(|it| action(it, items(it, "value").iter().map(lower).collect()));
    let mut canonical = derived::canonical(&KIND, rule);
    (canonical["matchers"], canonical["actions"]) = (matchers.collect(), actions.collect());
    canonical
}

fn incompatible(rule: &Value) -> Option<String> {
    let why = if rule["source"] == "wrangler" {
        "Wrangler manages the rule for this address; remove the address from the Worker's configuration, or delete this resource"
    } else if items(rule, "matchers").len() > 1 {
        "the rule in Cloudflare has several matchers; replace it with one rule for each address"
    } else {
        return None;
    };
    Some(why.to_owned())
}

fn export(rule: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    if is_catch_all(rule) {
        return Ok(None);
    }
    let mut spec = nested::exported_fields(rule, export)?;
    spec["address"] = address(rule).into();
    for action in spec["actions"].as_array_mut().into_iter().flatten() {
        if let Some([of_type, reference, kind, _]) =
            DESTINATIONS.into_iter().find(|it| action["type"] == it[0])
            && let [Value::String(value)] = items(action, "value")
            && let Some(target) = export.reference(kind, value)
        {
            *action = json!({ "type": of_type, reference: target });
        }
    }
    Ok(Some(spec.into()))
}
