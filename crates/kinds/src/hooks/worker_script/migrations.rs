//! Chooses the Durable Object migrations that an upload applies.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::json::{items, present, text, without_nulls};
use crate::table::{SpecError, invalid};
use crate::upload::Change;

/// The word for a class in a list of losses.
const CLASS: &str = "Durable Object class";

/// Returns the whole history, which the upload's hash covers. [`narrow`] turns it into a request.
pub(super) fn of(spec: &Value) -> Result<Option<Value>, SpecError> {
    let (all, mut tags) = (items(spec, "migrations"), BTreeSet::new());
    match all.iter().position(|migration| !tags.insert(text(migration, "tag"))) {
        Some(at) => {
            Err(invalid(&format!("migrations[{at}].tag"), "is used twice; give each migration its own"))
        }
        None => Ok((!all.is_empty()).then(|| json!(all))),
    }
}

/// Returns the migrations after the Worker's tag, or `None` if that is not among them.
fn pending<'m>(all: &'m [Value], wire: &Value) -> Option<&'m [Value]> {
    match text(wire, "migration_tag") {
        "" => Some(all),
        tag => all.get(all.iter().position(|migration| migration["tag"] == tag)? + 1..),
    }
}

/// Replaces the history in an upload's metadata with the pending steps. Cloudflare rejects them if the tag has changed.
pub(super) fn narrow(metadata: &mut Value, wire: &Value) -> Result<Option<Change>, String> {
    let Some(Value::Array(all)) = metadata.as_object_mut().and_then(|it| it.remove("migrations")) else {
        return Ok(None);
    };
    let old = json!(present(wire, "migration_tag").filter(|tag| *tag != ""));
    // Wrangler would apply all of them again, including any that deletes a class.
    let pending = pending(&all, wire).ok_or_else(|| {
        format!("spec.migrations lacks the Worker's migration tag {old}; add it after the migrations that have been applied")
    })?;
    let Some(last) = pending.last() else { return Ok(None) };
    let steps: Value = pending.iter().map(step).collect();
    metadata["migrations"] = without_nulls(json!({ "old_tag": old, "new_tag": last["tag"], "steps": steps }));
    Ok(Some(("migrations", old, json!(pending))))
}

fn step(migration: &Value) -> Value {
    let transfer =
        |it: &Value| json!({ "from_script": it["fromScript"], "from": it["from"], "to": it["to"] });
    let transfers =
        migration["transferredClasses"].as_array().map(|all| Value::from_iter(all.iter().map(transfer)));
    without_nulls(json!({
        "new_classes": migration["newClasses"],
        "new_sqlite_classes": migration["newSqliteClasses"],
        "renamed_classes": migration["renamedClasses"],
        "transferred_classes": transfers,
        "deleted_classes": migration["deletedClasses"],
    }))
}

/// Returns the classes that an upload deletes, except those that it has created itself.
pub(super) fn destroys(metadata: &Value) -> Vec<(&'static str, String)> {
    let (mut empty, mut lost) = (BTreeSet::new(), Vec::new());
    for step in items(&metadata["migrations"], "steps") {
        let names = |list| items(step, list).iter().filter_map(Value::as_str);
        empty.retain(|name| items(step, "renamed_classes").iter().all(|it| it["from"] != *name));
        let deleted = names("deleted_classes").filter(|name| !empty.remove(name));
        lost.extend(deleted.map(|name| (CLASS, name.to_owned())));
        empty.extend(names("new_classes").chain(names("new_sqlite_classes")));
    }
    lost
}

pub(super) fn takes_from<'s>(spec: &'s Value, wire: &Value) -> Vec<&'s str> {
    let pending = pending(items(spec, "migrations"), wire).unwrap_or_default();
    let transfers = pending.iter().flat_map(|it| items(it, "transferredClasses"));
    let bound = items(spec, "bindings")
        .iter()
        .filter_map(|it| it["durableObject"]["scriptName"].as_str().or(it["raw"]["script_name"].as_str()));
    transfers.map(|it| text(it, "fromScript")).chain(bound).collect()
}

/// Names the classes that a Worker may have although it binds none. Other Workers can bind them.
pub(super) fn unbound_classes(spec: &Value, wire: &Value) -> Vec<(&'static str, String)> {
    let exports = wire["exports"].as_object().into_iter().flatten();
    let declared = exports.filter(|(_, export)| export.get("storage").is_some());
    let mut classes: Vec<_> = declared.map(|(name, _)| (CLASS, name.clone())).collect();
    let (all, tag) = (items(spec, "migrations"), text(wire, "migration_tag"));
    let count = |list| all.iter().map(|migration| items(migration, list).len()).sum::<usize>();
    let made = count("newClasses") + count("newSqliteClasses") + count("transferredClasses");
    // A migration with only a tag stands for a history that is unknown.
    let is_known =
        pending(all, wire).is_some_and(<[_]>::is_empty) && all.iter().all(|it| step(it) != json!({}));
    let are_deleted = is_known && made == count("deletedClasses");
    if classes.is_empty() && !tag.is_empty() && !are_deleted {
        classes.push(("Durable Object", format!("classes up to migration {tag}")));
    }
    classes
}
