//! D1 databases. Of their data only the names of the tables are simulated.

use serde_json::Value;

use super::Outcome;
use super::collection::{Collection, Error, Field, Use, Write};
use super::contents::Names;
use super::shape::Shape::{TextThat, Word};
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::query::PageBounds;
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::tunnel::uuid_of;

pub(super) const INVALID: Error = Error(400, 7400, "Invalid property: {}");
const BAD_MODE: Error = Error(400, 7400, "Invalid property: read_replication.mode");
pub(super) const TABLES: Names = Names { count: "tables", list: "table_names", prefix: "table" };
const HINTS: &[&str] = &["wnam", "enam", "weur", "eeur", "apac", "oc"];

/// The limits are from Cloudflare's API docs.
pub(super) const DATABASES: &Collection = &Collection {
    name: "d1",
    permission: PermissionGroup::account("D1 Read", "D1 Edit", "developer_platform"),
    path: "/accounts/{account_id}/d1/database",
    item: "/accounts/{account_id}/d1/database/{database_id_or_name}",
    updates: &["PUT", "PATCH"],
    id: "uuid",
    new_id: uuid_of,
    is_addressed_by_key: true,
    created: Some("created_at"),
    // An empty database has three SQLite pages.
    defaults: r#"{"version": "production", "jurisdiction": null, "file_size": 12288, "num_tables": 0,
        "read_replication": {"mode": "disabled"}}"#,
    fields: &[
        Field("/name", Use::Fixed, TextThat(is_name), INVALID),
        Field("/primary_location_hint", Use::CreateOnly, TextThat(is_hint), INVALID),
        Field("/jurisdiction", Use::CreateOnly, Word(&["eu", "us", "fedramp"]), INVALID),
        Field("/read_replication/mode", Use::Optional, Word(&["auto", "disabled"]), BAD_MODE),
    ],
    not_found: Error(404, 7404, "The database could not be found"),
    exists: Some(Error(400, 7502, "A database with that name already exists")),
    pages: Some(PageBounds { default: 100, min: 10, max: 10_000 }),
    bad_page: Some(Error(400, 7400, "Invalid property: page or per_page")),
    unlisted: &["read_replication", "running_in_region"],
    contents: &[TABLES.count, TABLES.list],
    listed: Reply::without_total_pages,
    announced: |json| {
        json["created_in_region"] = json.as_object_mut().and_then(|it| it.remove("running_in_region")).into();
    },
    select: |query, rows| {
        let search = query.get("name").unwrap_or_default().to_lowercase();
        rows.retain(|row| row["name"].as_str().is_some_and(|name| name.to_lowercase().contains(&search)));
        Ok(())
    },
    prepare,
    example: r#"{"name": "Orders-1", "primary_location_hint": "weur", "jurisdiction": "eu",
        "read_replication": {"mode": "disabled"}}"#,
    edit: r#"{"read_replication": {"mode": "auto"}}"#,
    ..Collection::PLAIN
};

/// The SDK has the hints in lower case, and the API's own error lists them in upper case.
fn is_hint(hint: &str) -> bool {
    HINTS.iter().any(|known| known.eq_ignore_ascii_case(hint))
}

fn is_name(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_alphanumeric())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}

fn prepare(_: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    match &write.body["read_replication"] {
        Value::Null if write.method == Some("PUT") => return Err(INVALID.about("read_replication")),
        given if !given.is_null() && given["mode"].is_null() => return Err(BAD_MODE.into()),
        _ => {}
    }
    let is_edited = |field: &&str| json[field] != write.body[field];
    if write.before.is_none() {
        let hint = json.as_object_mut().and_then(|json| json.remove("primary_location_hint"));
        // The jurisdiction wins over the hint.
        let region = match (json["jurisdiction"].as_str(), hint.as_ref().and_then(Value::as_str)) {
            (Some("eu"), _) => "eeur",
            (None, Some(hint)) => hint,
            _ => "enam",
        };
        json["running_in_region"] = region.to_uppercase().into();
    } else if write.method.is_none() && ["name", "jurisdiction", "running_in_region"].iter().any(is_edited) {
        return Err(INVALID.about("only read_replication can be changed"));
    }
    // A scenario sets a count in place of a query that creates tables. `tables` leaves the reported count wrong.
    let is_set = write.before.is_none_or(|before| before[TABLES.count] != write.body[TABLES.count]);
    TABLES.resize(write, json, "num_tables", INVALID)?;
    if is_set {
        TABLES.resize(write, json, TABLES.count, INVALID)?;
    }
    Ok(())
}
