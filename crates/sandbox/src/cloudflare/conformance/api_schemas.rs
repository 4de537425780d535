//! Loads the request and response schemas of each Cloudflare API operation from `crates/sandbox/schemas`.
//!
//! `cargo xtask schemas` extracts them from Cloudflare's OpenAPI document.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;
use serde_json::Value;

use super::schema::{Id, Kind, Schemas, Written};

const DOCUMENT: &str = include_str!("../../../schemas/document.json");
/// The schema of what any operation may answer that refuses.
const REFUSAL: &str = "refusal";

/// Why the committed facts cannot be used: a fault of this program.
#[derive(Debug, thiserror::Error)]
pub(super) enum Unusable {
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Pattern(#[from] Box<regex::Error>),
    #[error("cannot resolve the schema reference {0}")]
    Reference(String),
}

/// The facts of all operations, compiled once for the process.
pub(super) static FACTS: LazyLock<Facts> = LazyLock::new(|| {
    Facts::read(DOCUMENT).unwrap_or_else(|error| panic!("crates/sandbox/schemas cannot be used: {error}"))
});

/// What the document says of one operation.
#[derive(Debug)]
pub(super) struct Operation {
    /// By status or class of statuses.
    pub(super) answers: BTreeMap<String, Id>,
    pub(super) request: Option<Request>,
}

/// What a request may say.
#[derive(Debug)]
pub(super) struct Request {
    /// Each identifier in the path.
    pub(super) path: Option<Id>,
    pub(super) query: Option<Id>,
    pub(super) body: Option<Id>,
    pub(super) needs_body: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenFacts {
    #[serde(rename = "source")]
    _source: String,
    operations: BTreeMap<String, WrittenOperation>,
    schemas: BTreeMap<String, Written>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenOperation {
    answers: BTreeMap<String, Written>,
    request: Option<WrittenRequest>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenRequest {
    path: Option<Written>,
    query: Option<Written>,
    body: Option<Written>,
    #[serde(default)]
    needs_body: bool,
}

/// See [`FACTS`].
#[derive(Debug, Default)]
pub(super) struct Facts {
    pub(super) schemas: Schemas,
    operations: BTreeMap<String, Operation>,
    refusal: Option<Id>,
}

impl Facts {
    fn read(text: &str) -> Result<Self, Unusable> {
        let mut facts = Self::default();
        let written: WrittenFacts = serde_json::from_str(text)?;
        for (name, schema) in written.schemas {
            let id = facts.schemas.add(schema)?;
            if name == REFUSAL {
                facts.refusal = Some(id);
            }
            facts.schemas.name(name, id);
        }
        for (name, operation) in written.operations {
            let operation = facts.add(operation)?;
            facts.operations.insert(name, operation);
        }
        facts.schemas.link()?;
        Ok(facts)
    }

    fn add(&mut self, written: WrittenOperation) -> Result<Operation, Unusable> {
        let schemas = &mut self.schemas;
        let mut answers = BTreeMap::new();
        for (status, schema) in written.answers {
            answers.insert(status, schemas.add(schema)?);
        }
        let mut add = |part: Option<Written>| part.map(|part| schemas.add(part)).transpose();
        let request = match written.request {
            None => None,
            Some(request) => Some(Request {
                path: add(request.path)?,
                query: add(request.query)?,
                body: add(request.body)?,
                needs_body: request.needs_body,
            }),
        };
        Ok(Operation { answers, request })
    }

    pub(super) fn operation(&self, name: &str) -> Option<&Operation> {
        self.operations.get(name)
    }

    pub(super) fn operations(&self) -> impl Iterator<Item = &String> {
        self.operations.keys()
    }

    /// What a refusal must be when nothing else is known of it.
    pub(super) fn refusal(&self) -> Option<Id> {
        self.refusal
    }

    /// A query parameter as a value of the type that it has in these schemas.
    pub(super) fn parsed(&self, name: &str, text: &str, schemas: &[Id]) -> Value {
        let properties = self.schemas.parts(schemas).into_iter();
        let property: Vec<Id> =
            properties.filter_map(|id| self.schemas.get(id).properties.get(name).copied()).collect();
        let kinds: Vec<Kind> = self
            .schemas
            .parts(&property)
            .into_iter()
            .flat_map(|id| self.schemas.get(id).types.iter().copied())
            .collect();
        // A list is sent by repeating its parameter.
        if kinds.contains(&Kind::Array) {
            return Value::from([text]);
        }
        let is_text = kinds.is_empty() || kinds.contains(&Kind::String);
        let parsed = serde_json::from_str(text).ok().filter(|_| !is_text);
        parsed.unwrap_or_else(|| Value::from(text))
    }
}
