//! Conformance check of the simulated Cloudflare API's traffic against the real API's schemas.
//!
//! The schemas are in `crates/sandbox/schemas`. Every response is checked, and so is every request from kflare.
//! Requests from other clients are skipped, because tests may send invalid ones on purpose. The check never changes a
//! response, and it is off until [`super::Cloudflare::hold_to_schemas`] is called.

mod api_schemas;
mod check;
mod exceptions;
mod format;
mod schema;
mod violation;

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use http::header;
use serde_json::{Map, Value};

use self::api_schemas::{FACTS, Operation};
use self::check::Check;
use self::exceptions::EXCEPTIONS;
use self::schema::Id;
use super::query::Query;
use super::route;
use super::service::{Answer, Arrived};

pub use self::violation::{SchemaViolation, Side, ViolationKind};

/// How kflare names itself.
const OURS: &str = "kflare/";
/// Misfits that are kept: one fault makes thousands of them, and a few tell it.
const MISFITS_MAX: usize = 100;

/// What did not fit so far.
#[derive(Debug, Default)]
pub struct SchemaChecker {
    seen: Mutex<Seen>,
}

/// How much was held against the facts so far. Nothing: whoever thinks that it was is wrong.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Checked {
    /// Requests of kflare's.
    pub requests: u64,
    /// Answers, whoever asked.
    pub answers: u64,
}

#[derive(Debug, Default)]
struct Seen {
    checked: Checked,
    violations: Vec<SchemaViolation>,
    /// The exceptions that something fell under, by their place in the list.
    excused: BTreeSet<usize>,
}

impl SchemaChecker {
    /// Looks at one request and what the API answered, if it did; `path` comes without the base path.
    pub fn note(&self, arrived: &Arrived, path: &str, answer: Option<&Answer>) {
        let operation = operation_of(arrived.method.as_str(), path);
        let ours = is_ours(arrived).then(|| request(&operation, arrived, path));
        let theirs = answer.map(|answer| response(&operation, answer));
        let mut seen = self.seen.lock().unwrap_or_else(PoisonError::into_inner);
        seen.checked.requests += u64::from(ours.is_some());
        seen.checked.answers += u64::from(theirs.is_some());
        let found = ours.into_iter().chain(theirs).flatten();
        for violation in found {
            match EXCEPTIONS.iter().position(|exception| exception.excuses(&violation)) {
                Some(place) => {
                    seen.excused.insert(place);
                }
                None if seen.violations.len() < MISFITS_MAX => seen.violations.push(violation),
                None => {}
            }
        }
    }

    pub(super) fn checked(&self) -> Checked {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner).checked
    }

    /// Returns the violations since the last call.
    pub fn take(&self) -> Vec<SchemaViolation> {
        std::mem::take(&mut self.seen.lock().unwrap_or_else(PoisonError::into_inner).violations)
    }

    /// Exceptions that nothing fell under.
    pub(super) fn unused(&self) -> Vec<String> {
        let seen = self.seen.lock().unwrap_or_else(PoisonError::into_inner);
        let unused = EXCEPTIONS.iter().enumerate().filter(|(place, _)| !seen.excused.contains(place));
        unused.map(|(_, exception)| format!("{exception:?}")).collect()
    }
}

/// The operations that have schemas.
pub fn known_operations() -> BTreeSet<String> {
    FACTS.operations().cloned().collect()
}

/// Method and template, with `{}` for each identifier: the name of an operation in the facts.
fn operation_of(method: &str, path: &str) -> String {
    let template = route::template_of(path);
    let segments = template.split('/').map(|word| if word.starts_with('{') { "{}" } else { word });
    format!("{method} {}", segments.collect::<Vec<_>>().join("/"))
}

fn is_ours(arrived: &Arrived) -> bool {
    let agent = arrived.headers.get(header::USER_AGENT).and_then(|agent| agent.to_str().ok());
    agent.is_some_and(|agent| agent.starts_with(OURS))
}

/// What is wrong with an answer. One that no operation gave (a path that there is not) must be a refusal.
fn response(operation: &str, answer: &Answer) -> Vec<SchemaViolation> {
    let mut schema = FACTS.operation(operation).and_then(|facts| schema_of(facts, answer.status));
    if answer.status >= 400 {
        schema = schema.or(FACTS.refusal());
    }
    let value = if answer.content_type == "application/json" {
        serde_json::from_slice(&answer.body).unwrap_or(Value::Null)
    } else {
        Value::from(String::from_utf8_lossy(&answer.body))
    };
    let mut check = Check::new(operation, Side::Answer(answer.status));
    match schema {
        Some(schema) => check.value(&value, &[schema]),
        None => check.no_facts(),
    }
    check.found
}

/// The schemas of a status. The document has classes (`4xx`); of what went wrong at the server it says nothing, so that this
/// must be what any refusal is.
fn schema_of(facts: &Operation, status: u16) -> Option<Id> {
    let fallback = match status {
        400.. => "4xx",
        // The document often says 200 for what the API answers with one of these.
        201 | 202 => "200",
        _ => "2xx",
    };
    facts.answers.get(&status.to_string()).or_else(|| facts.answers.get(fallback)).copied()
}

/// What is wrong with a request of ours: identifiers in its path, its query, its body.
fn request(operation: &str, arrived: &Arrived, path: &str) -> Vec<SchemaViolation> {
    let mut check = Check::new(operation, Side::Request);
    let Some(request) = FACTS.operation(operation).and_then(|facts| facts.request.as_ref()) else {
        check.no_facts();
        return check.found;
    };
    for id in route::ids(path) {
        check.part("path", &Value::from(id), request.path.as_slice());
    }
    let schemas = request.query.as_slice();
    let query = Query::parse(arrived.uri.query().unwrap_or(""));
    let members: Map<String, Value> =
        query.pairs().map(|(name, text)| (name.to_owned(), FACTS.parsed(name, text, schemas))).collect();
    check.part("query", &Value::Object(members), schemas);
    let content_type = arrived.headers.get(header::CONTENT_TYPE);
    if content_type.is_some_and(|value| value.as_bytes().starts_with(b"multipart/")) {
        // The schemas describe JSON bodies only. A form can also hold secrets, which a violation would print.
        return check.found;
    }
    if !arrived.body.is_empty() {
        let body = serde_json::from_slice(&arrived.body).unwrap_or(Value::Null);
        check.part("body", &body, request.body.as_slice());
    } else if request.needs_body {
        check.missing("body");
    }
    check.found
}
