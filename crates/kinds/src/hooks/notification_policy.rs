//! Hooks for NotificationPolicy: destinations are lists of IDs, and references add to the filters.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::derived::{self, derived_hooks};
use super::hooks;
use super::load_balancer_pool::tunnel_id;
use crate::export::{Export, Exported};
use crate::generated::notification_policy::KIND;
use crate::json::{as_items, as_text, items, put, sorted_texts, text};
use crate::names::routing::{POOL_KIND, TUNNEL_KIND};
use crate::table::{Hooks, Parents, SpecError, invalid};

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical, preserve, export }
    checks { uncreatable }
};

/// The lists of references that add to a filter: the spec field, the reference in its items, its kind, and the filter.
const FILTERED: [[&str; 4]; 3] = [
    ["tunnels", "tunnelRef", TUNNEL_KIND, "tunnel_id"],
    ["healthChecks", "healthCheckRef", "HealthCheck", "health_check_id"],
    ["pools", "poolRef", POOL_KIND, "pool_id"],
];

const WEBHOOK: &str = "NotificationWebhook";

/// Returns the IDs of the objects that a list of references names.
fn ids<'a>(spec: &'a Value, [field, reference, kind]: [&str; 3], parents: &Parents<'a>) -> Vec<&'a str> {
    let id = |(at, item): (usize, &'a Value)| {
        let place = format!("{field}[{at}]");
        let referenced =
            || crate::kind(kind)?.shown_id(parents.get(format!("{place}.{reference}").as_str())?);
        tunnel_id(item, &place, parents).or_else(referenced)
    };
    items(spec, field).iter().enumerate().filter_map(id).collect()
}

fn destinations<'i>(ids: impl IntoIterator<Item = &'i str>) -> Value {
    BTreeSet::from_iter(ids).into_iter().map(|id| json!({ "id": id })).collect()
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = derived::body(&KIND, spec, parents);
    body["mechanisms"] = json!({
        "email": destinations(items(spec, "emails").iter().map(as_text)),
        "webhooks": destinations(ids(spec, ["webhooks", "webhookRef", WEBHOOK], parents)),
    });
    for [field, reference, kind, filter] in
        FILTERED.into_iter().filter(|[field, ..]| spec.get(field).is_some())
    {
        let mut all = sorted_texts(as_items(&spec["filters"][filter]));
        all.extend(ids(spec, [field, reference, kind], parents));
        put(&mut body, &format!("/filters/{filter}"), json!(all));
    }
    remove_empty_destinations(&mut body);
    Ok(body)
}

fn remove_empty_destinations(body: &mut Value) {
    if let Some(Value::Object(mechanisms)) = body.get_mut("mechanisms") {
        mechanisms.retain(|_, list| !as_items(list).is_empty());
    }
}

fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut policy = derived::canonical(&KIND, wire);
    for name in ["email", "webhooks"] {
        policy["mechanisms"][name] =
            destinations(items(&wire["mechanisms"], name).iter().map(|it| text(it, "id")));
    }
    let filters =
        wire["filters"].as_object().into_iter().flatten().filter(|(_, it)| !as_items(it).is_empty());
    let sorted = filters.map(|(name, values)| (name.clone(), json!(sorted_texts(as_items(values)))));
    policy["filters"] = Map::from_iter(sorted).into();
    policy
}

fn preserve(body: &mut Value, policy: &Value) {
    derived::preserve(&KIND, body, policy);
    for (name, list) in policy["mechanisms"].as_object().into_iter().flatten() {
        if !matches!(name.as_str(), "email" | "webhooks") {
            put(body, &format!("/mechanisms/{name}"), list.clone());
        }
    }
    remove_empty_destinations(body);
}

fn uncreatable(body: &Value) -> Option<SpecError> {
    (body["mechanisms"] == json!({}))
        .then(|| invalid("emails", "nobody would be notified; set emails or webhooks"))
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let Some(Exported { spec: Value::Object(mut spec), .. }) = derived::export(wire, export)? else {
        return Ok(None);
    };
    for email in spec.get_mut("emails").and_then(Value::as_array_mut).into_iter().flatten() {
        *email = email["id"].take();
    }
    for webhook in spec.get_mut("webhooks").and_then(Value::as_array_mut).into_iter().flatten() {
        let missing = || format!("it needs the {WEBHOOK} {}, which is not exported", webhook["id"]);
        *webhook =
            json!({ "webhookRef": export.reference(WEBHOOK, text(webhook, "id")).ok_or_else(missing)? });
    }
    let mut filters = spec.remove("filters").and_then(|it| it.as_object().cloned()).unwrap_or_default();
    for [field, reference, kind, filter] in FILTERED {
        let Some(ids) = filters.get(filter) else { continue };
        let item = |id: &Value| Some(json!({ reference: export.reference(kind, id.as_str()?)? }));
        if let Some(all) = as_items(ids).iter().map(item).collect::<Option<Value>>() {
            spec.insert(field.to_owned(), all);
            filters.remove(filter);
        }
    }
    if !filters.is_empty() {
        spec.insert("filters".to_owned(), filters.into());
    }
    Ok(Some(Value::Object(spec).into()))
}
