//! The rules that AccessPolicy and AccessGroup share. Dropping a rule, or a part of one, can widen access, so anything
//! unknown is an error.

use std::net::IpAddr;

use serde_json::{Value, json};

use super::nested;
use crate::Kind;
use crate::export::Export;
use crate::json::items;
use crate::table::{Parents, SpecError, invalid};

const LISTS: [&str; 3] = ["include", "exclude", "require"];

pub(super) fn body(kind: &Kind, spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = nested::body(kind, spec, parents)?;
    if let Some(place) = untyped(&body) {
        return Err(invalid(&place, "must have exactly one type of rule, such as email; check its spelling"));
    }
    for list in LISTS {
        body[list] = json!(items(&body, list));
    }
    Ok(body)
}

/// Returns the path of a rule that has no type, or several.
fn untyped(object: &Value) -> Option<String> {
    LISTS.into_iter().find_map(|list| {
        let at =
            items(object, list).iter().position(|rule| rule.as_object().is_none_or(|it| it.len() != 1))?;
        Some(format!("{list}[{at}]"))
    })
}

pub(super) fn canonical(kind: &Kind, wire: &Value) -> Value {
    let mut canonical = nested::canonical(kind, wire);
    for list in LISTS {
        let mut rules = items(&canonical, list).to_vec();
        rules.iter_mut().for_each(normalize);
        nested::sort(&mut rules);
        canonical[list] = rules.into();
    }
    canonical
}

/// Gives one spelling to the values that have several.
fn normalize(rule: &mut Value) {
    for pointer in ["/email/email", "/email_domain/domain"] {
        if let Some(Value::String(text)) = rule.pointer_mut(pointer) {
            text.make_ascii_lowercase();
        }
    }
    if let Some(Value::String(range)) = rule.pointer_mut("/ip/ip") {
        let whole = if range.contains(':') { "128" } else { "32" };
        let (address, prefix) = range.split_once('/').unwrap_or((range, whole));
        if let Ok(address) = address.parse::<IpAddr>() {
            *range = format!("{address}/{prefix}");
        }
    }
}

pub(super) fn spec(wire: &Value, export: &Export<'_>) -> Result<Value, String> {
    let spec = nested::spec(nested::exported_fields(wire, export)?, export);
    untyped(&spec).map_or(Ok(spec), |_| Err("it has a type of rule that kflare does not know".to_owned()))
}
