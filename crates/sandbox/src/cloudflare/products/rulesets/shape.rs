//! Validates the JSON of a rule against a table of its fields: types, ranges, required fields and entitlements.

use std::collections::BTreeSet;

use serde_json::Value;

use super::error::{self, Problems};
use super::expression;
use super::phase::Phase;
use crate::cloudflare::envelope::NO_CODE;
use crate::cloudflare::plan::Plan;

/// Cloudflare API docs: characters of an expression.
const EXPRESSION_MAX: usize = 4096;

/// The values that a field accepts.
pub(super) enum Shape {
    /// Validated elsewhere, or ignored.
    Any,
    Bool,
    True,
    Text,
    NonEmptyText,
    Expression,
    Word(&'static [&'static str]),
    /// An integer from the first to the second number.
    Integer(i64, i64),
    /// One or more items.
    List(&'static Shape),
    /// One or more members of any name.
    Map(&'static Shape),
    Object(&'static [Field]),
    /// An object with at least one of the fields.
    AnyOf(&'static [Field]),
    /// An object with exactly one of the fields.
    OneOf(&'static [Field]),
    /// A shape with a further condition, which is tested only on a value of that shape.
    Where(&'static Shape, Condition),
    /// A field that the API knows and always refuses, with the reason.
    Refused(&'static str),
}

/// Returns the reason if a value is invalid.
pub(super) type Condition = fn(&Value) -> Result<(), &'static str>;

/// A member of an object.
pub(super) struct Field {
    name: &'static str,
    shape: Shape,
    is_required: bool,
    /// The code of its errors, if it is not that of the enclosing field.
    code: Option<u32>,
    /// The smallest plan that may use it.
    plan: Plan,
}

pub(super) const fn optional(name: &'static str, shape: Shape) -> Field {
    Field { name, shape, is_required: false, code: None, plan: Plan::Free }
}

pub(super) const fn required(name: &'static str, shape: Shape) -> Field {
    Field { is_required: true, ..optional(name, shape) }
}

pub(super) const fn flag(name: &'static str) -> Field {
    optional(name, Shape::Bool)
}

impl Field {
    pub(super) const fn code(self, code: u32) -> Self {
        Self { code: Some(code), ..self }
    }

    pub(super) const fn needs(self, plan: Plan) -> Self {
        Self { plan, ..self }
    }
}

pub(super) fn ensure(holds: bool, reason: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(reason) }
}

/// How many of these members an object has.
pub(super) fn count_of(object: &Value, names: &[&str]) -> usize {
    names.iter().filter(|name| !object[**name].is_null()).count()
}

/// The items of an array. Any other value has none.
pub(super) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Collects the errors of a request to one phase of a zone.
pub(super) struct Validator<'a> {
    pub(super) phase: Phase,
    pub(super) plan: Plan,
    /// Whether the zone's account has a list of this name.
    pub(super) has_list: &'a dyn Fn(&str) -> bool,
    pub(super) problems: Problems,
    /// The lists that the validated expressions use.
    pub(super) lists: BTreeSet<String>,
}

impl Validator<'_> {
    /// Validates the value at `pointer`, and returns whether it is valid.
    pub(super) fn check(&mut self, shape: &Shape, code: u32, pointer: &str, value: &Value) -> bool {
        let before = self.problems.count();
        if let Err(reason) = self.visit(shape, code, pointer, value) {
            self.problems.invalid(code, pointer, value, &reason);
        }
        self.problems.count() == before
    }

    /// Returns the reason if the value itself is invalid. The errors of its parts are added to `problems`.
    fn visit(&mut self, shape: &Shape, code: u32, pointer: &str, value: &Value) -> Result<(), String> {
        match shape {
            Shape::Any => {}
            Shape::Bool => ensure(value.is_boolean(), "it must be a boolean")?,
            Shape::True => ensure(*value == true, "it can only be true")?,
            Shape::Text => ensure(value.is_string(), "it must be a string")?,
            Shape::NonEmptyText => {
                ensure(value.as_str().is_some_and(|text| !text.is_empty()), "it must be a non-empty string")?;
            }
            Shape::Expression => self.expression(pointer, value),
            Shape::Word(words) if words.iter().any(|word| value == word) => {}
            Shape::Word(words) => return Err(format!("it must be one of {}", words.join(", "))),
            Shape::Integer(min, max) if value.as_i64().is_some_and(|it| (*min..=*max).contains(&it)) => {}
            Shape::Integer(min, max) => return Err(format!("it must be an integer from {min} to {max}")),
            Shape::List(item) => {
                ensure(!items(value).is_empty(), "it must be a non-empty array")?;
                for (index, value) in items(value).iter().enumerate() {
                    self.check(item, code, &format!("{pointer}/{index}"), value);
                }
            }
            Shape::Map(member) => {
                let members = value.as_object().filter(|members| !members.is_empty());
                for (name, value) in members.ok_or("it must be a non-empty object")? {
                    self.check(member, code, &below(pointer, name), value);
                }
            }
            Shape::Object(fields) => drop(self.object(fields, code, pointer, value)?),
            Shape::AnyOf(fields) => {
                ensure(self.object(fields, code, pointer, value)? > 0, "it cannot be empty")?;
            }
            Shape::OneOf(fields) => {
                if self.object(fields, code, pointer, value)? != 1 {
                    let names: Vec<&str> = fields.iter().map(|field| field.name).collect();
                    return Err(format!("it must have exactly one of {}", names.join(", ")));
                }
            }
            Shape::Where(inner, condition) => {
                if self.check(inner, code, pointer, value) {
                    condition(value)?;
                }
            }
            Shape::Refused(reason) => return Err((*reason).to_owned()),
        }
        Ok(())
    }

    /// Returns the number of members that are not null.
    fn object(&mut self, fields: &[Field], code: u32, pointer: &str, value: &Value) -> Result<usize, String> {
        let members = value.as_object().ok_or("it must be an object")?;
        for name in members.keys().filter(|name| fields.iter().all(|field| field.name != *name)) {
            self.problems.plain(
                NO_CODE,
                &below(pointer, name),
                format!("invalid JSON: unknown field {name:?}"),
            );
        }
        for field in fields {
            let (value, code) = (&value[field.name], field.code.unwrap_or(code));
            if value.is_null() && !field.is_required {
                continue;
            }
            let pointer = below(pointer, field.name);
            if value.is_null() {
                self.problems.invalid(code, &pointer, value, "it is required");
            } else if self.check(&field.shape, code, &pointer, value) && self.plan < field.plan {
                self.problems.plain(NO_CODE, &pointer, format!("not entitled to use {}", field.name));
            }
        }
        Ok(members.values().filter(|member| !member.is_null()).count())
    }

    pub(super) fn expression(&mut self, pointer: &str, value: &Value) {
        let mut refuse = |code, reason: &str| self.problems.invalid(code, pointer, value, reason);
        let text = match value {
            Value::Null => "",
            Value::String(text) => text,
            _ => return refuse(NO_CODE, "it must be a string"),
        };
        if text.trim().is_empty() {
            return refuse(error::BLANK_EXPRESSION, "the expression cannot be blank");
        }
        if text.chars().count() > EXPRESSION_MAX {
            return refuse(error::BAD_EXPRESSION, &format!("it is longer than {EXPRESSION_MAX} characters"));
        }
        let uses = match expression::scan(text) {
            Ok(uses) => uses,
            Err(why) => {
                return refuse(error::BAD_EXPRESSION, &format!("could not parse filter expression: {why}"));
            }
        };
        for name in uses.lists {
            if !(self.has_list)(name) {
                refuse(error::BAD_EXPRESSION, &format!("could not find list {name}"));
            }
            self.lists.insert(name.to_owned());
        }
        if uses.has_regex && self.plan < Plan::Business {
            let message = "not entitled to use regular expressions, which need a Business or Enterprise plan";
            self.problems.plain(error::NOT_ENTITLED, pointer, message);
        }
    }
}

fn below(pointer: &str, name: &str) -> String {
    format!("{pointer}/{}", name.replace('~', "~0").replace('/', "~1"))
}
