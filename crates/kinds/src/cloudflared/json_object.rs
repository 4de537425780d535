//! Reads the fields of a JSON object as Go's `encoding/json` does: names are case-insensitive, `null` counts as absent,
//! unknown fields are ignored, and types must match exactly.

use serde_json::{Map, Value};

use super::validation::{Cause, Expected, FieldPath, ValidationError};

/// A JSON object and its field path in the configuration.
pub(super) struct JsonObject<'a> {
    place: FieldPath,
    /// `None` for `null`, which is treated as an empty object.
    map: Option<&'a Map<String, Value>>,
}

impl<'a> JsonObject<'a> {
    pub(super) fn read(value: &'a Value, place: FieldPath) -> Result<Self, ValidationError> {
        match value {
            Value::Null => Ok(Self { place, map: None }),
            Value::Object(map) => Ok(Self { place, map: Some(map) }),
            _ => Err(place.refuse(Cause::Type(Expected::Object))),
        }
    }

    pub(super) fn place(&self, name: &str) -> FieldPath {
        self.place.below(name)
    }

    /// Returns the value that Go would decode into the named field.
    pub(super) fn get(&self, name: &str) -> Result<Option<&'a Value>, ValidationError> {
        let mut found: Option<(&str, &Value)> = None;
        for (key, value) in self.map.into_iter().flatten().filter(|(key, _)| same_field(key, name)) {
            if let Some((other, _)) = found {
                return Err(self.place(name).refuse(Cause::SameField(other.to_owned(), key.clone())));
            }
            found = Some((key, value));
        }
        Ok(found.map(|(_, value)| value).filter(|value| !value.is_null()))
    }

    pub(super) fn object(&self, name: &str) -> Result<Option<Self>, ValidationError> {
        self.get(name)?.map(|value| Self::read(value, self.place(name))).transpose()
    }

    pub(super) fn list(&self, name: &str) -> Result<&'a [Value], ValidationError> {
        match self.get(name)? {
            None => Ok(&[]),
            Some(Value::Array(list)) => Ok(list),
            Some(_) => Err(self.wrong(name, Expected::List)),
        }
    }

    pub(super) fn text(&self, name: &str) -> Result<Option<&'a str>, ValidationError> {
        self.typed(name, Expected::Text, Value::as_str)
    }

    pub(super) fn boolean(&self, name: &str) -> Result<Option<bool>, ValidationError> {
        self.typed(name, Expected::Boolean, Value::as_bool)
    }

    pub(super) fn integer(&self, name: &str, expected: Expected) -> Result<Option<i64>, ValidationError> {
        self.typed(name, expected, Value::as_i64)
    }

    pub(super) fn natural(&self, name: &str) -> Result<Option<u64>, ValidationError> {
        self.typed(name, Expected::Natural, Value::as_u64)
    }

    fn typed<T>(
        &self,
        name: &str,
        expected: Expected,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<Option<T>, ValidationError> {
        let Some(value) = self.get(name)? else { return Ok(None) };
        read(value).map(Some).ok_or_else(|| self.wrong(name, expected))
    }

    fn wrong(&self, name: &str, expected: Expected) -> ValidationError {
        self.place(name).refuse(Cause::Type(expected))
    }
}

/// Go folds names by Unicode: `ſ` is an `s`, and the Kelvin sign a `k`.
fn same_field(key: &str, name: &str) -> bool {
    let folded = |c: char| match c {
        '\u{17F}' => 's',
        '\u{212A}' => 'k',
        c => c.to_ascii_lowercase(),
    };
    key == name || key.chars().map(folded).eq(name.chars().map(folded))
}
