//! Storage for the objects of a registered product. [`store`] and [`remove`] record each write in the history.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::{Context, Tables};
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::state::{ObjectKind, Recorded, World};

/// An object that a [`Table`] holds.
pub(super) trait Object: Sized + 'static {
    /// The name of its product.
    const PRODUCT: &'static str;

    fn table(tables: &Tables) -> &Table<Self>;

    fn table_mut(tables: &mut Tables) -> &mut Table<Self>;

    fn id(&self) -> &str;

    /// What a person calls it. Unique within a scope.
    fn key(&self) -> String;

    /// What identifies it in its table, if its ID alone does not.
    fn slot(&self) -> String {
        self.id().to_owned()
    }

    /// What the API's read returns. It goes into the history, so it must hold no secret.
    fn json(&self) -> Value;

    /// [`Object::json`] plus the state that the API keeps elsewhere or never returns.
    fn view(&self) -> Value {
        self.json()
    }
}

/// Objects by scope and [`Object::slot`].
pub(super) struct Table<T>(BTreeMap<String, BTreeMap<String, T>>);

impl<T> Default for Table<T> {
    fn default() -> Self {
        Self::EMPTY
    }
}

impl<T> Table<T> {
    pub(super) const EMPTY: Self = Self(BTreeMap::new());

    pub(super) fn scope_mut(&mut self, scope: &str) -> &mut BTreeMap<String, T> {
        self.0.entry(scope.to_owned()).or_default()
    }

    pub(super) fn get(&self, scope: &str, slot: &str) -> Option<&T> {
        self.0.get(scope)?.get(slot)
    }

    pub(super) fn in_scope(&self, scope: &str) -> impl Iterator<Item = &T> + use<'_, T> {
        self.0.get(scope).into_iter().flat_map(BTreeMap::values)
    }

    /// For changes that are side effects, which the history does not record.
    pub(super) fn in_scope_mut(&mut self, scope: &str) -> impl Iterator<Item = &mut T> + use<'_, T> {
        self.0.get_mut(scope).into_iter().flat_map(BTreeMap::values_mut)
    }

    /// Every object with its scope.
    pub(super) fn all(&self) -> impl Iterator<Item = (&String, &T)> {
        self.0.iter().flat_map(|(scope, objects)| objects.values().map(move |object| (scope, object)))
    }
}

/// The generic view of a product's objects.
pub(super) fn objects<T: Object>(world: &World) -> Vec<CloudObject> {
    let view = |(scope, object): (&String, &T)| CloudObject {
        product: T::PRODUCT,
        scope: scope.clone(),
        id: object.id().to_owned(),
        key: object.key(),
        json: object.view(),
    };
    T::table(&world.tables).all().map(view).collect()
}

/// Creates or replaces an object, and returns what a read of it returns.
pub(super) fn store<T: Object>(world: &mut World, context: &Context<'_>, object: T) -> Value {
    let (id, after) = (object.id().to_owned(), object.json());
    let objects = T::table_mut(&mut world.tables).scope_mut(context.scope);
    let before = objects.insert(object.slot(), object).map(|before| before.json());
    record(world, context, T::PRODUCT, id, before.as_ref(), Some(&after));
    after
}

/// Deletes an object, if it exists.
pub(super) fn remove<T: Object>(world: &mut World, context: &Context<'_>, slot: &str) -> Option<T> {
    let object = T::table_mut(&mut world.tables).0.get_mut(context.scope)?.remove(slot)?;
    record(world, context, T::PRODUCT, object.id().to_owned(), Some(&object.json()), None);
    Some(object)
}

/// Adds a change to the history.
pub(super) fn record(
    world: &mut World,
    context: &Context<'_>,
    product: &'static str,
    id: String,
    before: Option<&Value>,
    after: Option<&Value>,
) {
    let text = |json: Option<&Value>| json.map(|json| Arc::from(json.to_string()));
    let zone_id = if world.zones.contains_key(context.scope) { context.scope } else { "" };
    world.history.push(Recorded {
        at: context.now,
        object: ObjectKind::Product(product),
        zone_id: zone_id.to_owned(),
        id,
        who: context.actor.id.clone(),
        before: text(before),
        after: text(after),
    });
}
