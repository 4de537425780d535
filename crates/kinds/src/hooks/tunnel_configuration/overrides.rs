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

/// Normalizes a rule, keeping the selected settings that have an effect beside the tunnel-wide ones.
fn with_overrides(wire: &Value, wide: &Value, is_selected: fn(&str) -> bool) -> Value {
    let mut rule = rule(wire);
    for (name, value) in settings(wire).filter(|(name, _)| is_selected(name)) {
        if rule[ORIGIN][name].is_null() && (is_set(value) || is_set(&wide[name])) {
            rule[ORIGIN][name] = if name == ACCESS { json!({ "required": false }) } else { value.clone() };
        }
    }
    rule
}

/// Returns a form that is equal for two rules exactly if cloudflared treats them the same.
fn effect(rule: &Value, wide: &Map<String, Value>) -> Value {
    // A rule's own Access check is not left to depend on the tunnel-wide one.
    let own = settings(rule).filter(|(name, value)| *name == ACCESS || wide.get(*name) != Some(*value));
    let mut own: Value = own.map(|(name, value)| (name, value.clone())).collect();
    if let Some(Value::Array(tags)) = own.pointer_mut("/access/audTag") {
        tags.sort_by_cached_key(Value::to_string);
    }
    json!([route(rule), own])
}

fn route(rule: &Value) -> [&str; 3] {
    let [host, path] = MATCHES.map(|name| text(rule, name));
    [if host == "*" { "" } else { host }, path, text(rule, "service")]
}

pub(super) fn compared(wire: &Value, body: &Value) -> Option<[Value; 2]> {
    let (wide, mut body) = (&wire["config"][ORIGIN], body.clone());
    preserve(&mut body, wire);
    let [live, wanted] = [wire, &body].map(|whole| -> Vec<Value> {
        items(&whole["config"], "ingress").iter().map(|rule| with_overrides(rule, wide, |_| true)).collect()
    });
    let wide = origin(wide);
    let effect = |rule| effect(rule, &wide);
    let is_same = live.iter().map(effect).eq(wanted.iter().map(effect));
    Some(
        [&live, if is_same { &live } else { &wanted }].map(|rules| json!({ "config": { "ingress": rules } })),
    )
}

/// Copies the [`KEPT`] settings, and those that have no spec field, from the rule with the same route.
pub(super) fn preserve(body: &mut Value, wire: &Value) {
    let is_kept = |(name, _): &(&String, &Value)| KEPT.contains(&name.as_str()) || !is_known(name);
    let mut live: Vec<&Value> = items(&wire["config"], "ingress").iter().collect();
    live.retain(|rule| settings(rule).any(|it| is_kept(&it)));
    for rule in body.pointer_mut("/config/ingress").and_then(Value::as_array_mut).into_iter().flatten() {
        let same = live.iter().copied().find(|other| route(other) == route(rule));
        for (name, value) in same.into_iter().flat_map(settings).filter(is_kept) {
            if rule[ORIGIN][name].is_null() {
                put(rule, &format!("/{ORIGIN}/{name}"), value.clone());
            }
        }
    }
}

/// Returns the rules as a spec has them.
pub(super) fn exported(wire: &Value) -> Vec<Value> {
    let wide = &wire["config"][ORIGIN];
    let exported = |live: &Value| {
        let mut live = live.clone();
        if live[ORIGIN][PROXY_ADDRESS] == PROXY_ADDRESS_DEFAULT
            && ["", PROXY_ADDRESS_DEFAULT].contains(&text(wide, PROXY_ADDRESS))
        {
            live[ORIGIN][PROXY_ADDRESS] = Value::Null;
        }
        let mut rule = with_overrides(&live, wide, is_known);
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
    items(&wire["config"], "ingress").iter().map(exported).collect()
}
