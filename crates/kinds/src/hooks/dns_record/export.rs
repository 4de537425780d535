//! Builds the spec of an existing DNS record.

use serde_json::{Map, Value, json};

use super::body::TUNNEL_HOSTS;
use super::settings::SETTINGS;
use super::{TUNNEL, text};
use crate::export::{Export, Exported};
use crate::hooks::domain_name;
use crate::json;
use crate::names::routing::TUNNEL_KIND;

/// The fields that have the same name and form in a spec and in a normalized record.
const COPIED: [&str; 8] = ["type", "content", "data", "priority", "ttl", "proxied", "comment", "tags"];

/// See [`crate::table::hooks::Conversion::export`].
pub(super) fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let record = export.canonical(wire);
    let (name, content) = (json::text(&record, "name"), json::text(&record, "content"));
    let is_set = |(_, value): &(String, Value)| ![json!(null), json!(false), json!([])].contains(value);
    let copied = COPIED.into_iter().map(|field| (field.to_owned(), record[field].clone()));
    let mut spec: Map<String, Value> = copied.filter(is_set).collect();
    spec.insert(
        "name".to_owned(),
        json!(relative(name, export.parent.spec_str("/name").unwrap_or_default())),
    );

    let settings = SETTINGS.into_iter().filter(|(_, wire)| record["settings"][wire] == true);
    let settings: Map<String, Value> = settings.map(|(name, _)| (name.to_owned(), json!(true))).collect();
    if !settings.is_empty() {
        spec.insert("settings".to_owned(), settings.into());
    }
    if record["type"] == "TXT" {
        spec.insert("content".to_owned(), json!(text::exported(json::text(wire, "content"))));
    }
    let tunnel =
        content.strip_suffix(TUNNEL_HOSTS).filter(|_| record["type"] == "CNAME" && record["proxied"] == true);
    if let Some(tunnel) = tunnel.and_then(|id| export.reference(TUNNEL_KIND, id)) {
        spec.retain(|field, _| field != "content" && field != "proxied");
        spec.insert(TUNNEL.to_owned(), tunnel);
    }
    Ok(Some(Value::Object(spec).into()))
}

/// Shortens a name to its part before the zone, unless that part would be read as a full name.
fn relative<'n>(name: &'n str, zone: &str) -> &'n str {
    let short = name.strip_suffix(zone).map(|rest| rest.strip_suffix('.').unwrap_or("@"));
    short.filter(|short| domain_name::in_zone(short, zone).is_ok_and(|full| full == name)).unwrap_or(name)
}
