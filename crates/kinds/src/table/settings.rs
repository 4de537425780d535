//! Describes a kind whose fields are settings of its parent, and maps their endpoints to one document.

use serde_json::{Value, json};

use super::{Field, Kind, Permission, Shape};
use crate::json::put;

/// Settings that always exist. Hooks and status fields see them as one document, which has the parent's ID.
#[derive(Clone, Copy, Debug)]
pub struct SettingsRoutes {
    /// The endpoints. One that fills the document's top level comes first.
    pub endpoints: &'static [Endpoint],
    /// Pairs of fields, of which the first is compared and written after a write of the second.
    pub after: &'static [(&'static str, &'static str)],
    /// The boolean fields that a POST turns on and a DELETE turns off, each with the path template.
    pub toggles: &'static [(&'static str, &'static str)],
}

/// A path at which one field is read and written, or all fields that have no endpoint of their own.
#[derive(Clone, Copy, Debug)]
pub struct Endpoint {
    /// The path template.
    pub path: &'static str,
    /// JSON pointer to its value in the document.
    pub wire: &'static str,
    /// JSON pointer to its value in requests and responses.
    pub at: &'static str,
    /// Whether Cloudflare spells the boolean value as `on` or `off`.
    pub on_off: bool,
    /// Whether an export leaves it out, because even its read fails without a paid add-on.
    pub only_if_named: bool,
    /// The error code of a read while the setting does not exist. The empty string then removes it with a DELETE.
    pub absent_code: Option<i64>,
    /// If not empty, the write is a PUT of the whole value without these members. Otherwise it is a PATCH.
    pub read_only: &'static [&'static str],
    /// The permission that it requires.
    pub permission: Permission,
}

impl Endpoint {
    /// Whether a response can be this endpoint's. It may lack the value of a setting that was never written.
    #[must_use]
    pub fn accepts(&self, response: &Value) -> bool {
        response.as_object().is_some_and(|members| !members.is_empty())
    }

    /// Copies the value in a response to the document.
    pub fn read(&self, response: &Value, document: &mut Value) {
        let value = match response.pointer(self.at) {
            // TLS 1.3 reads `zrt` instead of `on` while 0-RTT is on too.
            Some(Value::String(word)) if self.on_off => json!(word != "off"),
            value => value.cloned().unwrap_or_default(),
        };
        put(document, self.wire, value);
    }

    /// Builds a request or a response that has this value.
    #[must_use]
    pub fn message(&self, value: Value) -> Value {
        let word =
            value.as_bool().filter(|_| self.on_off).map(|is_on| json!(if is_on { "on" } else { "off" }));
        let mut message = Value::Null;
        put(&mut message, self.at, word.unwrap_or(value));
        message
    }
}

impl Kind {
    /// Returns the kind's settings, which are empty unless it has [`Shape::Settings`].
    #[must_use]
    pub const fn settings(&self) -> SettingsRoutes {
        match self.shape {
            Shape::Settings(settings) => settings,
            _ => SettingsRoutes { endpoints: &[], after: &[], toggles: &[] },
        }
    }

    /// Returns the endpoint that holds a location in the document of the settings.
    #[must_use]
    pub fn endpoint(&self, wire: &str) -> Option<&'static Endpoint> {
        let holds = |it: &&Endpoint| {
            wire.strip_prefix(it.wire).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        self.settings().endpoints.iter().rfind(holds)
    }

    /// Returns the endpoints of the settings that a spec names, each with those fields.
    #[must_use]
    pub fn named_settings(&self, spec: &Value) -> Vec<(&'static Endpoint, Vec<&'static Field>)> {
        let mut all = Vec::from_iter(self.settings().endpoints.iter().map(|endpoint| (endpoint, Vec::new())));
        for field in self.fields.iter().filter(|field| !spec[field.name].is_null()) {
            let path = self.endpoint(field.wire).map(|it| it.path);
            all.iter_mut().filter(|(it, _)| Some(it.path) == path).for_each(|(_, fields)| fields.push(field));
        }
        all.retain(|(_, fields)| !fields.is_empty());
        all
    }
}
