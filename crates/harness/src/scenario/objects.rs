//! Implements the scenario commands that change or inspect the objects of any Cloudflare product, through the
//! sandbox's generic view.

use std::collections::BTreeMap;

use sandbox::cloudflare::{ACCOUNT_PHASE, CloudObject, Cloudflare, PRODUCTS, is_zone_scoped, key_field};
use serde_json::{Value, json};

use super::perform::zone_id;
use super::rules;
use super::script::{ObjectEdit, ObjectSelector};
use crate::world::ACCOUNT_ID;

/// Characters of one object in a failure message: enough for a Worker, but not for a list of 10,000 addresses.
const SHOWN_MAX: usize = 2_000;

pub(super) fn perform(api: &Cloudflare, selector: &ObjectSelector, edit: &ObjectEdit) -> Result<(), String> {
    let product = selector.product;
    match edit {
        ObjectEdit::Create(json) => {
            let mut json = fields(api, product, json)?;
            if let Some(key) = key(selector)? {
                json[key_field(product)] = key.into();
            }
            let scope = scope(api, selector)?.map_or_else(|| default_scope(api, product, &json), Ok)?;
            api.put_object(product, &scope, &json).map(drop)
        }
        ObjectEdit::Set(patch) => {
            api.set_object(product, &address(api, selector)?, &fields(api, product, patch)?)
        }
        ObjectEdit::Delete => api.delete_object(product, &address(api, selector)?),
    }
}

/// The fields of an edit as the sandbox takes them.
fn fields(api: &Cloudflare, product: &str, written: &Value) -> Result<Value, String> {
    let mut fields = with_ids(api, written)?;
    if product == "rule" {
        rules::prepare(&mut fields)?;
    }
    Ok(fields)
}

/// The sandbox's key for one that a scenario writes.
fn resolved(product: &str, key: &str) -> Result<String, String> {
    if product == "rule" { rules::ref_of(key) } else { Ok(key.to_owned()) }
}

fn key(selector: &ObjectSelector) -> Result<Option<String>, String> {
    selector.key.as_ref().map(|key| resolved(selector.product, key)).transpose()
}

/// The ID of the account or zone that the scenario names, if it names one.
fn scope(api: &Cloudflare, selector: &ObjectSelector) -> Result<Option<String>, String> {
    selector.zone.as_ref().map_or(Ok(selector.account.clone()), |name| zone_id(api, name).map(Some))
}

/// The account or zone of a new object for which the scenario names none.
fn default_scope(api: &Cloudflare, product: &str, json: &Value) -> Result<String, String> {
    match product {
        "worker-route" | "worker-domain" | "r2-domain" => {
            zone_of_pattern(api, json[key_field(product)].as_str().unwrap_or_default())
        }
        "email-rule" if json["address"].is_string() => {
            zone_of_pattern(api, json["address"].as_str().unwrap_or_default())
        }
        "managed-transforms" | "zone-settings" | "bot-management" | "email-routing" => {
            zone_or_only(api, json["name"].as_str())
        }
        _ if is_zone_scoped(product) && json["phase"] != ACCOUNT_PHASE => zone_or_only(api, None),
        _ => Ok(ACCOUNT_ID.to_owned()),
    }
}

/// The ID of the zone with this name or, without a name, of the only zone.
pub(super) fn zone_or_only(api: &Cloudflare, name: Option<&str>) -> Result<String, String> {
    match (name, api.objects_of("zone").as_slice()) {
        (Some(name), _) => zone_id(api, name),
        (None, [zone]) => Ok(zone.id.clone()),
        (None, zones) => Err(format!("there are {} zones in Cloudflare: add zone=NAME", zones.len())),
    }
}

fn zone_of_pattern(api: &Cloudflare, pattern: &str) -> Result<String, String> {
    let zones = api.objects_of("zone");
    let zone = zones.iter().filter(|zone| pattern.contains(&zone.key)).max_by_key(|zone| zone.key.len());
    zone.map(|zone| zone.id.clone()).ok_or_else(|| format!("no zone in Cloudflare contains {pattern:?}"))
}

fn address(api: &Cloudflare, selector: &ObjectSelector) -> Result<String, String> {
    let key = key(selector)?.unwrap_or_default();
    Ok(scope(api, selector)?.map_or_else(|| key.clone(), |scope| format!("{scope}/{key}")))
}

fn found(
    api: &Cloudflare,
    selector: &ObjectSelector,
    with_defaults: bool,
) -> Result<Vec<CloudObject>, String> {
    let (scope, key) = (scope(api, selector)?, key(selector)?);
    let mut objects = api.objects_of(selector.product);
    if with_defaults {
        objects.extend(api.settings_at_default(selector.product));
    }
    objects.retain(|object| {
        key.as_ref().is_none_or(|key| *key == object.key)
            && scope.as_ref().is_none_or(|scope| *scope == object.scope)
    });
    Ok(objects)
}

/// Replaces a record's content `@tunnel/NAME` with the address of that tunnel.
pub(super) fn resolve_tunnel(api: &Cloudflare, content: &mut Value) -> Result<(), String> {
    if let Some(tunnel) = content.as_str().and_then(|text| text.strip_prefix("@tunnel/")) {
        *content = format!("{}.cfargotunnel.com", id_of(api, "tunnel", tunnel)?).into();
    }
    Ok(())
}

/// The ID of the first object with this key.
pub(super) fn id_of(api: &Cloudflare, product: &str, key: &str) -> Result<String, String> {
    first(api, product, key).map(|object| object.id)
}

fn first(api: &Cloudflare, product: &str, key: &str) -> Result<CloudObject, String> {
    let wanted = resolved(product, key)?;
    let object = api.objects_of(product).into_iter().find(|object| object.key == wanted);
    object.ok_or_else(|| format!("{product} {key} not found in Cloudflare"))
}

/// Replaces every string of the form `@PRODUCT/KEY` with the ID of that object, and `@PRODUCT/KEY#FIELD` with that field.
pub(super) fn with_ids(api: &Cloudflare, value: &Value) -> Result<Value, String> {
    match value {
        Value::String(text) => match text.strip_prefix('@').and_then(|rest| rest.split_once('/')) {
            Some((product, key)) if PRODUCTS.contains(&product) => match key.split_once('#') {
                Some((key, field)) => first(api, product, key).map(|object| at(&object.json, field).clone()),
                None => id_of(api, product, key).map(Value::from),
            },
            _ => Ok(value.clone()),
        },
        Value::Array(items) => items.iter().map(|item| with_ids(api, item)).collect(),
        Value::Object(members) => {
            members.iter().map(|(name, member)| Ok((name.clone(), with_ids(api, member)?))).collect()
        }
        _ => Ok(value.clone()),
    }
}

/// Checks how many objects there are, and that each contains the values of `fields`, which are keyed by path.
pub(super) fn check(
    api: &Cloudflare,
    selector: &ObjectSelector,
    count: Option<usize>,
    fields: &BTreeMap<String, Value>,
) -> Result<(), String> {
    let found = found(api, selector, !fields.is_empty())?;
    if count.map_or(found.is_empty(), |count| found.len() != count) {
        let all: Vec<String> = api.objects_of(selector.product).into_iter().map(|other| other.key).collect();
        return Err(format!("found {} in Cloudflare; all of this product: {}", found.len(), json!(all)));
    }
    for (path, wanted) in fields {
        let wanted = with_ids(api, wanted)?;
        if let Some(object) = found.iter().find(|object| !contains(at(&object.json, path), &wanted)) {
            let shown: String = object.json.to_string().chars().take(SHOWN_MAX).collect();
            return Err(format!("{path} does not contain {wanted} in {shown}"));
        }
    }
    Ok(())
}

/// Follows a dotted path. An element of an array is selected by its position or its `name`.
fn at<'v>(json: &'v Value, path: &str) -> &'v Value {
    path.split('.').fold(json, |value, step| match (value.as_array(), step.parse::<usize>()) {
        (Some(_), Ok(position)) => &value[position],
        (Some(items), Err(_)) => items.iter().find(|item| item["name"] == step).unwrap_or(&Value::Null),
        (None, _) => &value[step],
    })
}

/// An object may have further members. An array must have the same elements, in any order.
fn contains(found: &Value, wanted: &Value) -> bool {
    match (found, wanted) {
        (Value::Object(_), Value::Object(wanted)) => {
            wanted.iter().all(|(name, wanted)| contains(&found[name], wanted))
        }
        (Value::Array(found), Value::Array(wanted)) => {
            found.len() == wanted.len()
                && wanted.iter().all(|wanted| found.iter().any(|found| contains(found, wanted)))
        }
        // `text=1` is parsed as a number.
        (Value::String(found), Value::Number(_) | Value::Bool(_)) => {
            serde_json::from_str::<Value>(found).is_ok_and(|found| found == *wanted)
        }
        _ => found == wanted,
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use crate::scenario::{Mode, Runner, Script, simulate};

    const SETUP: &str = r##"
        world stopped
        cf create zone example.com
        cf create kv cache
        cf create queue {"queue_name": "jobs", "settings": {"delivery_delay": 5}}
        cf create worker api vars.MODE=a {"bindings": [{"type": "kv_namespace", "name": "KV", "namespace_id": "@kv/cache"}]}
        cf create worker-route example.com/api/* script=api
        cf create list office {"items": [{"ip": "192.0.2.1", "comment": "# a {"}, {"ip": "192.0.2.2"}]}
        cf create r2 eu/assets objects=3
        cf set queue jobs settings.delivery_paused=true
        cf set kv cache {"title": "sessions"}
    "##;

    fn run(lines: &str) -> Result<(), String> {
        let text = format!("{SETUP}{lines}");
        let script = Script::parse("t.txt", Path::new(""), &text).map_err(|error| error.to_string())?;
        let run = async { Runner::new(script, Mode::default()).unwrap().run().await };
        simulate(run).unwrap().map_err(|failure| failure.message)
    }

    #[test]
    fn objects_of_any_product_are_edited_and_inspected() {
        run(r#"
            expect cf kv cache absent
            expect cf kv count=1
            expect cf zone count 1
            expect cf zone example.com {"name": "example.com"}
            expect cf queue jobs {"settings": {"delivery_delay": 5, "delivery_paused": true}}
            expect cf worker api bindings.MODE.text=a bindings.KV.namespace_id=@kv/sessions bindings.NONE=null
            expect cf worker-route example.com/api/* zone=example.com script=api
            expect cf list office {"items": [{"ip": "192.0.2.2"}, {"ip": "192.0.2.1"}]}
            cf set r2 eu/assets objects=0
            cf delete r2 eu/assets
            expect cf r2 count=0
        "#)
        .unwrap();
    }

    #[test]
    fn false_expectations_and_refused_edits_fail() {
        for (line, message) in [
            ("expect cf kv cache", "[\"sessions\"]"),
            ("expect cf kv sessions absent", "found 1"),
            ("expect cf kv count=2", "found 1"),
            ("expect cf kv sessions account=other", "found 0"),
            ("expect cf worker api bindings.MODE.text=b", "bindings.MODE.text does not contain \"b\""),
            (r#"expect cf list office {"items": [{"ip": "192.0.2.1"}]}"#, "items does not contain"),
            ("cf delete r2 eu/assets", "not empty"),
            ("cf delete kv sessions title=x", "unexpected argument"),
            ("cf create wroker api", "did you mean \"worker\"?"),
        ] {
            let error = run(line).unwrap_err();
            assert!(error.contains(message), "{line}: {error}");
        }
    }
}
