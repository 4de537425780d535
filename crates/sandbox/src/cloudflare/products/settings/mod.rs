//! Products that are one document per zone, which always exists and starts with defaults.
//!
//! The generic view lists a document only while it differs from its defaults, and deleting it restores them.

pub(super) mod bots;
mod catalogue;
mod dns;
pub(super) mod zone;

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use super::{Context, Outcome, email, table};
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::state::World;
use crate::cloudflare::zone::Zone;

/// The members that differ from their defaults, by product and zone ID. The others follow a change of plan.
pub(super) type Changed = BTreeMap<(&'static str, String), Map<String, Value>>;

pub(super) struct Document {
    pub(super) name: &'static str,
    pub(super) defaults: fn(&Zone) -> Value,
    /// Validates and applies the members that were changed in the dashboard.
    pub(super) edit: fn(&mut World, &Context<'_>, &Map<String, Value>) -> Outcome<()>,
}

/// The `Product` of a document. It is a macro because a function pointer cannot capture.
macro_rules! document {
    ($it:path, $permissions:expr, $routes:expr) => {
        Product {
            name: $it.name,
            key: "name",
            is_zone_scoped: true,
            permissions: $permissions,
            routes: $routes,
            objects: |world| $it.objects(world, true),
            put: |world, context, json| $it.merge(world, context, json).map(|()| context.scope.to_owned()),
            set: |world, context, object| $it.merge(world, context, &object.json),
            delete: |world, context, _| {
                $it.store(world, context, &Value::Null);
                Ok(())
            },
            advance: None,
            collection: None,
        }
    };
}
pub(super) use document;

/// The documents of a product that the generic view omits.
pub(in crate::cloudflare) fn at_default(world: &World, product: &str) -> Vec<CloudObject> {
    let found = [zone::SETTINGS, bots::BOTS, email::ROUTING].into_iter().find(|it| it.name == product);
    found.map(|it| it.objects(world, false)).unwrap_or_default()
}

impl Document {
    pub(super) fn read(&self, world: &World, zone: &str) -> Value {
        let mut json = (self.defaults)(&world.zones[zone]);
        for (name, value) in world.tables.documents.get(&(self.name, zone.to_owned())).into_iter().flatten() {
            if let Some(member) = json.get_mut(name) {
                *member = value.clone();
            }
        }
        json
    }

    pub(super) fn objects(&self, world: &World, are_changed: bool) -> Vec<CloudObject> {
        let is_changed = |zone: &Zone| world.tables.documents.contains_key(&(self.name, zone.id.clone()));
        let object = |zone: &Zone| CloudObject {
            product: self.name,
            scope: zone.id.clone(),
            id: zone.id.clone(),
            key: zone.name.to_string(),
            json: self.read(world, &zone.id),
        };
        world.zones.values().filter(|zone| is_changed(zone) == are_changed).map(object).collect()
    }

    /// Replaces the document. A member that `json` omits gets its default.
    pub(super) fn store(&self, world: &mut World, context: &Context<'_>, json: &Value) {
        let (before, slot) = (self.read(world, context.scope), (self.name, context.scope.to_owned()));
        match differing(json, &(self.defaults)(&world.zones[context.scope])) {
            changed if changed.is_empty() => world.tables.documents.remove(&slot),
            changed => world.tables.documents.insert(slot, changed),
        };
        let after = self.read(world, context.scope);
        if before != after {
            table::record(world, context, self.name, context.scope.to_owned(), Some(&before), Some(&after));
        }
    }

    /// Changes and returns the document, unless `change` refuses.
    pub(super) fn update(
        &self,
        world: &mut World,
        context: &Context<'_>,
        change: impl FnOnce(&Zone, &mut Value) -> Outcome<()>,
    ) -> Outcome<Value> {
        let mut json = self.read(world, context.scope);
        change(&world.zones[context.scope], &mut json)?;
        self.store(world, context, &json);
        Ok(json)
    }

    pub(super) fn merge(&self, world: &mut World, context: &Context<'_>, patch: &Value) -> Outcome<()> {
        let before = self.read(world, context.scope);
        let mut changes = differing(&merged(&before, patch), &before);
        changes.remove("name");
        (self.edit)(world, context, &changes)
    }
}

/// The members of `json` that `base` lacks or has with another value.
fn differing(json: &Value, base: &Value) -> Map<String, Value> {
    let members = json.as_object().into_iter().flatten().filter(|(name, value)| base[*name] != **value);
    members.map(|(name, value)| (name.clone(), value.clone())).collect()
}

/// Unlike in a merge patch, null is a value.
fn merged(base: &Value, patch: &Value) -> Value {
    let (Value::Object(old), Value::Object(new)) = (base, patch) else { return patch.clone() };
    let new = new.iter().map(|(name, value)| (name.clone(), merged(&base[name], value)));
    old.clone().into_iter().chain(new).collect()
}
