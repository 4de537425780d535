//! Predicts the entry point after a write, for `kflare plan`.

use cf_api::request::Request as Call;
use model::{Part, Snapshot, Write};
use serde_json::{Value, json};

use super::request::POSITION;

/// Returns Cloudflare's response to a write, if it accepts it.
pub(super) fn predict(snapshot: &Snapshot, part: &Part, call: &Call, new_id: &str) -> Value {
    let mut rules = snapshot.phase.rules().to_vec();
    let find = |rules: &[Value], id: &Value| rules.iter().position(|rule| rule["id"] == *id);
    let (id, rule) = match &part.write {
        Write::Create(rule) => (json!(new_id), Some(rule.clone())),
        Write::Update(id, rule) => (json!(id), Some(rule.clone())),
        Write::Move(id) => (json!(id), find(&rules, &json!(id)).map(|index| rules[index].clone())),
        Write::Delete(id) => (json!(id), None),
        _ => return Value::Null,
    };
    let index = find(&rules, &id).inspect(|index| drop(rules.remove(*index)));
    if let Some(mut rule) = rule {
        let position = call.body.as_ref().map_or(&Value::Null, |body| &body[POSITION]);
        let placed =
            find(&rules, &position["before"]).or_else(|| Some(find(&rules, &position["after"])? + 1));
        rule["id"] = id;
        rules.insert(placed.or(index).unwrap_or(rules.len()), rule);
    }
    let (id, version) = match snapshot.phase.entry_point.seen() {
        Some(entry_point) => entry_point.revision(),
        None => (new_id.to_owned(), 0),
    };
    json!({"id": id, "version": version.saturating_add(1).to_string(), "rules": rules})
}
