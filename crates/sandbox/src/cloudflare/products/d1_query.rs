//! The query route of D1. It understands the query that lists the tables, `CREATE TABLE` and `DROP TABLE`.

use serde_json::{Value, json};

use super::collection::Error;
use super::contents::NAMES_MAX;
use super::d1::{DATABASES, INVALID, TABLES};
use super::{Context, Outcome, is_tag, open_route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::route::Row;
use crate::cloudflare::state::World;
use crate::cloudflare::token::Permission;

/// D1 Read is enough for a statement that changes nothing.
pub(super) const ROUTE: Row = Row {
    permission: Some(Permission::Read(&DATABASES.permission)),
    ..open_route("POST", "/accounts/{account_id}/d1/database/{database_id}/query", query)
};

const LIST_TABLES: &str = "SELECT name FROM sqlite_master WHERE type = 'table'";
/// Cloudflare's own table, which a database without tables of the user's lists too.
const INTERNAL_TABLE: &str = "_cf_KV";
const SQL_ERROR: Error = Error(400, 7500, "{}: SQLITE_ERROR");
/// The status is assumed.
const READ_ONLY: Error = Error(400, 7500, "You do not have permission to perform this operation.");

enum Statement<'a> {
    ListTables,
    Create { table: &'a str, may_exist: bool },
    Drop { table: &'a str, may_be_missing: bool },
}

impl<'a> Statement<'a> {
    /// Ignores the columns of a new table. Returns `None` for any other SQL, and for several statements.
    fn parse(sql: &'a str) -> Option<Self> {
        let sql = sql.trim().trim_end_matches(';');
        if sql.contains(';') {
            return None;
        }
        let squeezed = |text: &str| text.split_whitespace().collect::<String>().to_lowercase();
        if squeezed(sql) == squeezed(LIST_TABLES) {
            return Some(Self::ListTables);
        }
        let (head, columns) = sql.split_once('(').map_or((sql, None), |(head, rest)| (head, Some(rest)));
        let (keywords, table) = head.trim_end().rsplit_once(char::is_whitespace)?;
        let table = Some(table.trim_matches(['"', '`'])).filter(|name| is_tag(name))?;
        let keywords = keywords.split_whitespace().collect::<Vec<_>>().join(" ").to_uppercase();
        match (keywords.as_str(), columns) {
            ("CREATE TABLE", Some(_)) => Some(Self::Create { table, may_exist: false }),
            ("CREATE TABLE IF NOT EXISTS", Some(_)) => Some(Self::Create { table, may_exist: true }),
            ("DROP TABLE", None) => Some(Self::Drop { table, may_be_missing: false }),
            ("DROP TABLE IF EXISTS", None) => Some(Self::Drop { table, may_be_missing: true }),
            _ => None,
        }
    }
}

fn query(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let mut database = DATABASES.find(world, context.scope, call.id(1))?.clone();
    let body = call.json()?;
    let sql = body["sql"].as_str().ok_or_else(|| INVALID.about("sql => Required"))?;
    let unknown = || SQL_ERROR.about("the sandbox can only list, create and drop tables");
    let before = TABLES.of(&database.json);
    let (mut tables, mut rows) = (before.clone(), Vec::new());
    match Statement::parse(sql).ok_or_else(unknown)? {
        Statement::ListTables => {
            let names = std::iter::once(INTERNAL_TABLE).chain(before.iter().map(String::as_str));
            rows = names.map(|name| json!({ "name": name })).collect();
        }
        Statement::Create { table, may_exist } => {
            if !tables.insert(table.to_owned()) && !may_exist {
                return Err(SQL_ERROR.about(&format!("table {table} already exists at offset 13")));
            }
        }
        Statement::Drop { table, may_be_missing } => {
            if !tables.remove(table) && !may_be_missing {
                return Err(SQL_ERROR.about(&format!("no such table: {table}")));
            }
        }
    }
    let is_changed = tables != before;
    let reply = result(&database.json, &rows, is_changed);
    if is_changed {
        if !call.actor.grants(Permission::Edit(&DATABASES.permission)) {
            return Err(READ_ONLY.into());
        }
        if tables.len() > NAMES_MAX {
            return Err(SQL_ERROR.about("the sandbox holds no more tables"));
        }
        // `num_tables` stays as it is, because Cloudflare's count is not reliable either.
        TABLES.store(&mut database.json, &tables);
        DATABASES.replace(world, context, call.id(1), Some(database));
    }
    Ok(reply)
}

/// The result has one entry for each statement.
fn result(database: &Value, rows: &[Value], is_changed: bool) -> Reply {
    let meta = json!({
        "changed_db": is_changed, "changes": 0, "duration": 0.1, "last_row_id": 0, "rows_read": rows.len(),
        "rows_written": u8::from(is_changed), "size_after": database["file_size"],
    });
    Reply::value(&json!([{ "results": rows, "success": true, "meta": meta }]))
}
