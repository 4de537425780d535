//! Access identity providers. No source says whether a PUT keeps a client secret that it omits, so here it does not.

use serde_json::{Value, json};

use super::super::Outcome;
use super::super::collection::{Collection, Write};
use super::super::collection_calls::new_secret;
use super::super::shape::Shape::{Text, Word};
use super::{COMMON, CONFLICT, IDENTITY, OBJECT, REFUSED};
use super::{all, auth_domain, optional, pages, require_room, required, text};
use crate::cloudflare::state::World;

/// Cloudflare's account limits.
const PROVIDERS_MAX: usize = 50;
const TYPES: &[&str] = &[
    "onetimepin",
    "azureAD",
    "saml",
    "centrify",
    "facebook",
    "github",
    "google-apps",
    "google",
    "linkedin",
    "oidc",
    "okta",
    "onelogin",
    "pingone",
    "yandex",
    "cloudflare",
];

pub(super) const PROVIDERS: &Collection = &Collection {
    name: "access-identity-provider",
    permission: IDENTITY,
    path: "/accounts/{account_id}/access/identity_providers",
    item: "/accounts/{account_id}/access/identity_providers/{identity_provider_id}",
    defaults: r#"{"name": "", "type": "onetimepin", "config": {}}"#,
    fields: &[
        required("/name", Text),
        required("/type", Word(TYPES)),
        required("/config", OBJECT),
        optional("/scim_config", OBJECT),
        optional("/saml_certificate_set_id", Text),
    ],
    pages: pages(200),
    hidden: &["/config/client_secret", "/scim_config/secret"],
    select: Collection::PLAIN.select,
    prepare,
    related,
    example: r#"{"name": "Entra ID", "type": "azureAD",
        "config": {"client_id": "app", "client_secret": "EntraThatNoOutputMayEverShow", "directory_id": "corp",
            "support_groups": true},
        "scim_config": {"enabled": true, "seat_deprovision": true, "user_deprovision": true}}"#,
    edit: r#"{"name": "Company", "type": "azureAD", "scim_config": {"group_member_deprovision": false},
        "config": {"client_id": "other", "directory_id": "corp", "azure_cloud": "default"}}"#,
    ..COMMON
};

fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    require_room(PROVIDERS, world, write, PROVIDERS_MAX)?;
    let is_same_type = |other: &Value| other["type"] == json["type"] && other["id"] != json["id"];
    let is_built_in = matches!(text(&json["type"]), "onetimepin" | "cloudflare");
    if is_built_in && all(PROVIDERS, world, write.context.scope).any(is_same_type) {
        return Err(CONFLICT.about(&format!("a {} connection already exists", text(&json["type"]))));
    }
    if json["type"] == "azureAD" {
        let mut config = json!({ "azure_cloud": "default", "conditional_access_enabled": false });
        json_patch::merge(&mut config, &json["config"]);
        json["config"] = config;
    }
    if let Some(scim) = json.get_mut("scim_config") {
        if scim["seat_deprovision"] == true && scim["user_deprovision"] != true {
            return Err(REFUSED.about("seat_deprovision needs user_deprovision"));
        }
        let kept = write.before.and_then(|before| before.pointer("/scim_config/secret")).cloned();
        let secret = kept.or_else(|| (scim["enabled"] == true).then(|| new_secret(world)));
        let members = scim["group_member_deprovision"] == true;
        json_patch::merge(scim, &json!({ "secret": secret, "group_member_deprovision": members }));
    }
    json["version"] = world.ids.next().into();
    Ok(())
}

fn related(world: &World, scope: &str, json: &mut Value) {
    let domain = auth_domain(world, scope);
    json["uid"] = json["id"].clone();
    json["config"]["redirect_url"] = format!("https://{domain}/cdn-cgi/access/callback").into();
    if json["scim_config"].is_object() {
        json["scim_config"]["scim_base_url"] = format!("https://{domain}/scim/{}", text(&json["id"])).into();
    }
}
