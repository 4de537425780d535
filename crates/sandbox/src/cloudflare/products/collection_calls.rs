//! Stores the objects of every [`Collection`], and answers requests and dashboard edits from its declaration.

use std::borrow::Cow;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::collection::{Collection, Field, Use, Write};
use super::table::{self, Table};
use super::{Context, Outcome};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::query::Page;
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::switches::TooLarge;
use crate::cloudflare::zone::is_younger;

#[derive(Clone)]
pub(super) struct Stored {
    pub(super) json: Value,
    created: Timestamp,
}

impl Collection {
    pub(super) fn table<'w>(&self, world: &'w World) -> &'w Table<Stored> {
        world.tables.collections.get(self.name).unwrap_or(const { &Table::EMPTY })
    }

    pub(super) fn id_of<'j>(&self, json: &'j Value) -> Cow<'j, str> {
        match &json[self.id] {
            Value::Number(id) => id.to_string().into(),
            id => id.as_str().unwrap_or_default().into(),
        }
    }

    pub(super) fn key_of<'j>(&self, json: &'j Value) -> &'j str {
        json[self.key].as_str().unwrap_or_default()
    }

    pub(super) fn by_key<'w>(&self, world: &'w World, scope: &str, key: &str) -> Option<&'w Stored> {
        self.table(world).in_scope(scope).find(|stored| self.key_of(&stored.json) == key)
    }

    pub(super) fn find<'w>(&self, world: &'w World, scope: &str, id: &str) -> Outcome<&'w Stored> {
        let by_key = || self.by_key(world, scope, id).filter(|_| self.is_addressed_by_key);
        Ok(self.table(world).get(scope, id).or_else(by_key).ok_or(self.not_found)?)
    }

    /// Whether the object with this ID was created less than `lag` ago.
    pub(super) fn is_younger(
        &self,
        world: &World,
        context: &Context<'_>,
        id: &str,
        lag: std::time::Duration,
    ) -> bool {
        let stored = self.table(world).get(context.scope, id);
        stored.is_some_and(|it| is_younger(it.created, context.now, lag, context.actor))
    }

    pub(super) fn read(&self, world: &World, scope: &str, json: &Value) -> Value {
        without(self.redacted(self.view(world, scope, json)), self.contents)
    }

    fn redacted(&self, mut json: Value) -> Value {
        for (parent, name) in self.hidden.iter().filter_map(|pointer| pointer.rsplit_once('/')) {
            if let Some(parent) = json.pointer_mut(parent) {
                *parent = without(parent.take(), &[name]);
            }
        }
        json
    }

    fn view(&self, world: &World, scope: &str, json: &Value) -> Value {
        let mut json = json.clone();
        (self.related)(world, scope, &mut json);
        json
    }

    pub(super) fn objects(&self, world: &World) -> Vec<CloudObject> {
        let view = |(scope, stored): (&String, &Stored)| CloudObject {
            product: self.name,
            scope: scope.clone(),
            id: self.id_of(&stored.json).into_owned(),
            key: self.key_of(&stored.json).to_owned(),
            json: self.view(world, scope, &stored.json),
        };
        self.table(world).all().map(view).collect()
    }

    pub(super) fn serve(&self, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
        let (method, id) = (call.routed.row.method, call.id(1));
        let result = match method {
            "GET" if id.is_empty() => return self.list(world, context, call),
            "GET" => {
                let stored = self.find(world, context.scope, id)?;
                let lag = world.switches.lag.read_after_create;
                if self.lags && is_younger(stored.created, context.now, lag, context.actor) {
                    return Err(self.not_found.into());
                }
                self.read(world, context.scope, &stored.json)
            }
            "POST" => {
                let stored = self.write(world, context, Some(method), None, &call.json()?)?;
                let mut json = (self.written)(self, world, context.scope, &stored);
                (self.announced)(&mut json);
                json
            }
            "DELETE" => self.delete(world, context, id)?,
            _ => {
                let method = if self.put_merges { "PATCH" } else { method };
                let stored = self.write(world, context, Some(method), Some(id), &call.json()?)?;
                (self.written)(self, world, context.scope, &stored)
            }
        };
        Ok(Reply::value(&without(result, self.contents)))
    }

    fn list(&self, world: &World, context: &Context<'_>, call: &Call) -> Outcome {
        let lag = world.switches.lag.list_after_create;
        let is_visible =
            |it: &&Stored| !(self.lags && is_younger(it.created, context.now, lag, context.actor));
        let mut rows =
            self.table(world).in_scope(context.scope).filter(is_visible).map(|it| &it.json).collect();
        (self.select)(&call.query, &mut rows)?;
        let row = |json: &&Value| without(self.read(world, context.scope, json), self.unlisted);
        let Some(bounds) = self.pages else { return Ok(Reply::value(&rows.iter().map(row).collect())) };
        let page = match self.bad_page {
            Some(error) => Page::of(&call.query, bounds, world.switches.too_large_per_page).or(Err(error))?,
            None => Page::of(&call.query, bounds, TooLarge::Cap)?,
        };
        let (rows, info) = page.cut(&rows);
        let reply = Reply::page(rows.iter().map(row).collect::<Value>().to_string(), info);
        Ok((self.listed)(reply))
    }

    /// The object with the fields of the request.
    pub(super) fn validated(&self, write: &Write<'_>) -> Outcome<Value> {
        let defaults: Value = serde_json::from_str(self.defaults).unwrap_or_default();
        let mut json = write.before.unwrap_or(&defaults).clone();
        self.fields.iter().try_for_each(|field| field.apply(write, &defaults, &mut json))?;
        Ok(json)
    }

    /// Creates an object, or updates the one with this ID.
    pub(super) fn write(
        &self,
        world: &mut World,
        context: &Context<'_>,
        method: Option<&str>,
        id: Option<&str>,
        body: &Value,
    ) -> Outcome<Value> {
        let old = id.map(|id| self.find(world, context.scope, id)).transpose()?.cloned();
        let write = Write { context, method, before: old.as_ref().map(|old| &old.json), body };
        let mut json = self.validated(&write)?;
        (self.prepare)(world, &write, &mut json)?;
        for (product, pointer, value) in world.switches.stored_forms.iter().filter(|_| method.is_some()) {
            if let Some((place, name)) = pointer.rsplit_once('/').filter(|_| product == self.name)
                && let Some(Value::Object(members)) = json.pointer_mut(place)
            {
                members.insert(
                    name.to_owned(),
                    serde_json::from_str(value).unwrap_or_else(|_| value.as_str().into()),
                );
            }
        }
        let key = self.key_of(&json);
        if let Some(exists) = self.exists
            && self
                .by_key(world, context.scope, key)
                .is_some_and(|other| other.json[self.id] != json[self.id])
        {
            return Err(exists.about(key));
        }
        match write.before {
            Some(before) => (self.updated)(world, context.scope, self.key_of(before), key),
            None if self.has_numeric_id => json[self.id] = new_number(world),
            None => json[self.id] = (self.new_id)(&world.ids.next()).into(),
        }
        match self.secret {
            Some(secret) if method.is_none() && body[secret].is_string() => {
                json[secret] = body[secret].clone()
            }
            Some(secret) if old.is_none() => json[secret] = new_secret(world),
            _ => {}
        }
        for member in self.created.filter(|_| old.is_none()).into_iter().chain(self.modified) {
            json[member] = stamp(context.now).into();
        }
        let stored = Stored { json: json.clone(), created: old.map_or(context.now, |old| old.created) };
        self.replace(world, context, &self.id_of(&json), Some(stored));
        Ok(json)
    }

    pub(super) fn delete(&self, world: &mut World, context: &Context<'_>, id: &str) -> Outcome<Value> {
        let json = self.find(world, context.scope, id)?.json.clone();
        let result = (self.deleting)(world, context.scope, &json)?;
        self.replace(world, context, &self.id_of(&json), None);
        Ok(result)
    }

    /// Stores or removes an object, and records the change.
    pub(super) fn replace(&self, world: &mut World, context: &Context<'_>, id: &str, new: Option<Stored>) {
        let objects = world.tables.collections.entry(self.name).or_default().scope_mut(context.scope);
        let old = objects.remove(id);
        objects.extend(new.clone().map(|new| (id.to_owned(), new)));
        let [before, after] =
            [old, new].map(|stored| stored.map(|it| without(self.redacted(it.json), self.secret.as_slice())));
        table::record(world, context, self.name, id.to_owned(), before.as_ref(), after.as_ref());
    }
}

impl Field {
    /// Validates the field of a request, and sets it in the object.
    fn apply(&self, write: &Write<'_>, defaults: &Value, json: &mut Value) -> Outcome<()> {
        let Self(pointer, usage, shape, error) = self;
        let (parent, name) = pointer.rsplit_once('/').unwrap_or_default();
        let given = write.body.pointer(pointer).filter(|value| !value.is_null());
        let default = defaults.pointer(pointer);
        let value = match (usage, given) {
            (Use::Fixed | Use::CreateOnly, _) | (Use::Kept, None) if write.before.is_some() => return Ok(()),
            (Use::UpdateOnly, _) if write.method == Some("POST") => return Ok(()),
            (Use::Nullable, None) if write.body.pointer(pointer).is_some() => default,
            (_, None) if write.method == Some("PATCH") => return Ok(()),
            (_, Some(value)) if shape.accepts(value) => Some(value),
            (_, None) if write.method.is_none() && default.is_some() => default,
            (_, Some(_)) | (Use::Required | Use::Kept | Use::Fixed, None) => return Err(error.about(name)),
            (_, None) => default,
        };
        let parent = parent.split('/').skip(1).fold(json, |json, step| &mut json[step]);
        match value {
            Some(value) => parent[name] = value.clone(),
            None => json_patch::merge(parent, &json!({ name: null })),
        }
        Ok(())
    }
}

/// Simulations search all output for the words at its end.
pub(super) fn new_secret(world: &mut World) -> Value {
    (world.ids.next() + "ThatNoOutputMayEverShow").into()
}

/// An ID of nine digits, so that IDs sort alike as numbers and as text.
fn new_number(world: &mut World) -> Value {
    (100_000_000 + u32::from_str_radix(&world.ids.next()[..7], 16).unwrap_or_default()).into()
}

fn without(mut json: Value, members: &[&str]) -> Value {
    if let Some(object) = json.as_object_mut() {
        object.retain(|name, _| !members.contains(&name.as_str()));
    }
    json
}
