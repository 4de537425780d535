//! Access applications. Self-hosted ones are simulated; those of other types are only stored.
//!
//! An application stores a link to each reusable policy, which reads expand, and the whole of each policy of its own.

use serde_json::{Value, json};

use super::super::Outcome;
use super::super::collection::{Collection, Error, Write};
use super::super::shape::Shape::{Any, Array, Bool, NonEmptyText, Text, Word};
use super::super::shape::items;
use super::policies::{self, POLICIES};
use super::providers::PROVIDERS;
use super::{APPS, COMMON, CONFLICT, DURATION, INVALID, OBJECT, REFUSED, TEXTS};
use super::{all, optional, require_known, require_room, required, set_times, text};
use crate::cloudflare::state::World;
use crate::cloudflare::tunnel::uuid_of;

/// Cloudflare's limit for one application.
const DESTINATIONS_MAX: usize = 50;

const EXISTS: Error = Error(409, 11010, "access.api.error.application_already_exists");
const WITH_DESTINATIONS: [&str; 4] = ["self_hosted", "ssh", "vnc", "rdp"];
const TYPES: &[&str] = &[
    "self_hosted",
    "saas",
    "ssh",
    "vnc",
    "app_launcher",
    "warp",
    "biso",
    "bookmark",
    "dash_sso",
    "infrastructure",
    "rdp",
    "mcp",
    "mcp_portal",
    "proxy_endpoint",
];

pub(super) const APPLICATIONS: &Collection = &Collection {
    name: "access-application",
    permission: APPS,
    path: "/accounts/{account_id}/access/apps",
    item: "/accounts/{account_id}/access/apps/{app_id}",
    key: "domain",
    defaults: r#"{"type": "self_hosted", "allowed_idps": [], "app_launcher_visible": true, "tags": [],
        "auto_redirect_to_identity": false, "enable_binding_cookie": false, "http_only_cookie_attribute": true,
        "options_preflight_bypass": false, "session_duration": "24h"}"#,
    fields: &[
        required("/type", Word(TYPES)),
        optional("/name", Text),
        optional("/domain", NonEmptyText),
        optional("/destinations", Array(&OBJECT)),
        optional("/self_hosted_domains", TEXTS),
        optional("/policies", Array(&Any)),
        optional("/allow_authenticate_via_warp", Bool),
        optional("/allow_iframe", Bool),
        optional("/allowed_idps", TEXTS),
        optional("/app_launcher_visible", Bool),
        optional("/auto_redirect_to_identity", Bool),
        optional("/cors_headers", OBJECT),
        optional("/custom_deny_message", Text),
        optional("/custom_deny_url", Text),
        optional("/custom_non_identity_deny_url", Text),
        optional("/custom_pages", TEXTS),
        optional("/eager_redirect_cookie_setting", Bool),
        optional("/enable_binding_cookie", Bool),
        optional("/http_only_cookie_attribute", Bool),
        optional("/logo_url", Text),
        optional("/mfa_config", OBJECT),
        optional("/oauth_configuration", OBJECT),
        optional("/options_preflight_bypass", Bool),
        optional("/path_cookie_attribute", Bool),
        optional("/read_service_tokens_from_header", Text),
        optional("/saas_app", OBJECT),
        optional("/same_site_cookie_attribute", Text),
        optional("/scim_config", OBJECT),
        optional("/service_auth_401_redirect", Bool),
        optional("/session_duration", DURATION),
        optional("/skip_interstitial", Bool),
        optional("/tags", TEXTS),
        optional("/use_clientless_isolation_app_launcher_url", Bool),
    ],
    not_found: Error(404, 11021, "access.api.error.unknown_application"),
    prepare,
    related,
    example: r#"{"type": "self_hosted", "name": "Intranet", "domain": "intranet.example.com"}"#,
    edit: r#"{"type": "self_hosted", "domain": "example.com/admin", "session_duration": "2h45m"}"#,
    ..COMMON
};

fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let (scope, before) = (write.context.scope, write.before.unwrap_or(&Value::Null));
    require_room(APPLICATIONS, world, write, world.switches.application_quota)?;
    if WITH_DESTINATIONS.contains(&text(&json["type"])) {
        if write.method.is_none() {
            follow_edit(before, json);
        }
        set_destinations(json)?;
        check_destinations(world, write, json)?;
    }
    let providers = items(&json["allowed_idps"]);
    providers.iter().try_for_each(|id| require_known(PROVIDERS, world, scope, id))?;
    if json["auto_redirect_to_identity"] == true && providers.len() != 1 {
        return Err(REFUSED.about("auto_redirect_to_identity needs exactly one of allowed_idps"));
    }
    if json["options_preflight_bypass"] == true && json["cors_headers"].is_object() {
        return Err(REFUSED.about("options_preflight_bypass cannot be used with cors_headers"));
    }
    if let Some(cors) = json.get_mut("cors_headers").filter(|it| it["max_age"] == 0) {
        json_patch::merge(cors, &json!({ "max_age": null }));
    }
    // Unlike other fields, the policies survive a PUT that omits them. The Terraform provider works around that.
    json["policies"] = match json["policies"].as_array() {
        Some(given) => links(world, write, given)?.into(),
        None => items(&before["policies"]).into(),
    };
    if let Some(tags) = json["tags"].as_array_mut() {
        tags.sort_by(|a, b| text(a).cmp(text(b)));
    }
    if text(&json["name"]).is_empty() {
        json["name"] = text(&json["domain"]).into();
    }
    if before.is_null() {
        json["aud"] = (world.ids.next() + &world.ids.next()).into();
    }
    set_times(json, write.context.now);
    Ok(())
}

/// The URIs of the public destinations. No other type has one.
fn uris(application: &Value) -> impl Iterator<Item = &str> {
    items(&application["destinations"]).iter().filter_map(|destination| destination["uri"].as_str())
}

/// The dashboard has one form for `domain` and `destinations`, so an edit of either changes the other.
fn follow_edit(before: &Value, json: &mut Value) {
    let domain = json["domain"].clone();
    if before.is_null() || uris(json).any(|uri| domain == uri) {
        return;
    }
    let mut destinations = json["destinations"].as_array_mut().into_iter().flatten();
    match destinations.find(|it| it["uri"] == before["domain"]) {
        Some(old) => old["uri"] = domain,
        None => json["domain"] = Value::Null,
    }
}

/// `destinations` wins over the deprecated `self_hosted_domains`, and that over `domain`.
fn set_destinations(json: &mut Value) -> Outcome<()> {
    if items(&json["destinations"]).is_empty() {
        let hosts = match items(&json["self_hosted_domains"]) {
            [] => std::slice::from_ref(&json["domain"]),
            hosts => hosts,
        };
        json["destinations"] = hosts.iter().map(|uri| json!({ "uri": uri })).collect();
    }
    for destination in json["destinations"].as_array_mut().into_iter().flatten() {
        if destination["type"].is_null() {
            destination["type"] = "public".into();
        }
        if destination["type"] == "public" && text(&destination["uri"]).is_empty() {
            return Err(INVALID.about("domain"));
        }
    }
    let public: Vec<&str> = uris(json).collect();
    let domain = json["domain"].as_str().or(public.first().copied());
    if domain.is_some_and(|domain| !public.contains(&domain)) {
        return Err(REFUSED.about("domain not included in destinations"));
    }
    let derived = json!({ "domain": domain, "self_hosted_domains": public });
    json_patch::merge(json, &derived);
    Ok(())
}

fn check_destinations(world: &World, write: &Write<'_>, json: &Value) -> Outcome<()> {
    let scope = write.context.scope;
    if items(&json["destinations"]).len() > DESTINATIONS_MAX {
        return Err(REFUSED.about("too many destinations for one app"));
    }
    // Seeded applications need no zone, as they may have outlived it.
    if write.method.is_some() && !uris(json).all(|uri| is_in_account(world, scope, uri)) {
        return Err(REFUSED.about("domain does not belong to zone"));
    }
    let own: Vec<&str> = uris(json).collect();
    let others = all(APPLICATIONS, world, scope).filter(|it| it["id"] != json["id"]);
    let shared = others.flat_map(|it| items(&it["destinations"])).find(|it| match it["uri"].as_str() {
        Some(uri) => own.contains(&uri),
        None => items(&json["destinations"]).contains(it),
    });
    match shared {
        Some(destination) if destination["uri"].is_null() => {
            Err(CONFLICT.about("destination belongs to another application"))
        }
        Some(_) => Err(EXISTS.into()),
        None => Ok(()),
    }
}

fn is_in_account(world: &World, account: &str, uri: &str) -> bool {
    let host = format!(".{}", uri.split('/').next().unwrap_or_default().to_lowercase());
    let zones = world.zones.values().filter(|zone| {
        zone.account_id == account
            && (zone.activated_on.is_some() || !world.switches.access_needs_active_zone)
    });
    zones
        .map(|zone| &*zone.name)
        .chain(["workers.dev", "pages.dev"])
        .any(|it| host.ends_with(&format!(".{it}")))
}

/// The policies of a request, in order of precedence.
fn links(world: &mut World, write: &Write<'_>, given: &[Value]) -> Outcome<Vec<Value>> {
    let mut links: Vec<Value> = Vec::new();
    for (entry, position) in given.iter().zip(1..) {
        let mut link = link(world, write, entry)?;
        link["precedence"] = entry["precedence"].as_u64().unwrap_or(position).into();
        for member in ["precedence", "id"] {
            if links.iter().any(|other| other[member] == link[member]) {
                return Err(REFUSED.about(&format!("policy {member}s must be unique")));
            }
        }
        links.push(link);
    }
    links.sort_by_key(|link| link["precedence"].as_u64());
    Ok(links)
}

/// An entry is an ID, an object with an ID, or a whole policy that belongs to this application.
fn link(world: &mut World, write: &Write<'_>, entry: &Value) -> Outcome<Value> {
    let id = if entry.is_string() { entry } else { &entry["id"] };
    let mut current = write.before.into_iter().flat_map(|before| items(&before["policies"]));
    match current.find(|policy| policy["id"] == *id && policy["reusable"] == false) {
        Some(own) if entry["decision"].is_null() => Ok(own.clone()),
        None if !id.is_null() => {
            if POLICIES.is_younger(world, write.context, text(id), world.switches.policy_after_create) {
                return Err(REFUSED.about(&format!("policy {} not found", text(id))));
            }
            require_known(POLICIES, world, write.context.scope, id).map(|()| json!({ "id": id }))
        }
        before => {
            let write = Write { before, body: entry, ..*write };
            let mut policy = POLICIES.validated(&write)?;
            policies::complete(world, &write, &mut policy)?;
            policy["id"] = before.map_or_else(|| uuid_of(&world.ids.next()).into(), |_| id.clone());
            policy["reusable"] = false.into();
            Ok(policy)
        }
    }
}

fn related(world: &World, scope: &str, json: &mut Value) {
    json["uid"] = json["id"].clone();
    for link in json["policies"].as_array_mut().into_iter().flatten() {
        if let Some(policy) = POLICIES.table(world).get(scope, text(&link["id"])) {
            json_patch::merge(link, &policy.json);
        }
        link["uid"] = link["id"].clone();
    }
}
