//! Managed transforms: the predefined changes to request and response headers that a zone can turn on.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::rulesets::{authorise, bad_request, is_dry_run};
use super::{Context, Outcome, Product, open_route, table};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

const NAME: &str = "managed-transforms";
const GROUP: &PermissionGroup =
    &PermissionGroup::zone("Managed Headers Read", "Managed Headers Edit", "rules_and_configuration");
const PATH: &str = "/zones/{zone_id}/managed_headers";
const REQUEST: &str = "managed_request_headers";
const RESPONSE: &str = "managed_response_headers";

/// The category, ID and smallest plan of each transform.
const TRANSFORMS: [(&str, &str, Plan); 8] = [
    (REQUEST, "add_bot_protection_headers", Plan::Enterprise),
    (REQUEST, "add_client_certificate_headers", Plan::Free),
    (REQUEST, "add_visitor_location_headers", Plan::Free),
    (REQUEST, "add_true_client_ip_headers", Plan::Enterprise),
    (REQUEST, "remove_visitor_ip_headers", Plan::Free),
    (REQUEST, "add_waf_credential_check_status_header", Plan::Free),
    (RESPONSE, "remove_x-powered-by_header", Plan::Free),
    (RESPONSE, "add_security_headers", Plan::Free),
];
/// The two transforms that cannot both be on.
const CONFLICT: [&str; 2] = ["add_true_client_ip_headers", "remove_visitor_ip_headers"];

/// The IDs of the transforms that are on in one zone.
type Enabled = BTreeSet<&'static str>;

/// By zone ID. A zone whose transforms are all off has no entry.
pub(super) type Transforms = BTreeMap<String, Enabled>;

pub(super) const PRODUCT: Product = Product {
    name: NAME,
    key: "name",
    is_zone_scoped: true,
    permissions: &[GROUP],
    routes: &[
        open_route("GET", PATH, |world, context, call| {
            authorise(call, GROUP).map(|()| Reply::value(&json(world, context.scope)))
        }),
        open_route("PATCH", PATH, patch),
        open_route("DELETE", PATH, |world, context, call| {
            authorise(call, GROUP)?;
            if !is_dry_run(call)? {
                store(world, context, Enabled::new());
            }
            Ok(Reply::NoContent)
        }),
    ],
    objects,
    put: |world, context, json| {
        let enabled = edited(world, context, json)?;
        if enabled.is_empty() || world.tables.transforms.contains_key(context.scope) {
            return Err(bad_request("enabled must name a transform, and the zone must have none on"));
        }
        store(world, context, enabled);
        Ok(context.scope.to_owned())
    },
    set: |world, context, object| {
        edited(world, context, &object.json).map(|enabled| store(world, context, enabled))
    },
    delete: |world, context, _| {
        store(world, context, Enabled::new());
        Ok(())
    },
    advance: None,
    collection: None,
};

/// The category and ID of each transform in the zone's plan.
fn available(world: &World, zone: &str) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
    let plan = world.zones.get(zone).map(|zone| zone.plan).unwrap_or_default();
    TRANSFORMS.into_iter().filter(move |(.., needed)| *needed <= plan).map(|(category, id, _)| (category, id))
}

fn is_on(world: &World, zone: &str, id: &str) -> bool {
    world.tables.transforms.get(zone).is_some_and(|enabled| enabled.contains(id))
}

/// What a read returns.
fn json(world: &World, zone: &str) -> Value {
    let entry = |(_, id): (&str, &str)| {
        let mut others = available(world, zone).map(|(_, other)| other);
        let rival = others.find(|other| *other != id && CONFLICT.contains(other) && CONFLICT.contains(&id));
        let has_conflict = rival.is_some_and(|rival| is_on(world, zone, rival));
        let mut entry = json!({ "id": id, "enabled": is_on(world, zone, id), "has_conflict": has_conflict });
        if let Some(rival) = rival {
            entry["conflicts_with"] = json!([rival]);
        }
        entry
    };
    let list =
        |name| available(world, zone).filter(|(category, _)| *category == name).map(entry).collect::<Value>();
    json!({ REQUEST: list(REQUEST), RESPONSE: list(RESPONSE) })
}

/// What a read returns plus `enabled`, if any transform is on.
fn view(world: &World, zone: &str) -> Option<Value> {
    let enabled = world.tables.transforms.get(zone)?;
    let mut view = json(world, zone);
    view["enabled"] = json!(enabled);
    Some(view)
}

fn objects(world: &World) -> Vec<CloudObject> {
    let objects = world.zones.values().filter_map(|zone| {
        let json = view(world, &zone.id)?;
        let (scope, id, key) = (zone.id.clone(), zone.id.clone(), zone.name.to_string());
        Some(CloudObject { product: NAME, scope, id, key, json })
    });
    objects.collect()
}

fn store(world: &mut World, context: &Context<'_>, enabled: Enabled) {
    let before = view(world, context.scope);
    match enabled.is_empty() {
        true => world.tables.transforms.remove(context.scope),
        false => world.tables.transforms.insert(context.scope.to_owned(), enabled),
    };
    let after = view(world, context.scope);
    if before != after {
        table::record(world, context, NAME, context.scope.to_owned(), before.as_ref(), after.as_ref());
    }
}

/// A transform that its category's list omits keeps its state, but a missing list turns the whole category off.
fn patch(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    authorise(call, GROUP)?;
    let (body, zone) = (call.json()?, context.scope);
    let members = body.as_object().ok_or_else(|| bad_request("the body must be an object"))?;
    if let Some(name) = members.keys().find(|name| ![REQUEST, RESPONSE].contains(&name.as_str())) {
        return Err(bad_request(format!("invalid JSON: unknown field {name:?}")));
    }
    let kept =
        available(world, zone).filter(|(category, id)| !body[*category].is_null() && is_on(world, zone, id));
    let mut enabled: Enabled = kept.map(|(_, id)| id).collect();
    for (category, entries) in members.iter().filter(|(_, entries)| !entries.is_null()) {
        let entries =
            entries.as_array().ok_or_else(|| bad_request(format!("{category} must be an array")))?;
        for (index, entry) in entries.iter().enumerate() {
            let refuse = |message: String| bad_request(message).pointing_at(format!("/{category}/{index}"));
            let found = available(world, zone).find(|(own, id)| own == category && entry["id"] == *id);
            let (_, id) = found.ok_or_else(|| refuse(unavailable(&entry["id"])))?;
            match entry["enabled"].as_bool().ok_or_else(|| refuse("enabled must be a boolean".to_owned()))? {
                true => enabled.insert(id),
                false => enabled.remove(id),
            };
        }
    }
    check_conflict(&enabled)?;
    if is_dry_run(call)? {
        return Ok(Reply::value(&Value::Null));
    }
    store(world, context, enabled);
    Ok(Reply::value(&json(world, zone)))
}

/// The transforms that `enabled` names in a dashboard edit.
fn edited(world: &World, context: &Context<'_>, json: &Value) -> Outcome<Enabled> {
    let names = json["enabled"].as_array().ok_or_else(|| bad_request("enabled must be an array of IDs"))?;
    let find = |name: &Value| {
        let found = available(world, context.scope).map(|(_, id)| id).find(|id| name == id);
        found.ok_or_else(|| bad_request(unavailable(name)))
    };
    let enabled = names.iter().map(find).collect::<Outcome<Enabled>>()?;
    check_conflict(&enabled).map(|()| enabled)
}

fn unavailable(id: &Value) -> String {
    format!("the managed transform {id} is not available for this zone")
}

fn check_conflict(enabled: &Enabled) -> Outcome<()> {
    let [one, other] = CONFLICT;
    if enabled.contains(one) && enabled.contains(other) {
        return Err(bad_request(format!("{one} cannot be enabled because it conflicts with {other}")));
    }
    Ok(())
}
