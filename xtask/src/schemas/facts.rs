//! Writes the extracted API schemas, sorted and with one operation or schema per line, so that an API change gives a
//! readable diff.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

/// How a schema names another: below `schemas` of the same file.
pub(super) const REFERENCE: &str = "#/schemas/";

/// The schemas of the operations, and the named schemas that those refer to.
pub(super) struct Facts {
    source: String,
    operations: BTreeMap<String, Value>,
    schemas: BTreeMap<String, Value>,
}

impl Facts {
    pub(super) fn new(
        source: String,
        operations: BTreeMap<String, Value>,
        schemas: BTreeMap<String, Value>,
    ) -> Self {
        Self { source, operations, schemas }
    }

    pub(super) fn summary(&self) -> String {
        format!("{} operations, {} schemas of {}", self.operations.len(), self.schemas.len(), self.source)
    }

    pub(super) fn text(&self) -> String {
        let lines = |entries: &BTreeMap<String, Value>| {
            let line = |(name, value): (&String, &Value)| {
                format!("    {}: {}", Value::from(name.as_str()), sorted(value))
            };
            entries.iter().map(line).collect::<Vec<_>>().join(",\n")
        };
        format!(
            "{{\n  \"source\": {},\n  \"operations\": {{\n{}\n  }},\n  \"schemas\": {{\n{}\n  }}\n}}\n",
            Value::from(self.source.as_str()),
            lines(&self.operations),
            lines(&self.schemas)
        )
    }
}

/// With the names in order, whatever the order that they were read in.
fn sorted(value: &Value) -> Value {
    match value {
        Value::Object(members) => {
            let members: BTreeMap<&String, &Value> = members.iter().collect();
            Value::Object(
                members.into_iter().map(|(name, value)| (name.clone(), sorted(value))).collect::<Map<_, _>>(),
            )
        }
        Value::Array(items) => Value::Array(items.iter().map(sorted).collect()),
        other => other.clone(),
    }
}
