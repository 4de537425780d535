//! Email Routing of a zone, with its catch-all rule. Mail, the records of subdomains and unlocking its records are not simulated.

mod addresses;
mod rules;

use serde_json::{Map, Value, json};

use super::collection::{Collection, Error, product};
use super::settings::zone::GROUP;
use super::settings::{Document, document};
use super::{Context, Outcome, Product, route};
use crate::cloudflare::call::{Actor, Call};
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::query::PageBounds;
use crate::cloudflare::route::Row;
use crate::cloudflare::state::{World, digest_of, stamp};
use crate::cloudflare::zone::Zone;

/// It must be registered before [`RULES`], whose route for one rule also fits the catch-all's path.
pub(super) const PRODUCT: Product = Product {
    delete: |world, context, _| {
        switch(world, context, false).map(|()| ROUTING.store(world, context, &Value::Null))
    },
    ..document!(ROUTING, &[], ROUTES)
};
pub(super) const RULES: Product = product!(rules::RULES);
pub(super) const ADDRESSES: Product = Product {
    delete: |world, context, object| addresses::delete(world, context, &object.id).map(drop),
    ..product!(addresses::ADDRESSES)
};

pub(super) const ROUTING: Document = Document { name: "email-routing", defaults, edit };

const SETTINGS: &str = "/zones/{zone_id}/email/routing";
const DNS: &str = "/zones/{zone_id}/email/routing/dns";
const CATCH_ALL: &str = "/zones/{zone_id}/email/routing/rules/catch_all";
const ROUTES: &[Row] = &[
    route(GROUP, "GET", SETTINGS, settings),
    route(GROUP, "PATCH", SETTINGS, settings),
    route(GROUP, "POST", DNS, settings),
    route(GROUP, "DELETE", DNS, settings),
    route(GROUP, "POST", "/zones/{zone_id}/email/routing/enable", settings),
    route(GROUP, "POST", "/zones/{zone_id}/email/routing/disable", settings),
    route(&rules::GROUP, "GET", CATCH_ALL, serve_catch_all),
    route(&rules::GROUP, "PUT", CATCH_ALL, serve_catch_all),
];
const OPTIONS: [&str; 2] = ["skip_wizard", "support_subaddress"];

const INVALID: Error = Error(422, 2007, "Invalid Input: {}");
const NOT_ACTIVE: Error = Error(403, 2009, "Active zone required");

/// Cloudflare API docs: characters of an address.
const ADDRESS_MAX: usize = 90;
const PAGES: PageBounds = PageBounds { default: 20, min: 5, max: 50 };
const COMMON: Collection = Collection {
    pages: Some(PAGES),
    listed: Reply::without_total_pages,
    related: |_, _, json| json["tag"] = json["id"].clone(),
    deleting: |_, _, json| Ok(json.clone()),
    ..Collection::PLAIN
};

fn is_address(text: &str) -> bool {
    text.len() <= ADDRESS_MAX
        && text.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
}

fn defaults(_: &Zone) -> Value {
    json!({
        "enabled": false, "skip_wizard": false, "support_subaddress": false, "subdomains": [],
        "catch_all": { "name": "", "enabled": false, "matchers": [{ "type": "all" }], "actions": [{ "type": "drop" }] },
    })
}

fn settings(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    match call.routed.row.action() {
        ("POST", "dns") if !call.json()?["name"].is_null() => {
            let (name, zone) = (call.json()?["name"].take(), format!(".{}", world.zones[context.scope].name));
            name.as_str()
                .filter(|it| it.ends_with(&zone))
                .ok_or(INVALID.about("name must be a subdomain"))?;
            let mut all =
                ROUTING.read(world, context.scope)["subdomains"].as_array().cloned().unwrap_or_default();
            all.push(json!({ "name": name, "enabled": true, "status": "ready" }));
            set(world, context, "subdomains", all.into());
        }
        ("DELETE", _) | ("POST", "disable") => switch(world, context, false)?,
        ("POST", _) => switch(world, context, true)?,
        ("PATCH", _) => {
            // The SDK says that `enabled` has no effect on this route.
            let mut body = call.json()?.as_object().cloned().unwrap_or_default();
            body.retain(|name, _| OPTIONS.contains(&name.as_str()));
            edit(world, context, &body)?;
        }
        _ => {}
    }
    let (mut json, zone) = (ROUTING.read(world, context.scope), &world.zones[context.scope]);
    let (status, at) =
        (if json["enabled"] == true { "ready" } else { "unconfigured" }, stamp(zone.created_on));
    let rest = json!({
        "id": zone.id, "tag": zone.id, "name": *zone.name, "status": status, "created": at, "modified": at,
        "synced": true, "admin_locked": false, "catch_all": null,
    });
    json_patch::merge(&mut json, &rest);
    Ok(Reply::value(&json))
}

fn edit(world: &mut World, context: &Context<'_>, changes: &Map<String, Value>) -> Outcome<()> {
    for (name, value) in changes {
        match (name.as_str(), value.as_bool()) {
            ("enabled", Some(is_on)) => switch(world, context, is_on)?,
            ("subdomains", _) => set(world, context, name, value.clone()),
            ("catch_all", _) => set(world, context, name, rules::catch_all(world, context, value)?),
            (name, Some(is_on)) if OPTIONS.contains(&name) => set(world, context, name, is_on.into()),
            _ => return Err(INVALID.about(name)),
        }
    }
    Ok(())
}

fn set(world: &mut World, context: &Context<'_>, name: &str, value: Value) {
    let mut json = ROUTING.read(world, context.scope);
    json[name] = value;
    ROUTING.store(world, context, &json);
}

fn switch(world: &mut World, context: &Context<'_>, is_on: bool) -> Outcome<()> {
    if ROUTING.read(world, context.scope)["enabled"] == is_on {
        return Ok(());
    }
    let is_active = world.zones[context.scope].status_at(context.now) == "active";
    if is_on && !is_active && world.switches.email_needs_active_zone {
        return Err(NOT_ACTIVE.into());
    }
    // Cloudflare itself writes the records, so the token needs no DNS permission.
    world.at_desk(context.scope, context.now, &Actor::out_of_band(), |desk| {
        if is_on { desk.add_mail_records() } else { desk.remove_mail_records() }
    })?;
    set(world, context, "enabled", is_on.into());
    Ok(())
}

fn read_catch_all(world: &World, zone: &str) -> Value {
    let (mut rule, id) =
        (ROUTING.read(world, zone)["catch_all"].take(), &digest_of(&[zone.as_bytes()])[..32]);
    json_patch::merge(&mut rule, &json!({ "id": id, "tag": id, "priority": i32::MAX }));
    rule
}

fn serve_catch_all(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    if call.is_write() {
        set(world, context, "catch_all", rules::catch_all(world, context, &call.json()?)?);
    }
    Ok(Reply::value(&read_catch_all(world, context.scope)))
}
