//! The Durable Object namespaces of Workers: migrations, declarative `exports`, and the bindings that name a class.
//!
//! A namespace's ID stands for its data. The two-phase transfers of `exports` are not simulated.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::bindings::{Target, array};
use super::code::Code;
use super::error::{WorkerError, invalid};
use super::script::Script;
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::shape::items;
use crate::cloudflare::products::{Context, Outcome};
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::World;
use crate::cloudflare::switches::TooLarge;

pub(super) const BINDING: &str = "durable_object_namespace";
const PAGES: PageBounds = PageBounds { default: 20, min: 1, max: 1000 };

#[derive(Clone, serde::Serialize)]
pub(super) struct Namespace {
    pub(super) id: String,
    use_sqlite: bool,
}

/// A Worker's namespaces by class name.
pub(super) type Classes = BTreeMap<String, Namespace>;

pub(super) fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let mut rows = Vec::new();
    for script in world.tables.scripts.in_scope(context.scope) {
        for (class, Namespace { id, use_sqlite }) in &script.classes {
            let name = format!("{}_{class}", script.name);
            let row = json!({ "id": id, "name": name, "script": script.name, "class": class, "use_sqlite": use_sqlite });
            rows.push(row);
        }
    }
    let (rows, info) = Page::of(&call.query, PAGES, TooLarge::Cap)?.cut(&rows);
    Ok(Reply::page(json!(rows).to_string(), info))
}

/// Applies one migration step, or several in `steps`, to a copy of the Worker.
pub(super) fn migrate(
    world: &mut World,
    account: &str,
    script: &mut Script,
    migrations: &Value,
) -> Result<(), WorkerError> {
    let tag = |name: &str| migrations[name].as_str().unwrap_or_default().to_owned();
    if tag("old_tag") != script.migration_tag {
        return Err(WorkerError::MigrationTag(tag("old_tag"), script.migration_tag.clone()));
    }
    script.migration_tag = tag("new_tag");
    let classes = &mut script.classes;
    for step in [migrations].into_iter().chain(array(migrations, "steps")?) {
        for (list, use_sqlite) in [("new_classes", false), ("new_sqlite_classes", true)] {
            for class in array(step, list)? {
                add(classes, class, Namespace { id: world.ids.next(), use_sqlite })?;
            }
        }
        for rename in array(step, "renamed_classes")? {
            let namespace = take(classes, &rename["from"])?;
            add(classes, &rename["to"], namespace)?;
        }
        for transfer in array(step, "transferred_classes")? {
            let source = world.tables.scripts.get(account, name_of(&transfer["from_script"])?);
            let mut theirs = source.map(|source| source.classes.clone()).unwrap_or_default();
            add(classes, &transfer["to"], take(&mut theirs, &transfer["from"])?)?;
        }
        for class in array(step, "deleted_classes")? {
            take(classes, class)?;
        }
    }
    Ok(())
}

fn name_of(value: &Value) -> Result<&str, WorkerError> {
    value.as_str().filter(|name| !name.is_empty()).ok_or_else(|| invalid("A migration lacks a name."))
}

fn add(classes: &mut Classes, class: &Value, namespace: Namespace) -> Result<(), WorkerError> {
    let class = name_of(class)?;
    match classes.insert(class.to_owned(), namespace) {
        Some(_) => Err(WorkerError::ClassExists(class.to_owned())),
        None => Ok(()),
    }
}

fn take(classes: &mut Classes, class: &Value) -> Result<Namespace, WorkerError> {
    let class = name_of(class)?;
    classes.remove(class).ok_or_else(|| WorkerError::NoClass(class.to_owned()))
}

fn declared(metadata: &Value) -> impl Iterator<Item = (&String, &Value)> {
    metadata["exports"].as_object().into_iter().flatten().filter(|(_, it)| it["type"] == "durable-object")
}

/// Whether an entry of `exports` is not a tombstone.
pub(super) fn is_live(export: &Value) -> bool {
    matches!(export["state"].as_str(), None | Some("created" | "expecting-transfer"))
}

/// Applies `exports`. A Worker that declares its classes there must declare all of them in every upload.
pub(super) fn reconcile(world: &mut World, script: &mut Script, metadata: &Value) -> Result<(), WorkerError> {
    if declared(metadata).chain(declared(&script.version.runtime)).next().is_none() {
        return Ok(());
    }
    if !metadata["migrations"].is_null() {
        return Err(invalid("A Worker that declares Durable Objects in exports cannot have migrations."));
    }
    let classes = &mut script.classes;
    for (class, tombstone) in declared(metadata).filter(|(_, export)| !is_live(export)) {
        if let Some(namespace) = classes.remove(class).filter(|_| tombstone["state"] == "renamed") {
            add(classes, &tombstone["renamed_to"], namespace)?;
        }
    }
    for (class, export) in declared(metadata).filter(|(_, export)| is_live(export)) {
        let use_sqlite = export["storage"] == "sqlite";
        classes.entry(class.clone()).or_insert_with(|| Namespace { id: world.ids.next(), use_sqlite });
    }
    match classes.keys().find(|class| metadata["exports"][class].is_null()) {
        Some(class) => Err(WorkerError::Undeclared(class.clone())),
        None => Ok(()),
    }
}

/// Creates the classes that a dashboard edit binds, so that a scenario needs no migration.
pub(super) fn imply(world: &mut World, script: &mut Script, metadata: &Value) {
    for binding in items(&metadata["bindings"]).iter().filter(|binding| binding["type"] == BINDING) {
        let is_own = binding["script_name"].as_str().is_none_or(|name| name == script.name);
        let is_new = |class: &&str| is_own && !script.classes.contains_key(*class);
        if let Some(class) = binding["class_name"].as_str().filter(is_new) {
            let id = binding["namespace_id"].as_str().map_or_else(|| world.ids.next(), str::to_owned);
            script.classes.insert(class.to_owned(), Namespace { id, use_sqlite: true });
        }
    }
}

/// Checks that the code has every class, and that no other Worker binds a deleted one.
pub(super) fn check(target: &Target<'_>, code: &Code) -> Result<(), WorkerError> {
    let Target { world, account, script, .. } = *target;
    let before = world.tables.scripts.get(account, &script.name).map(|before| &before.classes);
    for class in script.classes.keys().filter(|class| !code.mentions(class)) {
        if !before.is_some_and(|before| before.contains_key(class)) {
            return Err(WorkerError::NewClassNotExported(class.clone()));
        }
        if script.version.code.mentions(class) {
            return Err(WorkerError::ClassNotExported(class.clone()));
        }
    }
    for (class, Namespace { id, .. }) in before.into_iter().flatten() {
        let mut users = super::binding_to(world, account, "namespace_id", id);
        if class_with(script, id).is_none() && users.any(|user| user != script.name) {
            return Err(WorkerError::ClassBinding(class.clone()));
        }
    }
    Ok(())
}

fn class_with<'a>(script: &'a Script, id: &str) -> Option<&'a String> {
    script.classes.iter().find(|(_, namespace)| namespace.id == id).map(|(class, _)| class)
}

/// Points a binding of the Worker `user` at its namespace, if `owner` has that. A binding follows a renamed or
/// transferred class.
fn follow(binding: &mut Value, user: &str, owner: &Script) -> bool {
    let Some(class) = binding["namespace_id"].as_str().and_then(|id| class_with(owner, id)) else {
        return false;
    };
    binding["class_name"] = class.as_str().into();
    if owner.name != user || !binding["script_name"].is_null() {
        binding["script_name"] = owner.name.as_str().into();
    }
    true
}

/// Completes a binding that names a namespace by its ID or by its class.
pub(super) fn bind(target: &Target<'_>, binding: &mut Value) -> Result<(), WorkerError> {
    let Target { world, account, script, .. } = *target;
    let others = || world.tables.scripts.in_scope(account).filter(|other| other.name != script.name);
    let all = || [script].into_iter().chain(others());
    if all().any(|owner| follow(binding, &script.name, owner)) {
        return Ok(());
    }
    let class = binding["class_name"].as_str().unwrap_or_default();
    let owner = binding["script_name"].as_str().unwrap_or(&script.name);
    match all().find(|it| it.name == owner).and_then(|owner| owner.classes.get(class)) {
        Some(namespace) => binding["namespace_id"] = namespace.id.as_str().into(),
        None if (owner != script.name || class.is_empty()) && target.trusts(binding) => {}
        None => return Err(WorkerError::ClassBinding(class.to_owned())),
    }
    Ok(())
}

/// Updates the account's other Workers for the classes that `owner` has renamed or taken over.
pub(super) fn propagate(world: &mut World, account: &str, owner: &Script) {
    for other in world.tables.scripts.in_scope_mut(account).filter(|other| other.name != owner.name) {
        other.classes.retain(|_, namespace| class_with(owner, &namespace.id).is_none());
        for binding in other.version.bindings.iter_mut().filter(|binding| binding["type"] == BINDING) {
            follow(binding, &other.name, owner);
        }
    }
}
