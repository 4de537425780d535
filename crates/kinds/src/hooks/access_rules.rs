//! The rules that AccessPolicy and AccessGroup share. Dropping a rule, or a part of one, can widen access, so anything
//! unknown is an error.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use serde_json::{Value, json};

use super::nested;
use crate::export::Export;
use crate::json::{as_items, items};
use crate::table::{FieldUpdate, Parents, SpecError, invalid};
use crate::{Kind, duration};

pub(super) const LISTS: [&str; 3] = ["include", "exclude", "require"];

pub(super) fn body(kind: &Kind, spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    completed(nested::body(kind, spec, parents)?, "")
}

/// Gives a request all three lists. `prefix` is its path in the spec, with the final dot.
pub(super) fn completed(mut body: Value, prefix: &str) -> Result<Value, SpecError> {
    if let Some(place) = untyped(&body) {
        let problem = "must have exactly one type of rule, such as email; check its spelling";
        return Err(invalid(&format!("{prefix}{place}"), problem));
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
    if let Some(Value::String(range)) = rule.pointer_mut("/ip/ip")
        && let Some(network) = network(range)
    {
        *range = network;
    }
    // Cloudflare looks the organization up, and adds its ID.
    if let Some(Value::Object(organization)) = rule.get_mut("github-organization") {
        organization.remove("id");
    }
}

/// Cloudflare stores a range without its host bits.
fn network(range: &str) -> Option<String> {
    let (address, prefix) =
        range.split_once('/').unwrap_or((range, if range.contains(':') { "128" } else { "32" }));
    let prefix: u32 = prefix.parse().ok()?;
    let network: IpAddr = match address.parse().ok()? {
        IpAddr::V4(it) => Ipv4Addr::from(it.to_bits() & !u32::MAX.unbounded_shr(prefix)).into(),
        IpAddr::V6(it) => Ipv6Addr::from(it.to_bits() & !u128::MAX.unbounded_shr(prefix)).into(),
    };
    Some(format!("{network}/{prefix}"))
}

/// The message for an adoption that would remove what the spec does not mention.
pub(super) fn omitted(field: &str) -> String {
    format!(
        "the adopted object has {field}, which the spec omits, so an update would change who gets in; copy \
         spec.{field} from `kflare export`, or set it to an empty value to remove it"
    )
}

/// Holds back the adoption of an object with a list that the spec omits.
pub(super) fn blocks(update: &FieldUpdate<'_>) -> Option<String> {
    let is_omitted = LISTS.contains(&update.field) && update.resource.spec[update.field].is_null();
    (update.is_adoption && is_omitted).then(|| omitted(update.field))
}

/// Whether a stored value has all that the wanted one has. Case and surrounding spaces do not count.
pub(super) fn has_all(stored: &Value, wanted: &Value) -> bool {
    match (stored, wanted) {
        (Value::Object(_), Value::Object(members)) => {
            members.iter().all(|(name, it)| has_all(&stored[name], it))
        }
        (Value::Array(stored), Value::Array(wanted)) => {
            wanted.iter().all(|wanted| stored.iter().any(|it| has_all(it, wanted)))
        }
        (Value::String(stored), Value::String(wanted)) => stored.trim().eq_ignore_ascii_case(wanted.trim()),
        _ => stored == wanted,
    }
}

/// Whether a stored session lasts longer than the wanted one. Without a duration, another setting decides.
pub(super) fn lasts_longer(stored: &Value, wanted: &Value) -> bool {
    let length = |it: &Value| duration::nanoseconds(it.as_str()?).ok();
    length(wanted).is_some_and(|wanted| length(stored).is_none_or(|stored| stored > wanted))
}

/// Whether a field of a policy or group admits more people as it is stored. The rules of a group or of a policy that
/// denies may keep people out, so there every lost or added rule counts.
pub(super) fn widens(field: &str, stored: &Value, wanted: &Value, spec: &Value) -> bool {
    let is_wanted = |rule: &Value| as_items(wanted).iter().any(|it| has_all(rule, it));
    let (adds, loses) = (!as_items(stored).iter().all(is_wanted), !has_all(stored, wanted));
    match field {
        "include" | "exclude" | "require" if spec["decision"].is_null() || spec["decision"] == "deny" => {
            adds || loses
        }
        "include" => adds,
        "decision" => stored != "deny",
        "sessionDuration" => lasts_longer(stored, wanted),
        "name" | "purposeJustificationPrompt" => false,
        _ => loses && *wanted != false,
    }
}

pub(super) fn spec(wire: &Value, export: &Export<'_>) -> Result<Value, String> {
    let spec = nested::spec(nested::exported_fields(wire, export)?, export);
    untyped(&spec).map_or(Ok(spec), |_| Err("it has a type of rule that kflare does not know".to_owned()))
}
