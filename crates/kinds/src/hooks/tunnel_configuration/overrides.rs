//! Interprets the origin settings of rules in an existing configuration. In cloudflared, any value in a rule overrides
//! the tunnel-wide one, even `false` or an empty string.

use serde_json::{Map, Value, json};

use super::{FLAGS, MATCHES, NUMBERS, OTHERS, TEXTS, origin, rule};
use crate::json::{items, put, text};

const ORIGIN: &str = "originRequest";
const ACCESS: &str = "access";
const PROXY_ADDRESS: &str = "proxyAddress";

/// The settings that a rule keeps unless its spec sets them. Dropping `ipRules` would change what a proxy may reach.
const KEPT: [&str; 4] = ["bastionMode", "ipRules", PROXY_ADDRESS, "proxyPort"];

/// cloudflared's default, which version 4 of the Terraform provider writes into every rule.
const PROXY_ADDRESS_DEFAULT: &str = "127.0.0.1";

/// Whether a spec has a field for this origin setting.
pub(super) fn is_known(name: &str) -> bool {
    name == ACCESS || [&TEXTS[..], &NUMBERS, &FLAGS, &OTHERS].iter().any(|names| names.contains(&name))
}

pub(super) fn is_set(value: &Value) -> bool {
    match value {
        Value::Object(members) => members.values().any(is_set),
        _ => ![json!(null), json!(false), json!(""), json!(0), json!([])].contains(value),
    }
}

fn settings(rule: &Value) -> impl Iterator<Item = (&String, &Value)> {
    rule[ORIGIN].as_object().into_iter().flatten().filter(|(_, value)| !value.is_null())
}

/// Which of a rule's settings count.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Selection {
    All,
    /// Those that a spec has a field for.
    Known,
}

/// Normalizes a rule. That drops values such as `false`, so those that override a tunnel-wide setting are put back.
fn with_overrides(original: &Value, tunnel_defaults: &Value, selection: Selection) -> Value {
    let mut normalized = rule(original);
    for (name, value) in settings(original) {
        let is_selected = selection == Selection::All || is_known(name);
        let was_dropped = normalized[ORIGIN][name].is_null();
        let has_effect = is_set(value) || is_set(&tunnel_defaults[name]);
        if is_selected && was_dropped && has_effect {
            // Only an Access check that is turned off is dropped, and its other members mean nothing then.
            normalized[ORIGIN][name] =
                if name == ACCESS { json!({ "required": false }) } else { value.clone() };
        }
    }
    normalized
}

/// Returns a form that is equal for two rules exactly if cloudflared treats them the same.
fn effect(rule: &Value, tunnel_defaults: &Map<String, Value>) -> Value {
    // A rule's own Access check is not left to depend on the tunnel-wide one.
    let own =
        settings(rule).filter(|(name, value)| *name == ACCESS || tunnel_defaults.get(*name) != Some(*value));
    let mut own: Value = own.map(|(name, value)| (name, value.clone())).collect();
    if let Some(Value::Array(tags)) = own.pointer_mut("/access/audTag") {
        tags.sort_by_cached_key(Value::to_string);
    }
    json!([route(rule), own])
}

/// Returns a rule's host, path and service. The host `*` means the same as none.
fn route(rule: &Value) -> [&str; 3] {
    let [host, path] = MATCHES.map(|name| text(rule, name));
    [if host == "*" { "" } else { host }, path, text(rule, "service")]
}

/// Returns the live and the wanted configuration for comparison. They are equal if cloudflared would treat them the same.
pub(super) fn compared(live: &Value, wanted: &Value) -> Option<[Value; 2]> {
    let tunnel_defaults = &live["config"][ORIGIN];
    let rules_of = |configuration: &Value| -> Vec<Value> {
        let rules = items(&configuration["config"], "ingress").iter();
        rules.map(|rule| with_overrides(rule, tunnel_defaults, Selection::All)).collect()
    };
    let mut wanted = wanted.clone();
    preserve(&mut wanted, live);
    let (live_rules, mut wanted_rules) = (rules_of(live), rules_of(&wanted));
    let tunnel_defaults = origin(tunnel_defaults);
    let effects = |rules: &[Value]| Vec::from_iter(rules.iter().map(|rule| effect(rule, &tunnel_defaults)));
    if effects(&live_rules) == effects(&wanted_rules) {
        wanted_rules.clone_from(&live_rules);
    }
    Some([live_rules, wanted_rules].map(|rules| json!({ "config": { "ingress": rules } })))
}

/// Copies the [`KEPT`] settings, and those that have no spec field, from the live rule with the same route.
pub(super) fn preserve(wanted: &mut Value, live: &Value) {
    let is_kept = |name: &str| KEPT.contains(&name) || !is_known(name);
    // Few rules have such settings, so the search below stays short.
    let mut live_rules: Vec<&Value> = items(&live["config"], "ingress").iter().collect();
    live_rules.retain(|rule| settings(rule).any(|(name, _)| is_kept(name)));
    for rule in wanted.pointer_mut("/config/ingress").and_then(Value::as_array_mut).into_iter().flatten() {
        let Some(live_rule) = live_rules.iter().find(|live_rule| route(live_rule) == route(rule)) else {
            continue;
        };
        for (name, value) in settings(live_rule) {
            if is_kept(name) && rule[ORIGIN][name].is_null() {
                put(rule, &format!("/{ORIGIN}/{name}"), value.clone());
            }
        }
    }
}

/// Returns the rules as a spec has them.
pub(super) fn exported(configuration: &Value) -> Vec<Value> {
    let tunnel_defaults = &configuration["config"][ORIGIN];
    let exported = |live: &Value| {
        let mut live = live.clone();
        if live[ORIGIN][PROXY_ADDRESS] == PROXY_ADDRESS_DEFAULT
            && ["", PROXY_ADDRESS_DEFAULT].contains(&text(tunnel_defaults, PROXY_ADDRESS))
        {
            live[ORIGIN][PROXY_ADDRESS] = Value::Null;
        }
        let mut rule = with_overrides(&live, tunnel_defaults, Selection::Known);
        // Cloudflare requires both in a write, even if they are empty.
        if let Some(Value::Object(access)) = rule.pointer_mut("/originRequest/access") {
            access.entry("teamName").or_insert(json!(""));
            access.entry("audTag").or_insert(json!([]));
        }
        // `defaultService` has no settings, so such a catch-all rule stays a rule.
        if rule.get(ORIGIN).is_some() && MATCHES.iter().all(|name| rule.get(name).is_none()) {
            rule["hostname"] = json!("*");
        }
        rule
    };
    items(&configuration["config"], "ingress").iter().map(exported).collect()
}
