//! Parses JSON manifests. A file may contain several concatenated values, and each keeps its line number. The size and
//! depth limits are the same as for YAML.

use std::cell::RefCell;
use std::fmt;

use serde::de::{DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::{Deserializer, Map, Value};

use super::budget::Budget;
use super::scalar;
use super::yaml::{LineMessage, Parsed, twice};

/// The text of one JSON value and its first line number, starting at 1.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Part<'t> {
    pub(crate) line: usize,
    pub(crate) text: &'t str,
}

/// A syntax error in a sequence of JSON values.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct SyntaxError {
    /// The number of complete values before the error.
    pub(crate) values: usize,
    pub(crate) fault: LineMessage,
}

/// Splits a text into its top-level JSON values.
pub(crate) fn split(text: &str) -> Result<Vec<Part<'_>>, SyntaxError> {
    let mut stream = Deserializer::from_str(text).into_iter::<IgnoredAny>();
    let mut parts = Vec::new();
    let (mut counted, mut line) = (0, 1);
    loop {
        let before = stream.byte_offset();
        match stream.next() {
            None => return Ok(parts),
            Some(Err(error)) => {
                return Err(SyntaxError { values: parts.len(), fault: fault(text, &error) });
            }
            Some(Ok(IgnoredAny)) => {
                let read = text.get(before..stream.byte_offset()).unwrap_or_default();
                let start = before + read.len() - read.trim_start().len();
                line += text.get(counted..start).unwrap_or_default().matches('\n').count();
                counted = start;
                parts.push(Part { line, text: read.trim() });
            }
        }
    }
}

/// Parses one value. The last of two equal keys wins, as in YAML.
pub(super) fn parse(text: &str, budget: &mut Budget) -> Result<Parsed, LineMessage> {
    let state = RefCell::new((budget, Vec::new()));
    let value = Bounded { state: &state, depth: 0 }.deserialize(&mut Deserializer::from_str(text));
    Ok((value.map_err(|error| fault(text, &error))?, state.into_inner().1))
}

/// Converts a parser error. The position is removed from the message, because the caller reports the line in the file.
fn fault(text: &str, error: &serde_json::Error) -> LineMessage {
    let said = if error.is_data() {
        // This is the message of an exceeded budget.
        let message = error.to_string();
        message.rsplit_once(" at line ").map_or(message.as_str(), |(said, _)| said).to_owned()
    } else {
        format!("invalid JSON: {}", kinds::json::syntax_problem(text, error))
    };
    LineMessage { line: Some(error.line()).filter(|line| *line > 0), said }
}

/// Deserializes a value while enforcing the size and depth limits.
#[derive(Clone, Copy)]
struct Bounded<'s, 'b> {
    /// The budget, and the warnings so far.
    state: &'s RefCell<(&'b mut Budget, Vec<LineMessage>)>,
    depth: usize,
}

impl Bounded<'_, '_> {
    fn count<E: serde::de::Error>(self) -> Result<(), E> {
        self.state.borrow_mut().0.node(self.depth).map_err(E::custom)
    }

    const fn within(self) -> Self {
        Self { depth: self.depth + 1, ..self }
    }
}

impl<'de> DeserializeSeed<'de> for Bounded<'_, '_> {
    type Value = Value;

    fn deserialize<D: serde::Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        self.count()?;
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Bounded<'_, '_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(scalar::float(value).unwrap_or_default())
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let within = self.within();
        let mut list = Vec::new();
        while let Some(item) = items.next_element_seed(within)? {
            list.push(item);
        }
        Ok(Value::Array(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Value, A::Error> {
        let within = self.within();
        let mut map = Map::new();
        while let Some(key) = fields.next_key::<String>()? {
            self.count()?;
            if map.contains_key(&key) {
                self.state.borrow_mut().1.push(LineMessage { line: None, said: twice(&key) });
            }
            map.insert(key, fields.next_value_seed(within)?);
        }
        Ok(Value::Object(map))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::manifest::budget::{DEPTH_MAX, NODES_MAX};

    #[test]
    fn values_know_their_lines() {
        let parts = split("\n{\"a\":\n1}\n\n{\"b\": 2} {\"c\": 3}").unwrap();
        let seen: Vec<_> = parts.iter().map(|part| (part.line, part.text)).collect();
        assert_eq!(seen, [(2, "{\"a\":\n1}"), (5, "{\"b\": 2}"), (5, "{\"c\": 3}")]);
    }

    #[test]
    fn a_fault_knows_what_stands_before_it() {
        let broken = split("{\"a\": 1}\n{\"b\": [2}\n").unwrap_err();
        assert_eq!((broken.values, broken.fault.line), (1, Some(2)));
        assert!(broken.fault.said.ends_with("check the double quotes, commas and brackets"), "{broken:?}");
    }

    #[test]
    fn what_json_can_say_is_read_within_bounds() {
        let read = |text: &str| parse(text, &mut Budget::default());
        let text = "{\t\"a\": [1, -2, 0.5, 60.0, true, null, \"\\ud83d\\ude00\\/\"]}";
        assert_eq!(read(text).unwrap().0, json!({"a": [1, -2, 0.5, 60, true, null, "😀/"]}));
        let (value, warnings) = read("{\"a\": {\"b\": 1,\n\"b\": 2}}").unwrap();
        assert_eq!((value, &warnings[0].said), (json!({"a": {"b": 2}}), &twice("b")));
        let deep = format!("{}{}", "[".repeat(DEPTH_MAX + 2), "]".repeat(DEPTH_MAX + 2));
        assert!(read(&deep).unwrap_err().said.starts_with("nested more than 64 levels deep"));
        let long = format!("[{}0]", "0,".repeat(NODES_MAX));
        assert!(read(&long).unwrap_err().said.starts_with("the input has more than 4000000 values"));
    }
}
