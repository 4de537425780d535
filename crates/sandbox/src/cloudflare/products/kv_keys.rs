//! The keys of a KV namespace: their list, and writing and deleting one. Values are not stored.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use percent_encoding::percent_decode_str;
use serde_json::{Value, json};

use super::collection::Error;
use super::contents::NAMES_MAX;
use super::kv::{EXPIRED_KEYS, INVALID, KEYS, NAMESPACES};
use super::{Context, Outcome, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::route::{BodyKind, Row};
use crate::cloudflare::state::World;

const LIST: &str = "/accounts/{account_id}/storage/kv/namespaces/{namespace_id}/keys";
const VALUE: &str = "/accounts/{account_id}/storage/kv/namespaces/{namespace_id}/values/{key_name}";
/// Cloudflare API docs: the page sizes of the list, and the bytes of a key.
const LIMIT_MIN: usize = 10;
const LIMIT_MAX: usize = 1000;
const KEY_MAX: usize = 512;
const BAD_LIMIT: Error = Error(400, 10028, "limit argument must be {}");

pub(super) const ROUTES: [Row; 3] = [
    route(&NAMESPACES.permission, "GET", LIST, list),
    Row { body: BodyKind::Any, ..route(&NAMESPACES.permission, "PUT", VALUE, write) },
    route(&NAMESPACES.permission, "DELETE", VALUE, write),
];

fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let namespace = &NAMESPACES.find(world, context.scope, call.id(1))?.json;
    let limit = match call.query.get("limit").map(str::parse::<usize>) {
        None => LIMIT_MAX,
        Some(Ok(limit @ LIMIT_MIN..=LIMIT_MAX)) => limit,
        Some(Ok(limit)) if limit > LIMIT_MAX => return Err(BAD_LIMIT.about("no greater than 1000")),
        Some(_) => return Err(BAD_LIMIT.about("at least 10")),
    };
    let start = match call.query.get("cursor") {
        None | Some("") => 0,
        Some(cursor) => position(cursor).ok_or_else(|| INVALID.about("cursor"))?,
    };
    let expired = namespace[EXPIRED_KEYS].as_u64().and_then(|count| count.try_into().ok()).unwrap_or(0);
    let (rows, next): (Vec<Value>, _) = if start < expired {
        // Cloudflare pages through expired and deleted keys without returning them, so more may follow an empty page.
        (Vec::new(), Some(expired.min(start + limit)))
    } else {
        let prefix = call.query.get("prefix").unwrap_or_default();
        let matching = KEYS.of(namespace).into_iter().filter(|name| name.starts_with(prefix));
        let mut names = matching.skip(start - expired);
        let rows = names.by_ref().take(limit).map(|name| json!({ "name": name })).collect();
        (rows, names.next().map(|_| start + limit))
    };
    // The last page has an empty cursor.
    let cursor = next.map(|next| URL_SAFE_NO_PAD.encode(next.to_string())).unwrap_or_default();
    let info = json!({ "count": rows.len(), "cursor": cursor }).to_string();
    Ok(Reply::value(&rows.into()).with(Extra::Member { name: "result_info", json: info }))
}

/// The number of keys before a cursor, including the expired ones.
fn position(cursor: &str) -> Option<usize> {
    String::from_utf8(URL_SAFE_NO_PAD.decode(cursor).ok()?).ok()?.parse().ok()
}

/// Answers a PUT or a DELETE. Deleting a key that does not exist succeeds.
fn write(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let mut namespace = NAMESPACES.find(world, context.scope, call.id(1))?.clone();
    let name = percent_decode_str(call.id(2)).decode_utf8_lossy().into_owned();
    if name.len() > KEY_MAX {
        return Err(INVALID.about("key name"));
    }
    let mut keys = KEYS.of(&namespace.json);
    let is_changed = if call.routed.row.method == "PUT" { keys.insert(name) } else { keys.remove(&name) };
    if keys.len() > NAMES_MAX {
        return Err(INVALID.about("number of keys"));
    }
    if is_changed {
        KEYS.store(&mut namespace.json, &keys);
        NAMESPACES.replace(world, context, call.id(1), Some(namespace));
    }
    Ok(Reply::value(&Value::Null))
}
