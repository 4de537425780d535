//! Derives the spec fields from the bodies of a create and an update, and from the object that a read returns.
//!
//! Nested objects are flattened, so that each value is compared and can be left unmanaged on its own.

use heck::{ToLowerCamelCase as _, ToSnakeCase as _};
use kindgen::table::Sent;
use serde_json::Value;

use super::api::Api;
use super::toml::Toml;
use super::value;
use crate::kind::openapi::{JsonType, Shape};

/// The properties that usually identify an object, the most likely first.
const KEYS: [&str; 6] = ["name", "title", "hostname", "pattern", "domain", "email"];
/// Properties that Cloudflare sets, although some request schemas list them.
const SERVER_SET: [&str; 7] =
    ["id", "created_on", "created_at", "modified_on", "modified_at", "updated_at", "uuid"];

/// One spec field.
pub(super) struct Field {
    pub(super) name: String,
    /// Its place in Cloudflare's object.
    pub(super) wire: String,
    /// Its place in a request.
    pub(super) wire_in: String,
    pub(super) shape: Shape,
    pub(super) required: bool,
    pub(super) sent: Sent,
    pub(super) write_only: bool,
    pub(super) listed: bool,
}

/// The fields of a kind.
pub(super) struct Spec {
    /// The key field first, then the required fields.
    pub(super) fields: Vec<Field>,
    /// The properties whose type a table cannot express.
    pub(super) omitted: Vec<String>,
}

impl Spec {
    pub(super) fn of(api: &Api, stem: &str) -> Self {
        let mut spec = Self { fields: Vec::new(), omitted: Vec::new() };
        let (created, updated) = (api.create.writable_leaves(), api.update.1.writable_leaves());
        let only_updated = updated.iter().filter(|leaf| api.create.at(&leaf.pointer).is_none());
        let leaves =
            created.iter().map(|leaf| (leaf, leaf.required)).chain(only_updated.map(|leaf| (leaf, false)));
        for (leaf, required) in leaves {
            let property = leaf.pointer.trim_start_matches('/');
            let is_id = api.id.as_deref() == Some(property);
            let is_server_set = if is_id { !api.is_named } else { SERVER_SET.contains(&property) };
            if is_server_set || leaf.shape.deprecated && !required {
                continue;
            }
            let mut field = field(api, &leaf.pointer, leaf.shape, required);
            if value::type_name(&field.shape).is_none() {
                spec.omitted.push(leaf.pointer.clone());
            } else if !spec.fields.iter().any(|other| other.wire == field.wire) {
                field.name = spec.free_name(api, &field.wire, stem);
                spec.fields.push(field);
            }
        }
        spec.fields.sort_by_key(|field| !field.required);
        if let Some(at) = spec.key(api) {
            let key = spec.fields.remove(at);
            spec.fields.insert(0, Field { required: true, ..key });
        }
        spec
    }

    /// `/settings/delivery_delay` becomes `deliveryDelay`, and a queue's `/queue_name` becomes `name`.
    fn free_name(&self, api: &Api, wire: &str, stem: &str) -> String {
        let noun = stem.rsplit('_').next().unwrap_or_default();
        let short =
            wire.strip_prefix("/settings/").or_else(|| (wire == format!("/{noun}_name")).then_some("name"));
        let is_free = |short: &&str| {
            api.create.at(&format!("/{short}")).is_none()
                && self.fields.iter().all(|it| it.name != camel(short))
        };
        let name = camel(short.filter(is_free).unwrap_or(wire));
        let taken =
            self.fields.iter().filter(|field| field.name.trim_end_matches(char::is_numeric) == name).count();
        if self.fields.iter().any(|field| field.name == name) { format!("{name}{}", taken + 1) } else { name }
    }

    fn key(&self, api: &Api) -> Option<usize> {
        let rank = |field: &Field| {
            let is_id = api.is_named && api.id.as_deref() == field.wire.strip_prefix('/');
            let usual = KEYS.iter().position(|name| *name == field.name).unwrap_or(KEYS.len());
            let is_text = field.shape.type_ == Some(JsonType::String) && field.shape.values.is_empty();
            (!is_id, field.write_only || field.sent == Sent::Update, usual, !is_text)
        };
        self.fields.iter().enumerate().min_by_key(|(_, field)| rank(field)).map(|(at, _)| at)
    }
}

fn field(api: &Api, pointer: &str, shape: &Shape, required: bool) -> Field {
    // A few requests spell in camelCase what the object spells in snake_case.
    let snake = pointer.split('/').map(|name| name.to_snake_case()).collect::<Vec<_>>().join("/");
    let wire =
        if api.object.at(pointer).is_none() && api.object.at(&snake).is_some() { &snake } else { pointer };
    let shown = api.object.at(wire);
    let is_id = api.id.as_deref() == wire.strip_prefix('/');
    let sent = match (api.create.at(pointer), api.update.1.at(pointer)) {
        (Some(_), Some(_)) if !is_id => Sent::Always,
        (Some(_), _) => Sent::Create,
        (None, _) => Sent::Update,
    };
    Field {
        name: String::new(),
        wire: wire.to_owned(),
        wire_in: pointer.to_owned(),
        // The response often has the description and the limits that the request lacks.
        shape: shown
            .filter(|shown| shown.type_ == shape.type_)
            .cloned()
            .unwrap_or_default()
            .and(shape.clone()),
        required,
        sent,
        write_only: shape.write_only || shown.is_none() && !api.object.properties.is_empty(),
        listed: shown.is_none() || api.listed().at(wire).is_some(),
    }
}

/// A name in camelCase, with `ID` spelled as in Kubernetes.
pub(super) fn camel(name: &str) -> String {
    let name = name.to_lower_camel_case();
    name.strip_suffix("Id").map_or(name.clone(), |start| format!("{start}ID"))
}

/// Whether a property's name suggests that it holds a credential.
pub(super) fn is_secret(name: &str) -> bool {
    ["secret", "password", "token", "private_key", "psk"].iter().any(|word| name.contains(word))
}

impl Field {
    /// The API's default, if an update can restore it.
    pub(super) fn default(&self) -> Option<&Value> {
        let can_clear = self.sent != Sent::Create && !self.write_only;
        self.shape.default.as_ref().filter(|default| can_clear && value::allows(&self.shape, default))
    }

    pub(super) fn write(&self, toml: &mut Toml) {
        toml.section("[[spec]]");
        if is_secret(&self.wire) && self.shape.type_ == Some(JsonType::String) {
            toml.undecided(
                "anyone who can read the resource can read this. Use [[inputs]] and a hook for a secret.",
            );
        }
        if self.shape.item.as_deref().is_some_and(|item| !item.properties.is_empty()) {
            toml.undecided(
                "the items are compared as a whole. If Cloudflare adds defaults to them, write a hook.",
            );
        }
        toml.set("name", self.name.as_str());
        toml.set("type", value::type_name(&self.shape));
        value::doc(toml, &self.shape, &self.wire);
        if self.required {
            toml.set("required", true);
        }
        if self.sent == Sent::Create {
            toml.set("immutable", true);
        }
        value::constraints(toml, &self.shape);
        toml.set("wire", self.wire.as_str());
        if self.wire_in != self.wire {
            toml.set("wire_in", self.wire_in.as_str());
        }
        match self.sent {
            Sent::Always => {}
            Sent::Create => toml.set("sent", "create"),
            Sent::Update => toml.set("sent", "update"),
        }
        if self.write_only {
            toml.set("write_only", true);
        }
        if !self.listed {
            toml.set("listed", false);
        }
        match self.default() {
            _ if self.required => {}
            Some(default) => {
                toml.set("unset", "clear");
                toml.set("clear", default.to_string());
            }
            None => toml.set("unset", "keep"),
        }
        value::children(toml, "spec", &self.shape);
    }
}
