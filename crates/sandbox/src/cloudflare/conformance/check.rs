//! Validates a JSON value against all Cloudflare API schemas that apply to it.
//!
//! It follows references and selects the matching alternative, because no single schema lists all the fields of an object.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::api_schemas::FACTS;
use super::schema::{Branch, Choice, Id, Kind, Schema};
use super::violation::{Place, SchemaViolation, Side, ViolationKind};

/// A walk. What it finds is in `found`.
#[derive(Debug)]
pub(super) struct Check<'a> {
    operation: &'a str,
    side: Side,
    pointer: String,
    pub(super) found: Vec<SchemaViolation>,
}

impl<'a> Check<'a> {
    pub(super) fn new(operation: &'a str, side: Side) -> Self {
        Self { operation, side, pointer: String::new(), found: Vec::new() }
    }

    /// Nobody says anything about this operation or status.
    pub(super) fn no_facts(&mut self) {
        self.note(ViolationKind::Unheard, "a schema for it", "none");
    }

    /// A part of a request, which must have facts.
    pub(super) fn part(&mut self, part: &str, value: &Value, schemas: &[Id]) {
        let is_empty = value.as_object().is_some_and(Map::is_empty);
        self.below(part, |check| {
            if !schemas.is_empty() {
                check.value(value, schemas);
            } else if part != "path" && !is_empty {
                check.note(ViolationKind::Unheard, "nothing", value);
            }
        });
    }

    pub(super) fn missing(&mut self, part: &str) {
        self.below(part, |check| check.note(ViolationKind::Missing, "something", "nothing"));
    }

    fn note(&mut self, flaw: ViolationKind, expected: impl std::fmt::Display, got: impl std::fmt::Display) {
        self.found.push(SchemaViolation::new(self.place(), flaw, expected, got));
    }

    fn place(&self) -> Place<'_> {
        Place { operation: self.operation, side: self.side, pointer: &self.pointer }
    }

    fn below(&mut self, name: &str, look: impl FnOnce(&mut Self)) {
        let length = self.pointer.len();
        self.pointer.push('/');
        self.pointer.push_str(&name.replace('~', "~0").replace('/', "~1"));
        look(self);
        self.pointer.truncate(length);
    }

    /// A value and every schema that it must fit.
    pub(super) fn value(&mut self, value: &Value, schemas: &[Id]) {
        let parts = self.meant(value, schemas);
        for part in &parts {
            self.own(value, FACTS.schemas.get(*part));
        }
        match value {
            Value::Object(members) => self.object(members, &parts),
            Value::Array(items) => {
                let schemas: Vec<Id> =
                    parts.iter().filter_map(|part| FACTS.schemas.get(*part).items).collect();
                for (at, item) in items.iter().enumerate().filter(|_| !schemas.is_empty()) {
                    self.below(&at.to_string(), |check| check.value(item, &schemas));
                }
            }
            _ => {}
        }
    }

    /// The schemas, what must fit with them, and of each choice the branch that is meant. A schema of which no branch can be
    /// meant says nothing more: it does not know this sort of value.
    fn meant(&mut self, value: &Value, schemas: &[Id]) -> Vec<Id> {
        let mut parts = FACTS.schemas.parts(schemas);
        let mut strange = Vec::new();
        let mut at = 0;
        while let Some(part) = parts.get(at).copied() {
            let schema = FACTS.schemas.get(part);
            for choice in &schema.choices {
                let chosen = self.choose(value, choice);
                if chosen.is_empty() {
                    strange.push(part);
                }
                let more = FACTS.schemas.parts(&chosen).into_iter();
                let new: Vec<Id> = more.filter(|id| !parts.contains(id)).collect();
                parts.extend(new);
            }
            at += 1;
        }
        parts.retain(|part| !strange.contains(part));
        parts
    }

    /// The branch from which the value differs least and, if the choice combines them, the others that fit.
    fn choose(&mut self, value: &Value, choice: &Choice) -> Vec<Id> {
        let is_possible = |branch: &&Branch| branch.contradiction(value).is_none();
        let possible = Vec::from_iter(choice.branches.iter().filter(is_possible).map(|branch| branch.schema));
        if possible.is_empty()
            && let Some(name) = choice.branches.iter().find_map(|branch| branch.contradiction(value))
        {
            self.below(name, |check| {
                check.note(ViolationKind::Enum, "the value of one of the alternatives", &value[name])
            });
        }
        if possible.len() < 2 {
            return possible;
        }
        let mut trials =
            Vec::from_iter(possible.into_iter().map(|schema| (schema, self.trial(value, schema))));
        // A branch for another type, such as null, has only one violation, but is the least likely to be meant.
        trials.sort_by_key(|(_, found)| {
            (found.iter().any(|violation| violation.pointer.is_empty()), found.len())
        });
        let others = trials[1..].iter().filter(|(_, found)| choice.combines && only_unknown(found));
        trials[..1].iter().chain(others).map(|(schema, _)| *schema).collect()
    }

    /// The violations of one schema, with pointers that begin at the value.
    fn trial(&self, value: &Value, schema: Id) -> Vec<SchemaViolation> {
        let mut trial = Check::new(self.operation, self.side);
        trial.value(value, &[schema]);
        trial.found
    }

    /// What one schema says of the value itself.
    fn own(&mut self, value: &Value, schema: &Schema) {
        if !schema.types.is_empty() && !schema.types.iter().any(|kind| kind.fits(value)) {
            let types: Vec<&str> = schema.types.iter().copied().map(Kind::name).collect();
            let flaw = if value.is_null() { ViolationKind::Null } else { ViolationKind::Type };
            return self.note(flaw, types.join(" or "), value);
        }
        if let Some(values) = &schema.values
            && !values.contains(value)
        {
            let flaw = if value.is_null() { ViolationKind::Null } else { ViolationKind::Enum };
            let values: Vec<String> = values.iter().map(Value::to_string).collect();
            return self.note(flaw, format!("one of {}", values.join(", ")), value);
        }
        if let Some(number) = value.as_f64() {
            self.number(number, schema, value);
        }
        if let Some(text) = value.as_str() {
            self.bound(text.chars().count(), schema.length, " characters", value);
            let pattern = schema.pattern.as_ref().filter(|pattern| !pattern.is_match(text));
            if let Some(pattern) = pattern {
                self.note(ViolationKind::Form, format!("a match for {pattern}"), value);
            }
            if let Some(format) = schema.format.filter(|format| !format.fits(text)) {
                self.note(ViolationKind::Form, format!("a {}", format.name()), value);
            }
        }
        if let Some(items) = value.as_array() {
            self.bound(items.len(), schema.count, " items", value);
            if schema.has_unique_items
                && BTreeSet::from_iter(items.iter().map(Value::to_string)).len() < items.len()
            {
                self.note(ViolationKind::Form, "no item twice", value);
            }
        }
        if let Some(members) = value.as_object() {
            self.bound(members.len(), schema.members, " members", value);
        }
        if schema.not.is_some_and(|not| only_unknown(&self.trial(value, not))) {
            self.note(ViolationKind::Form, "no value that the schema excludes", value);
        }
    }

    fn number(&mut self, number: f64, schema: &Schema, value: &Value) {
        /// 0.07 / 0.01 is not exactly 7.
        const ROUNDING: f64 = 1e-6;
        self.bound(number, schema.range, "", value);
        if schema.excludes_minimum && schema.range.0 == Some(number) {
            self.note(ViolationKind::Bound, format!("more than {number}"), value);
        }
        if let Some(step) = schema.multiple_of
            && (number / step - (number / step).round()).abs() > ROUNDING
        {
            self.note(ViolationKind::Form, format!("a multiple of {step}"), value);
        }
    }

    fn bound<T: PartialOrd + std::fmt::Display>(
        &mut self,
        size: T,
        (least, most): (Option<T>, Option<T>),
        unit: &str,
        value: &Value,
    ) {
        if let Some(least) = least.filter(|least| size < *least) {
            self.note(ViolationKind::Bound, format!("at least {least}{unit}"), value);
        }
        if let Some(most) = most.filter(|most| size > *most) {
            self.note(ViolationKind::Bound, format!("at most {most}{unit}"), value);
        }
    }

    fn object(&mut self, members: &Map<String, Value>, parts: &[Id]) {
        let is_request = self.side == Side::Request;
        for part in parts {
            let schema = FACTS.schemas.get(*part);
            for name in schema.required.iter().filter(|name| !members.contains_key(*name)) {
                let known = known(name, parts);
                let is_elsewhere = FACTS.schemas.parts(&known).into_iter().any(|id| {
                    let schema = FACTS.schemas.get(id);
                    if is_request { schema.is_read_only } else { schema.is_write_only }
                });
                if !is_elsewhere {
                    self.below(name, |check| check.note(ViolationKind::Missing, "the field", "nothing"));
                }
            }
        }
        let closed = parts
            .iter()
            .map(|part| FACTS.schemas.get(*part))
            .any(|schema| !schema.properties.is_empty() && !schema.is_open);
        for (name, value) in members {
            let schemas = known(name, parts);
            if schemas.is_empty() {
                if closed {
                    self.below(name, |check| {
                        let violation = SchemaViolation::new(
                            check.place(),
                            ViolationKind::Unknown,
                            "no such field",
                            value,
                        );
                        check.found.push(violation.of(members));
                    });
                }
                continue;
            }
            if is_request
                && FACTS.schemas.parts(&schemas).into_iter().any(|id| FACTS.schemas.get(id).is_read_only)
            {
                self.below(name, |check| check.note(ViolationKind::ReadOnly, "no read-only field", value));
            }
            self.below(name, |check| check.value(value, &schemas));
        }
    }
}

/// Whether a value fits a schema that lists only some of its fields.
fn only_unknown(found: &[SchemaViolation]) -> bool {
    found.iter().all(|violation| violation.flaw == ViolationKind::Unknown)
}

/// What the schemas say of a field.
fn known(name: &str, parts: &[Id]) -> Vec<Id> {
    let of = |part: &Id| {
        let schema = FACTS.schemas.get(*part);
        schema.properties.get(name).or(schema.additional.as_ref()).copied()
    };
    parts.iter().filter_map(of).collect()
}
