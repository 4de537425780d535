//! Converts structured DNS records, such as SRV and CAA, to one normalized `data` object. Cloudflare returns them as
//! `data`, `content` and a top-level priority. Users write either `spec.data` or `spec.content` in zone file syntax.

use serde_json::{Map, Value};

use super::layout::{self, Layout, Line};
use crate::hooks::json_field;
use crate::json;
use crate::table::{SpecError, invalid};

/// Returns the record's normalized `data`. Unparsable content is returned as a string, so that it equals no valid
/// record. Cloudflare sometimes returns `data` and `content` that disagree. In that case `data` wins.
pub(super) fn canonical(layout: &Layout, wire: &Value) -> Option<Value> {
    let content = json::text(wire, "content");
    let data = json::present(wire, "data");
    // `data` may contain only parts of other record types, so use it only if this type's identifying part is set.
    let is_own = |data: &&Value| layout.mark().is_some_and(|mark| !json::text(data, mark.name).is_empty());
    match (data.filter(is_own), data, content) {
        (Some(own), _, _) => Some(canonical_data(layout, own, wire)),
        (None, Some(data), "") if data.is_object() => Some(canonical_data(layout, data, wire)),
        (None, data, "") => data.cloned(),
        (None, _, content) => Some(match layout.read(content) {
            Some(data) => canonical_data(layout, &data, wire),
            None => content.into(),
        }),
    }
}

fn canonical_data(layout: &Layout, data: &Value, wire: &Value) -> Value {
    let parts = layout.parts.iter().map(|part| {
        // Cloudflare also returns an SRV record's priority at the top level, and omits it from `content`.
        let is_above = part.name == "priority" && json::present(data, part.name).is_none();
        (part.name.to_owned(), part.canonical(if is_above { wire } else { data }))
    });
    Value::Object(parts.collect())
}

/// Builds the `data` to send from a spec. It contains exactly the parts of this record type.
pub(super) fn outgoing(layout: &Layout, spec: &Value, zone: &str) -> Result<Value, SpecError> {
    let written = Written::read(layout, spec)?;
    let mut data = Map::new();
    for part in layout.parts {
        let value =
            part.outgoing(&written.data, zone).map_err(|problem| written.invalid(part.name, &problem))?;
        data.insert(part.name.to_owned(), value);
    }
    Ok(Value::Object(data))
}

/// Formats normalized `data` for the record's key.
pub(super) fn rendered(layout: &Layout, data: &Value) -> String {
    if !data.is_object() {
        return json_field::rendered(Some(data));
    }
    let parts: Vec<String> = layout.parts.iter().map(|part| part.rendered(data)).collect();
    parts.join(" ").trim_end().to_owned()
}

/// A lower bound on the record's size in wire format.
pub(super) fn wire_bytes(layout: &Layout, data: &Value) -> usize {
    layout.parts.iter().map(|part| part.wire_bytes(data)).sum()
}

/// The parts of a record as a user wrote them.
struct Written {
    data: Value,
    /// The spec field that the parts came from. Errors are reported against it.
    field: &'static str,
}

impl Written {
    fn read(layout: &Layout, spec: &Value) -> Result<Self, SpecError> {
        let shape = || format!("an object with {}", layout.names());
        let (data, field) = match (json::present(spec, "data"), json::text(spec, "content")) {
            (Some(data), "") if data.is_object() => (data.clone(), "data"),
            (Some(_), "") => return Err(invalid("data", format!("must be {}", shape()))),
            (Some(_), _) => {
                return Err(invalid("content", "cannot be combined with data; remove one of them"));
            }
            (None, "") => {
                return Err(invalid("data", format!("is missing; this type needs {}", shape())));
            }
            (None, content) => {
                let problem = || format!("cannot be parsed; correct it, or set data to {}", shape());
                (layout.read(content).ok_or_else(|| invalid("content", problem()))?, "content")
            }
        };
        // An SRV record's priority may be left out, so three numbers would be read as weight, port and target.
        if field == "content"
            && layout.line == Line::WordsAfterFirst
            && data["priority"].is_null()
            && json_field::count(&data["target"]).is_some()
        {
            return Err(invalid(field, format!("its target is missing; write {}", layout.names())));
        }
        // Parts of other types are dropped, because users copy them from API responses. An unknown name is a typo.
        let unknown = data.as_object().and_then(|data| data.keys().find(|name| !layout::is_known_part(name)));
        if let Some(unknown) = unknown {
            let problem = format!("is an unknown field; this record type has {}", layout.names());
            return Err(invalid(&format!("data.{unknown}"), problem));
        }
        Ok(Self { data, field }.with_priority(layout, spec))
    }

    // Falls back to the spec's top-level priority if `data` has none.
    fn with_priority(mut self, layout: &Layout, spec: &Value) -> Self {
        if layout.part("priority").is_some()
            && json::present(&self.data, "priority").is_none()
            && let (Some(data), Some(value)) = (self.data.as_object_mut(), json::present(spec, "priority"))
        {
            data.insert("priority".to_owned(), value.clone());
        }
        self
    }

    fn invalid(&self, part: &str, problem: &str) -> SpecError {
        match self.field {
            "data" => invalid(&format!("data.{part}"), problem),
            field => invalid(field, format!("its {part} {problem}")),
        }
    }
}
