//! Access service tokens: their secrets, rotation and expiry.
//!
//! The generic view adds both secrets, and `accepted_versions`: those with which a client would get in now.

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::super::collection::{Collection, Error, Field, Use, Write};
use super::super::collection_calls::new_secret;
use super::super::shape::Shape::{Bool, Integer, NonEmptyText, TextThat};
use super::super::{Context, Outcome, route};
use super::{
    CATEGORY, COMMON, INVALID, optional, require_enabled, require_room, rules, set_times, text,
    whole_seconds, written,
};
use crate::cloudflare::call::Call;
use crate::cloudflare::route::Row;
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

pub(super) const NAME: &str = "access-service-token";
/// Cloudflare's account limits.
const TOKENS_MAX: usize = 50;
/// The lifetime of a token with the duration `forever`, which is assumed to have an expiry too.
const FOREVER: SignedDuration = SignedDuration::from_hours(100 * 8760);
const VERSION: &str = "client_secret_version";
const OVERLAP_END: &str = "previous_client_secret_expires_at";
/// When a client last authenticated with the token. It is absent until then, and a dashboard edit stands for that use.
const LAST_SEEN: &str = "last_seen_at";
const IN_USE: Error = Error(400, 12139, "access.api.error.service_token_in_use");
/// What Cloudflare adds when it disables a token whose secret it has found in public. A rotation is assumed to remove it.
const LEAK: [&str; 3] = ["leak_reported_at", "leak_reporter", "leak_report_url"];
/// Cloudflare documents the status, but no code.
const LEAKED: Error = Error(409, 12130, "access.api.error.conflict: rotate the leaked secret first");
const PERMISSION: PermissionGroup =
    PermissionGroup::account("Access: Service Tokens Read", "Access: Service Tokens Edit", CATEGORY);

pub(super) const TOKENS: &Collection = &Collection {
    name: NAME,
    permission: PERMISSION,
    path: "/accounts/{account_id}/access/service_tokens",
    item: "/accounts/{account_id}/access/service_tokens/{service_token_id}",
    defaults: r#"{"duration": "8760h"}"#,
    fields: &[
        Field("/name", Use::Kept, NonEmptyText, INVALID),
        optional("/duration", TextThat(|it| it == "forever" || duration(it).is_some())),
        optional("/enabled", Bool),
        optional("/client_secret_version", Integer(1, i64::MAX)),
    ],
    hidden: &[
        "/client_secret",
        "/previous_client_secret",
        "/previous_client_secret_expires_at",
        "/accepted_versions",
    ],
    prepare,
    related: Collection::PLAIN.related,
    deleting,
    example: r#"{"name": "Monitoring"}"#,
    edit: r#"{"name": "CI", "duration": "forever", "enabled": false}"#,
    ..COMMON
};

pub(super) const ACTIONS: [Row; 2] = [
    route(&PERMISSION, "POST", "/accounts/{account_id}/access/service_tokens/{service_token_id}/rotate", act),
    route(
        &PERMISSION,
        "POST",
        "/accounts/{account_id}/access/service_tokens/{service_token_id}/refresh",
        act,
    ),
];

/// A duration in Go's format, such as `2h45m`.
pub(super) fn duration(text: &str) -> Option<SignedDuration> {
    let mut units = text.split(|letter: char| letter.is_ascii_digit() || letter == '.');
    let is_go = units.all(|unit| ["", "ns", "us", "µs", "ms", "s", "m", "h"].contains(&unit));
    text.parse().ok().filter(|_| is_go)
}

fn time(value: &Value) -> Option<Timestamp> {
    text(value).parse().ok()
}

fn version(token: &Value) -> u64 {
    token[VERSION].as_u64().unwrap_or_default()
}

fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let (now, before) = (write.context.now, write.before.unwrap_or(&Value::Null));
    require_room(TOKENS, world, write, TOKENS_MAX)?;
    json[VERSION] = version(json).max(version(before)).max(1).into();
    if before.is_null() {
        json["client_id"] = format!("{}.access", world.ids.next()).into();
        json["client_secret"] = new_secret(world);
    } else if version(json) > version(before) {
        rotate(world, json, now);
    }
    if json["enabled"].is_null() && before["enabled"].is_boolean() {
        json["enabled"] = before["enabled"].clone();
    }
    if write.method.is_some() {
        if has_leaked(before) && json["enabled"] == true {
            return Err(LEAKED.into());
        }
        LEAK.into_iter().filter(|it| !before[it].is_null()).for_each(|it| json[it] = before[it].clone());
    } else {
        LEAK.into_iter()
            .filter(|it| !write.body[it].is_null())
            .for_each(|it| json[it] = write.body[it].clone());
    }
    set_overlap(json, write.body)?;
    write.report(json, LAST_SEEN, &TextThat(|text| text.parse::<Timestamp>().is_ok()), INVALID)?;
    let is_use = json[LAST_SEEN] != before[LAST_SEEN] && json["duration"] == before["duration"];
    // In recorded responses, the lifetime starts again at an update.
    match time(&write.body["expires_at"]) {
        Some(at) if write.method.is_none() && Some(at) != time(&before["expires_at"]) => {
            json["expires_at"] = whole_seconds(at);
        }
        // Using a token does not extend it.
        _ if is_use => {}
        _ => refresh(json, now)?,
    }
    set_times(json, now);
    Ok(())
}

fn has_leaked(token: &Value) -> bool {
    !token[LEAK[0]].is_null()
}

/// A token has at most two secrets, so a rotation ends the overlap of the one before.
fn rotate(world: &mut World, json: &mut Value, now: Timestamp) {
    json["previous_client_secret"] = std::mem::replace(&mut json["client_secret"], new_secret(world));
    json[OVERLAP_END] = whole_seconds(now);
}

fn set_overlap(json: &mut Value, body: &Value) -> Outcome<()> {
    if !body[OVERLAP_END].is_null() {
        json[OVERLAP_END] =
            whole_seconds(time(&body[OVERLAP_END]).ok_or_else(|| INVALID.about(OVERLAP_END))?);
    }
    Ok(())
}

fn refresh(json: &mut Value, now: Timestamp) -> Outcome<()> {
    let end = now.checked_add(duration(text(&json["duration"])).unwrap_or(FOREVER));
    json["expires_at"] = whole_seconds(end.map_err(|_| INVALID.about("duration"))?);
    Ok(())
}

/// Answers both [`ACTIONS`].
fn act(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    require_enabled(world)?;
    let mut token = TOKENS.table(world).get(context.scope, call.id(1)).ok_or(TOKENS.not_found)?.clone();
    let before = token.json.clone();
    if call.routed.row.template.ends_with("/rotate") {
        if has_leaked(&before) && !call.json()?[OVERLAP_END].is_null() {
            return Err(INVALID.about(OVERLAP_END));
        }
        if let Some(members) = token.json.as_object_mut() {
            members.retain(|name, _| !LEAK.contains(&name.as_str()));
        }
        rotate(world, &mut token.json, context.now);
        set_overlap(&mut token.json, &call.json()?)?;
        token.json[VERSION] = (version(&before) + 1).into();
    } else {
        refresh(&mut token.json, context.now)?;
    }
    set_times(&mut token.json, context.now);
    let reply = written(TOKENS, world, context.scope, &before, &token.json);
    TOKENS.replace(world, context, call.id(1), Some(token));
    Ok(reply)
}

fn deleting(world: &World, scope: &str, json: &Value) -> Outcome<Value> {
    if rules::is_used(world, scope, json) { Err(IN_USE.into()) } else { Ok(TOKENS.read(world, scope, json)) }
}

/// Brings `accepted_versions` up to date.
pub(super) fn advance(world: &mut World, now: Timestamp) {
    let Some(tokens) = world.tables.collections.get_mut(NAME) else { return };
    for account in world.accounts.keys() {
        for json in tokens.in_scope_mut(account).map(|token| &mut token.json) {
            let lasts = |member: &str| time(&json[member]).is_some_and(|end| now < end);
            json["accepted_versions"] = match version(json) {
                _ if json["enabled"] == false || !lasts("expires_at") => json!([]),
                last if json["previous_client_secret"].is_string() && lasts(OVERLAP_END) => {
                    json!([last - 1, last])
                }
                last => json!([last]),
            };
        }
    }
}
