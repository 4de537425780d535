//! Turnstile widgets. Challenges, plan limits and `rotate_secret` are not simulated: edit `secret` to rotate it.

use serde_json::Value;

use super::Outcome;
use super::collection::{Collection, Error, Field, Use, Write};
use super::shape::Shape::{self, Any, Bool, NonEmptyText, TextThat, Where, Word};
use super::shape::ensure;
use crate::cloudflare::query::{PageBounds, Query};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

/// Cloudflare does not document its validation errors, so this code and message are assumed.
const INVALID: Error = Error(400, 10400, "missing or invalid field `{}`");
/// Cloudflare API docs: characters of a name.
const NAME_MAX: usize = 254;
const LEVELS: &[&str] = &["no_clearance", "jschallenge", "managed", "interactive"];
/// Recorded responses show that the list can be empty.
const DOMAINS: Shape = Where(&Any, |list| {
    ensure(
        list.as_array().is_some_and(|list| list.iter().all(|it| NonEmptyText.accepts(it))),
        "it must list hosts",
    )
});

pub(super) const WIDGETS: &Collection = &Collection {
    name: "turnstile",
    permission: PermissionGroup::account("Turnstile Sites Read", "Turnstile Sites Edit", "app_security"),
    path: "/accounts/{account_id}/challenges/widgets",
    item: "/accounts/{account_id}/challenges/widgets/{sitekey}",
    id: "sitekey",
    // A site key is URL-safe base64, so it can end in either of these characters.
    new_id: |hex| format!("0x4AAAAAAA{}", hex[..14].replace(['a', 'b'], "-").replace(['c', 'd'], "_")),
    created: Some("created_on"),
    modified: Some("modified_on"),
    defaults: r#"{"domains": [], "mode": "managed", "region": "world", "clearance_level": "no_clearance",
        "bot_fight_mode": false, "ephemeral_id": false, "offlabel": false}"#,
    fields: &[
        Field("/name", Use::Required, TextThat(|it| (1..=NAME_MAX).contains(&it.chars().count())), INVALID),
        Field("/domains", Use::Required, DOMAINS, INVALID),
        Field("/mode", Use::Required, Word(&["non-interactive", "invisible", "managed"]), INVALID),
        Field("/region", Use::CreateOnly, Word(&["world", "china"]), INVALID),
        Field("/clearance_level", Use::Optional, Word(LEVELS), INVALID),
        Field("/bot_fight_mode", Use::Optional, Bool, INVALID),
        Field("/ephemeral_id", Use::Optional, Bool, INVALID),
        Field("/offlabel", Use::Optional, Bool, INVALID),
    ],
    not_found: Error(404, 10404, "widget not found"),
    pages: Some(PageBounds { default: 25, min: 5, max: 1000 }),
    unlisted: &["secret"],
    secret: Some("secret"),
    select,
    prepare,
    deleting: |_, _, json| Ok(json.clone()),
    example: r#"{"name": "Contact form", "domains": [], "mode": "invisible", "region": "china", "offlabel": true}"#,
    edit: r#"{"name": "Login", "domains": ["203.0.113.1", "example.com"], "mode": "managed", "ephemeral_id": true}"#,
    ..Collection::PLAIN
};

fn select(query: &Query, rows: &mut Vec<&Value>) -> Outcome<()> {
    match query.get("filter").filter(|it| !it.is_empty()).map(|it| it.split_once(':')) {
        None | Some(Some(("sitekey", ""))) => {}
        Some(Some(("sitekey", key))) => rows.retain(|row| row["sitekey"] == key),
        Some(Some(("name", part))) => {
            rows.retain(|row| WIDGETS.key_of(row).to_lowercase().contains(&part.to_lowercase()))
        }
        Some(_) => return Err(INVALID.about("filter")),
    }
    query
        .sort(rows, &["id", "sitekey", "name", "created_on", "modified_on"])
        .ok_or_else(|| INVALID.about("order"))
}

fn prepare(_: &mut World, _: &Write<'_>, json: &mut Value) -> Outcome<()> {
    if let Some(domains) = json["domains"].as_array_mut() {
        domains.sort_by(|a, b| a.as_str().cmp(&b.as_str()));
    }
    Ok(())
}
