//! Access policies and groups. Neither has unique names.

use serde_json::{Value, json};

use super::super::Outcome;
use super::super::collection::{Collection, Error, Write};
use super::super::shape::Shape::{Array, Bool, List, NonEmptyText, Text, TextThat, Word};
use super::super::shape::items;
use super::applications::APPLICATIONS;
use super::rules::{self, RULE};
use super::{APPS, COMMON, CONFLICT, IDENTITY, OBJECT};
use super::{all, optional, pages, require_room, required, set_times};
use crate::cloudflare::state::World;

/// Cloudflare's account limits.
const POLICIES_MAX: usize = 500;
const GROUPS_MAX: usize = 300;

pub(super) const POLICIES: &Collection = &Collection {
    name: "access-policy",
    permission: APPS,
    path: "/accounts/{account_id}/access/policies",
    item: "/accounts/{account_id}/access/policies/{policy_id}",
    defaults: r#"{"decision": "allow", "include": [{"everyone": {}}], "exclude": [], "require": [],
        "reusable": true, "session_duration": "24h"}"#,
    fields: &[
        required("/name", NonEmptyText),
        required("/decision", Word(&["allow", "deny", "non_identity", "bypass"])),
        required("/include", List(&RULE)),
        optional("/exclude", Array(&RULE)),
        optional("/require", Array(&RULE)),
        optional("/approval_groups", Array(&OBJECT)),
        optional("/approval_required", Bool),
        optional("/connection_rules", OBJECT),
        optional("/isolation_required", Bool),
        optional("/mfa_config", OBJECT),
        optional("/purpose_justification_prompt", Text),
        optional("/purpose_justification_required", Bool),
        // Version 4 of the Terraform provider sends an empty duration if none is set.
        optional("/session_duration", TextThat(|it| it.is_empty() || super::tokens::duration(it).is_some())),
    ],
    pages: pages(100),
    select: Collection::PLAIN.select,
    prepare: prepare_policy,
    related: |world, scope, json| {
        json["uid"] = json["id"].clone();
        json["app_count"] = app_count(world, scope, json).into();
    },
    deleting: |world, scope, json| match app_count(world, scope, json) {
        0 => Ok(json!({ "id": json["id"] })),
        _ => Err(CONFLICT.about("policy is being used by at least one app")),
    },
    example: r#"{"name": "Office", "decision": "non_identity", "include": [{"ip": {"ip": "192.0.2.1/32"}}]}"#,
    edit: r#"{"name": "Staff", "decision": "allow", "include": [{"email_domain": {"domain": "example.com"}}]}"#,
    ..COMMON
};

pub(super) const GROUPS: &Collection = &Collection {
    name: "access-group",
    permission: IDENTITY,
    path: "/accounts/{account_id}/access/groups",
    item: "/accounts/{account_id}/access/groups/{group_id}",
    defaults: r#"{"include": [{"everyone": {}}], "exclude": [], "require": []}"#,
    fields: &[
        required("/name", NonEmptyText),
        required("/include", List(&RULE)),
        optional("/exclude", Array(&RULE)),
        optional("/require", Array(&RULE)),
        optional("/is_default", Bool),
    ],
    not_found: Error(404, 12152, "access.api.error.not_found"),
    prepare: prepare_group,
    deleting: |world, scope, json| match rules::is_used(world, scope, json) {
        false => Ok(json!({ "id": json["id"] })),
        // The refusal is known, but its code is assumed.
        true => Err(CONFLICT.about("group is being used by at least one policy or group")),
    },
    example: r#"{"name": "Partners", "include": [{"email_list": {"id": "0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f"}}]}"#,
    edit: r#"{"name": "Admins", "include": [{"email": {"email": "root@example.com"}}], "is_default": true}"#,
    ..COMMON
};

fn prepare_policy(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    require_room(POLICIES, world, write, POLICIES_MAX)?;
    complete(world, write, json)
}

fn prepare_group(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    require_room(GROUPS, world, write, GROUPS_MAX)?;
    complete(world, write, json)
}

/// Gives a valid policy or group the form that reads return, which omits false flags.
pub(super) fn complete(world: &World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    if let Some(members) = json.as_object_mut() {
        members.retain(|_, value| *value != false);
    }
    set_times(json, write.context.now);
    rules::prepare(world, write.context.scope, json)
}

fn app_count(world: &World, scope: &str, policy: &Value) -> usize {
    let (links, id) = (all(APPLICATIONS, world, scope).flat_map(|it| items(&it["policies"])), &policy["id"]);
    links.filter(|link| link["id"] == *id).count()
}
